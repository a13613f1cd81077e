//! The application's own lines, beside those of a working consumer.

use orrery_diagnose::{Report, Status};
use orrery_input::log::kafka_errors;
use orrery_measure::answer::Urgency;
use orrery_model::base::messages::Locale;

use super::{diagnose, outline};

fn after_join(lines: &str) -> Report {
    let joined = "09:00:00 INFO [Consumer clientId=c, groupId=g] Successfully joined group";
    diagnose(&[format!("{joined}\n{lines}")])
}

#[test]
fn a_fatal_line_rules_out_healthy_and_is_shown_without_personal_data() {
    for layout in [
        "2026-03-09 09:01:00,000 FATAL [main] com.example.Shop - {}",
        "2026-03-09T09:01:00.000Z\tFATAL\tshop/main.go:41\t{}",
        "2026-03-09 09:01:00,000 [ntainer#0-0-C-1] FATAL com.example.Shop - {}",
        "2026-03-09 09:01:00,000 com.example.Shop FATAL {}",
        "2026-03-09 09:01:00,000 - shop - FATAL - {}",
        "FATAL {}",
        "[09:01:00 FTL] {}",
        "9:01AM FTL {}",
        "FATA[0060] {}",
        "crit: Shop.Worker[0]\n      {}",
        r#"time="2026-03-09T09:01:00Z" level=fatal msg="{}""#,
        r#"ts=2026-03-09T09:01:00Z level=fatal caller=main.go:41 msg="{}""#,
        r#"{"level":"FATAL","ts":"2026-03-09T09:01:00Z","msg":"{}"}"#,
        r#"{"level":60,"msg":"{}"}"#,
        r#"{"message":"{}","level":"fatal"}"#,
    ] {
        let report = after_join(&layout.replace("{}", "cannot bill ann@example.test"));
        assert_eq!(outline(&report), "Inconclusive; unexplained-error", "{layout}");
        let text = &report.unexplained[0].example.text;
        assert!(text.contains("cannot bill [hidden]"), "{text}");
    }
}

#[test]
fn an_error_of_a_consumer_that_no_rule_knows_is_shown_and_rules_out_healthy() {
    for lines in [
        "09:01:00 ERROR [main] com.acme.OrderListener - Zqx",
        "09:01:00 WARN [main] com.acme.OrderConsumer - Giving up\njava.lang.IllegalStateException: Zqx",
        "2026/03/09 09:01:00 Error from consumer: Zqx",
        "2026/03/09 09:01:00 failed to process message: Zqx",
        r#"time=2026-03-09T09:01:00Z level=WARN msg="handler failed" partition=3 err=Zqx"#,
        r#"{"level":50,"offset":"7","msg":"Zqx"}"#,
        "Consumer error: Zqx",
        "java.lang.IllegalStateException: Zqx\n\tat com.acme.Worker.run(Worker.java:8)",
        "TypeError: Zqx\n    at handle (/app/worker.js:7:12)",
    ] {
        let report = after_join(lines);
        assert_eq!(report.status, Status::Inconclusive, "{lines}");
        let mut shown = report.unexplained.iter();
        assert!(shown.any(|own| own.example.text.contains("Zqx")), "{lines}");
    }
}

#[test]
fn a_field_that_counts_errors_is_no_error() {
    for line in [
        "2026/03/09 09:01:00 consumed offset=7 failed=0 error=<nil>",
        "09:01:00 INFO com.acme.OrderListener - Validation failed for offset 7",
    ] {
        let report = after_join(line);
        assert_eq!((report.status, report.files[0].other_errors), (Status::Healthy, 0), "{line}");
    }
}

#[test]
fn any_other_error_prevents_nothing_to_do_and_harmless() {
    let context = "09:00:00 INFO [Consumer clientId=c, groupId=g]";
    let answer = |log: String| super::investigate(&[log]).answer();
    let joined = format!("{context} Successfully joined group");
    let alarming = format!("{context} Found no committed offset for partition t-0");
    assert_eq!(answer(joined.clone()).urgency, Some(Urgency::Nothing));
    assert_eq!(answer(alarming.clone()).conclusion.key.id, "headline-harmless");
    for error in [
        "09:01:00 ERROR com.acme.Db - Zqx",
        "09:01:00 WARN com.acme.Db - Zqx\njava.lang.IllegalStateException: Zqx",
        "09:01:00 query failed: Zqx",
    ] {
        assert_eq!(answer(format!("{joined}\n{error}")).urgency, None, "{error}");
        let headline = answer(format!("{alarming}\n{error}")).conclusion;
        assert_eq!(headline.key.id, "headline-too-little", "{error}");
    }
}

#[test]
fn settings_with_that_level_are_no_log() {
    let settings =
        r#"{"log":{"level":"fatal","maxFiles":3},"group.id":"g","session.timeout.ms":45000}"#;
    assert_eq!(diagnose(&[settings]).status, Status::Healthy);
}

