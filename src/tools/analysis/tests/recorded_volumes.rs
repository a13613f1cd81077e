//! Reports on volumes of running kaas brokers, compared with what those brokers answered.

use std::collections::BTreeMap;
use std::num::NonZeroU32;

use orrery_analysis::volume::report::{LazyReport, Options, Report, Status, analyze, analyze_with};
use orrery_analysis::volume::{File, Problem, Severity, Volume};
use orrery_model::base::messages::Locale;
use orrery_model::base::time::WallTime;
use orrery_testing::{golden, read, tests};
use serde_json::Value;

const HEALTHY: &str = "broker-killed/snapshots/1-before.tar.gz";
const FROZEN: &str = "broker-frozen/volume.tar.gz";
const OPEN_TRANSACTION: &str = "transactions/snapshots/1-open.tar.gz";
const EIGHT_SLOTS: &str = "cluster-volume-8-slots/snapshots/0-healthy.tar.gz";
const LOST_MARKER: &str = "marker-for-dead-broker/volume.tar.gz";
const HOUR_MS: i64 = 3_600_000;

#[test]
fn each_snapshot_has_its_listed_findings() {
    let mut text = String::new();
    for name in snapshots().keys() {
        let report = report(name);
        text += &format!("{name}: {:?}\n", report.verdict.status);
        for line in &report.verdict.unchecked {
            text += &format!("  {}\n", line.text());
        }
        for finding in &report.findings {
            let (severity, message) = (finding.kind.severity, finding.message.text());
            text += &format!("  {severity:?} {}: {message}\n", finding.code());
        }
    }
    golden("cases/kaas-runs/findings.txt", &text);
}

#[test]
fn only_snapshots_with_a_fault_have_errors_or_warnings() {
    let snapshots = snapshots();
    assert_eq!(snapshots.len(), 30);
    let found = snapshots.keys().map(|name| (name.as_str(), problems(&report(name))));
    let found: Vec<_> = found.filter(|(_, codes)| !codes.is_empty()).collect();
    // The same run shows that offsets are lost when the two coordinators differ.
    let offsets_lost = vec!["transaction-group-elsewhere"];
    let expected = [
        (FROZEN, vec!["broker-stopped-committing"]),
        (LOST_MARKER, vec!["marker-for-down-broker"]),
        (OPEN_TRANSACTION, offsets_lost.clone()),
        ("transactions/snapshots/2-timeout-just-passed.tar.gz", offsets_lost),
    ];
    assert_eq!(found, expected);
}

#[test]
fn coordinators_are_those_that_the_brokers_named() {
    for (name, truth) in snapshots() {
        let view = orrery_analysis::volume::report::view_of(&Volume::read(files(&name))).unwrap();
        for (group, answers) in truth["groups"].as_object().unwrap() {
            assert_eq!(view.coordinator(group), answers["find"][0].as_str(), "{name}: {group}");
        }
    }
}

#[test]
fn a_frozen_broker_is_found_despite_clock_skew() {
    for skew_ms in [0, -40_000, 40_000] {
        let volume = retimed(FROZEN, |_, time| Some(time + skew_ms));
        let report = LazyReport::of(&volume, Options::default());
        let found = report.group_findings(&volume, "search");
        assert_eq!(found.len(), 1);
        assert_eq!(found[0].groups, ["billing", "search"]);
        let command = found[0].steps().iter().find_map(|step| step.command.clone()).unwrap();
        assert_eq!(
            command.text(&Default::default()),
            "kubectl describe pod \"${RELEASE:?}-kaas-1\""
        );
        assert_eq!(report.group_findings(&volume, "nightly-report"), []);
    }
}

#[test]
fn groups_that_stopped_separately_or_long_ago_are_only_noted() {
    for (groups, earlier_ms) in [(&["search"][..], HOUR_MS), (&["search", "billing"], 25 * HOUR_MS)]
    {
        let report = shifted(FROZEN, groups, -earlier_ms);
        assert_eq!(report.verdict.status, Status::Inconclusive);
        assert_eq!(argument(&report, "broker-without-recent-commits", "broker"), "kaas-1");
    }
}

#[test]
fn a_copy_without_the_original_times_is_not_called_healthy() {
    let copied_at = |time| Some(WallTime::parse(time).unwrap().unix_ms());
    for time in [None, copied_at("2026-12-25T00:29:27Z"), copied_at("2027-03-01T00:00:00Z")] {
        let report = analyze(&retimed(FROZEN, |_, _| time));
        assert_eq!(report.verdict.status, Status::Incomplete);
        assert_eq!(report.verdict.unchecked[0].key.id, "verdict-no-file-times");
        assert_eq!(report.verdict.unchecked_severity, Some(Severity::Warning));
        assert_eq!(report.snapshot_time, None);
        let report = analyze(&retimed(OPEN_TRANSACTION, |_, _| time));
        assert_eq!(argument(&report, "transaction-ongoing", "age"), "unknown");
        assert_eq!(report.verdict.unchecked_severity, Some(Severity::Error));
    }
}

