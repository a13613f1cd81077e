//! A group's committed and pending offsets by partition.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_analysis::offset_rows::{OffsetRow, memory_rows, offset_rows};
use orrery_model::base::messages::Message;
use orrery_model::kaas::cluster::GroupOffsets;
use orrery_model::kaas::offsets::Fence;
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::Cluster as _;
use orrery_model::sim::System;

use super::coordinator::live_coordinator;
use crate::keys;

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
                cluster.design().version.behaviour().loads_on_use,
            )
        }
        System::Kafka(cluster) => kafka_offsets(cluster, group),
    }
}

fn kaas_offsets(
    offsets: &GroupOffsets,
    has_coordinator: bool,
    loads_on_use: bool,
) -> OffsetsDetail {
    let rows = offset_rows(offsets);
    let (mut note, mut warnings) = (None, Vec::new());
    match &offsets.file {
        None if offsets.memory.as_ref().is_none_or(Vec::is_empty) => {
            note = Some(Message::new(keys::INSPECT_OFFSETS_NONE))
        }
        None => warnings.push(Message::new(keys::INSPECT_OFFSETS_IN_MEMORY)),
        Some(Err(error)) => {
            let key = match loads_on_use && offsets.memory.is_none() {
                true => keys::INSPECT_OFFSETS_UNREADABLE,
                false => keys::INSPECT_OFFSETS_INVALID,
            };
            warnings.push(Message::new(key).with("reason", vec![error.message.clone()]));
        }
        Some(Ok(file)) => {
            if has_coordinator && !loads_on_use && offsets.memory.is_none() && !rows.is_empty() {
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
    let group = cluster.resident_group(id);
    let rows = group.map(|group| memory_rows(&group.offsets(), &group.pending_offsets()));
    let note = match &rows {
        None => Message::new(keys::INSPECT_OFFSETS_UNKNOWN),
        Some(rows) if rows.is_empty() => Message::new(keys::INSPECT_OFFSETS_NONE),
        Some(_) => {
            Message::new(keys::INSPECT_OFFSETS_PARTITION).with("partition", cluster.partition(id))
        }
    };
    OffsetsDetail {
        rows: rows.unwrap_or_default(),
        note: Some(note),
        warnings: Vec::new(),
    }
}
