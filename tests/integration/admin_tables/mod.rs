//! Apache Kafka's admin tables: reading, findings, plans and the simulated cluster.

mod analysis;
mod cells;
mod lag;
mod other_tools;
mod reading;

use orrery::input::tables::Tables;

const HEALTHY: [&str; 6] = [
    "offsets-topic",
    "list",
    "list-state-type",
    "describe",
    "members",
    "state",
];

fn fixture(name: &str) -> String {
    crate::support::read(
        &crate::support::tests()
            .join("cases/kafka-tables")
            .join(name),
    )
}

fn healthy(names: &[&str]) -> String {
    names
        .iter()
        .map(|name| fixture(&format!("healthy/{name}.txt")))
        .collect()
}

fn read(text: &str) -> Tables {
    Tables::read([("input", text)]).unwrap_or_else(|error| panic!("{}", error.message().text()))
}
