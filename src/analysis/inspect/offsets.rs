//! A group's committed and pending offsets by partition.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::coordinator::live_coordinator;
use crate::base::messages::{Message, keys};
use crate::kaas::cluster::GroupOffsets;
use crate::kaas::offsets::{Fence, OffsetsFile};
use crate::kafka::cluster as kafka;
use crate::protocol::event::PartitionOffset;
use crate::sim::System;

/// A group's offsets and the state of their storage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OffsetsDetail {
    /// Offsets by topic and partition.
    pub rows: BTreeMap<(Arc<str>, i32), OffsetRow>,
    /// Where the offsets are stored.
    pub note: Option<Message>,
    /// Why they could be lost, unreadable or unwritable.
    pub warnings: Vec<Message>,
}

/// The offsets of `group` as its coordinator has them.
#[must_use]
pub fn offsets(system: &System, group: &str) -> OffsetsDetail {
    match system {
        System::Kaas(cluster) => {
            let coordinator = cluster.coordinator(group);
            kaas_offsets(
                &cluster.group_offsets(group, coordinator),
                live_coordinator(system, group).is_some(),
            )
        }
        System::Kafka(cluster) => kafka_offsets(cluster, group),
    }
}

fn kaas_offsets(offsets: &GroupOffsets, has_coordinator: bool) -> OffsetsDetail {
    let rows = offset_rows(offsets);
    let (mut note, mut warnings) = (None, Vec::new());
    match &offsets.file {
        None if offsets.memory.as_ref().is_none_or(Vec::is_empty) => {
            note = Some(Message::new(keys::INSPECT_OFFSETS_NONE))
        }
        None => warnings.push(Message::new(keys::INSPECT_OFFSETS_IN_MEMORY)),
        Some(Err(error)) => warnings.push(
            Message::new(keys::INSPECT_OFFSETS_INVALID).with("reason", vec![error.message.clone()]),
        ),
        Some(Ok(file)) => {
            if has_coordinator && offsets.memory.is_none() && !rows.is_empty() {
                warnings.push(Message::new(keys::INSPECT_OFFSETS_NOT_LOADED));
            }
            if has_coordinator && file.fence > offsets.stamp {
                warnings.push(Message::new(keys::INSPECT_OFFSETS_FENCED));
            }
            note = Some(fence_note(&file.fence));
        }
    }
    OffsetsDetail {
        rows,
        note,
        warnings,
    }
}

fn fence_note(fence: &Fence) -> Message {
    if !fence.is_set() {
        return Message::new(keys::INSPECT_OFFSETS_NO_FENCE);
    }
    Message::new(keys::INSPECT_OFFSETS_FENCE)
        .with("version", fence.assignment_version.to_string())
        .with("epoch", fence.controller_epoch.to_string())
}

fn kafka_offsets(cluster: &kafka::Cluster, id: &str) -> OffsetsDetail {
    let group = cluster.group(id, None);
    let rows = offset_rows(&GroupOffsets {
        memory: group.map(|group| group.offsets()),
        pending: group
            .map(|group| group.pending_offsets())
            .unwrap_or_default(),
        file: None,
        stamp: Fence::default(),
    });
    let note = match group {
        None => Message::new(keys::INSPECT_OFFSETS_UNKNOWN),
        Some(_) if rows.is_empty() => Message::new(keys::INSPECT_OFFSETS_NONE),
        Some(_) => {
            Message::new(keys::INSPECT_OFFSETS_PARTITION).with("partition", cluster.partition(id))
        }
    };
    OffsetsDetail {
        rows,
        note: Some(note),
        warnings: Vec::new(),
    }
}

/// The offset of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OffsetRow {
    /// The committed offset: from the coordinator's memory if it is loaded, else from the offsets file.
    pub committed: Option<i64>,
    /// Producer id and offset of each open transactional commit.
    pub pending: Vec<(i64, i64)>,
}

/// Offsets by topic and partition.
#[must_use]
pub fn offset_rows(offsets: &GroupOffsets) -> BTreeMap<(Arc<str>, i32), OffsetRow> {
    let mut rows: BTreeMap<(Arc<str>, i32), OffsetRow> = BTreeMap::new();
    let key = |at: &PartitionOffset| (at.topic.clone(), at.partition);
    match (&offsets.memory, &offsets.file) {
        (Some(memory), _) => {
            for at in memory {
                rows.entry(key(at)).or_default().committed = at.offset;
            }
        }
        (None, Some(Ok(file))) => {
            for (key, offset) in in_file(file) {
                rows.entry(key).or_default().committed = Some(offset);
            }
        }
        (None, _) => {}
    }
    for (producer, waiting) in &offsets.pending {
        for at in waiting {
            let pending = (*producer, at.offset.unwrap_or(-1));
            rows.entry(key(at)).or_default().pending.push(pending);
        }
    }
    rows
}

/// A key that is not `topic/partition` is listed as a topic with partition -1.
fn in_file(file: &OffsetsFile) -> impl Iterator<Item = ((Arc<str>, i32), i64)> {
    file.offsets.iter().map(|committed| {
        let (topic, partition) = committed.place().unwrap_or((&committed.key, -1));
        ((Arc::from(topic), partition), committed.offset)
    })
}
