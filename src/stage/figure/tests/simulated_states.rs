//! What a run's simulation says, frame by frame. It uses neither scenes nor the placement history.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::protocol::event::EventKind;
use orrery_model::sim::Simulation;
use orrery_scenario::Flavor;
use orrery_session::Run;

use super::sequences::MISSPELT;

/// What a reader must see for a broker's id.
pub fn broker_name(run: &Run, id: &str) -> String {
    match run.flavor() {
        Flavor::Kafka => id.replace("kaas-", "broker-"),
        Flavor::Kaas => id.to_owned(),
    }
}

/// The cluster after a frame.
#[derive(Clone, PartialEq)]
pub struct State {
    /// kaas: the version that routes clients.
    pub version: Option<i64>,
    pub running: Vec<Arc<str>>,
    /// The broker to which each group is routed, if that is a broker.
    pub coordinators: BTreeMap<Arc<str>, Option<Arc<str>>>,
}

/// The state at each position.
pub struct Truth(pub Vec<State>);

impl Truth {
    pub fn of(run: &Run) -> Self {
        let simulation = run.playback().frame_state(0, None);
        let start = State::of(&simulation, &simulation.cluster().all_groups());
        Self::continued(run, vec![start])
    }

    /// The truth of each run after an edit. `earlier` has the runs before that edit, with their truths.
    pub fn of_edited(runs: &[Run], earlier: &[(Run, Self)]) -> Vec<Self> {
        let of_run = |run: &Run| {
            let same = earlier.iter().find(|(old, _)| old.flavor() == run.flavor());
            same.map_or_else(|| Self::of(run), |(old, truth)| truth.after_edit(old, run))
        };
        runs.iter().map(of_run).collect()
    }

    /// Replays only the frames that differ from those of the `earlier` run.
    fn after_edit(&self, earlier: &Run, run: &Run) -> Self {
        let (old, new) = (earlier.playback(), run.playback());
        let is_shared = |frame: &u32| {
            old.time(frame + 1) == new.time(frame + 1)
                && old.events_of(*frame) == new.events_of(*frame)
        };
        match (0..old.len().min(new.len())).take_while(is_shared).count() {
            0 => Self::of(run),
            shared => Self::continued(run, self.0[..=shared].to_vec()),
        }
    }

    fn continued(run: &Run, mut states: Vec<State>) -> Self {
        let (playback, known) = (run.playback(), states.len() - 1);
        let mut simulation = playback.frame_state(known as u32, None);
        let mut groups = BTreeSet::from_iter(states[known].coordinators.keys().cloned());
        for frame in known as u32..playback.len() {
            simulation = playback.frame_state(frame + 1, Some((frame, &simulation)));
            // A group that was only in a killed broker's memory still exists for its clients.
            for event in playback.events_of(frame) {
                match &event.group {
                    Some(group) if event.what == EventKind::ClientStarted => {
                        groups.insert(group.clone());
                    }
                    Some(group) if event.deletes_group() => _ = groups.remove(group),
                    _ => {}
                }
                if let EventKind::FileRemoved { path } = &event.what {
                    groups.retain(|group| !path.ends_with(&format!("/{group}.json")));
                }
            }
            groups.extend(simulation.cluster().all_groups());
            groups.remove(MISSPELT);
            states.push(State::of(&simulation, &groups));
        }
        Self(states)
    }

    pub fn at(&self, run: &Run) -> &State {
        &self.0[run.position() as usize]
    }

    /// The longest time in which one group had no running coordinator.
    pub fn longest_outage(&self, run: &Run) -> u64 {
        let (mut since, mut longest) = (BTreeMap::new(), 0);
        let times = run.playback().frames().iter().map(|frame| frame.at);
        for (state, at) in self.0.iter().zip([0].into_iter().chain(times)) {
            longest = since.values().fold(longest, |longest, start| longest.max(at - start));
            let groups = state.coordinators.iter();
            since = groups
                .filter(|(_, coordinator)| {
                    coordinator.as_ref().is_none_or(|id| !state.running.contains(id))
                })
                .map(|(group, _)| (group, since.get(group).copied().unwrap_or(at)))
                .collect();
        }
        since.values().fold(longest, |longest, start| longest.max(run.playback().end() - start))
    }

    /// Each frame's index, the state after it, and the number of groups that it gives another broker than their last.
    pub fn moves(&self) -> impl Iterator<Item = (usize, &State, usize)> {
        let mut last = self.0[0].coordinators.clone();
        self.0[1..].iter().enumerate().map(move |(frame, state)| {
            last.retain(|group, _| state.coordinators.contains_key(group));
            let mut moved = 0;
            for (group, now) in &state.coordinators {
                let old = last.entry(group.clone()).or_insert_with(|| now.clone());
                if now.is_some() && old != now {
                    old.clone_from(now);
                    moved += 1;
                }
            }
            (frame, state, moved)
        })
    }
}

impl State {
    fn of(simulation: &Simulation, groups: &BTreeSet<Arc<str>>) -> Self {
        let (cluster, kaas) = (simulation.cluster(), simulation.system().kaas().ok());
        let in_force = kaas.and_then(|kaas| kaas.in_force());
        let brokers = cluster.all_brokers();
        let is_broker = |id: &&str| {
            brokers.iter().any(|broker| **broker == **id)
                || in_force.is_some_and(|view| view.health(id).is_some())
        };
        let coordinator = |group| cluster.coordinator(group).filter(is_broker).map(Arc::from);
        Self {
            version: in_force.map(|view| view.assignment().assignment_version),
            running: cluster.live_brokers(),
            coordinators: groups.iter().map(|group| (group.clone(), coordinator(group))).collect(),
        }
    }

    /// The number of groups without a running coordinator.
    pub fn unserved(&self) -> usize {
        self.coordinators.len() - self.running.iter().map(|id| self.count_on(id)).sum::<usize>()
    }

    pub fn count_on(&self, broker: &str) -> usize {
        self.coordinators
            .values()
            .filter(|coordinator| coordinator.as_deref() == Some(broker))
            .count()
    }
}
