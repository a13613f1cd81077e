//! A rolling restart: one edit that shuts each broker down and starts it again, and what it costs.

use std::ops::Range;
use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client::ImpactTotals;
use orrery_model::sim::Simulation;
use orrery_scenario::Flavor;
use orrery_scenario::rolling::RESTART_STEP_MS as STEP_MS;
use orrery_scenario::written::{ClusterStep, WrittenStep};

use super::{Action, ActionKind, Edit, Session, SessionError};
use crate::keys;

/// What a rolling restart has cost in one system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RestartCost {
    /// The number of restarted brokers.
    pub brokers: usize,
    /// Whether its actions are still 10 s apart. They can be moved.
    pub has_default_pace: bool,
    /// The number of moves. A group that leaves and returns counts twice.
    pub moves: usize,
    /// The broker that had the most groups, and their number.
    pub peak: Option<(Arc<str>, usize)>,
    /// The longest time for which a group had no running coordinator.
    pub outage_ms: Millis,
    /// The time without a consumer, summed over all partitions. `None` without consumers.
    pub unconsumed_ms: Option<Millis>,
}

impl RestartCost {
    /// The pace of the restart, unless the user has changed it.
    pub(super) fn pace(&self) -> Option<Message> {
        self.has_default_pace
            .then(|| keys::OUTCOME_RESTART_ASSUMPTION.into())
    }
}

impl Session {
    /// The actions that restart the running brokers, highest node id first as in a StatefulSet.
    pub(super) fn restart_actions(&self) -> Result<Vec<Arc<Action>>, SessionError> {
        if self.is_manual() {
            return Err(Message::new(keys::SESSION_RESTART_MANUAL).into());
        }
        let running = self
            .brokers()
            .into_iter()
            .rev()
            .filter(|id| self.is_running(id));
        let mut actions = Vec::new();
        for id in running {
            let at = self.edit_time() + u64_of(actions.len()) * STEP_MS;
            let start = WrittenStep::from(ClusterStep::restart(&id)).into_json();
            actions.push(Action::new(at, &self.expand(&Edit::Stop(id))?, true));
            actions.push(Action::new(at + STEP_MS, &[start], true));
        }
        let end = actions.last().map_or(0, |last| last.at);
        let later = self
            .actions()
            .iter()
            .enumerate()
            .skip(self.actions_started());
        let mut overlapped = later.take_while(|(_, action)| action.at <= end);
        if overlapped.any(|(index, _)| self.rolling_restart_of(index).is_some()) {
            return Err(Message::new(keys::SESSION_RESTART_OVERLAP).into());
        }
        if actions.is_empty() {
            Err(Message::new(keys::SESSION_NO_CHANGE).into())
        } else {
            Ok(actions)
        }
    }

    /// The actions of the rolling restart that an action is part of.
    #[must_use]
    pub fn rolling_restart_of(&self, action: usize) -> Option<Range<usize>> {
        self.script.rolling_restart_of(action)
    }

    /// The actions of the rolling restart that has just ended at the position.
    #[must_use]
    pub fn ended_restart(&self) -> Option<Range<usize>> {
        let actions = self.rolling_restart_of(self.actions_started().checked_sub(1)?)?;
        (self.position == self.settled_after(actions.end)).then_some(actions)
    }

    /// The cost of the rolling restart that has just ended at the position.
    #[must_use]
    pub fn restart_cost(&self, flavor: Flavor) -> Option<RestartCost> {
        let (run, actions) = (self.run(flavor)?, self.ended_restart()?);
        let placement = run.placement();
        let states = placement.states_of(actions.clone());
        let brokers = placement.brokers.iter().enumerate().rev();
        let peaks = brokers.map(|(lane, id)| (id.clone(), placement.peak(lane, states.clone())));
        let first = self.actions().get(actions.start)?;
        let start = run
            .playback
            .frames_before(first.at, run.projection.steps_of(actions.start).start);
        let unconsumed =
            |state: &Simulation| ImpactTotals::of(state.impact().values()).unconsumed_ms;
        let is_start = |action: &&Arc<Action>| matches!(action.kind, ActionKind::Start(_));
        let restart = self.actions().get(actions)?;
        let is_step = |action: &&Arc<Action>| {
            matches!(action.kind, ActionKind::Stop(_) | ActionKind::Start(_))
        };
        let times = Vec::from_iter(restart.iter().filter(is_step).map(|action| action.at));
        Some(RestartCost {
            brokers: restart.iter().filter(is_start).count(),
            has_default_pace: times
                .iter()
                .zip(times.iter().skip(1))
                .all(|(one, next)| next - one == STEP_MS),
            moves: placement.moves(states.clone()),
            peak: peaks
                .filter(|(_, count)| *count > 0)
                .max_by_key(|(_, count)| *count),
            outage_ms: placement.longest_outage(states),
            unconsumed_ms: (!run.all_consumers().is_empty()).then(|| {
                unconsumed(run.simulation())
                    .saturating_sub(unconsumed(&run.playback.state_at(start)))
            }),
        })
    }
}

/// Whether the actions of one edit shut brokers down and start them again, one after the other.
pub(super) fn is_rolling_restart(actions: &[Arc<Action>]) -> bool {
    let mut pairs = actions.chunks(2);
    !actions.is_empty() && pairs.all(|pair| restarted_broker(pair).is_some())
}

/// The broker that two actions shut down and start again.
#[must_use]
pub fn restarted_broker(actions: &[Arc<Action>]) -> Option<&str> {
    let [stop, start] = actions else {
        return None;
    };
    match (&stop.kind, &start.kind) {
        (ActionKind::Stop(one), ActionKind::Start(other)) if one == other => Some(one),
        _ => None,
    }
}
