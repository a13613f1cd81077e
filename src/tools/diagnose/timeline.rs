//! Merges the events of all files in order of time, and sorts them by group.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Deref, RangeInclusive};

use orrery_input::log::{DAY_MS, Event, Field, Program, Setting, Signal, Store};
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;

/// An event in the merged timeline.
#[derive(Clone, Copy)]
pub(super) struct Entry<'a> {
    pub event: &'a Event,
    /// The position in the timeline.
    pub id: usize,
    /// The time in milliseconds. A line without one has that of the line before it.
    pub at: i64,
    /// The number of lines that it stands for.
    pub count: u64,
    pub group: Option<&'a str>,
    /// The member id in the line, or else the last that its consumer logged.
    pub member: Option<&'a str>,
}

impl Deref for Entry<'_> {
    type Target = Event;

    fn deref(&self) -> &Event {
        self.event
    }
}

impl<'a> Entry<'a> {
    /// The times from `before` ms earlier to `after` ms later.
    pub const fn window(&self, before: i64, after: i64) -> RangeInclusive<i64> {
        self.at - before..=self.at + after
    }

    /// Whether both lines have times, and this one is less than `ms` later.
    pub fn follows_within(&self, earlier: &Entry<'_>, ms: i64) -> bool {
        self.record_time.is_some() && earlier.record_time.is_some() && self.at - earlier.at < ms
    }

    /// The topic, partition and offset of the record that it names.
    pub fn record(&self) -> Option<(&'a str, u32, u64)> {
        let apart = || {
            let partition = self.number(Field::Partition)?.try_into().ok()?;
            Some((self.event.get(Field::Topic)?, partition))
        };
        let (topic, partition) = apart().or_else(|| self.event.topic_partition())?;
        Some((topic, partition, self.number(Field::Offset)?))
    }

    fn names(&self) -> impl Iterator<Item = &'a str> + use<'a> {
        [self.event.get(Field::Instance), self.event.client(), self.member].into_iter().flatten()
    }

    /// Whether this line is by the consumer that wrote the other, or a broker wrote either.
    pub fn is_about_consumer_of(&self, other: &Entry<'_>) -> bool {
        let clients = self.get(Field::Client).zip(other.get(Field::Client));
        self.is_from_broker()
            || other.is_from_broker()
            || self.process_key() == other.process_key()
                && clients.is_none_or(|(one, other)| one == other)
    }

    /// Whether the lines can be about the same consumer.
    pub fn may_share_consumer(&self, other: &Self) -> bool {
        let is_comparable = (self.client().is_some() && other.client().is_some())
            || (self.member.is_some() && other.member.is_some());
        !is_comparable || self.names().any(|name| other.names().any(|known| known == name))
    }
}

/// Entries by signal, each list in timeline order.
#[derive(Default)]
pub(super) struct Index<'a>(BTreeMap<Signal, Vec<Entry<'a>>>);

/// Bounds a search where many lines have the same time or none.
pub(super) const NEIGHBOURS_MAX: usize = 200;

impl<'a> Index<'a> {
    pub fn new(entries: impl IntoIterator<Item = Entry<'a>>) -> Self {
        let mut index = Self::default();
        for entry in entries {
            index.0.entry(entry.signal()).or_default().push(entry);
        }
        index
    }

    pub fn of(&self, signal: Signal) -> &[Entry<'a>] {
        self.0.get(&signal).map_or(&[], Vec::as_slice)
    }

    pub fn has(&self, signals: &[Signal]) -> bool {
        signals.iter().any(|signal| self.0.contains_key(signal))
    }

    pub fn within(
        &self,
        signals: &[Signal],
        times: RangeInclusive<i64>,
    ) -> impl Iterator<Item = Entry<'a>> {
        signals.iter().flat_map(move |signal| {
            during(self.of(*signal), &times).iter().take(NEIGHBOURS_MAX).copied()
        })
    }

    pub fn has_within(&self, signals: &[Signal], times: RangeInclusive<i64>) -> bool {
        self.within(signals, times).next().is_some()
    }

    pub fn previous(&self, signals: &[Signal], entry: &Entry<'_>) -> Option<Entry<'a>> {
        let lists = signals.iter().map(|signal| self.of(*signal));
        let nearest = lists.filter_map(|list| {
            list.get(list.partition_point(|other| other.id < entry.id).checked_sub(1)?)
        });
        nearest.max_by_key(|other| other.id).copied()
    }

    pub fn next(&self, signals: &[Signal], entry: &Entry<'_>) -> Option<Entry<'a>> {
        let lists = signals.iter().map(|signal| self.of(*signal));
        let nearest =
            lists.filter_map(|list| list.get(list.partition_point(|other| other.id <= entry.id)));
        nearest.min_by_key(|other| other.id).copied()
    }

    /// The next of these lines that is about the consumer which wrote the entry.
    pub fn next_of_consumer(&self, signals: &[Signal], entry: &Entry<'_>) -> Option<Entry<'a>> {
        let nearest = signals.iter().filter_map(|signal| {
            let list = self.of(*signal);
            let later = list.iter().skip(list.partition_point(|other| other.id <= entry.id));
            later.take(NEIGHBOURS_MAX).find(|other| other.is_about_consumer_of(entry))
        });
        nearest.min_by_key(|other| other.id).copied()
    }
}

/// The part of an ordered list within these times.
pub(super) fn during<'l, 'a>(
    list: &'l [Entry<'a>],
    times: &RangeInclusive<i64>,
) -> &'l [Entry<'a>] {
    let start = list.partition_point(|entry| entry.at < *times.start());
    let end = list.partition_point(|entry| entry.at <= *times.end());
    list.get(start..end).unwrap_or_default()
}

