//! Apache Kafka's classic group coordinator, as the Java implementation of Kafka 4 behaves.
//!
//! Source: apache/kafka 1eb7644. One file per subject, so that each can be read beside its model.

mod api;
pub mod cluster;
pub mod config;
mod context;
mod coordinator;
mod driver;
pub mod group;
mod leaders;
mod member;
mod offsets;
mod rebalance;
pub mod rules;
mod shard;
mod store;
pub mod view;
