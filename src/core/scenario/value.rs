//! Helpers for the untyped JSON of scenarios: message bodies, patterns and the values they match.

use std::fmt::{self, Display};

use indexmap::IndexMap;
use orrery_model::base::json::{Json, Kind, Member, Pos, quoted};
use orrery_model::base::sort::Sort;
use orrery_model::protocol::version::Version;
use serde_json::Value;

/// The member with this key. Of duplicates, the last counts.
pub(crate) fn member<'j>(json: &'j Json, key: &str) -> Option<&'j Json> {
    json.get(key)
}

/// The members of an object, none for anything else.
pub fn members(json: &Json) -> &[Member] {
    json.as_object().unwrap_or_default()
}

/// The elements of an array, `None` for anything else.
pub(crate) fn list(json: &Json) -> Option<&[Json]> {
    json.as_array()
}

/// The text of a string, `None` for anything else.
pub(crate) fn text(json: &Json) -> Option<&str> {
    json.as_str()
}

/// Whether the value is an object.
pub(crate) const fn is_object(json: &Json) -> bool {
    matches!(json.kind, Kind::Object(_))
}

/// Whether the value is `true`.
pub(crate) const fn is_true(json: &Json) -> bool {
    matches!(json.kind, Kind::Bool(true))
}

/// The value of an integer in any notation: `3`, `3.0` and `30e-1` are equal.
pub(crate) fn integer(json: &Json) -> Option<i128> {
    match &json.kind {
        Kind::Number(text) => whole(text),
        _ => None,
    }
}

/// The value of an integer that fits `u64`.
pub fn unsigned(json: &Json) -> Option<u64> {
    integer(json).and_then(|number| u64::try_from(number).ok())
}

/// The unsigned member of that name, at most `u32::MAX`, or 0 without one.
pub fn number_of(json: &Json, key: &str) -> u32 {
    let number = member(json, key).and_then(unsigned);
    number.map_or(0, crate::written::saturate)
}

/// The text of the string member of that name.
pub fn text_of<'j>(json: &'j Json, key: &str) -> Option<&'j str> {
    member(json, key).and_then(text)
}

/// Whether two values are equal, ignoring member order and the notation of integers.
pub(crate) fn same(left: &Json, right: &Json) -> bool {
    match (&left.kind, &right.kind) {
        (Kind::Null, Kind::Null) => true,
        (Kind::Bool(left), Kind::Bool(right)) => left == right,
        (Kind::Number(left), Kind::Number(right)) => same_number(left, right),
        (Kind::String(left), Kind::String(right)) => left == right,
        (Kind::Array(left), Kind::Array(right)) => {
            left.len() == right.len()
                && left.iter().zip(right).all(|(left, right)| same(left, right))
        }
        (Kind::Object(one), Kind::Object(other)) => {
            one.len() == other.len()
                && one.iter().all(|field| {
                    member(right, &field.key).is_some_and(|value| same(&field.value, value))
                })
        }
        _ => false,
    }
}

/// Whether two numbers, as written, are equal.
pub(crate) fn same_number(left: &str, right: &str) -> bool {
    left == right || whole(left).is_some_and(|number| whole(right) == Some(number))
}

/// Merges duplicate keys as `JSON.parse` does: the first position with the last value.
pub fn without_duplicates(mut json: Json) -> Json {
    remove_duplicates(&mut json);
    json
}

fn remove_duplicates(json: &mut Json) {
    match &mut json.kind {
        Kind::Array(items) => items.iter_mut().for_each(remove_duplicates),
        Kind::Object(fields) => {
            for field in fields.iter_mut() {
                remove_duplicates(&mut field.value);
            }
            let mut keys: Vec<_> = fields.iter().map(|field| &field.key).collect();
            keys.order();
            keys.dedup();
            if keys.len() == fields.len() {
                return;
            }
            let mut unique: IndexMap<String, Member> = IndexMap::new();
            for field in fields.drain(..) {
                if let Some(first) = unique.get_mut(&field.key) {
                    first.value = field.value;
                } else {
                    unique.insert(field.key.clone(), field);
                }
            }
            fields.extend(unique.into_values());
        }
        _ => {}
    }
}

/// JSON `null`.
pub const NULL: Json = Json::new(Kind::Null);

/// Builds a string.
pub fn string(text: impl Into<String>) -> Json {
    Json::new(Kind::String(text.into()))
}

