//! Reads the structs of kaas' files with the verdicts of its derived parsers. Unlike a derived parser,
//! this keeps positions and unknown members.

use std::fmt;

use super::{Json, JsonError, Kind, Member, Path};
use crate::base::cast::u32_of;
use crate::base::messages::Message;
use crate::keys;

/// The fields of a struct that kaas derives `Deserialize` for: an object with those members, or
/// an array with the fields by position. A known member twice is refused, as serde does.
pub(crate) struct Fields<'a> {
    whole: &'a Json,
    path: Path,
    names: &'static [&'static str],
    by_position: bool,
    values: Vec<Option<&'a Json>>,
    /// Members that the struct does not know, in file order.
    pub extra: Vec<(String, Json)>,
}

impl<'a> Fields<'a> {
    /// Takes a value apart.
    ///
    /// # Errors
    /// Neither object nor array, a known member twice, or more elements than fields.
    pub fn of(
        json: &'a Json,
        path: Path,
        names: &'static [&'static str],
    ) -> Result<Self, JsonError> {
        let mut fields = Fields {
            whole: json,
            path,
            names,
            by_position: false,
            values: vec![None; names.len()],
            extra: Vec::new(),
        };
        match &json.kind {
            Kind::Object(members) => fields.take_members(members)?,
            Kind::Array(elements) => {
                fields.by_position = true;
                fields.take_elements(elements)?;
            }
            _ => return Err(not_an_object(json, &fields.path)),
        }
        Ok(fields)
    }

    /// A field's value, if the text has one.
    pub fn get(&self, name: &str) -> Option<&'a Json> {
        let index = self.names.iter().position(|known| *known == name)?;
        self.values.get(index).copied().flatten()
    }

    /// The path of a field.
    pub fn path_of(&self, name: &str) -> Path {
        match self.names.iter().position(|known| *known == name) {
            Some(index) if self.by_position => self.path.element(index),
            _ => self.path.member(name),
        }
    }

    /// A required field.
    pub fn required(&self, name: &str) -> Result<&'a Json, JsonError> {
        self.get(name).ok_or_else(|| {
            let message = Message::new(keys::JSON_FIELD_MISSING).with("field", name);
            self.whole.error(&self.path, message)
        })
    }

    /// An optional field that is not nullable.
    pub fn optional<T>(
        &self,
        name: &str,
        read: impl FnOnce(&'a Json, &Path) -> Result<T, JsonError>,
    ) -> Result<Option<T>, JsonError> {
        let value = self.get(name);
        value.map(|value| read(value, &self.path_of(name))).transpose()
    }

    /// A required string.
    pub fn string(&self, name: &str) -> Result<String, JsonError> {
        let value = self.required(name)?;
        // Only an error needs the path, which is costly to build.
        let text = value.as_str().map(str::to_owned);
        text.map_or_else(|| string(value, &self.path_of(name)), Ok)
    }

    /// A required integer.
    pub fn integer<T: Integer>(&self, name: &str) -> Result<T, JsonError> {
        let value = self.required(name)?;
        value.as_integer().map_or_else(|| integer(value, &self.path_of(name)), Ok)
    }

    /// A required array whose elements `read` parses.
    pub fn list<T>(
        &self,
        name: &str,
        read: impl Fn(&'a Json, Path) -> Result<T, JsonError>,
    ) -> Result<Vec<T>, JsonError> {
        list(self.required(name)?, &self.path_of(name), read)
    }

    fn take_members(&mut self, members: &'a [Member]) -> Result<(), JsonError> {
        for member in members {
            let known = self.names.iter().position(|name| *name == member.key);
            match known.and_then(|index| self.values.get_mut(index)) {
                Some(Some(_)) => {
                    let message =
                        Message::new(keys::JSON_FIELD_TWICE).with("field", member.key.as_str());
                    return Err(JsonError {
                        message,
                        path: self.path.member(&member.key).to_string(),
                        line: member.at.line,
                        column: member.at.column,
                    });
                }
                Some(value) => *value = Some(&member.value),
                None => self.extra.push((member.key.clone(), member.value.clone())),
            }
        }
        Ok(())
    }

    fn take_elements(&mut self, elements: &'a [Json]) -> Result<(), JsonError> {
        let limit = self.names.len();
        for (index, element) in elements.iter().enumerate() {
            match self.values.get_mut(index) {
                Some(value) => *value = Some(element),
                None => {
                    let message = Message::new(keys::JSON_TOO_MANY_ELEMENTS)
                        .with("count", u32_of(elements.len()))
                        .with("limit", u32_of(limit));
                    return Err(element.error(&self.path.element(index), message));
                }
            }
        }
        Ok(())
    }
}

/// An integer type with its limits, for [`integer`].
pub(crate) trait Integer: std::str::FromStr + fmt::Display {
    /// Smallest value.
    const MIN: Self;
    /// Largest value.
    const MAX: Self;
}

macro_rules! integers {
    ($($type:ty),*) => {$(
        impl Integer for $type {
            const MIN: Self = <$type>::MIN;
            const MAX: Self = <$type>::MAX;
        }
    )*};
}
integers!(i16, i32, i64, u32, u64, std::num::NonZeroU32);

/// The error about a value that should be an object.
pub(crate) fn not_an_object(json: &Json, path: &Path) -> JsonError {
    json.error(path, Message::new(keys::JSON_NOT_AN_OBJECT).with("found", json.excerpt()))
}

/// A string, or an error that says what is there instead.
pub fn string(json: &Json, path: &Path) -> Result<String, JsonError> {
    json.as_str().map(str::to_owned).ok_or_else(|| {
        json.error(path, Message::new(keys::JSON_NOT_A_STRING).with("found", json.excerpt()))
    })
}

/// The name of an enum's variant without content.
pub(crate) fn variant(json: &Json) -> Option<&str> {
    match &json.kind {
        Kind::String(word) => Some(word),
        // serde also accepts `{"variant": null}`.
        Kind::Object(members) => match members.as_slice() {
            [only] if only.value.kind == Kind::Null => Some(&only.key),
            _ => None,
        },
        _ => None,
    }
}

/// An integer that fits, or an error that names its limits.
pub(crate) fn integer<T: Integer>(json: &Json, path: &Path) -> Result<T, JsonError> {
    json.as_integer().ok_or_else(|| {
        let message = Message::new(keys::JSON_NOT_AN_INTEGER)
            .with("found", json.excerpt())
            .with("low", T::MIN.to_string())
            .with("high", T::MAX.to_string());
        json.error(path, message)
    })
}

/// A list, every element read by `read`.
pub fn list<'a, T>(
    json: &'a Json,
    path: &Path,
    read: impl Fn(&'a Json, Path) -> Result<T, JsonError>,
) -> Result<Vec<T>, JsonError> {
    let Some(elements) = json.as_array() else {
        let message = Message::new(keys::JSON_NOT_A_LIST).with("found", json.excerpt());
        return Err(json.error(path, message));
    };
    let element = |(index, element)| read(element, path.element(index));
    elements.iter().enumerate().map(element).collect()
}
