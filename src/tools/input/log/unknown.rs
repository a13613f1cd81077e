//! Counts the lines that no pattern knows, by their template, in bounded memory.

use std::collections::BTreeMap;

use orrery_model::base::hash::xxh64;

use super::{Event, Signal, Timestamp};

/// For each kind of line. The lines of further templates are only counted in their files.
const TEMPLATES_MAX: usize = 1_000;
/// Messages differ within their first words, and end in lists and causes.
const WORDS_MAX: usize = 14;

/// Idle connections close 240 s apart, or more.
const PAUSE_MS: u64 = 230_000;
const LASTING_MS: u64 = 120_000;
/// One event can log a line for each partition or broker. Lines within a second are one burst.
const LASTING_BURSTS: u32 = 3;
const BURST_MS: u64 = 1_000;
const LASTING_LINES: u64 = 100;

/// The lines with one template.
#[derive(Clone)]
pub struct Tally {
    pub example: Event,
    pub count: u64,
    /// The earliest and the latest time.
    pub span: Option<[Timestamp; 2]>,
    /// Whether they have kept coming for minutes or, without times, are many.
    pub is_lasting: bool,
    run: Option<Run>,
}

/// The lines of one file since the last pause or completed join.
#[derive(Clone, Copy)]
struct Run {
    /// The file, and the joins before it.
    episode: (u32, u64),
    start: i64,
    latest: i64,
    bursts: u32,
}

#[derive(Clone, Default)]
pub(super) struct Tallies {
    by_signal: BTreeMap<Signal, BTreeMap<u64, Tally>>,
    /// The joins that consumers have completed so far.
    pub joins: u64,
}

impl Tallies {
    pub fn add(&mut self, event: Event) {
        let tallies = self.by_signal.entry(event.signal()).or_default();
        let episode = (event.file, self.joins);
        let (template, time) = (event.template(), event.record_time);
        if tallies.len() >= TEMPLATES_MAX && !tallies.contains_key(&template) {
            return;
        }
        let tally = tallies.entry(template).or_insert(Tally {
            example: event,
            count: 0,
            span: None,
            is_lasting: false,
            run: None,
        });
        tally.count += 1;
        tally.is_lasting |= tally.span.is_none() && tally.count >= LASTING_LINES;
        if let Some(time) = time {
            tally
                .run
                .take_if(|run| run.episode != episode || run.latest.abs_diff(time.ms) > PAUSE_MS);
            let run = tally.run.get_or_insert(Run {
                episode,
                start: time.ms,
                latest: time.ms,
                bursts: 1,
            });
            run.bursts += u32::from(run.latest.abs_diff(time.ms) > BURST_MS);
            run.latest = time.ms;
            tally.is_lasting |=
                run.bursts >= LASTING_BURSTS && run.start.abs_diff(time.ms) >= LASTING_MS;
            let [first, last] = tally.span.get_or_insert([time; 2]);
            *first = std::cmp::min_by_key(*first, time, |own| own.ms);
            *last = std::cmp::max_by_key(*last, time, |own| own.ms);
        }
    }

    pub fn of(&self, signal: Signal) -> impl Iterator<Item = &Tally> {
        self.by_signal.get(&signal).into_iter().flat_map(BTreeMap::values)
    }
}

impl Event {
    /// A hash of its words without numbers, addresses and names.
    pub fn template(&self) -> u64 {
        let text = self.excerpt.as_deref().unwrap_or(self.pattern.text);
        let (mut kept, mut count, mut is_name) = (Vec::with_capacity(160), 0, false);
        for word in text.as_bytes().split(|byte| b" \t|,".contains(byte)) {
            let is_value = word.iter().any(|byte| matches!(byte, b'0'..=b'9' | b'=' | b'/' | b'@'));
            if !(is_name || is_value || word.is_empty()) {
                kept.extend_from_slice(word);
                count += 1;
            }
            if count == WORDS_MAX {
                break;
            }
            is_name = matches!(word, b"[GroupId" | b"Group" | b"topic" | b"Topic");
        }
        xxh64(&kept)
    }
}
