//! The reason of a run names static members, assignors, expired offsets and eager rebalances.

use orrery_scenario::run_to_end;
use orrery_session::ScenarioAnswer;
use serde_json::{Value, json};

use crate::support::scenario;

const BOTH: [&str; 2] = ["kaas", "kafka"];

fn merged(mut base: Value, more: &Value) -> Value {
    let fields = more.as_object().unwrap().clone();
    base.as_object_mut().unwrap().extend(fields);
    base
}

fn start(at: u64, id: &str, settings: &Value) -> Value {
    let step = json!({"at": at, "client": "start", "id": id, "group": "g", "topics": ["t"],
        "producedPerSecond": 10, "recordsPerSecond": 30, "autoCommitIntervalMs": 5_000});
    merged(step, settings)
}

fn client(at: u64, command: &str, id: &str) -> Value {
    json!({"at": at, "client": command, "id": id})
}

fn subscribe(at: u64, id: &str, topics: &[&str]) -> Value {
    json!({"at": at, "client": "subscribe", "id": id, "topics": topics})
}

fn told(flavor: &str, config: Value, steps: &[Value]) -> ScenarioAnswer {
    let end = steps.last().unwrap()["at"].as_u64().unwrap() + 120_000;
    let end = json!({"at": end, "expectGroup": "g", "is": {"$any": true}});
    let file = json!({"scenario": 1, "name": "n", "title": "t", "flavor": flavor, "failover": "auto",
        "topics": {"t": 6, "u": 2}, "config": config, "steps": ([steps, &[end]].concat())});
    let scenario = scenario::parse(&file.to_string()).unwrap();
    let (report, last) = run_to_end(&scenario, None);
    ScenarioAnswer::of_run(&scenario, None, &report, last)
}

fn reason_with(flavor: &str, config: Value, steps: &[Value]) -> String {
    let reason = told(flavor, config, steps).answer.reason;
    reason.map(|reason| reason.text()).unwrap_or_default()
}

fn reason(flavor: &str, steps: &[Value]) -> String {
    reason_with(flavor, json!({}), steps)
}

#[track_caller]
fn assert_says(text: &str, words: &str) {
    assert!(text.contains(words), "{text:?} lacks {words:?}");
}

fn protocols() -> [Value; 3] {
    [
        json!({"assignor": "range"}),
        json!({"assignor": "cooperative-sticky"}),
        json!({"groupProtocol": "consumer"}),
    ]
}

/// The reason after the static member `a` has had `command`, and `next` has started with this instance id.
fn after_static(
    flavor: &str,
    protocol: &Value,
    command: Option<&str>,
    next: Option<&str>,
) -> String {
    let member =
        |at, id, instance| start(at, id, &merged(json!({"groupInstanceId": instance}), protocol));
    let mut steps = vec![member(0, "a", "pod-a"), member(0, "b", "pod-b")];
    steps.extend(command.map(|command| client(30_000, command, "a")));
    steps.extend(next.map(|instance| member(40_000, "next", instance)));
    reason(flavor, &steps)
}

#[test]
fn a_static_member_is_named_with_what_took_its_place() {
    for protocol in protocols() {
        for (command, member) in [
            (
                "stop",
                "a is a static member (group.instance.id=pod-a), so it keeps its partitions when it closes.",
            ),
            ("crash", "a is a static member (group.instance.id=pod-a)."),
        ] {
            for (next, successor) in [
                (None, "No consumer took its place under that id."),
                (Some("pod-x"), "next started without that id"),
                (Some("pod-a"), "Its partitions waited until next started with that id."),
            ] {
                let text = after_static("kafka", &protocol, Some(command), next);
                if (command, next) == ("crash", Some("pod-a")) && protocol["assignor"].is_null() {
                    assert_says(
                        &text,
                        "UNRELEASED_INSTANCE_ID. The static member a still held group.instance.id=pod-a.",
                    );
                } else {
                    assert_says(&text, &format!("{member} {successor}"));
                }
            }
        }
    }
}

