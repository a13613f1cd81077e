//! The detectors for one snapshot of a kaas volume.

pub(crate) mod activity;
pub(crate) mod assignment;
pub(crate) mod brokers;
pub(crate) mod counts;
mod entries;
mod exposure;
mod health;
pub(crate) mod list;
mod markers;
pub(crate) mod names;
mod offsets;
pub(crate) mod rollback;
pub(crate) mod scan;
pub(crate) mod scanner;
mod staged;
pub(crate) mod transactions;
mod unicode;
