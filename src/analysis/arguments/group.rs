//! A group for an assignor: how callers write it, and how it is written for them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::RequestError;
use super::given::{Entry, Given};
use crate::assignor::{Assignor, Group, Member, Partition, Topic};
use crate::base::collect::grouped;
use crate::base::json::{self, Json, JsonError, Kind, Path};
use crate::base::limits;
use crate::base::messages::{Message, keys};
use crate::scenario::value::{array, number, object, string, string_or_null};

/// A group for an assignor: `{topics: {name: partitions}, members: [{memberId, topics, groupInstanceId?, rackId?,
/// ownedPartitions?, generation?, subscriptionGeneration?}], partitionRacks?, topicIds?}`.
///
/// # Errors
/// Whatever is wrong with it, with its place.
pub fn group_of(text: &str) -> Result<Group, RequestError> {
    let json = json::parse(text)?;
    let known = ["topics", "members", "partitionRacks", "topicIds"];
    let given = Given::of(&json, Path::root(), &known)?;
    let group = Group {
        topics: topics(&given)?,
        members: given.list("members", member)?,
        generation_seen: None,
    };
    let mut ids = BTreeSet::new();
    for (index, member) in group.members.iter().enumerate() {
        if !ids.insert(&member.id) {
            let path = given.path("members").element(index).member("memberId");
            let message = Message::new(keys::REQUEST_MEMBER_TWICE).with("member", &*member.id);
            let at = json.at_path(&path).unwrap_or(&json);
            return Err(at.error(&path, message).into());
        }
    }
    Ok(group)
}

/// The assignor of this name.
///
/// # Errors
/// There is none, with those that there are.
pub fn assignor_of(name: &str) -> Result<Assignor, RequestError> {
    Assignor::from_name(name).ok_or_else(|| {
        let known = Assignor::ALL.map(Assignor::as_str).join(", ");
        let message = Message::new(keys::REQUEST_NOT_ONE_OF);
        message
            .with("found", json::quoted(name))
            .with("known", known)
            .into()
    })
}

/// Topics with what `partitionRacks` and `topicIds` add to them. The limit is checked first: racks and ids of a
/// group that is too large are not worth a look.
fn topics(given: &Given<'_>) -> Result<BTreeMap<Arc<str>, Topic>, RequestError> {
    let mut topics: BTreeMap<Arc<str>, Topic> = BTreeMap::new();
    given.required("topics")?;
    for Entry { name, value, path } in given.entries("topics")? {
        topics.insert(name, Topic::of(json::integer(value, &path)?));
    }
    let partitions = topics.values().map(|topic| u64::from(topic.partitions));
    limits::within("partitions", partitions.sum(), limits::PARTITIONS_MAX)?;
    for Entry { name, value, path } in given.entries("partitionRacks")? {
        let racks = json::list(value, &path, racks)?;
        if let Some(topic) = topics.get_mut(&name) {
            topic.racks = racks;
        }
    }
    for Entry { name, value, path } in given.entries("topicIds")? {
        let Some(id) = topic_id(&json::string(value, &path)?) else {
            let message = Message::new(keys::REQUEST_TOPIC_ID).with("found", value.excerpt());
            return Err(value.error(&path, message).into());
        };
        if let Some(topic) = topics.get_mut(&name) {
            topic.id = id;
        }
    }
    Ok(topics)
}

/// The racks of a partition's replicas; null where one is not known.
fn racks(json: &Json, path: Path) -> Result<Vec<Arc<str>>, JsonError> {
    let replicas = json::list(json, &path, |rack, path| text_or_null(rack, &path))?;
    Ok(replicas.into_iter().flatten().collect())
}

fn member(json: &Json, path: Path) -> Result<Member, JsonError> {
    let known = [
        "memberId",
        "topics",
        "groupInstanceId",
        "rackId",
        "ownedPartitions",
        "generation",
        "subscriptionGeneration",
    ];
    let given = Given::of(json, path, &known)?;
    let text = |name| match given.get(name) {
        Some(json) => text_or_null(json, &given.path(name)),
        None => Ok(None),
    };
    let generation = |name| match given.get(name).filter(|json| json.kind != Kind::Null) {
        Some(json) => json::integer(json, &given.path(name)).map(Some),
        None => Ok(None),
    };
    let mut owned = Vec::new();
    for Entry { name, value, path } in given.entries("ownedPartitions")? {
        let numbers = json::list(value, &path, |number, path| json::integer(number, &path))?;
        owned.extend(Partition::of_topic(name, numbers));
    }
    let topic = |json: &Json, path: Path| json::string(json, &path).map(Arc::from);
    let in_user_data = generation("generation")?.unwrap_or(-1);
    Ok(Member {
        id: Arc::from(given.string("memberId")?),
        instance: text("groupInstanceId")?,
        rack: text("rackId")?,
        topics: given.list("topics", topic)?,
        owned,
        generation: in_user_data,
        subscription_generation: generation("subscriptionGeneration")?.unwrap_or(in_user_data),
    })
}

fn text_or_null(json: &Json, path: &Path) -> Result<Option<Arc<str>>, JsonError> {
    if json.kind == Kind::Null {
        return Ok(None);
    }
    json::string(json, path).map(|text| Some(Arc::from(text)))
}

/// A topic id from the form in which Kafka shows it: 22 characters of URL-safe base64.
fn topic_id(text: &str) -> Option<u128> {
    let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
    bytes.try_into().ok().map(u128::from_be_bytes)
}

impl Group {
    /// The group as [`group_of`] reads it, for another question about it.
    #[must_use]
    pub fn to_json(&self) -> Json {
        let topics = |value: &dyn Fn(&Topic) -> Json| {
            let topics = self.topics.iter();
            object(topics.map(|(name, topic)| (name.to_string(), value(topic))))
        };
        let racks = |topic: &Topic| array(topic.racks.iter().map(|racks| texts(racks)));
        let id = |topic: &Topic| string(URL_SAFE_NO_PAD.encode(topic.id.to_be_bytes()));
        object([
            ("topics", topics(&|topic| number(topic.partitions))),
            ("partitionRacks", topics(&racks)),
            ("topicIds", topics(&id)),
            ("members", array(self.members.iter().map(Member::to_json))),
        ])
    }
}

impl Member {
    fn to_json(&self) -> Json {
        let owned = self.owned.iter();
        let owned = grouped(owned.map(|own| (&own.topic, number(own.partition))));
        let owned = owned.into_iter();
        let owned = owned.map(|(topic, partitions)| (topic.to_string(), array(partitions)));
        object([
            ("memberId", string(&*self.id)),
            ("groupInstanceId", string_or_null(self.instance.as_deref())),
            ("rackId", string_or_null(self.rack.as_deref())),
            ("topics", texts(&self.topics)),
            ("ownedPartitions", object(owned)),
            ("generation", number(self.generation)),
            (
                "subscriptionGeneration",
                number(self.subscription_generation),
            ),
        ])
    }
}

fn texts(texts: &[Arc<str>]) -> Json {
    array(texts.iter().map(|text| string(&**text)))
}
