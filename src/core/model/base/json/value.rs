//! JSON values with positions, and errors that point at them.

use std::fmt;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize, Serializer, ser::SerializeStruct};
use serde_json::Value;

use super::writer::{shortened, write_value};
use super::{Path, Step};
use crate::base::cast::usize_of;
use crate::base::messages::Message;
use crate::keys;

/// A JSON value and its position. Equality ignores the position.
#[derive(Clone, Debug, Deserialize, BorshSerialize, BorshDeserialize)]
#[serde(from = "Value")]
pub struct Json {
    /// The value.
    pub kind: Kind,
    /// The position of its first character.
    pub at: Pos,
}

/// Line and column, both from 1; the column counts characters.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Default, BorshSerialize, BorshDeserialize,
)]
pub struct Pos {
    /// Line, from 1; 0 for a value that was not read from a text.
    pub line: u32,
    /// Column in characters, from 1.
    pub column: u32,
}

/// The type and content of a JSON value.
#[derive(Clone, Debug, PartialEq, BorshSerialize, BorshDeserialize)]
pub enum Kind {
    /// `null`
    Null,
    /// `true` or `false`
    Bool(bool),
    /// A number as written: 64-bit values must not pass through a float.
    Number(String),
    /// A string, unescaped.
    String(String),
    /// An array.
    Array(Vec<Json>),
    /// An object: members in file order, duplicates kept.
    Object(Vec<Member>),
    /// Text that serde_json can skip but not represent: a lone surrogate in a string or key, a number
    /// beyond `f64`, or more than 127 levels. Produced only by
    /// [`parse_skipping`](super::parse_skipping).
    Raw(String),
}

/// A member of an object. Equality ignores the position.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Member {
    /// The name, unescaped.
    pub key: String,
    /// The position of the key.
    pub at: Pos,
    /// The value.
    pub value: Json,
}

/// An error in a JSON document, with its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct JsonError {
    /// The description. Its key is the error code.
    pub message: Message,
    /// Path of the value, e.g. `$.consumerGroups[3].broker` or `$["odd key"]`.
    pub path: String,
    /// Line, from 1.
    pub line: u32,
    /// Column in characters, from 1.
    pub column: u32,
}

impl Json {
    /// Creates a value without a position.
    #[must_use]
    pub const fn new(kind: Kind) -> Self {
        Self { kind, at: Pos { line: 0, column: 0 } }
    }

    /// Creates a string.
    #[must_use]
    pub fn string(text: &str) -> Self {
        Self::new(Kind::String(text.to_owned()))
    }

    /// Creates an integer.
    #[must_use]
    pub fn integer(number: impl Into<i64>) -> Self {
        Self::new(Kind::Number(number.into().to_string()))
    }

    /// Creates an object.
    #[must_use]
    pub fn object(members: Vec<(String, Self)>) -> Self {
        let member = |(key, value)| Member { key, at: Pos::default(), value };
        Self::new(Kind::Object(members.into_iter().map(member).collect()))
    }

    /// The member with this key. Of duplicates the last counts, as in serde_json's maps.
    #[must_use]
    pub fn get(&self, name: &str) -> Option<&Self> {
        let members = self.as_object()?;
        members.iter().rfind(|member| member.key == name).map(|member| &member.value)
    }

    pub fn get_mut(&mut self, name: &str) -> Option<&mut Self> {
        let Kind::Object(members) = &mut self.kind else {
            return None;
        };
        Some(&mut members.iter_mut().rfind(|member| member.key == name)?.value)
    }

    /// The element at this index, from 0.
    #[must_use]
    pub fn element(&self, index: u32) -> Option<&Self> {
        self.as_array()?.get(usize_of(index))
    }

    /// The value at the end of a path.
    #[must_use]
    pub fn at_path(&self, path: &Path) -> Option<&Self> {
        path.steps().iter().try_fold(self, |json, step| match step {
            Step::Member(name) => json.get(name),
            Step::Element(index) => json.element(*index),
        })
    }

    /// The text of a string.
    #[must_use]
    pub fn as_str(&self) -> Option<&str> {
        match &self.kind {
            Kind::String(text) => Some(text),
            _ => None,
        }
    }

