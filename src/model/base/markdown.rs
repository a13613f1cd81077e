//! Keeps users' text from becoming Markdown.

use super::names;

/// Escapes markup, mentions and line breaks.
#[must_use]
pub fn escape(text: &str) -> String {
    escape_markup(&names::visible(text))
}

/// Escapes markup and mentions in a text that has no control characters.
///
/// HTML becomes character references, because only CommonMark promises that a backslash escapes it.
#[must_use]
pub fn escape_markup(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '@' => out.push_str("&#64;"),
            '<' => out.push_str("&lt;"),
            '&' => out.push_str("&amp;"),
            '\\' | '`' | '*' | '_' | '[' | ']' | '|' | '~' | '#' | '!' | '$' => {
                out.extend(['\\', c])
            }
            _ => out.push(c),
        }
    }
    out
}
