//! Redaction removes every name and changes nothing else.

use orrery_analysis::assessment::Conditions;
use std::collections::{BTreeMap, BTreeSet};

use orrery_analysis::plan::{PlanOptions, parse_changes, rollout_of_volume};
use orrery_analysis::redact::Redaction;
use orrery_analysis::volume::report::{LazyReport, Options, analyze};
use orrery_analysis::volume::{File, FileKind, Volume};
use orrery_measure::answer::{Answer, Step, Target};
use orrery_measure::arguments::ArgumentError;
use orrery_testing as support;
use serde_json::Value;

use crate::samples::volume;

#[test]
fn removes_all_names_and_preserves_structure() {
    for name in ["healthy", "mid-rollout", "messy"] {
        let volume = volume(name);
        let names = names(&volume);
        let mut redaction = Redaction::of(&[&volume]);
        let mut report = analyze(&volume);
        let before = serde_json::to_value(&report).unwrap();
        assert!(names.len() > 30 && names.iter().all(|name| contains_name(&before, name)));
        redaction.report(&mut report);
        compare(&names, &before, &serde_json::to_value(&report).unwrap());

        let empty = Volume::default();
        let mut moved =
            orrery_analysis::volume::diff::LazyDiff::of(&volume, &empty).moves(0..usize::MAX);
        let before = serde_json::to_value(&moved).unwrap();
        Redaction::of(&[&volume, &empty]).moves(&mut moved);
        compare(&names, &before, &serde_json::to_value(&moved).unwrap());

        let changes = r#"[{"restart":"all","batch":2},{"add":"acme-9"},{"down":"acme-9"}]"#;
        let mut plan = rollout_of_volume(
            &volume,
            &parse_changes(changes, volume.accepted().unwrap()).unwrap(),
            &PlanOptions::default(),
        )
        .unwrap();
        let before = serde_json::to_value(&plan).unwrap();
        Redaction::of(&[&volume]).plan(&mut plan);
        let names = names.iter().cloned().chain(["acme-9".to_owned()]).collect();
        compare(&names, &before, &serde_json::to_value(&plan).unwrap());
    }
}

/// Steps are not in the JSON of a report, and take their names from the facts of a finding.
#[test]
fn steps_and_advice_have_the_pseudonyms_of_the_message() {
    for sample in ["mid-rollout", "messy"] {
        let volume = volume(sample);
        let names = names(&volume);
        let mut report = analyze(&volume);
        let originals = report.findings.clone();
        Redaction::of(&[&volume]).report(&mut report);
        for (original, finding) in originals.iter().zip(&report.findings) {
            for step in finding.steps() {
                assert!(finding.advice().contains(&step.prose().text()), "{step:?}");
            }
            let steps = printed(finding.steps());
            let template = printed(finding.kind.step_templates());
            let stored = finding.stored_names().unwrap_or_default();
            for name in original
                .stored_names()
                .unwrap_or_default()
                .lines()
                .filter(|name| names.contains(*name))
            {
                assert!(!stored.lines().any(|kept| kept == name), "{stored}");
                assert!(template.contains(name) || !steps.contains(name), "{name}: {steps}");
            }
        }
    }
}

#[test]
fn removes_all_names_from_the_answer() {
    for name in ["healthy", "mid-rollout", "messy"] {
        let volume = volume(name);
        let mut analyzed = LazyReport::of(&volume, Options::default());
        let before = sentences(analyzed.answer(&volume));
        let mut redaction = Redaction::of(&[&volume]);
        redaction.lazy_report(&mut analyzed);
        let after = Conditions::default()
            .judge_volume(&volume, &analyzed, Some(&redaction))
            .unwrap()
            .situation
            .compose();
        let names = names(&volume);
        assert!(names.iter().any(|name| contains_name(&before, name)));
        compare(&names, &before, &sentences(after));
    }
}