/// Milliseconds from the first entry to the last.
pub(super) fn span(entries: &[Entry<'_>]) -> i64 {
    entries.first().zip(entries.last()).map_or(0, |(first, last)| last.at - first.at)
}

pub(super) fn merge(store: &Store) -> Vec<Entry<'_>> {
    let mut entries: Vec<_> = store
        .events()
        .filter(|(event, _)| !event.is_quotation)
        .map(|(event, count)| Entry {
            event,
            id: 0,
            at: 0,
            count,
            group: event.get(Field::Group),
            member: None,
        })
        .collect();
    if !entries.iter().all(|entry| entry.is_mention()) {
        entries.retain(|entry| !entry.is_mention());
    }
    entries.order_by_key(|entry| (entry.file, entry.line, entry.order));
    let dated = entries.iter().filter_map(|entry| entry.record_time).filter(|time| time.has_date);
    let start = dated.map(|time| time.ms).min().unwrap_or(0);
    for file in entries.chunk_by_mut(|one, next| one.file == next.file) {
        set_times(file, start);
    }
    infer_groups(&mut entries, store);
    entries.order_by_key(|entry| entry.at);
    let mut members = BTreeMap::new();
    for (id, entry) in entries.iter_mut().enumerate() {
        entry.id = id;
        entry.member = entry.event.get(Field::Member);
        if !entry.is_from_broker() {
            let known = members.entry((entry.group, entry.event.writer())).or_insert(None);
            entry.member = entry.member.or(*known);
            *known = entry.member;
        }
    }
    entries
}

/// Times the entries of one file, and reverses it if it is newest first.
fn set_times(file: &mut [Entry<'_>], start: i64) {
    // A time of day belongs to the day that puts it closest to the previous line.
    let resolve = |entry: &Entry<'_>, previous: i64| {
        entry.record_time.map(|time| {
            if time.has_date {
                time.ms
            } else {
                previous + (time.ms - previous + DAY_MS / 2).rem_euclid(DAY_MS) - DAY_MS / 2
            }
        })
    };
    let mut previous = file.iter().find_map(|entry| resolve(entry, start)).unwrap_or(start);
    let mut direction = 0;
    for entry in file.iter_mut() {
        entry.at = resolve(entry, previous).unwrap_or(previous);
        direction += (entry.at - previous).signum();
        previous = entry.at;
    }
    if direction < 0 {
        file.reverse();
    }
}

/// What can tie a line to a group.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Clue<'a> {
    Writer((u32, u64, Option<&'a str>)),
    Name(&'a str),
    Process((u32, u64)),
    /// The user gave the settings of one group.
    Settings,
}

/// Most specific first.
fn clues(event: &Event) -> impl Iterator<Item = Clue<'_>> {
    let is_client = !event.is_from_broker();
    let clues = [
        (is_client && event.get(Field::Client).is_some()).then(|| Clue::Writer(event.writer())),
        event.get(Field::Instance).map(Clue::Name),
        event.client().map(Clue::Name),
        is_client.then_some(Clue::Process(event.process_key())),
    ];
    clues.into_iter().flatten()
}

/// Gives a line without a group the only group that one of its clues points to.
fn infer_groups<'a>(entries: &mut [Entry<'a>], store: &'a Store) {
    let named = entries.iter().filter_map(|entry| Some((entry.event, entry.group?)));
    let logged = named.flat_map(|(event, group)| clues(event).map(move |clue| (clue, group)));
    let properties = store.settings().filter(|settings| !settings.is_dump);
    let set =
        properties.filter_map(|settings| Some((Clue::Settings, settings.get(Setting::Group)?)));
    let dumped = store.settings().filter_map(|settings| {
        Some((Clue::Process((settings.file, 0)), settings.get(Setting::Group)?))
    });
    let mut owners = BTreeMap::new();
    for (clue, group) in logged.chain(set).chain(dumped) {
        owners.entry(clue).or_insert(Some(group)).take_if(|owner| *owner != group);
    }
    let with_client_ids: BTreeSet<_> = entries
        .iter()
        .filter(|entry| !entry.is_from_broker() && entry.group.is_some())
        .filter(|entry| entry.client().is_some())
        .map(|entry| entry.process_key())
        .into_set();
    let mut previous: Option<Entry<'a>> = None;
    for entry in entries {
        let is_client = !entry.is_from_broker();
        // Where a process names its members' client ids, another id is another consumer. Java's consumers name
        // their group in every line, so its other ids are those of the group's producers and admin clients.
        let is_told_by_id = entry.program != Program::Java
            && entry.get(Field::Client).is_some()
            && with_client_ids.contains(&entry.process_key());
        let mut all = clues(entry.event)
            .chain(is_client.then_some(Clue::Settings))
            .filter(|clue| !is_told_by_id || matches!(clue, Clue::Writer(_) | Clue::Name(_)));
        // An exception follows the line that it belongs to.
        let above = previous.filter(|above| {
            entry.time.is_none() && above.file == entry.file && above.line + 1 == entry.line
        });
        entry.group = entry
            .group
            .or_else(|| all.find_map(|clue| *owners.get(&clue)?))
            .or_else(|| above.filter(|_| is_client)?.group);
        previous = Some(*entry);
    }
}
