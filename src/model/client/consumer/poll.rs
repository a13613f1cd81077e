//! The poll loop: what a consumer does at a given time, and when it next has work.

use super::requests::{OutboundRequest, RequestPurpose};
use super::{Consumer, Pause, RebalanceStep, interval};
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, GroupProtocol};
use crate::protocol::api::{self, Request};

impl Consumer {
    /// Runs everything that is due and returns the requests to send.
    pub(in crate::client) fn act(&mut self, cluster: &ClusterMetadata<'_>) -> Vec<OutboundRequest> {
        if self.is_inactive() {
            return Vec::from_iter(self.transact(cluster));
        }
        if self.has_failed {
            return self.stop(None, cluster);
        }
        self.finish_listener(cluster.now);
        self.expire_requests(cluster.now);
        self.refresh(cluster);
        match self.settings.group_protocol {
            GroupProtocol::Classic => self.act_as_classic(cluster),
            GroupProtocol::Consumer => self.act_as_member(cluster),
        }
    }

    fn act_as_classic(&mut self, cluster: &ClusterMetadata<'_>) -> Vec<OutboundRequest> {
        let now = cluster.now;
        let mut outbox = Vec::new();
        self.check_session_timer(now);
        if self.poll_deadline_passed(now) {
            outbox.extend(self.on_poll_timeout(now));
        }
        let Some(coordinator) = self.coordinator.clone() else {
            outbox.extend(self.find_coordinator(cluster));
            return outbox;
        };
        let should_join = self.should_join(now);
        // An earlier commit does not replace the one before a join.
        self.pre_join_commit_done &= should_join;
        let joins_now = should_join && !self.awaits_auto_commit();
        if now >= self.heartbeat_at && self.sends_heartbeats() && !joins_now {
            self.heartbeat_at = now + interval(self.settings.heartbeat_interval_ms);
            let heartbeat = Request::Heartbeat(api::Heartbeat {
                group_id: self.settings.group.clone(),
                who: self.identity(),
            });
            outbox.push(self.send(now, &coordinator, heartbeat, RequestPurpose::Heartbeat));
        }
        outbox.extend(self.due_commits(now, should_join && !self.pre_join_commit_done));
        // Joining can revoke partitions, so wait until their positions are committed.
        if should_join && !self.awaits_auto_commit() {
            self.refresh_before_join(cluster);
            self.revoke_before_join(now);
            if self.listener.is_none() {
                let join = self.join_request(cluster);
                outbox.push(self.send(now, &coordinator, join, RequestPurpose::Join));
            }
        } else if let (RebalanceStep::Sync(assignments), true, true) =
            (&self.next, self.can_rebalance(now), self.pause.is_none())
        {
            let sync = self.sync_request(assignments.clone());
            outbox.push(self.send(now, &coordinator, sync, RequestPurpose::Sync));
        }
        outbox.extend(self.fetch_positions(now, &coordinator));
        outbox.extend(self.transact(cluster));
        outbox
    }

    /// Returns when the consumer next has work, if ever. Calling [`Consumer::act`] at that time
    /// moves the deadline forward.
    pub(in crate::client) fn due(&self, now: Millis) -> Option<Millis> {
        if self.is_inactive() {
            return self.next_transaction_time(now);
        }
        let mut due = vec![self.refresh_at];
        due.extend(self.listener.as_ref().map(|call| call.end));
        due.extend(self.in_flight.iter().map(|in_flight| in_flight.expires));
        due.extend(match self.settings.group_protocol {
            GroupProtocol::Classic => self.classic_deadline(now),
            GroupProtocol::Consumer => self.member_deadline(now),
        });
        if self.coordinator.is_none() {
            if !self.awaits(&RequestPurpose::Coordinator) {
                due.push(self.retry_at);
            }
            return due.into_iter().min();
        }
        if self.settings.auto_commit_interval_ms.is_some() && !self.awaits_auto_commit() {
            due.extend(self.next_poll(self.commit_at.max(now)));
        }
        if self.needs_positions() || !self.unsent_commits.is_empty() {
            due.push(self.retry_at);
        }
        due.extend(self.next_transaction_time(now));
        due.into_iter().min()
    }

