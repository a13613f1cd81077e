//! The context in which a broker of either system handles one request or timer, and the queues that
//! collect its output.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::base::cast::u64_of;
use crate::base::messages::Arg;
use crate::base::time::{Millis, TimerQueue};
use crate::protocol::api::{ErrorCode, Request, Response};
use crate::protocol::event::{Cause, Event, EventKind, Inputs};
use crate::protocol::rules::{RuleId, RuleRef};

/// A request with its destination and header fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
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
#[derive(Clone, Debug)]
pub(crate) struct InboundRequest {
    pub(crate) ticket: CorrelationId,
    pub(crate) version: i16,
    pub(crate) client_id: Arc<str>,
    pub(crate) request: Request,
}

/// Links a response to its request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CorrelationId {
    /// The request's sequence number in the cluster.
    pub id: u64,
    /// The request's name in traces.
    pub name: Arc<str>,
}

/// A response with its request number, time and deciding rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The sequence number of the request.
    pub request: u64,
    /// The virtual time in ms at which the broker responded.
    pub at: Millis,
    /// The response body.
    pub response: Response,
    /// The rule that determined the response.
    pub rule: &'static RuleRef,
    /// The values on which the rule decided.
    pub inputs: Inputs,
}

/// A pending timer.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Deadline {
    /// The virtual time in ms at which the timer fires.
    pub at: Millis,
    /// The broker that owns the timer.
    pub broker: Arc<str>,
    /// The timer's name. Kafka has `session`, `initial-delay`, `join-phase`, `sync-deadline`,
    /// `expiry`, `loaded` and `write-timeout`; kaas has `session` and `round`. In both, `arrival`
    /// delivers a delayed request.
    pub what: &'static str,
    /// The affected group, if any.
    pub group: Option<Arc<str>>,
    /// The affected member, if any.
    pub member: Option<Arc<str>>,
}

/// A failed request validation: the error code to return, and why.
pub(crate) struct Refusal {
    pub(crate) error: ErrorCode,
    /// The rule that determined the response.
    pub(crate) rule: &'static RuleRef,
    /// The values on which the rule decided.
    pub(crate) inputs: Vec<(&'static str, Arg)>,
}

impl Refusal {
    pub(crate) const fn new(error: ErrorCode, rule: &'static RuleRef) -> Self {
        Self {
            error,
            rule,
            inputs: Vec::new(),
        }
    }

    /// Records a value on which the rule decided.
    pub(crate) fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.inputs.push((name, value.into()));
        self
    }
}

/// The events, responses and timers that handlers produce, in order, and the requests in flight.
#[derive(Clone, Debug)]
pub(crate) struct Out<Timer> {
    pub(crate) events: Vec<Event>,
    pub(crate) answers: Vec<Answer>,
    pub(crate) timers: TimerQueue<Timer>,
    seed: u64,
    /// The number of member ids generated.
    ids: u64,
    /// The number of requests sent.
    sent: u64,
    /// Requests awaiting a response, by number, each with its broker.
    open: BTreeMap<u64, (Arc<str>, CorrelationId)>,
}

/// What a handler can read and write while it handles one request or timer.
pub(crate) struct HandlerContext<'t, Place, Timer> {
    pub(crate) now: Millis,
    /// `now` as Unix time in ms.
    pub(crate) wall: i64,
    pub(crate) broker: &'t Arc<str>,
    pub(crate) because: Cause,
    /// The resources specific to kaas or Kafka.
    pub(crate) place: Place,
    pub(crate) out: &'t mut Out<Timer>,
}

impl<Place, Timer> HandlerContext<'_, Place, Timer> {
    pub(crate) fn event(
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
    pub(crate) fn answer(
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
            api: response.name(),
            error: response.error(),
            inputs: inputs.clone(),
        };
        self.event(group, what, rule);
        self.out.answers.push(Answer {
            request: to.id,
            at: self.now,
            response,
            rule,
            inputs,
        });
    }
}

impl<Timer> Out<Timer> {
    /// Creates empty queues. The seed affects only the random part of member ids.
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            events: Vec::new(),
            answers: Vec::new(),
            timers: TimerQueue::default(),
            seed,
            ids: 0,
            sent: 0,
            open: BTreeMap::new(),
        }
    }

    /// Assigns the next correlation id to a request.
    pub(crate) fn post(&mut self, message: Message) -> InboundRequest {
        let id = self.sent;
        self.sent += 1;
        let name = message.name.unwrap_or_else(|| Arc::from(id.to_string()));
        InboundRequest {
            ticket: CorrelationId { id, name },
            version: message.version,
            client_id: message.client_id,
            request: message.request,
        }
    }

    /// Records that a request has reached its broker and awaits a response.
    pub(crate) fn arrived(&mut self, broker: &Arc<str>, ticket: &CorrelationId) {
        let waiting = (broker.clone(), ticket.clone());
        self.open.insert(ticket.id, waiting);
    }

    /// Marks requests as complete, for all responses after the first `answered`.
    pub(crate) fn settle(&mut self, answered: usize) {
        for answer in self.answers.iter().skip(answered) {
            self.open.remove(&answer.request);
        }
    }

    /// Returns the requests awaiting a response from `broker`, in the order sent.
    pub(crate) fn waiting_at(&self, broker: &str) -> Vec<CorrelationId> {
        let here = self.open.values().filter(|(at, _)| **at == *broker);
        here.map(|(_, ticket)| ticket.clone()).collect()
    }

    /// Closes the connection of a pending request.
    pub(crate) fn disconnect(
        &mut self,
        now: Millis,
        broker: &Arc<str>,
        ticket: &CorrelationId,
        because: &Cause,
        rule: &'static RuleRef,
    ) {
        self.events.push(Event {
            at: now,
            broker: Some(broker.clone()),
            client: None,
            group: None,
            what: EventKind::Answered {
                request: ticket.name.clone(),
                api: "",
                error: ErrorCode::None,
                inputs: Inputs::default(),
            },
            because: because.clone(),
            rule: RuleId::Coordinator(rule),
        });
        self.answers.push(Answer {
            request: ticket.id,
            at: now,
            response: Response::Disconnected,
            rule,
            inputs: Inputs::default(),
        });
    }

    /// Returns the number of requests awaiting a response.
    pub(crate) fn waiting(&self) -> u64 {
        u64_of(self.open.len())
    }

    /// Returns 128 pseudo-random bits for the next member id, derived from the seed and a counter.
    pub(crate) const fn random(&mut self) -> (u64, u64) {
        self.ids += 1;
        (mixed(self.seed, self.ids), mixed(self.ids, self.seed))
    }
}

/// Mixes two numbers with SplitMix64. Member ids in recorded traces depend on this exact function.
const fn mixed(one: u64, other: u64) -> u64 {
    let mut z = one
        .wrapping_mul(0x9e37_79b9_7f4a_7c15)
        .wrapping_add(other)
        .wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
