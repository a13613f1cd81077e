//! What the network thread of a KIP-848 consumer learns of the application's polls.
//!
//! A poll sends it an `AsyncPollEvent`, which begins a reconciliation, runs the auto-commit and
//! resets the poll timer. But a poll that finds the records of the previous event sends none, so
//! only every second poll of a busy consumer does.
//!
//! Source: Apache Kafka 4.4.0, `AsyncKafkaConsumer.maybeClearPreviousInflightPoll` and
//! `ApplicationEventProcessor.process`.

use super::{Consumer, interval};
use crate::base::time::Millis;

impl Consumer {
    fn is_busy(&self) -> bool {
        self.pause.is_none() && self.listener.is_none() && self.held.has_records()
    }

    /// Returns the first poll from `poll` on that sends an event.
    pub(super) fn next_poll_event(&self, poll: Millis) -> Millis {
        let silent = self.batch(poll).filter(|own| own.is_odd && self.is_busy());
        silent.map_or(poll, |batch| batch.end)
    }

    /// Returns the poll that ends a batch which is too long. It wakes the network thread.
    pub(super) fn next_late_poll(&self, now: Millis) -> Option<Millis> {
        let is_slow = self.may_poll_too_late() && self.is_busy();
        let batch = is_slow.then(|| self.batch(now)).flatten()?;
        let limit = interval(self.settings.max_poll_interval_ms);
        (batch.end - batch.start > limit).then_some(batch.end)
    }

    /// Returns whether the network thread finds the poll timer expired if it wakes now.
    pub(super) fn notices_poll_timeout(&self, now: Millis) -> bool {
        // A batch begins once its records are fetched, and so just after the heartbeat that acknowledges them.
        let is_in_time = self.is_busy() && self.poll_deadline(now) == Some(now);
        self.poll_deadline_passed(now) && !is_in_time
    }

    /// Returns whether a late poll wakes the network thread without resetting the timer. The member
    /// then leaves, but gets one more batch, and commits at the poll after it.
    pub(super) fn polls_too_late(&self, now: Millis) -> bool {
        let late_poll = now
            .checked_sub(1)
            .and_then(|before| self.next_late_poll(before));
        self.sends_heartbeats() && late_poll == Some(now) && self.next_poll_event(now) > now
    }
}
