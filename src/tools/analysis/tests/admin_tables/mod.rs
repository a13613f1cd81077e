//! Apache Kafka's admin tables: reading, findings and plans.

mod analysis;
mod availability;
mod cells;
pub mod damage;
mod elections;
mod lag;
mod other_tools;
mod reading;

use orrery_input::tables::Tables;

const HEALTHY: [&str; 6] =
    ["offsets-topic", "list", "list-state-type", "describe", "members", "state"];

pub fn fixture(name: &str) -> String {
    orrery_testing::read(&orrery_testing::tests().join("cases/kafka-tables").join(name))
}

fn healthy(names: &[&str]) -> String {
    names.iter().map(|name| fixture(&format!("healthy/{name}.txt"))).collect()
}

fn read(text: &str) -> Tables {
    Tables::read([("input", text)]).unwrap_or_else(|error| panic!("{}", error.message().text()))
}
