//! The phases of every kind of action in both systems.

use orrery_measure::ownership::Ownership;
use orrery_session::{Phase, PhaseKind};
use orrery_testing::Tally;

use crate::actions::{consumer, each_case, kinds, write};
use crate::support::*;

#[test]
fn phases_are_in_causal_order_and_can_be_walked_in_both_directions() {
    use PhaseKind::*;
    let causes = [
        (Election, Write),
        (Notice, Leaders),
        (Write, Load),
        (Load, Sweep),
        (Load, Rejoin),
        (Leaders, Restore),
        (Leaders, Reconnect),
        (Rejoin, Offsets),
        (Request, State),
        (Timer, State),
        (State, Heartbeat),
    ];
    let tally = Tally::new(&causes);
    each_case(|name, _, mut session| {
        let (phases, kinds) = (session.phases().to_vec(), kinds(&session));
        assert!(kinds[0] == Action && kinds.len() <= 12, "{name}: {kinds:?}");
        let place = |kind| kinds.iter().position(|other| *other == kind);
        for (cause, effect) in causes {
            if let Some((earlier, later)) = place(cause).zip(place(effect)) {
                tally.count((cause, effect));
                assert!(earlier < later, "{name}: {kinds:?}");
            }
        }
        let events = session.primary().playback().events();
        let index = |phase: &Phase| {
            events.iter().position(|event| Some(event) == phase.event.as_ref()).unwrap()
        };
        assert!(phases[1..].iter().map(index).is_sorted(), "{name}: {kinds:?}");
        for (index, phase) in phases.iter().enumerate() {
            assert_eq!((session.phase_index(), session.now()), (Some(index), phase.at), "{name}");
            assert_eq!(session.phase_title(phase).is_some(), index > 0, "{name}");
            session.next_phase();
        }
        assert!(session.is_at_end(), "{name}");
        session.seek_phase(phases.len() - 1);
        for index in (0..phases.len() - 1).rev() {
            session.previous_phase();
            assert_eq!(session.phase_index(), Some(index), "{name}");
        }
    });
}

#[test]
fn the_usual_actions_have_their_chains() {
    use PhaseKind::*;
    let chain = |systems, edit| kinds(&begin(&shown(&example(), systems), edit));
    assert_eq!(
        chain(Systems::Kaas, Edit::AddBroker(None)),
        [Action, Notice, Write, Load, Sweep, Rejoin, Offsets]
    );
    assert_eq!(
        chain(Systems::Kafka, kill("kaas-1")),
        [Action, Notice, Leaders, Restore, Reconnect]
    );
    for systems in [Systems::Kaas, Systems::Kafka] {
        assert_eq!(
            chain(systems, add_consumers("billing", 1)),
            [Action, Request, State, Heartbeat, State, State]
        );
        assert_eq!(
            chain(systems, consumer(Command::Crash)),
            [Action, Timer, State, Heartbeat, State, State]
        );
    }
}

#[test]
fn unknown_names_in_the_file_are_reported_and_move_nothing() {
    let edit = write(|file| {
        file["consumerGroups"] = serde_json::json!([{"groupId": "serch", "broker": "kaas-0", "epoch": 1}, {"groupId": "serch", "broker": "kaas-1", "epoch": 1}]);
        file["consumerGroup"] = serde_json::json!([]);
    });
    let Edit::WriteAssignment { text, .. } = &edit else { unreachable!() };
    let check = example().check_assignment(text).unwrap();
    assert_eq!(check.unknown_fields, [("$.consumerGroup".to_owned(), Some("consumerGroups"))]);
    assert_eq!(check.unknown_groups[0], ("serch".into(), Some("search".into())));
    for broker in ["kaas-0", "kaas-1", "kaas-2"] {
        let edit = write(|file| {
            file["consumerGroups"] =
                serde_json::json!([{"groupId": "serch", "broker": broker, "epoch": 1}])
        });
        assert_eq!(outcome(&after(&example(), [edit])).moved, 0);
    }
}

#[test]
fn a_step_returns_to_its_phase() {
    let session = after(&example(), [Edit::AddBroker(None), add_consumers("search", 1)]);
    let mut count = 0;
    for (_, end) in session.suggested_steps().skip(1) {
        for (index, phase) in end.phases().iter().enumerate() {
            let mut shown = end.clone();
            shown.seek_phase(index);
            let alike = end.phases()[..index]
                .iter()
                .filter(|own| (own.kind, own.at) == (phase.kind, phase.at));
            let step = scenario::walkthrough::Step {
                phase: Some(phase.kind),
                phase_index: Some(alike.count()),
                ..shown.step_here()
            };
            let mut returned = session.clone();
            returned.seek_step(&step);
            assert_eq!(
                (returned.phase_index(), returned.now()),
                (Some(index), shown.now()),
                "{step:?}"
            );
            count += 1;
        }
    }
    assert_eq!(count, 7 + 6);
}

#[test]
fn a_session_that_expires_while_the_group_waits_for_a_batch_is_no_phase_and_no_wait() {
    let mut session = open(include_str!("../../../../tests/cases/reasons/long-batch.json"));
    let playback = session.primary().playback();
    assert!(playback.end() >= 360_000);
    let waits = Ownership::of(playback, "render").waits;
    assert!(waits.iter().all(|wait| wait.end < 70_000), "{waits:?}");
    // A stored slide of that phase opens at its time.
    let mut step = session.step_here();
    (step.at, step.phase) = (Some(360_000), Some(PhaseKind::Timer));
    session.seek_step(&step);
    assert_eq!(session.now(), 360_000);
    assert_eq!(kinds(&session), [PhaseKind::Action]);
}

#[test]
fn the_phase_that_writes_pins_has_their_number() {
    let session = after(&example(), [kill("kaas-1")]);
    let titles = session.phases().iter().filter_map(|phase| session.phase_title(phase));
    let titles = Vec::from_iter(titles.map(|title| title.text()));
    assert!(titles.contains(&"Controller writes v2, with 6 new pins".to_owned()), "{titles:?}");
}
