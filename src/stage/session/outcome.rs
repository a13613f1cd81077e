//! What the last action has caused in total, and why if that is nothing.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::command::Clock;
use orrery_model::protocol::event::{EventKind, RejectionReason};
use orrery_model::protocol::group::GroupState;
use orrery_model::sim::{Simulation, System};
use orrery_scenario::Flavor;

use super::action::is_mode_switch;
use super::{ActionKind, Run, SceneBroker, Session, SideEffects};

/// What the last action has caused in one system, up to the position.
///
/// Consecutive actions that add brokers, or that remove brokers, count as one. So do actions that
/// start during a failover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The action.
    pub action: ActionKind,
    /// The earlier actions whose effects are included, except for steps of the same scaling.
    pub earlier: Vec<ActionKind>,
    /// Whether nothing more happens before the next action or the end.
    pub finished: bool,
    /// Why the system could not apply the action.
    pub skipped: Option<Message>,
    /// The number of registered brokers before the action.
    pub brokers_before: usize,
    /// The number of registered brokers.
    pub brokers: usize,
    /// The number of groups.
    pub groups: usize,
    /// The number of groups that have another coordinator than before.
    pub moved: usize,
    /// The brokers that gained groups, and how many each.
    pub destinations: Vec<(Arc<str>, usize)>,
    /// The number of groups without a running coordinator.
    pub unavailable: usize,
    /// The number of stale copies.
    pub stale_copies: usize,
    /// The version of `assignment.json`, if it has changed.
    pub version: Option<i64>,
    /// Why no group moved, if the action could have moved one.
    pub no_move: Option<Reason>,
    /// The added or started brokers that coordinate no group.
    pub empty_brokers: Vec<Arc<str>>,
    /// Why they are empty.
    pub empty_reason: Option<Reason>,
    /// The number of affected KIP-848 groups that have yet to reach their target assignment.
    pub reconciling: usize,
    /// The effect on consumers.
    pub consumers: ConsumerCounts,
    /// Empty until the action has finished.
    pub effects: SideEffects,
}

/// How many consumers an action has affected.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ConsumerCounts {
    /// Consumers that have yet to find their coordinator or to get an assignment.
    pub rejoining: usize,
    /// Consumers that are reading after a rebalance.
    pub rejoined: usize,
    /// Consumers that changed coordinator without a rebalance.
    pub carried_on: usize,
    /// Members that left or timed out.
    pub removed: usize,
}

/// Why groups stay where they are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The cluster has yet to react.
    Pending,
    /// There are no groups.
    NoGroups,
    /// No broker is alive to take them.
    NoLiveBroker,
    /// The broker coordinated no group.
    BrokerHadNoGroups,
    /// This many groups are pinned, which overrides the hash.
    Pinned(usize),
    /// The hash selects the same brokers.
    SameHash,
    /// Kafka has not moved any partition of `__consumer_offsets` to the broker.
    NoOffsetsPartitions,
    /// The controller recomputes only on command.
    AwaitsRecompute,
    /// Brokers read `assignment.json` only on command.
    AwaitsRead,
    /// Brokers ignore `assignment.json`.
    Ignored(RejectionReason),
    /// The coordinators are the same as before.
    Unchanged,
    /// Kafka cannot elect the broker, because it may lack committed offsets.
    OutOfSync,
}

impl Session {
    /// What the last action has caused in a system. `None` before the first action that does more
    /// than populate the cluster.
    #[must_use]
    pub fn outcome(&self, flavor: Flavor) -> Option<Outcome> {
        self.last_action_index()?;
        Some(self.outcome_of(self.run(flavor)?, &self.overlapping_actions(), false))
    }

    /// The last action at the position, unless it only populates the cluster.
    pub(super) fn last_action_index(&self) -> Option<usize> {
        let actions = self.actions().get(..self.actions_started())?;
        let index = actions.iter().rposition(|action| !action.is_recorded())?;
        let action = actions.get(index)?;
        (!action.is_setup() && !self.is_forgotten(index, action)).then_some(index)
    }

