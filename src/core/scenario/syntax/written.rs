//! A step as a file has it: before defaults are filled in, and for either system.
//!
//! Code that generates steps builds a [`WrittenStep`]. Code that inspects stored steps matches on
//! one, or on a [`ClusterCommand`] or [`ClientCommand`] if it needs no fields.

use orrery_model::base::json::Json;
use orrery_model::base::json::de::{Dialect, Envelope};
use orrery_model::base::time::Millis;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

pub use super::client::{
    ClientCommand, ClientStep, Paused, Protocol, Start, poll_variation_percent,
};
pub use super::cluster::{ClusterCommand, ClusterStep, Filter, Lose, OnBroker};
pub use super::request::RequestStep;
use super::types::DIALECT;
pub use super::types::{
    ApiVersion, ApplyTo, Assignors, BrokerOrNull, InstanceId, OneOrMany, Positive, PositiveOrNull,
    ShortMs, TopicNames, Unsigned, saturate,
};
pub(crate) use super::types::{Groups, OffsetsPartitions, PartitionSelection};
use crate::StateQuery;
pub use crate::step::{CountQuery, EventFilter, RequestFilter};
use crate::value::{NULL, object, reordered, string, text_of, with};
use crate::write::with_at;

/// A step without its time and note. Its values are validated when its JSON is parsed.
pub enum WrittenStep {
    Cluster(ClusterStep),
    Client(ClientStep),
    Request(Box<RequestStep>),
    /// The value of the query matches the pattern now.
    Expect(StateQuery, Json),
}

impl WrittenStep {
    /// Reads a request or a command without validating it.
    pub fn read(step: &Json) -> Option<Self> {
        let request = || read(step, "request").map(Self::Request);
        let client = || ClientStep::read(step).map(Self::Client);
        let cluster = || ClusterStep::read(step).map(Self::Cluster);
        request().or_else(client).or_else(cluster)
    }

    /// The step as JSON, without the fields that are `None`.
    pub fn into_json(self) -> Json {
        match self {
            Self::Cluster(step) => {
                let json = tagged("cluster", &step);
                match step {
                    ClusterStep::Lose(_) | ClusterStep::Delay(_) => reordered(json, FAULT_ORDER),
                    ClusterStep::Leader { broker: BrokerOrNull(None), .. } => {
                        with(json, "broker", NULL)
                    }
                    _ => json,
                }
            }
            Self::Client(step) => reordered(tagged("client", &step), CLIENT_ORDER),
            Self::Request(step) => step.into_json(),
            Self::Expect(query, pattern) => query.expectation(pattern),
        }
    }

    /// The step as JSON, with a time.
    pub fn at(self, at: Millis) -> Json {
        with_at(at, &self.into_json())
    }

    /// The step as JSON, with a time and a note.
    pub fn noted(self, at: Millis, note: &str) -> Json {
        with(self.at(at), "note", string(note))
    }
}

impl ClusterStep {
    /// Reads a `cluster` step without validating it.
    pub fn read(step: &Json) -> Option<Self> {
        read(step, "cluster")
    }
}

impl ClientStep {
    /// Reads a `client` step without validating it.
    pub fn read(step: &Json) -> Option<Self> {
        read(step, "client")
    }
}

impl ClusterCommand {
    /// The command of a `cluster` step.
    pub fn of(step: &Json) -> Option<Self> {
        text_of(step, "cluster")?.parse().ok()
    }

    /// The step with this command in place of its own.
    pub(crate) fn replacing(self, step: &Json) -> Json {
        with(step.clone(), "cluster", string(<&str>::from(self)))
    }
}

impl ClientCommand {
    /// The command of a `client` step.
    pub fn of(step: &Json) -> Option<Self> {
        text_of(step, "client")?.parse().ok()
    }
}

impl From<ClusterStep> for WrittenStep {
    fn from(step: ClusterStep) -> Self {
        Self::Cluster(step)
    }
}

impl From<ClientStep> for WrittenStep {
    fn from(step: ClientStep) -> Self {
        Self::Client(step)
    }
}

