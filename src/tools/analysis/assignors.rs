//! Checks what a user gives to an assignor.

use std::collections::{BTreeMap, BTreeSet};

use orrery_measure::arguments::ArgumentError;
use orrery_model::assignor::{Assignor, Group};
use orrery_model::base::messages::Message;
use orrery_model::base::{json, names};

use crate::keys;

/// The index of the first member that repeats an id, and the error for it.
#[must_use]
pub fn duplicate_member(group: &Group) -> Option<(usize, Message)> {
    let mut ids = BTreeSet::new();
    let mut members = group.members.iter().enumerate();
    let (index, member) = members.find(|(_, member)| !ids.insert(&member.id))?;
    let message = Message::new(keys::REQUEST_MEMBER_TWICE).with("member", &*member.id);
    Some((index, message))
}

/// Warns of the first subscribed topics that the group's `topics` lacks. Assignors skip them.
#[must_use]
pub fn unknown_topics(group: &Group) -> Vec<Message> {
    let mut subscribers = BTreeMap::new();
    for member in &group.members {
        for topic in member.topics.iter().filter(|topic| !group.topics.contains_key(*topic)) {
            subscribers.entry(&**topic).or_insert(&*member.id);
        }
    }
    let warning = |(topic, member)| {
        Message::new(keys::ASSIGN_UNKNOWN_TOPIC)
            .with("member", member)
            .with("topic", topic)
            .with("hint", names::hint(topic, group.topics.keys().map(|name| &**name)))
    };
    subscribers.into_iter().take(UNKNOWN_TOPICS_SHOWN).map(warning).collect()
}

const UNKNOWN_TOPICS_SHOWN: usize = 20;

/// Parses the name of an assignor; see [`Assignor::from_setting`].
///
/// # Errors
/// The name is unknown; the message lists the known ones.
pub fn parse_assignor(name: &str) -> Result<Assignor, ArgumentError> {
    Assignor::from_setting(name).ok_or_else(|| {
        Message::new(keys::REQUEST_NOT_ONE_OF)
            .with("found", json::quoted(name))
            .with("known", Assignor::ALL.map(Assignor::as_str).join(", "))
            .into()
    })
}