    /// The indexes of the last action and of the earlier ones whose effects count with it.
    pub(super) fn overlapping_actions(&self) -> Vec<usize> {
        let Some(last) = self.last_action_index() else {
            return Vec::new();
        };
        let earlier = self.timeline.baseline(self.actions_started())..last;
        let is_simulated =
            |index: &usize| self.actions().get(*index).is_some_and(|action| !action.is_recorded());
        earlier.filter(is_simulated).chain([last]).collect()
    }

    /// What the actions with these indexes have caused since the run's baseline.
    pub(super) fn outcome_of(&self, run: &Run, indexes: &[usize], is_over: bool) -> Outcome {
        let action_at = |index: &usize| self.actions().get(*index);
        let (last, earlier) = indexes.split_last().unzip();
        let action = last.and_then(action_at);
        let kind = action.map_or(&ActionKind::Wait, |action| &action.kind);
        let scene = run.scene();
        let finished = is_over
            || (self.position.stop == self.settled_after(self.actions_started()).stop
                && !action.is_some_and(|action| self.is_reacting_to(action)));
        let reason = || reason(run, kind, finished);
        let gainers = scene.brokers.iter().filter(|broker| broker.gained > 0);
        let earlier = earlier
            .into_iter()
            .flatten()
            .filter_map(action_at)
            .map(|earlier| earlier.kind.clone())
            .filter(|earlier| !(earlier.scales() && kind.scales()));
        let empty_brokers = empty_brokers(run);
        Outcome {
            action: match (kind, last) {
                (ActionKind::AddGroups(_), Some(index)) => {
                    ActionKind::AddGroups(groups_added(run, *index))
                }
                (other, _) => other.clone(),
            },
            earlier: earlier.collect(),
            finished,
            skipped: last.and_then(|index| skipped(run, *index)),
            brokers_before: run.before().cluster().all_brokers().len(),
            brokers: run.simulation().cluster().all_brokers().len(),
            groups: scene.groups.len(),
            moved: scene.moved,
            destinations: gainers.map(|broker| (broker.id.clone(), broker.gained)).collect(),
            unavailable: scene.unavailable().count(),
            stale_copies: scene.stale_copies,
            version: scene
                .file_version
                .filter(|version| Some(*version) != file_version(run.before())),
            no_move: (scene.moved == 0 && kind.may_move_groups()).then(reason),
            empty_reason: (!empty_brokers.is_empty()).then(reason),
            empty_brokers,
            reconciling: reconciling(run),
            consumers: run.census().total(),
            effects: if finished { SideEffects::of(run) } else { SideEffects::default() },
        }
    }
}

/// Why none of an action's steps took effect.
fn skipped(run: &Run, action: usize) -> Option<Message> {
    let (_, reason) = run.skipped().into_iter().find(|(index, _)| *index == action)?;
    let took_effect = |index: usize| {
        let step = run.playback.scenario().steps.get(index);
        let mut rejected = run.playback.rejected_steps().iter();
        step.is_some_and(|step| !is_mode_switch(&step.source))
            && rejected.all(|(step, _)| usize_of(*step) != index)
    };
    (!run.projection.steps_of(action).any(took_effect)).then_some(reason)
}

/// The number of groups that did not exist before an action.
fn groups_added(run: &Run, action: usize) -> usize {
    let placement = run.placement();
    let states = placement.states.get(placement.states_of(action..action + 1));
    let changes = states.into_iter().flatten().flat_map(|state| &state.changes);
    changes.filter(|change| change.from.is_none()).count()
}

fn reconciling(run: &Run) -> usize {
    let changes = run
        .recent_events()
        .iter()
        .filter(|event| matches!(event.what, EventKind::GroupEpochBumped { .. }));
    let mut groups: BTreeSet<_> = changes.filter_map(|event| event.group.as_deref()).into_set();
    let cluster = run.simulation().cluster();
    groups.retain(|group| cluster.group_state(group).is_some_and(GroupState::awaits_target));
    groups.len()
}

fn file_version(simulation: &Simulation) -> Option<i64> {
    let file = simulation.system().kaas().ok()?.file_view()?;
    Some(file.assignment().assignment_version)
}

fn empty_brokers(run: &Run) -> Vec<Arc<str>> {
    let before = run.before().cluster().live_brokers();
    let is_new =
        |broker: &&SceneBroker| broker.health == Health::Alive && !before.contains(&broker.id);
    let new = run.scene().brokers.iter().filter(is_new);
    new.filter(|broker| broker.groups.is_empty()).map(|broker| broker.id.clone()).collect()
}

