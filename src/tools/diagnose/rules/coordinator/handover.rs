//! Finds the lines that show another broker taking over a group that has members.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::Signal::{CoordinatorFound, GroupLoaded, GroupUnloaded, Moved};
use orrery_input::log::{Field, Signal};
use orrery_model::base::collect::Collect;

use super::episode::ELECTION_MS;
use crate::group::{Cluster, Group};
use crate::timeline::Entry;

pub(super) fn lines<'a>(group: &Group<'a>, cluster: &Cluster<'_>) -> Vec<Entry<'a>> {
    let emptiness = emptiness(group);
    let mut lines = group.open(&[Moved, GroupUnloaded, GroupLoaded]);
    lines.retain(|entry| is_handover(entry, group, cluster, &emptiness));
    lines.extend(changes_of_broker(group));
    lines
}

/// A broker also loads groups when it starts, and moves groups that have no members.
fn is_handover(
    entry: &Entry<'_>,
    group: &Group<'_>,
    cluster: &Cluster<'_>,
    emptiness: &BTreeMap<usize, bool>,
) -> bool {
    let state = group
        .index
        .previous(&[Signal::Empty, Signal::EpochBumped, Signal::Added, Signal::Joined], entry);
    let is_empty = entry.number(Field::Count) == Some(0)
        || emptiness.range(..entry.id).next_back().is_some_and(|(_, is_empty)| *is_empty)
        || state.is_some_and(|state| {
            state.signal() == Signal::Empty || state.get(Field::Hash) == Some("0")
        });
    let mut starts =
        cluster.index.within(&[Signal::BrokerStarted], entry.window(ELECTION_MS, ELECTION_MS));
    let is_startup =
        entry.signal() == GroupLoaded && starts.any(|start| start.writer() == entry.writer());
    !is_empty && !is_startup
}

/// For each of the coordinator's lines on a member, whether the group is empty after it.
/// A streams group keeps its metadata hash when it is empty, so only a log of its whole life shows that.
fn emptiness(group: &Group<'_>) -> BTreeMap<usize, bool> {
    let first = group.index.of(Signal::EpochBumped).first();
    let is_whole = first.is_some_and(|first| first.number(Field::Generation) <= Some(2));
    let mut members = BTreeSet::new();
    let lines = group.entries.iter().filter(|line| is_whole && line.is_from_broker());
    let states = lines.filter_map(|line| {
        let has_changed = match line.signal() {
            Signal::Added => members.insert(line.member),
            Signal::Left => members.remove(&line.member),
            _ => false,
        };
        has_changed.then_some((line.id, members.is_empty()))
    });
    states.into_map()
}

/// The lines in which a consumer finds another coordinator than it had.
fn changes_of_broker<'a>(group: &Group<'a>) -> Vec<Entry<'a>> {
    let mut known = BTreeMap::new();
    let from_clients = group.entries.iter().filter(|entry| !entry.is_from_broker());
    let changes = from_clients.filter(|entry| {
        let previous = entry.node().and_then(|node| known.insert(entry.event.writer(), node));
        entry.signal() == CoordinatorFound && previous.is_some() && previous != entry.node()
    });
    changes.copied().collect()
}
