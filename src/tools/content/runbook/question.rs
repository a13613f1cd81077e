//! Ranks the entries for a question, by BM25 over their titles and symptoms and over their whole text.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use bm25::{Embedder, EmbedderBuilder, Scorer, Tokenizer};
use orrery_measure::answer::System;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::messages::Locale;
use orrery_model::base::sort::Sort;

use super::terms::{self, Stems, Word, is_chinese, is_of_kafka};
use super::{RunbookEntry, Scope, entries, paragraphs, symptoms};
use crate::course;

/// The weight of an entry's whole text. Its closest line and its summary each have 1.
const TEXT_WEIGHT: f32 = 0.5;
/// The factor for the entries in [`COMMON`], and for those of kaas if the question names it.
const COMMON_FACTOR: f32 = 1.25;
/// The factor for a problem that only kaas has, if the question names no system.
const KAAS_FACTOR: f32 = 0.8;
/// The factor for a minor problem, and for one of kaas before 0.3.
const RARE_FACTOR: f32 = 0.6;
/// The factor for an entry whose title has the words of the question as they stand.
const TITLE_FACTOR: f32 = 1.5;
/// An entry needs more than this share of the best score.
const SHARE_MIN: f32 = 0.5;
/// The results are a guess unless the first has this much of the question, as the mean of its closest line and of all its lines.
const COVERED_MIN: f32 = 0.5;
/// The factor of that in Chinese, where many pairs of characters span two words.
const CHINESE_FACTOR: f32 = 0.6;
/// It is added to the number of entries that have a word, so that one unknown word does not outweigh all others.
const SMOOTHING: f32 = 4.0;
/// A question quotes a symptom if it has this many words, and the symptom has this much of it.
const SENTENCE_WORDS_MIN: usize = 4;
const QUOTED_MIN: f32 = 0.95;
const QUOTED_FACTOR: f32 = 1.5;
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

#[derive(Default)]
pub(super) struct Ranking {
    /// The positions of the best entries.
    pub best: Vec<usize>,
    pub is_guess: bool,
    /// Whether the question is a whole sentence, and one symptom of the first entry says nearly the same.
    pub is_quoted: bool,
}

/// The question's language decides which texts are searched.
pub(super) fn rank(question: &str, system: Option<System>) -> Ranking {
    let index = if question.contains(is_chinese) { &CHINESE } else { &ENGLISH };
    let mut units = Stems::new().units(question);
    units.truncate(UNITS_MAX);
    let is_word = units.len() == 1 && question.chars().all(char::is_alphabetic);
    let units = Vec::from_iter(units.into_iter().map(|unit| index.corrected(unit, is_word)));
    let words = terms::words_of(&units);
    let is_understood = index.understands(&words, question);
    if !is_understood && !is_of_field(&words, question) {
        return Ranking::default();
    }
    let terms = words.concat().join(" ");
    let [lines, summaries, texts] =
        [&index.lines, &index.summaries, &index.texts].map(|field| field.scores(&terms));
    let (weights, mut lines) = (index.weights(&words), lines.into_iter());
    let is_quoted = |covered| words.len() >= SENTENCE_WORDS_MIN && covered >= QUOTED_MIN;
    let phrase = question.to_lowercase();
    let parts = index.entries.iter().zip(summaries).zip(texts);
    let scores = parts.map(|((own, summary), text)| {
        let matching = own.lines.iter().zip(&mut lines).filter(|(_, score)| *score > 0.0);
        let (closest, covered) = matching.fold((0.0, 0.0), |(closest, most), (line, score)| {
            (score.max(closest), covered(&weights, line).max(most))
        });
        let is_title = phrase.contains(' ') && own.title.contains(&phrase);
        let prior = match own.entry.scope.admits(system) {
            false => 0.0,
            // One of its symptoms is the question, so it no longer matters how common it is.
            true if is_quoted(covered) => QUOTED_FACTOR,
            true => own.prior(system),
        };
        let factor = prior * (1.0 + covered.powi(2)) * if is_title { TITLE_FACTOR } else { 1.0 };
        factor * (summary + closest + TEXT_WEIGHT * text)
    });
    let mut ranked = Vec::from_iter(index.entries.iter().enumerate().zip(scores));
    ranked.order_by(|(_, one), (_, other)| other.total_cmp(one));
    let least = ranked.first().map_or(0.0, |(_, best)| best * SHARE_MIN);
    let mut best = Vec::<(usize, &Indexed)>::new();
    for ((position, own), _) in ranked.into_iter().take_while(|(_, score)| *score > least) {
        if best.len() < RESULTS_MAX && !best.iter().any(|(_, other)| other.entry.is_like(own.entry))
        {
            best.push((position, own));
        }
    }
    let share = COVERED_MIN * if question.contains(is_chinese) { CHINESE_FACTOR } else { 1.0 };
    let is_guess = best.first().is_some_and(|(_, first)| {
        !is_understood
            || f32::midpoint(covered(&weights, &first.summary), first.covered_by_line(&weights))
                < share
    });
    let closest = best.first().map_or(0.0, |(_, first)| first.covered_by_line(&weights));
    Ranking {
        best: best.into_iter().map(|(position, _)| position).collect(),
        is_guess,
        is_quoted: is_quoted(closest),
    }
}

