//! A set of offsets.

use std::collections::BTreeMap;
use std::ops::Range;

/// The end of each range by its start. No two ranges touch.
#[derive(Default)]
pub(super) struct Offsets(BTreeMap<i64, i64>);

impl Offsets {
    pub(super) fn insert(&mut self, Range { mut start, mut end }: Range<i64>) {
        while let Some((&first, &last)) = self.0.range(..=end).next_back()
            && last >= start
        {
            self.0.remove(&first);
            (start, end) = (start.min(first), end.max(last));
        }
        self.0.insert(start, end);
    }

    pub(super) fn contains(&self, offset: i64) -> bool {
        self.0.range(..=offset).next_back().is_some_and(|(_, end)| offset < *end)
    }

    /// The offset after the highest one.
    pub(super) fn end(&self) -> Option<i64> {
        self.0.values().next_back().copied()
    }

    /// The parts of a range that are in the set.
    pub(super) fn within(&self, range: Range<i64>) -> impl Iterator<Item = Range<i64>> {
        let first =
            self.0.range(..=range.start).next_back().map_or(range.start, |(start, _)| *start);
        self.0
            .range(first..)
            .take_while(move |(start, _)| **start < range.end)
            .map(move |(start, end)| range.start.max(*start)..range.end.min(*end))
            .filter(|part| !part.is_empty())
    }

    /// The parts of a range that are not in the set.
    pub(super) fn gaps(&self, range: Range<i64>) -> impl Iterator<Item = Range<i64>> {
        let mut next = range.start;
        self.within(range.clone())
            .chain(std::iter::once(range.end..range.end))
            .map(move |part| std::mem::replace(&mut next, part.end)..part.start)
            .filter(|gap| !gap.is_empty())
    }

    /// Frees the ranges that end before an offset.
    pub(super) fn forget_before(&mut self, offset: i64) {
        while let Some(first) = self.0.first_entry().filter(|first| *first.get() < offset) {
            first.remove();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use proptest::prelude::*;

    use super::Offsets;

    proptest! {
        #![proptest_config(orrery_testing::random::property(256))]

        #[test]
        fn it_equals_a_set_of_numbers(ranges in prop::collection::vec((0..40_i64, 1..6_i64), 0..12), from in 0..45_i64, to in 0..45_i64) {
            let (mut offsets, mut numbers) = (Offsets::default(), BTreeSet::new());
            for (start, length) in ranges {
                offsets.insert(start..start + length);
                numbers.extend(start..start + length);
            }
            let (inside, outside): (Vec<_>, Vec<_>) = (from..to).partition(|offset| numbers.contains(offset));
            prop_assert_eq!(Vec::from_iter(offsets.within(from..to).flatten()), inside);
            prop_assert_eq!(Vec::from_iter(offsets.gaps(from..to).flatten()), outside);
            prop_assert_eq!(offsets.contains(from), numbers.contains(&from));
        }
    }
}
