//! The syntax of format 1: the serde types of the head and of each kind of step.
//!
//! These types enforce what `npm/scenario.schema.json` tells editors; a test compares the two.
//! Rules that depend on the head or on earlier steps are in [`check`](super::check).
//! Message bodies, patterns and file contents stay [`Json`], which keeps their positions and
//! the exact text of their numbers.

mod client;
mod cluster;
mod constraint;
mod expectation;
mod head;
mod pattern;
mod request;
mod types;
mod walkthrough;
pub mod written;

use orrery_model::base::json::Json;
use orrery_model::base::json::de::{Envelope, Mismatch, Node};
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::protocol::Elections;

pub(super) use cluster::session_command;

pub(super) use pattern::MATCHERS;
pub use types::setting_names;

use self::constraint::{check, report_combination};
use self::head::HeadSyntax;
use self::request::RequestStep;
use self::types::{DIALECT, Ms, Note};
use super::error::{Path, Problem};
use super::step::Action;
use super::{Flavor, value};
use crate::keys;

/// A well-formed step.
pub(crate) struct StepSyntax {
    pub(super) at: Option<Millis>,
    /// The key that selects the kind of step.
    pub(super) kind: &'static str,
    pub(super) content: Content,
}

/// What a well-formed step does.
pub(super) enum Content {
    /// A request, whose defaults depend on earlier steps.
    Request(Box<RequestStep>),
    /// A cluster command that only the other system has.
    OtherFlavor,
    RollingRestart(crate::rolling::RollingRestart),
    /// Any other step.
    Action(Action),
}

/// Parses the head of a file. Only counts its steps.
pub(super) fn head(file: &Json) -> Result<HeadSyntax, Vec<Problem>> {
    read(file, &Path::Root, head::parse)
}

/// Parses one step, which is located at `path`.
pub(super) fn step(
    step: &Json,
    flavor: Flavor,
    path: &Path<'_>,
) -> Result<StepSyntax, Vec<Problem>> {
    read(step, path, |node| parse_step(node, flavor))
}

/// Checks that `config` holds settings of this system.
pub(super) fn config(config: &Json, flavor: Flavor, path: &Path<'_>) -> Result<(), Vec<Problem>> {
    read(config, path, |node| {
        types::settings(node, flavor);
        Some(())
    })
}

/// Parses `"manual"` or `"auto"` in a field of the head.
pub(crate) fn mode(value: &Json, field: &str) -> Result<Elections, Vec<Problem>> {
    read(value, &Path::Root.key(field), |node| node.parse())
}

/// The kind of a step, if it has exactly one.
pub(crate) fn kind_of(step: &Json) -> Option<&'static str> {
    let mut kinds = kinds(step);
    kinds.next().filter(|_| kinds.next().is_none())
}

fn kinds(step: &Json) -> impl Iterator<Item = &'static str> {
    KINDS.iter().copied().filter(|kind| step.get(kind).is_some())
}

fn read<T>(
    json: &Json,
    path: &Path<'_>,
    parse: impl FnOnce(Node<'_>) -> Option<T>,
) -> Result<T, Vec<Problem>> {
    DIALECT.read(json, parse).map_err(|issues| {
        issues
            .into_iter()
            .map(|issue| path.problem_below(issue.path.steps(), issue.at, issue.message))
            .collect()
    })
}

fn parse_step(node: Node<'_>, flavor: Flavor) -> Option<StepSyntax> {
    let Some(kind) = kind_of(node.json) else {
        report_kinds(node);
        return None;
    };
    if !has_consistent_fields(node, kind) {
        return None;
    }
    let envelope = Envelope {
        variant: match kind {
            "cluster" | "client" => value::text_of(node.json, kind).unwrap_or_default(),
            _ => kind,
        },
        before: &[kind, "at", "note"],
        after: &[],
    };
    let content = match kind {
        "request" => node.parse_in(&envelope).map(Content::Request),
        "expect" => request::parse_expect(node, &envelope).map(Content::Action),
        "cluster" => cluster::parse(node, &envelope, flavor),
        "client" => client::parse(node, &envelope).map(Content::Action),
        _ => expectation::parse(node, &envelope)
            .map(|expectation| Content::Action(Action::Expect(expectation))),
    };
    if matches!(kind, "cluster" | "client") && node.get(kind).is_some_and(Node::has_issue) {
        // An unknown command is reported alone.
        return None;
    }
    let at = node.get("at").and_then(Node::parse::<Ms>);
    if let Some(note) = node.get("note") {
        check::<Note>(note);
    }
    node.sort_issues();
    check_alternative_fields(node, kind, envelope.variant);
    Some(StepSyntax { at: at.map(|at| at.0), kind, content: content? })
}

fn report_kinds(node: Node<'_>) {
    let kinds: Vec<_> = kinds(node.json).collect();
    if !value::is_object(node.json) {
        node.mismatch(Mismatch::Type("object"));
    } else if kinds.is_empty() {
        node.report(Message::new(keys::SCENARIO_KIND_NONE).with("known", KINDS.join(", ")));
    } else {
        node.report(Message::new(keys::SCENARIO_KIND_TWO).with("kinds", kinds.join(", ")));
    }
}

/// Reports a combination of fields that leaves unclear what the step expects.
fn has_consistent_fields(node: Node<'_>, kind: &str) -> bool {
    let has = |field: &str| node.json.get(field).is_some();
    let count = |fields: &[&str]| fields.iter().filter(|field| has(field)).count();
    let fields = match kind {
        "request" if has("response") && has("pending") => "response, pending",
        "request" if (has("response") || has("pending")) && !has("as") => {
            node.mismatch(Mismatch::MissingField("as"));
            return false;
        }
        "expect" if count(&["response", "pending", "lost"]) == 0 => "response, pending, lost",
        "expect" if has("pending") && count(&["response", "lost", "answeredAt"]) > 0 => {
            "response, pending, lost"
        }
        "expect" if has("until") && !has("pending") => "until + pending",
        "request" | "expect" | "cluster" | "client" | "expectLog" | "expectTimeline"
        | "expectCount" => return true,
        _ if count(&["is", "always", "never"]) != 1 => "is, always, never",
        _ if has("until") == has("is") => "is, always + until, never + until",
        _ => return true,
    };
    report_combination(node, fields);
    false
}

/// Checks the steps that take one of two optional fields.
fn check_alternative_fields(node: Node<'_>, kind: &str, variant: &str) {
    match (kind, variant) {
        ("cluster", "leader") => constraint::exactly_one(node, ["partition", "from"]),
        ("cluster", "putFile") => constraint::exactly_one(node, ["json", "text"]),
        ("expectLog", _) => constraint::at_least_one(node, ["contains", "absent"]),
        ("expectTimeline", _) => constraint::at_least_one(node, ["is", "changes"]),
        ("expectCount", _) => {
            if let Some(filter) = node.get(kind).filter(|filter| value::is_object(filter.json)) {
                constraint::exactly_one(filter, ["request", "event"]);
            }
        }
        ("expect", _) if node.get("lost").and(node.get("answeredAt")).is_some() => {
            report_combination(node, "lost, response, pending");
        }
        _ => {}
    }
}

const KINDS: &[&str] = &[
    "request",
    "expect",
    "cluster",
    "client",
    "expectGroup",
    "expectOwner",
    "expectClient",
    "expectReaders",
    "expectTimeline",
    "expectCount",
    "expectResident",
    "expectList",
    "expectEntry",
    "expectApplied",
    "expectFile",
    "expectLog",
];
