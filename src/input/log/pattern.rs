//! The table of known messages, and the prefilter that selects the rows to try on a line.

use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, AhoCorasickKind};
use strum::EnumString;

use super::template::Template;
use super::{Field, Signal, settings, trace};

/// The program that writes a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString)]
#[strum(serialize_all = "lowercase")]
pub enum Program {
    /// An Apache Kafka broker.
    Kafka,
    /// A kaas broker.
    Kaas,
    /// Apache Kafka's Java consumer.
    Java,
    /// librdkafka and its bindings.
    Librdkafka,
    /// kafkajs.
    Kafkajs,
    /// Another client library.
    Other,
    /// The protocol's message for an error, which most clients repeat.
    Protocol,
    /// The name of an error, which any client or person may write.
    Any,
}

/// A row of `patterns.tsv`.
#[derive(Debug)]
pub struct Pattern {
    /// The program that writes the message.
    pub program: Program,
    /// The oldest and newest of the checked releases that have the message.
    pub versions: &'static str,
    /// The message, with `{field}` for a value and `*` for any text.
    pub text: &'static str,
    pub(crate) signal: Signal,
    /// Whether only the consumer protocol (KIP-848) has the message.
    pub(crate) is_consumer_protocol: bool,
    pub(super) template: Template,
}

/// The known messages. The first that matches a line applies.
#[must_use]
pub fn patterns() -> &'static [Pattern] {
    static PATTERNS: LazyLock<Vec<Pattern>> = LazyLock::new(|| {
        include_str!("patterns.tsv")
            .lines()
            .filter_map(Pattern::parse)
            .collect()
    });
    &PATTERNS
}

impl Pattern {
    fn parse(row: &'static str) -> Option<Self> {
        let cells: Vec<_> = row.split('\t').collect();
        let [signal, program, versions, protocol, text] = cells.try_into().ok()?;
        Some(Self {
            program: program.parse().ok()?,
            versions,
            text,
            signal: signal.parse().ok()?,
            is_consumer_protocol: protocol == "consumer",
            template: Template::parse(text),
        })
    }

    /// Writes the message with the given values.
    pub(crate) fn render(&self, value: impl FnMut(Field) -> String) -> String {
        self.template.render(value)
    }

    fn anchor(&self) -> &'static str {
        // These are short, but rarer than the logging context beside them.
        let level = self
            .template
            .words()
            .find(|word| ["WARN", "ERROR", "|FATAL|"].contains(word));
        let anchor = level.or_else(|| self.template.anchor()).unwrap_or_default();
        anchor
            .get(anchor.len().saturating_sub(ANCHOR_BYTES_MAX)..)
            .unwrap_or(anchor)
    }
}

/// Keeps the automaton small.
const ANCHOR_BYTES_MAX: usize = 28;

/// Finds the anchors of all patterns, then those of stack traces and of settings, in one pass.
static PREFILTER: LazyLock<Option<AhoCorasick>> = LazyLock::new(|| {
    let anchors = patterns().iter().map(Pattern::anchor);
    let anchors = anchors.chain(trace::anchors()).map(str::to_owned);
    let mut builder = AhoCorasick::builder();
    builder.kind(Some(AhoCorasickKind::DFA)).prefilter(false);
    builder.build(anchors.chain(settings::anchors())).ok()
});

/// What a line may contain.
#[derive(Default)]
pub(super) struct Candidates(Vec<usize>);

impl Candidates {
    /// Replaces the candidates with those of `line`, and tells whether there are any.
    pub fn find(&mut self, line: &[u8]) -> bool {
        self.0.clear();
        if let Some(prefilter) = &*PREFILTER {
            self.0.extend(
                prefilter
                    .find_overlapping_iter(line)
                    .map(|hit| hit.pattern().as_usize()),
            );
        }
        self.0.sort_unstable();
        self.0.dedup();
        !self.0.is_empty()
    }

    pub fn patterns(&self) -> impl Iterator<Item = &'static Pattern> {
        self.0.iter().filter_map(|index| patterns().get(*index))
    }

    pub fn has_settings(&self) -> bool {
        self.beyond_patterns()
            .any(|index| index >= trace::anchors().count())
    }

    pub fn has_trace(&self) -> bool {
        self.beyond_patterns()
            .any(|index| index < trace::anchors().count())
    }

    fn beyond_patterns(&self) -> impl Iterator<Item = usize> {
        let count = patterns().len();
        self.0
            .iter()
            .filter_map(move |index| index.checked_sub(count))
    }
}
