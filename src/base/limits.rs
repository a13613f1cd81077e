//! A limit on everything; each has a typed error.

use crate::base::error::ModelError;

/// Refuses more than a limit allows.
///
/// # Errors
/// [`ModelError::TooMany`], which names `what` in the plural.
pub fn within(what: &'static str, got: u64, limit: u64) -> Result<(), ModelError> {
    if got > limit {
        return Err(ModelError::TooMany { what, got, limit });
    }
    Ok(())
}

/// Brokers of a cluster (scenario format, section 10).
pub const BROKERS_MAX: u32 = 64;

/// Consumers that act by themselves in one scenario.
pub const CLIENTS_MAX: u64 = 5_000;

/// Partitions of Kafka's offsets topic; real clusters have 50, rarely some hundred.
pub const OFFSETS_PARTITIONS_MAX: u32 = 10_000;

/// Instants at which something is due between two steps.
pub const INSTANTS_MAX: u64 = 5_000_000;

/// Events of a run (scenario format, section 10).
pub const EVENTS_MAX: u64 = 5_000_000;

/// Brokers up to which counterfactuals are searched.
pub const COUNTERFACTUAL_BROKERS_MAX: u32 = 64;

/// Partitions of all topics that a group may read.
pub const PARTITIONS_MAX: u64 = 1_000_000;

/// Steps of a plan.
pub const PLAN_STEPS_MAX: u64 = 1_000;

/// Virtual ms of a run: ten years (scenario format).
pub const TIME_MAX: u64 = 315_576_000_000;
