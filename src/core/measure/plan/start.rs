//! The brokers and groups that a plan starts from.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::Assignment;
use orrery_model::kaas::offsets::Fence;
use orrery_model::sim::Simulation;

use crate::offset_rows::offset_rows;

/// An assignment and what is known about its groups.
#[derive(Clone, Debug)]
pub struct Start {
    /// The initial assignment.
    pub assignment: Arc<Assignment>,
    /// The groups. A pinned group need not be listed.
    pub groups: BTreeMap<Arc<str>, GroupFacts>,
    /// Each transactional id with each group of its present transaction, if one broker coordinates both.
    pub staged_offsets: Vec<(String, String)>,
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
    /// From the stamp of an offsets file.
    #[must_use]
    pub fn of(stamp: Fence, assignment: &Assignment) -> Self {
        match assignment.assignment_version.saturating_sub(stamp.assignment_version) {
            _ if !stamp.is_set() => Self::Unknown,
            ..=0 => Self::Current,
            1 => Self::Previous,
            _ => Self::Unknown,
        }
    }
}

impl Start {
    /// Starts from an assignment and further groups, of which only the ids are known.
    #[must_use]
    pub fn new(assignment: Assignment, groups: impl IntoIterator<Item = Arc<str>>) -> Self {
        let groups = groups.into_iter().map(|id| (id, GroupFacts::default())).into_map();
        Self { assignment: Arc::new(assignment), groups, staged_offsets: Vec::new() }
    }

    /// Starts from a simulated kaas cluster. Returns `None` for Kafka and without an assignment.
    #[must_use]
    pub fn of_simulation(simulation: &Simulation) -> Option<Self> {
        let cluster = simulation.system().kaas().ok()?;
        let impact = simulation.impact();
        let live = cluster.live();
        let resident: BTreeSet<_> = live.iter().flat_map(|id| cluster.resident(id)).into_set();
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
        let assignment = cluster.reference()?.assignment().clone();
        Some(Self { assignment, groups: groups.into_map(), staged_offsets: Vec::new() })
    }
}
