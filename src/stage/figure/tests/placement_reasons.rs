//! The figures say what has placed a group, and what its move has cost.

use std::collections::BTreeSet;

use orrery_figure::{Frame, placement};
use orrery_model::base::messages::Locale;

use crate::drawing::{Drawing, assert_says};
use crate::figures::draw;
use crate::support::*;

const FRAME: Frame = Frame { width: 1024, height: 400, locale: Locale::English };

fn returned() -> Session {
    after(&example(), [kill("kaas-1"), Edit::Start("kaas-1".into())])
}

fn says(session: &Session, words: &str) -> bool {
    let texts = Drawing::of(&draw(session, "billing")).texts;
    texts.iter().any(|text| text.contains(words))
}

fn reason(session: &Session) -> String {
    session.headline(None).unwrap().answer.reason.unwrap().text()
}

#[test]
fn after_a_scaling_either_the_hash_or_a_pin_has_decided() {
    let by_hash = after(&example(), [Edit::AddBroker(None)]);
    assert!(reason(&by_hash).starts_with("The hash now chooses among 4 brokers instead of 3"));
    assert!(says(&by_hash, "hash mod 4 = 0") && !says(&by_hash, "pinned here"));

    let by_pin = after(&returned(), [Edit::AddBroker(None)]);
    assert_says(&draw(&by_pin, "billing"), &["pinned here"]);
    assert!(!says(&by_pin, "hash mod"));
}

/// What the chips say about their origins.
fn arrivals(session: &Session) -> Vec<String> {
    Vec::from_iter(
        Drawing::of(&draw(session, "billing")).of_class("origin").map(|origin| origin.text.clone()),
    )
}

#[test]
fn a_chip_says_where_its_group_came_from() {
    let added = after(&example(), [Edit::AddBroker(None)]);
    assert_eq!(arrivals(&added), [1, 1, 2, 0, 0, 0, 2, 2].map(|from| format!("from kaas-{from}")));
    let kafka = after(&shown(&example(), Systems::Kafka), [kill("kaas-2")]);
    assert_eq!(Vec::from_iter(BTreeSet::from_iter(arrivals(&kafka))), ["from broker-2"]);
}

#[test]
fn the_reason_names_what_has_decided_a_move() {
    let killed = reason(&after(&example(), [kill("kaas-1")]));
    assert!(
        killed.starts_with("The hash still selects kaas-1. It is dead")
            && killed.contains("the same fallback"),
        "{killed}"
    );
    let spread = reason(&after(&example(), [rule("fallback", "by-id"), kill("kaas-1")]));
    assert!(spread.contains("fallback") && !spread.contains("the same fallback"), "{spread}");
    assert!(reason(&returned()).starts_with("The hash selects kaas-1, which is alive again"));
    assert!(reason(&after(&returned(), [pin("billing", Some("kaas-0"))])).starts_with("A pin"));
}

#[test]
fn the_alive_set_says_that_it_lags_behind_a_crash() {
    let figure = draw(&begin(&example(), kill("kaas-1")), "billing");
    let drawing = Drawing::of(&figure);
    let entries = Vec::from_iter(drawing.of_class("entry").map(|entry| &*entry.text));
    assert_eq!(entries[3..], ["alive", "listed as alive", "alive"]);
}

#[test]
fn a_second_crash_during_a_failover_names_no_other_origin_and_keeps_no_members() {
    let mut first = after(&example(), [kill("kaas-1")]);
    first.seek_phase(1);
    let session = after(&first, [kill("kaas-2")]);
    let reason = session.headline(None).unwrap().answer.reason.unwrap();
    assert!(!reason.text().contains("kaas-1"), "{}", reason.text());
    let chart = placement::history_of_systems(FRAME, &session, None);
    let texts = Drawing::of(&chart).texts;
    assert!(texts.contains(&"move; members rejoin".to_owned()), "{texts:?}");
    assert!(!texts.contains(&"move; members stay".to_owned()));
}

#[test]
fn no_consumer_is_hatched_with_few_groups_too_and_no_broker_is_not() {
    let edits = [kill("kaas-0"), kill("kaas-1"), kill("kaas-2"), Edit::Start("kaas-1".into())];
    let drawing =
        Drawing::of(&placement::history_of_systems(FRAME, &after(&example(), edits), None));
    let is_hatched = |class| {
        let mut attributes = drawing.of_class(class).next().unwrap().attributes.iter();
        attributes.any(|(name, value)| *name == "fill" && value.starts_with("url("))
    };
    assert_eq!(["pause", "paused", "no-broker"].map(is_hatched), [true, true, false]);
}
