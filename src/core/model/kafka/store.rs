//! The durable content of one `__consumer_offsets` partition, which survives coordinator changes.
//!
//! Source: Apache Kafka 4.4.0, OffsetMetadataManager.java, GroupMetadataManager.java `replay`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::committed::CommittedState;
use super::consumer::ConsumerGroup;
use super::group::{Group, Member};
use crate::assignor::Partition;
use crate::base::collect::Collect;
use crate::protocol::api::{Bytes, Protocol};

/// Offsets by topic and partition.
pub(crate) type Offsets = BTreeMap<Partition, Offset>;

/// The content of one offsets partition, compacted.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(crate) struct Store {
    /// The classic groups. The record is `None` for a group that only has offsets.
    groups: Arc<BTreeMap<Arc<str>, Option<Arc<GroupRecord>>>>,
    /// The consumer groups. No id is in both maps.
    consumer_groups: Arc<BTreeMap<Arc<str>, Arc<ConsumerGroup>>>,
    /// Committed offsets by group id. They can outlive their group.
    offsets: Arc<BTreeMap<Arc<str>, Arc<Offsets>>>,
    /// Pending transactional offsets, by producer id and group id.
    pending: Arc<BTreeMap<i64, BTreeMap<Arc<str>, Offsets>>>,
    /// The log position of the next record.
    position: u64,
    /// While the partition is below `min.insync.replicas`, its state as of the high watermark.
    pub(super) committed: Option<Arc<CommittedState>>,
}

/// A stored offset.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) struct Offset {
    pub(crate) offset: i64,
    pub(crate) leader_epoch: i32,
    pub(crate) metadata: Arc<str>,
    /// The commit time in Unix ms.
    pub(crate) committed: i64,
    /// The expiry time in Unix ms, if the client set a retention time.
    pub(crate) expires: Option<i64>,
    /// The record's log position.
    pub(crate) position: u64,
}

/// A group metadata record. Loading it restores only each member's metadata for the selected
/// protocol.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct GroupRecord {
    group: Group,
    assignments: BTreeMap<Arc<str>, Bytes>,
}

impl Store {
    /// Returns the groups that loading restores.
    pub(crate) fn group_ids(&self) -> impl Iterator<Item = &Arc<str>> {
        self.groups.keys().chain(self.consumer_groups.keys())
    }

    pub(crate) fn consumer_groups(&self) -> &BTreeMap<Arc<str>, Arc<ConsumerGroup>> {
        &self.consumer_groups
    }

    /// Returns a consumer group's records. Call [`Store::advance`] after changing them.
    pub(crate) fn consumer_group_mut(&mut self, id: &str) -> Option<&mut Arc<ConsumerGroup>> {
        Arc::make_mut(&mut self.consumer_groups).get_mut(id)
    }

    /// Counts a write.
    pub(crate) const fn advance(&mut self) {
        self.position += 1;
    }

    /// Writes a new consumer group in place of any group with its id.
    pub(crate) fn put_consumer_group(&mut self, group: Arc<ConsumerGroup>) {
        self.remove_group(&group.id);
        Arc::make_mut(&mut self.consumer_groups).insert(group.id.clone(), group);
    }

    /// Writes a group metadata record.
    pub(crate) fn put_group(&mut self, group: &Group, assignments: BTreeMap<Arc<str>, Bytes>) {
        let record = GroupRecord { group: group.clone(), assignments };
        Arc::make_mut(&mut self.consumer_groups).remove(&group.id);
        let groups = Arc::make_mut(&mut self.groups);
        groups.insert(group.id.clone(), Some(Arc::new(record)));
        self.position += 1;
    }

    /// Writes a tombstone for the group. Its offsets are unaffected.
    pub(crate) fn remove_group(&mut self, group: &str) {
        Arc::make_mut(&mut self.groups).remove(group);
        Arc::make_mut(&mut self.consumer_groups).remove(group);
        self.position += 1;
    }

    /// Writes offsets. If `producer` is set, they stay pending until its transaction ends.
    pub(crate) fn put_offsets(
        &mut self,
        group: &Arc<str>,
        offsets: impl IntoIterator<Item = (Partition, Offset)>,
        producer: Option<i64>,
    ) {
        let mut offsets = offsets.into_iter().peekable();
        if offsets.peek().is_none() {
            return;
        }
        self.ensure_group(group);
        let mut position = self.position;
        let stored = match producer {
            None => self.visible(group),
            Some(producer) => {
                let of_producer = Arc::make_mut(&mut self.pending).entry(producer).or_default();
                of_producer.entry(group.clone()).or_default()
            }
        };
        for (at, offset) in offsets {
            stored.insert(at, Offset { position, ..offset });
            position += 1;
        }
        self.position = position;
    }

