//! The closed sets of names that results can contain.
//!
//! tests/node compares them with the unions of types.d.ts. Sample results
//! alone would miss a variant that no scenario produces.

use std::collections::BTreeMap;

use orrery::analysis::answer::{Metric, System};
use orrery::analysis::registry;
use orrery::assignment::Health;
use orrery::assignor::{Assignor, Exception, Why};
use orrery::explain::Change;
use orrery::kaas::controller::DecisionKind;
use orrery::ownership::Tier;
use orrery::protocol::event::{Cause, EventKind};
use orrery::protocol::rules::{RULES, RuleId};
use orrery::{client, kaas, kafka};
use serde_json::json;
use strum::VariantNames as _;
use wasm_bindgen::prelude::*;

use crate::convert::to_json;

/// Returns the sets as JSON. Those under `variants` are spelled as in Rust, the others as in results.
#[wasm_bindgen]
pub fn vocabulary() -> Result<String, JsValue> {
    let coordinator_rules = kaas::rules::ALL.iter().chain(kafka::rules::ALL);
    let coordinator_rules: Vec<_> = coordinator_rules.map(|rule| rule.id).collect();
    let rule_variants: BTreeMap<_, _> = RULES.iter().map(|rule| (rule.id, rule.variants)).collect();
    let finding_codes: Vec<_> = registry::findings_in(System::Kaas)
        .iter()
        .map(|kind| kind.name)
        .collect();
    to_json(&json!({
        "assignors": Assignor::ALL,
        "clientRules": Vec::from_iter(client::rules::ALL.iter().map(|rule| rule.id)),
        "coordinatorRules": coordinator_rules,
        "findingCodes": finding_codes,
        "ruleVariants": rule_variants,
        "variants": {
            "assignReason": Why::VARIANTS,
            "cause": Cause::VARIANTS,
            "change": Change::VARIANTS,
            "event": EventKind::VARIANTS,
            "exception": Exception::VARIANTS,
            "health": Health::VARIANTS,
            "metric": Metric::VARIANTS,
            "rule": RuleId::VARIANTS,
            "tier": Tier::VARIANTS,
            "verdict": DecisionKind::VARIANTS,
        },
    }))
}
