//! Logs whose cause is known.

use std::fmt::Write as _;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use orrery_diagnose::{Options, Report, Status};
use orrery_testing::{golden, read, stem, tests};
use serde_json::Value;

use super::{assert_none, case, diagnose, inputs, outline, sample};

pub(super) fn children(directory: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<_> =
        std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    assert!(!paths.is_empty());
    paths
}

pub(super) fn logs_in(directory: &Path) -> Vec<Vec<u8>> {
    let logs = children(directory).into_iter().filter(|path| path.extension().unwrap() != "json");
    logs.map(|path| std::fs::read(path).unwrap()).collect()
}

/// All diagnoses must have the cause, and the first the group and the member.
/// A healthy log must be called healthy.
fn is_right(report: &Report, expected: &Value) -> bool {
    let Some(first) = report.diagnoses.first() else {
        return expected["cause"] == "none" && report.status == Status::Healthy;
    };
    let member = first.member.as_deref().unwrap_or_default();
    report.diagnoses.iter().all(|found| expected["cause"] == found.cause.id())
        && expected["group"].as_str() == first.group_id.as_deref()
        && member.starts_with(expected["member"].as_str().unwrap_or_default())
}

fn check_set(name: &str) {
    let mut wrong = Vec::new();
    for directory in children(&tests().join("cases/logs").join(name)) {
        let expected: Value =
            serde_json::from_str(&read(&directory.join("expected.json"))).unwrap();
        let report = diagnose(&logs_in(&directory));
        println!("{} {}: {}", stem(&directory), expected["cause"], outline(&report));
        if !is_right(&report, &expected) {
            wrong.push(format!("{}: {} instead of {expected}", stem(&directory), outline(&report)));
        }
    }
    assert_none(&wrong);
}

#[test]
fn public_reports() {
    check_set("reports");
}

#[test]
fn first_recorded_set() {
    check_set("first");
}

#[test]
fn second_recorded_set() {
    check_set("second");
}

#[test]
fn librdkafka_with_debug_output_is_healthy_from_start_to_close() {
    for path in children(&tests().join("cases/logs/librdkafka")) {
        let report = diagnose(&[std::fs::read(&path).unwrap()]);
        assert_eq!(outline(&report), "Healthy", "{}", stem(&path));
    }
}

/// By default librdkafka logs nothing in a healthy run, and the application's lines alone show nothing.
fn check_healthy_runs(set: &str) {
    let mut wrong = Vec::new();
    for directory in children(&tests().join("cases/logs/healthy").join(set)) {
        let name = directory.file_name().unwrap().to_str().unwrap();
        let is_silent = name.starts_with("librdkafka") && !name.contains("debug");
        let found = outline(&diagnose(&logs_in(&directory)));
        let expected = match name {
            _ if is_silent => "Unrecognized",
            // Its brokers did not know the new topic for 18 s, and the application got that error.
            "librdkafka-classic-debug-2" => "payments.service.7347 topic-missing - High",
            // Kafka Streams logged an error: it could not lock a state store that it was closing.
            "streams-3.9.1-classic-stateful-3" => "Inconclusive; unexplained-error",
            _ => "Healthy",
        };
        if found != expected {
            wrong.push(format!("{name}: {found}"));
        }
    }
    assert_none(&wrong);
}

#[test]
fn healthy_runs_of_the_development_set_are_healthy() {
    check_healthy_runs("development");
}

#[test]
fn healthy_runs_of_the_held_out_set_are_healthy() {
    check_healthy_runs("held-out");
}

/// A log service may merge the lines of all processes, and not say which wrote each.
#[test]
fn six_healthy_runs_show_no_restarts_when_their_logs_are_merged() {
    let mut wrong = Vec::new();
    for name in [
        "development/java-3.9.1-classic-1",
        "development/kafka-go-1",
        "development/kafka-go-2",
        "development/kafkajs-2",
        "held-out/aiokafka-2",
        "held-out/kafka-python-2",
    ] {
        let mut merged = Vec::new();
        for log in logs_in(&tests().join("cases/logs/healthy").join(name)) {
            if log.starts_with(b"\x1f\x8b") {
                flate2::read::GzDecoder::new(&log[..]).read_to_end(&mut merged).unwrap();
            } else {
                merged.extend(log);
            }
        }
        let found = outline(&diagnose(&[merged]));
        wrong.extend((found != "Healthy").then(|| format!("{name}: {found}")));
    }
    assert_none(&wrong);
}

