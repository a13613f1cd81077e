//! The rules for which groups of kaas the guard waits for. A volume shows no lag, only the time of each group's last commit.
//!
//! 1. [`possibly_stopping`]: before the step, the guard waits for a group until it is clear whether its consumers run.
//!    They do if they commit more than 10 s after the first snapshot. They have stopped if they commit nothing for 75 s.
//! 2. [`not_resumed`]: after the step, the guard waits for each group that has committed since 75 s before the step.
//!    It waits until that group has committed with all brokers back, but for at most 75 s.
//!
//! Both return `None` for Apache Kafka, and if the time of a snapshot is unknown.

use super::ClusterCopy;
use crate::evidence::changes::progress::COMMIT_MS_MAX;
use crate::evidence::clock::Clock;
use crate::ignore::{Ignore, Subject};
use crate::registry;

/// A consumer that was told to stop before the first snapshot makes its last commit within this time.
const CLOSE_MS: i64 = 10_000;
/// A group that has not committed for this long has stopped.
const SILENCE_MS: i64 = COMMIT_MS_MAX.cast_signed();

pub fn possibly_stopping(
    first: &ClusterCopy,
    copy: &ClusterCopy,
    ignore: &Ignore,
) -> Option<Vec<String>> {
    Some(last_committed_between(
        copy,
        time_of(copy)? - SILENCE_MS,
        time_of(first)? + CLOSE_MS,
        ignore,
    ))
}

/// `first` is the first snapshot in which all brokers were back.
pub fn not_resumed(
    before: &ClusterCopy,
    first: &ClusterCopy,
    copy: &ClusterCopy,
    ignore: &Ignore,
) -> Option<Vec<String>> {
    let back_ms = time_of(first)?;
    if time_of(copy)? - SILENCE_MS >= back_ms {
        return Some(Vec::new());
    }
    Some(last_committed_between(copy, time_of(before)? - SILENCE_MS, back_ms, ignore))
}

/// Whether any group has committed after the snapshot `first`.
pub fn has_commits(first: &ClusterCopy, copy: &ClusterCopy) -> bool {
    time_of(first).is_some_and(|first_ms| last_commits(copy).any(|(_, ms)| ms > first_ms))
}

/// The groups whose offsets file has other content than in the snapshot `first`. That needs no clock.
pub fn committed_since<'c>(
    first: &'c ClusterCopy,
    copy: &'c ClusterCopy,
) -> impl Iterator<Item = &'c String> {
    let volumes = first.volume().zip(copy.volume()).into_iter();
    volumes.flat_map(|(old, new)| {
        let files = new.groups.iter();
        files
            .filter(|file| {
                old.file_of(&file.group_id).is_none_or(|former| former.content != file.content)
            })
            .map(|file| &file.group_id)
    })
}

fn last_committed_between(
    copy: &ClusterCopy,
    after_ms: i64,
    until_ms: i64,
    ignore: &Ignore,
) -> Vec<String> {
    last_commits(copy)
        .filter(|(_, ms)| after_ms < *ms && *ms <= until_ms)
        .filter(|(id, _)| !ignore.covers(&Subject::of_group(id, registry::PROGRESS_UNKNOWN)))
        .map(|(id, _)| id.clone())
        .collect()
}

/// Each group with the time at which its offsets file was last written.
fn last_commits(copy: &ClusterCopy) -> impl Iterator<Item = (&String, i64)> {
    copy.volume().into_iter().flat_map(|volume| {
        let clock = Clock::of(volume, copy.extras.time);
        volume
            .groups
            .iter()
            .filter_map(move |file| Some((&file.group_id, clock.written_ms(file.modified_ms)?)))
    })
}

fn time_of(copy: &ClusterCopy) -> Option<i64> {
    Clock::of(copy.volume()?, copy.extras.time).snapshot_ms
}
