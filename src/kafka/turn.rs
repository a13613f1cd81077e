//! Timers of the coordinators, and one group in hand.

use std::sync::Arc;

use super::config::Config;
use super::group::{Group, State};
use super::store::Store;
use crate::base::messages::Arg;
use crate::base::time::TimerId;
use crate::protocol::api::Response;
use crate::protocol::event::EventKind;
use crate::protocol::handler::{CorrelationId, InboundRequest};
use crate::protocol::rules::RuleRef;

/// A timer of a coordinator.
#[derive(Clone, Debug)]
pub(crate) struct Timer {
    pub(crate) broker: Arc<str>,
    pub(crate) partition: u32,
    pub(crate) what: Due,
}

/// What is due.
#[derive(Clone, Debug)]
pub(crate) enum Due {
    /// The session of a member, or the time that an id given out is kept.
    Session { group: Arc<str>, member: Arc<str> },
    /// A step of the initial delay, and what is left of the rebalance timeout after it, in ms.
    InitialDelay {
        group: Arc<str>,
        step: u32,
        rest: u32,
    },
    /// The end of the join phase.
    JoinPhase { group: Arc<str> },
    /// The end of the time for SyncGroup.
    SyncDeadline { group: Arc<str> },
    /// The check for expired offsets.
    Expiry,
    /// The partition is read.
    Loaded,
    /// A request reaches the broker.
    Arrival(Box<InboundRequest>),
    /// A write that nobody confirmed times out.
    WriteTimeout {
        request: CorrelationId,
        response: Response,
    },
}

impl Due {
    /// Its name, and the group and member it is about.
    pub(crate) fn told(&self) -> (&'static str, Option<Arc<str>>, Option<Arc<str>>) {
        match self {
            Self::Session { group, member } => {
                ("session", Some(group.clone()), Some(member.clone()))
            }
            Self::InitialDelay { group, .. } => ("initial-delay", Some(group.clone()), None),
            Self::JoinPhase { group } => ("join-phase", Some(group.clone()), None),
            Self::SyncDeadline { group } => ("sync-deadline", Some(group.clone()), None),
            Self::Expiry => ("expiry", None, None),
            Self::Loaded => ("loaded", None, None),
            Self::Arrival(_) => ("arrival", None, None),
            Self::WriteTimeout { .. } => ("write-timeout", None, None),
        }
    }
}

/// The surroundings of one request or timer.
pub(crate) type HandlerContext<'t> = crate::protocol::handler::HandlerContext<'t, Place<'t>, Timer>;

/// Where a request or timer is at home.
pub(crate) struct Place<'t> {
    pub(crate) partition: u32,
    pub(crate) config: &'t Config,
}

/// One group in hand.
pub(crate) struct GroupContext<'w, 't> {
    pub(crate) group: &'w mut Group,
    pub(crate) store: &'w mut Store,
    pub(crate) turn: &'w mut HandlerContext<'t>,
}

impl HandlerContext<'_> {
    /// Sets a timer `after` so many ms.
    pub(crate) fn timer(&mut self, after: u32, what: Due) -> TimerId {
        let timer = Timer {
            broker: self.broker.clone(),
            partition: self.place.partition,
            what,
        };
        self.out.timers.set(self.now + u64::from(after), timer)
    }

    /// A member id in Kafka's shape: a name, a dash and a UUID, which the seed and a counter decide.
    pub(crate) fn member_id(&mut self, name: &str) -> Arc<str> {
        let (high, low) = self.out.random();
        // Version 4, variant 1, as UUID.randomUUID makes them.
        let high = high & !0xf000 | 0x4000;
        let low = low & !(0b11 << 62) | 0b10 << 62;
        let part =
            |number: u64, shift: u32, digits: u32| number >> shift & ((1 << (4 * digits)) - 1);
        Arc::from(format!(
            "{name}-{:08x}-{:04x}-{:04x}-{:04x}-{:012x}",
            part(high, 32, 8),
            part(high, 16, 4),
            part(high, 0, 4),
            part(low, 48, 4),
            part(low, 0, 12),
        ))
    }
}

impl GroupContext<'_, '_> {
    pub(crate) fn event(&mut self, what: EventKind, rule: &'static RuleRef) {
        self.turn.event(Some(&self.group.id), what, rule);
    }

    pub(crate) fn answer(
        &mut self,
        to: &CorrelationId,
        response: Response,
        rule: &'static RuleRef,
        inputs: Vec<(&'static str, Arg)>,
    ) {
        self.turn
            .answer(to, Some(&self.group.id), response, rule, inputs);
    }

    /// Changes the state of the group, and says so.
    pub(crate) fn transition(&mut self, next: State, rule: &'static RuleRef) {
        let from = self.group.state();
        debug_assert!(
            from.may_become(next),
            "{} may not become {}",
            from.as_str(),
            next.as_str()
        );
        if self.group.transition(next, self.turn.wall) {
            let what = EventKind::StateChanged {
                from: from.as_str(),
                to: next.as_str(),
                generation: self.group.generation,
            };
            self.event(what, rule);
        }
    }

    /// Starts a member's session anew, with its own timeout or another one, in ms.
    pub(crate) fn restart_session(&mut self, member: &Arc<str>, timeout: Option<u32>) {
        let due = Due::Session {
            group: self.group.id.clone(),
            member: member.clone(),
        };
        let Some((old, own)) = self.group.members.change(member, |known| {
            (known.timer.take(), known.session_timeout_ms)
        }) else {
            return;
        };
        self.turn.out.timers.cancel(old);
        let own = u32::try_from(own).unwrap_or_default();
        let timer = self.turn.timer(timeout.unwrap_or(own), due);
        self.group
            .members
            .change(member, |known| known.timer = Some(timer));
    }
}