#[test]
fn what_an_application_lists_or_quotes_at_info_gets_a_note_and_no_diagnosis() {
    let of_groups = kafka_errors()
        .iter()
        .filter(|error| [14, 15, 16, 22, 25, 27, 30, 79, 113].contains(&error.code));
    let lists = of_groups.map(|error| format!("Retrying on [{}, NETWORK_EXCEPTION]", error.name));
    for message in
        lists.chain([r#"Registered the alert "consumer poll timeout has expired""#.to_owned()])
    {
        let line = format!("09:01:00 INFO [ntainer#0-0-C-1] com.example.Shop : {message}");
        let report = after_join(&line);
        assert_eq!(outline(&report), "Inconclusive", "{message}");
        assert!(report.notes.iter().any(|note| note.key.id == "note-mention"));
        assert!(diagnose(&[line]).diagnoses.is_empty(), "{message}");
    }
}

#[test]
fn one_error_in_brackets_is_no_list() {
    let lines = (10..30).map(|minute| {
        format!("09:{minute}:00 INFO com.example.Shop : Commit failed with [STALE_MEMBER_EPOCH]\n")
    });
    assert_eq!(
        outline(&after_join(&String::from_iter(lines))),
        "g commit-during-rebalance - Medium"
    );
}

#[test]
fn the_word_for_that_level_in_a_message_ends_no_program() {
    for line in [
        "2026-03-09T09:01:00Z org.postgresql.util.PSQLException: FATAL: terminating connection",
        "2026/03/09 09:01:00 query failed: FATAL: the database system is starting up",
        "shop-1  | FTL stack trace",
        "2026/03/09 09:01:00 booked order 7 as FTL from Lyon",
    ] {
        assert_eq!(outline(&after_join(line)), "Healthy", "{line}");
    }
}

#[test]
fn a_quoted_message_after_the_word_error_is_the_real_one() {
    let line = r#"09:01:00 INFO consumer error "Application maximum poll interval (300000ms) exceeded by 5ms""#;
    assert_eq!(after_join(line).diagnoses[0].cause.id(), "poll-timeout");
}

/// The Markdown and the JSON of a log that ends in these lines.
fn shared(lines: &str) -> [String; 2] {
    let joined = "09:00:00 INFO [Consumer clientId=c, groupId=g] Successfully joined group";
    let found = super::investigate(&[format!("{joined}\n{lines}")]);
    [found.markdown(Locale::English), {
        let report = found.report(|_, one| [one.diagnosis.evidence, one.diagnosis.consequences]);
        serde_json::to_string(&(
            report.diagnoses,
            report.unexplained,
            report.unknown_lines,
            report.harmless,
            report.timeline,
        ))
        .unwrap()
    }]
}

#[test]
fn a_shared_report_has_the_logger_and_none_of_the_words_of_an_applications_line() {
    let layouts = [
        "09:01:00 ERROR [main] com.acme.Db - {}",
        "09:01:00 [ntainer#0-0-C-1] FATAL com.acme.Db -- {}",
        "2026-03-09T09:01:00.000Z  WARN 7 --- [shop] [ntainer#0-0-C-1] com.acme.Db   : {}",
        "2026-03-09 09:01:00,000 ERROR [com.acme.Db] (worker 3) {}",
        "[2026-03-09 09:01:00,000] ERROR {} (com.acme.Db:41)",
        "2026-03-09 09:01:00,000 - com.acme.Db - ERROR - {}",
        r#"{"@timestamp":"2026-03-09T09:01:00Z","level":"ERROR","message":"{}","logger_name":"com.acme.Db"}"#,
        "2026/03/09 09:01:00 ERROR {}",
    ];
    let messages = [
        "Login of Jane failed",
        "Could not send the order of Jane to Kafka",
        "Order of Jane: org.apache.kafka.clients.consumer.CommitFailedException: Commit cannot be completed",
        "Got UNKNOWN_MEMBER_ID while billing Jane",
        "Billing Jane ended stream-thread [a-1]",
    ];
    for (layout, message) in layouts.iter().flat_map(|one| messages.map(|text| (one, text))) {
        let line = layout.replace("{}", message);
        let [markdown, json] = shared(&line);
        assert!(!markdown.contains("Jane") && !json.contains("Jane"), "{line}");
        assert_eq!(json.contains("com.acme.Db [hidden]"), line.contains("com.acme.Db"), "{line}");
    }
}

#[test]
fn neither_a_package_nor_a_context_makes_an_applications_line_kafkas() {
    for start in ["kafka.OrderListener -", "[main] com.acme.Pay - [Consumer clientId=c, groupId=g]"]
    {
        let line = format!(
            "09:01:00 ERROR {start} Jane failed: CommitFailedException: Commit cannot be completed"
        );
        assert!(shared(&line).iter().all(|text| !text.contains("Jane")), "{line}");
    }
}

#[test]
fn a_shared_report_quotes_the_lines_of_kafka() {
    for line in [
        "09:01:00 WARN [Consumer clientId=c, groupId=g] Zqx happened",
        "09:01:00 WARN [main] o.a.k.c.NetworkClient - Zqx happened",
        "[2026-03-09 09:01:00,000] ERROR [s|task-0] WorkerSinkTask{id=s-0} Zqx happened",
        "%3|1773046860.000|FAIL|rdkafka#consumer-1| [thrd:main]: Zqx happened",
        r#"{"level":"ERROR","logger":"kafkajs","message":"[Runner] Zqx happened"}"#,
        "org.apache.kafka.common.KafkaException: Zqx happened",
    ] {
        assert!(shared(line).iter().all(|text| text.contains("Zqx happened")), "{line}");
    }
}
