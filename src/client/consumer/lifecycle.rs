//! Closing, crashing, pausing and resuming a consumer.

use super::events::{Because, Why};
use super::requests::Post;
use super::{Consumer, End, Pause};
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::event::EventKind;

impl Consumer {
    /// Closes the consumer. It auto-commits its positions and, by default, leaves the group unless
    /// it is a static member.
    pub(in crate::client) fn stop(
        &mut self,
        leaves: Option<bool>,
        around: &ClusterMetadata<'_>,
    ) -> Vec<Post> {
        let (now, mut posts) = (around.now, Vec::new());
        if !self.is_still() {
            posts.extend(self.abort(around));
            if self.settings.auto_commit_interval_ms.is_some() {
                posts.extend(self.store(None, now));
            }
            if leaves.unwrap_or(self.settings.instance.is_none()) {
                posts.extend(self.leave(Why::new(now, Because::Command, rules::LEAVES)));
            }
        }
        self.crash(now);
        posts
    }

    /// Terminates the consumer without committing or leaving the group.
    pub(in crate::client) fn crash(&mut self, now: Millis) {
        self.end(End::Dead, Why::outside(now));
    }

    /// Pauses the process or its poll loop.
    pub(in crate::client) fn pause(&mut self, what: Pause, now: Millis) {
        self.held.hold_on(now);
        if self.pause.is_none() {
            self.polls_since = self.last_poll(now);
        }
        self.pause = Some(what);
        self.tell(Why::outside(now), EventKind::ClientPaused);
    }

    /// Resumes the consumer. A paused poll loop polls immediately.
    pub(in crate::client) fn resume(&mut self, now: Millis) {
        if self.pause.take() == Some(Pause::Poll) {
            self.polls_since = now;
        }
        self.held.go_on(now);
        self.tell(Why::outside(now), EventKind::ClientResumed);
    }

    pub(super) fn end(&mut self, end: End, why: Why) {
        self.abandon();
        self.give_up(why);
        if self.end.replace(end) != Some(end) {
            self.tell(
                why,
                match end {
                    End::Fenced => EventKind::ClientFenced,
                    End::Dead => EventKind::ClientEnded,
                },
            );
        }
    }
}
