//! The released result of comparing two sets of tables.

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::base::messages::Message;
use orrery_model::kaas::movement::Move;
use orrery_model::localize_fields;
use serde::Serialize;

use crate::difference::ComparedTables;
use crate::difference::advice::trend::{self, Note};
use crate::evidence::changes::tables::TableChanges;
use crate::evidence::changes::topics::require_same_cluster;
use crate::evidence::changes::trend::{GroupLag, Trend};
use crate::evidence::changes::{DiffGaps, DiffTotals};
use crate::keys;

/// The result of [`diff`]. It has all fields of a [diff of volumes](crate::volume::diff::Diff).
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "system", rename = "kafka", rename_all = "camelCase")]
pub struct Diff {
    /// The worst trend and how many groups have it.
    #[serde(serialize_with = "Message::as_text")]
    pub headline: Message,
    /// The groups of both sides whose offsets either describes, worst trend and largest lag first.
    pub groups: Vec<GroupTrend>,
    /// The time between the tables, and what limits the comparison.
    #[serde(serialize_with = "Message::as_texts")]
    pub notes: Vec<Message>,
    /// The groups whose coordinator both sides show, and that has changed.
    pub moved: Vec<Move>,
    /// The groups that only the first tables name.
    pub only_before: Vec<String>,
    /// The groups that only the second tables name.
    pub only_after: Vec<String>,
    /// The counts. A group has `stayed` only if both sides show its coordinator.
    pub totals: DiffTotals,
    /// What could not be read.
    pub gaps: DiffGaps,
    /// Whether the second tables are older than the first. No trend is then given.
    pub reversed: bool,
}

localize_fields!(Diff: headline, groups, notes, moved, gaps);

/// One group in two sets of tables. Counts are in records, over the partitions with a committed
/// offset in both, and `None` if there are none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GroupTrend {
    /// The group.
    pub group_id: String,
    /// What its offsets did.
    pub trend: Trend,
    /// The trend and its numbers as a sentence.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
    /// The lag in the first tables.
    pub lag_before: Option<u64>,
    /// The lag in the second.
    pub lag_after: Option<u64>,
    /// How far the committed offsets have advanced.
    pub consumed: Option<i64>,
    /// How far the log end offsets have advanced.
    pub produced: Option<i64>,
    /// The time between the two tables.
    pub interval_ms: Option<u64>,
    /// The time after the second table until the lag is gone, if both rates stay the same.
    pub seconds_left: Option<u64>,
    /// The partitions that are left out, because one table has no committed offset for them.
    pub partitions_not_compared: u32,
}

localize_fields!(GroupTrend: text);

/// Compares two descriptions of a cluster. `interval_ms` replaces the times in the tables.
///
/// # Errors
/// The tables are from two clusters.
pub fn diff(before: &Tables, after: &Tables, interval_ms: Option<u64>) -> Result<Diff, Message> {
    require_same_cluster([before, after], [&Extras::default(); 2])?;
    let (changes, mut groups) = TableChanges::of([before, after], interval_ms, GroupLag::of);
    groups.sort_by_key(GroupLag::rank);
    let mut diff = without_groups(changes, &groups);
    diff.groups = groups.into_iter().map(|group| group.released()).collect();
    Ok(diff)
}

fn without_groups(changes: TableChanges, groups: &[GroupLag]) -> Diff {
    let notes = Note::all(groups, changes.totals);
    Diff {
        headline: trend::headline(groups, changes.reversed),
        groups: Vec::new(),
        notes: notes.into_iter().map(Note::message).collect(),
        moved: changes.moved,
        only_before: changes.only_before,
        only_after: changes.only_after,
        totals: changes.totals,
        gaps: changes.gaps,
        reversed: changes.reversed,
    }
}

impl ComparedTables {
    /// The diff without its groups, and with any lost or lower offsets in its headline.
    #[must_use]
    pub fn summary(&self) -> Diff {
        let mut diff = without_groups(self.changes.clone(), &self.groups);
        if let Some(harm) = self.offsets.harm() {
            diff.headline = harm;
        }
        if !self.offsets.lost.is_empty() {
            diff.notes
                .insert(0, keys::OFFSETS_DIFF_LOST_ADVICE_KAFKA.into());
        }
        diff
    }
}

impl GroupLag {
    /// The group as a [`Diff`] lists it.
    #[must_use]
    pub fn released(&self) -> GroupTrend {
        GroupTrend {
            group_id: self.id.clone(),
            trend: self.trend(),
            text: trend::text(self),
            lag_before: self.total.map(|total| total.before),
            lag_after: self.total.map(|total| total.after),
            consumed: self.total.map(|total| total.consumed),
            produced: self.total.map(|total| total.produced),
            interval_ms: self.interval_ms,
            seconds_left: self.seconds_left,
            partitions_not_compared: self.partitions.not_compared,
        }
    }
}
