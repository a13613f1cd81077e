//! Checks of `assignment.json`, and informational summaries of group placement.

use std::collections::BTreeMap;

use super::Finding;
use super::catalog::*;
use crate::analysis::volume::counts::{GroupCounts, ProjectedLoad, distinct_brokers};
use crate::analysis::volume::groups::{EntryIndexes, Group, entries_by_group};
use crate::base::cast::{u32_of, usize_of};
use crate::base::json::{Json, JsonError, Path};
use crate::base::messages::keys;
use crate::input::volume::{AssignmentFile, Content, StrayKind, Volume};
use crate::kaas::assignment::{Assignment, Health};
use crate::kaas::files::ASSIGNMENT;
use crate::kaas::ownership::View;
use crate::protocol::rules::Rules;

pub(super) fn findings(volume: &Volume, view: Option<&View>, counts: &GroupCounts) -> Vec<Finding> {
    let unread = volume.unread.iter().map(|(folder, reason)| {
        let finding = Finding::new(FOLDER_UNREADABLE, folder).with("folder", folder.as_str());
        match reason {
            Some(reason) => finding.with("reason", reason.as_str()),
            None => finding.with_reason(keys::FILE_IS_NO_DIRECTORY),
        }
    });
    let mut found: Vec<Finding> = unread.collect();
    match &volume.assignment {
        None => found.push(Finding::new(ASSIGNMENT_MISSING, ASSIGNMENT)),
        Some(Content::Refused(error)) => {
            found.push(Finding::new(ASSIGNMENT_REFUSED, ASSIGNMENT).with_error(error));
        }
        Some(Content::Empty) => {
            found.push(Finding::new(ASSIGNMENT_REFUSED, ASSIGNMENT).with_reason(keys::JSON_EMPTY));
        }
        Some(Content::Directory) => {
            found.push(
                Finding::new(ASSIGNMENT_REFUSED, ASSIGNMENT).with_reason(keys::FILE_IS_A_DIRECTORY),
            );
        }
        Some(Content::Unreadable(reason)) => {
            found.push(
                Finding::new(ASSIGNMENT_UNREADABLE, ASSIGNMENT).with("reason", reason.as_str()),
            );
        }
        Some(Content::Loaded(file)) => {
            if let Some(view) = view {
                found.extend(check_brokers_and_fields(file, view));
                found.extend(summaries(view, file, counts));
            }
        }
    }
    found.extend(check_temporary_file(volume));
    if !volume.outside.is_empty() {
        let finding = Finding::new(PATHS_OUTSIDE, "").with("root", volume.root.as_str());
        found.push(finding.items(&volume.outside));
    }
    found
}

/// Checks the text of an `assignment.json` on its own, for editor diagnostics. Findings are sorted
/// by position.
///
/// # Errors
/// Brokers would reject the text.
pub fn lint(text: &str, rules: &Rules) -> Result<Vec<Finding>, JsonError> {
    let file = AssignmentFile::parse(text)?;
    let view = View::new(file.assignment.clone(), rules);
    let mut found = check_brokers_and_fields(&file, &view);
    let groups = &file.assignment.consumer_groups;
    for entries in entries_by_group(groups) {
        if let Some(entry) = groups.get(usize_of(entries.first)) {
            found.extend(check_entries(&file, &view, &entry.group_id, entries));
        }
    }
    // Such an entry agrees with the current hash result, so there is nothing to mark.
    found.retain(|finding| finding.kind != ENTRY_AWAY_FROM_HOME);
    found.sort_by_key(|finding| finding.at);
    Ok(found)
}

/// Checks the broker list and looks for unknown fields.
fn check_brokers_and_fields(file: &AssignmentFile, view: &View) -> Vec<Finding> {
    let mut found = Vec::new();
    let assignment = &file.assignment;
    let brokers = Path::root().member("brokers");
    let mut seen: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (index, row) in assignment.brokers.iter().enumerate() {
        seen.entry(&row.id).or_default().push(index);
    }
    for (id, indexes) in seen {
        if let [_, second, ..] = indexes.as_slice() {
            let finding = Finding::new(BROKER_ROW_TWICE, ASSIGNMENT)
                .located_in(&file.json, &brokers.element(*second))
                .with("broker", id)
                .with("rows", u32_of(indexes.len()));
            found.push(finding);
        }
    }
    if view.brokers().alive().is_empty() {
        let finding = Finding::new(NO_BROKER_ALIVE, ASSIGNMENT)
            .located_in(&file.json, &brokers)
            .with("rows", u32_of(assignment.brokers.len()));
        found.push(finding);
    }
    let unknown = unknown_fields(assignment);
    if !unknown.is_empty() {
        let finding = Finding::new(ASSIGNMENT_UNKNOWN_FIELD, ASSIGNMENT);
        found.push(
            finding
                .located_in(&file.json, &Path::root())
                .items(&unknown),
        );
    }
    found
}

