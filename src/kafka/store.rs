//! What the partition of `__consumer_offsets` holds: it outlives every coordinator.
//!
//! Source: apache/kafka 1eb7644, OffsetMetadataManager.java, GroupMetadataManager.java `replay`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::group::{Group, Member};
use crate::protocol::api::{Bytes, Protocol};

/// Topic and partition.
pub(crate) type At = (Arc<str>, i32);
/// Offsets by topic and partition.
pub(crate) type Offsets = BTreeMap<At, Offset>;

/// The content of one offsets partition, compacted.
#[derive(Clone, Debug, Default)]
pub(crate) struct Store {
    /// Every group that reading the partition brings back; `None`: it has only stored offsets.
    groups: Arc<BTreeMap<Arc<str>, Option<Arc<Record>>>>,
    /// Visible offsets by group. They may outlive their group.
    offsets: Arc<BTreeMap<Arc<str>, Arc<Offsets>>>,
    /// Offsets of open transactions by producer and group.
    pending: Arc<BTreeMap<i64, BTreeMap<Arc<str>, Offsets>>>,
    /// Number of the next record.
    position: u64,
}

/// A stored offset.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Offset {
    pub(crate) offset: i64,
    pub(crate) leader_epoch: i32,
    pub(crate) metadata: Arc<str>,
    /// Wall time in ms.
    pub(crate) committed: i64,
    /// Wall time in ms at which it goes, if the client said so.
    pub(crate) expires: Option<i64>,
    /// Where it stands in the partition.
    pub(crate) position: u64,
}

/// A group as it is stored: of each member only the metadata of the protocol chosen.
#[derive(Debug)]
pub(crate) struct Record {
    group: Group,
    assignments: BTreeMap<Arc<str>, Bytes>,
}

impl Store {
    /// Stores a group with these assignments.
    pub(crate) fn put_group(&mut self, group: &Group, assignments: BTreeMap<Arc<str>, Bytes>) {
        let record = Record {
            group: group.clone(),
            assignments,
        };
        let groups = Arc::make_mut(&mut self.groups);
        groups.insert(group.id.clone(), Some(Arc::new(record)));
        self.position += 1;
    }

    /// Removes a group; its offsets are another matter.
    pub(crate) fn remove_group(&mut self, group: &str) {
        Arc::make_mut(&mut self.groups).remove(group);
        self.position += 1;
    }

    /// Stores offsets, visible or pending in the transaction of a producer.
    pub(crate) fn put_offsets(
        &mut self,
        group: &Arc<str>,
        offsets: impl IntoIterator<Item = (At, Offset)>,
        producer: Option<i64>,
    ) {
        for (at, mut offset) in offsets {
            offset.position = self.position;
            self.position += 1;
            self.known(group);
            match producer {
                None => self.visible(group).insert(at, offset),
                Some(producer) => {
                    let pending = Arc::make_mut(&mut self.pending);
                    let of_producer = pending.entry(producer).or_default();
                    of_producer
                        .entry(group.clone())
                        .or_default()
                        .insert(at, offset)
                }
            };
        }
    }

    /// Removes an offset, visible and pending. Returns whether there was one.
    pub(crate) fn remove_offset(&mut self, group: &Arc<str>, at: &At) -> bool {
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

    /// Ends the transaction of a producer. Returns the groups concerned, each with the offsets that show now:
    /// of a transactional and a plain commit the one that was written later stays.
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

    /// Number of the next record: it grows with every write.
    pub(crate) const fn position(&self) -> u64 {
        self.position
    }

    /// Visible offsets of a group.
    pub(crate) fn offsets(&self, group: &str) -> Arc<Offsets> {
        self.offsets.get(group).cloned().unwrap_or_default()
    }

    /// Offsets of a group in open transactions, by producer.
    pub(crate) fn pending(&self, group: &str) -> Vec<(i64, &Offsets)> {
        let producers = self.pending.iter();
        producers
            .filter_map(|(producer, groups)| Some((*producer, groups.get(group)?)))
            .collect()
    }

    /// Whether a transaction on the partition is open.
    pub(crate) fn is_pending(&self, group: &str, at: &At) -> bool {
        let mut open = self.pending.values().filter_map(|groups| groups.get(group));
        open.any(|offsets| offsets.contains_key(at))
    }

    /// Groups that have offsets of any kind, though they may be gone themselves.
    pub(crate) fn groups_with_offsets(&self) -> BTreeSet<Arc<str>> {
        let visible = self.offsets.keys();
        let pending = self.pending.values().flat_map(BTreeMap::keys);
        visible.chain(pending).cloned().collect()
    }

    /// The groups that reading the partition brings back.
    pub(crate) fn load(&self) -> Vec<Group> {
        let groups = self.groups.iter().map(|(id, record)| match record {
            None => Group::new(id.clone(), None),
            Some(record) => record.restore(),
        });
        groups.collect()
    }

    fn known(&mut self, group: &Arc<str>) {
        if !self.groups.contains_key(group) {
            Arc::make_mut(&mut self.groups).insert(group.clone(), None);
        }
    }

    fn visible(&mut self, group: &Arc<str>) -> &mut Offsets {
        let groups = Arc::make_mut(&mut self.offsets);
        Arc::make_mut(groups.entry(group.clone()).or_default())
    }
}

impl Record {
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
            let only = Protocol {
                name: protocol.clone(),
                metadata: member.metadata(protocol),
            };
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
