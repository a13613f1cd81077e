//! Replaces references such as `$join.memberId` with values from responses and clients.

use orrery_model::base::json::{Json, Kind, Member};
use orrery_model::base::messages::Message;
use orrery_model::sim::{Exchange, Simulation};

use super::query::client_facts;
use crate::keys;
use crate::pattern::{escaped, literal};
use crate::reference::{Part, path_parts, reference};
use crate::value::{list, member};
use crate::wire::{self, BYTES};

/// What a resolved value is used for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Usage {
    /// Strings come out as plain text.
    RequestBody,
    /// A leading `$` stays escaped.
    Pattern,
}

/// Copies `value` with its references replaced. Fails on a reference that has no value yet.
pub(super) fn resolve(
    value: &Json,
    usage: Usage,
    simulation: &Simulation,
) -> Result<Json, Message> {
    resolve_within(value, usage, false, simulation)
}

/// `in_members` says whether `value` is part of a field `members`. Only a member's `metadata` is
/// bytes; that of a committed offset is text.
fn resolve_within(
    value: &Json,
    usage: Usage,
    in_members: bool,
    simulation: &Simulation,
) -> Result<Json, Message> {
    let kind = match &value.kind {
        Kind::String(text) => match reference(text) {
            Some((name, path)) => {
                let found = look_up(name, path, simulation).ok_or_else(|| {
                    Message::new(keys::SCENARIO_RUN_UNRESOLVED).with("reference", text.as_str())
                })?;
                return Ok(match usage {
                    Usage::RequestBody => found,
                    Usage::Pattern => escaped(&found),
                });
            }
            None if usage == Usage::RequestBody => Kind::String(literal(text).to_owned()),
            None => Kind::String(text.clone()),
        },
        Kind::Array(items) => {
            let items =
                items.iter().map(|item| resolve_within(item, usage, in_members, simulation));
            Kind::Array(items.collect::<Result<_, _>>()?)
        }
        Kind::Object(fields) => {
            let fields = fields.iter().map(|field| {
                let is_bytes = usage == Usage::Pattern
                    && field.value.as_str().is_some_and(|text| reference(text).is_none())
                    && BYTES.iter().any(|(name, _)| *name == field.key)
                    && (in_members || field.key != "metadata");
                let value = if is_bytes {
                    canonical_bytes(&field.value)
                } else {
                    let in_members = in_members || field.key == "members";
                    resolve_within(&field.value, usage, in_members, simulation)?
                };
                Ok(Member { key: field.key.clone(), at: field.at, value })
            });
            Kind::Object(fields.collect::<Result<_, Message>>()?)
        }
        other => other.clone(),
    };
    Ok(Json { kind, at: value.at })
}

fn look_up(name: &str, path: &str, simulation: &Simulation) -> Option<Json> {
    match simulation.clients().get(name) {
        Some(client) => value_at(&client_facts(client), path).cloned(),
        None => value_at(response_json(simulation.network().exchange(name)?)?, path).cloned(),
    }
}

/// The response with the fields of the request's API version.
pub(super) fn response_json(exchange: &Exchange) -> Option<&Json> {
    let response = exchange.response()?;
    let version = exchange.version.unsigned_abs().into();
    let render = || wire::response(response, version, false);
    Some(exchange.rendered.get_or_init(render))
}

/// The response, with consumer protocol bytes decoded if the pattern names the decoded fields.
pub(super) fn response_json_for(exchange: &Exchange, pattern: &Json) -> Option<Json> {
    let version = exchange.version.unsigned_abs().into();
    let response = exchange.response()?;
    Some(wire::response(response, version, needs_decoding(pattern)))
}

/// Bytes can be written as text or as base64. Returns the form that responses use.
fn canonical_bytes(value: &Json) -> Json {
    match &value.kind {
        Kind::String(text) if text != "?" => escaped(&wire::bytes(&wire::bytes_of(literal(text)))),
        _ => value.clone(),
    }
}

fn needs_decoding(pattern: &Json) -> bool {
    match &pattern.kind {
        Kind::Array(items) => items.iter().any(needs_decoding),
        Kind::Object(fields) => fields.iter().any(|field| {
            BYTES.iter().any(|(_, decoded)| *decoded == field.key) || needs_decoding(&field.value)
        }),
        _ => false,
    }
}

fn value_at<'j>(answer: &'j Json, path: &str) -> Option<&'j Json> {
    path_parts(path).try_fold(answer, |value, part| match part {
        Part::Field(name) => member(value, name),
        Part::Element(digits) => list(value)?.get(digits.parse::<usize>().ok()?),
    })
}
