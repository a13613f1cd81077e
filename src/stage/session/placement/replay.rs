//! Derives the placement from a run's events and assignments, which is far quicker than a scene per frame.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::sim::{Simulation, System};
use orrery_scenario::Playback;

use super::{LaneChange, Placement, PlacementState};
use crate::Run;
use crate::broker_events::{process_after, update_leaders};
use crate::scene::{broker_order, existence, is_manual_write};

/// What decides a group's coordinator.
enum Routing {
    Assignment(Option<Arc<View>>),
    /// The offsets partition of each group, and the leader of each partition.
    Leaders(Vec<u32>, Vec<Option<Arc<str>>>),
}

struct Replay<'r> {
    playback: &'r Playback,
    placement: Placement,
    lanes: BTreeMap<Arc<str>, usize>,
    routing: Routing,
    /// The state of each registered broker.
    processes: Vec<Option<Health>>,
    exists: Vec<bool>,
    placed: Vec<Option<usize>>,
    /// The last broker of each group that has had no coordinator since.
    origins: BTreeMap<usize, usize>,
    /// The groups that exist only as long as the cluster has a pin, a file or a copy of them.
    doubtful: BTreeSet<usize>,
    /// The groups that only an edit has named, with the position of that edit.
    unknown: BTreeMap<usize, u32>,
}

/// What one frame changes.
#[derive(Default)]
struct Effect {
    groups: BTreeSet<usize>,
    reroutes: bool,
    changes_health: bool,
    casts_doubt: bool,
}

impl Placement {
    /// The placement in a whole run.
    pub(crate) fn of(run: &Run) -> Self {
        let playback = &*run.playback;
        let mut replay = Replay::new(playback, &playback.frame_state(0, None));
        replay.record(PlacementState::default(), 0..replay.exists.len());
        let (mut assignments, mut action) =
            (playback.assignments().iter().skip(1).peekable(), None);
        for (position, frame) in (1..).zip(playback.frames()) {
            action = frame.step.and_then(|step| run.action_of_step(step)).or(action);
            let mut effect = Effect::default();
            let events = playback.events_of(position - 1);
            for event in events {
                replay.apply(event, position, &mut effect);
            }
            if let Some(change) = assignments.next_if(|change| change.frames <= position) {
                if let Some(file) =
                    change.file.as_ref().filter(|_| events.iter().any(is_manual_write))
                {
                    let is_edit =
                        action.is_some_and(|action| run.projection.manual_writes.contains(&action));
                    replay.note_pins(file, is_edit.then_some(position));
                }
                effect.reroutes |= replay.load(change.in_force.clone());
                effect.casts_doubt = true;
            }
            replay.resolve_doubts(position, &mut effect);
            let state = PlacementState {
                at: frame.at,
                frames: position,
                action,
                ..PlacementState::default()
            };
            if effect.reroutes {
                replay.record(state, 0..replay.exists.len());
            } else if effect.changes_health || !effect.groups.is_empty() {
                replay.record(state, effect.groups.into_iter());
            }
        }
        for group in Vec::from_iter(replay.unknown.keys().copied()) {
            replay.end_unknown(group, u32::MAX);
        }
        replay.placement.with_pauses(run)
    }
}

impl<'r> Replay<'r> {
    fn new(playback: &'r Playback, start: &Simulation) -> Self {
        let initial = start.cluster().all_groups();
        let (brokers, groups) = names(playback, start, initial.clone());
        let (routing, processes) = match start.system() {
            System::Kaas(cluster) => {
                let processes = brokers.iter().map(|id| cluster.process(id));
                (Routing::Assignment(cluster.in_force().cloned()), Vec::from_iter(processes))
            }
            System::Kafka(cluster) => {
                let partitions = groups.iter().map(|id| cluster.partition(id));
                let process = |id: &Arc<str>| {
                    let is_up = cluster.live().any(|live| live == id);
                    let is_registered = cluster.broker_ids().any(|broker| broker == id);
                    is_registered.then(|| (is_up, cluster.is_demoted(id)))
                };
                (
                    Routing::Leaders(partitions.collect(), cluster.offsets_leaders().to_vec()),
                    Vec::from_iter(brokers.iter().map(process)),
                )
            }
        };
        let health = |process: Option<_>| {
            process.map(|(is_up, is_draining)| crate::scene::health(is_up, is_draining))
        };
        Self {
            playback,
            lanes: brokers.iter().cloned().zip(0..).into_map(),
            routing,
            processes: processes.into_iter().map(health).collect(),
            exists: groups.iter().map(|id| initial.contains(id)).collect(),
            placed: vec![None; groups.len()],
            origins: BTreeMap::new(),
            doubtful: BTreeSet::new(),
            unknown: BTreeMap::new(),
            placement: Placement { brokers, groups, end: playback.end(), ..Placement::default() },
        }
    }

