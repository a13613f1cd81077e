//! Bulk routing of group ids, with flat arrays and no allocation per id.
//!
//! A [`Placement`] stores two numbers per id: its hash and its *bucket*, which is the pinned broker
//! or else the hash slot. While the number of slots is unchanged, evaluating a health change takes
//! one table lookup per id.

use std::borrow::Cow;
use std::num::NonZeroU32;

use crate::base::cast::{u32_of, usize_of};
use crate::base::hash::bulk::{hash_each, line_end};
use crate::base::lookup::Lookup;
use crate::kaas::routing::{Brokers, NONE};

/// Routing data for many ids, in input order.
#[derive(Clone, Debug)]
pub struct Placement {
    hashes: Vec<u32>,
    /// Per id, an index into `pinned_brokers`, or their count plus the hash slot.
    buckets: Vec<u32>,
    pinned_brokers: Vec<String>,
    /// The number of slots that `buckets` was computed for.
    slots: u32,
}

/// The `consumerGroups` entries, indexed by group id.
#[derive(Clone, Debug)]
pub struct Entries<'a> {
    by_group: Lookup<&'a str, u32>,
    /// Distinct brokers of the entries, in order of first appearance.
    pinned_brokers: Vec<&'a str>,
}

/// An id that another broker coordinates after a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Move {
    /// Position of the id among those loaded, from 0.
    pub key: u32,
    /// Index of the coordinator, if any, in the old broker set.
    pub from: Option<u32>,
    /// Index of the coordinator, if any, in the new broker set.
    pub to: Option<u32>,
}

/// How many ids each broker coordinates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Load {
    /// Count per broker index. Ids pinned to a duplicated broker count toward its first index.
    pub rows: Vec<u32>,
    /// Count per broker that appears only in entries, in order of first appearance.
    pub unlisted: Vec<(String, u32)>,
    /// Unpinned ids that have no coordinator because no broker is alive.
    pub nobody: u32,
}

/// Why ids could not be loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlacementError {
    /// The id at this position, from 0, is not UTF-8.
    NotUtf8 {
        /// Position of the id, from 0.
        index: u32,
    },
    /// More ids than [`KEYS_MAX`].
    TooMany,
}

