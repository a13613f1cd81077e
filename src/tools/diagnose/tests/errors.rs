//! Trouble without a rule is shown in the user's words, explained if Kafka names it, and never healthy.

use orrery_diagnose::{Options, Status};
use orrery_input::log::kafka_errors;
use orrery_model::base::messages::Locale;
use orrery_testing::{read, tests};
use serde_json::json;

use super::{assert_none, diagnose, inputs};

const JOINED: &str =
    "09:00:00 INFO [Consumer clientId=c, groupId=g] Successfully joined group with generation 1";

#[test]
fn every_error_is_found_in_every_wording_and_explained() {
    let table = read(&tests().join("../src/tools/input/log/errors.tsv"));
    assert_eq!(
        table.lines().filter(|row| !row.starts_with('#') && !row.is_empty()).count(),
        kafka_errors().len()
    );
    let mut wrong = Vec::new();
    for error in kafka_errors() {
        let [english, chinese] =
            [Locale::English, Locale::Chinese].map(|locale| error.explanation().text_in(locale));
        assert!(english.ends_with('.') && english != chinese, "{}", error.name);
        for text in error.wordings.iter().map(|(_, text)| *text).chain([error.name]) {
            let report = diagnose(&[format!(
                "{JOINED}\n09:30:00 ERROR [Consumer clientId=c, groupId=g] Failed: {text}"
            )]);
            let named = report.unexplained.iter().any(|remark| {
                remark.error == Some(error.name) && remark.text.text().contains(&english)
            });
            if !named && report.diagnoses.is_empty() && report.harmless.is_empty() {
                wrong.push(format!("{}: {text}", error.name));
            }
        }
    }
    assert_none(&wrong);
}

#[test]
fn unknown_trouble_of_a_client_is_shown_also_beside_another_group() {
    for line in [
        "09:00:05 WARN [Consumer clientId=d, groupId=h] something new",
        "09:00:05 ERROR 1 --- [ntainer#0-0-C-1] o.s.k.l.KafkaMessageListenerContainer : something new",
        "09:00:05 ERROR stream-client [app-1] something new",
        "09:00:05 ERROR [Producer clientId=p] something new",
        "09:00:05 WARN [io.sma.rea.mes.kafka] SRMSG18299: something new",
        "%3|1773046805.000|NEW|rdkafka#consumer-1| [thrd:main]: something new",
        r#"{"level":"error","logger":"kafkajs","message":"something new"}"#,
        r#"{"level":50,"logger":"kafkajs","msg":"something new"}"#,
        r#"{"status":"error","message":"[Consumer clientId=c, groupId=g] something new"}"#,
        r#"[pod/a/b] {"level":"ERROR","logger":"kafkajs","message":"something new"}"#,
        r#"time="09:00:05" level=error msg="something new" package=kafka"#,
        "09:00:05 - kafka.consumer.group - ERROR - something new",
        "09:00:05\terror\tkgo\tsomething new",
        "fail: Confluent.Kafka.Consumer[0] something new",
        "09:00:05 ERROR [Consumer clientId=c, groupId=g] something new while Adding newly assigned partitions",
        "09:00:05 ERROR [Consumer clientId=c, groupId=g] something new\nAdding newly assigned partitions",
        "09:00:05 [WARN] something new; group: h",
        "09:00:05 WARNING aiokafka.consumer.fetcher something new",
        "[Sarama] 09:00:05 kafka: error while consuming t/0: something new",
    ] {
        let report = diagnose(&[format!("{JOINED}\n{line}")]);
        assert_eq!(report.status, Status::Inconclusive, "{line}");
        assert!(report.unexplained[0].example.text.contains("something new"), "{line}");
    }
}

#[test]
fn errors_of_the_application_are_counted_and_not_judged() {
    let report = diagnose(&[format!(
        "{JOINED}\n09:00:05 ERROR com.example.Web GET /a: INVALID_REQUEST\n09:00:06 ERROR db is slow"
    )]);
    assert_eq!((report.status, report.files[0].other_errors), (Status::Healthy, 2));
}

#[test]
fn evidence_keeps_the_decisive_words_unless_it_is_redacted() {
    let line = "GroupCoordinator: Connect to ipv4#127.0.0.1:9092 failed: Connection refused (after 5ms in state CONNECT)";
    let text =
        |redact| inputs(&[line]).report(Options { redact }).diagnoses[0].evidence[0].text.clone();
    assert_eq!([text(false), text(true)], [line, "GroupCoordinator…: Connect to … failed"]);
}