    fn apply(&mut self, event: &Event, position: u32, effect: &mut Effect) {
        if let Some(health) = process_after(event) {
            let lane = event.broker.as_ref().and_then(|id| self.lanes.get(id));
            if let Some(process) = lane.and_then(|lane| self.processes.get_mut(*lane)) {
                effect.reroutes |= process.is_some() != health.is_some();
                (*process, effect.changes_health) = (health, true);
            }
        }
        if let Routing::Leaders(_, leaders) = &mut self.routing {
            effect.reroutes |= update_leaders(leaders, event);
        }
        if let Some(group) = created(event).and_then(|id| self.placement.index_of(id)) {
            let is_only_a_pin = matches!(event.what, EventKind::EntryRetired { .. })
                && self.unknown.contains_key(&group);
            if !is_only_a_pin {
                self.doubtful.remove(&group);
                self.end_unknown(group, position);
                self.set_exists(group, true, effect);
            }
        }
        if let Some((id, false)) = existence(event)
            && let Some(group) = self.placement.index_of(id)
        {
            self.doubtful.insert(group);
            effect.casts_doubt = true;
        }
    }

    fn set_exists(&mut self, group: usize, exists: bool, effect: &mut Effect) {
        if let Some(known) = self.exists.get_mut(group).filter(|known| **known != exists) {
            *known = exists;
            effect.groups.insert(group);
        }
    }

    fn end_unknown(&mut self, group: usize, position: u32) {
        if let Some((since, id)) = self.unknown.remove(&group).zip(self.placement.groups.get(group))
        {
            self.placement.unknown.push((id.clone(), since..position));
        }
    }

    /// Records the pins of groups that are not known to exist. A pin from a scenario file implies a
    /// group. A pin that the user added, at the position `edit`, does not, because its id may be
    /// misspelt.
    fn note_pins(&mut self, file: &View, edit: Option<u32>) {
        for entry in &file.assignment().consumer_groups {
            let group = self.placement.index_of(&entry.group_id);
            let Some(group) = group.filter(|group| self.exists.get(*group) == Some(&false)) else {
                continue;
            };
            if let Some(position) = edit {
                self.doubtful.remove(&group);
                self.unknown.entry(group).or_insert(position);
            } else if !self.unknown.contains_key(&group) {
                self.doubtful.insert(group);
            }
        }
    }

    /// Returns whether it is another assignment than before.
    fn load(&mut self, in_force: Option<Arc<View>>) -> bool {
        let Routing::Assignment(view) = &mut self.routing else {
            return false;
        };
        let is_new = view.as_ref().map(Arc::as_ptr) != in_force.as_ref().map(Arc::as_ptr);
        *view = in_force;
        is_new
    }

    fn resolve_doubts(&mut self, position: u32, effect: &mut Effect) {
        if !effect.casts_doubt || self.doubtful.is_empty() {
            return;
        }
        let known = self.playback.frame_state(position, None).cluster().all_groups();
        for group in self.doubtful.clone() {
            let exists = self.placement.groups.get(group).is_some_and(|id| known.contains(id));
            if !exists && self.exists.get(group) == Some(&true) {
                self.doubtful.remove(&group);
            }
            self.set_exists(group, exists, effect);
        }
    }

    fn view(&self) -> Option<&View> {
        match &self.routing {
            Routing::Assignment(view) => view.as_deref(),
            Routing::Leaders(..) => None,
        }
    }

    fn lane_of(&self, group: usize, health: &[Option<Health>]) -> Option<usize> {
        let id =
            self.placement.groups.get(group).filter(|_| self.exists.get(group) == Some(&true))?;
        let coordinator = match &self.routing {
            Routing::Assignment(view) => view.as_ref().and_then(|view| view.coordinator(id)),
            Routing::Leaders(partitions, leaders) => {
                leaders.get(usize_of(*partitions.get(group)?))?.as_deref()
            }
        };
        let lane = coordinator.and_then(|id| self.lanes.get(id).copied());
        let lane = lane.filter(|lane| health.get(*lane).is_some_and(Option::is_some));
        Some(lane.unwrap_or(self.placement.unplaced_lane()))
    }

