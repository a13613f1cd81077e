//! The error codes and constrained value types of arguments.

use std::num::NonZeroU32;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use orrery_model::base::json::Json;
use orrery_model::base::json::de::{Dialect, Mismatch, Node};
use orrery_model::base::messages::{Key, Message};
use orrery_model::constrained;
use orrery_model::kaas::assignment::Health;
use serde::{Deserialize, Serialize};

use super::{ArgumentError, Problem};
use crate::keys;

/// Reads an argument and reports one problem. An unknown field takes precedence, because a
/// misspelled name also leaves a field missing.
///
/// # Errors
/// `parse` reported a problem.
pub fn read<T>(json: &Json, parse: impl FnOnce(Node<'_>) -> Option<T>) -> Result<T, ArgumentError> {
    DIALECT.read(json, parse).map_err(|issues| {
        let first = issues.into_iter().min_by_key(|issue| !issue.is_unknown_field);
        let problem = first.map(|issue| Problem {
            message: issue.message,
            path: Some(issue.path.to_string()),
            at: Some(issue.at).filter(|at| at.line > 0),
        });
        ArgumentError { problems: Vec::from_iter(problem) }
    })
}

const DIALECT: Dialect = Dialect {
    report,
    integer: |json, range| json.as_integer().filter(|number| range.contains(number)),
    constrain,
};

constrained! {
    Count(NonZeroU32) = |node| {
        node.integer(1..=u32::MAX.into());
    };
    /// `alive`, `draining` or `dead`.
    HealthName(String) = |node| {
        if node.json.as_str().and_then(Health::from_word).is_none() {
            node.report(found(node, keys::JSON_HEALTH_UNKNOWN));
        }
    };
    /// A topic id as Kafka prints it: 22 characters of URL-safe base64.
    #[derive(Serialize)]
    TopicId(String) = |node| {
        if node.parse().is_some_and(|text| TopicId(text).decode().is_none()) {
            node.report(found(node, keys::REQUEST_TOPIC_ID));
        }
    };
    BrokerList(Selection) = |node| selection(node, &["all"]);
    GroupSelection(Selection) = |node| selection(node, &["entries", "all"]);
}

/// A keyword or a list of ids.
#[derive(Deserialize)]
#[serde(untagged)]
pub enum Selection {
    Keyword(String),
    Ids(Vec<String>),
}

impl HealthName {
    /// The health that it names.
    #[must_use]
    pub fn decode(&self) -> Option<Health> {
        Health::from_word(&self.0)
    }
}

impl TopicId {
    /// The 128 bits of the id.
    #[must_use]
    pub fn decode(&self) -> Option<u128> {
        let bytes = URL_SAFE_NO_PAD.decode(&self.0).ok()?;
        bytes.try_into().ok().map(u128::from_be_bytes)
    }
}

fn selection(node: Node<'_>, keywords: &[&str]) {
    if node.json.as_array().is_some() {
        node.parse::<Vec<String>>();
    } else if !keywords.contains(&node.json.as_str().unwrap_or_default()) {
        node.mismatch(Mismatch::Variant(&[keywords, &["[…]"]].concat()));
    }
}

fn report(node: Node<'_>, mismatch: Mismatch<'_>) {
    node.report(match mismatch {
        Mismatch::Type("string") => found(node, keys::JSON_NOT_A_STRING),
        Mismatch::Type("array") => found(node, keys::JSON_NOT_A_LIST),
        Mismatch::Type("boolean") => found(node, keys::JSON_NOT_A_BOOLEAN),
        Mismatch::Type(_) => found(node, keys::JSON_NOT_AN_OBJECT),
        Mismatch::Integer(range) => found(node, keys::JSON_NOT_AN_INTEGER)
            .with("low", range.start().to_string())
            .with("high", range.end().to_string()),
        Mismatch::Variant(known) | Mismatch::Tag(known) => {
            found(node, keys::REQUEST_NOT_ONE_OF).with("known", known.join(", "))
        }
        Mismatch::MissingField(field) => {
            Message::new(keys::JSON_FIELD_MISSING).with("field", field)
        }
        Mismatch::UnknownField(member, known) => Message::new(keys::REQUEST_FIELD_UNKNOWN)
            .with("field", member.key.as_str())
            .with("known", known.join(", ")),
    });
}

fn found(node: Node<'_>, key: Key) -> Message {
    Message::new(key).with("found", node.json.excerpt())
}
