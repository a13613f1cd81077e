//! The cost of a design rule's variant, measured by replaying a history under it.

use orrery_model::base::cast::usize_of;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::command::Command;
use orrery_model::kaas::movement;
use orrery_model::protocol::api::{ApiKey, ErrorCode};
use orrery_model::protocol::event::{Event, EventKind};
use orrery_scenario::Playback;

use super::turnover::known_groups;

/// The most placements, events or deadlines that are replayed, so that a page stays responsive.
const REPLAY_MAX: u32 = 50_000;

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
    /// Joins that a broker rejected because it is not the coordinator.
    RejectedJoins,
}

/// Why [`rule_cost`] has no result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CostError {
    /// The run has too many groups, events or deadlines.
    TooLarge,
    /// The variant is unknown, or a command of the history fails under it.
    ReplayFailed,
}

/// Replays a kaas run up to `now` with `rule` set to `variant`, and counts `metric`.
///
/// # Errors
/// See [`CostError`].
pub fn rule_cost(
    playback: &Playback,
    now: Millis,
    rule: &str,
    variant: &str,
    metric: CostMetric,
) -> Result<usize, CostError> {
    let replay = replay(playback, now, rule, variant)?;
    let count = match metric {
        CostMetric::Moves => moves(&replay),
        CostMetric::Dropped => dropped_until(&replay, replay.len()),
        CostMetric::RejectedJoins => rejected_joins(replay.events()),
        CostMetric::StaleCopies | CostMetric::Listed => 0,
    };
    let end = replay.state_at(replay.len());
    let cluster = end.system().kaas().map_err(|_| CostError::ReplayFailed)?;
    Ok(count + after_reload(cluster, metric))
}

fn replay(
    playback: &Playback,
    now: Millis,
    rule: &str,
    variant: &str,
) -> Result<Playback, CostError> {
    let groups = playback
        .state_at(playback.len())
        .cluster()
        .all_groups()
        .len();
    let placements = groups.saturating_mul(playback.assignments().len());
    if placements.max(playback.events().len()) > usize_of(REPLAY_MAX) {
        return Err(CostError::TooLarge);
    }
    let mut scenario = playback.scenario().clone();
    let mut design = scenario.design();
    design.set(rule, variant).ok_or(CostError::ReplayFailed)?;
    scenario.head.setup.rules = design;
    let mut replay = Playback::start(scenario).map_err(|_| CostError::ReplayFailed)?;
    if !matches!(replay.advance(now, REPLAY_MAX.into()), Ok(true)) {
        return Err(CostError::TooLarge);
    }
    if replay.rejected_steps().len() > playback.rejected_steps().len() {
        return Err(CostError::ReplayFailed);
    }
    Ok(replay)
}

fn moves(replay: &Playback) -> usize {
    let changes = replay.assignments();
    let moved = changes
        .iter()
        .zip(changes.iter().skip(1))
        .map(|(before, after)| {
            let groups = known_groups(replay, after.frames, &replay.state_at(after.frames));
            movement::moves(
                before.in_force.as_deref(),
                after.in_force.as_deref(),
                &groups,
            )
            .len()
        });
    moved.sum()
}

pub(crate) fn dropped_until(replay: &Playback, position: u32) -> usize {
    let sweeps = (0..position).filter(|frame| replay.events_of(*frame).iter().any(is_drop));
    let counts = sweeps.map(|frame| {
        let after = replay.state_at(frame + 1);
        after
            .system()
            .kaas()
            .map_or(0, |cluster| dropped(cluster, replay.events_of(frame)))
    });
    counts.sum()
}

const fn is_drop(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::GroupLost { .. } | EventKind::GroupRelinquished { .. }
    )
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
        let (Some(broker), Some(group)) = (&event.broker, &event.group) else {
            return false;
        };
        let coordinates = cluster.applied(broker).is_some_and(|view| {
            view.entry(group).or_else(|| view.hash_answer(group)) == Some(&**broker)
        });
        is_drop(event) && coordinates
    };
    events.iter().filter(wrongly).count()
}

fn rejected_joins(events: &[Event]) -> usize {
    let rejected = events.iter().filter(|event| {
        matches!(
            event.what,
            EventKind::JoinRefused
                | EventKind::Answered {
                    api: Some(ApiKey::JoinGroup),
                    error: ErrorCode::NotCoordinator,
                    ..
                }
        )
    });
    rejected.count()
}

pub(crate) fn listed(cluster: &Cluster) -> usize {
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
