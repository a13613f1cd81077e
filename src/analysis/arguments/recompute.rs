//! The arguments and result of an assignment recompute.

use std::sync::Arc;

use serde::Deserialize;

use super::ArgumentError;
use super::syntax::{HealthName, read};
use crate::base::json;
use crate::kaas::assignment::{Assignment, BrokerRow, Health};
use crate::kaas::controller::{Inputs, Recompute, recompute};
use crate::protocol::rules::Rules;
use crate::scenario;

/// Computes the next assignment from
/// `{brokers: [{id, health, lastSeen?}], reported: [groupId], generatedAt?, controller?}`.
///
/// The version is incremented. The controller epoch, the partitions and omitted fields are carried
/// over from `previous`.
///
/// # Errors
/// The inputs are malformed.
pub fn recompute_text(
    previous: Option<&Assignment>,
    inputs: &str,
    rules: &Rules,
) -> Result<Recompute, ArgumentError> {
    let inputs: InputsArgument = read(&json::parse(inputs)?, |node| node.parse())?;
    let old = previous.cloned().unwrap_or_default();
    let generated_at = inputs.generated_at.unwrap_or(old.generated_at);
    let controller = inputs.controller.unwrap_or(old.controller);
    let rows = inputs.brokers.into_iter().filter_map(|broker| {
        Some(BrokerRow {
            id: broker.id,
            health: Health::from_word(&broker.health.0)?,
            last_seen: broker.last_seen.unwrap_or_else(|| generated_at.clone()),
            extra: Vec::new(),
        })
    });
    let inputs = Inputs {
        previous,
        rows: rows.collect(),
        reported: inputs.reported.into_iter().collect(),
        partitions: old.partitions,
        controller_epoch: old.controller_epoch,
        version: old.assignment_version.saturating_add(1),
        generated_at,
        controller,
    };
    Ok(recompute(inputs, rules))
}

/// An assignment as JSON for JavaScript: whole numbers beyond 2^53-1 are strings of digits.
#[must_use]
pub fn for_javascript(assignment: &Assignment) -> String {
    scenario::for_javascript(&assignment.to_json()).to_text()
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct InputsArgument {
    brokers: Vec<BrokerArgument>,
    reported: Vec<Arc<str>>,
    generated_at: Option<String>,
    controller: Option<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct BrokerArgument {
    id: String,
    health: HealthName,
    last_seen: Option<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_recompute_carries_over_what_it_does_not_touch() {
        let previous = r#"{"controllerEpoch":3,"assignmentVersion":7,"generatedAt":"t","controller":"kaas-0",
            "brokers":[],"partitions":[{"topic":"t","partition":0,"broker":"kaas-0","epoch":1,"role":"leader"}]}"#;
        let inputs = r#"{"brokers":[{"id":"kaas-0","health":"alive"}],"reported":["g"]}"#;
        let previous = Assignment::parse(previous).unwrap();
        let next = recompute_text(Some(&previous), inputs, &Rules::default()).unwrap();
        assert_eq!(
            next.assignment.to_text(),
            r#"{"controllerEpoch":3,"assignmentVersion":8,"generatedAt":"t","controller":"kaas-0","brokers":[{"id":"kaas-0","health":"alive","lastSeen":"t"}],"partitions":[{"topic":"t","partition":0,"broker":"kaas-0","epoch":1,"role":"leader"}],"consumerGroups":[{"groupId":"g","broker":"kaas-0","epoch":1}]}"#
        );
    }
}
