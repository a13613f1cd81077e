//! Finds the facts of the verdict on a volume.

use orrery_input::copy::Extras;
use orrery_input::volume::{Gap, Volume};
use orrery_measure::answer::{GateStatus, counted};
use orrery_model::base::cast::u32_of;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;

use super::Totals;
use crate::detectors::kaas::brokers::unlisted;
use crate::detectors::kaas::counts::distinct_brokers;
use crate::detectors::kaas::list::FindingList;
use crate::detectors::kaas::rollback::WaitingUpgrade;
use crate::evidence::clock::Clock;
use crate::evidence::version;
use crate::problem::{Detail, Problem};
use crate::verdict::{Assessment, Headline, Line, Outage, Status, Unchecked, coverage};
use crate::{keys, registry};

pub(super) fn assess(
    volume: &Volume,
    extras: &Extras,
    view: Option<&View>,
    clock: &Clock,
    totals: &Totals,
    findings: &FindingList,
) -> Assessment {
    let gaps = volume.gaps();
    let mut unchecked = Vec::from_iter(gaps.iter().cloned().map(Unchecked::Gap));
    if view.is_some() && !gaps.contains(&Gap::AssignmentOnly) {
        unchecked.extend(missing_times(clock, totals, findings));
    }
    if gaps.is_empty() && volume.lacks_offsets_files() {
        unchecked.push(Unchecked::OffsetsFiles);
    }
    unchecked.extend(Unchecked::healthz(extras));
    let is_later = volume.version.unmodelled().is_some();
    unchecked.extend(Unchecked::later_fields(volume));

    let (missing, removed) = view.map(|view| unlisted(volume, view, extras)).unwrap_or_default();
    let states = [&*findings.states, &findings.exempt_states].concat();
    let (upgrade, outages, rollout) =
        (WaitingUpgrade::of(extras), outages(&states), extras.rollout.as_ref());
    let is_rolling_out = states.iter().any(|one| one.kind == registry::ROLLOUT_UNFINISHED);
    let (status, headline) = if gaps.iter().any(Gap::is_damage) {
        (Status::Incomplete, Headline::VolumeDamaged)
    } else if let Some(problem) = findings.headline(totals.unserved) {
        match totals.errors {
            0 => (Status::Warnings, Headline::Problem(problem)),
            _ => (Status::Errors, Headline::Problem(problem)),
        }
    } else if !outages.is_empty() {
        (Status::Degraded, Headline::Degraded)
    } else if findings.has_inactive_broker() {
        (Status::Inconclusive, Headline::InactiveBroker)
    } else if is_rolling_out {
        (Status::Inconclusive, Headline::RollingOut)
    } else if !removed.is_empty() && is_assignment_recent(clock) {
        (Status::Inconclusive, Headline::UnlistedBroker)
    } else if let GateStatus::Passed = coverage(totals.groups, &unchecked).conclude(false) {
        (Status::Healthy, if is_later { Headline::HealthyIfAlike } else { Headline::VolumeHealthy })
    } else {
        (Status::Incomplete, Headline::VolumeIncomplete)
    };

    let mut summary = outages;
    summary.extend(is_rolling_out.then_some(Line::UnfinishedRollout));
    let preconditions = findings.preconditions.iter().cloned();
    summary.extend(preconditions.map(Line::Precondition));
    match view {
        Some(view) => summary.extend(overview(view, totals, missing.len())),
        None => summary.push(Line::NoAssignment),
    }
    let doubt = version::limit(volume.version, findings.built.iter().map(|one| one.kind));
    summary.extend(doubt.map(Line::AssumedVersion).or(volume.version.tag().map(Line::Version)));
    if !removed.is_empty() {
        summary.push(Line::RemovedBrokers(removed));
    }
    summary.extend(clock.snapshot_time().map(Line::SnapshotTime));
    if clock.is_now_too_early {
        summary.push(Line::NowTooEarly);
    }
    summary.extend(volume.repairs.iter().copied().map(Line::Repaired));
    summary.extend(volume.unread_archives(false).map(Line::UnreadArchive));
    let held_pods = rollout
        .filter(|one| one.is_finished())
        .and_then(|one| counted(keys::WORSE_ROLLOUT_HELD, one.held_pods()));
    Assessment {
        upgrade,
        status,
        headline,
        errors: totals.errors,
        warnings: totals.warnings,
        notes: totals.infos,
        states,
        summary,
        unchecked,
        unseen: Vec::from_iter(held_pods),
    }
}

/// What the checks for frozen brokers and overdue transactions lack.
fn missing_times(clock: &Clock, totals: &Totals, findings: &FindingList) -> Option<Unchecked> {
    if clock.has_file_times() {
        let silence_ms = clock.silence_ms()?.unsigned_abs();
        (totals.groups > 0).then_some(Unchecked::RecentWrites { silence_ms })
    } else if clock.snapshot_ms.is_none() && findings.has_ongoing_transaction() {
        Some(Unchecked::AllTimes)
    } else {
        Some(Unchecked::FileTimes)
    }
}

/// Whether a pod that the assignment does not list may still be starting.
fn is_assignment_recent(clock: &Clock) -> bool {
    const POD_REPLACEMENT_MAX_MS: i64 = 600_000;
    let age_ms = clock.assignment_ms.and_then(|written| clock.age_ms(written));
    age_ms.is_none_or(|age| age <= POD_REPLACEMENT_MAX_MS)
}

fn overview(view: &View, totals: &Totals, missing_brokers: usize) -> [Line; 2] {
    let assignment = view.assignment();
    [
        Line::Cluster {
            alive: u32_of(brokers_with(view, Health::Alive).len()),
            brokers: u32_of(distinct_brokers(view).len() + missing_brokers),
            groups: totals.groups,
            unserved: totals.unserved,
        },
        Line::Assignment {
            version: assignment.assignment_version,
            controller: assignment.controller.clone(),
            generated_at: assignment.generated_at.clone(),
        },
    ]
}

/// The brokers that are dead, draining or missing from the list, and what to do.
fn outages(states: &[Problem]) -> Vec<Line> {
    let mut lines = Vec::new();
    for (state, health) in [
        (Outage::Dead, Some(Health::Dead)),
        (Outage::Draining, Some(Health::Draining)),
        (Outage::Missing, None),
    ] {
        let own = states.iter().filter(
            |one| matches!(one.detail, Detail::KaasBroker { health: own, .. } if own == health),
        );
        let brokers = Vec::from_iter(own.filter_map(Problem::broker).map(str::to_owned));
        lines.extend((!brokers.is_empty()).then_some(Line::Outage { state, brokers }));
    }
    let is_any_down =
        lines.iter().any(|line| !matches!(line, Line::Outage { state: Outage::Draining, .. }));
    lines.extend(is_any_down.then_some(Line::CheckPods));
    lines
}

fn brokers_with(view: &View, health: Health) -> Vec<String> {
    let mut ids = distinct_brokers(view);
    ids.retain(|id| view.health(id) == Some(health));
    ids.into_iter().map(str::to_owned).collect()
}
