//! The real members of one group, their partitions, and how they recover from faults.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;
use orrery_model::protocol::group::GroupState;

use super::history::History;
use super::progress::{Counts, Progress};
use super::{LabState, Limits};
use crate::ConnectionId;
use crate::records::PartitionKey;

/// Older faults are forgotten.
const RECOVERIES_MAX: usize = 100;

#[derive(Default)]
pub(super) struct Group {
    pub(super) id: Arc<str>,
    pub(super) members: BTreeMap<Arc<str>, Member>,
    pub(super) partitions: BTreeMap<PartitionKey, Progress>,
    /// Whether it has committed offsets. Otherwise its fetches are its progress.
    pub(super) commits: bool,
    /// Whether a fetch could have been another group's.
    pub(super) shares_client_id: bool,
    /// The topics of which it has reported a record as processed.
    pub(super) reported_topics: BTreeSet<Arc<str>>,
    /// Whether a report could have been another group's.
    pub(super) shares_reports: bool,
    /// Whether it reports records by their offsets, and so can report those that the lab did not write.
    pub(super) reports_offsets: bool,
    /// The counts of partitions that are no longer tracked.
    past: Counts,
    pub(super) recoveries: VecDeque<Recovery>,
    /// The last time at which a fault kept it from working. It may be in the future.
    pub(super) deadlines_suspended_until: Millis,
    pub(super) longest_wait_ms: Millis,
    /// The longest wait beyond its limit with an owner that heartbeats, and without one.
    pub(super) stall: Option<Wait>,
    pub(super) longest_unconsumed: Option<Wait>,
    pub(super) history: History,
}

#[derive(Default)]
pub(super) struct Member {
    pub(super) client: Arc<str>,
    pub(super) seen_at: Millis,
    /// The connection of its latest request, and when it closed that.
    pub(super) connection: Option<ConnectionId>,
    pub(super) hung_up_at: Option<Millis>,
    partitions: Vec<PartitionKey>,
}

pub(super) struct Wait {
    pub(super) partition: PartitionKey,
    pub(super) member: Arc<str>,
    pub(super) ms: Millis,
}

pub(super) struct Recovery {
    pub(super) fault: Arc<str>,
    pub(super) at: Millis,
    pub(super) took_ms: Option<Millis>,
    /// Whether it has taken longer than the limit.
    pub(super) is_overdue: bool,
    /// How many members the group must have again.
    members: usize,
    /// Each must be heard after this time.
    pub(super) heard_after: Millis,
    /// The offset in each partition from which records are fetched after the fault.
    marks: BTreeMap<PartitionKey, i64>,
}

impl Group {
    pub(super) fn owner(&self, progress: &Progress) -> Option<&Member> {
        self.members.get(progress.owner.as_ref()?)
    }

    /// When a member's process ended: it has closed its connection to the coordinator, and those
    /// that fetched its partitions. The coordinator learns that only when its session expires.
    pub(super) fn stopped_at(&self, member: &Member) -> Option<Millis> {
        let mut owned = member.partitions.iter().filter_map(|key| self.partitions.get(key));
        member.hung_up_at.filter(|_| owned.all(|progress| !progress.has_reader))
    }

    /// Replaces the partitions of a member.
    pub(super) fn assign(&mut self, id: &Arc<str>, keys: Vec<PartitionKey>, lab: &LabState<'_>) {
        let Some(member) = self.members.get_mut(id) else {
            // A simulated consumer commits without fetching.
            return keys.iter().for_each(|key| self.forget(key, lab));
        };
        let previous = std::mem::replace(&mut member.partitions, keys.clone());
        let kept: BTreeMap<_, _> = keys.iter().map(|key| (key, ())).into_map();
        for key in previous.iter().filter(|key| !kept.contains_key(key)) {
            if let Some(progress) = self.partitions.get_mut(key) {
                progress.owner.take_if(|owner| owner == id);
            }
        }
        let mut committed = None;
        for key in keys.iter().filter(|key| lab.topology.partition(key).is_some()) {
            let progress = self.partitions.entry(key.clone()).or_insert_with(|| {
                let offset = committed
                    .get_or_insert_with(|| committed_offsets(&self.id, lab))
                    .get(key)
                    .copied();
                self.commits |= offset.is_some();
                Progress::new(offset, lab.records.log(key), lab.now())
            });
            (progress.owner, progress.assigned_at, progress.is_released) =
                (Some(id.clone()), lab.now(), false);
        }
    }

