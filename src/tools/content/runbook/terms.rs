//! Turns a text into the terms that the search compares: stems of English words, pairs of Chinese characters,
//! and the field's concepts in `synonyms.txt`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use frostem::{Algorithm, Stemmer};
use orrery_measure::answer::System;
use orrery_model::base::lookup::Lookup;
use orrery_model::protocol::version::Version;

/// English words that say nothing about a problem.
const STOP_WORDS: &str = "a about alert all also always am an and any apache are as at be been being but by can could did do does for from get gets getting \
    got had has have help how i if in into is issue it its just kaas kafka m me my of on or our owners please problem question reason report s says seem seems should so some sometimes suddenly t than \
    that the their them then there these they this to us use using ve was we were what when where which while who why will with would you your";
/// The same for Chinese.
const STOP_CHARACTERS: &str = "的了吗呢啊我你请怎么什为何如是";

/// The stems that deny the next word.
const NEGATIONS: [&str; 6] = ["not", "no", "never", "cannot", "without", "longer"];
/// Denials as they are typed without an apostrophe.
const DENIALS: [&str; 7] = ["arent", "cant", "didnt", "doesnt", "dont", "isnt", "wont"];
/// The stems of states whose denial is the opposite case, and shares nothing with them.
const STATES: [&str; 5] = ["aliv", "healthi", "readi", "stabl", "sync"];
/// The words that only a question about kaas has, and the same for Apache Kafka.
const OF_KAAS: [&str; 4] = ["kaas", "assignment.json", "pinned", "lease"];
const OF_KAFKA: [&str; 7] = ["apache", "isr", "kafka", "kraft", "msk", "strimzi", "zookeeper"];
/// Beside one of these, "Kafka" names a client, which kaas serves too.
const CLIENTS: [&str; 5] = ["client", "confluent", "connect", "spring", "streams"];

/// One meaning in a text, as its alternative terms: a word's own stem, its concepts, and their denials.
pub(super) type Word = Vec<String>;

/// The phrases of `synonyms.txt`, by their first unit.
static PHRASES: LazyLock<Lookup<String, Vec<Phrase>>> = LazyLock::new(|| {
    let rows = include_str!("synonyms.txt").lines().filter(|line| !line.starts_with('#'));
    let (mut phrases, mut stems) = (BTreeMap::<_, Vec<_>>::new(), Stems::new());
    for (concept, texts) in rows.filter_map(|row| row.split_once(": ")) {
        for units in texts.split(", ").map(|text| stems.units(text)) {
            let (first, concept) =
                (units.first().cloned().unwrap_or_default(), format!("@{concept}"));
            phrases.entry(first).or_default().push(Phrase { units, concept });
        }
    }
    phrases.into_iter().collect()
});

struct Phrase {
    units: Vec<String>,
    concept: String,
}

pub(super) fn is_chinese(mark: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&mark)
}

/// Whether the term is a concept that hardly another field has.
pub(super) fn is_of_kafka(term: &str) -> bool {
    let concepts = [
        "assignor",
        "broker",
        "commit",
        "consumer",
        "controller",
        "coordinator",
        "group",
        "heartbeat",
        "kip848",
        "lag",
        "nothing",
        "offset",
        "partition",
        "rebalance",
        "record",
        "replication",
        "static",
        "topic",
    ];
    term.strip_prefix('@').is_some_and(|concept| concepts.contains(&concept))
}

/// The system that a question is about, if it names exactly one.
pub(super) fn named_system(question: &str) -> Option<System> {
    let question = question.to_lowercase();
    let words =
        question.split(|mark: char| !(mark.is_ascii_alphanumeric() || "-._".contains(mark)));
    let words = Vec::from_iter(words.map(|word| word.trim_matches('.')));
    let has = |known: &[&str]| words.iter().any(|word| known.contains(word));
    let has_broker = words.iter().any(|word| word.starts_with("kaas-"));
    match (has(&OF_KAAS) || has_broker, has(&OF_KAFKA) && !has(&CLIENTS)) {
        (true, false) => Some(System::Kaas),
        (false, true) => Some(System::Kafka),
        _ => None,
    }
}

/// The meanings in the [units](Stems::units) of a text, in order.
pub(super) fn words_of(units: &[String]) -> Vec<Word> {
    let is_character = |unit: &&String| unit.starts_with(is_chinese);
    let words = units.iter().enumerate().map(|(at, unit)| {
        let own = match units.get(at + 1).filter(is_character) {
            _ if !is_character(&unit) => Some(unit.clone()),
            next => next.map(|next| format!("{unit}{next}")),
        };
        let rest = units.get(at..).unwrap_or_default();
        let phrases = PHRASES
            .get(unit)
            .into_iter()
            .flatten()
            .filter(|phrase| rest.starts_with(&phrase.units));
        let mut word =
            Word::from_iter(own.into_iter().chain(phrases.map(|phrase| phrase.concept.clone())));
        word.dedup();
        let before = at.checked_sub(1).and_then(|before| units.get(before));
        if before.is_some_and(|before| NEGATIONS.contains(&&**before)) {
            let denied = Vec::from_iter(word.iter().map(|term| format!("!{term}")));
            word.retain(|_| !STATES.contains(&&**unit));
            word.extend(denied);
        }
        word
    });
    words.filter(|word| !word.is_empty()).collect()
}

/// The stem of each word so far, because an index has the same words many times. A stop word has none.
pub(super) struct Stems(Lookup<String, Option<String>>);

impl Stems {
    pub(super) fn new() -> Self {
        Self(STOP_WORDS.split_whitespace().map(|word| (word.to_owned(), None)).collect())
    }

    /// The stems of the English words and the single Chinese characters. Names in code are divided into their words.
    pub(super) fn units(&mut self, text: &str) -> Vec<String> {
        let stem = |word: &str| {
            self.0.get(word).cloned().unwrap_or_else(|| {
                let stem = Some(Stemmer::new(Algorithm::English).stem(word).into_owned());
                self.0.insert(word.to_owned(), stem.clone());
                stem
            })
        };
        let text = spaced(text);
        let words = text.split_ascii_whitespace();
        words
            .map(|word| if DENIALS.contains(&word) { "not" } else { word })
            .filter_map(stem)
            .collect()
    }
}

/// The text in lower case, with spaces between its words and around each Chinese character.
fn spaced(text: &str) -> String {
    let mut spaced = String::new();
    let mut previous = ' ';
    // The release of kaas says nothing about the problem.
    let text = Version::ALL
        .iter()
        .fold(text.to_owned(), |text, version| text.replace(version.as_str(), " "));
    for mark in text.replace(['’', '\''], "'").replace("n't", "_not").chars() {
        let starts_word = mark.is_uppercase() && previous.is_lowercase()
            || mark.is_ascii_digit() != previous.is_ascii_digit()
            || is_chinese(mark)
            || is_chinese(previous);
        let is_kept =
            mark.is_alphanumeric() && !(is_chinese(mark) && STOP_CHARACTERS.contains(mark));
        spaced.extend((starts_word || !is_kept).then_some(' '));
        spaced.extend(mark.to_lowercase().filter(|_| is_kept));
        previous = mark;
    }
    spaced
}