impl Placement {
    /// Loads ids: one hash, one remainder and at most one lookup each.
    ///
    /// # Errors
    /// [`PlacementError::TooMany`] beyond [`KEYS_MAX`] ids.
    pub fn of<'a>(
        keys: impl IntoIterator<Item = &'a str>,
        entries: &Entries<'_>,
        brokers: &Brokers,
    ) -> Result<Self, PlacementError> {
        let keys = keys.into_iter().take(usize_of(KEYS_MAX).saturating_add(1));
        let expected = keys.size_hint().0;
        let (mut hashes, mut buckets) =
            (Vec::with_capacity(expected), Vec::with_capacity(expected));
        let (hash_tier, slots) = (u32_of(entries.pinned_brokers.len()), brokers.slots());
        let divisor = divisor(slots);
        hash_each(keys, |hash, key| {
            hashes.push(hash);
            let bucket = entries.bucket_of(key);
            buckets.push(bucket.unwrap_or_else(|| hash_tier.saturating_add(hash % divisor)));
        });
        if hashes.len() > usize_of(KEYS_MAX) {
            return Err(PlacementError::TooMany);
        }
        let pinned_brokers = entries.pinned_brokers.iter().map(|&id| id.to_owned()).collect();
        Ok(Self { hashes, buckets, pinned_brokers, slots })
    }

    /// Loads unpinned ids from their hashes, as computed by [`hash_lines`].
    ///
    /// # Errors
    /// [`PlacementError::TooMany`] beyond [`KEYS_MAX`] ids.
    pub fn of_hashes(hashes: Vec<u32>, brokers: &Brokers) -> Result<Self, PlacementError> {
        if hashes.len() > usize_of(KEYS_MAX) {
            return Err(PlacementError::TooMany);
        }
        let (slots, divisor) = (brokers.slots(), divisor(brokers.slots()));
        let buckets = hashes.iter().map(|&hash| hash % divisor).collect();
        Ok(Self { hashes, buckets, pinned_brokers: Vec::new(), slots })
    }

    /// Recomputes the buckets for this broker set, which speeds up queries with the same number of
    /// slots. Results are unaffected.
    pub fn fit(&mut self, brokers: &Brokers) {
        if let Cow::Owned(buckets) = self.buckets_for(brokers) {
            self.buckets = buckets;
            self.slots = brokers.slots();
        }
    }

    /// The coordinator's index for each id: the pinned broker regardless of health, or else the one
    /// selected by hash. [`NONE`] if the pinned broker is not listed or the hash finds no alive
    /// broker.
    #[must_use]
    pub fn coordinators(&self, brokers: &Brokers) -> Vec<u32> {
        let mut coordinators = Vec::new();
        self.coordinators_into(brokers, &mut coordinators);
        coordinators
    }

    /// Like [`Placement::coordinators`], but clears and reuses a buffer.
    pub fn coordinators_into(&self, brokers: &Brokers, coordinators: &mut Vec<u32>) {
        let by_bucket = self.by_bucket(brokers);
        coordinators.clear();
        coordinators.extend(self.buckets_for(brokers).iter().map(|&bucket| at(&by_bucket, bucket)));
    }

    /// The ids that change coordinator between two broker sets, in input order. Brokers are
    /// compared by id, so the sets may differ. Pinned ids never move.
    #[must_use]
    pub fn moved(&self, before: &Brokers, after: &Brokers) -> Vec<Move> {
        let (buckets_before, buckets_after) = (self.buckets_for(before), self.buckets_for(after));
        let (rows_before, rows_after) = (self.by_bucket(before), self.by_bucket(after));
        // Map both sets to each broker's first index in `after`, so that equal indexes mean equal
        // ids.
        let same: Vec<u32> =
            before.ids().iter().map(|id| after.index_of(id).unwrap_or(NONE)).collect();
        let first: Vec<u32> =
            after.ids().iter().map(|id| after.index_of(id).unwrap_or(NONE)).collect();
        let hash_tier = u32_of(self.pinned_brokers.len());
        let mut moved = Vec::new();
        for ((key, &bucket_before), &bucket_after) in
            (0..).zip(buckets_before.iter()).zip(buckets_after.iter())
        {
            if bucket_before < hash_tier {
                continue;
            }
            let (from, to) = (at(&rows_before, bucket_before), at(&rows_after, bucket_after));
            let stays = if from == NONE {
                to == NONE
            } else {
                to != NONE && at(&same, from) == at(&first, to)
            };
            if !stays {
                moved.push(Move { key, from: some(from), to: some(to) });
            }
        }
        moved
    }

    /// How many ids each broker coordinates.
    #[must_use]
    pub fn load(&self, brokers: &Brokers) -> Load {
        let by_bucket = self.by_bucket(brokers);
        // The extra bucket holds the ids when there are no slots.
        let mut count_by_bucket = vec![0_u32; by_bucket.len().saturating_add(1)];
        for &bucket in self.buckets_for(brokers).iter() {
            if let Some(count) = count_by_bucket.get_mut(usize_of(bucket)) {
                *count = count.saturating_add(1);
            }
        }
        let mut load = Load { rows: vec![0; brokers.ids().len()], unlisted: Vec::new(), nobody: 0 };
        for (bucket, &count) in (0..).zip(&count_by_bucket) {
            match (
                load.rows.get_mut(usize_of(at(&by_bucket, bucket))),
                self.pinned_brokers.get(usize_of(bucket)),
            ) {
                (Some(row), _) => *row = row.saturating_add(count),
                (None, Some(id)) => load.unlisted.push((id.clone(), count)),
                (None, None) => load.nobody = load.nobody.saturating_add(count),
            }
        }
        load
    }

    /// FNV-1a 32 of each id.
    #[must_use]
    pub fn hashes(&self) -> &[u32] {
        &self.hashes
    }

    /// The broker to which the id at this position is pinned, if any.
    #[must_use]
    pub fn entry(&self, key: u32) -> Option<&str> {
        let bucket = self.buckets.get(usize_of(key))?;
        self.pinned_brokers.get(usize_of(*bucket)).map(String::as_str)
    }

    /// Number of ids.
    #[must_use]
    pub fn len(&self) -> u32 {
        u32_of(self.hashes.len())
    }

    /// Whether no id was loaded.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.hashes.is_empty()
    }

    /// The buckets for this broker set, borrowed if the number of slots is unchanged.
    fn buckets_for(&self, brokers: &Brokers) -> Cow<'_, [u32]> {
        if brokers.slots() == self.slots {
            return Cow::Borrowed(&self.buckets);
        }
        let (hash_tier, divisor) = (u32_of(self.pinned_brokers.len()), divisor(brokers.slots()));
        let rebucket = |(&bucket, &hash): (&u32, &u32)| {
            if bucket < hash_tier { bucket } else { hash_tier.saturating_add(hash % divisor) }
        };
        Cow::Owned(self.buckets.iter().zip(&self.hashes).map(rebucket).collect())
    }

    /// The coordinator's index for each bucket, or [`NONE`].
    fn by_bucket(&self, brokers: &Brokers) -> Vec<u32> {
        let pinned_brokers =
            self.pinned_brokers.iter().map(|id| brokers.index_of(id).unwrap_or(NONE));
        pinned_brokers.chain(brokers.coordinators_by_slot().iter().copied()).collect()
    }
}

