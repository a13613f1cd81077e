//! A broker's cache of committed offsets, and the reading and writing of offsets files.
//!
//! The cache outlives the group: a broker keeps the offsets of groups that it no longer
//! coordinates. The proposed rule `offsetsLoad` changes when it is filled and dropped.
//!
//! Source: kaas-rs/kaas 44f5471, offset_store.rs.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Serialize;

use super::context::HandlerContext;
use super::rules;
use crate::kaas::offsets::{Fence, OffsetsFile, key_of, parse_key};
use crate::protocol::api::{CommittedOffset, FetchedOffset, Topic};
use crate::protocol::design::OffsetsLoad;
use crate::protocol::event::{EventKind, PartitionOffset};
use crate::protocol::rules::{RuleRef, Rules};

/// The committed and pending offsets in one broker's memory.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(crate) struct OffsetStore {
    /// Committed offsets by group id, including groups that are not in memory.
    cache: Arc<BTreeMap<Arc<str>, Arc<Cached>>>,
    /// Pending transactional offsets, by group id and producer id.
    staged: Arc<BTreeMap<(Arc<str>, i64), Offsets>>,
}

/// Offsets of one group.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
struct Cached {
    offsets: Offsets,
    /// The last write failed, so the next commit writes even if it changes nothing.
    is_unsaved: bool,
    /// The text and the fence of the last write, unless a load or a failed write has followed it.
    /// While the file has that text, it has no offset that the cache lacks.
    #[borsh(skip)]
    written: Option<(Arc<str>, Fence)>,
    /// The path of the offsets file, once the group id has resolved to one. kaas removes no directory, so it stays valid.
    #[borsh(skip)]
    path: Option<Arc<str>>,
}

/// Offsets and metadata keyed by `topic/partition`, as in the file.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(crate) struct Offsets {
    pub(crate) offsets: BTreeMap<String, i64>,
    pub(crate) metadata: BTreeMap<String, String>,
}

/// The outcome of writing an offsets file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WriteOutcome {
    /// The write succeeded or was unnecessary.
    Saved,
    /// The write was rejected because the file has a newer fence.
    Fenced,
    /// The write failed.
    Failed,
}

/// What a broker is about to do with a group's cached offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CacheUse {
    FirstJoin,
    Commit,
    Fetch,
    EndTxn,
    /// DeleteGroups or OffsetDelete.
    Delete,
    TopicPurge,
}

impl OffsetStore {
    /// Reads the group's offsets file, if the rule `offsetsLoad` asks for that before this use.
    pub(crate) fn prepare(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        next: CacheUse,
    ) {
        use {CacheUse::*, OffsetsLoad::*};
        match (context.env.design.offsets_load, next) {
            (Always, _) => self.reload(context, group),
            (_, FirstJoin) => self.load(context, group),
            (IfUncached | AfterMove, Commit | Fetch) if !self.has(group) => {
                self.load(context, group)
            }
            _ => {}
        }
    }

    /// Drops the cached offsets of the groups that a newly loaded assignment gives to others, if the rule
    /// `offsetsLoad` asks for that. Pending transactional offsets stay.
    pub(crate) fn on_assignment(&mut self, design: Rules, is_own: impl Fn(&str) -> bool) {
        if design.offsets_load == OffsetsLoad::AfterMove {
            Arc::make_mut(&mut self.cache).retain(|group, _| is_own(group));
        }
    }

    /// Replaces the group's cache with its file, or with nothing if there is no valid file.
    fn reload(&mut self, context: &mut HandlerContext<'_>, group: &Arc<str>) {
        let is_current = self.cache.get(group).is_some_and(|cached| {
            let written = cached.path.as_ref().zip(cached.written.as_ref());
            written.is_some_and(|(path, (text, _))| context.read(path).as_ref() == Some(text))
        });
        if !is_current {
            self.forget_group(group);
            self.load(context, group);
        }
    }

    /// Loads the group's offsets file. A missing or invalid file leaves the cache unchanged.
    fn load(&mut self, context: &mut HandlerContext<'_>, group: &Arc<str>) {
        let Some(mut read) = Offsets::read(context, group) else {
            return;
        };
        let cached = self.cached(group);
        if read.metadata.is_empty() {
            read.metadata = std::mem::take(&mut cached.offsets.metadata);
        }
        let offsets = partition_offsets(&read);
        (cached.offsets, cached.written) = (read, None);
        if !offsets.is_empty() {
            let producer = None;
            context.emit(
                Some(group),
                EventKind::OffsetsStored { offsets, producer },
                rules::LOAD_OFFSETS,
            );
        }
    }