#[test]
fn kaas_replaces_no_static_member_whatever_the_id() {
    for command in ["stop", "crash"] {
        for next in ["pod-a", "pod-x"] {
            let text = after_static("kaas", &json!({}), Some(command), Some(next));
            assert_says(&text, "a is a static member");
            assert_says(&text, "kaas does not replace static members, so next joined");
        }
    }
}

#[test]
fn a_fenced_static_member_is_told_who_took_its_id() {
    assert_eq!(
        after_static("kafka", &json!({}), None, Some("pod-a")),
        "a stopped with FENCED_INSTANCE_ID. next joined with the same group.instance.id (pod-a), and replaced that static member."
    );
}

#[test]
fn a_member_that_is_dynamic_or_leaves_is_not_called_static() {
    let leaves = merged(client(31_000, "stop", "c-0"), &json!({"leaveGroup": true}));
    for flavor in BOTH {
        for (settings, step) in [
            (json!({"count": 2}), client(31_000, "crash", "c-0")),
            (json!({"count": 2, "groupInstanceId": "pod"}), leaves.clone()),
        ] {
            let text = reason(flavor, &[start(0, "c", &settings), step]);
            assert!(text.starts_with("c-0 ") && !text.contains("static"), "{text}");
        }
    }
}

#[test]
fn assignors_that_do_not_overlap_are_named_in_both_systems() {
    for flavor in BOTH {
        for (old, new) in [
            (vec!["range"], vec!["cooperative-sticky"]),
            (vec!["cooperative-sticky"], vec!["roundrobin"]),
            (vec!["range", "roundrobin"], vec!["sticky", "cooperative-sticky"]),
        ] {
            let steps = [
                start(0, "old", &json!({"count": 2, "assignor": old})),
                start(31_000, "new", &json!({"assignor": new})),
            ];
            let (text, old, new) = (reason(flavor, &steps), old.join(", "), new.join(", "));
            assert_says(
                &text,
                &format!("new offers only {new}, and the group supports only {old}."),
            );
            assert_eq!(text.contains("kaas completed the rebalance"), flavor == "kaas");
        }
    }
}

#[test]
fn a_refusal_under_kip_848_names_its_setting() {
    let [classic, _, consumer] = protocols();
    let remote = merged(json!({"remoteAssignor": "sticky"}), &consumer);
    for (policy, old, new, words) in [
        ("bidirectional", &consumer, &remote, "group.remote.assignor is sticky"),
        (
            "disabled",
            &consumer,
            &classic,
            "policy does not let a consumer with group.protocol=classic",
        ),
        (
            "downgrade",
            &classic,
            &consumer,
            "policy does not let a consumer with group.protocol=consumer",
        ),
    ] {
        let steps = [start(0, "old", old), start(31_000, "new", new)];
        let config = json!({"groupConsumerMigrationPolicy": policy});
        assert_says(&reason_with("kafka", config, &steps), words);
    }
    let mixed = [
        start(0, "old", &classic),
        start(20_000, "upgraded", &consumer),
        start(41_000, "new", &json!({"assignor": "sticky"})),
    ];
    assert_says(
        &reason("kafka", &mixed),
        "new offers only sticky, and the group supports only range.",
    );
}

#[test]
fn an_eager_rebalance_says_what_it_revoked_whatever_started_it() {
    let deletion = json!({"at": 31_000, "cluster": "deleteTopic", "topic": "u"});
    let expansion =
        json!({"at": 31_000, "cluster": "addPartitions", "topic": "t", "partitions": 9});
    for flavor in BOTH {
        for assignor in ["range", "roundrobin", "cooperative-sticky"] {
            let settings = |topics: &[&str]| json!({"assignor": assignor, "topics": topics, "metadataMaxAgeMs": 20_000});
            for (topics, trigger, members, revoked) in [
                (&["t"][..], subscribe(31_000, "c-0", &["t", "u"]), 3, "6 partitions of t"),
                (&["t"], start(31_000, "new", &settings(&["t"])), 3, "6 partitions of t"),
                (&["t"], client(31_000, "stop", "c-0"), 2, "4 partitions of t"),
                (&["t"], expansion.clone(), 3, "6 partitions of t"),
                (&["t", "u"], deletion.clone(), 3, "8 partitions of t and u"),
            ] {
                let group = start(0, "c", &merged(json!({"count": 3}), &settings(topics)));
                let text = reason(flavor, &[group, trigger]);
                if assignor == "cooperative-sticky" {
                    assert!(!text.is_empty() && !text.contains("eager"), "{text}");
                } else {
                    let words = format!(
                        "({assignor}), {members} members gave up all their partitions to rejoin: {revoked}"
                    );
                    assert_says(&text, &words);
                }
            }
        }
    }
}

