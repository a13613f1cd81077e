//! What a log without a known fault shows: its time span, its rebalances and each consumer's last assignment.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{Field, Kind, Partitions, Program, Signal, Timestamp};
use orrery_measure::answer::{Amount, Cost, Costs, Metric, value};
use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;
use orrery_model::base::sort::Sort;

use crate::keys;
use crate::names::Names;
use crate::timeline::Entry;

const CONSUMERS_MAX: usize = 100;
const TOPICS_MAX: usize = 2;
const PARTITIONS_MAX: usize = 8;

/// The times of the first and the last event.
pub(super) fn span(entries: &[Entry<'_>]) -> Option<[Timestamp; 2]> {
    let mut times = entries.iter().filter_map(|entry| entry.record_time);
    let first = times.next()?;
    Some([first, times.next_back().unwrap_or(first)])
}

/// The rebalances, and then the consumers, first those without partitions.
pub(super) fn rows(entries: &[Entry<'_>], names: &mut Names<'_>) -> Costs {
    let mut rows = Costs::default();
    if entries.is_empty() {
        return rows;
    }
    rows.add(Metric::Rebalances, [rebalances(entries)]);
    if let Some((count, last)) = uncommitted_starts(entries, names) {
        rows.add(Metric::UncommittedStarts(count), [last]);
    }
    let mut consumers = consumers(entries);
    let is_one_group = consumers
        .iter()
        .all(|one| consumers.first().is_some_and(|first| first.line.group == one.line.group));
    consumers.order_by_key(|consumer| consumer.count != Some(0));
    for consumer in consumers.iter().take(CONSUMERS_MAX) {
        let line = &consumer.line;
        let is_named_twice =
            consumers.iter().filter(|other| other.line.client() == line.client()).count() > 1;
        let client = names.optional(Field::Client, line.client());
        let place = (client.is_none() || is_named_twice)
            .then(|| format!("{}:{}", names.file(line.file), line.line));
        let group = names.optional(Field::Group, line.group.filter(|_| !is_one_group));
        let key =
            if client.is_some() { keys::SEEN_ASSIGNMENT_OF } else { keys::SEEN_ASSIGNMENT_AT };
        let name = Vec::from_iter([group, client, place].into_iter().flatten()).join(", ");
        let label = Message::new(key).with("name", name);
        let mut partitions = consumer.assignment(names);
        if consumer.has_left {
            partitions.text =
                Message::new(keys::SEEN_LEFT).with("partitions", vec![partitions.text]);
        }
        rows.add_as(Metric::Assignment, label, [partitions]);
    }
    if consumers.is_empty() {
        rows.add(Metric::Assignment, [not_shown()]);
    } else if consumers.len() > CONSUMERS_MAX {
        let count = u64_of(consumers.len() - CONSUMERS_MAX);
        rows.add(Metric::OtherConsumers, [Amount::count(count)]);
    }
    rows
}

/// Counts the partitions that had no committed offset and began above 0, so that their earlier records were not read.
/// The amount names the last of them.
fn uncommitted_starts(entries: &[Entry<'_>], names: &mut Names<'_>) -> Option<(u64, Amount)> {
    let (mut missing, mut starts) = (BTreeSet::new(), Vec::new());
    for entry in entries {
        let Some(partition) = entry.event.topic_partition() else {
            continue;
        };
        if entry.signal() == Signal::NoOffset {
            missing.insert((entry.group, partition));
        } else if entry.signal() == Signal::PositionReset
            && missing.remove(&(entry.group, partition))
            && let Some(offset @ 1..) = entry.number(Field::Offset)
        {
            starts.push((partition, offset));
        }
    }
    let ((topic, index), offset) = *starts.last()?;
    let partition = format!("{} [{index}]", names.value(Field::Topic, topic));
    let start = Message::new(keys::SEEN_START).with("name", partition).with("offset", offset);
    let count = u64_of(starts.len());
    Some((count, Amount::worded(Some(count), start)))
}

/// A row as a sentence, for where there is no table.
pub(super) fn sentence(row: &Cost) -> Message {
    Message::new(keys::SEEN_ROW)
        .with("label", vec![row.label.clone()])
        .with("value", Vec::from_iter(row.texts().cloned()))
}

fn not_shown() -> Amount {
    Amount::worded(None, keys::SEEN_NOT_SHOWN)
}

/// Each group's completed generations or, if its lines name none, the most joins of one consumer.
fn rebalances(entries: &[Entry<'_>]) -> Amount {
    let mut groups = BTreeMap::<_, (BTreeSet<u64>, BTreeMap<_, usize>)>::new();
    let mut is_thinned = false;
    for entry in entries {
        // Other clients also log their generation with each heartbeat.
        let is_completion = match entry.signal() {
            Signal::Joined | Signal::SessionEnded => true,
            Signal::Stable => entry.is_from_broker() || entry.pattern.is_consumer_protocol,
            _ => false,
        };
        if is_completion {
            let (generations, joins) = groups.entry(entry.group).or_default();
            generations.extend(entry.number(Field::Generation));
            *joins.entry(entry.event.writer()).or_default() += 1;
            is_thinned |= entry.count > 1;
        }
    }
    // A gap between generations shows rebalances that the lines lack.
    let has_gap = |all: &BTreeSet<u64>| {
        all.first().zip(all.last()).is_some_and(|(first, last)| last - first >= u64_of(all.len()))
    };
    let is_partial = is_thinned || groups.values().any(|(generations, _)| has_gap(generations));
    let counts = groups.into_values().map(|(generations, joins)| match generations.len() {
        0 => joins.into_values().max().unwrap_or(0),
        count => count,
    });
    match u64_of(counts.sum()) {
        0 => not_shown(),
        count => Amount::count(count).at_least_if(is_partial),
    }
}

struct Consumer<'a> {
    /// The last line that assigned it partitions.
    line: Entry<'a>,
    /// How many it had after that line. `None` if the lines do not show that.
    count: Option<usize>,
    /// The first of them that have names.
    first: Vec<(&'a str, u32)>,
    /// Whether it can have further partitions from before the log began.
    is_partial: bool,
    /// Whether it left the group after that line.
    has_left: bool,
}

impl Consumer<'_> {
    fn assignment(&self, names: &mut Names<'_>) -> Amount {
        let topics = Vec::from_iter(self.first.chunk_by(|(one, _), (next, _)| one == next));
        let partitions = match self.count {
            None => return not_shown(),
            Some(0) => return Amount::worded(Some(0), keys::SEEN_NO_PARTITIONS),
            Some(count) if count > self.first.len() || topics.len() > TOPICS_MAX => {
                Message::new(keys::SEEN_PARTITIONS).with("count", u64_of(count))
            }
            Some(_) => {
                let lists = topics.into_iter().filter_map(|of_topic| {
                    let indexes =
                        first_few(of_topic.iter().map(|(_, index)| index), PARTITIONS_MAX);
                    Some(format!("{} [{indexes}]", names.value(Field::Topic, of_topic.first()?.0)))
                });
                value::name(&first_few(lists, TOPICS_MAX))
            }
        };
        Amount::worded(self.count.map(u64_of), partitions).at_least_if(self.is_partial)
    }
}

/// What is known of a consumer's partitions at one line.
#[derive(Default)]
pub(super) struct Holding<'a> {
    named: BTreeSet<(&'a str, u32)>,
    unnamed: u32,
    /// Whether the consumer has no other partitions.
    is_whole: bool,
    /// Whether a change could not be read, so that it may not even have these.
    is_doubtful: bool,
    is_listed: bool,
}

impl<'a> Holding<'a> {
    /// The number of partitions and the names of the first, if the lines show any.
    pub fn listed(&self) -> Option<(usize, Vec<String>)> {
        let count = self.named.len() + usize_of(self.unnamed);
        let first = self.named.iter().take(PARTITIONS_MAX);
        let names = first.map(|(topic, index)| format!("{topic}-{index}"));
        (!self.is_doubtful && (count > 0 || self.is_whole && self.is_listed))
            .then(|| (count, names.collect()))
    }

    pub fn update(&mut self, entry: &Entry<'a>) {
        let is_eager_join = entry.signal() == Signal::Joined
            && matches!(entry.get(Field::Assignor), Some("range" | "roundrobin" | "sticky"));
        let is_new_member = entry.signal() == Signal::MemberIdRequired
            || entry.signal() == Signal::Joining && entry.pattern.is_consumer_protocol;
        if is_eager_join || is_new_member || entry.kind() == Some(Kind::Assignment) {
            *self = Self { is_whole: true, ..Self::default() };
        }
        let Some(kind @ (Kind::Assignment | Kind::Gain | Kind::Loss)) = entry.kind() else {
            return;
        };
        let list = entry.event.partitions();
        // An entry that stands for several lines follows changes that were dropped.
        self.is_doubtful |= list.is_none() || entry.count > 1 && kind != Kind::Assignment;
        let Partitions { by_topic, unnamed } = list.unwrap_or_default();
        (self.unnamed, self.is_listed) = (unnamed, true);
        for (topic, indexes) in by_topic {
            for index in indexes {
                match kind {
                    Kind::Loss => self.named.remove(&(topic, index)),
                    _ => self.named.insert((topic, index)),
                };
            }
        }
    }

    fn after(&self, line: Entry<'a>) -> Consumer<'a> {
        let is_known = !self.is_doubtful && (self.is_whole || !self.named.is_empty());
        Consumer {
            line,
            count: is_known.then(|| self.named.len() + usize_of(self.unnamed)),
            first: self.named.iter().copied().take(PARTITIONS_MAX).collect(),
            is_partial: !self.is_whole,
            has_left: false,
        }
    }
}

fn consumers<'a>(entries: &[Entry<'a>]) -> Vec<Consumer<'a>> {
    let (mut holdings, mut consumers) = (BTreeMap::<_, Holding<'a>>::new(), BTreeMap::new());
    // A Java assignment without a client id was torn from its record, and its consumer may be listed by name too.
    let is_torn = |entry: &Entry<'_>| {
        entry.program == Program::Java
            && entry.client().is_none()
            && entry.kind() == Some(Kind::Assignment)
    };
    for entry in entries.iter().filter(|entry| !entry.is_from_broker() && !is_torn(entry)) {
        let key = (entry.group, entry.event.client(), entry.process_key());
        let holding = holdings.entry(key).or_default();
        holding.update(entry);
        if matches!(entry.kind(), Some(Kind::Assignment | Kind::Gain)) {
            consumers.insert(key, holding.after(*entry));
        } else if matches!(entry.signal(), Signal::Left | Signal::LeftWithoutReason) {
            consumers.entry(key).and_modify(|consumer: &mut Consumer<'a>| consumer.has_left = true);
        }
    }
    consumers.into_values().collect()
}
