//! The `rules` argument.

use orrery_measure::arguments::read;
use orrery_model::base::json;
use orrery_model::base::json::de::Mismatch;
use orrery_model::base::messages::Message;
use orrery_model::protocol::design::{Rules, all_rules, proposed_variants};
use orrery_model::protocol::version::Version;
use orrery_scenario::variant_name;
use orrery_session::TimedDesign;
use wasm_bindgen::prelude::*;

use crate::error::in_argument;
use crate::messages::locale;

/// Parses `{rule: variant}`. Omitted rules keep kaas' behaviour.
pub fn parse_rules(text: Option<String>) -> Result<Rules, JsValue> {
    let json = json::parse(text.as_deref().unwrap_or("{}")).map_err(in_argument("rules"))?;
    let rules = read(&json, |node| {
        node.deny_unknown_fields(&Vec::from_iter(all_rules().map(|rule| rule.id)));
        let mut rules = Rules::default();
        for rule in all_rules() {
            if let Some(variant) = node.get(rule.id) {
                rules.set(rule.id, variant.one_of(rule.variants)?);
            }
        }
        Some(rules)
    });
    rules.map_err(in_argument("rules"))
}

/// Parses the name of a release, given as JSON.
pub fn parse_version(text: &str) -> Result<Version, JsValue> {
    let json = json::parse(text).map_err(in_argument("version"))?;
    read(&json, |node| node.parse()).map_err(in_argument("version"))
}

/// Refuses an unknown rule or timer, and a value that it cannot have.
#[wasm_bindgen(js_name = checkRule)]
pub fn check_rule(rule: &str, value: &str) -> Result<(), JsValue> {
    let mut design = TimedDesign::default();
    design.set(rule, value).map_err(in_argument("--rule"))
}

/// The proposed changes, as lines of the help.
#[wasm_bindgen]
#[must_use]
pub fn proposals() -> String {
    let line = |(rule, variant)| {
        format!("{rule}={variant}: {}", variant_name(rule, variant).text_in(locale()))
    };
    Vec::from_iter(proposed_variants().map(line)).join("\n")
}

/// Applies a version, `{rule: variant}` and `{timer: ms}` to a design. Also returns a remark on each value that is kaas' own and changes nothing.
pub fn choose(
    mut design: TimedDesign,
    version: Option<String>,
    text: Option<String>,
) -> Result<(TimedDesign, Vec<Message>), JsValue> {
    let json = json::parse(text.as_deref().unwrap_or("{}")).map_err(in_argument("rules"))?;
    if let Some(version) = version {
        design = design.in_version(parse_version(&version)?);
    }
    let (start, mut remarks) = (design, Vec::new());
    let read = read(&json, |node| {
        if node.json.as_object().is_none() {
            node.mismatch(Mismatch::Type("object"));
        }
        for (member, field) in node.members() {
            let (rule, value) = (member.key.as_str(), field.json);
            let value = value.as_str().map_or_else(|| value.to_text(), str::to_owned);
            match design.set(rule, &value) {
                Ok(()) => remarks.extend(design.unchanged_remark(start, rule)),
                Err(problem) => field.report(problem),
            }
        }
        Some(())
    });
    read.map_err(in_argument("rules"))?;
    Ok((design, remarks))
}
