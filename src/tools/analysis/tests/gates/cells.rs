//! Changes each field and table cell of real snapshots in turn. Either a restart makes that change, or the answer names it.

use std::collections::BTreeSet;
use std::rc::Rc;

use orrery_analysis::problem::Standing;
use orrery_input::copy::Extras;
use orrery_input::open;
use orrery_input::tables::Tables;
use orrery_input::volume::{File, Volume};
use orrery_model::base::messages::Locale;
use orrery_testing::random::Random;
use orrery_testing::tests;
use serde_json::Value;

use super::guide::{self, Inputs, Read};

/// What a restart and the traffic during it may change in any way. This list shares nothing with the product's.
const FREE: &[&str] = &[
    // Leaders and in-sync sets change and recover.
    "Leader",
    "Isr",
    "Elr",
    "LastKnownElr",
    "quorum/Lag",
    "quorum/LastFetchTimestamp",
    "quorum/LastCaughtUpTimestamp",
    "follower/LogEndOffset",
    "controller",
    "partitions/broker",
    // Groups move and rebalance, and pins follow.
    "LAG",
    "CONSUMER-ID",
    "HOST",
    "CLIENT-ID",
    "COORDINATOR",
    "(ID)",
    "STATE",
    "consumerGroups/groupId",
    "consumerGroups/broker",
    "consumerGroups/epoch",
    // Pods are replaced, and transactions go on.
    "pods/instance",
    "rollout/currentRevision",
    "rollout/updateRevision",
    "rollout/updatedReplicas",
    "state",
];
/// What they may raise, and never lower.
const RISING: &[&str] = &[
    "CURRENT-OFFSET",
    "LOG-END-OFFSET",
    "quorum/LogEndOffset",
    "offsets/N",
    "nextBlock",
    "controllerEpoch",
    "assignmentVersion",
    "generatedAt",
    "brokers/lastSeen",
    "partitions/epoch",
    "fence/controller_epoch",
    "fence/assignment_version",
    "epoch",
    "N",
    "rollout/generation",
    "rollout/observedGeneration",
];

/// The words that state a new value which the answer does not quote.
const STATED_AS: [(&str, &str); 4] = [
    ("pods/ready", "no Ready pod"),
    ("TopicId", "new id"),
    ("TopicId", "new topic id"),
    ("PROTOCOL", "TYPE went"),
];

/// One value of a snapshot, and the text of its file with another value in its place.
struct Cell {
    file: usize,
    column: String,

    /// The names in its row, and its old and new value.
    subjects: Vec<String>,
    values: [String; 2],
    text: String,
}

#[test]
fn every_cell_of_kafkas_tables_is_explained_or_named() {
    let [before, after] = ["cells/kafka-before.tar.gz", "cells/kafka-after.tar.gz"].map(files);
    let cells = table_cells(&after, &mut Random::new(1));
    check(&before, &after, &cells, 14);
}

#[test]
fn every_field_of_a_volume_is_explained_or_named() {
    for (name, columns) in [("cells/kaas.tar.gz", 20), ("edited/pair-4/before.tar.gz", 19)] {
        let after = files(name);
        let mut before = after.clone();
        // The same files were also there a moment earlier.
        let manifest =
            before.iter_mut().find(|file| file.path.ends_with("kaas-orrery.json")).unwrap();
        let mut json: Value = serde_json::from_str(manifest.text.as_ref().unwrap()).unwrap();
        let ended = &mut json["parts"][0]["endedAt"];
        *ended = ended.as_str().unwrap().replace(".000Z", ".000+00:01").into();
        manifest.text = Some(json.to_string());
        check(&before, &after, &json_cells(&after, &mut Random::new(1)), columns);
    }
}

fn check(before: &[File], after: &[File], cells: &[Cell], columns_min: usize) {
    let before = read(before).unwrap();
    assert_eq!(said(&before, after), "");
    let cells = Vec::from_iter(cells.iter().filter(|cell| !FREE.contains(&&*cell.column)));
    let columns = BTreeSet::from_iter(cells.iter().map(|cell| &cell.column));
    assert!(columns.len() >= columns_min, "{columns:?}");
    let mut unnamed = Vec::new();
    for cell in cells {
        let mut changed = after.to_vec();
        changed[cell.file].text = Some(cell.text.clone());
        let (said, path) = (said(&before, &changed), &after[cell.file].path);
        let name = path.rsplit('/').next().unwrap().trim_end_matches(".json");
        let has_subject =
            has_word(&said, name) || cell.subjects.iter().any(|word| has_word(&said, word));
        let stated =
            STATED_AS.iter().filter(|(column, _)| *column == cell.column).map(|(_, words)| *words);
        let has_value =
            cell.values.iter().map(String::as_str).chain(stated).any(|word| has_word(&said, word));
        // A table that the change makes unreadable stops the gate, and has no value to name.
        let is_refused = said.contains(&format!("After: {path}, line "));
        if !(has_subject && has_value || is_refused) {
            unnamed.push(format!(
                "{path}: {} {:?} {:?}: {said}",
                cell.column, cell.subjects, cell.values
            ));
        }
    }
    assert!(unnamed.is_empty(), "{}", unnamed.join("\n"));
}

