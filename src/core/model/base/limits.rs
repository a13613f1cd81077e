//! Limits on the size of inputs and simulations.

use crate::base::error::ModelError;

/// Checks that `got` does not exceed `limit`.
///
/// # Errors
/// [`ModelError::TooMany`], which names `what` in the plural.
pub fn within(what: &'static str, got: u64, limit: u64) -> Result<(), ModelError> {
    if got > limit {
        return Err(ModelError::TooMany { what, got, limit });
    }
    Ok(())
}

/// Maximum number of group and partition entries in an `assignment.json`.
pub const ASSIGNMENT_ENTRIES_MAX: u32 = 3_000_000;

/// Maximum number of JSON values in a file of a volume, not counting those entries.
pub const VOLUME_FILE_VALUES_MAX: u32 = 2_000_000;

/// Number of committed offsets in a volume after which no further offsets file is decoded.
pub const VOLUME_OFFSETS_MAX: u64 = 6_000_000;

/// Maximum number of values in any other JSON text.
pub const JSON_VALUES_MAX: u32 = 8_000_000;

/// Maximum number of ids, or cells of a table, in a list.
pub const LIST_IDS_MAX: u64 = 3_000_000;

/// Maximum number of lines in a file of Kafka's admin tables.
pub const TABLE_LINES_MAX: u64 = 1_000_000;

/// Maximum number of brokers in a cluster.
pub const BROKERS_MAX: u32 = 64;

/// Maximum number of simulated clients in a scenario.
pub const CLIENTS_MAX: u64 = 5_000;

/// Maximum number of `__consumer_offsets` partitions. Kafka's default is 50.
pub const OFFSETS_PARTITIONS_MAX: u32 = 10_000;

/// Maximum number of deadlines in one advance of time or, with simulated clients, in a whole run.
pub const INSTANTS_MAX: u64 = 5_000_000;

/// Maximum number of events in a run.
pub const EVENTS_MAX: u64 = 5_000_000;

/// Maximum number of brokers for a counterfactual search.
pub const COUNTERFACTUAL_BROKERS_MAX: u32 = 64;

/// Maximum total number of partitions that a group subscribes to.
pub const PARTITIONS_MAX: u64 = 1_000_000;

/// Maximum number of consumers in a rolling deployment.
pub const DEPLOYMENT_CONSUMERS_MAX: u32 = 100;

/// Maximum number of heartbeats in a rolling deployment under one protocol.
pub const DEPLOYMENT_HEARTBEATS_MAX: u64 = 500_000;

/// Maximum number of steps in a plan.
pub const PLAN_STEPS_MAX: u64 = 1_000;

/// Maximum virtual time in milliseconds: ten years.
pub const TIME_MAX: u64 = 315_576_000_000;
