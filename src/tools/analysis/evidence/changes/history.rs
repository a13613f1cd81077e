//! What all snapshots of a run, in their order, show of each committed offset. A later snapshot can add a loss, and never takes one away.
//!
//! 1. A lower or missing offset is a loss, unless the partition is offline or the snapshot lacks that part.
//! 2. A Kafka group that a snapshot omits has lost all its offsets. If its coordinator has changed since the previous snapshot,
//!    the new one may still be loading, so the next snapshot decides. It also decides if the coordinator is not the preferred
//!    leader: an election can move the group to a broker that has just crashed, and the failover moves it back.
//! 3. A group that first appeared after the step began may be deleted again. That is a loss only if the group returns.
//! 4. An offsets file that kaas cannot load is a loss if an earlier snapshot had offsets in it.
//! 5. So is a file that an upgrade has hidden, if its group has other offsets under the new name.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::{GroupFile, Volume};
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;

use super::counters::Counters;
use super::deletions::Deletions;
use super::gaps::Gaps;
use super::interruptions::Interruptions;
use super::moves::Moves;
use super::offsets::{OffsetChange, OffsetDiff};
use super::reading::{Reading, TableReader, Value, VolumeReader};
use crate::ignore::Subject;

#[derive(Default)]
pub struct OffsetHistory {
    groups: BTreeMap<Arc<str>, GroupOffsets>,
    /// The names that the records share, because there can be millions of offsets.
    topics: BTreeSet<Arc<str>>,
    /// The groups that stand under the name of a file which no snapshot has given to one group, each with its other id.
    undecided: BTreeMap<Arc<str>, String>,
    has_step_started: bool,
    pub(crate) counters: Counters,
    pub(crate) interruptions: Interruptions,
    pub(crate) deletions: Deletions,
    pub(crate) gaps: Gaps,
    pub(crate) moves: Moves,
    /// What the findings of a guard's snapshots from before the step were about.
    pub(crate) former_findings: BTreeSet<Subject>,
}

#[derive(Default)]
struct GroupOffsets {
    /// Sorted by topic and partition.
    partitions: Vec<PartitionOffset>,
    is_streams: bool,
    /// Whether the last snapshot shows an offset that the one before it did not.
    has_committed: bool,
    coordinator: Option<u32>,
    /// Whether the last snapshot has no sign of the group.
    is_absent: bool,
    /// Whether the last snapshot omits the group, and a failover may explain that.
    is_omitted: bool,
    /// True if the group first appeared after the step began, and has been deleted since.
    is_gone: bool,
    /// Whether the last snapshot has its offsets in a file that an upgrade of kaas would hide.
    has_old_name: bool,
}

struct PartitionOffset {
    topic: Arc<str>,
    partition: i64,
    /// The offset to restore: the last one that a snapshot showed before the step began and before the group lost any.
    /// A later offset may have been committed after the consumer skipped records.
    restore_to: u64,
    /// True if the partition got its first offset after the step began, or after the group's first loss.
    /// That first offset is then the one to restore.
    is_new_since_step: bool,
    /// The highest offset that a snapshot showed before the partition lost its offset or moved back.
    highest: u64,
    state: OffsetState,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum OffsetState {
    /// There is nothing to compare: the offset is new, or its group appeared during the step and was deleted again.
    New,
    Kept,
    /// The last snapshot does not show whether the offset still exists.
    Unknown,
    Lower(u64),
    Lost,
}

impl OffsetHistory {
    /// Builds the history from these snapshots alone. No later snapshot will follow to show that an omitted group still exists.
    pub(crate) fn of<C>(
        earlier: Option<C>,
        [before, after]: [C; 2],
        add: impl Fn(&mut Self, C),
    ) -> Self {
        let mut history = Self::default();
        for copy in earlier.into_iter().chain([before]) {
            add(&mut history, copy);
        }
        history.start_step();
        add(&mut history, after);
        for record in history.groups.values_mut() {
            if record.is_omitted {
                record.lose_all();
            }
        }
        history
    }

    pub(crate) const fn start_step(&mut self) {
        self.has_step_started = true;
    }

