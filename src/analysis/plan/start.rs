//! The state that a plan starts from, taken from a volume or a simulation.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::volume::{Gap, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::kaas::assignment::{Assignment, Health};
use orrery_model::kaas::offsets::Fence;
use orrery_model::sim::Simulation;

use super::VolumeHealth;
use super::facts::Warning;
use crate::detectors::kaas::activity::frozen_brokers;
use crate::evidence::clock::Clock;
use crate::ignore::{Field, Ignore, Subject};
use crate::offset_rows::offset_rows;
use crate::problem::worst_problem;
use crate::registry;

/// An assignment and what is known about its groups.
#[derive(Clone, Debug)]
pub struct PlanStart {
    /// The initial assignment.
    pub assignment: Arc<Assignment>,
    /// The groups. A pinned group need not be listed.
    pub groups: BTreeMap<Arc<str>, GroupFacts>,
    /// What the copy of the volume lacks.
    pub gaps: Vec<Gap>,
    /// The findings of the volume.
    pub health: VolumeHealth,
    /// The brokers that may be frozen. `None` if the copy lacks the modification times that show it.
    pub frozen_brokers: Option<Vec<String>>,
    /// The groups that may be committing. `None` stands for all.
    pub committing: Option<BTreeSet<String>>,
    /// The groups whose risk in a move the user has accepted.
    pub accepted: BTreeSet<Arc<str>>,
}

/// What is known about a group, apart from its entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct GroupFacts {
    /// The number of partitions that it consumes, or 0 if that is unknown.
    pub partitions: u32,
    /// When it was last in use.
    pub last_use: LastUse,
}

/// The assignment version under which a group was last in use.
///
/// kaas stamps only commits that change an offset, so an old stamp does not prove that a group has
/// no members.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LastUse {
    /// The current one, so the group is in its coordinator's memory.
    Current,
    /// The one before. A group that has just failed over has no entry and no newer commit.
    Previous,
    /// The group is not in use. A volume cannot show this.
    #[default]
    Unused,
    /// The offsets file has an older stamp or none, or cannot be read.
    Unknown,
}

impl LastUse {
    fn of(stamp: Fence, assignment: &Assignment) -> Self {
        match assignment
            .assignment_version
            .saturating_sub(stamp.assignment_version)
        {
            _ if !stamp.is_set() => Self::Unknown,
            ..=0 => Self::Current,
            1 => Self::Previous,
            _ => Self::Unknown,
        }
    }
}

impl PlanStart {
    /// Starts from an assignment and further groups, of which only the ids are known.
    #[must_use]
    pub fn new(assignment: Assignment, groups: impl IntoIterator<Item = Arc<str>>) -> Self {
        Self {
            assignment: Arc::new(assignment),
            groups: groups
                .into_iter()
                .map(|id| (id, GroupFacts::default()))
                .collect(),
            gaps: Vec::new(),
            health: VolumeHealth::default(),
            frozen_brokers: Some(Vec::new()),
            committing: None,
            accepted: BTreeSet::new(),
        }
    }

    /// Starts from a volume. Returns `None` if it has no assignment that brokers accept.
    #[must_use]
    pub fn of_volume(volume: &Volume, health: VolumeHealth) -> Option<Self> {
        Self::of_copy(volume, &Extras::default(), health)
    }

