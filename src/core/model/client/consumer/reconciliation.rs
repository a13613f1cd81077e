//! Membership under the consumer protocol (KIP-848): member states and reconciliation.
//!
//! Source: Apache Kafka 4.4.0, `AbstractMembershipManager.maybeReconcile` and `revokeAndAssign`. The
//! network thread hands each listener call to the application, which makes it in its next poll
//! (`AsyncKafkaConsumer.checkInflightPoll`).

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
    pub(super) reconciliation: Option<Reconciliation>,
    /// When the poll timer made the member leave while its application kept polling.
    left_while_busy: Option<Millis>,
}

/// The change to one target assignment. A newer target waits until it is acknowledged.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct Reconciliation {
    target: TopicPartitions,
    next: ReconciliationStep,
}

#[derive(Clone, Copy, Debug, BorshSerialize, BorshDeserialize)]
enum ReconciliationStep {
    Commit,
    Revoke,
    Assign,
    Acknowledge,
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
        let mut outbox = Vec::new();
        let has_left = matches!(self.member.state, MemberState::Fenced | MemberState::Stale);
        if has_left && self.next_rejoin(now) == Some(now) {
            if self.member.left_while_busy.take().is_some() && self.next_poll_event(now) == now {
                outbox.extend(self.commit_without_epoch(now));
            }
            self.rejoin(EventContext::new(now, Trigger::Join, rules::LOSES_PARTITIONS));
        }
        while self.next_reconciliation_step(now) == Some(now) {
            outbox.extend(self.reconcile(cluster));
        }
        let Some(coordinator) = self.coordinator.clone() else {
            self.queue_auto_commit(now);
            return Vec::from_iter(self.find_coordinator(cluster));
        };
        let timeout = EventContext::new(now, Trigger::Timer(Timer::MaxPollInterval), rules::LEAVES);
        let has_timed_out = self.notices_poll_timeout(now);
        if has_timed_out && self.is_busy() {
            self.member.left_while_busy = Some(now);
            outbox.extend(self.leave_as_member(None, MemberState::Stale, timeout));
            return outbox;
        }
        // The heartbeat comes last, because it can raise the epoch that the other requests carry.
        self.send_due_commits(now, &mut outbox);
        outbox.extend(self.fetch_positions(now, &coordinator));
        outbox.extend(self.transact(cluster));
        if has_timed_out {
            outbox.extend(self.leave_as_member(None, MemberState::Stale, timeout));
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
        let poll = match self.member.state {
            MemberState::Fenced | MemberState::Stale => self.next_rejoin(now),
            _ => self.next_reconciliation_step(now),
        };
        if self.coordinator.is_none() || !self.sends_heartbeats() {
            return poll;
        }
        // The poll timer does not wake Java's network thread. Usually the next heartbeat does.
        let poll_timeout = self.poll_timer_deadline(now).map(|at| at + NETWORK_WAIT_MAX_MS);
        [poll, poll_timeout, self.next_late_poll(now), self.next_group_heartbeat()]
            .into_iter()
            .flatten()
            .min()
    }

    /// Returns the poll at which a member that has left gives up its partitions.
    fn next_rejoin(&self, now: Millis) -> Option<Millis> {
        self.next_poll(self.member.left_while_busy.map_or(now, |at| now.max(at + 1)))
    }

    pub(super) fn on_target_assignment(&mut self, target: &TopicPartitions, context: EventContext) {
        if self.member.target.as_ref() != Some(target) {
            self.member.target = Some(target.clone());
            self.transition(MemberState::Reconciling, context);
            // A target that returns to the owned partitions needs no listener call, and so no poll.
            if self.member.current == self.member.target && self.member.reconciliation.is_none() {
                self.acknowledge(context);
            }
        }
    }

    /// Returns when the next step is due, unless it waits for the application.
    fn next_reconciliation_step(&self, now: Millis) -> Option<Millis> {
        if self.member.state != MemberState::Reconciling {
            return None;
        }
        match self.member.reconciliation.as_ref().map(|own| own.next) {
            Some(ReconciliationStep::Commit) => Some(self.awaited_commit_deadline(now)?.max(now)),
            Some(ReconciliationStep::Acknowledge) => {
                Some(self.listener.as_ref().map_or(now, |call| call.end))
            }
            None if self.begins_in_poll() => Some(self.next_poll_event(self.next_step(now)?)),
            _ => self.next_step(now),
        }
    }

