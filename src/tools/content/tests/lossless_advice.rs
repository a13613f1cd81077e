//! Advice that can lose records names the loss and the step that prevents it, in both languages.

use std::sync::LazyLock;

use orrery_analysis::registry;
use orrery_content::{lessons, runbook};
use orrery_diagnose::incident::{Cause, Detail, Facts, advice};
use orrery_measure::answer::System;
use orrery_model::base::messages::{Catalogue, Locale};
use regex::Regex;

use super::steps_of;

const LOCALES: [Locale; 2] = [Locale::English, Locale::Chinese];

/// The advice of the runbook, lessons, findings and `explain`, and that for a framework with its
/// own offsets. Each text is in English and in Chinese.
fn all_advice() -> Vec<(String, String)> {
    let [english, chinese] = LOCALES.map(|locale| {
        let mut texts: Vec<String> = Vec::new();
        for entry in runbook("", locale) {
            let is_one_list = registry::harms().any(|kind| kind.name == entry.id);
            // The steps of a list are followed in order, so each is read with those before it.
            for list in steps_of(entry.id, None, locale)
                .chunk_by(|(one, _), (next, _)| is_one_list || one == next)
            {
                texts.extend(list.iter().scan(String::new(), |read, (_, step)| {
                    *read += &format!("{step} ");
                    Some(read.clone())
                }));
            }
        }
        for lesson in lessons() {
            texts.push(lesson.remedy.get(locale).to_owned());
            let scenario = lesson.walkthrough().unwrap();
            for step in scenario.walkthrough() {
                texts.push(step.text.get(locale).to_owned());
            }
        }
        for kind in registry::findings_in(System::Kaas) {
            texts.extend(kind.texts.map(|[_, advice]| advice.format(locale, &[])));
        }
        let id = "explain-transactional-offsets";
        let messages = orrery_analysis::keys::translations(Catalogue::Core).unwrap();
        texts.push(messages.format(id, locale, &[]).unwrap());
        for keeper in ["Druid", "Spark", "Flink"] {
            let facts = Facts { offset_keeper: Some(keeper), ..Facts::default() };
            for step in advice(Cause::OffsetOutOfRange, &facts) {
                texts.push(step.text_in(locale));
            }
        }
        texts
    });
    assert_eq!(english.len(), chinese.len());
    english.into_iter().zip(chinese).collect()
}

/// Asserts that at least `count` English texts match `subject`, and that each of them and its
/// translation match all patterns of their language.
#[track_caller]
fn assert_all_advice(subject: &str, count: usize, english: &[&str], chinese: &[&str]) {
    static ADVICE: LazyLock<Vec<(String, String)>> = LazyLock::new(all_advice);
    let subject = Regex::new(subject).unwrap();
    let mut texts = ADVICE.clone();
    texts.retain(|(text, _)| subject.is_match(text));
    assert!(texts.len() >= count, "{subject}: {}", texts.len());
    let (originals, translations): (Vec<_>, Vec<_>) = texts.into_iter().unzip();
    for (texts, patterns) in [(originals, english), (translations, chinese)] {
        for pattern in patterns {
            let regex = Regex::new(pattern).unwrap();
            for text in &texts {
                assert!(regex.is_match(text), "no {pattern:?} in: {text}");
            }
        }
    }
}

/// Each heading of an entry with its steps, which are read together.
fn lists(id: &str, locale: Locale) -> Vec<String> {
    let steps = steps_of(id, None, locale);
    let lists = steps.chunk_by(|(one, _), (next, _)| one == next);
    let text = |list: &[(String, String)]| {
        list.iter().fold(list[0].0.clone(), |text, (_, step)| text + " " + step)
    };
    lists.map(text).collect()
}

/// Asserts that an entry has remedies with `subject`, and that each has the words of its language.
#[track_caller]
fn assert_remedies(id: &str, subject: &str, english: &[&str], chinese: &[&str]) {
    for (locale, words) in [(Locale::English, english), (Locale::Chinese, chinese)] {
        let mut remedies = lists(id, locale);
        remedies.retain(|remedy| remedy.contains(subject));
        assert!(!remedies.is_empty(), "{id} has no remedy with {subject}");
        for remedy in &remedies {
            for word in words {
                assert!(remedy.contains(*word), "{id} lacks {word:?}: {remedy}");
            }
        }
    }
}

#[test]
fn aiokafka_turns_auto_commit_off_before_it_uses_an_executor() {
    assert_remedies(
        "session-timeout",
        "`run_in_executor`",
        &["`enable_auto_commit=False`", "`commit()`", "would lose"],
        &["`enable_auto_commit=False`", "`commit()`", "丢失"],
    );
}

#[test]
fn java_commits_only_processed_records_after_another_poll() {
    assert_remedies(
        "commit-during-rebalance",
        "`RebalanceInProgressException`",
        &["Process them before", "explicit offsets", "loses them"],
        &["先处理", "显式提交", "丢失"],
    );
}

#[test]
fn sarama_retries_or_saves_a_failed_record_before_it_marks_the_next() {
    for id in ["member-churn", "rebalance-loop"] {
        assert_remedies(
            id,
            "`ConsumeClaim`",
            &["Retry", "dead-letter topic", "loses it"],
            &["重试", "死信主题", "丢失"],
        );
    }
}

#[test]
fn the_runbook_skips_a_record_only_after_the_check_that_only_one_is_bad() {
    for skip in [
        "--to-offset",
        "--from-file",
        "errors.tolerance=all",
        "LogAndContinue",
        "`ErrorHandlingDeserializer`",
        "`seek()`",
        "failure-strategy",
    ] {
        assert_remedies(
            "poison-record",
            skip,
            &["checked that one record is bad"],
            &["仅有一条记录有问题"],
        );
    }
}

