//! The timers and handler contexts of the kaas coordinators.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::files::{Content, Files};
use super::group::{Group, State};
use crate::base::messages::Arg;
use crate::base::time::TimerId;
use crate::protocol::Timer;
use crate::protocol::api::Response;
use crate::protocol::design::Rules;
use crate::protocol::event::EventKind;
use crate::protocol::handler::{CorrelationId, InboundRequest};
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

/// A timer of a broker.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) struct BrokerTimer {
    pub(crate) broker: Arc<str>,
    pub(crate) kind: TimerKind,
}

/// What happens when a timer fires.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) enum TimerKind {
    /// A member's session expires.
    Session { group: Arc<str>, member: Arc<str> },
    /// A group's join phase times out.
    JoinPhase { group: Arc<str> },
    /// A delayed request reaches the broker.
    Arrival(Box<InboundRequest>),
    /// Another broker acquires the lease of this stopped controller.
    Lease,
    /// A new controller stops waiting for brokers to connect.
    ControllerGrace,
}

/// The context of one request or timer on a kaas broker.
pub(crate) type HandlerContext<'t> =
    crate::protocol::handler::HandlerContext<'t, BrokerEnv<'t>, BrokerTimer>;

/// The shared volume and the settings available to a handler.
pub(crate) struct BrokerEnv<'t> {
    pub(crate) files: &'t mut Files,
    pub(crate) design: Rules,
    /// The partition count of each topic.
    pub(crate) topics: &'t BTreeMap<Arc<str>, u32>,
    /// Number of transaction slots.
    pub(crate) slots: NonZeroU32,
    /// The start of the member id counter, or `None` for unique ids.
    pub(crate) first_member_id: Option<u64>,
    /// Whether all of the broker's file access fails.
    pub(crate) volume_lost: bool,
}

/// A handler context with mutable access to one group.
pub(crate) struct GroupContext<'w, 't> {
    pub(crate) id: &'w Arc<str>,
    pub(crate) group: &'w mut Group,
    pub(crate) context: &'w mut HandlerContext<'t>,
}

impl TimerKind {
    /// Returns the kind of timer, its group and its member.
    pub(crate) fn describe(&self) -> (Timer, Option<Arc<str>>, Option<Arc<str>>) {
        match self {
            Self::Session { group, member } => {
                (Timer::Session, Some(group.clone()), Some(member.clone()))
            }
            Self::JoinPhase { group } => (Timer::Round, Some(group.clone()), None),
            Self::Arrival(_) => (Timer::Arrival, None, None),
            Self::Lease => (Timer::Lease, None, None),
            Self::ControllerGrace => (Timer::ControllerGrace, None, None),
        }
    }
}

impl HandlerContext<'_> {
    /// Whether the release of this broker has a behaviour.
    pub(crate) fn has(&self, behaviour: Behaviour) -> bool {
        self.env.design.version.has(behaviour)
    }

    /// Whether the broker refuses a partition because it does not exist.
    pub(crate) fn refuses_partition(&self, topic: &str, partition: i32) -> bool {
        let count = || self.env.topics.get(topic).copied().unwrap_or_default();
        self.has(Behaviour::ChecksPartitions)
            && !u32::try_from(partition).is_ok_and(|at| at < count())
    }

    /// Whether the broker refuses a group because its id is too long for a file name.
    pub(crate) fn refuses_group_id(&self, group: &str) -> bool {
        self.has(Behaviour::EscapesFileNames) && !self.env.design.version.is_file_name(group)
    }

    /// Schedules a timer to fire in `after` ms.
    pub(crate) fn schedule(&mut self, after: u32, kind: TimerKind) -> TimerId {
        let timer = BrokerTimer { broker: self.broker.clone(), kind };
        self.out.timers.set(self.now + u64::from(after), timer)
    }

    /// Reads a file. Returns `None` if it is missing or the broker has lost the volume.
    pub(crate) fn read(&self, path: &str) -> Option<Arc<str>> {
        if self.env.volume_lost {
            return None;
        }
        self.env.files.text(path)
    }

    /// Writes a file and returns whether that succeeded. The event cites `rule` on success and
    /// `failure` otherwise.
    pub(crate) fn write(
        &mut self,
        group: Option<&Arc<str>>,
        path: impl Into<Arc<str>>,
        text: Arc<str>,
        [rule, failure]: [&'static RuleRef; 2],
    ) -> bool {
        let path = path.into();
        let works = self.try_write(group, &path, failure);
        if works {
            self.put(group, path, text, rule);
        }
        works
    }

    /// Returns whether a write would succeed. A failure is an event, and counts against its fault.
    pub(crate) fn try_write(
        &mut self,
        group: Option<&Arc<str>>,
        path: &Arc<str>,
        failure: &'static RuleRef,
    ) -> bool {
        let works = !self.env.volume_lost && !self.env.files.fails(self.broker, path);
        if !works {
            let path = path.clone();
            self.emit(group, EventKind::FileWriteFailed { path }, failure);
        }
        works
    }

    /// Completes a write that [`Self::try_write`] has allowed.
    pub(crate) fn put(
        &mut self,
        group: Option<&Arc<str>>,
        path: Arc<str>,
        text: Arc<str>,
        rule: &'static RuleRef,
    ) {
        (self.env.files).put(&path, Content::Text(text), self.env.design);
        self.emit(group, EventKind::FileWritten { path }, rule);
    }

    /// Removes a file, if there is one.
    pub(crate) fn remove(
        &mut self,
        group: Option<&Arc<str>>,
        path: Arc<str>,
        rule: &'static RuleRef,
    ) {
        if !self.env.volume_lost && self.env.files.remove(&path, self.env.design) {
            self.emit(group, EventKind::FileRemoved { path }, rule);
        }
    }
}

impl GroupContext<'_, '_> {
    pub(crate) fn emit(&mut self, what: EventKind, rule: &'static RuleRef) {
        self.context.emit(Some(self.id), what, rule);
    }

    pub(crate) fn respond(
        &mut self,
        to: &CorrelationId,
        response: Response,
        rule: &'static RuleRef,
        inputs: Vec<(&'static str, Arg)>,
    ) {
        self.context.respond(to, Some(self.id), response, rule, inputs);
    }

    /// Changes the group state and emits the event. All transitions go through here, and are among [`State::MOVES`].
    pub(crate) fn transition(&mut self, next: State, rule: &'static RuleRef) {
        let from = std::mem::replace(&mut self.group.state, next);
        if from != next {
            debug_assert!(State::MOVES.contains(&(from, next)), "{from:?} to {next:?}");
            let what = EventKind::StateChanged {
                from: from.into(),
                to: next.into(),
                generation: self.group.generation,
            };
            self.emit(what, rule);
        }
    }

    /// Reschedules the end of the join phase to `after` ms from now.
    pub(crate) fn reset_join_timer(&mut self, after: u32) {
        let group = self.id.clone();
        self.context.out.timers.cancel(self.group.join_timer);
        self.group.join_timer = Some(self.context.schedule(after, TimerKind::JoinPhase { group }));
    }
}
