//! A broker's cache of committed offsets, and the reading and writing of offsets files.
//!
//! The cache outlives the group: a broker keeps the offsets of groups that it no longer
//! coordinates. The proposed rule `offsetsLoad` changes when it is filled and dropped.
//!
//! Source: kaas-rs/kaas 44f5471 and kaas-rs/kaas-broker 1fff0b86, offset_store.rs.

mod cached;
mod staging;
mod values;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use self::cached::{Cached, Write};
pub(crate) use self::cached::{WriteOutcome, write_rules};
pub(crate) use self::staging::Ending;
pub(crate) use self::values::Offsets;
use self::values::{partition_of, partition_offsets};
use super::context::HandlerContext;
use super::rules;
use crate::kaas::offsets::{Fence, Staged, key_of};
use crate::protocol::api::{FetchedOffset, Topic};
use crate::protocol::design::{OffsetsLoad, Rules};
use crate::protocol::event::{EventKind, PartitionOffset};
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

/// The committed and pending offsets in one broker's memory.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(crate) struct OffsetStore {
    /// Committed offsets by group id, including groups that are not in memory.
    cache: Arc<BTreeMap<Arc<str>, Arc<Cached>>>,
    /// The offsets that are staged in memory, by group id and producer id.
    staged: Arc<BTreeMap<(Arc<str>, i64), Staged>>,
}

/// An offsets file that exists, and cannot be read or decoded.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Unreadable;

/// What a broker is about to do with a group's cached offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CacheUse {
    Commit,
    Fetch,
    EndTxn,
    /// DeleteGroups or OffsetDelete.
    Delete,
    Describe,
    TopicPurge,
}

impl OffsetStore {
    /// Reads the group's offsets file. An unreadable one does not fail the JoinGroup.
    pub(crate) fn on_first_join(&mut self, context: &mut HandlerContext<'_>, group: &Arc<str>) {
        let _ = match context.env.design.offsets_load {
            OffsetsLoad::Always => self.reload(context, group),
            _ => self.load(context, group),
        };
    }

    /// Reads the group's offsets file, if the release or the rule `offsetsLoad` asks for that before this use.
    /// Only a release that always does so fails the request for an unreadable file.
    pub(crate) fn prepare(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        next: CacheUse,
    ) -> Result<(), Unreadable> {
        use {CacheUse::*, OffsetsLoad::*};
        let loads_on_use = context.has(Behaviour::LoadsOnUse);
        let loaded = match (context.env.design.offsets_load, next) {
            (_, Describe) if !loads_on_use => Ok(()),
            (Always, _) => self.reload(context, group),
            (_, TopicPurge) => Ok(()),
            _ if self.has(group) => Ok(()),
            _ if loads_on_use => self.load(context, group),
            (IfUncached | AfterMove, Commit | Fetch) => self.load(context, group),
            _ => Ok(()),
        };
        if loads_on_use { loaded } else { Ok(()) }
    }

    /// Drops the cached offsets of the groups that a newly loaded assignment gives to others, if the rule
    /// `offsetsLoad` asks for that. Pending transactional offsets stay.
    pub(crate) fn on_assignment(&mut self, design: Rules, is_own: impl Fn(&str) -> bool) {
        if design.offsets_load == OffsetsLoad::AfterMove {
            Arc::make_mut(&mut self.cache).retain(|group, _| is_own(group));
        }
    }

    /// Replaces the group's cache with its file, or with nothing if there is no valid file.
    fn reload(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
    ) -> Result<(), Unreadable> {
        if (self.cache.get(group)).is_some_and(|cached| cached.is_current(context)) {
            return Ok(());
        }
        self.forget_group(group);
        self.load(context, group)
    }

    /// Loads the group's offsets file. A missing or invalid file leaves the cache unchanged.
    fn load(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
    ) -> Result<(), Unreadable> {
        let Some(read) = Offsets::read(context, group)? else {
            return Ok(());
        };
        let offsets = partition_offsets(&read.offsets);
        self.cached(group).load(context, read);
        if !offsets.is_empty() {
            let producer = None;
            let stored = EventKind::OffsetsStored { offsets, producer };
            context.emit(Some(group), stored, rules::LOAD_OFFSETS);
        }
        Ok(())
    }

    /// Updates the cache and the file. Skips the write if nothing changed.
    pub(crate) fn commit(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        offsets: Offsets,
        fence: Fence,
        rule: &'static RuleRef,
    ) -> WriteOutcome {
        let is_change = match self.cache.get(group) {
            Some(cached) => !cached.offsets.includes(&offsets),
            None => !Offsets::default().includes(&offsets),
        };
        let keys = &Vec::from_iter(offsets.offsets.keys().cloned());
        let write = Write { group, keys, fence, rule };
        self.update(context, write, is_change, |own| Some(own.commit(offsets)))
    }

