//! The part of a history that is not about groups: the ends of logs and kaas' producer ids and transactional ids, which must only grow.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::{Content, Volume};
use orrery_model::base::collect::Collect;

type Partition = (Arc<str>, u32);

/// When its epochs are used up, a transactional id gets a new producer id and starts again at 0.
const EPOCH_NEAR_END: i16 = i16::MAX - 1_000;

#[derive(Default)]
pub struct Counters {
    ends: BTreeMap<Partition, u64>,
    shortened: BTreeSet<Partition>,
    topic_ids: BTreeMap<Arc<str>, String>,
    recreated: BTreeSet<Arc<str>>,
    /// The last `nextBlock` of each broker.
    blocks: BTreeMap<String, i64>,
    /// The brokers whose `nextBlock` went back, with both values.
    pub reset_blocks: BTreeMap<String, [i64; 2]>,
    /// The last producer id and epoch of each transactional id.
    transactions: BTreeMap<String, (i64, i16)>,
    /// The transactional ids whose epoch went back, with both values.
    pub fallen_epochs: BTreeMap<String, [i16; 2]>,
    /// The transactional ids whose state a later snapshot has lacked. kaas itself never removes one.
    pub lost_transactions: BTreeSet<String>,
}

impl Counters {
    pub fn add_tables(&mut self, tables: &Tables, extras: &Extras) {
        let rows = tables.groups.values().flat_map(|group| &group.offsets);
        let mut ends = BTreeMap::new();
        for (place, end) in rows.filter_map(|row| Some((row.partition.as_ref()?, row.end?))) {
            let highest = ends.entry(place).or_insert(end);
            *highest = end.max(*highest);
        }
        for (place, end) in ends {
            if self.ends.insert(place.clone(), end).is_some_and(|last| last > end) {
                self.shortened.insert(place.clone());
            }
        }
        for topic in extras.topics.keys() {
            let Some(id) = extras.topic_id(topic) else {
                continue;
            };
            if self.topic_ids.entry(topic.clone()).or_insert(id.to_owned()) != id {
                self.recreated.insert(topic.clone());
            }
        }
    }

    pub fn add_volume(&mut self, volume: &Volume, extras: &Extras) {
        self.add_producer_ids(volume, extras);
        self.add_transactions(volume, extras);
    }

    /// A slot file that cannot be loaded may hold any id, and is a finding of its own.
    fn add_transactions(&mut self, volume: &Volume, extras: &Extras) {
        let mut slots = volume.slots.iter().map(|file| &file.content);
        let loaded = slots.clone().filter_map(Content::loaded);
        // An id can be in several slots after their number has changed.
        let mut ids = BTreeMap::new();
        for (id, entry) in loaded.flat_map(|slot| &slot.entries) {
            let own = (entry.producer_id, entry.epoch);
            let highest = ids.entry(id.clone()).or_insert(own);
            *highest = own.max(*highest);
        }
        let has_all_files =
            volume.gaps().is_empty() && (extras.time.is_some() || !volume.slots.is_empty());
        if has_all_files && slots.all(|slot| matches!(slot, Content::Loaded(_) | Content::Empty)) {
            let gone = self.transactions.keys().filter(|id| !ids.contains_key(*id));
            self.lost_transactions.extend(gone.cloned());
        }
        for (id, (producer, epoch)) in ids {
            if let Some((last_producer, last)) =
                self.transactions.insert(id.clone(), (producer, epoch))
                && (last_producer == producer || last < EPOCH_NEAR_END)
                && epoch < last
            {
                self.fallen_epochs.entry(id).or_insert([last, epoch]);
            }
        }
    }

    /// Without its file, a broker starts at block 0.
    fn add_producer_ids(&mut self, volume: &Volume, extras: &Extras) {
        let files = volume.producer_ids.iter();
        let blocks = files
            .map(|file| (&file.broker, file.content.loaded().map(|ids| ids.next_block)))
            .into_map();
        let has_all_files =
            volume.gaps().is_empty() && (extras.time.is_some() || !blocks.is_empty());
        for (id, &last) in &self.blocks {
            let block = blocks.get(id).copied().unwrap_or(has_all_files.then_some(0));
            if let Some(block) = block.filter(|block| *block < last) {
                self.reset_blocks.entry(id.clone()).or_insert([last, block]);
            }
        }
        self.blocks.extend(blocks.into_iter().filter_map(|(id, block)| Some((id.clone(), block?))));
    }

    /// Whether the log has become shorter, or its topic was created again.
    pub fn has_lost_records(&self, place @ (topic, _): &Partition) -> bool {
        self.shortened.contains(place) || self.recreated.contains(&**topic)
    }

    pub fn damaged_logs(&self) -> impl Iterator<Item = &Partition> {
        self.ends.keys().filter(|place| self.has_lost_records(place))
    }

    /// Whether the topic has a new id.
    pub fn is_recreated(&self, topic: &str) -> bool {
        self.recreated.contains(topic)
    }

    /// The partitions of a topic whose log has become shorter.
    pub fn shortened_in<'c>(&'c self, topic: &'c str) -> impl Iterator<Item = u32> + 'c {
        let own = self.shortened.iter().filter(move |(name, _)| **name == *topic);
        own.map(|(_, partition)| *partition)
    }
}
