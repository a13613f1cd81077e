//! Classic group membership: joining, syncing, leaving and revoking partitions.

use std::sync::Arc;

use super::events::{EventContext, Trigger, event_partitions};
use super::requests::{OutboundRequest, RequestPurpose};
use super::{
    Consumer, NO_GENERATION, RETRY_BACKOFF_MS, RebalanceStep, Termination, interval, signed,
};
use crate::assignor::{Assignor, Partition, user_data};
use crate::base::limits::PARTITIONS_MAX;
use crate::base::time::Millis;
use crate::client::leader::assignments;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::Timer;
use crate::protocol::api::{self, Bytes, Identity, JoinGroupResponse, Protocol, Request};
use crate::protocol::consumer_protocol::{Assignment, Subscription};
use crate::protocol::event::EventKind;

impl Consumer {
    /// Revokes all partitions, unless every configured assignor is cooperative.
    pub(super) fn revoke_before_join(&mut self, now: Millis) {
        let subscribed = self.subscription();
        let stays = self.is_cooperative() && self.generation > NO_GENERATION;
        let revoked = self.held.keep(|partition| stays && subscribed.contains(&partition.topic));
        // A consumer without a generation has lost its partitions, which takes no time.
        if self.generation > NO_GENERATION {
            self.call_listener(now, revoked.len(), Vec::new());
        }
        self.emit_revoked(EventContext::new(now, Trigger::Join, rules::REJOINS), revoked);
    }

    pub(super) fn join_request(&mut self, cluster: &ClusterMetadata<'_>) -> Request {
        self.joining = true;
        let subscribed = self.subscription();
        self.subscribed = subscribed.as_slice().into();
        self.refresh_if_unknown(subscribed.iter().map(|topic| &**topic), cluster);
        let protocols = self.settings.assignors.iter().map(|assignor| {
            let (assigned, generation) = match &self.last_assignment {
                Some((assigned, generation)) => (Some(&**assigned), *generation),
                None => (None, NO_GENERATION),
            };
            let subscription = Subscription {
                version: 3,
                topics: self.subscribed.iter().map(ToString::to_string).collect(),
                user_data: user_data(*assignor, assigned, generation),
                owned_partitions: self.held.by_topic(),
                generation_id: self.generation,
                rack_id: None,
            };
            Protocol {
                name: Arc::from(assignor.as_str()),
                metadata: Arc::from(subscription.encode()),
            }
        });
        let protocols = protocols.collect();
        Request::JoinGroup(api::JoinGroup {
            group_id: self.settings.group.clone(),
            session_timeout_ms: signed(self.settings.session_timeout_ms),
            rebalance_timeout_ms: signed(self.settings.max_poll_interval_ms),
            member_id: self.member_id.clone(),
            group_instance_id: self.settings.instance.clone(),
            protocol_type: Arc::from(CONSUMER),
            protocols,
        })
    }

    /// Handles a successful JoinGroup response. The leader computes the assignment.
    pub(super) fn on_join_response(
        &mut self,
        joined: &JoinGroupResponse,
        cluster: &ClusterMetadata<'_>,
        context: EventContext,
    ) {
        self.joining = false;
        self.member_id = joined.member_id.clone();
        self.generation = joined.generation_id;
        self.heartbeat_at = cluster.now + interval(self.settings.heartbeat_interval_ms);
        self.restart_session_timer(cluster.now);
        self.assigned_partition_counts = None;
        self.protocol = joined.protocol_name.clone().unwrap_or_default();
        let leads = joined.leader == joined.member_id;
        let generation = self.generation;
        self.emit(context, EventKind::ClientJoined { generation, leads });
        let Some(assignor) = Assignor::from_name(&self.protocol) else {
            // Java's `poll` throws if no assignor has the selected name.
            return self.terminate(Termination::Dead, context);
        };
        if !leads {
            self.next = RebalanceStep::Sync(Vec::new());
            return;
        }
        let members = joined.members.iter();
        let subscriptions =
            members.filter_map(|member| Subscription::decode(&member.metadata).ok());
        let read: Vec<String> = subscriptions.flat_map(|one| one.topics).collect();
        self.refresh_if_unknown(read.iter().map(String::as_str), cluster);
        let read: Vec<Arc<str>> = read.into_iter().map(Arc::from).collect();
        let counts = self.count(read.iter().chain(self.subscribed.iter()));
        let partitions = counts.values().copied().map(u64::from).sum();
        self.assigned_partition_counts = Some(Arc::new(counts));
        if partitions > PARTITIONS_MAX {
            // The leader sends no SyncGroup. `Simulation::check_size` then stops the simulation.
            self.excess_partitions = Some(partitions);
            self.next = RebalanceStep::Idle;
            return;
        }
        let assigned = if joined.skip_assignment {
            Ok(Vec::new())
        } else {
            assignments(assignor, joined, &self.topics)
        };
        match assigned {
            Ok(assigned) => self.next = RebalanceStep::Sync(assigned),
            // Java's `poll` propagates the assignor's exception.
            Err(_) => self.terminate(Termination::Dead, context),
        }
    }

