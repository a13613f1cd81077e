//! How fast consumers that act by themselves are played, and how the cost grows with their number.
//!
//! `cargo bench --bench clients` prints it; `-- --json` prints one JSON object instead. Exit 1 if a limit is missed.
//!
//! Nine brokers are restarted one after the other, within ten virtual minutes; ten consumers in each group.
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
use orrery_scenario::{Outcome, Scenario};
use serde_json::json;
use support::{Contestants, Rounds, millis};

fn main() -> ExitCode {
    let mut bench = Bench {
        kaas: [100, 200].map(|groups| rolling_restart("kaas", groups)),
        kafka: [100, 200].map(|groups| rolling_restart("kafka", groups)),
    };
    let rounds = Rounds::play(&mut bench, CONTESTANTS);
    let ratios = [
        rounds.at_most(
            2.3,
            "kaas, 2,000 clients / 1,000",
            "kaas, 2,000 clients",
            "kaas, 1,000 clients",
        ),
        rounds.at_most(
            2.3,
            "Kafka, 2,000 clients / 1,000",
            "Kafka, 2,000 clients",
            "Kafka, 1,000 clients",
        ),
    ];
    rounds.report("restart of 9 brokers in 10 virtual minutes", &ratios)
}

struct Bench {
    kaas: [Scenario; 2],
    kafka: [Scenario; 2],
}

const CONTESTANTS: &Contestants<Bench> = &[
    ("kaas, 1,000 clients", |bench| play(&bench.kaas[0])),
    ("kaas, 2,000 clients", |bench| play(&bench.kaas[1])),
    ("Kafka, 1,000 clients", |bench| play(&bench.kafka[0])),
    ("Kafka, 2,000 clients", |bench| play(&bench.kafka[1])),
];

fn play(scenario: &Scenario) -> f64 {
    millis(|| {
        let report = scenario::run(scenario, None);
        assert_eq!(report.outcome(), Outcome::Passed, "{}", report.to_text(""));
        report
    })
}

/// The same as in node.mjs.
fn rolling_restart(flavor: &str, groups: u32) -> Scenario {
    let brokers: Vec<String> = (0..9).map(|number| format!("kaas-{number}")).collect();
    let mut steps: Vec<_> = (0..groups)
        .map(|group| {
            let id = format!("g{group}");
            json!({"at": 0, "client": "start", "id": id, "group": id, "count": 10})
        })
        .collect();
    for (minute, broker) in (1..).zip(&brokers) {
        let at = minute * 60_000;
        steps.push(json!({"at": at, "cluster": "kill", "broker": broker}));
        steps.push(json!({"at": at + 10_000, "cluster": "restart", "broker": broker}));
    }
    steps.push(json!({"at": 600_000, "expectReaders": "g0", "is": {"unread": 0}}));
    let mut file = json!({
        "scenario": 1, "name": "rolling-restart", "title": "Nine brokers, one after the other",
        "flavor": flavor, "brokers": brokers, "steps": steps,
    });
    if flavor == "kaas" {
        file["clock"] = json!("auto");
    }
    scenario::parse(&file.to_string()).unwrap()
}
