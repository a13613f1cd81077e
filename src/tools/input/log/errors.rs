//! The errors of Kafka's protocol, with each client's wording.

use std::sync::LazyLock;

use orrery_model::base::messages::{Catalogue, Message};

use super::template::token;
use super::{Program, Signal};
use crate::keys;

/// A row of `errors.tsv`.
#[derive(Debug)]
pub struct KafkaError {
    /// The code on the wire.
    pub code: i16,
    /// Kafka's name, such as `NOT_COORDINATOR`.
    pub name: &'static str,
    /// What clients log for it, beside its name.
    pub wordings: Vec<(Program, &'static str)>,
    /// Its name as other languages write it, where that is distinctive.
    pub(crate) spellings: Vec<String>,
    /// What it means for a group, if a rule uses it.
    pub(crate) signal: Option<Signal>,
    message_id: String,
}

/// Every error, by code.
#[must_use]
pub fn kafka_errors() -> &'static [KafkaError] {
    static ERRORS: LazyLock<Vec<KafkaError>> = LazyLock::new(|| {
        include_str!("errors.tsv").lines().filter_map(KafkaError::parse).collect()
    });
    &ERRORS
}

/// The errors whose code, name or wording a text has. Letter case is ignored.
#[must_use]
pub fn errors_named_in(text: &str) -> Vec<&'static KafkaError> {
    let text = text.to_lowercase();
    let words: Vec<_> =
        text.split(|mark: char| !(mark.is_ascii_alphanumeric() || mark == '_')).collect();
    let code = text
        .trim_start_matches("error")
        .trim_start_matches([' ', '_'])
        .trim_start_matches("code")
        .trim_matches([' ', '=', ':'])
        .parse()
        .ok();
    let is_named = |error: &&KafkaError| {
        // People leave out the package of an exception, and the prefix of a client.
        let has = |wording: &str| {
            let own = wording
                .rsplit_once("] ")
                .map_or(wording, |(_, own)| own)
                .trim_start_matches("errors.");
            text.contains(&own.to_lowercase())
        };
        code == Some(error.code)
            || words.iter().any(|word| word.eq_ignore_ascii_case(error.name))
            || error.wordings.iter().any(|(_, wording)| has(wording))
    };
    kafka_errors().iter().filter(is_named).collect()
}

/// Whether a text begins with the name or a wording of an error.
pub(super) fn starts_with_error(text: &str) -> bool {
    // kafka-go puts the code in front, and librdkafka the origin of an error of its own.
    let words = text.trim_start_matches(|mark: char| mark.is_ascii_digit() || "[] ".contains(mark));
    let name = token(text);
    let is_meant = |error: &KafkaError| {
        let mut wordings = error.wordings.iter().map(|(_, wording)| wording);
        name == error.name || wordings.any(|own| text.starts_with(own) || words.starts_with(own))
    };
    text.starts_with("Local: ") || kafka_errors().iter().any(is_meant)
}

impl KafkaError {
    /// Whether it means something for a group's members, their coordinator or their records.
    #[must_use]
    pub const fn has_rule(&self) -> bool {
        self.signal.is_some()
    }

    fn parse(row: &'static str) -> Option<Self> {
        let mut cells = row.split('\t');
        let (code, name, signal) = (cells.next()?.parse().ok()?, cells.next()?, cells.next()?);
        let wording = |cell: &'static str| {
            let (client, text) = cell.split_once(':')?;
            let program = match client {
                "java" if text.ends_with("Exception") => Program::Any,
                "java" => Program::Protocol,
                "kafka-python" | "aiokafka" => Program::Python,
                // People and applications drop the code, and a group's errors are distinctive without it.
                "kafka-go" if signal != "-" => {
                    return Some((Program::KafkaGo, text.split_once("] ")?.1));
                }
                other => other.parse().ok()?,
            };
            Some((program, text))
        };
        Some(Self {
            code,
            name,
            wordings: cells.map(wording).collect::<Option<_>>()?,
            signal: signal.parse().ok(),
            spellings: spellings(name, signal.parse().ok()),
            message_id: format!("error-{}", name.to_ascii_lowercase().replace('_', "-")),
        })
    }

    /// Whether only members of a KIP-848 group get it.
    pub(super) const fn is_of_consumer_protocol(&self) -> bool {
        matches!(self.code, 110..=113)
    }

    /// Its name and code, and what it means.
    #[must_use]
    pub fn named(&'static self) -> Message {
        let message = Message::new(keys::ERROR_NAMED)
            .with("name", self.name)
            .with("code", self.code.to_string());
        message.with("meaning", vec![self.explanation()])
    }

    /// What it means, in one sentence.
    #[must_use]
    pub fn explanation(&'static self) -> Message {
        Message::new(keys::key(Catalogue::Errors, &self.message_id))
    }
}

/// `not_coordinator` and `NotCoordinator`, and for an error of groups also the forms with hyphens and
/// blanks. Applications have short names such as `invalid_request` too.
fn spellings(name: &str, signal: Option<Signal>) -> Vec<String> {
    let lower = name.to_lowercase();
    let capitalized = |word: &str| {
        word.get(..1).unwrap_or_default().to_uppercase() + word.get(1..).unwrap_or_default()
    };
    let words = Vec::from_iter(lower.split('_').map(capitalized));
    let mut all = Vec::new();
    if signal.is_some() || words.len() > 2 {
        all.extend([words.concat(), lower.clone()]);
    }
    if signal.is_some_and(Signal::is_of_group) {
        let blanks = lower.replace('_', " ");
        all.extend([lower.replace('_', "-"), words.join(" "), capitalized(&blanks), blanks]);
    }
    all
}
