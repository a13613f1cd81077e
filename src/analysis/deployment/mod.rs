//! Compares one rolling deployment of consumers under the eager, cooperative and consumer protocols.
//!
//! ```
//! use orrery::analysis::deployment::{Deployment, compare};
//!
//! let comparison = compare(&Deployment { consumers: 3, ..Deployment::default() })?;
//! let (eager, cooperative) = (&comparison.outcomes[0], &comparison.outcomes[1]);
//! assert!(cooperative.revoked < eager.revoked);
//! # Ok::<(), orrery::base::error::ModelError>(())
//! ```

mod measure;
mod parse;
mod script;
mod verdict;

use serde::Serialize;

pub use self::parse::parse_deployment;
use crate::base::error::ModelError;
use crate::base::messages::{Message, localize_fields};
use crate::base::time::Millis;
use crate::scenario::Flavor;
use crate::sim::{Progress, Uninterrupted, complete};

/// A group whose consumers restart one at a time.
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
    /// The time between a consumer's calls to `poll`, or 0 to poll continuously.
    pub poll_ms: u32,
    /// The time that `onPartitionsAssigned` takes for each added partition.
    pub assign_ms: u32,
    /// The time that `onPartitionsRevoked` takes for each partition.
    pub revoke_ms: u32,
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
            static_members: false,
            kill: false,
        }
    }
}

/// How a group rebalances.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, strum::IntoStaticStr)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum RebalanceProtocol {
    /// The classic protocol with the range assignor.
    Eager,
    /// The classic protocol with the cooperative-sticky assignor.
    Cooperative,
    /// The consumer protocol with the uniform assignor.
    Consumer,
}

impl RebalanceProtocol {
    const ALL: [Self; 3] = [Self::Eager, Self::Cooperative, Self::Consumer];

    /// Returns the name used in results.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// The result of [`compare`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct DeploymentComparison {
    /// Names the protocols with the least unconsumed time, of those under which the group recovers.
    /// Protocols whose ranges overlap are a tie.
    #[serde(serialize_with = "Message::as_text")]
    pub headline: Message,
    /// One for each protocol under which the group does not recover.
    #[serde(serialize_with = "Message::as_texts")]
    pub warnings: Vec<Message>,
    /// What was simulated.
    #[serde(serialize_with = "Message::as_texts")]
    pub assumptions: Vec<Message>,
    /// Eager, cooperative and consumer, in this order.
    pub outcomes: Vec<Outcome>,
}

localize_fields!(DeploymentComparison: headline, warnings, assumptions);

/// The impact under one protocol, from the first stop to the end of the simulation.
///
/// The deployment runs with several phases of the consumers' timers. Except for the range, the
/// fields describe the run with the median unconsumed time, or a run that did not recover.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Outcome {
    /// The protocol.
    pub protocol: RebalanceProtocol,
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
    let mut outcomes = Vec::new();
    for protocol in RebalanceProtocol::ALL {
        outcomes.push(measure::simulate(deployment, protocol, progress).await?);
    }
    Ok(DeploymentComparison {
        headline: verdict::headline(&outcomes),
        warnings: outcomes.iter().filter_map(verdict::warning).collect(),
        assumptions: verdict::assumptions(deployment),
        outcomes,
    })
}