    pub(crate) fn add_volume(&mut self, (volume, extras): (&Volume, &Extras)) {
        self.counters.add_volume(volume, extras);
        let reader = VolumeReader::new(volume, extras);
        let files = volume.groups.iter().chain(&volume.nested_groups);
        let ids = Vec::from_iter(files.filter_map(|file| self.group_of(file)));
        self.add(ids.into_iter(), |id, _| reader.read(id));
        self.add_old_names(volume);
        let groups = self
            .groups
            .iter()
            .filter(|(_, record)| self.has_step_started && !record.partitions.is_empty());
        self.moves.add((volume, extras), groups.map(|(id, record)| (id, record.has_committed)));
    }

    fn add_old_names(&mut self, volume: &Volume) {
        let hidden = volume.hidden_groups.iter().map(|file| (file, true));
        for (file, is_hidden) in hidden.chain(volume.hidden_by_upgrade().map(|file| (file, false)))
        {
            let Some(record) = self.groups.get_mut(file.group_id.as_str()) else {
                continue;
            };
            if is_hidden && record.has_old_name && record.has_committed {
                record.lose_all();
            }
            record.has_old_name = !is_hidden;
        }
    }

    pub(crate) fn add_tables(&mut self, (tables, extras): (&Tables, &Extras)) {
        let reader = TableReader::new(tables, extras);
        self.add(tables.groups.keys(), |id, was_streams| reader.read(id, was_streams));
        self.counters.add_tables(tables, extras);
        if self.has_step_started {
            self.gaps.add(extras);
            self.deletions.add(tables, extras);
        } else {
            self.gaps.learn(extras);
            self.deletions.learn(tables, extras);
        }
    }

    fn add<'c>(
        &mut self,
        ids: impl Iterator<Item = &'c String>,
        read: impl Fn(&str, bool) -> Reading<'c>,
    ) {
        for id in ids {
            self.groups.entry(id.as_str().into()).or_default();
        }
        for (id, record) in &mut self.groups {
            let mut reading = read(id, record.is_streams);
            reading.rows.order_by_key(|(place, _)| *place);
            record.record_known(&reading);
            record.record_new(&reading, self.has_step_started, &mut self.topics);
        }
    }

    /// The groups that may have lost offsets unseen, without those that have a known loss.
    pub(crate) fn uncleared(&self) -> impl Iterator<Item = (&Arc<str>, Option<u64>)> {
        let is_harmed = |id: &str| {
            self.groups
                .get(id)
                .is_some_and(|record| record.partitions.iter().any(PartitionOffset::is_harmed))
        };
        let groups = self.moves.uncleared.iter();
        groups.filter(move |(id, _)| !is_harmed(id)).map(|(id, apart_ms)| (id, *apart_ms))
    }

    /// The id under which the offsets of a file are recorded. `None` if an earlier snapshot has chosen its other id.
    fn group_of<'c>(&mut self, file: &'c GroupFile) -> Option<&'c String> {
        let (id, name) = (&file.group_id, file.name());
        match file.other_id() {
            Some(_) if self.groups.contains_key(name) => {}
            Some(other) if self.groups.contains_key(other.as_str()) => return None,
            Some(other) => _ = self.undecided.insert(name.into(), other),
            None if self.undecided.remove(name).is_some() => {
                let record = self.groups.remove(name);
                (self.groups).extend(record.map(|record| (id.as_str().into(), record)));
            }
            None => {}
        }
        Some(id)
    }

    /// The other group that the offsets under this id may belong to.
    pub(crate) fn other_id(&self, id: &str) -> Option<&String> {
        self.undecided.get(id)
    }

    /// Whether the next snapshot has to decide on a group that the last one omits.
    pub(crate) fn has_omission(&self) -> bool {
        self.groups.values().any(|record| record.is_omitted)
    }

    /// The offsets from which a group reads every record that it may have skipped.
    pub(crate) fn restore_offsets(&self, id: &str) -> impl Iterator<Item = ((&str, u32), u64)> {
        let partitions = self.groups.get(id).into_iter().flat_map(|record| &record.partitions);
        partitions.filter(|known| !known.is_new_since_step || known.is_harmed()).filter_map(
            |known| Some(((&*known.topic, known.partition.try_into().ok()?), known.restore_to)),
        )
    }

    /// `partial` has the groups of which the snapshot from before the step may lack offsets.
    pub(crate) fn offsets<'c>(&self, partial: impl Iterator<Item = &'c String>) -> OffsetDiff {
        let mut diff = OffsetDiff::default();
        let mut unknown = partial.map(|id| Arc::from(id.as_str())).into_set();
        for (id, record) in &self.groups {
            for known in &record.partitions {
                let change = |after: Option<u64>| OffsetChange {
                    group_id: id.clone(),
                    topic: known.topic.clone(),
                    partition: known.partition,
                    before: if after.is_none_or(|offset| offset < known.restore_to) {
                        known.restore_to
                    } else {
                        known.highest
                    },
                    after,
                };
                match known.state {
                    OffsetState::New => {}
                    OffsetState::Kept => diff.kept += 1,
                    OffsetState::Unknown => _ = unknown.insert(id.clone()),
                    OffsetState::Lower(offset) => diff.reset.push(change(Some(offset))),
                    OffsetState::Lost => diff.lost.push(change(None)),
                }
                diff.compared +=
                    u32::from(!matches!(known.state, OffsetState::New | OffsetState::Unknown));
            }
        }
        diff.not_compared.extend(unknown);
        diff
    }
}

