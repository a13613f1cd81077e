//! Logs as they come from the field: excerpts, exports, and the clients that people run.

use orrery_diagnose::{Confidence, Report, Status};
use orrery_testing::{Tally, golden, read, stem, tests};
use serde_json::{Value, json};

use super::recorded::{children, logs_in};
use super::{assert_none, case, diagnose, outline, sample};

/// Each case of a folder with its label and its files.
fn labelled(set: &str) -> Vec<(String, Value, Vec<Vec<u8>>)> {
    let case = |directory: &std::path::PathBuf| {
        let expected = serde_json::from_str(&read(&directory.join("expected.json"))).unwrap();
        (stem(directory).to_owned(), expected, logs_in(directory))
    };
    children(&tests().join("cases/logs").join(set)).iter().map(case).collect()
}

fn is_called_harmless(report: &Report) -> bool {
    report.status == Status::Healthy || report.headline.key.id == "headline-harmless"
}

fn advice(name: &str) -> String {
    super::advice(case(&format!("logs/field/{name}/input.log"))).join(" ")
}

#[test]
fn each_case_gets_its_cause() {
    let mut wrong = Vec::new();
    for (name, expected, files) in labelled("field") {
        let report = diagnose(&files);
        let is_accepted = |cause: &str| {
            expected["cause"] == cause
                || expected["alsoRight"].as_array().unwrap().contains(&json!(cause))
        };
        let is_right = match report.diagnoses.first() {
            None => expected["cause"] == "none" && is_called_harmless(&report),
            Some(first) => {
                report.diagnoses.iter().all(|found| is_accepted(found.cause.id()))
                    && (expected["group"].is_null()
                        || expected["group"].as_str() == first.group_id.as_deref())
            }
        };
        if !is_right {
            wrong.push(format!("{name}: {} instead of {}", outline(&report), expected["cause"]));
        }
    }
    assert_none(&wrong);
}

#[test]
fn advice_does_no_harm() {
    for (name, has, lacks) in [
        ("cannot-upgrade-group", "migration", "its own"),
        ("connect-worker-poll-timeout", "rebalance.timeout.ms", "Lower `max.poll.records`"),
        ("deleted-by-admin", "--reset-offsets", "offsets.retention.minutes"),
        ("restart-without-leaving", "lose", "raise `session.timeout.ms`"),
        ("two-episodes", "replicas", "advertised.listeners"),
        ("kafka-python-poll-timeout", "max_poll_interval_ms", "max.poll.interval.ms"),
        (
            "sarama-session-timeout-refused",
            "Consumer.Group.Session.Timeout",
            "`session.timeout.ms`",
        ),
        ("kafka-go-assignor-mismatch", "GroupBalancers", "partition.assignment.strategy"),
    ] {
        let advice = advice(name);
        assert!(advice.contains(has) && !advice.contains(lacks), "{name}: {advice}");
    }
}

/// Some of these logs do not show their fault, so the golden file says what is found in each.
#[test]
fn recorded_clients_are_never_wrongly_healthy_or_confidently_wrong() {
    let (mut text, mut wrong) = (String::new(), Vec::new());
    for (name, expected, files) in labelled("clients") {
        let (report, causes) = (diagnose(&files), expected["causes"].as_array().unwrap());
        let mut confident =
            report.diagnoses.iter().filter(|found| found.confidence != Confidence::Low);
        if causes.is_empty() != is_called_harmless(&report)
            || confident.any(|found| !causes.contains(&json!(found.cause.id())))
        {
            wrong.push(format!("{name}: {}", outline(&report)));
        }
        let found = report.diagnoses.iter().map(|found| {
            format!("{} {:?} {:?}", found.cause.id(), found.confidence, found.facts.client.unwrap())
        });
        text += &format!("{name}: {:?} {}\n", report.status, found.collect::<Vec<_>>().join("; "))
            .replace(" \n", "\n");
    }
    golden("cases/logs/clients.txt", &text);
    assert_none(&wrong);
}

#[test]
fn every_export_gives_each_record_its_own_group_and_time() {
    let mut wrong = Vec::new();
    for path in children(&tests().join("cases/logs/exports"))
        .iter()
        .filter(|path| !path.ends_with("README.md"))
    {
        let report = diagnose(&[std::fs::read(path).unwrap()]);
        let events = report.timeline.iter().map(|event| {
            format!(
                "{} {}",
                event.group_id.as_deref().unwrap_or("-"),
                event.line.time.as_deref().unwrap_or("-")
            )
        });
        let found = format!(
            "{}; {}",
            outline(&report),
            events.collect::<Vec<_>>().join(", ").replace("2026-03-09 ", "")
        );
        let is_quoted = report
            .diagnoses
            .iter()
            .all(|found| found.evidence[0].text.starts_with("[Consumer clientId=billing-1"));
        if found
            != "billing poll-timeout billing-1 High; search 09:14:00.000, billing 09:19:06.000, search 09:19:30.000"
            || !is_quoted
        {
            wrong.push(format!("{}: {found}", path.display()));
        }
    }
    assert_none(&wrong);
}

