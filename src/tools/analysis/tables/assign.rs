//! Turns a described group into the input of an assignor.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_input::tables::{Group, Member, Tables};
use orrery_model::assignor::{self, Assignor, Partition, Topic};
use orrery_model::base::cast::{u32_of, u64_of};
use orrery_model::base::limits::{PARTITIONS_MAX, within};
use orrery_model::base::messages::Message;

use super::explain::unknown_group;
use crate::evidence::lacking_tables::unread;
use crate::keys;
use crate::wording::listed;

/// The result of [`assignor_input`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AssignorInput {
    /// The members with their current partitions.
    pub group: assignor::Group,
    /// The group's own assignor, if the tables name one that is modelled.
    pub assignor: Option<Assignor>,
    /// What was assumed.
    pub notes: Vec<Message>,
}

/// The group with this id, or else the only one whose members own partitions.
///
/// # Errors
/// There is no such group or there are several, or the group is too large.
pub fn assignor_input(tables: &Tables, id: Option<&str>) -> Result<AssignorInput, Message> {
    let group = select(tables, id)?;
    let (members, mut topics) = (group.members(), BTreeMap::new());
    for (name, seen) in group.consumed_topics() {
        let count = tables.topics.get(&*name).map_or(seen, |count| seen.max(*count));
        topics.insert(name, Topic::of(count));
    }
    let partitions = topics.values().map(|topic| u64::from(topic.partitions));
    let subscriptions = u64_of(members.len()) * u64_of(topics.len());
    within("partitions", partitions.sum(), PARTITIONS_MAX)
        .and(within("subscriptions", subscriptions, PARTITIONS_MAX))
        .map_err(|error| error.message())?;

    let assignor = group.modelled_assignor();
    let mut notes =
        vec![Message::new(keys::TABLES_ASSIGN_TOPICS).with("items", listed(topics.keys()))];
    if group.member_count() != Some(u32_of(members.len())) {
        notes.push(Message::new(keys::TABLES_ASSIGN_MEMBERS));
    }
    if group.is_partial {
        notes.extend(unread(tables));
    }
    if let (Some(name), None) = (&group.assignor, assignor) {
        notes.push(Message::new(keys::TABLES_ASSIGN_CUSTOM).with("assignor", name.as_str()));
    }
    let group = assignor::Group {
        members: members.into_iter().map(|member| subscriber(member, &topics)).collect(),
        topics,
        ..assignor::Group::default()
    };
    Ok(AssignorInput { group, assignor, notes })
}

fn select<'t>(tables: &'t Tables, id: Option<&str>) -> Result<&'t Group, Message> {
    if let Some(unknown) = id.and_then(|id| unknown_group(tables, id)) {
        return Err(unknown);
    }
    let candidates = tables.groups.iter().filter(|(group_id, group)| {
        id.is_none_or(|id| id == *group_id) && !group.consumed_topics().is_empty()
    });
    match candidates.collect::<Vec<_>>().as_slice() {
        [] => Err(Message::new(keys::TABLES_ASSIGN_NOTHING)),
        [(_, group)] => Ok(group),
        several => Err(Message::new(keys::TABLES_ASSIGN_SEVERAL)
            .with("items", listed(several.iter().map(|(id, _)| id)))),
    }
}

fn subscriber(member: Member, topics: &BTreeMap<Arc<str>, Topic>) -> assignor::Member {
    let owned = member
        .assignment
        .into_iter()
        .map(|(topic, index)| Partition { topic, partition: index.cast_signed() });
    assignor::Member {
        id: member.id,
        instance: member.instance_id.map(Arc::from),
        topics: topics.keys().cloned().collect(),
        owned: owned.collect(),
        // Sticky assignors need only that all members have the same generation.
        generation: 1,
        subscription_generation: 1,
        ..assignor::Member::default()
    }
}
