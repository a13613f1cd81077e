//! The lines that kaas 0.3.63 writes and 0.3.7 does not, in both of its formats.

use orrery_diagnose::Status;
use serde_json::Value;

use super::{advice, diagnose, investigate, outline};

const ELECTION: &str = "kaas_controller::kube_election";
const MANAGER: &str = "kaas_coordinator::manager";
const MARKERS: &str = "kaas_broker::marker_watcher";

/// The level, the logger, the message and the fields. A value in quotes is a string that the text format quotes too.
type Line = (&'static str, &'static str, &'static str, &'static [(&'static str, &'static str)]);

#[rustfmt::skip]
mod lines {
    use super::*;

    const POD: (&str, &str) = ("identity", "kaas-1");
    const GROUP: (&str, &str) = ("group", "\"billing\"");
    const GROUP_ID: (&str, &str) = ("group_id", "\"billing\"");
    const FULL: (&str, &str) = ("err", "No space left on device (os error 28)");
    const TORN: &str = "EOF while parsing an object at line 1 column 24";

    pub const ACQUIRED: Line = ("INFO", ELECTION, "lease acquired", &[("epoch", "4"), POD]);
    pub const ABDICATED: Line = ("WARN", ELECTION, "lease renew kept failing to the deadline; abdicating", &[POD, ("renew_deadline_seconds", "10")]);
    pub const TAKEN: Line = ("WARN", ELECTION, "lease lost to another holder", &[POD, ("new_holder", "\"kaas-2\""), ("epoch", "5")]);
    pub const DELETED: Line = ("WARN", ELECTION, "lease lost: the Lease object was deleted", &[POD]);
    pub const FAILED_REQUESTS: [Line; 5] = [
        ("WARN", ELECTION, "lease renew failed", &[("code", "500"), ("reason", "\"InternalError\""), ("message", "etcdserver: request timed out")]),
        ("WARN", ELECTION, "lease renew failed", &[("message", "ServiceError: client error (Connect)")]),
        ("WARN", ELECTION, "lease renew attempt timed out", &[("budget_ms", "8000")]),
        ("WARN", ELECTION, "lease won too slowly to use; re-reading", &[POD]),
        ("WARN", ELECTION, "lease written by someone else since our read (409); re-reading to check we still hold it", &[POD]),
    ];
    pub const UNREAD: Line = ("WARN", MANAGER, "offsets: could not load group file", &[GROUP, ("err", TORN)]);
    pub const COMMIT_TO_UNREAD: Line = ("WARN", MANAGER, "offset commit write failed", &[GROUP, ("error", TORN)]);
    pub const FAILED_WRITES: [Line; 4] = [
        ("WARN", MANAGER, "offset commit write failed", &[GROUP, ("error", FULL.1)]),
        ("WARN", MANAGER, "group delete failed", &[GROUP, FULL]),
        ("WARN", MANAGER, "offset delete failed", &[GROUP, FULL]),
        ("WARN", MANAGER, "txn offset hook: commit_pending failed; staged offsets remain pending and the transaction stays prepared", &[GROUP_ID, ("producer_id", "7"), FULL]),
    ];
    pub const MOVED: Line = ("INFO", "kaas_broker::group_takeover", "consumer-group coordinator moved away; relinquishing in-memory state", &[GROUP_ID, ("from", "kaas-1"), ("to", "\"kaas-2\""), ("assignment_version", "8")]);
    pub const DROPPED: Line = ("WARN", MANAGER, "txn offset hook: group moved off this broker; dropping its staged offsets", &[GROUP_ID, ("producer_id", "7")]);
    pub const FORWARDED: Line = ("INFO", MARKERS, "marker watcher: forwarded markers for partitions that moved to their leader", &[("target", "kaas-2"), ("pid", "7")]);
    pub const SET_ASIDE: Line = ("ERROR", MARKERS, "marker watcher: undecodable queue entry set aside as .bad; a transaction marker may be lost, and a partition's LSO with it", &[("file", "/data/__cluster/marker_queue/to-kaas-1/7-0.json"), ("e", TORN)]);
    pub const NO_HEARTBEATS: Line = ("WARN", "kaas::cluster", "controller heartbeat gRPC server exited", &[("err", "transport error")]);
}
use lines::*;

