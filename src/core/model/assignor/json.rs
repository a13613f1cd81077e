//! Writes the input of an assignor as JSON.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use indexmap::IndexMap;
use serde_json::{Value, json};

use super::{Group, Member, Partition, Topic};
use crate::base::json::Json;

impl Group {
    /// The group in the form that the package's `assign()` takes.
    #[must_use]
    pub fn to_json(&self) -> Json {
        let by_topic = |value: fn(&Topic) -> Value| -> Value {
            self.topics.iter().map(|(name, topic)| (&**name, value(topic))).collect()
        };
        Json::from(json!({
            "topics": by_topic(|topic| json!(topic.partitions)),
            "partitionRacks": by_topic(|topic| json!(topic.racks)),
            "topicIds": by_topic(|topic| json!(URL_SAFE_NO_PAD.encode(topic.id.to_be_bytes()))),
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
