//! Ranks the entries for a question, by BM25 over their titles and symptoms and over their whole text.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use bm25::{Embedder, EmbedderBuilder, Scorer, Tokenizer};
use orrery_model::base::messages::{Locale, Message};

use super::terms::{self, Word, is_chinese, is_of_kafka};
use super::{RunbookEntry, entries};
use crate::keys;

/// The weight of an entry's whole text. Its closest line and its summary each have 1.
const TEXT_WEIGHT: f32 = 0.5;
/// The factor for the entries in [`COMMON`].
const COMMON_FACTOR: f32 = 1.25;
/// The factor for a problem that only kaas has, unless the question names kaas.
const KAAS_FACTOR: f32 = 0.6;
/// The factor for an entry without symptoms. It is looked up by the code that an answer prints, and its few words would outweigh the others.
const CODE_FACTOR: f32 = 0.4;
/// The factor for an entry whose title has the words of the question as they stand.
const TITLE_FACTOR: f32 = 1.5;
/// An entry needs more than this share of the best score.
const SHARE_MIN: f32 = 0.5;
/// The results are a guess unless the title and symptoms of the first have this much of the question.
const COVERED_PERCENT_MIN: usize = 75;
const RESULTS_MAX: usize = 8;
/// The rest of a longer question is ignored.
const UNITS_MAX: usize = 100;
/// A word of this length is completed if no entry has it, as it may be while it is typed.
const PREFIX_BYTES_MIN: usize = 3;
/// A word of this length is corrected by one letter if no entry has it.
const TYPO_BYTES_MIN: usize = 7;

/// The entries that answer most public questions. They come first if a question fits several about equally.
const COMMON: [&str; 12] = [
    "commit-during-rebalance",
    "coordinator-unavailable",
    "offset-out-of-range",
    "offsets-and-lag",
    "one-consumer-per-partition",
    "poison-record",
    "poll-timeout",
    "processing-stalled",
    "rebalance-timeout",
    "resuming-from-a-commit",
    "session-timeout",
    "unclean-shutdown",
];

static ENGLISH: LazyLock<Index> = LazyLock::new(|| Index::new(Locale::English));
static CHINESE: LazyLock<Index> = LazyLock::new(|| Index::new(Locale::Chinese));

/// The positions of the best entries, and whether they are a guess. The question's language decides which texts are searched.
pub(super) fn rank(question: &str) -> (Vec<usize>, bool) {
    let index = if question.contains(is_chinese) {
        &CHINESE
    } else {
        &ENGLISH
    };
    let mut units = terms::units(question);
    units.truncate(UNITS_MAX);
    let is_word = units.len() == 1 && question.chars().all(char::is_alphabetic);
    let units = Vec::from_iter(units.into_iter().map(|unit| index.corrected(unit, is_word)));
    let words = terms::words_of(&units);
    if !index.understands(&words, question) {
        return (Vec::new(), false);
    }
    let terms = joined(&words);
    let [lines, summaries, texts] =
        [&index.lines, &index.summaries, &index.texts].map(|field| field.scores(&terms));
    let mut closest = vec![0.0_f32; index.entries.len()];
    for (owner, score) in index.owners.iter().zip(lines) {
        closest
            .get_mut(*owner)
            .into_iter()
            .for_each(|best| *best = best.max(score));
    }
    let phrase = question.to_lowercase();
    let names_kaas = units.iter().any(|unit| unit.starts_with("kaa"));
    let parts = index.entries.iter().zip(closest).zip(summaries).zip(texts);
    let scores = parts.map(|(((entry, line), summary), text)| {
        let prior = match entry {
            Indexed {
                has_symptoms: false,
                ..
            } => CODE_FACTOR,
            Indexed {
                is_of_kaas: true, ..
            } if !names_kaas => KAAS_FACTOR,
            Indexed {
                is_common: true, ..
            } => COMMON_FACTOR,
            _ => 1.0,
        };
        let is_quoted = phrase.contains(' ') && entry.title.contains(&phrase);
        prior * if is_quoted { TITLE_FACTOR } else { 1.0 } * (summary + line + TEXT_WEIGHT * text)
    });
    let mut ranked = Vec::from_iter(scores.enumerate());
    ranked.sort_by(|(_, one), (_, other)| other.total_cmp(one));
    let least = ranked.first().map_or(0.0, |(_, best)| best * SHARE_MIN);
    let good = ranked.into_iter().take_while(|(_, score)| *score > least);
    let best = Vec::from_iter(good.take(RESULTS_MAX).map(|(position, _)| position));
    let first = best.first().and_then(|first| index.entries.get(*first));
    // About every other pair of Chinese characters spans two words.
    let share = COVERED_PERCENT_MIN / (1 + usize::from(question.contains(is_chinese)));
    let is_guess =
        first.is_some_and(|first| 100 * shared(&words, &first.summary) < share * words.len());
    (best, is_guess)
}

/// How many of the words are among the terms.
fn shared(words: &[Word], terms: &BTreeSet<String>) -> usize {
    let is_known = |word: &&Word| word.iter().any(|term| terms.contains(term));
    words.iter().filter(is_known).count()
}

struct Index {
    entries: Vec<Indexed>,
    /// Each title and each symptom by itself, so that words count more if they stand together.
    lines: Field,
    /// The entry of each line.
    owners: Vec<usize>,
    /// Each entry's title and symptoms.
    summaries: Field,
    /// Each entry's explanation, errors and remedies, with those of its lesson.
    texts: Field,
    /// Every term.
    vocabulary: BTreeSet<String>,
}

