//! What the recordings of Apache Kafka 4.4.0 cover, and which older results they supersede.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use orrery_scenario::{self as scenario, Outcome};
use orrery_testing::{files, parse, read, stem, tests};
use serde_json::Value;

const SET: &str = "vectors/kafka-consumer";

/// For the two APIs of KIP-848, these are all errors except those of authorization and versions.
const COVERAGE: &[(&str, &str)] = &[
    (
        "state",
        "Empty Assigning Reconciling Stable PreparingRebalance CompletingRebalance \
         STABLE UNREVOKED_PARTITIONS UNRELEASED_PARTITIONS",
    ),
    (
        "ConsumerGroupHeartbeat",
        "NONE INVALID_REQUEST UNSUPPORTED_ASSIGNOR INVALID_REGULAR_EXPRESSION NOT_COORDINATOR \
         COORDINATOR_LOAD_IN_PROGRESS COORDINATOR_NOT_AVAILABLE GROUP_ID_NOT_FOUND \
         GROUP_MAX_SIZE_REACHED UNKNOWN_MEMBER_ID FENCED_MEMBER_EPOCH FENCED_INSTANCE_ID \
         UNRELEASED_INSTANCE_ID UNKNOWN_SERVER_ERROR",
    ),
    (
        "ConsumerGroupDescribe",
        "NONE INVALID_GROUP_ID GROUP_ID_NOT_FOUND NOT_COORDINATOR COORDINATOR_LOAD_IN_PROGRESS",
    ),
    (
        "OffsetCommit",
        "NONE STALE_MEMBER_EPOCH UNKNOWN_MEMBER_ID UNSUPPORTED_VERSION ILLEGAL_GENERATION \
         GROUP_ID_NOT_FOUND OFFSET_METADATA_TOO_LARGE COORDINATOR_NOT_AVAILABLE",
    ),
    ("TxnOffsetCommit", "NONE UNKNOWN_MEMBER_ID ILLEGAL_GENERATION"),
    (
        "OffsetFetch",
        "NONE STALE_MEMBER_EPOCH UNKNOWN_MEMBER_ID ILLEGAL_GENERATION UNSTABLE_OFFSET_COMMIT",
    ),
    ("OffsetDelete", "NONE GROUP_SUBSCRIBED_TO_TOPIC GROUP_ID_NOT_FOUND"),
    ("DeleteGroups", "NONE NON_EMPTY_GROUP GROUP_ID_NOT_FOUND"),
    ("DescribeGroups", "NONE GROUP_ID_NOT_FOUND"),
    (
        "JoinGroup",
        "NONE MEMBER_ID_REQUIRED REBALANCE_IN_PROGRESS INCONSISTENT_GROUP_PROTOCOL \
         GROUP_MAX_SIZE_REACHED FENCED_INSTANCE_ID UNKNOWN_MEMBER_ID COORDINATOR_NOT_AVAILABLE",
    ),
    (
        "SyncGroup",
        "NONE REBALANCE_IN_PROGRESS ILLEGAL_GENERATION INCONSISTENT_GROUP_PROTOCOL \
         FENCED_INSTANCE_ID UNKNOWN_MEMBER_ID COORDINATOR_NOT_AVAILABLE",
    ),
    (
        "Heartbeat",
        "NONE REBALANCE_IN_PROGRESS ILLEGAL_GENERATION FENCED_INSTANCE_ID UNKNOWN_MEMBER_ID",
    ),
    ("LeaveGroup", "NONE FENCED_INSTANCE_ID UNKNOWN_MEMBER_ID"),
    ("assignorName", "uniform range"),
    ("groupConsumerMigrationPolicy", "upgrade downgrade disabled"),
    ("cluster", "createTopic addPartitions deleteTopic leader kill restart"),
    ("rule", "regex upgrade downgrade instance-release session rebalance-timeout expiry min-isr"),
];

#[test]
fn recordings_reach_every_state_and_error() {
    let recordings = files(SET);
    assert!(recordings.len() >= 200);
    let reached: BTreeSet<_> = recordings.iter().flat_map(|file| reached_in(file)).collect();
    let missing: Vec<_> = COVERAGE
        .iter()
        .flat_map(|(kind, values)| values.split(' ').map(move |value| format!("{kind} {value}")))
        .filter(|item| !reached.contains(item))
        .collect();
    assert_eq!(missing, Vec::<String>::new());
}