    /// Updates the cache, then the file. Skips the write if nothing changed.
    pub(crate) fn commit(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        offsets: Offsets,
        fence: Fence,
        rule: &'static RuleRef,
    ) -> WriteOutcome {
        let cached = self.cached(group);
        if !cached.is_unsaved && cached.offsets.includes(&offsets) {
            return WriteOutcome::Saved;
        }
        let committed = partition_offsets(&offsets);
        for (key, offset) in &offsets.offsets {
            match cached.offsets.offsets.get_mut(key) {
                Some(known) => *known = *offset,
                None => _ = cached.offsets.offsets.insert(key.clone(), *offset),
            }
        }
        cached.offsets.metadata.extend(offsets.metadata);
        let keys = Vec::from_iter(offsets.offsets.into_keys());

        let stored = EventKind::OffsetsStored {
            offsets: committed,
            producer: None,
        };
        context.emit(Some(group), stored, rule);
        cached.save(context, group, &keys, fence, rule)
    }

    /// Returns the cached offset of a partition. Never reads the file.
    pub(crate) fn fetch(&self, group: &str, topic: &str, partition: i32) -> FetchedOffset {
        let key = key_of(topic, partition);
        let own = self.cache.get(group).map(|cached| &cached.offsets);
        let offset = own.and_then(|own| own.offsets.get(&key));
        let metadata = own.and_then(|own| own.metadata.get(&key));
        FetchedOffset {
            partition_index: partition,
            committed_offset: offset.copied().unwrap_or(-1),
            committed_leader_epoch: -1,
            metadata: metadata.map(|metadata| Arc::from(metadata.as_str())),
            error_code: crate::protocol::api::ErrorCode::None,
        }
    }

    /// Deletes offsets and rewrites the file. Returns whether each key was deleted. Does nothing if
    /// the group is not cached.
    pub(crate) fn delete(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        keys: &[String],
        fence: Fence,
    ) -> Vec<bool> {
        self.prepare(context, group, CacheUse::Delete);
        if !self.has(group) {
            return vec![false; keys.len()];
        }
        let offsets = &mut self.cached(group).offsets;
        let removed: Vec<bool> = keys.iter().map(|key| offsets.remove(key)).collect();
        let gone = keys.iter().zip(&removed).filter(|(_, removed)| **removed);
        let gone: Vec<_> = gone.map(|(key, _)| removed_offset(key)).collect();
        if !gone.is_empty() {
            context.emit(
                Some(group),
                EventKind::OffsetsRemoved { offsets: gone },
                rules::OFFSET_DELETE,
            );
        }
        match self
            .cached(group)
            .save(context, group, keys, fence, rules::OFFSET_DELETE)
        {
            WriteOutcome::Saved => removed,
            // The client sees a failure although the offsets are already gone from the cache.
            WriteOutcome::Fenced | WriteOutcome::Failed => vec![false; keys.len()],
        }
    }

    /// Removes a topic's offsets. The file of a group that is not cached is rewritten without caching it.
    pub(crate) fn purge(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        topic: &str,
        fence: Fence,
    ) {
        self.prepare(context, group, CacheUse::TopicPurge);
        if self.has(group) {
            self.cached(group).purge(context, group, topic, fence);
        } else if let Some(offsets) = Offsets::read(context, group) {
            let mut uncached = Cached {
                offsets,
                ..Cached::default()
            };
            uncached.purge(context, group, topic, fence);
        }
    }

    /// Returns whether this process has read or written the group's offsets.
    pub(crate) fn has(&self, group: &str) -> bool {
        self.cache.contains_key(group)
    }

    /// Returns the ids of the cached groups.
    pub(crate) fn groups(&self) -> Vec<Arc<str>> {
        self.cache.keys().cloned().collect()
    }

    /// Removes a group's cached offsets and its file.
    pub(crate) fn delete_group(&mut self, context: &mut HandlerContext<'_>, group: &Arc<str>) {
        self.forget_group(group);
        context.env.files.lost_offsets.remove_group(group);
        let path = context.env.files.offsets_path(group);
        if let Some(path) = path.filter(|_| !context.env.volume_lost)
            && context.env.files.remove(&path, context.env.design)
        {
            let path = Arc::from(path);
            context.emit(
                Some(group),
                EventKind::FileRemoved { path },
                rules::DELETE_GROUP,
            );
        }
    }

