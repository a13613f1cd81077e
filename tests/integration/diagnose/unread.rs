//! A healthy log is not called healthy beside input that was not read or not understood.

use orrery::diagnose::{Options, Report, Status};

use super::layouts::gzip;
use super::{case, diagnose, inputs, sample};

fn beside_healthy(name: &str, bytes: &[u8]) -> Report {
    let mut inputs = inputs(&[sample("16")]);
    inputs.add(name, bytes);
    inputs.report(Options::default())
}

#[track_caller]
fn assert_problem(bytes: &[u8], expected: &str) {
    let report = beside_healthy("other", bytes);
    let problems = report.files.iter().filter_map(|file| file.problem.as_ref());
    let problems: Vec<_> = problems.map(|problem| problem.key.id).collect();
    assert_eq!(
        (report.status, problems),
        (Status::Inconclusive, vec![expected])
    );
}

fn tar(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut builder = tar::Builder::new(Vec::new());
    for (path, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        builder.append_data(&mut header, path, *bytes).unwrap();
    }
    builder.into_inner().unwrap()
}

const BINARY: &[u8] = b"LPKSHHRH\0\0\0\0\x1c\0\0\0\x40\0\0\0\xa7\x31";

#[test]
fn a_file_that_was_not_read_is_named_with_the_reason() {
    let (xz, log) = (case("logs/unread/poll-timeout.log.xz"), sample("16"));
    let whole = tar(&[("app.log", log.as_bytes())]);
    let reencoded = gzip(log.as_bytes()).into_iter().flat_map(|byte| [byte, 0]);
    assert_problem(&xz, "input-unsupported");
    assert_problem(&tar(&[("app.log.xz", &xz)]), "input-unsupported");
    assert_problem(BINARY, "file-binary");
    assert_problem(&gzip(BINARY), "file-binary");
    assert_problem(&gzip(&gzip(&gzip(b"x"))), "file-archive-limit");
    assert_problem(&whole[..whole.len() - 1024], "file-damaged");
    assert_problem(
        &[vec![0xff, 0xfe], reencoded.collect()].concat(),
        "input-reencoded",
    );
}

#[test]
fn partition_files_and_desktop_metadata_raise_no_doubt() {
    for name in [
        "data/orders/0/00000001-00000000000000000000.log",
        "data/orders/0/producer-state.snapshot",
        "logs/._app.log",
        "logs/.DS_Store",
    ] {
        assert_eq!(
            beside_healthy(name, BINARY).status,
            Status::Healthy,
            "{name}"
        );
        let packed = tar(&[(name, BINARY)]);
        assert_eq!(
            beside_healthy("all.tar", &packed).status,
            Status::Healthy,
            "{name}"
        );
    }
}

#[test]
fn zstd_that_starts_with_a_skippable_frame_is_read() {
    let report = diagnose(&[case("logs/unread/pzstd.log.zst")]);
    assert_eq!(report.diagnoses[0].cause.id(), "poll-timeout");
}

#[test]
fn size_hides_neither_a_table_nor_errors() {
    let filler = format!("{}\n", "-".repeat(4095)).repeat(4097);
    let table = "Topic: __consumer_offsets\tPartitionCount: 1\tReplicationFactor: 1\n";
    assert_problem(format!("{table}{filler}").as_bytes(), "file-document-limit");
    let error = "09:00:00 ERROR group session ended\n";
    assert_problem(format!("{filler}{error}").as_bytes(), "file-unknown-errors");
}