#[test]
fn secrets_and_payloads_in_a_quoted_line_are_hidden() {
    let mut wrong = Vec::new();
    for secret in [
        "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"u\" password=\"hunter2\";",
        "ScramLoginModule required username='u' password='a b hunter2';",
        "Value not specified for key 'hunter2' in JAAS config",
        "Invalid value hunter2 for configuration ssl.key.password: Expected a string",
        "{ssl.keystore.password=a, hunter2, b}",
        "{'sasl_plain_password': 'hunter2'}",
        "{\"apiKey\":\"hunter2\"}",
        "basic.auth.user.info = key:hunter2",
        "https://user:hunter2@registry.example.test/subjects",
        "https://user:p/hunter2@registry.example.test",
        "https://idp.example.test/?client_secret=hunter2&a=b",
        "Endpoint=sb://a.example.test/;SharedAccessKey=hunter2",
        "Authorization: Bearer hunter2",
        "Bearer hunter2",
        "SASL_PASSWORD_PROD=hunter2",
        "API_TOKEN_PROD=hunter2",
        "saslPasswordPlain=hunter2",
        "auth.token: hunter2",
        "cannot process Order(id=5, card=hunter2)",
        "received message: 'hunter2'",
        "put(\"sasl.password\", \"hunter2\")",
        "<password>hunter2</password>",
        "jdbc:oracle:thin:scott/hunter2@db",
        "amqp://bob:p@hunter2@host",
        "password=\"a\\\"hunter2\"",
        "cannot process message {\"email\":\"hunter2\"}",
        "Struct{email=hunter2}",
        "key='hunter2'",
        "{\"header\":{\"key\":\"password\",\"value\":\"hunter2\"}}",
        "token eyJhbGciOihunter2.eyJzdWIi.c2ln",
        "-----BEGIN PRIVATE KEY----- hunter2",
        "ConsumerRecord(topic = t, partition = 0, offset = 7, headers = [], key = hunter2, value = hunter2)",
        "GenericMessage [payload=hunter2, headers={}]",
        "Can't deserialize data [[1, 2]] hunter2",
        "Unrecognized token 'hunter2': was expecting",
        "message: {\"card\":\"hunter2\"}",
    ] {
        let line = format!("09:00:05 ERROR [Consumer clientId=c, groupId=g] Failed: {secret}");
        let trace = format!("{JOINED}\norg.apache.kafka.common.KafkaException: {secret}");
        for text in [line.clone(), json!({"message": line}).to_string(), trace] {
            let report = diagnose(&[&text]);
            let output = format!("{report:?}");
            if output.contains("hunter2") || !output.contains("[hidden]") {
                wrong.push(text);
            }
        }
    }
    assert_none(&wrong);
}

fn quoted(text: &str) -> String {
    let report =
        diagnose(&[format!("09:00:05 ERROR [Consumer clientId=c, groupId=g] Failed: {text}")]);
    report.timeline[0].line.text.clone()
}

#[test]
fn names_that_resemble_secrets_are_shown() {
    for text in [
        "javax.security.auth.login.LoginException: Cannot locate KDC",
        "{auth-events=UNKNOWN_TOPIC_OR_PARTITION}",
        "token.events: Broker: Unknown topic or partition",
        "error message: 'Broker not available'",
    ] {
        assert!(quoted(text).ends_with(text), "{}", quoted(text));
    }
}

#[test]
fn a_long_line_is_not_cut_within_a_secret() {
    for words in 250..300 {
        let text = quoted(&format!(
            "{}https://user:hunter2-and-more@registry.example.test",
            "a ".repeat(words)
        ));
        assert!(!text.contains("hunt"), "{text}");
    }
}

#[test]
fn advice_suits_the_system_and_the_client() {
    use orrery_diagnose::incident::{Cause, ClientLibrary, Facts, advice, replay};
    use orrery_scenario::Flavor;

    let text = |cause, facts: &Facts| {
        String::from_iter(advice(cause, facts).iter().map(|step| step.text()))
    };
    let on = |flavor| Facts { flavor, ..Facts::default() };
    let reset = |flavor| text(Cause::OffsetOutOfRange, &on(flavor));
    let is_warned = |flavor| {
        let text = reset(flavor);
        text.contains("--from-file") || text.contains("Save the offsets of all")
    };
    assert_eq!([Some(Flavor::Kafka), Some(Flavor::Kaas), None].map(is_warned), [false, true, true]);
    assert!(!reset(Some(Flavor::Kaas)).contains("--topic="));
    let on_kaas = text(Cause::CoordinatorMoved, &on(Some(Flavor::Kaas)));
    assert!(on_kaas.contains("Check for lost offsets"));

    let of = |client| Facts {
        client: Some(client),
        session_timeout_ms: Some(9_000),
        heartbeat_interval_ms: Some(9_000),
        ..Facts::default()
    };
    assert!(
        text(Cause::ConflictingSettings, &of(ClientLibrary::Sarama))
            .contains("Interval=3000 * time.Millisecond")
    );
    let has_fix = |client| {
        replay(Cause::MetadataChanged, &Facts { heartbeat_interval_ms: None, ..of(client) })
            .unwrap()
            .fixed
            .is_some()
    };
    assert_eq!(
        [ClientLibrary::Java, ClientLibrary::Kafkajs, ClientLibrary::Streams].map(has_fix),
        [true, false, false]
    );
}

#[test]
fn a_member_id_ends_before_the_parenthesis_of_its_reason() {
    let report = diagnose(&[super::case("logs/field/restart-without-leaving/input.log")]);
    assert_eq!(
        report.timeline[0].consumer.as_deref(),
        Some("44444444-7744-4c3d-92ca-000000000004")
    );
}

#[test]
fn the_message_of_json_with_spaces_is_no_payload() {
    let report = diagnose(&[
        r#"{"level": "ERROR", "logger": "kafkajs", "message": "[Consumer] Crash: no codec"}"#,
    ]);
    assert!(report.timeline[0].line.text.contains("no codec"));
}
