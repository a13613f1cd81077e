//! Finds the entries for an error text, an error code or a log line.

use std::cmp::Reverse;

use orrery_input::log::{KafkaError, errors_named_in};
use orrery_measure::answer::System;
use orrery_model::base::messages::Locale;
use orrery_model::base::sort::Sort;

use super::{RunbookEntry, paragraphs};

/// A part of an error text is one too, if it has this many words or is a name in code.
const PART_WORDS_MIN: usize = 2;
/// The words with which people say when they see an error. The rest of a log line rarely has one.
const CIRCUMSTANCES: [&str; 6] = ["when", "whenever", "after", "while", "during", "since"];

/// `None` if the query has no error text and is no name that an entry has.
pub(super) fn lookup(
    query: &str,
    system: Option<System>,
    entries: &[RunbookEntry],
    locale: Locale,
) -> Option<Vec<RunbookEntry>> {
    let errors = errors_named_in(query);
    let is_code = query.contains('_') || query.chars().skip(1).any(char::is_uppercase);
    let may_be_part = is_code || query.split_whitespace().count() >= PART_WORDS_MIN;
    let mut query = query.to_lowercase();
    let has_error = |entry: &RunbookEntry| {
        entry.error_texts().into_iter().any(|text| {
            query.contains(&text)
                || may_be_part && (text.contains(&query) || text.replace('_', " ").contains(&query))
        })
    };
    // A file, a topic or a setting is looked up by its whole name.
    let is_name = query.contains(['_', '.']) && !query.contains(char::is_whitespace);
    if !is_name && errors.is_empty() && !entries.iter().any(has_error) {
        return None;
    }
    // A code's digits also occur in the texts of unrelated entries.
    if let ([error], Ok(_)) = (errors.as_slice(), query.parse::<i16>()) {
        query = error.name.to_lowercase();
    }
    // Python's classes end in "Error", and entries list those of Java.
    if let Some(class) = query.strip_suffix("error").map(|stem| format!("{stem}exception"))
        && entries.iter().any(|entry| entry.errors_in(&class) > entry.errors_in(&query))
    {
        query = class;
    }
    // Causes list an error under Kafka's name, whichever client's wording the query has.
    let names: Vec<_> = errors.iter().map(|error| error.name.to_lowercase()).collect();
    let names = names.join(" ");
    let mut entries = entries.to_vec();
    entries.retain(|entry| {
        entry.errors_in(&query) + entry.errors_in(&names) > 0 || entry.has_words(&query, locale)
    });
    entries.order_by_cached_key(|entry| {
        Reverse((entry.errors_in(&query), entry.mentions(&query), entry.errors_in(&names)))
    });
    // What an error means only on kaas does not replace its usual meaning, unless the query names kaas.
    let is_usual = |entry: &&RunbookEntry| entry.scope.admits(system.or(Some(System::Kafka)));
    let is_new = |error: &&KafkaError| {
        !entries.iter().filter(is_usual).any(|entry| entry.errors.contains(&error.name))
    };
    let others: Vec<_> = errors
        .into_iter()
        .filter(is_new)
        .map(|error| RunbookEntry::of_error(error, locale))
        .collect();
    let at = entries
        .iter()
        .take_while(|entry| {
            is_usual(entry) && entry.errors_in(&query) + entry.errors_in(&names) > 0
        })
        .count();
    entries.splice(at..at, others);
    (!entries.is_empty()).then_some(entries)
}

/// The query in lower case without its error texts. It is empty unless it says when the error occurs.
pub(super) fn rest(query: &str, entries: &[RunbookEntry]) -> String {
    let errors = errors_named_in(query);
    let of_errors = errors
        .iter()
        .flat_map(|error| error.wordings.iter().map(|(_, text)| *text).chain([error.name]));
    let texts = entries.iter().flat_map(|entry| entry.errors.iter().copied()).chain(of_errors);
    let mut texts = Vec::from_iter(texts.map(str::to_lowercase));
    texts.order_by_key(|text| Reverse(text.len()));
    let whole = query.to_lowercase();
    let rest = texts.iter().fold(whole.clone(), |rest, text| rest.replace(text, " "));
    match rest != whole && rest.split_whitespace().any(|word| CIRCUMSTANCES.contains(&word)) {
        true => rest,
        false => String::new(),
    }
}

impl RunbookEntry {
    /// How many of its error texts occur in a lowercase text.
    fn errors_in(&self, text: &str) -> usize {
        self.error_texts().iter().filter(|error| text.contains(*error)).count()
    }

    /// Whether the entry or its lesson has every word of a lowercase query, in any inflection.
    fn has_words(&self, query: &str, locale: Locale) -> bool {
        let mut texts: Vec<&str> = vec![&self.title, &self.explanation];
        let errors = self.error_texts();
        texts.extend(errors.iter().map(String::as_str));
        let steps = paragraphs(&self.steps(None), locale);
        texts.extend(steps.iter().map(String::as_str));
        if let Some(lesson) = self.lesson.and_then(crate::lesson) {
            texts.extend([lesson.title.get(locale), lesson.symptom.get(locale)]);
        }
        let text = texts.join(" ").to_lowercase();
        query.split_whitespace().all(|word| {
            let stem = ["ing", "ed", "s"].into_iter().find_map(|ending| word.strip_suffix(ending));
            text.contains(stem.unwrap_or(word))
        })
    }

    fn mentions(&self, words: &str) -> bool {
        let mut texts = self.errors.iter().copied().chain([self.title.as_str(), &self.explanation]);
        texts.any(|text| text.to_lowercase().contains(words))
    }
}
