//! Delivers requests and expired timers to brokers.

use std::sync::Arc;

use super::Cluster;
use crate::base::error::ModelError;
use crate::kaas::api::handle_find_coordinator;
use crate::kaas::command::Config;
use crate::kaas::context::{BrokerEnv, BrokerTimer, HandlerContext, TimerKind};
use crate::kaas::coordinator::Broker;
use crate::kaas::group::{Group, State};
use crate::kaas::{rules, versions};
use crate::protocol::Cluster as _;
use crate::protocol::api::{Request, Response};
use crate::protocol::event::{Cause, PartitionOffset};
use crate::protocol::handler::{Deadline, InboundRequest, RequestEnvelope, ResponseEnvelope};

/// A read-only view of a group in one broker's memory.
#[derive(Clone, Copy, Debug)]
pub struct GroupState<'g> {
    id: &'g str,
    pub(super) group: &'g Group,
    broker: &'g Broker,
}

impl Cluster {
    /// Sends a request and returns its sequence number. The response, which may be deferred, is
    /// available from [`Cluster::take_responses`].
    ///
    /// # Errors
    /// Fails if the broker is unknown.
    pub fn send(&mut self, message: RequestEnvelope) -> Result<u64, ModelError> {
        let broker = if self.removed.contains(&*message.broker) {
            message.broker.clone()
        } else {
            self.require_broker(&message.broker)?
        };
        self.groups.take();
        let delay = message.delay_ms;
        let request = self.out.register(message);
        let id = request.correlation_id.id;
        if delay == 0 {
            self.deliver(&broker, &request);
        } else {
            let kind = TimerKind::Arrival(Box::new(request));
            let timer = BrokerTimer { broker, kind };
            self.out.timers.set(self.now.saturating_add(delay), timer);
        }
        Ok(id)
    }

    fn deliver(&mut self, broker: &Arc<str>, request: &InboundRequest) {
        self.out.mark_in_flight(broker, &request.correlation_id);
        let because = Cause::Request { request: request.correlation_id.name.clone() };
        if !self.is_up(broker) {
            return self.out.close_connections(self.now, broker, &because, rules::CLOSED);
        }
        let immediate = match &request.body {
            body if !versions::supported(body).contains(&request.version) => {
                Some((Response::UnsupportedVersion(body.api()), rules::API_VERSION))
            }
            Request::FindCoordinator(find) => {
                Some(handle_find_coordinator(&self.brokers, find, broker))
            }
            _ => None,
        };
        self.with_broker(broker, because, |broker, context| match immediate {
            Some((response, rule)) => {
                context.respond(&request.correlation_id, None, response, rule, Vec::new())
            }
            None => broker.handle(context, request),
        });
    }

    /// Handles an expired timer.
    pub(super) fn fire(&mut self, timer: &BrokerTimer) {
        let because = Cause::Timer { timer: timer.kind.describe().0 };
        match &timer.kind {
            TimerKind::Arrival(request) => self.deliver(&timer.broker, request),
            TimerKind::Lease => self.on_lease_free(&because),
            TimerKind::ControllerGrace => self.on_grace_end(),
            kind => {
                self.with_broker(&timer.broker, because, |broker, context| {
                    broker.on_timer(context, kind)
                });
            }
        }
    }

    /// Runs a handler on a broker. Returns `None` if the broker does not exist.
    pub(super) fn with_broker<Outcome>(
        &mut self,
        id: &Arc<str>,
        because: Cause,
        run: impl FnOnce(&mut Broker, &mut HandlerContext<'_>) -> Outcome,
    ) -> Option<Outcome> {
        let Config { txn_slots: slots, first_member_id, .. } = self.config_of(id);
        let broker = self.brokers.get_mut(id)?;
        let (happened, answered) = (self.out.events.len(), self.out.answers.len());
        let mut context = HandlerContext {
            now: self.now,
            unix_ms: self
                .started_at
                .unix_ms()
                .saturating_add(i64::try_from(self.now).unwrap_or(i64::MAX)),
            broker: id,
            because,
            env: BrokerEnv {
                files: &mut self.files,
                design: self.design,
                topics: &self.topics,
                slots,
                first_member_id,
                volume_lost: broker.volume_lost(),
            },
            out: &mut self.out,
        };
        let outcome = run(broker, &mut context);
        self.out.complete_requests(answered);
        if self.out.events.len() > happened {
            self.record_state();
        }
        Some(outcome)
    }

    /// Cancels the timers that ran in a stopped broker's process.
    pub(super) fn cancel_timers(&mut self, broker: &Arc<str>) {
        let is_external =
            |timer: &BrokerTimer| matches!(timer.kind, TimerKind::Arrival(_) | TimerKind::Lease);
        self.out.timers.retain(|timer| timer.broker != *broker || is_external(timer));
    }

    /// Drains the responses, oldest first.
    pub fn take_responses(&mut self) -> Vec<ResponseEnvelope> {
        std::mem::take(&mut self.out.answers)
    }

    /// Returns the number of requests awaiting a response.
    #[must_use]
    pub fn waiting(&self) -> u64 {
        self.out.waiting()
    }

    /// Returns the pending timers in firing order, excluding periodic tasks.
    pub fn deadlines(&self) -> impl Iterator<Item = Deadline> {
        self.timers().map(Deadline::named)
    }

    /// Returns a group in the memory of `broker`, which defaults to its coordinator in
    /// `assignment.json`.
    #[must_use]
    pub fn group(&self, id: &str, broker: Option<&str>) -> Option<GroupState<'_>> {
        let broker = match broker {
            Some(broker) => self.brokers.get(broker)?,
            None => self.brokers.get(self.reference()?.owner(id).broker?)?,
        };
        let (id, group) = broker.resident.get_key_value(id)?;
        Some(GroupState { id, group, broker })
    }
}

impl<'g> GroupState<'g> {
    /// Returns the group state.
    #[must_use]
    pub fn state(&self) -> State {
        self.group.state
    }

    /// Returns the generation id.
    #[must_use]
    pub fn generation(&self) -> i32 {
        self.group.generation
    }

    /// Returns the most recent protocol type in a JoinGroup request.
    #[must_use]
    pub fn protocol_type(&self) -> &'g str {
        &self.group.protocol_type
    }

    /// Returns the selected protocol, or an empty string.
    #[must_use]
    pub fn protocol_name(&self) -> &'g str {
        &self.group.protocol
    }

    /// Returns the leader's member id, or an empty string.
    #[must_use]
    pub fn leader(&self) -> &'g str {
        &self.group.leader
    }

    /// Returns the member ids, sorted.
    #[must_use]
    pub fn members(&self) -> Vec<Arc<str>> {
        self.group.members.keys().cloned().collect()
    }

    /// Returns the committed offsets in the broker's cache.
    #[must_use]
    pub fn offsets(&self) -> Vec<PartitionOffset> {
        self.broker.offsets.offsets(self.id)
    }

    /// Returns the pending transactional offsets, by producer id.
    #[must_use]
    pub fn pending_offsets(&self) -> Vec<(i64, Vec<PartitionOffset>)> {
        self.broker.offsets.pending(self.id)
    }
}
