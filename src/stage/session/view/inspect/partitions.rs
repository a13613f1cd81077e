//! Which member owns each partition, and whether the group's assignor explains it.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::assignor::{Assignor, Group, Member, Report, Row, Topic, Why};
use orrery_model::base::collect::Collect;
use orrery_model::client::Topics;
use orrery_model::protocol::consumer_protocol::Subscription;
use orrery_model::protocol::group::ResidentGroup;

/// The owner of a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PartitionOwner {
    /// The member id; `None` while a cooperative assignor withholds the partition.
    pub member: Option<Arc<str>>,
    /// Why this member owns it.
    pub reason: OwnerReason,
}

/// Why a member owns a partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OwnerReason {
    /// This step of the assignor chose the member.
    Assignor(Why),
    /// The assignor chooses this other member, but the leader sent a different assignment.
    Overridden(Arc<str>),
    /// The protocol is not one of Kafka's assignors, or the subscriptions cannot be decoded.
    Unknown,
}

/// The leader's assignment, by topic and partition. Empty unless the group is Stable.
#[must_use]
pub fn partition_owners(
    topics: &Topics,
    group: &dyn ResidentGroup,
) -> BTreeMap<(Arc<str>, i32), PartitionOwner> {
    let assigned = group.assigned_partitions();
    if assigned.is_empty() {
        return BTreeMap::new();
    }
    let computed = computed(topics, group);
    let mut all: BTreeMap<(Arc<str>, i32), PartitionOwner> = BTreeMap::new();
    for (member, given) in assigned {
        for (topic, partitions) in given {
            let topic: Arc<str> = Arc::from(topic);
            for partition in partitions {
                let key = (topic.clone(), partition);
                let reason = match computed.get(&key) {
                    Some(row) if row.to == member => OwnerReason::Assignor(row.why),
                    Some(row) => OwnerReason::Overridden(row.to.clone()),
                    None => OwnerReason::Unknown,
                };
                let member = Some(member.clone());
                all.insert(key, PartitionOwner { member, reason });
            }
        }
    }
    if all.is_empty() {
        return all;
    }
    for (key, row) in computed.iter().filter(|(_, row)| row.why == Why::Withheld) {
        if !all.contains_key(key) {
            let reason = OwnerReason::Assignor(row.why);
            all.insert(key.clone(), PartitionOwner { member: None, reason });
        }
    }
    all
}

/// Runs the selected protocol's assignor on the members in the leader's JoinGroup response.
fn computed(topics: &Topics, group: &dyn ResidentGroup) -> BTreeMap<(Arc<str>, i32), Row> {
    let assignor = group.protocol_name().and_then(Assignor::from_name);
    // A classic group cannot select the server-side assignors of KIP-848.
    let is_classic =
        |assignor: &Assignor| !matches!(assignor, Assignor::Uniform | Assignor::ServerRange);
    let Some(assignor) = assignor.filter(is_classic) else {
        return BTreeMap::new();
    };
    let members = group.joined_members().into_iter().filter_map(|member| {
        let subscription = Subscription::decode(&member.metadata).ok()?;
        let (id, instance) = (member.member_id, member.group_instance_id);
        Some(Member::read(assignor, id, instance, &subscription))
    });
    let known = Group {
        topics: topics
            .iter()
            .map(|(topic, partitions)| (topic.clone(), Topic::of(*partitions)))
            .into_map(),
        members: members.collect(),
        generation_seen: None,
    };
    let rows = Report::of(assignor, &known).partitions.into_iter();
    rows.map(|row| ((row.topic.clone(), row.partition), row)).into_map()
}
