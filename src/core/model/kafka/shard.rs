//! A shard: the groups of one `__consumer_offsets` partition in its leader's memory.
//!
//! Source: Apache Kafka 4.4.0, GroupCoordinatorShard.java, GroupMetadataManager.java.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::consumer::ResidentGroups;
use super::context::{GroupContext, HandlerContext, TimerKind};
use super::group::Group;
use super::offsets::partition_offset;
use super::rules;
use super::store::Store;
use crate::base::time::{Millis, TimerId};
use crate::protocol::api::{ErrorCode, JoinGroupResponse, SyncGroupResponse};
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;

/// The groups and records of one offsets partition.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(crate) struct Shard {
    /// The classic groups.
    pub(super) groups: Arc<BTreeMap<Arc<str>, Arc<Group>>>,
    pub(super) consumers: ResidentGroups,
    pub(crate) store: Store,
    /// The virtual time in ms at which loading finished, or `None` while loading.
    loaded: Option<Millis>,
    expiry: Option<TimerId>,
}

impl Shard {
    /// Creates a shard that has not loaded its partition yet.
    pub(crate) fn of(store: Store) -> Self {
        Self { store, ..Self::default() }
    }

    pub(crate) const fn is_loaded(&self) -> bool {
        self.loaded.is_some()
    }

    pub(crate) fn group(&self, id: &str) -> Option<&Arc<Group>> {
        self.groups.get(id)
    }

    /// Returns the state of a group of either type.
    pub(crate) fn state_of(&self, id: &str) -> Option<GroupState> {
        let classic = self.group(id).map(|group| group.state());
        classic.or_else(|| Some(self.consumer_group(id)?.state()))
    }

    /// Iterates over the ids of the groups of both types.
    pub(crate) fn group_ids(&self) -> impl Iterator<Item = &Arc<str>> {
        self.groups.keys().chain(self.consumers.ids())
    }

    /// Iterates over the classic groups, sorted by id.
    pub(crate) fn groups(&self) -> impl Iterator<Item = &Arc<Group>> {
        self.groups.values()
    }

    /// Runs a handler on a classic group. Returns `None` if the group does not exist.
    pub(crate) fn with_group<T>(
        &mut self,
        id: &str,
        context: &mut HandlerContext<'_>,
        run: impl FnOnce(&mut GroupContext<'_, '_>) -> T,
    ) -> Option<T> {
        let group = Arc::make_mut(&mut self.groups).get_mut(id)?;
        Some(run(&mut GroupContext {
            group: Arc::make_mut(group),
            store: &mut self.store,
            context,
        }))
    }

    /// Returns whether reads can see the group. A group created by a commit that stored nothing is
    /// invisible until the partition's next record.
    pub(super) fn is_written(&self, group: &Group) -> bool {
        self.store.position() > group.created_at_position
    }

    /// Removes the committed and pending offsets of a deleted topic.
    pub(crate) fn topic_deleted(&mut self, context: &mut HandlerContext<'_>, topic: &str) {
        for group in self.store.groups_with_offsets() {
            let visible = self.store.offsets(&group);
            let pending =
                self.store.pending(&group).into_iter().flat_map(|(_, offsets)| offsets.keys());
            let all: Vec<_> =
                visible.keys().chain(pending).filter(|at| *at.topic == *topic).cloned().collect();
            let removed: Vec<_> = all
                .iter()
                .filter(|at| self.store.remove_offset(&group, at))
                .map(|at| partition_offset(at, None))
                .collect();
            if !removed.is_empty() {
                let what = EventKind::OffsetsRemoved { offsets: removed };
                context.emit(Some(&group), what, rules::TOPIC_DELETED);
            }
        }
    }

    /// Removes expired offsets, then Empty groups that have no offsets left.
    pub(crate) fn expire(&mut self, context: &mut HandlerContext<'_>) {
        self.expiry = None;
        let ids: Vec<_> = self.group_ids().cloned().collect();
        for id in ids {
            self.expire_offsets(context, &id);
            let has_offsets =
                !self.store.offsets(&id).is_empty() || !self.store.pending(&id).is_empty();
            if !has_offsets && self.state_of(&id) == Some(GroupState::Empty) {
                self.remove(context, &id, rules::EXPIRY);
            }
        }
        self.schedule_expiry(context);
    }

