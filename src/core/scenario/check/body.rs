//! Checks the body of a request, or the pattern of a response, against Kafka's message fields.

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::{self, Json, Kind, Member};
use orrery_model::base::messages::Message;

use super::matchers::{looks_like_matcher, matcher, pattern};
use super::problems::{error_name, need, out_of_range, versions, wrong_type};
use crate::Request;
use crate::error::{Path, Problem};
use crate::fields::{Field, STRING_MAX, Type, api, is_error_name, within};
use crate::keys;
use crate::pattern::escaped;
use crate::reference::is_reference;
use crate::value::{
    SAFE_INTEGER, brief, brief_text, for_javascript, integer, is_object, list, member, members,
    text,
};
use crate::wire::{BYTES, decode_base64};

/// Checks the body of a request after its references were resolved, because a referenced value can
/// have the wrong type.
///
/// # Errors
/// The first problem of the body.
pub fn check_resolved(request: &Request, resolved: &Json) -> Result<(), Message> {
    let Some(api) = api(&request.rpc).filter(|_| *resolved != request.body) else {
        return Ok(());
    };
    let rewritten = needs_escaping(resolved).then(|| escaped(&for_javascript(resolved)));
    let body = rewritten.as_ref().unwrap_or(resolved);
    Body::request(request.version)
        .check(body, &api.request, &Path::Root)
        .map_err(|problem| problem.message)
}

/// Whether a file would have to write the value differently.
fn needs_escaping(value: &Json) -> bool {
    match &value.kind {
        Kind::String(text) => text.starts_with('$'),
        Kind::Array(items) => items.iter().any(needs_escaping),
        Kind::Object(fields) => fields.iter().any(|field| needs_escaping(&field.value)),
        _ => integer(value).is_some_and(|number| number.unsigned_abs() > SAFE_INTEGER),
    }
}

/// Validates a message body against its field definitions.
#[derive(Clone, Copy)]
pub(crate) struct Body {
    /// Version of the message.
    pub(crate) version: u64,
    /// Whether it is an expected response, which may hold matchers, `null`, placeholders and error
    /// names.
    pub(crate) is_pattern: bool,
}

impl Body {
    pub(super) const fn request(version: u64) -> Self {
        Self { version, is_pattern: false }
    }

    pub(super) const fn pattern(version: u64) -> Self {
        Self { version, is_pattern: true }
    }

    /// Checks the fields of a message.
    pub(crate) fn check(
        self,
        body: &Json,
        fields: &[Field],
        path: &Path<'_>,
    ) -> Result<(), Problem> {
        for given in members(body) {
            let path = path.key(&given.key);
            if BYTES.iter().any(|(_, decoded)| *decoded == given.key) {
                self.decoded(given, body, fields, &path)?;
                continue;
            }
            let Some(field) = fields.iter().find(|known| known.name == given.key) else {
                return Err(unknown(&path, given.at, &given.key, fields, self.version));
            };
            if !field.is_in(self.version) {
                let message =
                    Message::new(keys::SCENARIO_FIELD_VERSION).with("field", given.key.as_str());
                return Err(path.problem_at(
                    given.at,
                    versions(message.with("version", self.version), field.versions),
                ));
            }
            self.value(&given.value, field, &path, false)?;
        }
        Ok(())
    }

    /// Checks `subscription` or `assignedPartitions`, which exclude the byte field they replace.
    fn decoded(
        self,
        given: &Member,
        body: &Json,
        fields: &[Field],
        path: &Path<'_>,
    ) -> Result<(), Problem> {
        let mut bytes = BYTES.iter().filter(|(_, decoded)| *decoded == given.key);
        let Some((bytes, _)) = bytes.find(|(bytes, _)| {
            fields.iter().any(|known| known.name == *bytes && known.kind != Type::Struct)
        }) else {
            return Err(unknown(path, given.at, &given.key, fields, self.version));
        };
        if member(body, bytes).is_some() {
            let message = Message::new(keys::SCENARIO_BYTES_TWICE).with("bytes", *bytes);
            return Err(path.problem_at(given.at, message.with("decoded", given.key.as_str())));
        }
        match given.key.as_str() {
            "subscription" => self.subscription(&given.value, path),
            _ => self.partitions(&given.value, path),
        }
    }