impl<'a> Entries<'a> {
    /// No entries: every id is placed by hash.
    #[must_use]
    pub fn none() -> Self {
        Self::of([])
    }

    /// Entries as (group id, broker id) in file order. The first entry of a group wins, as for kaas' readers
    /// (kaas-rs/kaas 44f5471, assignment.rs).
    #[must_use]
    pub fn of(entries: impl IntoIterator<Item = (&'a str, &'a str)>) -> Self {
        let entries = entries.into_iter();
        let mut by_group = Lookup::with_capacity(entries.size_hint().0);
        let mut by_broker = Lookup::with_capacity(0);
        let mut pinned_brokers = Vec::new();
        for (group, broker) in entries {
            if by_group.get(&group).is_some() {
                continue;
            }
            let bucket =
                by_broker.get(&broker).copied().unwrap_or_else(|| u32_of(pinned_brokers.len()));
            if by_broker.insert(broker, bucket).is_none() {
                pinned_brokers.push(broker);
            }
            by_group.insert(group, bucket);
        }
        Self { by_group, pinned_brokers }
    }

    #[inline]
    fn bucket_of(&self, group: &str) -> Option<u32> {
        // Avoids hashing every id a second time when there are no entries.
        if self.pinned_brokers.is_empty() { None } else { self.by_group.get(&group).copied() }
    }
}

/// Routes ids by hash without building a [`Placement`]. Returns each coordinator's index, or
/// [`NONE`].
#[must_use]
pub fn coordinators_of<'a>(keys: impl IntoIterator<Item = &'a str>, brokers: &Brokers) -> Vec<u32> {
    let (by_slot, divisor) = (brokers.coordinators_by_slot(), divisor(brokers.slots()));
    let keys = keys.into_iter();
    let mut coordinators = Vec::with_capacity(keys.size_hint().0);
    hash_each(keys, |hash, _| coordinators.push(at(by_slot, hash % divisor)));
    coordinators
}

/// As [`coordinators_of`], for UTF-8 text in which a line feed ends each id, as [`lines`] reads it.
///
/// # Errors
/// [`PlacementError::NotUtf8`] for the first invalid id.
pub fn coordinators_of_lines(bytes: &[u8], brokers: &Brokers) -> Result<Vec<u32>, PlacementError> {
    let mut coordinators = Vec::new();
    hash_lines(bytes, &mut coordinators)?;
    coordinators_of_hashes(&mut coordinators, brokers);
    Ok(coordinators)
}

/// As [`coordinators_of`], for hashes; each is replaced by the index of its coordinator.
pub fn coordinators_of_hashes(hashes: &mut [u32], brokers: &Brokers) {
    let by_slot = brokers.coordinators_by_slot();
    crate::base::hash::bulk::look_up(hashes, divisor(brokers.slots()), by_slot, NONE);
}

/// Appends the hash of each id in the format of [`lines`]. Input may come in chunks that end at id
/// boundaries.
///
/// # Errors
/// [`PlacementError::NotUtf8`] for the first invalid id, counted from the start of `hashes`;
/// [`PlacementError::TooMany`] beyond [`KEYS_MAX`] hashes. On error `hashes` is unchanged.
pub fn hash_lines(bytes: &[u8], hashes: &mut Vec<u32>) -> Result<(), PlacementError> {
    let before = hashes.len();
    utf8(bytes).map_err(|error| match error {
        PlacementError::NotUtf8 { index } => {
            PlacementError::NotUtf8 { index: index.saturating_add(u32_of(before)) }
        }
        other => other,
    })?;
    crate::base::hash::bulk::hash_lines(bytes, hashes);
    if hashes.len() > usize_of(KEYS_MAX) {
        hashes.truncate(before);
        return Err(PlacementError::TooMany);
    }
    Ok(())
}

/// Splits UTF-8 text into ids, each terminated by a line feed. The last terminator is optional and
/// ids may be empty: `a\n\nb` has three ids, and empty text has none. Carriage returns and spaces
/// are part of the id.
///
/// # Errors
/// [`PlacementError::NotUtf8`] for the first invalid id.
pub fn lines(bytes: &[u8]) -> Result<impl Iterator<Item = &str>, PlacementError> {
    Ok(Lines { rest: utf8(bytes)? })
}

