//! Compares one rolling deployment of consumers under the eager, cooperative and consumer protocols.
//!
//! ```
//! use orrery_measure::deployment::{Deployment, compare};
//!
//! let comparison = compare(&Deployment { consumers: 3, ..Deployment::default() })?;
//! let (eager, cooperative) = (&comparison.outcomes[0], &comparison.outcomes[1]);
//! assert!(cooperative.revoked < eager.revoked);
//! # Ok::<(), orrery_model::base::error::ModelError>(())
//! ```

mod answer;
mod measure;
mod options;
mod parse;
mod script;
mod verdict;

use std::cell::Cell;

use orrery_model::base::cast::u64_of;
use orrery_model::base::error::ModelError;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client::ownership_log::OwnershipLog;
use orrery_model::localize_fields;
use orrery_model::sim::{Progress, Uninterrupted, complete};
use orrery_scenario::Flavor;
pub use orrery_scenario::RebalanceProtocol;
use serde::Serialize;

pub use self::options::Options;
pub use self::parse::parse_deployment;
pub use self::parse::parse_options;
pub use self::script::GROUP;
use crate::answer::{Answer, sentence, then};
pub use crate::experiment::POLL_VARIATION_PERCENT;
use crate::experiment::{Assumption, ConsumerExperiment, Table, Turn, opposite_variation};
use crate::keys;
use crate::ownership::{Ownership, Workload};

/// How much of the time before the first restart a history includes.
const LEAD_IN_MS: Millis = 10_000;

/// A group whose consumers restart in batches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Deployment {
    /// The system that coordinates the group.
    pub flavor: Flavor,
    /// The number of consumers.
    pub consumers: u32,
    /// The partitions of the group's topic.
    pub partitions: u32,
    /// The time from a consumer's stop to its start.
    pub downtime_ms: u32,
    /// The least time from a consumer's start to the next one's stop.
    pub pause_ms: u32,
    /// The mean time between a consumer's calls to `poll`, or 0 to poll continuously. Each is up to 30 % shorter or longer.
    pub poll_ms: u32,
    /// The time that `onPartitionsAssigned` takes for each added partition.
    pub assign_ms: u32,
    /// The time that `onPartitionsRevoked` takes for each partition.
    pub revoke_ms: u32,
    /// `session.timeout.ms`, or `group.consumer.session.timeout.ms` under the consumer protocol.
    pub session_timeout_ms: u32,
    /// `heartbeat.interval.ms` and `group.consumer.heartbeat.interval.ms`, whose defaults differ.
    pub heartbeat_interval_ms: Option<u32>,
    /// `max.poll.interval.ms`.
    pub max_poll_interval_ms: u32,
    /// How many consumers restart together.
    pub batch: u32,
    /// Whether a new consumer starts first, and the one that it replaces stops `downtime_ms` later.
    pub surge: bool,
    /// The rates from which the figure computes the lag. Without records, a cooperative rebalance needs fewer polls.
    pub workload: Workload,
    /// Whether to simulate both dynamic and static members.
    pub compare_static: bool,
    /// Whether each consumer has a `group.instance.id`.
    pub static_members: bool,
    /// Whether consumers are killed instead of closed.
    pub kill: bool,
}

impl Default for Deployment {
    fn default() -> Self {
        Self {
            flavor: Flavor::Kafka,
            consumers: 6,
            partitions: 24,
            downtime_ms: 10_000,
            pause_ms: 20_000,
            poll_ms: 1_000,
            assign_ms: 0,
            revoke_ms: 0,
            session_timeout_ms: 45_000,
            heartbeat_interval_ms: None,
            max_poll_interval_ms: 300_000,
            batch: 1,
            surge: false,
            workload: Workload::default(),
            compare_static: false,
            static_members: false,
            kill: false,
        }
    }
}

/// The result of [`compare`].
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "DeploymentOutcomes"))]
pub struct DeploymentComparison {
    /// Names the protocols with the least unconsumed time, of those under which the group recovers.
    /// Protocols whose ranges overlap are a tie, and a winner that depends on how batches vary is
    /// named with that condition. It also states the [turn](Self::turn).
    #[serde(skip)]
    pub headline: Message,
    /// One for each protocol under which the group does not recover.
    #[serde(skip)]
    pub warnings: Vec<Message>,
    /// What was simulated.
    #[serde(skip)]
    pub assumptions: Vec<Message>,
    /// Eager, cooperative and consumer, in this order. With `compare_static`, first with dynamic
    /// members and then with static ones.
    pub outcomes: Vec<Outcome>,
    /// Where the ranking by median turns. `None` if it does not up to 1 s, and with `compare_static`.
    pub turn: Option<ProtocolTurn>,
    /// The deployment that was simulated.
    #[serde(skip)]
    pub deployment: Deployment,
    /// Its columns are the outcomes.
    #[serde(skip)]
    experiment: ConsumerExperiment,
}