/// Returns what a recording contains, as a kind of `COVERAGE` and a value.
fn reached_in(file: &Path) -> BTreeSet<String> {
    let recording = json(file);
    let mut reached: BTreeSet<_> = text_fields(&recording)
        .into_iter()
        .map(|(name, value)| format!("{name} {value}"))
        .collect();
    let mut apis = BTreeMap::new();
    for step in recording["steps"].as_array().unwrap() {
        apis.extend(step["as"].as_str().zip(step["request"].as_str()));
        if let Some(request) = step["as"].as_str().or(step["expect"].as_str()) {
            let errors =
                text_fields(&step["response"]).into_iter().filter(|(name, _)| *name == "errorCode");
            reached.extend(errors.map(|(_, error)| format!("{} {error}", apis[request])));
        }
    }
    let trace = scenario::run(&parse(file), None).trace();
    reached.extend(
        trace
            .split_whitespace()
            .filter_map(|word| Some(format!("rule {}", word.strip_prefix("rule=")?))),
    );
    reached
}

fn text_fields(value: &Value) -> Vec<(&str, &str)> {
    match value {
        Value::Array(items) => items.iter().flat_map(text_fields).collect(),
        Value::Object(fields) => fields
            .iter()
            .flat_map(|(name, value)| match value.as_str() {
                Some(text) => vec![(name.as_str(), text)],
                None => text_fields(value),
            })
            .collect(),
        _ => Vec::new(),
    }
}

#[test]
fn superseding_vectors_change_only_expectations_and_are_documented() {
    let documented = read(&tests().join("../docs/VECTORS.md"));
    let mut count = 0;
    for set in std::fs::read_dir(tests().join("superseding/vectors")).unwrap() {
        let set = set.unwrap().file_name().into_string().unwrap();
        for newer in files(&format!("superseding/vectors/{set}")) {
            let name = stem(&newer);
            let original = tests().join(format!("vectors/{set}/{name}.json"));
            assert!(inputs(&original).starts_with(&inputs(&newer)), "{name}");
            assert_ne!(scenario::run(&parse(&original), None).outcome(), Outcome::Passed, "{name}");
            assert!(documented.contains(&format!("`{name}`")), "{name}");
            count += 1;
        }
    }
    assert!(documented.contains(&format!("{count} vectors")), "{count}");
}

#[test]
fn superseding_assignments_are_documented() {
    let documented = read(&tests().join("../docs/VECTORS.md"));
    let cases = json(&tests().join("superseding/tables/assignors/uniform.json"));
    for case in cases.as_array().unwrap() {
        let name = case["name"].as_str().unwrap();
        assert!(documented.contains(&format!("`{name}`")), "{name}");
    }
}

#[test]
#[ignore = "needs the runs that `cargo xtask record-kafka fresh` records"]
fn fresh_recordings_pass() {
    let directory = std::env::var("ORRERY_RECORDINGS").unwrap();
    let mut failures = String::new();
    for (set, is_exact) in [
        ("few-topics", true),
        ("many-topics-range", true),
        ("many-topics", true),
        ("discarded", false),
    ] {
        let recordings = files(&format!("{directory}/{set}"));
        let differing: Vec<_> = recordings
            .iter()
            .map(|file| (file, scenario::run(&parse(file), None)))
            .filter(|(_, report)| report.outcome() != Outcome::Passed)
            .map(|(file, report)| report.to_text(stem(file)))
            .collect();
        println!("{set}: {} of {} differ.", differing.len(), recordings.len());
        if is_exact {
            assert!(!recordings.is_empty(), "{set}");
            failures.extend(differing);
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

/// Returns a vector's steps without their expectations.
fn inputs(file: &Path) -> Vec<Value> {
    let mut steps = json(file)["steps"].as_array().unwrap().clone();
    for step in &mut steps {
        step.as_object_mut()
            .unwrap()
            .retain(|field, _| !["response", "pending", "is"].contains(&field.as_str()));
    }
    steps
}

fn json(file: &Path) -> Value {
    serde_json::from_str(&read(file)).unwrap()
}
