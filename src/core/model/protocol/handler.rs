//! The context in which a broker of either system handles one request or timer, and the queues that
//! collect its output.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::cast::u64_of;
use crate::base::messages::Arg;
use crate::base::time::{Millis, TimerQueue};
use crate::protocol::Timer;
use crate::protocol::api::{ErrorCode, Request, Response};
use crate::protocol::event::{Cause, Event, EventKind, Inputs};
use crate::protocol::rules::{RuleId, RuleRef};

/// A request with its destination and header fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestEnvelope {
    /// The destination broker.
    pub broker: Arc<str>,
    /// The request's name in traces. Defaults to its number.
    pub name: Option<Arc<str>>,
    /// The API version.
    pub version: i16,
    /// The sender's `client.id`.
    pub client_id: Arc<str>,
    /// The request body.
    pub request: Request,
    /// The network delay before the request reaches the broker.
    pub delay_ms: Millis,
}

/// A request as the broker receives it.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct InboundRequest {
    pub(crate) correlation_id: CorrelationId,
    pub(crate) version: i16,
    pub(crate) client_id: Arc<str>,
    pub(crate) body: Request,
}

/// Links a response to its request.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct CorrelationId {
    /// The request's sequence number in the cluster.
    pub id: u64,
    /// The request's name in traces.
    pub name: Arc<str>,
}

/// A response with its request number, time and deciding rule.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct ResponseEnvelope {
    /// The sequence number of the request.
    pub request: u64,
    /// The virtual time in ms at which the broker responded.
    pub at: Millis,
    /// The response body.
    pub response: Response,
    /// The rule that determined the response.
    #[borsh(deserialize_with = "crate::base::restore::constant")]
    pub rule: &'static RuleRef,
    /// The values on which the rule decided.
    pub inputs: Inputs,
}

/// A pending timer of a broker. `Kind` is a [`Timer`] or, by default, its name.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", ts(concrete(Kind = String)))]
pub struct Deadline<Kind = &'static str> {
    /// The virtual time in ms at which the timer fires.
    pub at: Millis,
    /// The broker that owns the timer.
    pub broker: Arc<str>,
    /// The kind of timer.
    pub what: Kind,
    /// The affected group, if any.
    pub group: Option<Arc<str>>,
    /// The affected member, if any.
    pub member: Option<Arc<str>>,
}

impl Deadline<Timer> {
    /// Replaces the kind of timer with its name.
    #[must_use]
    pub fn named(self) -> Deadline {
        Deadline {
            at: self.at,
            broker: self.broker,
            what: self.what.as_str(),
            group: self.group,
            member: self.member,
        }
    }
}

/// A failed request validation: the error code to return, and why.
pub(crate) struct Rejection {
    pub(crate) error: ErrorCode,
    /// The rule that determined the response.
    pub(crate) rule: &'static RuleRef,
    /// The values on which the rule decided.
    pub(crate) inputs: Vec<(&'static str, Arg)>,
}

impl Rejection {
    pub(crate) const fn new(error: ErrorCode, rule: &'static RuleRef) -> Self {
        Self { error, rule, inputs: Vec::new() }
    }

    /// Records a value on which the rule decided.
    pub(crate) fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.inputs.push((name, value.into()));
        self
    }
}

/// The events, responses and timers that handlers produce, in order, and the requests in flight.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct Outbox<BrokerTimer> {
    pub(crate) events: Vec<Event>,
    pub(crate) answers: Vec<ResponseEnvelope>,
    #[borsh(bound(
        serialize = "BrokerTimer: BorshSerialize",
        deserialize = "BrokerTimer: BorshDeserialize + Clone"
    ))]
    pub(crate) timers: TimerQueue<BrokerTimer>,
    /// The number of partitions of a group that is too large to simulate.
    pub(crate) excess_partitions: Option<u64>,
    seed: u64,
    /// The number of member ids generated.
    member_ids: u64,
    /// The number of requests sent.
    sent: u64,
    /// Requests awaiting a response, by number, each with its broker.
    in_flight: BTreeMap<u64, (Arc<str>, CorrelationId)>,
}

/// What a handler can read and write while it handles one request or timer.
pub(crate) struct HandlerContext<'t, Env, BrokerTimer> {
    pub(crate) now: Millis,
    /// `now` as Unix time in ms.
    pub(crate) unix_ms: i64,
    pub(crate) broker: &'t Arc<str>,
    pub(crate) because: Cause,
    /// The resources specific to kaas or Kafka.
    pub(crate) env: Env,
    pub(crate) out: &'t mut Outbox<BrokerTimer>,
}