localize_fields!(DeploymentComparison: headline, warnings, assumptions);

/// The time to take over a partition at which another protocol becomes the best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct ProtocolTurn {
    /// The value of [`Deployment::assign_ms`], interpolated between runs at 0, 100 and 1,000 ms.
    pub assign_ms: u32,
    /// The best protocol if taking over a partition takes less than `assign_ms`.
    pub below: RebalanceProtocol,
    /// The protocol that beats `below` if taking over a partition takes longer.
    pub above: RebalanceProtocol,
}

/// The impact under one protocol, from the first stop to the end of the simulation.
///
/// The deployment runs with several phases of the consumers' timers. Except for the range, the
/// fields describe the run with the median unconsumed time, or a run that did not recover.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "DeploymentOutcome"))]
#[serde(rename_all = "camelCase")]
pub struct Outcome {
    /// The protocol.
    pub protocol: RebalanceProtocol,
    /// Whether the members are static.
    pub static_members: bool,
    /// Whether all consumers end up stable, with one owner for each partition.
    pub recovered: bool,
    /// The error that terminated a consumer, if any.
    pub error: Option<&'static str>,
    /// The time without a consumer, summed over all partitions.
    pub unconsumed_ms: Millis,
    /// The least `unconsumed_ms` of all runs.
    pub min_unconsumed_ms: Millis,
    /// The greatest `unconsumed_ms` of all runs.
    pub max_unconsumed_ms: Millis,
    /// The largest share of one partition in `unconsumed_ms`.
    pub worst_partition_ms: Millis,
    /// The number of new generations or target assignments.
    pub rebalances: u64,
    /// How many partitions were revoked by consumers that kept running.
    pub revoked: u64,
    /// How often a partition was assigned to a different consumer.
    pub moved: u64,
    /// The text of the scenario that was run.
    pub scenario: String,
    repeated_records: Option<u64>,
    #[serde(skip)]
    history: RunRecord,
}

/// What the figure needs of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
struct RunRecord {
    log: OwnershipLog,
    end: Millis,
    phase: u64,
    options: Options,
    restarts: Vec<Restart>,
    /// Whether a consumer left because it did not poll in time.
    exceeded_poll_interval: bool,
}

/// The replacement of one consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Restart {
    /// The consumer that stops.
    pub old: String,
    /// The consumer that starts. Its id is the same unless the deployment surges.
    pub new: String,
    /// When the old one stops.
    pub stop: Millis,
    /// When the new one starts.
    pub start: Millis,
}

impl Outcome {
    /// Who consumed each partition in the run that the other fields describe.
    #[must_use]
    pub fn ownership(&self) -> Ownership {
        let first = self.restarts().first().map_or(0, |first| first.start.min(first.stop));
        Ownership::of_log(&self.history.log, GROUP, self.history.end)
            .since(first.saturating_sub(LEAD_IN_MS))
    }

    /// The records that are processed twice in that run. `None` without auto-commit, or if the
    /// topic is empty, the group does not recover, or the run is too large.
    #[must_use]
    pub const fn repeated_records(&self) -> Option<u64> {
        self.repeated_records
    }

    /// The restarts of that run, in order.
    #[must_use]
    pub fn restarts(&self) -> &[Restart] {
        &self.history.restarts
    }

    /// The protocol, and the membership if it is static.
    #[must_use]
    pub fn title(&self) -> Message {
        title(self.protocol, self.static_members)
    }
}

fn title(protocol: RebalanceProtocol, is_static: bool) -> Message {
    match is_static {
        true => Message::new(keys::FIGURE_STATIC_RUN).with("protocol", vec![protocol.title()]),
        false => protocol.title(),
    }
}

/// Simulates the deployment under each protocol.
///
/// # Errors
/// The deployment exceeds a limit.
pub fn compare(deployment: &Deployment) -> Result<DeploymentComparison, ModelError> {
    complete(compare_with_progress(deployment, &Uninterrupted))
}

