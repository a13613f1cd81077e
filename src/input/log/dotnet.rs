//! The console logger of .NET, which writes the level and the category on a line before the message.

use super::Level;

const LEVELS: [(&str, Level); 3] = [
    ("fail: ", Level::Error),
    ("crit: ", Level::Error),
    ("warn: ", Level::Warning),
];
/// The lines of a message are as far from a collector's prefix as the category is.
const INDENT: &str = "      ";
/// Room for a collector's prefix and a time.
const PREFIX_BYTES_MAX: usize = 128;

/// The level of a warning or an error, and the text after it.
pub(super) fn level(text: &str) -> Option<(Level, &str)> {
    let start = text
        .as_bytes()
        .get(..PREFIX_BYTES_MAX)
        .unwrap_or(text.as_bytes());
    memchr::memchr_iter(b':', start).find_map(|colon| {
        let (prefix, own) = text.split_at_checked(colon.checked_sub(4)?)?;
        let (level, rest) = LEVELS
            .iter()
            .find_map(|(word, level)| Some((*level, own.strip_prefix(word)?)))?;
        (prefix.is_empty() || prefix.ends_with(' ') && category_length(rest).is_some())
            .then_some((level, rest))
    })
}

/// The length of a category with its event id, such as `Shop.Worker[0]`.
fn category_length(text: &str) -> Option<usize> {
    let word = text.split(' ').next()?;
    let (_, id) = word.strip_suffix(']')?.rsplit_once('[')?;
    id.parse::<i32>().ok().map(|_| word.len())
}

/// Whether the line is that of a warning or an error whose message follows.
pub(super) fn is_header(line: &str) -> bool {
    line.ends_with(']')
        && level(line).is_some_and(|(_, rest)| category_length(rest) == Some(rest.len()))
}

/// The record as the logger writes it with `SingleLine`, if the line continues the header.
pub(super) fn joined(header: &str, line: &str) -> Option<String> {
    let (_, message) = line.split_once(INDENT)?;
    Some(format!("{header} {}", message.trim_start()))
}
