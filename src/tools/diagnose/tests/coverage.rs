//! Input that was not understood never leaves a pass, and normal input never creates one.

use std::sync::LazyLock;

use orrery_diagnose::{Inputs, Options, Status};
use orrery_testing::{stem, tests};
use proptest::prelude::*;
use proptest::sample::{Index, select};

use super::recorded::children;
use super::{diagnose, sample};

const CONTEXT: &str = "[Consumer clientId=billing-1, groupId=billing]";

/// The start of a line of each client and coordinator. `{}` stands for the message.
const WRITERS: [&str; 12] = [
    "INFO [Consumer groupId=g] {}",
    "INFO NetworkClient - {}",
    "INFO org.apache.kafka.connect.runtime.WorkerSinkTask - {}",
    "INFO [Consumer clientId=c, groupId=g] {}",
    "DEBUG [Consumer clientId=c, groupId=g] {}",
    "TRACE o.a.k.c.consumer.internals.Fetcher - {}",
    "INFO [GroupCoordinator id=1 topic=__consumer_offsets partition=7] {}",
    "INFO stream-thread [app-1-StreamThread-1] {}",
    "%7|1773046805.000|CGRP|rdkafka#consumer-1| [thrd:main]: {}",
    r#"{"level":"INFO","logger":"kafkajs","message":"{}"}"#,
    "INFO kafka.coordinator {}",
    "[Sarama] {}",
];

/// A consumer that starts and works.
fn normal_lines() -> Vec<String> {
    let messages = [
        "Subscribed to topic(s): orders",
        "Cluster ID: q1Sh-9_ISia_zwGINzRvyQ",
        "Discovered group coordinator broker-2:9092 (id: +2 rack: null isFenced: false)",
        "(Re-)joining group",
        "Successfully joined group with generation Generation{generationId=1, memberId='m', protocol='range'}",
        "Successfully synced group in generation Generation{generationId=1, memberId='m', protocol='range'}",
        "Adding newly assigned partitions: orders-0",
    ];
    Vec::from_iter(messages.map(|message| format!("INFO {CONTEXT} {message}")))
}

fn with_lines<'l>(text: &'l str, added: impl IntoIterator<Item = (Index, &'l str)>) -> String {
    let mut lines = Vec::from_iter(text.lines());
    for (place, line) in added {
        lines.insert(place.index(lines.len() + 1), line);
    }
    lines.join("\n")
}

static HEALTHY_LOGS: LazyLock<[String; 2]> = LazyLock::new(|| {
    let logs = [normal_lines().join("\n"), sample("16")];
    for log in &logs {
        assert_eq!(diagnose(&[log]).status, Status::Healthy);
    }
    logs
});

/// The public reports whose log shows a fault.
fn sick_logs() -> Vec<String> {
    let reports = children(&tests().join("cases/logs/reports"));
    let plain = reports.iter().filter(|path| path.join("input.log").exists());
    let logs = plain.map(|path| sample(stem(path)));
    let sick = Vec::from_iter(logs.filter(|log| !diagnose(&[log]).diagnoses.is_empty()));
    assert!(sick.len() > 5);
    sick
}

proptest! {
    #![proptest_config(orrery_testing::random::property(64))]

    #[test]
    fn an_unknown_line_of_a_client_rules_out_healthy_and_is_shown(
        writer in select(&WRITERS[..]),
        words in "zq[a-z]{2,7}( zq[a-z]{2,7}){1,4}",
        place: Index,
    ) {
        for healthy in &*HEALTHY_LOGS {
            let line = writer.replace("{}", &words);
            let report = diagnose(&[with_lines(healthy, [(place, &*line)])]);
            prop_assert_eq!(report.status, Status::Inconclusive);
            prop_assert!(!report.coverage.missing.is_empty());
            let mut shown = report.unknown_lines.iter().chain(&report.unexplained);
            prop_assert!(shown.any(|remark| remark.example.text.contains(&words)));
        }
    }

    #[test]
    fn normal_lines_anywhere_never_make_a_sick_log_healthy(
        log in select(sick_logs()),
        added in prop::collection::vec((any::<Index>(), select(normal_lines())), 1..40),
    ) {
        let added = added.iter().map(|(place, line)| (*place, &**line));
        prop_assert_ne!(diagnose(&[with_lines(&log, added)]).status, Status::Healthy);
    }

    #[test]
    fn an_unresolved_value_is_named_and_never_read_in_part(
        (name, line) in select(&[
            ("consumer.conf", "session.timeout.ms={}"),
            ("application.yml", "spring.kafka.consumer.properties.session.timeout.ms: {}"),
            ("consumer.py", "config = {'group.id': 'g', 'session.timeout.ms': {}}"),
            ("Consumer.java", "props.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, {});"),
        ][..]),
        number in 1..100_u32,
        rest in select(&[" * 1000", "*SECOND", " + slack", " 000", "e3x", " << 10", " if slow else 45000"][..]),
    ) {
        let mut inputs = Inputs::default();
        inputs.add("app.log", sample("16").as_bytes());
        inputs.add(name, line.replace("{}", &format!("{number}{rest}")).as_bytes());
        let report = inputs.report(Options::default());
        prop_assert!(report.diagnoses.is_empty(), "{:?}", report.diagnoses);
        let mut said = report.notes.iter().chain(&report.coverage.missing);
        prop_assert!(said.any(|note| note.text().contains("session.timeout.ms")), "{:?}", report.notes);
    }
}

#[test]
fn unknown_lines_are_grouped_by_their_template() {
    let odd = (10..40).map(|minute| {
        format!("2026-03-09 09:{minute}:00,000 DEBUG {CONTEXT} Dropping batch {minute}7 of orders-{minute}")
    });
    let log = Vec::from_iter(normal_lines().into_iter().chain(odd)).join("\n");
    let report = diagnose(&[log]);
    let [remark] = &report.unknown_lines[..] else { panic!("{:?}", report.unknown_lines) };
    let [first, last] = remark.span.clone().unwrap();
    assert!(remark.count == 30 && first.contains("09:10:00") && last.contains("09:39:00"));
}
