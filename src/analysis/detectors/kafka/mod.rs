//! The detectors for one snapshot of Apache Kafka.

pub(crate) mod checks;
pub(crate) mod controllers;
pub(crate) mod lag;
pub(crate) mod replication;
pub(crate) mod settings;
