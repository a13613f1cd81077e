//! The few sentences that open a report.

use orrery_input::volume::{Gap, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::api::node_id;
use serde::Serialize;

use super::Totals;
use crate::coverage::{Conclusion, Coverage};
use crate::keys;
use crate::volume::Severity;
use crate::volume::clock::Clock;
use crate::volume::counts::distinct_brokers;
use crate::volume::findings::{FindingList, Precondition, prepend_counts};

/// The overall result for a volume.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// The result as a keyword.
    pub status: Status,
    /// The result in one line: the worst problem, if there is an error or warning.
    #[serde(serialize_with = "Message::as_text")]
    pub headline: Message,
    /// The state of brokers, groups and the assignment.
    #[serde(serialize_with = "Message::as_texts")]
    pub summary: Vec<Message>,
    /// What this copy of the volume does not allow to be judged.
    #[serde(serialize_with = "Message::as_texts")]
    pub unchecked: Vec<Message>,
    /// The worst severity that the checks in `unchecked` can report. `None` if all checks ran.
    pub unchecked_severity: Option<Severity>,
}

/// The result of an analysis.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// At least one finding is an error.
    Errors,
    /// The worst finding is a warning.
    Warnings,
    /// The copy is damaged, or nothing was found but some checks could not run.
    Incomplete,
    /// A broker is not alive, but there is no error or warning.
    Degraded,
    /// There is no error or warning, but a broker may be frozen or restarting.
    Inconclusive,
    /// All checks ran and found no error or warning.
    Healthy,
}

impl Verdict {
    /// Whether a copy is whole but has lost its modification times, as with `kubectl cp`. Its
    /// verdict is never healthy, but a gate on findings passes despite `unchecked_severity`.
    #[must_use]
    pub fn lacks_only_file_times(volume: &Volume) -> bool {
        volume.gaps().is_empty()
            && !volume.lacks_offsets_files()
            && !Clock::of(volume, None).has_file_times()
    }

    pub(super) fn new(
        volume: &Volume,
        view: Option<&View>,
        clock: &Clock,
        totals: &Totals,
        findings: &FindingList,
    ) -> Self {
        let gaps = volume.gaps();
        let mut unchecked: Vec<_> = gaps
            .iter()
            .map(|gap| (Severity::Error, gap.message()))
            .collect();
        if view.is_some() && !gaps.contains(&Gap::AssignmentOnly) {
            unchecked.extend(missing_times(clock, findings));
            unchecked.extend(missing_writes(clock, totals));
        }
        if gaps.is_empty() && volume.lacks_offsets_files() {
            unchecked.push((Severity::Error, Message::new(keys::VERDICT_NO_OFFSETS)));
        }
        let (missing, removed) = view.map(|view| unlisted(volume, view)).unwrap_or_default();
        let outages = view.map(|view| outages(view, &missing)).unwrap_or_default();
        let (status, key) = if gaps.iter().any(Gap::is_damage) {
            (Status::Incomplete, keys::VERDICT_DAMAGED)
        } else if totals.errors > 0 {
            (Status::Errors, keys::VERDICT_PROBLEMS)
        } else if totals.warnings > 0 {
            (Status::Warnings, keys::VERDICT_PROBLEMS)
        } else if !outages.is_empty() {
            (Status::Degraded, keys::VERDICT_DEGRADED)
        } else if findings.has_inactive_broker() {
            (Status::Inconclusive, keys::VERDICT_INACTIVE_BROKER)
        } else if !removed.is_empty() && is_assignment_recent(clock) {
            (Status::Inconclusive, keys::VERDICT_UNLISTED_BROKER)
        } else if let Conclusion::Passed(_) = coverage(totals.groups, &unchecked).conclude(false) {
            (Status::Healthy, keys::VERDICT_HEALTHY)
        } else {
            (Status::Incomplete, keys::VERDICT_INCOMPLETE)
        };
        let mut summary = outages;
        summary.extend(findings.preconditions.iter().map(Precondition::message));
        match view {
            Some(view) => summary.extend(overview(view, totals, missing.len())),
            None => summary.push(Message::new(keys::VERDICT_NO_ASSIGNMENT)),
        }
        if !removed.is_empty() {
            summary.push(Message::new(keys::VERDICT_REMOVED).with("items", removed.join(", ")));
        }
        let time = |time| Message::new(keys::VERDICT_TIME).with("time", time);
        summary.extend(clock.snapshot_time().map(time));
        summary.extend(
            clock
                .is_now_too_early
                .then(|| Message::new(keys::VERDICT_NOW_TOO_EARLY)),
        );
        summary.extend(volume.repairs.iter().map(|repair| repair.message()));
        let mut headline = Message::new(key)
            .with("errors", totals.errors)
            .with("warnings", totals.warnings);
        if matches!(status, Status::Errors | Status::Warnings) {
            headline = findings
                .headline(totals.unserved)
                .map_or(headline, |worst| worst.message());
            prepend_counts(&mut summary, totals.errors, totals.warnings);
        }
        Self {
            status,
            headline,
            summary,
            unchecked_severity: unchecked.iter().map(|(severity, _)| *severity).min(),
            unchecked: unchecked.into_iter().map(|(_, message)| message).collect(),
        }
    }
}