    pub(super) fn forget(&mut self, key: &PartitionKey, lab: &LabState<'_>) {
        if let Some(progress) = self.partitions.remove(key) {
            self.past += self.counts_of(key, &progress, lab);
        }
    }

    pub(super) fn counts(&self, lab: &LabState<'_>) -> Counts {
        let mut total = self.past;
        for (key, progress) in &self.partitions {
            total += self.counts_of(key, progress, lab);
        }
        total
    }

    /// Nothing is known to be lost in a topic without reports. The verdict names such a topic.
    fn counts_of(&self, key: &PartitionKey, progress: &Progress, lab: &LabState<'_>) -> Counts {
        let counts = progress.counts(lab.records.log(key));
        let lost = if self.reported_topics.contains(&key.0) { counts.lost } else { 0 };
        Counts { lost, ..counts }
    }

    /// The longest that an open transaction has held back the next record of a partition.
    pub(super) fn blocked_ms(&self, lab: &LabState<'_>) -> Option<Millis> {
        let waits = self.partitions.iter().filter_map(|(key, progress)| {
            progress.blocked_since(lab.records.log(key), self.commits)
        });
        Some(lab.now().saturating_sub(waits.min()?))
    }

    /// A stable group that owns no partition of a topic, but others, no longer subscribes to it.
    fn release_topics(&mut self) {
        let owned = self.partitions.iter().filter(|(_, progress)| self.owner(progress).is_some());
        let topics: BTreeSet<_> = owned.map(|(key, _)| key.0.clone()).into_set();
        for (key, progress) in &mut self.partitions {
            progress.is_released = !topics.is_empty() && !topics.contains(&key.0);
        }
    }

    pub(super) fn lag(&self, lab: &LabState<'_>) -> u64 {
        let subscribed = self.partitions.iter().filter(|(_, progress)| !progress.is_released);
        subscribed
            .map(|(key, progress)| progress.lag(lab.records.log(key), self.commits))
            .fold(0, u64::saturating_add)
    }

    /// The longest that a partition has been waiting for progress. `None` if no record waits.
    pub(super) fn waiting_ms(&self, lab: &LabState<'_>) -> Option<Millis> {
        let waits = self.partitions.iter().filter_map(|(key, progress)| {
            progress.waiting_since(lab.records.log(key), self.commits)
        });
        Some(lab.now().saturating_sub(waits.min()?))
    }

    /// The longest that reported records have waited for their commit while no fault was in the way.
    pub(super) fn uncommitted_ms(&self, lab: &LabState<'_>) -> Option<Millis> {
        let partitions = self.partitions.iter().filter(|_| self.commits);
        let since = partitions
            .filter_map(|(key, progress)| progress.behind_since(lab.records.log(key), true))
            .min()?;
        Some(lab.now().saturating_sub(since.max(self.deadlines_suspended_until)))
    }

    pub(super) fn has_client(&self, client: &str) -> bool {
        self.members.values().any(|own| *own.client == *client)
    }

    /// Notes that a client still waits for a response that was lost. If it is a member, the
    /// group has not recovered.
    pub(super) fn wait_for(&mut self, client: &str, now: Millis) {
        self.deadlines_suspended_until = self.deadlines_suspended_until.max(now);
        if self.has_client(client) {
            let open = self.recoveries.iter_mut();
            for recovery in open.filter(|recovery| recovery.took_ms.is_none()) {
                recovery.heard_after = recovery.heard_after.max(now);
            }
        }
    }

    pub(super) fn is_stable(&self, lab: &LabState<'_>) -> bool {
        let state = lab.simulation.cluster().group_state(&self.id);
        state == Some(GroupState::Stable) && !self.members.is_empty() && self.has_coordinator(lab)
    }

    fn has_coordinator(&self, lab: &LabState<'_>) -> bool {
        let coordinator = lab.simulation.cluster().coordinator(&self.id);
        lab.topology.brokers.iter().any(|broker| broker.up && Some(&*broker.id) == coordinator)
    }

    pub(super) fn is_recovering(&self) -> bool {
        self.recoveries.iter().any(|recovery| recovery.took_ms.is_none())
    }