/// Whether the word stands alone in the text, and not as a part of a longer name or number.
fn has_word(text: &str, word: &str) -> bool {
    let is_inner = |ch: char| ch.is_alphanumeric() || ch == '_';
    let has = |text: &str| {
        text.match_indices(word).any(|(at, _)| {
            !text[..at].ends_with(is_inner) && !text[at + word.len()..].starts_with(is_inner)
        })
    };
    // A large number has separators.
    has(text) || has(&text.replace(',', ""))
}

/// All that the gate says is new, or why it cannot read the snapshot. It is empty only if "nothing got worse".
fn said((before, old): &(Read, Extras), after: &[File]) -> String {
    let (after, new) = match read(after) {
        Ok(read) => read,
        Err(error) => return error,
    };
    let inputs = Inputs { earlier: None, pair: [before, &after], extras: [old, &new] };
    let (judgement, offsets, answer) = match guide::judge(&inputs, None, "worse", &[]) {
        Ok(result) => result,
        Err(error) => return error.text(),
    };
    let problems =
        judgement.problems().unwrap().into_iter().filter(|one| one.status != Standing::Known);
    let said = String::from_iter(
        problems.map(|one| one.text).chain(judgement.gate.reasons).map(|text| text.text() + " "),
    );
    assert_eq!(said.is_empty(), guide::text(&answer).contains("nothing got worse"), "{said}");
    let facts = answer.harms.iter().flat_map(|harm| &harm.facts).filter(|_| !said.is_empty());
    let facts = String::from_iter(facts.map(|fact| fact.text() + " "));
    // The table of an answer has the partitions and their offsets.
    let rows = offsets.lost.iter().chain(&offsets.reset);
    let rows = String::from_iter(
        rows.map(|row| format!("{} {} {} {:?} ", row.topic, row.partition, row.before, row.after)),
    );
    said + &facts + &rows
}

fn files(name: &str) -> Vec<File> {
    let bytes = std::fs::read(tests().join("cases/evidence").join(name)).unwrap();
    let opened = open(&bytes, name).unwrap();
    match opened.is_tables(name) {
        true => opened.into_tables(name).unwrap(),
        false => opened.into_files(name, Locale::English).unwrap(),
    }
}

fn read(files: &[File]) -> Result<(Read, Extras), String> {
    if files.iter().any(|file| file.path.ends_with("assignment.json")) {
        let (volume, extras) = Volume::read_copy(files.to_vec(), Locale::English);
        return Ok((Read::Volume(Rc::new(volume)), extras));
    }
    let (tables, extras) = Tables::read_copy(files).map_err(|error| error.message().text())?;
    Ok((Read::Tables(tables.into()), extras))
}

/// Another value of the same form. It is lower if the column may rise.
fn altered(column: &str, value: &str, random: &mut Random) -> String {
    if RISING.contains(&column) {
        return match value.parse::<i64>() {
            Ok(number) => (number / (2 + random.below(8) as i64)).min(number - 1).to_string(),
            Err(_) => value.replacen("202", "201", 1),
        };
    }
    let at = value.rfind(|ch: char| ch.is_ascii_alphanumeric()).unwrap();
    let old = value.as_bytes()[at];
    let others = Vec::from_iter(
        if old.is_ascii_digit() { b'1'..=b'9' } else { b'a'..=b'z' }.filter(|ch| *ch != old),
    );
    let new = others[random.below(others.len() as u64) as usize];
    format!("{}{}{}", &value[..at], char::from(new), &value[at + 1..])
}

