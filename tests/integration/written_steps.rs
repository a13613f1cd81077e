//! The text of generated steps. Files, links and exports are compared as text, so the order of
//! fields and the omitted ones matter.

use std::sync::Arc;

use orrery_diagnose::incident::{Cause, Detail, Facts, Protocol, replay};
use orrery_input::tables::Tables;
use orrery_lab::{Lab, Source};
use orrery_measure::deployment::{Deployment, compare};
use orrery_model::assignor::{Assignor, Partition};
use orrery_model::base::json::{self, Json};
use orrery_model::client::{
    Command, Direction, Fault, GroupProtocol, NetworkFault, Pause, Settings, TrafficFilter,
};
use orrery_scenario as scenario;
use orrery_scenario::Flavor;
use orrery_session::view::compose::{Composer, Draft, Script};
use orrery_session::{Edit, NewGroups, Session, Systems};
use orrery_snapshot::session_of_tables;
use orrery_testing::{golden, read, tests};
use serde_json::json;
use sha2::{Digest, Sha256};

fn lines(steps: &[Json]) -> String {
    let lines = steps.iter().map(|step| format!("  {}\n", step.to_text()));
    lines.collect()
}

/// Applies the edits in turn, and lists the summary and the steps of each, or its error.
fn edited(mut session: Session, edits: impl IntoIterator<Item = Edit>) -> String {
    let mut text = String::new();
    for edit in edits {
        match session.edit(&edit) {
            Ok(job) => session = job.finish().unwrap(),
            Err(error) => {
                text += &format!("{}\n", error.0.key.id);
                continue;
            }
        }
        for action in session.undoable().unwrap().actions() {
            text += &format!("{:?}\n{}", action.kind, lines(&action.steps));
        }
    }
    text
}

fn ids(text: &str) -> Vec<Arc<str>> {
    text.split(' ').map(Arc::from).collect()
}

