//! Commands that add and remove groups without a request.

use std::sync::Arc;

use super::cluster::Cluster;
use super::context::HandlerContext;
use super::coordinator::Topics;
use super::shard::Shard;
use super::store::Offset;
use crate::assignor::Partition;
use crate::base::error::ModelError;
use crate::protocol::event::Cause;

impl Cluster {
    /// Creates Empty groups. Each gets one committed offset, because Kafka deletes an Empty group
    /// without offsets at its next retention check.
    pub(super) fn add_groups(&mut self, groups: &[String]) -> Result<(), ModelError> {
        self.on_shards(groups, |shard, context, group, topics| {
            if shard.state_of(group).is_some() {
                return;
            }
            shard.create(context, group);
            let offset = Offset {
                offset: 0,
                leader_epoch: -1,
                metadata: Arc::default(),
                committed: context.unix_ms,
                expires: None,
                position: 0,
            };
            let first = topics.keys().next().map(|topic| (Partition::new(topic, 0), offset));
            shard.store.put_offsets(group, first, None);
        })
    }

    /// Deletes the groups with their offsets, even if they have members.
    pub(super) fn remove_groups(&mut self, groups: &[String]) -> Result<(), ModelError> {
        self.on_shards(groups, |shard, context, group, _| shard.purge(context, group))
    }

    /// Runs a handler at each group's coordinator, if every group has one.
    fn on_shards(
        &mut self,
        groups: &[String],
        run: impl Fn(&mut Shard, &mut HandlerContext<'_>, &Arc<str>, &Topics),
    ) -> Result<(), ModelError> {
        let coordinators = groups.iter().map(|group| {
            let leader = self.leader(group).filter(|leader| {
                let broker = self.brokers.get(*leader);
                let shard =
                    broker.and_then(|broker| broker.coordinator.shards.get(&self.partition(group)));
                shard.is_some_and(Shard::is_loaded)
            });
            leader.cloned().ok_or_else(|| ModelError::Unserved { group: group.clone() })
        });
        for (broker, group) in coordinators.collect::<Result<Vec<_>, _>>()?.iter().zip(groups) {
            self.with_broker(broker, Cause::Command, |coordinator, context, topics| {
                context.env.partition = coordinator.partition(group);
                if let Ok(shard) = coordinator.loaded_shard(group) {
                    run(shard, context, &Arc::from(group.as_str()), topics);
                }
            });
        }
        Ok(())
    }
}