impl<Env, BrokerTimer> HandlerContext<'_, Env, BrokerTimer> {
    pub(crate) fn emit(
        &mut self,
        group: Option<&Arc<str>>,
        what: EventKind,
        rule: &'static RuleRef,
    ) {
        self.out.events.push(Event {
            at: self.now,
            broker: Some(self.broker.clone()),
            client: None,
            group: group.cloned(),
            what,
            because: self.because.clone(),
            rule: RuleId::Coordinator(rule),
        });
    }

    /// Sends a response and emits its event. `inputs` are the values on which `rule` decided.
    pub(crate) fn respond(
        &mut self,
        to: &CorrelationId,
        group: Option<&Arc<str>>,
        response: Response,
        rule: &'static RuleRef,
        inputs: Vec<(&'static str, Arg)>,
    ) {
        let inputs = Inputs(inputs);
        let what = EventKind::Answered {
            request: to.name.clone(),
            api: response.api(),
            error: response.error(),
            inputs: inputs.clone(),
        };
        self.emit(group, what, rule);
        self.out.answers.push(ResponseEnvelope {
            request: to.id,
            at: self.now,
            response,
            rule,
            inputs,
        });
    }
}

impl<BrokerTimer> Outbox<BrokerTimer> {
    /// Creates empty queues. The seed affects only the random part of member ids.
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            events: Vec::new(),
            answers: Vec::new(),
            timers: TimerQueue::default(),
            excess_partitions: None,
            seed,
            member_ids: 0,
            sent: 0,
            in_flight: BTreeMap::new(),
        }
    }

    /// Assigns the next correlation id to a request.
    pub(crate) fn register(&mut self, message: RequestEnvelope) -> InboundRequest {
        let id = self.sent;
        self.sent += 1;
        let name = message.name.unwrap_or_else(|| Arc::from(id.to_string()));
        InboundRequest {
            correlation_id: CorrelationId { id, name },
            version: message.version,
            client_id: message.client_id,
            body: message.request,
        }
    }

    /// Records that a request has reached its broker and awaits a response.
    pub(crate) fn mark_in_flight(&mut self, broker: &Arc<str>, correlation_id: &CorrelationId) {
        let waiting = (broker.clone(), correlation_id.clone());
        self.in_flight.insert(correlation_id.id, waiting);
    }

    /// Returns whether a request still awaits its response.
    pub(crate) fn is_in_flight(&self, correlation_id: &CorrelationId) -> bool {
        self.in_flight.contains_key(&correlation_id.id)
    }

    /// Marks requests as complete, for all responses after the first `answered`.
    pub(crate) fn complete_requests(&mut self, answered: usize) {
        for answer in self.answers.iter().skip(answered) {
            self.in_flight.remove(&answer.request);
        }
    }

    /// Closes the connections of all requests pending on a broker, in the order sent.
    pub(crate) fn close_connections(
        &mut self,
        now: Millis,
        broker: &Arc<str>,
        because: &Cause,
        rule: &'static RuleRef,
    ) {
        let pending = self.in_flight.extract_if(.., |_, (at, _)| at == broker);
        for (_, (_, correlation_id)) in Vec::from_iter(pending) {
            self.disconnect(now, broker, &correlation_id, because, rule);
        }
    }

    /// Closes the connection of a pending request.
    fn disconnect(
        &mut self,
        now: Millis,
        broker: &Arc<str>,
        correlation_id: &CorrelationId,
        because: &Cause,
        rule: &'static RuleRef,
    ) {
        self.events.push(Event {
            at: now,
            broker: Some(broker.clone()),
            client: None,
            group: None,
            what: EventKind::Answered {
                request: correlation_id.name.clone(),
                api: None,
                error: ErrorCode::None,
                inputs: Inputs::default(),
            },
            because: because.clone(),
            rule: RuleId::Coordinator(rule),
        });
        self.answers.push(ResponseEnvelope {
            request: correlation_id.id,
            at: now,
            response: Response::Disconnected,
            rule,
            inputs: Inputs::default(),
        });
    }

    /// Returns the number of requests awaiting a response.
    pub(crate) fn waiting(&self) -> u64 {
        u64_of(self.in_flight.len())
    }

    /// Returns 128 pseudo-random bits for the next member id, derived from the seed and a counter.
    pub(crate) const fn random(&mut self) -> (u64, u64) {
        self.member_ids += 1;
        (split_mix(self.seed, self.member_ids), split_mix(self.member_ids, self.seed))
    }
}

/// Mixes two numbers with SplitMix64. Member ids in recorded traces depend on this exact function.
const fn split_mix(one: u64, other: u64) -> u64 {
    let mut z = one
        .wrapping_mul(0x9e37_79b9_7f4a_7c15)
        .wrapping_add(other)
        .wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
