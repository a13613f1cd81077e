//! Offset expiry (KIP-211), and the conversion of stored offsets to events.
//!
//! Source: Apache Kafka 4.4.0, OffsetMetadataManager.java, ClassicGroup.java.

use std::sync::Arc;

use super::context::HandlerContext;
use super::rules;
use super::shard::Shard;
use super::store::Offset;
use crate::assignor::Partition;
use crate::protocol::event::{EventKind, PartitionOffset};
use crate::protocol::group::GroupState;

impl Shard {
    /// Removes a group's expired offsets.
    pub(super) fn expire_offsets(&mut self, context: &mut HandlerContext<'_>, id: &Arc<str>) {
        // Retention counts from when a classic group became Empty, or else from each commit.
        // Nothing expires in a classic group that rebalances or whose subscription is unknown.
        let since_empty = match self.group(id).filter(|group| group.protocol_type.is_some()) {
            None => None,
            Some(group) if group.state() == GroupState::Empty => group.since(),
            Some(group)
                if group.state() == GroupState::Stable
                    && group.is_consumer()
                    && group.subscribed.is_some() =>
            {
                None
            }
            Some(_) => return,
        };
        let retention = i64::from(context.env.config.offsets_retention_minutes) * 60_000;
        let now = context.unix_ms;
        let is_old = |offset: &Offset| match offset.expires {
            Some(expires) => now >= expires,
            None => now - since_empty.unwrap_or(offset.committed) >= retention,
        };
        let mut removed = Vec::new();
        for (at, offset) in self.store.offsets(id).iter() {
            if is_old(offset)
                && !self.is_subscribed(id, &at.topic)
                && !self.store.is_pending(id, at)
            {
                self.store.remove_offset(id, at);
                removed.push(partition_offset(at, None));
            }
        }
        if !removed.is_empty() {
            let what = EventKind::OffsetsRemoved { offsets: removed };
            context.emit(Some(id), what, rules::EXPIRY);
        }
    }

    /// Returns whether a group of either type subscribes to the topic, which protects its offsets.
    pub(super) fn is_subscribed(&self, id: &str, topic: &Arc<str>) -> bool {
        match self.consumer_group(id) {
            Some(group) => group.is_subscribed(topic),
            None => self.group(id).is_some_and(|group| group.is_subscribed(topic)),
        }
    }
}

/// Builds the event for committed offsets, or for pending ones if `producer` is set.
pub(crate) fn offsets_stored<'o>(
    offsets: impl Iterator<Item = (&'o Partition, &'o Offset)>,
    producer: Option<i64>,
) -> EventKind {
    EventKind::OffsetsStored {
        offsets: offsets.map(|(at, offset)| partition_offset(at, Some(offset.offset))).collect(),
        producer,
    }
}

/// Converts a topic partition and offset to the form used in events.
pub(crate) fn partition_offset(at: &Partition, offset: Option<i64>) -> PartitionOffset {
    PartitionOffset { topic: at.topic.clone(), partition: at.partition, offset }
}
