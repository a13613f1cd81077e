//! A shard: the groups of one `__consumer_offsets` partition in its leader's memory.
//!
//! Source: apache/kafka 1eb7644, GroupCoordinatorShard.java, GroupMetadataManager.java.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::group::{Group, Member, State};
use super::join::Join;
use super::offsets::{Commit, offsets_stored, told};
use super::rules;
use super::store::Store;
use super::turn::{Due, GroupContext, HandlerContext};
use crate::base::messages::Arg;
use crate::base::time::{Millis, TimerId};
use crate::protocol::api::{
    DescribedGroup, DescribedMember, ErrorCode, Heartbeat, Joined, LeaveGroup, Left, LeftMember,
    ListGroups, ListedGroup, OffsetDelete, Response, SyncGroup, Synced,
};
use crate::protocol::event::EventKind;
use crate::protocol::handler::CorrelationId;

/// The groups and records of one offsets partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct Shard {
    groups: Arc<BTreeMap<Arc<str>, Arc<Group>>>,
    pub(crate) store: Store,
    /// The virtual time in ms at which loading finished, or `None` while loading.
    loaded: Option<Millis>,
    expiry: Option<TimerId>,
}

impl Shard {
    /// Creates a shard that has not loaded its partition yet.
    pub(crate) fn of(store: Store) -> Self {
        Self {
            store,
            ..Self::default()
        }
    }

    pub(crate) const fn is_loaded(&self) -> bool {
        self.loaded.is_some()
    }

    pub(crate) fn group(&self, id: &str) -> Option<&Arc<Group>> {
        self.groups.get(id)
    }

    /// Iterates over the groups, sorted by id.
    pub(crate) fn groups(&self) -> impl Iterator<Item = &Arc<Group>> {
        self.groups.values()
    }

    /// Runs a handler on a group. Returns `None` if the group does not exist.
    pub(crate) fn work<T>(
        &mut self,
        id: &str,
        turn: &mut HandlerContext<'_>,
        run: impl FnOnce(&mut GroupContext<'_, '_>) -> T,
    ) -> Option<T> {
        let group = Arc::make_mut(&mut self.groups).get_mut(id)?;
        Some(run(&mut GroupContext {
            group: Arc::make_mut(group),
            store: &mut self.store,
            turn,
        }))
    }

    pub(crate) fn join(&mut self, turn: &mut HandlerContext<'_>, ask: &Join<'_>) {
        let (group, member) = (&ask.body.group_id, &ask.body.member_id);
        if self.group(group).is_none() {
            if !member.is_empty() {
                let error = Joined::error(ErrorCode::UnknownMemberId, member.clone());
                return no_group(turn, &ask.ticket, group, Response::JoinGroup(error));
            }
            self.create(turn, group);
            // The new group is persisted even if the join is then rejected.
            let empty = Group::new(group.clone(), Some(turn.wall));
            self.store.put_group(&empty, BTreeMap::new());
        }
        self.work(group, turn, |work| work.join(ask));
    }

    pub(crate) fn sync(
        &mut self,
        turn: &mut HandlerContext<'_>,
        to: &CorrelationId,
        ask: &SyncGroup,
    ) {
        let group = &ask.group_id;
        if self.work(group, turn, |work| work.sync(to, ask)).is_none() {
            let response = Response::SyncGroup(Synced::error(ErrorCode::UnknownMemberId));
            no_group(turn, to, group, response);
        }
    }

    pub(crate) fn heartbeat(
        &mut self,
        turn: &mut HandlerContext<'_>,
        to: &CorrelationId,
        ask: &Heartbeat,
    ) {
        let group = &ask.group_id;
        if self
            .work(group, turn, |work| work.heartbeat(to, &ask.who))
            .is_none()
        {
            let response = Response::Heartbeat(ErrorCode::UnknownMemberId);
            no_group(turn, to, group, response);
        }
    }

