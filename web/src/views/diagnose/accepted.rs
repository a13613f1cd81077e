//! Findings that the user has accepted, stored in this browser.

use std::collections::BTreeSet;

use orrery::base::messages::Arg;
use orrery::volume::Finding;

use crate::platform::browser;

/// Identifies a finding across snapshots by its code, file, JSON path and subject. The key stays the
/// same when an entry moves within its list.
pub fn key(finding: &Finding) -> String {
    let subjects = finding
        .message
        .args
        .iter()
        .filter_map(|(name, value)| match value {
            Arg::Text(text) if SUBJECTS.contains(name) => Some(text.as_str()),
            _ => None,
        });
    // An entry also names the home of its group, which changes with the brokers.
    let subjects: Vec<&str> = subjects.take(2).collect();
    let path = finding.path.as_deref().unwrap_or_default();
    let path = if subjects.is_empty() {
        path.to_owned()
    } else {
        without_indexes(path)
    };
    [finding.code(), &finding.file, &path, &subjects.join("\n")].join("\n")
}

/// The accepted keys.
pub fn load() -> BTreeSet<String> {
    serde_json::from_str(&browser::stored(ACCEPTED).unwrap_or_default()).unwrap_or_default()
}

/// Accepts or reopens a finding, and returns the stored keys.
pub fn toggle(key: String, accepted: &BTreeSet<String>) -> BTreeSet<String> {
    let keys = accepted ^ &BTreeSet::from([key]);
    browser::store(ACCEPTED, &serde_json::json!(keys).to_string());
    keys
}

/// `$.consumerGroups[3].broker` as `$.consumerGroups[].broker`.
fn without_indexes(path: &str) -> String {
    let mut parts = path.split('[');
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        out.push('[');
        let rest = part.trim_start_matches(|c: char| c.is_ascii_digit());
        out.push_str(if rest.starts_with(']') { rest } else { part });
    }
    out
}

/// The message arguments that name the subject of a finding.
const SUBJECTS: [&str; 4] = ["group", "broker", "home", "transaction"];
const ACCEPTED: &str = "orrery.accepted";

#[cfg(test)]
mod tests {
    use orrery::volume::report::analyze;
    use orrery::volume::{File, Volume};

    use super::*;

    #[test]
    fn an_entry_keeps_its_key_at_another_index() {
        let keys = |entries: &str| {
            let text = format!(
                r#"{{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"t","controller":"b",
                "brokers":[{{"id":"b","health":"alive","lastSeen":"t"}}],"partitions":[],"consumerGroups":[{entries}]}}"#
            );
            let report = analyze(&Volume::read(vec![File::new("assignment.json", text)]));
            let unknown = report.findings.iter();
            let unknown = unknown.filter(|finding| finding.code() == "entry-names-unknown-broker");
            unknown.map(key).collect::<Vec<_>>()
        };
        let entry = |group: &str| format!(r#"{{"groupId":"{group}","broker":"x","epoch":1}}"#);
        let (first, second) = (entry("a"), entry("b"));
        let mut turned = keys(&format!("{second},{first}"));
        turned.reverse();
        let straight = keys(&format!("{first},{second}"));
        assert_eq!(straight, turned);
        assert_eq!(
            straight.first().map(String::as_str),
            Some("entry-names-unknown-broker\nassignment.json\n$.consumerGroups[].broker\na\nx")
        );
    }

    #[test]
    fn only_list_indexes_are_left_out_of_a_path() {
        let path = r#"$["beans[7]"].list[12]["0"]"#;
        assert_eq!(without_indexes(path), r#"$["beans[]"].list[]["0"]"#);
    }
}