fn unknown_fields(assignment: &Assignment) -> Vec<String> {
    let root = Path::root();
    let mut paths: Vec<String> = assignment
        .extra
        .iter()
        .map(|(name, _)| root.member(name).to_string())
        .collect();
    let mut add = |list: &str, index: usize, extra: &[(String, Json)]| {
        let row = root.member(list).element(index);
        paths.extend(extra.iter().map(|(name, _)| row.member(name).to_string()));
    };
    for (index, row) in assignment.brokers.iter().enumerate() {
        add("brokers", index, &row.extra);
    }
    for (index, row) in assignment.partitions.iter().enumerate() {
        add("partitions", index, &row.extra);
    }
    for (index, row) in assignment.consumer_groups.iter().enumerate() {
        add("consumerGroups", index, &row.extra);
    }
    paths
}

/// Checks the entries of a group.
pub(super) fn check_group(
    volume: &Volume,
    file: &AssignmentFile,
    view: &View,
    group: &Group<'_>,
) -> Vec<Finding> {
    let Some(entries) = group.entries else {
        return Vec::new();
    };
    let mut found = check_entries(file, view, group.id, entries);
    if group.file.is_none() && volume.has_all_groups() {
        let index = entries.first;
        found.push(entry(
            file,
            ENTRY_WITHOUT_OFFSETS_FILE,
            group.id,
            index,
            None,
        ));
    }
    found
}

/// The entry checks that need no other file.
fn check_entries(
    file: &AssignmentFile,
    view: &View,
    group: &str,
    entries: EntryIndexes,
) -> Vec<Finding> {
    let mut found = Vec::new();
    found.extend(check_entry_broker(file, view, group, entries.first));
    found.extend(check_duplicate_entries(file, group, entries));
    if group.is_empty() {
        let field = Some("groupId");
        found.push(entry(
            file,
            ENTRY_FOR_EMPTY_GROUP_ID,
            group,
            entries.first,
            field,
        ));
    }
    found
}

/// Checks the broker that an entry points to.
fn check_entry_broker(
    file: &AssignmentFile,
    view: &View,
    group: &str,
    index: u32,
) -> Option<Finding> {
    let named = file.assignment.consumer_groups.get(usize_of(index))?;
    let next = view.hash_answer(group).unwrap_or("nobody");
    let home = view.home(group).unwrap_or("nobody");
    let kind = match view.health(&named.broker) {
        None => ENTRY_NAMES_UNKNOWN_BROKER,
        Some(Health::Dead) => ENTRY_NAMES_DEAD_BROKER,
        Some(Health::Draining) => ENTRY_NAMES_DRAINING_BROKER,
        Some(Health::Alive) if *named.broker != *next => ENTRY_DIFFERS_FROM_HASH,
        Some(Health::Alive) if *named.broker != *home => ENTRY_AWAY_FROM_HOME,
        Some(Health::Alive) => return None,
    };
    let finding = entry(file, kind, group, index, Some("broker"))
        .with("broker", &*named.broker)
        .with("next", next)
        .with("home", home);
    // The epoch that a replacement entry would get.
    Some(finding.with("epoch", (u64::from(named.epoch) + 1).to_string()))
}

fn check_duplicate_entries(
    file: &AssignmentFile,
    group: &str,
    entries: EntryIndexes,
) -> Option<Finding> {
    if entries.count < 2 {
        return None;
    }
    let rows = &file.assignment.consumer_groups;
    let first = rows.get(usize_of(entries.first))?;
    let last = rows.get(usize_of(entries.last))?;
    let kind = if first.broker == last.broker {
        GROUP_HAS_EQUAL_ENTRIES
    } else {
        GROUP_HAS_TWO_ENTRIES
    };
    let finding = entry(file, kind, group, entries.last, None)
        .with("entries", entries.count)
        .with("first", format!("{}, epoch {}", first.broker, first.epoch))
        .with("last", format!("{}, epoch {}", last.broker, last.epoch));
    Some(finding)
}

fn entry(
    file: &AssignmentFile,
    kind: &'static Kind,
    group: &str,
    index: u32,
    field: Option<&str>,
) -> Finding {
    let path = Path::root().member("consumerGroups");
    let path = path.element(usize_of(index));
    let path = field.map_or_else(|| path.clone(), |field| path.member(field));
    Finding::new(kind, ASSIGNMENT)
        .located_in(&file.json, &path)
        .group(group)
}

