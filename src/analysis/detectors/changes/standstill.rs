//! Finds the partitions that used to advance, and now stand still for all their readers while others of their topic advance.
//!
//! A partition stands still if it advances by at most a fifth of what its earlier share of the topic predicts. That fails the gate if
//! it predicts 50 records, and the partition used to keep step with most of its topic. Otherwise the traffic may
//! only have shifted, as it does when a producer fills one batch after another, so the partition is only named.
//!
//! A volume shows only commits. There, a partition with a single reader is only named too, like a single group that stops.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_input::volume::Volume;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;

use crate::detectors::changes::places;
use crate::problem::{Problem, Standing};
use crate::wording::listed_partitions;
use crate::{keys, registry};

const DROP: u64 = 5;
const NAMED_MIN: u64 = 10;
const FAILED_MIN: u64 = 50;
/// Two partitions keep step if their advances differ by at most a tenth.
const STEP: u64 = 10;

/// How far a snapshot shows each partition: its end in Kafka, and the highest committed offset in kaas.
pub struct Positions<'c> {
    topics: BTreeMap<&'c str, BTreeMap<u32, u64>>,
    time_ms: Option<i64>,
    /// The partitions of a volume in which only one group has an offset.
    read_by_one: BTreeSet<(&'c str, u32)>,
}

/// The records of a partition before the step, and since.
#[derive(Clone, Copy)]
struct Advance {
    former: u64,
    now: u64,
}

impl<'c> Positions<'c> {
    pub fn of_tables(tables: &'c Tables) -> Self {
        let rows = tables.groups.values().flat_map(|group| &group.offsets);
        let ends = rows.filter_map(|row| {
            let (topic, index) = row.partition.as_ref()?;
            Some((&**topic, *index, row.end?))
        });
        Self::new(
            ends,
            tables
                .groups
                .values()
                .filter_map(|group| group.time_ms)
                .max(),
        )
    }

    pub fn of_volume(volume: &'c Volume, extras: &Extras) -> Self {
        let files = volume
            .groups
            .iter()
            .filter_map(|file| file.content.loaded());
        let offsets = files.flat_map(super::halted::committed);
        let readers = grouped(
            offsets
                .clone()
                .map(|(topic, index, _)| ((topic, index), ())),
        );
        Self {
            read_by_one: readers
                .into_iter()
                .filter(|(_, each)| each.len() == 1)
                .map(|(place, _)| place)
                .collect(),
            ..Self::new(offsets, extras.time.map(|time| time.unix_ms()))
        }
    }