    /// Writes an edit if it is a change, or if the last write has failed.
    fn update(
        &mut self,
        context: &mut HandlerContext<'_>,
        write: Write<'_>,
        is_change: bool,
        edit: impl FnOnce(&mut Offsets) -> Option<EventKind>,
    ) -> WriteOutcome {
        let is_tentative = context.has(Behaviour::WritesFirst) && !self.has(write.group);
        let cached = self.cached(write.group);
        if !cached.is_unsaved && !is_change {
            return WriteOutcome::Saved;
        }
        let outcome = cached.change(context, write, edit);
        if is_tentative && outcome != WriteOutcome::Saved {
            self.forget_group(write.group);
        }
        outcome
    }

    /// Returns the cached partitions of a group, sorted by topic and number.
    pub(crate) fn partitions(&self, group: &str) -> Vec<Topic<i32>> {
        let cached = self.cache.get(group).into_iter();
        let keys = cached.flat_map(|cached| cached.offsets.offsets.keys());
        let mut all = Vec::from_iter(keys.filter_map(|key| partition_of(key)));
        all.sort_unstable();
        let topics = all.chunk_by(|one, next| one.0 == next.0).filter_map(|own| {
            Some(Topic {
                name: own.first()?.0.into(),
                partitions: own.iter().map(|(_, partition)| *partition).collect(),
            })
        });
        topics.collect()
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

    /// Deletes offsets and rewrites the file. Returns whether each key was there. Does nothing if the
    /// group is not cached.
    pub(crate) fn delete(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        keys: &[String],
        fence: Fence,
    ) -> (WriteOutcome, Vec<bool>) {
        if self.prepare(context, group, CacheUse::Delete).is_err() {
            return (WriteOutcome::Failed, Vec::new());
        }
        if !self.has(group) {
            return (WriteOutcome::Saved, vec![false; keys.len()]);
        }
        let (cached, mut seen) = (self.cached(group), BTreeSet::new());
        let is_there = |key| cached.offsets.offsets.contains_key(key) && seen.insert(key);
        let found = Vec::from_iter(keys.iter().map(is_there));
        if context.has(Behaviour::WritesFirst) && !cached.is_unsaved && !found.contains(&true) {
            return (WriteOutcome::Saved, found);
        }
        let rule = rules::OFFSET_DELETE;
        let write = Write { group, keys, fence, rule };
        (cached.change(context, write, |own| own.remove(keys)), found)
    }

    /// Removes a topic's offsets, and writes the file if there were any. A group that is not cached stays so.
    pub(crate) fn purge(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        topic: &str,
        fence: Fence,
    ) {
        if self.prepare(context, group, CacheUse::TopicPurge).is_err() {
            return;
        }
        let mut uncached = Cached::default();
        let cached = if self.has(group) {
            self.cached(group)
        } else {
            let read = Offsets::read(context, group).ok().flatten();
            uncached.load(context, read.unwrap_or_default());
            &mut uncached
        };
        let (keys, rule) = (&cached.offsets.keys_of(topic), rules::TOPIC_PURGE);
        let (mut staged, mut is_change) = (cached.offsets.staged.clone(), !keys.is_empty());
        staged.retain(|_, own| {
            is_change |= own.remove_topic(topic);
            *own != Staged::default()
        });
        if is_change {
            cached.change(context, Write { group, keys, fence, rule }, |own| {
                own.staged = staged;
                own.remove(keys)
            });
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
        if let Some(path) = context.env.files.offsets_path(group) {
            context.remove(Some(group), path.into(), rules::DELETE_GROUP);
        }
    }

    /// Drops a group's cached offsets.
    pub(crate) fn forget_group(&mut self, group: &str) {
        Arc::make_mut(&mut self.cache).remove(group);
    }

    /// Returns a group's cached offsets, sorted by key.
    pub(crate) fn offsets(&self, group: &str) -> Vec<PartitionOffset> {
        let cached = self.cache.get(group);
        cached.map(|cached| partition_offsets(&cached.offsets.offsets)).unwrap_or_default()
    }

    fn cached(&mut self, group: &Arc<str>) -> &mut Cached {
        let cached = Arc::make_mut(&mut self.cache).entry(group.clone()).or_default();
        Arc::make_mut(cached)
    }
}
