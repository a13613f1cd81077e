//! A reason follows from the lines, names its rivals and is quoted intact.

use super::{case, diagnose, investigate, outline};

const JAVA: &str = "INFO [Consumer clientId=c, groupId=g]";

fn said(log: impl AsRef<[u8]>) -> String {
    let answer = investigate(&[log]).answer();
    let steps = answer.steps.iter().map(|step| step.prose());
    Vec::from_iter(answer.cause().into_iter().chain(steps).map(|text| text.text())).join("\n")
}

fn kafkajs(fields: &str) -> String {
    format!(
        r#"{{"level":"INFO","timestamp":"2031-01-05T08:00:01.200Z","logger":"kafkajs","groupId":"g",{fields}}}"#
    )
}

#[test]
fn the_reason_names_what_the_lines_show() {
    for (name, reason) in [
        ("consumer", "The coordinator did not respond"),
        ("unused-member-id", "45 s for a pending member"),
        ("revoke-waits", "39 s, librdkafka waited"),
        ("fenced-after-reload", "stale member id"),
        ("topic-renamed", "older instance"),
        ("session-too-short", "expiring credentials"),
        ("sarama-unknown-member", "ConsumeClaim"),
    ] {
        let text = said(case(&format!("reasons/{name}.log")));
        assert!(text.contains(reason), "{name}: {text}");
    }
}

