//! The runbook: every cause that a diagnosis can name, the lessons about other symptoms, kaas' alerts and Kafka's errors.

use std::cmp::Reverse;

use orrery_diagnose::incident::{Cause, Remedy, remedies};
use orrery_input::log::{KafkaError, Program, errors_named_in};
use orrery_model::base::messages::{Catalogue, Locale, Message};
use orrery_scenario::Flavor;
use serde::Serialize;

use super::{Lesson, Section, course, lessons};
use crate::keys;

/// The entries that match a query, best match first and otherwise commonest first.
///
/// The query is an entry's id, a few words, or whole log lines. Letter case
/// is ignored, and an empty query matches everything.
#[must_use]
pub fn runbook(query: &str, locale: Locale) -> Vec<RunbookEntry> {
    let errors = errors_named_in(query.trim());
    let mut query = query.trim().to_lowercase();
    // A code's digits also occur in the texts of unrelated entries.
    if let ([error], Ok(_)) = (errors.as_slice(), query.parse::<i16>()) {
        query = error.name.to_lowercase();
    }
    let mut entries: Vec<_> = Cause::ALL
        .iter()
        .map(|cause| RunbookEntry::of_cause(*cause, locale))
        .collect();
    for section in Section::ALL {
        let lessons = section
            .lessons()
            .filter(|(_, lesson)| lesson.explains.is_none());
        entries.extend(
            lessons
                .map(|(number, lesson)| RunbookEntry::of_lesson(section, number, lesson, locale)),
        );
    }
    entries.extend(ALERTS.map(|(id, name)| RunbookEntry::of_alert(id, name, locale)));
    if let Some(entry) = entries.iter().find(|entry| entry.id == query) {
        return vec![entry.clone()];
    }
    // Causes list an error under Kafka's name, whichever client's wording the query has.
    let names: Vec<_> = errors
        .iter()
        .map(|error| error.name.to_lowercase())
        .collect();
    let names = names.join(" ");
    entries.retain(|entry| {
        entry.errors_in(&query) + entry.errors_in(&names) > 0 || entry.has_words(&query, locale)
    });
    entries.sort_by_cached_key(|entry| {
        Reverse((
            entry.errors_in(&query),
            entry.mentions(&query),
            entry.errors_in(&names),
        ))
    });
    let is_new = |error: &&KafkaError| {
        !entries
            .iter()
            .any(|entry| entry.errors.contains(&error.name))
    };
    let others: Vec<_> = errors
        .into_iter()
        .filter(is_new)
        .map(|error| RunbookEntry::of_error(error, locale))
        .collect();
    let at = entries
        .iter()
        .take_while(|entry| entry.errors_in(&query) + entry.errors_in(&names) > 0)
        .count();
    entries.splice(at..at, others);
    entries
}

/// The Prometheus alerts of kaas' Helm chart, with the ids of their entries.
const ALERTS: [(&str, &str); 8] = [
    ("kaas-byte-opacity-violated", "KaasByteOpacityViolated"),
    ("kaas-self-fencing", "KaasSelfFencing"),
    (
        "kaas-stale-controller-writing",
        "KaasStaleControllerWriting",
    ),
    ("kaas-no-current-controller", "KaasNoCurrentController"),
    ("kaas-broker-count-mismatch", "KaasBrokerCountMismatch"),
    (
        "kaas-assignment-file-write-failing",
        "KaasAssignmentFileWriteFailing",
    ),
    (
        "kaas-assignment-file-size-approaching-cap",
        "KaasAssignmentFileSizeApproachingCap",
    ),
    ("kaas-heartbeat-rtt-high", "KaasHeartbeatRTTHigh"),
];

/// One cause or symptom. Its texts mark code with backticks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RunbookEntry {
    /// The id of a cause or an alert, or the name of a lesson or an error.
    pub id: &'static str,
    /// A one-line title.
    pub title: String,
    /// The systems in which it occurs.
    pub systems: String,
    /// What logs, exceptions and admin tools show.
    pub errors: Vec<&'static str>,
    /// What happens.
    pub explanation: String,
    /// What to do.
    pub remedies: Vec<String>,
    /// How to confirm it.
    pub checks: Vec<String>,
    /// The number of a lesson that demonstrates it.
    pub lesson: Option<usize>,
}

