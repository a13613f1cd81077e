//! An episode: a group's coordinator errors and moves, without a long pause between them.

use orrery_input::log::Signal::{
    CoordinatorFound, GroupLoaded, GroupUnloaded, Moved, NotAvailable, PartitionLoaded, WriteFailed,
};
use orrery_input::log::{Field, Signal};

use crate::group::Group;
use crate::rules::common::{RECOVERY, SECOND};
use crate::timeline::{Entry, Index};

/// Longer than two of the Java client's request timeouts. A longer pause ends an episode.
pub const PAUSE_MS: i64 = 65 * SECOND;
/// Creating `__consumer_offsets` or electing its leaders takes less than this.
pub(super) const ELECTION_MS: i64 = 15 * SECOND;
/// Errors that last this long are no longer those of one failover.
pub(super) const OUTAGE_MS: i64 = 2 * ELECTION_MS;
/// Loading or reconnecting for less than this does no harm.
pub(super) const BRIEF_MS: i64 = 5 * SECOND;
/// One closed connection is logged up to twice.
pub(super) const LOSSES_MIN: usize = 3;

/// An episode has `CoordinatorFound` only where the broker differs from the previous one.
pub(super) const MOVES: &[Signal] = &[Moved, GroupUnloaded, GroupLoaded, CoordinatorFound];

pub(super) struct Episode<'e, 'a> {
    pub entries: &'e [Entry<'a>],
    pub index: Index<'a>,
    pub first: Entry<'a>,
    pub last: Entry<'a>,
    /// Whether a consumer found a coordinator or joined after the last error.
    pub has_recovered: bool,
}

impl<'e, 'a> Episode<'e, 'a> {
    pub(super) fn new(entries: &'e [Entry<'a>], group: &Group<'a>) -> Option<Self> {
        let (first, last) = (*entries.first()?, *entries.last()?);
        let recovery = group.index.next_of_consumer(RECOVERY, &last);
        let has_recovered = recovery.is_some() || MOVES.contains(&last.signal());
        Some(Self {
            entries,
            index: Index::new(entries.iter().copied()),
            first,
            last,
            has_recovered,
        })
    }
    pub(super) fn select(&self, signals: &[Signal]) -> Vec<Entry<'a>> {
        self.entries.iter().filter(|entry| signals.contains(&entry.signal())).copied().collect()
    }
}

/// Whether the next line continues the episode of the one before it.
pub(super) fn continues(one: &Entry<'_>, next: &Entry<'_>, group: &Group<'_>) -> bool {
    let pause = next.at - load_ms(next) - one.at;
    let has_rejoined = || {
        group
            .index
            .next(&[Signal::Joined], one)
            .is_some_and(|joined| joined.at + BRIEF_MS < next.at)
    };
    // A coordinator that cannot write still completes joins.
    let cannot_write =
        [one, next].iter().all(|entry| matches!(entry.signal(), NotAvailable | WriteFailed));
    pause <= PAUSE_MS && (cannot_write || !has_rejoined())
}

/// A load is logged when it ends.
pub(super) fn load_ms(entry: &Entry<'_>) -> i64 {
    let ms = entry.number(Field::Ms).filter(|_| entry.signal() == PartitionLoaded);
    ms.and_then(|ms| u32::try_from(ms).ok()).map_or(0, i64::from)
}

/// Whether a broker's line reports trouble for all groups of an offsets partition.
pub(crate) fn is_partition_fault(entry: &Entry<'_>) -> bool {
    match entry.signal() {
        PartitionLoaded => entry.number(Field::Ms) >= Some(BRIEF_MS.unsigned_abs()),
        signal => {
            matches!(signal, NotAvailable | WriteFailed) && entry.get(Field::Partition).is_some()
        }
    }
}
