//! Drills can be solved from their evidence, and only by a fix that addresses the cause.

use std::collections::BTreeSet;

use orrery_content::{Drill, LabDrill};
use orrery_diagnose::incident::Cause;
use orrery_measure::ownership::{Ownership, Workload};
use orrery_model::base::messages::Locale;
use orrery_scenario::{self as scenario, Playback};
use orrery_session::Session;
use serde_json::{Value, json};

/// One round through all kinds of incident.
const ROUND: u32 = 13;

#[test]
fn only_fixes_for_the_cause_work() {
    let mut failures = Vec::new();
    for seed in (0..=ROUND).chain([u32::MAX]) {
        let drill = Drill::new(seed).unwrap();
        let expected: &[&str] = match drill.cause() {
            Cause::PollTimeout => &["raise-poll-interval", "smaller-batches"],
            Cause::SessionTimeout => &["raise-session-timeout"],
            Cause::MemberChurn => &["keep-running"],
            Cause::CoordinatorUnavailable => &["restart-brokers"],
            Cause::CoordinatorLoading => &["compact-offsets"],
            Cause::OffsetsExpired => &["raise-retention"],
            Cause::DuplicateInstanceId => &["unique-instance-ids", "delay-restart"],
            Cause::ProtocolMismatch => &["common-assignor"],
            Cause::InvalidSessionTimeout => &["valid-session-timeout"],
            Cause::GroupFull => &["raise-group-size"],
            _ => &["restart-consumer"],
        };
        let fixes = drill.fixes().into_iter().map(|(fix, _)| fix);
        let working: Vec<_> = fixes.filter(|fix| drill.try_fix(*fix).unwrap().resolved).collect();
        if working.is_empty() || working.iter().any(|fix| !expected.contains(&fix.id())) {
            failures.push((seed, drill.cause(), working));
        }
    }
    assert_eq!(failures, []);
}

#[test]
fn the_evidence_has_a_clue_and_the_choices_do_not() {
    let (mut causes, mut positions, mut failures) = (BTreeSet::new(), BTreeSet::new(), Vec::new());
    for seed in 1..=2 * ROUND {
        let drill = Drill::new(seed).unwrap();
        let clue = match drill.cause() {
            Cause::PollTimeout => "due to consumer poll timeout has expired",
            Cause::SessionTimeout => "has failed, removing it from the group",
            Cause::MemberChurn => "is being closed",
            Cause::CoordinatorUnavailable => "is unavailable",
            Cause::CoordinatorLoading => "COORDINATOR_LOAD_IN_PROGRESS",
            Cause::OffsetsExpired => "tombstone records",
            Cause::DuplicateInstanceId => "_INSTANCE_ID",
            Cause::ProtocolMismatch => "INCONSISTENT_GROUP_PROTOCOL",
            Cause::InvalidSessionTimeout => "INVALID_SESSION_TIMEOUT",
            Cause::GroupFull => "GROUP_MAX_SIZE_REACHED",
            _ => "ILLEGAL_GENERATION",
        };
        let evidence = json!(drill.observations(Locale::English)).to_string();
        if !evidence.contains(clue) || evidence.contains("drill-") {
            failures.push((seed, clue));
        }
        causes.insert(drill.cause());
        positions.insert(drill.causes().iter().position(|cause| *cause == drill.cause()).unwrap());
    }
    assert_eq!(failures, []);
    assert_eq!((causes.len(), positions.len()), (11, 5));
}

#[test]
fn a_lab_drill_is_solved_by_resetting_every_offset() {
    let drill = LabDrill::new(1).unwrap();
    let file: Value = serde_json::from_str(&drill.scenario).unwrap();
    let partitions = file["topics"][&drill.topic].as_u64().unwrap();
    let reset = |count| {
        let offsets: Value = (0..count)
            .map(|index| json!({"partitionIndex": index, "committedOffset": 0}))
            .collect();
        let body = json!({"groupId": drill.group, "topics": [{"name": drill.topic, "partitions": offsets}]});
        json!({"request": "OffsetCommit", "broker": "kafka-1", "body": body})
    };
    assert!(!is_solved_by(&drill, reset(partitions - 1)));
    assert!(is_solved_by(&drill, reset(partitions)));
}

#[test]
fn a_lab_drill_is_solved_by_restarting_the_right_broker() {
    let drill = LabDrill::new(2).unwrap();
    let restart = |broker| json!({"cluster": "restart", "broker": broker});
    assert!(!is_solved_by(&drill, restart("kafka-2")));
    assert!(is_solved_by(&drill, restart("kafka-1")));
}

fn is_solved_by(drill: &LabDrill, step: Value) -> bool {
    let mut file: Value = serde_json::from_str(&drill.scenario).unwrap();
    file["steps"].as_array_mut().unwrap().push(step);
    let scenario = scenario::parse(&file.to_string()).unwrap();
    let end = scenario.steps.last().unwrap().at + 20_000;
    let playback = Playback::new(scenario, end).unwrap();
    drill.is_solved(&playback.state_at(playback.len()))
}

#[test]
fn a_drill_whose_alert_is_about_records_repeats_or_skips_some() {
    let drills = (0..=2 * ROUND).map(|seed| (seed, Drill::new(seed).unwrap()));
    let about_records =
        Vec::from_iter(drills.filter(|(_, drill)| {
            drill.briefing().text().contains("processed twice or not at all")
        }));
    assert!(about_records.len() >= 6);
    for (seed, drill) in about_records {
        let file = scenario::parse(&drill.scenario().to_string()).unwrap();
        let session = Session::open(&file, None).unwrap().finish().unwrap();
        let lag =
            Ownership::of(session.primary().playback(), drill.group()).lag(Workload::default());
        assert!(lag.repeated + lag.skipped > 0, "drill {seed}");
    }
}

#[test]
fn a_drill_whose_commits_stop_has_a_growing_lag() {
    for seed in [3, 5, 12] {
        let drill = Drill::new(seed).unwrap();
        assert!(drill.briefing().text().contains("stopped advancing"));
        let file = scenario::parse(&drill.scenario().to_string()).unwrap();
        let session = Session::open(&file, None).unwrap().finish().unwrap();
        let history = Ownership::of(session.primary().playback(), drill.group());
        let lag = history.lag(Workload::default());
        // A partition receives 50 records between two commits.
        let healthy = 50 * u64::try_from(history.rows.len()).unwrap();
        assert!(lag.peak() > 3 * healthy, "drill {seed}: {}", lag.peak());
        let has_recovered = lag.samples.last().unwrap().1.lag <= healthy;
        assert_eq!(has_recovered, drill.cause() == Cause::CoordinatorLoading, "drill {seed}");
    }
}

#[test]
fn a_fix_says_that_it_recovers_no_skipped_record() {
    let unrecovered = |cause| {
        let mut drills = (1..=ROUND).map(|seed| Drill::new(seed).unwrap());
        drills.find(|drill| drill.cause() == cause).unwrap().unrecovered()
    };
    assert!(
        unrecovered(Cause::OffsetsExpired).unwrap().text().contains("recovers none of the 51,")
    );
    assert_eq!(unrecovered(Cause::PollTimeout), None);
}