#[test]
fn redacts_errors() {
    let volume = volume("healthy");
    let changes = parse_changes(r#"{"down":"secret"}"#, volume.accepted().unwrap()).unwrap();
    let error = rollout_of_volume(&volume, &changes, &PlanOptions::default()).unwrap_err();
    let text = |error: &ArgumentError| error.problems[0].message.text();
    assert!(text(&error).starts_with("Broker \"secret\" is not in the cluster (kaas-0, "));
    let redacted = Redaction::of(&[&volume]).refusal(error);
    let known = "(broker-1, broker-2, broker-3, broker-4, broker-5)";
    assert_eq!(text(&redacted), format!("Broker \"…\" is not in the cluster {known}."));
}

/// Names in a rejected file have no pseudonym.
#[test]
fn hides_names_in_rejected_files() {
    let volume = Volume::read(vec![
        file("__consumer_offsets/a.json", r#"{"offsets":{"acme, inc/0":"acme"}}"#),
        file("__consumer_offsets/a\"b.json", r#"{"metadata":{"t\"/0":"x"}}"#),
        file("__consumer_offsets/acme.json.bak", ""),
        file("txn_state/slot-0.json", r#"{"acme":{"state":"acme"}}"#),
    ]);
    assert_eq!(
        redacted(&volume),
        [
            "__consumer_offsets/group-2.json $ The offsets file of group \"group-2\" contains no offsets.",
            "__consumer_offsets/group-2.json $.metadata[\"topic-1/0\"] Group \"group-2\" has metadata but no offset for topic-1/0.",
            "__consumer_offsets/group-1.json $.offsets[\"…/0\"] kaas cannot load the offsets of group \"group-1\": Expected an \
             integer from -9223372036854775808 to 9223372036854775807, found ….",
            "__consumer_offsets/file-1  kaas ignores this file, because its name does not end in \".json\".",
            "assignment.json  There is no assignment.json. Without it, a broker that starts coordinates no group.",
            "txn_state/slot-0.json $.… kaas cannot parse transaction slot 0: The required field \"pid\" is missing. Requests \
             for its transactional ids fail with COORDINATOR_NOT_AVAILABLE.",
        ]
    );
}

/// Covers unlisted brokers, and group ids that look like numbers, extensions or path syntax.
#[test]
fn hides_names_in_stray_files_and_keeps_numbers() {
    let file = |path: &str, text: &str| file(&format!("acme-prod/{path}"), text);
    let assignment = r#"{"assignmentVersion":3,"controller":"acme-0","controllerEpoch":1,"generatedAt":"2026-01-01T00:00:00Z","acmeTenant":1,"partitions":[],
        "brokers":[{"id":"acme-0","health":"alive","lastSeen":"2026-01-01T00:00:00Z"}],
        "consumerGroups":[{"groupId":"3","broker":"acme-0","epoch":1},{"groupId":" ","broker":"acme-0","epoch":1},
        {"groupId":"a\"][x]","broker":"acme-9","epoch":1}]}"#;
    let volume = Volume::read(vec![
        file("__cluster/assignment.json", assignment),
        file(
            "__cluster/__consumer_offsets/json.json",
            r#"{"offsets":{"orders/acme":5,"orders/3":1}}"#,
        ),
        file("__cluster/producer_ids/acme-7.json.tmp", ""),
        file("__cluster/producer_fences/from-acme-1.json", r#"{"acme":1}"#),
        file("__cluster/marker_queue/to-acme-8/acme.json.tmp", ""),
        file(
            "__cluster/txn_state/slot-4.json",
            r#"{"t":{"pid":7696581394433,"epoch":1,"state":"CompleteCommit"}}"#,
        ),
        file("notes.txt", ""),
    ]);
    support::golden("redacted.txt", &(redacted(&volume).join("\n") + "\n"));
}

/// The redacted findings, one line each.
fn redacted(volume: &Volume) -> Vec<String> {
    let mut report = analyze(volume);
    Redaction::of(&[volume]).report(&mut report);
    let shown = report.findings.iter().map(|finding| {
        let path = finding.path.as_deref().unwrap_or_default();
        format!("{} {path} {}", finding.file, finding.message.text())
    });
    shown.collect()
}

fn file(path: &str, text: &str) -> File {
    File {
        path: path.to_owned(),
        kind: FileKind::File,
        text: Some(text.to_owned()),
        problem: None,
        ..File::default()
    }
}

fn compare(names: &BTreeSet<String>, before: &Value, after: &Value) {
    let left: Vec<&String> = names.iter().filter(|name| contains_name(after, name)).collect();
    assert_eq!(left, Vec::<&String>::new());
    let mut pseudonyms = BTreeMap::new();
    assert_same_shape(before, after, &mut pseudonyms);
}

/// Asserts equal structure and numbers, and one pseudonym per name.
fn assert_same_shape(before: &Value, after: &Value, pseudonyms: &mut BTreeMap<String, String>) {
    match (before, after) {
        (Value::Object(before), Value::Object(after)) => {
            assert!(before.keys().eq(after.keys()));
            for (key, value) in before {
                assert_same_shape(value, &after[key], pseudonyms);
            }
        }
        (Value::Array(before), Value::Array(after)) => {
            assert_eq!(before.len(), after.len());
            for (before, after) in before.iter().zip(after) {
                assert_same_shape(before, after, pseudonyms);
            }
        }
        (Value::String(before), Value::String(after)) => {
            let pseudonym = pseudonyms.entry(before.clone()).or_insert_with(|| after.clone());
            assert_eq!(pseudonym, after, "{before}");
        }
        _ => assert_eq!(before, after),
    }
}

/// Whether `name` occurs as a whole word in any string.
fn contains_name(value: &Value, name: &str) -> bool {
    match value {
        Value::Object(members) => members.values().any(|value| contains_name(value, name)),
        Value::Array(items) => items.iter().any(|value| contains_name(value, name)),
        Value::String(text) => text.match_indices(name).any(|(at, _)| {
            // The sample has groups named "list" and "negative", which are also words in messages.
            if text[..at + name.len()].ends_with("broker list")
                || text[at..].starts_with("list of all findings")
                || text[at..].starts_with("negative offsets")
            {
                return false;
            }
            let part = |ch: Option<char>| ch.is_some_and(|ch| ch.is_alphanumeric() || ch == '_');
            !part(text[..at].chars().next_back()) && !part(text[at + name.len()..].chars().next())
        }),
        _ => false,
    }
}

fn printed(steps: Vec<Step>) -> String {
    let print = |step: Step| {
        format!(
            "{} {}\n",
            step.prose().text(),
            String::from_iter(step.command.clone().map(|command| command.text(&Target::default())))
        )
    };
    steps.into_iter().map(print).collect()
}

fn sentences(answer: Answer) -> Value {
    let parts =
        [vec![answer.conclusion], Vec::from_iter(answer.reason), answer.limits, answer.notes];
    let texts = parts.map(|part| Vec::from_iter(part.iter().map(|message| message.text())));
    serde_json::json!([texts, answer.steps.len(), printed(answer.steps)])
}

fn names(volume: &Volume) -> BTreeSet<String> {
    let report = analyze(volume);
    let mut names = BTreeSet::new();
    names.extend(report.brokers.iter().map(|broker| broker.id.clone()));
    names
        .extend(report.transactions.iter().map(|transaction| transaction.transactional_id.clone()));
    for group in &report.groups {
        names.insert(group.group_id.clone());
        names.extend(group.offsets.iter().map(|offset| offset.topic.clone()));
    }
    names.retain(|name| !name.is_empty());
    names
}
