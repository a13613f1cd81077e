//! Decides whether the cluster has settled after the step. The first case that applies counts:
//!
//! | The copy shows | Guard |
//! |---|---|
//! | A gap, an unfinished rollout, or a broker, a replica or a partition that is not back | Waits, and forgets how the groups have consumed since the step |
//! | A new loss or restart | Forgets that too, and goes on below |
//! | A problem that has not improved for 75 s | Judges |
//! | Any other problem or doubt | Waits |
//! | A [group](super::groups) that has yet to keep up | Waits |
//! | The brokers back for under 20 s, or no sign of a restart within 50 s of the step | Waits |
//! | None of these | Judges |
//!
//! A group with a loss is not awaited: its consumers are to be stopped, and all its offsets restored.

use std::collections::BTreeMap;
use std::rc::Rc;

use orrery_model::base::messages::Message;

use super::copy::ClusterCopy;
use super::evidence::Evidence;
use super::groups::GroupWatch;
use super::{Awaited, Start};
use crate::difference::changes::progress::COMMIT_MS_MAX;
use crate::difference::meaning::listed_groups;
use crate::difference::meaning::worse::Regressions;
use crate::difference::meaning::worse::problem::{Fault, Status};
use crate::ignore::{Field, Subject};
use crate::keys;

/// Consumers find a returned broker within this time.
const STABLE_MS: u64 = 20_000;
/// A pod may run for 30 s after it was deleted, and kaas takes 17 s to replace its controller.
const NOTICE_MS: u64 = 50_000;

#[derive(Default)]
pub(super) struct Recovery {
    streak: Option<Streak>,
}

/// What the copies have shown since the brokers are back.
struct Streak {
    since_ms: u64,
    /// The number of losses and restarts before it.
    events: usize,
    groups: GroupWatch,
    /// Whether a failover has hidden a group from its first copy, so that no progress can be measured from there.
    has_omission: bool,
    /// For each current problem, its lowest lag and when it had that.
    problems: BTreeMap<Subject, (u64, u64)>,
}

impl Recovery {
    /// `None` if the cluster has settled. `worse` compares `copy`, which was started `elapsed_ms` after the step.
    pub fn check(
        &mut self,
        start: &Start,
        copy: &Rc<ClusterCopy>,
        mut worse: Regressions,
        elapsed_ms: u64,
        evidence: &Evidence,
    ) -> Option<Awaited> {
        let events = evidence.losses.len() + evidence.restarted.len();
        let streak = self
            .streak
            .take()
            .filter(|streak| streak.events == events && !streak.has_omission);
        if let Some(rollout) = worse.unfinished_rollout() {
            return Some(Awaited::Rollout(Fault::Rollout(rollout.clone()).message()));
        }
        if let Some(problem) = worse.open().find(|problem| problem.fault.is_outage()) {
            return Some(Awaited::Brokers(problem.fault.summary()));
        }
        if worse.lacks_input() {
            return Some(Awaited::Copy);
        }
        let streak = self.streak.insert(streak.unwrap_or_else(|| Streak {
            since_ms: elapsed_ms,
            events,
            groups: GroupWatch::since(copy.clone()),
            has_omission: evidence.history.has_omission(),
            problems: BTreeMap::new(),
        }));
        let harmed = evidence.harmed_groups();
        let is_harmed = |subject: &Subject| {
            subject
                .get(Field::Group)
                .is_some_and(|id| harmed.contains(id))
        };
        worse
            .problems
            .retain(|problem| !problem.subjects.iter().all(is_harmed));
        if streak.has_lasting_problem(&worse, elapsed_ms) && !evidence.history.has_omission() {
            return None;
        }
        let ignore = evidence.ignore.clone();
        streak.groups.record(copy, Some(start), &ignore);
        let mut groups = streak.groups.not_recovered(&start.before, copy, &ignore);
        groups.retain(|id| !harmed.contains(id.as_str()));
        if let Some(problem) = worse.open().next() {
            Some(Awaited::Recovery(problem.fault.summary()))
        } else if !groups.is_empty() {
            Some(Awaited::Groups(groups))
        } else if elapsed_ms < streak.since_ms + STABLE_MS
            || evidence.restarted.is_empty() && elapsed_ms < NOTICE_MS
        {
            Some(Awaited::Stability)
        } else {
            None
        }
    }

    /// What a pass leaves open.
    pub fn limits(&self) -> Vec<Message> {
        let mut limits = Vec::new();
        if let Some(Streak { groups, .. }) = &self.streak {
            limits.extend((!groups.has_commits).then(|| keys::GUARD_NO_COMMITS.into()));
            limits.extend(
                listed_groups(groups.with_leftover_records())
                    .map(|ids| Message::new(keys::GUARD_REMAINDER).with("items", ids)),
            );
        }
        limits
    }
}

impl Streak {
    fn has_lasting_problem(&mut self, worse: &Regressions, now_ms: u64) -> bool {
        let former = std::mem::take(&mut self.problems);
        for problem in worse.with(Status::Worse) {
            let current = match &problem.fault {
                Fault::Lagging(lagging) => (lagging.flow.after, now_ms),
                _ => (0, now_ms),
            };
            for subject in &problem.subjects {
                let best = former
                    .get(subject)
                    .map_or(current, |best| current.min(*best));
                self.problems.insert(subject.clone(), best);
            }
        }
        self.problems
            .values()
            .any(|(_, since_ms)| now_ms.saturating_sub(*since_ms) >= COMMIT_MS_MAX)
    }
}
