//! Checks of group ids and file names.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::volume::{Content, GroupFile, Stray, StrayKind, Volume};
use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::hash::fnv1a_32;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;
use orrery_model::kaas::file_names::NAME_MAX;
use orrery_model::kaas::files::ASSIGNMENT;
use orrery_model::protocol::version::Behaviour;

use super::entries::entry_finding;
use super::unicode::{decomposed, folded};
use crate::evidence::groups::{Group, GroupRef};
use crate::keys;
use crate::problem::Problem;
use crate::registry::*;

/// Detects group ids that collide on case-insensitive or normalizing file systems.
pub(super) struct NameChecker {
    /// The hash of each normalized, case-folded id, and the index of its group.
    forms: Vec<(u32, u32)>,
    /// Reused for each id.
    buffer: String,
}

impl NameChecker {
    pub fn with_capacity(groups: usize) -> Self {
        Self { forms: Vec::with_capacity(groups), buffer: String::new() }
    }

    pub fn check_group(&mut self, volume: &Volume, group: &Group<'_>) -> Vec<Problem> {
        if group.id.is_ascii() {
            group.id.clone_into(&mut self.buffer);
            self.buffer.make_ascii_lowercase();
        } else {
            self.buffer = folded(&decomposed(group.id));
        }
        self.forms.push((fnv1a_32(self.buffer.as_bytes()), u32_of(self.forms.len())));
        check_group(volume, group)
    }

    /// Reports colliding ids, nested offsets files and stray files.
    pub fn findings(&mut self, volume: &Volume, groups: &[GroupRef]) -> Vec<Problem> {
        self.forms.sort_unstable();
        let mut found = Vec::new();
        let same_hash = self.forms.chunk_by(|left, right| left.0 == right.0);
        for same in same_hash.filter(|same| same.len() > 1) {
            let same = same.iter().filter_map(|(_, at)| groups.get(usize_of(*at)));
            let same: Vec<_> = same.map(|group| group.resolve(volume)).collect();
            found.extend(collisions(volume, &same));
        }
        for file in &volume.nested_groups {
            found.push(Problem::new(GROUP_IN_SUBDIRECTORY, &file.path).with_group(&file.group_id));
        }
        let upgrade = match volume.version.has(Behaviour::EscapesFileNames) {
            Some(_) => UPGRADE_HIDES_OFFSETS,
            None => OFFSETS_UNDER_OLD_NAME,
        };
        found.extend(volume.hidden_by_upgrade().map(|file| renamed(upgrade, file)));
        found.extend(volume.hidden_groups.iter().map(|file| {
            match volume.file_of(&file.group_id).is_some() {
                false => renamed(OFFSETS_UNDER_OLD_NAME, file),
                true => renamed(NOT_A_GROUP_FILE, file).worded(keys::FINDING_REPLACED_OFFSETS_FILE),
            }
        }));
        found.extend(volume.strays.iter().filter_map(check_stray));
        found
    }
}

/// Names these groups before a step that may be an upgrade.
pub(crate) fn upgrade_warning<'g>(groups: impl Iterator<Item = &'g str>) -> Option<Message> {
    let items = Vec::from_iter(groups.map(quoted)).join(", ");
    Message::new(keys::UPGRADE_WARNING).naming("items", items)
}

fn renamed(kind: &'static Kind, file: &GroupFile) -> Problem {
    let finding = Problem::new(kind, &file.path).with_group(&file.group_id);
    finding.with("target", file.later_path().unwrap_or_default())
}

/// Creates a finding located at the group's offsets file, or else at its entry.
fn new_finding(volume: &Volume, kind: &'static Kind, group: &Group<'_>) -> Problem {
    if let Some(file) = group.file {
        return Problem::new(kind, &file.path).with_group(group.id);
    }
    let finding = match (group.entries, &volume.assignment) {
        (Some(entries), Some(Content::Loaded(file))) => {
            entry_finding(file, kind, entries.first, Some("groupId"))
        }
        _ => Problem::new(kind, ASSIGNMENT),
    };
    finding.with_group(group.id)
}

