//! What a broker answers to requests about groups.
//!
//! Source: kaas-rs/kaas 44f5471, manager.rs and the group handlers.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::coordinator::Broker;
use super::group::{Group, State};
use super::offset_store::{Offsets, Written};
use super::rules;
use super::turn::{Due, GroupContext, HandlerContext};
use crate::kaas::offsets::Fence;
use crate::protocol::api::{
    CommittedOffset, DescribedGroup, DescribedMember, ErrorCode, GroupOffsets, Joined, Left,
    ListGroups, ListedGroup, OffsetDelete, OffsetFetch, PartitionError, Request, Response, Synced,
    Topic,
};
use crate::protocol::event::EventKind;
use crate::protocol::handler::InboundRequest;
use crate::protocol::rules::{ReadFilter, RuleRef, Rules};

impl Broker {
    /// Answers a request, or lets it wait.
    pub(crate) fn handle(&mut self, turn: &mut HandlerContext<'_>, ask: &InboundRequest) {
        let (group, refused) = match &ask.request {
            Request::JoinGroup(body) => {
                let refused = Joined::error(ErrorCode::NotCoordinator, body.member_id.clone());
                (&body.group_id, Response::JoinGroup(refused))
            }
            Request::SyncGroup(body) => {
                let refused = Synced::error(ErrorCode::NotCoordinator);
                (&body.group_id, Response::SyncGroup(refused))
            }
            Request::Heartbeat(body) => (
                &body.group_id,
                Response::Heartbeat(ErrorCode::NotCoordinator),
            ),
            Request::LeaveGroup(body) => {
                let refused = Left {
                    error_code: ErrorCode::NotCoordinator,
                    members: Vec::new(),
                };
                (&body.group_id, Response::LeaveGroup(refused))
            }
            Request::OffsetCommit(body) => {
                let refused = each(&body.topics, ErrorCode::NotCoordinator);
                (&body.group_id, Response::OffsetCommit(refused))
            }
            Request::TxnOffsetCommit(body) => {
                let refused = each(&body.topics, ErrorCode::NotCoordinator);
                (&body.group_id, Response::TxnOffsetCommit(refused))
            }
            Request::OffsetDelete(body) => {
                let topics = deleted(body, std::iter::repeat(true));
                (
                    &body.group_id,
                    Response::OffsetDelete(ErrorCode::NotCoordinator, topics),
                )
            }
            _ => return self.handle_many(turn, ask),
        };
        if self.accepts(group) {
            self.handle_one(turn, ask, group);
        } else {
            turn.answer(
                &ask.ticket,
                Some(group),
                refused,
                rules::COORDINATES,
                Vec::new(),
            );
        }
    }

    /// Requests about one group that is coordinated here.
    fn handle_one(
        &mut self,
        turn: &mut HandlerContext<'_>,
        ask: &InboundRequest,
        group: &Arc<str>,
    ) {
        let to = &ask.ticket;
        let is_there = match &ask.request {
            Request::JoinGroup(body) => {
                self.create(turn, group);
                self.work(turn, group, |work| work.join(ask, body))
            }
            Request::SyncGroup(body) => self.work(turn, group, |work| work.sync(to, body)),
            Request::Heartbeat(body) => {
                self.work(turn, group, |work| work.heartbeat(to, &body.who))
            }
            Request::LeaveGroup(body) => {
                self.work(turn, group, |work| work.leave(to, ask.version, body))
            }
            _ => return self.handle_offsets(turn, ask, group),
        };
        if !is_there {
            let (nobody, rule) = nobody(&ask.request);
            turn.answer(to, Some(group), nobody, rule, Vec::new());
        }
    }

    /// Requests about the offsets of a group, for which it need not be in memory.
    fn handle_offsets(
        &mut self,
        turn: &mut HandlerContext<'_>,
        ask: &InboundRequest,
        group: &Arc<str>,
    ) {
        let (response, rule) = match &ask.request {
            Request::OffsetCommit(body) => {
                let (error, rule) = self.commit(turn, group, &body.topics);
                (Response::OffsetCommit(each(&body.topics, error)), rule)
            }
            Request::TxnOffsetCommit(body) => {
                let offsets = Offsets::of(&body.topics);
                self.offsets.stage(turn, group, body.producer_id, offsets);
                let response = Response::TxnOffsetCommit(each(&body.topics, ErrorCode::None));
                (response, rules::STAGED)
            }
            Request::OffsetDelete(body) => {
                let response = self.delete_offsets(turn, group, body);
                (response, rules::OFFSET_DELETE)
            }
            _ => return,
        };
        turn.answer(&ask.ticket, Some(group), response, rule, Vec::new());
    }

    fn commit(
        &mut self,
        turn: &mut HandlerContext<'_>,
        group: &Arc<str>,
        topics: &[Topic<CommittedOffset>],
    ) -> (ErrorCode, &'static RuleRef) {
        let rule = rules::COMMIT_UNCHECKED;
        let stamp = self.stamp();
        match self
            .offsets
            .commit(turn, group, Offsets::of(topics), stamp, rule)
        {
            Written::Saved => (ErrorCode::None, rule),
            Written::Fenced => (ErrorCode::NotCoordinator, rules::FENCE),
            Written::Failed => (ErrorCode::None, rules::WRITE_ERROR),
        }
    }

