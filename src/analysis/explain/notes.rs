//! What a volume shows about a group besides its coordinator and findings.

use crate::base::messages::{Message, keys};
use crate::input::volume::Volume;

/// Says if the volume does not know the group, and when OffsetFetch misses its stored offsets.
#[must_use]
pub fn notes(volume: &Volume, group: &str) -> Vec<Message> {
    if volume.has_all_groups() && !volume.knows_group(group) {
        return vec![Message::new(keys::EXPLAIN_UNKNOWN_GROUP)];
    }
    let offsets_not_loaded = Message::new(keys::EXPLAIN_OFFSETS_NOT_LOADED);
    let idle = idle_note(volume, group);
    idle.into_iter().chain([offsets_not_loaded]).collect()
}

/// A group that has not committed under the current assignment may have moved without rejoining.
fn idle_note(volume: &Volume, group: &str) -> Option<Message> {
    let fence = volume.file_of(group)?.content.loaded()?.fence;
    let current = volume.accepted()?.assignment_version;
    (fence.is_set() && fence.assignment_version < current).then(|| {
        Message::new(keys::EXPLAIN_IDLE)
            .with("version", fence.assignment_version.to_string())
            .with("assignment", current.to_string())
    })
}