    pub(crate) fn leave(
        &mut self,
        turn: &mut HandlerContext<'_>,
        to: &CorrelationId,
        ask: &LeaveGroup,
    ) {
        let group = &ask.group_id;
        if self.work(group, turn, |work| work.leave(to, ask)).is_none() {
            let members = ask.members.iter().map(|(member_id, instance)| LeftMember {
                member_id: member_id.clone(),
                group_instance_id: instance.clone(),
                error_code: ErrorCode::UnknownMemberId,
            });
            let left = Left {
                error_code: ErrorCode::None,
                members: members.collect(),
            };
            let response = Response::LeaveGroup(left);
            no_group(turn, to, group, response);
        }
    }

    /// Handles a commit. A commit without a generation creates a group that only stores offsets.
    pub(crate) fn commit(
        &mut self,
        turn: &mut HandlerContext<'_>,
        to: &CorrelationId,
        version: i16,
        group: &Arc<str>,
        ask: &Commit<'_>,
        is_known: &dyn Fn(&str, i32) -> bool,
    ) {
        if self.group(group).is_none() {
            if ask.who.generation_id >= 0 {
                let error = if ask.producer.is_none() && version >= GROUP_ID_NOT_FOUND_SINCE {
                    ErrorCode::GroupIdNotFound
                } else {
                    ErrorCode::IllegalGeneration
                };
                let response = ask.refused(is_known, error);
                return no_group(turn, to, group, response);
            }
            self.create(turn, group);
        }
        self.work(group, turn, |work| work.commit(to, ask, is_known));
    }

    pub(crate) fn delete_offsets(
        &mut self,
        turn: &mut HandlerContext<'_>,
        to: &CorrelationId,
        ask: &OffsetDelete,
        is_known: &dyn Fn(&str, i32) -> bool,
    ) {
        let group = &ask.group_id;
        let found = self.group(group);
        let refused = match found.map(|group| (group.state(), group.is_consumer())) {
            None => Some((ErrorCode::GroupIdNotFound, "Dead")),
            Some((state, false)) if state != State::Empty => {
                Some((ErrorCode::NonEmptyGroup, state.as_str()))
            }
            Some(_) => None,
        };
        if let Some((error, state)) = refused {
            let response = Response::OffsetDelete(error, Vec::new());
            let inputs = vec![("state", Arg::from(state))];
            return turn.answer(to, Some(group), response, rules::DELETE, inputs);
        }
        self.work(group, turn, |work| {
            let topics = work.delete_offsets(&ask.topics, is_known);
            let response = Response::OffsetDelete(ErrorCode::None, topics);
            work.answer(to, response, rules::DELETE, Vec::new());
        });
    }

    /// Deletes an Empty group and all its offsets.
    pub(crate) fn delete(&mut self, turn: &mut HandlerContext<'_>, id: &Arc<str>) -> ErrorCode {
        let Some(group) = self.group(id) else {
            return ErrorCode::GroupIdNotFound;
        };
        if group.state() != State::Empty {
            return ErrorCode::NonEmptyGroup;
        }
        let pending: Vec<_> = self
            .store
            .pending(id)
            .into_iter()
            .flat_map(|(_, offsets)| offsets.keys().cloned())
            .collect();
        let visible = self.store.offsets(id);
        let mut removed = Vec::new();
        for at in visible.keys().chain(&pending) {
            if self.store.remove_offset(id, at) {
                removed.push(told(at, None));
            }
        }
        if !removed.is_empty() {
            turn.event(
                Some(id),
                EventKind::OffsetsRemoved { offsets: removed },
                rules::DELETE,
            );
        }
        self.remove(turn, id, rules::DELETE);
        ErrorCode::None
    }

