//! Kafka's message fields: which exist in which version, of which type, with which default.
//!
//! Source: `kafka-fields.json`, taken from Apache Kafka's message definitions.

use std::sync::LazyLock;

use indexmap::IndexMap;
use orrery_model::base::json::{Json, Kind};
use serde::{Deserialize, Deserializer};

use super::Flavor;
use super::reference::{Part, path_parts};
use super::value::array;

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
pub fn fault_apis() -> &'static [&'static str] {
    static NAMES: LazyLock<Vec<&str>> =
        LazyLock::new(|| [api_names(), &["Produce", "Fetch", "ListOffsets", "Metadata"]].concat());
    &NAMES
}

/// The names of all errors but `NONE`.
pub(super) fn failure_names() -> &'static [&'static str] {
    static NAMES: LazyLock<Vec<&str>> = LazyLock::new(|| {
        TABLES.errors.keys().map(String::as_str).filter(|name| *name != "NONE").collect()
    });
    &NAMES
}

/// The error of that name, unless it is `NONE`.
pub fn failure_name(name: &str) -> Option<&'static str> {
    failure_names().iter().copied().find(|known| *known == name)
}

/// Whether Kafka has an error of that name.
pub(crate) fn is_error_name(name: &str) -> bool {
    TABLES.errors.contains_key(name)
}

/// The numeric code of the error with this name.
pub fn error_code(name: &str) -> Option<i16> {
    TABLES.errors.get(name).copied()
}

impl Api {
    /// Removes the request fields that this version lacks.
    pub fn trim_request(&self, body: &mut Json, version: u64) {
        trim(body, &self.request, version);
    }

    /// Whether a request of this version carries the field.
    pub fn has_request_field(&self, field: &str, version: u64) -> bool {
        self.request.iter().any(|known| known.name == field && known.is_in(version))
    }

    /// Removes the response fields that this version lacks.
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
                        all.iter().find(|known| known.name == name && known.is_in(version))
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
        Kind::Array(items) => items.iter_mut().for_each(|item| trim(item, fields, version)),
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

pub(crate) fn within((from, to): (u64, u64), version: u64) -> bool {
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
            "uint16" => Self::Int { low: 0, high: 0xffff, is_64: false },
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
    Ok(fields.map(|(name, field)| Field { name, ..field }).collect())
}

fn empty_array() -> Json {
    array([])
}

const KAFKA_ONLY: &[&str] = &["WriteTxnMarkers"];
const KAAS_ONLY: &[&str] = &["InitProducerId", "AddOffsetsToTxn", "AddPartitionsToTxn", "EndTxn"];
/// docs/SCENARIO.md, Limits.
pub(super) const STRING_MAX: i128 = 32_768;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_tables_are_read_completely() {
        assert_eq!((TABLES.errors.len(), TABLES.apis.len()), (129, 19));
        assert!(api("JoinGroup").unwrap().has_response_path(".members[0].memberId", 9));
        assert!(!api("JoinGroup").unwrap().has_response_path(".members.memberId", 9));
        assert!(!api("JoinGroup").unwrap().has_response_path(".skipAssignment", 8));
    }
}
