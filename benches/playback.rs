//! Seeking in a long run, compared with running all of it.
//!
//! `cargo bench --bench playback` prints it; `-- --json` prints one JSON object instead. Exit 1 if a limit is missed.
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::disallowed_methods,
    clippy::as_conversions
)]

#[allow(dead_code, reason = "the other benchmarks have lower limits, too")]
mod support;

use std::process::ExitCode;

use orrery_scenario as scenario;
use orrery_scenario::{Playback, Scenario};
use support::{Contestants, Rounds, millis};

fn main() -> ExitCode {
    let playback = Playback::new(scenario(), END_MS).unwrap();
    let about = format!("{} events, {} frames", playback.events().len(), playback.len());
    assert!(playback.events().len() >= 100_000, "{about}");
    let rounds = Rounds::play(&mut { playback }, CONTESTANTS);
    let ratios = [rounds.at_most(
        0.02,
        "a moment (95 of 100 are quicker) / the whole run",
        "a moment, 95th of 100",
        "the whole run",
    )];
    rounds.report(&about, &ratios)
}

const CONTESTANTS: &Contestants<Playback> = &[
    ("the whole run", |_| millis(|| Playback::new(scenario(), END_MS).unwrap())),
    ("a moment, 95th of 100", |playback| {
        let places = (0..100).map(|place| playback.len() / 100 * place + place % 7);
        let mut seeks: Vec<f64> =
            places.map(|frames| millis(|| playback.snapshot(frames))).collect();
        seeks.sort_by(f64::total_cmp);
        seeks[94]
    }),
];

/// 40 groups of 10 consumers that commit every 5 s, and a broker that restarts.
fn scenario() -> Scenario {
    let starts = (0..400).map(|client| {
        format!(
            r#"{{"at":0,"client":"start","id":"c{client}","group":"g{}","autoCommitIntervalMs":5000,"recordsPerSecond":10}},"#,
            client % 40
        )
    });
    let text = format!(
        r#"{{"scenario":1,"name":"s","title":"s","flavor":"kaas","clock":"auto","topics":{{"t":10}},"steps":[{}
        {{"at":60000,"cluster":"kill","broker":"kaas-1"}},{{"at":90000,"cluster":"restart","broker":"kaas-1"}}]}}"#,
        starts.collect::<String>()
    );
    scenario::parse(&text).unwrap()
}

const END_MS: u64 = 660_000;
