//! Names with wildcards. `*` stands for any text. A backslash makes the next character literal,
//! and `\u{a}` is the character with that code.

use std::str::Chars;

use orrery_model::base::messages::needs_escaping;

/// The literal parts between the wildcards.
#[derive(Clone, Debug)]
pub(super) struct Pattern(Vec<String>);

impl Pattern {
    /// Reads up to the next comma. Also returns the text after that, if there is a comma.
    pub fn parse(text: &str) -> Option<(Self, Option<&str>)> {
        let (mut parts, mut chars) = (vec![String::new()], text.chars());
        while let Some(ch) = chars.next() {
            match ch {
                ',' => return Some((Self(parts), Some(chars.as_str()))),
                '*' => parts.push(String::new()),
                '\\' => parts.last_mut()?.push(unescaped(&mut chars)?),
                _ => parts.last_mut()?.push(ch),
            }
        }
        Some((Self(parts), None))
    }

    /// The name, if it has no wildcard.
    pub fn literal(&self) -> Option<&String> {
        self.0.first().filter(|_| self.0.len() == 1)
    }

    pub fn matches(&self, name: &str) -> bool {
        match self.0.as_slice() {
            [first, middle @ .., last] => name
                .strip_prefix(first.as_str())
                .and_then(|rest| rest.strip_suffix(last.as_str()))
                .and_then(|rest| {
                    let mut parts = middle.iter();
                    parts.try_fold(rest, |rest, part| Some(rest.split_once(part.as_str())?.1))
                })
                .is_some(),
            whole => whole == [name],
        }
    }
}

fn unescaped(chars: &mut Chars<'_>) -> Option<char> {
    let Some(code) = chars.as_str().strip_prefix("u{") else {
        return chars.next();
    };
    let (digits, rest) = code.split_once('}')?;
    *chars = rest.chars();
    char::from_u32(u32::from_str_radix(digits, 16).ok()?)
}

/// The pattern that matches only this name, also as a line of a file.
pub(super) fn escaped(name: &str) -> String {
    let (mut text, end) = (String::new(), name.trim_end().len());
    for (at, ch) in name.char_indices() {
        match ch {
            '*' | ',' | '#' | '\\' => text.extend(['\\', ch]),
            _ if at >= end || ch.is_control() || needs_escaping(ch) => {
                text.extend(ch.escape_unicode())
            }
            _ => text.push(ch),
        }
    }
    text
}
