//! Runs a deployment's scenario and measures its impact.

use std::collections::BTreeSet;

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::client::{Consumer, State};
use orrery_model::protocol::Timer;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Cause, Event, EventKind};
use orrery_model::sim::{Progress, Simulation};

use super::script::Records;
use super::{Options, Outcome, RebalanceProtocol, Restart, RunRecord};
use crate::ownership::impact::RunImpact;

/// What the events of a part of the scenario add up to.
#[derive(Default)]
struct EventCounts {
    generations: BTreeSet<i32>,
    revoked: u64,
    exceeded_poll_interval: bool,
}

/// Runs these phases. Returns the median run, or one that did not recover, with the range of all.
pub(super) async fn simulate<P: Progress>(
    options: &Options,
    protocol: RebalanceProtocol,
    phases: &[u64],
    progress: &P,
    on_phase: impl Fn(),
) -> Result<Outcome, P::Error> {
    let mut runs = Vec::new();
    for phase in phases {
        on_phase();
        runs.push(run(options, protocol, *phase, progress).await?);
    }
    let mut times: Vec<_> = runs.iter().map(|run| run.unconsumed_ms).collect();
    times.sort();
    let median = times.get(times.len() / 2);
    let failed = runs.iter().position(|run| !run.recovered);
    let typical = runs
        .iter()
        .position(|run| Some(&run.unconsumed_ms) == median);
    Ok(Outcome {
        min_unconsumed_ms: times.first().copied().unwrap_or_default(),
        max_unconsumed_ms: times.last().copied().unwrap_or_default(),
        ..runs.swap_remove(failed.or(typical).unwrap_or_default())
    })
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
        .play_across(deployment.settling_ms(), progress)
        .await?
        .map(|simulation| RunImpact::of(&simulation).total.repeated_records);
    Ok(after
        .zip(before)
        .map(|(after, before)| after.saturating_sub(before)))
}

async fn run<P: Progress>(
    options: &Options,
    protocol: RebalanceProtocol,
    phase: u64,
    progress: &P,
) -> Result<Outcome, P::Error> {
    let deployment = options.deployment;
    let mut scenario = deployment.scenario(protocol, phase, options, Records::Uncounted)?;
    let (text, restarts) = (scenario.to_text(), deployment.restarts(phase));
    // The last step allows for the slowest listeners. Nothing is added once the group is quiet.
    let end = scenario.steps.pop().map_or(0, |last| last.at);
    let [mut before, mut simulation] = scenario
        .play_across(deployment.settling_ms(), progress)
        .await?;
    let mut is_quiet = false;
    while !is_quiet && simulation.now() < end {
        let revision = simulation.clients().revision();
        simulation
            .run_to(end.min(simulation.now() + deployment.quiet_ms()), progress)
            .await?;
        is_quiet = simulation.clients().revision() == revision
            && has_recovered(&started(&simulation, &restarts), deployment.partitions);
    }
    let impact = simulation.impact_since(&before);
    let [earlier, counts] = [&mut before, &mut simulation].map(EventCounts::drain);
    let (clients, consumers) = (simulation.clients(), started(&simulation, &restarts));
    let failed = consumers
        .iter()
        .find(|consumer| matches!(consumer.state(), State::Dead | State::Fenced));
    Ok(Outcome {
        protocol,
        static_members: deployment.static_members,
        recovered: has_recovered(&consumers, deployment.partitions),
        error: failed
            .and_then(|consumer| consumer.last_error())
            .map(ErrorCode::as_str),
        unconsumed_ms: impact.unconsumed_ms,
        min_unconsumed_ms: impact.unconsumed_ms,
        max_unconsumed_ms: impact.unconsumed_ms,
        worst_partition_ms: impact.longest_unconsumed_ms,
        rebalances: u64_of(counts.generations.difference(&earlier.generations).count()),
        revoked: counts.revoked,
        moved: impact.moved,
        scenario: text,
        repeated_records: None,
        opposite_variation_ms: None,
        history: RunRecord {
            log: clients.ownership_log().clone(),
            end,
            phase,
            options: *options,
            restarts,
            exceeded_poll_interval: earlier.exceeded_poll_interval || counts.exceeded_poll_interval,
        },
    })
}

fn started<'s>(simulation: &'s Simulation, restarts: &[Restart]) -> Vec<&'s Consumer> {
    let ids = restarts.iter().map(|restart| &restart.new);
    ids.filter_map(|id| simulation.clients().get(id)).collect()
}

fn has_recovered(consumers: &[&Consumer], partitions: u32) -> bool {
    let owned = || consumers.iter().flat_map(|consumer| consumer.consumed());
    consumers
        .iter()
        .all(|consumer| consumer.state() == State::Stable)
        && owned().count() == usize_of(partitions)
        && owned().collect::<BTreeSet<_>>().len() == usize_of(partitions)
}

impl EventCounts {
    fn drain(simulation: &mut Simulation) -> Self {
        let mut counts = Self::default();
        for event in simulation.drain_events() {
            counts.add(&event);
        }
        counts
    }

    fn add(&mut self, event: &Event) {
        let timer = Timer::MaxPollInterval;
        self.exceeded_poll_interval |= event.because == Cause::Timer { timer };
        match &event.what {
            EventKind::ClientJoined { generation, .. }
            | EventKind::TargetAssigned {
                epoch: generation, ..
            } => {
                self.generations.insert(*generation);
            }
            EventKind::PartitionsGivenUp { partitions } if event.because != Cause::Command => {
                self.revoked += u64_of(partitions.len());
            }
            _ => {}
        }
    }
}
