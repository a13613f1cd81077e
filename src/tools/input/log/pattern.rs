//! A known message: a row of the vocabulary, or one wording of an error.

use std::ops::Range;
use std::sync::LazyLock;

use strum::EnumString;

use super::errors::starts_with_error;
use super::record::Found;
use super::template::Template;
use super::{Field, KafkaError, Kind, Level, Signal, kafka_errors, message};

/// The program that writes a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString)]
#[strum(serialize_all = "kebab-case")]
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
    /// Sarama.
    Sarama,
    /// kafka-go.
    KafkaGo,
    /// franz-go.
    FranzGo,
    /// kafka-python and aiokafka, which share most messages.
    Python,
    /// A program that its line does not identify.
    Other,
    /// The protocol's message for an error, which most clients repeat.
    Protocol,
    /// The name of an error, which any client or person may write.
    Any,
}

/// A row of `vocabulary.tsv`, or one wording of an error.
#[derive(Debug)]
pub struct Pattern {
    /// The program that writes the message.
    pub program: Program,
    /// The oldest and newest of the checked releases that have the message.
    pub versions: &'static str,
    /// The message, with `{field}` for a value and `*` for any text.
    pub text: &'static str,
    /// The error whose wording it is.
    pub error: Option<&'static KafkaError>,
    pub(crate) signal: Signal,
    pub(super) kind: Option<Kind>,
    /// Whether only the consumer protocol (KIP-848) has the message.
    pub is_consumer_protocol: bool,
    /// Whether it is the name of an error in another spelling than Kafka's.
    pub(super) is_respelled: bool,
    pub(super) template: Template,
    pub(super) position: Position,
    /// Whether the message ends where the match does.
    pub(super) is_whole: bool,
    pub(super) writer: WriterCheck,
    /// The level at which the program logs it, if it is normal. At a higher one it is another message.
    pub(super) level: Level,
}

/// Where in a record a pattern matches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Position {
    /// At the start of the message.
    Start,
    /// There, or after a name and a colon.
    AfterName,
    /// Also within another message, as exceptions and applications quote a fault.
    Anywhere,
}

/// What a line must show of its writer for a pattern to apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WriterCheck {
    None,
    /// It must not be another client's. Clients share phrases, and not always their meaning.
    NotAnother,
    /// It must have a logger or a context too, because an application may write the same short sentence.
    Shown,
}

/// A line that no pattern knows.
#[derive(Clone, Copy)]
pub(super) enum Fallback {
    Warning,
    Error,
    Exception,
    Unknown,
    Occasional,
    Foreign,
    /// The application says in its own words that it skips a record.
    Skipped,
}

impl Fallback {
    pub fn pattern(self) -> &'static Pattern {
        static PATTERNS: LazyLock<[Pattern; 6]> = LazyLock::new(|| {
            [
                (Signal::Warning, "WARN *"),
                (Signal::OtherError, "ERROR *"),
                (Signal::OtherError, "*Exception*"),
                (Signal::Unknown, "*"),
                (Signal::Occasional, "*"),
                (Signal::Foreign, "*"),
            ]
            .map(|(signal, text)| Pattern::new(signal, Program::Other, text))
        });
        static SKIPPED: LazyLock<Pattern> = LazyLock::new(|| Pattern {
            kind: Some(Kind::Skipped),
            ..Pattern::new(Signal::RecordFailed, Program::Other, "*skip*offset*")
        });
        let [warning, error, exception, unknown, occasional, foreign] = &*PATTERNS;
        match self {
            Self::Warning => warning,
            Self::Error => error,
            Self::Exception => exception,
            Self::Unknown => unknown,
            Self::Occasional => occasional,
            Self::Foreign => foreign,
            Self::Skipped => &SKIPPED,
        }
    }
}

impl Pattern {
    pub(super) fn new(signal: Signal, program: Program, text: &'static str) -> Self {
        let template = Template::parse(text);
        Self {
            program,
            versions: "-",
            text,
            error: None,
            signal,
            kind: None,
            is_consumer_protocol: false,
            is_respelled: false,
            template,
            position: Position::Anywhere,
            is_whole: false,
            writer: WriterCheck::None,
            level: Level::Info,
        }
    }

    pub(super) fn of_error(error: &'static KafkaError) -> impl Iterator<Item = Self> {
        let signal = error.signal.unwrap_or(Signal::OtherError);
        let wordings = error
            .wordings
            .iter()
            .copied()
            .chain([(Program::Any, error.name)])
            .chain(error.spellings.iter().map(|text| (Program::Any, text.as_str())));
        wordings.map(move |(program, text)| Self {
            error: Some(error),
            is_consumer_protocol: error.is_of_consumer_protocol(),
            is_respelled: error.spellings.iter().any(|own| own == text),
            ..Self::new(signal, program, text)
        })
    }