/// Builds a number.
pub fn number(number: impl Display) -> Json {
    Json::new(Kind::Number(number.to_string()))
}

/// Builds an array.
pub fn array(items: impl IntoIterator<Item = Json>) -> Json {
    Json::new(Kind::Array(items.into_iter().collect()))
}

/// Builds an object.
pub fn object<K: Into<String>>(fields: impl IntoIterator<Item = (K, Json)>) -> Json {
    Json::new(Kind::Object(
        fields
            .into_iter()
            .map(|(key, value)| Member { key: key.into(), at: Pos::default(), value })
            .collect(),
    ))
}

/// The object with a member added or replaced.
pub fn with(mut json: Json, key: &str, value: Json) -> Json {
    if let Some(old) = json.get_mut(key) {
        *old = value;
    } else if let Kind::Object(fields) = &mut json.kind {
        let (key, at) = (key.to_owned(), value.at);
        fields.push(Member { key, at, value });
    }
    json
}

/// The release of kaas that a head names.
pub fn version_of(head: &Json) -> Option<Version> {
    text_of(head, "version")?.parse().ok()
}

/// A head that means this release of kaas, unless it names its own or is for Apache Kafka.
pub fn in_version(head: Json, version: Version) -> Json {
    match head.get("version").is_some() || text_of(&head, "flavor") == Some("kafka") {
        true => head,
        false => with(head, "version", string(version.as_str())),
    }
}

/// The head that a script gives, with its release: the newest that `fits`, unless it is that of a stored scenario.
pub fn of_script(head: Json, fits: Version) -> Json {
    let version = if head.get("scenario").is_some() { Version::UNNAMED } else { fits };
    in_version(head, version)
}

/// The object without these members.
pub fn without(json: &Json, keys: &[&str]) -> Json {
    let kept = members(json).iter().filter(|field| !keys.contains(&field.key.as_str()));
    Json::new(Kind::Object(kept.cloned().collect()))
}

/// The object with the members of these names first, in this order.
pub fn reordered(mut json: Json, keys: &[&str]) -> Json {
    if let Kind::Object(fields) = &mut json.kind {
        for key in keys.iter().rev() {
            if let Some(index) = fields.iter().position(|field| field.key == *key) {
                let field = fields.remove(index);
                fields.insert(0, field);
            }
        }
    }
    json
}

/// A string or `null`.
pub(crate) fn string_or_null(text: Option<&str>) -> Json {
    text.map_or_else(|| NULL, string)
}

/// Builds a boolean.
pub fn truth(truth: bool) -> Json {
    Json::new(Kind::Bool(truth))
}

/// Converts integers beyond 2^53-1 to decimal strings, which JavaScript reads without loss.
pub fn for_javascript(value: &Json) -> Json {
    Json::new(match &value.kind {
        Kind::Number(digits) => match integer(value) {
            Some(whole) if whole.unsigned_abs() <= SAFE_INTEGER => return number(whole),
            Some(_) => Kind::String(digits.clone()),
            None => Kind::Number(digits.clone()),
        },
        Kind::Raw(text) => Kind::String(text.clone()),
        Kind::Array(items) => return array(items.iter().map(for_javascript)),
        Kind::Object(fields) => {
            let field = |field: &Member| (field.key.clone(), for_javascript(&field.value));
            return object(fields.iter().map(field));
        }
        other => other.clone(),
    })
}

/// Makes serde_json write a value as [`for_javascript`] returns it.
#[derive(Clone, Debug)]
pub struct ForJavaScript(pub Json);

impl serde::Serialize for ForJavaScript {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let raw = serde_json::value::RawValue::from_string(for_javascript(&self.0).to_text());
        raw.map_err(serde::ser::Error::custom)?.serialize(serializer)
    }
}

/// Converts to serde_json's type, which has no positions.
pub fn to_serde(json: Json) -> Value {
    // `1e4` and `9000.0` are integers in a scenario.
    if let Some(number) = unsigned(&json) {
        return number.into();
    }
    match json.kind {
        Kind::Null | Kind::Raw(_) => Value::Null,
        Kind::Bool(truth) => truth.into(),
        Kind::Number(text) => text.parse().map_or(Value::Null, Value::Number),
        Kind::String(text) => text.into(),
        Kind::Array(items) => items.into_iter().map(to_serde).collect(),
        Kind::Object(fields) => {
            let fields = fields.into_iter();
            fields.map(|field| (field.key, to_serde(field.value))).collect()
        }
    }
}

