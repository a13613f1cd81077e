//! The impact on simulated consumers, as `Cluster` and a scenario's result return it.

use orrery_model::sim::Simulation;
use orrery_results::simulation;
use orrery_scenario::NoFailover;

use crate::messages::format_message;

/// `switch` selects how the caller switches automatic failover on: "cluster" or "scenario".
pub fn no_failover(simulation: &Simulation, switch: &str) -> Option<simulation::NoFailover> {
    let NoFailover { groups, is_switched_off } = NoFailover::of(simulation)?;
    let remedy = if is_switched_off { switch } else { "restart" };
    let names = vec!["count".to_owned(), "remedy".to_owned()];
    let values = vec![groups.len().to_string(), remedy.to_owned()];
    let message = format_message("impact-no-failover", "en", names, values).unwrap_or_default();
    Some(simulation::NoFailover { groups, message })
}