    pub(super) fn add_fault(&mut self, fault: &Arc<str>, members: usize, now: Millis) {
        self.deadlines_suspended_until = self.deadlines_suspended_until.max(now);
        if self.recoveries.len() == RECOVERIES_MAX {
            self.recoveries.pop_front();
        }
        let marks = self
            .partitions
            .iter()
            .map(|(key, progress)| (key.clone(), progress.delivered_end(self.commits)));
        self.recoveries.push_back(Recovery {
            fault: fault.clone(),
            at: now,
            took_ms: None,
            is_overdue: false,
            members: members.min(self.members.len()),
            heard_after: now,
            marks: marks.into_map(),
        });
    }

    /// For how long a partition has waited although its owner heartbeats and no fault is in the way.
    pub(super) fn stalled_ms(
        &self,
        key: &PartitionKey,
        progress: &Progress,
        lab: &LabState<'_>,
    ) -> Option<Millis> {
        let since = progress.waiting_since(lab.records.log(key), self.commits)?;
        self.owner(progress)?
            .seen_at
            .checked_sub(since.max(progress.assigned_at).max(self.deadlines_suspended_until))
    }

    /// Brings the waits and the recoveries up to date.
    pub(super) fn check(&mut self, lab: &LabState<'_>, limits: Limits) {
        let (now, is_stable) = (lab.now(), self.is_stable(lab));
        if is_stable {
            self.release_topics();
        }
        let has_leader = |key| lab.topology.leader(key).is_some_and(|leader| leader.up);
        if !self.has_coordinator(lab) || !self.partitions.keys().all(has_leader) {
            self.deadlines_suspended_until = self.deadlines_suspended_until.max(now);
        }
        self.check_waits(lab, limits, is_stable);
        let mut recoveries = std::mem::take(&mut self.recoveries);
        for recovery in recoveries.iter_mut().filter(|recovery| recovery.took_ms.is_none()) {
            if is_stable && self.has_recovered(recovery, lab) {
                (recovery.took_ms, recovery.marks) = (Some(now - recovery.at), BTreeMap::new());
            } else {
                recovery.is_overdue |=
                    now.saturating_sub(self.deadlines_suspended_until) >= limits.recovery_ms;
            }
        }
        self.recoveries = recoveries;
    }

    fn check_waits(&mut self, lab: &LabState<'_>, limits: Limits, is_stable: bool) {
        let is_recovering = self.is_recovering();
        for (key, progress) in &self.partitions {
            let Some(since) = progress.waiting_since(lab.records.log(key), self.commits) else {
                continue;
            };
            let ms = lab.now().saturating_sub(since);
            self.longest_wait_ms = self.longest_wait_ms.max(ms);
            let worst = if is_stable && self.stalled_ms(key, progress, lab) >= Some(limits.stall_ms)
            {
                &mut self.stall
            } else if !is_recovering
                && lab.now().saturating_sub(since.max(self.deadlines_suspended_until))
                    >= limits.recovery_ms
            {
                &mut self.longest_unconsumed
            } else {
                continue;
            };
            if worst.as_ref().is_none_or(|worst| worst.ms < ms) {
                let (partition, member) = (key.clone(), progress.owner.clone().unwrap_or_default());
                *worst = Some(Wait { partition, member, ms });
            }
        }
    }

    /// Whether every member has been heard since the fault, and every partition is consumed again.
    fn has_recovered(&self, recovery: &Recovery, lab: &LabState<'_>) -> bool {
        let is_consumed = |(key, mark): (&PartitionKey, &i64)| {
            self.partitions.get(key).is_none_or(|progress| {
                let is_idle =
                    || progress.behind_since(lab.records.log(key), self.commits).is_none();
                progress.is_released
                    || progress.fetched_at > Some(recovery.at)
                        && (progress.position(self.commits) > *mark || is_idle())
            })
        };
        self.members.len() >= recovery.members
            && self.members.values().all(|member| member.seen_at > recovery.heard_after)
            && recovery.marks.iter().all(is_consumed)
    }
}

fn committed_offsets(group: &str, lab: &LabState<'_>) -> BTreeMap<PartitionKey, i64> {
    let offsets = lab.simulation.cluster().resident_group(group).map(|group| group.offsets());
    let offsets = offsets.into_iter().flatten();
    offsets.filter_map(|own| Some(((own.topic, own.partition), own.offset?))).into_map()
}
