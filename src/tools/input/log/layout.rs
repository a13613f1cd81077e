//! What surrounds a message: escapes, colours, prefixes and the logging context.
//!
//! Layouts are not parsed, because users configure and nest them freely. A message is found
//! wherever it is in the line.

use std::borrow::Cow;
use std::ops::Range;
use std::sync::LazyLock;

use memchr::memmem::Finder;
use orrery_model::base::hash::xxh64;

use super::template::{Captures, VALUE_BYTES_MAX, token};
use super::wrapped::begins_record;
use super::{ClientLibrary, Field, Level, Program};
use crate::paste::without_escapes;

/// Removes JSON and logfmt escapes of any depth, CSV's doubled quotes and ANSI colours.
pub(super) fn plain(line: &str) -> Cow<'_, str> {
    let mut text = Cow::Borrowed(line);
    if memchr::memchr3(b'"', b'\\', 0x1b, line.as_bytes()).is_none() {
        return text;
    }
    if has_doubled_quotes(line) {
        text = line.replace("\"\"", "\"").into();
    }
    if text.contains('\\') {
        text = unescaped(&text).into();
    }
    match without_escapes(&text) {
        Cow::Owned(plain) => plain.into(),
        Cow::Borrowed(_) => text,
    }
}

/// An empty string is followed by punctuation or a space, and an opening quote by a word.
fn has_doubled_quotes(line: &str) -> bool {
    line.split("\"\"").skip(1).any(|rest| rest.starts_with(char::is_alphanumeric))
}

fn unescaped(text: &str) -> String {
    let mut pieces = text.split('\\');
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces.filter(|piece| !piece.is_empty()) {
        let (character, rest) = escape(piece).unwrap_or(('\\', piece));
        plain.push(character);
        plain.push_str(rest);
    }
    plain
}

/// Decodes the escape that follows a backslash.
fn escape(text: &str) -> Option<(char, &str)> {
    match text.split_at_checked(1)? {
        ("n" | "r", rest) => Some(('\n', rest)),
        ("t", rest) => Some(('\t', rest)),
        (mark @ ("\"" | "'" | "/"), rest) => Some((mark.chars().next()?, rest)),
        ("u", rest) => {
            let (code, rest) = rest.split_at_checked(4)?;
            Some((char::from_u32(u32::from_str_radix(code, 16).ok()?)?, rest))
        }
        _ => None,
    }
}

/// Hashes the name that `kubectl --prefix`, Docker Compose or journald put before the line.
pub(super) fn process(line: &str) -> u64 {
    let mut words = line.split_ascii_whitespace();
    let name = match (words.next(), words.next()) {
        (Some(pod), _) if pod.starts_with("[pod/") => Some(pod),
        (Some(service), Some("|")) if !service.contains(':') => Some(service),
        _ => words.take(3).find(|unit| unit.ends_with("]:") && unit.contains('[')),
    };
    name.map_or(0, |name| xxh64(name.as_bytes()))
}

/// The keys under which each program logs the group and the consumer.
const CONTEXT: &[(&[Program], &str, Field)] = {
    use Program::{
        Any, FranzGo, Java, Kaas, Kafka, KafkaGo, Kafkajs, Librdkafka, Protocol, Python,
    };
    &[
        (&[Java, Kafkajs, Protocol, Any], "groupId", Field::Group),
        (&[Java, Kafkajs, Protocol, Any], "clientId", Field::Client),
        (&[Java, Protocol, Any], "instanceId", Field::Instance),
        (&[Java, Kafkajs, Protocol], "memberId", Field::Member),
        (&[Kafkajs], "\"duration", Field::Ms),
        (&[Kafka], "offsets partition", Field::Partition),
        (&[Kaas], "group_id", Field::Group),
        (&[Kaas], "group", Field::Group),
        (&[Kaas], "member", Field::Member),
        (&[Librdkafka, Protocol, Any], "Group ", Field::Group),
        (&[FranzGo], " group", Field::Group),
        (&[FranzGo], "\"group", Field::Group),
        (&[FranzGo], "member_id", Field::Member),
        (&[KafkaGo, Python], "for group ", Field::Group),
        (&[KafkaGo, Python], "join group ", Field::Group),
        (&[KafkaGo], "sync group ", Field::Group),
    ]
};

