//! The patterns that each expectation accepts. docs/SCENARIO.md, Expectations.

use orrery_model::base::json::de::Node;
use orrery_model::client::MemberState;
use strum::VariantNames as _;

use super::constraint::{
    Check, Format, UNLIMITED, any_of, array, bounded, check, formatted, is_bounded, map, null,
    of_type, record, set, word,
};
use super::types::{Ms, Object, True, Unsigned, topic_partition};
use crate::fields::STRING_MAX;
use crate::reference::{is_digits, is_reference};

/// Each matcher with the check of its operand.
pub(crate) const MATCHERS: &[(&str, Check)] = &[
    ("$oneOf", |node| bounded(node, &["array"], 1..=UNLIMITED)),
    ("$not", anything),
    ("$atMost", check::<i64>),
    ("$atLeast", check::<i64>),
    ("$size", anything),
    ("$contains", anything),
    ("$ordered", |node| array(node, anything)),
    ("$exactly", check::<Object>),
    ("$any", check::<True>),
];

/// Checks the `is`, `always` or `never` of an expectation of this kind.
pub(super) fn state(node: Node<'_>, kind: &str) {
    match kind {
        "expectGroup" => any_of(node, &[|node| record(node, GROUP), null, placeholder, matcher]),
        "expectEntry" => any_of(node, &[|node| record(node, ENTRY), null, placeholder, matcher]),
        "expectOwner" => pattern(node, |node| record(node, OWNER)),
        "expectClient" => pattern(node, |node| record(node, CLIENT)),
        "expectReaders" => pattern(node, |node| record(node, READERS)),
        "expectResident" | "expectList" => ids(node),
        _ => {}
    }
}

pub(super) fn timeline(node: Node<'_>) {
    any_of(node, &[|node| array(node, timeline_point), placeholder]);
}

pub(super) fn integer(node: Node<'_>) {
    let number: Check = |node| of_type(node, &["integer", "null"]);
    let reference: Check = |node| formatted(node, &REFERENCE, UNLIMITED);
    any_of(node, &[number, decimal, reference, placeholder, matcher]);
}

pub(super) fn placeholder(node: Node<'_>) {
    word(node, &["?"]);
}

/// Accepts a literal value, a placeholder or a matcher.
fn pattern(node: Node<'_>, literal: Check) {
    any_of(node, &[literal, placeholder, matcher]);
}

fn matcher(node: Node<'_>) {
    if is_bounded(node, &["object"], 1..=1) {
        record(node, MATCHERS);
    }
}

fn anything(_: Node<'_>) {}

fn decimal(node: Node<'_>) {
    formatted(node, &DECIMAL, UNLIMITED);
}

fn text(node: Node<'_>) {
    let literal: Check = |node| bounded(node, &["string", "null"], 0..=STRING_MAX);
    any_of(node, &[literal, matcher]);
}

fn ids(node: Node<'_>) {
    pattern(node, |node| set(node, 0..=UNLIMITED, text));
}

fn offsets(node: Node<'_>) {
    pattern(node, |node| map(node, |key| any_of(key, &[topic_partition]), integer));
}

fn assignment(node: Node<'_>) {
    let topic: Check = |node| formatted(node, &NOT_A_MATCHER, UNLIMITED);
    let partitions: Check = |node| any_of(node, &[check::<Vec<Unsigned>>, matcher]);
    map(node, topic, partitions);
}

fn consumer(node: Node<'_>) {
    pattern(node, |node| record(node, CONSUMER));
}

fn timeline_point(node: Node<'_>) {
    if is_bounded(node, &["array"], 2..=2)
        && let Some(time) = node.elements().next()
    {
        any_of(time, &[check::<Ms>, matcher]);
    }
}

const GROUP: &[(&str, Check)] = &[
    ("state", |node| pattern(node, |node| word(node, GROUP_STATES))),
    ("generationId", integer),
    ("protocolType", text),
    ("protocolName", text),
    ("leader", text),
    ("members", ids),
    ("offsets", offsets),
    ("pendingOffsets", |node| pattern(node, |node| map(node, decimal, offsets))),
    ("type", |node| any_of(node, &[|node| word(node, &["consumer"]), null, placeholder, matcher])),
    ("groupEpoch", integer),
    ("assignmentEpoch", integer),
    ("consumers", |node| pattern(node, |node| array(node, consumer))),
];

const CONSUMER: &[(&str, Check)] = &[
    ("memberId", text),
    ("instanceId", text),
    ("clientId", text),
    ("type", |node| pattern(node, |node| word(node, &["classic", "consumer"]))),
    ("memberEpoch", integer),
    ("state", |node| pattern(node, |node| word(node, RECONCILIATION_STATES))),
    ("assignment", |node| pattern(node, assignment)),
    ("revoking", |node| pattern(node, assignment)),
    ("targetAssignment", |node| pattern(node, assignment)),
];

const OWNER: &[(&str, Check)] = &[
    ("broker", text),
    ("partition", integer),
    ("tier", |node| pattern(node, |node| word(node, TIERS))),
    ("claimants", ids),
];

const CLIENT: &[(&str, Check)] = &[
    ("state", |node| pattern(node, |node| word(node, CLIENT_STATES))),
    ("assignment", |node| pattern(node, assignment)),
    ("rebalances", integer),
    ("lastError", text),
    ("memberState", |node| pattern(node, |node| word(node, MemberState::VARIANTS))),
    ("memberId", text),
    ("generationId", integer),
    ("coordinator", text),
    ("positions", offsets),
    ("committed", offsets),
];

const READERS: &[(&str, Check)] = &[
    ("partitions", |node| pattern(node, |node| map(node, topic_partition, ids))),
    ("maxReaders", integer),
    ("unread", integer),
];

const ENTRY: &[(&str, Check)] = &[("broker", text), ("epoch", integer)];

const TIERS: &[&str] = &["explicit", "hash", "none"];
const RECONCILIATION_STATES: &[&str] = &["STABLE", "UNREVOKED_PARTITIONS", "UNRELEASED_PARTITIONS"];
const GROUP_STATES: &[&str] = &[
    "Empty",
    "PreparingRebalance",
    "CompletingRebalance",
    "Assigning",
    "Reconciling",
    "Stable",
    "Dead",
];
const CLIENT_STATES: &[&str] =
    &["rediscovering", "rebalancing", "stable", "paused", "fenced", "dead", "closing"];

const DECIMAL: Format =
    Format("decimal", "^-?[0-9]+$", |text| is_digits(text.strip_prefix('-').unwrap_or(text)));
const REFERENCE: Format =
    Format("reference", r"^\$[A-Za-z0-9_-]+(\.[A-Za-z0-9_]+|\[[0-9]+\])+$", is_reference);
const NOT_A_MATCHER: Format = Format("topic", "^[^$]", |text| text.starts_with(|c| c != '$'));