    /// Like [`Self::of_volume`], with the pods that the copy shows.
    #[must_use]
    #[doc(hidden)]
    pub fn of_copy(volume: &Volume, extras: &Extras, mut health: VolumeHealth) -> Option<Self> {
        let assignment = volume.accepted()?;
        // A broker that a scale-down has removed stays listed as dead until the next assignment.
        let absent = Vec::from_iter(
            assignment
                .brokers
                .iter()
                .filter(|row| row.health != Health::Alive),
        );
        health.accepts_outage =
            !absent.is_empty() && absent.iter().all(|row| extras.is_scaled_away(&row.id));
        health.has_stateful_set = extras.rollout.is_some();
        health.is_rolling_out = extras
            .rollout
            .as_ref()
            .is_some_and(|one| !one.is_finished());
        // A file in a subdirectory belongs to a group only if an entry names it.
        let pinned = assignment
            .consumer_groups
            .iter()
            .map(|entry| &entry.group_id);
        let nested = pinned
            .filter(|id| id.contains('/'))
            .filter_map(|id| volume.file_of(id));
        let groups = volume.groups.iter().chain(nested).map(|file| {
            let offsets = file.content.loaded();
            let facts = GroupFacts {
                partitions: offsets.map_or(0, |offsets| offsets.reachable_offsets()),
                last_use: offsets.map_or(LastUse::Unknown, |offsets| {
                    LastUse::of(offsets.fence, assignment)
                }),
            };
            (Arc::from(file.group_id.as_str()), facts)
        });
        let clock = Clock::of(volume, extras.time);
        // Scan the groups again only if there is a broker to name.
        let frozen = health
            .frozen
            .is_some()
            .then(|| frozen_brokers(volume, &clock, extras));
        Some(Self {
            assignment: assignment.clone(),
            groups: groups.collect(),
            gaps: volume.gaps(),
            health,
            frozen_brokers: clock.has_file_times().then(|| frozen.unwrap_or_default()),
            committing: clock
                .has_file_times()
                .then(|| clock.committing(volume).collect()),
            accepted: BTreeSet::new(),
        })
    }

    /// The brokers that are down or draining, as `guard` names them when it refuses a step.
    pub(super) fn absent_brokers(&self) -> Vec<Subject> {
        let absent = self
            .assignment
            .brokers
            .iter()
            .filter(|row| row.health != Health::Alive);
        absent
            .map(|row| Subject::of(Field::Broker, &*row.id).of_kind(registry::BROKER_NOT_BACK))
            .collect()
    }

    /// The unfinished rollout, as `guard` names it.
    pub(super) fn rollout(&self) -> Option<Subject> {
        (self.health.is_rolling_out)
            .then(|| Subject::of(Field::Code, registry::ROLLOUT_UNFINISHED.name))
    }

    /// What keeps a restart from beginning now.
    pub(super) fn hold(&self) -> Option<Warning> {
        let problem = self
            .health
            .hold
            .and_then(|kind| worst_problem(&[], &[(kind, 0)]));
        let lacks_broker = !self.health.accepts_outage && !self.absent_brokers().is_empty();
        problem
            .map(Warning::Problem)
            .or(self.rollout().map(|_| Warning::UnfinishedRollout))
            .or(lacks_broker.then_some(Warning::MissingBroker))
    }

    /// Leaves out the exempt groups and outages.
    pub(super) fn exempt(&mut self, ignore: &mut Ignore) {
        self.health.accepts_outage |= ignore.exempt_all(&self.absent_brokers());
        self.health.is_rolling_out &= !ignore.exempt_all(self.rollout().as_slice());
        if !ignore.is_empty() {
            self.groups.retain(|id, _| !ignore.exempt_group(id));
            let entries = &mut Arc::make_mut(&mut self.assignment).consumer_groups;
            entries.retain(|entry| !ignore.exempt_group(&entry.group_id));
            let ids = (self.groups.keys()).chain(entries.iter().map(|entry| &entry.group_id));
            self.accepted = ids
                .filter(|id| ignore.exempt(&Subject::at_risk(id)))
                .cloned()
                .collect();
        }
    }

    /// Starts from a simulated kaas cluster. Returns `None` for Kafka and without an assignment.
    #[must_use]
    pub fn of_simulation(simulation: &Simulation) -> Option<Self> {
        let cluster = simulation.system().kaas().ok()?;
        let impact = simulation.impact();
        let live = cluster.live();
        let resident: BTreeSet<_> = live.iter().flat_map(|id| cluster.resident(id)).collect();
        let groups = cluster.group_ids().iter().map(|id| {
            let committed = offset_rows(&cluster.group_offsets(id, None)).len();
            let consumed = impact.get(id).map_or(0, |impact| impact.partitions.len());
            let mut facts = GroupFacts {
                partitions: u32_of(committed.max(consumed)),
                ..GroupFacts::default()
            };
            if resident.contains(id) {
                facts.last_use = LastUse::Current;
            }
            (id.clone(), facts)
        });
        Some(Self {
            assignment: cluster.reference()?.assignment().clone(),
            groups: groups.collect(),
            gaps: Vec::new(),
            health: VolumeHealth::default(),
            frozen_brokers: Some(Vec::new()),
            committing: None,
            accepted: BTreeSet::new(),
        })
    }
}
