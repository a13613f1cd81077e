//! Finds the checks that a set of tables does not allow.

use orrery_input::tables::{Group, Tables};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;

use super::unchecked::{GroupData, GroupNames, Unchecked};

const UNREAD_NAMED_MAX: usize = 5;

/// The checks that could not run, worst first.
#[must_use]
pub fn unchecked(tables: &Tables) -> Vec<Unchecked> {
    use GroupData::{Members, Offsets, Owners, State, Streams};

    let mut all = unread_parts(tables);
    let replaced = tables.replaced_topics.clone().into_iter();
    all.extend(replaced.map(|(name, at)| Unchecked::ReplacedTopic(name, at)));
    match &tables.offsets_topic {
        None => all.push(Unchecked::Topic),
        Some(topic) if topic.min_isr.is_none() => all.push(Unchecked::MinIsr(topic.at.clone())),
        Some(_) => {}
    }
    if !tables.has_all_groups {
        all.push(Unchecked::GroupList);
    }
    let groups = || tables.groups.iter();
    let has_offsets_table =
        groups().any(|(_, group)| !group.offsets.is_empty() && !group.is_streams());
    for lack in [State, Offsets, Members, Owners, Streams] {
        let lacking = groups().filter(|(_, group)| lacks(group, lack, has_offsets_table));
        if let Some(ids) = GroupNames::new(lacking.map(|(id, _)| id), str::to_owned) {
            all.push(Unchecked::Groups { lack, ids });
        }
    }
    all
}

fn lacks(group: &Group, data: GroupData, has_offsets_table: bool) -> bool {
    match data {
        GroupData::Streams => {
            group.is_streams() && (group.offsets.is_empty() || group.state.is_none())
        }
        _ if group.is_streams() => false,
        GroupData::State => group.state.is_none() || group.member_count().is_none(),
        // The tool prints no table for a group with neither offsets nor assigned partitions.
        GroupData::Offsets => {
            group.offsets.is_empty()
                && (!has_offsets_table || group.member_rows.iter().any(|row| row.partitions > 0))
        }
        GroupData::Members => {
            has_offsets_table
                && group.member_count().is_some_and(|count| count > 0)
                && group.member_rows.is_empty()
                && group.offsets.iter().all(|row| row.member.is_none())
        }
        GroupData::Owners => group.lacks_owners && !group.is_stopped(),
    }
}

/// Names the failed command and the first lines that could not be read.
pub(crate) fn unread(tables: &Tables) -> Vec<Message> {
    Vec::from_iter(unread_parts(tables).iter().map(Unchecked::message))
}

pub(crate) fn unread_parts(tables: &Tables) -> Vec<Unchecked> {
    let failure = tables.failures.first().cloned();
    let mut parts = Vec::from_iter(failure.map(Unchecked::FailedCommand));
    let named = tables.unread.iter().take(UNREAD_NAMED_MAX).cloned();
    parts.extend(named.map(Unchecked::UnreadLine));
    let count = u32_of(tables.unread.len().saturating_sub(UNREAD_NAMED_MAX));
    if count > 0 {
        parts.push(Unchecked::MoreUnreadLines { count });
    }
    parts
}
