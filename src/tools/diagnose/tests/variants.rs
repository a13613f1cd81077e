//! The advice and the confirmation fit the variant of a cause that the lines show.

use orrery_diagnose::incident::Detail;

use super::diagnose;

const CONTEXT: &str = "[Consumer clientId=c, groupId=g]";

#[test]
fn only_the_context_of_another_kind_of_member_shows_a_group_without_records() {
    let detail = |context: &str| {
        let line = format!("09:00:00 WARN [main] {context} consumer poll timeout has expired.");
        diagnose(&[line]).diagnoses[0].facts.detail
    };
    let registry = "[Schema registry clientId=c, groupId=g]";
    assert_eq!(detail(registry), Some(Detail::NoRecords));
    for context in [
        "[Consumer instanceId=i, clientId=c, groupId=g]",
        "[Consumer clientId=c, groupId=g]",
        "[Worker clientId=c, groupId=g]",
    ] {
        // A paste or a log service may have cut off any part of its start.
        for cut in 0..context.len() {
            let rest = format!("...{}", &context[cut..]);
            assert_eq!(detail(&rest), None, "{rest}");
        }
    }
}

#[test]
fn the_confirmation_fits_the_variant() {
    let stale = |time| {
        format!(
            "{time} ERROR {CONTEXT} OffsetCommit failed for member m with stale member epoch error. Last epoch sent: 7\n"
        )
    };
    let blocked = format!(
        "09:00:00 INFO {CONTEXT} Revoke previously assigned partitions t-0\n09:04:00 INFO GET /health"
    );
    let malformed = r#"09:00:00 ERROR kafkajs [Connection] Response Metadata: The value of "offset" is out of range"#;
    for (log, words) in [
        (&*(stale("09:00:00") + &stale("09:10:00")), "--group g` twice"),
        (&blocked, "revocation listener"),
        ("We get TOPIC_AUTHORIZATION_FAILED", "--list --topic"),
        (malformed, "kafka-broker-api-versions.sh"),
    ] {
        assert!(
            diagnose(&[log]).diagnoses[0].fetch.as_ref().unwrap().text().contains(words),
            "{log}"
        );
    }
}

#[test]
fn the_acl_command_names_the_topic_if_there_is_one_that_needs_no_quotes() {
    let unknown = "\"${TOPIC:?}\"";
    let refusal =
        |topics| format!("09:00:00 ERROR {CONTEXT} Not authorized to access topics: [{topics}]\n");
    for (log, topic) in [
        (refusal("orders").repeat(2), "orders"),
        (refusal("orders") + &refusal("refunds"), unknown),
        (refusal("orders, refunds"), unknown),
        (refusal("$(date)"), unknown),
        (refusal("orders").replace(CONTEXT, "Could not send:"), unknown),
    ] {
        let advice = super::advice(&log).join(" ");
        assert!(advice.contains(&format!("Read --topic {topic}`")), "{advice}");
    }
}

#[test]
fn a_blocked_listener_explains_only_the_poll_timeout_within_it() {
    let timeout = |time| {
        format!(
            "{time} WARN {CONTEXT} consumer poll timeout has expired.\n{time} INFO {CONTEXT} Member m sending LeaveGroup request to coordinator k:9092 due to consumer poll timeout has expired.\n"
        )
    };
    let blocked = format!("10:00:00 INFO {CONTEXT} Revoke previously assigned partitions t-0\n")
        + &timeout("10:05:00");
    let detail = |log: &str| diagnose(&[log]).diagnoses[0].facts.detail;
    assert_eq!(detail(&blocked), Some(Detail::BlockedListener));
    assert_eq!(detail(&(timeout("09:00:00") + &blocked)), None);
}
