//! Leadership of the `__consumer_offsets` partitions as brokers stop, restart and rejoin.
//!
//! Source: Apache Kafka 4.4.0, CoordinatorRuntime.java.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::cluster::{Broker, Cluster, PartitionSelector};
use super::config::SettingValue;
use super::context::{BrokerTimer, TimerKind};
use super::rules;
use super::shard::Shard;
use crate::base::cast::{u32_of, u64_of, usize_of};
use crate::base::error::ModelError;
use crate::base::limits::{BROKERS_MAX, within};
use crate::protocol::Elections;
use crate::protocol::event::{Cause, Event, EventKind};
use crate::protocol::rules::RuleId;

/// Why leadership moves, and how long the new leader takes to load a partition.
pub(super) struct Handover {
    pub(super) because: Cause,
    pub(super) rule: RuleId,
    pub(super) load_ms: u32,
}

impl Handover {
    pub(super) const fn by_command(load_ms: u32) -> Self {
        Self { because: Cause::Command, rule: RuleId::Outside, load_ms }
    }
}

impl Cluster {
    pub(super) fn add(&mut self, broker: &str) -> Result<(), ModelError> {
        if self.brokers.contains_key(broker) {
            return Err(ModelError::BrokerExists { broker: broker.to_owned() });
        }
        within("brokers", u64_of(self.brokers.len()) + 1, BROKERS_MAX.into())?;
        let id: Arc<str> = Arc::from(broker);
        self.removed.remove(&id);
        self.brokers.insert(id.clone(), Broker::new(self.config));
        self.emit_external(Some(&id), EventKind::BrokerRegistered);
        self.emit_external(Some(&id), EventKind::BrokerStarted);
        Ok(())
    }

    pub(super) fn remove(&mut self, id: &Arc<str>) {
        if self.brokers.get(id).is_some_and(|broker| broker.up) {
            self.shut_down(id);
        }
        let session_end = self.brokers.remove(id).and_then(|broker| broker.session_end);
        self.out.timers.cancel(session_end);
        self.elect(&self.led_by(id), None, &Handover::by_command(0));
        // `ReplicationControlManager.handleBrokerUnregistered`.
        self.change_replica_sets(|sets| sets.register_unclean(id));
        self.removed.insert(id.clone());
        self.emit_external(Some(id), EventKind::BrokerDeregistered);
    }

    pub(super) fn isolate(&mut self, id: &Arc<str>) {
        self.stop_heartbeats(id);
        if let Some(broker) = self.brokers.get_mut(id)
            && broker.isolated.is_none()
        {
            broker.isolated = Some(self.topics.clone());
            self.emit_external(Some(id), EventKind::BrokerIsolated);
        }
    }

    pub(super) fn shut_down(&mut self, id: &Arc<str>) {
        self.demote(id);
        self.stop(id);
    }

    pub(super) fn kill(&mut self, id: &Arc<str>) {
        self.stop_heartbeats(id);
        if let Some(broker) = self.brokers.get_mut(id) {
            broker.was_killed = true;
        }
        self.stop(id);
    }

    fn stop(&mut self, id: &Arc<str>) {
        let led = self.led_by(id);
        if let Some(broker) = self.brokers.get_mut(id) {
            broker.up = false;
            broker.led.clone_from(&led);
            broker.isolated = None;
            broker.demoted = false;
        }
        self.emit_external(Some(id), EventKind::BrokerStopped);
        self.out.close_connections(self.now, id, &Cause::Command, rules::CONNECTION);
        let Some(broker) = self.brokers.get_mut(id) else {
            return;
        };
        let fenced = std::mem::take(&mut broker.coordinator.fenced);
        for (partition, shard) in std::mem::take(&mut broker.coordinator.shards) {
            if !fenced.contains(&partition) {
                self.logs.insert(partition, shard.store);
            }
        }
        let is_external = |timer: &BrokerTimer| {
            matches!(timer.kind, TimerKind::Arrival(_) | TimerKind::BrokerSession)
        };
        self.out.timers.retain(|timer| timer.broker != *id || is_external(timer));
        if self.elections == Elections::Manual {
            self.elect(&led, None, &Handover::by_command(0));
        }
    }

    pub(super) fn restart(
        &mut self,
        id: &Arc<str>,
        load_ms: u32,
        config: &[(String, SettingValue)],
    ) {
        if self.brokers.get(id).is_some_and(|broker| broker.up) {
            self.kill(id);
        }
        let Some(broker) = self.brokers.get_mut(id) else {
            return;
        };
        broker.up = true;
        for (key, value) in config {
            broker.coordinator.config.set(key, value);
        }
        let led = std::mem::take(&mut broker.led);
        self.emit_external(Some(id), EventKind::BrokerStarted);
        if self.elections == Elections::Auto {
            return self.run_elections(&Cause::Command, load_ms);
        }
        let free = |partition: &u32| self.leaders.get(usize_of(*partition)) == Some(&None);
        let free: Vec<_> = led.into_iter().filter(free).collect();
        self.move_leaders(&free, Some(id), &Handover::by_command(load_ms));
    }

