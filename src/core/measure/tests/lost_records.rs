//! The records that are skipped or repeated when topics change and batches are slow.

use orrery_measure::ownership::impact::{Harm, RunImpact};
use orrery_model::protocol::event::EventKind;
use orrery_scenario::{self as scenario, Playback};
use serde_json::{Value, json};

/// A consumer of `t`, which receives 10 records per second in each partition.
fn start(at: u64, id: &str, settings: Value) -> Value {
    let mut step = json!({
        "at": at, "client": "start", "id": id, "group": "g", "topics": ["t"], "autoCommitIntervalMs": 5_000,
        "producedPerSecond": 10, "recordsPerSecond": 1_000, "autoOffsetReset": "latest", "metadataMaxAgeMs": 60_000,
    });
    let fields = step.as_object_mut().unwrap();
    fields.extend(settings.as_object().unwrap().clone());
    fields.retain(|_, value| !value.is_null());
    step
}

fn played(flavor: &str, steps: &[Value], end: u64) -> Playback {
    let mut file = json!({"scenario": 1, "name": "n", "title": "t", "flavor": flavor, "topics": {"t": 2}, "steps": steps});
    if flavor == "kaas" {
        file["clock"] = "auto".into();
    }
    Playback::new(scenario::parse(&file.to_string()).unwrap(), end).unwrap()
}

fn harm(flavor: &str, steps: &[Value], end: u64) -> Harm {
    RunImpact::of(played(flavor, steps, end).last_state()).total
}

#[test]
fn an_added_partition_loses_what_arrives_until_it_is_assigned() {
    let grow = json!({"at": 20_000, "cluster": "addPartitions", "topic": "t", "partitions": 3});
    for flavor in ["kafka", "kaas"] {
        let skipped = |reset: &str, end| {
            let steps = [start(0, "a", json!({"autoOffsetReset": reset})), grow.clone()];
            harm(flavor, &steps, end).skipped_records.unwrap()
        };
        // The leader's metadata expires at 60 s. Before that, the records are already sure to be lost.
        assert_eq!([skipped("latest", 50_000), skipped("latest", 90_000)], [300, 400]);
        assert_eq!([skipped("earliest", 50_000), skipped("earliest", 90_000)], [0, 0]);
    }
}

#[test]
fn only_a_partition_that_is_created_for_a_running_group_must_be_read_whole() {
    let create = json!({"at": 20_000, "cluster": "createTopic", "topic": "u", "partitions": 1});
    let skipped = |steps: &[Value]| harm("kafka", steps, 90_000).skipped_records.unwrap();
    let pattern = json!({"at": 30_000, "client": "subscribe", "id": "a", "regex": "t|u"});
    assert_eq!(skipped(&[start(0, "a", json!({})), create.clone(), pattern]), 0);
    let subscribe = json!({"at": 30_000, "client": "subscribe", "id": "a", "topics": ["t", "u"]});
    assert_eq!(skipped(&[create.clone(), start(30_000, "a", json!({"topics": ["u"]}))]), 0);
    assert_eq!(skipped(&[start(0, "a", json!({})), create.clone(), subscribe]), 0);
    assert_eq!(skipped(&[start(0, "a", json!({"topics": null, "regex": "t|u"})), create]), 400);
}

#[test]
fn a_recreated_topic_repeats_nothing_and_skips_only_its_first_seconds() {
    for protocol in [
        json!({"assignor": "range"}),
        json!({"assignor": "cooperative-sticky"}),
        json!({"groupProtocol": "consumer"}),
    ] {
        for (reset, gap_ms) in
            [("earliest", 0), ("earliest", 7_000), ("latest", 0), ("latest", 7_000)]
        {
            let mut settings = protocol.clone();
            settings["autoOffsetReset"] = reset.into();
            let steps = [
                start(0, "a", settings),
                json!({"at": 31_000, "cluster": "deleteTopic", "topic": "t"}),
                json!({"at": 31_000 + gap_ms, "cluster": "createTopic", "topic": "t", "partitions": 2}),
            ];
            let harm = harm("kafka", &steps, 55_000);
            let most = if reset == "latest" { 100 } else { 0 };
            let case = format!("{protocol} {reset} {gap_ms}: {harm:?}");
            assert_eq!(harm.repeated_records, Some(0), "{case}");
            assert!(harm.skipped_records.unwrap() <= most && harm.unconsumed_ms < 10_000, "{case}");
        }
    }
}

/// A real consumer with a limit of 10 s repeated nothing with batches of 11, 12 and 14 s.
#[test]
fn a_lone_kip_848_consumer_commits_after_a_batch_that_is_slightly_too_long() {
    let repeats = |protocol: &str, poll_ms: u64| {
        let settings = json!({
            "groupProtocol": protocol, "pollMs": poll_ms, "pollsWhenIdle": true,
            "maxPollIntervalMs": 10_000, "metadataMaxAgeMs": 300_000, "autoOffsetReset": "earliest",
        });
        harm("kafka", &[start(3_800, "a", settings)], 110_000).repeated_records.unwrap() > 0
    };
    let batches = [11_000, 12_000, 14_000, 18_000];
    assert_eq!(batches.map(|ms| repeats("consumer", ms)), [false, false, false, true]);
    assert!(repeats("classic", 12_000));
}

/// With a limit of 10 s, real consumers left again and again with batches of 6, 7 and 9 s, and never with 4.5 s.
#[test]
fn a_busy_kip_848_consumer_leaves_if_two_batches_exceed_its_poll_interval() {
    let leaves = |protocol: &str, poll_ms: u64| {
        let settings = json!({"groupProtocol": protocol, "pollMs": poll_ms, "pollsWhenIdle": true, "maxPollIntervalMs": 10_000});
        let playback = played("kafka", &[start(3_800, "a", settings)], 80_000);
        playback.events().iter().any(|event| event.what == EventKind::ClientLeft)
    };
    let batches = [4_500, 6_000, 7_000, 9_000];
    assert_eq!(batches.map(|ms| leaves("consumer", ms)), [false, true, true, true]);
    assert!(!leaves("classic", 9_000));
}

#[test]
fn only_the_crash_of_a_kip_848_consumer_with_auto_commit_puts_its_batch_at_risk() {
    let at_risk = |protocol: &str, commit_ms: Value, end: &str| {
        let settings =
            json!({"groupProtocol": protocol, "pollMs": 900, "autoCommitIntervalMs": commit_ms});
        let steps = [start(0, "a", settings), json!({"at": 20_000, "client": end, "id": "a"})];
        harm("kafka", &steps, 30_000).records_at_risk.unwrap()
    };
    assert_eq!(at_risk("consumer", 5_000.into(), "crash"), 18);
    assert_eq!(at_risk("consumer", 5_000.into(), "stop"), 0);
    assert_eq!(at_risk("consumer", Value::Null, "crash"), 0);
    assert_eq!(at_risk("classic", 5_000.into(), "crash"), 0);
}

#[test]
fn a_replay_has_the_same_varying_batches() {
    let varying = json!({"pollMs": 900, "pollVariationPercent": 30});
    let playback =
        played("kafka", &[start(0, "a", varying.clone()), start(9_000, "b", varying)], 30_000);
    for (frames, frame) in (1..playback.len()).zip(playback.frames()) {
        assert_eq!(playback.state_at(frames).now(), frame.at);
    }
}
