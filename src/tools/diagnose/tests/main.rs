//! Diagnosis of logs and settings.
#![allow(
    clippy::as_conversions,
    clippy::disallowed_methods,
    clippy::disallowed_types,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::string_slice,
    clippy::unreachable,
    clippy::unwrap_used,
    reason = "tests read files and fail by panicking"
)]

mod answers;
mod application;
mod combined;
mod coverage;
mod errors;
mod evidence;
mod failed_records;
mod field;
mod kaas;
mod layouts;
mod limits;
mod reasons;
mod recorded;
mod replays;
mod restarts;
mod rules;
mod seen;
mod settings;
mod settings_files;
mod unread;
mod variants;
mod vocabulary;

use orrery_diagnose::{Inputs, Investigation, Options, Report};
use orrery_testing::tests;

fn inputs(files: &[impl AsRef<[u8]>]) -> Inputs {
    let mut inputs = Inputs::default();
    for (index, bytes) in files.iter().enumerate() {
        inputs.add(&format!("input-{index}"), bytes.as_ref());
    }
    inputs
}

fn diagnose(files: &[impl AsRef<[u8]>]) -> Report {
    inputs(files).report(Options::default())
}

fn investigate(files: &[impl AsRef<[u8]>]) -> Investigation {
    inputs(files).investigate(Options::default())
}

fn case(path: &str) -> Vec<u8> {
    std::fs::read(tests().join("cases").join(path)).unwrap()
}

fn sample(number: &str) -> String {
    String::from_utf8(case(&format!("logs/reports/{number}/input.log"))).unwrap()
}

/// `group cause member confidence` for each diagnosis, or else the status and its reasons.
fn outline(report: &Report) -> String {
    let diagnoses = report.diagnoses.iter().map(|found| {
        let [group, member] =
            [&found.group_id, &found.member].map(|name| name.as_deref().unwrap_or("-"));
        format!("{group} {} {member} {:?}", found.cause.id(), found.confidence)
    });
    let status = report.diagnoses.is_empty().then(|| format!("{:?}", report.status));
    let unexplained = report.unexplained.iter().map(|remark| remark.text.key.id.to_owned());
    diagnoses.chain(status).chain(unexplained).collect::<Vec<_>>().join("; ")
}

#[track_caller]
fn assert_none(differences: &[String]) {
    assert!(differences.is_empty(), "\n{}", differences.join("\n"));
}

/// The steps and the notes of the first cause.
fn advice(log: impl AsRef<[u8]>) -> Vec<String> {
    let answer = investigate(&[log]).causes[0].answer();
    let steps = answer.steps.iter().map(|step| step.paragraph(&answer.target));
    steps.chain(answer.notes.clone()).map(|text| text.text()).collect()
}
