//! The timers and handler contexts of Kafka's group coordinator.

use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use borsh::{BorshDeserialize, BorshSerialize};
use uuid::Uuid;

use super::config::Config;
use super::consumer::MemberTimer;
use super::group::Group;
use super::replication::Deferred;
use super::store::Store;
use super::topics::TopicMetadata;
use crate::base::messages::Arg;
use crate::base::time::TimerId;
use crate::protocol::Timer;
use crate::protocol::api::Response;
use crate::protocol::event::EventKind;
use crate::protocol::group::GroupState;
use crate::protocol::handler::{CorrelationId, InboundRequest};
use crate::protocol::rules::RuleRef;

/// A timer of a coordinator.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct BrokerTimer {
    pub(crate) broker: Arc<str>,
    pub(crate) partition: u32,
    pub(crate) kind: TimerKind,
}

/// What happens when a timer fires.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) enum TimerKind {
    /// The session of a member or pending member expires.
    Session { group: Arc<str>, member: Arc<str> },
    /// One `step` of the initial delay ends, with `rest` of the rebalance timeout remaining. Both
    /// are in ms.
    InitialDelay { group: Arc<str>, step: u32, rest: u32 },
    /// The join phase times out.
    JoinPhase { group: Arc<str> },
    /// The deadline for SyncGroup requests passes.
    SyncDeadline { group: Arc<str> },
    /// A member of a consumer group times out. It had `epoch` when the timer started.
    Consumer { timer: MemberTimer, epoch: i32 },
    /// The offset retention check runs.
    Expiry,
    /// The partition finishes loading.
    Loaded,
    /// A delayed request reaches the broker.
    Arrival(Box<InboundRequest>),
    /// The broker's session with the controller expires.
    BrokerSession,
    /// The controller returns partitions to their preferred leaders.
    PreferredLeader,
    /// An operation that waits for the high watermark times out.
    Deferred(Box<Deferred>),
    /// A former leader's write times out.
    WriteTimeout { request: CorrelationId, response: Response },
}

impl TimerKind {
    /// Returns the kind of timer, its group and its member.
    pub(crate) fn describe(&self) -> (Timer, Option<Arc<str>>, Option<Arc<str>>) {
        match self {
            Self::Session { group, member } => {
                (Timer::Session, Some(group.clone()), Some(member.clone()))
            }
            Self::InitialDelay { group, .. } => (Timer::InitialDelay, Some(group.clone()), None),
            Self::JoinPhase { group } => (Timer::JoinPhase, Some(group.clone()), None),
            Self::SyncDeadline { group } => (Timer::SyncDeadline, Some(group.clone()), None),
            Self::Consumer { timer, .. } => {
                (timer.kind(), Some(timer.group.clone()), Some(timer.member.clone()))
            }
            Self::Expiry => (Timer::Expiry, None, None),
            Self::Loaded => (Timer::Loaded, None, None),
            Self::Arrival(_) => (Timer::Arrival, None, None),
            Self::BrokerSession => (Timer::BrokerSession, None, None),
            Self::PreferredLeader => (Timer::PreferredLeader, None, None),
            Self::Deferred(_) | Self::WriteTimeout { .. } => (Timer::WriteTimeout, None, None),
        }
    }
}

/// The context of one request or timer on a Kafka broker.
pub(crate) type HandlerContext<'t> =
    crate::protocol::handler::HandlerContext<'t, ShardEnv<'t>, BrokerTimer>;

/// The offsets partition being handled, and the broker's settings and topic metadata.
pub(crate) struct ShardEnv<'t> {
    pub(crate) partition: u32,
    pub(crate) config: &'t Config,
    pub(crate) topics: &'t TopicMetadata,
}

/// A handler context with mutable access to one group and its partition's records.
pub(crate) struct GroupContext<'w, 't> {
    pub(crate) group: &'w mut Group,
    pub(crate) store: &'w mut Store,
    pub(crate) context: &'w mut HandlerContext<'t>,
}

impl HandlerContext<'_> {
    /// Schedules a timer to fire in `after` ms.
    pub(crate) fn schedule(&mut self, after: u32, kind: TimerKind) -> TimerId {
        let timer =
            BrokerTimer { broker: self.broker.clone(), partition: self.env.partition, kind };
        self.out.timers.set(self.now + u64::from(after), timer)
    }

    /// Generates a member id in Kafka's format, `<name>-<UUID>`, from the seed and a counter.
    pub(crate) fn new_member_id(&mut self, name: &str) -> Arc<str> {
        Arc::from(format!("{name}-{}", self.random_uuid()))
    }

    /// Returns the member id that a request to a consumer group carries, or generates one if it is
    /// empty: a UUID in base64, without a dash.
    pub(crate) fn consumer_member_id(&mut self, sent: &Arc<str>) -> Arc<str> {
        if !sent.is_empty() {
            return sent.clone();
        }
        loop {
            let id = URL_SAFE_NO_PAD.encode(self.random_uuid().as_bytes());
            if !id.contains('-') {
                return id.into();
            }
        }
    }

    fn random_uuid(&mut self) -> Uuid {
        let (high, low) = self.out.random();
        uuid::Builder::from_random_bytes(Uuid::from_u64_pair(high, low).into_bytes()).into_uuid()
    }
}

impl GroupContext<'_, '_> {
    pub(crate) fn emit(&mut self, what: EventKind, rule: &'static RuleRef) {
        self.context.emit(Some(&self.group.id), what, rule);
    }

    pub(crate) fn respond(
        &mut self,
        to: &CorrelationId,
        response: Response,
        rule: &'static RuleRef,
        inputs: Vec<(&'static str, Arg)>,
    ) {
        self.context.respond(to, Some(&self.group.id), response, rule, inputs);
    }

    /// Changes the group state and emits the event.
    pub(crate) fn transition(&mut self, next: GroupState, rule: &'static RuleRef) {
        let from = self.group.state();
        debug_assert!(from.may_become(next), "{} may not become {}", from.as_str(), next.as_str());
        if self.group.transition(next, self.context.unix_ms) {
            let what =
                EventKind::StateChanged { from, to: next, generation: self.group.generation };
            self.emit(what, rule);
        }
    }

    /// Restarts a member's session timer. `timeout` in ms overrides the member's own.
    pub(crate) fn restart_session(&mut self, member: &Arc<str>, timeout: Option<u32>) {
        let due = || TimerKind::Session { group: self.group.id.clone(), member: member.clone() };
        self.group.members.change(member, |known| {
            let own = u32::try_from(known.session_timeout_ms).unwrap_or_default();
            let timeout = timeout.unwrap_or(own);
            let (timers, deadline) =
                (&mut self.context.out.timers, self.context.now + u64::from(timeout));
            let moved = known.timer.and_then(|timer| timers.reschedule(timer, deadline));
            known.timer = moved.or_else(|| Some(self.context.schedule(timeout, due())));
        });
    }
}
