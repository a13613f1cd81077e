//! The group coordinator of one broker: its shards, and the lookup from group to shard.
//!
//! Source: Apache Kafka 4.4.0, GroupCoordinatorService.java.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::config::Config;
use super::context::HandlerContext;
use super::rules;
use super::shard::Shard;
use super::store::Store;
use crate::protocol::api::ErrorCode;
use crate::protocol::api::offsets_topic::partition_for;
use crate::protocol::handler::Rejection;

/// A broker's in-memory coordinator state.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(crate) struct Coordinator {
    pub(crate) config: Config,
    /// One shard per `__consumer_offsets` partition that the broker leads or believes it leads.
    pub(crate) shards: BTreeMap<u32, Shard>,
    /// Partitions whose leadership moved while the broker was isolated. Writes to them never
    /// commit.
    pub(crate) fenced: Vec<u32>,
}

/// Partition counts by topic.
pub(crate) type Topics = BTreeMap<Arc<str>, u32>;

impl Coordinator {
    /// Returns the group's shard if this broker leads and has loaded its partition.
    pub(super) fn loaded_shard(&mut self, group: &str) -> Result<&mut Shard, Rejection> {
        let partition = self.partition(group);
        let (error, rule) = match self.shards.get_mut(&partition) {
            Some(shard) if shard.is_loaded() => return Ok(shard),
            Some(_) => (ErrorCode::CoordinatorLoadInProgress, rules::LOADING),
            None => (ErrorCode::NotCoordinator, rules::LEADS_PARTITION),
        };
        Err(Rejection::new(error, rule).with("partition", partition))
    }

    /// Gives up the context's partition and returns its records.
    pub(super) fn unload(&mut self, context: &mut HandlerContext<'_>) -> Option<Store> {
        if self.has_uncommitted(context.env.partition) {
            self.complete_all_deferred(context, Err(ErrorCode::NotCoordinator));
        }
        let mut shard = self.shards.remove(&context.env.partition)?;
        shard.unload(context);
        Some(shard.store)
    }

    pub(super) fn partition(&self, group: &str) -> u32 {
        offsets_partition(group, self.config.offsets_topic_num_partitions)
    }
}

/// Returns the partition for a group id or transactional id, or 0 if there are no partitions.
pub(crate) fn offsets_partition(key: &str, partitions: u32) -> u32 {
    NonZeroU32::new(partitions).map_or(0, |partitions| partition_for(key, partitions))
}