/// The iterator behind [`lines`]. Faster than `str::split_terminator` on short lines.
struct Lines<'a> {
    rest: &'a str,
}

impl<'a> Iterator for Lines<'a> {
    type Item = &'a str;

    #[inline]
    fn next(&mut self) -> Option<Self::Item> {
        if self.rest.is_empty() {
            return None;
        }
        // A line feed is ASCII, so both cuts are on character boundaries.
        let end = line_end(self.rest.as_bytes());
        let key = self.rest.get(..end).unwrap_or_default();
        self.rest = self.rest.get(end.saturating_add(1)..).unwrap_or_default();
        Some(key)
    }
}

fn utf8(bytes: &[u8]) -> Result<&str, PlacementError> {
    std::str::from_utf8(bytes).map_err(|error| {
        // The number of line feeds before the invalid byte is the index of its id.
        let valid = bytes.iter().take(error.valid_up_to());
        PlacementError::NotUtf8 { index: u32_of(valid.filter(|&&byte| byte == b'\n').count()) }
    })
}

/// The value at an index of a table, [`NONE`] beyond its end.
#[inline]
fn at(table: &[u32], index: u32) -> u32 {
    table.get(usize_of(index)).copied().unwrap_or(NONE)
}

/// The hash divisor. Without slots, all ids share one bucket that maps to no broker.
fn divisor(slots: u32) -> NonZeroU32 {
    NonZeroU32::new(slots).unwrap_or(NonZeroU32::MIN)
}

fn some(index: u32) -> Option<u32> {
    if index == NONE { None } else { Some(index) }
}

