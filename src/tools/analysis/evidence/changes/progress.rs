//! What a group did in each partition between two tables, against what arrived there.
//!
//! A table has no time for a commit. But a lag is as old as the time in which so many records
//! arrive, so it tells a group that commits rarely from one that has stopped.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::iter::Sum;
use std::sync::Arc;

use orrery_input::tables::{Group, Offset, Tables};
use orrery_model::base::collect::Collect;

use crate::wording::listed_partitions;

pub(crate) use crate::evidence::clock::COMMIT_MS_MAX;

/// A lag of fewer records than this may all have arrived since the last commit.
pub(crate) const WAITING_MIN: u64 = 20;
/// A transaction marker leaves a lag of 1 in a partition that is fully consumed.
pub(crate) const MARKER_LAG: u64 = 1;

/// One group in both tables.
pub struct GroupPair<'g> {
    pub id: &'g str,
    pub old: &'g Group,
    pub new: &'g Group,
    pub interval_ms: Option<u64>,
    /// The partitions that can be compared, in the order of the second table.
    pub(crate) changes: Vec<Change<'g>>,
    /// The sum of `changes`, if there are any.
    pub total: Option<Total>,
}

/// The lags and advances of a group. Unlike in a [`Flow`], an offset that moved back counts negatively.
#[derive(Clone, Copy, Default)]
pub struct Total {
    pub before: u64,
    pub after: u64,
    pub consumed: i64,
    pub produced: i64,
}

impl<'g> GroupPair<'g> {
    /// `None` unless the `older` tables have the group, with an earlier time.
    pub fn since(older: &'g Tables, id: &'g str, new: &'g Group) -> Option<Self> {
        let old = older.groups.get(id)?;
        let elapsed_ms = u64::try_from(new.time_ms?.checked_sub(old.time_ms?)?).ok()?;
        (elapsed_ms > 0).then(|| Self::new(id, [old, new], Some(elapsed_ms)))
    }

    pub fn new(id: &'g str, [old, new]: [&'g Group; 2], interval_ms: Option<u64>) -> Self {
        let changes =
            Vec::from_iter(paired_rows(old, new).filter_map(|(old, new)| Change::of(old, new)));
        let mut total = None::<Total>;
        for change in &changes {
            let total = total.get_or_insert_default();
            total.before = total.before.saturating_add(change.before);
            total.after = total.after.saturating_add(change.after);
            total.consumed = total.consumed.saturating_add(change.consumed);
            total.produced = total.produced.saturating_add(change.produced);
        }
        Self { id, old, new, interval_ms, changes, total }
    }
}

/// Whether any table shows the group in a rebalance.
pub fn is_rebalancing(group: &Group) -> bool {
    group.rebalance().is_some()
}

/// Whether a partition may be consumed by a member although its row names none.
pub fn hides_owners(group: &Group) -> bool {
    is_rebalancing(group) || group.lacks_owners && !group.is_stopped()
}

/// The old and the new row of each partition that both tables have.
pub fn paired_rows<'g>(
    old: &'g Group,
    new: &'g Group,
) -> impl Iterator<Item = (&'g Offset, &'g Offset)> {
    let (earlier, rows) = (Rows::of(&old.offsets), new.offsets.iter().enumerate());
    rows.filter_map(move |(index, row)| Some((earlier.like(index, row)?, row)))
}

/// The records of one or more partitions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Flow {
    /// The lag in the first table.
    pub before: u64,
    /// The lag in the second table.
    pub after: u64,
    pub consumed: u64,
    pub produced: u64,
}

impl Flow {
    /// Whether the lag in the second table is too old for a rare commit to explain it.
    pub fn is_old(self, interval_ms: Option<u64>) -> bool {
        let arriving = self.arriving(COMMIT_MS_MAX, interval_ms);
        self.after > 0 && arriving.is_some_and(|arriving| self.after >= arriving)
    }

