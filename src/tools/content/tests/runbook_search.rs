//! Looks up the words of alerts and of engineers in the runbook.

use orrery_content::{Drill, KaasDrill, Scope, course, search_runbook};
use orrery_measure::answer::System;
use orrery_model::base::messages::Locale;
use orrery_testing::{read, tests};
use serde::Deserialize;

fn first_three(query: &str) -> Vec<&'static str> {
    let entries = search_runbook(query, Locale::English).entries;
    entries.iter().take(3).map(|entry| entry.id).collect()
}

/// A briefing without its first sentence, of which only the system stays.
fn alert(briefing: &str) -> String {
    let (cluster, alert) = briefing.split_once('。').or_else(|| briefing.split_once(". ")).unwrap();
    format!("{} {alert}", if cluster.contains("kaas") { "kaas" } else { "Kafka" })
}

#[track_caller]
fn assert_found(queries: impl IntoIterator<Item = (String, &'static str)>) {
    let results = queries.into_iter().map(|(query, id)| (first_three(&query), query, id));
    let missed = Vec::from_iter(results.filter(|(found, _, id)| !found.contains(id)));
    assert!(missed.is_empty(), "{missed:#?}");
}

#[test]
fn the_alert_of_each_lesson_finds_its_entry() {
    let locales = [Locale::English, Locale::Chinese];
    assert_found(course().flat_map(|lesson| {
        locales.map(|locale| (lesson.symptom.get(locale).to_owned(), lesson.entry()))
    }));
}

#[test]
fn the_alert_of_each_drill_and_its_system_find_its_cause() {
    let of_kaas = (1..=KaasDrill::COUNT).map(|seed| KaasDrill::new(seed).unwrap());
    let of_kaas = of_kaas.map(|drill| (drill.briefing(), drill.cause().id()));
    let others = (1..=26).map(|seed| Drill::new(seed).unwrap());
    let all = of_kaas.chain(others.map(|drill| (drill.briefing(), drill.cause().id())));
    let locales = [Locale::English, Locale::Chinese];
    assert_found(
        all.flat_map(|(briefing, id)| locales.map(|locale| (alert(&briefing.text_in(locale)), id))),
    );
}

#[test]
fn offsets_that_stand_still_lead_to_each_cause_of_a_missing_coordinator() {
    let mut found = first_three("committed offsets stopped advancing");
    found.sort_unstable();
    assert_eq!(found, ["broker-not-ready", "coordinator-unavailable", "entry-names-dead-broker"]);
}

#[test]
fn the_opposite_case_does_not_lead() {
    for (query, id) in [
        ("broker pod is not ready", "broker-not-ready"),
        ("pod is ready but the broker is listed as dead", "broker-listed-dead"),
        ("we lost messages after a broker restart", "offset-lost"),
        ("dashboard no longer shows any offsets", "offset-lost"),
        ("how do I restart a broker safely", "offsets-at-risk"),
        ("move committed offsets to a new consumer group", "move-offsets-to-new-group"),
        ("lag stays at 1 on every partition since the producer uses transactions", "lag-of-one"),
        ("why is LAG below zero, negative lag", "negative-lag"),
    ] {
        assert_eq!(first_three(query)[0], id, "{query}");
    }
}

#[test]
fn everyday_words_find_their_entry() {
    for (query, id) in [
        ("one of my pods gets no partitions", "one-consumer-per-partition"),
        (
            "after the deploy the app started reading from the beginning",
            "move-offsets-to-new-group",
        ),
        ("disk full", "kaas-assignment-file-write-failing"),
        ("cant connect to kafka", "broker-unreachable"),
        ("customers got the same email twice", "resuming-from-a-commit"),
    ] {
        assert_eq!(first_three(query)[0], id, "{query}");
    }
}

#[test]
fn a_question_that_shares_only_a_concept_with_the_entries_gets_a_guess() {
    let found = search_runbook("zebra offsets", Locale::English);
    assert!(found.is_guess && !found.entries.is_empty());
}

#[test]
fn each_message_that_states_a_cause_finds_its_entry() {
    let causes = orrery_diagnose::incident::Cause::ALL.iter();
    let texts = Vec::from_iter(
        causes.flat_map(|cause| cause.stated_texts().map(|text| (text.to_owned(), cause.id()))),
    );
    assert!(texts.len() > 40);
    assert_found(texts);
}

#[test]
fn an_entry_of_the_other_system_does_not_lead() {
    for (query, other) in [
        ("kafka broker pod is not ready", System::Kaas),
        ("kafka committed offsets stopped advancing", System::Kaas),
        ("kaas group has no active members and its lag grows", System::Kafka),
        ("COORDINATOR_LOAD_IN_PROGRESS on kaas", System::Kafka),
        ("NOT_LEADER_OR_FOLLOWER", System::Kaas),
    ] {
        let first = search_runbook(query, Locale::English).entries.remove(0);
        assert_ne!(first.scope, Scope::Only(other), "{query}: {}", first.id);
    }
}

#[derive(Deserialize)]
struct Question {
    query: String,
    right: Vec<String>,
}

/// A language model wrote and labelled them. The search was tuned on them.
#[test]
fn labelled_questions_find_a_right_entry_among_the_first_three() {
    let text = read(&tests().join("cases/on-call/symptoms.json"));
    let mut questions: Vec<Question> = serde_json::from_str(&text).unwrap();
    questions.retain(|own| !own.right.is_empty());
    let is_missed = |own: &&Question| {
        !first_three(&own.query).iter().any(|id| own.right.iter().any(|right| right == id))
    };
    let missed = Vec::from_iter(questions.iter().filter(is_missed).map(|own| &own.query));
    assert_eq!(questions.len(), 324);
    assert!(missed.is_empty(), "{missed:#?}");
}
