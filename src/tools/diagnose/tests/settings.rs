//! Settings reach the advice, and secrets reach nothing.

use orrery_model::base::messages::Locale;
use serde_json::json;

use super::{diagnose, outline, sample};

const DUMP: &str = "ConsumerConfig values: \n\tgroup.id = invoice-mailer\n\tmax.poll.interval.ms = 120000\n\tpartition.assignment.strategy = [class a.RangeAssignor, class a.CooperativeStickyAssignor]\n\tsasl.jaas.config = hunter2\n\tsession.timeout.ms = 20000\n";

#[test]
fn a_dump_supplies_the_facts_in_any_layout() {
    let each = |wrap: fn(&str) -> String| DUMP.lines().map(wrap).collect::<Vec<_>>().join("\n");
    for dump in [
        DUMP.to_owned(),
        json!({"message": DUMP}).to_string(),
        each(|line| json!({"log": format!("{line}\n"), "stream": "stdout"}).to_string()),
        each(|line| format!("Mar 09 09:14:02 node-1 java[812]: {}", line.trim())),
        DUMP.lines().rev().collect::<Vec<_>>().join("\n"),
    ] {
        let report = diagnose(&[format!("{dump}\n{}", sample("01"))]);
        let facts = &report.diagnoses[0].facts;
        assert_eq!(
            (facts.max_poll_interval_ms, facts.session_timeout_ms),
            (Some(120_000), Some(20_000)),
            "{dump}"
        );
        assert_eq!(facts.assignors, ["range", "cooperative-sticky"], "{dump}");
        assert_eq!(facts.duration_ms, Some(157_400));
    }
}

#[test]
fn secrets_reach_no_output() {
    let files = [
        "group.id=g\nssl.key.password=hunter2\nsasl.jaas.config=Module required \\\n  group.id=hunter2;\nsession.timeout.ms=5000 # hunter2\n",
        "group.id=h, password=hunter2\nsession.timeout.ms=${env:hunter2}\n",
        DUMP,
        "password=hunter2 [Consumer clientId=c, groupId=i] Member m sending LeaveGroup request to coordinator user:hunter2@host due to consumer poll timeout has expired token=hunter2",
        "ERROR [Consumer clientId=d, groupId=j] login failed for password=\"hunter2\"",
    ];
    let report = diagnose(&files);
    assert_eq!(
        outline(&report),
        "i poll-timeout c High; g invalid-session-timeout - Medium; unexplained-error"
    );
    for locale in [Locale::English, Locale::Chinese] {
        let output = format!("{report:?} {}", super::investigate(&files).markdown(locale));
        assert!(!output.contains("hunter2") && !output.contains("{$"), "{output}");
    }
}
