//! Kafka's message fields: which exist in which version, of which type, with which default.
//!
//! Source: `kafka-fields.json`, taken from Apache Kafka's message definitions.

use std::ops::RangeInclusive;
use std::sync::LazyLock;

use indexmap::IndexMap;
use orrery_model::base::cast::u64_of;
use orrery_model::base::json::{self, Json, Kind, Member};
use orrery_model::base::messages::{Key, Message};
use serde::{Deserialize, Deserializer};

use super::error::{Path, Problem};
use super::pattern::escaped;
use super::reference::{Part, is_reference, path_parts};
use super::syntax::MATCHERS;
use super::value::{
    SAFE_INTEGER, array, brief, brief_text, for_javascript, integer, is_object, is_true, list,
    member, members, text,
};
use super::wire::{BYTES, decode_base64};
use super::{Flavor, Request};
use crate::keys;

/// The definition of an API of the group or transaction protocol.
#[derive(Debug, Deserialize)]
pub struct Api {
    /// The API name, such as `JoinGroup`.
    #[serde(skip)]
    pub name: String,
    /// First and last version.
    pub versions: (u64, u64),
    /// The version of a step without `apiVersion`.
    pub default: u64,
    /// Fields of the request.
    #[serde(deserialize_with = "named_fields")]
    pub request: Vec<Field>,
    /// Fields of the response.
    #[serde(deserialize_with = "named_fields")]
    pub response: Vec<Field>,
}

/// A field of a message.
#[derive(Debug, Deserialize)]
pub struct Field {
    /// The field name.
    #[serde(skip)]
    pub name: String,
    /// First and last version that has it.
    #[serde(rename = "v")]
    pub versions: (u64, u64),
    /// First and last version in which it may be null.
    pub nullable: Option<(u64, u64)>,
    /// Whether it is a list of such values.
    #[serde(default)]
    pub array: bool,
    /// Type of its value, or of each element.
    #[serde(rename = "type")]
    pub kind: Type,
    /// The value of an omitted request field.
    #[serde(default = "empty_array")]
    pub default: Json,
    /// The fields of a [`Type::Struct`].
    #[serde(default, deserialize_with = "named_fields")]
    pub fields: Vec<Field>,
}

/// The APIs that a system supports.
pub fn requests(flavor: Flavor) -> impl Iterator<Item = &'static Api> {
    let apis = TABLES.apis.iter();
    apis.filter(move |api| !is_foreign(&api.name, flavor))
}

/// Whether only the other system supports the API.
pub(crate) fn is_foreign(request: &str, flavor: Flavor) -> bool {
    match flavor {
        Flavor::Kaas => KAFKA_ONLY.contains(&request),
        Flavor::Kafka => KAAS_ONLY.contains(&request),
    }
}

/// Looks up an API by name.
#[doc(hidden)]
pub fn api(name: &str) -> Option<&'static Api> {
    TABLES.apis.iter().find(|api| api.name == name)
}

/// The names of all APIs.
pub(super) fn api_names() -> &'static [&'static str] {
    static NAMES: LazyLock<Vec<&str>> =
        LazyLock::new(|| TABLES.apis.iter().map(|api| api.name.as_str()).collect());
    &NAMES
}

/// The APIs that a network fault can name. Only a lab's real clients send the last four.
#[doc(hidden)]
pub fn fault_apis() -> &'static [&'static str] {
    static NAMES: LazyLock<Vec<&str>> = LazyLock::new(|| {
        [
            api_names(),
            &["Produce", "Fetch", "ListOffsets", "Metadata"],
        ]
        .concat()
    });
    &NAMES
}

/// The names of all errors but `NONE`.
pub(super) fn failure_names() -> &'static [&'static str] {
    static NAMES: LazyLock<Vec<&str>> = LazyLock::new(|| {
        TABLES
            .errors
            .keys()
            .map(String::as_str)
            .filter(|name| *name != "NONE")
            .collect()
    });
    &NAMES
}

/// The error of that name, unless it is `NONE`.
#[doc(hidden)]
pub fn failure_name(name: &str) -> Option<&'static str> {
    failure_names().iter().copied().find(|known| *known == name)
}

/// Whether Kafka has an error of that name.
pub(crate) fn is_error_name(name: &str) -> bool {
    TABLES.errors.contains_key(name)
}

/// The numeric code of the error with this name.
#[doc(hidden)]
pub fn error_code(name: &str) -> Option<i16> {
    TABLES.errors.get(name).copied()
}

impl Api {
    /// Removes the request fields that this version lacks.
    #[doc(hidden)]
    pub fn trim_request(&self, body: &mut Json, version: u64) {
        trim(body, &self.request, version);
    }

    /// Whether a request of this version carries the field.
    #[doc(hidden)]
    pub fn has_request_field(&self, field: &str, version: u64) -> bool {
        self.request
            .iter()
            .any(|known| known.name == field && known.is_in(version))
    }

