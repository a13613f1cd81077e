//! Chooses which records of a partition get a cell. Long runs of alike records share one.

use std::ops::Range;

use orrery_measure::ownership::PartitionRecords;
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;

/// How many earlier records are shown even if the room is short.
const LEAD_IN: u64 = 2;

/// At most `count` ranges of offsets that end at the end offset. Each offset at which something
/// changes starts a range, as far as there is room.
pub(super) fn choose(records: &PartitionRecords, count: usize) -> Vec<Range<u64>> {
    let current = records.reads.iter().filter(|read| read.is_current);
    let positions = current.chain(records.reads.last()).map(|read| read.offsets.end);
    // The latest takeover matters for as long as it has repeated or skipped records.
    let takeover = records.reads.last().into_iter().flat_map(|last| {
        let ranges = records.repeated().into_iter().chain(records.skipped());
        ranges
            .filter(|range| (range.start..=range.end).contains(&last.offsets.start))
            .map(|range| range.start)
    });
    let marks = positions.chain(takeover).chain(records.committed).chain(records.lost);
    let start = marks.clone().fold(records.end, u64::min);
    let edges = records.reads.iter().flat_map(|read| [read.offsets.start, read.offsets.end]);
    let bounds = edges
        .chain(marks)
        .chain([records.end])
        .filter(|offset| (start..=records.end).contains(offset));
    let bounds = bounds.into_set();
    let runs = bounds.iter().zip(bounds.iter().skip(1)).map(|(start, end)| (*start..*end, 1));
    let mut runs = Vec::from_iter(runs);
    runs.drain(..runs.len().saturating_sub(count));
    let start = runs.first().map_or(records.end, |(run, _)| run.start);
    let mut spare = u64_of(count - runs.len());
    let lead_in = start.min(LEAD_IN).min(spare / 2);
    spare -= lead_in;
    // Spare cells go to the shortest runs first, so that those show every record.
    let mut by_length = Vec::from_iter(runs.iter_mut());
    by_length.order_by_key(|(run, _)| run.end - run.start);
    for (left, (run, cells)) in (1..=u64_of(by_length.len())).rev().zip(by_length) {
        let more = (run.end - run.start - 1).min(spare / left);
        (*cells, spare) = (1 + more, spare - more);
    }
    let earlier = singles(start.saturating_sub(lead_in + spare)..start);
    earlier.chain(runs.into_iter().flat_map(|(run, cells)| divide(run, cells))).collect()
}

/// Divides a run into `cells` ranges: single records at both ends, and one range for those between.
fn divide(run: Range<u64>, cells: u64) -> impl Iterator<Item = Range<u64>> {
    let middle = run.start + cells / 2..run.end - (cells - 1) / 2;
    singles(run.start..middle.start).chain([middle.clone()]).chain(singles(middle.end..run.end))
}

fn singles(offsets: Range<u64>) -> impl Iterator<Item = Range<u64>> {
    offsets.map(|offset| offset..offset + 1)
}

#[cfg(test)]
mod tests {
    use orrery_measure::ownership::{Read, Records};
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(orrery_testing::random::property(256))]

        #[test]
        fn cells_are_consecutive_and_each_mark_starts_one(committed in 0..500_u64, first in 0..50_u64, second in 0..500_u64, behind in 0..500_u64, count in 6..30_usize) {
            let read = |consumer, offsets| Read { consumer, offsets, is_current: consumer == 1 };
            let records = Records {
                end: committed + first.max(second) + behind,
                committed: Some(committed),
                lost: None,
                reads: vec![read(0, 0..committed + first), read(1, committed..committed + second)],
            };
            let cells = choose(&records.clone().into(), count);
            prop_assert!(cells.len() <= count && cells.iter().all(|cell| !cell.is_empty()));
            prop_assert!(cells.windows(2).all(|pair| pair[0].end == pair[1].start));
            prop_assert_eq!(cells.last().map_or(0, |last| last.end), records.end);
            for mark in [committed, committed + first, committed + second] {
                prop_assert!(mark == records.end || cells.iter().any(|cell| cell.start == mark));
            }
        }
    }
}