#[test]
fn kafkajs_saves_the_record_whose_error_it_catches() {
    assert_remedies(
        "poison-record",
        "kafkajs",
        &["dead-letter topic", "is lost"],
        &["死信主题", "丢失"],
    );
}

#[test]
fn a_spring_batch_listener_throws_for_a_record_that_was_not_deserialized() {
    assert_remedies(
        "poison-record",
        "`ErrorHandlingDeserializer`",
        &["null", "`BatchListenerFailedException`", "is lost"],
        &["null", "`BatchListenerFailedException`", "丢失"],
    );
}

#[test]
fn kafka_go_is_reset_after_its_topic_is_recreated() {
    assert_remedies(
        "offset-out-of-range",
        "kafka-go",
        &["skips the new records", "recreated", "--reset-offsets"],
        &["跳过低于该 Offset 的新记录", "重建", "重置"],
    );
    let on_kafka = lists("offset-out-of-range", Locale::English)
        .into_iter()
        .find(|list| list.starts_with("With kafka-go (Apache Kafka)"));
    assert!(on_kafka.unwrap().contains("--to-earliest"));
}

#[test]
fn a_static_member_with_an_added_topic_needs_a_forced_rebalance() {
    let english = ["stay unassigned", "earliest offset", "skips the records", "force a rebalance"];
    let chinese = ["下一次重平衡才被分配", "跳过", "强制重平衡"];
    for id in ["member-churn", "unclean-shutdown"] {
        for setting in [
            "`group.instance.id`",
            "`Consumer.Group.InstanceId`",
            "`kgo.InstanceID`",
            "`group_instance_id`",
        ] {
            assert_remedies(id, setting, &english, &chinese);
        }
    }
    assert_remedies("static-member-restarts", "`session.timeout.ms`", &english, &chinese);
    for (locale, words) in [(Locale::English, english[0]), (Locale::Chinese, chinese[0])] {
        let explanation = runbook("metadata-changed", locale).remove(0).explanation;
        assert!(explanation.contains(words), "{explanation}");
    }
}

#[test]
fn a_commit_on_revocation_catches_failures_and_is_not_made_for_lost_partitions() {
    let lost = "onPartitionsLost|on_partitions_lost";
    assert_all_advice(
        "onPartitionsRevoked|on_partitions_revoked",
        6,
        &[lost, "(?i)override", "(?i)catch", "processed"],
        &[lost, "重写", "捕获", "已处理"],
    );
}

#[test]
fn a_commit_without_offsets_says_that_it_can_lose_records() {
    assert_all_advice(r"commitSync\(\)|`commit\(\)`", 5, &[r"\b(lose|loses|lost)\b"], &["丢失"]);
}

#[test]
fn a_commit_after_a_transaction_has_the_offsets_of_that_transaction() {
    let call = r"commitSync\(offsets\).*sendOffsetsToTransaction";
    assert_all_advice(r"commitTransaction\(\)", 2, &[call], &[call]);
}

#[test]
fn offsets_are_saved_before_any_step_that_moves_the_groups_of_kaas() {
    let steps = [
        r"delete (the|its|a) pod",
        r"restart(ing)? (\{|(its|the next|one|a) (coordinator|broker))",
        r"restarts the brokers",
        r"create (and delete )?a topic",
    ];
    assert_all_advice(
        &format!("(?i){}", steps.join("|")),
        24,
        &[r"(?i)saves? the offsets", r"\b(erase[sd]?|lose)\b"],
        &["(保存|备份)[^。]*Offset|Offset 保存", "抹|丢失"],
    );
}

#[test]
fn a_broker_of_an_unknown_system_is_restarted_with_the_warning_for_kaas() {
    for (cause, detail) in [
        (Cause::CoordinatorUnavailable, Detail::Unreachable),
        (Cause::CoordinatorUnavailable, Detail::SameBrokerRefuses),
        (Cause::BrokerUnreachable, Detail::LoopbackAddress),
    ] {
        let facts = Facts { detail: Some(detail), ..Facts::default() };
        let steps = advice(cause, &facts);
        for (locale, words) in LOCALES.into_iter().zip(["save the offsets", "保存 Offset"]) {
            let text = String::from_iter(steps.iter().map(|step| step.text_in(locale)));
            assert!(text.contains(words), "{text}");
        }
    }
}

#[test]
fn a_restart_without_a_checkpoint_says_that_a_sink_can_discard_the_output() {
    assert_all_advice(
        "Spark",
        2,
        &["new output path", "deduplicates by batch id", "discards"],
        &["新的输出路径", "按批次 ID 去重", "丢弃"],
    );
    assert_all_advice(
        "Flink",
        2,
        &["new `uid`", "checkpoint ids", "discard the new output"],
        &["新的 `uid`", "checkpoint ID", "丢弃新的输出"],
    );
}

#[test]
fn a_reset_of_an_added_partition_names_what_it_can_erase_on_kaas() {
    assert_remedies(
        "added-partitions",
        "--reset-offsets",
        &["On kaas", "erase", "--from-file"],
        &["kaas", "抹去", "--from-file"],
    );
}

#[test]
fn the_runbook_has_the_remedies_of_special_cases() {
    assert_remedies("rebalance-timeout", "`unassign`", &["repeats"], &["重复"]);
    assert_remedies("duplicate-instance-id", "2.6.1", &["repeats"], &["重复"]);
    assert_remedies("broker-unreachable", "SCRAM", &["renew"], &["续期"]);
    assert_all_advice("pending member", 1, &["without a restart"], &["无需重启"]);
    assert_all_advice("finish the deployment", 1, &["skipped"], &["跳过"]);
}