    /// Removes the response fields that this version lacks.
    #[doc(hidden)]
    pub fn trim(&self, response: &mut Json, version: u64) {
        trim(response, &self.response, version);
    }

    /// Whether the path of a reference exists in a response of this version.
    pub(crate) fn has_response_path(&self, path: &str, version: u64) -> bool {
        let mut fields = Some(&self.response);
        let mut in_array = false;
        for part in path_parts(path) {
            match part {
                Part::Element(_) if in_array => in_array = false,
                Part::Field(name) if !in_array => {
                    let field = fields.and_then(|all| {
                        all.iter()
                            .find(|known| known.name == name && known.is_in(version))
                    });
                    let Some(field) = field else { return false };
                    in_array = field.array;
                    fields = (field.kind == Type::Struct).then_some(&field.fields);
                }
                _ => return false,
            }
        }
        true
    }
}

fn trim(value: &mut Json, fields: &[Field], version: u64) {
    match &mut value.kind {
        Kind::Array(items) => items
            .iter_mut()
            .for_each(|item| trim(item, fields, version)),
        Kind::Object(given) => given.retain_mut(|given| {
            let known = fields.iter().find(|field| field.name == given.key);
            if let Some(field) = known.filter(|field| field.kind == Type::Struct) {
                trim(&mut given.value, &field.fields, version);
            }
            known.is_some_and(|field| field.is_in(version))
        }),
        _ => {}
    }
}

impl Field {
    /// Whether this version of the message has the field.
    #[must_use]
    pub fn is_in(&self, version: u64) -> bool {
        within(self.versions, version)
    }
}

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
        Self {
            version,
            is_pattern: false,
        }
    }

    pub(super) const fn pattern(version: u64) -> Self {
        Self {
            version,
            is_pattern: true,
        }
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
            fields
                .iter()
                .any(|known| known.name == *bytes && known.kind != Type::Struct)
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
                || field
                    .nullable
                    .is_some_and(|versions| within(versions, self.version));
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
            need(is_object(value), path, value, || {
                wrong_type(value, "object")
            })?;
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
        need(is_object(value), path, value, || {
            wrong_type(value, "object")
        })?;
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
        need(is_object(value), path, value, || {
            wrong_type(value, "object")
        })?;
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

/// Checks the matchers anywhere in a pattern.
pub(crate) fn pattern(value: &Json, path: &Path<'_>) -> Result<(), Problem> {
    if looks_like_matcher(value) {
        return matcher(value, path, &|part, path, _| pattern(part, path));
    }
    for (at, item) in list(value).unwrap_or_default().iter().enumerate() {
        pattern(item, &path.index(at))?;
    }
    for field in members(value) {
        pattern(&field.value, &path.key(&field.key))?;
    }
    Ok(())
}

/// Whether an object has a key that starts with `$`, and so must be a valid matcher.
pub(crate) fn looks_like_matcher(value: &Json) -> bool {
    members(value)
        .iter()
        .any(|field| field.key.starts_with('$'))
}

/// The message for an unknown error name.
pub(crate) fn error_name(value: &Json) -> Message {
    Message::new(keys::SCENARIO_ERROR_NAME).with("value", brief(value))
}

/// The message for a value of the wrong type.
pub(crate) fn wrong_type(value: &Json, expected: &str) -> Message {
    Message::new(keys::SCENARIO_TYPE)
        .with("value", brief(value))
        .with("expected", expected)
}

/// The message for a number, length or count outside `range`.
pub(super) fn out_of_range(key: Key, value: i128, range: &RangeInclusive<i128>) -> Message {
    let (side, limit) = if value < *range.start() {
        ("least", range.start())
    } else {
        ("most", range.end())
    };
    Message::new(key)
        .with("value", value.to_string())
        .with("side", side)
        .with("limit", limit.to_string())
}

/// Returns a problem with `value` unless the condition holds.
pub(crate) fn need(
    holds: bool,
    path: &Path<'_>,
    value: &Json,
    message: impl FnOnce() -> Message,
) -> Result<(), Problem> {
    if holds {
        Ok(())
    } else {
        Err(path.problem(value, message()))
    }
}

/// Adds the arguments `from` and `to` to a message.
pub(crate) fn versions(message: Message, (from, to): (u64, u64)) -> Message {
    message.with("from", from).with("to", to)
}

/// Checks a matcher; `each` checks the patterns in it.
fn matcher(
    value: &Json,
    path: &Path<'_>,
    each: &dyn Fn(&Json, &Path<'_>, &str) -> Result<(), Problem>,
) -> Result<(), Problem> {
    let names = || MATCHERS.iter().map(|(name, _)| *name);
    let refuse = || {
        Err(path.problem(
            value,
            Message::new(keys::SCENARIO_MATCHER)
                .with("value", brief(value))
                .with("known", names().collect::<Vec<_>>().join(", ")),
        ))
    };
    let [field] = members(value) else {
        return refuse();
    };
    let (key, operand) = (field.key.as_str(), &field.value);
    if names().all(|name| name != key) {
        return refuse();
    }
    let path = path.key(key);
    match key {
        "$oneOf" | "$ordered" => {
            let Some(parts) = list(operand) else {
                return Err(path.problem(operand, wrong_type(operand, "array")));
            };
            need(
                key == "$ordered" || !parts.is_empty(),
                &path,
                operand,
                || {
                    let message = Message::new(keys::SCENARIO_COUNT).with("value", "0");
                    message.with("side", "least").with("limit", "1")
                },
            )?;
            for (at, part) in parts.iter().enumerate() {
                each(part, &path.index(at), key)?;
            }
            Ok(())
        }
        "$atMost" | "$atLeast" => need(integer(operand).is_some(), &path, operand, || {
            wrong_type(operand, "integer")
        }),
        "$any" => need(is_true(operand), &path, operand, || {
            Message::new(keys::SCENARIO_NOT_ONE_OF)
                .with("value", brief(operand))
                .with("allowed", "true")
        }),
        "$size" => pattern(operand, &path),
        _ => each(operand, &path, key),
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
    Some(text.parse().unwrap_or(if text.starts_with('-') {
        i128::MIN
    } else {
        i128::MAX
    }))
}

fn within((from, to): (u64, u64), version: u64) -> bool {
    (from..=to).contains(&version)
}

/// Types of Kafka's message definitions, as far as these messages use them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub enum Type {
    /// Text.
    Text,
    /// Bytes: text, or `base64:` and the code.
    Bytes,
    /// `true` or `false`.
    Bool,
    /// An object with fields of its own.
    Struct,
    /// An integer.
    Int {
        /// The minimum.
        low: i128,
        /// The maximum.
        high: i128,
        /// Whether it may be written as a string of digits.
        is_64: bool,
    },
}

impl TryFrom<String> for Type {
    type Error = String;

    fn try_from(name: String) -> Result<Self, String> {
        let signed = |bits: u32| Self::Int {
            low: -(1 << (bits - 1)),
            high: (1 << (bits - 1)) - 1,
            is_64: bits == 64,
        };
        Ok(match name.as_str() {
            "string" | "uuid" => Self::Text,
            "bytes" => Self::Bytes,
            "bool" => Self::Bool,
            "struct" => Self::Struct,
            "int8" => signed(8),
            "int16" => signed(16),
            "int32" => signed(32),
            "int64" => signed(64),
            "uint16" => Self::Int {
                low: 0,
                high: 0xffff,
                is_64: false,
            },
            _ => return Err(format!("unknown type {name}")),
        })
    }
}

impl Type {
    /// The name of the JSON type.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Text | Self::Bytes => "string",
            Self::Bool => "boolean",
            Self::Struct => "object",
            Self::Int { .. } => "integer",
        }
    }
}