struct Indexed {
    /// Whether only kaas has the problem.
    is_of_kaas: bool,
    is_common: bool,
    has_symptoms: bool,
    /// In lower case.
    title: String,
    /// The terms of its lines.
    summary: BTreeSet<String>,
    /// Those and the terms of its text.
    all: BTreeSet<String>,
}

impl Index {
    fn new(locale: Locale) -> Self {
        let symptoms = symptoms();
        let only_kaas = [keys::RUNBOOK_KAAS, keys::RUNBOOK_OLD_KAAS]
            .map(|key| Message::new(key).text_in(locale));
        let (mut indexed, mut lines, mut owners, mut summaries, mut texts) =
            (vec![], vec![], vec![], vec![], vec![]);
        for (position, entry) in entries(locale).iter().enumerate() {
            // A Chinese question often has English terms.
            let own = symptoms.get(entry.id).into_iter().flatten().copied();
            let own = own.filter(|line| locale == Locale::Chinese || !line.contains(is_chinese));
            let own = Vec::from_iter(
                [entry.id, &entry.title]
                    .into_iter()
                    .chain(own)
                    .map(|line| joined(&terms::words(line))),
            );
            let (summary, text) = (own.join(" "), joined(&terms::words(&text(entry, locale))));
            let set = |terms: &str| BTreeSet::from_iter(terms.split(' ').map(str::to_owned));
            indexed.push(Indexed {
                title: entry.title.to_lowercase(),
                has_symptoms: symptoms.contains_key(entry.id),
                is_common: COMMON.contains(&entry.id),
                is_of_kaas: only_kaas.contains(&entry.systems),
                summary: set(&summary),
                all: set(&format!("{summary} {text}")),
            });
            owners.extend(own.iter().map(|_| position));
            lines.extend(own);
            summaries.push(summary);
            texts.push(text);
        }
        Self {
            vocabulary: indexed.iter().flat_map(|entry| entry.all.clone()).collect(),
            entries: indexed,
            lines: Field::new(&lines),
            owners,
            summaries: Field::new(&summaries),
            texts: Field::new(&texts),
        }
    }

    /// The known term that a mistyped word stands for, or that an unfinished one begins if it is the whole question.
    fn corrected(&self, unit: String, may_be_unfinished: bool) -> String {
        if !unit.is_ascii() || self.vocabulary.contains(&unit) {
            return unit;
        }
        // Their stems are short, but a missing letter rarely makes another word.
        let is_concept = |known: &String| {
            let words = terms::words_of(std::slice::from_ref(known));
            unit.len() > PREFIX_BYTES_MIN && words.iter().flatten().any(|term| is_of_kafka(term))
        };
        let close = self.vocabulary.iter().find(|known| {
            may_be_unfinished && unit.len() >= PREFIX_BYTES_MIN && known.starts_with(&unit)
                || (unit.len() >= TYPO_BYTES_MIN
                    || known.len() == unit.len() + 1 && is_concept(known))
                    && known.len().abs_diff(unit.len()) <= 1
                    && strsim::osa_distance(known, &unit) == 1
        });
        close.cloned().unwrap_or(unit)
    }

    /// Whether one entry has all words of the question, or three of them in its summary. Two suffice if the
    /// question names Kafka or one of its concepts.
    fn understands(&self, words: &[Word], question: &str) -> bool {
        let is_of_field = words.iter().flatten().any(|term| is_of_kafka(term))
            || question.to_lowercase().contains("kafka");
        let least = if is_of_field { 2 } else { 3 };
        self.entries.iter().any(|entry| {
            shared(words, &entry.all) == words.len() || shared(words, &entry.summary) >= least
        })
    }
}

/// Documents whose terms are joined with spaces.
struct Field {
    embedder: Embedder<u32, Spaces>,
    scorer: Scorer<usize>,
    count: usize,
}

struct Spaces;

impl Tokenizer for Spaces {
    fn tokenize(&self, terms: &str) -> Vec<String> {
        terms.split_whitespace().map(str::to_owned).collect()
    }
}

impl Field {
    fn new(documents: &[String]) -> Self {
        let corpus = Vec::from_iter(documents.iter().map(String::as_str));
        let embedder = EmbedderBuilder::with_tokenizer_and_fit_to_corpus(Spaces, &corpus).build();
        let mut scorer = Scorer::new();
        for (position, document) in corpus.iter().enumerate() {
            scorer.upsert(&position, embedder.embed(document));
        }
        Self {
            embedder,
            scorer,
            count: corpus.len(),
        }
    }

    fn scores(&self, terms: &str) -> Vec<f32> {
        let query = self.embedder.embed(terms);
        let score = |position| self.scorer.score(&position, &query).unwrap_or(0.0);
        (0..self.count).map(score).collect()
    }
}

fn joined(words: &[Word]) -> String {
    words.concat().join(" ")
}

fn text(entry: &RunbookEntry, locale: Locale) -> String {
    let mut parts = vec![entry.explanation.as_str()];
    parts.extend(&entry.errors);
    parts.extend(
        entry
            .remedies
            .iter()
            .chain(&entry.checks)
            .map(String::as_str),
    );
    if let Some(lesson) = entry.lesson.and_then(crate::lesson) {
        parts.extend([lesson.title.get(locale), lesson.symptom.get(locale)]);
    }
    parts.join(" ")
}

/// The lines of `symptoms.txt` by the id above them.
fn symptoms() -> BTreeMap<&'static str, Vec<&'static str>> {
    let sections = include_str!("symptoms.txt").split("\n[").skip(1);
    let sections = sections.filter_map(|section| section.split_once("]\n"));
    sections
        .map(|(id, lines)| (id, lines.lines().filter(|line| !line.is_empty()).collect()))
        .collect()
}