/// The value on one line, with a space after each comma and colon.
pub struct OneLine<'j>(pub &'j Json);

impl Display for OneLine<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write(out, self.0)
    }
}

/// Formats a value for a message: one line of at most 80 characters.
pub fn brief(json: &Json) -> String {
    cut(&OneLine(json).to_string())
}

/// Quotes text for a message, in at most 80 characters.
pub fn brief_text(text: &str) -> String {
    cut(&quoted(text))
}

fn cut(text: &str) -> String {
    if text.chars().nth(SHOWN).is_none() {
        return text.to_owned();
    }
    text.chars().take(SHOWN - 3).chain("...".chars()).collect()
}

/// Parses a JSON number that is an integer. Parsing it as `f64` would round 64-bit offsets.
fn whole(text: &str) -> Option<i128> {
    if let Ok(number) = text.parse() {
        return Some(number);
    }
    let (mantissa, exponent) = match text.split_once(['e', 'E']) {
        Some((mantissa, exponent)) => (mantissa, exponent.parse::<i64>().ok()?),
        None => (text, 0),
    };
    let (digits, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let number = format!("{digits}{fraction}");
    let shift = exponent.checked_sub(i64::try_from(fraction.len()).ok()?)?;
    let unsigned = number.strip_prefix('-').unwrap_or(&number);
    if !unsigned.is_empty() && unsigned.bytes().all(|digit| digit == b'0') {
        return Some(0);
    }
    if shift >= 0 {
        let scale = 10_i128.checked_pow(u32::try_from(shift).ok()?)?;
        return number.parse::<i128>().ok()?.checked_mul(scale);
    }
    // With a negative exponent, it is an integer only if it has enough trailing zeros.
    let significant = number.trim_end_matches('0');
    let zeros = number.len().checked_sub(significant.len())?;
    let taken = usize::try_from(shift.unsigned_abs()).ok()?;
    if taken > zeros {
        return None;
    }
    number.get(..number.len().checked_sub(taken)?)?.parse().ok()
}

fn write(out: &mut fmt::Formatter<'_>, json: &Json) -> fmt::Result {
    match &json.kind {
        Kind::Null => out.write_str("null"),
        Kind::Bool(truth) => write!(out, "{truth}"),
        Kind::Number(number) => out.write_str(number),
        Kind::String(text) => out.write_str(&quoted(text)),
        Kind::Raw(text) => out.write_str(text),
        Kind::Array(items) => {
            out.write_str("[")?;
            for (at, item) in items.iter().enumerate() {
                if at > 0 {
                    out.write_str(", ")?;
                }
                write(out, item)?;
            }
            out.write_str("]")
        }
        Kind::Object(fields) => {
            out.write_str("{")?;
            for (at, field) in fields.iter().enumerate() {
                if at > 0 {
                    out.write_str(", ")?;
                }
                write!(out, "{}: ", quoted(&field.key))?;
                write(out, &field.value)?;
            }
            out.write_str("}")
        }
    }
}

/// JavaScript's `Number.MAX_SAFE_INTEGER`.
pub(crate) const SAFE_INTEGER: u128 = (1 << 53) - 1;
const SHOWN: usize = 80;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_numbers_are_read_however_they_are_written() {
        let read: Vec<_> = [
            "3", "-3", "3.0", "30e-1", "3e2", "3.5", "1e-1", "0e9", "0.0", "100e-2", "1e400",
            "-0.0",
        ]
        .into_iter()
        .map(whole)
        .collect();
        let expected = [3, -3, 3, 3, 300].map(Some).into_iter().chain([
            None,
            None,
            Some(0),
            Some(0),
            Some(1),
            None,
            Some(0),
        ]);
        assert_eq!(read, expected.collect::<Vec<_>>());
        let zeros = "0".repeat(1_000_000);
        assert_eq!(whole(&format!("1{zeros}e-1000000")), Some(1));
        assert_eq!(whole(&format!("-12{zeros}e-999999")), Some(-120));
        assert_eq!(whole(&format!("1{zeros}e-1000001")), None);
        assert_eq!(whole(&format!("1.{zeros}")), Some(1));
        assert_eq!(whole(&format!("0{zeros}e-3000000")), Some(0));
    }
}
