//! The difference between two volumes.

use orrery_analysis::volume::diff::LazyDiff;
use orrery_analysis::volume::{File, FileKind, Volume};
use serde_json::json;

use super::{SNAPSHOTS, assignment, assignment_file};
use crate::samples::volume as snapshot;

#[test]
fn diff_of_identical_volumes_is_empty() {
    for name in SNAPSHOTS {
        let volume = snapshot(name);
        let same = diff(&volume, &volume);
        assert_eq!((same.moved, same.only_before, same.only_after), (vec![], vec![], vec![]));
    }
}

#[test]
fn diff_reports_moves_with_reasons() {
    let moved = |before: &str, after: &str| {
        let diff = diff(&assignment(before), &assignment(after));
        let moved = diff.moved.iter().map(|moved| {
            let value = serde_json::to_value(moved).unwrap();
            let word = |name: &str| value[name].as_str().unwrap_or("-").to_owned();
            let [group, from, to, rule, code] = ["groupId", "from", "to", "rule", "code"].map(word);
            format!("{group}: {from} > {to} {code} ({rule}) {}", word("reason"))
        });
        moved.collect::<Vec<_>>()
    };
    // group-1 hashes to kaas-1 of three, group-0 to kaas-2.
    let three = "kaas-0 alive, kaas-1 alive, kaas-2 alive |";
    let down = "kaas-0 alive, kaas-1 dead, kaas-2 alive |";
    let entry = |rows: &str, entries: &str| format!("{rows} {entries}");
    assert_eq!(
        moved(&entry(three, "group-1=kaas-1"), &entry(down, "")),
        [
            "group-1: kaas-1 > kaas-2 move-entry-retired (retire-entry) kaas-1 is dead; the group is unpinned and goes to its fallback broker."
        ]
    );
    assert_eq!(
        moved(&entry(down, ""), &entry(three, "group-1=kaas-1")),
        [
            "group-1: kaas-2 > kaas-1 move-home-back (divisor) Its preferred broker, kaas-1, is alive again."
        ]
    );
    assert_eq!(
        moved(
            &entry(three, "group-1=kaas-1"),
            &entry(&down.replace("dead", "draining"), "group-1=kaas-2")
        ),
        [
            "group-1: kaas-1 > kaas-2 move-entry-repicked (first-entry) kaas-1 is draining; the group is pinned to its fallback broker."
        ]
    );
    assert_eq!(
        moved(&entry(three, "group-1=kaas-1"), &entry(three, "group-1=kaas-0")),
        [
            "group-1: kaas-1 > kaas-0 move-entry-changed (explicit-entry-wins) The pin changed from kaas-1 to kaas-0, although kaas-1 is alive."
        ]
    );
    // Placement by hash: the group has an offsets file on both sides and no entry.
    let by_hash = |before: &str, after: &str| {
        let known = |text: &str| {
            let file = File {
                path: "__consumer_offsets/group-1.json".to_owned(),
                kind: FileKind::File,
                text: Some("{}".to_owned()),
                problem: None,
                ..File::default()
            };
            Volume::read(vec![assignment_file(text), file])
        };
        let diff = diff(&known(before), &known(after));
        let moved = diff.moved.iter().map(|moved| {
            let side =
                |broker: &Option<std::sync::Arc<str>>| broker.as_deref().unwrap_or("-").to_owned();
            format!(
                "{} > {} {} {}",
                side(&moved.from),
                side(&moved.to),
                moved.rule.as_str(),
                moved.reason.text()
            )
        });
        moved.collect::<Vec<_>>()
    };
    assert_eq!(
        by_hash(three, down),
        ["kaas-1 > kaas-2 alternate kaas-1 is dead; the group goes to its fallback broker."]
    );
    assert_eq!(
        by_hash(down, three),
        ["kaas-2 > kaas-1 divisor Its preferred broker, kaas-1, is alive again."]
    );
    assert_eq!(
        by_hash(down, &down.replace("kaas-2 alive", "kaas-2 dead")),
        ["kaas-2 > kaas-0 alternate Its fallback broker, kaas-2, is dead; another one takes over."]
    );
    assert_eq!(
        by_hash(three, "kaas-0 alive, kaas-1 alive, kaas-2 alive, kaas-3 alive, kaas-4 alive |"),
        [
            "kaas-1 > kaas-0 divisor The broker list changed (3 before, 5 now), which changes placement by hash."
        ]
    );
    assert_eq!(by_hash(three, "broken"), ["kaas-1 > - acceptance There is no valid assignment."]);
    assert_eq!(
        by_hash("broken", three),
        ["- > kaas-1 acceptance A valid assignment is available again."]
    );
}

#[test]
fn diff_lists_added_and_removed_groups() {
    let diff = LazyDiff::of(&assignment("a alive | x=a, y=a"), &assignment("a alive | y=a, z=a"));
    let value = json!({"moved": diff.moves(0..usize::MAX), "onlyBefore": diff.only_before, "onlyAfter": diff.only_after, "totals": diff.totals(), "gaps": diff.gaps, "reversed": diff.reversed});
    let gap = orrery_analysis::volume::Gap::AssignmentOnly.message().text();
    assert_eq!(
        value,
        json!({

            "moved": [],
            "onlyBefore": ["x"],
            "onlyAfter": ["z"],
            "gaps": {"before": [&gap], "after": [&gap]},
            "reversed": false,
            "totals": {"groups": 3, "moved": 0, "stayed": 3, "onlyBefore": 1, "onlyAfter": 1},
        })
    );
}

pub struct Diff {
    pub moved: Vec<orrery_model::kaas::movement::Move>,
    pub only_before: Vec<std::sync::Arc<str>>,
    pub only_after: Vec<std::sync::Arc<str>>,
}

pub fn diff(before: &Volume, after: &Volume) -> Diff {
    let diff = LazyDiff::of(before, after);
    Diff {
        moved: diff.moves(0..usize::MAX),
        only_before: diff.only_before,
        only_after: diff.only_after,
    }
}
