//! Simulates the impact of each broker's crash or graceful shutdown on 20 consumers.
//!
//! `cargo xtask bless` regenerates the table in `docs/MODEL.md`.

use std::collections::BTreeMap;

use orrery_scenario::{self as scenario, Outcome, RunReport};
use orrery_testing as support;
use serde_json::{Value, json};
use support::golden_table;

#[test]
fn documented_failover_impact_matches_the_model() {
    let mut table = String::new();
    for (flavor, event, steps) in EVENTS {
        let baseline = run_ten_groups(flavor, &[]);
        for broker in BROKERS {
            let cost = Cost::of(&run_ten_groups(flavor, &steps(broker)), &baseline);
            // Both systems run with the same ids, but the page calls Kafka's brokers `broker-N`.
            let broker = match *flavor {
                "kafka" => broker.replace("kaas", "broker"),
                _ => broker.to_owned(),
            };
            table += &format!("\n| {event} | {broker} | {cost} |");
        }
    }
    golden_table("MODEL.md", START, &table);
}

/// A flavor, an event's description and the steps that cause the event on a broker.
type Event = (&'static str, &'static str, fn(&str) -> Vec<Value>);

const EVENTS: &[Event] = &[
    ("kaas", "kaas: crash", |broker| {
        vec![match broker {
            "kaas-0" => json!({"at": 60_000, "cluster": "crashController", "to": "kaas-1"}),
            _ => json!({"at": 60_000, "cluster": "kill", "broker": broker}),
        }]
    }),
    ("kaas", "kaas: drain for 10 s, then stop", |broker| {
        vec![
            json!({"at": 60_000, "cluster": "drain", "broker": broker}),
            match broker {
                "kaas-0" => json!({"at": 70_000, "cluster": "crashController", "to": "kaas-1"}),
                _ => json!({"at": 70_000, "cluster": "kill", "broker": broker}),
            },
        ]
    }),
    ("kafka", "Kafka: crash, new leader after 9 s", |broker| {
        vec![
            json!({"at": 60_000, "cluster": "kill", "broker": broker}),
            lead_instead_of(broker, 69_000),
        ]
    }),
    ("kafka", "Kafka: controlled shutdown", |broker| {
        vec![
            lead_instead_of(broker, 60_000),
            json!({"at": 60_000, "cluster": "kill", "broker": broker}),
        ]
    }),
];

/// Moves a broker's `__consumer_offsets` partitions to the next broker.
fn lead_instead_of(broker: &str, at: u64) -> Value {
    let own = BROKERS.iter().position(|id| *id == broker).unwrap();
    let partitions: Vec<usize> = (0..50).filter(|partition| partition % 3 == own).collect();
    json!({"at": at, "cluster": "leader", "partition": partitions, "broker": BROKERS[(own + 1) % 3]})
}

const BROKERS: [&str; 3] = ["kaas-0", "kaas-1", "kaas-2"];

/// Runs ten groups of two consumers for three minutes.
fn run_ten_groups(flavor: &str, events: &[Value]) -> RunReport {
    let mut steps = Vec::new();
    for group in GROUPS {
        for id in ["a", "b"] {
            steps.push(
                json!({"at": 0, "client": "start", "id": format!("{group}-{id}"), "group": group}),
            );
        }
    }
    steps.extend_from_slice(events);
    run_steps(flavor, steps, "orders")
}

/// Runs the steps and checks that the group consumes all its partitions after three minutes.
fn run_steps(flavor: &str, mut steps: Vec<Value>, group: &str) -> RunReport {
    steps.push(json!({"at": 180_000, "expectReaders": group, "is": {"unread": 0}}));
    let mut scenario = json!({
        "scenario": 1,
        "name": "bill",
        "title": "bill",
        "flavor": flavor,
        "brokers": BROKERS,
        "steps": steps,
    });
    if flavor == "kaas" {
        scenario["clock"] = json!("auto");
    }
    let scenario = scenario::parse(&scenario.to_string()).unwrap();
    let report = scenario::run(&scenario, None);
    assert_eq!(report.outcome(), Outcome::Passed, "{}", report.to_text("bill"));
    report
}

const GROUPS: [&str; 10] = [
    "audit", "billing", "clicks", "fraud", "invoices", "mail", "orders", "payments", "search",
    "shipping",
];

/// The additional impact compared with a run without the event.
#[derive(Default)]
struct Cost {
    rebalanced: u32,
    most_unread_ms: u64,
    contested_ms: u64,
    refusals: BTreeMap<&'static str, u64>,
}

impl Cost {
    fn of(report: &RunReport, baseline: &RunReport) -> Self {
        let mut cost = Self::default();
        for (group, bill) in &report.bills {
            let usual = &baseline.bills.get(group).unwrap();
            let mut changes = 0;
            for (partition, reading) in &bill.partitions {
                let usual = usual.partitions.get(partition).unwrap();
                let unread_ms = reading.unread_ms - usual.unread_ms;
                cost.most_unread_ms = cost.most_unread_ms.max(unread_ms);
                cost.contested_ms += reading.contested_ms - usual.contested_ms;
                changes += reading.moved + reading.returned - usual.moved - usual.returned;
            }
            cost.rebalanced += u32::from(changes > 0);
            for (refusal, times) in &bill.refusals {
                let usual = usual.refusals.get(refusal).copied().unwrap_or_default();
                *cost.refusals.entry(refusal.error).or_default() += times - usual;
            }
        }
        cost.refusals.retain(|_, times| *times > 0);
        cost
    }
}

impl std::fmt::Display for Cost {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let refusals = self.refusals.iter();
        let refusals: Vec<_> = refusals.map(|(error, times)| format!("{times} {error}")).collect();
        write!(
            f,
            "{} | {} ms | {} ms | {}",
            self.rebalanced,
            self.most_unread_ms,
            self.contested_ms,
            refusals.join(", ")
        )
    }
}

const START: &str = "| Event | Broker | Groups rebalanced | Longest time unconsumed | Duplicate consumption | Error responses |\n|---|---|---|---|---|---|";
