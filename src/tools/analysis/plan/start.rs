//! The state that a plan starts from, taken from a volume or a simulation.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::volume::{Gap, RunningVersion, Volume};
use orrery_model::base::cast::u32_of;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Assignment;
use orrery_model::kaas::offsets::Fence;
use orrery_model::sim::Simulation;

use crate::detectors;
use crate::detectors::kaas::brokers::out_of_service;
use crate::detectors::kaas::transactions::staged_offsets;
use crate::evidence::Snapshot;
use crate::evidence::clock::Clock;
use crate::evidence::unchecked::Unchecked;
use crate::ignore::{Ignore, Subject};
use crate::offset_rows::offset_rows;
use crate::problem::Problem;

/// An assignment and what is known about its groups.
#[derive(Clone, Debug)]
pub struct PlanStart {
    /// The initial assignment.
    pub assignment: Arc<Assignment>,
    /// The release of the brokers.
    pub version: RunningVersion,
    /// Each open transaction with each group whose offsets it has staged.
    pub staged_offsets: Vec<(String, String)>,
    /// The groups. A pinned group need not be listed.
    pub groups: BTreeMap<Arc<str>, GroupFacts>,
    /// Whether `--ignore` has taken some out of them.
    pub has_exempt_groups: bool,
    /// What the copy of the volume lacks.
    pub gaps: Vec<Gap>,
    /// The problems before the first step.
    pub problems: Vec<Problem>,
    /// Whether the snapshot has the modification times that show a frozen broker.
    pub has_file_times: bool,
    /// Says which brokers were not heard from, if that is no problem of theirs.
    pub unheard: Option<Message>,
    /// Whether the snapshot shows the `StatefulSet`.
    pub has_stateful_set: bool,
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
        match assignment.assignment_version.saturating_sub(stamp.assignment_version) {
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
            problems: out_of_service(&assignment),
            assignment: Arc::new(assignment),
            version: RunningVersion::Unknown,
            staged_offsets: Vec::new(),
            groups: groups.into_iter().map(|id| (id, GroupFacts::default())).collect(),
            has_exempt_groups: false,
            gaps: Vec::new(),
            has_file_times: true,
            unheard: None,
            has_stateful_set: false,
            committing: None,
            accepted: BTreeSet::new(),
        }
    }

    /// Starts from a volume. Returns `None` if it has no assignment that brokers accept.
    #[must_use]
    pub fn of_volume(volume: &Volume) -> Option<Self> {
        Self::of(Snapshot::of_volume(volume, &Extras::default()), &mut Ignore::default())
    }

    /// Like [`Self::of_volume`], with the pods that the snapshot shows, and without what is exempt.
    pub fn of(snapshot: Snapshot<'_>, ignore: &mut Ignore) -> Option<Self> {
        let mut start = Self::without_problems(snapshot)?;
        start.problems = detectors::of_snapshot(snapshot, ignore);
        if start.gaps.iter().any(Gap::is_damage) {
            start.problems.iter_mut().for_each(Problem::doubt);
        }
        start.exempt(ignore);
        Some(start)
    }

    /// Enough to find the groups that a change moves.
    pub(crate) fn without_problems(snapshot: Snapshot<'_>) -> Option<Self> {
        let volume = snapshot.volume()?;
        let assignment = volume.accepted()?;
        // A file in a subdirectory belongs to a group only if an entry names it.
        let pinned = assignment.consumer_groups.iter().map(|entry| &entry.group_id);
        let nested = pinned
            .filter(|id| id.contains('/'))
            .filter_map(|id| volume.file_of(id).filter(|file| file.is_nested()));
        let groups = volume.groups.iter().chain(nested).map(|file| {
            let offsets = file.content.loaded();
            let facts = GroupFacts {
                partitions: offsets.map_or(0, |offsets| offsets.reachable_offsets()),
                last_use: offsets
                    .map_or(LastUse::Unknown, |offsets| LastUse::of(offsets.fence, assignment)),
            };
            (Arc::from(file.group_id.as_str()), facts)
        });
        let clock = Clock::of(volume, snapshot.time);
        let staged_offsets = staged_offsets(volume, &clock);
        let staging = staged_offsets.iter().map(|(_, group)| group.clone());
        let committing = clock.committing(volume).chain(staging);
        Some(Self {
            assignment: assignment.clone(),
            version: volume.version,
            groups: groups.collect(),
            has_exempt_groups: false,
            gaps: volume.gaps(),
            problems: Vec::new(),
            has_file_times: clock.has_file_times(),
            unheard: Unchecked::healthz(snapshot.extras).map(|check| check.message()),
            has_stateful_set: snapshot.extras.rollout.is_some(),
            committing: clock.has_file_times().then(|| committing.collect()),
            staged_offsets,
            accepted: BTreeSet::new(),
        })
    }

    /// The brokers that may be frozen.
    pub(super) fn suspects(&self) -> Vec<String> {
        let frozen = self.problems.iter().filter(|one| one.kind.suspects_freeze());
        frozen.filter_map(Problem::broker).map(str::to_owned).collect()
    }

    /// Leaves out the exempt groups.
    fn exempt(&mut self, ignore: &mut Ignore) {
        if !ignore.is_empty() {
            let exempt = self.groups.extract_if(.., |id, _| ignore.exempt_group(id));
            self.has_exempt_groups = exempt.count() > 0;
            (self.staged_offsets).retain(|(_, group)| !ignore.exempt_group(group));
            let entries = &mut Arc::make_mut(&mut self.assignment).consumer_groups;
            entries.retain(|entry| !ignore.exempt_group(&entry.group_id));
            let ids = (self.groups.keys()).chain(entries.iter().map(|entry| &entry.group_id));
            self.accepted =
                ids.filter(|id| ignore.exempt(&Subject::at_risk(id))).cloned().collect();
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
            let mut facts =
                GroupFacts { partitions: u32_of(committed.max(consumed)), ..GroupFacts::default() };
            if resident.contains(id) {
                facts.last_use = LastUse::Current;
            }
            (id.clone(), facts)
        });
        Some(Self {
            problems: out_of_service(cluster.reference()?.assignment()),
            assignment: cluster.reference()?.assignment().clone(),
            version: RunningVersion::Known(cluster.design().version),
            staged_offsets: Vec::new(),
            groups: groups.collect(),
            has_exempt_groups: false,
            gaps: Vec::new(),
            has_file_times: true,
            unheard: None,
            has_stateful_set: false,
            committing: None,
            accepted: BTreeSet::new(),
        })
    }
}
