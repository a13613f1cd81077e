//! An OffsetFetch that returns other offsets than the group's file has.

use serde_json::json;

use crate::support::*;

#[test]
fn the_reason_names_the_lagging_broker_and_both_offsets() {
    let commit = |broker: &str, offset: i64| {
        let partitions = json!([{"partitionIndex": 0, "committedOffset": offset}]);
        let topics = json!([{"name": "orders", "partitions": partitions}]);
        json!({"request": "OffsetCommit", "broker": broker, "body": {"groupId": "billing", "topics": topics}})
    };
    let topics = json!([{"name": "orders", "partitionIndexes": [0]}]);
    let file = json!({
        "scenario": 1, "name": "n", "title": "t", "flavor": "kaas", "version": "0.3.68",
        "brokers": ["kaas-0", "kaas-1"], "topics": {"orders": 1},
        "steps": [
            commit("kaas-0", 10),
            {"at": 1000, "cluster": "pin", "groups": ["billing"], "broker": "kaas-1"},
            {"cluster": "apply", "broker": "kaas-1"},
            commit("kaas-1", 40),
            {"request": "OffsetFetch", "apiVersion": 5, "broker": "kaas-0", "body": {"groupId": "billing", "topics": topics}},
        ],
    });
    let reason = open(&file.to_string()).headline(None).unwrap().answer.reason.unwrap().text();
    assert!(
        reason.starts_with("kaas-0 answered 10 from its cache") && reason.contains("40"),
        "{reason}"
    );
}