/// Like [`compare`], and awaits `progress` at each simulated step.
///
/// # Errors
/// The deployment exceeds a limit, or `progress` fails.
pub async fn compare_with_progress<P: Progress>(
    deployment: &Deployment,
    progress: &P,
) -> Result<DeploymentComparison, P::Error> {
    compare_options(&(*deployment).into(), progress, &|_, _| {}).await
}

/// Like [`compare_with_progress`], with all options.
pub async fn compare_options<P: Progress>(
    options: &Options,
    progress: &P,
    on_run: &impl Fn(u64, u64),
) -> Result<DeploymentComparison, P::Error> {
    let (deployment, percent) = (&options.deployment, options.poll_variation_percent);
    deployment.check()?;
    let runs_of = |probe: &Deployment, phases: &[u64]| {
        u64_of(phases.len() * probe.memberships().len() * RebalanceProtocol::ALL.len())
    };
    let all_phases = |probe: &Deployment| Vec::from_iter(0..probe.phases());
    // The search for the turn usually takes one more comparison.
    let expected = runs_of(deployment, &all_phases(deployment))
        * if deployment.compare_static { 1 } else { 2 }
        + runs_of(deployment, &deployment.opposite_variation_phases());
    let done = Cell::new(0);
    let report_run = |total| on_run(done.replace(done.get() + 1) + 1, total);
    let simulate = async |probe: Deployment, poll_variation_percent, phases: &[u64]| {
        let (total, mut outcomes) =
            (expected.max(done.get() + runs_of(&probe, phases)), Vec::new());
        for deployment in probe.memberships() {
            let variant = Options { deployment, poll_variation_percent, ..*options };
            for protocol in RebalanceProtocol::ALL {
                let on_phase = || report_run(total);
                outcomes
                    .push(measure::simulate(&variant, protocol, phases, progress, on_phase).await?);
            }
        }
        let (columns, outcomes): (Vec<_>, Vec<_>) = outcomes.into_iter().unzip();
        Ok::<_, P::Error>((Table { columns }, outcomes))
    };
    let (table, mut outcomes) = simulate(*deployment, percent, &all_phases(deployment)).await?;
    for outcome in &mut outcomes {
        outcome.repeated_records = measure::repeats(outcome, progress).await?;
    }
    let phases = deployment.opposite_variation_phases();
    if !ConsumerExperiment::has_winner(&table) {
        // The announced total includes the skipped runs, so they are reported as done.
        for _ in 0..runs_of(deployment, &phases) {
            report_run(expected);
        }
    }
    let takeover_ms = (!deployment.compare_static).then_some(deployment.assign_ms);
    let experiment = ConsumerExperiment::run(table, takeover_ms, async |assumption| {
        let (probe, percent, phases) = match assumption {
            Assumption::OtherBatches => (*deployment, opposite_variation(percent), phases.clone()),
            Assumption::Takeover(_) if deployment.compare_static => return Ok(Table::default()),
            Assumption::Takeover(assign_ms) => {
                let probe = Deployment { assign_ms, ..*deployment };
                (probe, percent, all_phases(&probe))
            }
        };
        if phases.is_empty() || probe.check().is_err() {
            return Ok(Table::default());
        }
        Ok::<_, P::Error>(simulate(probe, percent, &phases).await?.0)
    })
    .await?;
    let protocol = |index: usize| RebalanceProtocol::ALL.get(index).copied();
    let mut comparison = DeploymentComparison {
        deployment: *deployment,
        headline: keys::DEPLOYMENT_SUBJECT.into(),
        warnings: outcomes
            .iter()
            .filter_map(|outcome| verdict::warning(deployment, outcome))
            .collect(),
        assumptions: verdict::assumptions(options),
        turn: match experiment.turn {
            Turn::At { assign_ms, below, above } => protocol(below)
                .zip(protocol(above))
                .map(|(below, above)| ProtocolTurn { assign_ms, below, above }),
            Turn::NotUpTo(_) | Turn::Unknown => None,
        },
        outcomes,
        experiment,
    };
    let Answer { conclusion, reason, limits, .. } = comparison.answer();
    comparison.headline = reason.into_iter().chain(limits).fold(sentence(conclusion), then);
    Ok(comparison)
}