#[test]
fn edits_of_the_cluster() {
    let broker = |node: u32| Arc::<str>::from(format!("kaas-{node}"));
    let add = |groups, kind| Edit::AddGroups { groups: ids(groups), kind };
    let pin = |broker| Edit::Pin { groups: ids("b a b"), broker };
    let typed = |text: &str| Edit::Steps(json::parse(text).unwrap().as_array().unwrap().to_vec());
    let edits = [
        add("b a", NewGroups::Empty),
        add("c", NewGroups::Inactive),
        add("d e", NewGroups::Consumers(1)),
        Edit::Kill(broker(1)),
        Edit::Start(broker(1)),
        Edit::Start(broker(1)),
        Edit::Drain(broker(0)),
        Edit::Stop(broker(2)),
        Edit::Drain(broker(2)),
        Edit::Drain(broker(1)),
        Edit::RemoveBroker(broker(2)),
        Edit::AddBroker(Some(broker(7))),
        Edit::AddBroker(None),
        Edit::Scale(6),
        Edit::Scale(4),
        Edit::MoveController(broker(7)),
        Edit::CreateTopic { topic: "u".into(), partitions: 1 },
        Edit::AddPartitions { topic: "u".into(), partitions: 3 },
        Edit::DeleteTopic("u".into()),
        pin(Some(broker(7))),
        pin(None),
        Edit::WriteAssignment { text: "{}".to_owned(), raise_version: false },
        Edit::Recompute,
        Edit::Read(None),
        Edit::SetManual(true),
        Edit::Recompute,
        Edit::Read(Some(broker(0))),
        Edit::Read(None),
        Edit::Sweep,
        Edit::MoveController(broker(8)),
        Edit::Kill(broker(8)),
        Edit::Recompute,
        Edit::SetManual(false),
        Edit::RemoveGroups(ids("d a")),
        Edit::Kill("no broker".into()),
        typed(r#"[{"broker":"kaas-0","cluster":"isolate","note":"n"}]"#),
        typed(r#"[{"cluster":"putFile","path":"x.json","json":{"a":1.0}}]"#),
        typed(r#"[{"cluster":"elections","mode":"auto"}]"#),
        typed(r#"[{"cluster":"kil","broker":"kaas-0"}]"#),
        typed(r#"[{"request":"ListGroups"}]"#),
    ];
    let file = r#"{"scenario":1,"name":"s","title":"s","flavor":"kaas",
        "steps":[{"cluster":"heal"}]}"#;
    let job = Session::open(&scenario::parse(file).unwrap(), None);
    let text = edited(job.unwrap().finish().unwrap(), edits);
    golden("snapshots/steps/cluster.txt", &text);
}

#[test]
fn edits_of_consumers_and_the_network() {
    let classic = Settings {
        topics: Some(ids("events")),
        assignors: vec![Assignor::Sticky, Assignor::Range],
        instance: Some("pod".into()),
        session_timeout_ms: 10_000,
        heartbeat_interval_ms: 1_000,
        max_poll_interval_ms: 20_000,
        client_id: Some("app".into()),
        bootstrap: Some("kaas-1".into()),
        poll_ms: 500,
        records_per_second: 5,
        auto_commit_interval_ms: Some(2_000),
        metadata_max_age_ms: 60_000,
        transactional_id: Some("txn".into()),
        transaction_ms: 3_000,
        transaction_timeout_ms: 9_000,
        remote_assignor: Some("range".into()),
        regex: Some("e.*".into()),
        ..Settings::new("g".into())
    };
    let consumer = Settings {
        group_protocol: GroupProtocol::Consumer,
        transactional_id: None,
        ..classic.clone()
    };
    let add = |group: &str, count, settings: Option<&Settings>| Edit::AddConsumers {
        group: group.into(),
        count,
        settings: settings.cloned().map(Box::new),
    };
    let command = |id: &str, command| Edit::Consumer { id: id.into(), command: Box::new(command) };
    let restart = || Edit::RestartConsumer { id: "plain-1".into(), settings: None };
    let commit = |offset| {
        let (topic, partition) = ("events".into(), 0);
        Command::Commit(Some(vec![(Partition { topic, partition }, offset)]))
    };
    let all = TrafficFilter {
        client: Some("g-1".to_owned()),
        broker: Some("kaas-0".to_owned()),
        rpc: Some("Heartbeat".to_owned()),
    };
    let fault = |kind, times| {
        let between = all.clone();
        Edit::NetworkFault(Fault { kind, times, between })
    };
    let edits = [
        add("plain", 2, None),
        add("g", 1, Some(&classic)),
        add("new", 1, Some(&consumer)),
        command("batch", Command::StartAll(classic.clone(), 2)),
        command("plain-1", Command::Pause(Pause::Poll)),
        command("plain-1", Command::Pause(Pause::Process)),
        command("plain-1", Command::Resume),
        command("plain-1", Command::Commit(None)),
        command("plain-1", commit(7)),
        command("plain-1", commit(-1)),
        command("plain-1", Command::Subscribe(ids("events"))),
        command("new-1", Command::SubscribeRegex("ev.*".into())),
        restart(),
        command("plain-1", Command::Crash),
        restart(),
        command("plain-1", Command::Stop { leaves: None }),
        command("plain-2", Command::Stop { leaves: Some(true) }),
        fault(NetworkFault::Cut, Some(1)),
        fault(NetworkFault::Lost(Direction::Request), None),
        fault(NetworkFault::Late(Direction::Response, 50), Some(2)),
        fault(NetworkFault::Late(Direction::Request, 50), None),
        Edit::Heal(all.clone()),
        Edit::Heal(TrafficFilter::default()),
    ];
    let session = Session::empty().unwrap().show(Systems::Kafka).unwrap();
    let text = edited(session.finish().unwrap(), edits);
    golden("snapshots/steps/consumers.txt", &text);
}

#[test]
fn opened_sessions() {
    let names = ["faults/two-down", "healthy/members", "healthy/state"];
    let path = |name| tests().join(format!("cases/kafka-tables/{name}.txt"));
    let input = names.map(|name| read(&path(name))).concat();
    let tables =
        session_of_tables(&Tables::read([("input", &*input)]).unwrap(), &Default::default());
    let mut text = String::new();
    for session in [Session::example(), tables.unwrap().finish()] {
        let file = session.unwrap().to_scenario("s").unwrap();
        text += file.split_once("\"steps\": [").unwrap().1;
    }
    golden("snapshots/steps/opened.txt", &text);
}

#[test]
fn translations() {
    let kaas = r#"[{"cluster":"kill","broker":"b0"},{"at":1000,"cluster":"restart","broker":"b0",
        "config":{"statusMs":5}},{"cluster":"kill","broker":"b1"},{"broker":"b2","cluster":"drain",
        "note":"n"},{"cluster":"isolate","broker":"b0","volume":true},{"cluster":"sweep"},
        {"cluster":"addGroups","groups":["g"]},{"cluster":"elections","mode":"manual"}]"#;
    let kafka = r#"[{"cluster":"leader","partition":0,"broker":"b1"},{"cluster":"leader",
        "from":"b0","broker":"b1"},{"cluster":"demote","broker":"b2"},{"cluster":"kill",
        "broker":"b1"},{"cluster":"leader","partition":0,"broker":null},{"at":20000,
        "cluster":"restart","broker":"b1","loadMs":5},{"cluster":"electPreferred"}]"#;
    let mut text = String::new();
    for (flavor, steps) in [("kaas", kaas), ("kafka", kafka)] {
        for elections in ["manual", "auto"] {
            let file = format!(
                r#"{{"scenario":1,"name":"s","title":"s","flavor":"{flavor}",
                "elections":"{elections}","brokers":["b0","b1","b2"],"steps":{steps}}}"#
            );
            let twin = scenario::translate(&scenario::parse(&file).unwrap()).unwrap();
            text += &format!("{:?}\n{}", twin.left_out, twin.scenario.to_text());
        }
    }
    golden("snapshots/steps/translations.txt", &text);
}

