//! Writes JSON text, and serializes 64-bit integers for JavaScript.

use serde::Serializer;

use super::{Json, Kind};

/// A string as JSON writes it, with its quotes, as serde_json does.
#[must_use]
pub fn quoted(text: &str) -> String {
    let mut out = String::new();
    write_string(&mut out, text);
    out
}

/// Serialises a number while JavaScript holds it exactly, else a decimal string.
pub fn safe<S: Serializer>(number: &i64, serializer: S) -> Result<S::Ok, S::Error> {
    match number {
        number if number.unsigned_abs() < 1 << 53 => serializer.serialize_i64(*number),
        number => serializer.serialize_str(&number.to_string()),
    }
}

/// [`safe`], or null.
pub fn safe_or_null<S: Serializer>(number: &Option<i64>, serializer: S) -> Result<S::Ok, S::Error> {
    match number {
        None => serializer.serialize_none(),
        Some(number) => safe(number, serializer),
    }
}

/// Offsets and producer ids: a string of digits, as they may have 64 bits.
pub(crate) fn digits<S: Serializer>(
    number: &Option<i64>,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    match number {
        None => serializer.serialize_none(),
        Some(number) => serializer.serialize_str(&number.to_string()),
    }
}

/// At most 60 characters of a text, cut with an ellipsis.
#[must_use]
pub fn shortened(text: &str) -> String {
    let mut short: String = text.chars().take(EXCERPT_MAX).collect();
    if short.len() < text.len() {
        short.push('…');
    }
    short
}

/// `indent` is `None` for compact text. The parser limits the depth of the recursion.
pub(super) fn write_value(out: &mut String, json: &Json, indent: Option<usize>) {
    match &json.kind {
        Kind::Null => out.push_str("null"),
        Kind::Bool(value) => out.push_str(if *value { "true" } else { "false" }),
        Kind::Number(text) | Kind::Raw(text) => out.push_str(text),
        Kind::String(text) => write_string(out, text),
        Kind::Array(elements) => write_list(out, ('[', ']'), elements, indent, write_value),
        Kind::Object(members) => {
            write_list(out, ('{', '}'), members, indent, |out, member, indent| {
                write_string(out, &member.key);
                out.push_str(if indent.is_some() { ": " } else { ":" });
                write_value(out, &member.value, indent);
            });
        }
    }
}

fn write_list<T>(
    out: &mut String,
    (open, close): (char, char),
    items: &[T],
    indent: Option<usize>,
    write: impl Fn(&mut String, &T, Option<usize>),
) {
    let inner = indent.map(|level| level + 1);
    out.push(open);
    for (index, item) in items.iter().enumerate() {
        if index > 0 {
            out.push(',');
        }
        new_line(out, inner);
        write(out, item, inner);
    }
    if !items.is_empty() {
        new_line(out, indent);
    }
    out.push(close);
}

fn new_line(out: &mut String, indent: Option<usize>) {
    if let Some(level) = indent {
        out.push('\n');
        for _ in 0..level {
            out.push_str("  ");
        }
    }
}

fn write_string(out: &mut String, text: &str) {
    if text.bytes().any(|byte| matches!(byte, b'"' | b'\\' | ..0x20)) {
        out.push_str(&serde_json::Value::from(text).to_string());
    } else {
        out.extend(["\"", text, "\""]);
    }
}

const EXCERPT_MAX: usize = 60;
