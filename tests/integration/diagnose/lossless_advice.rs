//! Advice that can lose records names the loss and the step that prevents it, in both languages.

use orrery::base::messages::Locale;
use orrery::content::runbook;

/// Asserts that an entry has remedies with `subject`, and that each has the words of its language.
#[track_caller]
fn assert_remedies(id: &str, subject: &str, english: &[&str], chinese: &[&str]) {
    for (locale, words) in [(Locale::English, english), (Locale::Chinese, chinese)] {
        let mut remedies = runbook(id, locale).remove(0).remedies;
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
        &["skips the new records", "recreated", "--to-earliest"],
        &["跳过低于该 Offset 的新记录", "重建", "重置"],
    );
}

#[test]
fn a_static_member_with_an_added_topic_needs_a_forced_rebalance() {
    let english = [
        "stay unassigned",
        "earliest offset",
        "skips the records",
        "force a rebalance",
    ];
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
    assert_remedies(
        "static-member-restarts",
        "`group.instance.id`",
        &english,
        &chinese,
    );
    for (locale, words) in [(Locale::English, english[0]), (Locale::Chinese, chinese[0])] {
        let explanation = runbook("metadata-changed", locale).remove(0).explanation;
        assert!(explanation.contains(words), "{explanation}");
    }
}
