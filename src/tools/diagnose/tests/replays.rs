//! The advice for each cause, and its replay without and with the fix.

use orrery_diagnose::incident::{Cause, ClientLibrary, Detail, Facts, Protocol, advice, replay};
use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::{self as scenario, Flavor, Outcome};
use orrery_testing::{Tally, golden};

const SYSTEMS: [(Flavor, Protocol); 3] = [
    (Flavor::Kafka, Protocol::Classic),
    (Flavor::Kafka, Protocol::Consumer),
    (Flavor::Kaas, Protocol::Classic),
];

fn variants() -> impl Iterator<Item = (Cause, Option<Detail>)> {
    let details = [
        (Cause::CoordinatorMoved, Detail::BrokerShutdown),
        (Cause::CoordinatorMoved, Detail::Unreachable),
        (Cause::CoordinatorUnavailable, Detail::BelowMinIsr),
        (Cause::CoordinatorUnavailable, Detail::Unreachable),
        (Cause::CoordinatorUnavailable, Detail::MissingOffsetsTopic),
        (Cause::CoordinatorUnavailable, Detail::WriteRejected),
        (Cause::DuplicateInstanceId, Detail::RestartAfterCrash),
        (Cause::ProtocolMismatch, Detail::UnsupportedProtocol),
        (Cause::ProtocolMismatch, Detail::UnsupportedAssignor),
        (Cause::ProtocolMismatch, Detail::MalformedResponse),
        (Cause::MetadataChanged, Detail::SubscriptionChanged),
        (Cause::ConflictingSettings, Detail::ClassicSettings),
        (Cause::ConflictingSettings, Detail::PollBelowSession),
    ];
    let plain = Cause::ALL.iter().map(|cause| (*cause, None));
    plain.chain(details.map(|(cause, detail)| (cause, Some(detail))))
}

fn incidents() -> impl Iterator<Item = (Cause, Facts)> {
    variants().flat_map(|(cause, detail)| {
        SYSTEMS.map(|(flavor, protocol)| {
            (
                cause,
                Facts {
                    flavor: Some(flavor),
                    protocol: Some(protocol),
                    detail,
                    ..Facts::default()
                },
            )
        })
    })
}

/// The English text, after checking that both languages have the messages and their arguments.
fn text(messages: &[Message]) -> String {
    for message in messages {
        let (english, chinese) = (message.text(), message.text_in(Locale::Chinese));
        assert_ne!(english, chinese);
        assert!(!english.contains("{$") && !chinese.contains("{$"), "{english}");
    }
    let texts: Vec<_> = messages.iter().map(Message::text).collect();
    texts.join(" ")
}

#[test]
fn every_cause_is_reproduced_and_its_fix_helps() {
    let (mut report, mut failures) = (String::new(), Vec::new());
    for (cause, facts) in incidents() {
        let detail = facts.detail.map(|detail| format!(", {detail:?}")).unwrap_or_default();
        let name = format!(
            "{}{detail}: {:?}, {:?}",
            cause.id(),
            facts.flavor.unwrap(),
            facts.protocol.unwrap()
        );
        let replay = match replay(cause, &facts) {
            Ok(replay) => replay,
            Err(reason) => {
                if !reason.key.id.starts_with("replay-not-") {
                    failures.push(name.clone());
                }
                report += &format!("{name}\n  {}\n", text(&[reason]));
                continue;
            }
        };
        text(&replay.assumptions);
        report += &format!("{name}\n  {}\n", text(&replay.summary()));
        let before = &replay.measures;
        let helps = replay.fixed.as_ref().is_none_or(|fixed| match cause {
            Cause::CoordinatorMoved => {
                fixed.measures.errors.values().sum::<u64>() < before.errors.values().sum()
            }
            Cause::MetadataChanged => fixed.measures.revoked_partitions < before.revoked_partitions,
            _ => fixed.resolved,
        });
        let file = scenario::parse(&replay.scenario.to_string()).unwrap();
        if !(replay.reproduced && helps && scenario::run(&file, None).outcome() == Outcome::Passed)
        {
            failures.push(name);
        }
    }
    golden("snapshots/replays.txt", &report);
    assert_eq!(failures, [""; 0]);
}

