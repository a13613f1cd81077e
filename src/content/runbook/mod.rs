//! The runbook: every cause that a diagnosis can name, the lessons about other symptoms, tasks on a group,
//! kaas' alerts, every problem that an answer can name, and Kafka's errors.

mod error_text;
mod question;
mod tasks;
mod terms;

use orrery_analysis::answer::{Procedure, Step, System, Target, shared, steps_of};
use orrery_analysis::registry::{self, Kind, RequiredInput};
use orrery_diagnose::incident::{Cause, ScopedAdvice, remedies, remedies_of_entry};
use orrery_input::log::{KafkaError, Program};
use orrery_model::base::messages::{Catalogue, Locale, Message};
use orrery_scenario::Flavor;
use serde::Serialize;

use super::{Lesson, Section, course};
use crate::keys;

/// The entries that match a query, best match first and otherwise commonest first.
///
/// The query is an entry's id, an error text, whole log lines, or a question in English or Chinese. Letter case
/// is ignored, and an empty query matches everything.
#[must_use]
pub fn runbook(query: &str, locale: Locale) -> Vec<RunbookEntry> {
    search_runbook(query, locale).entries
}

#[derive(Debug)]
pub struct RunbookMatches {
    pub entries: Vec<RunbookEntry>,
    /// Whether even the first entry has only some words of the question.
    pub is_guess: bool,
}

/// Like [`runbook`], and says whether the entries are a guess.
#[must_use]
pub fn search_runbook(query: &str, locale: Locale) -> RunbookMatches {
    let (query, all) = (query.trim(), entries(locale));
    let ranked = || {
        let (best, is_guess) = question::rank(query);
        let best = best.into_iter().filter_map(|index| all.get(index).cloned());
        (Vec::from_iter(best), is_guess)
    };
    let named = all
        .iter()
        .find(|entry| entry.id.eq_ignore_ascii_case(query));
    let (entries, is_guess) = match named {
        Some(entry) => (vec![entry.clone()], false),
        None if query.is_empty() => (all, false),
        None => error_text::lookup(query, &all, locale).map_or_else(ranked, |mut found| {
            // An error without a remedy may be only a detail of the question.
            if found.iter().all(|entry| entry.remedies.is_empty())
                && let (answers, false) = ranked()
            {
                found.extend(answers);
            }
            // An error has many causes, and the rest of the question can say which.
            let (ranked, _) = question::rank(&error_text::rest(query, &all));
            let mut ranked = ranked.iter().filter_map(|index| all.get(*index));
            let best = ranked.find_map(|entry| found.iter().position(|own| own.id == entry.id));
            if let Some(leading) = best.and_then(|best| found.get_mut(..=best)) {
                leading.rotate_right(1);
            }
            (found, false)
        }),
    };
    RunbookMatches { entries, is_guess }
}

/// The causes, the lessons that explain no cause, the alerts, the tasks, and the problems of snapshots.
fn entries(locale: Locale) -> Vec<RunbookEntry> {
    let mut entries: Vec<_> = Cause::ALL
        .iter()
        .map(|cause| RunbookEntry::of_cause(*cause, locale))
        .collect();
    for section in Section::ALL {
        let lessons = section.lessons().filter(|lesson| lesson.explains.is_none());
        entries.extend(lessons.map(|lesson| RunbookEntry::of_lesson(section, lesson, locale)));
    }
    entries.extend(ALERTS.map(|(id, name, steps)| RunbookEntry::of_alert(id, name, steps, locale)));
    entries.extend(tasks::entries(locale));
    entries.extend(registry::harms().map(|problem| RunbookEntry::of_problem(problem, locale)));
    entries
}

/// The Prometheus alerts of kaas' Helm chart, with the ids of their entries and the steps that they share with findings.
const ALERTS: [(&str, &str, Procedure); 8] = [
    ("kaas-byte-opacity-violated", "KaasByteOpacityViolated", &[]),
    ("kaas-self-fencing", "KaasSelfFencing", &[]),
    (
        "kaas-stale-controller-writing",
        "KaasStaleControllerWriting",
        shared::NEW_ASSIGNMENT,
    ),
    ("kaas-no-current-controller", "KaasNoCurrentController", &[]),
    ("kaas-broker-count-mismatch", "KaasBrokerCountMismatch", &[]),
    (
        "kaas-assignment-file-write-failing",
        "KaasAssignmentFileWriteFailing",
        &[],
    ),
    (
        "kaas-assignment-file-size-approaching-cap",
        "KaasAssignmentFileSizeApproachingCap",
        &[],
    ),
    ("kaas-heartbeat-rtt-high", "KaasHeartbeatRTTHigh", &[]),
];

