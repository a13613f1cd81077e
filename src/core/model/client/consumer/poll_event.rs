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
    pub(super) fn is_busy(&self) -> bool {
        self.pause.is_none() && self.listener.is_none() && self.held.has_records()
    }

    /// Returns the first poll from `poll` on that sends an event.
    pub(super) fn next_poll_event(&self, poll: Millis) -> Millis {
        let silent = self.batch(poll).filter(|own| own.is_odd && self.is_busy());
        silent.map_or(poll, |batch| batch.end)
    }

    /// Returns when the poll timer expires, unless an event resets it before then. For a busy
    /// consumer, it therefore has to last for two batches.
    pub(super) fn poll_timer_deadline(&self, now: Millis) -> Option<Millis> {
        if !self.is_busy() {
            return self.poll_deadline(now);
        }
        let batch = self.may_poll_too_late().then(|| self.batch(now))??;
        let (reset, next_reset) = match batch.is_odd {
            true => (self.batch(batch.start - 1)?.start, batch.end),
            false => (batch.start, self.batch(batch.end)?.end),
        };
        let deadline = reset + interval(self.settings.max_poll_interval_ms);
        (deadline < next_reset).then_some(deadline)
    }

    /// Returns the next poll if the timer has expired by then. Its fetch wakes the network thread.
    pub(super) fn next_late_poll(&self, now: Millis) -> Option<Millis> {
        let deadline = self.poll_timer_deadline(now).filter(|_| self.is_busy())?;
        self.next_poll(now + 1).filter(|poll| *poll > deadline)
    }

    /// Returns whether the network thread finds the poll timer expired if it wakes now.
    pub(super) fn notices_poll_timeout(&self, now: Millis) -> bool {
        match self.is_busy() {
            // A batch begins once its records are fetched, and so just after the heartbeat that acknowledges them.
            true => {
                self.sends_heartbeats() && self.poll_timer_deadline(now).is_some_and(|at| at < now)
            }
            false => self.poll_deadline_passed(now),
        }
    }
}
