//! Simulates one group through each kind of coordinator change.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::limits::within;
use orrery_model::base::time::Millis;
use orrery_model::client::{self, ImpactTotals, Settings};
use orrery_model::kaas::command::{Clock, Command, Setup};
use orrery_model::kaas::group::State;
use orrery_model::protocol::Elections;
use orrery_model::sim::Progress;
use orrery_model::sim::{self, Simulation};

/// The consumers that each active group is assumed to have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Consumers {
    /// Consumers per group.
    pub count: u32,
    /// `heartbeat.interval.ms`.
    pub heartbeat_interval_ms: u32,
    /// `session.timeout.ms`.
    pub session_timeout_ms: u32,
    /// `max.poll.interval.ms`.
    pub max_poll_interval_ms: u32,
    /// The partitions of a group that has no committed offsets, or 0 if that is unknown.
    pub partitions: u32,
}

impl Default for Consumers {
    /// Two Java consumers with default settings.
    fn default() -> Self {
        let java = Settings::new(GROUP.into());
        Self {
            count: 2,
            heartbeat_interval_ms: java.heartbeat_interval_ms,
            session_timeout_ms: java.session_timeout_ms,
            max_poll_interval_ms: java.max_poll_interval_ms,
            partitions: 0,
        }
    }
}

/// How a group loses its coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Failover {
    /// The coordinator stops.
    Stopped,
    /// It stops together with the controller, which releases its Lease.
    ControllerShutDown,
    /// It stops together with the controller, whose Lease must expire.
    ControllerKilled,
    /// It keeps running and answers NOT_COORDINATOR.
    Reassigned,
}

/// What one failover costs one group.
#[derive(Clone, Debug)]
pub(super) struct FailoverEstimate {
    /// Error responses to all consumers, by Kafka's error name.
    pub(super) errors: BTreeMap<&'static str, u64>,
    /// The longest time that a partition is unconsumed.
    pub(super) unconsumed_ms: Millis,
    /// The time from the broker change until the group is Stable again.
    pub(super) recovery_ms: Millis,
}

/// A group that the hash places on `COORDINATOR`, and on `FALLBACK` while that is down.
const GROUP: &str = "search";
const COORDINATOR: &str = "kaas-1";
const FALLBACK: &str = "kaas-2";
/// After the first rebalance, and halfway between two liveness checks of the controller.
const FAILURE_AT: Millis = 5_000;

impl Failover {
    pub(super) async fn simulate<P: Progress>(
        self,
        consumers: &Consumers,
        progress: &P,
    ) -> Result<FailoverEstimate, P::Error> {
        let broker = COORDINATOR.to_owned();
        let (is_controller, command) = match self {
            Self::Stopped => (false, Command::Kill { broker }),
            Self::ControllerShutDown => (true, Command::Shutdown { broker }),
            Self::ControllerKilled => (true, Command::Kill { broker }),
            Self::Reassigned => (false, Command::Drain { broker }),
        };
        let mut simulation = stable_group(consumers, is_controller, progress).await?;
        simulation.apply(&sim::Command::Kaas(command))?;
        let limit = 60_000 + 2 * u64::from(consumers.session_timeout_ms);
        run_until_rejoined(&mut simulation, limit, progress, has_recovered).await?;
        let impact = ImpactTotals::of(simulation.impact().values());
        Ok(FailoverEstimate {
            errors: impact.errors,
            unconsumed_ms: impact.longest_unconsumed_ms,
            recovery_ms: simulation.now() - FAILURE_AT,
        })
    }
}

/// Runs until the consumers have recovered, which must happen by the time `limit`.
pub async fn run_until_rejoined<P: Progress>(
    simulation: &mut Simulation,
    limit: Millis,
    progress: &P,
    has_recovered: fn(&Simulation) -> bool,
) -> Result<(), P::Error> {
    let is_done = |simulation: &mut Simulation| {
        simulation.drain_events();
        Ok(has_recovered(simulation))
    };
    if !simulation.run_until(limit, progress, is_done).await?
        && let Some(next) = simulation.next_deadline()
    {
        within("ms for consumers to rejoin", next.at, limit)?;
    }
    Ok(())
}

async fn stable_group<P: Progress>(
    consumers: &Consumers,
    on_controller: bool,
    progress: &P,
) -> Result<Simulation, P::Error> {
    let mut simulation = Simulation::new(&sim::Setup::Kaas(Setup {
        clock: Clock::Auto,
        elections: Elections::Auto,
        controller: on_controller.then(|| COORDINATOR.to_owned()),
        topics: Some([("t".to_owned(), consumers.count)].into()),
        ..Setup::default()
    }))?;
    let settings = Settings {
        heartbeat_interval_ms: consumers.heartbeat_interval_ms,
        session_timeout_ms: consumers.session_timeout_ms,
        max_poll_interval_ms: consumers.max_poll_interval_ms,
        ..Settings::new(Arc::from(GROUP))
    };
    // Padded ids make the consumers rejoin in the order in which they first joined. In another
    // order, one could be given the old member id of another.
    for number in 0..consumers.count {
        progress.step().await?;
        simulation.apply(&sim::Command::Client {
            id: format!("consumer-{number:04}"),
            command: Box::new(client::Command::Start(settings.clone())),
        })?;
    }
    simulation.advance_to(FAILURE_AT)?;
    Ok(simulation)
}

fn has_recovered(simulation: &Simulation) -> bool {
    let cluster = simulation.system().kaas().ok();
    let group = cluster.and_then(|cluster| cluster.group(GROUP, Some(FALLBACK)));
    group.is_some_and(|group| group.state() == State::Stable)
}
