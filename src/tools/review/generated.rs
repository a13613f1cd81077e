//! The same events for many generated group ids. With a few groups, where they are placed is chance.

use std::sync::Arc;

use orrery_measure::experiment::{Coordination, Trace};
use orrery_measure::plan::exposure::{Exposure, StepRisk, exposed_by_restart, steps_with_risk};
use orrery_measure::plan::{GroupFacts, LastUse, Load, Start};
use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::error::ModelError;
use orrery_model::kaas::assignment::Assignment;
use orrery_model::kaas::cluster::{Caches, Committer};
use orrery_model::protocol::design::Rules;

use crate::event::{Event, Script};
use crate::{Measures, Metric, measures};

/// The number of generated groups. A cluster with as many needs none.
pub(crate) const GENERATED_GROUPS: u32 = 2_000;

pub(crate) fn generated_ids() -> impl Iterator<Item = Arc<str>> {
    (0..GENERATED_GROUPS).map(|number| format!("group-{number}").into())
}

/// The brokers of an assignment with the generated groups, which have members and no pins yet.
pub(crate) fn generated_cluster(assignment: &Assignment) -> Start {
    let unpinned = Assignment { consumer_groups: Vec::new(), ..assignment.clone() };
    let active = GroupFacts { partitions: 0, last_use: LastUse::Current };
    Start { groups: generated_ids().map(|id| (id, active)).into_map(), ..Start::new(unpinned, []) }
}

/// The metrics that depend on where groups are placed.
const OF_PLACEMENT: [Metric; 6] = [
    Metric::OffsetsAtRisk,
    Metric::OffsetsAtRiskWithAssign,
    Metric::IdleBrokers,
    Metric::BusiestAfterwards,
    Metric::Moves,
    Metric::Busiest,
];

pub(crate) fn measure(
    cluster: &Start,
    script: &Script,
    design: Rules,
) -> Result<Measures, ModelError> {
    let (changes, counted) = script.planned();
    let play = |committer| {
        let exposure = Exposure { committer, caches: Caches::Empty, ..Exposure::OF_SNAPSHOT };
        let mut steps = steps_with_risk(cluster, &changes, design, exposure)?;
        steps.drain(..steps.len().saturating_sub(counted));
        let mut at_risk = steps.iter().flat_map(|step| step.at_risk.clone()).into_set();
        // As for the cluster's own groups, a pod that is replaced can leave the broker list meanwhile.
        if script.event == Event::RollingRestart {
            let brokers = cluster.assignment.brokers.iter().rev().map(|row| row.id.clone());
            at_risk.extend(exposed_by_restart(cluster, brokers.collect(), design, exposure)?);
        }
        Ok::<_, ModelError>((steps, at_risk.len()))
    };
    let ((steps, at_risk), (_, with_assign)) =
        (play(Committer::Member)?, play(Committer::Assigned)?);
    let loads = |step: &StepRisk| {
        let alive = step.step.load.iter().filter(|load| load.is_alive);
        Vec::from_iter(alive.map(Load::groups).map(usize_of))
    };
    let coordination = Coordination {
        moves: Some(steps.iter().map(|step| step.step.moved.len()).sum()),
        loads: Some(steps.last().map(loads).unwrap_or_default()),
        peak: Some(steps.iter().flat_map(loads).max().unwrap_or_default()),
        at_risk: Some(at_risk),
        at_risk_with_assign: Some(with_assign),
        ..Coordination::default()
    };
    Ok(measures(&Trace { coordination, ..Trace::default() }, &OF_PLACEMENT))
}

/// A number of generated groups as a percentage of all.
pub(crate) fn percent(generated: u64) -> u64 {
    super::shares::share(generated, GENERATED_GROUPS.into(), 100)
}
