//! What the answer shows of a log without a known fault.

use std::collections::BTreeMap;

use orrery_diagnose::{Investigation, Options, Status};
use orrery_testing::tests;
use regex::Regex;

use super::recorded::children;
use super::{assert_none, inputs, investigate};

const CONSUMER: &str = "[Consumer clientId=c, groupId=g]";

fn rows(report: &Investigation) -> Vec<(String, String)> {
    let rows = report.answer().costs.rows.into_iter();
    Vec::from_iter(rows.map(|row| (row.label.text(), row.values[0].text.text())))
}

fn last_assignment(lines: &[&str]) -> String {
    let lines = lines.iter().map(|line| format!("09:00:00 {CONSUMER} {line}\n"));
    rows(&investigate(&[String::from_iter(lines)])).remove(1).1
}

#[test]
fn the_answer_has_the_time_span_the_rebalances_and_idle_consumers_first() {
    let log = |client: &str, time: &str, generation: u32, list: &str| {
        let start = format!("2026-03-04 {time},000 INFO [Consumer clientId={client}, groupId=g]");
        format!(
            "{start} Successfully joined group with generation Generation{{generationId={generation}, memberId='{client}', protocol='range'}}\n\
            {start} Adding newly assigned partitions: [{list}]\n"
        )
    };
    let files = [
        log("a", "09:00:00", 1, "t-0") + &log("a", "09:05:00", 2, "t-1, t-0"),
        log("b", "09:05:00", 2, ""),
    ];
    let report = investigate(&files);
    assert_eq!(report.status, Status::Healthy);
    assert_eq!(
        report.answer().conclusion.text(),
        "No known fault from 2026-03-04 09:00:00 to 09:05:00"
    );
    assert_eq!(
        Vec::from_iter(rows(&report).iter().map(|(label, value)| format!("{label}: {value}"))),
        ["Rebalances: 2", "Last assignment of b: no partitions", "Last assignment of a: t [0, 1]"]
    );
    let redacted = inputs(&files).investigate(Options { redact: true });
    let (label, value) = rows(&redacted).remove(2);
    assert!(label.contains("of member-") && value.starts_with("topic-"), "{label}: {value}");
}

#[test]
fn an_assignment_that_the_lines_show_only_in_part_is_not_taken_for_empty_or_whole() {
    let (none, one) =
        ("Adding newly assigned partitions: []", "Adding newly assigned partitions: t-1");
    let whole = "Setting newly assigned partitions [t-0, t-2]";
    assert_eq!(last_assignment(&[none]), "not shown by these lines");
    assert_eq!(
        last_assignment(&[whole, "Adding newly assigned partitions:  | thread-1"]),
        "t [0, 2]"
    );
    assert_eq!(last_assignment(&[one]), "at least t [1]");
    assert_eq!(
        last_assignment(&[whole, "Revoke previously assigned partitions t-2", one]),
        "t [0, 1]"
    );
    assert_eq!(
        last_assignment(&[whole, "Adding newly assigned partitions: [t-1, t-"]),
        "not shown by these lines"
    );
}

/// The judge reads the lines in which Java states a whole assignment, of which the product reads at most one kind.
#[test]
fn recorded_java_consumers_end_with_the_assignment_that_they_state() {
    let stated = Regex::new(r"clientId=([^,]+), groupId=[^\]]+\] (?:Notifying assignor about the new Assignment\(partitions=|Reconciling assignment[^\[]*)\[([^\]]*)\]").unwrap();
    let size = Regex::new(r"^(\d+) partitions$").unwrap();
    let (mut checked, mut wrong) = (0, Vec::new());
    let runs = children(&tests().join("cases/logs/healthy/development"));
    for path in runs.iter().map(|run| run.join("instance-1.log.gz")).filter(|path| path.exists()) {
        let text = std::io::read_to_string(flate2::read::GzDecoder::new(
            &std::fs::read(&path).unwrap()[..],
        ))
        .unwrap();
        let last = BTreeMap::from_iter(
            stated
                .captures_iter(&text)
                .map(|found| (found[1].to_owned(), found[2].split_terminator(", ").count())),
        );
        if last.is_empty() {
            continue;
        }
        let report = investigate(&[&text]);
        let shown = BTreeMap::from_iter(rows(&report));
        for (client, count) in last.into_iter().filter(|_| report.status == Status::Healthy) {
            let value = shown.get(&format!("Last assignment of {client}"));
            let value = value.map(|value| value.trim_end_matches(", until it left"));
            let found = value.map(|value| match size.captures(value) {
                Some(size) => size[1].parse().unwrap(),
                None if value.starts_with("no partitions") => 0,
                None => value.split(", ").count(),
            });
            checked += 1;
            wrong.extend(
                (found != Some(count))
                    .then(|| format!("{}: {client}: {value:?}, not {count}", path.display())),
            );
        }
    }
    assert!(checked > 20, "{checked}");
    assert_none(&wrong);
}

#[test]
fn each_client_s_list_is_read() {
    for (line, expected) in [
        (
            "INFO kafka.coordinator.consumer Setting newly assigned partitions {TopicPartition(topic='a.b', partition=3), TopicPartition(topic='topic', partition=0)} for group g",
            "a.b [3], topic [0]",
        ),
        (
            r#"{"level":"INFO","logger":"kafkajs","message":"[ConsumerGroup] Consumer has joined the group","groupId":"g","memberAssignment":{"a":[2,0],"b":[]}}"#,
            "a [0, 2]",
        ),
        (
            r#"{"level":"INFO","logger":"kafkajs","message":"[ConsumerGroup] Consumer has joined the group","groupId":"g","memberAssignment":{}}"#,
            "no partitions",
        ),
        (
            r#"{"level":"INFO","logger":"kafkajs","message":"[ConsumerGroup] Consumer has joined the group","groupId":"g","memberAssignment":{"a":"0,1"}}"#,
            "not shown by these lines",
        ),
        ("% Group g rebalanced (memberid m): assigned: a [0], a [1]", "a [0, 1]"),
    ] {
        assert_eq!(rows(&investigate(&[line]))[1].1, expected, "{line}");
    }
}

#[test]
fn a_leave_and_a_start_above_0_without_an_offset_are_shown() {
    let leave = "Member m sending LeaveGroup request to coordinator b:9092 due to the consumer is being closed";
    assert_eq!(
        last_assignment(&["Setting newly assigned partitions [t-0]", leave]),
        "t [0], until it left"
    );
    let report = investigate(&[super::case("on-call/added-b.log")]);
    assert_eq!(rows(&report)[1].1, "invoices [4] at offset 98");
    let report = investigate(&[super::case("on-call/added-a.log")]);
    assert_eq!(rows(&report)[1].0, "Last of 4 starts without a committed offset");
}

#[test]
fn the_marked_lines_of_one_cause_have_titles_of_their_own() {
    let mut inputs = orrery_diagnose::Inputs::default();
    inputs.add("billing.log", &super::case("on-call/billing.log"));
    let found = inputs.investigate_for_figures();
    let titles =
        Vec::from_iter(found.activity(0).evidence.iter().map(|(_, title, _)| title.text()));
    assert_eq!(
        titles,
        [
            "The topic is unknown",
            "The topic has a new id",
            "The log is shorter than the consumer's position"
        ]
    );
}
