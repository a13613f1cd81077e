//! The `rules` argument.

use orrery::analysis::arguments::read;
use orrery::base::json;
use orrery::protocol::design::{Design, all_rules};
use wasm_bindgen::prelude::*;

use crate::error::in_argument;

/// Parses `{rule: variant}`. Omitted rules keep kaas' behaviour.
pub fn parse_rules(text: Option<String>) -> Result<Design, JsValue> {
    let json = json::parse(text.as_deref().unwrap_or("{}")).map_err(in_argument("rules"))?;
    let rules = read(&json, |node| {
        node.deny_unknown_fields(&Vec::from_iter(all_rules().map(|rule| rule.id)));
        let mut rules = Design::default();
        for rule in all_rules() {
            if let Some(variant) = node.get(rule.id) {
                rules.set(rule.id, variant.one_of(rule.variants)?);
            }
        }
        Some(rules)
    });
    rules.map_err(in_argument("rules"))
}
