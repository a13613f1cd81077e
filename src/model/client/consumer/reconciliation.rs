//! Membership under the consumer protocol (KIP-848): member states and reconciliation.
//!
//! Source: Apache Kafka 4.4.0, AbstractMembershipManager.java.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use borsh::{BorshDeserialize, BorshSerialize};

use super::events::{EventContext, Trigger};
use super::heartbeat::SentFields;
use super::requests::{OutboundRequest, RequestPurpose};
use super::{Consumer, interval};
use crate::assignor::Partition;
use crate::base::hash::xxh64;
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::Timer;
use crate::protocol::api::consumer_group::{
    JOIN_EPOCH, LEAVE_EPOCH, MemberState, STATIC_LEAVE_EPOCH, TopicPartitions,
};
use crate::protocol::event::EventKind;

/// The longest time for which Java's network thread sleeps.
const NETWORK_WAIT_MAX_MS: Millis = 5_000;

impl MemberState {
    /// Returns whether the consumer has a member epoch that it considers valid.
    pub(super) const fn has_epoch(self) -> bool {
        matches!(self, Self::Reconciling | Self::Acknowledging | Self::Stable)
    }

    pub(super) const fn sends_heartbeats(self) -> bool {
        self.has_epoch() || matches!(self, Self::Joining)
    }
}

/// The part of a consumer that only the consumer protocol uses.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(super) struct Member {
    pub(super) state: MemberState,
    /// The interval that the coordinator last requested.
    pub(super) heartbeat_interval_ms: Option<u32>,
    pub(super) sent: SentFields,
    /// The last assignment applied since joining.
    pub(super) current: Option<TopicPartitions>,
    /// The last assignment received since joining.
    target: Option<TopicPartitions>,
    /// The assignment that the listener is applying. It is acknowledged when the listener returns.
    applying: Option<TopicPartitions>,
    /// While positions are being committed before a reconciliation, when to stop trying.
    pub(super) commit_deadline: Option<Millis>,
}

impl Consumer {
    /// Generates the member id, which lasts as long as the process, and begins to join.
    pub(super) fn start_member(&mut self, now: Millis) {
        let high = xxh64(format!("{}/{}", self.id, self.requests).as_bytes()).to_be_bytes();
        let uuid = [high, xxh64(&high).to_be_bytes()];
        self.member_id = Arc::from(URL_SAFE_NO_PAD.encode(uuid.as_flattened()));
        self.rejoin(EventContext::new(now, Trigger::Join, rules::JOINS));
    }

    /// Runs everything that is due and returns the requests to send.
    pub(super) fn act_as_member(&mut self, cluster: &ClusterMetadata<'_>) -> Vec<OutboundRequest> {
        let now = cluster.now;
        if self.polls(now) {
            self.on_poll(cluster);
        }
        let Some(coordinator) = self.coordinator.clone() else {
            return Vec::from_iter(self.find_coordinator(cluster));
        };
        // The heartbeat comes last, because it can raise the epoch that the other requests carry.
        let mut outbox = self.due_commits(now, false);
        outbox.extend(self.fetch_positions(now, &coordinator));
        outbox.extend(self.transact(cluster));
        if self.poll_deadline_passed(now) {
            let context =
                EventContext::new(now, Trigger::Timer(Timer::MaxPollInterval), rules::LEAVES);
            outbox.extend(self.leave_as_member(None, MemberState::Stale, context));
        } else if self.next_group_heartbeat().is_some_and(|at| now >= at) {
            outbox.push(self.send_group_heartbeat(now, &coordinator));
            if self.member.state == MemberState::Acknowledging {
                self.finish_acknowledgement(now);
            }
        }
        outbox
    }

    /// Returns when membership next needs work.
    pub(super) fn member_deadline(&self, now: Millis) -> Option<Millis> {
        let poll = match (self.member.state, self.member.commit_deadline) {
            (MemberState::Reconciling, Some(deadline)) if !self.has_committed() => {
                self.next_poll(deadline.max(now))
            }
            (MemberState::Reconciling | MemberState::Fenced | MemberState::Stale, _) => {
                self.next_poll(now)
            }
            _ => None,
        };
        if self.coordinator.is_none() || !self.sends_heartbeats() {
            return poll;
        }
        // The poll timer does not wake Java's network thread. Usually the next heartbeat does.
        let poll_timeout = self.poll_deadline(now).map(|at| at + NETWORK_WAIT_MAX_MS);
        [poll, poll_timeout, self.next_group_heartbeat()]
            .into_iter()
            .flatten()
            .min()
    }

    /// Does the work that needs the application thread, which runs the rebalance listener.
    fn on_poll(&mut self, cluster: &ClusterMetadata<'_>) {
        match self.member.state {
            MemberState::Fenced | MemberState::Stale => {
                self.rejoin(EventContext::new(
                    cluster.now,
                    Trigger::Join,
                    rules::LOSES_PARTITIONS,
                ));
            }
            MemberState::Reconciling => self.reconcile(cluster),
            _ => {}
        }
    }

