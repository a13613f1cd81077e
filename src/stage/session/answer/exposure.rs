//! The groups that can lose committed offsets if the actions are taken on real kaas.
//!
//! Whether a commit beats the first JoinGroup depends on timing, which one simulated run cannot decide.
//! So the model tries that order for every group that gets another coordinator while its consumers run.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::plan::Start;
use orrery_measure::plan::exposure::{Exposure, exposed_by_restart};
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::{ASSIGNMENT, Caches, Committer, Loss};
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::Flavor;

use crate::{Action, ActionKind, Placement, PlacementState, Run, Session};

/// A group, and the broker that takes it over.
type Takeover = (Arc<str>, Arc<str>);

/// The groups at risk from these actions, each with its first possible loss. The changes of `run` count from the first of them.
///
/// Unless a committer is `assumed` for all groups, simulated consumers subscribe. Those of a snapshot or a lab may use `assign()`.
pub(super) fn exposed_groups(
    session: &Session,
    run: &Run,
    actions: Range<usize>,
    assumed: Option<Committer>,
) -> BTreeMap<Arc<str>, Loss> {
    let mut exposed = BTreeMap::new();
    if run.flavor() != Flavor::Kaas {
        return exposed;
    }
    let consumers = running_times(run.events());
    let committer_at = |group: &Arc<str>, at: Millis| match consumers.get(group) {
        Some(times) => (times.iter().any(|time| time.contains(&at)))
            .then_some(assumed.unwrap_or(Committer::Member)),
        None => Some(assumed.unwrap_or(Committer::Assigned)),
    };
    let caches = match session.files().contains_key(ASSIGNMENT) {
        true => Caches::Unknown,
        false => Caches::Empty,
    };
    let placement = run.placement();
    let states = placement.states_of(actions.clone());
    for (state, mut takeovers) in takeovers(placement, states, run.position()) {
        takeovers.retain(|(group, _)| !exposed.contains_key(group));
        for committer in COMMITTERS {
            let mut tried = takeovers.clone();
            tried.retain(|(group, _)| committer_at(group, state.at) == Some(committer));
            if !tried.is_empty()
                && let Ok(before) =
                    run.playback().state_at(state.frames.saturating_sub(1)).system().kaas()
            {
                exposed.extend(before.possible_losses(&tried, committer, caches));
            }
        }
    }
    let actions = session.actions().get(actions).unwrap_or_default();
    let stops = Vec::from_iter(actions.iter().filter_map(stop_of));
    for committer in COMMITTERS {
        let may_commit = |group: &Arc<str>| {
            (stops.iter()).any(|(_, at)| committer_at(group, *at) == Some(committer))
        };
        let mut others = run.scene().groups.iter().map(|group| &group.id);
        if others.any(|group| !exposed.contains_key(group) && may_commit(group)) {
            let exposure = Exposure { committer, caches, ..Exposure::OF_SNAPSHOT };
            let planned = planned_groups(session, run, &stops, exposure);
            for (group, loss) in planned.into_iter().filter(|(group, _)| may_commit(group)) {
                exposed.entry(group).or_insert(loss);
            }
        }
    }
    exposed
}

const COMMITTERS: [Committer; 2] = [Committer::Member, Committer::Assigned];

/// Each of these states in which running brokers take groups over. A restarted broker takes over its own groups.
pub(super) fn takeovers(
    placement: &Placement,
    states: Range<usize>,
    position: u32,
) -> Vec<(&PlacementState, Vec<Takeover>)> {
    let (mut lanes, mut found) = (BTreeMap::new(), Vec::new());
    let reached = placement.states.iter().take_while(|state| state.frames <= position);
    for (index, state) in reached.enumerate().take(states.end) {
        lanes.extend(state.changes.iter().map(|change| (change.group, change.to)));
        let previous = index.checked_sub(1).and_then(|index| placement.states.get(index));
        let Some(previous) = previous.filter(|_| states.contains(&index)) else {
            continue;
        };
        let moves = state.changes.iter().filter(|change| change.from.is_some());
        let moved = moves.map(|change| (&change.group, &change.to));
        let waiting =
            lanes.iter().filter(|(_, lane)| lane.is_some_and(|lane| !previous.is_serving(lane)));
        let served = moved.chain(waiting).filter_map(|(group, lane)| {
            let broker = placement.brokers.get(lane.filter(|lane| state.is_serving(*lane))?)?;
            Some((placement.groups.get(*group)?.clone(), broker.clone()))
        });
        found.push((state, served.collect()));
    }
    found
}

/// The broker that an action shuts down, and when.
fn stop_of(action: &Arc<Action>) -> Option<(&Arc<str>, Millis)> {
    match &action.kind {
        ActionKind::Stop(id) => Some((id, action.at)),
        _ => None,
    }
}

/// Kubernetes replaces a pod that shuts down. The pod can leave the broker list for a moment, which moves further
/// groups. A plan allows for that.
fn planned_groups(
    session: &Session,
    run: &Run,
    stops: &[(&Arc<str>, Millis)],
    mut exposure: Exposure,
) -> Vec<(Arc<str>, Loss)> {
    let (before, mut restarted) = (run.before(), Vec::new());
    for (id, _) in stops {
        super::push_new(&mut restarted, id.to_string());
    }
    // A plan does not start from the brokers' memory.
    if (before.system().kaas()).is_ok_and(|kaas| kaas.has_stale_offsets()) {
        exposure.caches = Caches::Unknown;
    }
    let start = Start::of_simulation(before);
    let planned = start
        .and_then(|start| exposed_by_restart(&start, restarted, session.design(), exposure).ok());
    // Without a plan, no group is known to be safe.
    let planned = planned.unwrap_or_else(|| before.cluster().all_groups().into_iter().collect());
    // A loss that a broker without a cache does not cause is the write of a stale one.
    let to_new_broker = Vec::from_iter(planned.iter().map(|id| (id.clone(), Arc::default())));
    let uncached = (before.system().kaas())
        .map(|kaas| kaas.possible_losses(&to_new_broker, exposure.committer, Caches::Empty))
        .unwrap_or_default();
    let with_loss = |id: Arc<str>| {
        let loss = uncached.get(&id).copied().unwrap_or(Loss::Rewound);
        (id, loss)
    };
    planned.into_iter().map(with_loss).collect()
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