/// The account of an analysis, in which every check that could not run is missing.
pub(crate) fn coverage(groups: u32, unchecked: &[(Severity, Message)]) -> Coverage {
    let missing = unchecked.iter().map(|(_, message)| message.clone());
    Coverage {
        read: vec![Message::new(keys::COVERAGE_GROUPS).with("count", groups)],
        missing: missing.collect(),
        assumed: Vec::new(),
    }
}

fn missing_times(clock: &Clock, findings: &FindingList) -> Option<(Severity, Message)> {
    let (severity, key) = if clock.snapshot_ms.is_none() && findings.has_ongoing_transaction() {
        (Severity::Error, keys::VERDICT_NO_TIMES)
    } else {
        (Severity::Warning, keys::VERDICT_NO_FILE_TIMES)
    };
    (!clock.has_file_times()).then(|| (severity, Message::new(key)))
}

/// A frozen broker is detected only by comparison with brokers that still store commits.
fn missing_writes(clock: &Clock, totals: &Totals) -> Option<(Severity, Message)> {
    let silence_ms = clock.silence_ms().filter(|_| totals.groups > 0)?;
    let message = Message::new(keys::VERDICT_NO_WRITES)
        .with("age", duration::seconds_passed(silence_ms.unsigned_abs()));
    Some((Severity::Warning, message))
}

/// Whether a pod that the assignment does not list may still be starting.
fn is_assignment_recent(clock: &Clock) -> bool {
    const POD_REPLACEMENT_MAX_MS: i64 = 600_000;
    let age_ms = clock
        .assignment_ms
        .and_then(|written| clock.age_ms(written));
    age_ms.is_none_or(|age| age <= POD_REPLACEMENT_MAX_MS)
}

fn overview(view: &View, totals: &Totals, missing_brokers: usize) -> [Message; 2] {
    let (assignment, brokers) = (view.assignment(), distinct_brokers(view));
    let alive = brokers
        .iter()
        .filter(|id| view.health(id) == Some(Health::Alive));
    [
        Message::new(keys::VERDICT_COUNTS)
            .with("alive", u32_of(alive.count()))
            .with("brokers", u32_of(brokers.len() + missing_brokers))
            .with("groups", totals.groups)
            .with("unserved", totals.unserved),
        Message::new(keys::VERDICT_ASSIGNMENT)
            .with("version", assignment.assignment_version.to_string())
            .with("broker", assignment.controller.as_str())
            .with("time", without_fraction(&assignment.generated_at)),
    ]
}

/// An RFC 3339 time in whole seconds.
fn without_fraction(time: &str) -> String {
    let (seconds, rest) = time.split_once('.').unwrap_or((time, ""));
    [
        seconds,
        rest.trim_start_matches(|c: char| c.is_ascii_digit()),
    ]
    .concat()
}

/// Names the brokers that are dead, draining or missing from the list, and what to do.
fn outages(view: &View, missing: &[&str]) -> Vec<Message> {
    let listed = distinct_brokers(view);
    let with = |health| {
        let ids = listed.iter().copied();
        ids.filter(|id| view.health(id) == Some(health))
            .collect::<Vec<_>>()
    };
    let dead = with(Health::Dead);
    let is_any_down = !dead.is_empty() || !missing.is_empty();
    let states = [
        ("dead", dead),
        ("draining", with(Health::Draining)),
        ("gone", missing.to_vec()),
    ];
    let states = states.into_iter().filter(|(_, ids)| !ids.is_empty());
    states
        .map(|(state, ids)| {
            Message::new(keys::VERDICT_OUTAGE)
                .with("state", state)
                .with("items", ids.join(", "))
        })
        .chain(is_any_down.then(|| Message::new(keys::VERDICT_OUTAGE_ADVICE)))
        .collect()
}

/// The brokers that have run but are not listed: those that are missing, and those that a
/// scale-down may have removed, as they have the highest ordinals.
fn unlisted<'a>(volume: &'a Volume, view: &View) -> (Vec<&'a str>, Vec<&'a str>) {
    let ordinal = |id: &str| node_id(id).parse::<u32>().ok();
    let highest = view
        .brokers()
        .ids()
        .iter()
        .filter_map(|id| ordinal(id))
        .max();
    // Every broker writes its producer id block at startup.
    let started = volume.producer_ids.iter().map(|file| file.broker.as_str());
    started
        .filter(|id| view.health(id).is_none() && ordinal(id).is_some())
        .partition(|id| ordinal(id) < highest)
}
