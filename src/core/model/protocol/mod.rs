//! What both systems share: requests, responses, error codes, groups, timers and events.

pub mod api;
mod cluster;
pub mod consumer_protocol;
pub mod design;
pub mod event;
pub mod group;
pub mod handler;
pub mod rules;
mod timer;
mod trace;
pub mod version;

pub use cluster::{Cluster, Elections};
pub use timer::Timer;