    /// A boolean.
    #[must_use]
    pub const fn as_bool(&self) -> Option<bool> {
        match self.kind {
            Kind::Bool(value) => Some(value),
            _ => None,
        }
    }

    /// An integer that fits, exactly as serde reads one: no fraction, no exponent, not `-0`.
    #[must_use]
    pub fn as_integer<T: std::str::FromStr>(&self) -> Option<T> {
        match &self.kind {
            Kind::Number(text) if text != "-0" => text.parse().ok(),
            _ => None,
        }
    }

    /// The elements of an array.
    #[must_use]
    pub fn as_array(&self) -> Option<&[Self]> {
        match &self.kind {
            Kind::Array(elements) => Some(elements),
            _ => None,
        }
    }

    /// The members of an object, in file order, duplicates included.
    #[must_use]
    pub fn as_object(&self) -> Option<&[Member]> {
        match &self.kind {
            Kind::Object(members) => Some(members),
            _ => None,
        }
    }

    /// JSON without white space. Lossless: order, duplicates and number text stay.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut out = String::new();
        write_value(&mut out, self, None);
        out
    }

    /// JSON with two spaces of indentation a level, without a final line end. Lossless.
    #[must_use]
    pub fn to_pretty(&self) -> String {
        let mut out = String::new();
        write_value(&mut out, self, Some(0));
        out
    }

    /// The value in at most about 60 characters, for messages.
    #[must_use]
    pub fn excerpt(&self) -> String {
        match &self.kind {
            Kind::Array(elements) if !elements.is_empty() => "[…]".to_owned(),
            Kind::Object(members) if !members.is_empty() => "{…}".to_owned(),
            _ => shortened(&self.to_text()),
        }
    }

    /// An error about this value.
    #[must_use]
    pub fn error(&self, path: &Path, message: Message) -> JsonError {
        JsonError { message, path: path.to_string(), line: self.at.line, column: self.at.column }
    }
}

impl From<Value> for Json {
    fn from(value: Value) -> Self {
        match value {
            Value::Null => Self::new(Kind::Null),
            Value::Bool(value) => Self::new(Kind::Bool(value)),
            Value::Number(number) => Self::new(Kind::Number(number.to_string())),
            Value::String(text) => Self::new(Kind::String(text)),
            Value::Array(items) => {
                Self::new(Kind::Array(items.into_iter().map(Self::from).collect()))
            }
            Value::Object(members) => {
                let members = members.into_iter().map(|(key, value)| (key, value.into()));
                Self::object(members.collect())
            }
        }
    }
}

impl PartialEq for Json {
    fn eq(&self, other: &Self) -> bool {
        self.kind == other.kind
    }
}

impl PartialEq for Member {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key && self.value == other.value
    }
}

impl JsonError {
    /// An error about a whole document, without a position.
    pub fn of_document(message: Message) -> Self {
        Self { message, path: Path::root().to_string(), line: 0, column: 0 }
    }

    /// Whether the document exceeds a limit of this reader, although it may be valid.
    pub fn is_over_limit(&self) -> bool {
        [keys::JSON_TOO_MANY_VALUES, keys::JSON_TOO_MANY_ENTRIES].contains(&self.message.key)
    }
}

impl fmt::Display for JsonError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { message, path, line, column } = self;
        let message = Message::new(keys::JSON_ERROR_WITH_PLACE)
            .with("message", message.text())
            .with("path", path.as_str())
            .with("line", line.to_string())
            .with("column", column.to_string());
        out.write_str(&message.text())
    }
}

impl std::error::Error for JsonError {}

/// `{code, message, path, line, column, args}`.
impl Serialize for JsonError {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut out = serializer.serialize_struct("JsonError", 6)?;
        out.serialize_field("code", self.message.key.id)?;
        out.serialize_field("message", &self.message.text())?;
        out.serialize_field("path", &self.path)?;
        out.serialize_field("line", &self.line)?;
        out.serialize_field("column", &self.column)?;
        out.serialize_field("args", &self.message)?;
        out.end()
    }
}