/// A word of the question, and its share of all that the question says.
type Weighted<'a> = (&'a Word, f32);

/// How much of a question the terms have, from 0 to 1.
fn covered(weights: &[Weighted<'_>], terms: &[String]) -> f32 {
    let known = weights.iter().filter(|(word, _)| has(terms, word));
    known.map(|(_, weight)| weight).sum()
}

fn has(terms: &[String], word: &Word) -> bool {
    word.iter().any(|term| terms.contains(term))
}

struct Index {
    entries: Vec<Indexed>,
    /// Each title and each symptom by itself, so that words count more if they stand together.
    lines: Field,
    /// Each entry's title and symptoms.
    summaries: Field,
    /// Each entry's explanation, errors and remedies, with those of its lesson.
    texts: Field,
    /// Every term, and how many entries have it in their summary.
    vocabulary: BTreeMap<String, u16>,
}

struct Indexed {
    entry: &'static RunbookEntry,
    /// In lower case.
    title: String,
    /// The terms of each of its lines.
    lines: Vec<Vec<String>>,
    /// Those of all its lines.
    summary: Vec<String>,
    /// Those of its text.
    text: Vec<String>,
}

impl Indexed {
    /// How likely it is to be meant, whatever the words of the question.
    fn prior(&self, system: Option<System>) -> f32 {
        let of_system = match self.entry.scope {
            Scope::OldKaas => RARE_FACTOR,
            Scope::Only(System::Kaas) if system.is_none() => KAAS_FACTOR,
            Scope::Only(System::Kaas) => COMMON_FACTOR,
            _ => 1.0,
        };
        match self.entry.is_minor() {
            true => of_system * RARE_FACTOR,
            false if COMMON.contains(&self.entry.id) => of_system * COMMON_FACTOR,
            false => of_system,
        }
    }

    /// How much of a question its closest line has.
    fn covered_by_line(&self, weights: &[Weighted<'_>]) -> f32 {
        self.lines.iter().map(|line| covered(weights, line)).fold(0.0, f32::max)
    }
}

impl Index {
    fn new(locale: Locale) -> Self {
        let (mut indexed, mut stems) = (Vec::new(), Stems::new());
        let mut terms_of =
            |text: &str| Vec::from_iter(terms::words_of(&stems.units(text)).into_iter().flatten());
        for entry in entries(locale) {
            // A Chinese question often has English terms.
            let own = symptoms::of(entry.id).lines.iter().copied();
            let own = own.filter(|line| locale == Locale::Chinese || !line.contains(is_chinese));
            let lessons = course().filter(|lesson| lesson.entry() == entry.id);
            let own = [entry.id, &entry.title]
                .into_iter()
                .chain(own)
                .chain(lessons.map(|lesson| lesson.symptom.get(locale)));
            let lines = Vec::from_iter(own.map(&mut terms_of));
            indexed.push(Indexed {
                entry,
                title: entry.title.to_lowercase(),
                summary: lines.concat(),
                lines,
                text: terms_of(&text(entry, locale)),
            });
        }
        Self {
            vocabulary: vocabulary(&indexed),
            lines: Field::new(indexed.iter().flat_map(|own| &own.lines)),
            summaries: Field::new(indexed.iter().map(|own| &own.summary)),
            texts: Field::new(indexed.iter().map(|own| &own.text)),
            entries: indexed,
        }
    }

    /// A word says the more, the fewer entries have it.
    fn weights<'a>(&self, words: &'a [Word]) -> Vec<Weighted<'a>> {
        let all = SMOOTHING + f32::from(u16::try_from(self.entries.len()).unwrap_or(u16::MAX));
        let rarity = |word: &Word| {
            let counts = word.iter().filter_map(|term| self.vocabulary.get(term));
            (all / (SMOOTHING + f32::from(counts.copied().max().unwrap_or(0)))).ln()
        };
        let total: f32 = words.iter().map(rarity).sum();
        words.iter().map(|word| (word, rarity(word) / total)).collect()
    }

    /// The known term that a mistyped word stands for, or that an unfinished one begins if it is the whole question.
    fn corrected(&self, unit: String, may_be_unfinished: bool) -> String {
        if !unit.is_ascii() || self.vocabulary.contains_key(&unit) {
            return unit;
        }
        // Their stems are short, but a missing letter rarely makes another word.
        let is_concept = |known: &String| {
            let words = terms::words_of(std::slice::from_ref(known));
            unit.len() > PREFIX_BYTES_MIN && words.iter().flatten().any(|term| is_of_kafka(term))
        };
        let close = self.vocabulary.keys().find(|known| {
            may_be_unfinished && unit.len() >= PREFIX_BYTES_MIN && known.starts_with(&unit)
                || (unit.len() >= TYPO_BYTES_MIN
                    || known.len() == unit.len() + 1 && is_concept(known))
                    && known.len().abs_diff(unit.len()) <= 1
                    && strsim::osa_distance(known, &unit) == 1
        });
        close.cloned().unwrap_or(unit)
    }

    /// Whether one entry has all words of the question, or three of them in its summary. Two suffice if the
    /// question [is of the field](is_of_field).
    fn understands(&self, words: &[Word], question: &str) -> bool {
        let least = if is_of_field(words, question) { 2 } else { 3 };
        self.entries.iter().any(|entry| {
            let shared = words.iter().filter(|word| has(&entry.summary, word));
            shared.count() >= least
                || words.iter().all(|word| has(&entry.summary, word) || has(&entry.text, word))
        })
    }
}

