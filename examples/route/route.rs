//! Prints the coordinator of each group on three kaas brokers, before and after kaas-1 has crashed.
//!
//! Usage: `cargo run --package route GROUP...`

use orrery::Simulation;
use orrery::command::Command::{Kill, Recompute};
use orrery::error::ModelError;
use orrery::sim::{Command, Setup};

fn main() -> Result<(), ModelError> {
    let healthy = Simulation::new(&Setup::Kaas(Default::default()))?;
    let mut crashed = healthy.clone();
    crashed.apply(&Command::Kaas(Kill { broker: "kaas-1".into() }))?;
    crashed.apply(&Command::Kaas(Recompute { apply: None }))?;
    for group in std::env::args().skip(1) {
        let [before, after] = [&healthy, &crashed]
            .map(|own| own.cluster().coordinator_of(&group).unwrap_or_else(|| "none".into()));
        println!("{group}: {before}, then {after}");
    }
    Ok(())
}