    fn value(
        self,
        value: &Json,
        field: &Field,
        path: &Path<'_>,
        is_element: bool,
    ) -> Result<(), Problem> {
        let string = text(value);
        if self.is_pattern && string == Some("?") {
            return Ok(());
        }
        if self.is_pattern && looks_like_matcher(value) {
            return matcher(value, path, &|part, path, key| {
                let is_element =
                    is_element || key == "$contains" || (key == "$ordered" && field.array);
                self.value(part, field, path, is_element)
            });
        }
        if value.kind == Kind::Null {
            let allowed = self.is_pattern
                || field.nullable.is_some_and(|versions| within(versions, self.version));
            return need(allowed, path, value, || {
                Message::new(keys::SCENARIO_NULL).with("version", self.version)
            });
        }
        if field.array && !is_element {
            if string.is_some_and(is_reference) {
                return Ok(());
            }
            let Some(items) = list(value) else {
                return Err(path.problem(value, wrong_type(value, "array")));
            };
            for (at, item) in items.iter().enumerate() {
                self.value(item, field, &path.index(at), true)?;
            }
            return Ok(());
        }
        if field.kind == Type::Struct {
            need(is_object(value), path, value, || wrong_type(value, "object"))?;
            return self.check(value, &field.fields, path);
        }
        if self.is_pattern && field.name.to_ascii_lowercase().ends_with("errorcode") {
            let is_name = string.is_some_and(|name| is_error_name(name) || is_reference(name));
            return need(is_name, path, value, || error_name(value));
        }
        if string.is_some_and(|text| text.starts_with('$') && !text.starts_with("$$")) {
            return need(string.is_some_and(is_reference), path, value, || {
                Message::new(keys::SCENARIO_REFERENCE_FORM).with("value", brief(value))
            });
        }
        self.scalar(value, field.kind, path)
    }

    fn scalar(self, value: &Json, kind: Type, path: &Path<'_>) -> Result<(), Problem> {
        match (kind, &value.kind) {
            (Type::Bool, Kind::Bool(_)) | (Type::Struct, _) => Ok(()),
            (Type::Text, Kind::String(text)) => {
                let length = i128::from(u64_of(text.encode_utf16().count()));
                need(length <= STRING_MAX, path, value, || {
                    out_of_range(keys::SCENARIO_LENGTH, length, &(0..=STRING_MAX))
                })
            }
            (Type::Bytes, Kind::String(text)) => base64_or_text(text, value, path),
            (Type::Int { low, high, is_64 }, kind) => {
                let number = match kind {
                    Kind::String(digits) if is_64 => whole_digits(digits),
                    _ => integer(value),
                };
                let Some(number) = number else {
                    return Err(path.problem(value, wrong_type(value, "integer")));
                };
                need(
                    text(value).is_some() || number.unsigned_abs() <= SAFE_INTEGER,
                    path,
                    value,
                    || Message::new(keys::SCENARIO_UNSAFE_INTEGER).with("value", brief(value)),
                )?;
                need((low..=high).contains(&number), path, value, || {
                    out_of_range(keys::SCENARIO_RANGE, number, &(low..=high))
                })
            }
            (kind, _) => Err(path.problem(value, wrong_type(value, kind.word()))),
        }
    }