    /// Matches at `start`, or else anywhere.
    pub(super) fn find<'a>(
        &'static self,
        text: &'a str,
        start: Option<usize>,
    ) -> Option<Found<'a>> {
        let (mut captures, range) = self.template.captures(text, start)?;
        if self.is_whole && !message::is_end(text.get(range.end..)?) {
            return None;
        }
        // Where Java ends a fault with a name, other clients put the text of the error.
        if self.position == Position::Anywhere && self.template.ends_in_value() {
            captures.pop_if(|(_, value)| {
                let rest = text.get(range.end.saturating_sub(value.len())..);
                rest.is_some_and(starts_with_error)
            });
        }
        // The name of one error may be a part of another's.
        let is_name = |mark: char| mark.is_ascii_uppercase() || mark == '_';
        let is_part = self.error.is_some_and(|error| error.name == self.text) && {
            let start = text.get(..range.start)?.trim_end_matches(is_name).len();
            let word = text.get(start..range.end)?;
            text.get(range.end..)?.starts_with(is_name)
                || (word != self.text && kafka_errors().iter().any(|error| error.name == word))
        };
        let is_identifier = self.is_respelled && {
            let before = text.get(..range.start)?;
            let before = ["group_", "consumer_", "error_", "err_"]
                .iter()
                .find_map(|word| before.strip_suffix(word))
                .unwrap_or(before);
            let after = text.get(range.end..)?;
            after.starts_with(|mark: char| mark.is_ascii_lowercase() || mark == '=')
                || self.is_within_longer_name(text, &range)
                || self.text.starts_with(char::is_lowercase)
                    && before
                        .ends_with(|mark: char| mark.is_ascii_alphanumeric() || "_-".contains(mark))
        };
        (!is_part && !is_identifier).then_some(Found { pattern: self, captures, range })
    }

    /// Whether the word around a match spells another error, as `NoReassignmentInProgress` does.
    fn is_within_longer_name(&self, text: &str, range: &Range<usize>) -> bool {
        let is_word = |mark: char| mark.is_ascii_alphanumeric() || mark == '_';
        let (before, after) = (text.get(..range.start), text.get(range.end..));
        let start = before.unwrap_or_default().trim_end_matches(is_word).len();
        let end = text.len() - after.unwrap_or_default().trim_start_matches(is_word).len();
        let word = text.get(start..end).unwrap_or_default();
        let mut spellings = kafka_errors().iter().flat_map(|error| &error.spellings);
        word != self.text
            && spellings
                .any(|own| own != self.text && own.contains(self.text) && word.contains(own))
    }

    /// Applications wrap the loggers of other clients than Java's, and add a prefix such as `kafka: `.
    pub(super) fn may_follow_name(&self) -> bool {
        self.position != Position::Start || !matches!(self.program, Program::Java | Program::Kafka)
    }

    pub(super) fn is_normal_at_broker(&self) -> bool {
        self.program == Program::Kafka
            && matches!(
                self.signal,
                Signal::Added | Signal::Rebalance | Signal::Stable | Signal::Routine
            )
    }

    /// Whether it is about a broker's work other than coordinating groups.
    pub(super) fn is_brokers_own(&self) -> bool {
        (self.signal, self.program) == (Signal::Unrelated, Program::Kafka)
    }

    /// The major and minor number of the oldest checked release that has the message.
    pub fn oldest_release(&self) -> Option<(u32, u32)> {
        let mut numbers = self.versions.split(['.', '-']).map(str::parse);
        numbers.next()?.ok().zip(numbers.next()?.ok())
    }

    /// Writes the message with the given values.
    pub fn render(&self, value: impl FnMut(Field) -> String) -> String {
        self.template.render(value)
    }

    pub(super) fn anchor(&self) -> &'static str {
        // These are short, but rarer than the logging context beside them.
        let level = self.template.words().find(|word| ["WARN", "ERROR", "|FATAL|"].contains(word));
        let anchor = level.or_else(|| self.template.anchor()).unwrap_or_default();
        let most = if self.error.is_some() { ANCHOR_BYTES_MAX / 2 } else { ANCHOR_BYTES_MAX };
        anchor.get(anchor.len().saturating_sub(most)..).unwrap_or(anchor)
    }
}

/// Keeps the automaton small.
const ANCHOR_BYTES_MAX: usize = 28;
