//! The KRaft controller's leader elections for `__consumer_offsets`.
//!
//! Replica lag is not modelled: a replica is in sync from when it can reach a running leader until
//! its broker is fenced.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::cluster::{Broker, Cluster};
use super::context::{BrokerTimer, TimerKind};
use super::isr::ReplicaSets;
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
    pub(super) const fn is_reachable(&self) -> bool {
        self.up && self.isolated.is_none()
    }

    /// Returns whether the running process is registered and not fenced.
    fn is_active(&self) -> bool {
        self.is_reachable() && self.session_end.is_none()
    }

    const fn is_fenced(&self) -> bool {
        !self.is_reachable() && self.session_end.is_none()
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
        if self.elections == Elections::Manual
            || !self.brokers.get(id).is_some_and(Broker::is_active)
        {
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
        self.change_replica_sets(|sets| sets.fence(|replica| replica == id));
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

    /// Updates the ISRs. With automatic elections, also replaces missing and fenced leaders.
    pub(super) fn run_elections(&mut self, because: &Cause, load_ms: u32) {
        self.shrink_isrs();
        if self.elections == Elections::Manual {
            return self.expand_isrs();
        }
        let leaderless = (0..).zip(self.leaders.iter()).filter(|(_, leader)| {
            let leader = leader.as_ref().and_then(|id| self.brokers.get(id));
            leader.is_none_or(Broker::is_fenced)
        });
        let successors = self.successors(leaderless.map(|(partition, _)| partition));
        self.install(successors, because, rules::ELECTION, load_ms);
        self.expand_isrs();
        self.schedule_imbalance_check();
    }

    pub(super) fn start_in_sync(&mut self) {
        let min_isr = usize_of(self.config.min_insync_replicas);
        let all = self.replicas.iter().map(|replicas| {
            ReplicaSets::new(replicas.clone(), Vec::new(), Vec::new(), min_isr.min(replicas.len()))
        });
        self.replica_sets = Arc::new(all.collect());
    }

    /// Removes the replicas of brokers that are fenced, or that register after they were killed.
    fn shrink_isrs(&mut self) {
        let brokers = &self.brokers;
        let is_fenced = |id: &Arc<str>| brokers.get(id).is_none_or(Broker::is_fenced);
        if self.replica_sets.iter().flat_map(|sets| &sets.isr).any(is_fenced) {
            for sets in Arc::make_mut(&mut self.replica_sets) {
                sets.fence(is_fenced);
            }
        }
        let registering = self.brokers.iter_mut().filter_map(|(id, broker)| {
            (broker.is_active() && std::mem::take(&mut broker.was_killed)).then(|| id.clone())
        });
        for id in Vec::from_iter(registering) {
            self.change_replica_sets(|sets| sets.register_unclean(&id));
        }
    }

    /// Adds each running leader and the replicas that can fetch from it.
    fn expand_isrs(&mut self) {
        let is_active = |id: &&Arc<str>| self.brokers.get(*id).is_some_and(Broker::is_active);
        let partitions = self.leaders.iter().zip(self.replicas.iter()).enumerate();
        for (index, (leader, replicas)) in partitions {
            let is_led = leader.iter().any(|id| is_active(&id));
            for id in replicas.iter().filter(|id| is_led && is_active(id)) {
                if self.replica_sets.get(index).is_some_and(|sets| !sets.isr.contains(id))
                    && let Some(sets) = Arc::make_mut(&mut self.replica_sets).get_mut(index)
                {
                    sets.add(id);
                }
            }
        }
    }

    pub(super) fn change_replica_sets(&mut self, change: impl FnMut(&mut ReplicaSets<Arc<str>>)) {
        Arc::make_mut(&mut self.replica_sets).iter_mut().for_each(change);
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
            if preferred != leader.as_ref()
                && preferred.is_some_and(|id| self.can_lead(partition, id))
            {
                leaders.entry(preferred.cloned()).or_default().push(partition);
            }
        }
        leaders
    }

    /// Selects the first replica of each partition that can lead.
    fn successors(&self, partitions: impl IntoIterator<Item = u32>) -> NewLeaders {
        let mut leaders = NewLeaders::new();
        for partition in partitions {
            let leader = self.replicas(partition).iter().find(|id| self.can_lead(partition, id));
            leaders.entry(leader.cloned()).or_default().push(partition);
        }
        leaders
    }

    fn can_lead(&self, partition: u32, id: &Arc<str>) -> bool {
        let is_available = |broker: &Broker| broker.is_active() && !broker.demoted;
        self.brokers.get(id).is_some_and(is_available)
            && self.replica_sets(partition).is_some_and(|sets| sets.candidates().contains(id))
    }

    fn install(
        &mut self,
        leaders: NewLeaders,
        because: &Cause,
        rule: &'static RuleRef,
        load_ms: u32,
    ) {
        let handover =
            Handover { because: because.clone(), rule: RuleId::Coordinator(rule), load_ms };
        for (leader, partitions) in leaders {
            self.move_leaders(&partitions, leader.as_ref(), &handover);
        }
    }

    fn schedule(&mut self, due: Millis, broker: &Arc<str>, kind: TimerKind) -> TimerId {
        let timer = BrokerTimer { broker: broker.clone(), partition: 0, kind };
        self.out.timers.set(due, timer)
    }
}