/// Whether the question names a system or one of their concepts.
fn is_of_field(words: &[Word], question: &str) -> bool {
    words.iter().flatten().any(|term| is_of_kafka(term))
        || ["kafka", "kaas"].iter().any(|name| question.to_lowercase().contains(name))
}

/// See [`Index::vocabulary`].
fn vocabulary(entries: &[Indexed]) -> BTreeMap<String, u16> {
    let uses = entries.iter().enumerate().flat_map(|(position, own)| {
        let summary = own.summary.iter().map(move |term| (term, Some(position)));
        summary.chain(own.text.iter().map(|term| (term, None)))
    });
    let count = |(term, mut positions): (&String, Vec<Option<usize>>)| {
        positions.retain(Option::is_some);
        positions.dedup();
        (term.clone(), u16::try_from(positions.len()).unwrap_or(u16::MAX))
    };
    grouped(uses).into_iter().map(count).into_map()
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
        terms.split_ascii_whitespace().map(str::to_owned).collect()
    }
}

impl Field {
    fn new<'a>(documents: impl Iterator<Item = &'a Vec<String>>) -> Self {
        let documents = Vec::from_iter(documents.map(|terms| terms.join(" ")));
        let corpus = Vec::from_iter(documents.iter().map(String::as_str));
        let embedder = EmbedderBuilder::with_tokenizer_and_fit_to_corpus(Spaces, &corpus).build();
        let mut scorer = Scorer::new();
        for (position, document) in corpus.iter().enumerate() {
            scorer.upsert(&position, embedder.embed(document));
        }
        Self { embedder, scorer, count: corpus.len() }
    }

    fn scores(&self, terms: &str) -> Vec<f32> {
        let query = self.embedder.embed(terms);
        let score = |position| self.scorer.score(&position, &query).unwrap_or(0.0);
        (0..self.count).map(score).collect()
    }
}

fn text(entry: &RunbookEntry, locale: Locale) -> String {
    let steps = paragraphs(&entry.steps(None), locale);
    let mut parts = vec![entry.explanation.as_str()];
    parts.extend(&entry.errors);
    parts.extend(steps.iter().chain(&entry.checks).map(String::as_str));
    parts.extend(entry.lesson.and_then(crate::lesson).map(|lesson| lesson.title.get(locale)));
    parts.join(" ")
}
