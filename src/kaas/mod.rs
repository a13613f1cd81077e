//! kaas: routing by hash, entries in `assignment.json`, the controller and the takeover sweep; and the
//! coordinators of groups and transactions, with their offsets and slot files.
//!
//! Source: kaas-rs/kaas 44f5471. One file per subject, so that each can be read beside its model.

mod api;
pub mod assignment;
pub mod cluster;
pub mod command;
pub(crate) mod context;
pub mod controller;
pub mod coordinator;
pub mod files;
pub mod group;
mod manager;
mod member;
pub mod movement;
mod offset_store;
pub mod offsets;
pub mod ownership;
pub mod placement;
mod rebalance;
pub mod routing;
pub mod rules;
pub mod takeover;
pub mod transaction_files;
pub(crate) mod transactions;