    /// Restores the groups from their latest records and restarts all sessions.
    pub(crate) fn load(&mut self, context: &mut HandlerContext<'_>) {
        self.loaded = Some(context.now);
        self.reload_committed_groups();
        for group in self.store.load() {
            let id = group.id.clone();
            let what =
                EventKind::GroupLoaded { state: group.state(), generation: group.generation };
            context.emit(Some(&id), what, rules::LOAD);
            self.insert_classic_group(context, group);
            self.with_group(&id, context, |handler| {
                if handler.group.members.len()
                    > u64::from(handler.context.env.config.group_max_size)
                {
                    handler.prepare_rebalance(rules::MAX_SIZE);
                }
            });
        }
        self.load_consumer_groups(context);
        self.schedule_expiry(context);
    }

    /// Puts a classic group in memory and starts its members' sessions.
    pub(super) fn insert_classic_group(&mut self, context: &mut HandlerContext<'_>, group: Group) {
        let id = group.id.clone();
        Arc::make_mut(&mut self.groups).insert(id.clone(), Arc::new(group));
        self.with_group(&id, context, |handler| {
            for member in handler.group.members.ids() {
                handler.restart_session(&member, None);
            }
        });
    }

    /// Drops a classic group from memory and cancels its timers.
    pub(super) fn drop_classic_group(&mut self, context: &mut HandlerContext<'_>, id: &str) {
        self.with_group(id, context, |handler| handler.stop_timers());
        self.freeze_committed_group(id);
        Arc::make_mut(&mut self.groups).remove(id);
    }

    /// Drops all groups and fails their pending requests with `NOT_COORDINATOR`.
    pub(crate) fn unload(&mut self, context: &mut HandlerContext<'_>) {
        context.out.timers.cancel(self.expiry.take());
        let ids: Vec<_> = self.groups.keys().cloned().collect();
        for id in ids {
            self.with_group(&id, context, |handler| {
                let (state, members) = (handler.group.state(), handler.group.members.ids());
                handler.stop_timers();
                let error = ErrorCode::NotCoordinator;
                for member in members {
                    match state {
                        GroupState::PreparingRebalance => {
                            handler.complete_pending_join(
                                &member,
                                JoinGroupResponse::error(error, member.clone()),
                                rules::UNLOAD,
                            );
                        }
                        _ => {
                            handler.complete_pending_sync(
                                &member,
                                SyncGroupResponse::error(error),
                                rules::UNLOAD,
                            );
                        }
                    }
                }
                handler.emit(EventKind::GroupUnloaded, rules::UNLOAD);
            });
        }
        self.groups = Arc::default();
        self.consumers.unload(context);
        self.loaded = None;
    }

    pub(super) fn create(&mut self, context: &mut HandlerContext<'_>, id: &Arc<str>) {
        let mut group = Group::new(id.clone(), Some(context.unix_ms));
        group.created_at_position = self.store.position();
        Arc::make_mut(&mut self.groups).insert(id.clone(), Arc::new(group));
        context.emit(Some(id), EventKind::GroupCreated, rules::GROUP_EXISTS);
        self.schedule_expiry(context);
    }

    pub(super) fn remove(
        &mut self,
        context: &mut HandlerContext<'_>,
        id: &Arc<str>,
        rule: &'static crate::protocol::rules::RuleRef,
    ) {
        self.drop_classic_group(context, id);
        self.drop_consumer_group(context, id);
        self.store.remove_group(id);
        context.emit(Some(id), EventKind::GroupRemoved, rule);
    }

    /// Schedules the retention check at the next multiple of its interval since loading, if there
    /// are groups.
    pub(super) fn schedule_expiry(&mut self, context: &mut HandlerContext<'_>) {
        let interval = u64::from(context.env.config.offsets_retention_check_interval_ms.max(1));
        let has_groups = self.group_ids().next().is_some();
        if let (Some(loaded), None, true) = (self.loaded, self.expiry, has_groups) {
            let rest = interval - (context.now - loaded) % interval;
            self.expiry =
                Some(context.schedule(u32::try_from(rest).unwrap_or(u32::MAX), TimerKind::Expiry));
        }
    }
}

impl GroupContext<'_, '_> {
    /// Cancels all of the group's timers.
    fn stop_timers(&mut self) {
        let timers = &mut self.context.out.timers;
        timers.cancel(self.group.join_timer.take());
        timers.cancel(self.group.sync_timer.take());
        for timer in self.group.pending.values() {
            timers.cancel(Some(*timer));
        }
        for member in self.group.members.iter() {
            timers.cancel(member.timer);
        }
    }
}
