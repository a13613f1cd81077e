//! What the lab sees of real consumers, and its verdict on them. See docs/LAB.md, The verdict.

mod conditions;
mod coverage;
mod group;
mod history;
mod offsets;
mod progress;
mod report;
mod text;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::ownership::Observed;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::event::{Event, EventKind, PartitionOffset};
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::Simulation;
use serde::Deserialize;

pub use self::conditions::{Conditions, ProblemCode};
pub(crate) use self::coverage::listed;
use self::group::Group;
pub use self::report::{FaultReport, GroupReport, Problem, Report, Status};
use super::ConnectionId;
use super::codec::Frame;
use super::log::Log;
use super::records::{PartitionKey, Records};
use super::topology::Topology;

/// How often the groups are checked, and how often while one recovers.
const CHECK_MS: Millis = 500;
const RECOVERY_CHECK_MS: Millis = 100;
/// Further exits of instances are not listed.
const EXITS_MAX: usize = 100;

/// The records of one partition in a Fetch response.
pub(super) type Delivery = (PartitionKey, Range<i64>);

/// How long a group may take before that is a problem.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct Limits {
    /// For progress in a partition whose owner heartbeats.
    pub stall_ms: Millis,
    /// For recovering from a fault, and for progress in any partition.
    pub recovery_ms: Millis,
}

/// Kafka Streams commits every 30 s, and a dead member's session lasts 45 s.
impl Default for Limits {
    fn default() -> Self {
        Self { stall_ms: 45_000, recovery_ms: 120_000 }
    }
}

/// Who has reported a record as processed, and how.
#[derive(Clone, Copy)]
pub(super) struct Reporter<'r> {
    /// `None` for any that has fetched the record.
    pub(super) group: Option<&'r str>,
    /// Whether it gave the offset itself, and not an id from a value of the lab's producer.
    pub(super) gives_offsets: bool,
}

/// The member that has sent a request.
pub(super) struct Sender {
    pub(super) group: Arc<str>,
    /// Empty if it has no id yet.
    pub(super) member: Arc<str>,
    pub(super) client: Arc<str>,
    pub(super) connection: ConnectionId,
}

/// The rest of the lab.
pub(super) struct LabState<'l> {
    pub(super) simulation: &'l Simulation,
    pub(super) topology: &'l Topology,
    pub(super) records: &'l Records,
}

#[derive(Default)]
pub(super) struct Observer {
    groups: BTreeMap<Arc<str>, Group>,
    /// The groups that have been assigned each partition.
    readers: BTreeMap<PartitionKey, BTreeSet<Arc<str>>>,
    pub(super) limits: Limits,
    /// When [`Self::check`] next has work.
    pub(super) due: Option<Millis>,
    /// How instances have ended, if by themselves or badly.
    exits: Vec<(ProblemCode, Message)>,
    /// The partitions that the lab's producer has written to.
    pub(super) written: BTreeSet<PartitionKey>,
    /// The topics that clients have asked for in vain.
    pub(super) missing_topics: BTreeSet<Arc<str>>,
    /// The client of each connection that waits for a lost response, and until when it may wait.
    pub(super) hung: BTreeMap<ConnectionId, (Arc<str>, Millis)>,
    /// Whether kaas has lost offsets that were committed in a transaction.
    pub(super) has_lost_transactional_offsets: bool,
    /// Whether kaas has dropped the offsets of a transaction, because their group has moved.
    pub(super) has_moved_transaction: bool,
    pub(super) has_dropped_records: bool,
    /// Whether a fault has crashed an instance.
    pub(super) has_crashes: bool,
    /// The first fault that has tested nothing.
    pub(super) untested: Option<Message>,
}

impl LabState<'_> {
    fn now(&self) -> Millis {
        self.simulation.now()
    }
}

impl Observer {
    /// Notes that a coordinator has accepted a member's request.
    pub(super) fn record_member_request(&mut self, sender: Sender, now: Millis) {
        let group = self.groups.entry(sender.group.clone()).or_default();
        let member = group.members.entry(sender.member).or_default();
        (group.id, member.client, member.seen_at) = (sender.group, sender.client, now);
        (member.connection, member.hung_up_at) = (Some(sender.connection), None);
    }

    /// Notes that a client has closed a connection.
    pub(super) fn hang_up(&mut self, connection: ConnectionId, now: Millis) {
        for group in self.groups.values_mut() {
            for member in
                group.members.values_mut().filter(|member| member.connection == Some(connection))
            {
                member.hung_up_at = Some(now);
            }
            group.partitions.values_mut().for_each(|progress| progress.hang_up(connection));
        }
    }

