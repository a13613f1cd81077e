//! Every kind of action in both systems. The tests of the figures use these cases too.

use orrery_model::client::{Fault, NetworkFault, Pause, TrafficFilter};
use orrery_scenario::Flavor;
use orrery_session::PhaseKind;

use crate::support::*;

pub fn consumer(command: Command) -> Edit {
    Edit::Consumer { id: "billing-1".into(), command: command.into() }
}

fn pin(broker: Option<&str>) -> Edit {
    Edit::Pin { groups: ids("search"), broker: broker.map(Arc::from) }
}

/// Applies a changed `assignment.json` of the example.
pub fn write(change: impl Fn(&mut serde_json::Value)) -> Edit {
    let session = example();
    let file = session.primary().simulation().system().kaas().unwrap().file_view().unwrap();
    let mut file = serde_json::from_str(&file.assignment().to_text()).unwrap();
    change(&mut file);
    Edit::WriteAssignment { text: file.to_string(), raise_version: true }
}

fn list_a_fourth_broker() -> Edit {
    write(|file| {
        let row = serde_json::json!({"id": "kaas-3", "health": "alive", "lastSeen": ""});
        file["brokers"].as_array_mut().unwrap().push(row);
    })
}

/// The last edit of each is the action.
fn cases(flavor: Flavor) -> Vec<Vec<Edit>> {
    let lost = Fault {
        kind: NetworkFault::Cut,
        times: None,
        between: TrafficFilter { client: Some("billing-1".into()), ..TrafficFilter::default() },
    };
    let mut cases = vec![
        vec![kill("kaas-1")],
        vec![kill("kaas-0")],
        vec![kill("kaas-1"), kill("kaas-2")],
        vec![Edit::Stop("kaas-1".into())],
        vec![Edit::Drain("kaas-1".into())],
        vec![kill("kaas-1"), Edit::Start("kaas-1".into())],
        vec![Edit::AddBroker(None)],
        vec![Edit::Scale(6)],
        vec![Edit::RemoveBroker("kaas-2".into())],
        vec![add_groups("new", NewGroups::Consumers(2))],
        vec![add_groups("new", NewGroups::ConsumerProtocol(2))],
        vec![add_groups("new", NewGroups::Empty), Edit::RemoveGroups(ids("new"))],
        vec![Edit::CreateTopic { topic: "t".into(), partitions: 1 }],
        vec![Edit::AddPartitions { topic: "events".into(), partitions: 8 }],
        vec![Edit::DeleteTopic("events".into())],
        vec![add_consumers("billing", 1)],
        vec![consumer(Command::Crash)],
        vec![consumer(Command::Stop { leaves: None })],
        vec![consumer(Command::Pause(Pause::Poll))],
        vec![consumer(Command::Pause(Pause::Process))],
        vec![consumer(Command::Pause(Pause::Process)), consumer(Command::Resume)],
        vec![consumer(Command::Commit(None))],
        vec![consumer(Command::Subscribe(ids("other")))],
        vec![Edit::RestartConsumer { id: "billing-1".into(), settings: None }],
        vec![Edit::NetworkFault(lost.clone())],
        vec![Edit::NetworkFault(lost), Edit::Heal(TrafficFilter::default())],
    ];
    if flavor == Flavor::Kaas {
        let manual = [
            Edit::SetManual(true),
            Edit::Drain("kaas-1".into()),
            Edit::Recompute,
            Edit::Read(None),
            Edit::Sweep,
        ];
        cases.extend((1..=manual.len()).map(|count| manual[..count].to_vec()));
        cases.extend([
            vec![Edit::MoveController("kaas-2".into())],
            vec![pin(Some("kaas-2"))],
            vec![pin(Some("kaas-2")), pin(None)],
            vec![pin(Some("kaas-2")), kill("kaas-2")],
            vec![list_a_fourth_broker()],
        ]);
    }
    cases
}

pub fn each_case(check: impl Fn(&str, Session, Session)) {
    for flavor in [Flavor::Kaas, Flavor::Kafka] {
        let start = shown(&example(), flavor.into());
        for mut edits in cases(flavor) {
            let name = format!("{flavor:?} {edits:?}");
            let action = edits.pop().unwrap();
            let before = after(&start, edits);
            let playing = begin(&before, action);
            check(&name, before, playing);
        }
    }
}

pub fn kinds(session: &Session) -> Vec<PhaseKind> {
    session.phases().iter().map(|phase| phase.kind).collect()
}
