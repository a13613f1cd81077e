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

#[test]
fn after_a_scaling_either_the_hash_or_a_pin_has_decided() {
    let by_hash = after(&example(), [Edit::AddBroker(None)]);
    assert!(says(&by_hash, "The hash decided: slot 0") && says(&by_hash, "from kaas-1, by hash"));
    assert!(!says(&by_hash, "pin decides"));

    let by_pin = after(&returned(), [Edit::AddBroker(None)]);
    assert_says(&draw(&by_pin, "billing"), &["pin decides", "stayed, held by a pin"]);
    assert!(!says(&by_pin, "by hash"));

    let removed = after(&returned(), [Edit::RemoveBroker("kaas-1".into())]);
    assert!(says(&removed, "from kaas-1, by hash"));
    let rule = Edit::SetRule { rule: "firstEntry".into(), variant: "rendezvous".into() };
    assert!(says(&after(&example(), [rule, Edit::AddBroker(None)]), "by pin"));
}

/// The headings of the cards that name a move.
fn arrivals(session: &Session) -> Vec<String> {
    let texts = Drawing::of(&draw(session, "billing")).texts;
    Vec::from_iter(texts.into_iter().filter(|text| text.starts_with("from ")))
}

#[test]
fn a_card_says_what_decided_when_the_group_moved() {
    let twice = after(&example(), [Edit::AddBroker(None), Edit::AddBroker(None)]);
    assert_eq!(arrivals(&twice), [1, 2, 0, 0, 2].map(|from| format!("from kaas-{from}, by hash")));
    assert!(says(&twice, "Moved by hash, and then pinned to kaas-0"));
    let killed = after(&example(), [kill("kaas-1")]);
    assert_eq!(arrivals(&killed), ["from kaas-1, by fallback"]);
    let kafka = after(&shown(&example(), Systems::Kafka), [kill("kaas-2")]);
    let headings = BTreeSet::from_iter(arrivals(&kafka));
    assert_eq!(Vec::from_iter(headings), ["from broker-2"]);
}

#[test]
fn the_alive_set_says_the_rule_of_the_fallback() {
    let by_id = after(&example(), [rule("fallback", "by-id"), kill("kaas-1")]);
    assert!(says(&by_id, "2 brokers are alive; its hash mod 2 picks the "));
    let last = after(&example(), [kill("kaas-1"), kill("kaas-2")]);
    assert!(says(&last, "1 broker is alive; slot 1 mod 1 picks the first, kaas-0"));
}

#[test]
fn the_heading_counts_the_pins_of_the_user_too() {
    let session = after(&returned(), [pin("billing", Some("kaas-0"))]);
    assert!(says(&session, "The controller has set 9 of its 10 pins."));
    assert!(says(&session, "from kaas-1, by pin"));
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
