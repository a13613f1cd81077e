//! Findings that a person has accepted, kept in this browser.

use std::collections::BTreeSet;

use orrery::base::messages::Arg;
use orrery::volume::Finding;

use crate::platform::browser;

/// What stands for a finding in every snapshot of the same cluster: its code, its file, its JSON path and
/// whom it is about. A group keeps its finding when its entry gets another place in the list.
pub fn key(finding: &Finding) -> String {
    let about = finding
        .message
        .args
        .iter()
        .filter_map(|(name, value)| match value {
            Arg::Text(text) if ABOUT.contains(name) => Some(text.as_str()),
            _ => None,
        });
    // An entry also names the home of its group, which changes with the brokers.
    let about: Vec<&str> = about.take(2).collect();
    let path = finding.path.as_deref().unwrap_or_default();
    let path = if about.is_empty() {
        path.to_owned()
    } else {
        without_places(path)
    };
    [finding.code(), &finding.file, &path, &about.join("\n")].join("\n")
}

/// The accepted keys.
pub fn load() -> BTreeSet<String> {
    serde_json::from_str(&browser::kept(ACCEPTED).unwrap_or_default()).unwrap_or_default()
}

/// Keeps these keys.
pub fn keep(keys: &BTreeSet<String>) {
    browser::keep(ACCEPTED, &serde_json::json!(keys).to_string());
}

/// `$.consumerGroups[3].broker` as `$.consumerGroups[].broker`.
fn without_places(path: &str) -> String {
    let mut parts = path.split('[');
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        out.push('[');
        let rest = part.trim_start_matches(|sign: char| sign.is_ascii_digit());
        out.push_str(if rest.starts_with(']') { rest } else { part });
    }
    out
}

/// Arguments of a sentence that say whom it is about.
const ABOUT: [&str; 4] = ["group", "broker", "home", "transaction"];
const ACCEPTED: &str = "orrery.accepted";

#[cfg(test)]
mod tests {
    use orrery::volume::report::analyze;
    use orrery::volume::{File, FileKind, Volume};

    use super::*;

    #[test]
    fn an_entry_keeps_its_key_at_another_place() {
        let keys = |entries: &str| {
            let text = format!(
                r#"{{"controllerEpoch":1,"assignmentVersion":1,"generatedAt":"t","controller":"b",
                "brokers":[{{"id":"b","health":"alive","lastSeen":"t"}}],"partitions":[],"consumerGroups":[{entries}]}}"#
            );
            let report = analyze(&Volume::read(vec![File {
                path: "assignment.json".to_owned(),
                kind: FileKind::File,
                text: Some(text),
                problem: None,
            }]));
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
    fn only_places_in_lists_are_left_out_of_a_path() {
        let path = r#"$["beans[7]"].list[12]["0"]"#;
        assert_eq!(without_places(path), r#"$["beans[]"].list[]["0"]"#);
    }
}
