//! Heartbeat (API key 12), versions 0 to 4.
//!
//! v3 adds the instance id.
//!
//! Not modelled: ConsumerGroupHeartbeat (KIP-848), which is a separate API.
//!
//! Source: apache/kafka 1eb7644, GroupMetadataManager.java `classicGroupHeartbeatToClassicGroup`.

use super::no_group;
use crate::kafka::group::State;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::kafka::turn::{GroupContext, HandlerContext};
use crate::protocol::api::{ErrorCode, Heartbeat, Identity, Response};
use crate::protocol::handler::CorrelationId;

impl Shard {
    pub(super) fn heartbeat(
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
}

impl GroupContext<'_, '_> {
    pub(super) fn heartbeat(&mut self, to: &CorrelationId, who: &Identity) {
        if let Err(refusal) = self.verify(who) {
            let response = Response::Heartbeat(refusal.error);
            return self.answer(to, response, refusal.rule, refusal.inputs);
        }
        let error = match self.group.state() {
            State::Empty | State::Dead => ErrorCode::UnknownMemberId,
            State::PreparingRebalance => ErrorCode::RebalanceInProgress,
            State::CompletingRebalance | State::Stable => ErrorCode::None,
        };
        self.restart_session(&who.member_id, None);
        let response = Response::Heartbeat(error);
        self.answer(to, response, rules::HEARTBEAT, Vec::new());
    }
}
