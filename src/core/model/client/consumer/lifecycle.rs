//! Crashing, pausing and resuming a consumer.

use super::events::{EventContext, Trigger};
use super::{Consumer, Pause, Termination};
use crate::base::time::Millis;
use crate::client::rules;
use crate::protocol::event::EventKind;

impl Consumer {
    /// Whether its settings have kept it from starting.
    #[must_use]
    pub fn is_misconfigured(&self) -> bool {
        self.settings.group_protocol == super::GroupProtocol::Classic
            && self.settings.heartbeat_interval_ms >= self.settings.session_timeout_ms
    }

    /// Terminates a consumer whose settings make Java's constructor throw.
    pub(super) fn check_settings(&mut self, now: Millis) {
        let (value, session_timeout_ms) =
            (self.settings.heartbeat_interval_ms, self.settings.session_timeout_ms);
        if self.is_misconfigured() {
            let context = EventContext::new(now, Trigger::Command, rules::INVALID_SETTINGS);
            let setting = "heartbeat.interval.ms";
            self.emit(
                context,
                EventKind::ClientMisconfigured { setting, value, session_timeout_ms },
            );
            self.terminate(Termination::Dead, context);
        }
    }

    /// Terminates the consumer without committing or leaving the group.
    pub(in crate::client) fn crash(&mut self, now: Millis) {
        self.terminate(Termination::Dead, EventContext::external(now));
    }

    /// Pauses the process or its poll loop.
    pub(in crate::client) fn pause(&mut self, what: Pause, now: Millis) {
        self.stop_polling(what, now);
        self.emit(EventContext::external(now), EventKind::ClientPaused);
    }

    pub(super) fn stop_polling(&mut self, what: Pause, now: Millis) {
        self.held.pause(now);
        if self.pause.is_none() {
            self.polls_since = self.last_poll(now);
        }
        self.pause = Some(what);
    }

    /// Resumes the consumer. A paused poll loop polls immediately.
    pub(in crate::client) fn resume(&mut self, now: Millis) {
        if self.pause.take() == Some(Pause::Poll) {
            self.polls_since = now;
        }
        if self.listener.is_none() {
            self.held.resume(now);
        }
        self.emit(EventContext::external(now), EventKind::ClientResumed);
    }

    pub(super) fn terminate(&mut self, end: Termination, context: EventContext) {
        self.abandon();
        self.listener = None;
        self.revoke_all(context);
        if self.end.replace(end) != Some(end) {
            self.emit(
                context,
                match end {
                    Termination::Fenced => EventKind::ClientFenced,
                    Termination::Dead => EventKind::ClientEnded,
                },
            );
        }
    }
}
