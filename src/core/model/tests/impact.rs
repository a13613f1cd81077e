//! Unconsumed time of partitions that wait for their first consumer.

use orrery_scenario as scenario;
use serde_json::{Value, json};

/// The unconsumed ms of each partition after one minute, if a consumer starts at 1 s.
fn unconsumed(before: &[Value], after: &[Value]) -> Vec<u64> {
    let start = json!({"at": 1000, "client": "start", "id": "c", "group": "g", "topics": ["t"]});
    let end = json!({"at": 60000, "client": "crash", "id": "c"});
    let steps = [before, &[start], after, &[end]].concat();
    let file = json!({"scenario": 1, "name": "n", "title": "t", "flavor": "kafka", "topics": {"t": 2, "other": 1}, "steps": steps});
    let report = scenario::run(&scenario::parse(&file.to_string()).unwrap(), None);
    report.bills["g"].partitions.values().map(|stats| stats.unread_ms).collect()
}

#[test]
fn a_normal_start_is_not_counted() {
    assert_eq!(unconsumed(&[], &[]), [0, 0]);
}

#[test]
fn partitions_that_are_never_assigned_count_from_the_subscription() {
    let kill = json!({"cluster": "kill", "broker": "b0"});
    assert_eq!(unconsumed(&[kill], &[]), [59_000, 59_000]);
}

#[test]
fn a_late_first_assignment_keeps_the_wait() {
    let kill = json!({"cluster": "kill", "broker": "b0"});
    let restart = json!({"at": 20950, "cluster": "restart", "broker": "b0"});
    assert_eq!(unconsumed(&[kill], &[restart]), [23_000, 23_000]);
}

#[test]
fn a_partition_that_the_consumer_has_not_seen_counts_from_its_creation() {
    let delete = json!({"at": 20000, "cluster": "deleteTopic", "topic": "t"});
    let create = json!({"cluster": "createTopic", "topic": "t", "partitions": 3});
    assert_eq!(unconsumed(&[], &[delete, create]), [0, 0, 40_000]);
}

#[test]
fn the_number_of_unassigned_partitions_in_a_report_is_limited() {
    let topics: Value = (0..1000).map(|index| (format!("t{index}"), 10_000)).collect();
    let steps = [json!({"client": "start", "id": "c", "group": "g"})];
    let file = json!({"scenario": 1, "name": "n", "title": "t", "flavor": "kafka", "topics": topics, "steps": steps});
    let report = scenario::run(&scenario::parse(&file.to_string()).unwrap(), None);
    assert_eq!(report.bills["g"].partitions.len(), 100_000);
}
