//! Sentences of one language, filled in with values.

use super::{Arg, Message, grouped, joined};

/// The messages of one language, which a build script compiled from a Fluent file
/// (`build/messages.rs` describes the form).
#[derive(Clone, Copy, Debug)]
pub struct Catalogue {
    /// Key and text, sorted by key.
    pub messages: &'static [(&'static str, &'static str)],
    /// The plural category of a count in this language, in Unicode's words: "one", "few", "other", ..
    pub plural: fn(u64) -> &'static str,
}

impl Catalogue {
    /// The sentence with this key; `None` if the catalogue lacks it.
    #[must_use]
    pub fn text(&self, key: &str, args: &[(&str, Arg)]) -> Option<String> {
        Some(filled(&self.chosen(key, args)?, args))
    }

    /// The sentence with this key as [`chosen`] leaves it; `None` if the catalogue lacks it.
    #[must_use]
    pub fn chosen(&self, key: &str, args: &[(&str, Arg)]) -> Option<String> {
        let at = self
            .messages
            .binary_search_by(|(known, _)| (*known).cmp(key));
        let (_, text) = self.messages.get(at.ok()?)?;
        Some(chosen(text, self.plural, args))
    }
}

/// The plural category of a count in English.
#[must_use]
pub fn english(count: u64) -> &'static str {
    if count == 1 { "one" } else { "other" }
}

/// Fills in a compiled text.
#[must_use]
pub fn fill(text: &str, plural: fn(u64) -> &'static str, args: &[(&str, Arg)]) -> String {
    // Values come in after all choices are made, so nothing in them can be taken for a mark.
    filled(&chosen(text, plural, args), args)
}

/// A compiled text with its choices made and its values still to come: for [`filled`].
#[must_use]
pub fn chosen(text: &str, plural: fn(u64) -> &'static str, args: &[(&str, Arg)]) -> String {
    let value = |name: &str| args.iter().find(|(known, _)| *known == name);
    replaced(text, CHOICE, |choice| {
        let mut parts = choice.split(VARIANT);
        let value = parts.next().and_then(value);
        loop {
            match (parts.next(), parts.next()) {
                (Some(key), Some(text)) => {
                    if value.is_some_and(|(_, value)| fits(key, value, plural)) {
                        return text.to_owned();
                    }
                }
                (last, _) => return last.unwrap_or_default().to_owned(),
            }
        }
    })
}

/// A text without choices, with these values.
#[must_use]
pub fn filled(text: &str, args: &[(&str, Arg)]) -> String {
    let value = |name: &str| args.iter().find(|(known, _)| *known == name);
    replaced(text, VALUE, |name| match value(name) {
        Some((_, Arg::Text(text))) => text.clone(),
        Some((_, Arg::Count(count))) => grouped(*count),
        Some((_, Arg::Sentences(sentences))) => joined(sentences, Message::text),
        None => format!("{{${name}}}"),
    })
}

fn fits(key: &str, value: &Arg, plural: fn(u64) -> &'static str) -> bool {
    match value {
        Arg::Text(text) => key == text,
        Arg::Count(count) => key == plural(*count) || key == count.to_string(),
        Arg::Sentences(_) => false,
    }
}

/// The text with each part between two of these marks replaced.
fn replaced(text: &str, mark: char, with: impl Fn(&str) -> String) -> String {
    let mut out = String::new();
    for (at, part) in text.split(mark).enumerate() {
        if at % 2 == 0 {
            out.push_str(part);
        } else {
            out.push_str(&with(part));
        }
    }
    out
}

const VALUE: char = '\u{1}';
const CHOICE: char = '\u{2}';
const VARIANT: char = '\u{3}';
