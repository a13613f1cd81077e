//! Routes the membership requests of both protocols to a consumer group.

use std::sync::Arc;

use crate::kafka::api::error_response;
use crate::kafka::context::HandlerContext;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::Request;
use crate::protocol::handler::{InboundRequest, Rejection};

use super::heartbeat::Accepted;

impl Shard {
    /// Handles a membership request for a consumer group. Returns `false` for any other request.
    pub(crate) fn handle_consumer_request(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        id: &Arc<str>,
    ) -> bool {
        let (result, rule) = match &request.body {
            Request::ConsumerGroupHeartbeat(body) => {
                (self.consumer_heartbeat(context, request, body), rules::CONSUMER_HEARTBEAT)
            }
            _ => match self.classic_request(context, request, id) {
                Some(result) => (result, rules::CLASSIC_MEMBER),
                None => return false,
            },
        };
        let to = &request.correlation_id;
        match result {
            Ok(accepted) => {
                if !self.store.has_uncommitted() {
                    self.confirm_classic_member(context, &request.body, &accepted.response);
                }
                context.respond(to, Some(id), accepted.response, rule, Vec::new());
                self.consumers.resolving = accepted.resolves_regexes.then(|| id.clone());
            }
            Err(rejection) => {
                let response = error_response(request, rejection.error, &|_, _| true);
                context.respond(to, Some(id), response, rejection.rule, rejection.inputs);
            }
        }
        true
    }

    /// Resolves the regexes that the last request asked for. Kafka does so in the background, so
    /// the response does not wait for these records.
    pub(crate) fn resolve_requested_regexes(&mut self, context: &mut HandlerContext<'_>) {
        if let Some(id) = self.consumers.resolving.take() {
            self.with_consumer_group(&id, context, |handler| handler.resolve_regexes());
        }
    }

    fn classic_request(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InboundRequest,
        id: &Arc<str>,
    ) -> Option<Result<Accepted, Rejection>> {
        let is_empty = self.consumer_group(id)?.members.is_empty();
        let response = match &request.body {
            Request::JoinGroup(_) if is_empty => {
                self.give_way_to_classic_group(context, id);
                return None;
            }
            Request::JoinGroup(body) => return Some(self.classic_join(context, request, body)),
            Request::SyncGroup(body) => {
                self.with_consumer_group(id, context, |handler| handler.classic_sync(body))?
            }
            Request::Heartbeat(body) => self
                .with_consumer_group(id, context, |handler| handler.classic_heartbeat(&body.who))?,
            Request::LeaveGroup(body) => self.classic_leave(context, body),
            _ => return None,
        };
        Some(response.map(Accepted::from))
    }
}
