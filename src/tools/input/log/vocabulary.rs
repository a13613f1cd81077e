//! The table of known messages, `vocabulary.tsv`, whose header describes its columns.

use std::sync::LazyLock;

use super::pattern::{Position, WriterCheck};
use super::{Kind, Level, Pattern, Program, Signal, kafka_errors};

/// The longest fixed part of each message of a kind.
pub fn texts_of(kind: super::Kind) -> impl Iterator<Item = &'static str> {
    let own = patterns().iter().filter(move |pattern| pattern.kind == Some(kind));
    own.filter_map(|pattern| {
        pattern.text.split(['*', '{', '}', '$', '…']).map(str::trim).max_by_key(|part| part.len())
    })
}

/// The known messages. The first that matches a line applies.
#[must_use]
pub fn patterns() -> &'static [Pattern] {
    static PATTERNS: LazyLock<Vec<Pattern>> = LazyLock::new(|| {
        let table = include_str!("vocabulary.tsv");
        let (specific, general) = table.split_once("\n# ERRORS\n").unwrap_or((table, ""));
        let general = general
            .lines()
            .filter_map(row)
            .map(|pattern| Pattern { writer: writer_check(&pattern), ..pattern });
        let errors = |has_rule| {
            kafka_errors()
                .iter()
                .filter(move |error| error.has_rule() == has_rule)
                .flat_map(Pattern::of_error)
        };
        // A line may name one error and quote the message of the error that caused it.
        let (messages, names): (Vec<_>, Vec<_>) =
            errors(true).partition(|pattern| pattern.program != Program::Any);
        let specific = specific.lines().filter_map(row);
        specific.chain(messages).chain(names).chain(general).chain(errors(false)).collect()
    });
    &PATTERNS
}

/// Reasons that any client may quote in a message of these classes. The first that matches applies.
/// SCRAM's "invalid credentials" is none: it answers both a wrong password and an expired delegation token.
#[rustfmt::skip]
const REASONS: [(&[Signal], Option<Kind>, &[&str]); 4] = [
    (&[Signal::AuthenticationFailed], Some(Kind::WrongIdentity), &["Invalid username or password", "Cannot change principals"]),
    (&[Signal::AuthenticationFailed], Some(Kind::Expiry), &["Session too short", "re-authentication", " expired", "certificate_expired", "Expired"]),
    (&[Signal::CoordinatorLost, Signal::Transient], None, &["JoinGroup", "SyncGroup"]),
    (&[Signal::CoordinatorLost, Signal::Transient, Signal::BrokerUnreachable], Some(Kind::Unanswered), &["imed out", "TimedOut", "due to request timeout"]),
];

pub(super) fn quoted_kind(signal: Signal, message: &str) -> Option<Kind> {
    let is_quoted = |words: &&str| message.contains(words);
    let mut rows = REASONS.iter().filter(|row| row.0.contains(&signal));
    rows.find(|(.., words)| words.iter().any(is_quoted))?.1
}

fn row(line: &'static str) -> Option<Pattern> {
    let (class, rest) = line.split_once('\t')?;
    let (class, kind) = match class.split_once(':') {
        Some((class, kind)) => (class, Some(kind.parse().ok()?)),
        None => (class, None),
    };
    let (origin, words) = rest.split_once('\t')?;
    let mut origin = origin.split(' ');
    let program = match origin.next()? {
        "streams" | "connect" | "spring" | "smallrye" => Program::Java,
        name => name.parse().ok()?,
    };
    let (position, text) = match (words.strip_prefix("*: "), words.strip_prefix('…')) {
        (Some(text), _) => (Position::AfterName, text),
        (_, Some(text)) => (Position::Anywhere, text),
        _ => (Position::Start, words),
    };
    let whole = text.strip_suffix('$');
    let mut pattern = Pattern::new(class.parse().ok()?, program, whole.unwrap_or(text));
    (pattern.position, pattern.is_whole) = (position, whole.is_some());
    pattern.kind = kind;
    for word in origin {
        match Level::named(word) {
            Some(level) => pattern.level = level,
            None if word == "kip-848" => pattern.is_consumer_protocol = true,
            None => pattern.versions = word,
        }
    }
    Some(pattern)
}

fn writer_check(pattern: &Pattern) -> WriterCheck {
    let distinctive_bytes = match pattern.program {
        // Their lines often have nothing but the message.
        Program::Sarama | Program::KafkaGo | Program::FranzGo => 20,
        _ => 32,
    };
    let bytes: usize = pattern.template.words().map(str::len).sum();
    match pattern.position {
        Position::Anywhere => WriterCheck::None,
        _ if pattern.program == Program::Other => WriterCheck::None,
        _ if bytes < distinctive_bytes && !pattern.signal.is_quiet() => WriterCheck::Shown,
        _ => WriterCheck::NotAnother,
    }
}