    /// How many records arrive in `ms`, if the tables are `interval_ms` apart.
    pub fn arriving(self, ms: u64, interval_ms: Option<u64>) -> Option<u64> {
        self.produced.saturating_mul(ms).checked_div(interval_ms?)
    }
}

impl Sum for Flow {
    fn sum<I: Iterator<Item = Self>>(flows: I) -> Self {
        flows.fold(Self::default(), |sum, flow| Self {
            before: sum.before.saturating_add(flow.before),
            after: sum.after.saturating_add(flow.after),
            consumed: sum.consumed.saturating_add(flow.consumed),
            produced: sum.produced.saturating_add(flow.produced),
        })
    }
}

type ByPartition<'g> = BTreeMap<Option<&'g (Arc<str>, u32)>, &'g Offset>;

/// Finds the row of a partition. It mostly has the same position in both tables.
pub(crate) struct Rows<'g> {
    rows: &'g [Offset],
    by_partition: OnceCell<ByPartition<'g>>,
}

impl<'g> Rows<'g> {
    pub const fn of(rows: &'g [Offset]) -> Self {
        Self { rows, by_partition: OnceCell::new() }
    }

    /// The row with the partition of `other`, which is at `index` in the other table.
    pub fn like(&self, index: usize, other: &Offset) -> Option<&'g Offset> {
        let same = self.rows.get(index).filter(|row| row.partition == other.partition);
        same.or_else(|| {
            let all = || self.rows.iter().map(|row| (row.partition.as_ref(), row)).into_map();
            let by_partition = self.by_partition.get_or_init(all);
            by_partition.get(&other.partition.as_ref()).copied()
        })
    }
}

/// A partition that has a committed offset in both tables.
pub(crate) struct Change<'g> {
    pub topic: &'g Arc<str>,
    pub partition: u32,
    pub old: &'g Offset,
    pub new: &'g Offset,
    /// The lag in the first table.
    pub before: u64,
    /// The lag in the second table.
    pub after: u64,
    pub consumed: i64,
    pub produced: i64,
}

impl<'g> Change<'g> {
    fn of(old: &'g Offset, new: &'g Offset) -> Option<Self> {
        let advance = |old: Option<u64>, new: Option<u64>| new?.checked_signed_diff(old?);
        let (topic, partition) = new.partition.as_ref()?;
        Some(Self {
            topic,
            partition: *partition,
            old,
            new,
            before: old.lag?,
            after: new.lag?,
            consumed: advance(old.committed, new.committed)?,
            produced: advance(old.end, new.end)?,
        })
    }

    pub fn flow(&self) -> Flow {
        Flow {
            before: self.before,
            after: self.after,
            consumed: self.consumed.unsigned_abs(),
            produced: self.produced.max(0).unsigned_abs(),
        }
    }
}

pub(crate) fn flow(changes: &[&Change<'_>]) -> Flow {
    changes.iter().map(|change| change.flow()).sum()
}

/// The first few partitions, as Kafka names them.
pub(crate) fn names(changes: &[&Change<'_>]) -> String {
    let sorted = changes.iter().map(|change| (&**change.topic, change.partition)).into_set();
    listed_partitions(sorted)
}

/// The partitions of each member, and each one without a known owner alone. A consumer works
/// through one partition's fetch before the next, so its partitions advance in turns.
pub(crate) fn by_member<'c, 'g>(changes: &[&'c Change<'g>]) -> Vec<Vec<&'c Change<'g>>> {
    let (mut shares, mut positions) = (Vec::<Vec<_>>::new(), BTreeMap::new());
    for &change in changes {
        let position = match &change.new.member {
            Some(member) => *positions.entry(member).or_insert(shares.len()),
            None => shares.len(),
        };
        match shares.get_mut(position) {
            Some(share) => share.push(change),
            None => shares.push(vec![change]),
        }
    }
    shares
}
