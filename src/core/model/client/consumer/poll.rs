//! The poll loop: what a consumer does at a given time, and when it next has work.

use super::batches::Batch;
use super::requests::{OutboundRequest, RequestPurpose};
use super::{Consumer, Pause, RETRY_BACKOFF_MS, interval};
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, GroupProtocol};
use crate::protocol::api::{self, Request};

impl Consumer {
    /// Runs everything that is due and returns the requests to send.
    pub(in crate::client) fn act(&mut self, cluster: &ClusterMetadata<'_>) -> Vec<OutboundRequest> {
        if self.is_inactive() {
            return Vec::from_iter(self.transact(cluster));
        }
        self.finish_listener(cluster.now);
        self.batches.prepare(self.polls_since, self.settings.poll_ms.into());
        self.expire_requests(cluster.now);
        self.refresh(cluster);
        let mut outbox = self.continue_close(cluster.now);
        if self.end.is_none() {
            match self.settings.group_protocol {
                GroupProtocol::Classic => self.act_as_classic(cluster, &mut outbox),
                GroupProtocol::Consumer => outbox.extend(self.act_as_member(cluster)),
            }
        }
        outbox
    }

    fn act_as_classic(&mut self, cluster: &ClusterMetadata<'_>, outbox: &mut Vec<OutboundRequest>) {
        let now = cluster.now;
        self.check_session_timer(now);
        let Some(coordinator) = self.coordinator.clone() else {
            return outbox.extend(self.find_coordinator(cluster));
        };
        // `AbstractCoordinator.HeartbeatThread` checks the poll timer only while it has a coordinator.
        if self.poll_deadline_passed(now) {
            outbox.extend(self.on_poll_timeout(now));
        }
        let step = self.rebalance(cluster);
        if self.end.is_some() {
            return;
        }
        if now >= self.heartbeat_at && self.sends_heartbeats() {
            self.heartbeat_at = now + interval(self.settings.heartbeat_interval_ms);
            let heartbeat = Request::Heartbeat(api::Heartbeat {
                group_id: self.settings.group.clone(),
                who: self.identity(),
            });
            outbox.push(self.send(now, &coordinator, heartbeat, RequestPurpose::Heartbeat));
        }
        self.send_due_commits(now, outbox);
        outbox.extend(step);
        outbox.extend(self.fetch_positions(now, &coordinator));
        outbox.extend(self.transact(cluster));
    }

    /// Returns when the consumer next has work, if ever. Calling [`Consumer::act`] at that time
    /// moves the deadline forward.
    pub(in crate::client) fn due(&self, now: Millis) -> Option<Millis> {
        if self.is_inactive() {
            return self.next_transaction_time(now);
        }
        let membership = match self.settings.group_protocol {
            GroupProtocol::Classic => self.classic_deadline(now),
            GroupProtocol::Consumer => self.member_deadline(now),
        };
        // Only some batches may be too long, so each has to be looked at.
        let checks_batches = self.batches.percent > 0 && self.may_poll_too_late();
        let has_coordinator = self.coordinator.is_some();
        let has_retry = match has_coordinator {
            true => self.needs_positions() || !self.unsent_commits.is_empty(),
            false => !self.awaits(&RequestPurpose::Coordinator),
        };
        let deadlines = [
            Some(self.refresh_at),
            self.listener.as_ref().map(|call| call.end),
            self.in_flight.iter().map(|request| request.expires).min(),
            membership,
            self.close.and_then(|_| self.awaited_commit_deadline(now)),
            self.next_auto_commit(now),
            checks_batches.then(|| self.next_poll(now + 1)).flatten(),
            has_retry.then_some(self.retry_at),
            self.next_transaction_time(now).filter(|_| has_coordinator),
        ];
        deadlines.iter().flatten().copied().min()
    }

    /// Returns when classic membership next needs work.
    fn classic_deadline(&self, now: Millis) -> Option<Millis> {
        self.coordinator.as_ref()?;
        let poll_timeout = self.poll_deadline(now).filter(|_| self.sends_heartbeats());
        let heartbeat =
            self.sends_heartbeats().then(|| self.heartbeat_at.min(self.session_expires_at));
        [poll_timeout, heartbeat, self.next_rebalance_step(now)].into_iter().flatten().min()
    }