    pub(super) fn on_target_assignment(&mut self, target: &TopicPartitions, context: EventContext) {
        if self.member.target.as_ref() != Some(target) {
            self.member.target = Some(target.clone());
            self.transition(MemberState::Reconciling, context);
            // A target that returns to the owned partitions needs no listener call, and so no poll.
            if self.member.current == self.member.target && self.member.commit_deadline.is_none() {
                self.acknowledge(context);
            }
        }
    }

    /// Applies the target assignment, after committing the positions if auto-commit is on.
    fn reconcile(&mut self, cluster: &ClusterMetadata<'_>) {
        let now = cluster.now;
        if self.member.commit_deadline.is_none() {
            self.member.commit_deadline = Some(now + interval(self.settings.max_poll_interval_ms));
            self.commit_at = now;
            self.pre_join_commit_done = self.settings.auto_commit_interval_ms.is_none()
                || self.held.offsets(now).is_empty();
        }
        if self.has_committed() || self.member.commit_deadline.is_some_and(|at| now >= at) {
            self.apply_target(cluster);
        }
    }

    fn apply_target(&mut self, cluster: &ClusterMetadata<'_>) {
        let now = cluster.now;
        let target = self.member.target.clone().unwrap_or_default();
        self.refresh_if_unknown(target.keys().map(|topic| &*topic.name), cluster);
        let assigned: Vec<Partition> = target
            .iter()
            .flat_map(|(topic, indexes)| {
                Partition::of_topic(topic.name.clone(), indexes.iter().copied())
            })
            .collect();
        let context = reconciliation(now);
        if self.member.applying.take().as_ref() != Some(&target) {
            self.apply_assignment(&assigned, context);
        }
        if self.listener.is_some() {
            self.member.applying = Some(target);
            return;
        }
        self.member.current = Some(target);
        self.acknowledge(context);
    }

    fn acknowledge(&mut self, context: EventContext) {
        self.member.sent.resend_assignment();
        self.heartbeat_at = context.now;
        self.transition(MemberState::Acknowledging, context);
    }

    fn has_committed(&self) -> bool {
        self.pre_join_commit_done && !self.awaits_auto_commit()
    }

    /// Java does not wait for the response to the acknowledgement.
    fn finish_acknowledgement(&mut self, now: Millis) {
        self.transition(MemberState::Stable, reconciliation(now));
    }

    pub(super) fn on_fenced(&mut self, context: EventContext) {
        self.transition(MemberState::Fenced, context);
        self.generation = JOIN_EPOCH;
        // Without partitions, there is no listener call to wait for.
        if self.held.partitions().next().is_none() {
            self.rejoin(context);
        }
    }

    fn rejoin(&mut self, context: EventContext) {
        self.revoke_all(context);
        self.generation = JOIN_EPOCH;
        (self.member.current, self.member.target) = (None, None);
        self.member.applying = None;
        self.member.sent = SentFields::default();
        self.heartbeat_at = context.now.max(self.retry_at);
        self.transition(MemberState::Joining, context);
    }

    /// Sends the last heartbeat. A static member keeps its partitions unless `leaves` is `true`.
    pub(super) fn leave_as_member(
        &mut self,
        leaves: Option<bool>,
        next: MemberState,
        context: EventContext,
    ) -> Option<OutboundRequest> {
        if !self.sends_heartbeats() {
            self.transition(next, context);
            return None;
        }
        let is_static = self.settings.instance.is_some();
        self.transition(MemberState::PrepareLeaving, context);
        self.generation = if is_static && leaves != Some(true) {
            STATIC_LEAVE_EPOCH
        } else {
            LEAVE_EPOCH
        };
        self.transition(MemberState::Leaving, context);
        self.transition(next, context);
        let coordinator = self
            .coordinator
            .clone()
            .filter(|_| is_static || leaves != Some(false))?;
        self.member.current = None;
        self.in_flight
            .retain(|request| request.purpose != RequestPurpose::GroupHeartbeat);
        self.emit(context, EventKind::ClientLeft);
        let request = self.group_heartbeat_request();
        Some(self.send(context.now, &coordinator, request, RequestPurpose::Leave))
    }

    pub(super) fn transition(&mut self, to: MemberState, context: EventContext) {
        let from = std::mem::replace(&mut self.member.state, to);
        if from != to {
            self.member.commit_deadline = None;
            let epoch = self.generation;
            self.emit(context, EventKind::ClientStateChanged { from, to, epoch });
        }
    }
}

const fn reconciliation(now: Millis) -> EventContext {
    EventContext::new(now, Trigger::Timer(Timer::Poll), rules::RECONCILES)
}
