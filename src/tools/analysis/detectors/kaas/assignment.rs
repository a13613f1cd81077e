//! Checks of `assignment.json`, and informational summaries of group placement.

use std::collections::BTreeMap;

use orrery_input::volume::{AssignmentFile, Content, StrayKind, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::json::{JsonError, Path};
use orrery_model::base::sort::Sort;
use orrery_model::kaas::files::ASSIGNMENT;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::design::Rules;

use super::entries::EntryIssue;
use crate::detectors::kaas::counts::{GroupCounts, ProjectedLoad, distinct_brokers};
use crate::evidence::groups::entries_by_group;
use crate::keys;
use crate::problem::Problem;
use crate::registry::*;

pub(super) fn findings(volume: &Volume, view: Option<&View>, counts: &GroupCounts) -> Vec<Problem> {
    let unread = volume.unread.iter().map(|(folder, reason)| {
        let finding = Problem::new(FOLDER_UNREADABLE, folder).with("folder", folder.as_str());
        match reason {
            Some(reason) => finding.with("reason", reason.as_str()),
            None => finding.with_reason(keys::FILE_IS_NO_DIRECTORY),
        }
    });
    let mut found: Vec<Problem> = unread.collect();
    match &volume.assignment {
        None => found.push(Problem::new(ASSIGNMENT_MISSING, ASSIGNMENT)),
        Some(Content::Refused(error)) => {
            found.push(Problem::new(ASSIGNMENT_REFUSED, ASSIGNMENT).with_error(error));
        }
        Some(Content::Empty) => {
            found.push(Problem::new(ASSIGNMENT_REFUSED, ASSIGNMENT).with_reason(keys::JSON_EMPTY));
        }
        Some(Content::Directory) => {
            found.push(
                Problem::new(ASSIGNMENT_REFUSED, ASSIGNMENT).with_reason(keys::FILE_IS_A_DIRECTORY),
            );
        }
        Some(Content::Unreadable(reason)) => {
            found.push(
                Problem::new(ASSIGNMENT_UNREADABLE, ASSIGNMENT).with("reason", reason.as_str()),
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
    if !volume.outside.is_empty() && !volume.root.is_empty() {
        let finding = Problem::new(PATHS_OUTSIDE, "").with("root", volume.root.as_str());
        found.push(finding.items(&volume.outside));
    }
    found
}

/// Checks the text of an `assignment.json` on its own, for editor diagnostics. Findings are sorted
/// by position.
///
/// # Errors
/// Brokers would reject the text.
pub fn lint(text: &str, rules: &Rules) -> Result<Vec<Problem>, JsonError> {
    let design = *rules;
    let file = AssignmentFile::parse(text)?;
    let view = View::new(file.assignment.clone(), &design);
    let mut found = check_brokers_and_fields(&file, &view);
    let groups = &file.assignment.consumer_groups;
    for entries in entries_by_group(groups) {
        let issues = EntryIssue::all(&view, entries, false);
        found.extend(issues.filter_map(|issue| issue.finding(&file, &view, entries)));
    }
    // Such an entry agrees with the current hash result, so there is nothing to mark.
    found.retain(|finding| finding.kind != ENTRY_AWAY_FROM_HOME);
    found.order_by_key(|finding| finding.at);
    Ok(found)
}

/// Checks the broker list and looks for unknown fields.
fn check_brokers_and_fields(file: &AssignmentFile, view: &View) -> Vec<Problem> {
    let mut found = Vec::new();
    let assignment = &file.assignment;
    let brokers = Path::root().member("brokers");
    let mut seen: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (index, row) in assignment.brokers.iter().enumerate() {
        seen.entry(&row.id).or_default().push(index);
    }
    for (id, indexes) in seen {
        if let [_, second, ..] = indexes.as_slice() {
            let finding = Problem::new(BROKER_ROW_TWICE, ASSIGNMENT)
                .located_in(&file.json, &brokers.element(*second))
                .with_broker(id)
                .with("rows", u32_of(indexes.len()));
            found.push(finding);
        }
    }
    if view.brokers().alive().is_empty() {
        let finding = Problem::new(NO_BROKER_ALIVE, ASSIGNMENT)
            .located_in(&file.json, &brokers)
            .with("rows", u32_of(assignment.brokers.len()));
        found.push(finding);
    }
    let unknown =
        Vec::from_iter(assignment.unknown_fields().into_iter().map(|(path, _)| path.to_string()));
    if !unknown.is_empty() {
        let finding = Problem::new(ASSIGNMENT_UNKNOWN_FIELD, ASSIGNMENT);
        found.push(finding.located_in(&file.json, &Path::root()).items(&unknown));
    }
    found
}

/// Summarizes group counts, fallback placement, and current and projected broker load.
fn summaries(view: &View, file: &AssignmentFile, counts: &GroupCounts) -> Vec<Problem> {
    let groups_path = Path::root().member("consumerGroups");
    let brokers_path = Path::root().member("brokers");
    let mut found = vec![
        Problem::new(GROUPS_IN_ALL, ASSIGNMENT)
            .located_in(&file.json, &groups_path)
            .with("groups", counts.totals.groups)
            .with("explicit", counts.totals.explicit)
            .with("entries", counts.totals.entries)
            .with("unserved", counts.unserved_entries)
            .with("hash", counts.by_hash.count()),
    ];
    if counts.by_hash.count() > 0 {
        found.push(
            Problem::new(GROUPS_BY_HASH, ASSIGNMENT)
                .located_in(&file.json, &groups_path)
                .with_list(&counts.by_hash),
        );
    }
    let id = |at: u32| view.brokers().id(at).unwrap_or_default();
    for ((home, broker), groups) in counts.on_fallback.iter() {
        let finding = Problem::new(GROUPS_ON_FALLBACK, ASSIGNMENT)
            .located_in(&file.json, &brokers_path)
            .with_home(id(*home))
            .with_broker(id(*broker));
        found.push(finding.with_list(groups));
    }
    let loads = counts.loads.iter();
    let mut load: BTreeMap<&str, u32> =
        loads.map(|(broker, load)| (broker.as_str(), load.groups)).into_map();
    for id in distinct_brokers(view) {
        load.entry(id).or_default();
    }
    let shown: Vec<String> =
        load.iter().map(|(broker, count)| format!("{broker} {count}")).collect();
    found.push(
        Problem::new(LOAD_BY_BROKER, ASSIGNMENT)
            .located_in(&file.json, &brokers_path)
            .items(&shown),
    );
    found.extend(
        counts
            .projections
            .iter()
            .filter(|projection| projection.is_light(counts.totals.groups))
            .map(|projection| projected_load(file, projection)),
    );
    found
}

/// Reports how many groups a broker would coordinate once it is alive again.
fn projected_load(file: &AssignmentFile, projection: &ProjectedLoad) -> Problem {
    broker_finding(file, RETURNING_BROKER_STAYS_LIGHT, &projection.broker)
        .with("health", projection.health.as_str())
        .with("count", projection.groups)
}

/// Creates a finding located at the health of a listed broker.
pub(super) fn broker_finding(file: &AssignmentFile, kind: &'static Kind, broker: &str) -> Problem {
    let index = file.assignment.brokers.iter().rposition(|row| row.id == broker);
    let row = Path::root().member("brokers").element(index.unwrap_or_default());
    Problem::new(kind, ASSIGNMENT).located_at_field(file, &row, "health").with_broker(broker)
}

/// Reports `assignment.json.tmp`. The version is found by text search because the JSON may be
/// truncated.
fn check_temporary_file(volume: &Volume) -> Option<Problem> {
    let stray = volume
        .strays
        .iter()
        .find(|stray| stray.path == LEFTOVER && stray.kind == StrayKind::Leftover)?;
    let text = stray.text.as_deref().unwrap_or_default();
    let after = text.split_once("\"assignmentVersion\":").map(|(_, after)| after.trim_start());
    let digits: String =
        after.unwrap_or_default().chars().take_while(char::is_ascii_digit).collect();
    let version = if digits.is_empty() { "none".to_owned() } else { digits };
    Some(Problem::new(ASSIGNMENT_LEFTOVER, LEFTOVER).with("version", version))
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
