//! The parts of the Diagnose view that only Apache Kafka's admin tables have.

pub mod group;
pub mod input;
pub mod lists;
