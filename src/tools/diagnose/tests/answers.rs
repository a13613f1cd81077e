//! The answer to a diagnosis, and to a replay.

use orrery_diagnose::activity::State;
use orrery_diagnose::incident::{Cause, ClientLibrary, Detail, Facts, Reproduction, advice};
use orrery_diagnose::{Confidence, DiagnosedCause, Options};
use orrery_input::log::client_of;
use orrery_measure::answer::{Answer, Step, Target, Tone, Urgency, sections};
use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::Flavor;

use super::{assert_none, case, inputs, investigate, sample, tests};

fn texts(messages: &[Message]) -> Vec<String> {
    messages.iter().map(Message::text).collect()
}

fn steps(answer: &Answer) -> Vec<String> {
    let printed = |step: &Step| match &step.command {
        Some(command) => {
            format!("{} `{}`", step.prose().text(), command.text(&answer.target).replace('\n', " "))
        }
        None => step.prose().text(),
    };
    answer.steps.iter().map(printed).collect()
}

fn values(files: &[&str]) -> String {
    let answer = investigate(files).answer();
    let commands = answer.steps.iter().flat_map(|step| &step.command);
    Vec::from_iter(commands.map(|one| one.text(&answer.target))).join(" ")
}

fn found(cause: Cause, facts: Facts) -> DiagnosedCause {
    thread_local!(static FIRST: DiagnosedCause = investigate(&["consumer poll timeout has expired."]).causes.remove(0));
    let mut found = FIRST.with(Clone::clone);
    (found.diagnosis.cause, found.diagnosis.facts) = (cause, facts);
    found
}

#[test]
fn a_stated_cause_has_its_effect_one_reason_and_the_fix_first() {
    let answer = investigate(&[sample("01")]).answer();
    assert_eq!(
        answer.conclusion.text(),
        r#"Client "consumer-invoice-mailer-1" dropped out of group "invoice-mailer", so records can be processed twice"#
    );
    assert_eq!(
        answer.cause().unwrap().text(),
        "It did not poll for about 337 s, assuming the default limit of 300 s. The log then shows a join."
    );
    assert!(
        steps(&answer)[0]
            .contains("default 500 records, all equally slow, 200 would take about 135 s.")
    );
    assert_eq!(answer.limits, []);
    assert_eq!(answer.notes.last().unwrap().text(), "Files: 1. Lines: 19. Known messages: 17.");
}

#[test]
fn a_value_is_given_only_with_a_basis_and_in_the_names_of_the_client() {
    let spring = sample("01");
    assert_eq!(
        values(&[&spring]),
        "spring.kafka.consumer.properties.max.poll.records=200 spring.kafka.consumer.properties.max.poll.interval.ms=675000"
    );
    let [java, streams] =
        ["main", "a-StreamThread-1"].map(|thread| spring.replace("ntainer#0", thread));
    assert_eq!(values(&[&streams]), "max.poll.records=400 max.poll.interval.ms=675000");
    let settings = "group.id=invoice-mailer\nmax.poll.records=10\nmax.poll.interval.ms=";
    assert_eq!(values(&[&java, &format!("{settings}240000")]), "max.poll.interval.ms=555000");
    assert_eq!(values(&[&java, &format!("{settings}${{LIMIT}}")]), "");
    // A join one minute before the expiry rules out the default.
    assert_eq!(values(&[&java.replace("T09:14", "T09:18")]), "max.poll.interval.ms=204000");
    assert_eq!(values(&[java.split("2026-03-09T09:19:43").next().unwrap()]), "");
    assert_eq!(
        values(&["group.id=g\nsession.timeout.ms=9000\nheartbeat.interval.ms=9000"]),
        "heartbeat.interval.ms=3000"
    );
}