    /// Returns the interval of a member's heartbeats or auto-commits, whichever is shorter. `None`
    /// if it sends none or is about to leave.
    pub(in crate::client) fn steady_interval(&self, now: Millis) -> Option<Millis> {
        let settings = &self.settings;
        let commits =
            settings.auto_commit_interval_ms.map_or(u32::MAX, |ms| ms.max(settings.poll_ms));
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

    /// Lets `poll` return, so that a rebalance continues only at the next one.
    pub(super) fn end_poll(&mut self, now: Millis) {
        let returns_at = self.listener.as_ref().map_or(now, |call| call.end);
        let waits = self.poll_interval() > 0 && (self.held.is_fetching() || self.is_idle());
        self.step_at = returns_at + Millis::from(waits);
    }

    /// While the application works, only the heartbeat thread reads responses. It sends its request
    /// and then sleeps for `retry.backoff.ms` (`AbstractCoordinator.HeartbeatThread.run`). A poll in
    /// that time returns its records without knowing the response.
    pub(super) fn await_heartbeat_thread(&mut self, now: Millis) {
        if self.is_classic() && self.is_assigned() && self.held.has_records() {
            let read_at = now + RETRY_BACKOFF_MS.min(self.poll_interval());
            self.step_at = self.step_at.max(read_at);
        }
    }

    /// Returns the first poll at or after `at` that can continue a rebalance.
    pub(super) fn next_step(&self, at: Millis) -> Option<Millis> {
        self.next_poll(at.max(self.step_at))
    }

    pub(super) fn can_step(&self, now: Millis) -> bool {
        self.next_step(now) == Some(now)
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
        Some(match self.batch(at) {
            Some(batch) if batch.start < at => batch.end,
            Some(batch) => batch.start,
            None => at,
        })
    }

    /// Returns the batch at a time, or `None` if the application polls continuously.
    pub(super) fn batch(&self, at: Millis) -> Option<Batch> {
        let interval = Some(self.poll_interval()).filter(|ms| *ms > 0)?;
        // An idle application has no batches that could vary.
        Some(match self.is_idle() {
            true => Batch::regular(self.polls_since, interval, at),
            false => self.batches.at(self.polls_since, interval, at),
        })
    }

    /// Returns whether the application stays in `poll` because it fetches from no partition.
    pub(super) fn is_idle(&self) -> bool {
        self.settings.polls_when_idle && !self.held.is_fetching()
    }

    fn poll_interval(&self) -> Millis {
        match self.is_idle() {
            false => self.settings.poll_ms.into(),
            true if self.is_classic() => 0,
            // No response ends the wait in `AsyncKafkaConsumer.pollForFetches`.
            true => RETRY_BACKOFF_MS,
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
        match self.pause {
            Some(_) => self.polls_since,
            None => self.batch(now).map_or(now, |batch| batch.start),
        }
    }

    /// Returns whether the time between two resets of the poll timer can exceed its limit.
    pub(super) fn may_poll_too_late(&self) -> bool {
        let batches = if self.is_classic() { 1 } else { 2 };
        batches * self.batches.longest(self.poll_interval())
            > interval(self.settings.max_poll_interval_ms)
    }

    /// Returns when `max.poll.interval.ms` expires, unless the application polls before then.
    pub(super) fn poll_deadline(&self, now: Millis) -> Option<Millis> {
        let is_polling =
            self.pause.is_none() && self.listener.is_none() && self.busy_since().is_none();
        if is_polling && !self.may_poll_too_late() {
            return None;
        }
        let last = self.last_poll(now);
        let end = last + interval(self.settings.max_poll_interval_ms);
        let next = self.next_poll(last + 1);
        next.is_none_or(|next| next > end).then_some(end)
    }

    pub(super) fn poll_deadline_passed(&self, now: Millis) -> bool {
        self.sends_heartbeats()
            && self.poll_deadline(now).is_some_and(|end| now >= end)
            && !self.polls(now)
    }
}
