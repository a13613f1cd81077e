//! The model of Apache Kafka's group coordinator.
//!
//! Start at [`cluster::Cluster`]. Each broker has one shard per `__consumer_offsets` partition that
//! it leads. The request handlers are in `api`, one file per Kafka API, and in `consumer` for
//! groups of the consumer protocol (KIP-848).
//!
//! Source: Apache Kafka 4.4.0. Each module names the upstream classes that it follows.

mod admin;
mod api;
pub mod cluster;
mod command;
mod committed;
pub mod config;
mod consumer;
mod context;
mod coordinator;
mod driver;
mod elections;
mod group;
pub mod isr;
mod leaders;
mod member;
mod offsets;
mod rebalance;
mod replication;
pub mod rules;
mod shard;
mod store;
mod timers;
mod topics;
pub mod view;

/// The product's name, which is the same in every language.
pub const NAME: &str = "Apache Kafka";
