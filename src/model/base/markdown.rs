//! Keeps users' text from becoming Markdown.

use super::names;

/// Escapes markup, mentions and line breaks.
#[must_use]
pub fn escape(text: &str) -> String {
    let mut out = String::new();
    for c in names::visible(text).chars() {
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