fn check_group(volume: &Volume, group: &Group<'_>) -> Vec<Problem> {
    let (id, mut found) = (group.id, Vec::new());
    let mut add = |kind: &'static Kind| found.push(new_finding(volume, kind, group));
    if (id.is_empty() || id.starts_with('.')) && group.file.is_some() {
        add(DOT_FILE_GROUP);
    }
    if id.ends_with(".json") {
        add(GROUP_ID_ENDS_IN_JSON);
    }
    if id.trim() != id {
        add(GROUP_ID_ENDS_IN_BLANK);
    }
    // A file with an escaped name shows that the brokers do not take the id as a path.
    if id.contains('/') && group.file.is_none_or(GroupFile::is_nested) {
        add(GROUP_ID_IS_A_PATH);
    }
    // Only an id with these characters has a longer name, and few have them.
    let is_plain = !id.contains(['%', '/', '\0']);
    let bytes = if is_plain { id.len() } else { volume.version.simulated().file_stem(id).len() };
    if bytes >= NAME_MAX {
        let (kind, limit) = if bytes == NAME_MAX {
            (GROUP_ID_AT_LENGTH_LIMIT, NAME_BYTES_MAX)
        } else {
            (GROUP_ID_TOO_LONG, u32_of(NAME_MAX))
        };
        let finding = new_finding(volume, kind, group);
        found.push(finding.with("bytes", u32_of(bytes)).with("limit", limit));
    }
    found
}

/// Reports ids that some file systems map to the same file. `groups` is sorted by id.
fn collisions(volume: &Volume, groups: &[Group<'_>]) -> Vec<Problem> {
    let mut by_case: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    let mut by_form: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for group in groups.iter().map(|group| group.id) {
        let form = decomposed(group);
        by_case.entry(folded(&form)).or_default().insert(group);
        by_form.entry(form).or_default().insert(group);
    }
    let finding = |kind: &'static Kind, same: &BTreeSet<&str>| {
        let first = *same.first()?;
        let first = groups.get(groups.partition_point(|group| group.id < first))?;
        let codes: Vec<String> = same.iter().map(|group| code_points(group)).collect();
        let finding = new_finding(volume, kind, first).with_groups(same.iter().copied());
        Some(finding.with("codes", codes.join(" / ")))
    };
    let forms = by_form.values().filter(|same| same.len() > 1);
    let mut found: Vec<Problem> =
        forms.filter_map(|same| finding(GROUPS_LOOK_ALIKE, same)).collect();
    for same in by_case.values().filter(|same| same.len() > 1) {
        // Keep one id per normal form: differences in normalization are reported above.
        let mut forms = BTreeSet::new();
        let one_each: BTreeSet<&str> =
            same.iter().copied().filter(|group| forms.insert(decomposed(group))).into_set();
        if one_each.len() > 1 {
            found.extend(finding(GROUPS_DIFFER_IN_CASE, &one_each));
        }
    }
    found
}

/// Lists the non-ASCII code points, which distinguish ids that look alike.
fn code_points(text: &str) -> String {
    let codes: Vec<String> = text
        .chars()
        .filter(|ch| !ch.is_ascii())
        .map(|ch| format!("U+{:04X}", u32::from(ch)))
        .collect();
    codes.join(" ")
}

fn check_stray(stray: &Stray) -> Option<Problem> {
    let path = stray.path.as_str();
    let offsets = path.starts_with("__consumer_offsets/");
    if let Some(reason) = &stray.problem {
        return Some(Problem::new(FILE_UNREADABLE, path).with("reason", reason.as_str()));
    }
    match stray.kind {
        StrayKind::Leftover if path == "assignment.json.tmp" => None,
        StrayKind::Leftover => {
            let target = path.strip_suffix(".tmp").and_then(|path| path.rsplit('/').next());
            let finding = Problem::new(LEFTOVER_TEMPORARY_FILE, path);
            Some(finding.with("target", target.unwrap_or_default()))
        }
        StrayKind::NfsTombstone => Some(Problem::new(NFS_TOMBSTONE, path)),
        StrayKind::Other if offsets => Some(Problem::new(NOT_A_GROUP_FILE, path)),
        // The checks of transactions and markers report these.
        StrayKind::NoSlot | StrayKind::SetAside | StrayKind::Other => None,
    }
}

const NAME_BYTES_MAX: u32 = 255;
