//! What a volume shows about a group besides its coordinator and findings.

use orrery_input::volume::Volume;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::file_names::NAME_MAX;
use orrery_model::protocol::version::Behaviour;

use crate::keys;

/// Says if the volume does not know the group, and why its offsets may be old or missing.
#[must_use]
pub fn notes(volume: &Volume, group: &str) -> Vec<Message> {
    if let Some(note) = storage_note(volume, group) {
        return vec![note];
    }
    if volume.has_all_groups() && !volume.knows_group(group) {
        return vec![Message::new(keys::EXPLAIN_UNKNOWN_GROUP)];
    }
    let offsets_not_loaded =
        volume.version.select(Behaviour::LoadsOnUse, keys::EXPLAIN_OFFSETS_NOT_LOADED);
    let idle = idle_note(volume, group);
    transaction_note(volume).into_iter().chain(idle).chain([offsets_not_loaded]).collect()
}

/// A release that does not escape the id uses it as a path, and confirms a commit even if it cannot write the file.
fn storage_note(volume: &Volume, group: &str) -> Option<Message> {
    if volume.version.surely(Behaviour::EscapesFileNames) {
        let refused = Message::new(keys::EXPLAIN_REFUSED).with("limit", u64_of(NAME_MAX));
        return (!volume.version.simulated().is_file_name(group)).then_some(refused);
    }
    let name = group.rsplit('/').next().unwrap_or(group);
    let reason = if volume.file_of(group).is_some() && name.len() <= NAME_MAX {
        return None;
    } else if group.contains('\0') {
        "nul"
    } else if name.len() > NAME_MAX {
        "long"
    } else if group.split('/').rev().skip(1).any(|part| matches!(part, "." | "..")) {
        return Some(Message::new(keys::EXPLAIN_STORED_ELSEWHERE));
    } else if name != group {
        "slash"
    } else {
        return None;
    };
    let message = Message::new(keys::EXPLAIN_NOT_STORED).with("reason", reason);
    Some(message.with("limit", u64_of(NAME_MAX)))
}

/// A completed transaction no longer names its groups, so it may have committed for any group.
fn transaction_note(volume: &Volume) -> Option<Message> {
    volume.has_transactions().then(|| Message::new(keys::EXPLAIN_TRANSACTIONAL_OFFSETS))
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