    /// Describes a group. Assignments are always included, member metadata only while the group is
    /// Stable.
    pub(crate) fn describe(&self, id: &Arc<str>) -> DescribedGroup {
        let Some(group) = self.group(id).filter(|group| self.is_written(group)) else {
            return DescribedGroup {
                group_state: State::Dead.as_str(),
                ..described(id, ErrorCode::None)
            };
        };
        let protocol = group
            .protocol
            .clone()
            .filter(|_| group.state() == State::Stable);
        let member = |member: &Member| DescribedMember {
            member_id: member.id.clone(),
            group_instance_id: member.instance.clone(),
            client_id: member.client_id.clone(),
            member_metadata: protocol
                .as_ref()
                .map(|protocol| member.metadata(protocol))
                .unwrap_or_default(),
            member_assignment: member.assignment.clone(),
        };
        DescribedGroup {
            error_code: ErrorCode::None,
            group_id: id.clone(),
            group_state: group.state().as_str(),
            protocol_type: group.protocol_type.clone().unwrap_or_default(),
            protocol_data: protocol.clone().unwrap_or_default(),
            members: group.members.iter().map(member).collect(),
        }
    }

    /// Lists the groups that match the filters, ignoring case and surrounding whitespace.
    pub(crate) fn list(&self, ask: &ListGroups) -> Vec<ListedGroup> {
        let names = |filter: &[Arc<str>], name: &str| {
            filter.is_empty()
                || filter
                    .iter()
                    .any(|asked| asked.trim().eq_ignore_ascii_case(name))
        };
        let groups = self.groups().filter(|group| {
            self.is_written(group)
                && names(&ask.states_filter, group.state().as_str())
                && names(&ask.types_filter, "classic")
        });
        groups
            .map(|group| ListedGroup {
                group_id: group.id.clone(),
                protocol_type: group.protocol_type.clone().unwrap_or_default(),
                group_state: group.state().as_str(),
            })
            .collect()
    }

    /// Returns whether reads can see the group. A group created by a commit that stored nothing is
    /// invisible until the partition's next record.
    fn is_written(&self, group: &Group) -> bool {
        self.store.position() > group.born
    }

    pub(crate) fn end_transaction(
        &mut self,
        turn: &mut HandlerContext<'_>,
        producer: i64,
        commit: bool,
    ) {
        for (group, offsets) in self.store.end_transaction(producer, commit) {
            let what = EventKind::TransactionEnded {
                producer: Some(producer),
                commit,
            };
            turn.event(Some(&group), what, rules::TRANSACTION);
            if !offsets.is_empty() {
                let what = offsets_stored(offsets.iter(), None);
                turn.event(Some(&group), what, rules::TRANSACTION);
            }
        }
    }

    /// Removes the committed and pending offsets of a deleted topic.
    pub(crate) fn topic_deleted(&mut self, turn: &mut HandlerContext<'_>, topic: &str) {
        for group in self.store.groups_with_offsets() {
            let visible = self.store.offsets(&group);
            let pending = self
                .store
                .pending(&group)
                .into_iter()
                .flat_map(|(_, offsets)| offsets.keys());
            let all: Vec<_> = visible
                .keys()
                .chain(pending)
                .filter(|at| *at.0 == *topic)
                .cloned()
                .collect();
            let removed: Vec<_> = all
                .iter()
                .filter(|at| self.store.remove_offset(&group, at))
                .map(|at| told(at, None))
                .collect();
            if !removed.is_empty() {
                let what = EventKind::OffsetsRemoved { offsets: removed };
                turn.event(Some(&group), what, rules::TOPIC_DELETED);
            }
        }
    }

    /// Removes expired offsets, then Empty groups that have no offsets left.
    pub(crate) fn expire(&mut self, turn: &mut HandlerContext<'_>) {
        self.expiry = None;
        let ids: Vec<_> = self.groups.keys().cloned().collect();
        for id in ids {
            let is_done = self.work(&id, turn, |work| {
                work.expire() && work.group.state() == State::Empty
            });
            if is_done == Some(true) {
                self.remove(turn, &id, rules::EXPIRY);
            }
        }
        self.schedule_expiry(turn);
    }

