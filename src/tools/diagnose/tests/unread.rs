//! A healthy log is not called healthy beside input that was not read or not understood.

use orrery_diagnose::{Options, Report, Status};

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
    assert_eq!((report.status, problems), (Status::Inconclusive, vec![expected]));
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
    assert_problem(&[vec![0xff, 0xfe], reencoded.collect()].concat(), "input-reencoded");
}

#[test]
fn partition_files_and_desktop_metadata_raise_no_doubt() {
    for name in [
        "data/orders/0/00000001-00000000000000000000.log",
        "data/orders/0/producer-state.snapshot",
        "logs/._app.log",
        "logs/.DS_Store",
    ] {
        assert_eq!(beside_healthy(name, BINARY).status, Status::Healthy, "{name}");
        let packed = tar(&[(name, BINARY)]);
        assert_eq!(beside_healthy("all.tar", &packed).status, Status::Healthy, "{name}");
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

const JOINED: &str =
    "09:00:00 INFO [Consumer clientId=c, groupId=g] Successfully joined group with generation 1";
const POLL: &str =
    "\tat org.apache.kafka.clients.consumer.KafkaConsumer.poll(KafkaConsumer.java:874)";

/// The text as it is, with kubectl's prefix, and as one JSON record.
fn after_join(text: &str) -> [Report; 3] {
    let prefixed: Vec<_> = text.lines().map(|line| format!("[pod/a/b] {line}")).collect();
    let record = serde_json::json!({"stack_trace": text}).to_string();
    [text.to_owned(), prefixed.join("\n"), record]
        .map(|text| diagnose(&[format!("{JOINED}\n{text}")]))
}

#[test]
fn a_stack_trace_after_a_join_is_not_healthy() {
    for trace in [
        format!("org.apache.kafka.common.KafkaException: Unexpected error in join group response\n{POLL}"),
        format!("java.lang.IllegalStateException: This consumer has already been closed.\n{POLL}"),
        format!("Exception in thread \"main\" org.apache.kafka.common.errors.WakeupException\n{POLL}"),
        "Exception in thread \"main\" org.apache.kafka.common.errors.MemberIdRequiredException: \
         The group member needs to have a valid member id".to_owned(),
        "org.apache.kafka.common.errors.RecordTooLargeException: There are some messages".to_owned(),
        "09:00:01 WARN [Consumer clientId=c, groupId=g] Failed: org.apache.kafka.common.KafkaException".to_owned(),
        "org.apache.kafka.streams.errors.StreamsException: Exception caught in process".to_owned(),
        "org.apache.kafka.common.errors.RecordTooLargeException: {USER_INFO-0=5, TRACE-in-1=7}".to_owned(),
        "java.lang.RuntimeException: org.apache.kafka.common.errors.RecordTooLargeException".to_owned(),
        "java.io.IOException: org.apache.kafka.common.KafkaException: Failed to close".to_owned(),
        "kafka.errors.KafkaTimeoutError: Failed to update metadata".to_owned(),
        "KafkaJSNonRetriableError: Consumer group was not initialized".to_owned(),
        "java.lang.NullPointerException\n\tat com.example.Web.get(Web.java:1)".to_owned(),
        POLL.to_owned(),
    ] {
        for report in after_join(&trace) {
            assert_eq!(report.status, Status::Inconclusive, "{trace}");
            assert_eq!(report.unexplained[0].example.line, 2, "{trace}");
        }
    }
}

#[test]
fn routine_exceptions_stay_healthy() {
    let wakeup = "\tat org.apache.kafka.clients.consumer.internals.ConsumerNetworkClient.maybeThrowException(C.java:1)";
    for text in [
        "09:00:01 INFO Error sending fetch request:\norg.apache.kafka.common.errors.DisconnectException".to_owned(),
        format!("java.io.EOFException\n{POLL}"),
        format!("org.apache.kafka.common.errors.WakeupException\n{wakeup}\n{POLL}"),
        "handler = class org.apache.kafka.streams.errors.LogAndFailExceptionHandler".to_owned(),
        "WARN [Producer clientId=p] due to org.apache.kafka.common.errors.NotLeaderOrFollowerException".to_owned(),
    ] {
        for report in after_join(&text) {
            assert_eq!(report.status, Status::Healthy, "{text}");
        }
    }
}

fn utf16(text: &str) -> Vec<u8> {
    text.encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_part_in_another_encoding_is_named() {
    let log = sample("16");
    let marked = utf16(&format!("\u{feff}{log}"));
    for part in [sample("01"), sample("01") + "\n", "group.id=glazed".into()] {
        for bytes in [
            [&marked, part.as_bytes()].concat(),
            [log.as_bytes(), &utf16(&part)].concat(),
            [log.as_bytes(), &utf16(&format!("\u{feff}{part}"))].concat(),
            [&b"group.id=kiln\n"[..], &utf16(&part)].concat(),
        ] {
            assert_problem(&bytes, "file-encoding");
            assert_problem(&tar(&[("app.log.gz", &gzip(&bytes))]), "file-encoding");
        }
    }
}

#[test]
fn an_invalid_byte_counts_in_a_name_and_not_in_the_applications_words() {
    let legacy = case("safe/input/legacy.log");
    assert_problem(&legacy, "file-encoding");
    assert!(diagnose(&[legacy]).groups.is_empty());
    assert_problem(b"group.id=m\xfcller\nmax.poll.interval.ms=300000\n", "file-encoding");
    assert_problem(b"ConsumerConfig values:\n\tgroup.id = m\xfcller\n", "file-encoding");
    let table = case("safe/input/lagging.txt");
    let row = b"m\xfcller pots 0 1 1 0 - - -\n";
    assert_problem(&[&table[..], row].concat(), "file-encoding");
    for own in [
        &b"2026-03-09 09:14:02 INFO com.example.Shop - Gr\xfc\xdfe \0\0\0\x07a\0b\0\n"[..],
        b"# Gr\xfc\xdfe\n",
    ] {
        let bytes = [sample("16").as_bytes(), own].concat();
        assert_eq!(diagnose(&[bytes]).status, Status::Healthy);
    }
}
