//! Records that real Java 4.4.0 consumers repeated in single runs, under the eager, cooperative and
//! consumer protocols. Each of four partitions received 10 records per second.

use orrery_measure::ownership::impact::RunImpact;
use orrery_scenario::{self as scenario, Playback};
use serde_json::{Value, json};

/// `start` gives the step that starts a consumer at a time.
fn repeated(steps: impl Fn(&dyn Fn(u64, &str) -> Value) -> Value) -> [u64; 3] {
    let protocols =
        [("assignor", "range"), ("assignor", "cooperative-sticky"), ("groupProtocol", "consumer")];
    protocols.map(|(setting, value)| {
        let start = |at, id: &str| {
            json!({
                "at": at, "client": "start", "id": id, "group": "g", setting: value, "autoCommitIntervalMs": 5_000,
                "producedPerSecond": 10, "recordsPerSecond": 1_000, "autoOffsetReset": "latest",
            })
        };
        let file = json!({
            "scenario": 1, "name": "n", "title": "t", "flavor": "kafka", "elections": "auto",
            "brokers": ["b0", "b1", "b2"], "offsetsLeaders": {"*": "b0"}, "steps": steps(&start),
        });
        let playback = Playback::new(scenario::parse(&file.to_string()).unwrap(), 120_000).unwrap();
        RunImpact::of(playback.last_state()).total.repeated_records.unwrap()
    })
}

#[test]
fn closing_during_a_failover_repeats_nothing() {
    let counts = repeated(|start| {
        json!([
            start(0, "a"), start(0, "b"),
            {"at": 30_000, "cluster": "kill", "broker": "b0"}, {"at": 33_500, "client": "stop", "id": "b"},
        ])
    });
    assert_eq!(counts, [0, 0, 0]);
}

#[test]
fn with_slow_commits_only_a_cooperative_rebalance_repeats_records() {
    let counts = repeated(|start| {
        json!([
            {"cluster": "delay", "what": "answer", "rpc": "OffsetCommit", "byMs": 2_000},
            start(0, "a"), start(20_500, "b"),
        ])
    });
    assert_eq!(counts, [0, 40, 0]);
}

#[test]
fn with_slow_polls_a_cooperative_rebalance_repeats_three_polls_of_the_partition_that_moves() {
    let counts = repeated(|start| {
        let slow = |at, id| {
            let mut step = start(at, id);
            (step["pollMs"], step["pollsWhenIdle"]) = (900.into(), true.into());
            step
        };
        json!([slow(0, "a"), slow(0, "b"), slow(30_000, "c")])
    });
    assert_eq!(counts, [0, 27, 0]);
}
