//! What a group did before the step, between the earlier snapshot and the first one.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_input::tables::{Group, Tables};

use crate::evidence::LAG_MIN;
use crate::evidence::changes::progress::{
    COMMIT_MS_MAX, Change, Flow, GroupPair, MARKER_LAG, hides_owners,
};

/// How a group consumed a partition before the step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Pace {
    /// It kept up, or the snapshots do not show otherwise.
    Current,
    /// It committed, with a lag too old for a rare commit to explain it.
    Behind,
    /// Its consumer had left, or committed nothing for longer than any usual commit interval.
    Stopped,
}

impl Pace {
    /// `pair` is the group in the earlier and in the first snapshot.
    pub(crate) fn of(change: &Change<'_>, pair: &GroupPair<'_>) -> Self {
        let is_old = change.flow().is_old(pair.interval_ms);
        let is_overdue = pair.interval_ms.is_some_and(|ms| ms >= COMMIT_MS_MAX);
        let has_stopped = if change.new.member.is_some() || hides_owners(pair.new) {
            change.consumed == 0 && is_overdue && change.before > MARKER_LAG
        } else {
            // A job that assigns its own partitions commits without members.
            change.old.member.is_some()
                || hides_owners(pair.old)
                || change.consumed == 0 && (is_overdue || is_old || change.after <= MARKER_LAG)
        };
        if has_stopped {
            Self::Stopped
        } else if change.consumed > 0 && is_old && change.after >= LAG_MIN {
            Self::Behind
        } else {
            Self::Current
        }
    }
}

/// The partitions of one group that were not current. It is empty without an earlier snapshot.
#[derive(Default)]
pub struct Baseline<'g> {
    /// The pace of each partition, and the number of records that the group consumed from it.
    partitions: BTreeMap<(&'g Arc<str>, u32), (Pace, u64)>,
    interval_ms: u64,
}

impl<'g> Baseline<'g> {
    pub fn of(id: &'g str, earlier: Option<&'g Tables>, before: &'g Group) -> Self {
        let mut baseline = Self::default();
        if let Some(pair) = earlier.and_then(|earlier| GroupPair::since(earlier, id, before)) {
            baseline.interval_ms = pair.interval_ms.unwrap_or_default();
            for change in &pair.changes {
                let entry = match Pace::of(change, &pair) {
                    Pace::Current => continue,
                    Pace::Behind => (Pace::Behind, change.flow().consumed),
                    Pace::Stopped => (Pace::Stopped, 0),
                };
                baseline.partitions.insert((change.topic, change.partition), entry);
            }
        }
        baseline
    }

    fn get(&self, change: &Change<'_>) -> (Pace, u64) {
        let entry = self.partitions.get(&(change.topic, change.partition));
        entry.copied().unwrap_or((Pace::Current, 0))
    }

    pub(crate) fn pace(&self, change: &Change<'_>) -> Pace {
        self.get(change).0
    }

    /// Whether the `flow` of these partitions in `interval_ms` is under two thirds both of their former
    /// pace and of what arrived. Each commit is taken to be up to `delay_ms` late, in the group's favour.
    pub(crate) fn is_slower(
        &self,
        changes: &[&Change<'_>],
        flow: Flow,
        interval_ms: u64,
        delay_ms: u64,
    ) -> bool {
        let former = changes.iter().map(|change| self.get(change).1).fold(0, u64::saturating_add);
        let committed_ms = interval_ms.saturating_sub(delay_ms);
        let at_former_pace = former
            .saturating_mul(committed_ms)
            .checked_div(self.interval_ms.saturating_add(delay_ms));
        let arrived = flow.arriving(committed_ms, Some(interval_ms)).unwrap_or(0).max(1);
        let expected = at_former_pace.map_or(0, |count| count.min(arrived));
        flow.after >= LAG_MIN && flow.consumed.saturating_mul(3) < expected.saturating_mul(2)
    }
}
