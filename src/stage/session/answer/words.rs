//! The parts of sentences that the narrator's do not have.

use std::sync::Arc;

use orrery_measure::answer::then;
pub use orrery_measure::narrator::words::time;
pub(super) use orrery_measure::narrator::words::{clauses, count, groups, share, title};
use orrery_measure::narrator::words::{consumers, list};
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::protocol::api::ErrorCode;

use crate::keys;

pub(super) fn named(key: Key, name: &str) -> Message {
    Message::new(key).with("name", shown(name))
}

pub(super) fn brokers(ids: &[Arc<str>]) -> Vec<Message> {
    list(ids, keys::OUTCOME_BROKER_COUNT)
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
        _ => consumers(ids),
    }
}

pub(super) fn sentences(parts: impl IntoIterator<Item = Option<Message>>) -> Option<Message> {
    parts.into_iter().flatten().reduce(then)
}

/// Why consumers stopped. Only kaas answers their heartbeat with UNSUPPORTED_VERSION.
#[must_use]
pub fn consumer_failure(ids: &[Arc<str>], error: ErrorCode) -> Message {
    let stopped = Message::new(keys::OUTCOME_FAILED)
        .with("consumers", consumers(ids))
        .with("error", error.as_str());
    match error {
        ErrorCode::UnsupportedVersion => then(keys::OUTCOME_UNSUPPORTED.into(), stopped),
        _ => stopped,
    }
}
