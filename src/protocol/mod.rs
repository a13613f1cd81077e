//! What both systems share: requests, responses, error codes and events.

pub mod api;
mod cluster;
pub mod consumer_protocol;
pub mod event;
pub mod handler;
pub mod rules;

pub use cluster::{Cluster, Elections};
