//! Timers of the coordinators, and one group in hand.

use std::num::NonZeroU32;
use std::sync::Arc;

use super::files::Files;
use super::group::{Group, State};
use crate::base::messages::Arg;
use crate::base::time::TimerId;
use crate::protocol::api::Response;
use crate::protocol::event::EventKind;
use crate::protocol::handler::{CorrelationId, InboundRequest};
use crate::protocol::rules::{RuleRef, Rules};

/// A timer of a broker.
#[derive(Clone, Debug)]
pub(crate) struct Timer {
    pub(crate) broker: Arc<str>,
    pub(crate) what: Due,
}

/// What is due.
#[derive(Clone, Debug)]
pub(crate) enum Due {
    /// The session of a member.
    Session { group: Arc<str>, member: Arc<str> },
    /// The round of joins of a group.
    Round { group: Arc<str> },
    /// A request reaches the broker.
    Arrival(Box<InboundRequest>),
}

/// The surroundings of one request or timer.
pub(crate) type HandlerContext<'t> = crate::protocol::handler::HandlerContext<'t, Place<'t>, Timer>;

/// What a broker can reach.
pub(crate) struct Place<'t> {
    pub(crate) files: &'t mut Files,
    pub(crate) rules: &'t Rules,
    /// Number of transaction slots.
    pub(crate) slots: NonZeroU32,
    /// Reads and writes of files fail.
    pub(crate) volume_lost: bool,
}

/// One group in hand.
pub(crate) struct GroupContext<'w, 't> {
    pub(crate) id: &'w Arc<str>,
    pub(crate) group: &'w mut Group,
    pub(crate) turn: &'w mut HandlerContext<'t>,
}

impl Due {
    /// Its name, and the group and member it is about.
    pub(crate) fn told(&self) -> (&'static str, Option<Arc<str>>, Option<Arc<str>>) {
        match self {
            Self::Session { group, member } => {
                ("session", Some(group.clone()), Some(member.clone()))
            }
            Self::Round { group } => ("round", Some(group.clone()), None),
            Self::Arrival(_) => ("arrival", None, None),
        }
    }
}

impl HandlerContext<'_> {
    /// Sets a timer `after` so many ms.
    pub(crate) fn timer(&mut self, after: u32, what: Due) -> TimerId {
        let timer = Timer {
            broker: self.broker.clone(),
            what,
        };
        self.out.timers.set(self.now + u64::from(after), timer)
    }

    /// A file as this broker reads it.
    pub(crate) fn read(&self, path: &str) -> Option<Arc<str>> {
        if self.place.volume_lost {
            return None;
        }
        self.place.files.text(path)
    }

    /// Writes a file; `failure` says what that means. Returns whether it worked.
    pub(crate) fn write(
        &mut self,
        group: Option<&Arc<str>>,
        path: &str,
        text: &str,
        [rule, failure]: [&'static RuleRef; 2],
    ) -> bool {
        let works = !self.place.volume_lost && !self.place.files.fails(self.broker, path);
        let path: Arc<str> = Arc::from(path);
        let what = if works {
            self.place.files.put_text(&path, text, self.place.rules);
            EventKind::FileWritten { path }
        } else {
            EventKind::FileWriteFailed { path }
        };
        self.event(group, what, if works { rule } else { failure });
        works
    }

    /// A member id in kaas' shape: a principal, a dash and 16 hexadecimal digits. Its counters begin
    /// anew with each process; here ids never repeat.
    pub(crate) fn member_id(&mut self) -> Arc<str> {
        let (number, _) = self.out.random();
        Arc::from(format!("ANONYMOUS-{number:016x}"))
    }
}

impl GroupContext<'_, '_> {
    pub(crate) fn event(&mut self, what: EventKind, rule: &'static RuleRef) {
        self.turn.event(Some(self.id), what, rule);
    }

    pub(crate) fn answer(
        &mut self,
        to: &CorrelationId,
        response: Response,
        rule: &'static RuleRef,
        inputs: Vec<(&'static str, Arg)>,
    ) {
        self.turn.answer(to, Some(self.id), response, rule, inputs);
    }

    /// The one place where a group changes its state.
    pub(crate) fn become_state(&mut self, next: State, rule: &'static RuleRef) {
        let from = std::mem::replace(&mut self.group.state, next);
        if from != next {
            let what = EventKind::StateChanged {
                from: from.as_str(),
                to: next.as_str(),
                generation: self.group.generation,
            };
            self.event(what, rule);
        }
    }

    /// Starts the timer of the round anew, `after` so many ms.
    pub(crate) fn restart_round(&mut self, after: u32) {
        let group = self.id.clone();
        self.turn.out.timers.cancel(self.group.round);
        self.group.round = Some(self.turn.timer(after, Due::Round { group }));
    }
}
