//! The sample volumes against the output of kaas' own loaders and against golden reports.
//!
//! `cargo xtask bless` rewrites the golden files.

use std::collections::BTreeSet;

use orrery_analysis::volume::report::analyze;
use orrery_analysis::volume::{File, Severity, Volume};
use orrery_model::protocol::version::Version;
use orrery_testing::{golden, read, tests};
use serde_json::{Value, json};

use super::{SNAPSHOTS, json_of, line_of, report_of};
use crate::samples::{files_of, volume as snapshot};

#[test]
fn groups_match_the_kaas_loaders() {
    let mut compared = 0;
    for name in SNAPSHOTS {
        let expected = json_file(&format!("{name}.expected.json"));
        let report = report_of(name);
        assert_eq!(report["assignmentAccepted"], expected["assignmentAccepted"]);
        assert_eq!(report["assignmentVersion"], expected["assignmentVersion"]);
        let expected = expected["groups"].as_object().unwrap();
        let groups = report["groups"].as_array().unwrap();
        let ids: BTreeSet<&str> =
            groups.iter().map(|group| group["groupId"].as_str().unwrap()).collect();
        assert_eq!(ids, expected.keys().map(String::as_str).collect(), "{name}");
        assert_eq!(ids.len(), groups.len());
        for group in groups {
            let id = group["groupId"].as_str().unwrap();
            let wanted = &expected[id];
            for (ours, theirs) in [
                ("coordinator", "owner"),
                ("tier", "tier"),
                ("entries", "entries"),
                ("hashCoordinator", "hashAnswer"),
                ("preferred", "preferredIfAllAlive"),
            ] {
                assert_eq!(group[ours], wanted[theirs], "{name}: {id:?} {ours}");
                compared += 1;
            }
            let file = &wanted["file"];
            if file == "no file" {
                assert_eq!(group["file"], Value::Null, "{name}: {id:?}");
            } else {
                assert_eq!(group["file"]["loads"], file["loads"], "{name}: {id:?}");
                if file["loads"] == true {
                    assert_eq!(group["file"]["keysInFile"], file["keysInFile"], "{name}: {id:?}");
                    assert_eq!(
                        group["file"]["reachableOffsets"], file["reachableOffsets"],
                        "{name}: {id:?}"
                    );
                }
            }
            compared += 1;
        }
    }
    assert_eq!(compared, (24 + 30 + 52) * 6);
}

#[test]
fn transactions_match_the_kaas_loaders() {
    let mut compared = 0;
    for name in SNAPSHOTS {
        let expected = json_file(&format!("{name}.expected.json"));
        let expected = expected["transactionsSeen"].as_object().unwrap();
        let report = report_of(name);
        let transactions = report["transactions"].as_array().unwrap();
        let found: Vec<(&str, Value)> = transactions
            .iter()
            .map(|transaction| {
                let id = transaction["transactionalId"].as_str().unwrap();
                let pid: i64 = transaction["producerId"].as_str().unwrap().parse().unwrap();
                let [coordinator, state, epoch] =
                    ["coordinator", "state", "epoch"].map(|name| &transaction[name]);
                (
                    id,
                    json!({"coordinator": coordinator, "state": state, "pid": pid, "epoch": epoch}),
                )
            })
            .collect();
        compared += found.len();
        let wanted: Vec<(&str, Value)> =
            expected.iter().map(|(id, value)| (id.as_str(), value.clone())).collect();
        assert_eq!(found, wanted, "{name}");
    }
    assert_eq!(compared, 7 + 5 + 9);
}

#[test]
fn reports_match_golden_files() {
    for name in SNAPSHOTS {
        let text = serde_json::to_string_pretty(&analyze(&snapshot(name))).unwrap() + "\n";
        golden(&format!("snapshots/{name}.report.json"), &text);
    }
}

/// One line per finding: severity, code and location.
#[test]
fn findings_match_golden_files() {
    for name in SNAPSHOTS {
        let report = analyze(&snapshot(name));
        let lines: Vec<String> = report.findings.iter().map(line_of).collect();
        golden(&format!("snapshots/{name}.findings.txt"), &(lines.join("\n") + "\n"));
    }
}

#[test]
fn messy_volume_has_all_expected_findings_and_no_extra_errors() {
    let rows = read(&tests().join("snapshots/messy.findings.md"));
    let row_severity = |row: &str| {
        let line = rows.lines().find(|line| line.starts_with(&format!("| {row} |"))).unwrap();
        line.split('|').nth(2).unwrap().trim().to_owned()
    };
    // The list describes this release.
    let (messy, _) = snapshot("messy").in_version(&Default::default(), Version::V0_3_7);
    let report = analyze(&messy);
    let found: BTreeSet<&str> = report.findings.iter().map(row_of).collect();
    let all: Vec<String> = (1..=9)
        .map(|number| format!("A{number}"))
        .chain((1..=25).map(|number| format!("O{number}")))
        .chain((1..=16).map(|number| format!("T{number}")))
        .collect();
    let missing: Vec<&String> = all.iter().filter(|row| !found.contains(row.as_str())).collect();
    assert_eq!(missing, Vec::<&String>::new());
    for finding in &report.findings {
        if finding.kind.severity == Severity::Error {
            assert_eq!(row_severity(row_of(finding)), "E", "{}", line_of(finding));
        }
    }
    // Conversely, every expected error is reported as an error.
    for row in all.iter().filter(|row| row_severity(row) == "E") {
        let is_error =
            |finding: &&orrery_analysis::volume::Problem| finding.kind.severity == Severity::Error;
        assert!(
            report.findings.iter().filter(is_error).any(|finding| row_of(finding) == row),
            "{row}"
        );
    }
}

