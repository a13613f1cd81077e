//! Runs a deployment's scenario and measures its impact.

use orrery_model::base::cast::usize_of;
use orrery_model::base::collect::Collect;
use orrery_model::client::State;
use orrery_model::sim::{Progress, Retention, Simulation};

use super::script::Records;
use super::{Options, Outcome, RebalanceProtocol, Restart, RunRecord};
use crate::answer::Side;
use crate::experiment::{Column, Metric, Trace};
use crate::ownership::impact::RunImpact;

/// Runs these phases. Returns them all, and the outcome of the median run or of one that did not recover.
pub(super) async fn simulate<P: Progress>(
    options: &Options,
    protocol: RebalanceProtocol,
    phases: &[u64],
    progress: &P,
    on_phase: impl Fn(),
) -> Result<(Column, Outcome), P::Error> {
    let is_static = options.deployment.static_members;
    let mut column = Column {
        name: super::title(protocol, is_static),
        side: Some(Side::Protocol { name: protocol.as_str(), is_static }),
        runs: Vec::new(),
    };
    let mut outcomes = Vec::new();
    for phase in phases {
        on_phase();
        let (trace, outcome) = run(options, protocol, *phase, progress).await?;
        column.runs.push(trace);
        outcomes.push(outcome);
    }
    let mut outcome = outcomes.swap_remove(column.typical(Metric::Unconsumed).unwrap_or_default());
    if let Some(all) = column.measured(Metric::Unconsumed) {
        [outcome.min_unconsumed_ms, outcome.max_unconsumed_ms] = all.range;
    }
    Ok((column, outcome))
}

/// Runs an outcome's phase again with end offsets, and counts the records that are processed twice.
pub(super) async fn repeats<P: Progress>(
    outcome: &Outcome,
    progress: &P,
) -> Result<Option<u64>, P::Error> {
    let RunRecord { options, phase, .. } = outcome.history;
    let deployment = options.deployment;
    if !outcome.recovered || options.manual_commits || !deployment.can_count_repeats() {
        return Ok(None);
    }
    let scenario = deployment.scenario(outcome.protocol, phase, &options, Records::Counted)?;
    let [before, after] = scenario
        .play_across(deployment.settling_ms(), Retention::Changes, progress)
        .await?
        .map(|simulation| RunImpact::of(&simulation).total.repeated_records);
    Ok(after.zip(before).map(|(after, before)| after.saturating_sub(before)))
}

async fn run<P: Progress>(
    options: &Options,
    protocol: RebalanceProtocol,
    phase: u64,
    progress: &P,
) -> Result<(Trace, Outcome), P::Error> {
    let deployment = options.deployment;
    let mut scenario = deployment.scenario(protocol, phase, options, Records::Uncounted)?;
    let (text, restarts) = (scenario.to_text(), deployment.restarts(phase));
    // The last step allows for the slowest listeners. Nothing is added once the group is quiet.
    let end = scenario.steps.pop().map_or(0, |last| last.at);
    let [before, mut simulation] =
        scenario.play_across(deployment.settling_ms(), Retention::Changes, progress).await?;
    let mut is_quiet = false;
    while !is_quiet && simulation.now() < end {
        let revision = simulation.clients().revision();
        simulation.run_to(end.min(simulation.now() + deployment.quiet_ms()), progress).await?;
        is_quiet = simulation.clients().revision() == revision
            && has_recovered(&simulation, &restarts, deployment.partitions);
    }
    let (events, started) =
        (simulation.drain_events(), restarts.iter().map(|restart| &*restart.new).into_set());
    let trace = Trace {
        is_unsettled: !has_recovered(&simulation, &restarts, deployment.partitions),
        partitions: deployment.partitions.into(),
        ..Trace::between(&before, &simulation, &events, |id| started.contains(id))
    };
    let marks = trace.marks.clone().unwrap_or_default();
    let outcome = Outcome {
        protocol,
        static_members: deployment.static_members,
        recovered: !trace.is_unsettled,
        error: trace.stopped.first().map(|(_, error)| error.as_str()),
        unconsumed_ms: marks.impact.unconsumed_ms,
        min_unconsumed_ms: marks.impact.unconsumed_ms,
        max_unconsumed_ms: marks.impact.unconsumed_ms,
        worst_partition_ms: marks.impact.longest_unconsumed_ms,
        rebalances: marks.rebalances,
        revoked: marks.revoked,
        moved: marks.impact.moved,
        scenario: text,
        repeated_records: None,
        history: RunRecord {
            log: simulation.clients().ownership_log().clone(),
            end,
            phase,
            options: *options,
            restarts,
            exceeded_poll_interval: marks.exceeded_poll_interval,
        },
    };
    Ok((trace, outcome))
}

/// Whether the new consumers are stable, with one owner for each partition.
fn has_recovered(simulation: &Simulation, restarts: &[Restart], partitions: u32) -> bool {
    let consumers = || restarts.iter().filter_map(|restart| simulation.clients().get(&restart.new));
    let owned = || consumers().flat_map(|consumer| consumer.consumed());
    consumers().all(|consumer| consumer.state() == State::Stable)
        && owned().count() == usize_of(partitions)
        && owned().into_set().len() == usize_of(partitions)
}