impl From<Start> for WrittenStep {
    fn from(step: Start) -> Self {
        Self::Client(ClientStep::Start(Box::new(step)))
    }
}

impl From<RequestStep> for WrittenStep {
    fn from(step: RequestStep) -> Self {
        Self::Request(Box::new(step))
    }
}

/// Ignores unknown fields, and gives a missing or mistyped one the deserializer's placeholder.
fn read<T: DeserializeOwned>(step: &Json, kind: &str) -> Option<T> {
    const UNCHECKED: Dialect = Dialect { report: |_, _| {}, constrain: |_, _| {}, ..DIALECT };
    let envelope =
        Envelope { variant: text_of(step, kind)?, before: &[kind, "at", "note"], after: &[] };
    UNCHECKED.read(step, |node| node.parse_in(&envelope)).ok()
}

/// Turns serde's `{"kill": {..}}` into `{"cluster": "kill", ..}`. `#[serde(tag)]` would also apply
/// to reading, and lose the positions there.
fn tagged(kind: &str, step: &impl Serialize) -> Json {
    let (command, content) = match serde_json::to_value(step).unwrap_or_default() {
        Value::Object(variant) => variant.into_iter().next().unwrap_or_default(),
        name => return object([(kind, name.into())]),
    };
    let mut fields = vec![(kind.to_owned(), string(command))];
    if let Value::Object(content) = content {
        let given = content.into_iter().filter(|(_, value)| !value.is_null());
        fields.extend(given.map(|(key, value)| (key, value.into())));
    }
    object(fields)
}

// The types declare their fields in the order of error messages. Saved files have these orders.
const FAULT_ORDER: &[&str] = &["cluster", "id", "broker", "rpc"];
const CLIENT_ORDER: &[&str] = &[
    "client",
    "id",
    "group",
    "groupProtocol",
    "topics",
    "regex",
    "assignor",
    "remoteAssignor",
    "groupInstanceId",
    "sessionTimeoutMs",
    "heartbeatIntervalMs",
    "maxPollIntervalMs",
    "clientId",
    "bootstrap",
    "pollMs",
    "pollVariationPercent",
    "pollsWhenIdle",
    "assignMs",
    "revokeMs",
    "recordsPerSecond",
    "producedPerSecond",
    "autoOffsetReset",
    "autoCommitIntervalMs",
    "metadataMaxAgeMs",
    "transactionalId",
    "transactionMs",
    "transactionTimeoutMs",
];

#[cfg(test)]
mod tests {
    use super::*;
    use orrery_model::base::json::parse;

    #[test]
    fn a_command_is_written_as_it_was_read() {
        for text in [
            r#"{"cluster":"reap"}"#,
            r#"{"cluster":"restart","broker":"b0","loadMs":5}"#,
            r#"{"cluster":"leader","partition":"all","broker":null}"#,
            r#"{"cluster":"leader","partition":[1,2],"broker":"b0"}"#,
            r#"{"cluster":"recompute","apply":["b0"]}"#,
            r#"{"cluster":"writeFails","path":"x","times":2}"#,
            r#"{"cluster":"delay","id":"c","what":"answer","byMs":5}"#,
            r#"{"client":"start","id":"c","group":"g","assignor":"range","count":2}"#,
            r#"{"client":"commit","id":"c","offsets":{"t/0":9223372036854775807}}"#,
        ] {
            let step = WrittenStep::read(&parse(text).unwrap()).unwrap();
            assert_eq!(step.into_json().to_text(), text);
        }
    }

    #[test]
    fn reading_needs_a_known_command_but_no_valid_fields() {
        let read = |text| Some(WrittenStep::read(&parse(text).unwrap())?.into_json().to_text());
        assert_eq!(
            read(r#"{"at":1,"cluster":"kill","broker":"no id","x":1}"#).as_deref(),
            Some(r#"{"cluster":"kill","broker":"no id"}"#)
        );
        assert_eq!(read(r#"{"cluster":"kil"}"#), None);
        assert_eq!(read(r#"{"expectOwner":"g","is":{}}"#), None);
    }
}
