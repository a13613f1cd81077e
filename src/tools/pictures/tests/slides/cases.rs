//! The lessons, the built-in walkthroughs, and histories to present.

use orrery_scenario::walkthrough::{Comparison, FigureKind, Step};
use orrery_testing::random::every_seed;
use orrery_testing::{files, stem};
use serde_json::Value;

use crate::sequences::sessions;
use crate::support::*;

pub struct History {
    pub name: String,
    pub session: Session,
    /// The figure and the comparison that the page shows.
    pub view: Step,
    /// How many things the user has done.
    pub actions: usize,
}

pub fn built_in() -> Vec<(String, Session)> {
    let all =
        ["lessons", "walkthroughs"].map(|name| files(&format!("../src/tools/content/{name}")));
    let open = |path: &std::path::PathBuf| {
        let mut file: Value = serde_json::from_slice(&std::fs::read(path).unwrap()).unwrap();
        if file["scenario"].is_object() {
            file = file["scenario"].take();
        }
        let times = ["walkthrough", "steps"].map(|list| file[list].as_array().unwrap());
        let times = times.into_iter().flatten();
        let end = times.filter_map(|step| step["at"].as_u64()).max();
        for step in file["walkthrough"].as_array_mut().unwrap() {
            step.as_object_mut().unwrap().shift_remove("answers");
        }
        let scenario = scenario::parse(&file.to_string()).unwrap();
        let session = Session::open(&scenario, end).unwrap().finish().unwrap();
        (stem(path).to_owned(), session)
    };
    all.iter().flatten().map(open).collect()
}

pub fn history(name: &str, session: Session, view: &Step, actions: usize) -> History {
    let mut view = view.clone();
    view.compare.extend(
        session
            .runs()
            .get(1)
            .map(|run| Comparison { flavor: Some(run.flavor()), ..Comparison::default() }),
    );
    History { name: name.to_owned(), session, view, actions }
}

/// The view that compares a session with a branch.
pub fn beside(session: &Session, branch: &Session) -> Step {
    Step { compare: vec![session.comparison_with(branch).unwrap()], ..Step::default() }
}

/// The divisor over the alive brokers and the sweep of owned groups, each beside kaas' rules.
pub fn faulty_rules() -> [History; 2] {
    let real = Comparison { rules: Some([].into()), ..Comparison::default() };
    let view = Step { compare: vec![real], ..Step::default() };
    let divisor = [kill("kaas-1"), rule("listedBrokers", "alive-only")];
    let sweep = [kill("kaas-1"), Edit::Start("kaas-1".into()), rule("sweep", "owned")];
    [
        history("divisor", after(&example(), divisor), &view, 1),
        history("sweep", after(&example(), sweep), &view, 2),
    ]
}

pub fn histories() -> Vec<History> {
    let mut all = Vec::new();
    let mut add =
        |name: &str, session, view: &_, count| all.push(history(name, session, view, count));
    let cluster = Step::default();
    let group =
        Step { figure: FigureKind::Group, group: Some("billing".into()), ..Step::default() };
    let crash = after(&example(), [consumer("billing-2", Command::Crash)]);
    add("a crash of a consumer", crash, &group, 1);
    let group_run = || {
        let crash = consumer("billing-2", Command::Crash);
        [add_consumers("billing", 1), crash, kill("kaas-1")]
    };
    for systems in [Systems::Kaas, Systems::Kafka, Systems::Both] {
        let session = after(&shown(&example(), systems), group_run());
        add(&format!("group run in {systems:?}"), session, &group, 3);
    }
    let protocols = ["cooperative", "consumer"]
        .map(|protocol| Comparison { protocol: Some(protocol.into()), ..Comparison::default() });
    let compared = Step { compare: protocols.into(), ..group.clone() };
    let session = after(&shown(&example(), Systems::Kafka), group_run());
    add("group run under each protocol", session, &compared, 3);
    let groups = Vec::from_iter((0..190).map(|n| format!("prod-eu.payments.cdc-sink-{n}").into()));
    let kind = NewGroups::Empty;
    let edits = [Edit::Scale(7), Edit::AddGroups { groups, kind }, Edit::RollingRestart];
    let session = after(&shown(&example(), Systems::Both), edits);
    add("big run in Both", session, &cluster, 3);
    let twice = [kill("kaas-1"), Edit::Start("kaas-1".into())];
    let session = after(&example(), [twice.clone(), twice].concat());
    add("the same actions twice", session, &cluster, 4);
    let session = after(&example(), [kill("kaas-1"), Edit::Scale(4)]);
    for branch in [example(), after(&example(), [kill("kaas-0")])] {
        add("branches", session.clone(), &beside(&session, &branch), 2);
    }
    add("no action", example(), &cluster, 0);
    every_seed(11, |seed, _| {
        let sequence = sessions(seed);
        let Some((name, session)) = sequence.last() else {
            return;
        };
        // The name lists the edits. A change of mode is not an action.
        let edits = sequence.len() - name.matches("SetManual").count();
        let actions = edits - name.matches(", in Kafka").count();
        let session = after(session, []);
        let has_billing = !session.primary().consumers("billing").is_empty();
        let view = [&cluster, &group][usize::from(seed % 3 == 0 && has_billing)];
        add(&format!("SEED={seed} {name}"), session, view, actions);
    });
    all.extend(faulty_rules());
    all
}
