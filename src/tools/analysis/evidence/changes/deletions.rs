//! The records that Kafka has deleted during a step before a group had read them: its log now starts after the committed offset.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::base::collect::Collect;

use super::progress::{MARKER_LAG, hides_owners};
use crate::evidence::LAG_MIN;

type Partition = (Arc<str>, u32);
type GroupTopic = (Arc<str>, Arc<str>);
/// A number of records in each partition.
type Counts = BTreeMap<u32, u64>;

/// Kafka Streams deletes the records of such a topic as soon as it has committed them.
const REPARTITION_SUFFIX: &str = "-repartition";
/// A group's pace varies, so it may have read this many times as much as before.
const PACE_MARGIN: u64 = 2;

/// How it is known that deleted records were unread, the gravest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Proof {
    /// The log starts after the committed offset.
    Offset,
    /// The group has moved on since, further than its pace explains.
    Pace,
    /// The log started after the committed offset before the step too.
    Old,
}

/// What a group had left to read in a partition.
struct Backlog {
    first: u64,
    committed: u64,
    time_ms: Option<i64>,
    /// The committed offset and the time of the first snapshot that showed this backlog.
    origin: (u64, Option<i64>),
}

impl Backlog {
    /// How many records the group can have read by this time. An unknown pace explains none.
    fn readable_by(&self, now_ms: Option<i64>) -> Option<u64> {
        let (committed, origin_ms) = self.origin;
        let read = self.committed.saturating_sub(committed).saturating_mul(PACE_MARGIN);
        read.saturating_mul(now_ms?.abs_diff(self.time_ms?))
            .checked_div(self.time_ms?.abs_diff(origin_ms?))
    }
}

#[derive(Default)]
pub struct Deletions {
    /// The start of each log in the last snapshot that showed it, and in the last such copy before the step.
    starts: BTreeMap<Partition, u64>,
    former_starts: BTreeMap<Partition, u64>,
    /// The backlogs in the previous snapshot, by group and partition.
    backlogs: BTreeMap<(Arc<str>, Partition), Backlog>,
    unread: BTreeMap<GroupTopic, BTreeMap<Proof, Counts>>,
}

impl Deletions {
    /// Learns from a snapshot that was taken before the step.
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
                // A member can commit and then delete what it has read between the calls of one snapshot.
                let is_owned = row.member.is_some() || hides_owners(group);
                let start =
                    extras.log_starts.get(place).filter(|_| !is_owned).or(self.starts.get(place));
                let was_readable =
                    self.former_starts.get(place).is_some_and(|former| *former <= committed);
                let count = start.map_or(0, |start| start.saturating_sub(committed));
                if was_readable && count > MARKER_LAG {
                    let proofs =
                        self.unread.entry((id.as_str().into(), topic.clone())).or_default();
                    proofs.entry(Proof::Offset).or_default().insert(*index, count);
                }
            }
        }
        for ((id, place @ (topic, index)), backlog) in &self.backlogs {
            let start = extras.log_starts.get(place);
            let count = start.map_or(0, |start| start.saturating_sub(backlog.first));
            let now_ms = tables.groups.get(&**id).and_then(|group| group.time_ms);
            if count >= LAG_MIN && backlog.readable_by(now_ms).is_none_or(|read| count > read) {
                let proof =
                    if backlog.committed < backlog.first { Proof::Old } else { Proof::Pace };
                let proofs = self.unread.entry((id.clone(), topic.clone())).or_default();
                *proofs.entry(proof).or_default().entry(*index).or_default() += count;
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
            .flat_map(|(id, group)| group.offsets.iter().map(move |row| (id, group.time_ms, row)));
        let backlogs =
            rows.filter(|(.., row)| row.lag >= Some(LAG_MIN)).filter_map(|(id, time_ms, row)| {
                let place = row
                    .partition
                    .as_ref()
                    .filter(|(topic, _)| !topic.ends_with(REPARTITION_SUFFIX))?;
                let start = self.starts.get(place).or(self.former_starts.get(place))?;
                let (key, committed) = ((Arc::from(id.as_str()), place.clone()), row.committed?);
                let origin =
                    self.backlogs.get(&key).map_or((committed, time_ms), |known| known.origin);
                Some((key, Backlog { first: committed.max(*start), committed, time_ms, origin }))
            });
        self.backlogs = backlogs.into_map();
    }

    /// The records that each group has lost in each topic, by the gravest proof.
    pub fn unread(&self) -> impl Iterator<Item = (&GroupTopic, Proof, &Counts)> {
        self.unread.iter().filter_map(|(key, proofs)| {
            let (proof, counts) = proofs.first_key_value()?;
            Some((key, *proof, counts))
        })
    }

    /// Whether snapshots from before and after the start of the step show where this log starts.
    pub fn covers(&self, place: &Partition) -> bool {
        self.former_starts.contains_key(place) && self.starts.contains_key(place)
    }
}