#[test]
fn transactions_are_aged_by_the_last_write_or_the_given_time() {
    let volume = Volume::read(files(OPEN_TRANSACTION));
    for (now, code, age) in [
        (None, "transaction-ongoing", "3"),
        (Some("2026-12-25T00:23:15Z"), "transaction-ongoing", "20"),
        (Some("2026-12-25T00:23:25Z"), "transaction-overdue", "30"),
        (Some("2026-12-24T00:00:00Z"), "transaction-ongoing", "3"),
    ] {
        let now = now.and_then(WallTime::parse);
        let report = analyze_with(&volume, Options { now, ..Options::default() });
        assert_eq!(argument(&report, code, "age"), age);
    }
}

#[test]
fn a_given_slot_count_overrides_the_inferred_one() {
    let with = |slots| {
        let options = Options { transaction_slots: NonZeroU32::new(slots), now: None };
        problems(&analyze_with(&Volume::read(files(EIGHT_SLOTS)), options))
    };
    assert_eq!(with(8), [""; 0]);
    assert_eq!(with(50), ["transaction-in-wrong-slot"; 2]);
}

#[test]
fn slot_counts_are_inferred_despite_a_misplaced_entry() {
    for slots in [8, 25, 50, 64, 200] {
        let mut by_slot: BTreeMap<u32, Value> = BTreeMap::new();
        for number in 0..40 {
            let id = format!("producer-{number}");
            let slot = (orrery_model::base::hash::fnv1a_32(id.as_bytes()) % slots
                + u32::from(number == 0))
                % slots;
            by_slot.entry(slot).or_default()[id] = serde_json::json!({"pid": number, "epoch": 0});
        }
        let file = |(slot, entries): (u32, Value)| {
            File::new(format!("txn_state/slot-{slot}.json"), entries.to_string())
        };
        let report = analyze(&Volume::read(by_slot.into_iter().map(file).collect()));
        assert_eq!((report.transaction_slots, report.totals.transactions), (Some(slots), 40));
        assert_eq!(problems(&report), ["assignment-missing", "transaction-in-wrong-slot"]);
    }
}

#[test]
fn a_frozen_broker_is_found_if_its_groups_commit_at_different_rates() {
    assert_eq!(problems(&shifted(FROZEN, &["search"], -45_000)), ["broker-stopped-committing"]);
}

#[test]
fn two_brokers_that_freeze_together_are_both_found() {
    assert_eq!(problems(&shifted(FROZEN, &["coupons"], -90_000)), ["broker-stopped-committing"; 2]);
}

#[test]
fn late_commits_of_a_few_groups_are_no_evidence_of_a_freeze() {
    for groups in [&["nightly-report"][..], &["nightly-report", "orders"]] {
        assert_eq!(shifted(HEALTHY, groups, 6 * HOUR_MS).verdict.status, Status::Inconclusive);
    }
}

#[test]
fn a_volume_without_recent_writes_is_not_called_healthy() {
    let verdict = |now| report_at(HEALTHY, now).verdict;
    assert_eq!(verdict("2026-12-25T00:23:00Z").status, Status::Healthy);
    let stalled = verdict("2026-12-25T01:22:10.999Z");
    assert_eq!(stalled.status, Status::Incomplete);
    assert!(stalled.unchecked[0].text().contains("3,600 s"));
}

#[test]
fn the_highest_broker_counts_as_removed_only_after_some_minutes() {
    let name = "rolling-restart-pod-replaced/snapshots/1-kaas-2-down.tar.gz";
    assert_eq!(report(name).verdict.status, Status::Inconclusive);
    assert_eq!(shifted(name, &["__consumer_offsets"], HOUR_MS).verdict.status, Status::Healthy);
}

#[test]
fn only_a_given_slot_count_excuses_a_corrupt_slot_file() {
    let with = |slot: u32, slots| {
        let mut files = files(HEALTHY);
        let assignment = files.iter().find(|file| file.path.ends_with("assignment.json"));
        let path =
            assignment.unwrap().path.replace("assignment", &format!("txn_state/slot-{slot}"));
        files.push(File::new(path, "{".to_owned()));
        let options = Options { transaction_slots: NonZeroU32::new(slots), now: None };
        problems(&analyze_with(&Volume::read(files), options))
    };
    assert_eq!(with(77, 0), ["slot-refused"]);
    assert_eq!(with(9_000, 0), ["slot-never-read", "slot-refused"]);
    assert_eq!(with(77, 50), ["slot-never-read"]);
}

