//! One request or one timer at one broker, of either system: what it may use and what comes out of it.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::base::cast::u64_of;
use crate::base::messages::Arg;
use crate::base::time::{Millis, TimerQueue};
use crate::protocol::api::{ErrorCode, Request, Response};
use crate::protocol::event::{Cause, Event, EventKind, Inputs};
use crate::protocol::rules::{RuleId, RuleRef};

/// A request on its way to a broker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// Who is asked.
    pub broker: Arc<str>,
    /// How traces call it; `None`: its number.
    pub name: Option<Arc<str>>,
    /// Version of the message.
    pub version: i16,
    /// Who asks.
    pub client_id: Arc<str>,
    /// The request.
    pub request: Request,
    /// How long it is on its way, in ms.
    pub delay_ms: Millis,
}

/// A request that reached its broker.
#[derive(Clone, Debug)]
pub(crate) struct InboundRequest {
    pub(crate) ticket: CorrelationId,
    pub(crate) version: i16,
    pub(crate) client_id: Arc<str>,
    pub(crate) request: Request,
}

/// A request that waits: its number and name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CorrelationId {
    /// Number of the request.
    pub id: u64,
    /// Its name in traces.
    pub name: Arc<str>,
}

/// An answer, and the check that produced it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// Number of the request.
    pub request: u64,
    /// Virtual time in ms at which the broker answered.
    pub at: Millis,
    /// The answer.
    pub response: Response,
    /// The rule that decided.
    pub rule: &'static RuleRef,
    /// What it looked at.
    pub inputs: Inputs,
}

/// Something that will happen if nobody speaks.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Deadline {
    /// Virtual time in ms.
    pub at: Millis,
    /// The broker.
    pub broker: Arc<str>,
    /// Kafka: `session`, `initial-delay`, `join-phase`, `sync-deadline`, `expiry`, `loaded`, `write-timeout`;
    /// kaas: `session`, `round`; both: `arrival`, of a request that is on its way.
    pub what: &'static str,
    /// The group, if it is about one.
    pub group: Option<Arc<str>>,
    /// The member, if it is about one.
    pub member: Option<Arc<str>>,
}

/// Why a request gets no more than an error.
pub(crate) struct Refusal {
    pub(crate) error: ErrorCode,
    /// The rule that decided.
    pub(crate) rule: &'static RuleRef,
    /// What it looked at.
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

    /// Adds something that the rule looked at.
    pub(crate) fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.inputs.push((name, value.into()));
        self
    }
}

/// What coordinators produce: events, answers and timers, in the order of their making.
#[derive(Clone, Debug)]
pub(crate) struct Out<Timer> {
    pub(crate) events: Vec<Event>,
    pub(crate) answers: Vec<Answer>,
    pub(crate) timers: TimerQueue<Timer>,
    seed: u64,
    /// Member ids made so far.
    ids: u64,
    /// Requests sent so far.
    sent: u64,
    /// Requests that wait for an answer, and at which broker.
    open: BTreeMap<u64, (Arc<str>, CorrelationId)>,
}

/// The surroundings of one request or timer.
pub(crate) struct HandlerContext<'t, Place, Timer> {
    pub(crate) now: Millis,
    /// Wall time of `now` in ms since 1970.
    pub(crate) wall: i64,
    pub(crate) broker: &'t Arc<str>,
    pub(crate) because: Cause,
    /// What the system in question adds.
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

    /// Answers a request; `inputs` are what the rule looked at.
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
    /// The seed decides the random part of member ids and nothing else.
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

    /// Numbers a request and takes it off the client's hands.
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

    /// A request reaches its broker.
    pub(crate) fn arrived(&mut self, broker: &Arc<str>, ticket: &CorrelationId) {
        let waiting = (broker.clone(), ticket.clone());
        self.open.insert(ticket.id, waiting);
    }

    /// Requests that were answered since there were so many answers wait no longer.
    pub(crate) fn settle(&mut self, answered: usize) {
        // The last first: a map closes the gap behind what it gives away.
        for answer in self.answers.iter().skip(answered).rev() {
            self.open.remove(&answer.request);
        }
    }

    /// Requests that wait for an answer of a broker, in the order of their sending.
    pub(crate) fn waiting_at(&self, broker: &str) -> Vec<CorrelationId> {
        let here = self.open.values().filter(|(at, _)| **at == *broker);
        here.map(|(_, ticket)| ticket.clone()).collect()
    }

    /// Ends the connection of a request that waits.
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

    /// How many requests wait for an answer.
    pub(crate) fn waiting(&self) -> u64 {
        u64_of(self.open.len())
    }

    /// Two numbers that the seed and a counter decide, for the random part of the next member id.
    pub(crate) const fn random(&mut self) -> (u64, u64) {
        self.ids += 1;
        (mixed(self.seed, self.ids), mixed(self.ids, self.seed))
    }
}

/// SplitMix64 over two numbers: well mixed and the same everywhere.
const fn mixed(one: u64, other: u64) -> u64 {
    let mut z = one
        .wrapping_mul(0x9e37_79b9_7f4a_7c15)
        .wrapping_add(other)
        .wrapping_add(0x9e37_79b9_7f4a_7c15);
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}
