//! Assignor names as people type them.

use orrery_analysis::assignors::parse_assignor;

#[test]
fn assignors_have_their_java_names() {
    for (name, expected) in [
        ("org.apache.kafka.clients.consumer.RangeAssignor", "range"),
        ("org.apache.kafka.coordinator.group.assignor.RangeAssignor", "server-range"),
        ("CooperativeStickyAssignor", "cooperative-sticky"),
        ("ROUND_ROBIN", "roundrobin"),
    ] {
        assert_eq!(parse_assignor(name).unwrap().as_str(), expected);
    }
    assert!(parse_assignor("com.example.RangeAssignor").is_err());
}
