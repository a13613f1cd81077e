//! Writes heads and steps in the scenario format.

use std::collections::BTreeMap;
use std::fmt::{Display, Write as _};

use orrery_model::base::json::{self, Json, Kind};
use orrery_model::base::time::Millis;
use orrery_model::kaas::command::{Clock, Config, Start};
use orrery_model::protocol::Elections;
use orrery_model::protocol::design::Rules;
use orrery_model::protocol::version::Version;
use serde::Serialize;
use serde_json::{Map, Value, json};

use super::step::{CountQuery, EventFilter, RequestFilter, StateQuery, Step};
use super::value::{self, OneLine, number, object, string, without_duplicates};
use super::{Flavor, Head, ScenarioError, StepParser};

/// Writes a file with one head field or step on each line.
pub fn to_text<'s>(head: &Json, steps: impl Iterator<Item = &'s Json>) -> String {
    lines_to_text(head, steps.map(OneLine))
}

/// Like [`to_text`], for steps that are already formatted.
pub fn lines_to_text(head: &Json, steps: impl Iterator<Item = impl Display>) -> String {
    let mut out = String::from("{\n");
    for field in value::members(head) {
        // Writing to a string cannot fail.
        let _ = writeln!(out, " {}: {},", json::quoted(&field.key), OneLine(&field.value));
    }
    out.push_str(" \"steps\": [\n");
    let mut steps = steps.peekable();
    while let Some(step) = steps.next() {
        let end = if steps.peek().is_some() { "," } else { "" };
        let _ = writeln!(out, "  {step}{end}");
    }
    out.push_str(" ]\n}\n");
    out
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct HeadFields<'h> {
    scenario: u32,
    name: &'h str,
    title: &'h str,
    about: Option<&'h String>,
    flavor: &'h str,
    version: Option<&'h Version>,
    brokers: Option<&'h Vec<String>>,
    topics: Option<&'h BTreeMap<String, u32>>,
    config: Option<Map<String, Value>>,
    clock: Option<&'h Clock>,
    elections: Option<&'h Elections>,
    controller: Option<&'h String>,
    start: Option<&'h Start>,
    volume: Option<&'h BTreeMap<String, String>>,
    started_at: Option<&'h String>,
    rules: Option<Value>,
    seed: Option<u64>,
    recording: Option<bool>,
}

/// The head as JSON, with its version, and without the other fields that have their default.
pub fn head_json(head: &Head) -> Json {
    let setup = &head.setup;
    let rules = setup.rules;
    let mut json = without_nulls(json!(HeadFields {
        scenario: 1,
        name: &head.name,
        title: &head.title,
        about: unless_default(&head.about),
        flavor: head.flavor.as_str(),
        version: (head.flavor == Flavor::Kaas).then_some(&rules.version),
        brokers: unless_default(&setup.brokers),
        topics: setup.topics.as_ref(),
        config: unless_default(&setup.config).map(changed_settings),
        clock: unless_default(&setup.clock),
        elections: unless_default(&setup.elections),
        controller: setup.controller.as_ref(),
        start: unless_default(&setup.start),
        volume: unless_default(&setup.volume),
        started_at: setup.started_at.as_ref(),
        rules: (!rules.is_kaas()).then(|| changed_rules(rules)),
        seed: head.seed,
        recording: head.is_recording.then_some(true),
    }));
    if let Some(volume) = json.get_mut("volume") {
        let files = setup.volume.iter();
        *volume = object(files.map(|(path, text)| (path, file_value(text))));
    }
    json
}

fn unless_default<T: Default + PartialEq>(value: &T) -> Option<&T> {
    (*value != T::default()).then_some(value)
}

fn without_nulls(mut value: Value) -> Json {
    if let Value::Object(fields) = &mut value {
        fields.retain(|_, field| !field.is_null());
    }
    value.into()
}

fn changed_settings(config: &Config) -> Map<String, Value> {
    let defaults = json!(Config::default());
    let mut settings = json!(config).as_object().cloned().unwrap_or_default();
    settings.retain(|key, value| defaults.get(key) != Some(value));
    settings
}

/// A scenario or its head with the version and the rule variants of a design.
pub fn with_design(file: Json, design: Rules) -> Json {
    let file = value::with(file, "version", string(design.version.as_str()));
    value::with(file, "rules", changed_rules(design).into())
}

