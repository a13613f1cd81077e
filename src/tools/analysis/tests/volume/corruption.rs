//! The analysis of damaged, arbitrary and very large volumes.

use std::collections::{BTreeMap, BTreeSet};

use orrery_analysis::volume::report::{Report, analyze};
use orrery_analysis::volume::{File, FileKind, Volume};
use orrery_testing::Tally;
use orrery_testing::random::any_text;
use proptest::prelude::*;
use serde_json::{Value, json};

use super::diff::diff;
use super::{SNAPSHOTS, json_of, read_incrementally};
use crate::samples::{files_of, volume as snapshot};

/// Large enough that a quadratic algorithm would not finish.
#[test]
fn analyzes_a_large_malformed_volume() {
    const MANY: usize = 20_000;
    let brokers: Vec<Value> = (0..MANY)
        .map(|at| json!({"id": format!("b-{at}"), "health": if at % 3 == 0 { "alive" } else { "dead" }, "lastSeen": ""}))
        .collect();
    let groups: Vec<Value> = (0..MANY)
        .map(|at| json!({"groupId": format!("d{}/g-{at}", at % 7), "broker": format!("b-{}", at * 7), "epoch": 1}))
        .collect();
    let assignment = json!({
        "controllerEpoch": 1, "assignmentVersion": 2, "generatedAt": "2026-09-07T03:15:44Z", "controller": "",
        "brokers": brokers, "partitions": [], "consumerGroups": groups,
    });
    let file = |path: String, text: &str| File {
        path,
        kind: FileKind::File,
        text: Some(text.to_owned()),
        problem: None,
        ..File::default()
    };
    let mut files = vec![file("assignment.json".to_owned(), &assignment.to_string())];
    let entry = r#"{"pid":1099511627787,"epoch":0,"state":"Ongoing","groups":["d0/g-0","x"]}"#;
    let slot: Vec<String> = (0..MANY).map(|at| format!("\"t-{at}\":{entry}")).collect();
    files.push(file("txn_state/slot-1.json".to_owned(), &format!("{{{}}}", slot.join(","))));
    for at in 0..MANY {
        files.push(file(format!("__consumer_offsets/d{}/g-{at}.json", at % 5), r#"{"t/0":1}"#));
        files.push(file(
            format!("__consumer_offsets/G-{}.json", at / 2 * 3 + at % 2),
            "[{\"t/07\":-1}]",
        ));
        files.push(file(format!("producer_ids/b-{at}.json"), "{\"nextBlock\":1}"));
        files.push(file(format!("producer_fences/from-b-{at}.json"), "{\"x\":1}"));
        let marker = format!(
            r#"{{"transactionalId":"t-{at}","producerId":1099511627787,"producerEpoch":-1,"commit":true,"coordinatorEpoch":0,"partitions":[]}}"#
        );
        files.push(file(format!("marker_queue/to-b-{at}/1-0.json"), &marker));
    }
    let volume = Volume::read(files.clone());
    assert!(format!("{:?}", read_incrementally(&files)) == format!("{volume:?}"));
    let report = analyze(&volume);
    assert_eq!(
        (report.brokers.len(), report.groups.len(), report.transactions.len()),
        (MANY, 2 * MANY, MANY)
    );
    assert_eq!(diff(&volume, &Volume::default()).moved.len(), 2 * MANY);
}

const FINDINGS: &str = "a finding has a message and advice";
const GROUPS: &str = "no group is listed twice";
const MOVES: &str = "a diff moves the groups whose owners differ";

/// Files are truncated, overwritten, emptied, renamed or turned into directories.
#[test]
fn analysis_survives_corruption() {
    let samples = BTreeMap::from(SNAPSHOTS.map(|name| {
        let whole = snapshot(name);
        let report = analyze(&whole);
        (name, (files_of(name), whole, report))
    }));
    let tally = Tally::new(&[FINDINGS, GROUPS, MOVES]);
    proptest!(orrery_testing::random::property(400), |(
        name in prop::sample::select(SNAPSHOTS.to_vec()),
        damages in prop::collection::vec(damage(), 1..12),
    )| {
        let (files, whole, before) = &samples[name];
        let mut files = files.clone();
        for damage in damages {
            damage.apply(&mut files);
        }
        let volume = Volume::read(files.clone());
        prop_assert_eq!(format!("{:?}", read_incrementally(&files)), format!("{volume:?}"));
        let report = analyze(&volume);
        let value: Value = serde_json::from_str(&json_of(&report)).unwrap();
        prop_assert_eq!(value["findings"].as_array().unwrap().len(), report.findings.len());
        check(&tally, &report)?;
        // A diff moves exactly the groups whose owner the two reports show differently.
        let (there, back) = (diff(whole, &volume), diff(&volume, whole));
        let owners: BTreeMap<&str, _> = report.groups.iter().map(|group| (group.group_id.as_str(), &group.coordinator)).collect();
        let differ = before.groups.iter().filter(|group| owners.get(group.group_id.as_str()).is_some_and(|owner| **owner != group.coordinator));
        let differ: Vec<&str> = differ.map(|group| group.group_id.as_str()).collect();
        let known = |id: &str| owners.contains_key(id) && before.groups.iter().any(|group| group.group_id == id);
        let moved: Vec<&str> = there.moved.iter().map(|moved| &*moved.group_id).filter(|id| known(id)).collect();
        tally.count_if(MOVES, !differ.is_empty());
        prop_assert_eq!(moved, differ);
        let reversed: Vec<_> = back.moved.iter().map(|moved| (&moved.group_id, &moved.to, &moved.from)).collect();
        let forward: Vec<_> = there.moved.iter().map(|moved| (&moved.group_id, &moved.from, &moved.to)).collect();
        prop_assert_eq!(reversed, forward);
    });
}

/// Files of any name and any text.
#[test]
fn analysis_survives_arbitrary_files() {
    let tally = Tally::new(&[FINDINGS, GROUPS]);
    proptest!(orrery_testing::random::property(400), |(files in prop::collection::vec(any_file(), 0..20))| {
        check(&tally, &analyze(&Volume::read(files)))?;
    });
}

fn check(tally: &Tally<&str>, report: &Report) -> Result<(), TestCaseError> {
    let groups: BTreeSet<&str> =
        report.groups.iter().map(|group| group.group_id.as_str()).collect();
    tally.count_if(GROUPS, report.groups.len() > 1);
    prop_assert_eq!(groups.len(), report.groups.len());
    for finding in &report.findings {
        tally.count(FINDINGS);
        prop_assert!(!finding.message.text().is_empty() && !finding.advice().is_empty());
    }
    Ok(())
}

#[derive(Clone, Debug)]
struct Damage {
    file: prop::sample::Index,
    position: prop::sample::Index,
    kind: u8,
    text: String,
}

impl Damage {
    fn apply(&self, files: &mut Vec<File>) {
        if files.is_empty() {
            return;
        }
        let at = self.file.index(files.len());
        let file = &mut files[at];
        let text: Vec<char> = file.text.clone().unwrap_or_default().chars().collect();
        let position = self.position.index(text.len() + 1);
        match self.kind {
            0 => file.text = Some(text[..position].iter().collect()),
            1 => file.text = Some(self.text.clone()),
            2 => {
                let mut text = text;
                for (offset, ch) in self.text.chars().enumerate() {
                    if let Some(slot) = text.get_mut(position + offset) {
                        *slot = ch;
                    }
                }
                file.text = Some(text.into_iter().collect());
            }
            3 => file.text = None,
            4 => file.kind = FileKind::Dir,
            5 => file.path.push_str(&self.text),
            6 => {
                let other = self.position.index(files.len());
                let text = files[other].text.clone();
                files[at].text = text;
            }
            7 => {
                // Replace the first number with a boundary value.
                let text: String = text.iter().collect();
                let number = [
                    "9223372036854775807",
                    "-9223372036854775808",
                    "0",
                    "-1",
                    "4294967295",
                    "32767",
                ][self.position.index(6)];
                let digit = text.find(|ch: char| ch.is_ascii_digit()).unwrap_or(text.len());
                let rest = text[digit..].trim_start_matches(|ch: char| ch.is_ascii_digit());
                file.text = Some(format!("{}{number}{rest}", &text[..digit]));
            }
            _ => {
                files.remove(at);
            }
        }
    }
}

fn damage() -> impl Strategy<Value = Damage> {
    let text = prop_oneof![
        any_text(),
        prop::sample::select(vec![
            "", "{", "null", "[]", "{}", "\u{feff}", "\0", "[[[[", "\"", "-", "/", ".json",
            "\u{202e}"
        ])
        .prop_map(str::to_owned),
    ];
    (any::<prop::sample::Index>(), any::<prop::sample::Index>(), 0u8..9, text)
        .prop_map(|(file, position, kind, text)| Damage { file, position, kind, text })
}

fn any_file() -> impl Strategy<Value = File> {
    let folder = prop::sample::select(vec![
        "",
        "__cluster/",
        "__consumer_offsets/",
        "__consumer_offsets/a/",
        "txn_state/",
        "producer_ids/",
        "producer_fences/",
        "marker_queue/to-kaas-0/",
        "../",
        "/",
    ]);
    let name = prop_oneof![
        any_text(),
        prop::sample::select(vec![
            "assignment.json",
            "assignment.json.tmp",
            ".json",
            "slot-0.json",
            "slot-99999999999.json",
            "kaas-0.json",
            "from-kaas-0.json",
            "1-0.json",
            "\u{e9}.json",
            "e\u{301}.json",
            "STRASSE.json",
            "straße.json",
        ])
        .prop_map(str::to_owned),
    ];
    let text = prop_oneof![
        any_text(),
        prop::sample::select(vec![
            r#"{"offsets":{"t/0":1}}"#, r#"{"a":{"pid":-1,"epoch":-1,"state":"Ongoing","ongoingSinceMs":-9223372036854775808,"transactionTimeoutMs":2147483647}}"#,
            r#"[0,0,"","",[["","alive",""]],[],[["","",0]]]"#, r#"[9223372036854775807,-1,"9999-12-31T23:59:59Z","",[],[]]"#,
            r#"{"nextBlock":-9223372036854775808}"#, r#"{"x":1}"#,
        ])
        .prop_map(str::to_owned),
    ];
    let kind = prop_oneof![4 => Just(FileKind::File), 1 => Just(FileKind::Dir)];
    (folder, name, kind, prop::option::of(text)).prop_map(|(folder, name, kind, text)| File {
        path: format!("{folder}{name}"),
        kind,
        text,
        problem: None,
        ..File::default()
    })
}
