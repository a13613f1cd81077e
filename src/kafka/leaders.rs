//! Leadership of the `__consumer_offsets` partitions as brokers stop, restart and rejoin.
//!
//! Source: apache/kafka 1eb7644, CoordinatorRuntime.java.

use std::sync::Arc;

use super::cluster::{Cluster, PartitionSelector};
use super::context::{Timer, TimerKind};
use super::shard::Shard;
use crate::base::cast::{u32_of, usize_of};
use crate::base::error::ModelError;
use crate::protocol::event::{Cause, EventKind};

impl Cluster {
    pub(super) fn kill(&mut self, id: &Arc<str>) {
        let led = self.led_by(id);
        if let Some(broker) = self.brokers.get_mut(id) {
            broker.up = false;
            broker.led.clone_from(&led);
            broker.isolated = None;
        }
        self.emit_external(Some(id), EventKind::BrokerStopped);
        self.close_connections(id, &Cause::Command);
        let Some(broker) = self.brokers.get_mut(id) else {
            return;
        };
        let fenced = std::mem::take(&mut broker.coordinator.fenced);
        for (partition, shard) in std::mem::take(&mut broker.coordinator.shards) {
            if !fenced.contains(&partition) {
                self.logs.insert(partition, shard.store);
            }
        }
        let is_arrival = |timer: &Timer| matches!(timer.kind, TimerKind::Arrival(_));
        self.out
            .timers
            .retain(|timer| timer.broker != *id || is_arrival(timer));
        self.elect(&led, None);
    }

    pub(super) fn restart(&mut self, id: &Arc<str>, load_ms: u32, config: &[(String, u32)]) {
        if self.brokers.get(id).is_some_and(|broker| broker.up) {
            self.kill(id);
        }
        let Some(broker) = self.brokers.get_mut(id) else {
            return;
        };
        broker.up = true;
        for (key, value) in config {
            if let Some(setting) = broker.coordinator.config.setting(key) {
                *setting = *value;
            }
        }
        let led = std::mem::take(&mut broker.led);
        self.emit_external(Some(id), EventKind::BrokerStarted);
        let free = |partition: &u32| self.leaders.get(usize_of(*partition)) == Some(&None);
        let free: Vec<_> = led.into_iter().filter(free).collect();
        self.move_leaders(&free, Some(id), load_ms);
    }

    pub(super) fn rejoin(&mut self, id: &Arc<str>) {
        let Some(broker) = self.brokers.get_mut(id) else {
            return;
        };
        if broker.isolated.take().is_none() {
            return;
        }
        let fenced = std::mem::take(&mut broker.coordinator.fenced);
        self.emit_external(Some(id), EventKind::BrokerRejoined);
        self.with_broker(id, Cause::Command, |coordinator, context, _| {
            for partition in fenced {
                context.env.partition = partition;
                if let Some(mut shard) = coordinator.shards.remove(&partition) {
                    shard.unload(context);
                }
            }
        });
        for partition in self.led_by(id) {
            self.load(partition, id, 0);
        }
    }

    pub(super) fn move_leaders(&mut self, partitions: &[u32], to: Option<&Arc<str>>, load_ms: u32) {
        let moved: Vec<_> = partitions
            .iter()
            .filter(|partition| {
                self.leaders.get(usize_of(**partition)).map(Option::as_ref) != Some(to)
            })
            .copied()
            .collect();
        self.elect(&moved, to);
        for partition in moved {
            self.transfer_partition(partition, to, load_ms);
        }
    }

    /// Records the partitions' new leader and emits the event.
    fn elect(&mut self, partitions: &[u32], to: Option<&Arc<str>>) {
        if !partitions.is_empty() {
            let what = EventKind::OffsetsLeaderChanged {
                partitions: partitions.to_vec(),
                to: to.cloned(),
            };
            self.emit_external(None, what);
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
        load_ms: u32,
    ) {
        let old = self.brokers.iter().find(|(_, broker)| {
            broker.coordinator.shards.contains_key(&partition)
                && !broker.coordinator.fenced.contains(&partition)
        });
        if let Some(old) = old.map(|(id, _)| id.clone()) {
            self.resign(partition, &old);
        }
        if let Some(leader) = Arc::make_mut(&mut self.leaders).get_mut(usize_of(partition)) {
            *leader = to.cloned();
        }
        if let Some(to) = to {
            self.load(partition, to, load_ms);
        }
    }

    fn resign(&mut self, partition: u32, old: &Arc<str>) {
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
        self.with_broker(old, Cause::Command, |coordinator, context, _| {
            context.env.partition = partition;
            if let Some(mut shard) = coordinator.shards.remove(&partition) {
                shard.unload(context);
                log = Some(shard.store);
            }
        });
        self.logs.extend(log.map(|log| (partition, log)));
    }

    fn load(&mut self, partition: u32, id: &Arc<str>, load_ms: u32) {
        let can = self.brokers.get(id).is_some_and(|broker| {
            broker.isolated.is_none() && !broker.coordinator.shards.contains_key(&partition)
        });
        if !can {
            return;
        }
        let store = self.logs.remove(&partition).unwrap_or_default();
        self.with_broker(id, Cause::Command, |coordinator, context, _| {
            context.env.partition = partition;
            let mut shard = Shard::of(store);
            if load_ms == 0 {
                shard.load(context);
            } else {
                context.schedule(load_ms, TimerKind::Loaded);
            }
            coordinator.shards.insert(partition, shard);
        });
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

    fn led_by(&self, id: &Arc<str>) -> Vec<u32> {
        let led = (0..)
            .zip(self.leaders.iter())
            .filter(|(_, leader)| leader.as_ref() == Some(id));
        led.map(|(partition, _)| partition).collect()
    }
}