    fn new(positions: impl Iterator<Item = (&'c str, u32, u64)>, time_ms: Option<i64>) -> Self {
        let mut topics = BTreeMap::<_, BTreeMap<_, u64>>::new();
        for (topic, index, position) in positions {
            let highest = topics.entry(topic).or_default().entry(index).or_default();
            *highest = position.max(*highest);
        }
        Self {
            topics,
            time_ms,
            read_by_one: BTreeSet::new(),
        }
    }

    pub fn get(&self, topic: &str, index: u32) -> Option<u64> {
        self.topics.get(topic)?.get(&index).copied()
    }

    pub fn ms_since(&self, older: &Self) -> Option<u64> {
        self.time_ms?.checked_sub(older.time_ms?)?.try_into().ok()
    }
}

pub fn problems([earlier, before, after]: [&Positions<'_>; 3]) -> Vec<Problem> {
    let times_ms = before.ms_since(earlier).zip(after.ms_since(before));
    let mut found = BTreeMap::<_, BTreeSet<_>>::new();
    for (topic, partitions) in &after.topics {
        let advances = BTreeMap::from_iter(partitions.iter().filter_map(|(index, last)| {
            let first = before.get(topic, *index)?;
            let (former, now) = (
                first.checked_sub(earlier.get(topic, *index)?)?,
                last.checked_sub(first)?,
            );
            Some((*index, Advance { former, now }))
        }));
        let topic_advances = Advances::of(advances.values().copied());
        for (index, own) in &advances {
            if let Some(status) = topic_advances.status(*own, times_ms) {
                let status = if after.read_by_one.contains(&(topic, *index)) {
                    Standing::Changed
                } else {
                    status
                };
                found
                    .entry(status)
                    .or_default()
                    .insert(((*topic).into(), *index));
            }
        }
    }
    Vec::from_iter(found.into_iter().map(|(status, partitions)| {
        let names = partitions
            .iter()
            .map(|(topic, index): &(Arc<str>, u32)| (&**topic, *index));
        Problem::of(
            registry::PARTITION_STOPPED,
            status,
            keys::WORSE_STANDSTILL_REASON,
        )
        .with("count", u32_of(partitions.len()))
        .with("items", listed_partitions(names))
        .headed(keys::WORSE_STANDSTILL)
        .about(places(&partitions))
    }))
}

/// The partitions of one topic.
struct Advances {
    /// What each advanced before the step, in ascending order.
    former: Vec<u64>,
    /// Those that have advanced both before the step and since.
    moving: Vec<Advance>,
}

impl Advances {
    fn of(all: impl Iterator<Item = Advance> + Clone) -> Self {
        let mut former = Vec::from_iter(all.clone().map(|one| one.former));
        former.sort_unstable();
        let moving = all.filter(|one| one.former > 0 && one.now > 0).collect();
        Self { former, moving }
    }

    /// A burst in another partition predicts no more than the own earlier pace.
    fn status(&self, own: Advance, times_ms: Option<(u64, u64)>) -> Option<Standing> {
        let at_pace = times_ms
            .and_then(|(former_ms, ms)| own.former.saturating_mul(ms).checked_div(former_ms));
        if own.former == 0
            || at_pace.is_some_and(|count| count < NAMED_MIN || count / DROP < own.now)
        {
            return None;
        }
        let is_still_beside = |other: &Advance, minimum: u64| {
            let expected = (own.former.saturating_mul(other.now) / other.former)
                .min(at_pace.unwrap_or(u64::MAX));
            expected >= minimum && own.now <= expected / DROP
        };
        let in_step = own.former - own.former / STEP..=own.former.saturating_add(own.former / STEP);
        let peers = self.former.partition_point(|count| count <= in_step.end())
            - self.former.partition_point(|count| count < in_step.start());
        let is_steady = at_pace.is_some() && 2 * peers > self.former.len();
        let mut others = self.moving.iter();
        if is_steady
            && others
                .clone()
                .any(|other| in_step.contains(&other.former) && is_still_beside(other, FAILED_MIN))
        {
            return Some(Standing::Worse);
        }
        others
            .any(|other| is_still_beside(other, NAMED_MIN))
            .then_some(Standing::Changed)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The status of partition 0, for the advances of each partition in two intervals of a minute.
    fn status(advances: &[(u64, u64)]) -> Option<Standing> {
        let all = Vec::from_iter(
            advances
                .iter()
                .map(|&(former, now)| Advance { former, now }),
        );
        Advances::of(all.iter().copied()).status(all[0], Some((60_000, 60_000)))
    }

    #[test]
    fn only_a_steady_partition_that_stops_beside_another_fails() {
        assert_eq!(status(&[(100, 5), (102, 99)]), Some(Standing::Worse));
        assert_eq!(status(&[(100, 0), (40, 160)]), Some(Standing::Changed));
        assert_eq!(status(&[(15, 0), (15, 17)]), Some(Standing::Changed));
        // Two batches of one size have happened to go to these two partitions.
        assert_eq!(
            status(&[(100, 0), (100, 100), (0, 100), (0, 0)]),
            Some(Standing::Changed)
        );
        for harmless in [
            [(100, 0), (100, 0)],
            [(100, 100), (100, 9_000)],
            [(3, 0), (3, 4)],
        ] {
            assert_eq!(status(&harmless), None, "{harmless:?}");
        }
    }
}
