//! The poll loop: what a consumer does at a given time, and when it next has work.

use super::requests::{Asked, Post};
use super::{Consumer, Next, Pause, interval};
use crate::base::time::Millis;
use crate::client::ClusterMetadata;
use crate::protocol::api::{self, Request};

impl Consumer {
    /// Runs everything that is due and returns the requests to send.
    pub(in crate::client) fn act(&mut self, around: &ClusterMetadata<'_>) -> Vec<Post> {
        let now = around.now;
        let mut posts = Vec::new();
        if self.is_still() {
            posts.extend(self.transact(around));
            return posts;
        }
        self.give_up_waiting(now);
        self.refresh(around);
        if self.is_away(now) {
            posts.extend(self.lose_place_by_poll(now));
        }
        let Some(coordinator) = self.coordinator.clone() else {
            posts.extend(self.find(around));
            return posts;
        };
        let joins = self.joins(now);
        if now >= self.heartbeat_at && self.beats() && !joins {
            self.heartbeat_at = now + interval(self.settings.heartbeat_interval_ms);
            let heartbeat = Request::Heartbeat(api::Heartbeat {
                group_id: self.settings.group.clone(),
                who: self.identity(),
            });
            posts.push(self.ask(now, &coordinator, heartbeat, Asked::Heartbeat));
        }
        if now >= self.retry_at {
            for offsets in std::mem::take(&mut self.unstored) {
                posts.extend(self.store(Some(offsets), now));
            }
        }
        let is_due = now >= self.commit_at || (joins && !self.is_flushed);
        if let Some(ms) = self.settings.auto_commit_interval_ms
            && is_due
            && self.polls(now)
            && !self.flushes()
        {
            self.commit_at = now + interval(ms);
            posts.extend(self.store(None, now));
        }
        // Joining can revoke partitions, so wait until their positions are committed.
        if joins && !self.flushes() {
            let join = self.join(around);
            posts.push(self.ask(now, &coordinator, join, Asked::Join));
        } else if let (Next::Sync(assignments), true, true) =
            (&self.next, self.is_free(now), self.pause.is_none())
        {
            let sync = self.sync(assignments.clone());
            posts.push(self.ask(now, &coordinator, sync, Asked::Sync));
        }
        let unknown = self.held.unknown();
        if !unknown.is_empty() && now >= self.retry_at && !self.awaits(&Asked::Offsets) {
            let fetch = self.fetch(&unknown);
            posts.push(self.ask(now, &coordinator, fetch, Asked::Offsets));
        }
        posts.extend(self.transact(around));
        posts
    }

    /// Returns when the consumer next has work, if ever. Calling [`Consumer::act`] at that time
    /// moves the deadline forward.
    pub(in crate::client) fn due(&self, now: Millis) -> Option<Millis> {
        if self.is_still() {
            return self.transacts_at(now);
        }
        let mut due = vec![self.refresh_at];
        due.extend(self.open.iter().map(|open| open.expires));
        if self.beats() {
            due.extend(self.away_at(now));
        }
        if self.coordinator.is_none() {
            if !self.awaits(&Asked::Coordinator) {
                due.push(self.retry_at);
            }
            return due.into_iter().min();
        }
        if self.beats() {
            due.push(self.heartbeat_at);
        }
        if self.settings.auto_commit_interval_ms.is_some() && !self.flushes() {
            due.extend(self.next_poll(self.commit_at.max(now)));
        }
        let is_asking = self.awaits(&Asked::Join) || self.awaits(&Asked::Sync);
        match self.next {
            Next::Join if !is_asking && !self.flushes() => {
                due.extend(self.next_poll(self.retry_at.max(now)))
            }
            // The application stays inside `poll` while it waits for its assignment.
            Next::Sync(_) if !is_asking && self.pause.is_none() => due.push(self.retry_at),
            _ => {}
        }
        let fetches = !self.held.unknown().is_empty() && !self.awaits(&Asked::Offsets);
        if fetches || !self.unstored.is_empty() {
            due.push(self.retry_at);
        }
        due.extend(self.transacts_at(now));
        due.into_iter().min()
    }

    pub(super) fn is_still(&self) -> bool {
        self.end.is_some() || self.pause == Some(Pause::Process)
    }

    /// Returns whether heartbeats are enabled. They stop while the consumer rejoins.
    pub(super) fn beats(&self) -> bool {
        self.is_member() && !self.joining
    }

    /// Returns whether the retry backoff has ended and no JoinGroup or SyncGroup is in flight.
    fn is_free(&self, now: Millis) -> bool {
        now >= self.retry_at && !self.awaits(&Asked::Join) && !self.awaits(&Asked::Sync)
    }

    fn joins(&self, now: Millis) -> bool {
        matches!(self.next, Next::Join) && self.is_free(now) && self.polls(now)
    }

    /// Returns whether the application calls `poll` at `now`.
    pub(super) fn polls(&self, now: Millis) -> bool {
        self.next_poll(now) == Some(now)
    }

    /// Returns the first poll at or after `at`, or `None` while the application is paused or
    /// committing a transaction.
    pub(super) fn next_poll(&self, at: Millis) -> Option<Millis> {
        if self.pause.is_some() || self.busy_since().is_some() {
            return None;
        }
        let Some(interval) = Some(Millis::from(self.settings.poll_ms)).filter(|ms| *ms > 0) else {
            return Some(at);
        };
        let since = at.saturating_sub(self.polls_since);
        Some(self.polls_since + since.div_ceil(interval) * interval)
    }

    /// Returns when the application began committing its open transaction.
    pub(super) fn busy_since(&self) -> Option<Millis> {
        self.producer.as_ref()?.busy_since()
    }

    pub(super) fn last_poll(&self, now: Millis) -> Millis {
        let now = self.busy_since().unwrap_or(now);
        let since = now.saturating_sub(self.polls_since);
        match (self.pause, Millis::from(self.settings.poll_ms)) {
            (Some(_), _) => self.polls_since,
            (None, 0) => now,
            (None, interval) => self.polls_since + since / interval * interval,
        }
    }

    /// Returns when `max.poll.interval.ms` expires, unless the application polls before then.
    fn away_at(&self, now: Millis) -> Option<Millis> {
        let last = self.last_poll(now);
        let end = last + interval(self.settings.max_poll_interval_ms);
        let next = self.next_poll(last + 1);
        next.is_none_or(|next| next > end).then_some(end)
    }

    fn is_away(&self, now: Millis) -> bool {
        self.beats() && !self.polls(now) && self.away_at(now).is_some_and(|end| now >= end)
    }
}
