//! What an action has cost in kaas, as numbers by which two designs can be compared.

use std::collections::BTreeMap;

use orrery_model::base::cast::u64_of;
use orrery_model::kaas::cluster::Committer;
use serde::Serialize;

use super::exposure::exposed_groups;
use super::harm::Harm;
use super::run_summary::RunSummary;
use crate::Session;

/// A cost, of which less is better. The worst kind comes first.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::IntoStaticStr, ts_rs::TS,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
#[ts(rename = "DesignMeasure")]
pub enum Measure {
    /// Groups that have lost offsets or can lose them, if their consumers subscribe.
    OffsetsAtRisk,
    /// The same if their consumers use `assign()`.
    OffsetsAtRiskWithAssign,
    /// Records that no consumer processes.
    SkippedRecords,
    /// Groups without a running coordinator at the end.
    UnservedGroups,
    /// Partitions without a consumer at the end.
    UnconsumedPartitions,
    /// Running brokers that coordinate no group at the end.
    IdleBrokers,
    /// Groups on the busiest broker at the end.
    BusiestAfterwards,
    /// A group that leaves and returns counts twice.
    Moves,
    /// Groups that stay in the memory of a broker that no longer coordinates them.
    StaleGroups,
    /// The most groups that a broker has at any time.
    Busiest,
    /// In milliseconds, of any partition.
    LongestPause,
    /// In milliseconds, of any group without a running coordinator.
    LongestOutage,
    /// Records that are processed again, divided by the moves. The total would grow with the groups that happen to move.
    RepeatedPerMove,
}

/// A measure that the simulation cannot give is absent.
pub type Measures = BTreeMap<Measure, u64>;

impl Session {
    /// The costs of the last action or rolling restart.
    pub(crate) fn measures(&self) -> Measures {
        let Some(scope) = self.scope() else {
            return Measures::new();
        };
        let summary = RunSummary::new(self, self.primary(), &scope);
        let (run, harms, actions) = (
            &summary.run,
            &summary.harms,
            scope.first..self.actions().len(),
        );
        let at_risk = |committer| {
            let mut groups = exposed_groups(self, run, actions.clone(), Some(committer));
            groups.extend(harms.lost.iter().cloned());
            u64_of(groups.len())
        };
        let (placement, scene) = (run.placement(), run.scene());
        let states = placement.states_of(actions.clone());
        let peaks = (0..placement.brokers.len()).map(|lane| placement.peak(lane, states.clone()));
        let running = scene
            .brokers
            .iter()
            .filter(|broker| self.is_running(&broker.id));
        let loads = Vec::from_iter(running.map(|broker| broker.groups.len()));
        let busiest = loads.iter().copied().max().unwrap_or_default();
        let moves = u64_of(placement.moves(states.clone()));
        let mut measures = Measures::from([
            (Measure::OffsetsAtRisk, at_risk(Committer::Member)),
            (
                Measure::OffsetsAtRiskWithAssign,
                at_risk(Committer::Assigned),
            ),
            (Measure::UnservedGroups, harms.amount(Harm::NoCoordinator)),
            (
                Measure::IdleBrokers,
                u64_of(loads.iter().filter(|load| **load == 0).count()),
            ),
            (Measure::BusiestAfterwards, u64_of(busiest)),
            (Measure::Moves, moves),
            (Measure::StaleGroups, u64_of(scene.stale_copies)),
            (Measure::Busiest, u64_of(peaks.fold(busiest, usize::max))),
            (Measure::LongestOutage, summary.outage_ms),
        ]);
        if let Some(disruption) = &harms.disruption {
            measures.insert(
                Measure::UnconsumedPartitions,
                harms.amount(Harm::StillPaused),
            );
            measures.insert(Measure::LongestPause, disruption.longest_ms());
        }
        if let Some(records) = harms.disruption.as_ref().and_then(|all| all.records) {
            measures.insert(Measure::SkippedRecords, records.skipped);
            let per_move = records.repeated.checked_div(moves);
            measures.extend(per_move.map(|count| (Measure::RepeatedPerMove, count)));
        }
        measures
    }
}