    pub(super) fn rejoin(&mut self, id: &Arc<str>) {
        let Some(broker) = self.brokers.get_mut(id) else {
            return;
        };
        if broker.isolated.take().is_none() {
            return;
        }
        let fenced = std::mem::take(&mut broker.coordinator.fenced);
        let is_up = broker.up;
        self.out.timers.cancel(broker.session_end.take_if(|_| is_up));
        self.emit_external(Some(id), EventKind::BrokerRejoined);
        self.with_broker(id, Cause::Command, |coordinator, context, _| {
            for partition in fenced {
                context.env.partition = partition;
                coordinator.unload(context);
            }
        });
        for partition in self.led_by(id) {
            self.load(partition, id, &Handover::by_command(0));
        }
    }

    pub(super) fn move_leaders(
        &mut self,
        partitions: &[u32],
        to: Option<&Arc<str>>,
        handover: &Handover,
    ) {
        let moved: Vec<_> = partitions
            .iter()
            .filter(|partition| {
                self.leaders.get(usize_of(**partition)).map(Option::as_ref) != Some(to)
            })
            .copied()
            .collect();
        self.elect(&moved, to, handover);
        for partition in moved {
            self.transfer_partition(partition, to, handover);
        }
    }

    /// Records the partitions' new leader and emits the event.
    fn elect(&mut self, partitions: &[u32], to: Option<&Arc<str>>, handover: &Handover) {
        if !partitions.is_empty() {
            let what = EventKind::OffsetsLeaderChanged {
                partitions: partitions.to_vec(),
                to: to.cloned(),
            };
            self.out.events.push(Event {
                at: self.now,
                broker: None,
                client: None,
                group: None,
                what,
                because: handover.because.clone(),
                rule: handover.rule,
            });
        }
        for partition in partitions {
            if let Some(leader) = Arc::make_mut(&mut self.leaders).get_mut(usize_of(*partition)) {
                *leader = to.cloned();
            }
        }
    }

    /// Unloads the partition on its previous leader, then loads it on the new one.
    pub(super) fn transfer_partition(
        &mut self,
        partition: u32,
        to: Option<&Arc<str>>,
        handover: &Handover,
    ) {
        let old = self.brokers.iter().find(|(_, broker)| {
            broker.coordinator.shards.contains_key(&partition)
                && !broker.coordinator.fenced.contains(&partition)
        });
        if let Some(old) = old.map(|(id, _)| id.clone()) {
            self.resign(partition, &old, &handover.because);
        }
        if let Some(leader) = Arc::make_mut(&mut self.leaders).get_mut(usize_of(partition)) {
            *leader = to.cloned();
        }
        if let Some(to) = to {
            self.load(partition, to, handover);
        }
    }

    fn resign(&mut self, partition: u32, old: &Arc<str>, because: &Cause) {
        let Some(broker) = self.brokers.get_mut(old) else {
            return;
        };
        if broker.isolated.is_some() {
            // An isolated broker keeps serving the partition, but its writes no longer commit.
            broker.coordinator.fenced.push(partition);
            if let Some(shard) = broker.coordinator.shards.get(&partition) {
                self.logs.insert(partition, shard.store.clone());
            }
            return;
        }
        let mut log = None;
        self.with_broker(old, because.clone(), |coordinator, context, _| {
            context.env.partition = partition;
            log = coordinator.unload(context);
        });
        self.logs.extend(log.map(|log| (partition, log)));
    }

    fn load(&mut self, partition: u32, id: &Arc<str>, handover: &Handover) {
        let can = self.brokers.get(id).is_some_and(|broker| {
            broker.up
                && broker.isolated.is_none()
                && !broker.coordinator.shards.contains_key(&partition)
        });
        if !can {
            return;
        }
        let store = self.logs.remove(&partition).unwrap_or_default();
        self.with_broker(id, handover.because.clone(), |coordinator, context, _| {
            context.env.partition = partition;
            let mut shard = Shard::of(store);
            if handover.load_ms == 0 {
                shard.load(context);
            } else {
                context.schedule(handover.load_ms, TimerKind::Loaded);
            }
            coordinator.shards.insert(partition, shard);
        });
    }

    pub(super) fn override_replicas(
        &mut self,
        replicas: &BTreeMap<u32, Vec<String>>,
    ) -> Result<(), ModelError> {
        for (partition, ids) in replicas {
            let ids: Result<_, _> = ids.iter().map(|id| self.require_broker(id)).collect();
            if let Some(own) = Arc::make_mut(&mut self.replicas).get_mut(usize_of(*partition)) {
                *own = ids?;
            }
        }
        Ok(())
    }

    pub(super) fn partitions(&self, which: &PartitionSelector) -> Result<Vec<u32>, ModelError> {
        let all = u32_of(self.leaders.len());
        Ok(match which {
            PartitionSelector::All => (0..all).collect(),
            PartitionSelector::By(broker) => self.led_by(&self.require_broker(broker)?),
            PartitionSelector::These(partitions) => {
                if let Some(beyond) = partitions.iter().find(|partition| **partition >= all) {
                    return Err(ModelError::TooMany {
                        what: "offsets partitions",
                        got: u64::from(*beyond) + 1,
                        limit: u64::from(all),
                    });
                }
                partitions.clone()
            }
        })
    }

    pub(super) fn led_by(&self, id: &Arc<str>) -> Vec<u32> {
        let led = (0..).zip(self.leaders.iter()).filter(|(_, leader)| leader.as_ref() == Some(id));
        led.map(|(partition, _)| partition).collect()
    }
}
