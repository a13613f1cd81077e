//! The group that an assignor is given.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_analysis::assignors::duplicate_member;
use orrery_analysis::tables::assignor_input;
use orrery_input::tables::{Tables, is_table};
use orrery_measure::arguments::{ArgumentError, TopicId, read};
use orrery_model::assignor::{Group, Member, Partition, Topic};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::{self, Entries, Path};
use orrery_model::base::limits;
use serde::Deserialize;

/// Parses a group as JSON, or the output of `kafka-consumer-groups --describe`.
pub fn parse_group(text: &str) -> Result<Group, ArgumentError> {
    if is_table(text) {
        return Ok(assignor_input(&Tables::read([("", text)])?, None)?.group);
    }
    let json = json::parse(text)?;
    let group = Group::from(read(&json, |node| node.parse::<GroupArgument>())?);
    let partitions = group.topics.values().map(|topic| u64::from(topic.partitions));
    limits::within("partitions", partitions.sum(), limits::PARTITIONS_MAX)?;
    if let Some((index, message)) = duplicate_member(&group) {
        let path = Path::root().member("members").element(index).member("memberId");
        let value = json.at_path(&path).unwrap_or(&json);
        return Err(value.error(&path, message).into());
    }
    Ok(group)
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct GroupArgument {
    topics: Entries<u32>,
    members: Vec<MemberArgument>,
    partition_racks: Option<Entries<Vec<ReplicaRacks>>>,
    topic_ids: Option<Entries<TopicId>>,
}

/// The rack of each replica of a partition; `null` if unknown.
type ReplicaRacks = Vec<Option<Arc<str>>>;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct MemberArgument {
    member_id: Arc<str>,
    topics: Vec<Arc<str>>,
    group_instance_id: Option<Option<Arc<str>>>,
    rack_id: Option<Option<Arc<str>>>,
    owned_partitions: Option<Entries<Vec<i32>>>,
    generation: Option<Option<i32>>,
    subscription_generation: Option<Option<i32>>,
}

impl From<GroupArgument> for Group {
    fn from(group: GroupArgument) -> Self {
        let mut topics: BTreeMap<Arc<str>, Topic> = group
            .topics
            .into_iter()
            .map(|(name, partitions)| (name.into(), Topic::of(partitions)))
            .into_map();
        for (name, partitions) in group.partition_racks.into_iter().flatten() {
            if let Some(topic) = topics.get_mut(name.as_str()) {
                let known = |racks: ReplicaRacks| racks.into_iter().flatten().collect();
                topic.racks = partitions.into_iter().map(known).collect();
            }
        }
        for (name, id) in group.topic_ids.into_iter().flatten() {
            if let (Some(topic), Some(id)) = (topics.get_mut(name.as_str()), id.decode()) {
                topic.id = id;
            }
        }
        Self {
            topics,
            members: group.members.into_iter().map(Member::from).collect(),
            generation_seen: None,
        }
    }
}

impl From<MemberArgument> for Member {
    fn from(member: MemberArgument) -> Self {
        let generation = member.generation.flatten().unwrap_or(-1);
        let owned = member.owned_partitions.into_iter().flatten();
        Self {
            id: member.member_id,
            instance: member.group_instance_id.flatten(),
            rack: member.rack_id.flatten(),
            topics: member.topics,
            owned: owned
                .flat_map(|(topic, partitions)| Partition::of_topic(topic.into(), partitions))
                .collect(),
            generation,
            subscription_generation: member.subscription_generation.flatten().unwrap_or(generation),
        }
    }
}
