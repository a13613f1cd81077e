//! The console logger of .NET, which writes the level and the category on a line before the message.

use super::{Level, layout};

const LEVELS: [(&str, Level); 3] = [
    ("fail: ", Level::Error),
    ("crit: ", Level::Fatal),
    ("warn: ", Level::Warning),
];
/// What the logger writes before each line of a message.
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

/// The line of a warning or an error whose message follows.
pub(super) struct Header {
    pub text: String,
    pub line: u64,
    /// The length of what stands before the level.
    prefix: usize,
}

impl Header {
    pub fn find(text: &str, line: u64) -> Option<Self> {
        let text = text.ends_with(']').then(|| layout::plain(text))?;
        let (_, rest) =
            level(&text).filter(|(_, rest)| category_length(rest) == Some(rest.len()))?;
        let prefix = text.len() - rest.len() - INDENT.len();
        Some(Self {
            text: text.into_owned(),
            line,
            prefix,
        })
    }

    /// The text of a line that continues it. A collector repeats its prefix, and the logger does not repeat its time.
    pub fn continuation<'l>(&self, line: &'l str) -> Option<&'l str> {
        let (prefix, own) = line.split_at_checked(self.prefix).unwrap_or_default();
        let is_same_process = layout::process(prefix) == layout::process(&self.text);
        own.strip_prefix(INDENT)
            .filter(|_| is_same_process)
            .or_else(|| line.strip_prefix(INDENT))
            .map(str::trim_start)
    }
}
