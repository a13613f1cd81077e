//! The offsets of one group, as a request, a cache and a file hold them.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Serialize;

use super::Unreadable;
use crate::kaas::context::HandlerContext;
use crate::kaas::offsets::{Fence, OffsetsFile, Staged, key_of, parse_key};
use crate::kaas::rules;
use crate::protocol::api::{CommittedOffset, Topic};
use crate::protocol::event::{EventKind, PartitionOffset};
use crate::protocol::version::Behaviour;

/// Offsets and metadata keyed by `topic/partition`, as in the file.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) struct Offsets {
    pub(crate) offsets: BTreeMap<String, i64>,
    pub(crate) metadata: BTreeMap<String, String>,
    /// By producer id, in a release that stages offsets in the file.
    pub(crate) staged: BTreeMap<i64, Staged>,
}

impl From<Staged> for Offsets {
    fn from(Staged { offsets, metadata }: Staged) -> Self {
        Self { offsets, metadata, staged: BTreeMap::new() }
    }
}

impl Offsets {
    /// Reads a group's offsets file. `None` if it is missing.
    pub(super) fn read(
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
    ) -> Result<Option<Self>, Unreadable> {
        let Some(path) = context.env.files.offsets_path(group) else {
            return Ok(None);
        };
        let Some(text) = context.read(&path) else {
            let is_missing = !context.env.volume_lost && !context.env.files.is_directory(&path);
            return is_missing.then_some(None).ok_or(Unreadable);
        };
        let parsed = OffsetsFile::parse(&text).and_then(|mut file| {
            let pending = file.pending.take().filter(|_| context.has(Behaviour::StagesInFile));
            Ok((pending.map(|pending| pending.entries).transpose()?.unwrap_or_default(), file))
        });
        let Ok((staged, file)) = parsed else {
            let rule = match context.has(Behaviour::LoadsOnUse) {
                true => rules::UNREADABLE,
                false => rules::LOAD_OFFSETS,
            };
            context.emit(Some(group), EventKind::OffsetsIgnored, rule);
            return Err(Unreadable);
        };
        let mut read = Self { staged, ..Self::default() };
        for committed in file.offsets {
            read.offsets.insert(committed.key.clone(), committed.offset);
            if let Some(metadata) = committed.metadata {
                read.metadata.insert(committed.key, metadata);
            }
        }
        read.metadata.extend(file.stray_metadata);
        Ok(Some(read))
    }

    /// Collects the offsets of a commit request that the broker does not refuse. Empty metadata clears
    /// the stored text, so a release that never does that drops it.
    pub(crate) fn of(topics: &[Topic<CommittedOffset>], context: &HandlerContext<'_>) -> Self {
        let mut offsets = Self::default();
        for topic in topics {
            let partitions = topic.partitions.iter();
            for at in
                partitions.filter(|at| !context.refuses_partition(&topic.name, at.partition_index))
            {
                let key = key_of(&topic.name, at.partition_index);
                let metadata = at.committed_metadata.as_deref().unwrap_or_default();
                if !metadata.is_empty() || context.has(Behaviour::ReplacesMetadata) {
                    offsets.metadata.insert(key.clone(), metadata.to_owned());
                }
                offsets.offsets.insert(key, at.committed_offset);
            }
        }
        offsets
    }

    /// Whether committing `other` would change nothing.
    pub(super) fn includes(&self, other: &Self) -> bool {
        let has_text = |(key, text): (&String, &String)| {
            self.metadata.get(key) == (!text.is_empty()).then_some(text)
        };
        (other.offsets.iter()).all(|(key, offset)| self.offsets.get(key) == Some(offset))
            && other.metadata.iter().all(has_text)
    }

    /// Commits `other`, and returns the event of that.
    pub(super) fn commit(&mut self, other: Self) -> EventKind {
        let offsets = partition_offsets(&other.offsets);
        self.offsets.extend(other.offsets);
        for (key, text) in other.metadata {
            match text.is_empty() {
                true => self.metadata.remove(&key),
                false => self.metadata.insert(key, text),
            };
        }
        EventKind::OffsetsStored { offsets, producer: None }
    }

