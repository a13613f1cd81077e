//! What the core says to people: a key and its arguments, and one English catalogue.
//!
//! Nothing in the core builds a sentence by hand. A caller that shows another language
//! formats the same key and arguments from its own catalogue.

mod catalogue;
mod key;

pub use catalogue::{Catalogue, Locale};
pub use key::{Key, Segment};
use serde::{Serialize, Serializer, ser::SerializeMap};

/// The keys of the catalogue, one constant each, made at build time.
pub(crate) mod keys {
    use super::{Catalogue, Key};

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

/// A sentence: its key in the catalogue and the values that it names.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    /// Key in the catalogue, also the stable code of a finding or an error.
    pub key: Key,
    /// Named values, in the order in which they were given.
    pub args: Vec<(&'static str, Arg)>,
}

/// A value named by a sentence.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(untagged)]
pub enum Arg {
    /// Text as it is, never interpreted as markup.
    Text(String),
    /// A count, a version, a hash: shown with thousands separators.
    Count(u64),
    /// Sentences within the sentence, e.g. what was changed. Another language says them itself.
    #[serde(serialize_with = "serialize_sentences")]
    Sentences(Vec<Message>),
}

/// Sentences within a sentence, each said by `say`.
#[must_use]
pub fn joined(sentences: &[Message], say: impl Fn(&Message) -> String) -> String {
    let said: Vec<String> = sentences.iter().map(say).collect();
    said.join(" + ")
}

fn serialize_sentences<S: Serializer>(
    sentences: &[Message],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&joined(sentences, Message::text))
}

impl Message {
    /// The sentence with this key, without arguments yet.
    pub(crate) fn new(key: Key) -> Self {
        Self {
            key,
            args: Vec::new(),
        }
    }

    /// Adds one argument.
    #[must_use]
    pub(crate) fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.args.push((name, value.into()));
        self
    }

    /// The sentence in English.
    #[must_use]
    pub fn text(&self) -> String {
        self.text_in(Locale::English)
    }

    /// Formats the message in `locale`, or in English if it has no translation.
    #[must_use]
    pub fn text_in(&self, locale: Locale) -> String {
        self.key.format(locale, &self.args)
    }

    /// Serialises the sentence in place of its arguments.
    pub(crate) fn as_text<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.text())
    }
}

/// Arguments as an object: their names are the model's own, never user data.
impl Serialize for Message {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(Some(self.args.len()))?;
        for (name, value) in &self.args {
            map.serialize_entry(name, value)?;
        }
        map.end()
    }
}

impl From<&str> for Arg {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<String> for Arg {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<Vec<Message>> for Arg {
    fn from(sentences: Vec<Message>) -> Self {
        Self::Sentences(sentences)
    }
}

impl From<u64> for Arg {
    fn from(count: u64) -> Self {
        Self::Count(count)
    }
}

impl From<u32> for Arg {
    fn from(count: u32) -> Self {
        Self::Count(u64::from(count))
    }
}

/// `1234567` as `1,234,567`.
#[must_use]
pub fn grouped(number: u64) -> String {
    let digits = number.to_string();
    let mut out = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// Controls, and marks that hide or reorder what surrounds them: never shown as they are.
#[must_use]
pub fn disturbs(sign: char) -> bool {
    sign.is_control()
        || matches!(sign, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_grouped_by_thousands() {
        let shown: Vec<_> = [0, 999, 1000, 1_234_567, u64::MAX]
            .into_iter()
            .map(grouped)
            .collect();
        assert_eq!(
            shown,
            [
                "0",
                "999",
                "1,000",
                "1,234,567",
                "18,446,744,073,709,551,615"
            ]
        );
    }
}