    /// Returns when classic membership next needs work.
    fn classic_deadline(&self, now: Millis) -> Option<Millis> {
        let poll_timeout = self.poll_deadline(now).filter(|_| self.sends_heartbeats());
        if self.coordinator.is_none() {
            return poll_timeout;
        }
        let heartbeat = self
            .sends_heartbeats()
            .then(|| self.heartbeat_at.min(self.session_expires_at));
        let rebalance = match self.next {
            _ if self.awaits(&RequestPurpose::Join) || self.awaits(&RequestPurpose::Sync) => None,
            RebalanceStep::Join if !self.awaits_auto_commit() => {
                self.next_poll(self.retry_at.max(now))
            }
            // The application stays inside `poll` while it waits for its assignment.
            RebalanceStep::Sync(_) if self.pause.is_none() => Some(self.retry_at),
            _ => None,
        };
        [poll_timeout, heartbeat, rebalance]
            .into_iter()
            .flatten()
            .min()
    }

    /// Returns the interval of a member's heartbeats or auto-commits, whichever is shorter. `None`
    /// if it sends none or is about to leave.
    pub(in crate::client) fn steady_interval(&self, now: Millis) -> Option<Millis> {
        let settings = &self.settings;
        let commits = settings
            .auto_commit_interval_ms
            .map_or(u32::MAX, |ms| ms.max(settings.poll_ms));
        (!self.is_inactive() && self.sends_heartbeats() && self.poll_deadline(now).is_none())
            .then(|| interval(self.heartbeat_interval_ms().min(commits)))
    }

    pub(super) fn is_inactive(&self) -> bool {
        self.end.is_some() || self.pause == Some(Pause::Process)
    }

    /// Returns whether heartbeats are enabled. They stop while a classic consumer rejoins.
    pub(super) fn sends_heartbeats(&self) -> bool {
        match self.member_state() {
            Some(state) => state.sends_heartbeats(),
            None => self.is_member() && !self.joining,
        }
    }

    /// Returns whether the retry backoff has ended and no JoinGroup or SyncGroup is in flight.
    fn can_rebalance(&self, now: Millis) -> bool {
        now >= self.retry_at
            && !self.awaits(&RequestPurpose::Join)
            && !self.awaits(&RequestPurpose::Sync)
    }

    fn should_join(&self, now: Millis) -> bool {
        matches!(self.next, RebalanceStep::Join) && self.can_rebalance(now) && self.polls(now)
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
        if let Some(call) = &self.listener {
            return Some(at.max(call.end));
        }
        let Some(interval) = Some(self.poll_interval()).filter(|ms| *ms > 0) else {
            return Some(at);
        };
        let since = at.saturating_sub(self.polls_since);
        Some(self.polls_since + since.div_ceil(interval) * interval)
    }

    /// Returns whether the application stays in `poll` because it has no partitions.
    pub(super) fn is_idle(&self) -> bool {
        self.settings.polls_when_idle && self.held.partitions().next().is_none()
    }

    fn poll_interval(&self) -> Millis {
        if self.is_idle() {
            0
        } else {
            self.settings.poll_ms.into()
        }
    }

    /// Returns when the application began committing its open transaction.
    pub(super) fn busy_since(&self) -> Option<Millis> {
        self.producer.as_ref()?.busy_since()
    }

    pub(super) fn last_poll(&self, now: Millis) -> Millis {
        if let Some(call) = &self.listener {
            return call.start;
        }
        let now = self.busy_since().unwrap_or(now);
        let since = now.saturating_sub(self.polls_since);
        match (self.pause, self.poll_interval()) {
            (Some(_), _) => self.polls_since,
            (None, 0) => now,
            (None, interval) => self.polls_since + since / interval * interval,
        }
    }

    /// Returns when `max.poll.interval.ms` expires, unless the application polls before then.
    pub(super) fn poll_deadline(&self, now: Millis) -> Option<Millis> {
        let last = self.last_poll(now);
        let end = last + interval(self.settings.max_poll_interval_ms);
        let next = self.next_poll(last + 1);
        next.is_none_or(|next| next > end).then_some(end)
    }

    pub(super) fn poll_deadline_passed(&self, now: Millis) -> bool {
        self.sends_heartbeats()
            && !self.polls(now)
            && self.poll_deadline(now).is_some_and(|end| now >= end)
    }
}
