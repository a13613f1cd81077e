//! Reads the partitions that a client lists in a line, and keeps them in a short form.
//!
//! The form is `orders:0,1 payments:3`. librdkafka logs only their number, which is then the whole form.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::collect::Collect;

use super::{Program, VALUE_BYTES_MAX};

/// Some partitions of a consumer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Partitions<'a> {
    pub by_topic: BTreeMap<&'a str, BTreeSet<u32>>,
    /// The number of those that the line does not name.
    pub unnamed: u32,
}

impl<'a> Partitions<'a> {
    /// Reads the short form.
    pub(super) fn parse(form: &'a str) -> Self {
        let topics = form.split(' ').filter_map(|topic| topic.split_once(':'));
        let indexes =
            |list: &str| list.split(',').filter_map(|index| index.parse().ok()).into_set();
        Self {
            by_topic: topics.map(|(topic, list)| (topic, indexes(list))).into_map(),
            unnamed: form.parse().unwrap_or(0),
        }
    }
}

/// The short form of the list in a message, of which the first `matched` bytes are known.
/// `None` if the list is cut off, has an unknown layout or is very long.
pub(super) fn listed(program: Program, message: &str, matched: usize) -> Option<String> {
    let message = message.lines().next()?;
    let (known, rest) = message.split_at_checked(matched)?;
    let between = |start, end| Some(message.split_once(start)?.1.split_once(end)?.0);
    let partitions = match program {
        Program::Java => dashed(rest)?,
        Program::Python => keyed(
            between(" assigned=", "revoked=").or_else(|| between("partitions ", " for group"))?,
        )?,
        Program::KafkaGo => keyed(between("map[", "]")?)?,
        Program::Kafkajs => bracketed(between("memberAssignment", "}")?)?,
        Program::FranzGo => bracketed(message.split_once("assigned:")?.1)?,
        // kcat
        Program::Librdkafka if known.starts_with('%') => bracketed(rest)?,
        Program::Librdkafka => return Some(counted(known)?.to_string()),
        _ => return None,
    };
    let mut by_topic = BTreeMap::<_, Vec<_>>::new();
    for (topic, index) in partitions {
        by_topic.entry(topic).or_default().push(index);
    }
    let mut form = String::new();
    for (topic, indexes) in by_topic {
        form.extend([topic, ":", &indexes.join(","), " "]);
    }
    (form.len() <= VALUE_BYTES_MAX).then_some(form)
}

fn is_of_name(mark: char) -> bool {
    mark.is_ascii_alphanumeric() || "._-".contains(mark)
}

/// The names and numbers in a text.
pub(super) fn words(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(|mark| !is_of_name(mark)).filter(|word| !word.is_empty())
}

pub(super) fn index(word: &str) -> Option<&str> {
    word.parse::<u32>().ok().map(|_| word)
}

/// `[orders-0, orders-1]`. Before Kafka 4.0 the list has no brackets, and the logger's name may follow it.
fn dashed(text: &str) -> Option<Vec<(&str, &str)>> {
    let text = text.trim_start_matches([':', ' ']);
    let list = match text.strip_prefix('[') {
        Some(rest) => rest.split_once(']')?.0,
        None if !text.starts_with(is_of_name) => "",
        None => text.split(['(', '[', '"', '\\']).next()?,
    };
    let items = list.split(", ").filter(|_| !list.is_empty());
    let names =
        items.map(|item| item.split(' ').next().filter(|name| name.chars().all(is_of_name)));
    names.map(|name| name?.rsplit_once('-').filter(|(_, last)| index(last).is_some())).collect()
}

/// `TopicPartition(topic='orders', partition=0)` or `{topic:orders partition:0}`.
fn keyed(list: &str) -> Option<Vec<(&str, &str)>> {
    let (mut words, mut partitions) = (words(list), Vec::new());
    while let Some(word) = words.next() {
        match word {
            "topic" => partitions.push((words.next()?, index(words.nth(1)?)?)),
            // The rest are the names of Python's types, and kafka-go's offsets.
            "TopicPartition" | "set" | "frozenset" => {}
            _ => drop(word.parse::<i64>().ok()?),
        }
    }
    Some(partitions)
}

/// `"orders":[0,1]`, `orders[0 1]` or `orders [0], orders [1]`.
fn bracketed(list: &str) -> Option<Vec<(&str, &str)>> {
    if !list.contains('[') && words(list).next().is_some() {
        return None;
    }
    let mut partitions = Vec::new();
    for piece in list.split_inclusive(']') {
        let Some((name, indexes)) = piece.split_once('[') else {
            break;
        };
        let topic = words(name).next_back()?;
        for word in words(indexes.strip_suffix(']')?) {
            partitions.push((topic, index(word)?));
        }
    }
    Some(partitions)
}

/// `3 partition(s) being added to group assignment of 9 partition(s)` gives 12.
fn counted(message: &str) -> Option<u32> {
    let mut parts = message.split_terminator(" partition(s)");
    parts.try_fold(0_u32, |sum, part| sum.checked_add(words(part).next_back()?.parse().ok()?))
}
