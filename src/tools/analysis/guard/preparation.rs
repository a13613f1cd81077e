//! Decides whether the step may start, and says what it risks.
//!
//! [`Preparation::record`] notes each snapshot. [`Preparation::awaited`] changes nothing, and takes the first rule that applies:
//!
//! 1. Wait for a second snapshot.
//! 2. [`is_blocked`]: wait if the snapshot is incomplete, or shows a problem that a restart would make worse. If that
//!    lasts longer than its [`patience`], the guard gives up without running the step.
//! 3. Wait until the pace of each [group](super::groups) is known, for at most 300 s.
//!    If the timeout comes first, start the step provided that the groups were watched for 75 s.
//! 4. Wait until the snapshots span 5 s, or 75 s while the partitions of a leader seem to stand still, unless the timeout has come.
//! 5. Otherwise the step may start.

use std::collections::BTreeMap;
use std::rc::Rc;

use orrery_input::copy::Extras;
use orrery_measure::answer::then;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;

use super::copy::ClusterCopy;
use super::exposure::Exposure;
use super::groups::GroupWatch;
use super::{Awaited, COMMIT_MS, Start};
use crate::detectors::changes::Regressions;
use crate::detectors::kaas::rollback::WaitingUpgrade;
use crate::evidence::changes::progress::COMMIT_MS_MAX;
use crate::evidence::clock::Clock;
use crate::evidence::unseen::hidden_groups;
use crate::ignore::{Ignore, Subject};
use crate::problem::Detail;
use crate::{keys, registry};

/// A producer that fills one batch after another comes back to a partition within this time.
const STOP_MS: u64 = 30_000;
/// Four commits of any usual group fit into this time.
const LEARNING_MS_MAX: u64 = 4 * COMMIT_MS_MAX;

#[derive(Default)]
pub(super) struct Preparation {
    /// The number of recorded snapshots.
    copies: usize,
    /// The groups since the snapshot from which their pace is measured.
    groups: Option<GroupWatch>,
    /// When the guard stops waiting for each problem that blocks the step.
    deadlines_ms: BTreeMap<Subject, u64>,
    warned: Option<Message>,
    /// Whether the partitions of a leader stand still, but too briefly to prove a stop.
    pub suspects_stop: bool,
}

impl Preparation {
    /// The snapshot with which this one is compared.
    pub fn earlier(&self, copy: &Rc<ClusterCopy>) -> Rc<ClusterCopy> {
        self.groups.as_ref().map_or(copy, |groups| &groups.first).clone()
    }

    /// `blocking` has only the problems that a restart would make worse.
    pub fn record(&mut self, copy: &Rc<ClusterCopy>, blocking: &Regressions, ignore: &Ignore) {
        self.copies += 1;
        let Some(groups) = &mut self.groups else {
            self.groups = Some(GroupWatch::since(copy.clone()));
            return;
        };
        // A failover can hide groups from the first snapshot, which then shows no pace for them.
        let was_hidden = self.copies == 2 && copy.has_groups_beyond(&groups.first);
        if !is_blocked(blocking) && !was_hidden {
            groups.record(copy, None, ignore);
        } else if (was_hidden || distorts_paces(blocking))
            && copy.is_whole()
            && !copy.shows_less_than(&groups.first)
        {
            *groups = GroupWatch::since(copy.clone());
        }
        let former = std::mem::take(&mut self.deadlines_ms);
        for (subject, patience_ms) in patience(copy, blocking) {
            let deadline_ms = former.get(&subject).copied().unwrap_or(copy.ended_ms + patience_ms);
            self.deadlines_ms.insert(subject, deadline_ms);
        }
    }

    /// What the guard still waits for after the snapshot that was recorded last. `None` if the step may start.
    pub fn awaited(
        &self,
        copy: &ClusterCopy,
        blocking: Regressions,
        has_timed_out: bool,
        ignore: &Ignore,
    ) -> Option<Awaited> {
        let Some(groups) = self.groups.as_ref().filter(|_| self.copies > 1) else {
            return Some(Awaited::SecondCopy);
        };
        if is_blocked(&blocking) {
            return Some(Awaited::Readiness(blocking.into()));
        }
        let watched_ms = copy.ended_ms.saturating_sub(groups.first.ended_ms);
        let unknown = groups.with_unknown_pace(copy, ignore);
        if !unknown.is_empty() {
            let enough_ms = if has_timed_out { COMMIT_MS_MAX } else { LEARNING_MS_MAX };
            return (watched_ms < enough_ms).then_some(Awaited::Paces(unknown));
        }
        let enough_ms = if self.suspects_stop { COMMIT_MS_MAX } else { COMMIT_MS };
        (watched_ms < enough_ms && !has_timed_out).then_some(Awaited::SecondCopy)
    }

