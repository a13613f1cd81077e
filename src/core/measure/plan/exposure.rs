//! Which groups can lose committed offsets while kaas' brokers change.

use std::collections::BTreeSet;
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery_model::base::error::ModelError;
use orrery_model::kaas::cluster::{Caches, Cluster, Committer};
use orrery_model::kaas::movement::Move;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::design::Rules;
use orrery_model::sim::{Progress, Uninterrupted, complete};

use super::classes::{GroupClasses, Groups};
use super::play::play;
use super::{Active, BrokerSelection, Change, PlanStep, ShutdownMode, Start};

/// What is assumed of the consumers and brokers when a move is tried.
#[derive(Clone, Copy, Debug)]
pub struct Exposure {
    /// Whose commit comes first.
    pub committer: Committer,
    /// What brokers have cached at the start.
    pub caches: Caches,
    /// Whether a previous coordinator that is not killed may write once more.
    pub has_two_writers: bool,
}

impl Exposure {
    /// A snapshot shows neither how consumers get their partitions nor what brokers have cached.
    pub const OF_SNAPSHOT: Self =
        Self { committer: Committer::Assigned, caches: Caches::Unknown, has_two_writers: false };

    /// The moved groups that can lose offsets. None of them has joined its new coordinator yet.
    /// `writers` has the brokers that were running, and were not killed.
    pub(super) fn of(
        self,
        cluster: &Cluster,
        moved: &[Move],
        writers: &[Arc<str>],
    ) -> BTreeSet<Arc<str>> {
        // A group without a coordinator goes to whichever broker starts next.
        let takeover = |one: &Move| (one.group_id.clone(), one.to.clone().unwrap_or_default());
        let takeovers = Vec::from_iter(moved.iter().map(takeover));
        let mut at_risk = cluster.offsets_at_risk(&takeovers, self.committer, self.caches);
        let overlapping = moved.iter().filter(|one| {
            self.has_two_writers
                && !at_risk.contains(&one.group_id)
                && one.to.is_some()
                && one.from.as_ref().is_some_and(|from| writers.contains(from))
        });
        let takeovers = Vec::from_iter(overlapping.map(takeover));
        if !takeovers.is_empty() {
            at_risk.extend(cluster.offsets_at_risk_with_two_writers(&takeovers, self.committer));
        }
        at_risk
    }
}

/// The groups whose staged offsets are dropped, because they or their open transaction change their coordinator,
/// or because theirs is among the `stopped` brokers.
pub(super) fn with_dropped_transactions<'s>(
    start: &'s Start,
    views: [Option<&'s View>; 2],
    stopped: &'s [Arc<str>],
) -> impl Iterator<Item = Arc<str>> {
    let moved = start.staged_offsets.iter().filter(move |(id, group)| {
        let [old, new] = views.map(|view| {
            view.map(|view| (view.transaction_owner(id).broker, view.coordinator(group)))
        });
        let coordinator = old.and_then(|(_, coordinator)| coordinator);
        old != new || stopped.iter().any(|id| coordinator.is_some_and(|own| own == &**id))
    });
    moved.map(|(_, group)| group.as_str().into())
}

/// What happens if pods leave the broker list after SIGTERM.
#[derive(Default)]
pub struct Replaced {
    /// The groups that can lose offsets.
    pub exposed: Vec<Arc<str>>,
    /// The transactional ids that end up on another broker than one of their groups, each with that group.
    pub separated: BTreeSet<(String, String)>,
    pub moves: u32,
}

/// `None` if there is no restart by SIGTERM.
pub async fn if_pods_are_replaced<P: Progress>(
    groups: &Groups<'_>,
    changes: &[Change],
    design: Rules,
    exposure: Exposure,
    progress: &P,
) -> Result<Option<Replaced>, P::Error> {
    let mut replaced = changes.to_vec();
    for change in &mut replaced {
        if let Change::Restart { how: how @ ShutdownMode::Crash, .. } = change {
            *how = ShutdownMode::Replace;
        }
    }
    if replaced == changes {
        return Ok(None);
    }
    let classes = GroupClasses::for_changes(groups, &replaced, design);
    let played = play(&classes, &replaced, design, Some(exposure), progress).await?;
    let exposed = Vec::from_iter(played.exposed(&classes));
    let mut separated = played.separated(&classes);
    // Some pods may leave the list and others not, so a later restart need not undo the separation by an earlier one.
    let rows = groups.start.assignment.brokers.iter().map(|row| row.id.to_string());
    let is_replaced = |id: &String| {
        replaced.iter().any(|change| match change {
            Change::Restart {
                restart: BrokerSelection::These(ids),
                how: ShutdownMode::Replace,
                ..
            } => ids.contains(id),
            own => matches!(own, Change::Restart { how: ShutdownMode::Replace, .. }),
        })
    };
    for id in rows.filter(|id| !groups.start.staged_offsets.is_empty() && is_replaced(id)) {
        let alone = [restart(vec![id], ShutdownMode::Replace)];
        let classes = GroupClasses::for_changes(groups, &alone, design);
        separated.extend(play(&classes, &alone, design, None, progress).await?.separated(&classes));
    }
    Ok(Some(Replaced { exposed, separated, moves: played.plan.moves }))
}

const fn restart(brokers: Vec<String>, how: ShutdownMode) -> Change {
    Change::Restart { restart: BrokerSelection::These(brokers), how, batch: NonZeroU32::MIN }
}

/// The groups that can lose offsets if these brokers' pods are replaced in turn, and leave the broker list meanwhile.
///
/// # Errors
/// A broker is unknown.
pub fn exposed_by_restart(
    start: &Start,
    brokers: Vec<String>,
    design: Rules,
    exposure: Exposure,
) -> Result<Vec<Arc<str>>, ModelError> {
    let changes = [restart(brokers, ShutdownMode::default())];
    let groups = Groups::of(start, &Active::Inferred, 0);
    let replaced = if_pods_are_replaced(&groups, &changes, design, exposure, &Uninterrupted);
    Ok(complete(replaced)?.unwrap_or_default().exposed)
}

/// A step of a plan, and the groups that can lose offsets in it.
pub struct StepRisk {
    /// The step, with the moves of all groups.
    pub step: PlanStep,
    /// Sorted by id.
    pub at_risk: Vec<Arc<str>>,
}

/// Simulates the changes under a design.
///
/// # Errors
/// A change names an unknown broker or adds an existing one, or there are too many brokers or steps.
pub fn steps_with_risk(
    start: &Start,
    changes: &[Change],
    design: Rules,
    exposure: Exposure,
) -> Result<Vec<StepRisk>, ModelError> {
    let groups = Groups::of(start, &Active::Inferred, 0);
    let classes = GroupClasses::for_changes(&groups, changes, design);
    let played = complete(play(&classes, changes, design, Some(exposure), &Uninterrupted))?;
    let steps = played.plan.steps.into_iter().zip(played.at_risk);
    let steps = steps.map(|(step, at_risk)| StepRisk {
        step: PlanStep { moved: classes.expand_moves(&step.moved), ..step },
        at_risk: classes.expand(&at_risk),
    });
    Ok(steps.collect())
}
