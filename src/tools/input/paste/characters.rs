//! The characters that a terminal adds, and those that a web page, a chat or a mail program replaces.

use std::borrow::Cow;
use std::sync::LazyLock;

use regex::{Captures, Regex};

/// Removes the colours and window titles of a terminal.
pub(crate) fn without_escapes(text: &str) -> Cow<'_, str> {
    static ESCAPE: LazyLock<Option<Regex>> =
        LazyLock::new(|| Regex::new(r"\x1b(\[[0-9;?]*[A-Za-z]|\][^\x07\n]*\x07)").ok());
    match memchr::memchr(0x1b, text.as_bytes()).and_then(|_| ESCAPE.as_ref()) {
        Some(escape) => escape.replace_all(text, ""),
        None => text.into(),
    }
}

/// Where a program writes a plain space. `~` stands for any other.
const SPACES: [&str; 5] = [
    r"(?-u:\b)(PARTITION|STATE|HOST|NodeId|Partition:|kafka-consumer-groups\S*)[ \t]*~",
    r"~ *(PARTITION|STATE)(?-u:\b)",
    r"Consumer~group~",
    // JSON.
    r#"(?m)^ *~[ \p{Zs}]*["“]\w+["”]:"#,
    r#"(?m)^[ {]*["“]\w+["”]:~"#,
];

/// Undoes the replacement of spaces and of straight quotes.
///
/// An id may contain any character, so only one beside a program's fixed words shows such a replacement.
pub(crate) fn with_typed_characters(text: &str) -> Cow<'_, str> {
    static REPLACED: LazyLock<Option<Regex>> =
        LazyLock::new(|| Regex::new(&SPACES.join("|").replace('~', r"[\p{Zs}&&[^ ]]")).ok());
    if text.is_ascii() || !REPLACED.as_ref().is_some_and(|spaces| spaces.is_match(text)) {
        return with_straight_quotes(text);
    }
    let spaced = text.replace(|ch: char| !ch.is_ascii() && ch.is_whitespace(), " ");
    with_straight_quotes(&spaced).into_owned().into()
}

/// A key of JSON in curly quotes shows that all quotes were replaced.
const JSON_KEY: &str = r"(?m)^[\s{\[`>]*(\{\w+\}[{\[]*)?[“”„][\w.]+[“”] ?:";
/// The lines that have a setting's value, or an id beside a program's fixed words, in curly quotes.
const QUOTED_LINE: &str = r#"(?m)^([ \t>-]*[\w.-]+ ?[=:] ?[“„‘]|[^"\n]*(Consumer group ‘|(memberId|protocol)=[‘’]|\]: Group [“”])).*"#;

/// Undoes the replacement of straight quotes. Valid JSON has neither sign of it.
pub(crate) fn with_straight_quotes(text: &str) -> Cow<'_, str> {
    static SIGNS: LazyLock<Option<(Regex, Regex)>> =
        LazyLock::new(|| Regex::new(JSON_KEY).ok().zip(Regex::new(QUOTED_LINE).ok()));
    let straight = |text: &str| text.replace(['“', '”', '„'], "\"").replace(['‘', '’'], "'");
    let bytes = text.as_bytes();
    let is_quote = |at| matches!(bytes.get(at..), Some([_, 0x80, 0x98..=0x9e, ..]));
    match memchr::memchr_iter(0xe2, bytes).any(is_quote).then(|| SIGNS.as_ref()).flatten() {
        Some((key, _)) if key.is_match(text) => straight(text).into(),
        Some((_, line)) => {
            line.replace_all(text, |found: &Captures<'_>| straight(found.get_match().as_str()))
        }
        None => text.into(),
    }
}