    /// The decoded form of a consumer's protocol metadata.
    fn subscription(self, value: &Json, path: &Path<'_>) -> Result<(), Problem> {
        if self.is_pattern && (looks_like_matcher(value) || text(value) == Some("?")) {
            return pattern(value, path);
        }
        need(is_object(value), path, value, || wrong_type(value, "object"))?;
        for given in members(value) {
            let path = path.key(&given.key);
            let is_right = match (given.key.as_str(), &given.value.kind) {
                ("topics", kind) => matches!(kind, Kind::Array(_)),
                ("ownedPartitions", kind) => matches!(kind, Kind::Object(_)),
                ("userData" | "rackId", kind) => matches!(kind, Kind::Null | Kind::String(_)),
                ("generationId", _) => integer(&given.value).is_some(),
                ("version", _) => {
                    integer(&given.value).is_some_and(|version| (0..=3).contains(&version))
                }
                _ => {
                    let message = Message::new(keys::SCENARIO_FIELD_UNKNOWN)
                        .with("field", brief_text(&given.key));
                    return Err(path.problem_at(given.at, message.with("known", SUBSCRIPTION)));
                }
            };
            let stands_for_one = (self.is_pattern && looks_like_matcher(&given.value))
                || text(&given.value).is_some_and(is_reference);
            need(is_right || stands_for_one, &path, &given.value, || {
                Message::new(keys::SCENARIO_SUBSCRIPTION_TYPE).with("value", brief(&given.value))
            })?;
            if let (true, Some(text)) = (given.key == "userData", text(&given.value)) {
                base64_or_text(text, &given.value, &path)?;
            }
        }
        need(
            self.is_pattern || member(value, "topics").and_then(list).is_some(),
            path,
            value,
            || Message::new(keys::SCENARIO_FIELD_MISSING).with("field", "topics"),
        )?;
        match member(value, "ownedPartitions") {
            Some(owned) if is_object(owned) && !looks_like_matcher(owned) => {
                self.partitions(owned, &path.key("ownedPartitions"))
            }
            _ => Ok(()),
        }
    }

    /// The decoded form of a consumer's assignment.
    fn partitions(self, value: &Json, path: &Path<'_>) -> Result<(), Problem> {
        if self.is_pattern && (looks_like_matcher(value) || text(value) == Some("?")) {
            return pattern(value, path);
        }
        need(is_object(value), path, value, || wrong_type(value, "object"))?;
        for given in members(value) {
            let are_partitions = list(&given.value)
                .is_some_and(|all| all.iter().all(|one| integer(one).is_some_and(|n| n >= 0)));
            let is_fine = are_partitions || (self.is_pattern && looks_like_matcher(&given.value));
            need(is_fine, &path.key(&given.key), &given.value, || {
                wrong_type(&given.value, "array of partitions")
            })?;
        }
        Ok(())
    }
}

fn unknown(path: &Path<'_>, at: json::Pos, key: &str, fields: &[Field], version: u64) -> Problem {
    let known: Vec<_> = fields
        .iter()
        .filter(|field| field.is_in(version))
        .map(|field| field.name.as_str())
        .collect();
    let message = Message::new(keys::SCENARIO_FIELD_UNKNOWN).with("field", brief_text(key));
    path.problem_at(at, message.with("known", known.join(", ")))
}

fn base64_or_text(string: &str, value: &Json, path: &Path<'_>) -> Result<(), Problem> {
    let Some(code) = string.strip_prefix("base64:") else {
        return Ok(());
    };
    let is_base64 = code.len().is_multiple_of(4) && decode_base64(code).is_some();
    need(is_base64, path, value, || {
        Message::new(keys::SCENARIO_BASE64).with("value", brief_text(code))
    })
}

fn whole_digits(text: &str) -> Option<i128> {
    let digits = text.strip_prefix('-').unwrap_or(text);
    if digits.is_empty() || !digits.chars().all(|c| c.is_ascii_digit()) {
        return None;
    }
    // More digits than an i128 holds are out of every range, too.
    Some(text.parse().unwrap_or(if text.starts_with('-') { i128::MIN } else { i128::MAX }))
}

const SUBSCRIPTION: &str = "topics, ownedPartitions, userData, generationId, rackId, version";