#[test]
fn urgency_follows_recovery_and_is_never_nothing_for_unread_input() {
    let urgency = |files: &[&[u8]]| investigate(files).answer().urgency.unwrap();
    let (slow, healthy) = (sample("01"), case("logs/clients/kafka-go-healthy/input.log"));
    let (unfinished, _) = slow.split_once("2026-03-09T09:19:43").unwrap();
    assert_eq!(urgency(&[slow.as_bytes()]), Urgency::ActSoon);
    assert_eq!(urgency(&[unfinished.as_bytes()]), Urgency::ActNow);
    let others_go_on = b"Member m in group g has failed, removing it from the group\nStabilized group g generation 2";
    assert_eq!(urgency(&[others_go_on]), Urgency::Check);
    let hours = ["T09", "T10", "T11"].map(|hour| slow.replace("T09", hour)).concat();
    assert_eq!(urgency(&[hours.as_bytes()]), Urgency::ActNow);
    let [second, third] = ["mailer-2", "mailer-3"].map(|id| slow.replace("mailer-1", id));
    assert_eq!(urgency(&[&slow, &second, &third].map(String::as_bytes)), Urgency::ActSoon);
    assert_eq!(urgency(&[unfinished.as_bytes(), second.as_bytes()]), Urgency::ActNow);
    assert_eq!(urgency(&[&healthy]), Urgency::Nothing);
    assert_eq!(urgency(&[&healthy, b"\xfd7zXZ\0\0\0"]), Urgency::Check);
    assert_eq!(urgency(&[b"hello"]), Urgency::Check);
}

#[test]
fn markdown_quotes_masked_evidence_as_text() {
    let log = "Member m in group g has failed, removing it from the group ``` <b> password=hunter2";
    let text = investigate(&[log]).markdown(Locale::English);
    let quote = text.lines().find(|line| line.contains("&lt;b>")).unwrap();
    assert!(
        quote.starts_with("- input-0:1 ")
            && quote.ends_with("\\`\\`\\` &lt;b> password=\\[hidden\\]"),
        "{text}"
    );
}

#[test]
fn an_unsure_cause_is_hedged_and_confirmed_first() {
    let mut found = investigate(&["Member m in group g has failed, removing it from the group"])
        .causes
        .remove(0);
    found.diagnosis.fetch = Some(found.diagnosis.cause.confirmation());
    for (confidence, start, tone) in [
        (Confidence::Medium, "Likely: ", Tone::Error),
        (Confidence::Low, "Possibly: ", Tone::Warning),
    ] {
        found.diagnosis.confidence = confidence;
        let answer = found.answer();
        assert!(answer.conclusion.text().starts_with(start));
        assert_eq!(answer.tone, tone);
        let starts = steps(&answer).into_iter().map(|text| text[..9].to_owned());
        assert_eq!(Vec::from_iter(starts), ["Confirm t", "Check the", "Close the", "Raise the"]);
    }
}

