//! Reads the JSON records of kafkajs and franz-go, whose values are fields in any order.

use std::sync::LazyLock;

use regex::Regex;
use serde_json::{Map, Value};

use super::Event;
use super::layout::{EXCERPT_BYTES_MAX, excerpt, plain};

/// The keys that patterns read, in the patterns' order, and those that evidence should quote.
#[rustfmt::skip]
const KEYS: [&str; 10] = [
    "topic", "partition", "offset", "error", "err", "generation", "memberAssignment",
    "assignedTopics", "topicsSubscribed", "topicsNotSubscribed",
];

/// Where collectors put a record. Any other field may hold an application's data.
#[rustfmt::skip]
const ENVELOPES: [&str; 12] = [
    "log", "line", "message", "@message", "MESSAGE", "json", "jsonPayload", "textPayload",
    "attributes", "result", "_raw", "_source",
];
/// A longer value before the message is shortened, so that the quote reaches the message.
const VALUE_BYTES_MAX: usize = EXCERPT_BYTES_MAX / 2;

#[derive(Default)]
pub(super) struct Structured {
    /// The line with the values after the message, as the vocabulary expects, unless it was logged so.
    pub reordered: Option<String>,
    is_in_order: bool,
    message: String,
    /// The record in its own order, divided before the message and each known key.
    parts: Vec<String>,
}

impl Structured {
    /// `text` is the line without its escapes.
    pub fn parse(line: &str, text: &str) -> Option<Self> {
        let is_of_client = text.contains("\"kafkajs\"") || text.contains("\"msg\":");
        let has_values = is_of_client && text.split('"').any(|word| KEYS.contains(&word));
        let mut record = has_values.then(Self::default)?;
        let line = record.find_in_text(line).or_else(|| record.find_unescaped(text))?;
        record.reordered = (!record.is_in_order).then(|| plain(&line).into_owned());
        Some(record)
    }

    /// For CSV, logfmt and strings that are cut inside a surrogate pair.
    fn find_unescaped(&mut self, text: &str) -> Option<String> {
        static SURROGATE: LazyLock<Option<Regex>> =
            LazyLock::new(|| Regex::new(r"\\u[dD][89a-fA-F][0-9a-fA-F]{2}").ok());
        let line = self.find_in_text(&SURROGATE.as_ref()?.replace_all(text, "\u{fffd}"))?;
        // Without its escapes, a part of a secret can look like a field, so only the message begins a part.
        let halves = self.parts.split_inclusive(|part| part.ends_with("\":"));
        self.parts = halves.map(<[String]>::concat).collect();
        Some(line)
    }

    fn find_in_text(&mut self, text: &str) -> Option<String> {
        let braces = text.find("{\"").or_else(|| text.find('{'))?..text.rfind('}')? + 1;
        let (mut value, range) = [0..text.len(), braces]
            .into_iter()
            .find_map(|range| Some((text.get(range.clone())?.parse::<Value>().ok()?, range)))?;
        self.find(&mut value)?;
        let (before, after) = (text.get(..range.start)?, text.get(range.end..)?);
        Some(format!("{before}{value}{after}"))
    }

    /// Collectors wrap the record, as an object or as a string.
    fn find(&mut self, value: &mut Value) -> Option<()> {
        match value {
            Value::String(text) => self.find_in_text(text).map(|new| *text = new),
            Value::Array(items) => items.iter_mut().find_map(|item| self.find(item)),
            Value::Object(fields) if fields.contains_key("msg") => self.read(fields),
            Value::Object(fields) => {
                let mut inner =
                    fields.iter_mut().filter(|(key, _)| ENVELOPES.contains(&key.as_str()));
                inner.find_map(|(_, field)| self.find(field)).or_else(|| self.read(fields))
            }
            _ => None,
        }
    }

    fn read(&mut self, fields: &mut Map<String, Value>) -> Option<()> {
        let at = |name: &str| fields.keys().position(|key| key == name);
        let message = at("message").or_else(|| at("msg"))?;
        let first = KEYS.into_iter().filter_map(at).min()?;
        let place = ["topic", "partition", "offset"].map(at);
        self.is_in_order = message < first && (place.contains(&None) || place.is_sorted());
        self.message = plain(fields.values().nth(message)?.as_str()?).into_owned();
        for (index, (key, value)) in fields.iter().enumerate().skip(first.min(message)) {
            let (name, mut value) = (format!(",\"{key}\":"), value.to_string());
            if index < message && !KEYS.contains(&key.as_str()) {
                let last = self.parts.last_mut().filter(|part| !part.ends_with('…'));
                last.into_iter().for_each(|part| *part += ",…");
                continue;
            }
            if index < message && value.len() > VALUE_BYTES_MAX {
                value.truncate(value.floor_char_boundary(VALUE_BYTES_MAX));
                // A part of a word would not be recognized as a secret.
                value.truncate(value.rfind([' ', ',']).unwrap_or(0));
                value.push('…');
            }
            // The text of an error may repeat a secret.
            let is_known = KEYS.contains(&key.as_str()) && !key.starts_with("err");
            match self.parts.last_mut() {
                _ if index == message => self.parts.extend([name, plain(&value).into()]),
                Some(part) if !is_known => *part += &(name + &plain(&value)),
                _ => self.parts.push(name + &plain(&value)),
            }
            let is_long = || self.parts.concat().len() > EXCERPT_BYTES_MAX;
            if index == message && (message < first || is_long()) {
                self.parts = vec![plain(value.get(1..)?).into()];
            }
        }
        self.parts.last_mut()?.push('}');
        let start = self.parts.first_mut()?;
        *start = start.trim_start_matches(',').to_owned();
        for key in KEYS {
            let field = fields.shift_remove_entry(key);
            fields.extend(field);
        }
        Some(())
    }

    /// Makes the event quote the record as it was logged.
    pub fn quote(&self, event: &mut Event, text: &str) {
        let Some(own) = &mut event.excerpt else {
            return;
        };
        let whole = self.parts.concat();
        if !self.is_in_order {
            let after = own.strip_prefix(&self.message);
            let is_whole = after.is_some_and(|after| after.is_empty() || after.starts_with('"'));
            let is_payload = self.message.is_empty() || !is_whole;
            let (start, rest) = whole.split_at(whole.floor_char_boundary(EXCERPT_BYTES_MAX));
            *own = match start.rfind(' ').max(start.rfind(",\"")) {
                // The words of the enclosing message decide what is masked.
                _ if is_payload => excerpt(text, 0..0).into(),
                _ if rest.is_empty() => start.into(),
                end => start.split_at(end.unwrap_or(0)).0.into(),
            };
        }
        if whole.starts_with(&**own) || own.starts_with(&whole) {
            event.parts = self.parts.iter().map(String::len).collect();
            event.parts.pop();
        }
    }
}