#[test]
fn a_replay_asserts_its_symptom_and_fails_without_the_fault() {
    let passes = |file: &serde_json::Value| {
        scenario::run(&scenario::parse(&file.to_string()).unwrap(), None).outcome()
            == Outcome::Passed
    };
    const FIXED: &str = "the fix removes the fault";
    const CUT: &str = "the steps end before the fault";
    let tally = Tally::new(&[FIXED, CUT]);
    let mut failures = Vec::new();
    for (cause, facts) in incidents() {
        let Ok(replay) = replay(cause, &facts) else {
            continue;
        };
        let assertion = replay.scenario["steps"].as_array().unwrap().last().unwrap().clone();
        // Without the fault: the run whose fix removes it, or else only the steps before it.
        let resolved = replay.fixed.as_ref().filter(|fixed| fixed.resolved);
        tally.count(if resolved.is_some() { FIXED } else { CUT });
        let mut file = resolved.map_or(&replay.scenario, |fixed| &fixed.scenario).clone();
        let steps = file["steps"].as_array_mut().unwrap();
        steps.pop();
        steps.retain(|step| {
            resolved.is_some() || step["at"].as_u64() < Some(orrery_diagnose::incident::FAULT_AT)
        });
        steps.push(assertion);
        if passes(&file) || replay.fixed.is_some_and(|fixed| !passes(&fixed.scenario)) {
            failures.push((cause, facts.detail, facts.flavor, facts.protocol));
        }
    }
    assert_eq!(failures, []);
}

#[test]
fn the_symptom_is_called_gone_only_if_the_log_sizes_the_fault() {
    let is_gone = |duration_ms| {
        let facts = Facts { max_poll_interval_ms: Some(30_000), duration_ms, ..Facts::default() };
        text(&replay(Cause::PollTimeout, &facts).unwrap().summary()).contains("The symptom is gone")
    };
    assert_eq!([is_gone(Some(40_000)), is_gone(None)], [true, false]);
}

#[test]
fn short_timeouts_small_groups_and_static_members_are_reproduced() {
    const HELPS: [&str; 3] = ["The symptom is gone", "That helps", "the impact is smaller"];
    let tally = Tally::new(&HELPS);
    let mut failures = Vec::new();
    for (cause, facts) in incidents().filter(|(_, facts)| facts.detail.is_none()) {
        let facts = Facts {
            members: Some(1),
            partitions: Some(4),
            instance_id: (cause <= Cause::SessionTimeout).then(|| "pod-0".to_owned()),
            session_timeout_ms: Some(10_000),
            max_poll_interval_ms: Some(20_000),
            ..facts
        };
        match replay(cause, &facts) {
            Ok(replay) if replay.reproduced => {
                let summary = text(&replay.summary());
                let helps = HELPS.map(|words| tally.count_if(words, summary.contains(words)));
                if replay.fixed.is_some() && !helps.contains(&true) {
                    failures.push((cause, facts.detail, facts.flavor, facts.protocol));
                }
            }
            Err(reason) if reason.key.id.starts_with("replay-not-") => {}
            _ => failures.push((cause, facts.detail, facts.flavor, facts.protocol)),
        }
    }
    assert_eq!(failures, []);
}