#[test]
fn the_steps_keep_all_advice_and_only_alternatives_stand_under_or() {
    let details = [
        Detail::Unreachable,
        Detail::SameBrokerRefuses,
        Detail::LoopbackAddress,
        Detail::Truncated,
        Detail::Deserialization,
        Detail::UnsupportedProtocol,
    ];
    let clients = [
        ClientLibrary::Java,
        ClientLibrary::Spring,
        ClientLibrary::Streams,
        ClientLibrary::Librdkafka,
        ClientLibrary::KafkaGo,
        ClientLibrary::Aiokafka,
        ClientLibrary::ConnectWorker,
    ];
    for cause in Cause::ALL {
        for flavor in [None, Some(Flavor::Kafka), Some(Flavor::Kaas)] {
            for detail in details.map(Some).into_iter().chain([None]) {
                for client in clients.map(Some).into_iter().chain([None]) {
                    let facts =
                        Facts { flavor, detail, client, has_given_up: true, ..Facts::default() };
                    let answer = found(*cause, facts.clone()).answer();
                    let paragraphs =
                        answer.steps.iter().map(|step| step.paragraph(&answer.target).text());
                    let all = [paragraphs.collect(), texts(&answer.notes)]
                        .concat()
                        .join(" ")
                        .replace('\n', " ")
                        // The advice is written for no cluster.
                        .replace(r#" -n "${NAMESPACE:?}""#, "");
                    for remedy in advice(*cause, &facts) {
                        // In an answer, these words of a reset are steps of their own.
                        let remedy = remedy.text().replace(
                            "Stop the consumers first, and start them only if this command succeeds; it waits until the group is Empty",
                            match remedy.text().contains("NEW_GROUP") {
 true => "",
 false => "Stop the. waits until the group is Empty. start the consumers",
},
                        );
                        // The heading of an alternative is left out if nothing precedes it.
                        for sentence in remedy.split(". ").filter(|text| !text.starts_with("Or ")) {
                            assert!(
                                all.contains(sentence.trim_end_matches('.')),
                                "{sentence}\n{all}"
                            );
                        }
                    }
                    for section in sections(&answer.steps) {
                        let is_or = section.heading.text().starts_with("Or ");
                        assert!(
                            section.steps.iter().all(|(_, step)| step.is_alternative == is_or),
                            "{all}"
                        );
                    }
                    assert!(!answer.steps[0].is_alternative);
                    let is_restart = |text: String| text.starts_with("Restart the consumer once");
                    let mut kept = answer.steps.iter();
                    assert!(kept.any(|step| is_restart(step.prose().text())));
                    for locale in [Locale::English, Locale::Chinese] {
                        assert!(!answer.markdown(1, locale).contains("{$"));
                    }
                }
            }
        }
    }
}

#[test]
fn each_action_of_a_remedy_is_a_step_and_a_summary_keeps_those_of_the_first() {
    let facts = Facts { detail: Some(Detail::SameBrokerRefuses), ..Facts::default() };
    let answer = found(Cause::CoordinatorUnavailable, facts).answer();
    let starts = ["If the named coordinator", "Then restart the client", "If that fails"];
    assert_eq!(answer.steps.len(), starts.len());
    for (step, start) in answer.steps.iter().zip(starts) {
        assert!(step.action.text().starts_with(start), "{start}");
    }
    assert!(answer.steps[0].warnings[0].text().starts_with("If the cluster runs kaas, save"));
}

#[test]
fn offsets_are_saved_before_a_step_that_can_lose_them() {
    let (kaas, unknown) = (Some(Flavor::Kaas), None);
    for (cause, flavor, detail, guarded) in [
        (Cause::CoordinatorUnavailable, kaas, None, "kubectl delete pod"),
        (Cause::BrokerUnreachable, kaas, Some(Detail::LoopbackAddress), "restarts the brokers"),
        (Cause::CoordinatorUnavailable, unknown, Some(Detail::Unreachable), "Restart the broker"),
        (Cause::OffsetOutOfRange, unknown, None, "--reset-offsets"),
        (Cause::OffsetsDeleted, unknown, None, "--reset-offsets"),
    ] {
        let facts = Facts { flavor, detail, ..Facts::default() };
        let all = steps(&found(cause, facts).answer().at(Target::default()))
            .join(" ")
            .to_lowercase()
            .replace("saves the", "save the");
        let (before, _) = all.split_once(&guarded.to_lowercase()).expect(&all);
        assert!(before.contains("save the offsets"), "{all}");
        assert_eq!(all.matches("save the offsets").count(), 1, "{all}");
    }
}

#[test]
fn unknown_lines_limit_only_an_unsure_cause_and_unread_files_limit_any() {
    let unknown = case("overclaims/unknown-info-lines.log");
    let mut report = investigate(&[sample("01").into_bytes(), unknown, b"\xfd7zXZ\0\0\0".to_vec()]);
    let limits = |answer: Answer| Vec::from_iter(answer.limits.iter().map(|limit| limit.key.id));
    assert_eq!(limits(report.answer()), ["missing-file"]);
    report.causes[0].diagnosis.confidence = Confidence::Medium;
    assert_eq!(limits(report.answer()), ["missing-file", "missing-lines"]);
}

#[test]
fn a_backtick_in_a_name_marks_no_code() {
    let report = investigate(&["Member m in group a`b`c has failed, removing it from the group"]);
    assert!(report.answer().conclusion.text().contains(r#""a\u0060b\u0060c""#));
}

#[test]
fn a_fix_names_its_value_and_does_not_hide_that_stalled_time_rises() {
    let diagnosis = investigate(&[sample("01")]).causes.remove(0).diagnosis;
    let replay = Reproduction::of(diagnosis.cause, &diagnosis.facts).unwrap();
    let (answer, fixed) = (replay.answer(), replay.fixed.unwrap());
    assert_eq!(fixed.scenario["steps"][0]["maxPollIntervalMs"], 600_000);
    assert_eq!(
        answer.conclusion.text(),
        "With `spring.kafka.consumer.properties.max.poll.interval.ms=600000`, \
        the replay's symptom is gone, but partitions pause longer"
    );
    assert_eq!(fixed.answer().conclusion, answer.conclusion);
    assert!(answer.limits[0].text().contains("do not copy it"));
    // The consumer has 2 partitions and does not poll for 400 s. Without the fix it leaves after about 300 s.
    let mut rows = answer.costs.rows.iter();
    let stalled = rows.find(|row| row.metric == orrery_measure::answer::Metric::Stalled);
    assert_eq!(texts(&Vec::from_iter(stalled.unwrap().texts().cloned())), ["603", "800"]);
}

#[test]
fn every_replay_has_a_table_without_unknown_figures() {
    let replays =
        Cause::ALL.iter().filter_map(|cause| Reproduction::of(*cause, &Facts::default()).ok());
    let tables = Vec::from_iter(replays.map(|replay| replay.answer().markdown(1, Locale::English)));
    assert!(tables.len() >= 15);
    for table in tables {
        assert!(table.contains("|---|") && !table.contains("unknown"), "{table}");
    }
}

#[test]
fn an_uncertain_answer_lists_the_causes_that_fit_with_their_confirmations() {
    let candidates = |line: &str| {
        let steps = steps(&investigate(&[line]).answer());
        let named = steps.iter().filter_map(|step| {
            let cause =
                Cause::ALL.iter().find(|cause| step.contains(&format!("({})", cause.id())))?;
            assert!(step.contains(&cause.confirmation().text()[..40]), "{step}");
            Some(cause.id())
        });
        Vec::from_iter(named)
    };
    let start = "09:00:00 [Consumer clientId=c, groupId=g]";
    assert_eq!(
        candidates(&format!("{start} Attempt to heartbeat failed with UNKNOWN_MEMBER_ID")),
        ["poll-timeout", "session-timeout", "coordinator-moved"]
    );
    assert_eq!(
        candidates(
            "CommitFailedException: Commit cannot be completed since the group has already rebalanced"
        ),
        ["session-timeout", "coordinator-moved"]
    );
    assert_eq!(candidates(&format!("{start} consumer poll timeout has expired.")), [""; 0]);
}

#[test]
fn only_a_topic_whose_id_changed_counts_as_recreated() {
    let summary = |old_id: &str| {
        let start = "09:00:00 [Consumer clientId=c, groupId=g]";
        let log = format!(
            "{start} Resetting the last seen epoch of partition t-0 to 0 since the associated topicId changed from {old_id} to SL2A\n\
            {start} Truncation detected for partition t-0 at offset FetchPosition{{offset=701}}"
        );
        investigate(&[log]).causes[0].diagnosis.summary.key.id
    };
    assert_eq!(["null", "Xy7B"].map(summary), ["log-truncated", "topic-recreated"]);
}

#[test]
fn commands_name_the_group_the_topic_and_the_partitions_that_the_lines_show() {
    let all = |files: &[Vec<u8>]| steps(&investigate(files).answer()).join("\n");
    let given = |name: &str| case(&format!("on-call/{name}.log"));
    let out_of_range = |partitions: &[&str]| {
        let lines = partitions.iter().map(|partition| {
            format!("09:00:00 INFO [Consumer clientId=c, groupId=g] Fetch offset 7 is out of range for partition {partition}, resetting offset\n")
        });
        String::from_iter(lines).into_bytes()
    };
    for (files, expected) in [
        (vec![given("added-a"), given("added-b")], "--topic=invoices:4 --to-earliest"),
        (vec![given("topic-unassigned")], "--describe --topic parcles`"),
        (vec![out_of_range(&["t-10", "t-2", "t-2"])], "--group=g --reset-offsets --topic=t:2,10 "),
    ] {
        let text = all(&files);
        assert!(text.contains(expected), "{text}");
        assert!(!text.contains("TOPIC") && !text.contains("PARTITION"), "{text}");
    }
    let text = all(&[out_of_range(&["t-0", "u-1"])]);
    assert!(text.contains(r#"--topic="${TOPIC:?}":"${PARTITION:?}""#), "{text}");
}

#[test]
fn a_case_is_not_replayed_as_the_usual_incident_of_its_cause() {
    let report = investigate(&[case("on-call/added-a.log"), case("on-call/added-b.log")]);
    let first = &report.causes[0];
    assert!(Reproduction::of(first.diagnosis.cause, &first.diagnosis.facts).is_ok());
    assert_eq!(first.replay_at(0).err().unwrap().key.id, "replay-not-modelled");
}

#[test]
fn the_reset_names_the_added_partition() {
    let files = [case("on-call/added-a.log"), case("on-call/added-b.log")];
    let direct = investigate(&files).markdown(Locale::English);
    assert!(direct.contains("--topic=invoices:4 --to-earliest"));
}

#[test]
fn a_rebalance_is_drawn_whatever_its_reason() {
    for reason in
        ["Adding new member m with id", "removing member m on heartbeat expiration", "other"]
    {
        let log = format!(
            "09:00:00 INFO [GroupCoordinator 0]: Preparing to rebalance group g in state Stable with old generation 1 (reason: {reason})"
        );
        let all = inputs(&[log]).investigate_for_figures();
        let brokers = all.activity(0).lanes.last().unwrap().clone();
        assert_eq!(brokers.periods[0].state, State::Rebalancing, "{reason}");
    }
}

#[test]
fn markdown_names_every_group() {
    for message in
        ["consumer poll timeout has expired.", "Attempt to heartbeat failed with UNKNOWN_MEMBER_ID"]
    {
        let line = |id| format!("09:00:00 [Consumer clientId=c, groupId=g{id}] {message}\n");
        let text = investigate(&[String::from_iter((0..21).map(line))]).markdown(Locale::English);
        assert!((1..=21).all(|number| text.contains(&format!("input-0:{number} "))), "{text}");
    }
}

#[test]
fn how_a_client_does_an_action_is_no_further_step() {
    use ClientLibrary::{ConnectTask, ConnectWorker, SmallRye, Streams};
    for (cause, clients) in [
        (Cause::ProtocolMismatch, &[Streams, ConnectWorker][..]),
        (Cause::TopicMissing, &[Streams]),
        (Cause::ProcessingStalled, &[ConnectTask]),
        (Cause::UncleanShutdown, &[Streams]),
        (Cause::GroupIdShared, &[ConnectTask, SmallRye]),
    ] {
        for client in clients {
            let facts = Facts { client: Some(*client), ..Facts::default() };
            let mut answer = found(cause, facts).answer();
            answer.steps.retain(|step| !step.is_alternative);
            assert_eq!(answer.steps.len(), 1, "{:?}", steps(&answer));
        }
    }
    let steps = steps(&investigate(&[sample("07")]).answer());
    assert!(steps[0].contains("--from-file"));
    assert!(steps[0].contains("without offsets") && steps[1].starts_with("Restart"));
}

#[test]
fn the_batch_size_comes_from_the_consumers_own_dump() {
    let log = sample("01").replace("ntainer#0", "main");
    for (dumps, expected) in [
        (&[(1, 50)][..], "max.poll.records=20 "),
        (&[(0, 900), (1, 50)], "max.poll.records=20 "),
        (&[(0, 900)], ""),
        (&[(1, 50), (1, 900)], ""),
        (&[(1, 1)], ""),
    ] {
        let dumps = String::from_iter(dumps.iter().map(|(id, records)| {
            format!("ConsumerConfig values:\n\tclient.id = consumer-invoice-mailer-{id}\n\tgroup.id = invoice-mailer\n\tmax.poll.records = {records}\n")
        }));
        assert_eq!(values(&[&(dumps + &log)]), format!("{expected}max.poll.interval.ms=675000"));
    }
}

#[test]
fn a_session_timeout_gets_a_value_after_a_pause_but_not_after_a_crash() {
    let line = |time, text| format!("{time} INFO [Consumer clientId=c, groupId=g] {text}\n");
    let joined = line(
        "09:00:00",
        "Successfully joined group with generation Generation{generationId=1, memberId='m', protocol='range'}",
    );
    let broker = "09:10:00 INFO Member m in group g has failed, removing it from the group";
    let settings = "group.id=g\nsession.timeout.ms=10000";
    let after = |rest: &str| values(&[&format!("{joined}{rest}"), broker, settings]);
    let back = line("09:10:07", "(Re-)joining group");
    assert_eq!(after(&back), "session.timeout.ms=34000");
    assert_eq!(after(""), "");
    let frozen = String::from_utf8(case("logs/clients/kafka-python-frozen/input.log")).unwrap();
    assert_eq!(values(&[&frozen.replace(" 08:11:", " 08:10:")]), "");
    assert_eq!(after(&(line("09:10:06", "Subscribed to topic(s): t") + &back)), "");
    assert_eq!(after(&back.replace("09:10", "09:15")), "");
    for (name, value) in [
        ("first/15", "session.timeout.ms=22000"),
        ("clients/kafka-python-frozen", "session_timeout_ms=42000"),
        ("first/10", ""),
    ] {
        let log = String::from_utf8(case(&format!("logs/{name}/input.log"))).unwrap();
        assert_eq!(values(&[&log]), value);
    }
}

#[test]
fn the_headline_names_the_slowest_consumer_and_counts_the_others() {
    let slower = sample("01").replace("mailer-1", "mailer-2").replace("09:19:4", "09:19:5");
    let headline = |redact| {
        let all = inputs(&[&sample("01"), &slower]).investigate(Options { redact });
        all.answer().conclusion.text()
    };
    assert!(headline(false).starts_with(r#"Client "consumer-invoice-mailer-2" and 1 more "#));
    assert!(headline(true).starts_with(r#"Client "member-"#));
    let rotated = investigate(&[sample("01"), sample("01").replace("T09:", "T10:")]);
    assert!(!rotated.answer().conclusion.text().contains(" and 1 more "));
}

#[test]
fn a_headline_has_the_name_that_the_figure_has() {
    let mut differences = Vec::new();
    for set in ["first", "reports", "field", "clients"] {
        for entry in tests().join("cases/logs").join(set).read_dir().unwrap() {
            let path = entry.unwrap().path().join("input.log");
            let Ok(log) = std::fs::read(&path) else {
                continue;
            };
            let all = inputs(&[log]).investigate_for_figures();
            let (headline, activity) = (all.answer().conclusion.text(), all.activity(0));
            let mut names = Vec::from_iter(activity.lanes.iter().flat_map(|lane| &lane.name));
            names.retain(|name| !name.is_empty());
            // A broker's lane has the member id, which is the client id and a UUID.
            let is_named = |id: &&String| headline.contains(client_of(id).unwrap_or(id));
            let is_about_one =
                headline.to_lowercase().contains("client ") && !all.causes.is_empty();
            if is_about_one && !names.is_empty() && !names.iter().any(is_named) {
                differences.push(format!("{}: {headline} {names:?}", path.display()));
            }
        }
    }
    assert_none(&differences);
}

#[test]
fn a_move_implies_neither_a_failed_commit_nor_a_rejoin() {
    let moved = String::from_utf8(case("logs/first/40/input.log")).unwrap();
    let reason = |log: &str| investigate(&[log]).answer().cause().unwrap().text();
    assert!(reason(&moved).ends_with("On Apache Kafka, a move needs no rejoin."));
    assert!(!investigate(&[&moved]).answer().conclusion.text().contains("commit"));
    assert!(values(&[&moved]).ends_with("--describe --group=ginger-3"));
    let join = "[2026-12-25 10:41:35,000] INFO [Consumer clientId=worker-1, groupId=ginger-3] Successfully joined group with generation 9";
    assert!(reason(&(moved + join)).ends_with("The log then shows a join."));
}
