//! Seeded scenarios in which one group suffers up to three incidents.

use orrery_testing::random::Random;
use serde_json::{Value, json};

const BROKERS: [&str; 3] = ["kaas-0", "kaas-1", "kaas-2"];

/// Varies the system, the protocol, static membership, batches, commits and timeouts.
pub fn scenario(seed: u64) -> Value {
    let random = &mut Random::new(seed);
    let (flavor, key, protocol) = random.one_of(&[
        ("kaas", "assignor", "range"),
        ("kaas", "assignor", "cooperative-sticky"),
        ("kafka", "assignor", "range"),
        ("kafka", "assignor", "cooperative-sticky"),
        ("kafka", "groupProtocol", "consumer"),
    ]);
    let mut shared = json!({
        "at": 0, "client": "start", "group": "g", key: protocol, "pollsWhenIdle": true,
        "producedPerSecond": 10, "recordsPerSecond": 5_000,
        "maxPollIntervalMs": random.one_of(&[40_000, 300_000]),
        "metadataMaxAgeMs": 60_000,
        "autoOffsetReset": random.one_of(&["earliest", "earliest", "earliest", "latest"]),
    });
    if let Some(ms) = random.one_of(&[None, Some(1_000), Some(5_000), Some(5_000)]) {
        shared["autoCommitIntervalMs"] = json!(ms);
    }
    if key == "assignor" {
        shared["sessionTimeoutMs"] = json!(random.one_of(&[15_000, 45_000]));
    }
    let (is_static, has_batches) = (random.below(5) == 0, random.below(2) == 0);
    let start = |random: &mut Random, number: u64| {
        let mut step = shared.clone();
        step["id"] = json!(format!("c{number}"));
        if is_static {
            step["groupInstanceId"] = step["id"].clone();
        }
        if has_batches {
            step["pollMs"] = json!(random.one_of(&[0, 0, 300, 7_000, 17_000, 70_000]));
        }
        step
    };
    let mut steps = Vec::from_iter((0..=random.below(3)).map(|number| start(random, number)));
    let (mut healthy, mut at) = (steps.clone(), 20_000);
    let (mut broker, mut partitions) = (Some(random.one_of(&BROKERS)), 4);
    for number in 3..=3 + random.below(3) {
        at += 100 + random.below(40_000);
        let (mut incident, recovery) = match random.below(11) {
            kind @ 0..6 if !healthy.is_empty() => {
                let victim = healthy.remove(random.below(healthy.len() as u64) as usize);
                let id = victim["id"].clone();
                let client = |command| json!({"client": command, "id": id});
                let network = |command| json!({"cluster": command, "id": id});
                match kind {
                    0 | 1 => (client("crash"), Some(victim)),
                    2 => (client("stop"), Some(victim)),
                    3 => (client("pause"), Some(client("resume"))),
                    4 => (
                        json!({"client": "pause", "id": id, "what": "poll"}),
                        Some(client("resume")),
                    ),
                    _ => (network("cut"), Some(network("heal"))),
                }
            }
            6 | 7 if broker.is_some() => {
                let id = broker.take();
                let step = |command| json!({"cluster": command, "broker": id});
                (step("kill"), Some(step("restart")))
            }
            8 => {
                partitions += 1;
                (json!({"cluster": "addPartitions", "topic": "t", "partitions": partitions}), None)
            }
            _ => (start(random, number), None),
        };
        incident["at"] = json!(at);
        steps.push(incident);
        if let Some(mut recovery) = recovery.filter(|_| random.below(2) == 0) {
            recovery["at"] = json!(at + random.one_of(&[1_000, 12_000, 70_000]));
            steps.push(recovery);
        }
    }
    steps.sort_by_key(|step| step["at"].as_u64());
    json!({
        "scenario": 1, "name": "n", "title": "t", "flavor": flavor, "failover": "auto",
        "brokers": BROKERS, "topics": {"t": 4}, "steps": steps,
    })
}
