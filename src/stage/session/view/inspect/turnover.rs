//! How many groups change coordinator over a playback, and between which brokers.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::time::Millis;
use orrery_model::protocol::event::EventKind;
use orrery_model::sim::Simulation;
use orrery_scenario::Playback;

use super::coordinator::coordinator_of;
use super::history::positioned_events;

/// The groups that get another coordinator at one instant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Turnover {
    /// The virtual time.
    pub at: Millis,
    /// The position after the change.
    pub position: u32,
    /// The number of groups that each broker gains.
    pub gained: BTreeMap<Arc<str>, usize>,
    /// The number of groups that each broker loses.
    pub lost: BTreeMap<Arc<str>, usize>,
}

/// All moves, oldest first. A group without a coordinator moves once another broker takes it.
#[must_use]
pub fn turnovers(playback: &Playback) -> Vec<Turnover> {
    let mut before = playback.state_at(0);
    let mut last_coordinators: BTreeMap<Arc<str>, Option<Arc<str>>> = BTreeMap::new();
    let mut all = Vec::new();
    for (position, at) in routing_changes(playback) {
        let after = playback.state_at(position);
        let brokers = after.cluster().all_brokers();
        let mut turnover = Turnover { at, position, ..Turnover::default() };
        for group in known_groups(playback, position, &after) {
            let from = last_coordinators
                .remove(&group)
                .unwrap_or_else(|| coordinator_of(before.system(), &group));
            let to = coordinator_of(after.system(), &group).filter(|to| brokers.contains(to));
            match (from, to) {
                (from, None) => {
                    last_coordinators.insert(group, from);
                }
                (Some(from), Some(to)) if from != to => {
                    *turnover.lost.entry(from).or_default() += 1;
                    *turnover.gained.entry(to).or_default() += 1;
                }
                _ => {}
            }
        }
        if !turnover.gained.is_empty() {
            all.push(turnover);
        }
        before = after;
    }
    all
}

/// The positions and times at which kaas' brokers load an assignment or Kafka elects leaders.
fn routing_changes(playback: &Playback) -> BTreeMap<u32, Millis> {
    let changes = playback.assignments();
    let loads = changes.iter().zip(changes.iter().skip(1)).filter_map(|(old, new)| {
        let [before, after] = [old, new].map(|change| change.in_force.as_ref().map(Arc::as_ptr));
        (before != after).then_some((new.frames, new.at))
    });
    let elections = positioned_events(playback).filter_map(|(position, event)| {
        matches!(event.what, EventKind::OffsetsLeaderChanged { .. }).then_some((position, event.at))
    });
    loads.chain(elections).into_map()
}

/// The groups in `state`, and those that existed only in a killed broker's memory.
pub(super) fn known_groups(
    playback: &Playback,
    position: u32,
    state: &Simulation,
) -> BTreeSet<Arc<str>> {
    let mut groups = state.cluster().all_groups();
    for event in playback.events().iter().take(playback.events_before(position)) {
        match (&event.what, &event.group) {
            (EventKind::GroupCreated, Some(group)) => groups.insert(group.clone()),
            (_, Some(group)) if event.deletes_group() => groups.remove(group),
            _ => continue,
        };
    }
    groups
}