    /// Drops a group's cached offsets.
    pub(crate) fn forget_group(&mut self, group: &str) {
        Arc::make_mut(&mut self.cache).remove(group);
    }

    /// Adds offsets to a producer's open transaction. kaas drops their metadata.
    pub(crate) fn stage(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        producer: i64,
        offsets: Offsets,
    ) {
        let stored = EventKind::OffsetsStored {
            offsets: partition_offsets(&offsets),
            producer: Some(producer),
        };
        context.emit(Some(group), stored, rules::STAGED);
        let staged = Arc::make_mut(&mut self.staged)
            .entry((group.clone(), producer))
            .or_default();
        staged.offsets.extend(offsets.offsets);
    }

    /// Commits or discards the producer's offsets that are pending on this broker.
    pub(crate) fn end_transaction(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        producer: i64,
        commit: bool,
        fence: Fence,
    ) {
        let staged = Arc::make_mut(&mut self.staged).remove(&(group.clone(), producer));
        let rule = if staged.is_some() {
            rules::TXN_END
        } else {
            rules::STAGED_ELSEWHERE
        };
        let ended = EventKind::TransactionEnded {
            producer: Some(producer),
            commit,
        };
        context.emit(Some(group), ended, rule);
        if let Some(offsets) = staged.filter(|_| commit) {
            self.prepare(context, group, CacheUse::EndTxn);
            self.commit(context, group, offsets, fence, rules::TXN_END);
        }
    }

    /// Returns a group's cached offsets, sorted by key.
    pub(crate) fn offsets(&self, group: &str) -> Vec<PartitionOffset> {
        let cached = self.cache.get(group);
        cached
            .map(|cached| partition_offsets(&cached.offsets))
            .unwrap_or_default()
    }

    /// Returns a group's pending transactional offsets, by producer id.
    pub(crate) fn pending(&self, group: &str) -> Vec<(i64, Vec<PartitionOffset>)> {
        let own = self
            .staged
            .iter()
            .filter(|((staged, _), _)| **staged == *group);
        own.map(|((_, producer), offsets)| (*producer, partition_offsets(offsets)))
            .collect()
    }

    fn cached(&mut self, group: &Arc<str>) -> &mut Cached {
        let cached = Arc::make_mut(&mut self.cache)
            .entry(group.clone())
            .or_default();
        Arc::make_mut(cached)
    }
}

impl Cached {
    /// Removes a topic's offsets, and writes the file if there were any.
    fn purge(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        topic: &str,
        fence: Fence,
    ) {
        let is_of_topic = |key: &&String| {
            key.rsplit_once('/')
                .is_some_and(|(own, partition)| own == topic && partition.parse::<i32>().is_ok())
        };
        let keys = Vec::from_iter(self.offsets.offsets.keys().filter(is_of_topic).cloned());
        if keys.is_empty() {
            return;
        }
        for key in &keys {
            self.offsets.remove(key);
        }
        let offsets = keys.iter().map(|key| removed_offset(key)).collect();
        context.emit(
            Some(group),
            EventKind::OffsetsRemoved { offsets },
            rules::TOPIC_PURGE,
        );
        self.save(context, group, &keys, fence, rules::TOPIC_PURGE);
    }

    /// Writes the cached offsets, unless the file has a newer fence. An unfenced or invalid file may
    /// be overwritten. `requested` has the keys that the caller means to change.
    fn save(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        requested: &[String],
        fence: Fence,
        rule: &'static RuleRef,
    ) -> WriteOutcome {
        if self.path.is_none() {
            self.path = context.env.files.offsets_path(group).map(Arc::from);
        }
        let path = self.path.clone();
        let text = path.as_ref().and_then(|path| context.read(path));
        // Most commits replace this broker's own write, which need not be parsed again.
        let is_own = (self.written.take())
            .is_some_and(|(own, own_fence)| text.as_ref() == Some(&own) && own_fence <= fence);
        let text = text.filter(|_| !is_own);
        let file = text.and_then(|text| OffsetsFile::parse(&text).ok());
        let written = match path {
            None => {
                context.emit(
                    Some(group),
                    EventKind::OffsetsUnstorable,
                    rules::WRITE_ERROR,
                );
                WriteOutcome::Failed
            }
            Some(path) if file.as_ref().is_some_and(|file| file.fence > fence) => {
                context.emit(
                    Some(group),
                    EventKind::FileWriteFailed { path },
                    rules::FENCE,
                );
                WriteOutcome::Fenced
            }
            Some(path) => {
                let text = Arc::<str>::from(self.offsets.to_text(fence));
                if context.write(Some(group), path, text.clone(), [rule, rules::WRITE_ERROR]) {
                    self.written = Some((text, fence));
                    WriteOutcome::Saved
                } else {
                    WriteOutcome::Failed
                }
            }
        };
        self.is_unsaved = written != WriteOutcome::Saved;
        if written == WriteOutcome::Saved {
            let lost = file
                .into_iter()
                .flat_map(|file| file.offsets)
                .filter(|old| {
                    self.offsets.offsets.get(&old.key) < Some(&old.offset)
                        && !requested.contains(&old.key)
                });
            let left = |key: &String| self.offsets.offsets.get(key).copied();
            let lost = lost.map(|old| (old.key.clone(), left(&old.key))).collect();
            let losses = &mut context.env.files.lost_offsets;
            losses.on_write(group, context.now, requested, lost);
        }
        written
    }
}

