//! A limit is reported, and rules out the verdict "healthy".

use orrery_diagnose::{Inputs, Options, Status};
use orrery_input::log::{GROUPS_MAX, LINE_BYTES_MAX};

use super::{diagnose, outline, sample};

#[test]
fn lines_after_a_long_line_keep_their_numbers() {
    let long = "x".repeat(LINE_BYTES_MAX + 1) + "\n";
    let report = diagnose(&[long.clone() + &sample("01")]);
    assert_eq!(report.diagnoses[0].evidence[0].line, 6);
    assert_eq!(report.files[0].problem.as_ref().unwrap().key.id, "file-long-line");
    assert_eq!(diagnose(&[long + &sample("16")]).status, Status::Inconclusive);
}

#[test]
fn groups_beyond_the_limit_are_counted() {
    let lines: Vec<_> = (0..GROUPS_MAX + 3)
        .map(|index| format!("Stabilized group g{index} generation 1"))
        .collect();
    let report = diagnose(&[lines.join("\n")]);
    assert_eq!((report.status, report.groups.len()), (Status::Inconclusive, GROUPS_MAX));
    assert!(report.notes.iter().any(|note| note.text().contains("10,000 groups or of memory: 3.")));
}

#[test]
fn a_rare_line_survives_a_flood_and_counts_stay_exact() {
    let flood = "groupId=g, Broker: Invalid session timeout\n".repeat(17_000);
    let report = diagnose(&[format!(
        "{flood}Member m in group rare has failed, removing it from the group\n{flood}"
    )]);
    let counts: Vec<_> =
        report.diagnoses.iter().map(|found| (found.cause.id(), found.occurrences)).collect();
    assert_eq!(counts, [("invalid-session-timeout", 34_000), ("session-timeout", 1)]);
    assert!(report.notes.iter().any(|note| note.key.id == "note-thinned"));
}

#[test]
fn other_input_is_not_recognized() {
    let others: [&[u8]; 4] = [
        b"",
        b"2026-03-09 09:14:02 ERROR GET /health 500",
        b"\x7fELF\x02\x01\x01\0\0>\0@\0",
        b"password=x",
    ];
    for bytes in others {
        assert_eq!(outline(&diagnose(&[bytes])), "Unrecognized");
    }
}

#[test]
fn a_credentials_file_is_not_read() {
    let mut inputs = Inputs::default();
    inputs.add("__cluster/credentials.json", sample("01").as_bytes());
    let report = inputs.report(Options::default());
    assert_eq!((report.status, report.files[0].lines), (Status::Unrecognized, 0));
}

#[test]
fn a_blocked_listener_is_found_after_the_memory_for_excerpts_is_used_up() {
    let line = |time: &str, message: &str| {
        format!("{time} INFO [Consumer clientId=c, groupId=g] {message}\n")
    };
    let assigned = format!("Adding newly assigned partitions: {}", "orders-0, ".repeat(55));
    let log = line("09:00:00", &assigned).repeat(16_000)
        + &line("09:01:00", "Revoke previously assigned partitions orders-0")
        + &line("09:04:00", "(Re-)joining group")
        + &line("09:04:01", "Successfully joined group with generation 4");
    let report = diagnose(&[log]);
    assert_eq!(outline(&report), "g rebalance-timeout c Medium");
    assert!(!report.diagnoses[0].evidence[0].text.contains("clientId"));
}
