//! The records that Kafka has deleted during a step before a group had read them: its log now starts after the committed offset.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;

use super::progress::{MARKER_LAG, hides_owners};
use crate::tables::LAG_MIN;

type Partition = (Arc<str>, u32);

/// Kafka Streams deletes the records of such a topic as soon as it has committed them.
const REPARTITION_SUFFIX: &str = "-repartition";

#[derive(Default)]
pub struct Deletions {
    /// The start of each log in the last copy that showed it, and in the last such copy before the step.
    starts: BTreeMap<Partition, u64>,
    former_starts: BTreeMap<Partition, u64>,
    /// The first record of each backlog in the previous copy.
    backlogs: Vec<(Arc<str>, Partition, u64)>,
    /// By group and topic, the number of such records in each partition.
    pub unread: BTreeMap<(Arc<str>, Arc<str>), BTreeMap<u32, u64>>,
    /// The groups of whose backlog a part was deleted. They may have read it since the previous copy, or had lost its start before.
    pub suspected: BTreeSet<Arc<str>>,
}

impl Deletions {
    /// Learns from a copy that was taken before the step.
    pub fn learn(&mut self, tables: &Tables, extras: &Extras) {
        self.former_starts.extend(extras.log_starts.clone());
        self.note_backlogs(tables);
    }

    pub fn add(&mut self, tables: &Tables, extras: &Extras) {
        for (id, group) in &tables.groups {
            for row in &group.offsets {
                let (Some(place @ (topic, index)), Some(committed)) =
                    (&row.partition, row.committed)
                else {
                    continue;
                };
                // A member can commit and then delete what it has read between the calls of one copy.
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
                let count = start.map_or(0, |start| start.saturating_sub(committed));
                if was_readable && count > MARKER_LAG {
                    let partitions = self
                        .unread
                        .entry((id.as_str().into(), topic.clone()))
                        .or_default();
                    partitions.insert(*index, count);
                }
            }
        }
        for (id, place, first) in &self.backlogs {
            if extras
                .log_starts
                .get(place)
                .is_some_and(|start| start.saturating_sub(*first) >= LAG_MIN)
            {
                self.suspected.insert(id.clone());
            }
        }
        self.starts.extend(extras.log_starts.clone());
        if !extras.log_starts.is_empty() {
            self.note_backlogs(tables);
        }
    }

    fn note_backlogs(&mut self, tables: &Tables) {
        let rows = tables
            .groups
            .iter()
            .flat_map(|(id, group)| group.offsets.iter().map(move |row| (id, row)));
        let backlogs = rows
            .filter(|(_, row)| row.lag >= Some(LAG_MIN))
            .filter_map(|(id, row)| {
                let place = row
                    .partition
                    .as_ref()
                    .filter(|(topic, _)| !topic.ends_with(REPARTITION_SUFFIX))?;
                let start = self.starts.get(place).or(self.former_starts.get(place))?;
                Some((
                    id.as_str().into(),
                    place.clone(),
                    row.committed?.max(*start),
                ))
            });
        self.backlogs = backlogs.collect();
    }

    /// Whether copies from before and after the start of the step show where this log starts.
    pub fn covers(&self, place: &Partition) -> bool {
        self.former_starts.contains_key(place) && self.starts.contains_key(place)
    }
}
