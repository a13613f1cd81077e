//! The coordinator of the consumer protocol (KIP-848) and its scenario syntax.

use orrery_scenario::{self as scenario, Outcome, ParseOptions};
use orrery_testing::{files, parse, read, stem};
use serde_json::{Value, json};

#[test]
fn scenarios_pass() {
    let failures: String = files("scenarios/consumer-groups")
        .iter()
        .map(|file| scenario::run(&parse(file), None).to_text(stem(file)))
        .collect();
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn recorded_expectations_are_valid_and_pass() {
    for file in files("scenarios/consumer-groups") {
        let recorded = scenario::record(&read(&file), true, ParseOptions::default()).unwrap();
        let report = scenario::run(&scenario::parse(&recorded).unwrap(), None);
        assert_eq!(report.to_text(stem(&file)), "");
    }
}

#[test]
fn member_supplies_the_identity_and_epoch_of_a_heartbeat() {
    let topics = json!([{"name": "t", "partitions": [{"committedOffset": 7}]}]);
    let text = after_join(&[
        json!({"as": "b", "request": "ConsumerGroupHeartbeat", "member": "a",
            "body": {"rebalanceTimeoutMs": 1, "subscribedTopicNames": ["t"],
                "topicPartitions": "$a.assignment.topicPartitions"},
            "response": {"memberEpoch": 2, "assignment": {"topicPartitions": "$a.assignment.topicPartitions"}}}),
        json!({"request": "OffsetCommit", "member": "b", "body": {"topics": topics}}),
        json!({"request": "ConsumerGroupHeartbeat", "member": "b", "body": {"memberEpoch": -2}}),
        json!({"expectGroup": "g", "is": {"offsets": {"t/0": 7}, "consumers": [{"memberEpoch": -2}]}}),
        json!({"expectCount": {"event": "rebalance"}, "is": 1}),
    ]);
    let report = scenario::run(&scenario::parse(&text).unwrap(), None);
    assert_eq!(report.to_text("member"), "");
}

#[test]
fn an_expected_assignment_must_name_every_topic() {
    let text =
        after_join(&[json!({"expectGroup": "g", "is": {"consumers": [{"assignment": {}}]}})]);
    let report = scenario::run(&scenario::parse(&text).unwrap(), None);
    assert_eq!(report.outcome(), Outcome::Failed);
}

#[test]
fn invalid_settings_are_named() {
    for (key, value) in [
        ("groupConsumerMigrationPolicy", json!("both")),
        ("groupConsumerAssignors", json!(["range"])),
        ("groupConsumerSessionTimeoutMs", json!("45000")),
        ("groupConsumerHeartbeatIntervalMs", json!(0)),
        ("groupConsumerHeartbeatIntervalMs", json!(45_000)),
        ("groupConsumerSessionTimeoutMs", json!(3_000)),
        ("groupConsumerRegexRefreshIntervalMs", json!(9_999)),
    ] {
        let head = json!({"flavor": "kafka", "config": {key: value}});
        let error = scenario::parse_head(&head.to_string()).unwrap_err();
        assert!(error.to_string().contains(key), "{error}");
        let restart = json!({"cluster": "restart", "broker": "b0", "config": {key: value}});
        let error = scenario::parse(&after_join(&[restart])).unwrap_err();
        assert!(error.to_string().contains(key), "{error}");
    }
}

#[test]
fn an_assignment_above_the_partition_limit_stops_the_run() {
    let topics: Vec<_> = (0..101).map(|number| format!("big-{number}")).collect();
    let create = |topic| json!({"cluster": "createTopic", "topic": topic, "partitions": 10_000});
    let mut steps: Vec<_> = topics.iter().map(create).collect();
    steps.push(json!({"at": 1_000, "request": "ConsumerGroupHeartbeat", "member": "a",
        "body": {"subscribedTopicNames": topics}}));
    let report = scenario::run(&scenario::parse(&after_join(&steps)).unwrap(), None);
    assert_eq!(report.failures, []);
    assert!(report.stopped.unwrap().text().contains("simulator's limit"));
}

#[test]
fn a_restart_is_checked_with_the_settings_that_the_broker_keeps() {
    let restart = |config: Value| json!({"cluster": "restart", "broker": "b0", "config": config});
    let interval = restart(json!({"groupConsumerHeartbeatIntervalMs": 1_000}));
    let session = restart(json!({"groupConsumerSessionTimeoutMs": 1_001}));
    scenario::parse(&after_join(&[interval.clone(), session.clone()])).unwrap();
    let [remove, add] = ["remove", "add"].map(|name| json!({"cluster": name, "broker": "b0"}));
    let error = scenario::parse(&after_join(&[interval, remove, add, session])).unwrap_err();
    assert!(error.to_string().contains("must be less than"), "{error}");
}

/// A scenario that starts with request `a`, in which a static member joins group `g`.
fn after_join(steps: &[Value]) -> String {
    let join = json!({"as": "a", "request": "ConsumerGroupHeartbeat", "body": {
        "groupId": "g", "memberId": "a", "instanceId": "pod-0", "rebalanceTimeoutMs": 1,
        "subscribedTopicNames": ["t"], "topicPartitions": []}});
    let steps = [&[join], steps].concat();
    json!({"scenario": 1, "name": "test", "title": "Test", "flavor": "kafka", "steps": steps})
        .to_string()
}