fn changed_rules(design: Rules) -> Value {
    design.changes().collect()
}

/// A volume file as JSON if that preserves its bytes, otherwise as a string.
fn file_value(text: &str) -> Json {
    match json::parse(text) {
        Ok(value)
            if matches!(value.kind, Kind::Array(_) | Kind::Object(_))
                && has_no_duplicates(&value)
                && value.to_text() == text =>
        {
            value
        }
        _ => string(text),
    }
}

impl Step {
    /// A step that only lets time pass until `at`: an expectation that always holds.
    ///
    /// # Errors
    /// Those of [`StepParser::parse`].
    pub fn wait_until(at: Millis) -> Result<Self, ScenarioError> {
        let moves = StateQuery::events(EventFilter::Move, 0);
        let step = moves.expectation(json!({"$atLeast": 0}).into());
        Ok(Self {
            at,
            action: StepParser::for_flavor(Flavor::Kaas).parse(&step)?,
            source: with_at(at, &step),
        })
    }

    /// The same step at another time.
    #[must_use]
    pub fn moved_to(&self, at: Millis) -> Self {
        Self { at, action: self.action.clone(), source: with_at(at, &self.source) }
    }
}

impl StateQuery {
    /// The number of events of a kind since a time, at all brokers and of all groups.
    #[must_use]
    pub const fn events(kind: EventFilter, from: Millis) -> Self {
        let what = CountQuery::Events { kind, broker: None, group: None };
        Self::Count { what, from }
    }

    /// The key of the step that makes this query, and its value.
    pub(super) fn step_key(&self) -> (&'static str, &str) {
        match self {
            Self::Owner { id, .. } => ("expectOwner", id),
            Self::Group { group, .. } => ("expectGroup", group),
            Self::Client { id } => ("expectClient", id),
            Self::Readers { group } => ("expectReaders", group),
            Self::Entry { group } => ("expectEntry", group),
            Self::Resident { broker } => ("expectResident", broker),
            Self::List { broker } => ("expectList", broker),
            Self::Log { broker } => ("expectLog", broker),
            Self::Applied { broker } => ("expectApplied", broker),
            Self::File { path, .. } => ("expectFile", path),
            // These have no single subject.
            Self::Timeline { .. } => ("expectTimeline", ""),
            Self::Count { .. } => ("expectCount", ""),
        }
    }

    /// The step that expects `pattern` now. Of the query's options, it has only `via` and `from`.
    pub(super) fn expectation(&self, pattern: Json) -> Json {
        let (kind, subject) = self.step_key();
        let mut fields = match self {
            Self::Count { what, from: 0 } => vec![(kind, what.to_json())],
            Self::Count { what, from } => vec![(kind, what.to_json()), ("from", number(*from))],
            _ => vec![(kind, string(subject))],
        };
        if let Self::Owner { via: Some(via), .. } = self {
            fields.push(("via", string(via)));
        }
        let is_log = matches!(self, Self::Log { .. });
        fields.push((if is_log { "contains" } else { "is" }, pattern));
        object(fields)
    }
}

impl CountQuery {
    fn to_json(&self) -> Json {
        let (first, filters) = match self {
            Self::Events { kind, broker, group } => {
                (("event", string(<&str>::from(kind))), vec![("broker", broker), ("group", group)])
            }
            Self::Requests(RequestFilter { rpc, client, broker, group, error }) => (
                ("request", string(rpc)),
                vec![
                    ("client", client),
                    ("broker", broker),
                    ("group", group),
                    ("errorCode", error),
                ],
            ),
        };
        let filters =
            filters.into_iter().filter_map(|(key, value)| Some((key, string(value.as_ref()?))));
        object(std::iter::once(first).chain(filters))
    }
}

fn has_no_duplicates(value: &Json) -> bool {
    without_duplicates(value.clone()) == *value
}

/// The step with `at` as its first field.
pub fn with_at(at: Millis, step: &Json) -> Json {
    let others = value::members(step)
        .iter()
        .filter(|field| field.key != "at")
        .map(|field| (field.key.as_str(), field.value.clone()));
    object(std::iter::once(("at", number(at))).chain(others))
}