#[test]
fn a_replay_says_where_it_differs_from_the_facts() {
    let cases = [
        (Cause::GroupFull, Facts { is_inferred: true, ..Facts::default() }, "only illustrates"),
        (
            Cause::PollTimeout,
            Facts {
                max_poll_interval_ms: Some(60_000),
                duration_ms: Some(20_000),
                ..Facts::default()
            },
            "does not reproduce the log",
        ),
        (
            Cause::CoordinatorMoved,
            Facts { errors: vec!["UNKNOWN_MEMBER_ID".into()], ..Facts::default() },
            "no consumer gets `UNKNOWN_MEMBER_ID`",
        ),
        (
            Cause::CoordinatorMoved,
            Facts { rebalanced: Some(true), ..Facts::default() },
            "does not rebalance",
        ),
        (
            Cause::SessionTimeout,
            Facts { rebalanced: Some(false), ..Facts::default() },
            "also rebalances",
        ),
    ];
    for (cause, facts, expected) in cases {
        let replay = replay(cause, &facts).unwrap();
        assert!(!replay.reproduced, "{expected}");
        assert!(text(&[replay.verdict]).contains(expected), "{expected}");
    }
}

#[test]
fn known_values_are_used_and_the_others_are_listed_as_assumptions() {
    let facts = Facts {
        client: Some(ClientLibrary::Librdkafka),
        member: Some("mailer-2".into()),
        members: Some(200),
        max_poll_interval_ms: Some(12_000),
        duration_ms: Some(20_000),
        ..Facts::default()
    };
    let replay = replay(Cause::PollTimeout, &facts).unwrap();
    assert_eq!(
        text(&replay.assumptions),
        "Simulated fault: `mailer-2` does not poll for 20 s. The brokers run Apache Kafka. The group uses the classic protocol. \
        The consumers behave like the Java client, the only one that is simulated. \
        Brokers: 3. Consumers: 12. Partitions: 24. \
        Not from the input: `session.timeout.ms=45000, heartbeat.interval.ms=3000`. \
        The group is scaled from 200 to 12 consumers."
    );
    assert_eq!(replay.fixed.unwrap().scenario["steps"][0]["maxPollIntervalMs"], 40_000);
    let advice = text(&advice(Cause::PollTimeout, &facts));
    assert!(advice.ends_with("`max.poll.interval.ms=40000`."), "{advice}");
}

#[test]
fn advice_names_only_settings_that_the_client_has() {
    for (cause, facts) in incidents() {
        for (client, foreign) in [
            (ClientLibrary::Java, "`sessionTimeout`"),
            (ClientLibrary::Librdkafka, "`max.poll.records`"),
            (ClientLibrary::Kafkajs, "`session.timeout.ms`"),
            (ClientLibrary::Sarama, "`session.timeout.ms`"),
            (ClientLibrary::KafkaGo, "`max.poll.interval.ms`"),
            (ClientLibrary::FranzGo, "`auto.offset.reset`"),
            (ClientLibrary::KafkaPython, "`max.poll.records`"),
            (ClientLibrary::Aiokafka, "`session.timeout.ms`"),
            (ClientLibrary::ConnectWorker, "Lower `max.poll.records`"),
        ] {
            let advice = text(&advice(cause, &Facts { client: Some(client), ..facts.clone() }));
            assert!(!advice.is_empty() && !advice.contains("``"), "{cause:?} {facts:?}");
            assert!(facts.detail.is_some() || !advice.contains(foreign), "{advice}");
        }
    }
}

#[test]
fn advice_does_not_go_beyond_the_facts() {
    let hours = Facts { duration_ms: Some(7_200_000), ..Facts::default() };
    let stall = text(&advice(Cause::PollTimeout, &hours));
    assert!(
        stall.contains("does not show which client") && !stall.contains("Suggested"),
        "{stall}"
    );
    for detail in [Detail::MissingOffsetsTopic, Detail::WriteRejected] {
        let facts = Facts { detail: Some(detail), ..Facts::default() };
        assert!(
            !text(&advice(Cause::CoordinatorUnavailable, &facts)).contains("Start the brokers")
        );
    }
}