    /// With nothing to commit or revoke, the network thread begins a reconciliation by itself.
    fn begins_in_poll(&self) -> bool {
        let target = self.member.target.as_ref();
        let keeps = |partition| target.is_some_and(|target| contains(target, partition));
        self.settings.auto_commit_interval_ms.is_some() || !self.held.partitions().all(keeps)
    }

    /// Takes one step. Returns the commit that precedes the listener calls.
    fn reconcile(&mut self, cluster: &ClusterMetadata<'_>) -> Option<OutboundRequest> {
        let now = cluster.now;
        let Some(Reconciliation { target, next }) = self.member.reconciliation.take() else {
            self.begin_reconciliation(cluster);
            return None;
        };
        let (context, mut commit) = (reconciliation(now), None);
        let keeps = |partition: &Partition| contains(&target, partition);
        let next = match next {
            ReconciliationStep::Commit => {
                commit = self.send_awaited_commit(now);
                match self.has_committed(now) {
                    true if self.held.partitions().all(keeps) => ReconciliationStep::Assign,
                    true => ReconciliationStep::Revoke,
                    false => ReconciliationStep::Commit,
                }
            }
            ReconciliationStep::Revoke => {
                let revoked = self.held.keep(keeps);
                self.call_listener(now, revoked.len(), Vec::new());
                self.emit_revoked(context, revoked);
                self.end_poll(now);
                ReconciliationStep::Assign
            }
            ReconciliationStep::Assign => {
                let assigned = target.iter().flat_map(|(topic, indexes)| {
                    Partition::of_topic(topic.name.clone(), indexes.iter().copied())
                });
                self.apply_assignment(&Vec::from_iter(assigned), context);
                ReconciliationStep::Acknowledge
            }
            ReconciliationStep::Acknowledge => {
                self.member.current = Some(target);
                self.acknowledge(context);
                return None;
            }
        };
        self.member.reconciliation = Some(Reconciliation { target, next });
        commit
    }

    /// Stops fetching what the target revokes (`markPendingRevocationToPauseFetching`).
    fn begin_reconciliation(&mut self, cluster: &ClusterMetadata<'_>) {
        let now = cluster.now;
        let target = self.member.target.clone().unwrap_or_default();
        self.refresh_if_unknown(target.keys().map(|topic| &*topic.name), cluster);
        let keeps = |partition: &Partition| contains(&target, partition);
        self.held.stop_fetching(now, keeps);
        self.await_commit(now + interval(self.settings.max_poll_interval_ms));
        if self.begins_in_poll() {
            self.end_poll(now);
        }
        let next = ReconciliationStep::Commit;
        self.member.reconciliation = Some(Reconciliation { target, next });
    }

    fn acknowledge(&mut self, context: EventContext) {
        self.member.sent.resend_assignment();
        self.heartbeat_at = context.now;
        self.transition(MemberState::Acknowledging, context);
    }

    /// Java does not wait for the response to the acknowledgement.
    fn finish_acknowledgement(&mut self, now: Millis) {
        let next = match self.member.current == self.member.target {
            true => MemberState::Stable,
            false => MemberState::Reconciling,
        };
        self.transition(next, reconciliation(now));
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
        self.end_poll(context.now);
        self.generation = JOIN_EPOCH;
        (self.member.current, self.member.target) = (None, None);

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
        self.generation =
            if is_static && leaves != Some(true) { STATIC_LEAVE_EPOCH } else { LEAVE_EPOCH };
        self.transition(MemberState::Leaving, context);
        self.transition(next, context);
        let coordinator =
            self.coordinator.clone().filter(|_| is_static || leaves != Some(false))?;
        self.member.current = None;
        self.in_flight.retain(|request| request.purpose != RequestPurpose::GroupHeartbeat);
        self.emit(context, EventKind::ClientLeft);
        let request = self.group_heartbeat_request();
        Some(self.send(context.now, &coordinator, request, RequestPurpose::Leave))
    }

    pub(super) fn transition(&mut self, to: MemberState, context: EventContext) {
        let from = std::mem::replace(&mut self.member.state, to);
        if from != to {
            if self.member.reconciliation.take().is_some() {
                self.awaited_commit = None;
            }
            let epoch = self.generation;
            self.emit(context, EventKind::ClientStateChanged { from, to, epoch });
        }
    }
}

fn contains(assignment: &TopicPartitions, partition: &Partition) -> bool {
    let mut topics = assignment.iter();
    topics.any(|(topic, indexes)| {
        topic.name == partition.topic && indexes.contains(&partition.partition)
    })
}

const fn reconciliation(now: Millis) -> EventContext {
    EventContext::new(now, Trigger::Timer(Timer::Poll), rules::RECONCILES)
}
