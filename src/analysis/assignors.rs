//! Checks what a user gives to an assignor, and writes a group in the same form.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use serde_json::{Value, json};

use super::arguments::{ArgumentError, TopicId};
use crate::assignor::{Assignor, Group, Member, Partition, Topic};
use crate::base::json::{self, Json};
use crate::base::messages::{Message, keys};
use crate::base::names;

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
        for topic in member
            .topics
            .iter()
            .filter(|topic| !group.topics.contains_key(*topic))
        {
            subscribers.entry(&**topic).or_insert(&*member.id);
        }
    }
    let warning = |(topic, member)| {
        Message::new(keys::ASSIGN_UNKNOWN_TOPIC)
            .with("member", member)
            .with("topic", topic)
            .with(
                "hint",
                names::hint(topic, group.topics.keys().map(|name| &**name)),
            )
    };
    subscribers
        .into_iter()
        .take(UNKNOWN_TOPICS_SHOWN)
        .map(warning)
        .collect()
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

impl Group {
    /// The group in the form that the package's `assign()` takes.
    #[must_use]
    pub fn to_json(&self) -> Json {
        let by_topic = |value: fn(&Topic) -> Value| -> Value {
            self.topics
                .iter()
                .map(|(name, topic)| (&**name, value(topic)))
                .collect()
        };
        Json::from(json!({
            "topics": by_topic(|topic| json!(topic.partitions)),
            "partitionRacks": by_topic(|topic| json!(topic.racks)),
            "topicIds": by_topic(|topic| json!(TopicId::encode(topic.id))),
            "members": self.members.iter().map(member_value).collect::<Value>(),
        }))
    }
}

fn member_value(member: &Member) -> Value {
    let mut owned: IndexMap<&str, Vec<i32>> = IndexMap::new();
    for Partition { topic, partition } in &member.owned {
        owned.entry(topic).or_default().push(*partition);
    }
    json!({
        "memberId": member.id,
        "groupInstanceId": member.instance,
        "rackId": member.rack,
        "topics": member.topics,
        "ownedPartitions": Value::from_iter(owned),
        "generation": member.generation,
        "subscriptionGeneration": member.subscription_generation,
    })
}