#[test]
fn a_value_is_given_only_if_the_facts_determine_it() {
    const DAY_MS: u64 = 86_400_000;
    let facts = |change: fn(&mut Facts)| {
        let mut facts = Facts { client: Some(ClientLibrary::Java), ..Facts::default() };
        change(&mut facts);
        facts
    };
    let value = regex::Regex::new(r"`([\w.]+=\d+)`").unwrap();
    #[rustfmt::skip]
    let cases = [
        (Cause::OffsetsExpired, facts(|f| f.duration_ms = Some(180_000)), None),
        (Cause::OffsetsExpired, facts(|f| f.duration_ms = Some(10 * DAY_MS)), None),
        (Cause::OffsetsExpired, facts(|f| f.offsets_retention_minutes = Some(1_440)), None),
        (Cause::OffsetsExpired, facts(|f| (f.offsets_retention_minutes, f.duration_ms) = (Some(1_440), Some(180_000))), None),
        (Cause::OffsetsExpired, facts(|f| (f.offsets_retention_minutes, f.duration_ms) = (Some(1_440), Some(2 * DAY_MS))), Some("offsets.retention.minutes=5760")),
        (Cause::PollTimeout, facts(|f| f.duration_ms = Some(20_000)), None),
        (Cause::PollTimeout, facts(|f| f.max_poll_interval_ms = Some(12_000)), None),
        (Cause::SessionTimeout, facts(|f| f.session_timeout_ms = Some(10_000)), None),
        (Cause::InvalidSessionTimeout, facts(|f| f.session_timeout_ms = Some(10_000)), None),
        (Cause::InvalidSessionTimeout, facts(|f| f.min_session_timeout_ms = Some(8_000)), None),
        (Cause::InvalidSessionTimeout, facts(|f| (f.session_timeout_ms, f.max_session_timeout_ms) = (Some(40_000), Some(60_000))), None),
        (Cause::InvalidSessionTimeout, facts(|f| (f.session_timeout_ms, f.min_session_timeout_ms) = (Some(4_000), Some(8_000))), Some("session.timeout.ms=8000")),
        (Cause::ConflictingSettings, facts(|f| f.heartbeat_interval_ms = Some(50_000)), None),
        (Cause::ConflictingSettings, facts(|f| f.session_timeout_ms = Some(9_000)), Some("heartbeat.interval.ms=3000")),
        (Cause::GroupFull, facts(|f| f.members = Some(4)), None),
    ];
    for (cause, facts, expected) in cases {
        for messages in [advice(cause, &facts), replay(cause, &facts).unwrap().summary()] {
            let text = text(&messages);
            let found = value.captures(&text).map(|found| found[1].to_owned());
            assert_eq!(found.as_deref(), expected, "{text}");
        }
    }
}

#[test]
fn unusual_names_are_replayed_and_stay_text_in_commands() {
    for (name, word) in [
        ("$(reboot)", "$'$(reboot)'"),
        ("--all-groups", "--all-groups"),
        ("a `b`\n", r"$'a \x60b\x60\x0a'"),
        ("订单", "$'订单'"),
        ("", "\"\""),
    ] {
        let name = Some(name.to_owned());
        let facts =
            Facts { group: name.clone(), member: name.clone(), topic: name, ..Facts::default() };
        assert!(replay(Cause::GroupFull, &facts).unwrap().reproduced);
        assert!(text(&advice(Cause::OffsetsExpired, &facts)).contains(&format!("--group={word} ")));
    }
}

#[test]
fn extreme_values_get_a_replay_or_a_reason() {
    for (number, duration) in [(0, 0), (u32::MAX, u64::MAX)] {
        let number = Some(number);
        let facts = Facts {
            members: number,
            partitions: number,
            session_timeout_ms: number,
            max_poll_interval_ms: number,
            group_max_size: number,
            offsets_retention_minutes: number,
            duration_ms: Some(duration),
            ..Facts::default()
        };
        for cause in Cause::ALL {
            assert!(!advice(*cause, &facts).is_empty());
            let result =
                replay(*cause, &facts).map_or_else(|reason| reason, |replay| replay.verdict);
            assert!(text(&[result]).contains("replay"));
        }
    }
}
