//! The simulation engine, and the agreement between its callers.

use std::path::PathBuf;

use orrery_model::base::error::ModelError;
use orrery_model::client;
use orrery_model::kaas::command;
use orrery_model::kafka;
use orrery_model::sim::History;
use orrery_model::sim::Simulation;
use orrery_model::sim::{Command, DeadlineSource, Setup};
use orrery_scenario::{self as scenario, Action, Outcome, ParseOptions};
use orrery_testing::{files, read};

fn both_systems() -> [Simulation; 2] {
    let kafka =
        kafka::cluster::Setup { topics: [("t".to_owned(), 4)].into(), ..Default::default() };
    [Setup::Kaas(Default::default()), Setup::Kafka(kafka)]
        .map(|setup| Simulation::new(&setup).unwrap())
}

fn client_command(id: &str, command: client::Command) -> Command {
    Command::Client { id: id.to_owned(), command: Box::new(command) }
}

fn start_consumer(id: &str) -> Command {
    client_command(id, client::Command::Start(consumer_settings()))
}

fn consumer_settings() -> client::Settings {
    let text = r#"{"scenario":1,"name":"s","title":"s","flavor":"kafka","steps":[{"client":"start","id":"c","group":"g"}]}"#;
    let Action::Client { command, .. } = scenario::parse(text).unwrap().steps.remove(0).action
    else {
        panic!("the step starts a client");
    };
    let client::Command::Start(settings) = *command else {
        panic!("the step starts one client");
    };
    settings
}

fn scenario_files() -> impl Iterator<Item = PathBuf> {
    ["scenarios", "scenarios/kaas", "scenarios/kafka", "scenarios/clients"]
        .into_iter()
        .flat_map(files)
}

#[test]
fn a_command_that_cannot_apply_is_an_error_and_changes_nothing() {
    let foreign = [
        ("kaas", Command::Kafka(kafka::cluster::Command::Kill { broker: "kaas-0".into() })),
        ("Apache Kafka", Command::Kaas(command::Command::Kill { broker: "b0".into() })),
    ];
    for (mut simulation, (system, command)) in both_systems().into_iter().zip(foreign) {
        let before = simulation.snapshot();
        assert_eq!(simulation.apply(&command), Err(ModelError::UnsupportedCommand { system }));
        assert_eq!(
            simulation.apply(&client_command("c9", client::Command::Crash)),
            Err(ModelError::UnknownClient { client: "c9".into() })
        );
        assert_eq!(simulation.snapshot(), before);
    }
}

#[test]
fn stepping_through_the_deadlines_equals_advancing_at_once() {
    for mut stepped in both_systems() {
        stepped.apply(&start_consumer("c1")).unwrap();
        let mut at_once = stepped.clone();
        at_once.advance_to(10_000).unwrap();
        let mut deadlines = Vec::new();
        while let Some(next) = stepped.next_deadline().filter(|next| next.at <= 10_000) {
            deadlines.push((next.at, next.source));
            stepped.advance_to(next.at).unwrap();
        }
        // The initial rebalance delay, then the first heartbeat.
        assert!(deadlines.contains(&(3_000, DeadlineSource::BrokerTimer)), "{deadlines:?}");
        assert!(deadlines.contains(&(6_000, DeadlineSource::Client)), "{deadlines:?}");
        assert_eq!(stepped.drain_events(), at_once.drain_events());
        assert_eq!(stepped.snapshot().clients[0].reads.len(), 4);
    }
}

#[test]
fn a_history_restores_every_position_and_branches_independently() {
    for mut direct in both_systems() {
        let mut history = History::new(direct.clone());
        let mut expected = vec![direct.snapshot()];
        for index in 1..=20 {
            let (time, command) = (index * 7_000, start_consumer(&format!("c{index}")));
            direct.advance_to(time).unwrap();
            direct.apply(&command).unwrap();
            assert_eq!(history.apply((time, command)).unwrap(), direct.drain_events());
            expected.push(direct.snapshot());
        }
        for snapshot in expected.iter().rev() {
            assert_eq!(history.current().snapshot(), *snapshot);
            history.undo();
        }
        assert!(!history.undo() && history.redo());

        let mut branch = history.branch(10);
        assert_eq!(branch.current().snapshot(), expected[10]);
        branch.apply((80_000, start_consumer("other"))).unwrap();
        assert!(history.apply((0, start_consumer("too-early"))).is_err());
        assert_eq!((branch.entries().len(), history.entries().len()), (11, 20));

        history.seek(10);
        history.apply((80_000, start_consumer("other"))).unwrap();
        assert!(!history.redo());
        assert_eq!(history.current().snapshot(), branch.current().snapshot());
    }
}

#[test]
fn every_recording_passes_its_own_run() {
    for file in scenario_files() {
        let recorded = scenario::record(&read(&file), true, ParseOptions::default()).unwrap();
        let report = scenario::run(&scenario::parse(&recorded).unwrap(), None);
        assert_eq!(
            report.outcome(),
            Outcome::Passed,
            "{}",
            report.to_text(&file.to_string_lossy())
        );
    }
}

#[test]
fn the_recorder_uses_the_seed_of_the_file() {
    // With one client id, the random part of the member ids decides their order in the assignor.
    let recordings = (0..8).map(|seed| {
        let text = format!(
            r#"{{"scenario":1,"name":"s","title":"s","flavor":"kafka","seed":{seed},"steps":[
            {{"client":"start","id":"a","group":"g","clientId":"app"}},
            {{"client":"start","id":"b","group":"g","clientId":"app"}},
            {{"at":20000,"expectClient":"a","is":{{"assignment":"?"}}}}]}}"#
        );
        let recorded = scenario::record(&text, false, ParseOptions::default()).unwrap();
        let mut recorded = scenario::parse(&recorded).unwrap();
        assert_eq!(scenario::run(&recorded, None).outcome(), Outcome::Passed, "seed {seed}");
        recorded.steps.remove(2).source.to_text()
    });
    assert_eq!(recordings.collect::<std::collections::BTreeSet<_>>().len(), 2);
}

#[test]
fn a_shorter_interval_after_a_restart_does_not_turn_back_time() {
    let text = r#"{"scenario":1,"name":"s","title":"s","flavor":"kaas","clock":"auto","steps":[
        {"at":5950,"cluster":"kill","broker":"kaas-1"},
        {"at":5950,"cluster":"restart","broker":"kaas-0","config":{"aliveCheckMs":100}},
        {"at":7000,"cluster":"recompute"}]}"#;
    let report = scenario::run(&scenario::parse(text).unwrap(), None);
    assert_eq!(report.outcome(), Outcome::Passed);
    assert!(report.events.is_sorted_by_key(|event| event.at), "{}", report.trace());
}

#[test]
fn starting_more_clients_than_the_limit_is_refused() {
    let start = client_command("c", client::Command::StartAll(consumer_settings(), u32::MAX));
    for mut simulation in both_systems() {
        assert!(matches!(simulation.apply(&start), Err(ModelError::TooMany { limit: 5_000, .. })));
    }
}