/// The lines a second apart, as text and as JSON. A field named `message` has no key in text, and repeats one in JSON.
fn logs(lines: &[Line]) -> [String; 2] {
    let (mut text, mut json) = (String::new(), String::new());
    for (second, (level, logger, message, fields)) in lines.iter().enumerate() {
        let time = format!("2027-01-05T11:05:{second:02}.000000Z");
        text += &format!("{time} {level:>5} {logger}: {message}");
        json += &format!(
            r#"{{"timestamp":"{time}","level":"{level}","fields":{{"message":"{message}""#
        );
        for (key, value) in *fields {
            text += &match *key {
                "message" => format!(" {value}"),
                _ => format!(" {key}={value}"),
            };
            let value = value.parse().unwrap_or_else(|_| Value::from(*value));
            json += &format!(r#","{key}":{value}"#);
        }
        text += "\n";
        json += &format!("}},\"target\":\"{logger}\"}}\n");
    }
    [text, json]
}

/// Asserts the only diagnosis, its entry in the runbook, and words of its conclusion and its steps.
#[track_caller]
fn assert_answer(lines: &[Line], found: &str, entry: &str, conclusion: &str, step: &str) {
    for log in logs(lines) {
        assert_eq!(outline(&diagnose(&[&log])), found, "{log}");
        let investigation = investigate(&[&log]);
        assert_eq!(investigation.causes[0].runbook_entry(), entry, "{log}");
        let text = investigation.answer().conclusion.text();
        assert!(text.contains(conclusion), "{text}\n{log}");
        let steps = advice(&log).join("\n");
        assert!(steps.contains(step), "{steps}");
        assert!(!steps.contains("only in memory"), "{steps}");
    }
}

#[test]
fn a_lost_lease_takes_the_failed_requests_before_it() {
    let mut lines = vec![ACQUIRED];
    lines.extend(FAILED_REQUESTS);
    lines.extend([ABDICATED, ACQUIRED, TAKEN]);
    let (found, entry) = ("- coordinator-unavailable - High", "kaas-no-current-controller");
    assert_answer(&lines, found, entry, "keeps losing its Lease", "Kubernetes API");
    for loss in [ABDICATED, TAKEN] {
        assert_answer(&[loss], found, entry, "lost its Lease", "Kubernetes API");
    }
}

#[test]
fn a_failed_request_for_the_lease_is_only_a_symptom() {
    for log in FAILED_REQUESTS.iter().flat_map(|line| logs(&[*line])) {
        let found = outline(&diagnose(&[&log]));
        assert_eq!(found, "Inconclusive; unexplained-error", "{log}");
    }
}

#[test]
fn a_deleted_lease_is_not_blamed_on_the_api() {
    let found = "- coordinator-unavailable - High";
    assert_answer(&[DELETED], found, "assignment-went-back", "was deleted", "analyze");
}

#[test]
fn the_line_of_an_election_names_the_controller_to_restart() {
    for log in logs(&[ACQUIRED, NO_HEARTBEATS]) {
        let steps = advice(&log).join("\n");
        assert!(steps.contains("kaas-1"), "{steps}");
    }
}

#[test]
fn an_unreadable_file_explains_the_failed_commits_and_needs_no_restart() {
    let found = "billing coordinator-unavailable - High";
    for lines in [&[UNREAD][..], &[MOVED, COMMIT_TO_UNREAD, UNREAD]] {
        assert_answer(lines, found, "offsets-file-refused", "cannot read", "needs no restart");
    }
}

#[test]
fn a_coordinator_that_seems_to_load_has_a_bad_file_only_on_kaas() {
    let entry = |member: &str| {
        let line = |second, text: &str| {
            format!(
                "2027-01-05 11:05:{second},000 INFO [Consumer clientId=c, groupId=billing] {text}\n"
            )
        };
        let joined = format!(
            "Successfully joined group with generation Generation{{generationId=1, memberId='{member}', protocol='range'}}"
        );
        let refused = "Offset fetch failed: COORDINATOR_LOAD_IN_PROGRESS";
        let log = line(10, &joined) + &line(11, refused) + &line(31, refused);
        investigate(&[log]).causes[0].runbook_entry()
    };
    assert_eq!(entry("-0100000000000000"), "offsets-file-refused");
    assert_eq!(entry("c-0b6f4a52-7c1e-4d0a-9a57-3f2f1c9d8e11"), "coordinator-loading");
}

#[test]
fn a_failed_write_leads_to_the_volume() {
    let (found, entry) = ("billing coordinator-unavailable - High", "coordinator-unavailable");
    for line in FAILED_WRITES {
        assert_answer(&[line], found, entry, "cannot change", "free space");
    }
}

#[test]
fn the_move_does_not_hide_the_offsets_that_it_dropped() {
    let (found, entry) = ("billing coordinator-moved - High", "transactional-offsets-never-appear");
    for lines in [&[DROPPED][..], &[MOVED, DROPPED]] {
        assert_answer(lines, found, entry, "without its offsets", "duplicates");
    }
}

#[test]
fn a_marker_is_a_fault_only_if_it_was_set_aside() {
    let found = "- unstable-offsets - High";
    assert_answer(
        &[FORWARDED, SET_ASIDE],
        found,
        "marker-set-aside",
        "read_committed",
        "new marker",
    );
    for log in logs(&[ACQUIRED, FORWARDED]) {
        let report = diagnose(&[&log]);
        assert_eq!(report.files[0].recognized, 2, "{log}");
        assert!(report.diagnoses.is_empty() && report.unexplained.is_empty());
    }
}

#[test]
fn the_short_messages_of_another_program_are_not_those_of_kaas() {
    for (message, status) in [
        ("lease acquired", Status::Unrecognized),
        ("lease renew failed", Status::Unrecognized),
        ("group delete failed", Status::Unrecognized),
        // An error about offsets may be a consumer's.
        ("offset delete failed", Status::Inconclusive),
    ] {
        for log in logs(&[("WARN", "shop::locks", message, &[("group", "admins")])]) {
            assert_eq!(diagnose(&[&log]).status, status, "{log}");
        }
    }
}
