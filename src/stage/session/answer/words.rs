//! The parts from which sentences are made.

use std::sync::Arc;

use orrery_measure::answer::{Amount, then, value};
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;
use orrery_model::protocol::api::ErrorCode;

use crate::keys;

pub(super) fn count(key: Key, count: usize) -> Message {
    Message::new(key).with("count", u64_of(count))
}

pub(super) fn share(key: Key, part: usize, total: usize) -> Message {
    count(key, part).with("total", u64_of(total))
}

pub(super) fn named(key: Key, name: &str) -> Message {
    Message::new(key).with("name", shown(name))
}

pub(super) fn brokers(ids: &[Arc<str>]) -> Vec<Message> {
    list(ids, keys::OUTCOME_BROKER_COUNT)
}

pub(super) fn groups(ids: &[Arc<str>]) -> Vec<Message> {
    list(ids, keys::OUTCOME_GROUP_COUNT)
}

pub(super) fn topics(names: &[Arc<str>]) -> Vec<Message> {
    list(names, keys::OUTCOME_TOPIC_COUNT)
}

/// Names the first consumer even if there are many.
pub(super) fn consumers_from_first(ids: &[Arc<str>]) -> Vec<Message> {
    match ids {
        [first, _, _, ..] => {
            vec![count(keys::OUTCOME_AND_OTHERS, ids.len() - 1).with("name", shown(first))]
        }
        _ => list(ids, keys::OUTCOME_CONSUMER_COUNT),
    }
}

/// An argument that names one or two ids, and counts more with the message `many`.
fn list(ids: &[Arc<str>], many: Key) -> Vec<Message> {
    vec![match ids {
        [id] => value::name(&shown(id)),
        [first, second] => Message::new(keys::OUTCOME_PAIR)
            .with("first", shown(first))
            .with("second", shown(second)),
        _ => count(many, ids.len()),
    }]
}

/// The subject of a conclusion, followed by its effects.
pub(super) fn title(subject: Message, effects: [Option<Message>; 2]) -> Message {
    match effects.into_iter().flatten().reduce(clauses) {
        Some(effect) => Message::new(keys::OUTCOME_TITLE)
            .with("action", vec![subject])
            .with("effect", vec![effect]),
        None => subject,
    }
}

pub(super) fn clauses(first: Message, second: Message) -> Message {
    Message::new(keys::OUTCOME_CLAUSES).with("first", vec![first]).with("second", vec![second])
}

pub(super) fn sentences(parts: impl IntoIterator<Item = Option<Message>>) -> Option<Message> {
    parts.into_iter().flatten().reduce(then)
}

/// A length of time, in milliseconds if it is less than a second.
pub fn time(ms: Millis) -> Message {
    Amount::time(ms).text
}

/// Whether [`time`] rounds two lengths to the same number and unit.
pub(super) fn round_alike(one: Millis, other: Millis) -> bool {
    match one.min(other) {
        0..1_000 => one == other,
        _ => duration::approximation(one) == duration::approximation(other),
    }
}

/// Why consumers stopped. Only kaas answers their heartbeat with UNSUPPORTED_VERSION.
#[must_use]
pub fn consumer_failure(consumers: &[Arc<str>], error: ErrorCode) -> Message {
    let stopped = Message::new(keys::OUTCOME_FAILED)
        .with("consumers", list(consumers, keys::OUTCOME_CONSUMER_COUNT))
        .with("error", error.as_str());
    match error {
        ErrorCode::UnsupportedVersion => then(keys::OUTCOME_UNSUPPORTED.into(), stopped),
        _ => stopped,
    }
}