fn table_cells(files: &[File], random: &mut Random) -> Vec<Cell> {
    let mut cells = Vec::new();
    for (file, table) in files.iter().enumerate().filter(|(_, file)| file.path.ends_with(".txt")) {
        let text = table.text.as_deref().unwrap();
        let mut header = Vec::new();
        for line in text.lines() {
            let words = Vec::from_iter(line.split_whitespace());
            let named: Vec<(String, &str)> = match words.first() {
                None => continue,
                Some(&"GROUP" | &"NodeId") => {
                    header = words;
                    continue;
                }
                Some(&"Topic:") => {
                    let fields = line.split('\t').filter_map(|field| field.split_once(": "));
                    let settings = |(name, value)| match name {
                        "Configs" => Vec::from_iter(
                            str::split(value, ',').filter_map(|one| one.split_once('=')),
                        ),
                        _ => vec![(name, value)],
                    };
                    fields
                        .flat_map(settings)
                        .map(|(name, value)| (name.to_owned(), value))
                        .collect()
                }
                Some(_) => {
                    let prefix = |name: &str| match words.last() {
                        _ if header[0] == "GROUP" => "",
                        Some(&"Follower" | &"Observer") if name == "LogEndOffset" => "follower/",
                        _ => "quorum/",
                    };
                    header
                        .iter()
                        .zip(&words)
                        .map(|(name, word)| (format!("{}{name}", prefix(name)), *word))
                        .collect()
                }
            };
            let mut subjects = vec![named[0].1.to_owned()];
            match header.first() {
                Some(&"NodeId") => subjects.push("quorum".to_owned()),
                _ => subjects.extend(
                    named
                        .iter()
                        .filter(|(column, _)| column == "TOPIC")
                        .map(|(_, name)| (*name).to_owned()),
                ),
            }
            for (column, value) in
                named.into_iter().filter(|(_, value)| value.contains(char::is_alphanumeric))
            {
                let (new, start) =
                    (altered(&column, value, random), value.as_ptr().addr() - text.as_ptr().addr());
                cells.push(Cell {
                    file,
                    column,
                    text: format!(
                        "{}{new:width$}{}",
                        &text[..start],
                        &text[start + value.len()..],
                        width = value.len()
                    ),

                    subjects: Vec::from_iter(
                        subjects.iter().cloned().chain((value == subjects[0]).then(|| new.clone())),
                    ),
                    values: [value.to_owned(), new],
                });
            }
        }
    }
    cells
}

fn json_cells(files: &[File], random: &mut Random) -> Vec<Cell> {
    let mut cells = Vec::new();
    for (file, text) in
        files.iter().enumerate().filter_map(|(index, file)| Some((index, file.text.as_ref()?)))
    {
        let mut json: Value = serde_json::from_str(text).unwrap();
        for keys in leaves(&json) {
            // These fields of the manifest describe the snapshot, and not the cluster.
            if ["format", "source", "parts"].contains(&&*keys[0]) {
                continue;
            }
            let column = column_of(&keys);
            let pointer =
                String::from_iter(keys.iter().map(|key| format!("/{}", key.replace('/', "~1"))));
            let old = json.pointer(&pointer).unwrap().clone();
            let new = match &old {
                Value::String(text) => altered(&column, text, random).into(),
                Value::Bool(flag) => Value::Bool(!flag),
                number => {
                    altered(&column, &number.to_string(), random).parse::<i64>().unwrap().into()
                }
            };
            let values = [&old, &new].map(|value| value.to_string().replace('"', ""));
            let row = json.pointer(pointer.rsplit_once('/').unwrap().0).unwrap();
            let names = ["id", "topic"].into_iter().filter_map(|key| row.get(key)?.as_str());
            let mut subjects = Vec::from_iter(names.map(str::to_owned));
            subjects.extend(keys.iter().filter(|key| key.contains('-')).cloned());
            subjects.extend((keys[0] == "rollout").then(|| "StatefulSet".to_owned()));
            *json.pointer_mut(&pointer).unwrap() = new;
            cells.push(Cell { file, column, subjects, values, text: json.to_string() });
            *json.pointer_mut(&pointer).unwrap() = old;
        }
    }
    cells
}

/// The keys that lead to each value.
fn leaves(json: &Value) -> Vec<Vec<String>> {
    let children: Vec<(String, &Value)> = match json {
        Value::Object(fields) => fields.iter().map(|(key, value)| (key.clone(), value)).collect(),
        Value::Array(items) => {
            items.iter().enumerate().map(|(index, item)| (index.to_string(), item)).collect()
        }
        Value::Null => Vec::new(),
        _ => return vec![Vec::new()],
    };
    let below = |(key, child): (String, &Value)| {
        leaves(child).into_iter().map(move |rest| [vec![key.clone()], rest].concat())
    };
    children.into_iter().flat_map(below).collect()
}

/// The keys without indexes and ids. A last key that is a partition or a producer id reads `N`.
fn column_of(keys: &[String]) -> String {
    let is_id = |key: &str| key.contains(|ch: char| ch.is_ascii_digit());
    let (last, parents) = keys.split_last().unwrap();
    let names = parents.iter().map(String::as_str).filter(|key| !is_id(key));
    Vec::from_iter(names.chain([if is_id(last) { "N" } else { last }])).join("/")
}
