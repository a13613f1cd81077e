//! The group figure for a group in admin tables, which show offsets and owners but no activity.

use std::cmp::Reverse;

use orrery_figure::group::state::{
    MEMBER_ROWS_MAX, Member, PARTITION_ROWS_MAX, PartitionState, Source,
};
use orrery_figure::group::{GroupOptions, GroupState};
use orrery_figure::{Figure, Frame};
use orrery_input::tables::{Group, Tables};
use orrery_measure::ownership::{Ownership, Workload};
use orrery_model::assignor::Partition;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;
use orrery_model::base::names::natural_key;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::group::GroupState::{
    Assigning, CompletingRebalance, Empty, PreparingRebalance, Reconciling, Stable,
};
use orrery_session::view::inspect::Activity;

use crate::keys;

/// Draws a group with its described lag. `None` if the tables do not name it.
#[must_use]
pub fn draw_described(tables: &Tables, id: &str, frame: Frame) -> Option<Figure> {
    let state = state(tables, id, tables.groups.get(id)?);
    let mut ownership = Ownership::default();
    let members = state.members.iter().map(|member| &member.id);
    let owners = state.partitions.iter().flat_map(|partition| &partition.owners);
    ownership.consumers = members.chain(owners).cloned().collect();
    let options = GroupOptions {
        frame: Frame { height: 0, ..frame },
        now: 0,
        ownership: &ownership,
        workload: Workload::default(),
        has_controls: false,
    };
    Some(orrery_figure::group::draw(&state, options))
}

fn state(tables: &Tables, id: &str, group: &Group) -> GroupState {
    let (mut partitions, mut members) = (partitions(group), members(group));
    let other_partitions =
        keep_largest(&mut partitions, PARTITION_ROWS_MAX, |partition| partition.lag);
    let other_members = keep_largest(&mut members, MEMBER_ROWS_MAX, |(_, lag)| *lag);
    let is_unowned =
        |partition: &&PartitionState| partition.owners.is_empty() && !group.lacks_owners;
    let states = [Empty, PreparingRebalance, CompletingRebalance, Assigning, Reconciling, Stable];
    let current = states.into_iter().find(|state| group.state.as_deref() == Some(state.as_str()));
    let row = tables.offsets_partition(id);
    let summary = match (row, group.state.as_deref()) {
        (Some(row), _) if row.is_unwritable() => {
            Message::new(keys::FIGURE_DESCRIBED_UNWRITABLE).with("partition", row.index)
        }
        (_, state) => Message::new(keys::FIGURE_DESCRIBED).with("state", state.unwrap_or("none")),
    };
    let is_consumer =
        group.uses_consumer_protocol() || matches!(current, Some(Assigning | Reconciling));
    let coordinator = tables.coordinator(id);
    GroupState {
        source: Source::Described {
            summary,
            shows_coordinator: coordinator.is_some() || row.is_some(),
            shows_owners: !group.lacks_owners,
            shows_members: !members.is_empty() || group.is_stopped(),
        },
        members: members.into_iter().map(|(member, _)| member).collect(),
        partitions,
        other_members: (other_members.len(), 0),
        other_partitions: (
            other_partitions.len(),
            other_partitions.iter().filter(is_unowned).count(),
        ),
        coordinator: coordinator.map(|broker| (broker.to_string().into(), true)),
        group_type: if is_consumer { GroupType::Consumer } else { GroupType::Classic },
        generation: None,
        lost_generation: None,
        states: [None, current],
        trigger: None,
        shows_member_ids: false,
        focus: orrery_figure::group::focus::Focus::default(),
    }
}

fn partitions(group: &Group) -> Vec<PartitionState> {
    let rows = group.offsets.iter().filter_map(|row| {
        let (topic, index) = row.partition.clone()?;
        Some(PartitionState {
            partition: Partition { topic, partition: index.cast_signed() },
            owners: Vec::from_iter(row.member.clone()),
            assigned: None,
            target: None,
            is_stalled: false,
            lag: row.lag,
        })
    });
    let mut partitions: Vec<_> = rows.collect();
    partitions.order_by(|one, other| one.partition.cmp(&other.partition));
    partitions
}

/// Each member with its lag.
fn members(group: &Group) -> Vec<(Member, Option<u64>)> {
    let lags = group.offsets.iter().filter_map(|row| Some((row.member.as_ref()?, row.lag?)));
    let mut lags = grouped(lags);
    lags.order_by(|one, other| one.0.cmp(other.0));
    let mut members = group.members();
    members.order_by_cached_key(|member| natural_key(&member.id));
    let card = |member: orrery_input::tables::Member| {
        let index = lags.binary_search_by(|(id, _)| (*id).cmp(&member.id)).ok();
        let lag =
            index.and_then(|index| lags.get(index)?.1.iter().copied().reduce(u64::saturating_add));
        let status = match lag {
            Some(lag) => Message::new(keys::FIGURE_MEMBER_LAG).with("lag", lag),
            None => Message::new(keys::FIGURE_MEMBER_PARTITIONS),
        };
        let card = Member {
            member_id: member.id.clone(),
            id: member.id,
            activity: if member.partitions == 0 { Activity::Idle } else { Activity::Reading },
            described: Some(status.with("count", member.partitions)),
            is_simulated: false,
            is_leader: false,
            is_static: member.instance_id.is_some(),
            is_cut_off: false,
            has_crashed: false,
            session: None,
            poll_deadline: None,
            held: None,
            last_request: None,
            last_lookup: None,
        };
        (card, lag)
    };
    members.into_iter().map(card).collect()
}

/// Keeps the items with the most lag, in their order, and one row for a count. Returns the others.
fn keep_largest<T>(items: &mut Vec<T>, rows: usize, lag: fn(&T) -> Option<u64>) -> Vec<T> {
    if items.len() <= rows {
        return Vec::new();
    }
    let mut numbered: Vec<_> = items.drain(..).enumerate().collect();
    numbered.order_by_cached_key(|(_, item)| Reverse(lag(item)));
    let others = numbered.split_off(rows - 1);
    numbered.order_by_key(|(index, _)| *index);
    items.extend(numbered.into_iter().map(|(_, item)| item));
    others.into_iter().map(|(_, item)| item).collect()
}
