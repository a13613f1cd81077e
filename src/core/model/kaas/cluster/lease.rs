//! Automatic controller failover through the Kubernetes Lease.
//!
//! The delays are typical values from runs of the real broker. They vary by about 2 s, the interval
//! at which the holder renews the Lease and the other brokers try to acquire it.
//!
//! Source: kaas-rs/kaas 44f5471, kube_election.rs, cluster.rs.

use std::sync::Arc;

use super::Cluster;
use crate::base::time::Millis;
use crate::kaas::command::Clock;
use crate::kaas::context::{BrokerTimer, TimerKind};
use crate::protocol::Elections;
use crate::protocol::event::Cause;

/// From the death of the holder until its Lease has expired: 15 s after the last renewal.
const EXPIRY_MS: Millis = 14_500;
/// From the expiry or release of the Lease until another broker has acquired it.
const ACQUIRE_MS: Millis = 1_000;
/// How long a new controller waits for brokers to connect before its first recompute.
const GRACE_MS: Millis = 1_800;

impl Cluster {
    /// Returns whether a stopped controller is replaced automatically.
    #[must_use]
    pub const fn elections(&self) -> Elections {
        self.elections
    }

    /// Releases the Lease if the broker holds it and is running, as kaas does on SIGTERM.
    pub(super) fn release_lease(&mut self, id: &Arc<str>) {
        if self.lease.holder.as_ref() == Some(id) && self.is_up(id) {
            self.lease.free_at = Some(self.now);
        }
    }

    /// Keeps an election scheduled while the holder is down and another broker is running.
    pub(super) fn schedule_election(&mut self) {
        let Some(holder) = self.lease.holder.clone().filter(|id| !self.is_up(id)) else {
            self.lease.free_at = None;
            return self.out.timers.cancel(self.lease.election.take());
        };
        let free_at = *self.lease.free_at.get_or_insert(self.now + EXPIRY_MS);
        if self.elections == Elections::Manual || self.live().is_empty() {
            self.out.timers.cancel(self.lease.election.take());
        } else if self.lease.election.is_none() {
            let timer = BrokerTimer { broker: holder, kind: TimerKind::Lease };
            let due = free_at.max(self.now) + ACQUIRE_MS;
            self.lease.election = Some(self.out.timers.set(due, timer));
        }
    }

    /// Gives the Lease to the lowest running broker. In kaas, any broker can win.
    pub(super) fn on_lease_free(&mut self, because: &Cause) {
        let Some(broker) = self.live().into_iter().next() else {
            return;
        };
        self.acquire_lease(&broker, because);
        self.schedule_election();
        let kind = TimerKind::ControllerGrace;
        self.out.timers.set(self.now + GRACE_MS, BrokerTimer { broker, kind });
    }

    /// Writes the new controller's first assignment, unless a command has moved the Lease since.
    pub(super) fn on_grace_end(&mut self) {
        if self.controller.is_some() {
            return;
        }
        self.load_controller_state();
        if self.recompute(&Cause::BecameController).is_ok() && self.clock == Clock::Manual {
            self.read_all(&self.live());
        }
    }
}
