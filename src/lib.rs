//! An exact model of how Apache Kafka and kaas decide which broker coordinates a consumer group.
//!
//! The core is a pure function of its inputs: no clock, no randomness, no I/O. Time is a
//! parameter, outputs are values, and every change of state is an event with its cause and
//! the rule that caused it.

pub mod analysis;
pub mod assignor;
pub mod base;
pub mod client;
pub mod content;
pub mod input;
pub mod kaas;
pub mod kafka;
pub mod protocol;
pub mod scenario;
pub mod sim;

pub use analysis::{explain, plan, volume};
pub use base::{error, hash};
pub use kaas::{assignment, cluster, command, ownership, routing};
