//! The runbook: every cause that a diagnosis can name, the lessons about other symptoms, tasks on a group,
//! kaas' alerts, every problem that an answer can name, and Kafka's errors.

mod entry;
mod error_text;
mod question;
pub(crate) mod remedies;
mod symptoms;
mod terms;

use orrery_measure::answer::System;
use orrery_model::base::messages::Locale;
use orrery_model::base::sort::Sort;

use self::entry::entries;
pub(crate) use self::entry::paragraphs;
pub use self::entry::{RunbookEntry, Scope};

/// The entries that match a query, best match first and otherwise commonest first.
///
/// The query is an entry's id, an error text, whole log lines, or a question in English or Chinese. Letter case
/// is ignored, and an empty query matches everything.
#[must_use]
pub fn runbook(query: &str, locale: Locale) -> Vec<RunbookEntry> {
    search_runbook(query, locale).entries
}

pub struct RunbookMatches {
    pub entries: Vec<RunbookEntry>,
    /// Whether even the first entry has only some words of the question.
    pub is_guess: bool,
}

/// Like [`runbook`], and says whether the entries are a guess.
#[must_use]
pub fn search_runbook(query: &str, locale: Locale) -> RunbookMatches {
    let (query, all) = (query.trim(), entries(locale));
    if let Some(entry) = all.iter().find(|entry| entry.id.eq_ignore_ascii_case(query)) {
        return RunbookMatches { entries: vec![entry.clone()], is_guess: false };
    }
    if query.is_empty() {
        return RunbookMatches { entries: all.to_vec(), is_guess: false };
    }
    let system = terms::named_system(query);
    let mut found = search(query, system, locale);
    // People who run kaas call it Kafka too.
    if system == Some(System::Kaas) {
        found.entries.iter_mut().for_each(RunbookEntry::narrow_to_kaas);
    }
    found
}

fn search(query: &str, system: Option<System>, locale: Locale) -> RunbookMatches {
    let (all, ranking) = (entries(locale), question::rank(query, system));
    let answers = Vec::from_iter(ranking.best.iter().filter_map(|index| all.get(*index).cloned()));
    let Some(mut found) = error_text::lookup(query, system, all, locale) else {
        return RunbookMatches { entries: answers, is_guess: ranking.is_guess };
    };
    // An error has many causes, and the rest of the question can say which.
    let rest = question::rank(&error_text::rest(query, all), system).best;
    let mut fitting = rest.iter().filter_map(|index| all.get(*index));
    let cause = fitting.find(|entry| found.iter().any(|own| own.id == entry.id));
    if let Some(first) = answers.first().filter(|_| ranking.is_quoted).or(cause) {
        found.retain(|entry| entry.id != first.id);
        found.insert(0, first.clone());
    }
    // An error without a remedy may be only a detail of the question.
    if !ranking.is_guess
        && !found.iter().any(|entry| entry.has_steps() && entry.scope.admits(system))
    {
        found.extend(answers);
    }
    found.order_by_key(|entry| !entry.scope.admits(system));
    let is_guess = found.first().is_some_and(|first| !first.scope.admits(system));
    RunbookMatches { entries: found, is_guess }
}