    fn delete_offsets(
        &mut self,
        turn: &mut HandlerContext<'_>,
        group: &Arc<str>,
        ask: &OffsetDelete,
    ) -> Response {
        let places = ask.topics.iter().flat_map(|topic| {
            let partitions = topic.partitions.iter();
            partitions.map(move |partition| format!("{}/{partition}", topic.name))
        });
        let keys: Vec<_> = places.collect();
        let stamp = self.stamp();
        let removed = self.offsets.delete(turn, group, &keys, stamp);
        Response::OffsetDelete(ErrorCode::None, deleted(ask, removed))
    }

    /// Requests about several groups, or none.
    fn handle_many(&mut self, turn: &mut HandlerContext<'_>, ask: &InboundRequest) {
        let (response, rule) = match &ask.request {
            Request::OffsetFetch(body) => self.fetch(body),
            Request::DescribeGroups(groups) => {
                let groups = groups
                    .iter()
                    .map(|group| self.describe(group, turn.place.rules));
                (Response::DescribeGroups(groups.collect()), rules::SHOW)
            }
            Request::ListGroups(body) => {
                let groups = self.list_groups(body, turn.place.rules.read_filter);
                (Response::ListGroups(ErrorCode::None, groups), rules::SHOW)
            }
            Request::DeleteGroups(groups) => {
                let mut rule = rules::DELETE_GROUP;
                let deleted = groups.iter().map(|group| {
                    let (error, why) = self.delete(turn, group);
                    rule = why;
                    (group.clone(), error)
                });
                (Response::DeleteGroups(deleted.collect()), rule)
            }
            _ => return self.handle_transaction(turn, ask),
        };
        turn.answer(&ask.ticket, None, response, rule, Vec::new());
    }

    fn fetch(&self, ask: &OffsetFetch) -> (Response, &'static RuleRef) {
        let mut rule = rules::COORDINATES;
        let groups = ask.groups.iter().map(|asked| {
            let is_own = self.accepts(&asked.group_id);
            if is_own {
                rule = rules::COLD_CACHE;
            }
            // kaas returns only the requested partitions, so a request for all topics returns none.
            let topics = asked.topics.iter().flatten().filter(|_| is_own);
            let topics = topics.map(|topic| Topic {
                name: topic.name.clone(),
                partitions: topic
                    .partitions
                    .iter()
                    .map(|&partition| self.offsets.fetch(&asked.group_id, &topic.name, partition))
                    .collect(),
            });
            GroupOffsets {
                group_id: asked.group_id.clone(),
                error_code: if is_own {
                    ErrorCode::None
                } else {
                    ErrorCode::NotCoordinator
                },
                topics: topics.collect(),
            }
        });
        let groups = groups.collect();
        (Response::OffsetFetch(groups), rule)
    }

    /// Describes a group. One that this broker coordinates but has not loaded is Empty; Kafka
    /// reports Dead.
    pub(crate) fn describe(&self, id: &Arc<str>, rules: &Rules) -> DescribedGroup {
        let is_shown = rules.read_filter == ReadFilter::Off || self.accepts(id);
        let group = self.resident.get(id).filter(|_| is_shown);
        let members = group.iter().flat_map(|group| group.members.iter());
        let members = members.map(|(id, member)| DescribedMember {
            member_id: id.clone(),
            group_instance_id: member.instance.clone(),
            client_id: member.client_id.clone(),
            member_metadata: Arc::default(),
            member_assignment: Arc::default(),
        });
        DescribedGroup {
            error_code: if is_shown {
                ErrorCode::None
            } else {
                ErrorCode::NotCoordinator
            },
            group_id: id.clone(),
            group_state: match group {
                Some(group) => group.state.as_str(),
                None if is_shown => State::Empty.as_str(),
                None => "",
            },
            protocol_type: group
                .map(|group| group.protocol_type.clone())
                .unwrap_or_default(),
            protocol_data: group
                .map(|group| group.protocol.clone())
                .unwrap_or_default(),
            members: members.collect(),
        }
    }

    fn list_groups(&self, ask: &ListGroups, filter: ReadFilter) -> Vec<ListedGroup> {
        let shown = self.list(filter).into_iter().filter_map(|id| {
            let group = self.resident.get(&id)?;
            Some(ListedGroup {
                protocol_type: group.protocol_type.clone(),
                group_state: group.state.as_str(),
                group_id: id,
            })
        });
        let states = &ask.states_filter;
        let is_asked = |group: &ListedGroup| {
            states.is_empty() || states.iter().any(|state| **state == *group.group_state)
        };
        shown.filter(is_asked).collect()
    }