#[test]
fn findings_are_unique_complete_and_sorted() {
    for name in SNAPSHOTS {
        let report = analyze(&snapshot(name));
        let mut seen = BTreeSet::new();
        for finding in &report.findings {
            let position = (
                finding.file.clone(),
                finding.path.clone(),
                finding.code(),
                finding.message.text(),
            );
            assert!(seen.insert(position), "{}", line_of(finding));
        }
        // No placeholder is left unfilled in a message or its advice.
        for finding in &report.findings {
            let shown = finding.message.text() + &finding.advice();
            assert!(!shown.contains("{$"), "{shown}");
        }
        let order: Vec<_> = report
            .findings
            .iter()
            .map(|finding| (finding.file.clone(), finding.at, finding.code()))
            .collect();
        assert!(order.is_sorted(), "{name}");
    }
}

#[test]
fn healthy_volume_has_no_errors_or_warnings() {
    let report = report_of("healthy");
    assert_eq!(report["totals"]["errors"], 0);
    assert_eq!(report["totals"]["warnings"], 0);
    assert_eq!([&report["totals"]["explicit"], &report["totals"]["hash"]], [&json!(19), &json!(5)]);
    let load: Vec<_> = report["brokers"]
        .as_array()
        .unwrap()
        .iter()
        .map(|broker| broker["groups"].clone())
        .collect();
    assert_eq!(load, [5, 6, 5, 5, 3]);
}

#[test]
fn report_ignores_path_prefix_and_file_order() {
    for name in SNAPSHOTS {
        let files = files_of(name);
        let whole = json_of(&analyze(&Volume::read(files.clone())));
        for prefix in ["", "__cluster/", "./", "backup of 2026/data/__cluster/"] {
            let renamed = files.iter().rev().map(|file| {
                let (_, inside) = file.path.split_once("__cluster").unwrap();
                File { path: format!("{prefix}{}", inside.trim_start_matches('/')), ..file.clone() }
            });
            let report = json_of(&analyze(&Volume::read(renamed.collect())));
            assert_eq!(report, whole, "{name} {prefix}");
        }
    }
}

fn json_file(name: &str) -> Value {
    serde_json::from_str(&read(&tests().join("snapshots").join(name))).unwrap()
}

/// The row of `messy.findings.md` that a finding stands for. It is empty if there is none.
fn row_of(finding: &orrery_analysis::volume::Problem) -> &'static str {
    match finding.kind.name {
        "entry-names-dead-broker" => "A1",
        "entry-names-draining-broker" => "A2",
        "entry-names-unknown-broker" => "A3",
        "group-has-equal-entries" | "group-has-two-entries" => "A4",
        "entry-differs-from-hash" => "A5",
        "entry-without-offsets-file" => "A6",
        "entry-for-empty-group-id" => "A7",
        "assignment-leftover" => "A8",
        "groups-in-all" => "A9",
        "fence-newer-than-assignment" => "O1",
        "offsets-without-fence" => "O2",
        "fence-in-camel-case" => "O3",
        "metadata-without-offset" => "O4",
        "offsets-in-old-shape" => "O5",
        "offsets-file-refused" => "O6",
        "offsets-file-without-offsets" => "O7",
        "offsets-by-position" => "O8",
        "offset-below-zero" => "O9",
        "offset-beyond-53-bits" => "O10",
        "offset-key-unlikely" | "offset-key-unreachable" => "O11",
        "offset-key-twice" => "O12",
        "offsets-unknown-field" | "offsets-white-space" => "O13",
        "offset-of-unknown-partition" => "O14",
        "groups-differ-in-case" => "O15",
        "groups-look-alike" => "O16",
        "dot-file-group" => "O17",
        "leftover-temporary-file" => "O18",
        "nfs-tombstone" => "O19",
        "group-id-ends-in-json" => "O20",
        "group-id-at-length-limit" | "group-id-too-long" => "O21",
        "group-id-ends-in-blank" => "O22",
        "not-a-group-file" => "O23",
        "group-id-is-a-path" | "group-in-subdirectory" => "O24",
        "directory-named-like-group" => "O25",
        "transaction-in-wrong-slot" => "T1",
        "slot-refused" => "T2",
        "slot-empty" => "T3",
        "slot-never-read" => "T4",
        "transaction-group-elsewhere" | "transaction-overdue" => "T5",
        "transaction-without-timeout" => "T6",
        "transaction-stuck-prepared" => "T7",
        "marker-for-unknown-broker" | "transaction-owes-markers" => "T8",
        "producer-id-shared" => "T9",
        "producer-epoch-at-limit" => "T10",
        "producer-id-beyond-block" => "T11",
        "producer-ids-missing" | "producer-ids-refused" => "T12",
        "producer-ids-uneven" => "T13",
        "marker-empty" | "marker-for-down-broker" | "marker-refused" | "marker-superseded" => "T14",
        "fences-refused" => "T15",
        "fence-key-not-a-number" | "fences-of-unknown-broker" => "T16",
        _ => "",
    }
}
