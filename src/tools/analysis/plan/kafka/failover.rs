//! Simulates one consumer through each kind of leader change. A Kafka group keeps its members when
//! its coordinator moves, so its consumers recover independently of each other.

use std::collections::BTreeMap;

use orrery_measure::plan::failover::{Consumers, run_until_rejoined};
use orrery_measure::plan::impact::{ErrorCount, Impact};
use orrery_model::base::collect::Collect;
use orrery_model::base::error::ModelError;
use orrery_model::base::time::Millis;
use orrery_model::client::{self, Settings, State};
use orrery_model::kafka::cluster::{Command, Setup};
use orrery_model::kafka::config::Config;
use orrery_model::protocol::Elections;
use orrery_model::sim::{self, Progress, Simulation};

use super::PlannedGroup;
use super::leadership::Action;

pub(super) struct Estimates(BTreeMap<Action, Estimate>);

/// What a consumer has gone through.
struct Estimate {
    errors: BTreeMap<&'static str, u64>,
    /// How often it joined the group again.
    rejoins: u32,
    unconsumed_ms: Millis,
    elapsed_ms: Millis,
}

impl Estimates {
    pub async fn simulate<P: Progress>(
        actions: impl Iterator<Item = Action>,
        consumers: &Consumers,
        progress: &P,
    ) -> Result<Self, P::Error> {
        let mut estimates = BTreeMap::new();
        for action in actions.into_set() {
            estimates.insert(action, failover(action, consumers, progress).await?);
        }
        Ok(Self(estimates))
    }

    /// Adds the impact of moving one group.
    pub fn charge(&self, action: Action, group: &PlannedGroup, impact: &mut Impact) {
        let Some(estimate) = self.0.get(&action) else {
            return;
        };
        impact.rebalances += estimate.rejoins;
        impact.unmeasured_rebalances += u32::from(group.consumed == 0) * estimate.rejoins;
        impact.unowned_seconds += (estimate.unconsumed_ms * group.consumed).div_ceil(1000);
        impact.recovery_seconds = impact.recovery_seconds.max(estimate.elapsed_ms.div_ceil(1000));
        for (error, per_consumer) in &estimate.errors {
            let count = per_consumer * u64::from(group.consumers);
            match impact.refusals.iter_mut().find(|known| known.error == *error) {
                Some(known) => known.count += count,
                None => impact.refusals.push(ErrorCount { error, count }),
            }
        }
    }
}

async fn failover<P: Progress>(
    action: Action,
    consumers: &Consumers,
    progress: &P,
) -> Result<Estimate, P::Error> {
    let mut simulation = stable_consumer(consumers)?;
    let before = simulation.clone();
    let broker = COORDINATOR.to_owned();
    simulation.apply(&sim::Command::Kafka(match action {
        Action::Kill => Command::Kill { broker },
        _ => Command::Demote { broker },
    }))?;
    if matches!(action, Action::Shutdown | Action::Remove) {
        simulation.advance_to(simulation.now() + HANDOVER_MS)?;
        let broker = COORDINATOR.to_owned();
        simulation.apply(&sim::Command::Kafka(Command::Shutdown { broker }))?;
    }
    let limit = 60_000 + 3 * u64::from(consumers.session_timeout_ms);
    run_until_rejoined(&mut simulation, limit, progress, has_recovered).await?;
    let impact = simulation.impact_since(&before);
    Ok(Estimate {
        errors: impact.errors,
        rejoins: assignments_received(&simulation) - assignments_received(&before),
        unconsumed_ms: impact.unconsumed_ms,
        elapsed_ms: simulation.now() - before.now(),
    })
}

fn stable_consumer(consumers: &Consumers) -> Result<Simulation, ModelError> {
    let config = Config { offsets_topic_num_partitions: 1, ..Config::default() };
    let joined_at = config.group_initial_rebalance_delay_ms;
    let mut simulation = Simulation::new(&sim::Setup::Kafka(Setup {
        brokers: [COORDINATOR, "b1", "b2"].map(str::to_owned).into(),
        topics: [("t".to_owned(), 1)].into(),
        elections: Elections::Auto,
        config,
        ..Setup::default()
    }))?;
    let settings = Settings {
        heartbeat_interval_ms: consumers.heartbeat_interval_ms,
        session_timeout_ms: consumers.session_timeout_ms,
        max_poll_interval_ms: consumers.max_poll_interval_ms,
        ..Settings::new(GROUP.into())
    };
    simulation.apply(&sim::Command::Client {
        id: CONSUMER.to_owned(),
        command: Box::new(client::Command::Start(settings)),
    })?;
    // Just after a heartbeat, the consumer takes longest to notice a move.
    simulation
        .advance_to(Millis::from(joined_at) + Millis::from(consumers.heartbeat_interval_ms))?;
    Ok(simulation)
}

fn has_recovered(simulation: &Simulation) -> bool {
    simulation.clients().get(CONSUMER).is_some_and(|consumer| {
        consumer.state() == State::Stable
            && consumer.coordinator().is_some_and(|id| &**id != COORDINATOR)
    })
}

fn assignments_received(simulation: &Simulation) -> u32 {
    let consumer = simulation.clients().get(CONSUMER);
    consumer.map_or(0, orrery_model::client::Consumer::assignments_received)
}

/// In a controlled shutdown, a broker serves requests until its next heartbeat to the controller.
const HANDOVER_MS: Millis = 2_000;
const GROUP: &str = "group";
const CONSUMER: &str = "consumer";
const COORDINATOR: &str = "b0";
