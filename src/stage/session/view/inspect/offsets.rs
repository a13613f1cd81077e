//! A group's committed and pending offsets by partition.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_measure::offset_rows::{OffsetRow, memory_rows, offset_rows};
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::cluster::{Caches, Cluster, Committer, GroupOffsets};
use orrery_model::kaas::offsets::Fence;
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::Cluster as _;
use orrery_model::protocol::version::Behaviour;
use orrery_model::sim::System;

use super::coordinator::live_coordinator;
use crate::keys;

/// A broker, and the offset that it has cached.
pub type CachedOffset = (Arc<str>, i64);

/// A group's offsets and the state of their storage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OffsetsDetail {
    /// Offsets by topic and partition.
    pub rows: BTreeMap<(Arc<str>, i32), OffsetRow>,
    /// What brokers other than the coordinator have cached, by topic and partition.
    pub cached: BTreeMap<(Arc<str>, i32), Vec<CachedOffset>>,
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
            let mut detail = kaas_offsets(
                &cluster.group_offsets(group, coordinator),
                live_coordinator(system, group).is_some(),
                cluster.design().version.has(Behaviour::LoadsOnUse),
            );
            add_other_caches(&mut detail, cluster, group);
            detail
        }
        System::Kafka(cluster) => kafka_offsets(cluster, group),
    }
}

/// Adds the caches of former coordinators, and a warning for each that makes a move to its broker unsafe.
fn add_other_caches(detail: &mut OffsetsDetail, cluster: &Cluster, group: &str) {
    let mut others = cluster.live();
    others.retain(|broker| Some(&**broker) != cluster.coordinator(group));
    for broker in others {
        let Some(cached) = cluster.cached_offsets(group, &broker) else {
            continue;
        };
        for at in cached {
            let entry = detail.cached.entry((at.topic, at.partition)).or_default();
            entry.extend(at.offset.map(|offset| (broker.clone(), offset)));
        }
        let takeover = [(group.into(), broker.clone())];
        let losses = cluster.possible_losses(&takeover, Committer::Assigned, Caches::Empty);
        detail.warnings.extend(losses.into_values().map(|loss| {
            Message::new(keys::INSPECT_OFFSETS_STALE_CACHE)
                .with("broker", shown(&broker))
                .with("loss", <&str>::from(loss))
        }));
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
    OffsetsDetail { rows, cached: BTreeMap::new(), note, warnings }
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
    OffsetsDetail { rows: rows.unwrap_or_default(), note: Some(note), ..OffsetsDetail::default() }
}
