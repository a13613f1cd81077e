//! The model of kaas, a Kafka-compatible broker that keeps its state in files on a shared volume.
//!
//! kaas has no `__consumer_offsets` topic. The [`controller`] writes `assignment.json`, and each
//! broker derives a group's coordinator from it ([`ownership`], [`routing`]). Membership exists only
//! in the coordinator's memory; committed offsets and transactions are files.
//!
//! Start at [`cluster::Cluster`]. The request handlers are in `api`, one file per Kafka API.
//!
//! Source: kaas-rs/kaas 44f5471, which is 0.3.7. Each module names the upstream files that it follows.
//! [`Behaviour`](crate::protocol::version::Behaviour) has all that differs in later releases.

pub mod acks;
mod api;
pub mod assignment;
pub mod cluster;
pub mod command;
pub(crate) mod context;
pub mod controller;
pub mod coordinator;
pub mod file_names;
pub mod files;
pub mod group;
mod lost_offsets;
mod manager;
mod markers;
mod member;
pub mod movement;
mod offset_store;
pub mod offsets;
pub mod ownership;
pub mod placement;
mod rebalance;
pub mod routing;
pub mod rules;
pub mod sweep;
pub mod transaction_files;
pub mod transactions;
pub mod versions;

/// The product's name, which is the same in every language.
pub const NAME: &str = "kaas";
/// How long the first rebalance of a group waits for further members.
pub const INITIAL_DELAY_MS: u32 = 3000;
