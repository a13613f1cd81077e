//! The records that Kafka has deleted during a step before a group had read them: its log now starts after the committed offset.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;

use super::progress::hides_owners;

type Partition = (Arc<str>, u32);

#[derive(Default)]
pub struct Deletions {
    /// The start of each log in the last copy that showed it, and in the last such copy before the step.
    starts: BTreeMap<Partition, u64>,
    former_starts: BTreeMap<Partition, u64>,
    /// By group and topic, the number of such records in each partition.
    pub unread: BTreeMap<(Arc<str>, Arc<str>), BTreeMap<u32, u64>>,
}

impl Deletions {
    /// Learns from a copy that was taken before the step.
    pub fn learn(&mut self, extras: &Extras) {
        self.former_starts.extend(extras.log_starts.clone());
    }

    pub fn add(&mut self, tables: &Tables, extras: &Extras) {
        for (id, group) in &tables.groups {
            for row in &group.offsets {
                let (Some(place @ (topic, index)), Some(committed)) =
                    (&row.partition, row.committed)
                else {
                    continue;
                };
                // A member can commit and then delete what it has read, as Kafka Streams does, between the calls of one copy.
                let is_owned = row.member.is_some() || hides_owners(group);
                let start = extras
                    .log_starts
                    .get(place)
                    .filter(|_| !is_owned)
                    .or(self.starts.get(place));
                let was_readable = self
                    .former_starts
                    .get(place)
                    .is_some_and(|former| *former <= committed);
                if let Some(start) = start.filter(|start| was_readable && **start > committed) {
                    let partitions = self
                        .unread
                        .entry((id.as_str().into(), topic.clone()))
                        .or_default();
                    partitions.insert(*index, start - committed);
                }
            }
        }
        self.starts.extend(extras.log_starts.clone());
    }

    /// Whether copies from before and after the start of the step show where this log starts.
    pub fn covers(&self, place: &Partition) -> bool {
        self.former_starts.contains_key(place) && self.starts.contains_key(place)
    }
}
