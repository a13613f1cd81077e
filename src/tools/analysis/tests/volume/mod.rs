//! The analysis of kaas volumes.

mod corruption;
mod diff;
mod reading;
mod sample_reports;

use orrery_analysis::volume::report::{Report, analyze};
use orrery_analysis::volume::{File, FileKind, Reader, Volume};
use serde_json::{Value, json};

use crate::samples::volume;

const SNAPSHOTS: [&str; 3] = ["healthy", "mid-rollout", "messy"];

/// Reads in batches, as the page does.
fn read_incrementally(files: &[File]) -> Volume {
    let mut reader = Reader::of(files.iter().map(|file| file.path.as_str()));
    files.iter().for_each(|file| reader.take(file.view()));
    while reader.step() {}
    reader.finish()
}

/// `kaas-0 alive, kaas-1 dead | group=broker, …` as a volume; anything else as a broken file.
fn assignment(text: &str) -> Volume {
    Volume::read(vec![assignment_file(text)])
}

fn assignment_file(text: &str) -> File {
    let json = text.split_once('|').map(|(rows, entries)| {
        let brokers: Vec<Value> = rows
            .split(',')
            .map(|row| row.trim().split_once(' ').unwrap())
            .map(|(id, health)| json!({"id": id, "health": health, "lastSeen": ""}))
            .collect();
        let groups: Vec<Value> = entries
            .split(',')
            .filter_map(|entry| entry.trim().split_once('='))
            .map(|(group, broker)| json!({"groupId": group, "broker": broker, "epoch": 1}))
            .collect();
        json!({
            "controllerEpoch": 1, "assignmentVersion": 2, "generatedAt": "", "controller": "",
            "brokers": brokers, "partitions": [], "consumerGroups": groups,
        })
    });
    let text = json.map_or_else(|| text.to_owned(), |json| json.to_string());
    File {
        path: "assignment.json".to_owned(),
        kind: FileKind::File,
        text: Some(text),
        problem: None,
        ..File::default()
    }
}

fn line_of(finding: &orrery_analysis::volume::Problem) -> String {
    let severity = serde_json::to_value(finding.kind.severity).unwrap();
    let mut line = format!("{} {} {}", severity.as_str().unwrap(), finding.code(), finding.file);
    if let Some(path) = &finding.path {
        line += &format!(" {path}");
    }
    if let Some(at) = finding.at {
        line += &format!(" {}:{}", at.line, at.column);
    }
    line
}

fn json_of(report: &Report) -> String {
    serde_json::to_string(report).unwrap()
}

fn report_of(name: &str) -> Value {
    serde_json::to_value(analyze(&volume(name))).unwrap()
}
