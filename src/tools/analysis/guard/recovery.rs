//! Decides when the guard stops waiting after the step. Whether the step then passes is decided in [`verdict`](super::verdict).
//!
//! [`Recovery::record`] notes each snapshot. [`Recovery::awaited`] changes nothing, and takes the first rule that applies:
//!
//! 0. Stop waiting if a problem that only the user can repair has outlasted its [`patience_ms`].
//! 1. [`disruption`]: wait if a rollout is unfinished, if a broker, a controller, a replica or a partition is not back,
//!    if the snapshot is incomplete, or if an expected restart has not been seen.
//! 2. [`has_lasting_problem`]: stop waiting if a problem has not improved for 75 s. The step then fails.
//! 3. Wait if the snapshot shows any other new problem, or leaves one in doubt.
//! 4. Wait if a [group](super::groups) has yet to show that it consumes as before.
//! 5. [`is_too_early`]: wait until the brokers have been back for 20 s. If no snapshot has shown a restart, also wait until
//!    50 s after the command has exited.
//! 6. Otherwise the cluster has settled.
//!
//! Rules 2 to 4 leave out what concerns only groups that have lost offsets. The user is told to stop and restore those.

use std::collections::BTreeMap;
use std::rc::Rc;

use orrery_model::base::messages::Message;

use super::copy::ClusterCopy;
use super::groups::GroupWatch;
use super::record::Record;
use super::{Awaited, Exit, Start};
use crate::detectors::changes::Regressions;
use crate::evidence::changes::progress::COMMIT_MS_MAX;
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::problem::{Detail, Problem, Standing};
use crate::registry::{self, Id};
use crate::wording::listed_groups;

/// Consumers find a returned broker within this time.
const STABLE_MS: u64 = 20_000;
/// A pod may run for 30 s after it was deleted, and kaas takes 17 s to replace its controller.
const RESTART_DELAY_MS: u64 = 50_000;

#[derive(Default)]
pub(super) struct Recovery {
    period: Option<UndisturbedPeriod>,
    /// When the guard stops waiting for each present problem that only the user can repair.
    deadlines_ms: BTreeMap<&'static str, u64>,
}

/// What the snapshots have shown since the brokers came back. A disruption, a new loss or a new restart begins another period.
struct UndisturbedPeriod {
    since_ms: u64,
    /// The number of losses and restarts before it.
    events: usize,
    groups: GroupWatch,
    /// Whether a failover has hidden a group from its first snapshot. The next snapshot then begins another period.
    has_omission: bool,
    /// For each current problem, its lowest lag and when it first had that. A problem without a lag counts as 0.
    problems: BTreeMap<Subject, (u64, u64)>,
}

/// A snapshot that was taken after the command had exited.
pub(super) struct Observation<'a> {
    pub start: &'a Start,
    pub exit: Exit,
    pub copy: &'a Rc<ClusterCopy>,
    /// How the snapshot compares with the last one before the step.
    pub regressions: &'a Regressions,
    /// The time from the exit of the command to the start of the snapshot.
    pub elapsed_ms: u64,
    pub evidence: &'a Record,
}

impl Recovery {
    pub fn record(&mut self, seen: &Observation<'_>) {
        let evidence = seen.evidence;
        let former = std::mem::take(&mut self.deadlines_ms);
        for problem in seen.regressions.open() {
            let name = problem.kind.name;
            let deadline_ms = patience_ms(problem, seen)
                .map(|ms| former.get(name).copied().unwrap_or(seen.elapsed_ms + ms));
            self.deadlines_ms.extend(deadline_ms.map(|ms| (name, ms)));
        }
        if disruption(seen).is_some() {
            self.period = None;
            return;
        }
        let events = evidence.losses.len() + evidence.restarted().len();
        self.period.take_if(|period| period.events != events || period.has_omission);
        let period = self.period.get_or_insert_with(|| UndisturbedPeriod {
            since_ms: seen.elapsed_ms,
            events,
            groups: GroupWatch::since(seen.copy.clone()),
            has_omission: evidence.history.has_omission(),
            problems: BTreeMap::new(),
        });
        period.record_problems(seen);
        period.groups.record(seen.copy, Some(seen.start), &evidence.ignore);
    }

    /// What the guard still waits for after the snapshot that was recorded last. `None` if it stops waiting.
    pub fn awaited(&self, seen: &Observation<'_>) -> Option<Awaited> {
        if self.deadlines_ms.values().any(|ms| seen.elapsed_ms >= *ms) {
            return None;
        }
        let Some(period) = &self.period else {
            return Some(disruption(seen).unwrap_or(Awaited::Copy));
        };
        if has_lasting_problem(period, seen) {
            return None;
        }
        if let Some(problem) = open_problems(seen).next() {
            // The brokers are asked for their settings only once they are back.
            let is_unasked = problem.kind == registry::SETTINGS_UNREAD
                && seen.copy.extras.broker_settings.is_none();
            return Some(if is_unasked {
                Awaited::Stability
            } else {
                Awaited::Recovery(problem.message.clone())
            });
        }
        let harmed = seen.evidence.harmed_groups();
        let mut groups =
            period.groups.not_recovered(&seen.start.before, seen.copy, &seen.evidence.ignore);
        groups.retain(|id| !harmed.contains(id.as_str()));
        if !groups.is_empty() {
            return Some(Awaited::Groups(groups));
        }
        is_too_early(period, seen).then_some(Awaited::Stability)
    }

