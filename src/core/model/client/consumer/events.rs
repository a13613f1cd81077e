//! The events and error responses that a consumer reports.

use borsh::{BorshDeserialize, BorshSerialize};

use super::Consumer;
use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::client::clients::request_name;
use crate::client::impact::ErrorResponse;
use crate::protocol::Timer;
use crate::protocol::api::{ApiKey, ErrorCode};
use crate::protocol::event::{Cause, Event, EventKind, PartitionOffset};
use crate::protocol::rules::{RuleId, RuleRef};

/// The time, cause and rule to attach to a consumer's events.
#[derive(Clone, Copy)]
pub(super) struct EventContext {
    pub(super) now: Millis,
    pub(super) because: Trigger,
    pub(super) rule: RuleId,
}

#[derive(Clone, Copy, Debug, BorshSerialize, BorshDeserialize)]
pub(super) enum Trigger {
    /// An external command.
    Command,
    /// The response to the request with this number.
    Response(u64),
    /// The consumer joining its group.
    Join,
    /// A timer of the client.
    Timer(Timer),
}

impl EventContext {
    pub(super) const fn new(now: Millis, because: Trigger, rule: &'static RuleRef) -> Self {
        Self { now, because, rule: RuleId::Coordinator(rule) }
    }

    pub(super) const fn with_rule(self, rule: &'static RuleRef) -> Self {
        Self::new(self.now, self.because, rule)
    }

    pub(super) const fn external(now: Millis) -> Self {
        Self { now, because: Trigger::Command, rule: RuleId::Outside }
    }
}

impl Consumer {
    /// Drains the error responses received.
    pub(in crate::client) fn take_error_responses(&mut self) -> Vec<ErrorResponse> {
        std::mem::take(&mut self.error_responses)
    }

    /// Drains the consumer's events.
    pub(in crate::client) fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.events)
    }

    pub(super) fn emit(&mut self, context: EventContext, what: EventKind) {
        self.events.push(Event {
            at: context.now,
            broker: None,
            client: Some(self.id.clone()),
            group: Some(self.settings.group.clone()),
            what,
            because: match context.because {
                Trigger::Command => Cause::Command,
                Trigger::Response(number) => {
                    Cause::Request { request: request_name(&self.id, number) }
                }
                Trigger::Join => Cause::Join,
                Trigger::Timer(timer) => Cause::Timer { timer },
            },
            rule: context.rule,
        });
    }

    pub(super) fn emit_revoked(&mut self, context: EventContext, revoked: Vec<Partition>) {
        if !revoked.is_empty() {
            let partitions = event_partitions(&revoked);
            self.emit(context, EventKind::PartitionsGivenUp { partitions });
        }
    }

    /// Records a response's error, if any, and emits an event unless it repeats the previous one.
    pub(super) fn record_response(
        &mut self,
        api: ApiKey,
        error_response: Option<ErrorResponse>,
        context: EventContext,
    ) {
        let Some(error_response) = error_response else {
            // A successful heartbeat does not clear another API's error.
            let still_applies =
                |known: &ErrorResponse| api.is_heartbeat() && known.request != api.as_str();
            self.last_error_response = self.last_error_response.take().filter(still_applies);
            return;
        };
        if self.last_error_response.as_ref() != Some(&error_response) {
            let (by, error) = (error_response.broker.clone(), error_response.error);
            let is_rebalance = error == ErrorCode::RebalanceInProgress.as_str();
            let what = match is_rebalance {
                true => EventKind::ClientCalled { by, api },
                false => EventKind::ClientRefused { by, api, error },
            };
            self.emit(context, what);
            self.last_error_response = Some(error_response.clone());
        }
        self.error_responses.push(error_response);
    }
}

/// Converts partitions to the form used in events.
pub(super) fn event_partitions(partitions: &[Partition]) -> Vec<PartitionOffset> {
    let partitions = partitions.iter();
    let named = partitions.map(|partition| PartitionOffset {
        topic: partition.topic.clone(),
        partition: partition.partition,
        offset: None,
    });
    named.collect()
}
