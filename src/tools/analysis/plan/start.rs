//! The state that a plan starts from, taken from a volume or a simulation.

use crate::keys;
use orrery_measure::answer::counted;
use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::volume::{Gap, RunningVersion, Volume};
use orrery_measure::plan::classes::Groups;
use orrery_measure::plan::{GroupFacts, LastUse, Start};
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::sim::Simulation;

use super::PlanOptions;
use crate::detectors;
use crate::detectors::kaas::brokers::out_of_service;
use crate::detectors::kaas::transactions::staged_offsets;
use crate::evidence::Snapshot;
use crate::evidence::clock::Clock;
use crate::evidence::unchecked::Unchecked;
use crate::ignore::{Field, Ignore, Subject};
use crate::problem::Problem;
use crate::registry;

/// The cluster at the start, and what its snapshot shows and lacks.
#[derive(Clone, Debug)]
pub struct PlanStart {
    /// The assignment and its groups.
    pub cluster: Start,
    /// The release of the brokers.
    pub version: RunningVersion,
    /// Whether `--ignore` has taken some out of them.
    pub has_exempt_groups: bool,
    /// What the copy of the volume lacks.
    pub gaps: Vec<Gap>,
    /// The problems before the first step.
    pub problems: Vec<Problem>,
    /// Whether the snapshot has the modification times that show a frozen broker.
    pub has_file_times: bool,
    /// Says which brokers were not heard from, if that is no problem of theirs, and whether fields were not understood.
    pub unchecked: Vec<Message>,
    /// Whether the snapshot shows the `StatefulSet`.
    pub has_stateful_set: bool,
    /// The groups that may be committing. `None` stands for all.
    pub committing: Option<BTreeSet<String>>,
    /// The groups whose risk in a move the user has accepted.
    pub accepted: BTreeSet<Arc<str>>,
    /// The transactional ids with their groups, for which the user has accepted that they part.
    pub accepted_separations: BTreeSet<(String, String)>,
    /// Whether any producer has a transactional id.
    pub has_transactions: bool,
    /// Says that the `StatefulSet` keeps pods on an older revision.
    pub held_pods: Option<Message>,
}

impl From<Start> for PlanStart {
    fn from(cluster: Start) -> Self {
        Self {
            problems: out_of_service(&cluster.assignment),
            cluster,
            version: RunningVersion::ANY,
            has_exempt_groups: false,
            gaps: Vec::new(),
            has_file_times: true,
            unchecked: Vec::new(),
            has_stateful_set: false,
            committing: None,
            accepted: BTreeSet::new(),
            accepted_separations: BTreeSet::new(),
            has_transactions: false,
            held_pods: None,
        }
    }
}

impl PlanStart {
    /// Starts from a simulated kaas cluster. Returns `None` for Kafka and without an assignment.
    #[must_use]
    pub fn of_simulation(simulation: &Simulation) -> Option<Self> {
        let version = simulation.system().kaas().ok()?.design().version.into();
        Some(Self { version, ..Start::of_simulation(simulation)?.into() })
    }

    pub(super) fn groups<'g>(&'g self, options: &'g PlanOptions) -> Groups<'g> {
        Groups::of(&self.cluster, &options.active, options.consumers.partitions)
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
        let unchecked = [Unchecked::healthz(snapshot.extras), Unchecked::later_fields(volume)];
        let staging = staged_offsets.iter().map(|(_, group)| group.clone());
        let committing = clock.committing(volume).chain(staging);
        Some(Self {
            held_pods: snapshot
                .extras
                .rollout
                .as_ref()
                .and_then(|set| counted(keys::WORSE_ROLLOUT_HELD, set.held_pods())),
            version: volume.version,
            has_exempt_groups: false,
            gaps: volume.gaps(),
            problems: Vec::new(),
            has_file_times: clock.has_file_times(),
            unchecked: unchecked.iter().flatten().map(Unchecked::message).collect(),
            has_stateful_set: snapshot.extras.rollout.is_some(),
            committing: clock.has_file_times().then(|| committing.into_set()),
            cluster: Start {
                assignment: assignment.clone(),
                groups: groups.into_map(),
                staged_offsets,
            },
            accepted: BTreeSet::new(),
            accepted_separations: BTreeSet::new(),
            has_transactions: volume.has_transactions(),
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
            let exempt = self.cluster.groups.extract_if(.., |id, _| ignore.exempt_group(id));
            self.has_exempt_groups = exempt.count() > 0;
            (self.cluster.staged_offsets).retain(|(_, group)| !ignore.exempt_group(group));
            let pairs = self.cluster.staged_offsets.iter();
            self.accepted_separations =
                pairs.filter(|pair| ignore.exempt(&separation(pair))).cloned().into_set();
            let entries = &mut Arc::make_mut(&mut self.cluster.assignment).consumer_groups;
            entries.retain(|entry| !ignore.exempt_group(&entry.group_id));
            let ids =
                (self.cluster.groups.keys()).chain(entries.iter().map(|entry| &entry.group_id));
            self.accepted =
                ids.filter(|id| ignore.exempt(&Subject::at_risk(id))).cloned().into_set();
        }
    }
}

/// The risk that a transactional id and its group end up on different brokers.
pub(super) fn separation((id, group): &(String, String)) -> Subject {
    let subject = Subject::of_group(group, registry::TRANSACTION_GROUP_ELSEWHERE);
    subject.with(Field::Transaction, id.as_str())
}