#[test]
fn a_long_rebalance_without_a_cause_has_its_duration() {
    let joined = format!("{JAVA} Successfully joined group with generation");
    for log in [
        format!("09:00:00 {joined} 1\n09:10:00 {JAVA} (Re-)joining group\n09:10:40 {joined} 2"),
        kafkajs(r#""message":"[ConsumerGroup] Consumer has joined the group","duration":40000"#),
    ] {
        let text = diagnose(&[log]).unexplained[0].text.text();
        assert!(text.contains("took 40 s"), "{text}");
    }
}

#[test]
fn credentials_are_suspected_only_if_they_have_worked_since_the_start() {
    let joined = format!("09:00:00 {JAVA} Successfully joined group with generation 1\n");
    let restarted = format!("{joined}09:59:59 {JAVA} Subscribed to topic(s): t\n");
    let failed =
        format!("10:00:00 {JAVA} Connection to node 1 failed authentication due to: Access denied");
    let renews =
        [joined, restarted, String::new()].map(|log| said(log + &failed).contains("renew"));
    assert_eq!(renews, [true, false, false]);
}

#[test]
fn a_deployment_is_ruled_out_before_a_new_group_id() {
    let text = said("09:00:00 [WARN] member was assigned topic that we did not ask for; group: g");
    assert!(text.find("keep the group id").unwrap() < text.find("its own group id").unwrap());
}

#[test]
fn a_client_gets_only_its_own_checks() {
    let text = said(kafkajs(r#""message":"[Runner] The coordinator is not aware of this member, re-joining the group""#).replace("INFO", "ERROR"));
    assert!(text.contains("`rebalanceTimeout`"), "{text}");
    for foreign in ["Java", "MAXPOLL", "Discovered group", "Streams"] {
        assert!(!text.contains(foreign), "{text}");
    }
}

#[test]
fn lists_are_quoted_intact() {
    for list in [r#"["a","b"],"ids":[1,2]"#, r#"[{"name":"a"},{"name":"b"}]"#] {
        let log = kafkajs(&format!(
            r#""message":"[ConsumerGroup] Consumer group received unsubscribed topics","assignedTopics":{list}"#
        ));
        let quote = &diagnose(&[log]).diagnoses[0].evidence[0].text;
        assert!(quote.contains(list), "{quote}");
    }
}

#[test]
fn the_order_of_keys_changes_no_result() {
    for record in [
        r#""message":"[Runner] Error when calling eachMessage";"topic":"t";"partition":1;"offset":"7";"error":"Unexpected token } in JSON""#,
        r#""message":"[Runner] Error when calling eachMessage";"topic":"t";"partition":1;"offset":"7""#,
        r#""message":"[Connection] Response Heartbeat(key: 12, version: 3)";"error":"This is not the correct coordinator for this group""#,
        r#""message":"[ConsumerGroup] Consumer has joined the group";"memberAssignment":{"events":[0,1]};"tags":["a","b"]"#,
    ] {
        let result = |fields: &[&str]| {
            let log = (kafkajs(&fields.join(",")) + "\n").repeat(3);
            let report = diagnose(&[&log]);
            (outline(&report), said(&log), report.coverage.read)
        };
        let mut fields = Vec::from_iter(record.split(';'));
        let expected = result(&fields);
        fields.reverse();
        assert_eq!(result(&fields), expected);
        fields.sort_unstable();
        assert_eq!(result(&fields), expected);
    }
}

#[test]
fn a_healthy_deployment_of_streams_states_its_wait() {
    let run =
        super::tests().join("cases/logs/healthy/development/streams-4.4.0-classic-stateless-2");
    let text = diagnose(&super::recorded::logs_in(&run)).headline.text();
    assert!(text.starts_with("A rebalance waited 42 s"), "{text}");
}

fn librdkafka(second: u32, client: &str, text: &str) -> String {
    format!("%7|1773000{second:03}.000|CGRP|{client}#consumer-1| [thrd:main]: {text}\n")
}

#[test]
fn an_unserved_rebalance_lasts_until_its_end_or_the_last_line_of_its_consumer() {
    let change = |second, states: String| {
        librdkafka(second, "c", &format!("Group \"g\" changed join state {states} (state up)"))
    };
    let heartbeat = |client| {
        librdkafka(200, client, "GroupCoordinator/2: Heartbeat for group \"g\" generation id 2")
    };
    for state in ["wait-assign-call", "wait-unassign-call"] {
        let end = |second| change(second, format!("{state} -> steady"));
        let waits =
            [heartbeat("c"), end(200), heartbeat("d"), end(11) + &heartbeat("c")].map(|rest| {
                said(change(10, format!("wait-sync -> {state}")) + &rest)
                    .contains("190 s, librdkafka waited")
            });
        assert_eq!(waits, [true, true, false, false], "{state}");
    }
}

#[test]
fn a_recovered_coordinator_is_replaced_only_if_it_fails_again() {
    let steps = investigate(&[case("reasons/consumer.log")]).answer().steps;
    let deletion =
        steps.iter().find(|step| step.action.text().starts_with("Delete the pod")).unwrap();
    // A condition applies to all later steps under its heading.
    let first = steps.iter().find(|step| step.heading == deletion.heading).unwrap();
    assert_eq!(
        first.condition.as_ref().unwrap().text(),
        "Go on only if the coordinator fails again."
    );
}

#[test]
fn a_wrong_password_is_no_expiry() {
    let text = said(format!(
        "09:00:00 {JAVA} Successfully joined group with generation 1\n\
         10:00:00 {JAVA} Connection to node 1 failed authentication due to: Invalid username or password"
    ));
    assert!(
        text.contains("credentials") && !text.contains("expiring") && !text.contains("renew"),
        "{text}"
    );
}

#[test]
fn lists_before_the_message_are_quoted_and_secrets_are_not() {
    let lists = r#""assignedTopics":["a","b"],"topicsSubscribed":["c","b"]"#;
    let log = kafkajs(&format!(
        r#"{lists},"message":"[ConsumerGroup] Consumer group received unsubscribed topics","password":["hunter}}","hunter2"]"#
    ));
    let quote = &diagnose(&[log]).diagnoses[0].evidence[0].text;
    assert!(quote.contains(lists) && !quote.contains("hunter"), "{quote}");
}

#[test]
fn a_move_can_be_confirmed_with_librdkafka() {
    let report = diagnose(&[case("reasons/fenced-after-reload.log")]);
    let text = report.diagnoses[1].fetch.as_ref().unwrap().text();
    assert!(text.contains("librdkafka with `debug=cgrp`"), "{text}");
}

#[test]
fn a_slow_rebalance_does_not_hide_an_open_join() {
    let join = format!("{JAVA} (Re-)joining group");
    let joined = format!("{JAVA} Successfully joined group with generation");
    let log = format!(
        "09:00:00 {joined} 1\n09:10:00 {join}\n09:10:40 {joined} 2\n12:00:00 {join}\n12:20:00 INFO alive"
    );
    let remarks = diagnose(&[log]).unexplained;
    assert_eq!(remarks[0].example.line, 4);
    assert!(remarks[0].text.text().contains("at least 1,200 s so far"));
    assert!(remarks[1].text.text().contains("took 40 s"));
}

#[test]
fn an_open_join_lasts_until_the_log_ends_unless_its_consumer_restarts() {
    let join = format!("12:00:00 {JAVA} (Re-)joining group");
    let restart = format!("{join}\n12:01:00 {JAVA} Subscribed to topic(s): t");
    let broker = "12:00:00 INFO Preparing to rebalance group g in state PreparingRebalance with old generation 4 (reason: Adding new member m with group instance id None)";
    for (log, is_open) in [(&*join, true), (broker, true), (&restart, false)] {
        let text = diagnose(&[format!("{log}\n12:02:00 INFO alive")]).unexplained[0].text.text();
        assert_eq!(text.contains("at least 120 s so far"), is_open, "{text}");
    }
}

#[test]
fn only_a_join_is_called_a_rejoin() {
    let change = |second, states| {
        librdkafka(second, "c", &format!("Group \"g\" changed join state {states} (state up)"))
    };
    let heartbeat = |second, id| {
        librdkafka(second, "c", &format!("Heartbeat for group \"g\" generation id {id}"))
    };
    let stuck = change(10, "steady -> wait-unassign-call") + &heartbeat(200, 2);
    let slow = librdkafka(10, "c", "Application maximum poll interval (9000ms) exceeded by 2ms");
    let member = "c-07826acb-8327-4629-81ec-5dc4c5f6c63";
    let sarama = |text| format!("[Sarama] 2031/01/05 09:00:00 {text}\n");
    let fetches = sarama("consumer/broker/1 added subscription to t/0");
    let evicted = fetches.clone()
        + &sarama("kafka server: The provided member is not known in the current generation");
    for (log, has_rejoined) in [
        (stuck.clone(), false),
        (stuck + &heartbeat(203, 3), true),
        (
            change(10, "wait-sync -> wait-assign-call")
                + &change(200, "wait-assign-call -> steady"),
            true,
        ),
        (heartbeat(9, 2) + &slow + &heartbeat(11, 2), false),
        (evicted.clone() + &fetches, false),
        (evicted + &sarama("consumergroup/session/m/1 released") + &fetches, true),
        (
            format!(
                "09:00:00 INFO Member {member}1 in group g has failed, removing it from the group\n\
            09:05:00 INFO Dynamic member with unknown member id joins group g in Empty state. Created a new member id {member}2 and request"
            ),
            false,
        ),
    ] {
        assert!(!diagnose(&[&log]).diagnoses.is_empty(), "{log}");
        assert_eq!(said(&log).contains("shows a join"), has_rejoined, "{log}");
    }
}

#[test]
fn a_mask_ends_only_where_the_parser_finds_a_known_field() {
    let list = r#""assignedTopics":["a","b"]"#;
    for (secret, is_listed) in [
        (r#""password":"hunter2""#, true),
        (r#""password":"x\",\"topicsSubscribed\":[\"hunter2\"]""#, true),
        (r#""password":{"a":1,"topic":"hunter2"}"#, true),
        (r#""name":"password","text":"hunter2","error":"bad hunter2""#, true),
        (r#""password":"x"y","topic":"hunter2""#, false),
    ] {
        let log = kafkajs(&format!(
            r#""message":"[ConsumerGroup] Consumer group received unsubscribed topics",{secret},{list}"#
        ));
        let quote = &diagnose(&[log]).diagnoses[0].evidence[0].text;
        assert!(!quote.contains("hunter") && quote.contains(list) == is_listed, "{quote}");
    }
    let payload =
        format!(r#"09:00:00 {JAVA} Failed: payload={{"a":1,"topic":"hunter2","msg":"hunter2"}}"#);
    assert!(!format!("{:?}", diagnose(&[payload.replace("INFO", "ERROR")])).contains("hunter"));
}

#[test]
fn a_sorted_record_is_read_in_any_envelope_and_quoted_in_its_own_order() {
    let fields = r#""error":"no \"} here","message":"[Runner] Error when calling eachMessage","offset":"7","partition":1,"topic":"t""#;
    let record = kafkajs(fields).replace("INFO", "ERROR");
    for line in [
        format!("shop-1  | {record}"),
        format!(r#"{{"jsonPayload":{record}}}"#),
        serde_json::json!({"log": record, "stream": "stdout"}).to_string(),
        record,
    ] {
        let found = diagnose(&[format!("{line}\n").repeat(3)]).diagnoses.remove(0);
        let redacted = super::inputs(&[format!("{line}\n").repeat(3)])
            .report(orrery_diagnose::Options { redact: true });
        let values = &redacted.diagnoses[0].evidence[0].text;
        assert!(values.ends_with(r#""partition":1,"offset":"7""#), "{values}");
        assert_eq!(found.evidence[0].text, fields.replace('\\', "") + "}");
    }
}

#[test]
fn an_object_of_the_application_is_not_taken_for_the_record() {
    for log in [
        r#"{"level":"error","message":"kafka consumer failed payload={\"topic\":\"hunter2\",\"msg\":\"kafka\",\"ssn\":\"hunter3\"}"}"#,
        r#"{"level":"error","result":{"topic":"hunter2","msg":"hi"},"msg":"kafka consumer failed"}"#,
        r#"{"level":"error","payload":{"topic":"hunter2","id":"hunter3","msg":"hi"},"msg":"kafka consumer failed"}"#,
        r#"{"level":"error","msg":"kafka consumer failed","payload":{"topic":"hunter2","msg":"kafka"}}"#,
    ] {
        let found = diagnose(&[log]);
        assert_eq!(found.unexplained.len(), 1, "{log}");
        assert!(!format!("{found:?}").contains("hunter"), "{log}");
    }
}

#[test]
fn only_known_fields_are_quoted_before_the_message() {
    let record = |error: &str| {
        let message = r#""message":"[Runner] Error when calling eachMessage","offset":"7","partition":1,"topic":"t""#;
        kafkajs(&format!(r#""error":"bad date {error}","login":"hunter2",{message}"#))
            .replace("INFO", "ERROR")
    };
    for line in [
        record(&"and more ".repeat(80)),
        record(r"\ud83d"),
        serde_json::json!({"message": record(""), "offset": 123}).to_string(),
        format!("ts=1 line={:?}", record("")),
        format!(r#"{{app="shop"}} {}"#, record("")),
        format!("1,\"{}\"", record("").replace('"', "\"\"")),
    ] {
        let found = diagnose(&[format!("{line}\n").repeat(3)]);
        let quote = &found.diagnoses.first().expect(&line).evidence[0].text;
        assert!(quote.starts_with(r#""error":"bad date"#), "{quote}");
        assert!(quote.contains(r#"…,"message":"[Runner]"#) && !quote.contains("hunter"), "{quote}");
    }
}

#[test]
fn an_expiry_is_suspected_by_the_reason_of_a_refusal() {
    for (reason, renews) in [
        ("Access denied", false),
        ("Cannot change principals during re-authentication", false),
        (
            "Authentication failed during authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512",
            false,
        ),
        (
            "Authentication failed during re-authentication due to invalid credentials with SASL mechanism SCRAM-SHA-512",
            true,
        ),
        ("Received fatal alert: certificate_expired", true),
    ] {
        let log = format!(
            "10:00:00 ERROR [Consumer clientId=c, groupId=expired-carts] Connection to node 1 failed authentication due to: {reason}"
        );
        assert_eq!(said(log).contains("renew"), renews, "{reason}");
    }
}

#[test]
fn releases_are_compared_as_numbers() {
    let oldest = |versions| {
        let mut all = orrery_input::log::patterns().iter();
        all.find(|own| own.versions == versions).unwrap().oldest_release()
    };
    assert_eq!(["2.16", "2.8-4.4", "-"].map(oldest), [Some((2, 16)), Some((2, 8)), None]);
}

#[test]
fn a_wait_for_streams_ends_with_the_configured_session() {
    let log = format!(
        "09:00:00 {JAVA} Successfully joined group with generation 1\n\
         09:10:00 INFO org.apache.kafka.streams.KafkaStreams stream-client [g-1] Streams client stopped completely\n\
         09:10:01 {JAVA} (Re-)joining group\n09:10:35 {JAVA} Successfully joined group with generation 2"
    );
    for (ms, is_explained) in [(35_000, true), (45_000, false)] {
        let text =
            diagnose(&[&log, &format!("group.id=g\nsession.timeout.ms={ms}")]).headline.text();
        assert_eq!(text.contains("closed Kafka Streams"), is_explained, "{text}");
    }
}

#[test]
fn timeouts_before_a_move_show_a_silent_coordinator() {
    let expired = "session timed out without receiving a heartbeat response";
    for (second, node, cause, is_silent, lines) in [
        (10, 1, expired, true, 3),
        (25, 2_147_483_646, "coordinator unavailable", true, 3),
        (10, 11, expired, false, 2),
        (25, 1, expired, false, 3),
    ] {
        let log = format!(
            "10:00:00 {JAVA} Discovered group coordinator b1:9092 (id: 2147483646 rack: null)\n\
             10:00:03 {JAVA} Successfully joined group with generation 1\n\
             10:02:{second} {JAVA} Disconnecting from node {node} due to request timeout.\n\
             10:02:25 {JAVA} Group coordinator b1:9092 (id: 2147483646 rack: null) is unavailable or invalid due to cause: {cause}. isDisconnected: true.\n\
             10:02:26 {JAVA} Discovered group coordinator b2:9092 (id: 2147483645 rack: null)"
        );
        let (text, found) = (said(&log), diagnose(&[&log]).diagnoses.remove(0));
        assert_eq!(text.contains("had stopped answering"), is_silent, "{log}");
        assert_eq!(text.contains("controlled shutdown"), !is_silent, "{log}");
        assert_eq!((found.evidence.len(), found.consequences.len()), (lines, 0), "{log}");
    }
}

#[test]
fn only_a_later_timeout_towards_the_coordinator_excludes_a_pause() {
    for (second, node, error, is_silent) in [
        (111, 1, "Timed out", true),
        (101, 1, "Timed out", false),
        (111, 2, "Timed out", false),
        (111, 1, "Broker transport failure", false),
    ] {
        let failure = format!(
            "b:9092/{node}: ApiVersionRequest failed: Local: {error}: probably due to broker version < 0.10"
        );
        let log = [
            (100, "GroupCoordinator/1: Timed out HeartbeatRequest in flight (after 45010ms, timeout #0)"),
            (100, "Consumer group session timed out (in join-state steady) after 45500 ms without a successful response from the group coordinator (broker 1, last error was Success)"),
            (second, &failure),
        ].map(|(second, text)| librdkafka(second, "c", text));
        let found = outline(&diagnose(&[log.concat()]));
        assert_eq!(found == "- coordinator-unavailable - Medium", is_silent, "{found}");
        assert_eq!(found.contains("session-timeout"), !is_silent, "{found}");
    }
}