    /// The caveats of a pass.
    pub fn limits(&self) -> Vec<Message> {
        let mut limits = Vec::new();
        if let Some(UndisturbedPeriod { groups, .. }) = &self.period {
            limits.extend((!groups.has_commits).then(|| keys::GUARD_NO_COMMITS.into()));
            limits.extend(
                listed_groups(groups.with_leftover_records())
                    .map(|ids| Message::new(keys::GUARD_REMAINDER).with("items", ids)),
            );
        }
        limits
    }
}

impl UndisturbedPeriod {
    fn record_problems(&mut self, seen: &Observation<'_>) {
        let former = std::mem::take(&mut self.problems);
        for problem in open_problems(seen).filter(|problem| problem.standing == Standing::Worse) {
            let current = match problem.detail {
                Detail::Lag { flow, .. } => (flow.after, seen.elapsed_ms),
                _ => (0, seen.elapsed_ms),
            };
            for subject in &problem.subjects() {
                let best = former.get(subject).map_or(current, |best| current.min(*best));
                self.problems.insert(subject.clone(), best);
            }
        }
    }
}

/// How long the guard waits for a problem that does not pass by itself, even while a broker is away.
fn patience_ms(problem: &Problem, seen: &Observation<'_>) -> Option<u64> {
    let copy = seen.copy;
    match problem.kind.id {
        // Kafka's own election may soon give the broker its partitions.
        Id::SETTING_CHANGED => Some(0),
        // A tool can have started before the broker was back, so the next snapshot must fail too.
        Id::SETTINGS_UNREAD if !copy.extras.unreachable.is_empty() => Some(1),
        Id::SETTINGS_UNREAD if copy.extras.broker_settings.is_some() => Some(STABLE_MS),
        // The brokers are asked only once they are back.
        Id::SETTINGS_UNREAD if disruption(seen).is_some() => None,
        Id::SETTINGS_UNREAD
        | Id::PARTITION_STOPPED
        | Id::WRITES_COLLAPSED
        | Id::BROKER_WITHOUT_HEARTBEATS
        | Id::VERSION_REUSED => Some(COMMIT_MS_MAX),
        // The controller lists a broker within seconds after its pod is Ready.
        Id::BROKER_NOT_BACK
            if matches!(problem.detail, Detail::KaasBroker { is_leaving: false, .. })
                && copy.extras.is_ready(problem.broker()?) == Some(true) =>
        {
            Some(COMMIT_MS_MAX)
        }
        _ => None,
    }
}

/// What keeps a snapshot from saying anything about the recovery of the groups.
fn disruption(seen: &Observation<'_>) -> Option<Awaited> {
    let regressions = seen.regressions;
    if let Some(rollout) = regressions.open().find(|one| one.kind == registry::ROLLOUT_UNFINISHED) {
        return Some(Awaited::Rollout(rollout.message.clone()));
    }
    if let Some(problem) = regressions.open().find(|problem| problem.kind.is_outage()) {
        return Some(Awaited::Brokers(problem.message.clone()));
    }
    if regressions.lacks_input() {
        return Some(Awaited::Copy);
    }
    // A command that has failed may never restart anything.
    (seen.exit != Exit::Failed && seen.evidence.awaits_restart(&seen.copy.extras))
        .then_some(Awaited::Restart)
}

/// The problems that keep the step from passing, except those of groups that have lost offsets.
fn open_problems<'a>(seen: &Observation<'a>) -> impl Iterator<Item = &'a Problem> {
    let harmed = seen.evidence.harmed_groups();
    let is_harmed =
        move |subject: &Subject| subject.get(Field::Group).is_some_and(|id| harmed.contains(id));
    seen.regressions.open().filter(move |problem| !problem.subjects().iter().all(&is_harmed))
}

/// While a failover hides a group, no problem counts as lasting, because the next snapshot may still show a loss.
fn has_lasting_problem(period: &UndisturbedPeriod, seen: &Observation<'_>) -> bool {
    let has_lasted =
        |(_, since_ms): &(u64, u64)| seen.elapsed_ms.saturating_sub(*since_ms) >= COMMIT_MS_MAX;
    period.problems.values().any(has_lasted) && !seen.evidence.history.has_omission()
}

fn is_too_early(period: &UndisturbedPeriod, seen: &Observation<'_>) -> bool {
    let restart_may_follow =
        seen.evidence.restarted().is_empty() && seen.elapsed_ms < RESTART_DELAY_MS;
    seen.elapsed_ms < period.since_ms + STABLE_MS || restart_may_follow
}
