//! Building blocks for the sentences of several crates.

use orrery_model::base::messages::{Key, Message};

/// The message with the argument `count`, or `None` unless the count is positive.
#[must_use]
pub fn counted(key: Key, count: impl TryInto<u64>) -> Option<Message> {
    let count: u64 = count.try_into().ok()?;
    (count > 0).then(|| Message::new(key).with("count", count))
}
