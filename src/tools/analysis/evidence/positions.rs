//! How far a snapshot shows each partition: its log end in Kafka, and its highest committed offset in kaas.

use std::collections::BTreeMap;

use orrery_input::tables::Group;
use orrery_model::kaas::offsets::OffsetsFile;

use super::{Contents, Snapshot};

#[derive(Default)]
pub struct Positions<'c> {
    pub topics: BTreeMap<&'c str, BTreeMap<u32, Position>>,
    time_ms: Option<i64>,
    contents: Option<Contents<'c>>,
}

#[derive(Default)]
pub struct Position {
    pub offset: u64,
    pub leader: Option<String>,
    /// The groups of kaas that have an offset in it. `None` for a log end, which no reader decides.
    pub readers: Option<u32>,
}

impl<'c> Positions<'c> {
    pub fn of(Snapshot { contents, extras, time }: Snapshot<'c>) -> Self {
        let mut all = Self { contents: Some(contents), ..Self::default() };
        match contents {
            Contents::Kafka(tables) => {
                all.time_ms = tables.groups.values().filter_map(|group| group.time_ms).max();
                for row in tables.groups.values().flat_map(|group| &group.offsets) {
                    if let (Some((topic, index)), Some(end)) = (&row.partition, row.end) {
                        all.raise(topic, *index, end);
                    }
                }
                for (name, topic) in &extras.topics {
                    for row in &topic.partitions {
                        all.lead(name, row.index, || row.leader.map(|id| id.to_string()));
                    }
                }
            }
            Contents::Kaas(volume) => {
                all.time_ms = time.map(|time| time.unix_ms());
                let files = volume.groups.iter().filter_map(|file| file.content.loaded());
                for (topic, index, offset) in files.flat_map(committed) {
                    *all.raise(topic, index, offset).readers.get_or_insert(0) += 1;
                }
                for row in volume.accepted().iter().flat_map(|one| &one.partitions) {
                    if let Ok(index) = row.partition.try_into() {
                        all.lead(&row.topic, index, || Some(row.broker.to_string()));
                    }
                }
            }
        }
        all
    }

    fn raise(&mut self, topic: &'c str, index: u32, offset: u64) -> &mut Position {
        let position = self.topics.entry(topic).or_default().entry(index).or_default();
        position.offset = offset.max(position.offset);
        position
    }

    fn lead(&mut self, topic: &str, index: u32, leader: impl FnOnce() -> Option<String>) {
        if let Some(position) = self.topics.get_mut(topic).and_then(|own| own.get_mut(&index)) {
            position.leader = leader();
        }
    }

    /// The groups that have an offset in a partition that `is_wanted`.
    pub fn readers(&self, is_wanted: impl Fn(&str, u32) -> bool) -> Vec<String> {
        match self.contents {
            Some(Contents::Kafka(tables)) => {
                let reads = |group: &Group| {
                    group
                        .offsets
                        .iter()
                        .flat_map(|row| &row.partition)
                        .any(|(topic, index)| is_wanted(topic, *index))
                };
                tables
                    .groups
                    .iter()
                    .filter(|(_, group)| reads(group))
                    .map(|(id, _)| id.clone())
                    .collect()
            }
            Some(Contents::Kaas(volume)) => {
                let reads = |file: &OffsetsFile| {
                    committed(file).any(|(topic, index, _)| is_wanted(topic, index))
                };
                let files =
                    volume.groups.iter().filter(|file| file.content.loaded().is_some_and(reads));
                files.map(|file| file.group_id.clone()).collect()
            }
            None => Vec::new(),
        }
    }

    pub fn get(&self, topic: &str, index: u32) -> Option<u64> {
        Some(self.topics.get(topic)?.get(&index)?.offset)
    }

    pub fn ms_since(&self, older: &Self) -> Option<u64> {
        self.time_ms?.checked_sub(older.time_ms?)?.try_into().ok()
    }
}

/// Each topic, partition and offset of a file.
pub fn committed(file: &OffsetsFile) -> impl Iterator<Item = (&str, u32, u64)> + Clone {
    file.offsets.iter().filter_map(|entry| {
        let (topic, index) = entry.place()?;
        Some((topic, index.try_into().ok()?, entry.offset.try_into().ok()?))
    })
}