    /// Removes a partition's committed and pending offsets. Returns whether there were any.
    pub(crate) fn remove_offset(&mut self, group: &Arc<str>, at: &Partition) -> bool {
        let mut removed = self.offsets(group).contains_key(at);
        if removed {
            self.visible(group).remove(at);
            if self.offsets(group).is_empty() {
                Arc::make_mut(&mut self.offsets).remove(group);
            }
        }
        if self.is_pending(group, at) {
            removed = true;
            let pending = Arc::make_mut(&mut self.pending);
            for groups in pending.values_mut() {
                if let Some(offsets) = groups.get_mut(group) {
                    offsets.remove(at);
                }
                groups.retain(|_, offsets| !offsets.is_empty());
            }
            pending.retain(|_, groups| !groups.is_empty());
        }
        self.position += u64::from(removed);
        removed
    }

    /// Ends a producer's transaction. Returns the affected groups with their newly visible offsets.
    /// If a plain commit conflicts with a transactional one, the later record wins.
    pub(crate) fn end_transaction(
        &mut self,
        producer: i64,
        commit: bool,
    ) -> BTreeMap<Arc<str>, Offsets> {
        self.position += 1;
        if !self.pending.contains_key(&producer) {
            return BTreeMap::new();
        }
        let groups = Arc::make_mut(&mut self.pending).remove(&producer);
        let mut shown = groups.unwrap_or_default();
        for (group, offsets) in shown.iter_mut() {
            let visible = self.offsets(group);
            offsets.retain(|at, offset| {
                let existing = visible.get(at);
                commit && existing.is_none_or(|existing| offset.position > existing.position)
            });
            if !offsets.is_empty() {
                self.visible(group).extend(offsets.clone());
            }
        }
        shown
    }

    /// Returns the log position of the next record. Every write advances it.
    pub(crate) const fn position(&self) -> u64 {
        self.position
    }

    /// Returns whether a classic group's latest record is the one that it has in `earlier`.
    pub(crate) fn has_same_record(&self, earlier: &Self, group: &str) -> bool {
        let record =
            |store: &Self| store.groups.get(group).map(|record| record.as_ref().map(Arc::as_ptr));
        record(self) == record(earlier)
    }

    /// Returns whether there are records above the high watermark.
    pub(crate) fn has_uncommitted(&self) -> bool {
        self.committed.as_ref().is_some_and(|committed| committed.position() < self.position)
    }

    /// Returns a group's committed offsets.
    pub(crate) fn offsets(&self, group: &str) -> Arc<Offsets> {
        self.offsets.get(group).cloned().unwrap_or_default()
    }

    /// Returns a group's pending transactional offsets, by producer id.
    pub(crate) fn pending(&self, group: &str) -> Vec<(i64, &Offsets)> {
        let producers = self.pending.iter();
        producers.filter_map(|(producer, groups)| Some((*producer, groups.get(group)?))).collect()
    }

    /// Returns whether the group has a pending transactional offset for the partition.
    pub(crate) fn is_pending(&self, group: &str, at: &Partition) -> bool {
        let mut open = self.pending.values().filter_map(|groups| groups.get(group));
        open.any(|offsets| offsets.contains_key(at))
    }

    /// Returns the ids of groups with committed or pending offsets, including removed groups.
    pub(crate) fn groups_with_offsets(&self) -> BTreeSet<Arc<str>> {
        let visible = self.offsets.keys();
        let pending = self.pending.values().flat_map(BTreeMap::keys);
        visible.chain(pending).cloned().into_set()
    }

    /// Restores the classic groups from their latest records.
    pub(crate) fn load(&self) -> Vec<Group> {
        let groups = self.groups.iter().map(|(id, record)| match record {
            None => Group::new(id.clone(), None),
            Some(record) => record.restore(),
        });
        groups.collect()
    }

    fn ensure_group(&mut self, group: &Arc<str>) {
        if !self.groups.contains_key(group) && !self.consumer_groups.contains_key(group) {
            Arc::make_mut(&mut self.groups).insert(group.clone(), None);
        }
    }

    fn visible(&mut self, group: &Arc<str>) -> &mut Offsets {
        let groups = Arc::make_mut(&mut self.offsets);
        Arc::make_mut(groups.entry(group.clone()).or_default())
    }
}

impl GroupRecord {
    fn restore(&self) -> Group {
        let stored = &self.group;
        let mut group = Group::new(stored.id.clone(), stored.since());
        group.generation = stored.generation;
        group.protocol_type.clone_from(&stored.protocol_type);
        group.protocol.clone_from(&stored.protocol);
        group.leader.clone_from(&stored.leader);
        let (Some(protocol), Some(protocol_type)) = (&stored.protocol, &stored.protocol_type)
        else {
            group.subscribed = group.subscription();
            return group;
        };
        for member in stored.members.iter() {
            let only = Protocol { name: protocol.clone(), metadata: member.metadata(protocol) };
            let assignment = self.assignments.get(&member.id).cloned();
            let restored = Member {
                protocols: Arc::from([only]),
                assignment: assignment.unwrap_or_default(),
                join: None,
                sync: None,
                is_new: false,
                timer: None,
                ..member.clone()
            };
            group.add(restored, protocol_type);
        }
        group.restore();
        group.subscribed = group.subscription();
        group
    }
}
