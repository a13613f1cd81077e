//! Simulated consumers, and the network faults between them and the brokers.
//!
//! Clients are independent of both clusters. The simulation carries requests and responses between
//! them. `docs/SCENARIO.md` describes the client steps.

mod clients;
mod command;
mod consumer;
mod dated_topics;
mod faults;
pub mod impact;
pub mod leader;
mod metadata;
pub mod ownership_log;
pub mod positions;
pub mod rules;
mod totals;

pub use clients::{Clients, RequestHeader};
pub use command::{Command, Direction, Fault, NetworkFault, TrafficFilter};
pub use consumer::{CLOSE_TIMEOUT_MS, longest_batch};
pub use consumer::{Consumer, MemberState, OffsetReset, Pause, Settings, State};
pub use dated_topics::DatedTopics;
pub use impact::{ErrorResponse, Impact, PartitionStats};
pub use metadata::partitions_of;
pub use metadata::{ClusterMetadata, Topics};
pub use positions::Positions;
pub use totals::ImpactTotals;

pub use crate::protocol::api::consumer_group::GroupType as GroupProtocol;

/// Returns the name of one client of a batch.
pub fn numbered(name: &str, number: u64) -> String {
    format!("{name}-{number}")
}