    /// Places these groups again, and adds the state if it differs from the last.
    fn record(&mut self, mut state: PlacementState, groups: impl Iterator<Item = usize>) {
        let (view, unplaced) = (self.view(), self.placement.unplaced_lane());
        state.version = view.map(|view| view.assignment().assignment_version);
        // A broker that is only listed still has its groups routed to it.
        let listed = |id: &str| view.and_then(|view| view.health(id)).map(|_| Health::Dead);
        let brokers = self.placement.brokers.iter().zip(&self.processes);
        state.health = brokers.map(|(id, process)| process.or_else(|| listed(id))).collect();
        let last = self.placement.states.last();
        state.counts = last.map_or_else(|| vec![0; unplaced + 1], |last| last.counts.clone());
        for group in groups {
            let to = self.lane_of(group, &state.health);
            let Some(from) = self
                .placed
                .get_mut(group)
                .map(|lane| std::mem::replace(lane, to))
                .filter(|from| *from != to)
            else {
                continue;
            };
            from.and_then(|lane| state.counts.get_mut(lane))
                .into_iter()
                .for_each(|count| *count -= 1);
            to.and_then(|lane| state.counts.get_mut(lane))
                .into_iter()
                .for_each(|count| *count += 1);
            let origin = self.origins.remove(&group).or(from);
            if to == Some(unplaced) {
                self.origins.extend(origin.map(|lane| (group, lane)));
            } else if origin.zip(to).is_some_and(|(origin, to)| origin != to) {
                state.moves += 1;
            }
            state.changes.push(LaneChange { group, from, to });
        }
        let only_adds =
            |state: &PlacementState| state.changes.iter().all(|change| change.from.is_none());
        match self.placement.states.as_mut_slice() {
            [.., last] if last.health == state.health && state.changes.is_empty() => {}
            // Each consumer of a batch starts in a frame of its own.
            [_, .., last]
                if (last.at, last.action, &last.health)
                    == (state.at, state.action, &state.health)
                    && only_adds(&state)
                    && last.changes.last().is_some_and(|change| change.from.is_none())
                    && last.moves == 0 =>
            {
                last.changes.append(&mut state.changes);
                (last.frames, last.counts) = (state.frames, state.counts);
            }
            _ => self.placement.states.push(state),
        }
    }
}

/// All brokers and groups of a run, in order.
fn names(
    playback: &Playback,
    start: &Simulation,
    mut groups: BTreeSet<Arc<str>>,
) -> (Vec<Arc<str>>, Vec<Arc<str>>) {
    let mut brokers = start.cluster().all_brokers().into_set();
    for event in playback.events() {
        brokers.extend(process_after(event).and_then(|_| event.broker.clone()));
        if let Some(id) = created(event).filter(|id| !groups.contains(*id)) {
            groups.insert(id.into());
        }
    }
    for change in playback.assignments() {
        let listed = change.in_force.iter().flat_map(|view| view.brokers().ids());
        brokers.extend(listed.map(|id| Arc::from(id.as_str())));
        let frame = change.frames.checked_sub(1);
        let is_manual =
            frame.is_some_and(|frame| playback.events_of(frame).iter().any(is_manual_write));
        let pins = change
            .file
            .iter()
            .filter(|_| is_manual)
            .flat_map(|file| &file.assignment().consumer_groups);
        groups.extend(pins.map(|entry| entry.group_id.clone()));
    }
    let mut brokers = Vec::from_iter(brokers);
    brokers.order_by_cached_key(broker_order);
    (brokers, Vec::from_iter(groups))
}

/// The group whose existence an event shows. A scene asks the cluster for loaded groups and offsets files instead.
fn created(event: &Event) -> Option<&str> {
    match &event.what {
        EventKind::GroupLoaded { .. } => event.group.as_deref(),
        EventKind::FileWritten { .. } => event.offsets_file_group(),
        _ => existence(event).and_then(|(id, exists)| exists.then_some(id)),
    }
}