#[test]
fn whole_kafka_clusters_show_only_their_fault() {
    let mut wrong = Vec::new();
    for directory in children(&tests().join("cases/kafka-runs"))
        .iter()
        .filter(|path| path.join("run.json").exists())
    {
        let expected: &[&str] = match stem(directory).split_once('-').unwrap().1 {
            "broker-kill" | "controlled-shutdown" => &["coordinator-moved"],
            "consumer-crash" => &["session-timeout"],
            "slow-poll" => &["poll-timeout"],
            _ => &[],
        };
        let report = diagnose(&logs_in(directory));
        let causes: Vec<_> = report.diagnoses.iter().map(|found| found.cause.id()).collect();
        if causes != expected || !report.unexplained.is_empty() {
            wrong.push(format!("{}: {}", stem(directory), outline(&report)));
        }
    }
    assert_none(&wrong);
}

#[test]
fn kaas_runs() {
    let mut text = String::new();
    for path in children(&tests().join("cases/logs/kaas")) {
        let report = diagnose(&[std::fs::read(&path).unwrap()]);
        writeln!(text, "{}\n  {}", stem(&path), outline(&report).replace("; ", "\n  ")).unwrap();
    }
    golden("cases/logs/kaas.txt", &text);
}

#[test]
fn a_volume_adds_evidence_and_the_coordinator() {
    let volume = case("kaas-runs/broker-frozen/volume.tar.gz");
    let report = diagnose(&[case("logs/kaas/broker-frozen.tar.gz"), volume.clone()]);
    let first = &report.diagnoses[0];
    assert_eq!(first.coordinator.as_deref(), Some("kaas-1"));
    assert_eq!(first.evidence.last().unwrap().text, "broker-stopped-committing");
    assert_eq!(
        outline(&diagnose(&[volume])),
        "billing coordinator-unavailable - Medium; search coordinator-unavailable - Medium"
    );
}

#[test]
fn a_table_explains_the_errors_in_a_log() {
    let table = |leader: &str, isr: &str| {
        format!(
            "Topic: __consumer_offsets\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n\tTopic: __consumer_offsets\tPartition: 0\tLeader: {leader}\tReplicas: 1,2,3\tIsr: {isr}\n"
        )
    };
    for (table, summary) in
        [(table("none", ""), "table-offline"), (table("2", "2"), "table-below-min-isr")]
    {
        assert_eq!(outline(&diagnose(&[&table])), "- coordinator-unavailable - High");
        let report = diagnose(&[sample("04") + &table]);
        assert_eq!(outline(&report), "alarm-feed coordinator-unavailable - High");
        assert_eq!(report.diagnoses[0].summary.key.id, summary);
        assert!(
            report.diagnoses[0].evidence.last().unwrap().text.ends_with("] min.insync.replicas=2")
        );
    }
    let report = diagnose(&[sample("01"), table("2", "1,2,3")]);
    assert_eq!(report.diagnoses[0].coordinator.as_deref(), Some("2"));
    let cut_off = table("2", "1,2,3").replace("PartitionCount: 1", "PartitionCount: 50");
    assert_eq!(diagnose(&[sample("16"), cut_off]).status, Status::Inconclusive);
}

#[test]
fn causes_consequences_and_harmless_lines_are_separated() {
    let report = diagnose(&[sample("01")]);
    let found = &report.diagnoses[0];
    let [evidence, consequences] = [&found.evidence, &found.consequences]
        .map(|lines| lines.iter().map(|line| line.line).collect::<Vec<_>>());
    assert_eq!((evidence, consequences), (vec![5, 6], vec![9, 10, 11]));
    let harmless: Vec<_> =
        report.harmless.iter().map(|remark| (remark.example.line, remark.count)).collect();
    assert_eq!(harmless, [(13, 2)]);
}

#[test]
fn redaction_leaves_no_name() {
    let mut files = ["01", "03", "07", "08", "10", "17", "18"]
        .map(|number| sample(number).into_bytes())
        .to_vec();
    files.extend([
        case("logs/kaas/same-member-id.tar.gz"),
        case("kaas-runs/broker-frozen/volume.tar.gz"),
    ]);
    let [plain, redacted] = [false, true].map(|redact| inputs(&files).report(Options { redact }));
    assert_eq!(plain.diagnoses.len(), redacted.diagnoses.len());
    let [plain, redacted] = [plain, redacted].map(|report| format!("{report:?}"));
    for name in [
        "invoice", "dispatch", "parcel", "probe", "ledger", "worker", "cedar", "billing",
        "5bc8fbbc", "input-",
    ] {
        assert!(plain.contains(name) && !redacted.contains(name), "{name}");
    }
    assert!(!redacted.contains("example.test") && !redacted.contains("192.0.2"));
}
