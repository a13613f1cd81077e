//! Which groups can lose committed offsets while kaas' brokers change.
//!
//! A commit that reaches a new coordinator before the first JoinGroup erases the group's other offsets.
//! Which of the two comes first depends on timing, so every group that can move is at risk.

use std::collections::BTreeSet;
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery_model::protocol::rules::Rules;

use super::classes::Groups;
use super::{
    BrokerSelection, Change, ModelError, PlanOptions, PlanStart, ShutdownMode, Uninterrupted,
    complete, kaas,
};

/// The groups whose consumers a plan says to stop before these brokers are restarted in turn.
///
/// # Errors
/// A broker is unknown.
pub fn exposed_by_restart(
    start: &PlanStart,
    brokers: Vec<String>,
    rules: Rules,
) -> Result<BTreeSet<Arc<str>>, ModelError> {
    let options = PlanOptions {
        rules,
        ..PlanOptions::default()
    };
    let changes = [Change::Restart {
        restart: BrokerSelection::These(brokers),
        how: ShutdownMode::default(),
        batch: NonZeroU32::MIN,
    }];
    let (_, facts) = complete(kaas::predict(
        &Groups::of(start, &options),
        &changes,
        &options,
        &Uninterrupted,
    ))?;
    Ok(facts.exposed.iter().map(|id| id.as_str().into()).collect())
}