    fn delete(
        &mut self,
        turn: &mut HandlerContext<'_>,
        id: &Arc<str>,
    ) -> (ErrorCode, &'static RuleRef) {
        if !self.accepts(id) {
            return (ErrorCode::NotCoordinator, rules::COORDINATES);
        }
        match self.resident.get(id) {
            Some(group) if !group.members.is_empty() => {
                return (ErrorCode::InvalidPrincipalType, rules::WIRE_67);
            }
            None if !self.offsets.has(id) => {
                return (ErrorCode::GroupIdNotFound, rules::UNSEEN_FILE);
            }
            _ => {}
        }
        if self.relinquish(turn, id, rules::DELETE_GROUP) {
            turn.event(Some(id), EventKind::GroupRemoved, rules::DELETE_GROUP);
        }
        self.offsets.forget(turn, id);
        (ErrorCode::None, rules::DELETE_GROUP)
    }

    /// Creates the group in memory and loads its offsets file, unless the group is already present.
    pub(crate) fn create(&mut self, turn: &mut HandlerContext<'_>, id: &Arc<str>) {
        if self.resident.contains_key(id) {
            return;
        }
        Arc::make_mut(&mut self.resident).insert(id.clone(), Arc::default());
        turn.event(Some(id), EventKind::GroupCreated, rules::LAZY_CREATION);
        self.offsets.load(turn, id);
    }

    /// Drops a group from memory. Returns whether it was present.
    pub(crate) fn relinquish(
        &mut self,
        turn: &mut HandlerContext<'_>,
        id: &Arc<str>,
        rule: &'static RuleRef,
    ) -> bool {
        let there = self.work(turn, id, |work| work.relinquish(rule));
        if there {
            Arc::make_mut(&mut self.resident).remove(id);
        }
        there
    }

    /// Handles an expired timer.
    pub(crate) fn due(&mut self, turn: &mut HandlerContext<'_>, due: &Due) {
        match due {
            Due::Session { group, member } => {
                self.work(turn, group, |work| work.session_over(member));
            }
            Due::Round { group } => {
                self.work(turn, group, |work| work.end_round(true));
            }
            Due::Arrival(_) => {}
        }
    }

    /// Removes a deleted topic's offsets from every group that this broker coordinates.
    pub(crate) fn purge(&mut self, turn: &mut HandlerContext<'_>, topic: &str) {
        let stamp = self.stamp();
        let mut groups = self.offsets.groups();
        groups.extend(turn.place.files.offsets_groups());
        let groups: BTreeSet<Arc<str>> = groups
            .into_iter()
            .filter(|group| self.accepts(group))
            .collect();
        for group in groups {
            self.offsets.purge(turn, &group, topic, stamp);
        }
    }

    /// Runs a handler on a group in memory. Returns whether the group is present.
    fn work(
        &mut self,
        turn: &mut HandlerContext<'_>,
        id: &Arc<str>,
        work: impl FnOnce(&mut GroupContext<'_, '_>),
    ) -> bool {
        if !self.resident.contains_key(id) {
            return false;
        }
        if let Some(group) = Arc::make_mut(&mut self.resident).get_mut(id) {
            let group: &mut Group = Arc::make_mut(group);
            work(&mut GroupContext { id, group, turn });
        }
        true
    }

    /// Returns the fence to write into offsets files: the loaded assignment's epoch and version, or
    /// zeros.
    pub(crate) fn stamp(&self) -> Fence {
        let applied = self.applied.as_ref().map(|view| view.assignment());
        applied.map_or_else(Fence::default, |applied| Fence {
            controller_epoch: applied.controller_epoch,
            assignment_version: applied.assignment_version,
        })
    }
}

/// The answer to a request of a member of a group that is not in memory.
fn nobody(request: &Request) -> (Response, &'static RuleRef) {
    match request {
        Request::LeaveGroup(_) => {
            let left = Left {
                error_code: ErrorCode::None,
                members: Vec::new(),
            };
            (Response::LeaveGroup(left), rules::LEAVE_GROUP)
        }
        Request::SyncGroup(_) => {
            let error = Synced::error(ErrorCode::UnknownMemberId);
            (Response::SyncGroup(error), rules::MEMBER)
        }
        _ => (
            Response::Heartbeat(ErrorCode::UnknownMemberId),
            rules::MEMBER,
        ),
    }
}

/// Builds a result with the same error code for every partition.
fn each(topics: &[Topic<CommittedOffset>], error_code: ErrorCode) -> Vec<Topic<PartitionError>> {
    let topics = topics.iter().map(|topic| Topic {
        name: topic.name.clone(),
        partitions: topic
            .partitions
            .iter()
            .map(|at| PartitionError {
                partition_index: at.partition_index,
                error_code,
            })
            .collect(),
    });
    topics.collect()
}

/// Builds the per-partition results from one `removed` flag per requested partition.
fn deleted(
    ask: &OffsetDelete,
    removed: impl IntoIterator<Item = bool>,
) -> Vec<Topic<PartitionError>> {
    let mut removed = removed.into_iter();
    let topics = ask.topics.iter().map(|topic| Topic {
        name: topic.name.clone(),
        partitions: topic
            .partitions
            .iter()
            .map(|&partition_index| PartitionError {
                partition_index,
                error_code: match removed.next() {
                    Some(true) => ErrorCode::None,
                    _ => ErrorCode::UnknownTopicOrPartition,
                },
            })
            .collect(),
    });
    topics.collect()
}
