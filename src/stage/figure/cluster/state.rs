//! What the cluster figure is drawn from.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_measure::answer::Diagnosed;
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::sim::{Simulation, System};
use orrery_scenario::Flavor;
use orrery_scenario::walkthrough::Part;
use orrery_session::{ConsumerStatus, PhaseKind, PhaseName, Run, Scene, SceneBroker, SceneGroup};

use crate::Parts;
use crate::route::Route;

static NO_CONSUMERS: BTreeMap<Arc<str>, Vec<ConsumerStatus>> = BTreeMap::new();

/// A cluster at one time.
#[derive(Clone, Copy, Debug)]
pub struct ClusterState<'a> {
    pub(crate) scene: &'a Scene,
    pub(crate) source: Source<'a>,
    pub(crate) consumers: &'a BTreeMap<Arc<str>, Vec<ConsumerStatus>>,
    pub(crate) events: &'a [Event],
    /// The events since the state from which moves are counted.
    pub(crate) recent: &'a [Event],
    /// The run whose phase it shows.
    pub(crate) run: Option<&'a Run>,
    /// The phase that the figure names.
    pub(crate) phase_name: Option<&'a PhaseName>,
    pub(crate) parts: Parts<'a>,
    /// The most groups of one broker in the runs that it is compared with.
    pub(crate) fullest: usize,
    /// The most rows of one card in those runs, or 0 for a single run.
    pub(crate) compared_rows: usize,
    /// Whether one of several compared runs has stale copies, so that the sweep is what they differ in.
    pub(crate) compares_sweeps: bool,
    /// What the diagnosis of a snapshot finds. The simulation may not have those problems.
    pub(crate) diagnosed: Option<&'a Diagnosed>,
    /// The groups that the answer names as able to lose offsets.
    pub(crate) at_risk: Option<&'a BTreeSet<Arc<str>>>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) enum Source<'a> {
    /// The present state, and the one from which moves are counted.
    Simulation(&'a Simulation, &'a Simulation),
    /// A volume, which does not say what brokers have loaded or have in memory.
    Assignment(&'a View),
}

impl<'a> ClusterState<'a> {
    /// A run at its position.
    #[must_use]
    pub fn of_run(run: &'a Run) -> Self {
        Self {
            scene: run.scene(),
            source: Source::Simulation(run.simulation(), run.before()),
            consumers: run.all_consumers(),
            events: run.events(),
            recent: run.recent_events(),
            run: Some(run),
            phase_name: None,
            parts: Parts::ALL,
            fullest: 0,
            compared_rows: 0,
            compares_sweeps: false,
            diagnosed: None,
            at_risk: None,
        }
    }

    /// Leaves out the optional parts that are not among these.
    #[must_use]
    pub const fn showing(self, parts: Option<&'a [Part]>) -> Self {
        Self { parts: Parts(parts), ..self }
    }

    /// Marks the groups and brokers that the diagnosis of a snapshot finds harmed.
    #[must_use]
    pub const fn marking(self, diagnosed: Option<&'a Diagnosed>) -> Self {
        Self { diagnosed, ..self }
    }

    /// Names the present phase where it happens.
    #[must_use]
    pub const fn naming(self, phase_name: Option<&'a PhaseName>) -> Self {
        Self { phase_name, ..self }
    }

    /// Whether the phase passes too quickly for a sentence to be read.
    pub(super) fn is_brief(&self) -> bool {
        self.phase_name.is_some_and(|name| name.is_brief)
    }

    /// Marks the groups that can lose offsets.
    #[must_use]
    pub const fn marking_risk(self, at_risk: Option<&'a BTreeSet<Arc<str>>>) -> Self {
        Self { at_risk, ..self }
    }

    /// While an action plays, the risk begins with the group's move.
    pub(super) fn is_at_risk(&self, group: &SceneGroup) -> bool {
        self.at_risk.is_some_and(|ids| ids.contains(&group.id))
            && (group.moved || self.phase_name.is_none())
            && self.harm(&group.id).is_none()
    }

    /// Gives a group the same size as in the figures of these scenes.
    #[must_use]
    pub fn compared_with<'s>(self, scenes: impl Iterator<Item = &'s Scene>) -> Self {
        let scenes = Vec::from_iter(scenes);
        let brokers = || scenes.iter().flat_map(|scene| &scene.brokers);
        let counts = brokers().map(|broker| broker.groups.len());
        let rows =
            brokers().map(|broker| broker.groups.len() + broker.lost.max(broker.stale.len()));
        Self {
            compared_rows: rows.max().filter(|_| scenes.len() > 1).unwrap_or_default(),
            compares_sweeps: scenes.len() > 1 && scenes.iter().any(|scene| scene.stale_copies > 0),
            fullest: counts.max().unwrap_or_default(),
            ..self
        }
    }

    /// The phase that the figure highlights.
    pub(super) fn phase(&self) -> Option<PhaseKind> {
        Some(self.run?.phase()?.kind)
    }

    /// The groups that the next phase sweeps. The simulation has dropped them, but they are still drawn in memory.
    pub(super) fn unswept(&self) -> BTreeSet<&'a str> {
        let Some(sweep) = self.run.and_then(|run| run.imminent(PhaseKind::Sweep)) else {
            return BTreeSet::new();
        };
        let events = self.recent.iter().rev().take_while(|event| event.at == sweep.at);
        let drops = events.filter(|event| {
            matches!(event.what, EventKind::GroupLost { .. } | EventKind::GroupRelinquished { .. })
        });
        drops.filter_map(|event| event.group.as_deref()).into_set()
    }

    /// The brokers that the last action has removed.
    pub(super) fn removed_brokers(&self) -> Vec<SceneBroker> {
        let before = self.before().map(|before| before.cluster().all_brokers());
        let removed = before.into_iter().flatten().filter(|id| self.scene.broker(id).is_none());
        let with_losses = |id: Arc<str>| SceneBroker {
            lost: self
                .scene
                .groups
                .iter()
                .filter(|group| group.moved_from.as_ref() == Some(&id))
                .count(),
            ..SceneBroker::new(id, false, false)
        };
        removed.map(with_losses).collect()
    }

    /// The state from which moves are counted.
    pub(super) const fn before(&self) -> Option<&'a Simulation> {
        match self.source {
            Source::Simulation(_, before) => Some(before),
            Source::Assignment(_) => None,
        }
    }

    pub fn of_assignment(scene: &'a Scene, view: &'a View) -> Self {
        Self {
            scene,
            source: Source::Assignment(view),
            consumers: &NO_CONSUMERS,
            events: &[],
            recent: &[],
            run: None,
            phase_name: None,
            parts: Parts::ALL,
            fullest: 0,
            compared_rows: 0,
            compares_sweeps: false,
            diagnosed: None,
            at_risk: None,
        }
    }

    /// The group whose route is drawn by default: that of the phases, or one that has lost its pin,
    /// has moved or lacks a coordinator.
    #[must_use]
    pub fn notable_group(&self) -> Option<&'a Arc<str>> {
        let scene = self.scene;
        let unpinned =
            self.removed_pins().find_map(|id| scene.group(id).filter(|group| !group.pinned));
        let changed =
            || scene.groups.iter().find(|group| group.moved || !group.stale_on.is_empty());
        let phased = self.run.and_then(|run| scene.group(run.phase_group()?));
        let group = phased
            .or(unpinned)
            .or_else(changed)
            .or_else(|| scene.unavailable().next())
            .or_else(|| scene.usual_group());
        group.map(|group| &group.id)
    }

    /// The group that was followed, unless the action concerns the [notable one](Self::notable_group) and not it.
    #[must_use]
    pub fn group_after(&self, followed: Option<&str>) -> Option<&'a Arc<str>> {
        let (scene, notable) = (self.scene, self.notable_group()?);
        let is_hit = |id: &str| {
            let is_named = self.run.and_then(Run::phase_group).is_some_and(|own| **own == *id);
            is_named
                || scene.group(id).is_some_and(|group| group.moved)
                || scene.unavailable().any(|group| *group.id == *id)
        };
        let followed = followed.and_then(|id| Some(&scene.group(id)?.id));
        followed.filter(|id| is_hit(id) || !is_hit(notable)).or(Some(notable))
    }

    /// Like [`Self::notable_group`], and prefers one that has moved in each of the runs side by side.
    #[must_use]
    pub fn notable_group_among(&self, scenes: &[&Scene]) -> Option<&'a Arc<str>> {
        let moved_in_all = |id: &&Arc<str>| {
            scenes.iter().all(|scene| scene.group(id).is_some_and(|group| group.moved))
        };
        let notable = self.notable_group();
        let others = self.scene.groups.iter().filter(|group| scenes.len() > 1 && group.moved);
        notable.into_iter().chain(others.map(|group| &group.id)).find(moved_in_all).or(notable)
    }

    /// The groups whose pins the controller has recently removed.
    fn removed_pins(&self) -> impl Iterator<Item = &'a Arc<str>> {
        let removals =
            self.recent.iter().filter(|event| matches!(event.what, EventKind::EntryRetired { .. }));
        removals.filter_map(|event| event.group.as_ref())
    }

    /// The brokers that accept a group's requests although they do not coordinate it.
    #[must_use]
    pub fn rivals(&self, group: &SceneGroup) -> Vec<Arc<str>> {
        let mut claimants = match self.system() {
            Some(System::Kaas(cluster)) => cluster.claimants(&group.id),
            Some(System::Kafka(cluster)) => cluster.claimants(&group.id),
            None => Vec::new(),
        };
        if claimants.len() < 2 {
            return Vec::new();
        }
        claimants.retain(|broker| Some(broker) != group.coordinator.as_ref());
        claimants
    }

    /// The assignment that routed clients before the last action.
    fn earlier_view(&self) -> Option<&'a View> {
        Some(self.before()?.system().kaas().ok()?.in_force()?)
    }

    /// The health that the file gives a broker, in the loaded version or on the volume, if that is not its real one.
    pub(super) fn other_listing(&self, broker: &SceneBroker) -> Option<Health> {
        let listings = [broker.listed, self.file().and_then(|file| file.health(&broker.id))];
        listings.into_iter().flatten().find(|health| *health != broker.health)
    }

    /// Whether the last action has added a broker.
    pub(super) fn is_new(&self, broker: &SceneBroker) -> bool {
        let before = self.before();
        before.is_some_and(|before| !before.cluster().all_brokers().contains(&broker.id))
    }

    pub(super) fn route(&self, group: &str) -> Route {
        let (scene, before) = (self.scene, self.before());
        let previous = before.and_then(|before| before.cluster().coordinator(group));
        // A group whose coordinator differs from before without a move is new, so it has no earlier route.
        let unmoved = scene.group(group).filter(|group| !group.moved);
        let broker = unmoved.and_then(|group| scene.broker(group.coordinator.as_ref()?));
        let has_past = broker.is_none_or(|broker| previous == Some(&broker.id));
        match (self.system(), self.view()) {
            (Some(System::Kafka(cluster)), _) => {
                Route::of_kafka(cluster, previous.filter(|_| has_past), group)
            }
            (_, Some(view)) => {
                let before = self.earlier_view().filter(|_| has_past);
                Route::of_assignment(scene, view, before, group, self.recent)
            }
            (_, None) => Route::without_assignment(group),
        }
    }

    pub(super) const fn system(&self) -> Option<&'a System> {
        match self.source {
            Source::Simulation(simulation, _) => Some(simulation.system()),
            Source::Assignment(_) => None,
        }
    }

    pub(super) fn flavor(&self) -> Flavor {
        self.system().map_or(Flavor::Kaas, Flavor::of)
    }

    pub(super) fn broker_name(&self, id: &str) -> String {
        self.flavor().broker_name(id)
    }

    pub(super) fn is_kafka(&self) -> bool {
        matches!(self.system(), Some(System::Kafka(_)))
    }

    /// The version that the present phase writes. The state may be that of the moment before.
    pub(super) fn written_file(&self) -> Option<&'a View> {
        let phase = self.run?.phase().filter(|phase| phase.kind == PhaseKind::Write)?;
        let changes = self.run?.playback().assignments().iter();
        let mut files = changes
            .filter(|change| change.at == phase.at)
            .filter_map(|change| change.file.as_deref());
        let written = &phase.event.as_ref()?.what;
        files.find(|file| {
            *written == EventKind::Recomputed { version: file.assignment().assignment_version }
        })
    }

    /// The content of `assignment.json`.
    pub(super) fn file(&self) -> Option<&'a View> {
        match self.source {
            _ if let Some(written) = self.written_file() => Some(written),
            Source::Simulation(simulation, _) => {
                simulation.system().kaas().ok()?.file_view().map(|view| &**view)
            }
            Source::Assignment(view) => Some(view),
        }
    }

    /// The assignment that routes clients.
    pub(super) fn view(&self) -> Option<&'a View> {
        match self.source {
            Source::Simulation(now, _) => Some(now.system().kaas().ok()?.in_force()?),
            Source::Assignment(view) => Some(view),
        }
    }

    /// A broker's hash slot. Under a rule variant only the alive brokers have one.
    pub(super) fn slot_of(&self, broker: &SceneBroker) -> Option<u32> {
        let brokers = self.view()?.brokers();
        if brokers.slots() == brokers.len() {
            brokers.index_of(&broker.id)
        } else {
            self.alive_index(broker)
        }
    }

    /// A broker's index in the alive set.
    pub(super) fn alive_index(&self, broker: &SceneBroker) -> Option<u32> {
        let brokers = self.view()?.brokers();
        let index = brokers.index_of(&broker.id)?;
        brokers.alive().iter().position(|alive| *alive == index).map(u32_of)
    }

    pub(super) fn consumers(&self, group: &str) -> &'a [ConsumerStatus] {
        self.consumers.get(group).map_or(&[], Vec::as_slice)
    }
}

pub(super) fn is_needless(scene: &Scene, baseline: &Scene, group: &SceneGroup) -> bool {
    let from = group.moved_from.as_ref().and_then(|id| scene.broker(id));
    from.is_some_and(|broker| broker.health == Health::Alive)
        && baseline.group(&group.id).is_some_and(|same| !same.moved)
}