#[test]
fn deployments() {
    let mut text = String::new();
    for (flavor, both) in [(Flavor::Kafka, false), (Flavor::Kaas, true)] {
        let deployment = Deployment {
            flavor,
            consumers: 1,
            poll_ms: if both { 0 } else { 1_000 },
            static_members: both,
            kill: both,
            ..Deployment::default()
        };
        for outcome in compare(&deployment).unwrap().outcomes {
            text += &outcome.scenario;
        }
    }
    golden("snapshots/steps/deployments.txt", &text);
}

/// Lists each distinct step without its time, and a hash of all files.
#[test]
fn replays_of_incidents() {
    let details = [
        (Cause::CoordinatorMoved, Detail::BrokerShutdown),
        (Cause::CoordinatorUnavailable, Detail::BelowMinIsr),
        (Cause::CoordinatorUnavailable, Detail::Unreachable),
        (Cause::DuplicateInstanceId, Detail::RestartAfterCrash),
        (Cause::MetadataChanged, Detail::SubscriptionChanged),
    ];
    let plain = Cause::ALL.iter().map(|cause| (*cause, None));
    let (mut steps, mut hash) = (std::collections::BTreeSet::new(), Sha256::new());
    for (cause, detail) in plain.chain(details.map(|(cause, detail)| (cause, Some(detail)))) {
        for (flavor, protocol, is_static) in [
            (Flavor::Kafka, Protocol::Classic, false),
            (Flavor::Kafka, Protocol::Consumer, true),
            (Flavor::Kaas, Protocol::Classic, true),
        ] {
            let facts = Facts {
                flavor: Some(flavor),
                protocol: Some(protocol),
                detail,
                members: Some(2),
                instance_id: is_static.then(|| "pod".to_owned()),
                assignors: Vec::from_iter(is_static.then(|| "sticky".to_owned())),
                ..Facts::default()
            };
            let Ok(replay) = replay(cause, &facts) else {
                continue;
            };
            let fixed = replay.fixed.map(|fixed| fixed.scenario);
            for mut file in [replay.scenario].into_iter().chain(fixed) {
                hash.update(file.to_string());
                for step in file["steps"].as_array_mut().unwrap() {
                    step.as_object_mut().unwrap().shift_remove("at");
                    steps.insert(format!("{step}\n"));
                }
            }
        }
    }
    let hash = hash.finalize();
    let hash = hash.iter().map(|byte| format!("{byte:02x}"));
    let text = steps.into_iter().chain(hash).collect::<String>() + "\n";
    golden("snapshots/steps/incidents.txt", &text);
}

#[test]
fn the_lab_and_the_request_form() {
    let file = r#"{"scenario":1,"name":"s","title":"s","flavor":"kaas",
        "steps":[{"cluster":"heal"}]}"#;
    let file = scenario::parse(file).unwrap();
    let options = serde_json::from_value(json!({"topics": {"u": 2}})).unwrap();
    let mut lab = Lab::new(Source::Scenario(Box::new(file.clone())), &options).unwrap();
    lab.apply(r#"[{"cluster":"kill","broker":"kaas-1"}]"#).unwrap();
    lab.connect(1, "kaas-0");
    // ListGroups version 0, from the client `c`.
    lab.receive(1, b"\0\0\0\x0b\0\x10\0\0\0\0\0\x01\0\x01c");
    let mut text = lab.scenario("s").unwrap().text;

    let playback = scenario::Playback::new(file, 0).unwrap();
    let composer = Composer::new(&playback, playback.len(), 0).unwrap();
    text += &lines(&composer.script(Script::Join, "g").unwrap());
    let draft = Draft { api: "Heartbeat".to_owned(), version: Some(1), ..Draft::default() };
    text += &lines(&[composer.form(&draft).unwrap().step]);
    golden("snapshots/steps/requests.txt", &text);
}
