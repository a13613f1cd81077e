//! Says what is wrong in a snapshot of kaas or Kafka, and exits as `kaas-orrery analyze` does.
//!
//! Usage: `cargo run --example check SNAPSHOT`
#![allow(clippy::disallowed_methods, reason = "a program reads its input")]

use std::process::ExitCode;

use orrery::{AnalyzeOptions, Report, Snapshot, analyze};

fn main() -> ExitCode {
    check().unwrap_or_else(|error| {
        eprintln!("{error}");
        ExitCode::from(2)
    })
}

fn check() -> Result<ExitCode, Box<dyn std::error::Error>> {
    let path = std::env::args().nth(1).ok_or("Usage: check SNAPSHOT")?;
    let snapshot = Snapshot::open(&std::fs::read(&path)?, &path)?;
    let report = analyze(&snapshot, AnalyzeOptions::default())?;
    let assessment = report.assessment();
    println!("{}", assessment.answer.conclusion);
    for finding in assessment.findings.iter() {
        println!("{}: {}", finding.code, finding.message);
    }
    if let Report::Kaas(kaas) = &report {
        for group in kaas.groups.iter() {
            println!("{:?} last committed at {:?}", group.group_id, group.last_commit_at);
        }
    }
    Ok(assessment.gate.exit_code.into())
}
