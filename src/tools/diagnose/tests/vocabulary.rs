//! The log statements of the published clients and brokers, as `record-kafka statements` lists them.

use orrery_diagnose::{Options, Report, Status};
use orrery_input::log::patterns;
use orrery_testing::{read, stem, tests};
use serde_json::json;

use super::recorded::children;
use super::{assert_none, diagnose, inputs, outline};

const CONTEXT: &str = "[Consumer clientId=c, groupId=g]";

struct Statement {
    program: String,
    origin: String,
    level: String,
    /// With the program's context, and 7 for each value.
    message: String,
    /// Without them.
    format: String,
}

/// Those that have words of their own. The others only pass on an error or another statement.
fn statements() -> Vec<Statement> {
    let mut all = Vec::new();
    for path in children(&tests().join("cases/logs/statements")) {
        let program = stem(&path);
        for row in read(&path).lines().filter(|row| !row.starts_with('#')) {
            let [_, origin, level, format] = Vec::from_iter(row.split('\t'))[..] else {
                panic!("{row}")
            };
            let context = match program {
                "kafka" => "[GroupCoordinator id=1] ",
                "java" => "[Consumer clientId=c, groupId=g] ",
                "streams" => "stream-thread [g-1-StreamThread-1] ",
                "connect" => "[Worker clientId=c, groupId=g] ",
                "librdkafka" => "rdkafka#consumer-1 [thrd:main]: ",
                "sarama" => "[Sarama] ",
                _ => "",
            };
            let logger = match program {
                "kafkajs" => "kafkajs",
                "franz-go" => "kgo-1",
                "kafka-go" => "kafka reader:",
                "kafka-python" => "kafka.coordinator",
                _ => origin,
            };
            all.push(Statement {
                program: program.to_owned(),
                origin: logger.to_owned(),
                level: level.to_owned(),
                message: format!("{context}{}", own_words(format).replace("{}", "7")),
                format: format.to_owned(),
            });
        }
    }
    assert!(all.len() > 2_000);
    all.retain(|own| own.format.chars().filter(char::is_ascii_alphabetic).count() > 8);
    all
}

/// A value that stands directly before the first word is the program's context.
fn own_words(format: &str) -> &str {
    let rest = format.strip_prefix("{}");
    rest.filter(|rest| rest.starts_with(char::is_uppercase)).unwrap_or(format)
}

impl Statement {
    fn line(&self) -> String {
        format!("2026-03-09 09:00:05,000 {} {} {}", self.level, self.origin, self.message)
    }
}

fn redacted(line: &str) -> Report {
    inputs(&[line]).report(Options { redact: true })
}

/// The rows that a report has matched: a redacted one quotes only their words.
fn matched(report: &Report) -> (u64, Vec<&str>) {
    let unknown = report.files[0].unknown + report.unknown_lines.len() as u64;
    (unknown, Vec::from_iter(report.timeline.iter().map(|entry| &*entry.line.text)))
}

fn joined(time: &str, client: &str) -> String {
    format!(
        "2026-03-09 {time},000 INFO [Consumer clientId={client}, groupId=g] Successfully joined group with generation 3"
    )
}

#[test]
fn every_listed_statement_is_classified() {
    let unknown = statements().into_iter().filter(|statement| {
        let report = redacted(&statement.line());
        let (unknown, rows) = matched(&report);
        unknown > 0 || rows.iter().any(|row| ["WARN …", "ERROR …", "…Exception…"].contains(row))
    });
    let named =
        unknown.map(|own| format!("{} {} {}: {}", own.program, own.origin, own.level, own.format));
    assert_none(&Vec::from_iter(named));
}

#[test]
fn the_layout_does_not_change_the_class() {
    let mut wrong = Vec::new();
    let of_jvm = statements().into_iter().filter(|own| own.origin.starts_with("org."));
    for (index, statement) in of_jvm.enumerate() {
        let Statement { origin, level, message, .. } = &statement;
        let spring = format!(
            "2026-03-09T09:00:05.000Z {level:>5} 81 --- [shop] [ntainer#0-0-C-1] {origin} : {message}"
        );
        let layouts = [
            format!("[2026-03-09 09:00:05,000] {level} {message} ({origin})"),
            format!("09:00:05.000 [main] {level} {origin} -- {message}"),
            format!("Mar  9 09:00:05 host shop[81]: 09:00:05 {level} main {origin}:42 - {message}"),
            format!("shop-1  | \x1b[2m09:00:05\x1b[0m \x1b[32m{level}\x1b[0m [{origin}] (worker 3) {message}"),
            format!("ts=2026-03-09T09:00:05Z level={level} logger={origin} msg={}", json!(message)),
            json!({"@timestamp": "2026-03-09T09:00:05Z", "level": level, "logger": origin, "message": message}).to_string(),
            json!({"log": spring, "stream": "stdout"}).to_string(),
            format!("[pod/shop-1/shop] {spring}"),
            format!("26/03/09 09:00:05 {level} Executor task launch worker for task 3 {origin}: {message}"),
            format!("09:00:05 {level} \"main\" shop prod blue {origin} - {message}"),
        ];
        // Each statement takes two layouts, and its neighbours take the others.
        let plain = redacted(&statement.line());
        for line in layouts.iter().cycle().skip(index * 2).take(2) {
            if matched(&redacted(line)) != matched(&plain) {
                wrong.push(line.clone());
            }
        }
    }
    assert_none(&wrong);
}