/// Summarizes group counts, fallback placement, and current and projected broker load.
fn summaries(view: &View, file: &AssignmentFile, counts: &GroupCounts) -> Vec<Finding> {
    let groups_path = Path::root().member("consumerGroups");
    let brokers_path = Path::root().member("brokers");
    let mut found = vec![
        Finding::new(GROUPS_IN_ALL, ASSIGNMENT)
            .located_in(&file.json, &groups_path)
            .with("groups", counts.totals.groups)
            .with("explicit", counts.totals.explicit)
            .with("entries", counts.totals.entries)
            .with("unserved", counts.unserved_entries)
            .with("hash", counts.by_hash.count()),
    ];
    if counts.by_hash.count() > 0 {
        found.push(
            Finding::new(GROUPS_BY_HASH, ASSIGNMENT)
                .located_in(&file.json, &groups_path)
                .with_list(&counts.by_hash),
        );
    }
    let id = |at: u32| view.brokers().id(at).unwrap_or_default();
    for ((home, broker), groups) in counts.on_fallback.iter() {
        let finding = Finding::new(GROUPS_ON_FALLBACK, ASSIGNMENT)
            .located_in(&file.json, &brokers_path)
            .with("home", id(*home))
            .with("broker", id(*broker));
        found.push(finding.with_list(groups));
    }
    let loads = counts.loads.iter();
    let mut load: BTreeMap<&str, u32> = loads
        .map(|(broker, load)| (broker.as_str(), load.groups))
        .collect();
    for id in distinct_brokers(view) {
        load.entry(id).or_default();
    }
    let shown: Vec<String> = load
        .iter()
        .map(|(broker, count)| format!("{broker} {count}"))
        .collect();
    found.push(
        Finding::new(LOAD_BY_BROKER, ASSIGNMENT)
            .located_in(&file.json, &brokers_path)
            .items(&shown),
    );
    found.extend(
        counts
            .projections
            .iter()
            .map(|projection| projected_load(file, projection)),
    );
    found
}

/// Reports how many groups a broker would coordinate once it is alive again.
fn projected_load(file: &AssignmentFile, projection: &ProjectedLoad) -> Finding {
    let mut rows = file.assignment.brokers.iter();
    let row = rows.rposition(|row| row.id == projection.broker);
    let row = Path::root()
        .member("brokers")
        .element(row.unwrap_or_default());
    Finding::new(RETURNING_BROKER_STAYS_LIGHT, ASSIGNMENT)
        .located_in(&file.json, &row.member("health"))
        .with("broker", projection.broker.as_str())
        .with("health", projection.health.as_str())
        .with("count", projection.groups)
}

/// Reports `assignment.json.tmp`. The version is found by text search because the JSON may be
/// truncated.
fn check_temporary_file(volume: &Volume) -> Option<Finding> {
    let stray = volume
        .strays
        .iter()
        .find(|stray| stray.path == LEFTOVER && stray.kind == StrayKind::Leftover)?;
    let text = stray.text.as_deref().unwrap_or_default();
    let after = text
        .split_once("\"assignmentVersion\":")
        .map(|(_, after)| after.trim_start());
    let digits: String = after
        .unwrap_or_default()
        .chars()
        .take_while(char::is_ascii_digit)
        .collect();
    let version = if digits.is_empty() {
        "none".to_owned()
    } else {
        digits
    };
    Some(Finding::new(ASSIGNMENT_LEFTOVER, LEFTOVER).with("version", version))
}

const LEFTOVER: &str = "assignment.json.tmp";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lint_locates_findings_and_needs_no_other_files() {
        let text = r#"{"controllerEpoch":1,"assignmentVersion":2,"generatedAt":"","controller":"a",
"brokers":[{"id":"a","health":"alive","lastSeen":""},
{"id":"b","health":"alive","lastSeen":""}],
"partitions":[],"consumerGroups":[
{"groupId":"search","broker":"a","epoch":1},
{"groupId":"search","broker":"b","epoch":1},
{"groupId":"orders","broker":"x","epoch":1}]}"#;
        let found = lint(text, &Rules::default()).unwrap();
        let found: Vec<_> = found
            .iter()
            .map(|finding| (finding.at.map(|at| (at.line, at.column)), finding.code()))
            .collect();
        let expected = [
            ((5, 30), "entry-differs-from-hash"),
            ((6, 1), "group-has-two-entries"),
            ((7, 30), "entry-names-unknown-broker"),
        ];
        assert_eq!(found, expected.map(|(at, code)| (Some(at), code)));
        assert_eq!(lint("{\n x", &Rules::default()).unwrap_err().line, 2);
    }
}