fn reason(run: &Run, action: &ActionKind, finished: bool) -> Reason {
    let scene = run.scene();
    let kaas = run.simulation().system().kaas().ok();
    if let Some(reason) = kaas.and_then(|cluster| obstacle(cluster, action, run)) {
        return reason;
    }
    let is_empty = |id: &Arc<str>| {
        scene.unplaced.is_empty() && scene.broker(id).is_none_or(|broker| broker.groups.is_empty())
    };
    let leads_nothing = |id: &Arc<str>| {
        kaas.is_none()
            && scene.broker(id).is_some_and(|broker| broker.offsets_partitions.is_empty())
    };
    match action {
        _ if scene.groups.is_empty() => Reason::NoGroups,
        _ if scene.brokers.iter().all(|broker| broker.health != Health::Alive) => {
            Reason::NoLiveBroker
        }
        ActionKind::Kill(id) | ActionKind::Stop(id) | ActionKind::Drain(id) if is_empty(id) => {
            Reason::BrokerHadNoGroups
        }
        _ if !finished && awaits_controller(run, action) => Reason::Pending,
        ActionKind::RemoveBrokers(ids) if ids.iter().all(is_empty) => Reason::BrokerHadNoGroups,
        ActionKind::AddBrokers(ids) if ids.iter().all(leads_nothing) => Reason::NoOffsetsPartitions,
        ActionKind::Start(id) if is_out_of_sync(run, id) => Reason::OutOfSync,
        ActionKind::Start(id) if leads_nothing(id) => Reason::NoOffsetsPartitions,
        ActionKind::AddBrokers(_) | ActionKind::Start(_) if scene.pinned_elsewhere > 0 => {
            Reason::Pinned(scene.pinned)
        }
        ActionKind::AddBrokers(_) | ActionKind::Start(_) | ActionKind::Pin { broker: None, .. } => {
            Reason::SameHash
        }
        _ => Reason::Unchanged,
    }
}

/// Whether a Kafka broker has a replica of an offline offsets partition, and may not lead it.
fn is_out_of_sync(run: &Run, id: &Arc<str>) -> bool {
    let System::Kafka(cluster) = run.simulation().system() else {
        return false;
    };
    (0..).zip(cluster.offsets_leaders()).any(|(partition, leader)| {
        leader.is_none()
            && cluster.replicas(partition).contains(id)
            && cluster.replica_sets(partition).is_some_and(|sets| !sets.candidates().contains(id))
    })
}

/// Whether the cluster has yet to act on a change of its brokers or of its assignment.
fn awaits_controller(run: &Run, action: &ActionKind) -> bool {
    let scene = run.scene();
    let is_behind = |broker: &SceneBroker| match (run.flavor(), action) {
        (Flavor::Kaas, _) => {
            let has_loaded = broker.health == Health::Dead || broker.version == scene.file_version;
            broker.listed != Some(broker.health) || !has_loaded
        }
        (Flavor::Kafka, ActionKind::Start(id)) => {
            broker.id == *id && broker.offsets_partitions.is_empty()
        }
        (Flavor::Kafka, _) => {
            broker.health != Health::Alive && !broker.offsets_partitions.is_empty()
        }
    };
    scene.unavailable().next().is_some() || scene.brokers.iter().any(is_behind)
}

/// What keeps kaas' brokers from acting on a change, however long they run.
fn obstacle(cluster: &Cluster, action: &ActionKind, run: &Run) -> Option<Reason> {
    let is_manual = cluster.clock() == Clock::Manual;
    if is_manual
        && action.changes_brokers()
        && run.scene().file_version == file_version(run.before())
    {
        return Some(Reason::AwaitsRecompute);
    }
    let rejection = match (cluster.file_view(), cluster.in_force()) {
        (Some(file), Some(loaded)) if Arc::ptr_eq(file, loaded) => return None,
        (Some(file), _) => cluster.rejection_of(file.assignment()),
        (None, _) => Some(RejectionReason::Unreadable),
    };
    match rejection {
        Some(reason) => (!action.changes_brokers()).then_some(Reason::Ignored(reason)),
        None => is_manual.then_some(Reason::AwaitsRead),
    }
}