#[test]
fn a_quoted_statement_does_not_pass_for_a_normal_one() {
    let quotes = [
        "Ignored: ",
        "Ignored: \"",
        "Never saw ",
        "Dropped a record with the text '",
        "Gave up before \"",
    ];
    let mut wrong = Vec::new();
    let of_consumer =
        statements().into_iter().filter(|own| own.program == "java" && own.level == "INFO");
    for (statement, quote) in of_consumer.zip(quotes.iter().cycle()) {
        let quoted = statement.format.replace("{}", "7");
        let line = format!("2026-03-09 09:00:05,000 INFO {CONTEXT} {quote}{quoted}");
        let report = diagnose(&[format!("{}\n{line}", joined("09:00:00", "c"))]);
        // An error that only asks for another join is harmless wherever it is quoted.
        if report.status == Status::Healthy && report.harmless.is_empty() {
            wrong.push(line);
        }
    }
    assert_none(&wrong);
}

/// What stands before a message of a row's program, and the program's message for a completed join.
fn context_and_join(program: &str) -> (&'static str, &'static str) {
    match program {
        "java" | "streams" | "connect" | "spring" | "smallrye" => {
            (CONTEXT, "Successfully joined group with generation 3")
        }
        "librdkafka" => ("[thrd:main]:", "SyncGroup response: Success"),
        "kafkajs" => ("09:00:00 kafkajs", "Consumer has joined the group"),
        "python" => ("09:00:00 aiokafka.conn", "Successfully joined group 7 with generation 3"),
        "sarama" => ("[Sarama]", "consumer/broker/1 added subscription to t/0"),
        "franz-go" => ("09:00:00 kgo-1", "new group session begun; group: 7"),
        "kafka-go" => ("kafka reader:", "Joined group 7 as member m in generation 3"),
        "kafka" => ("[GroupCoordinator 1]:", "Stabilized group 7 generation 3"),
        _ => ("", ""),
    }
}

/// A row of the vocabulary.
struct Row {
    program: String,
    words: String,
}

impl Row {
    /// The rows of a class, with 7 for each value.
    fn of_class(class: &str) -> Vec<Self> {
        let table = read(&tests().join("../src/tools/input/log/vocabulary.tsv"));
        let value = regex::Regex::new(r"\{[a-z]+\}|\*").unwrap();
        let rows = table
            .lines()
            .filter_map(|row| row.strip_prefix(&format!("{class}\t"))?.split_once('\t'));
        let rows = Vec::from_iter(rows.map(|(origin, words)| Self {
            program: origin.split(' ').next().unwrap().to_owned(),
            words: value.replace_all(words.trim_matches(['…', '$']), "7").into_owned(),
        }));
        assert!(rows.len() > 100);
        rows
    }

    fn line(&self, time: &str, level: &str) -> String {
        let (context, _) = context_and_join(&self.program);
        format!("2026-03-09 {time},000 {level} {context} {} \n", self.words)
    }

    fn join(&self, time: &str) -> String {
        let (context, mut join) = context_and_join(&self.program);
        // A coordinator that fails as a whole recovers by loading its partition.
        if self.program == "kafka" && !self.words.starts_with("[GroupId") {
            join = "Finished loading of metadata from __consumer_offsets-7 with epoch 2 in 5ms";
        }
        format!("2026-03-09 {time},000 INFO {context} {join}\n")
    }
}

#[test]
fn a_transient_failure_is_harmless_only_if_the_same_consumer_recovers() {
    let mut wrong = Vec::new();
    for row in Row::of_class("transient") {
        let failure = row.join("09:00:00") + &row.line("09:01:00", "WARN");
        let repeats = row.line("09:02:00", "WARN") + &row.line("09:03:00", "WARN");
        let recovery = row.join("09:01:05");
        // A broker's failure ends when any broker shows the group working.
        let mut cases = vec![
            (vec![failure.clone() + &recovery], true),
            (vec![failure.clone(), recovery.clone()], row.program == "kafka"),
            (vec![failure.clone() + &row.join("09:30:00")], false),
            (vec![failure.clone() + "2026-03-09 09:30:00,000 INFO GET /health"], false),
            (vec![failure.clone() + &repeats + &row.join("09:03:05")], false),
        ];
        if recovery.contains(CONTEXT) {
            cases.push((vec![failure + &joined("09:01:05", "d")], false));
        }
        for (logs, is_healthy) in cases {
            let report = diagnose(&logs);
            if (report.status == Status::Healthy) != is_healthy {
                wrong.push(format!("{}\n{}", outline(&report), logs.join("--\n")));
            }
        }
    }
    assert_none(&wrong);
}