    /// Restores the groups from their latest records and restarts all sessions.
    pub(crate) fn load(&mut self, turn: &mut HandlerContext<'_>) {
        self.loaded = Some(turn.now);
        for group in self.store.load() {
            let id = group.id.clone();
            let what = EventKind::GroupLoaded {
                state: group.state().as_str(),
                generation: group.generation,
            };
            turn.event(Some(&id), what, rules::LOAD);
            Arc::make_mut(&mut self.groups).insert(id.clone(), Arc::new(group));
            self.work(&id, turn, |work| {
                for member in work.group.members.ids() {
                    work.restart_session(&member, None);
                }
                if work.group.members.len() > u64::from(work.turn.place.config.group_max_size) {
                    work.prepare_rebalance(rules::MAX_SIZE);
                }
            });
        }
        self.schedule_expiry(turn);
    }

    /// Drops all groups and fails their pending requests with `NOT_COORDINATOR`.
    pub(crate) fn unload(&mut self, turn: &mut HandlerContext<'_>) {
        turn.out.timers.cancel(self.expiry.take());
        let ids: Vec<_> = self.groups.keys().cloned().collect();
        for id in ids {
            self.work(&id, turn, |work| {
                let (state, members) = (work.group.state(), work.group.members.ids());
                work.stop_timers();
                let error = ErrorCode::NotCoordinator;
                for member in members {
                    match state {
                        State::PreparingRebalance => {
                            work.release_join(
                                &member,
                                Joined::error(error, member.clone()),
                                rules::UNLOAD,
                            );
                        }
                        _ => {
                            work.release_sync(&member, Synced::error(error), rules::UNLOAD);
                        }
                    }
                }
                work.event(EventKind::GroupUnloaded, rules::UNLOAD);
            });
        }
        self.groups = Arc::default();
        self.loaded = None;
    }

    fn create(&mut self, turn: &mut HandlerContext<'_>, id: &Arc<str>) {
        let mut group = Group::new(id.clone(), Some(turn.wall));
        group.born = self.store.position();
        Arc::make_mut(&mut self.groups).insert(id.clone(), Arc::new(group));
        turn.event(Some(id), EventKind::GroupCreated, rules::GROUP_EXISTS);
        self.schedule_expiry(turn);
    }

    fn remove(
        &mut self,
        turn: &mut HandlerContext<'_>,
        id: &Arc<str>,
        rule: &'static crate::protocol::rules::RuleRef,
    ) {
        self.work(id, turn, |work| work.stop_timers());
        Arc::make_mut(&mut self.groups).remove(id);
        self.store.remove_group(id);
        turn.event(Some(id), EventKind::GroupRemoved, rule);
    }

    /// Schedules the retention check at the next multiple of its interval since loading, if there
    /// are groups.
    fn schedule_expiry(&mut self, turn: &mut HandlerContext<'_>) {
        let interval = u64::from(turn.place.config.offsets_retention_check_interval_ms.max(1));
        if let (Some(loaded), None, false) = (self.loaded, self.expiry, self.groups.is_empty()) {
            let rest = interval - (turn.now - loaded) % interval;
            self.expiry = Some(turn.timer(u32::try_from(rest).unwrap_or(u32::MAX), Due::Expiry));
        }
    }
}

impl GroupContext<'_, '_> {
    /// Cancels all of the group's timers.
    fn stop_timers(&mut self) {
        let timers = &mut self.turn.out.timers;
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

fn no_group(
    turn: &mut HandlerContext<'_>,
    to: &CorrelationId,
    group: &Arc<str>,
    response: Response,
) {
    turn.answer(to, Some(group), response, rules::GROUP_EXISTS, Vec::new());
}

/// Builds a description that has only a group id and an error code.
pub(crate) fn described(id: &Arc<str>, error_code: ErrorCode) -> DescribedGroup {
    DescribedGroup {
        error_code,
        group_id: id.clone(),
        group_state: "",
        protocol_type: Arc::default(),
        protocol_data: Arc::default(),
        members: Vec::new(),
    }
}

const GROUP_ID_NOT_FOUND_SINCE: i16 = 9;