    /// The members whose process has ended without leaving, each with the time.
    pub(super) fn stopped_members(&self) -> BTreeMap<&str, Millis> {
        let mut stopped = BTreeMap::new();
        for group in self.groups.values() {
            stopped.extend(
                group
                    .members
                    .iter()
                    .filter_map(|(id, member)| Some((&**id, group.stopped_at(member)?))),
            );
        }
        stopped
    }

    pub(super) fn observe(&mut self, event: &Event, lab: &LabState<'_>) {
        if let EventKind::TopicChanged { topic, partitions: 0 } = &event.what {
            self.written.retain(|key| key.0 != *topic);
            for (key, groups) in self.readers.extract_if(.., |key, _| key.0 == *topic) {
                for id in groups {
                    self.groups.entry(id).and_modify(|group| group.forget(&key, lab));
                }
            }
        }
        let Some(group) = event.group.as_ref().and_then(|id| self.groups.get_mut(id)) else {
            return;
        };
        let key = |own: &PartitionOffset| (own.topic.clone(), own.partition);
        let assignments = match &event.what {
            EventKind::StateChanged { to: GroupState::Stable, .. }
            | EventKind::MemberReplaced { .. } => classic_assignments(group, lab),
            EventKind::MemberReconciled { member, partitions, revoking, .. } => {
                vec![(member.clone(), partitions.iter().chain(revoking).map(key).collect())]
            }
            EventKind::MemberRemoved { member } | EventKind::StaticMemberLeft { member } => {
                group.members.remove(member);
                return;
            }
            EventKind::OffsetsStored { offsets, producer: None } => {
                for own in offsets {
                    if let Some(progress) = group.partitions.get_mut(&key(own)) {
                        progress.commit(own.offset, event.at);
                        group.commits = true;
                    }
                }
                return;
            }
            _ if event.deletes_group() => {
                return self.remove(&event.group.clone().unwrap_or_default());
            }
            _ => return,
        };
        for (member, keys) in assignments {
            group.assign(&member, keys.clone(), lab);
            for key in keys.into_iter().filter(|key| group.partitions.contains_key(key)) {
                self.readers.entry(key).or_default().insert(group.id.clone());
                self.due.get_or_insert(event.at + CHECK_MS);
            }
        }
    }

    fn remove(&mut self, id: &str) {
        self.groups.remove(id);
        self.readers.retain(|_, groups| {
            groups.remove(id);
            !groups.is_empty()
        });
    }

    /// Notes a Fetch request. It names no group, so it counts for the one whose owner of the
    /// partition has its client id, or else for the one that its connection has fetched for.
    pub(super) fn fetch(
        &mut self,
        frame: &Frame,
        key: &PartitionKey,
        offset: i64,
        log: &Log,
        now: Millis,
    ) {
        if !(0..=log.end).contains(&offset) {
            return;
        }
        let (connection, client) = (frame.connection, &*frame.client_id);
        let ids = self.readers.get(key).into_iter().flatten();
        let candidates = ids.filter_map(|id| {
            let group = self.groups.get(id)?;
            Some((group, group.partitions.get(key)?))
        });
        let owning = candidates.clone().filter(|(group, progress)| {
            group.owner(progress).is_some_and(|owner| *owner.client == *client)
        });
        let mut ids = Vec::from_iter(owning.map(|(group, _)| group.id.clone()));
        if ids.is_empty() {
            let known = candidates.filter(|(_, progress)| progress.is_read_by(connection));
            ids.extend(known.map(|(group, _)| group.id.clone()));
        }
        for id in &ids {
            if let Some(group) = self.groups.get_mut(id)
                && let Some(progress) = group.partitions.get_mut(key)
            {
                group.shares_client_id |= ids.len() > 1;
                match offset < log.start {
                    true => progress.is_overrun = true,
                    false => progress.request(frame, offset, group.commits, log, now),
                }
                progress.contested_at.take_if(|_| ids.len() > 1);
            }
        }
    }

    /// Notes that a Fetch response has left.
    pub(super) fn deliver(&mut self, connection: ConnectionId, (key, range): &Delivery, log: &Log) {
        self.for_readers(key, &mut |group| {
            let progress = group.partitions.get_mut(key).filter(|own| own.is_read_by(connection));
            progress.into_iter().for_each(|progress| progress.deliver(range.clone(), log));
        });
    }

    /// Notes that a record has been processed.
    pub(super) fn process(
        &mut self,
        reporter: Reporter<'_>,
        key: &PartitionKey,
        offset: i64,
        now: Millis,
    ) {
        let readers = self.readers.get(key).map_or(0, BTreeSet::len);
        let is_shared = reporter.group.is_none() && readers > 1;
        self.for_readers(key, &mut |group| {
            if reporter.group.is_none_or(|id| *id == *group.id)
                && let Some(progress) = group.partitions.get_mut(key)
                && progress.process(offset, is_shared, now)
            {
                group.reported_topics.insert(key.0.clone());
                group.shares_reports |= is_shared;
                group.reports_offsets |= reporter.gives_offsets;
            }
        });
    }