#[test]
fn no_symptom_leaves_a_log_healthy() {
    let logs = Row::of_class("symptom").into_iter().map(|row| {
        let joins = [row.join("09:00:00"), row.join("09:01:05")];
        assert_eq!(diagnose(&joins).status, Status::Healthy, "{}", row.program);
        joins.join(&row.line("09:01:00", "INFO"))
    });
    assert_none(&Vec::from_iter(logs.filter(|log| diagnose(&[log]).status == Status::Healthy)));
}

#[test]
fn an_applications_line_is_judged_alike_on_every_thread() {
    let threads = [
        "main",
        "ntainer#0-0-C-1",
        "org.springframework.kafka.KafkaListenerEndpointContainer#0-0-C-1",
        "shop-5bc8fbbc-StreamThread-1",
        "kafka-coordinator-heartbeat-thread | g",
        "kafka-producer-network-thread | producer-1",
        "smallrye-kafka-consumer-thread-0",
        "kafka-orders-0-C-1",
    ];
    let flink = "Task failed\njava.lang.IllegalStateException: stuck\n\tat org.apache.flink.connector.kafka.source.Reader.poll(Reader.java:8)";
    let own = "Task failed\njava.lang.IllegalStateException: stuck\n\tat com.example.kafka.Orders.save(Orders.java:8)";
    let mut wrong = Vec::new();
    for (level, message, is_healthy) in [
        ("WARN", "Duplicate order 7, skipping", true),
        ("ERROR", "Payment of order 7 was declined", true),
        ("ERROR", "Rejected order 7: INVALID_REQUEST", true),
        ("WARN", own, true),
        ("ERROR", own, false),
        ("ERROR", flink, false),
        ("WARN", "Reader gave up, OffsetOutOfRangeException at orders-0", false),
        ("WARN", "Could not send order 7: RecordTooLargeException", false),
        ("ERROR", "Could not send order 7: NOT_ENOUGH_REPLICAS", false),
        ("ERROR", "The Kafka consumer has crashed", false),
        ("WARN", "Could not send order 7: KafkaTimeoutError()", false),
    ] {
        let lines = threads.iter().flat_map(|thread| {
            let logger = "com.example.kafka.Orders";
            [
                format!("2026-03-09 09:01:00,000 {level} [{thread}] {logger} : {message}"),
                json!({"time": "2026-03-09T09:01:00Z", "level": level, "thread_name": thread, "logger": logger, "message": message}).to_string(),
            ]
        });
        for line in lines {
            let report = diagnose(&[format!("{}\n{line}", joined("09:00:00", "c"))]);
            let is_shown = report.unknown_lines.iter().any(|remark| remark.example.line == 2);
            if (report.status == Status::Healthy && is_shown) != is_healthy
                || !is_healthy && report.status == Status::Healthy
            {
                wrong.push(format!("{}: {line}", outline(&report)));
            }
        }
    }
    assert_none(&wrong);
}

#[test]
fn every_row_is_valid_and_none_hides_another() {
    let table = read(&tests().join("../src/tools/input/log/vocabulary.tsv"));
    let rows = Vec::from_iter(table.lines().filter(|row| !row.is_empty() && !row.starts_with('#')));
    let own = Vec::from_iter(patterns().iter().filter(|pattern| pattern.error.is_none()));
    assert_eq!(rows.len(), own.len());
    let field = regex::Regex::new(r"\{[a-z]+\}").unwrap();
    let pseudonym = regex::Regex::new(r"(group|member|topic|assignor|brokers)-\d+").unwrap();
    let mut wrong = Vec::new();
    for (row, pattern) in rows.iter().zip(own) {
        let (class, rest) = row.split_once('\t').unwrap();
        let context = match context_and_join(rest.split([' ', '\t']).next().unwrap()) {
            _ if class == "unrelated" => continue,
            (CONTEXT, _) if pattern.text.starts_with('[') => "",
            (context, _) => context,
        };
        let text = field.replace_all(pattern.text, "7");
        let report = redacted(&format!("{context} {} ", text.replace('*', " x ")));
        let (unknown, shown) = matched(&report);
        let is_hidden =
            shown.iter().any(|own| pseudonym.replace_all(own, "7") != text.replace('*', "…"));
        let events = u64::from(!["normal", "occasional"].contains(&class));
        if report.files[0].recognized != events || unknown > 0 || is_hidden {
            wrong.push(format!("{row} {shown:?}"));
        }
    }
    assert_none(&wrong);
}