/// Adds the values of the logging context that the message itself lacks.
pub(super) fn add_context<'a>(line: &'a str, program: Program, captures: &mut Captures<'a>) {
    static KEYS: LazyLock<Vec<Finder<'static>>> =
        LazyLock::new(|| CONTEXT.iter().map(|(_, key, _)| Finder::new(*key)).collect());
    let is_java =
        program == Program::Java && (line.contains("[Consumer ") || line.contains("[Worker "));
    for ((programs, key, field), finder) in CONTEXT.iter().zip(&*KEYS) {
        if programs.contains(&program) && captures.iter().all(|(known, _)| known != field) {
            let mut starts = finder.find_iter(line.as_bytes()).take(8);
            let value =
                starts.find_map(|at| value_after(key, line.get(at + key.len()..)?, is_java));
            captures.extend(value.map(|value| (*field, value)));
        }
    }
    if matches!(program, Program::Librdkafka | Program::Protocol | Program::Any) {
        captures.extend(librdkafka_client(line).map(|client| (Field::Client, client)));
    }
}

/// Reads `=value`, `='value'`, `":"value"` or, after a key that ends with a space, the next word.
fn value_after<'a>(key: &str, text: &'a str, is_java: bool) -> Option<&'a str> {
    let text = if key.ends_with(' ') {
        (text.starts_with('"') || key != "Group ").then_some(text)?
    } else {
        text.trim_start_matches('"').strip_prefix(['=', ':'])?.trim_start()
    };
    let value = match text.chars().next()? {
        quote @ ('"' | '\'') => text.get(1..)?.split_once(quote)?.0,
        // Java's context ends with the group id, which may contain any character.
        _ => match text.split_once("] ").or_else(|| text.split_once(']')) {
            Some((value, _)) if is_java && key == "groupId" && !value.contains(['=', '\n']) => {
                value
            }
            Some((value, _)) if is_java && !value.contains(['=', '"', ',', ':']) => value,
            _ => token(text),
        },
    };
    ((1..=VALUE_BYTES_MAX).contains(&value.len()) && value != "null").then_some(value)
}

/// The client id in `|worker-1#consumer-1|`.
fn librdkafka_client(line: &str) -> Option<&str> {
    let (before, _) = line.split_once("#consumer-")?;
    let client = before.rsplit(['|', ' ', '[', '"', '\'', '=']).next()?;
    (1..=VALUE_BYTES_MAX).contains(&client.len()).then_some(client)
}

/// The program that wrote a line. For a message that several use, the client's markers may tell.
pub(super) fn writer(program: Program, client: Option<ClientLibrary>) -> Program {
    let is_shared = matches!(program, Program::Protocol | Program::Any | Program::Other);
    match client.filter(|_| is_shared) {
        Some(ClientLibrary::Librdkafka) => Program::Librdkafka,
        Some(ClientLibrary::Kafkajs) => Program::Kafkajs,
        Some(ClientLibrary::Sarama) => Program::Sarama,
        Some(ClientLibrary::KafkaGo) => Program::KafkaGo,
        Some(ClientLibrary::FranzGo) => Program::FranzGo,
        Some(ClientLibrary::KafkaPython | ClientLibrary::Aiokafka) => Program::Python,
        Some(_) => Program::Java,
        None => program,
    }
}

/// Splits a text that has several records: a JSON string with many lines, or a line in which a paste
/// has lost the line breaks. A record starts like the first, and has a time and a level.
pub(super) fn records(text: &str) -> impl Iterator<Item = &str> {
    const RECORD_BYTES_MIN: usize = 48;
    let prefix = match text.as_bytes() {
        [b'[', b'2', _, _, _, b'-' | b'/', ..] => text.get(..6),
        [b'2', _, _, _, b'-' | b'/', ..] => text.get(..5),
        [b'0'..=b'2', _, b':', ..] => text.get(..3),
        _ => None,
    };
    let first = prefix.and_then(|prefix| prefix.bytes().next()).unwrap_or(b'\n');
    let start_at = move |at: usize| {
        let rest = text.get(at..)?;
        let (at, rest) = match rest.strip_prefix('\n') {
            Some(line) => {
                (at + 1, Some(line).filter(|line| line.starts_with(['[', '0', '1', '2']))?)
            }
            None => (at, rest.starts_with(prefix?).then_some(rest)?),
        };
        let follows_digit =
            text.get(..at)?.ends_with(|mark: char| mark.is_ascii_digit() || mark == ':');
        let head = rest.get(..rest.floor_char_boundary(2 * RECORD_BYTES_MIN))?.lines().next()?;
        let clock = head.get(..head.floor_char_boundary(24))?;
        (at >= RECORD_BYTES_MIN
            && !follows_digit
            && begins_record(clock.as_bytes())
            && Level::find(head).is_some())
        .then_some(at)
    };
    let mut start = 0;
    let ends = memchr::memchr2_iter(first, b'\n', text.as_bytes())
        .filter_map(start_at)
        .chain([text.len()]);
    ends.filter_map(move |end| {
        text.get(std::mem::replace(&mut start, end)..end).filter(|record| !record.is_empty())
    })
}

