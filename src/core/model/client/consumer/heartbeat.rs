//! ConsumerGroupHeartbeat requests, and the handling of errors under the consumer protocol.
//!
//! Source: Apache Kafka 4.4.0, ConsumerHeartbeatRequestManager.java and CommitRequestManager.java.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::events::EventContext;
use super::requests::{InFlightRequest, OutboundRequest, RequestPurpose};
use super::{Consumer, MemberState, RETRY_BACKOFF_MS, Termination, interval, signed};
use crate::base::time::Millis;
use crate::client::rules;
use crate::protocol::api::consumer_group::{
    ConsumerGroupHeartbeat, ConsumerGroupHeartbeatResponse, TopicPartitions,
};
use crate::protocol::api::{ErrorCode, Request};

/// The values that the coordinator already has. A heartbeat omits them; a failure resets them.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(super) struct SentFields {
    rebalance_timeout_ms: Option<i32>,
    topics: Option<Vec<Arc<str>>>,
    regex: Option<Arc<str>>,
    assignor: Option<Arc<str>>,
    assignment: Option<TopicPartitions>,
}

impl SentFields {
    pub(super) fn resend_assignment(&mut self) {
        self.assignment = None;
    }
}

impl Consumer {
    /// Returns when the next heartbeat is due. Only one is in flight at a time.
    pub(super) fn next_group_heartbeat(&self) -> Option<Millis> {
        (self.sends_heartbeats() && !self.awaits(&RequestPurpose::GroupHeartbeat))
            .then_some(self.heartbeat_at)
    }

    pub(super) fn send_group_heartbeat(
        &mut self,
        now: Millis,
        coordinator: &Arc<str>,
    ) -> OutboundRequest {
        self.heartbeat_at = now + interval(self.heartbeat_interval_ms());
        let request = self.group_heartbeat_request();
        self.send(now, coordinator, request, RequestPurpose::GroupHeartbeat)
    }

    pub(super) fn group_heartbeat_request(&mut self) -> Request {
        let topics = match self.settings.regex {
            Some(_) => Vec::new(),
            None => self.subscription(),
        };
        let owned = self.member.current.clone().unwrap_or_default();
        let (settings, sent) = (&self.settings, &mut self.member.sent);
        // An empty pattern removes the one that was sent before.
        let regex = settings.regex.clone().or_else(|| sent.regex.as_ref().map(|_| Arc::default()));
        Request::ConsumerGroupHeartbeat(ConsumerGroupHeartbeat {
            group_id: settings.group.clone(),
            member_id: self.member_id.clone(),
            member_epoch: self.generation,
            instance_id: settings.instance.clone(),
            rack_id: None,
            rebalance_timeout_ms: if_changed(
                &mut sent.rebalance_timeout_ms,
                Some(signed(settings.max_poll_interval_ms)),
            ),
            subscribed_topic_names: if_changed(&mut sent.topics, Some(topics)),
            subscribed_topic_regex: if_changed(&mut sent.regex, regex),
            server_assignor: if_changed(&mut sent.assignor, settings.remote_assignor.clone()),
            topic_partitions: if_changed(&mut sent.assignment, Some(owned)),
        })
    }

    /// Handles a successful response.
    pub(super) fn on_group_heartbeat(
        &mut self,
        response: &ConsumerGroupHeartbeatResponse,
        context: EventContext,
    ) {
        self.generation = response.member_epoch;
        let ms = response.heartbeat_interval_ms.unsigned_abs();
        if self.member.heartbeat_interval_ms.replace(ms) != Some(ms)
            && self.member.state != MemberState::Acknowledging
        {
            self.heartbeat_at = context.now + interval(ms);
        }
        if let Some(target) = &response.assignment {
            self.on_target_assignment(target, context.with_rule(rules::RECONCILES));
        }
    }

    /// Only an error of a heartbeat changes the member's state.
    pub(super) fn on_member_error(
        &mut self,
        error: ErrorCode,
        request: &InFlightRequest,
        context: EventContext,
    ) {
        self.last_error = Some(error);
        match (error, &request.purpose) {
            (ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable, _) => {
                self.lose_coordinator(None, context)
            }
            (_, RequestPurpose::GroupHeartbeat) => self.on_group_heartbeat_error(error, context),
            (ErrorCode::CoordinatorLoadInProgress, _) | (_, RequestPurpose::Offsets) => {
                self.retry_at = context.now + RETRY_BACKOFF_MS
            }
            _ => {}
        }
    }

    fn on_group_heartbeat_error(&mut self, error: ErrorCode, context: EventContext) {
        self.member.sent = SentFields::default();
        match error {
            ErrorCode::CoordinatorLoadInProgress => {}
            ErrorCode::FencedMemberEpoch | ErrorCode::UnknownMemberId => {
                // Repeating a rejected join at once would stall virtual time.
                if self.member.state == MemberState::Joining {
                    self.retry_at = context.now + RETRY_BACKOFF_MS;
                }
                self.on_fenced(context.with_rule(rules::LOSES_PARTITIONS));
            }
            _ => {
                self.transition(MemberState::Fatal, context);
                self.terminate(Termination::after(error), context);
            }
        }
    }
}

/// Records `value` as sent, and returns it unless it was sent before.
fn if_changed<T: Clone + PartialEq>(sent: &mut Option<T>, value: Option<T>) -> Option<T> {
    if *sent == value {
        return None;
    }
    sent.clone_from(&value);
    value
}
