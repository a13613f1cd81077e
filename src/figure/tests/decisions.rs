//! The figure says whether a pin or the hash has placed a group, and what the file has.

use crate::drawing::Drawing;
use crate::figures::{assert_says, draw};
use crate::support::*;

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
    assert_says(
        &draw(&by_pin, "billing"),
        &["pin decides", "stayed, held by a pin"],
    );
    assert!(!says(&by_pin, "by hash"));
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
