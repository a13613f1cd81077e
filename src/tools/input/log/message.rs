//! Finds where the message of a record can start.
//!
//! Users configure and nest layouts freely, so they are not parsed. A layout consists of times, names and
//! bracketed fields, with few plain words. A message starts no later than the first words of a sentence.

use std::sync::LazyLock;

use memchr::memmem::Finder;

use super::Level;
use super::wrapped::begins_record;

/// The plain words in a row that a collector's prefix may have, such as a month, a host and a service.
const PREFIX_WORDS: u8 = 3;
/// Those that may follow the level: a thread and a logger.
const LAYOUT_WORDS: u8 = 2;
/// No layout is longer. In JSON or CSV, this applies to each string.
const LAYOUT_BYTES_MAX: usize = 1024;
const BROKER_TIME_BYTES_MAX: usize = 32;

/// The possible starts of the message in one record.
#[derive(Default)]
pub(super) struct Starts {
    pub all: Vec<Start>,
    has_level: bool,
    has_context: bool,
}

#[derive(Clone, Copy)]
pub(super) struct Start {
    pub at: usize,
    /// Whether a word and a colon come first, which may be a group id or the start of another sentence.
    pub follows_name: bool,
}

impl Starts {
    pub fn find(&mut self, text: &str) {
        self.all.clear();
        (self.has_level, self.has_context) = (false, false);
        self.follow_layout(text);
        if !self.has_context {
            self.resume_after_words(text);
        }
    }

    /// Finds them only in a broker's default layout at INFO, and tells whether the record has that.
    pub fn find_in_broker_layout(&mut self, text: &str) -> bool {
        let time = text.get(..text.floor_char_boundary(BROKER_TIME_BYTES_MAX)).unwrap_or_default();
        let end = memchr::memchr(b']', time.as_bytes()).filter(|_| time.starts_with("[2"));
        let message = end.and_then(|end| text.get(end..)?.strip_prefix("] INFO "));
        self.all.clear();
        if let Some(message) = message {
            self.walk(text, text.len() - message.len(), true, Some(0));
        }
        message.is_some()
    }

    /// A layout may also have many plain words, as the name of Spark's threads does.
    fn resume_after_words(&mut self, text: &str) {
        /// Kafka's loggers, a dash between fields, and a value in a Python dictionary.
        static SEPARATORS: LazyLock<[Finder<'static>; 6]> = LazyLock::new(|| {
            ["kafka.", "o.a.k.", "o.s.k.", "ConsumerCoordinator ", " - ", "': '"].map(Finder::new)
        });
        let bytes = text.as_bytes();
        let mut brackets = memchr::memchr_iter(b'[', bytes);
        if let Some(at) = brackets.find(|at| is_context(bytes.get(*at..).unwrap_or_default())) {
            self.walk(text, at, true, Some(0));
            return;
        }
        let layout = text.get(..text.floor_char_boundary(LAYOUT_BYTES_MAX)).unwrap_or_default();
        for finder in &*SEPARATORS {
            for at in finder.find_iter(layout.as_bytes()) {
                self.walk(text, at + finder.needle().len(), true, Some(0));
            }
        }
    }

    fn follow_layout(&mut self, text: &str) {
        let mut end = self.walk(text, 0, false, Some(PREFIX_WORDS));
        // Any string of a JSON, logfmt or CSV record may be the message, unless that has already begun.
        if self.has_context || self.has_level && !opens_string(text, end) {
            return;
        }
        while let Some(quote) = text.get(end..).and_then(|rest| rest.find('"')) {
            end += quote;
            end = match opens_string(text, end) {
                true if holds_record(text, end + 1) => {
                    self.walk(text, end + 1, false, Some(PREFIX_WORDS))
                }
                true => self.walk(text, end + 1, true, Some(0)),
                // A collector's prefix may have quoted labels.
                false => self.walk(text, end + 1, false, None),
            };
        }
    }

    /// Follows a layout from a position, and returns where it ends: at a quote or within a sentence.
    /// Until `is_sure`, from the level or a logging context on, the text may be a person's own words.
    fn walk(
        &mut self,
        text: &str,
        from: usize,
        mut is_sure: bool,
        mut words_left: Option<u8>,
    ) -> usize {
        let bytes = text.as_bytes();
        let (mut at, mut follows_name, mut previous) = (from, false, &[][..]);
        while let Some(rest @ [first, ..]) = bytes.get(at..)
            && *first != b'"'
            && at - from < LAYOUT_BYTES_MAX
        {
            if matches!(first, b' ' | b'\t' | b'\n' | b'|' | b',' | b';' | b'\'' | b']') {
                at += 1;
                continue;
            }
            let (token, after) = rest.split_at(token_length(rest));
            let is_context = is_context(token);
            self.has_context |= is_context;
            if words_left.is_some() || follows_name || is_context {
                let follows_name = follows_name && words_left.is_none();
                self.all.push(Start { at, follows_name });
            }
            if is_sure && words_left.is_none() {
                break;
            }
            follows_name = false;
            if level_in(token).is_some() {
                self.has_level = true;
                (is_sure, words_left) = (true, Some(LAYOUT_WORDS));
            } else if is_context || (is_sure && is_dash(token) && is_logger(previous)) {
                (is_sure, words_left) = (true, Some(0));
            } else if is_plain_word(token, after) {
                words_left = words_left.and_then(|left| left.checked_sub(1));
                follows_name = after.starts_with(b": ");
            } else if !is_sure && !is_dash(token) {
                words_left = Some(PREFIX_WORDS);
            }
            previous = token;
            at += token.len() + usize::from(after.starts_with(b":"));
            if is_sure && words_left.is_none() && !follows_name {
                break;
            }
        }
        at
    }
}

