//! The groups that can lose committed offsets if the actions are taken on real kaas.
//!
//! Whether a commit beats the first JoinGroup depends on timing, which one simulated run cannot decide.
//! So the rule is that of a plan: every group that gets another coordinator is at risk, unless its consumers are stopped.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use orrery_analysis::plan::{PlanStart, exposed_by_restart};
use orrery_model::base::time::Millis;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::Flavor;

use crate::{Action, ActionKind, Placement, Run, Session};

/// The groups at risk from these actions. The changes of `run` count from the first of them.
pub(super) fn exposed_groups(
    session: &Session,
    run: &Run,
    actions: Range<usize>,
) -> BTreeSet<Arc<str>> {
    if run.flavor() != Flavor::Kaas {
        return BTreeSet::new();
    }
    let placement = run.placement();
    let mut takeovers = takeovers(
        placement,
        placement.states_of(actions.clone()),
        run.position(),
    );
    let taken_over = BTreeSet::from_iter(takeovers.iter().map(|(group, _)| group));
    if taken_over.len() < run.scene().groups.len() {
        let actions = session.actions().get(actions).unwrap_or_default();
        takeovers.extend(planned_takeovers(session, run, actions));
    }
    let consumers = running_times(run.events());
    let may_commit = |(group, at): &(Arc<str>, Millis)| match consumers.get(group) {
        Some(times) => times.iter().any(|time| time.contains(at)),
        // The consumers of a copied volume or of a lab are not simulated.
        None => true,
    };
    takeovers
        .into_iter()
        .filter(may_commit)
        .map(|(group, _)| group)
        .collect()
}

/// Each group that a running broker has taken over in these states, with the time. A restarted broker takes over its own groups.
fn takeovers(
    placement: &Placement,
    states: Range<usize>,
    position: u32,
) -> Vec<(Arc<str>, Millis)> {
    let (mut lanes, mut found) = (BTreeMap::new(), Vec::new());
    let reached = placement
        .states
        .iter()
        .take_while(|state| state.frames <= position);
    for (index, state) in reached.enumerate().take(states.end) {
        lanes.extend(state.changes.iter().map(|change| (change.group, change.to)));
        let previous = index
            .checked_sub(1)
            .and_then(|index| placement.states.get(index));
        let Some(previous) = previous.filter(|_| states.contains(&index)) else {
            continue;
        };
        let moves = state.changes.iter().filter(|change| change.from.is_some());
        let moved = moves.map(|change| (&change.group, &change.to));
        let waiting = lanes
            .iter()
            .filter(|(_, lane)| lane.is_some_and(|lane| !previous.is_serving(lane)));
        let served = moved
            .chain(waiting)
            .filter(|(_, lane)| lane.is_some_and(|lane| state.is_serving(lane)));
        found.extend(
            served.filter_map(|(group, _)| Some((placement.groups.get(*group)?.clone(), state.at))),
        );
    }
    found
}

/// Kubernetes replaces a pod that shuts down. The pod can leave the broker list for a moment, which moves further
/// groups. A plan allows for that.
fn planned_takeovers(
    session: &Session,
    run: &Run,
    actions: &[Arc<Action>],
) -> Vec<(Arc<str>, Millis)> {
    let (mut restarted, mut times) = (Vec::new(), Vec::new());
    for action in actions {
        if let ActionKind::Stop(id) = &action.kind {
            times.push(action.at);
            super::push_new(&mut restarted, id.to_string());
        }
    }
    if restarted.is_empty() {
        return Vec::new();
    }
    let start = PlanStart::of_simulation(run.before(), None);
    let planned =
        start.and_then(|start| exposed_by_restart(&start, restarted, session.rules()).ok());
    // Without a plan, no group is known to be safe.
    let groups = planned.unwrap_or_else(|| run.before().cluster().all_groups());
    groups
        .iter()
        .flat_map(|group| times.iter().map(|at| (group.clone(), *at)))
        .collect()
}

/// The times in which each simulated consumer ran, by group.
fn running_times(events: &[Event]) -> BTreeMap<&Arc<str>, Vec<Range<Millis>>> {
    let (mut groups, mut running) = (BTreeMap::<_, Vec<_>>::new(), BTreeMap::new());
    for event in events {
        match (&event.what, &event.group) {
            (EventKind::ClientStarted, Some(group)) => {
                _ = running.entry(&event.client).or_insert((group, event.at))
            }
            (EventKind::ClientEnded, _)
                if let Some((group, start)) = running.remove(&event.client) =>
            {
                groups.entry(group).or_default().push(start..event.at);
            }
            _ => {}
        }
    }
    for (group, start) in running.into_values() {
        groups.entry(group).or_default().push(start..Millis::MAX);
    }
    groups
}
