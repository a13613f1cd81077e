//! Heartbeat (API key 12), versions 0 to 4.
//!
//! v3 adds the instance id.
//!
//! Source: Apache Kafka 4.4.0, GroupMetadataManager.java `classicGroupHeartbeatToClassicGroup`.

use super::respond_unknown_group;
use crate::kafka::context::{GroupContext, HandlerContext};
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::{ErrorCode, Heartbeat, Identity, Response};
use crate::protocol::group::GroupState;
use crate::protocol::handler::CorrelationId;

impl Shard {
    pub(super) fn heartbeat(
        &mut self,
        context: &mut HandlerContext<'_>,
        to: &CorrelationId,
        request: &Heartbeat,
    ) {
        let group = &request.group_id;
        if self.with_group(group, context, |handler| handler.heartbeat(to, &request.who)).is_none()
        {
            let response = Response::Heartbeat(ErrorCode::UnknownMemberId);
            respond_unknown_group(context, to, group, response);
        }
    }
}

impl GroupContext<'_, '_> {
    pub(super) fn heartbeat(&mut self, to: &CorrelationId, who: &Identity) {
        if let Err(rejection) = self.validate_generation(who) {
            let response = Response::Heartbeat(rejection.error);
            return self.respond(to, response, rejection.rule, rejection.inputs);
        }
        let error = match self.group.state() {
            GroupState::PreparingRebalance => ErrorCode::RebalanceInProgress,
            GroupState::CompletingRebalance | GroupState::Stable => ErrorCode::None,
            GroupState::Empty
            | GroupState::Dead
            | GroupState::Assigning
            | GroupState::Reconciling => ErrorCode::UnknownMemberId,
        };
        self.restart_session(&who.member_id, None);
        let response = Response::Heartbeat(error);
        self.respond(to, response, rules::HEARTBEAT, Vec::new());
    }
}
