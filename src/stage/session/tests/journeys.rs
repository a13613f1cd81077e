//! What a user does on the page, from start to result.

use orrery_model::client::Pause;
use orrery_model::protocol::event::RejectionReason;
use orrery_scenario::{Flavor, Stride};
use orrery_session::{ActionKind, Files, Reason};

use crate::support::*;

#[test]
fn the_example_is_stable_and_has_nothing_to_undo() {
    for systems in [Systems::Kaas, Systems::Kafka] {
        let session = shown(&example(), systems);
        assert_eq!((reading(&session), session.now()), (20, 10_000));
        assert!(!session.can_undo() && !session.is_playing());
        assert_eq!(session.outcome(session.primary().flavor()), None);
        assert!(session.primary().impact().values().all(|impact| impact.refusals.is_empty()));
    }
}

#[test]
fn a_kill_moves_groups_and_their_consumers_rejoin() {
    let killed = begin(&example(), kill("kaas-1"));
    let start = outcome(&killed);
    assert_eq!(
        (start.unavailable, start.no_move, start.consumers.rejoining),
        (4, Some(Reason::Pending), 8)
    );
    let settled = after(&killed, []);
    let end = outcome(&settled);
    assert_eq!(end.action, ActionKind::Kill("kaas-1".into()));
    assert_eq!(end.destinations, [("kaas-2".into(), 4)]);
    assert_eq!((end.finished, end.groups, end.consumers.rejoined), (true, 10, 8));
    let scene = settled.primary().scene();
    assert_eq!(scene.brokers[1].fallback.as_deref(), Some("kaas-2"));
    let listed: Vec<_> =
        scene.brokers[2].groups.iter().map(|index| scene.groups[*index].id.clone()).collect();
    assert_eq!(listed, ids("billing checkout fraud-check search inventory orders shipping"));
}

#[test]
fn every_broker_can_leave_and_return_in_both_systems() {
    for systems in [Systems::Kaas, Systems::Kafka] {
        for leave in [Edit::Kill, Edit::Stop, Edit::Drain] {
            for broker in ids("kaas-0 kaas-1 kaas-2") {
                let start = shown(&example(), systems);
                let coordinated = start.primary().scene().broker(&broker).unwrap().groups.len();
                let edit = leave(broker.clone());
                let case = format!("{systems:?} {edit:?}");
                let left = after(&start, [edit]);
                assert_eq!((outcome(&left).moved, reading(&left)), (coordinated, 20), "{case}");
                let back = after(&left, [Edit::Start(broker)]);
                assert_eq!(reading(&back), 20, "{case}");
                let expected = match systems {
                    Systems::Kafka => None,
                    _ => Some(Reason::Pinned(10)),
                };
                assert!(
                    outcome(&back).moved == coordinated || outcome(&back).no_move == expected,
                    "{case}"
                );
            }
        }
    }
}

#[test]
fn kafka_consumers_carry_on_where_kaas_rebalances() {
    let add = add_groups("orders billing search email payments", NewGroups::Consumers(2));
    let kaas = after(&Session::empty().unwrap(), [add, kill("kaas-1")]);
    let kafka = shown(&kaas, Systems::Kafka);
    let Outcome { moved, consumers, .. } = outcome(&kafka);
    assert!(moved > 0);
    assert_eq!((consumers.carried_on, consumers.rejoined), (2 * moved, 0));
    let brokers = &kafka.primary().scene().brokers;
    assert_eq!(brokers[0].offsets_partitions.len() + brokers[2].offsets_partitions.len(), 50);
    let both = shown(&kafka, Systems::Both);
    assert_eq!(both.outcome(Flavor::Kaas), Some(outcome(&kaas)));
    let delay = both.first_difference().unwrap() - both.actions().last().unwrap().at;
    assert!(
        (1_000..=2_000).contains(&delay),
        "kaas moves its groups at the next liveness check: {delay}"
    );
}

#[test]
fn scaling_is_reported_in_total_with_the_reason_for_empty_brokers() {
    let scaled = after(&example(), [Edit::AddBroker(None), Edit::AddBroker(None)]);
    let total = outcome(&scaled);
    let start = example();
    let groups = start.primary().scene().groups.iter();
    let moved = groups
        .filter(|group| group.coordinator.as_deref() != Some(coordinator(&scaled, &group.id)));
    assert_eq!((total.brokers_before, total.brokers, total.moved), (3, 5, moved.count()));
    assert_eq!(
        (total.empty_brokers, total.empty_reason),
        (ids("kaas-4"), Some(Reason::Pinned(10)))
    );
    let kafka = outcome(&shown(&scaled, Systems::Kafka));
    assert_eq!(
        (kafka.empty_brokers, kafka.no_move),
        (ids("kaas-3 kaas-4"), Some(Reason::NoOffsetsPartitions))
    );
    let shrunk = after(&scaled, [Edit::Scale(2)]);
    assert_eq!(
        (outcome(&shrunk).brokers_before, outcome(&shrunk).brokers, reading(&shrunk)),
        (5, 2, 20)
    );
}

