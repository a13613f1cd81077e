//! Holds events in bounded memory.
//!
//! The events of one group and one signal form a series. When memory runs out, the longest series
//! lose their middle, so a rare line survives any number of common ones.

use std::collections::{BTreeMap, VecDeque};

use super::unknown::{Tallies, Tally};
use super::{Event, Field, Program, Setting, Settings, Signal};
use crate::settings::UnresolvedReason;

/// The lines of further groups are skipped.
pub const GROUPS_MAX: usize = 10_000;
const SETTINGS_MAX: usize = 5_000;
const EVENT_BYTES_MAX: usize = 40 << 20;
/// Beyond half of this, only the first events of a series keep their excerpts.
const EXCERPT_BYTES_MAX: usize = 16 << 20;
const FIRST_EXCERPTS: usize = 8;

#[derive(Clone)]
pub struct Store {
    /// Events without a group are under the empty id.
    groups: BTreeMap<Box<str>, BTreeMap<Signal, Series>>,
    /// By file and content, because a log repeats its dump at each start.
    settings: BTreeMap<SettingsKey, Settings>,
    pub(super) tallies: Tallies,
    bytes: usize,
    /// How many events a series keeps at each end.
    kept: usize,
    /// Lines that were skipped because a limit was reached.
    pub skipped: u64,
    excerpt_bytes: usize,
}

type SettingsKey = (u32, BTreeMap<Setting, String>, BTreeMap<Setting, UnresolvedReason>);

#[derive(Clone, Default)]
struct Series {
    first: Vec<Event>,
    last: VecDeque<Event>,
    /// The number of events between `first` and `last`.
    dropped: u64,
}

impl Default for Store {
    fn default() -> Self {
        Self {
            groups: BTreeMap::new(),
            settings: BTreeMap::new(),
            tallies: Tallies::default(),
            bytes: 0,
            kept: 1 << 14,
            skipped: 0,
            excerpt_bytes: 0,
        }
    }
}

impl Store {
    /// Each event with the number of lines that it stands for.
    pub fn events(&self) -> impl Iterator<Item = (&Event, u64)> {
        self.groups.values().flat_map(BTreeMap::values).flat_map(|series| {
            let events = series.first.iter().chain(&series.last).enumerate();
            events.map(|(index, event)| {
                (event, if index == series.first.len() { series.dropped + 1 } else { 1 })
            })
        })
    }

    /// The lines of Kafka's clients and coordinators that are not known to be normal, by template.
    pub fn unknown_lines(&self) -> impl Iterator<Item = &Tally> {
        self.tallies.of(Signal::Unknown).chain(self.lasting_lines())
    }

    /// Those of them that would be normal if they did not keep repeating.
    pub fn lasting_lines(&self) -> impl Iterator<Item = &Tally> {
        self.tallies.of(Signal::Occasional).filter(|tally| tally.is_lasting)
    }

    /// The lines that are normal unless they keep repeating, and did not.
    pub fn passing_lines(&self) -> impl Iterator<Item = &Tally> {
        self.tallies.of(Signal::Occasional).filter(|tally| !tally.is_lasting)
    }

    /// The trouble that other parts of the program log, by template.
    pub fn foreign_lines(&self) -> impl Iterator<Item = &Tally> {
        self.tallies.of(Signal::Foreign)
    }

    pub fn settings(&self) -> impl Iterator<Item = &Settings> {
        self.settings.values()
    }

    /// The number of dropped events that a rule could have used.
    pub fn dropped(&self) -> u64 {
        let needed = self.groups.values().flatten().filter(|(signal, _)| !signal.is_expendable());
        needed.map(|(_, series)| series.dropped).sum()
    }

    /// Whether only the first events of a series still keep their excerpts.
    pub(super) const fn is_short_of_excerpts(&self) -> bool {
        self.excerpt_bytes >= EXCERPT_BYTES_MAX / 2
    }

    pub(super) fn add(&mut self, mut event: Event) {
        // Other clients log every heartbeat or fetch as stable.
        let is_stable = event.signal() == Signal::Stable && event.program == Program::Java;
        self.tallies.joins += u64::from(event.signal() == Signal::Joined || is_stable);
        let id = event.get(Field::Group).unwrap_or_default();
        let has_room = self.groups.len() < GROUPS_MAX || id.is_empty();
        let group = match self.groups.get_mut(id) {
            Some(group) if self.bytes <= EVENT_BYTES_MAX => group,
            None if has_room && self.bytes <= EVENT_BYTES_MAX => {
                self.groups.entry(id.into()).or_default()
            }
            _ => {
                self.skipped += 1;
                return;
            }
        };
        let series = group.entry(event.signal()).or_default();
        let is_rare =
            series.first.len() < FIRST_EXCERPTS.min(self.kept) && !event.signal().is_expendable();
        let room = if is_rare { EXCERPT_BYTES_MAX } else { EXCERPT_BYTES_MAX / 2 };
        event.excerpt.take_if(|_| self.excerpt_bytes >= room);
        self.excerpt_bytes += event.excerpt.as_deref().map_or(0, str::len);
        self.bytes += event.size();
        self.bytes -= series.push(event, self.kept);
        while self.bytes > EVENT_BYTES_MAX && self.kept > 1 {
            self.kept /= 2;
            for series in self.groups.values_mut().flat_map(BTreeMap::values_mut) {
                self.bytes -= series.shorten(self.kept);
            }
        }
    }

    pub fn add_settings(&mut self, settings: Settings) {
        // Producers and admin clients have a client id too.
        if settings.lines.keys().all(|key| *key == Setting::Client) {
            return;
        }
        let key = (settings.file, settings.values.clone(), settings.unresolved.clone());
        if self.settings.len() < SETTINGS_MAX {
            self.settings.entry(key).or_insert(settings);
        } else if !self.settings.contains_key(&key) {
            self.skipped += 1;
        }
    }
}

/// Each method returns the bytes that it freed.
impl Series {
    fn push(&mut self, event: Event, kept: usize) -> usize {
        if self.first.len() < kept {
            self.first.push(event);
            return 0;
        }
        let freed = self.keep_last(kept - 1);
        self.last.push_back(event);
        freed
    }

    fn shorten(&mut self, kept: usize) -> usize {
        for event in self.first.drain(kept.min(self.first.len())..).rev() {
            self.last.push_front(event);
        }
        let freed = self.keep_last(kept);
        self.first.shrink_to_fit();
        self.last.shrink_to_fit();
        freed
    }

    fn keep_last(&mut self, count: usize) -> usize {
        let mut freed = 0;
        while self.last.len() > count {
            freed += self.last.pop_front().map_or(0, |event| event.size());
            self.dropped += 1;
        }
        freed
    }
}