impl RunbookEntry {
    fn of_cause(cause: Cause, locale: Locale) -> Self {
        let systems = match (
            cause.applies_to(Flavor::Kafka),
            cause.applies_to(Flavor::Kaas),
        ) {
            (true, true) => keys::RUNBOOK_BOTH,
            (true, false) => keys::RUNBOOK_KAFKA,
            (false, _) => keys::RUNBOOK_KAAS,
        };
        let scoped = |Remedy { scope, text }| match scope.is_empty() {
            false => Message::new(keys::RUNBOOK_SCOPED)
                .with("scope", scope.join(", "))
                .with("text", vec![text]),
            true => text,
        };
        let lesson = course().find(|(_, lesson)| lesson.explains.as_deref() == Some(cause.id()));
        Self {
            id: cause.id(),
            title: cause.title().text_in(locale),
            systems: Message::new(systems).text_in(locale),
            errors: cause.error_texts().to_vec(),
            explanation: cause.explanation().text_in(locale),
            remedies: remedies(cause)
                .into_iter()
                .map(|remedy| scoped(remedy).text_in(locale))
                .collect(),
            checks: vec![cause.confirmation().text_in(locale)],
            lesson: lesson.map(|(number, _)| number),
        }
    }

    fn of_alert(id: &'static str, name: &'static str, locale: Locale) -> Self {
        let text = |part| {
            keys::translations(Catalogue::Alerts)
                .and_then(|alerts| alerts.format(&format!("alert-{id}-{part}"), locale, &[]))
                .unwrap_or_default()
        };
        Self {
            id,
            title: text("title"),
            systems: Message::new(keys::RUNBOOK_KAAS).text_in(locale),
            errors: vec![name],
            explanation: text("explanation"),
            remedies: vec![text("remedy")],
            checks: vec![text("check")],
            lesson: None,
        }
    }

    /// An error that no cause or lesson is about.
    fn of_error(error: &'static KafkaError, locale: Locale) -> Self {
        let wordings = error
            .wordings
            .iter()
            .filter(|(program, _)| *program != Program::Protocol);
        Self {
            id: error.name,
            title: format!("{} ({})", error.name, error.code),
            systems: Message::new(keys::RUNBOOK_PROTOCOL).text_in(locale),
            errors: [error.name]
                .into_iter()
                .chain(wordings.map(|(_, text)| *text))
                .collect(),
            explanation: error.explanation().text_in(locale),
            remedies: Vec::new(),
            checks: Vec::new(),
            lesson: None,
        }
    }

    fn of_lesson(section: Section, number: usize, lesson: &'static Lesson, locale: Locale) -> Self {
        let systems = match section {
            Section::Basics | Section::Incidents => keys::RUNBOOK_BOTH,
            Section::Kaas => keys::RUNBOOK_KAAS,
            Section::History => keys::RUNBOOK_OLD_KAAS,
        };
        Self {
            id: &lesson.name,
            title: lesson.title.get(locale).to_owned(),
            systems: Message::new(systems).text_in(locale),
            errors: lesson.errors.iter().map(String::as_str).collect(),
            explanation: Message::new(keys::RUNBOOK_EXPLANATION)
                .with("symptom", lesson.symptom.get(locale))
                .with("cause", lesson.cause.get(locale))
                .text_in(locale),
            remedies: vec![lesson.remedy.get(locale).to_owned()],
            checks: lesson
                .checks
                .iter()
                .map(|check| check.get(locale).to_owned())
                .collect(),
            lesson: Some(number),
        }
    }

    /// How many of its error texts occur in a lowercase text.
    fn errors_in(&self, text: &str) -> usize {
        self.errors
            .iter()
            .filter(|error| text.contains(&error.to_lowercase()))
            .count()
    }

    /// Whether the entry or its lesson has every word of a lowercase query, in any inflection.
    fn has_words(&self, query: &str, locale: Locale) -> bool {
        let mut texts: Vec<&str> = vec![&self.title, &self.explanation];
        texts.extend(self.errors.iter().copied());
        texts.extend(self.remedies.iter().map(String::as_str));
        if let Some(lesson) = self.lesson.and_then(|number| lessons().get(number - 1)) {
            texts.extend([lesson.title.get(locale), lesson.symptom.get(locale)]);
        }
        let text = texts.join(" ").to_lowercase();
        query.split_whitespace().all(|word| {
            let stem = ["ing", "ed", "s"]
                .into_iter()
                .find_map(|ending| word.strip_suffix(ending));
            text.contains(stem.unwrap_or(word))
        })
    }

    fn mentions(&self, words: &str) -> bool {
        let mut texts = self
            .errors
            .iter()
            .copied()
            .chain([self.title.as_str(), &self.explanation]);
        texts.any(|text| text.to_lowercase().contains(words))
    }
}