impl Offsets {
    /// Reads a group's offsets file. `None` if it is missing or invalid.
    fn read(context: &mut HandlerContext<'_>, group: &Arc<str>) -> Option<Self> {
        let path = context.env.files.offsets_path(group)?;
        let text = context.read(&path)?;
        let Ok(file) = OffsetsFile::parse(&text) else {
            context.emit(Some(group), EventKind::OffsetsIgnored, rules::LOAD_OFFSETS);
            return None;
        };
        let mut read = Self::default();
        for committed in file.offsets {
            read.offsets.insert(committed.key.clone(), committed.offset);
            if let Some(metadata) = committed.metadata {
                read.metadata.insert(committed.key, metadata);
            }
        }
        read.metadata.extend(file.stray_metadata);
        Some(read)
    }

    /// Collects the offsets of a commit request. Empty metadata is dropped, so it never clears
    /// stored metadata.
    pub(crate) fn of(topics: &[Topic<CommittedOffset>]) -> Self {
        let mut offsets = Self::default();
        for topic in topics {
            for at in &topic.partitions {
                let key = key_of(&topic.name, at.partition_index);
                if let Some(metadata) = at
                    .committed_metadata
                    .as_deref()
                    .filter(|text| !text.is_empty())
                {
                    offsets.metadata.insert(key.clone(), metadata.to_owned());
                }
                offsets.offsets.insert(key, at.committed_offset);
            }
        }
        offsets
    }

    /// Whether committing `other` would change nothing.
    fn includes(&self, other: &Self) -> bool {
        other
            .offsets
            .iter()
            .all(|(key, offset)| self.offsets.get(key) == Some(offset))
            && other
                .metadata
                .iter()
                .all(|(key, text)| self.metadata.get(key) == Some(text))
    }

    fn remove(&mut self, key: &String) -> bool {
        self.metadata.remove(key);
        self.offsets.remove(key).is_some()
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
        }

        let file = File {
            offsets: &self.offsets,
            metadata: &self.metadata,
            fence: fence.is_set().then_some(fence),
        };
        // Cannot fail: all map keys are strings.
        serde_json::to_string(&file).unwrap_or_default()
    }
}

fn partition_offsets(offsets: &Offsets) -> Vec<PartitionOffset> {
    let mut all = Vec::<PartitionOffset>::with_capacity(offsets.offsets.len());
    for (key, offset) in &offsets.offsets {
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
    PartitionOffset {
        topic: Arc::from(topic),
        partition,
        offset: None,
    }
}

/// Parses a `topic/partition` key. A malformed key yields partition -1.
fn split_key(key: &str) -> (&str, i32) {
    parse_key(key).unwrap_or((key, -1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_omit_empty_metadata_and_an_unset_fence() {
        let mut offsets = Offsets::default();
        offsets.offsets.insert("t/0".to_owned(), 5);
        assert_eq!(
            offsets.to_text(Fence::default()),
            r#"{"offsets":{"t/0":5}}"#
        );

        offsets.metadata.insert("t/0".to_owned(), "a\n".to_owned());
        let fence = Fence {
            controller_epoch: 1,
            assignment_version: 2,
        };
        assert_eq!(
            offsets.to_text(fence),
            r#"{"offsets":{"t/0":5},"metadata":{"t/0":"a\n"},"fence":{"controller_epoch":1,"assignment_version":2}}"#
        );
    }
}
