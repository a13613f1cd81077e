//! A move keeps the cause that it had when it happened.

use std::collections::BTreeSet;

use orrery_scenario::Flavor;
use orrery_session::Decider::{self, Fallback, Hash, Pin};
use orrery_testing::Tally;
use orrery_testing::random::every_seed;

use crate::sequences::{frames, sessions};
use crate::support::*;

fn causes(session: &Session) -> Vec<Decider> {
    let groups = session.primary().scene().groups.iter();
    let moved = groups.filter(|group| group.moved);
    Vec::from_iter(BTreeSet::from_iter(moved.map(|group| group.moved_by.unwrap())))
}

#[test]
fn a_pin_the_hash_or_the_fallback_decides_each_move() {
    let (add, start) = (|| Edit::AddBroker(None), || Edit::Start("kaas-1".into()));
    let to = |broker| pin("billing", Some(broker));
    for (edits, expected) in [
        (vec![kill("kaas-1")], Fallback),
        (vec![kill("kaas-1"), start()], Hash),
        (vec![add()], Hash),
        // The second recompute pins the groups where the first hash has put them.
        (vec![add(), add()], Hash),
        // The controller replaces the pins of a draining broker, and removes those of a dead one.
        (vec![kill("kaas-1"), start(), Edit::Drain("kaas-1".into())], Fallback),
        (vec![kill("kaas-1"), start(), kill("kaas-1")], Fallback),
        (vec![to("kaas-0")], Pin),
        // The hash selects kaas-1 too, but it is the pin that has changed.
        (vec![to("kaas-0"), to("kaas-1")], Pin),
        (vec![kill("kaas-1"), to("kaas-1"), to("kaas-2")], Pin),
        (vec![to("kaas-0"), pin("billing", None)], Hash),
        // Rendezvous hashing has no fallback.
        (vec![rule("placement", "rendezvous"), kill("kaas-1")], Hash),
        (vec![rule("divisor", "alive-count"), kill("kaas-1")], Hash),
    ] {
        let name = format!("{edits:?}");
        assert_eq!(causes(&after(&example(), edits)), [expected], "{name}");
    }
}

#[test]
fn the_hash_selects_a_dead_broker_and_the_fallback_places_its_groups() {
    let session = after(&example(), [kill("kaas-1")]);
    let told = |id| {
        let group = session.primary().scene().group(id).unwrap();
        (group.hash_selects(), group.placed_by())
    };
    assert_eq!(told("billing"), (Some("kaas-1"), Some(Fallback)));
    // The same recompute has pinned the groups of the other brokers.
    assert_eq!(told("orders"), (Some("kaas-2"), Some(Pin)));
}

#[test]
fn in_every_phase_exactly_the_moves_of_kaas_have_a_cause() {
    let tally = Tally::new(&[Hash, Fallback, Pin]);
    every_seed(24, |seed, _| {
        for (name, session) in sessions(seed) {
            for (phase, session) in frames(&session) {
                for run in session.runs() {
                    for group in &run.scene().groups {
                        let is_due = group.moved && run.flavor() == Flavor::Kaas;
                        assert_eq!(group.moved_by.is_some(), is_due, "{name}, {phase}: {group:?}");
                        group.moved_by.into_iter().for_each(|cause| tally.count(cause));
                    }
                }
            }
        }
    });
}
