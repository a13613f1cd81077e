//! A queued marker and its acknowledgement, which have nearly the same fields.

use super::{TopicPartitions, to_text};
use crate::base::json::{self, Fields, JsonError, Path};
use crate::base::messages::Message;
use crate::keys;

/// A file in `marker_queue/to-BROKER`, or in `marker_queue/acks`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marker {
    pub transactional_id: String,
    pub producer_id: i64,
    pub producer_epoch: i16,
    /// Commit or abort.
    pub commit: bool,
    /// The partitions that get the marker, or have got it.
    pub partitions: Vec<TopicPartitions>,
    /// That of its transaction.
    pub sequence: u64,
}

impl Marker {
    /// Decodes a marker file.
    ///
    /// # Errors
    /// kaas would reject the file, and never apply it.
    pub fn parse(text: &str) -> Result<Self, JsonError> {
        Self::decode(text, &MARKER_FIELDS, "coordinatorEpoch")
    }

    /// Decodes an acknowledgement.
    ///
    /// # Errors
    /// kaas would skip the file.
    pub fn parse_ack(text: &str) -> Result<Self, JsonError> {
        Self::decode(text, &ACK_FIELDS, "txnSeq")
    }

    fn decode(
        text: &str,
        names: &'static [&'static str],
        required: &'static str,
    ) -> Result<Self, JsonError> {
        let json = json::parse_skipping(text)?;
        let fields = Fields::of(&json, Path::root(), names)?;
        let commit = fields.required("commit")?;
        let _: i64 = fields.integer(required)?;
        Ok(Self {
            transactional_id: fields.string("transactionalId")?,
            producer_id: fields.integer("producerId")?,
            producer_epoch: fields.integer("producerEpoch")?,
            commit: commit.as_bool().ok_or_else(|| {
                let message =
                    Message::new(keys::JSON_NOT_A_BOOLEAN).with("found", commit.excerpt());
                commit.error(&fields.path_of("commit"), message)
            })?,
            partitions: fields.list("partitions", TopicPartitions::of)?,
            sequence: fields.optional("txnSeq", json::integer)?.unwrap_or_default(),
        })
    }

    /// The part of a file name that identifies its transaction.
    #[must_use]
    pub fn stem(&self) -> String {
        let producer = format!("{}-{}", self.producer_id, self.producer_epoch);
        match self.sequence {
            0 => producer,
            sequence => format!("{producer}-t{sequence}"),
        }
    }

    /// The marker file as kaas writes it.
    #[must_use]
    pub fn to_text(&self) -> String {
        self.text_without(if self.sequence == 0 { "txnSeq" } else { "" })
    }

    /// The acknowledgement as kaas writes it.
    #[must_use]
    pub fn to_ack_text(&self) -> String {
        self.text_without("coordinatorEpoch")
    }

    fn text_without(&self, field: &str) -> String {
        let mut file = serde_json::json!({
            "transactionalId": self.transactional_id,
            "producerId": self.producer_id,
            "producerEpoch": self.producer_epoch,
            "commit": self.commit,
            "coordinatorEpoch": 0,
            "partitions": self.partitions,
            "txnSeq": self.sequence,
        });
        file.as_object_mut().into_iter().for_each(|fields| fields.retain(|key, _| key != field));
        to_text(&file)
    }
}

/// Each partition with its topic.
pub fn places(topics: &[TopicPartitions]) -> impl Iterator<Item = (&str, i32)> {
    topics.iter().flat_map(|own| own.partitions.iter().map(|index| (own.topic.as_str(), *index)))
}

/// The inverse of [`places`].
#[must_use]
pub fn grouped(places: Vec<(&str, i32)>) -> Vec<TopicPartitions> {
    let topics = places.chunk_by(|one, next| one.0 == next.0).filter_map(|own| {
        let partitions = own.iter().map(|(_, index)| *index).collect();
        Some(TopicPartitions { topic: own.first()?.0.to_owned(), partitions })
    });
    topics.collect()
}

const MARKER_FIELDS: [&str; 7] = [
    "transactionalId",
    "producerId",
    "producerEpoch",
    "commit",
    "coordinatorEpoch",
    "partitions",
    "txnSeq",
];
const ACK_FIELDS: [&str; 6] =
    ["transactionalId", "producerId", "producerEpoch", "txnSeq", "commit", "partitions"];
