//! What a run's trace gets from the placement of its groups, so that two designs can be compared.

use std::ops::Range;
use std::sync::Arc;

use orrery_measure::experiment::{Coordination, Metric, Trace};
use orrery_model::base::collect::Collect;
use orrery_model::client::State;
use orrery_model::kaas::cluster::Committer;

use super::exposure::Search;
use super::run_summary::RunSummary;
use crate::view::inspect::{dropped_until, listed};
use crate::{Run, Session};

/// The broker that has had the most groups during these actions, and their number.
pub(super) fn busiest(run: &Run, actions: Range<usize>) -> Option<(Arc<str>, usize)> {
    let placement = run.placement();
    let (states, brokers) =
        (placement.states_of(actions), placement.brokers.iter().enumerate().rev());
    let peaks = brokers.map(|(lane, id)| (id.clone(), placement.peak(lane, states.clone())));
    peaks.filter(|(_, count)| *count > 0).max_by_key(|(_, count)| *count)
}

impl Session {
    /// The trace of the last action or rolling restart, with the parts that these metrics need.
    pub fn trace(&self, metrics: &[Metric]) -> Option<Trace> {
        let scope = self.scope()?;
        Some(self.trace_of(
            &RunSummary::new(self, self.primary(), &scope, None),
            scope.first,
            metrics,
        ))
    }

    /// The same for a summary of the actions from `first` on.
    pub(super) fn trace_of(&self, summary: &RunSummary, first: usize, metrics: &[Metric]) -> Trace {
        let (run, actions, mut trace) =
            (&summary.run, first..self.actions_started(), summary.harms.trace.clone());
        let (placement, scene, wants) =
            (run.placement(), run.scene(), |metric| metrics.contains(&metric));
        let at_risk = |committer| {
            // Without simulated consumers, the summary has assumed the same.
            let is_known = committer == Committer::Assigned
                && summary.is_measured
                && run.playback().last_state().clients().is_empty();
            let exposed = match is_known {
                true => summary.exposed.clone(),
                false => Search::new(self, run, actions.clone(), Some(committer)).exposed().losses,
            };
            let mut groups = exposed.into_keys().into_set();
            groups.extend(summary.harms.lost.iter().cloned());
            groups.len()
        };
        let running = scene.brokers.iter().filter(|broker| self.is_running(&broker.id));
        let loads = Vec::from_iter(running.map(|broker| broker.groups.len()));
        let peak = busiest(run, actions.clone()).map_or(0, |(_, groups)| groups);
        let states = placement.states.get(placement.states_of(actions.clone())).unwrap_or_default();
        let reached = states.iter().take_while(|state| state.frames <= run.position());
        let consumers = run.all_consumers().values().flatten();
        let waiting = consumers
            .filter(|status| matches!(status.state, State::Rediscovering | State::Rebalancing));
        // To compare both kinds of consumer, each is assumed for all groups.
        let by_committer = wants(Metric::OffsetsAtRiskWithAssign);
        trace.coordination = Coordination {
            moves: match summary.group {
                Some(_) => Some(summary.moves),
                None => Some(reached.map(|state| state.moves).sum()),
            },
            peak: Some(loads.iter().copied().fold(peak, usize::max)),
            loads: Some(loads),
            stale: Some(scene.stale_copies),
            dropped: wants(Metric::DroppedGroups)
                .then(|| dropped_until(run.playback(), run.position())),
            listed: wants(Metric::ListedStaleGroups)
                .then(|| run.simulation().system().kaas().map_or(0, |kaas| listed(kaas))),
            waiting: Some(waiting.count()),
            at_risk: Some(match by_committer {
                true => at_risk(Committer::Member),
                false => summary.exposed.len(),
            }),
            at_risk_with_assign: by_committer.then(|| at_risk(Committer::Assigned)),
            ..trace.coordination
        };
        trace
    }
}
