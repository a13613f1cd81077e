//! User-facing messages and their translations.
//!
//! The core returns a [`Message`], a key with arguments, and the caller formats it in a [`Locale`].
//! [`Localize`] selects the locale for all messages of a result that is to be serialized.
//! The texts are Fluent files in the directory `messages` of each crate; see [`Catalogue`].

mod catalogue;
mod key;
mod localize;
mod part;
mod translations;

use borsh::{BorshDeserialize, BorshSerialize};
pub use catalogue::{Catalogue, Locale};
pub use key::Key;
pub use localize::Localize;
pub use part::{Part, with_whole_texts};
use serde::{Serialize, Serializer, ser::SerializeMap};
pub use translations::{Segment, Translations};

/// A message that is not formatted yet.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, BorshSerialize, BorshDeserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
// Results have its text.
#[cfg_attr(feature = "typescript", ts(type = "string", rename = "string"))]
pub struct Message {
    /// The key. Its id is also the stable code of a finding or an error.
    pub key: Key,
    /// The named arguments, in insertion order.
    #[borsh(deserialize_with = "crate::base::restore::named")]
    pub args: Vec<(&'static str, Arg)>,
    /// The locale of [`Self::text`].
    locale: Locale,
}

/// An argument of a message.
#[derive(
    Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, BorshSerialize, BorshDeserialize,
)]
#[serde(untagged)]
pub enum Arg {
    /// Literal text, never interpreted as markup.
    Text(String),
    /// An integer, formatted with thousands separators unless it is an identifier such as `epoch`.
    Count(u64),
    /// Nested messages, formatted in the locale of the outer one.
    #[serde(serialize_with = "serialize_messages")]
    Messages(Vec<Message>),
}

/// Formats each message and joins the results with ` + `.
#[must_use]
pub fn joined(messages: &[Message], format: impl Fn(&Message) -> String) -> String {
    let texts: Vec<String> = messages.iter().map(format).collect();
    texts.join(" + ")
}

fn serialize_messages<S: Serializer>(
    messages: &[Message],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&joined(messages, Message::text))
}

impl Message {
    /// Creates a message without arguments.
    #[must_use]
    pub fn new(key: Key) -> Self {
        Self { key, args: Vec::new(), locale: Locale::English }
    }

    /// Adds one argument.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl Into<Arg>) -> Self {
        self.args.push((name, value.into()));
        self
    }

    /// The message with this key and the same arguments.
    #[must_use]
    pub fn reworded(&self, key: Key) -> Self {
        Self { key, ..self.clone() }
    }

    /// Adds a list of names as an argument. With an empty list there is nothing to say.
    #[must_use]
    pub fn naming(self, name: &'static str, list: String) -> Option<Self> {
        (!list.is_empty()).then(|| self.with(name, list))
    }

    /// One part of the message with the same arguments, if it has that part.
    #[must_use]
    pub fn part(&self, part: Part) -> Option<Self> {
        Some(Self { key: self.key.part(part)?, ..self.clone() })
    }

    /// The locale of [`Self::text`].
    #[must_use]
    pub const fn locale(&self) -> Locale {
        self.locale
    }

    /// Formats the message in English, unless it is [localized](Localize).
    #[must_use]
    pub fn text(&self) -> String {
        self.text_in(self.locale)
    }

    /// Formats the message in `locale`, or in English if it has no translation.
    #[must_use]
    pub fn text_in(&self, locale: Locale) -> String {
        self.key.format(locale, &self.args)
    }

    /// Serializes [`Self::text`] instead of the arguments.
    pub fn as_text<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.text())
    }

    /// Like [`Self::as_text`], for an optional message.
    pub fn as_optional_text<S: Serializer>(
        message: &Option<Self>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        Serialize::serialize(&message.as_ref().map(Self::text), serializer)
    }

    /// Like [`Self::as_text`], for a list.
    pub fn as_texts<S: Serializer>(messages: &[Self], serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(messages.iter().map(Self::text))
    }
}

/// Serializes the arguments as an object. Their names are constants, never user data.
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

impl From<Key> for Message {
    fn from(key: Key) -> Self {
        Self::new(key)
    }
}

impl From<Vec<Message>> for Arg {
    fn from(messages: Vec<Message>) -> Self {
        Self::Messages(messages)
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

/// Formats `1234567` as `1,234,567`. Neither std nor `fluent-bundle` groups digits.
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

/// Whether a character must be escaped for display: a control, zero-width or bidi character.
#[must_use]
pub fn needs_escaping(character: char) -> bool {
    character.is_control()
        || matches!(character, '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}' | '\u{feff}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_grouped_by_thousands() {
        let shown: Vec<_> = [0, 999, 1000, 1_234_567, u64::MAX].into_iter().map(grouped).collect();
        assert_eq!(shown, ["0", "999", "1,000", "1,234,567", "18,446,744,073,709,551,615"]);
    }
}
