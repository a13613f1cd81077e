//! The inputs of a recompute, and its outcome.

use std::sync::Arc;

use super::RequestError;
use super::given::Given;
use crate::base::json::{self, Json, JsonError, Path};
use crate::base::messages::{Message, keys};
use crate::kaas::assignment::{Assignment, BrokerRow, Health};
use crate::kaas::controller::{Inputs, Recompute, recompute};
use crate::protocol::rules::Rules;
use crate::scenario;

/// Computes the next assignment from inputs in JSON:
/// `{brokers: [{id, health, lastSeen?}], reported: [groupId], generatedAt?, controller?}`.
///
/// The version is one above the previous one; the controller epoch and what is not given are those
/// of the previous assignment, and its partitions are carried over untouched.
///
/// # Errors
/// Whatever is wrong with the inputs, with its place.
pub fn recompute_text(
    previous: Option<&Assignment>,
    inputs: &str,
    rules: &Rules,
) -> Result<Recompute, RequestError> {
    let json = json::parse(inputs)?;
    let known = ["brokers", "reported", "generatedAt", "controller"];
    let given = Given::of(&json, Path::root(), &known)?;
    let old = previous.cloned().unwrap_or_default();
    let text = |name: &str, otherwise: &str| match given.get(name) {
        Some(json) => json::string(json, &given.path(name)),
        None => Ok(otherwise.to_owned()),
    };
    let generated_at = text("generatedAt", &old.generated_at)?;
    let controller = text("controller", &old.controller)?;
    let row = |json, path| row(json, path, &generated_at);
    let rows = given.list("brokers", row)?;
    let group = |json: &Json, path: Path| json::string(json, &path).map(Arc::from);
    let reported = given.list("reported", group)?;
    let inputs = Inputs {
        previous,
        rows,
        reported: reported.into_iter().collect(),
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

fn row(json: &Json, path: Path, now: &str) -> Result<BrokerRow, JsonError> {
    let given = Given::of(json, path, &["id", "health", "lastSeen"])?;
    let health = given.required("health")?;
    let Some(health) = health.as_str().and_then(Health::from_word) else {
        let message = Message::new(keys::JSON_HEALTH_UNKNOWN).with("found", health.excerpt());
        return Err(health.error(&given.path("health"), message));
    };
    Ok(BrokerRow {
        id: given.string("id")?,
        health,
        last_seen: match given.get("lastSeen") {
            Some(_) => given.string("lastSeen")?,
            None => now.to_owned(),
        },
        extra: Vec::new(),
    })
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