    /// The risk of the step: early, so that the user can still cancel it, and again at its start if it has changed.
    pub fn take_warning(
        &mut self,
        start: &Start,
        upgrade: Option<Message>,
        awaited: Option<&Awaited>,
    ) -> Option<Message> {
        if awaited.is_some() && self.warned.is_some() {
            return None;
        }
        let risk = upgrade.into_iter().chain(risk(start)).reduce(then)?;
        (self.warned.replace(risk.clone()).as_ref() != Some(&risk)).then_some(risk)
    }

    /// Whether only the user can make the cluster ready.
    pub fn is_stuck(&self, now_ms: u64) -> bool {
        self.deadlines_ms.values().any(|deadline_ms| now_ms >= *deadline_ms)
    }
}

/// How long the guard waits for what blocks the step.
///
/// | Problem | It waits |
/// |---|---|
/// | A voter with a new disk, a shorter retention, or a group with members that has committed nothing for 75 s | Not at all |
/// | Partitions that stand still | 30 s |
/// | A damaged file | For one commit, which can rewrite it |
/// | A kaas broker that is not back, or has no heartbeats | Until that has lasted 75 s. A pod starts within seconds |
/// | Any other outage, such as a replica that catches up | Until the timeout |
/// | Anything else | 75 s without an outage, which is longer than a rebalance takes |
fn patience(copy: &ClusterCopy, blocking: &Regressions) -> Vec<(Subject, u64)> {
    let others = is_blocked(blocking) && !has_outage(blocking);
    let mut all = Vec::from_iter(others.then(|| (Subject::default(), COMMIT_MS_MAX)));
    for problem in &blocking.problems {
        let patience_ms = match (&problem.detail, problem.broker()) {
            _ if problem.has_file() && problem.needs_repair() => {
                copy.volume().map_or(0, |_| COMMIT_MS)
            }
            (Detail::Halted | Detail::CutReplicas, _) => 0,
            (_, Some(id)) if problem.kind == registry::BROKER_WITHOUT_HEARTBEATS => {
                let age_ms = copy.extras.healthz.get(id).and_then(|health| health.heartbeat_age_ms);
                COMMIT_MS_MAX.saturating_sub(age_ms.unwrap_or(0))
            }
            _ if problem.kind == registry::PARTITION_STOPPED => STOP_MS,
            (Detail::KaasBroker { health, is_leaving: false }, Some(id)) => {
                // A broker that a scaling adds is not listed either, but has not been missing since the last assignment.
                let has_left = match health {
                    Some(health) => *health == Health::Dead,
                    None => WaitingUpgrade::of(&copy.extras)
                        .is_some_and(|upgrade| upgrade.waits_for(id)),
                };
                let down_ms = age_of_assignment_ms(copy).filter(|_| has_left);
                COMMIT_MS_MAX.saturating_sub(down_ms.unwrap_or(0))
            }
            _ => continue,
        };
        all.extend(problem.subjects().iter().map(|subject| (subject.clone(), patience_ms)));
    }
    all
}

fn age_of_assignment_ms(copy: &ClusterCopy) -> Option<u64> {
    let clock = Clock::of(copy.volume()?, copy.extras.time);
    clock.age_ms(clock.assignment_ms?)?.try_into().ok()
}

fn is_blocked(blocking: &Regressions) -> bool {
    blocking.lacks_input() || !blocking.problems.is_empty()
}

fn has_outage(blocking: &Regressions) -> bool {
    blocking.problems.iter().any(|problem| problem.kind.is_outage())
}

/// Whether the groups have not consumed normally, or cannot be compared, so that their paces must be measured anew.
fn distorts_paces(blocking: &Regressions) -> bool {
    let has_only_findings = blocking
        .problems
        .iter()
        .all(|problem| problem.has_file() || problem.kind == registry::PARTITION_STOPPED);
    has_outage(blocking) || blocking.lacks_input() || !has_only_findings
}

/// What the step can harm, and what the snapshots will not show.
fn risk(start: &Start) -> Option<Message> {
    let extras = &start.before.extras;
    let risks = match start.before.tables() {
        Some(tables) => {
            let unseen = [single_broker(extras), hidden_groups(tables, extras)];
            [Exposure::of(&start.before).warnings(), unseen].concat()
        }
        None => {
            let unwatched = extras.rollout.is_none().then(|| keys::GUARD_NO_STATEFUL_SET.into());
            vec![unwatched]
        }
    };
    risks.into_iter().flatten().reduce(then)
}

/// Warns if the snapshots of Kafka depend on one broker.
fn single_broker(extras: &Extras) -> Option<Message> {
    extras
        .depends_on_one_broker()
        .then(|| Message::new(keys::GUARD_ONE_BROKER).with("exec", u32::from(extras.uses_exec())))
}
