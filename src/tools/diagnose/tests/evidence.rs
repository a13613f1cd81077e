//! Advice is one action first, and uses what the evidence shows.

use orrery_diagnose::incident::{Cause, ClientLibrary, Detail, Facts, Protocol, advice};
use orrery_model::base::messages::Locale;
use orrery_scenario::Flavor;

use super::{assert_none, diagnose};

fn texts(cause: Cause, facts: &Facts, locale: Locale) -> Vec<String> {
    Vec::from_iter(advice(cause, facts).iter().map(|step| step.text_in(locale)))
}

/// The advice on each cause that matches the pattern, in either language and protocol.
fn matching(pattern: &str, facts: &Facts) -> Vec<String> {
    let pattern = regex::Regex::new(pattern).unwrap();
    let mut found = Vec::new();
    for cause in Cause::ALL {
        for protocol in [Protocol::Classic, Protocol::Consumer] {
            let facts = Facts { protocol: Some(protocol), ..facts.clone() };
            for locale in [Locale::English, Locale::Chinese] {
                let all = texts(*cause, &facts, locale);
                assert!(!all.is_empty(), "{cause:?} has no action");
                let matches = all
                    .into_iter()
                    .filter(|text| pattern.is_match(&text.replace("kaas-orrery", "")));
                found.extend(matches.map(|text| format!("{cause:?}: {text}")));
            }
        }
    }
    found
}

#[test]
fn an_unknown_client_gets_no_setting_of_the_java_client() {
    let names = r"`(max\.poll\.|session\.timeout|heartbeat\.interval|auto\.offset|partition\.assignment|enable\.auto)";
    assert_none(&matching(names, &Facts::default()));
}

#[test]
fn no_client_gets_a_way_to_skip_a_record() {
    use ClientLibrary::{ConnectTask, Java, Kafkajs, Librdkafka, SmallRye, Spring, Streams};
    let skips = r"--to-offset|--shift-by|--to-latest|errors\.tolerance|ErrorHandlingDeserializer|LogAndContinue|exception\.handler|seek\(|FailureHandler|`ignore`";
    for client in [ConnectTask, Java, Kafkajs, Librdkafka, SmallRye, Spring, Streams] {
        for (detail, offset_keeper, flavor) in [
            (None, None, Flavor::Kafka),
            (None, Some("Flink"), Flavor::Kafka),
            (Some(Detail::Deserialization), None, Flavor::Kafka),
            (Some(Detail::Deserialization), None, Flavor::Kaas),
        ] {
            let facts = Facts {
                client: Some(client),
                flavor: Some(flavor),
                detail,
                offset_keeper,
                ..Facts::default()
            };
            assert_none(&matching(skips, &Facts { detail: None, ..facts.clone() }));
            // Whatever a client or a system adds to these two steps would get past the record.
            assert_eq!(advice(Cause::PoisonRecord, &facts).len(), 2);
        }
    }
}

#[test]
fn a_kafka_user_reads_nothing_about_kaas() {
    for client in [None, Some(ClientLibrary::Java), Some(ClientLibrary::Kafkajs)] {
        let flavor = Some(Flavor::Kafka);
        assert_none(&matching("kaas", &Facts { flavor, client, ..Facts::default() }));
    }
}

#[test]
fn the_evidence_chooses_the_action() {
    const CONSUMER: &str = "[Consumer clientId=c, groupId=g]";
    let joined = format!("09:00:00 INFO {CONSUMER} Successfully joined group with generation 1");
    let out_of_range = "org.apache.kafka.clients.consumer.OffsetOutOfRangeException: \
        Offsets out of range with no configured reset policy for partitions: {orders-3=4711}";
    let timed_out = |minute| {
        format!(
            "%4|17730{minute}0000.000|SESSTMOUT|rdkafka#consumer-1| [thrd:main]: Consumer group session timed out \
             (in join-state steady) after 45000 ms without a successful response from the group coordinator \
             (broker 2, last error was Success): revoking assignment and rejoining group"
        )
    };
    let cases = [
        (
            "09:00:00 ERROR [KafkaApi-1] Number of alive brokers '0' does not meet the required replication \
             factor '1' for the offsets topic (configured via 'offsets.topic.replication.factor').".to_owned(),
            "`advertised.listeners`",
        ),
        (
            format!("{out_of_range}\n\tat org.apache.druid.indexing.kafka.KafkaRecordSupplier.poll(K.java:1)"),
            "Druid's supervisor",
        ),
        (
            format!("{joined}\n09:30:00 ERROR {CONSUMER} Not authorized to access group: g"),
            "find what changed",
        ),
        ([4, 5, 6].map(timed_out).join("\n"), "check that broker"),
    ];
    for (log, action) in cases {
        let found = super::advice(&log).join(" ").to_lowercase();
        assert!(found.contains(&action.to_lowercase()), "{log}\n{found}");
    }
    let report = diagnose(&[out_of_range]);
    assert!(report.diagnoses[0].evidence[0].text.contains("orders-3=4711"));
}