#[test]
fn a_marker_is_resent_only_while_its_transaction_is_prepared() {
    let state = |report| argument(&report, "marker-for-down-broker", "state");
    assert_eq!(state(report(LOST_MARKER)), "complete");
    assert_eq!(state(report("../../snapshots/mid-rollout.tar")), "prepared");
}

#[test]
fn explain_notes_the_idle_group_that_fetches_no_offsets() {
    let volume = Volume::read(files("broker-killed/volume.tar.gz"));
    let notes = |group| {
        Vec::from_iter(
            orrery_analysis::volume::notes(&volume, group).iter().map(|note| note.key.id),
        )
    };
    assert_eq!(notes("nightly-report"), ["explain-idle", "explain-offsets-not-loaded"]);
    assert_eq!(notes("coupons"), ["explain-offsets-not-loaded"]);
    assert_eq!(notes("cupons"), ["explain-unknown-group"]);
}

#[test]
fn an_excerpt_starts_at_the_entry_of_its_own_group() {
    let files = files("../../snapshots/messy.tar");
    let assignment = files.iter().find(|file| file.path.ends_with("assignment.json"));
    let text = assignment.unwrap().text.clone().unwrap();
    let report = analyze(&Volume::read(files));
    let finding = finding(&report, "entry-names-dead-broker");
    let from =
        |column: u32| String::from_iter(text.chars().skip(usize::try_from(column).unwrap() - 1));
    assert!(
        from(finding.excerpt_start().unwrap().column).starts_with(r#"{"groupId":"roaster-ctl""#)
    );
    assert!(from(finding.at.unwrap().column).starts_with(r#""kaas-3","epoch":2}"#));
}

/// The brokers' answers by archive path.
fn snapshots() -> BTreeMap<String, Value> {
    let mut all = BTreeMap::new();
    let runs = std::fs::read_dir(tests().join("cases/kaas-runs")).unwrap();
    for run in runs.map(Result::unwrap).filter(|run| run.path().is_dir()) {
        let truth: Value = serde_json::from_str(&read(&run.path().join("truth.json"))).unwrap();
        for snapshot in truth["snapshots"].as_array().unwrap() {
            let named = format!("snapshots/{}.tar.gz", snapshot["name"].as_str().unwrap());
            let mut candidates =
                [named.as_str(), "cluster-volume.tar.gz", "volume.tar.gz"].into_iter();
            let file = candidates.find(|file| run.path().join(file).exists()).unwrap();
            all.insert(format!("{}/{file}", run.file_name().to_string_lossy()), snapshot.clone());
        }
    }
    all
}

fn files(name: &str) -> Vec<File> {
    let bytes = std::fs::read(tests().join("cases/kaas-runs").join(name)).unwrap();
    let opened = orrery_input::open(&bytes, name).unwrap();
    opened.into_files(name, Locale::English).unwrap()
}

fn retimed(name: &str, change: impl Fn(&str, i64) -> Option<i64>) -> Volume {
    let mut files = files(name);
    for file in &mut files {
        file.modified_ms = file.modified_ms.and_then(|time| change(&file.path, time));
    }
    Volume::read(files)
}

/// The report after moving the last commit of some groups.
fn shifted(name: &str, groups: &[&str], by_ms: i64) -> Report {
    analyze(&retimed(name, |path, time| {
        let is_shifted = groups.iter().any(|group| path.contains(group));
        Some(time + i64::from(is_shifted) * by_ms)
    }))
}

fn report_at(name: &str, now: &str) -> Report {
    let options = Options { now: WallTime::parse(now), transaction_slots: None };
    analyze_with(&Volume::read(files(name)), options)
}

fn report(name: &str) -> Report {
    analyze(&Volume::read(files(name)))
}

fn problems(report: &Report) -> Vec<&'static str> {
    let findings = report.findings.iter();
    findings.filter(|finding| finding.kind.severity != Severity::Info).map(Problem::code).collect()
}

fn finding<'a>(report: &'a Report, code: &str) -> &'a Problem {
    report.findings.iter().find(|finding| finding.code() == code).expect(code)
}

fn argument(report: &Report, code: &str, name: &str) -> Value {
    serde_json::to_value(&finding(report, code).message).unwrap()[name].take()
}