impl GroupOffsets {
    /// Records what a snapshot shows of the group and of its known partitions.
    fn record_known(&mut self, reading: &Reading<'_>) {
        let may_have_moved =
            self.coordinator != reading.coordinator || reading.awaits_election && !self.is_absent;
        self.is_absent = reading.rest == Value::Absent && !self.partitions.is_empty();
        self.is_omitted = self.is_absent && may_have_moved && !self.is_gone;
        if self.is_absent && !may_have_moved {
            self.is_gone = self.partitions.iter().all(|known| known.is_new_since_step);
            if !self.is_gone {
                self.lose_all();
            }
        } else if self.is_gone && !reading.rows.is_empty() {
            self.lose_all();
        }
        (self.coordinator, self.is_streams) = (reading.coordinator, reading.is_streams);
        self.has_committed = false;
        for known in &mut self.partitions {
            let value = reading.value(known.place());
            known.state = known.state_after(value, self.is_gone);
            if let (OffsetState::Kept, Value::At(offset)) = (known.state, value) {
                self.has_committed |= known.highest != offset;
                known.highest = offset;
            }
        }
    }

    /// Adds the new partitions. Until the step or a loss, it also updates the offsets to restore.
    fn record_new(
        &mut self,
        reading: &Reading<'_>,
        has_step_started: bool,
        topics: &mut BTreeSet<Arc<str>>,
    ) {
        let is_restore_point_fixed =
            has_step_started || self.partitions.iter().any(PartitionOffset::is_harmed);
        let mut new = Vec::new();
        for &(place @ (name, partition), value) in &reading.rows {
            let Value::At(offset) = value else { continue };
            let at = self.partitions.binary_search_by_key(&place, PartitionOffset::place);
            match at.ok().and_then(|at| self.partitions.get_mut(at)) {
                Some(_) if is_restore_point_fixed => {}
                Some(known) => known.restore_to = offset,
                None => {
                    let topic = topics.get(name).cloned().unwrap_or_else(|| name.into());
                    topics.insert(topic.clone());
                    new.push(PartitionOffset {
                        topic,
                        partition,
                        restore_to: offset,
                        is_new_since_step: is_restore_point_fixed,
                        highest: offset,
                        state: OffsetState::New,
                    });
                }
            }
        }
        self.partitions.reserve_exact(new.len());
        self.partitions.extend(new);
        self.partitions.order_by(|one, other| one.place().cmp(&other.place()));
    }

    fn lose_all(&mut self) {
        for known in &mut self.partitions {
            known.state = OffsetState::Lost;
        }
    }
}

impl PartitionOffset {
    fn place(&self) -> (&str, i64) {
        (&self.topic, self.partition)
    }

    /// The state of the offset once a snapshot has shown `value`. A loss is never taken back.
    const fn state_after(&self, value: Value, is_group_gone: bool) -> OffsetState {
        match (self.state, value) {
            (OffsetState::Lost, _) | (_, Value::Missing) => OffsetState::Lost,
            (OffsetState::Lower(offset), _) => OffsetState::Lower(offset),
            (_, Value::At(offset)) if offset < self.highest => OffsetState::Lower(offset),
            (_, Value::At(_)) => OffsetState::Kept,
            _ if is_group_gone => OffsetState::New,
            (_, Value::Unknown | Value::Absent) => OffsetState::Unknown,
        }
    }

    const fn is_harmed(&self) -> bool {
        matches!(self.state, OffsetState::Lower(_) | OffsetState::Lost)
    }
}