/// The text from the Java context that is nearest before a position, or else all of it.
pub(super) fn from_own_context(text: &str, at: usize) -> &str {
    let start = text.get(..at).and_then(|before| before.rfind("[Consumer "));
    let is_second =
        |start: &usize| text.get(..*start).is_some_and(|before| before.contains("[Consumer "));
    start.filter(is_second).and_then(|start| text.get(start..)).unwrap_or(text)
}

pub(super) const EXCERPT_BYTES_MAX: usize = 600;

/// The message around a match: from the level, the context or the JSON string on, without the logger.
pub(super) fn excerpt(text: &str, found: Range<usize>) -> &str {
    const KEYS: [&str; 10] = [
        "message\":\"",
        "message\": \"",
        "msg\":\"",
        "msg\": \"",
        "\"log\":\"",
        "\"line\":\"",
        "@message\",\"value\":\"",
        "_raw\":\"",
        "textPayload",
        " msg=\"",
    ];
    // A layout that has the level first may be followed by JSON, which is then a part of the message.
    let prefix = text.split_once("{\"").map(|(prefix, _)| prefix);
    let is_json = prefix.is_some_and(|prefix| Level::find(prefix).is_none())
        || text.contains(" msg=\"")
        || text.starts_with('\n');
    let (before, after) = text.split_at_checked(found.start).unwrap_or(("", text));
    let keys = KEYS.iter().filter(|_| is_json);
    let message = match found.is_empty() {
        true => keys.filter_map(|key| Some(text.find(key)? + key.len())).min(),
        false => keys.filter_map(|key| Some(before.rfind(key)? + key.len())).max(),
    };
    let message = message.unwrap_or(0);
    let own_line = before.rfind('\n').map_or(0, |at| at + 1);
    let level = || Some(text.len() - Level::find(text).filter(|_| !is_json)?.1.len());
    let end_of_match = if found.is_empty() { text.len() } else { found.start };
    let context = text
        .get(..end_of_match)
        .and_then(|text| text.find("[Consumer ").or_else(|| text.find("[Worker ")));
    let level = level().filter(|at| *at <= end_of_match).map(|at| {
        text.get(..at)
            .unwrap_or_default()
            .trim_end_matches(char::is_alphabetic)
            .trim_end_matches(['[', '%'])
            .len()
    });
    let start = context.or(level).unwrap_or(0).max(message).max(own_line);
    // Starting within a word could separate a secret from its key.
    let start =
        if found.start.saturating_sub(start) > EXCERPT_BYTES_MAX / 2 { found.start } else { start };
    let rest = text.get(start..).unwrap_or(after);
    let matched = found.end.saturating_sub(start);
    let line_end =
        rest.get(matched..).and_then(|tail| tail.find('\n')).map_or(rest.len(), |at| matched + at);
    // A part of a word, such as a URL without its `@`, would not be recognized as a secret.
    let end = match line_end > EXCERPT_BYTES_MAX {
        true => memchr::memrchr(b' ', rest.as_bytes().get(..EXCERPT_BYTES_MAX).unwrap_or_default())
            .unwrap_or(0),
        false => line_end,
    };
    let rest = rest.get(..end).unwrap_or_default();
    let logger = ["(org.apache.kafka.", "(kafka."].iter().find_map(|logger| rest.rfind(logger));
    let fields = || fields_start(rest, matched, context.is_some()).filter(|_| is_json);
    let end = logger.filter(|at| *at >= matched).or_else(fields).unwrap_or(rest.len());
    rest.get(..end).unwrap_or_default().trim_start_matches([':', '"', '\'', ' ']).trim_end()
}

/// Where a message ends in JSON, if what follows adds nothing. Clients other than Java's log their values as fields.
fn fields_start(text: &str, from: usize, is_java: bool) -> Option<usize> {
    let (message, fields) = text.split_at_checked(text.find('"').filter(|at| *at >= from)?)?;
    let has_more = fields.starts_with("\",\"") || fields.starts_with("\", \"");
    let lower = fields.to_ascii_lowercase();
    let reasons = ["exception", "error\":", "error.", "error: ", "\"err\":", "\"stack"];
    let has_error = reasons.iter().any(|word| lower.contains(word));
    (matches!(fields, "\"" | "\"}") || is_java && has_more && !has_error).then_some(message.len())
}