#[test]
fn a_member_id_names_the_client() {
    let member = "rdkafka-07826acb-8327-4629-81ec-5dc4c5f6c633";
    let log =
        format!("09:00:00 INFO Member {member} in group g has failed, removing it from the group");
    let advice = super::advice(log).join(" ");
    assert!(advice.contains("session.timeout.ms") && !advice.contains("which client"), "{advice}");
}

#[test]
fn masking_leaves_the_words_of_a_known_message() {
    let line = "09:00:00 WARN token=abc123 consumer poll timeout has expired";
    let report = super::diagnose(&[line]);
    let text = &report.diagnoses[0].evidence[0].text;
    assert!(text.contains("poll timeout has expired") && !text.contains("abc123"), "{text}");
}

#[test]
fn a_line_that_is_not_judged_shows_no_token_or_personal_data() {
    let secrets = ["sk_live_51HxYzAbCdEfGh", "ann@example.test", "4111 1111 1111 1111"];
    let report = super::diagnose(&[format!("09:00:00 WARN Declined {}", secrets.join(" of "))]);
    let text = &report.unknown_lines[0].example.text;
    assert_eq!(text, "WARN Declined [hidden] of [hidden] of [hidden]");
}

#[test]
fn a_json_key_with_an_at_sign_is_no_credential() {
    let quoted = |address: &str| {
        let line = format!(
            r#""{{"@t":"2026-03-04T19:00:00.1Z","@mt":"[thrd:main]: {address}: 4 request(s) timed out: disconnect","@l":"Error"}}""#
        );
        diagnose(&[line]).unexplained.remove(0).example.text
    };
    assert!(!quoted("ssl://mq:9092/1").contains("[hidden]"));
    assert!(!quoted("ssl://ann:hunter2@mq:9092/1").contains("hunter2"));
}

#[test]
fn a_line_without_a_secret_is_quoted_as_it_stands() {
    for line in [
        "[Consumer clientId=c, groupId=g] Discovered group coordinator Coordinator(key='g', nodeId=1, host='mq1', port=9092)",
        "%4|1773000000.000|MAXPOLL|rdkafka#consumer-1| [thrd:main]: Application maximum poll interval (12000ms) exceeded by 247ms",
    ] {
        assert_eq!(diagnose(&[line]).timeline.remove(0).line.text, line);
    }
}

#[test]
fn a_redacted_topic_has_one_pseudonym_in_the_answer_and_its_evidence() {
    let topics = regex::Regex::new(r"topic-\d+").unwrap();
    let unassigned = "WARN [Consumer clientId=c, groupId=g] The following subscribed topics are not assigned to any members: [shop-77]";
    for log in [super::case("on-call/billing.log"), unassigned.into()] {
        let (inputs, options) = (super::inputs(&[log]), orrery_diagnose::Options { redact: true });
        let report = inputs.report(options);
        let conclusion = inputs.investigate(options).answer().conclusion.text();
        let named = topics.find(&conclusion).unwrap().as_str();
        let last = &report.diagnoses[0].evidence.last().unwrap().text;
        assert_eq!(topics.find(last).unwrap().as_str(), named, "{last}");
        assert!(!last.contains("-77"), "{last}");
    }
}

#[test]
fn a_list_of_refused_topics_is_not_taken_for_one_topic() {
    let line = "ERROR [Consumer clientId=c, groupId=g] Not authorized to access topics: [a, b]";
    let report = super::inputs(&[line]).report(orrery_diagnose::Options { redact: true });
    assert_eq!(report.diagnoses[0].facts.topic, None);
}
