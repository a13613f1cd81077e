//! The offsets of open transactions. A release holds them either in memory, or in the group's file.
//!
//! Source: kaas-rs/kaas 44f5471 and kaas-rs/kaas-broker 12913fd, offset_store.rs, manager.rs.

use std::sync::Arc;

use super::cached::Write;
use super::values::{partition_of, partition_offsets};
use super::{CacheUse, OffsetStore, Offsets, WriteOutcome};
use crate::kaas::context::HandlerContext;
use crate::kaas::offsets::{Fence, OffsetsFile, Staged};
use crate::kaas::rules;
use crate::protocol::event::{EventKind, PartitionOffset};
use crate::protocol::version::Behaviour;

/// The end of a producer's transaction, on its transaction coordinator.
#[derive(Clone, Copy)]
pub(crate) struct Ending {
    pub(crate) producer: i64,
    pub(crate) commit: bool,
    pub(crate) fence: Fence,
    /// Whether this broker also coordinates the group.
    pub(crate) is_own: bool,
}

impl OffsetStore {
    /// Adds offsets to a producer's open transaction.
    pub(crate) fn stage(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        producer: i64,
        mut added: Staged,
        fence: Fence,
    ) -> WriteOutcome {
        let offsets = partition_offsets(&added.offsets);
        let stored = EventKind::OffsetsStored { offsets, producer: Some(producer) };
        if !context.has(Behaviour::StagesInFile) {
            context.emit(Some(group), stored, rules::STAGED);
            if !context.has(Behaviour::ReplacesMetadata) {
                added.metadata.clear();
            }
            Arc::make_mut(&mut self.staged)
                .entry((group.clone(), producer))
                .or_default()
                .add(added);
            return WriteOutcome::Saved;
        }
        if added.offsets.is_empty() {
            return WriteOutcome::Saved;
        }
        if self.prepare(context, group, CacheUse::Commit).is_err() {
            return WriteOutcome::Failed;
        }
        let before = self.cached_entry(group, producer);
        let mut after = before.cloned().unwrap_or_default();
        after.add(added);
        let is_change = before != Some(&after);
        let write = Write { group, keys: &[], fence, rule: rules::STAGED_IN_FILE };
        self.update(context, write, is_change, |own| {
            own.staged.insert(producer, after);
            Some(stored)
        })
    }

    /// Commits or discards the producer's staged offsets. Returns `false` if they stay, because their write has failed.
    pub(crate) fn end_transaction(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        ending: Ending,
    ) -> bool {
        match context.has(Behaviour::StagesInFile) {
            true => self.settle_in_file(context, group, ending),
            false => self.settle_in_memory(context, group, ending),
        }
    }

    fn settle_in_file(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        Ending { producer, commit, fence, is_own }: Ending,
    ) -> bool {
        let ended = EventKind::TransactionEnded { producer: Some(producer), commit };
        if !is_own {
            self.forget_group(group);
        } else if self.prepare(context, group, CacheUse::EndTxn).is_err() {
            return false;
        }
        let Some(entry) = self.cached_entry(group, producer) else {
            // kaas does not notice this. The simulation looks at the file only to report it.
            if is_staged_in_file(context, group, producer) {
                context.emit(Some(group), ended, rules::STAGED_STRANDED);
            }
            return true;
        };
        let mut stored = Offsets::from(entry.clone());
        let exists = |key: &str| {
            partition_of(key).is_none_or(|(topic, index)| !context.refuses_partition(topic, index))
        };
        stored.offsets.retain(|key, _| commit && exists(key));
        stored.metadata.retain(|key, _| commit && exists(key));
        let keys = &Vec::from_iter(stored.offsets.keys().cloned());
        let write = Write { group, keys, fence, rule: rules::TXN_END };
        let outcome = self.update(context, write, true, |own| {
            own.staged.remove(&producer);
            commit.then(|| own.commit(stored))
        });
        if outcome == WriteOutcome::Saved {
            context.emit(Some(group), ended, rules::TXN_END);
        }
        outcome == WriteOutcome::Saved
    }

    fn settle_in_memory(
        &mut self,
        context: &mut HandlerContext<'_>,
        group: &Arc<str>,
        Ending { producer, commit, fence, is_own }: Ending,
    ) -> bool {
        let key = (group.clone(), producer);
        let staged = Arc::make_mut(&mut self.staged).remove(&key);
        let is_checked = context.has(Behaviour::ResolvesOffsetsFirst);
        let is_dropped = is_checked && commit && !is_own && staged.is_some();
        let rule = match &staged {
            None => rules::STAGED_ELSEWHERE,
            Some(_) if is_dropped => rules::STAGED_MOVED,
            Some(_) => rules::TXN_END,
        };
        let ended =
            EventKind::TransactionEnded { producer: Some(producer), commit: commit && !is_dropped };
        let Some(staged) = staged.filter(|_| commit && !is_dropped) else {
            context.emit(Some(group), ended, rule);
            return true;
        };
        if !is_checked {
            context.emit(Some(group), ended.clone(), rule);
        }
        let is_saved = staged.offsets.is_empty() && is_checked
            || self.prepare(context, group, CacheUse::EndTxn).is_ok()
                && self.commit(context, group, staged.clone().into(), fence, rule)
                    == WriteOutcome::Saved;
        match (is_checked, is_saved) {
            (false, _) => {}
            (true, true) => context.emit(Some(group), ended, rule),
            (true, false) => _ = Arc::make_mut(&mut self.staged).insert(key, staged),
        }
        is_saved || !is_checked
    }

    /// Removes a topic's offsets from the transactions that are staged in memory.
    pub(crate) fn purge_staged(&mut self, topic: &str) {
        for staged in Arc::make_mut(&mut self.staged).values_mut() {
            staged.remove_topic(topic);
        }
    }

    /// Returns the staged offsets of a group that this broker knows, by producer id.
    pub(crate) fn pending(&self, group: &str) -> Vec<(i64, Vec<PartitionOffset>)> {
        let in_memory = self.staged.iter().filter(|((own, _), _)| **own == *group);
        let cached = self.cache.get(group).into_iter().flat_map(|cached| &cached.offsets.staged);
        (in_memory.map(|((_, producer), staged)| (producer, staged)).chain(cached))
            .map(|(producer, staged)| (*producer, partition_offsets(&staged.offsets)))
            .collect()
    }

    fn cached_entry(&self, group: &str, producer: i64) -> Option<&Staged> {
        self.cache.get(group)?.offsets.staged.get(&producer)
    }
}

impl Staged {
    fn add(&mut self, other: Self) {
        self.offsets.extend(other.offsets);
        self.metadata.extend(other.metadata);
    }

    /// Returns whether it had any key of the topic.
    pub(super) fn remove_topic(&mut self, topic: &str) -> bool {
        let is_own = |key: &String| partition_of(key).is_some_and(|(own, _)| own == topic);
        let offsets = self.offsets.extract_if(.., |key, _| is_own(key)).count();
        offsets + self.metadata.extract_if(.., |key, _| is_own(key)).count() > 0
    }
}

fn is_staged_in_file(context: &HandlerContext<'_>, group: &str, producer: i64) -> bool {
    let text = context.env.files.offsets_path(group).and_then(|path| context.read(&path));
    let file = text.and_then(|text| OffsetsFile::parse(&text).ok());
    file.is_some_and(|file| file.staged().any(|(own, _)| own == producer))
}