    pub(super) fn sync_request(&self, assignments: Vec<(Arc<str>, Bytes)>) -> Request {
        Request::SyncGroup(api::SyncGroup {
            group_id: self.settings.group.clone(),
            who: self.identity(),
            protocol_type: Some(Arc::from(CONSUMER)),
            protocol_name: Some(self.protocol.clone()),
            assignments,
        })
    }

    /// Applies the assignment from a successful SyncGroup response. `ConsumerCoordinator.onJoinComplete`
    /// does not commit, so what a cooperative consumer has processed since the commit before its JoinGroup is
    /// repeated.
    pub(super) fn on_sync_response(&mut self, assignment: &[u8], context: EventContext) {
        self.is_prepared = false;
        let assignment = Assignment::decode(assignment);
        let partitions = assignment.map_or(Vec::new(), |assignment| assignment.partitions);
        let assigned = partitions
            .into_iter()
            .flat_map(|(topic, partitions)| Partition::of_topic(Arc::from(topic), partitions));
        let assigned: Vec<Partition> = assigned.collect();
        if !assigned.iter().all(|partition| self.accepts(&partition.topic)) {
            return self.reject_assignment(&assigned, context);
        }
        let revokes = self.apply_assignment(&assigned, context);
        self.last_assignment = Some((assigned.into(), self.generation));
        // A cooperative consumer rejoins so that a second rebalance can assign the revoked
        // partitions.
        self.next = match self.is_outdated() || (revokes && self.is_cooperative()) {
            true => RebalanceStep::Join,
            false => RebalanceStep::Idle,
        };
    }

    fn reject_assignment(&mut self, assigned: &[Partition], context: EventContext) {
        let context = context.with_rule(rules::REJECTS_ASSIGNMENT);
        let partitions = event_partitions(assigned);
        self.emit(context, EventKind::ClientAssignmentRejected { partitions });
        self.next = RebalanceStep::Join;
        // A follower that rejoins unchanged gets the same assignment again. Java then loops as fast
        // as the network allows, which would stall virtual time.
        if !self.is_outdated() {
            self.retry_at = context.now + RETRY_BACKOFF_MS;
        }
    }

    pub(super) fn leave(&mut self, context: EventContext) -> Option<OutboundRequest> {
        let is_known = !self.member_id.is_empty();
        let coordinator = self.coordinator.clone().filter(|_| is_known)?;
        self.emit(context, EventKind::ClientLeft);
        let member = (self.member_id.clone(), self.settings.instance.clone());
        let leave = Request::LeaveGroup(api::LeaveGroup {
            group_id: self.settings.group.clone(),
            members: vec![member],
        });
        // A broker handles one request of a connection at a time.
        let mut in_flight = self.in_flight.iter();
        let waiting = in_flight
            .find(|own| matches!(own.purpose, RequestPurpose::Join | RequestPurpose::Sync));
        Some(OutboundRequest {
            behind: waiting.map(|own| own.number),
            ..self.send(context.now, &coordinator, leave, RequestPurpose::Leave)
        })
    }

    /// Resets the membership after `max.poll.interval.ms`. Only a dynamic member sends LeaveGroup.
    pub(super) fn on_poll_timeout(&mut self, now: Millis) -> Option<OutboundRequest> {
        let context = EventContext::new(now, Trigger::Timer(Timer::MaxPollInterval), rules::LEAVES);
        let outbound = match self.settings.instance {
            Some(_) => {
                self.emit(context, EventKind::ClientLeft);
                None
            }
            None => self.leave(context),
        };
        self.reset_membership();
        outbound
    }

    pub(super) fn reset_membership(&mut self) {
        self.member_id = Arc::default();
        self.reset_generation();
    }

    pub(super) fn reset_generation(&mut self) {
        self.generation = NO_GENERATION;
        self.next = RebalanceStep::Join;
        self.is_prepared = false;
    }

    /// An application that is not in `poll` keeps its partitions until it returns there.
    pub(super) fn lose_partitions(&mut self, context: EventContext) {
        if self.can_step(context.now) {
            self.revoke_all(context);
        }
    }

    pub(super) fn identity(&self) -> Identity {
        Identity {
            member_id: self.member_id.clone(),
            group_instance_id: self.settings.instance.clone(),
            generation_id: self.generation,
        }
    }

    pub(super) fn is_member(&self) -> bool {
        !self.member_id.is_empty() && self.generation > NO_GENERATION
    }

    pub(super) fn is_cooperative(&self) -> bool {
        self.settings.eager_assignor().is_none()
    }
}

const CONSUMER: &str = "consumer";