    /// Call it before a log drops its oldest batch.
    pub(super) fn before_drop(&mut self, key: &PartitionKey, log: &Log) {
        self.has_dropped_records = true;
        self.for_readers(key, &mut |group| {
            group
                .partitions
                .get_mut(key)
                .into_iter()
                .for_each(|progress| progress.settle_oldest(log));
        });
    }

    fn for_readers(&mut self, key: &PartitionKey, visit: &mut dyn FnMut(&mut Group)) {
        for id in self.readers.get(key).into_iter().flatten() {
            self.groups.get_mut(id).into_iter().for_each(&mut *visit);
        }
    }

    /// Starts to measure how long each group with members takes to recover. It must also have
    /// as many members again, up to `members`.
    pub(super) fn add_fault(&mut self, fault: &str, members: usize, now: Millis) {
        let fault = fault.into();
        for group in self.groups.values_mut() {
            if !group.members.is_empty() && !group.partitions.is_empty() {
                group.add_fault(&fault, members, now);
                self.due = Some(now + RECOVERY_CHECK_MS);
            }
        }
    }

    /// Makes the open recoveries wait until each member has been heard after this time.
    pub(super) fn require_members_after(&mut self, time: Millis) {
        let recoveries = self.groups.values_mut().flat_map(|group| &mut group.recoveries);
        for recovery in recoveries.filter(|recovery| recovery.took_ms.is_none()) {
            recovery.heard_after = time;
        }
    }

    /// With `records`, a group has caught up when it is done with those that exist now.
    pub(super) fn set_goals(&mut self, records: Option<&Records>) {
        for (key, progress) in self.groups.values_mut().flat_map(|group| &mut group.partitions) {
            progress.goal = records.map(|records| records.log(key).end);
        }
    }

    /// Does not hold the time until then against any group.
    pub(super) fn suspend_deadlines_until(&mut self, until: Millis) {
        for group in self.groups.values_mut() {
            group.deadlines_suspended_until = group.deadlines_suspended_until.max(until);
        }
    }

    pub(super) fn add_exit(&mut self, code: ProblemCode, text: Message) {
        if self.exits.iter().filter(|(own, _)| *own == code).count() < EXITS_MAX {
            self.exits.push((code, text));
        }
    }

    pub(super) fn check(&mut self, lab: &LabState<'_>) {
        self.due = None;
        self.hung.retain(|_, (_, until)| lab.now() < *until);
        for (client, _) in self.hung.values() {
            // A producer belongs to no group, and any consumer may be waiting for it.
            let is_member = self.groups.values().any(|group| group.has_client(client));
            let groups = self.groups.values_mut();
            for group in groups.filter(|group| !is_member || group.has_client(client)) {
                group.wait_for(client, lab.now());
            }
        }
        for group in self.groups.values_mut().filter(|group| !group.partitions.is_empty()) {
            group.check(lab, self.limits);
            group.sample(lab, self.limits);
            let is_urgent =
                group.recoveries.iter().any(|own| own.took_ms.is_none() && !own.is_overdue);
            let due = lab.now() + if is_urgent { RECOVERY_CHECK_MS } else { CHECK_MS };
            self.due = Some(self.due.map_or(due, |other| other.min(due)));
        }
    }

    pub(super) fn observed(&self, id: &str, lab: &LabState<'_>) -> Option<Observed> {
        Some(self.groups.get(id)?.observed(lab)).filter(|observed| !observed.rows.is_empty())
    }

    /// The groups that have real members.
    pub(super) fn active_groups(&self) -> impl Iterator<Item = &Arc<str>> {
        self.groups.values().filter(|group| !group.members.is_empty()).map(|group| &group.id)
    }
}

/// The partitions of each member of a stable classic group. Forgets all other members.
fn classic_assignments(
    group: &mut Group,
    lab: &LabState<'_>,
) -> Vec<(Arc<str>, Vec<PartitionKey>)> {
    let resident = lab.simulation.cluster().resident_group(&group.id);
    let Some(resident) = resident
        .filter(|own| own.group_type() == GroupType::Classic && own.state() == GroupState::Stable)
    else {
        return Vec::new();
    };
    let mut assigned = resident.assigned_partitions();
    let members: BTreeMap<_, _> = resident
        .members()
        .iter()
        .map(|member| {
            let topics = assigned.remove(member.id).into_iter().flatten();
            let keys = topics.flat_map(|(topic, indexes)| {
                let topic = Arc::<str>::from(topic);
                indexes.into_iter().map(move |index| (topic.clone(), index))
            });
            (member.id.clone(), keys.collect())
        })
        .into_map();
    group.members.retain(|id, _| members.contains_key(id));
    members.into_iter().collect()
}
