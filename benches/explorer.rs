//! The explorer against stateright, on the same model, each with one thread.
//!
//! `cargo bench --bench explorer` prints it; `-- --json` prints one JSON object instead. Exit 1 if a limit is missed.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::disallowed_methods,
    clippy::as_conversions
)]

#[path = "../src/tools/verify/tests/checker.rs"]
mod checker;
#[allow(dead_code, reason = "the other benchmarks have lower limits, too")]
mod support;

use std::process::ExitCode;

use checker::Checked;
use orrery_model::protocol::design::Rules;
use orrery_verify::explore::{Bounds, Explorer, Model};
use support::{Contestants, Rounds, millis};

fn main() -> ExitCode {
    let states = explore();
    assert_eq!(states, check());
    let rounds = Rounds::play(&mut (), CONTESTANTS);
    for (name, millis) in rounds.medians() {
        eprintln!("{name}: {:.0} states a second", f64::from(states) / millis * 1e3);
    }
    let ratio = rounds.at_most(1.0, "explorer / stateright", "explorer", "stateright");
    rounds.report(
        &format!("{states} states within {DEPTH} events of 3 brokers and 2 groups"),
        &[ratio],
    )
}

const CONTESTANTS: &Contestants<()> =
    &[("explorer", |()| millis(explore)), ("stateright", |()| millis(check))];

fn explore() -> u32 {
    let bounds = Bounds { brokers: 3, groups: 2, depth: DEPTH, states: u32::MAX };
    let mut explorer = Explorer::new(bounds, Rules::default()).unwrap();
    while explorer.search(u32::MAX) {}
    explorer.report().states
}

fn check() -> u32 {
    Checked(Model::new(3, 2, Rules::default()).unwrap()).count(DEPTH).0
}

const DEPTH: u32 = 7;
