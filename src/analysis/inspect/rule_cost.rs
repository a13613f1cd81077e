//! The cost of a design rule's variant, measured by replaying a history under it.

use crate::base::cast::usize_of;
use crate::kaas::cluster::Cluster;
use crate::kaas::command::{Command, Setup};
use crate::protocol::event::{Event, EventKind};
use crate::scenario::editing::EditHistory;

/// The largest product of groups and steps that is replayed, so that a page stays responsive.
pub const REPLAY_MAX: usize = 50_000;

/// What [`rule_cost`] counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CostMetric {
    /// Coordinator changes, over all steps.
    Moves,
    /// Stale copies that remain after every broker has swept.
    StaleCopies,
    /// Groups that a broker dropped from memory although it is their coordinator.
    Dropped,
    /// Groups that brokers list but do not coordinate, between the reload and the sweep.
    Listed,
    /// First joins that got an error response.
    RejectedJoins,
}

/// Why [`rule_cost`] has no result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CostError {
    /// Groups times steps exceeds [`REPLAY_MAX`].
    TooLarge,
    /// The variant is unknown, or a command of the history fails under it.
    ReplayFailed,
}

/// Replays the steps up to the cursor with `rule` set to `variant`, and counts `metric`.
///
/// # Errors
/// See [`CostError`].
pub fn rule_cost(
    session: &EditHistory,
    rule: &str,
    variant: &str,
    metric: CostMetric,
) -> Result<usize, CostError> {
    let steps = usize_of(session.cursor());
    if session.cluster().group_ids().len() * steps > REPLAY_MAX {
        return Err(CostError::TooLarge);
    }
    let mut setup: Setup = session.setup().clone();
    setup
        .rules
        .set(rule, variant)
        .ok_or(CostError::ReplayFailed)?;
    let mut count = 0;
    let mut replay = EditHistory::new(setup).map_err(|_| CostError::ReplayFailed)?;
    for step in session.steps().iter().take(steps) {
        replay
            .push(step.edit.clone())
            .map_err(|_| CostError::ReplayFailed)?;
        let events = replay.last_step().map(|step| &*step.events);
        count += match metric {
            CostMetric::Moves => usize_of(replay.turnover().moved),
            CostMetric::Dropped => dropped(replay.cluster(), events.unwrap_or_default()),
            CostMetric::RejectedJoins => rejected_joins(events.unwrap_or_default()),
            CostMetric::StaleCopies | CostMetric::Listed => 0,
        };
    }
    Ok(count + after_reload(replay.cluster(), metric))
}

/// The part of the cost that appears only once every broker has reloaded the assignment and swept.
fn after_reload(cluster: &Cluster, metric: CostMetric) -> usize {
    let mut cluster = cluster.clone();
    let mut apply = |command| {
        let done = cluster.apply(&command);
        debug_assert!(done.is_ok(), "reading and sweeping are never refused");
        cluster.take_events()
    };
    apply(Command::Read);
    match metric {
        CostMetric::Moves | CostMetric::RejectedJoins => 0,
        CostMetric::Listed => listed(&cluster),
        CostMetric::Dropped => {
            let events = apply(Command::Sweep);
            dropped(&cluster, &events)
        }
        CostMetric::StaleCopies => {
            apply(Command::Sweep);
            let brokers = cluster.broker_views();
            brokers.iter().map(|broker| usize_of(broker.ghosts)).sum()
        }
    }
}

/// Groups dropped by the broker that they are pinned to or, without an entry, hashed to.
fn dropped(cluster: &Cluster, events: &[Event]) -> usize {
    let wrongly = |event: &&Event| {
        let left = matches!(
            event.what,
            EventKind::GroupLost { .. } | EventKind::GroupRelinquished { .. }
        );
        let (Some(broker), Some(group)) = (&event.broker, &event.group) else {
            return false;
        };
        let coordinates = cluster.applied(broker).is_some_and(|view| {
            view.entry(group).or_else(|| view.hash_answer(group)) == Some(&**broker)
        });
        left && coordinates
    };
    events.iter().filter(wrongly).count()
}

fn rejected_joins(events: &[Event]) -> usize {
    let rejected = events
        .iter()
        .filter(|event| matches!(event.what, EventKind::JoinRefused));
    rejected.count()
}

fn listed(cluster: &Cluster) -> usize {
    let wrongly = |broker: &std::sync::Arc<str>| {
        let view = cluster.applied(broker);
        let elsewhere = cluster
            .list(broker)
            .into_iter()
            .filter(|group| view.is_some_and(|view| view.owner(group).broker != Some(&**broker)));
        elsewhere.count()
    };
    cluster.live().iter().map(wrongly).sum()
}