/// Maximum number of ids in a placement.
pub const KEYS_MAX: u32 = 100_000_000;

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::protocol::design::Divisor;

    proptest! {
        #![proptest_config(orrery_testing::random::property(256))]

        #[test]
        fn bulk_routing_matches_single_lookups(
            groups in ids(40),
            entries in prop::collection::vec(("[a-e]{0,2}", "b[0-9]"), 0..8),
            before in broker_set(),
            after in broker_set(),
        ) {
            let entries: Vec<(&str, &str)> = entries.iter().map(|(group, broker)| (group.as_str(), broker.as_str())).collect();
            let placement = Placement::of(groups.iter().map(String::as_str), &Entries::of(entries.iter().copied()), &before).unwrap();

            let mut moved = Vec::new();
            let mut fitted = placement.clone();
            fitted.fit(&after);
            for (key, group) in (0..).zip(&groups) {
                let entry = entries.iter().find(|(of, _)| of == group).map(|(_, broker)| *broker);
                prop_assert_eq!(placement.entry(key), entry);
                let owner = |brokers: &Brokers| match entry {
                    Some(broker) => brokers.index_of(broker),
                    None => brokers.route(group).coordinator,
                };
                for brokers in [&before, &after] {
                    prop_assert_eq!(some(placement.coordinators(brokers)[usize_of(key)]), owner(brokers));
                    prop_assert_eq!(some(fitted.coordinators(brokers)[usize_of(key)]), owner(brokers));
                }
                let (from, to) = (owner(&before), owner(&after));
                let name = |brokers: &'_ Brokers, index: Option<u32>| index.and_then(|index| brokers.id(index)).map(str::to_owned);
                if entry.is_none() && name(&before, from) != name(&after, to) {
                    moved.push(Move { key, from, to });
                }
            }
            prop_assert_eq!(&placement.moved(&before, &after), &moved);
            prop_assert_eq!(&fitted.moved(&before, &after), &moved);

            let load = placement.load(&after);
            let coordinators = placement.coordinators(&after);
            for (row, &count) in (0..).zip(&load.rows) {
                prop_assert_eq!(coordinators.iter().filter(|&&index| index == row).count(), usize_of(count));
            }
            let unlisted: u32 = load.unlisted.iter().map(|(_, count)| count).sum();
            prop_assert_eq!(coordinators.iter().filter(|&&index| index == NONE).count(), usize_of(unlisted + load.nobody));
        }

        #[test]
        fn all_input_forms_agree(groups in ids(40), brokers in broker_set(), last in any::<bool>()) {
            let groups: Vec<String> = groups.iter().map(|group| group.replace('\n', "")).collect();
            let mut text = groups.iter().map(|group| format!("{group}\n")).collect::<String>();
            // The last line feed is optional unless the last id is empty.
            if last && groups.last().is_some_and(|group| !group.is_empty()) {
                text.pop();
            }
            let keys = || groups.iter().map(String::as_str);
            let by_keys = Placement::of(keys(), &Entries::none(), &brokers).unwrap();
            let by_lines = Placement::of(lines(text.as_bytes()).unwrap(), &Entries::none(), &brokers).unwrap();
            prop_assert_eq!(by_keys.hashes(), by_lines.hashes());
            prop_assert_eq!(&by_keys.coordinators(&brokers), &by_lines.coordinators(&brokers));
            prop_assert_eq!(by_keys.coordinators(&brokers), coordinators_of(keys(), &brokers));
            prop_assert_eq!(coordinators_of_lines(text.as_bytes(), &brokers).unwrap(), coordinators_of(keys(), &brokers));
            let mut hashes = vec![7];
            hash_lines(text.as_bytes(), &mut hashes).unwrap();
            let pieces = Placement::of_hashes(hashes.split_off(1), &brokers).unwrap();
            prop_assert_eq!(pieces.hashes(), by_keys.hashes());
            prop_assert_eq!(pieces.coordinators(&brokers), coordinators_of(keys(), &brokers));
            let mut replaced = pieces.hashes().to_vec();
            coordinators_of_hashes(&mut replaced, &brokers);
            prop_assert_eq!(replaced, coordinators_of(keys(), &brokers));
            prop_assert_eq!(lines(text.as_bytes()).unwrap().collect::<Vec<_>>(), text.split_terminator('\n').collect::<Vec<_>>());
            prop_assert_eq!(lines(text.as_bytes()).unwrap().collect::<Vec<_>>(), keys().collect::<Vec<_>>());
        }
    }

    #[test]
    fn only_line_feeds_separate_ids() {
        let read = |text: &'static str| {
            let keys: Vec<_> = lines(text.as_bytes()).unwrap().collect();
            assert_eq!(keys, text.split_terminator('\n').collect::<Vec<_>>());
            keys
        };
        assert!(read("").is_empty());
        assert_eq!(read("\n"), [""]);
        assert_eq!(read("a"), ["a"]);
        assert_eq!(read("a\n"), ["a"]);
        assert_eq!(read("a\n\nb"), ["a", "", "b"]);
        assert_eq!(read("12345678\n1234567\n123456\n").len(), 3);
        assert_eq!(read("a\r\n \n\0\u{2028}b"), ["a\r", " ", "\0\u{2028}b"]);
    }

    #[test]
    fn invalid_utf8_reports_the_id_index() {
        let error = |bytes: &[u8]| lines(bytes).err().unwrap();
        assert_eq!(error(b"\xff"), PlacementError::NotUtf8 { index: 0 });
        assert_eq!(
            error(
                "caf\u{e9}\n\nb\n"
                    .as_bytes()
                    .iter()
                    .chain(b"a\xc3\nb")
                    .copied()
                    .collect::<Vec<_>>()
                    .leak()
            ),
            PlacementError::NotUtf8 { index: 3 }
        );
    }

    #[test]
    fn pinned_ids_ignore_broker_health() {
        let brokers = Brokers::from_ids(&["a", "b", "c"], &["a", "b", "c"]);
        let entries = Entries::of([("g", "b"), ("g", "c"), ("h", "gone")]);
        let placement = Placement::of(["g", "h", "group-1"], &entries, &brokers).unwrap();
        assert_eq!(placement.coordinators(&brokers), [1, NONE, 1]);
        let down = brokers.clone().with_alive("b", false);
        assert_eq!(placement.coordinators(&down), [1, NONE, 2]);
        assert_eq!(placement.moved(&brokers, &down), [Move { key: 2, from: Some(1), to: Some(2) }]);
        let load = Load { rows: vec![0, 1, 1], unlisted: vec![("gone".to_owned(), 1)], nobody: 0 };
        assert_eq!(placement.load(&down), load);
    }

    fn ids(most: usize) -> impl Strategy<Value = Vec<String>> {
        prop::collection::vec(prop_oneof!["[a-e]{0,2}", "\\PC{0,12}", any::<String>()], 0..most)
    }

    fn broker_set() -> impl Strategy<Value = Brokers> {
        let id = || prop::collection::vec("b[0-9]", 0..8);
        let divisor = prop_oneof![Just(Divisor::FullBrokerSet), Just(Divisor::AliveCount)];
        (id(), id(), divisor)
            .prop_map(|(ids, alive, divisor)| Brokers::from_ids(&ids, &alive).with_divisor(divisor))
    }
}
