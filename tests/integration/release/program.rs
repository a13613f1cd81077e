//! A use of each entry point that `src/lib.rs` lists, with the results of release 76c84844.

use std::error::Error;
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery::assignment::Assignment;
use orrery::assignor::{self, Assignor, Group, Member, Topic};
use orrery::command::Command::{Kill, Recompute};
use orrery::lab::{self, Lab, Output};
use orrery::ownership::{Tier, View};
use orrery::plan::{self, AllKeyword, BrokerSelection, Change, PlanOptions, PlanStart};
use orrery::protocol::rules::Rules;
use orrery::scenario::{self, Flavor, ParseOptions, Playback};
use orrery::session::{Edit, Follower, Session, Systems, default_settings};
use orrery::sim::{Command, Setup};
use orrery::volume::{self, File, Volume};
use orrery::{History, Simulation, explain, hash, routing};

type Checked = Result<(), Box<dyn Error>>;

const ASSIGNMENT: &str = r#"{
    "controllerEpoch": 1, "assignmentVersion": 7, "generatedAt": "2026-01-01T00:00:00Z", "controller": "kaas-0",
    "brokers": [
        {"id": "kaas-0", "health": "alive", "lastSeen": "2026-01-01T00:00:00Z"},
        {"id": "kaas-1", "health": "alive", "lastSeen": "2026-01-01T00:00:00Z"},
        {"id": "kaas-2", "health": "alive", "lastSeen": "2026-01-01T00:00:00Z"}],
    "partitions": [{"topic": "t", "partition": 0, "broker": "kaas-0", "epoch": 1, "role": "leader"}],
    "consumerGroups": [{"groupId": "orders", "broker": "kaas-1", "epoch": 1}]}"#;

const SCENARIO: &str = r#"{"scenario": 1, "name": "s", "title": "s", "flavor": "kaas", "clock": "auto", "steps": [
    {"client": "start", "id": "c1", "group": "search"},
    {"at": 5000, "cluster": "kill", "broker": "kaas-1"},
    {"at": 20000, "expectOwner": "search", "is": {"broker": "kaas-2"}}]}"#;