    pub(super) fn keys_of(&self, topic: &str) -> Vec<String> {
        let is_own = |key: &&String| partition_of(key).is_some_and(|(own, _)| own == topic);
        self.offsets.keys().filter(is_own).cloned().collect()
    }

    /// Returns the event of the removal, unless there was nothing to remove.
    pub(super) fn remove(&mut self, keys: &[String]) -> Option<EventKind> {
        let removed = keys.iter().filter(|key| {
            self.metadata.remove(*key);
            self.offsets.remove(*key).is_some()
        });
        let offsets = Vec::from_iter(removed.map(|key| removed_offset(key)));
        (!offsets.is_empty()).then_some(EventKind::OffsetsRemoved { offsets })
    }

    /// Serializes the offsets file with the fence of the writer's assignment.
    pub(crate) fn to_text(&self, fence: Fence) -> String {
        #[derive(Serialize)]
        struct File<'a> {
            offsets: &'a BTreeMap<String, i64>,
            #[serde(skip_serializing_if = "BTreeMap::is_empty")]
            metadata: &'a BTreeMap<String, String>,
            #[serde(skip_serializing_if = "Option::is_none")]
            fence: Option<Fence>,
            #[serde(skip_serializing_if = "BTreeMap::is_empty")]
            pending: &'a BTreeMap<i64, Staged>,
        }

        let file = File {
            offsets: &self.offsets,
            metadata: &self.metadata,
            fence: fence.is_set().then_some(fence),
            pending: &self.staged,
        };
        // Cannot fail: all map keys are strings or numbers.
        serde_json::to_string(&file).unwrap_or_default()
    }
}

pub(super) fn partition_offsets(offsets: &BTreeMap<String, i64>) -> Vec<PartitionOffset> {
    let mut all = Vec::<PartitionOffset>::with_capacity(offsets.len());
    for (key, offset) in offsets {
        let (topic, partition) = split_key(key);
        // A run keeps the event of every commit, so the partitions of a topic share its name.
        let known = all.last().filter(|last| *last.topic == *topic);
        all.push(PartitionOffset {
            topic: known.map_or_else(|| Arc::from(topic), |last| last.topic.clone()),
            partition,
            offset: Some(*offset),
        });
    }
    all
}

fn removed_offset(key: &str) -> PartitionOffset {
    let (topic, partition) = split_key(key);
    PartitionOffset { topic: Arc::from(topic), partition, offset: None }
}

/// Splits a key as kaas does when it goes through all of them, so `t/007` is partition 7.
pub(super) fn partition_of(key: &str) -> Option<(&str, i32)> {
    let (topic, partition) = key.rsplit_once('/')?;
    Some((topic, partition.parse().ok()?))
}

/// Parses a `topic/partition` key. A malformed key yields partition -1.
fn split_key(key: &str) -> (&str, i32) {
    parse_key(key).unwrap_or((key, -1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_purge_takes_every_spelling_of_a_partition() {
        let keys = ["t/+1", "t/007", "t/x", "t/1/2", "u/0"];
        let offsets =
            Offsets { offsets: keys.map(|key| (key.to_owned(), 5)).into(), ..Offsets::default() };
        assert_eq!(offsets.keys_of("t"), ["t/+1", "t/007"]);
    }

    #[test]
    fn files_omit_empty_metadata_and_an_unset_fence() {
        let mut offsets = Offsets::default();
        offsets.offsets.insert("t/0".to_owned(), 5);
        assert_eq!(offsets.to_text(Fence::default()), r#"{"offsets":{"t/0":5}}"#);

        offsets.metadata.insert("t/0".to_owned(), "a\n".to_owned());
        let fence = Fence { controller_epoch: 1, assignment_version: 2 };
        assert_eq!(
            offsets.to_text(fence),
            r#"{"offsets":{"t/0":5},"metadata":{"t/0":"a\n"},"fence":{"controller_epoch":1,"assignment_version":2}}"#
        );
    }
}