/// One cause or symptom. Its texts mark code with backticks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ts_rs::TS)]
#[ts(rename = "RunbookText")]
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
    /// The name of a lesson that demonstrates it.
    pub lesson: Option<&'static str>,
}

fn scoped(ScopedAdvice { scope, text }: ScopedAdvice, locale: Locale) -> String {
    let message = match scope.is_empty() {
        false => Message::new(keys::RUNBOOK_SCOPED)
            .with("scope", scope.join(", "))
            .with("text", vec![text]),
        true => text,
    };
    message.text_in(locale)
}

pub(crate) fn paragraphs(steps: &[Step], locale: Locale) -> Vec<String> {
    let text = |step: &Step| step.paragraph(&Target::default()).text_in(locale);
    steps.iter().map(text).collect()
}

/// The name of the first lesson that explains an entry.
fn lesson_about(id: &str) -> Option<&'static str> {
    let found = course().find(|lesson| lesson.explains.as_deref() == Some(id));
    found.map(|lesson| &*lesson.name)
}

/// Clients that have the same remedy share a line.
fn shared_remedies(cause: Cause) -> Vec<ScopedAdvice> {
    let mut all = remedies(cause);
    all.dedup_by(|next, kept| {
        let is_same =
            [next.scope.len(), kept.scope.len()] == [1; 2] && next.text.text() == kept.text.text();
        if is_same {
            kept.scope.append(&mut next.scope);
        }
        is_same
    });
    all
}

impl RunbookEntry {
    /// The remedies, beginning with those that are only for this client library.
    #[must_use]
    pub fn remedies_for(&self, client: &str, locale: Locale) -> Vec<String> {
        let Some(cause) = Cause::ALL.iter().find(|cause| cause.id() == self.id) else {
            return self.remedies.clone();
        };
        let mut all = shared_remedies(*cause);
        all.sort_by_key(|remedy| !remedy.scope.contains(&client));
        all.into_iter()
            .map(|remedy| scoped(remedy, locale))
            .collect()
    }

    fn of_cause(cause: Cause, locale: Locale) -> Self {
        let systems = match (
            cause.applies_to(Flavor::Kafka),
            cause.applies_to(Flavor::Kaas),
        ) {
            (true, true) => keys::RUNBOOK_BOTH,
            (true, false) => keys::RUNBOOK_KAFKA,
            (false, _) => keys::RUNBOOK_KAAS,
        };
        Self {
            id: cause.id(),
            title: cause.title().text_in(locale),
            systems: Message::new(systems).text_in(locale),
            errors: cause.error_texts().to_vec(),
            explanation: cause.explanation().text_in(locale),
            remedies: shared_remedies(cause)
                .into_iter()
                .map(|remedy| scoped(remedy, locale))
                .collect(),
            checks: vec![cause.confirmation().text_in(locale)],
            lesson: lesson_about(cause.id()),
        }
    }

    fn of_alert(id: &'static str, name: &'static str, steps: Procedure, locale: Locale) -> Self {
        let own = |part| {
            keys::translations(Catalogue::Alerts)?.format(
                &format!("alert-{id}-{part}"),
                locale,
                &[],
            )
        };
        let text = |part| own(part).unwrap_or_default();
        // A diagnosis of the same fault has the same steps.
        let mut remedies = Vec::from_iter(own("remedy"));
        remedies.extend(
            remedies_of_entry(id)
                .iter()
                .map(|text| text.text_in(locale)),
        );
        remedies.extend(paragraphs(&steps_of(steps), locale));
        Self {
            id,
            title: text("title"),
            systems: Message::new(keys::RUNBOOK_KAAS).text_in(locale),
            errors: vec![name],
            explanation: text("explanation"),
            remedies,
            checks: vec![text("check")],
            lesson: None,
        }
    }

    fn of_problem(problem: &Kind, locale: Locale) -> Self {
        let systems = match problem.system {
            None => keys::RUNBOOK_BOTH,
            Some(System::Kafka) => keys::RUNBOOK_KAFKA,
            Some(System::Kaas) => keys::RUNBOOK_KAAS,
        };
        let check = match problem.seen_in == RequiredInput::OneSnapshot {
            true => keys::RUNBOOK_CHECK_FINDING,
            false => keys::RUNBOOK_CHECK_HARM,
        };
        Self {
            id: problem.name,
            title: problem.label().text_in(locale),
            systems: Message::new(systems).text_in(locale),
            errors: Vec::new(),
            explanation: problem.explanation().text_in(locale),
            remedies: paragraphs(&problem.step_templates(), locale),
            checks: vec![
                Message::new(check)
                    .with("name", problem.name)
                    .text_in(locale),
            ],
            lesson: lesson_about(problem.name),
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

    fn of_lesson(section: Section, lesson: &'static Lesson, locale: Locale) -> Self {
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
            lesson: Some(&lesson.name),
        }
    }
}
