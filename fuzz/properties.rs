//! Properties that hold for any input. The fuzz targets search for violations; a test replays the corpus.

use orrery_analysis::redact::Redaction;
use orrery_analysis::volume::{File, FileKind, Volume, report::analyze};
use orrery_diagnose as diagnose;
use orrery_input::archive::Limits;
use orrery_input::{Opened, open_file};
use orrery_lab::{Lab, Options, Output, Source};
use orrery_model::base::json;
use orrery_scenario::{self as scenario, Flavor, Outcome};

#[allow(dead_code, reason = "tests of the core use the rest")]
#[path = "../src/core/model/tests/oracle.rs"]
mod oracle;

/// Whatever one connection sends, another is still served, and the saved scenario replays.
pub fn lab(bytes: &[u8]) {
    const API_VERSIONS: [u8; 14] = [0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 0, 0, 0];
    for (flavor, broker) in [(Flavor::Kaas, "kaas-0"), (Flavor::Kafka, "kafka-0")] {
        let options = Options { flavor: Some(flavor), brokers: Some(1), ..Options::default() };
        let mut lab = Lab::new(Source::Empty, &options).expect("the options are valid");
        lab.set_port(broker, 9092);
        lab.connect(1, broker);
        lab.connect(2, broker);
        for (round, chunk) in (1..).zip(bytes.chunks(100)) {
            lab.receive(1, chunk);
            lab.advance_to(round * 1_500);
            lab.flushed(1);
        }
        lab.drain_output();
        lab.receive(2, &API_VERSIONS);
        assert!(matches!(lab.drain_output().as_slice(), [Output::Send(2, _)]));
        let saved = lab.scenario("lab").expect("every accepted request can be saved");
        let saved = scenario::parse(&saved.text).expect("what is written is read");
        assert_eq!(scenario::run(&saved, None).to_text("lab"), "");
    }
}

pub fn assignment(bytes: &[u8]) {
    volume("assignment.json", bytes);
    if let Ok(text) = str::from_utf8(bytes) {
        oracle::reads_assignment(text);
    }
}

/// A report does not depend on the chunks, and each diagnosis has evidence.
pub fn log(bytes: &[u8]) {
    let [whole, chunked] = [usize::MAX, 1 + bytes.len() % 61].map(|size| {
        let mut inputs = diagnose::Inputs::default();
        inputs.begin("log");
        bytes.chunks(size).for_each(|chunk| inputs.push(chunk));
        inputs.end();
        inputs.report(diagnose::Options { redact: bytes.len().is_multiple_of(2) })
    });
    // How much of a corrupt stream is inflated does depend on them.
    if !bytes.starts_with(&[0x1f, 0x8b]) {
        assert_eq!(whole, chunked);
    }
    assert_eq!(whole.status == diagnose::Status::Diagnosed, !whole.diagnoses.is_empty());
    for found in &whole.diagnoses {
        assert!(!found.evidence.is_empty() && !found.summary.text().contains("{$"));
        assert!(!diagnose::incident::advice(found.cause, &found.facts).is_empty());
    }
}

pub fn offsets(bytes: &[u8]) {
    volume("__consumer_offsets/g.json", bytes);
    if let Ok(text) = str::from_utf8(bytes) {
        oracle::reads_offsets(text);
    }
}

pub fn slot(bytes: &[u8]) {
    volume("txn_state/slot-0.json", bytes);
    if let Ok(text) = str::from_utf8(bytes) {
        oracle::reads_slot(text);
    }
}

/// The reader keeps its limits, whatever sizes the archive declares.
pub fn archive(bytes: &[u8]) {
    let length = u64::try_from(bytes.len()).expect("64 bits are enough");
    if let Ok(Opened::Volume(entries)) = open_file(&bytes, length, "", &LIMITS) {
        let texts = entries.iter().filter_map(|entry| entry.text.as_ref());
        assert!(texts.map(String::len).sum::<usize>() <= 1 << 16);
        assert!(entries.len() <= 101);
    }
}

/// A valid scenario survives a round trip through its text form and runs to completion.
pub fn scenario(bytes: &[u8]) {
    let Ok(text) = str::from_utf8(bytes) else {
        return;
    };
    let read = json::parse(text).is_ok();
    assert_eq!(read, serde_json::from_str::<serde_json::Value>(text).is_ok());
    if let Ok(parsed) = scenario::parse(text) {
        let again = scenario::parse(&parsed.to_text()).expect("what is written is read");
        assert_eq!(again.to_text(), parsed.to_text());
        // Simulating years of heartbeats would exceed the fuzzer's timeout.
        if parsed.steps.iter().all(|step| step.at <= PLAYED_MS) {
            let report = scenario::run(&parsed, None);
            assert!(report.to_text("story").is_empty() == (report.outcome() == Outcome::Passed));
        }
    }
}

/// Reports on the volume with this one file, and redacts the report.
fn volume(path: &str, bytes: &[u8]) {
    let volume = Volume::read(vec![File {
        path: path.to_owned(),
        kind: FileKind::File,
        text: str::from_utf8(bytes).ok().map(str::to_owned),
        problem: None,
        ..File::default()
    }]);
    let mut report = analyze(&volume);
    for finding in &report.findings {
        assert!(!(finding.message.text() + &finding.advice()).is_empty());
    }
    Redaction::of(&[&volume]).report(&mut report);
}

const PLAYED_MS: u64 = 600_000;

const LIMITS: Limits =
    Limits { file_bytes: 1 << 12, total_bytes: 1 << 16, files: 100, unpacked_bytes: 1 << 20 };
