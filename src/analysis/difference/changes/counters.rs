//! The part of a history that is not about groups: the ends of logs and kaas' producer ids, which must only grow.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;

type Partition = (Arc<str>, u32);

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
            if self.ends.insert(place.clone(), end) > Some(end) {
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

    /// Without its file, a broker starts at block 0.
    pub fn add_volume(&mut self, volume: &Volume, extras: &Extras) {
        let files = volume.producer_ids.iter();
        let blocks = BTreeMap::from_iter(files.map(|file| {
            (
                &file.broker,
                file.content.loaded().map(|ids| ids.next_block),
            )
        }));
        let has_all_files =
            volume.gaps().is_empty() && (extras.time.is_some() || !blocks.is_empty());
        for (id, &last) in &self.blocks {
            let block = blocks
                .get(id)
                .copied()
                .unwrap_or(has_all_files.then_some(0));
            if let Some(block) = block.filter(|block| *block < last) {
                self.reset_blocks.entry(id.clone()).or_insert([last, block]);
            }
        }
        self.blocks.extend(
            blocks
                .into_iter()
                .filter_map(|(id, block)| Some((id.clone(), block?))),
        );
    }

    /// Whether the log has become shorter, or its topic was created again.
    pub fn has_lost_records(&self, place @ (topic, _): &Partition) -> bool {
        self.shortened.contains(place) || self.recreated.contains(&**topic)
    }

    pub fn damaged_logs(&self) -> impl Iterator<Item = &Partition> {
        self.ends
            .keys()
            .filter(|place| self.has_lost_records(place))
    }

    /// Whether the topic has a new id.
    pub fn is_recreated(&self, topic: &str) -> bool {
        self.recreated.contains(topic)
    }

    /// The partitions of a topic whose log has become shorter.
    pub fn shortened_in<'c>(&'c self, topic: &'c str) -> impl Iterator<Item = u32> + 'c {
        let own = self
            .shortened
            .iter()
            .filter(move |(name, _)| **name == *topic);
        own.map(|(_, partition)| *partition)
    }
}
