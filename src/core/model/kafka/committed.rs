//! What reads see of a shard whose high watermark has stopped.
//!
//! Kafka keeps a history of offsets, of consumer groups and of which groups exist, but not of a
//! classic group's content. Reads see such a group change until it is replaced or deleted.

use borsh::{BorshDeserialize, BorshSerialize};

use std::collections::BTreeSet;
use std::sync::Arc;

use super::context::{GroupContext, HandlerContext};
use super::shard::Shard;

/// A shard as of its high watermark.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct CommittedState {
    shard: Shard,
    /// Its classic groups that are still in memory.
    live: BTreeSet<Arc<str>>,
}

impl CommittedState {
    pub(super) fn of(shard: &Shard) -> Self {
        Self { shard: shard.clone(), live: shard.groups.keys().cloned().collect() }
    }

    pub(super) const fn position(&self) -> u64 {
        self.shard.store.position()
    }
}

impl Shard {
    /// Returns the shard as reads see it, if it has uncommitted records.
    pub(super) fn at_high_watermark(&self) -> Option<Self> {
        if !self.is_loaded() || !self.store.has_uncommitted() {
            return None;
        }
        let committed = self.store.committed.as_ref()?;
        let mut shard = committed.shard.clone();
        let live =
            committed.live.iter().filter_map(|id| Some((id.clone(), self.group(id)?.clone())));
        Arc::make_mut(&mut shard.groups).extend(live);
        Some(shard)
    }

    /// Keeps the last state of a classic group that is about to leave memory.
    pub(super) fn freeze_committed_group(&mut self, id: &str) {
        if let Some(committed) = self.store.committed.as_mut().map(Arc::make_mut)
            && let Some(group) = self.groups.get(id)
            && committed.live.remove(id)
        {
            Arc::make_mut(&mut committed.shard.groups).insert(group.id.clone(), group.clone());
        }
    }

    /// Completes a write of a classic group. If the group has since been upgraded, only the state
    /// that reads see changes.
    pub(super) fn complete_group_write(
        &mut self,
        id: &str,
        context: &mut HandlerContext<'_>,
        complete: impl FnOnce(&mut GroupContext<'_, '_>),
    ) {
        if self.group(id).is_some() {
            self.with_group(id, context, complete);
        } else if let Some(committed) = self.store.committed.as_mut().map(Arc::make_mut) {
            let (events, timers) = (context.out.events.len(), context.out.timers.clone());
            committed.shard.with_group(id, context, complete);
            context.out.events.truncate(events);
            context.out.timers = timers;
        }
    }

    /// Restores the committed classic groups from their records. A later record replaces a group.
    pub(super) fn reload_committed_groups(&mut self) {
        let Some(mut committed) = self.store.committed.take() else {
            return;
        };
        let CommittedState { shard, live } = Arc::make_mut(&mut committed);
        let groups = shard.store.load().into_iter();
        shard.groups = Arc::new(groups.map(|group| (group.id.clone(), Arc::new(group))).collect());
        *live = shard
            .groups
            .keys()
            .filter(|id| self.store.has_same_record(&shard.store, id))
            .cloned()
            .collect();
        self.store.committed = Some(committed);
    }
}
