//! The console logger of .NET, which writes the level and the category on a line before the message.

use super::{Level, layout};

const LEVELS: [(&str, Level); 3] =
    [("fail: ", Level::Error), ("crit: ", Level::Fatal), ("warn: ", Level::Warning)];
/// The length of a level with its colon and space.
const LEVEL_BYTES: usize = 6;
/// What the logger writes before each line of a message.
const INDENT: &str = "      ";
/// Room for a collector's prefix and a time.
const PREFIX_BYTES_MAX: usize = 128;

/// The level of a warning or an error, and the text after it.
pub(super) fn level(text: &str) -> Option<(Level, &str)> {
    let start = text.as_bytes().get(..PREFIX_BYTES_MAX).unwrap_or(text.as_bytes());
    memchr::memchr_iter(b':', start).find_map(|colon| {
        let (prefix, own) = text.split_at_checked((colon + 2).checked_sub(LEVEL_BYTES)?)?;
        let (level, rest) =
            LEVELS.iter().find_map(|(word, level)| Some((*level, own.strip_prefix(word)?)))?;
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
        let prefix = text.len() - rest.len() - LEVEL_BYTES;
        Some(Self { text: text.into_owned(), line, prefix })
    }

    /// The text of a line that continues it. A collector repeats its prefix, and the logger does not repeat its time.
    pub fn continuation<'l>(&self, line: &'l str) -> Option<&'l str> {
        let repeated =
            line.bytes().zip(self.text.bytes()).take_while(|(own, header)| own == header).count();
        let is_same_process = layout::process(line) == layout::process(&self.text);
        let mut starts = [self.prefix, repeated].into_iter().filter(|_| is_same_process).chain([0]);
        starts.find_map(|at| line.get(at..)?.strip_prefix(INDENT)).map(str::trim_start)
    }
}