#[test]
fn a_pin_moves_the_group_and_survives_a_failover() {
    let pinned = after(&example(), [pin("search", Some("kaas-0"))]);
    assert_eq!((outcome(&pinned).moved, outcome(&pinned).version), (1, Some(2)));
    assert!(outcome(&shown(&pinned, Systems::Kafka)).skipped.is_some());
    let killed = after(&pinned, [kill("kaas-2")]);
    assert_eq!((coordinator(&killed, "search"), reading(&killed)), ("kaas-0", 20));
    assert_eq!(coordinator(&after(&killed, [pin("search", None)]), "search"), "kaas-1");
}

#[test]
fn an_edited_assignment_needs_a_higher_version() {
    let pinned = after(&example(), [pin("search", Some("kaas-0"))]);
    let edited = |broker: &str| {
        assignment(&pinned).replace(r#""broker":"kaas-0""#, &format!(r#""broker":"{broker}""#))
    };
    let text = edited("kaas-2");
    let check = pinned.check_assignment(&text).unwrap();
    assert_eq!((check.raised_version, check.ignored), (3, Some(RejectionReason::NotNewer)));
    let typed = after(&pinned, [write(&text, false)]);
    assert_eq!(outcome(&typed).no_move, Some(Reason::Ignored(RejectionReason::NotNewer)));
    assert_eq!(coordinator(&after(&typed, [write(&text, true)]), "search"), "kaas-2");
    let torn = after(&pinned, [write("{", false)]);
    assert_eq!(outcome(&torn).no_move, Some(Reason::Ignored(RejectionReason::Unreadable)));
    for (typo, likely) in [("kass-2", Some("kaas-2")), ("kaas-9", None), ("kaas-22", None)] {
        let unknown = pinned.check_assignment(&edited(typo)).unwrap().unknown_brokers;
        assert_eq!((&*unknown[0].broker, unknown[0].likely.as_deref()), (typo, likely));
    }
}

#[test]
fn every_state_of_a_rebalance_is_a_stop_and_consumers_recover() {
    for systems in [Systems::Kaas, Systems::Kafka] {
        let mut session = begin(&shown(&example(), systems), add_consumers("search", 3));
        let mut states = Vec::new();
        while !session.is_at_end() {
            states.extend(session.primary().group_state("search"));
            session.step(Stride::State);
        }
        assert_eq!(states, ["PreparingRebalance", "CompletingRebalance", "Stable"], "{systems:?}");
        assert_eq!(reading(&session), 23);
        for failure in [Command::Pause(Pause::Poll), Command::Pause(Pause::Process), Command::Crash]
        {
            let stalled = after(&session, [consumer("search-3", failure)]);
            let counts = outcome(&stalled).consumers;
            assert_eq!((counts.removed, counts.rejoined), (1, 4), "{systems:?}");
            let killed = after(&stalled, [kill(coordinator(&stalled, "search"))]);
            assert_eq!(reading(&killed), 22);
            let restart = Edit::RestartConsumer { id: "search-3".into(), settings: None };
            assert_eq!(reading(&after(&killed, [restart])), 23);
        }
    }
}

#[test]
fn a_volume_opens_as_it_is_and_fails_over_in_both_systems() {
    let text = assignment(&after(&example(), [pin("search", Some("kaas-0"))]));
    let files = Files::from([
        ("assignment.json".into(), text.clone()),
        ("__consumer_offsets/billing.json".into(), r#"{"offsets":{}}"#.into()),
    ]);
    let session = Session::of_volume(files, Default::default()).unwrap().finish().unwrap();
    assert_eq!((assignment(&session), session.outcome(Flavor::Kaas)), (text, None));
    assert_eq!(session.primary().group_state("search"), Some("Empty"));
    for systems in [Systems::Kaas, Systems::Kafka] {
        let session = shown(&session, systems);
        let killed = after(&session, [kill(coordinator(&session, "search"))]);
        assert_eq!((outcome(&killed).groups, outcome(&killed).unavailable), (2, 0));
        let reopened = open(&killed.to_scenario("volume").unwrap());
        assert_eq!(reopened.primary().scene(), killed.primary().scene());
    }
}

#[test]
fn a_faulty_sweep_leaves_stale_copies_in_manual_mode() {
    let drained = after(&example(), [Edit::SetManual(true), Edit::Drain("kaas-1".into())]);
    assert_eq!(outcome(&drained).no_move, Some(Reason::AwaitsRecompute));
    let written = after(&drained, [Edit::Recompute]);
    assert_eq!(outcome(&written).no_move, Some(Reason::AwaitsRead));
    assert_eq!(written.primary().scene().pending_moves, 4);
    let read = after(&written, [Edit::Read(None)]);
    assert_eq!((outcome(&read).moved, outcome(&read).stale_copies), (4, 4));
    let faulty = after(&read, [Edit::Sweep, rule("sweep", "owned")]);
    assert_eq!(outcome(&faulty).stale_copies, 4);
    assert_eq!(outcome(&undone(&faulty)).stale_copies, 0);
}

#[test]
fn a_kill_fails_over_in_a_scenario_without_elections() {
    for flavor in ["kaas", "kafka"] {
        let session = open(&format!(
            r#"{{"scenario":1,"name":"n","title":"t","flavor":"{flavor}","brokers":["b0","b1","b2"],
            "steps":[{{"client":"start","id":"c","group":"email"}}]}}"#
        ));
        let killed = after(&session, [kill(coordinator(&session, "email"))]);
        assert_eq!((outcome(&killed).moved, reading(&killed)), (1, 1), "{flavor}");
    }
}
