//! The parts from which sentences are made.

use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;

use crate::answer::{Amount, value};
use crate::keys;

#[must_use]
pub fn count(key: Key, count: usize) -> Message {
    Message::new(key).with("count", u64_of(count))
}

#[must_use]
pub fn share(key: Key, part: usize, total: usize) -> Message {
    count(key, part).with("total", u64_of(total))
}

#[must_use]
pub fn groups(ids: &[Arc<str>]) -> Vec<Message> {
    list(ids, keys::NARRATOR_GROUPS)
}

#[must_use]
pub fn consumers(ids: &[Arc<str>]) -> Vec<Message> {
    list(ids, keys::NARRATOR_CONSUMERS)
}

/// An argument that names one or two ids, and counts more with the message `many`.
#[must_use]
pub fn list(ids: &[Arc<str>], many: Key) -> Vec<Message> {
    vec![match ids {
        [id] => value::name(&shown(id)),
        [first, second] => Message::new(keys::NARRATOR_PAIR)
            .with("first", shown(first))
            .with("second", shown(second)),
        _ => count(many, ids.len()),
    }]
}

/// A subject, followed by what is said of it.
#[must_use]
pub fn title(subject: Message, rest: Message) -> Message {
    Message::new(keys::NARRATOR_TITLE).with("subject", vec![subject]).with("rest", vec![rest])
}

#[must_use]
pub fn clauses(first: Message, second: Message) -> Message {
    Message::new(keys::NARRATOR_CLAUSES).with("first", vec![first]).with("second", vec![second])
}

/// A length of time, in milliseconds if it is less than a second.
#[must_use]
pub fn time(ms: Millis) -> Message {
    Amount::time(ms).text
}
