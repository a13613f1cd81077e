//! The changes of a group's committed offsets in a run.

use std::collections::BTreeMap;

use orrery_model::assignor::Partition;
use orrery_model::base::time::Millis;
use orrery_model::kaas::offsets::parse_key;
use orrery_model::kaas::rules::{FENCE, FENCED_FIRST, STAGED_STRANDED};
use orrery_model::protocol::event::{Event, EventKind, PartitionOffset};
use orrery_model::sim::System;

/// A new committed offset of a partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Commit {
    pub at: Millis,
    /// `None` if it was deleted or lost.
    pub offset: Option<i64>,
}

/// The changes by partition, oldest first.
pub type Commits = BTreeMap<Partition, Vec<Commit>>;

/// Replays the commits, loads and deletions among `events`. A transactional commit counts when its
/// transaction commits, and one that kaas' fence rejects does not count.
pub fn commits<'e>(events: impl IntoIterator<Item = &'e Event>, group: &str) -> Commits {
    let is_own = |event: &&Event| match &event.what {
        EventKind::FileRemoved { .. } => event.offsets_file_group() == Some(group),
        _ => event.group.as_deref() == Some(group),
    };
    let mut events = events.into_iter().filter(is_own).peekable();
    let (mut all, mut open) = (Commits::new(), BTreeMap::<_, Vec<_>>::new());
    while let Some(event) = events.next() {
        let (at, is_fenced) = (
            event.at,
            events.peek().is_some_and(|next| next.rule.as_str() == FENCE.id && is_fenced(next)),
        );
        let mut add = |offsets: &[PartitionOffset], is_kept: bool| {
            for committed in offsets {
                let (topic, partition) = (committed.topic.clone(), committed.partition);
                let offset = committed.offset.filter(|_| is_kept);
                all.entry(Partition { topic, partition }).or_default().push(Commit { at, offset });
            }
        };
        match &event.what {
            EventKind::OffsetsStored { offsets, producer } => match producer {
                Some(_) => open.entry(*producer).or_default().extend_from_slice(offsets),
                None if is_fenced => {}
                None => add(offsets, true),
            },
            EventKind::TransactionEnded { .. } if event.rule.as_str() == STAGED_STRANDED.id => {}
            EventKind::TransactionEnded { producer, commit } => {
                add(&open.remove(producer).filter(|_| *commit).unwrap_or_default(), true);
            }
            EventKind::OffsetsRemoved { offsets } => add(offsets, false),
            what if event.deletes_group() || matches!(what, EventKind::FileRemoved { .. }) => {
                all.values_mut().for_each(|commits| commits.push(Commit { at, offset: None }));
            }
            _ => {}
        }
    }
    all
}

/// Whether kaas rejected a write because the offsets file has a newer fence.
pub fn is_fenced(event: &Event) -> bool {
    matches!(event.what, EventKind::FileWriteFailed { .. })
        && [FENCE.id, FENCED_FIRST.id].contains(&event.rule.as_str())
}

/// Adds what kaas has lost by writing the group's file without loading it.
pub(super) fn add_overwrites(all: &mut Commits, system: &System, group: &str) {
    let overwrites = system.kaas().into_iter().flat_map(|kaas| kaas.lost_offsets().overwrites());
    for lost in overwrites.filter(|lost| *lost.group == *group) {
        let Some((topic, partition)) = parse_key(&lost.key) else {
            continue;
        };
        let commits = all.entry(Partition { topic: topic.into(), partition }).or_default();
        // A commit in the same millisecond comes later, or else the offset would not be lost.
        let index = commits.partition_point(|commit| commit.at < lost.at);
        commits.insert(index, Commit { at: lost.at, offset: lost.left });
    }
}
