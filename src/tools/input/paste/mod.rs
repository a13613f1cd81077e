//! Removes what a terminal, a chat or a ticket adds to pasted text. Every line keeps its number.
//!
//! A text that is held whole goes through [`unwrapped`]. Logs and tables can be large, so their readers take each
//! line from [`Line::of`], as that function does. The files inside a volume go through neither.

mod cells;
mod characters;
mod damage;
mod document;
mod line;

use std::borrow::Cow;

pub(crate) use self::cells::{cells, two_cells};
pub(crate) use self::characters::{with_straight_quotes, with_typed_characters, without_escapes};
pub(crate) use self::damage::{is_shortened, is_wrapped};
pub(crate) use self::document::document;
pub(crate) use self::line::{Line, is_jira_block};

/// The text without colours, code fences, quotation marks of mail, and replaced characters.
pub(crate) fn unwrapped(text: &str) -> Cow<'_, str> {
    let plain = match without_escapes(text) {
        Cow::Borrowed(text) => with_typed_characters(text),
        Cow::Owned(text) => with_typed_characters(&text).into_owned().into(),
    };
    if plain.lines().all(|line| Line::of(line).text == line) {
        return plain;
    }
    let lines = Vec::from_iter(plain.split('\n').map(|line| Line::of(line).text));
    lines.join("\n").into()
}