fn volume_with(assignment: &str) -> Volume {
    Volume::read(vec![
        File::new("assignment.json", assignment),
        File::new("__consumer_offsets/orders.json", r#"{"offsets":{"t/0":5}}"#),
        File::new("__consumer_offsets/search.json", r#"{"offsets":{"t/0":7}}"#),
    ])
}

fn coordinator(simulation: &Simulation) -> String {
    let broker = simulation.cluster().coordinator_of("search");
    broker.as_deref().unwrap_or("none").to_owned()
}

#[test]
fn a_simulation_runs_a_consumer_in_either_system() -> Checked {
    let kafka = orrery::kafka::cluster::Setup {
        topics: [("events".to_owned(), 4)].into(),
        ..Default::default()
    };
    for setup in [Setup::Kaas(Default::default()), Setup::Kafka(kafka)] {
        let mut simulation = Simulation::new(&setup)?;
        let start = orrery::client::Command::Start(default_settings(&"search".into()));
        simulation.apply(&Command::Client {
            id: "c1".into(),
            command: Box::new(start),
        })?;
        assert!(simulation.step(10_000)?);
        simulation.advance_to(10_000)?;
        let snapshot = simulation.snapshot();
        let group = &snapshot.groups[0];
        assert_eq!(
            (&*group.id, group.state, group.members),
            ("search", Some("Stable"), 1)
        );
        assert_eq!((snapshot.at, snapshot.clients[0].reads.len()), (10_000, 4));
        assert!(
            simulation
                .next_deadline()
                .is_some_and(|next| next.at > 10_000)
        );
        assert!(!simulation.drain_events().is_empty());
        assert_eq!(simulation.impact().len(), 1);
    }
    Ok(())
}

#[test]
fn a_history_undoes_redoes_seeks_and_branches() -> Checked {
    let mut history = History::new(Simulation::new(&Setup::Kaas(Default::default()))?);
    let broker = "kaas-1".to_owned();
    history.apply((1_000, Command::Kaas(Kill { broker })))?;
    history.apply((2_000, Command::Kaas(Recompute { apply: None })))?;
    assert_eq!(coordinator(&history.current()), "kaas-2");
    assert!(history.undo());
    assert_eq!((history.cursor(), history.entries().len()), (1, 2));
    assert_eq!(coordinator(&history.current()), "kaas-1");
    assert!(history.redo() && !history.redo());
    assert_eq!(history.branch(1).entries().len(), 1);
    assert!(history.seek(0) && !history.undo());
    assert_eq!(history.state_at(2).now(), 2_000);
    Ok(())
}

#[test]
fn a_session_is_edited_undone_saved_and_restored() -> Checked {
    let session = Session::example()?.show(Systems::Both)?.finish()?;
    let mut session = session.edit(&Edit::Kill("kaas-1".into()))?.finish()?;
    session.finish_playing();
    let moved = |session: &Session| session.outcome(Flavor::Kaas).map(|outcome| outcome.moved);
    assert_eq!((session.runs().len(), moved(&session)), (2, Some(4)));
    assert!(session.first_difference().is_some());
    assert_eq!(session.primary().scene().unavailable().count(), 0);
    assert_eq!(session.next_broker_ids().next().as_deref(), Some("kaas-3"));

    let restored = Session::restore(session.to_record(), session.files().clone())?.finish()?;
    assert_eq!((restored.now(), moved(&restored)), (session.now(), Some(4)));
    let saved = scenario::parse(&session.to_scenario("Saved")?)?;
    assert_eq!(
        scenario::run(&saved, None).outcome(),
        scenario::Outcome::Passed
    );

    let undone = session.undo()?.finish()?;
    assert!(undone.can_redo() && !undone.can_undo());
    Ok(())
}

#[test]
fn a_lab_answers_a_request_and_can_be_followed() -> Checked {
    let mut lab = Lab::new(lab::Source::Empty, &lab::Options::default())?;
    lab.set_port("kaas-1", 9093);
    lab.connect(1, "kaas-0");
    // FindCoordinator v0 for the group `search`, with correlation id 7.
    lab.receive(1, b"\0\0\0\x12\0\x0a\0\0\0\0\0\x07\0\0\0\x06search");
    let expected = b"\0\0\0\x19\0\0\0\x07\0\0\0\0\0\x01\0\x09127.0.0.1\0\0\x23\x85";
    assert!(matches!(lab.drain_output().as_slice(), [Output::Send(1, bytes)] if bytes == expected));

    lab.apply(r#"{"cluster": "kill", "broker": "kaas-1"}"#)?;
    lab.advance_to(10_000);
    let up: Vec<bool> = lab.brokers().iter().map(|broker| broker.up).collect();
    assert_eq!(up, [true, false, true]);
    assert_eq!(coordinator(lab.simulation()), "kaas-2");
    assert!(lab.scenario("lab")?.complete);

    let mut follower = Follower::new(&lab.initial_state())?;
    follower.receive(&lab.updates(0).unwrap())?;
    while !follower.advance(1_000)? {}
    assert_eq!(
        coordinator(follower.session().primary().simulation()),
        "kaas-2"
    );
    Ok(())
}

#[test]
fn a_scenario_is_run_recorded_translated_and_played() -> Checked {
    let parsed = scenario::parse(SCENARIO)?;
    let report = scenario::run(&parsed, None);
    assert_eq!(
        (report.outcome(), report.played),
        (scenario::Outcome::Passed, 3)
    );
    assert!(report.trace().contains("t=5000 kaas-1 BrokerStopped"));

    let options = ParseOptions {
        allow_placeholders: true,
        ..ParseOptions::default()
    };
    let recorded = scenario::record(&SCENARIO.replace("kaas-2", "?"), false, options)?;
    assert_eq!(scenario::parse(&recorded)?.to_text(), parsed.to_text());
    assert_eq!(
        scenario::translate(&parsed)?.scenario.head.flavor,
        Flavor::Kafka
    );

    let playback = Playback::new(parsed, 20_000)?;
    assert_eq!(coordinator(&playback.state_at(0)), "kaas-1");
    assert_eq!(coordinator(&playback.state_at(playback.len())), "kaas-2");
    assert!(playback.first_difference(&playback).is_none());
    Ok(())
}

#[test]
fn a_coordinator_is_found_and_explained() -> Checked {
    assert_eq!(hash::fnv1a_32(b"search"), 2_150_836_393);
    assert_eq!(hash::java_hash_code("hello"), 99_162_322);
    assert_eq!(
        routing::partition_for("hello", routing::OFFSETS_PARTITIONS),
        22
    );

    let assignment = Assignment::parse(ASSIGNMENT)?;
    assert_eq!(assignment.entries_of("orders").count(), 1);
    let view = View::new(Arc::new(assignment), &Rules::default());
    let owner = view.owner("orders");
    assert_eq!((owner.broker, owner.tier), (Some("kaas-1"), Tier::Explicit));
    assert!(view.owner("search").agrees());

    let explanation = explain::explain(&view, "search", &Rules::default());
    assert_eq!(explanation.coordinator.as_deref(), Some("kaas-1"));
    assert_eq!((explanation.tier, explanation.slot), (Tier::Hash, Some(1)));
    Ok(())
}

#[test]
fn volumes_are_checked_and_compared() {
    let before = volume_with(ASSIGNMENT);
    let totals = volume::report::analyze(&before).totals;
    assert_eq!((totals.groups, totals.explicit, totals.errors), (2, 1, 0));

    let after = volume_with(&ASSIGNMENT.replace(r#""broker": "kaas-1""#, r#""broker": "kaas-9""#));
    let findings = volume::report::analyze(&after).findings;
    let is_error = |finding: &&volume::Finding| finding.kind.severity == volume::Severity::Error;
    let error = findings.iter().find(is_error).unwrap();
    assert_eq!(error.code(), "entry-names-unknown-broker");
    assert_eq!(error.groups, ["orders"]);
    let totals = volume::diff::diff(&before, &after).totals;
    assert_eq!((totals.moved, totals.stayed), (1, 1));
}

#[test]
fn a_rolling_restart_is_planned() -> Checked {
    let volume = volume_with(ASSIGNMENT);
    let start = PlanStart::of_volume(&volume, plan::VolumeHealth::of(&volume)).unwrap();
    let changes = [Change::Restart {
        restart: BrokerSelection::All(AllKeyword::All),
        how: plan::ShutdownMode::Crash,
        batch: NonZeroU32::MIN,
    }];
    let options = PlanOptions::default();
    let plan = plan::plan(&start, &changes, &options)?.plan;
    assert_eq!((plan.steps.len(), plan.moves, plan.touched), (6, 3, 2));
    assert_eq!(
        plan::rollout(&start, &changes, &options)?.plan.moves,
        plan.moves
    );
    Ok(())
}

#[test]
fn partitions_are_assigned() {
    let member = |id: &str| Member {
        id: id.into(),
        topics: vec!["t".into()],
        ..Member::default()
    };
    let group = Group {
        topics: [("t".into(), Topic::of(3))].into(),
        members: vec![member("a"), member("b")],
        generation_seen: None,
    };
    let owners = |assignor: Assignor| -> Vec<String> {
        let report = assignor::Report::of(assignor, &group);
        report
            .partitions
            .iter()
            .map(|row| row.to.to_string())
            .collect()
    };
    assert_eq!(owners(Assignor::Range), ["a", "a", "b"]);
    assert_eq!(owners(Assignor::RoundRobin), ["a", "b", "a"]);
    assert_eq!(
        assignor::rebalance(Assignor::CooperativeSticky, group).len(),
        1
    );
}
