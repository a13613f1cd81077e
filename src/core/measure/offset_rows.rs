//! A group's committed and pending offsets by partition.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::kaas::cluster::GroupOffsets;
use orrery_model::kaas::offsets::OffsetsFile;
use orrery_model::protocol::event::PartitionOffset;
use orrery_model::sim::Simulation;

/// The offset of a partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OffsetRow {
    /// The committed offset: from the coordinator's memory if it is loaded, else from the offsets file.
    pub committed: Option<i64>,
    /// Producer id and offset of each open transactional commit.
    pub pending: Vec<(i64, i64)>,
}

/// A kaas group's offsets by topic and partition.
#[must_use]
pub fn offset_rows(offsets: &GroupOffsets) -> BTreeMap<(Arc<str>, i32), OffsetRow> {
    let memory = offsets.memory.as_deref();
    let mut rows = memory_rows(memory.unwrap_or_default(), &offsets.pending);
    if let (None, Some(Ok(file))) = (memory, &offsets.file) {
        for (key, offset) in in_file(file) {
            rows.entry(key).or_default().committed = Some(offset);
        }
    }
    rows
}

/// The offsets in a broker's memory by topic and partition.
pub fn memory_rows(
    committed: &[PartitionOffset],
    pending: &[(i64, Vec<PartitionOffset>)],
) -> BTreeMap<(Arc<str>, i32), OffsetRow> {
    let mut rows: BTreeMap<(Arc<str>, i32), OffsetRow> = BTreeMap::new();
    let key = |at: &PartitionOffset| (at.topic.clone(), at.partition);
    for at in committed {
        rows.entry(key(at)).or_default().committed = at.offset;
    }
    for (producer, waiting) in pending {
        for at in waiting {
            let pending = (*producer, at.offset.unwrap_or(-1));
            rows.entry(key(at)).or_default().pending.push(pending);
        }
    }
    rows
}

/// A key that is not `topic/partition` is listed as a topic with partition -1.
pub fn in_file(file: &OffsetsFile) -> impl Iterator<Item = ((Arc<str>, i32), i64)> {
    file.offsets.iter().map(|committed| {
        let (topic, partition) = committed.place().unwrap_or((&committed.key, -1));
        ((Arc::from(topic), partition), committed.offset)
    })
}

/// A group's stored offsets by `topic/partition`. `None` if kaas' file is invalid, or no coordinator of Kafka has the group.
#[must_use]
pub fn stored_offsets(simulation: &Simulation, group: &str) -> Option<BTreeMap<String, i64>> {
    let Ok(kaas) = simulation.system().kaas() else {
        let offsets = simulation.cluster().resident_group(group)?.offsets().into_iter();
        return Some(
            offsets
                .filter_map(|at| Some((format!("{}/{}", at.topic, at.partition), at.offset?)))
                .into_map(),
        );
    };
    let file = kaas.offsets_file(group).transpose().ok()?;
    let offsets = file.into_iter().flat_map(|file| file.offsets);
    Some(offsets.map(|committed| (committed.key, committed.offset)).into_map())
}
