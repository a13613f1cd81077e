//! The KRaft controller's leader elections for `__consumer_offsets`.
//!
//! Replica lag is not modelled: a replica is in sync whenever its broker has an active session.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::cluster::{Broker, Cluster};
use super::context::{BrokerTimer, TimerKind};
use super::leaders::Handover;
use super::rules;
use crate::base::cast::usize_of;
use crate::base::time::{Millis, TimerId};
use crate::protocol::Elections;
use crate::protocol::event::Cause;
use crate::protocol::rules::{RuleId, RuleRef};

/// `broker.heartbeat.interval.ms`.
const HEARTBEAT_INTERVAL_MS: Millis = 2_000;
/// `broker.session.timeout.ms`.
const SESSION_TIMEOUT_MS: Millis = 9_000;
/// `leader.imbalance.check.interval.seconds`, in ms.
const IMBALANCE_CHECK_MS: Millis = 300_000;

/// Offsets partitions by their new leader.
type NewLeaders = BTreeMap<Option<Arc<str>>, Vec<u32>>;

/// Places a partition's replicas, starting at `brokers[first]`. The followers rotate from partition
/// to partition, so that a failed broker's partitions spread over the others.
pub(super) fn place_replicas(
    brokers: &[Arc<str>],
    first: usize,
    partition: u32,
    factor: u32,
) -> Vec<Arc<str>> {
    let count = brokers.len();
    let shift = usize_of(partition) / count;
    let followers = (0..count - 1).map(|index| first + 1 + (shift + index) % (count - 1));
    std::iter::once(first)
        .chain(followers)
        .take(usize_of(factor.max(1)))
        .filter_map(|index| brokers.get(index % count).cloned())
        .collect()
}

impl Broker {
    pub(super) fn is_reachable(&self) -> bool {
        self.up && self.isolated.is_none()
    }

    fn can_lead(&self) -> bool {
        self.is_reachable() && !self.demoted && self.session_end.is_none()
    }
}

impl Cluster {
    pub(super) fn set_elections(&mut self, mode: Elections) {
        self.elections = mode;
        if mode == Elections::Manual {
            self.out.timers.cancel(self.imbalance_check.take());
        }
    }

    /// Starts the session timeout of a broker that is about to stop sending heartbeats.
    pub(super) fn stop_heartbeats(&mut self, id: &Arc<str>) {
        let has_session = |broker: &Broker| broker.is_reachable() && broker.session_end.is_none();
        if self.elections == Elections::Manual || !self.brokers.get(id).is_some_and(has_session) {
            return;
        }
        let due = self.now - self.now % HEARTBEAT_INTERVAL_MS + SESSION_TIMEOUT_MS;
        let timer = self.schedule(due, id, TimerKind::BrokerSession);
        if let Some(broker) = self.brokers.get_mut(id) {
            broker.session_end = Some(timer);
        }
    }

    /// Fences the broker. A process that has started since then can only now register.
    pub(super) fn on_session_end(&mut self, id: &Arc<str>, because: &Cause) {
        let successors = self.successors(self.led_by(id));
        self.install(successors, because, rules::ELECTION, 0);
        if let Some(broker) = self.brokers.get_mut(id) {
            broker.session_end = None;
        }
        self.run_elections(because, 0);
    }

    /// Moves the broker's partitions to other replicas. It keeps those that have none running.
    pub(super) fn demote(&mut self, id: &Arc<str>) {
        if let Some(broker) = self.brokers.get_mut(id) {
            broker.demoted = true;
        }
        let mut successors = self.successors(self.led_by(id));
        successors.remove(&None);
        self.install(successors, &Cause::Command, rules::ELECTION, 0);
    }

    /// With automatic elections, replaces missing and fenced leaders.
    pub(super) fn run_elections(&mut self, because: &Cause, load_ms: u32) {
        if self.elections == Elections::Manual {
            return;
        }
        let leaderless = (0..).zip(self.leaders.iter()).filter(|(_, leader)| {
            let leader = leader.as_ref().and_then(|id| self.brokers.get(id));
            leader.is_none_or(|broker| !broker.is_reachable() && broker.session_end.is_none())
        });
        let successors = self.successors(leaderless.map(|(partition, _)| partition));
        self.install(successors, because, rules::ELECTION, load_ms);
        self.schedule_imbalance_check();
    }

    /// Returns each partition to its preferred leader, if that broker can lead.
    pub(super) fn elect_preferred(&mut self, because: &Cause) {
        self.install(self.imbalance(), because, rules::PREFERRED_LEADER, 0);
    }

    fn schedule_imbalance_check(&mut self) {
        self.out.timers.cancel(self.imbalance_check.take());
        if let Some(broker) = self.imbalance().into_keys().flatten().next() {
            let due = (self.now + 1).next_multiple_of(IMBALANCE_CHECK_MS);
            self.imbalance_check = Some(self.schedule(due, &broker, TimerKind::PreferredLeader));
        }
    }

    /// The partitions whose preferred leader could lead them and does not.
    fn imbalance(&self) -> NewLeaders {
        let mut leaders = NewLeaders::new();
        for (partition, leader) in (0..).zip(self.leaders.iter()) {
            let preferred = self.replicas(partition).first();
            if preferred != leader.as_ref() && preferred.is_some_and(|id| self.can_lead(id)) {
                leaders
                    .entry(preferred.cloned())
                    .or_default()
                    .push(partition);
            }
        }
        leaders
    }

    /// Selects the first replica of each partition that can lead.
    fn successors(&self, partitions: impl IntoIterator<Item = u32>) -> NewLeaders {
        let mut leaders = NewLeaders::new();
        for partition in partitions {
            let leader = self.replicas(partition).iter().find(|id| self.can_lead(id));
            leaders.entry(leader.cloned()).or_default().push(partition);
        }
        leaders
    }

    fn can_lead(&self, id: &str) -> bool {
        self.brokers.get(id).is_some_and(Broker::can_lead)
    }

    fn install(
        &mut self,
        leaders: NewLeaders,
        because: &Cause,
        rule: &'static RuleRef,
        load_ms: u32,
    ) {
        let handover = Handover {
            because: because.clone(),
            rule: RuleId::Coordinator(rule),
            load_ms,
        };
        for (leader, partitions) in leaders {
            self.move_leaders(&partitions, leader.as_ref(), &handover);
        }
    }

    fn schedule(&mut self, due: Millis, broker: &Arc<str>, kind: TimerKind) -> TimerId {
        let timer = BrokerTimer {
            broker: broker.clone(),
            partition: 0,
            kind,
        };
        self.out.timers.set(due, timer)
    }
}
