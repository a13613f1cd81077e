//! The consumer groups in a shard's memory, and the context in which handlers change them.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::group::ConsumerGroup;
use super::timers::{MemberTimers, Timeout};
use crate::kafka::context::HandlerContext;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::kafka::topics::TopicMetadata;
use crate::protocol::api::consumer_group::ReconciliationState;
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;
use crate::protocol::rules::RuleRef;

/// What a shard knows about its consumer groups beyond their records.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(crate) struct ResidentGroups {
    groups: Arc<BTreeMap<Arc<str>, Freshness>>,
    /// Groups that left memory without a tombstone, with the log position at that time.
    forgotten: BTreeMap<Arc<str>, u64>,
    /// The group whose regexes are resolved after the current request.
    pub(super) resolving: Option<Arc<str>>,
    pub(super) timers: Arc<MemberTimers>,
}

/// Whether a group has taken the latest topic changes into account.
#[derive(Clone, Copy, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(super) struct Freshness {
    /// The metadata version that the flags refer to.
    version: u64,
    /// No subscribed topic has changed since the group compared them.
    pub(super) topics: bool,
    /// No topic was created since the group resolved its regexes.
    pub(super) regexes: bool,
}

impl Freshness {
    fn catch_up(&mut self, group: &ConsumerGroup, metadata: &TopicMetadata) {
        let seen = std::mem::replace(&mut self.version, metadata.version);
        if seen != metadata.version {
            let mut names = group.subscribed_names();
            self.topics &= !names.any(|name| metadata.changed_since(name, seen));
            self.regexes &= metadata.last_creation <= seen;
        }
    }
}

/// A handler context with access to one consumer group.
pub(super) struct ConsumerContext<'w, 't> {
    pub(super) group: &'w mut Arc<ConsumerGroup>,
    pub(super) fresh: Freshness,
    pub(super) timers: &'w mut MemberTimers,
    pub(super) context: &'w mut HandlerContext<'t>,
    /// Whether the handler has changed the group's records.
    pub(super) wrote: bool,
}

impl ConsumerContext<'_, '_> {
    /// Returns the group for a change that Kafka writes to the log.
    pub(super) fn write(&mut self) -> &mut ConsumerGroup {
        self.wrote = true;
        Arc::make_mut(self.group)
    }

    pub(super) fn emit(&mut self, what: EventKind, rule: &'static RuleRef) {
        self.context.emit(Some(&self.group.id), what, rule);
    }

    /// Emits the transition if the group is no longer in state `from`.
    pub(super) fn emit_transition(&mut self, from: GroupState) {
        let to = self.group.state();
        let rule = match to {
            _ if to == from => return,
            GroupState::Empty | GroupState::Assigning => rules::GROUP_EPOCH,
            _ => rules::RECONCILIATION,
        };
        let what = EventKind::StateChanged { from, to, generation: self.group.epoch };
        self.emit(what, rule);
    }

    /// Restarts the timers after loading. Even classic members get the broker's session timeout.
    fn resume(&mut self) {
        let group = Arc::clone(self.group);
        let what = EventKind::GroupLoaded { state: group.state(), generation: group.epoch };
        self.emit(what, rules::LOAD);
        let session_ms = self.context.env.config.group_consumer_session_timeout_ms;
        // The sessions expire together, in an order that decides whether a mixed group downgrades.
        let order = group.members.table_order();
        for member in order.iter().filter_map(|id| group.members.get(id)) {
            self.start_timer_for(session_ms, member, Timeout::Session);
            if member.current.state == ReconciliationState::UnrevokedPartitions {
                self.start_timer(member, Timeout::Rebalance);
            }
        }
    }
}

impl ResidentGroups {
    pub(crate) fn ids(&self) -> impl Iterator<Item = &Arc<str>> {
        self.groups.keys()
    }

    pub(super) fn insert(&mut self, id: &Arc<str>) {
        Arc::make_mut(&mut self.groups).insert(id.clone(), Freshness::default());
    }

    pub(super) fn remove(&mut self, id: &str) {
        Arc::make_mut(&mut self.groups).remove(id);
    }

    /// Drops a group from memory but not from the log, which ends at `position`.
    pub(super) fn forget(&mut self, id: &Arc<str>, position: u64) {
        self.remove(id);
        self.forgotten.retain(|_, at| *at == position);
        self.forgotten.insert(id.clone(), position);
    }

    /// Drops all groups and cancels their timers.
    pub(crate) fn unload(&mut self, context: &mut HandlerContext<'_>) {
        let unloaded = std::mem::take(self);
        for timer in unloaded.timers.values() {
            context.out.timers.cancel(Some(*timer));
        }
        for id in unloaded.ids() {
            context.emit(Some(id), EventKind::GroupUnloaded, rules::UNLOAD);
        }
    }
}

impl Shard {
    pub(crate) fn consumer_group(&self, id: &str) -> Option<&Arc<ConsumerGroup>> {
        self.consumers.groups.get(id)?;
        self.store.consumer_groups().get(id)
    }

    /// Returns a group as reads see it. A forgotten group is visible until the next record.
    pub(crate) fn written_consumer_group(&self, id: &str) -> Option<&Arc<ConsumerGroup>> {
        if self.consumers.forgotten.get(id) == Some(&self.store.position()) {
            return self.store.consumer_groups().get(id);
        }
        self.consumer_group(id)
    }

    /// Runs a handler on a consumer group. Returns `None` if there is no such group.
    pub(super) fn with_consumer_group<T>(
        &mut self,
        id: &str,
        context: &mut HandlerContext<'_>,
        run: impl FnOnce(&mut ConsumerContext<'_, '_>) -> T,
    ) -> Option<T> {
        let fresh = Arc::make_mut(&mut self.consumers.groups).get_mut(id)?;
        let group = self.store.consumer_group_mut(id)?;
        fresh.catch_up(group, context.env.topics);
        let state = group.state();
        let mut handler = ConsumerContext {
            group,
            fresh: *fresh,
            timers: Arc::make_mut(&mut self.consumers.timers),
            context,
            wrote: false,
        };
        let result = run(&mut handler);
        *fresh = handler.fresh;
        if handler.wrote {
            handler.emit_transition(state);
            self.store.advance();
        }
        Some(result)
    }

    pub(crate) fn load_consumer_groups(&mut self, context: &mut HandlerContext<'_>) {
        let ids: Vec<_> = self.store.consumer_groups().keys().cloned().collect();
        for id in ids {
            self.consumers.insert(&id);
            self.with_consumer_group(&id, context, |handler| handler.resume());
        }
    }

    /// Drops a consumer group from memory and ends its members' sessions.
    ///
    /// Kafka lets these timers run out, which has an effect only below `min.insync.replicas`: they
    /// are then retried, and can remove a member after another upgrade.
    pub(crate) fn drop_consumer_group(&mut self, context: &mut HandlerContext<'_>, id: &str) {
        if self.store.committed.is_none() {
            self.with_consumer_group(id, context, |handler| {
                for member in handler.group.member_ids() {
                    handler.cancel_timer(&member, Timeout::Session);
                }
            });
        }
        self.consumers.remove(id);
    }
}
