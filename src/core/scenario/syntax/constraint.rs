//! Constraints that Rust types do not express: ranges, lengths, string formats and alternatives.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::de::{Mismatch, Node};
use orrery_model::base::json::{Json, Kind};
use orrery_model::base::messages::{Arg, Key, Message};
use serde::de::DeserializeOwned;

use crate::keys;
use crate::value::{self, OneLine, brief};

/// A function that reports the issues of a value.
pub(super) type Check = fn(Node<'_>);

/// The upper end of a range without a limit.
pub(super) const UNLIMITED: i128 = i128::MAX;

/// A string format: the name by which the message describes it, its regular expression in the schema, and an equivalent predicate.
pub(super) struct Format(
    pub(super) &'static str,
    pub(super) &'static str,
    pub(super) fn(&str) -> bool,
);

/// Requires a value that parses as `T`.
pub(super) fn check<T: DeserializeOwned>(node: Node<'_>) {
    node.parse::<T>();
}

/// Requires one of these JSON types, and returns whether the value has it.
pub(super) fn has_type(node: Node<'_>, types: &[&str]) -> bool {
    let actual = match node.json.kind {
        Kind::Null => "null",
        Kind::Bool(_) => "boolean",
        Kind::Number(_) if value::integer(node.json).is_some() => "integer",
        Kind::Number(_) | Kind::Raw(_) => "number",
        Kind::String(_) => "string",
        Kind::Array(_) => "array",
        Kind::Object(_) => "object",
    };
    let fits = types.contains(&actual);
    if !fits {
        node.mismatch(Mismatch::Type(&types.join(", ")));
    }
    fits
}

pub(super) fn of_type(node: Node<'_>, types: &[&str]) {
    has_type(node, types);
}

pub(super) fn null(node: Node<'_>) {
    has_type(node, &["null"]);
}

pub(super) fn word(node: Node<'_>, words: &[&str]) {
    node.one_of(words);
}

pub(super) fn constant(node: Node<'_>, expected: &Json) {
    if !value::same(node.json, expected) {
        report_not_one_of(node, brief(expected));
    }
}

/// Requires one of these types, and a number, character count or element count within `range`.
/// Returns whether both hold.
pub(super) fn is_bounded(node: Node<'_>, types: &[&str], range: RangeInclusive<i128>) -> bool {
    if !has_type(node, types) {
        return false;
    }
    let Some((size, key)) = measure(node.json).filter(|(size, _)| !range.contains(size)) else {
        return true;
    };
    node.report(crate::check::problems::out_of_range(key, size, &range));
    false
}

fn measure(json: &Json) -> Option<(i128, Key)> {
    let (count, key) = match &json.kind {
        Kind::String(text) => (text.chars().count(), keys::SCENARIO_LENGTH),
        Kind::Array(elements) => (elements.len(), keys::SCENARIO_COUNT),
        Kind::Object(members) => (members.len(), keys::SCENARIO_COUNT),
        _ => return Some((value::integer(json)?, keys::SCENARIO_RANGE)),
    };
    Some((u64_of(count).into(), key))
}

pub(super) fn bounded(node: Node<'_>, types: &[&str], range: RangeInclusive<i128>) {
    is_bounded(node, types, range);
}

pub(super) fn integer(node: Node<'_>, range: RangeInclusive<i128>) {
    bounded(node, &["integer"], range);
}

pub(super) fn string(node: Node<'_>, length: RangeInclusive<i128>) {
    bounded(node, &["string"], length);
}

pub(super) fn formatted(node: Node<'_>, format: &Format, length_max: i128) {
    if node.json.as_str().is_some_and(|text| !format.2(text)) {
        let message = Message::new(keys::SCENARIO_FORM).with("value", brief(node.json));
        node.report(message.with("kind", format.0).with("form", format.1));
    }
    string(node, 0..=length_max);
}

pub(super) fn array(node: Node<'_>, element: Check) {
    has_type(node, &["array"]);
    node.elements().for_each(element);
}

/// Requires an array without duplicates.
pub(super) fn set(node: Node<'_>, length: RangeInclusive<i128>, element: Check) {
    if !is_bounded(node, &["array"], length) {
        return;
    }
    node.elements().for_each(element);
    let canonical = |json| match value::integer(json) {
        Some(number) => number.to_string(),
        None => OneLine(json).to_string(),
    };
    let mut seen = BTreeSet::new();
    if let Some(duplicate) = node.elements().find(|element| !seen.insert(canonical(element.json))) {
        node.report(Message::new(keys::SCENARIO_TWICE).with("value", brief(duplicate.json)));
    }
}

/// Requires an object whose keys the author chooses.
pub(super) fn map(node: Node<'_>, key: Check, value: Check) {
    has_type(node, &["object"]);
    for (member, node) in node.members() {
        value(node);
        let name = Json { at: member.at, ..Json::string(&member.key) };
        let mut node = node;
        node.json = &name;
        key(node);
    }
}

/// Requires an object with some of these fields.
pub(super) fn record(node: Node<'_>, fields: &[(&str, Check)]) {
    has_type(node, &["object"]);
    for (member, node) in node.members() {
        if let Some((_, check)) = fields.iter().find(|(name, _)| *name == member.key) {
            check(node);
        } else {
            let known: Vec<_> = fields.iter().map(|(name, _)| *name).collect();
            node.mismatch(Mismatch::UnknownField(member, &known));
        }
    }
}

/// Requires that one alternative holds. Otherwise reports the issues of the last alternative that
/// failed inside the value or, if there is none, what each alternative would accept.
pub(super) fn any_of(node: Node<'_>, alternatives: &[Check]) {
    let mut failures = Vec::new();
    for alternative in alternatives {
        let issues = node.attempt(*alternative);
        if issues.is_empty() {
            return;
        }
        failures.push(issues);
    }
    let path = node.path();
    let inside = failures.iter().rposition(|issues| issues.iter().any(|issue| issue.path != path));
    if let Some(index) = inside {
        return node.report_all(failures.swap_remove(index));
    }
    let arguments = failures.iter().flatten().flat_map(|issue| &issue.message.args);
    let accepted = arguments.filter_map(|argument| match argument {
        ("expected" | "allowed" | "form", Arg::Text(text)) => Some(text.as_str()),
        _ => None,
    });
    report_not_one_of(node, accepted.collect::<Vec<_>>().join(", "));
}

pub(super) fn exactly_one(node: Node<'_>, fields: [&str; 2]) {
    if fields.iter().filter_map(|field| node.get(field)).count() != 1 {
        report_combination(node, &fields.join(", "));
    }
}

pub(super) fn at_least_one(node: Node<'_>, fields: [&str; 2]) {
    if fields.iter().all(|field| node.get(field).is_none()) {
        report_not_one_of(node, fields.join(", "));
    }
}

pub(super) fn report_combination(node: Node<'_>, fields: &str) {
    node.report(Message::new(keys::SCENARIO_FIELDS_TOGETHER).with("fields", fields));
}

pub(super) fn report_not_one_of(node: Node<'_>, allowed: String) {
    let message = Message::new(keys::SCENARIO_NOT_ONE_OF).with("value", brief(node.json));
    node.report(message.with("allowed", allowed));
}
