//! The messages of `normal.tsv`, which show neither a fault nor anything that a rule needs.

use std::sync::LazyLock;

use aho_corasick::AhoCorasick;

use super::template::Template;

/// What is known about a line of a client or coordinator that matches no pattern.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Familiarity {
    Normal,
    /// Normal while it does not keep repeating.
    Occasional,
    Unknown,
}

type Row = (Familiarity, Template);

impl Familiarity {
    pub fn of(text: &str) -> Self {
        static MESSAGES: LazyLock<(Vec<Row>, Option<AhoCorasick>)> = LazyLock::new(|| {
            let rows = Vec::from_iter(include_str!("normal.tsv").lines().filter_map(row));
            let anchors = rows.iter().map(|(_, own)| own.anchor().unwrap_or_default());
            let finder = AhoCorasick::new(anchors).ok();
            (rows, finder)
        });
        let (rows, finder) = &*MESSAGES;
        let hits = finder
            .iter()
            .flat_map(|finder| finder.find_overlapping_iter(text));
        let mut rows = hits.filter_map(|hit| rows.get(hit.pattern().as_usize()));
        let is_message = |own: &Template| {
            own.captures(text)
                .is_some_and(|(_, range)| !is_quoted(text, range.start))
        };
        match rows.find(|(_, template)| is_message(template)) {
            Some((familiarity, _)) => *familiarity,
            None if has_only_context(text) || is_header(text) => Self::Normal,
            None => Self::Unknown,
        }
    }
}

fn row(line: &'static str) -> Option<Row> {
    let (kind, rest) = line.split_once('\t')?;
    let familiarity = match kind {
        "normal" => Familiarity::Normal,
        "occasional" => Familiarity::Occasional,
        _ => return None,
    };
    Some((familiarity, Template::parse(rest.split_once('\t')?.1)))
}

/// The Java client's banner starts with a line break.
fn has_only_context(text: &str) -> bool {
    let message = text
        .split_once("[Consumer ")
        .and_then(|(_, rest)| rest.split_once(']'));
    message.is_some_and(|(_, message)| message.trim_matches([' ', '"', '\n']).is_empty())
}

/// java.util.logging writes the time, the class and the method on a line above the message.
fn is_header(text: &str) -> bool {
    let source = text.split_once("M org.apache.kafka.");
    source.is_some_and(|(time, source)| {
        time.ends_with(['A', 'P']) && source.split_whitespace().count() <= 2
    })
}

/// Whether a sentence starts in the middle of another, which may be about anything.
fn is_quoted(text: &str, start: usize) -> bool {
    let (before, sentence) = text.split_at_checked(start).unwrap_or_default();
    let mut words = before
        .split(' ')
        .rev()
        .skip(1)
        .take(3)
        .filter(|word| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase()));
    sentence.starts_with(char::is_uppercase) && before.ends_with(' ') && words.nth(2).is_some()
}