#[test]
fn a_pasted_log_gives_the_result_of_its_clean_twin() {
    for (name, twin) in [
        ("loki-api-one-line", "two-groups"),
        ("gcloud-yaml", "gcloud-yaml"),
        ("insights-time-on-own-line", "insights-time-on-own-line"),
        ("cloudwatch-text-time", "cloudwatch-text-time"),
        ("splunk-xml", "splunk-xml"),
        ("log-wrapped", "log-wrapped"),
        ("zone-hours-only", "zone"),
        ("zone-name", "zone"),
        ("rotated-duplicate", "rotated"),
    ] {
        let directory = tests().join("cases/logs/pasted").join(name);
        let files: Vec<_> =
            children(&directory).iter().map(|path| std::fs::read(path).unwrap()).collect();
        let clean = diagnose(&[case(&format!("logs/pasted/clean/{twin}.log"))]);
        assert_eq!(outline(&diagnose(&files)), outline(&clean), "{name}");
    }
    assert_eq!(diagnose(&[case("logs/pasted/group-with-bracket/app.log")]).groups, ["orders[eu]"]);
}

#[test]
fn lost_line_breaks_wraps_and_no_break_spaces_change_nothing() {
    let causes = |text: String| {
        Vec::from_iter(
            diagnose(&[text]).diagnoses.into_iter().map(|found| (found.group_id, found.cause)),
        )
    };
    let wrap = |line: &str, width| {
        Vec::from_iter(
            line.as_bytes().chunks(width).map(|piece| String::from_utf8_lossy(piece).into_owned()),
        )
        .join("\n")
    };
    for twin in ["two-groups", "log-wrapped", "gcloud-yaml", "splunk-xml"] {
        let text = String::from_utf8(case(&format!("logs/pasted/clean/{twin}.log"))).unwrap();
        let expected = causes(text.clone());
        assert!(!expected.is_empty());
        assert_eq!(causes(text.replace('\n', " ")), expected, "{twin} on one line");
        assert_eq!(causes(text.replace(' ', "\u{a0}")), expected, "{twin} with no-break spaces");
        for width in [80, 100, 120, 132] {
            let wrapped = Vec::from_iter(text.lines().map(|line| wrap(line, width))).join("\n");
            assert_eq!(causes(wrapped), expected, "{twin} wrapped at {width}");
        }
    }
}

#[test]
fn an_export_on_one_line_may_exceed_the_limit_for_lines() {
    let mut records = vec![json!({"message": "x".repeat(200)}); 10_000];
    records.extend(sample("01").lines().map(|line| json!({"message": line})));
    let text = json!({"events": records}).to_string();
    let mut inputs = orrery_diagnose::Inputs::default();
    inputs.begin("input-0");
    text.as_bytes().chunks(70_001).for_each(|chunk| inputs.push(chunk));
    inputs.end();
    let report = diagnose(&[text]);
    assert_eq!(inputs.report(orrery_diagnose::Options::default()), report);
    assert_eq!(
        (outline(&report), &report.files[0].problem),
        (outline(&diagnose(&[sample("01")])), &None)
    );
}

#[test]
fn what_could_not_be_timed_is_said() {
    let notes = |prefix: &str| {
        let line = format!("{prefix} [Consumer clientId=c, groupId=g] Successfully joined group\n");
        Vec::from_iter(diagnose(&[line.repeat(2)]).notes.iter().map(|note| note.key.id))
    };
    assert_eq!(notes("INFO"), ["note-no-times"]);
    assert_eq!(notes("2026-03-09 09:00:00 CST"), ["note-zone"]);
    assert_eq!(notes("2026-03-09 09:00:00 PST"), [""; 0]);
}

const NORMAL: [&str; 6] = [
    "INFO [Consumer clientId=c, groupId=GROUP] Successfully joined group with generation 1",
    "INFO [Consumer clientId=c, groupId=GROUP] Adding newly assigned partitions: t-0",
    "INFO [GroupCoordinator 0]: Stabilized group GROUP generation 1 (__consumer_offsets-3) with 1 members",
    "INFO kafka.coordinator: Successfully joined group GROUP with generation 1",
    "Joined group GROUP as member m in generation 1",
    "INFO com.example.Orders - Processed 12 orders",
];

/// The group's own normal lines come before the fault. After it they could be a recovery.
#[test]
fn normal_lines_never_make_a_sick_log_healthy() {
    const OWN: &str = "a line of the sick group";
    const OTHER: &str = "a line of another group";
    let tally = Tally::new(&[OWN, OTHER]);
    let mut sick = labelled("field");
    sick.retain(|(_, expected, _)| expected["cause"] != "none");
    let lines = proptest::collection::vec((0..NORMAL.len(), proptest::bool::ANY), 1..6);
    proptest::proptest!(orrery_testing::random::property(12), |(added in lines)| {
        for (name, expected, files) in &sick {
            let (mut before, mut after) = (String::new(), String::new());
            for (index, is_own) in &added {
                let group = expected["group"].as_str().filter(|_| *is_own);
                tally.count(if group.is_some() { OWN } else { OTHER });
                let line = NORMAL[*index].replace("GROUP", group.unwrap_or("another-group"));
                let (text, year) = if *is_own { (&mut before, 2025) } else { (&mut after, 2027) };
                *text += &format!("{year}-01-01 00:00:00 {line}\n");
            }
            let report = diagnose(&[[before.as_bytes(), &files[0], b"\n", after.as_bytes()].concat()]);
            proptest::prop_assert!(!is_called_harmless(&report), "{name} between\n{before}and\n{after}");
        }
    });
}