#[test]
fn expired_offsets_are_named_under_each_reset_policy() {
    let config = || json!({"offsetsRetentionMinutes": 5});
    for protocol in protocols() {
        for (policy, effect) in [
            ("earliest", "read those partitions again from the start"),
            ("latest", "started at the end of those partitions"),
            ("none", "stopped with NoOffsetForPartitionException"),
        ] {
            let returns_at = |at| {
                let settings = merged(json!({"autoOffsetReset": policy}), &protocol);
                let steps = [
                    start(0, "r", &protocol),
                    client(60_000, "stop", "r"),
                    start(at, "r", &settings),
                ];
                reason_with("kafka", config(), &steps)
            };
            let words = format!(
                "g had no members, so its committed offsets expired after offsets.retention.minutes (5). \
                 With auto.offset.reset={policy}, its consumers then {effect}."
            );
            assert_says(&returns_at(1_500_000), &words);
            assert_eq!(
                returns_at(200_000),
                "r shut down, which left the group without a consumer that polls."
            );
        }
    }
    for policy in ["earliest", "latest"] {
        let steps = [
            start(0, "r", &json!({"topics": ["t", "u"], "autoOffsetReset": policy})),
            subscribe(60_000, "r", &["t"]),
            subscribe(1_500_000, "r", &["t", "u"]),
        ];
        assert_says(
            &reason_with("kafka", config(), &steps),
            "No member of g subscribed to a topic, so the offsets",
        );
    }
}

#[test]
fn a_consumer_that_may_not_reset_says_why_it_stopped() {
    for flavor in BOTH {
        let steps = [
            start(0, "r", &json!({})),
            client(30_000, "stop", "r"),
            start(40_000, "r", &json!({"topics": ["t", "u"], "autoOffsetReset": "none"})),
        ];
        assert_says(&reason(flavor, &steps), "r found no valid committed offset");
    }
}

#[test]
fn each_change_of_a_topic_is_named_by_its_own_step() {
    let step = |command, topic, partitions| json!({"cluster": command, "topic": topic, "partitions": partitions});
    let create = (step("createTopic", "v", 1), "Created topic v", "Topic v is created.");
    let again = (step("createTopic", "u", 2), "Created topic u", "Topic u is created.");
    let expand = (
        step("addPartitions", "t", 8),
        "Added partitions to topic t",
        "Partitions are added to topic t.",
    );
    let delete =
        (json!({"cluster": "deleteTopic", "topic": "u"}), "Deleted topic u", "Topic u is deleted.");
    for flavor in BOTH {
        for series in [
            [&create, &expand],
            [&expand, &create],
            [&delete, &again],
            [&create, &delete],
            [&delete, &expand],
        ] {
            let mut steps = vec![start(0, "c", &json!({}))];
            let timed = [30_000, 33_000].into_iter().zip(series);
            steps.extend(timed.map(|(at, (step, ..))| merged(json!({"at": at}), step)));
            let told = told(flavor, json!({}), &steps);
            assert_says(
                &told.answer.conclusion.text(),
                &format!("{}; {}", series[0].1, series[1].1),
            );
            let phases = String::from_iter(told.phases().iter().map(|(_, text)| text.text()));
            for (_, _, sentence) in series {
                assert_says(&phases, sentence);
            }
        }
    }
}
