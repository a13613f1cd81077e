//! Offset expiry (KIP-211), and the conversion of stored offsets to events.
//!
//! Source: apache/kafka 1eb7644, OffsetMetadataManager.java, ClassicGroup.java.

use super::context::GroupContext;
use super::group::State;
use super::rules;
use super::store::{Offset, TopicPartition};
use crate::protocol::event::{EventKind, PartitionOffset};

impl GroupContext<'_, '_> {
    /// Removes expired offsets. Returns whether no offsets remain to keep the group alive.
    pub(crate) fn expire(&mut self) -> bool {
        let offsets = self.store.offsets(&self.group.id);
        if offsets.is_empty() {
            // As in Kafka, pending transactional offsets are ignored here but considered below.
            return true;
        }
        // Retention counts from when the group became Empty, or else from each commit. In the
        // remaining states nothing expires.
        let since_empty = match (&self.group.protocol_type, self.group.state()) {
            (None, _) => None,
            (Some(_), State::Empty) => self.group.since(),
            (Some(_), State::Stable)
                if self.group.is_consumer() && self.group.subscribed.is_some() =>
            {
                None
            }
            _ => return false,
        };
        let retention = i64::from(self.context.env.config.offsets_retention_minutes) * 60_000;
        let now = self.context.unix_ms;
        let is_old = |offset: &Offset| match offset.expires {
            Some(expires) => now >= expires,
            None => now - since_empty.unwrap_or(offset.committed) >= retention,
        };
        let mut removed = Vec::new();
        for (at, offset) in offsets.iter() {
            let is_retained =
                self.group.is_subscribed(&at.0) || self.store.is_pending(&self.group.id, at);
            if !is_retained && is_old(offset) {
                self.store.remove_offset(&self.group.id, at);
                removed.push(partition_offset(at, None));
            }
        }
        let nothing_left = removed.len() == offsets.len();
        if !removed.is_empty() {
            self.emit(
                EventKind::OffsetsRemoved { offsets: removed },
                rules::EXPIRY,
            );
        }
        nothing_left && self.store.pending(&self.group.id).is_empty()
    }
}

/// Builds the event for committed offsets, or for pending ones if `producer` is set.
pub(crate) fn offsets_stored<'o>(
    offsets: impl Iterator<Item = (&'o TopicPartition, &'o Offset)>,
    producer: Option<i64>,
) -> EventKind {
    EventKind::OffsetsStored {
        offsets: offsets
            .map(|(at, offset)| partition_offset(at, Some(offset.offset)))
            .collect(),
        producer,
    }
}

/// Converts a topic partition and offset to the form used in events.
pub(crate) fn partition_offset(at: &TopicPartition, offset: Option<i64>) -> PartitionOffset {
    PartitionOffset {
        topic: at.0.clone(),
        partition: at.1,
        offset,
    }
}
