//! Closing, crashing, pausing and resuming a consumer.

use super::events::{EventContext, Trigger};
use super::requests::OutboundRequest;
use super::{Consumer, MemberState, Pause, Termination};
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::event::EventKind;

impl Consumer {
    /// Terminates a consumer whose settings make Java's constructor throw.
    pub(super) fn check_settings(&mut self, now: Millis) {
        let (value, session_timeout_ms) = (
            self.settings.heartbeat_interval_ms,
            self.settings.session_timeout_ms,
        );
        if value >= session_timeout_ms {
            let context = EventContext::new(now, Trigger::Command, rules::INVALID_SETTINGS);
            let setting = "heartbeat.interval.ms";
            self.emit(
                context,
                EventKind::ClientMisconfigured {
                    setting,
                    value,
                    session_timeout_ms,
                },
            );
            self.terminate(Termination::Dead, context);
        }
    }

    /// Closes the consumer. It auto-commits its positions and, by default, leaves the group unless
    /// it is a static member.
    pub(in crate::client) fn stop(
        &mut self,
        leaves: Option<bool>,
        cluster: &ClusterMetadata<'_>,
    ) -> Vec<OutboundRequest> {
        let (now, mut outbox) = (cluster.now, Vec::new());
        if !self.is_inactive() {
            self.is_closed = true;
            outbox.extend(self.abort(cluster));
            if self.settings.auto_commit_interval_ms.is_some() {
                outbox.extend(self.commit(None, now));
            }
            let context = EventContext::new(now, Trigger::Command, rules::LEAVES);
            if !self.is_classic() {
                outbox.extend(self.leave_as_member(leaves, MemberState::Unsubscribed, context));
            } else if leaves.unwrap_or(self.settings.instance.is_none()) {
                outbox.extend(self.leave(context));
            }
        }
        self.crash(now);
        outbox
    }

    /// Terminates the consumer without committing or leaving the group.
    pub(in crate::client) fn crash(&mut self, now: Millis) {
        self.terminate(Termination::Dead, EventContext::external(now));
    }

    /// Pauses the process or its poll loop.
    pub(in crate::client) fn pause(&mut self, what: Pause, now: Millis) {
        self.held.pause(now);
        if self.pause.is_none() {
            self.polls_since = self.last_poll(now);
        }
        self.pause = Some(what);
        self.emit(EventContext::external(now), EventKind::ClientPaused);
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