/// Whether the string at a position is a whole record with a layout of its own.
fn holds_record(text: &str, at: usize) -> bool {
    let string = text.get(at..).and_then(|rest| rest.split('"').next());
    begins_record(string.unwrap_or_default().as_bytes())
}

fn opens_string(text: &str, quote: usize) -> bool {
    let (before, rest) = text.split_at_checked(quote).unwrap_or_default();
    let before = before.trim_end_matches(' ');
    rest.starts_with('"')
        && (before.is_empty() || before.ends_with([':', '=', ',', ';', '[', '{', '\t']))
}

/// A field in brackets, or else the text up to a separator. Never 0.
fn token_length(rest: &[u8]) -> usize {
    let mut at = 0;
    while let Some(byte) = rest.get(at) {
        // Most bytes are letters, digits, dots and hyphens.
        if matches!(byte, b'a'..=b'z' | b'-'..=b'9') {
            at += 1;
            continue;
        }
        let closing = match byte {
            b'[' => b']',
            b'<' => b'>',
            b'{' => b'}',
            b'(' => b')',
            b' ' | b'\t' | b'\n' | b'|' | b',' | b';' | b'"' | b']' => break,
            // The colons of a time or an address separate nothing.
            b':' if !rest.get(at + 1).is_some_and(u8::is_ascii_digit) => break,
            b'=' if rest.starts_with(b"msg=") => return at + 1,
            _ => {
                at += 1;
                continue;
            }
        };
        let field = rest.get(at..rest.len().min(at + LAYOUT_BYTES_MAX / 2));
        let field = field.unwrap_or_default();
        let end = memchr::memchr2(closing, b'"', field);
        return at + 1 + end.filter(|end| field.get(*end) == Some(&closing)).unwrap_or(0);
    }
    at.max(1)
}

fn level_in(token: &[u8]) -> Option<Level> {
    let word = token.strip_prefix(b"[").and_then(|own| own.strip_suffix(b"]"));
    let word = word.map_or(token, <[u8]>::trim_ascii);
    let word = Some(word)
        .filter(|word| word.len() <= 8 && word.first().is_some_and(u8::is_ascii_uppercase))?;
    Level::named(str::from_utf8(word).ok()?)
}

/// Whether it is the logging context of a client or coordinator, after which the message starts.
fn is_context(token: &[u8]) -> bool {
    let contexts: &[&[u8]] = match token {
        [b'[', b'A'..=b'Z', ..] => &[
            b"[Consumer client",
            b"[Consumer instance",
            b"[Consumer group",
            b"[Producer client",
            b"[AdminClient client",
            b"[Worker client",
            b"[GroupCoordinator",
            b"[GroupMetadataManager",
            b"[GroupId",
        ],
        [b'[', b't', ..] => &[b"[thrd:"],
        [b's', b't', ..] => &[b"stream-thread", b"stream-client"],
        [b'W', ..] => &[b"WorkerSinkTask{"],
        _ => &[],
    };
    contexts.iter().any(|context| token.get(1) == context.get(1) && token.starts_with(context))
}

fn is_logger(token: &[u8]) -> bool {
    token.first().is_some_and(u8::is_ascii_alphabetic) && token.contains(&b'.')
}

/// Whether it stands between a logger and the message.
const fn is_dash(token: &[u8]) -> bool {
    matches!(token, b"-" | b"--" | b":")
}

/// A word of a sentence. One before a bracket or a dash is a name, as in `task [0_1]` and `Fetcher - `.
fn is_plain_word(token: &[u8], after: &[u8]) -> bool {
    let word = token.strip_suffix(b".").unwrap_or(token);
    matches!(word, [first, rest @ ..] if first.is_ascii_alphabetic() && rest.iter().all(u8::is_ascii_lowercase))
        && matches!(after, [b' ', ..] | [b':' | b',', b' ', ..])
        && !matches!(after, [b' ', b'[', ..] | [b' ', b'-' | b'|' | b':', b' ', ..])
}

/// Whether only a layout follows: a logger, a field, or the end of a string or a line.
pub(super) fn is_end(rest: &str) -> bool {
    let next = rest.strip_prefix('.').unwrap_or(rest);
    let word = next.split_ascii_whitespace().next().unwrap_or_default();
    !next.starts_with(char::is_alphanumeric)
        && (next.starts_with('\n')
            || word.contains('=')
            || !word.starts_with(char::is_alphanumeric))
}
