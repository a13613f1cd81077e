//! Follows each group from one snapshot on, until the later snapshots show how it consumes.
//!
//! Only the methods `record*` change anything. [`progress`] has what they record. The rules for which groups to wait
//! for are in [`kafka`] and [`kaas`].

mod kaas;
mod kafka;
mod progress;

use std::collections::BTreeMap;
use std::rc::Rc;

use self::progress::GroupProgress;
use super::Start;
use super::copy::ClusterCopy;
use crate::detectors::changes::baseline::Baseline;
use crate::detectors::changes::halted;
use crate::evidence::changes::progress::GroupPair;
use crate::evidence::replicas::Replicas;
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::Problem;
use crate::registry;

pub(super) use self::kaas::committed_since;

/// What the snapshots since one of them have shown of the groups.
pub(super) struct GroupWatch {
    /// The snapshot from which progress is measured.
    pub first: Rc<ClusterCopy>,
    /// Whether any group has committed since `first`.
    pub has_commits: bool,
    /// The groups of Apache Kafka. kaas needs no record, because each offsets file has the time of its last commit.
    progress: BTreeMap<String, GroupProgress>,
}

impl GroupWatch {
    pub const fn since(first: Rc<ClusterCopy>) -> Self {
        Self { first, has_commits: false, progress: BTreeMap::new() }
    }

    /// Records the commits that a snapshot shows. `start` is `None` until the step has run.
    pub fn record(&mut self, copy: &ClusterCopy, start: Option<&Start>, ignore: &Ignore) {
        self.has_commits |= kaas::has_commits(&self.first, copy);
        for pair in pairs(&self.first, copy, ignore) {
            self.has_commits |= pair.changes.iter().any(|change| change.consumed > 0);
            let progress = self.progress.entry(pair.id.to_owned()).or_default();
            progress.record(&pair);
            if let Some(Start { earlier, before }) = start
                && let Some(old) = before.tables().and_then(|tables| tables.groups.get(pair.id))
            {
                progress.record_recovery(&pair, old, &Baseline::of(pair.id, earlier.tables(), old));
            }
        }
    }

    /// Before the step: the groups whose pace the snapshots up to this one do not show.
    pub fn with_unknown_pace(&self, copy: &ClusterCopy, ignore: &Ignore) -> Vec<String> {
        let mut ids = self.kafka_groups(copy, ignore, kafka::has_unknown_pace);
        ids.extend(kaas::possibly_stopping(&self.first, copy, ignore).unwrap_or_default());
        ids
    }

    /// After the step: the groups that have yet to show that they consume as they did up to `before`.
    pub fn not_recovered(
        &self,
        before: &ClusterCopy,
        copy: &ClusterCopy,
        ignore: &Ignore,
    ) -> Vec<String> {
        let mut ids = self.kafka_groups(copy, ignore, |group, _| kafka::has_not_recovered(group));
        ids.extend(kaas::not_resumed(before, &self.first, copy, ignore).unwrap_or_default());
        ids
    }

    /// The groups that count as recovered although a few records are left.
    pub fn with_leftover_records(&self) -> impl Iterator<Item = &String> {
        self.progress
            .iter()
            .filter(|(_, group)| kafka::has_leftover_records(group))
            .map(|(id, _)| id)
    }

    fn kafka_groups(
        &self,
        copy: &ClusterCopy,
        ignore: &Ignore,
        applies: impl Fn(&GroupProgress, &GroupPair<'_>) -> bool,
    ) -> Vec<String> {
        pairs(&self.first, copy, ignore)
            .filter(|pair| self.progress.get(pair.id).is_some_and(|group| applies(group, pair)))
            .map(|pair| pair.id.to_owned())
            .collect()
    }
}

/// The outage that a Kafka group with members shows, if it has committed nothing in a partition between these snapshots.
pub(super) fn outage(first: &ClusterCopy, copy: &ClusterCopy, ignore: &Ignore) -> Option<Problem> {
    let replicas = Replicas::of(copy.tables()?, &copy.extras);
    halted::in_tables(&Vec::from_iter(pairs(first, copy, ignore)), &replicas)
}

/// Each Kafka group that has offsets in both snapshots, without the topics whose progress the user ignores.
fn pairs<'c>(
    first: &'c ClusterCopy,
    copy: &'c ClusterCopy,
    ignore: &Ignore,
) -> impl Iterator<Item = GroupPair<'c>> {
    let groups = copy.tables().into_iter().flat_map(|tables| &tables.groups);
    groups.filter_map(|(id, group)| {
        let mut pair = GroupPair::since(first.tables()?, id, group)?;
        pair.changes.retain(|change| !is_ignored(ignore, id, change.topic));
        (!pair.changes.is_empty()).then_some(pair)
    })
}

fn is_ignored(ignore: &Ignore, group: &str, topic: &str) -> bool {
    let covers = |code| ignore.covers(&Subject::of_group(group, code).with(Field::Topic, topic));
    !ignore.is_empty()
        && (covers(registry::CONSUMPTION_STOPPED) || covers(registry::PROGRESS_UNKNOWN))
}