#[derive(Default, Deserialize)]
struct Tables {
    errors: IndexMap<String, i16>,
    #[serde(deserialize_with = "named_apis")]
    apis: Vec<Api>,
}

/// A unit test ensures that the embedded file parses.
static TABLES: LazyLock<Tables> =
    LazyLock::new(|| serde_json::from_str(include_str!("kafka-fields.json")).unwrap_or_default());

fn named_apis<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Api>, D::Error> {
    let apis = IndexMap::<String, Api>::deserialize(deserializer)?.into_iter();
    Ok(apis.map(|(name, api)| Api { name, ..api }).collect())
}

fn named_fields<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Field>, D::Error> {
    let fields = IndexMap::<String, Field>::deserialize(deserializer)?.into_iter();
    Ok(fields
        .map(|(name, field)| Field { name, ..field })
        .collect())
}

fn empty_array() -> Json {
    array([])
}

const KAFKA_ONLY: &[&str] = &["WriteTxnMarkers"];
const KAAS_ONLY: &[&str] = &[
    "InitProducerId",
    "AddOffsetsToTxn",
    "AddPartitionsToTxn",
    "EndTxn",
];
const SUBSCRIPTION: &str = "topics, ownedPartitions, userData, generationId, rackId, version";
/// docs/SCENARIO.md, Limits.
pub(super) const STRING_MAX: i128 = 32_768;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tables_are_read_completely() {
        assert_eq!((TABLES.errors.len(), TABLES.apis.len()), (129, 19));
        assert!(
            api("JoinGroup")
                .unwrap()
                .has_response_path(".members[0].memberId", 9)
        );
        assert!(
            !api("JoinGroup")
                .unwrap()
                .has_response_path(".members.memberId", 9)
        );
        assert!(
            !api("JoinGroup")
                .unwrap()
                .has_response_path(".skipAssignment", 8)
        );
    }
}
