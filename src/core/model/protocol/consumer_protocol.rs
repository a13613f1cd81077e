//! The consumer protocol: how Java consumers encode subscriptions and assignments.
//!
//! Source: Apache Kafka 4.4.0, ConsumerProtocolSubscription.json, ConsumerProtocolAssignment.json,
//! ConsumerProtocol.java. A version number comes first; later versions only add fields at the end.

use std::collections::BTreeMap;
use std::fmt;

use crate::base::collect::grouped;
use crate::base::sort::Sort;

/// Partition indexes by topic, both sorted.
pub type Partitions = BTreeMap<String, Vec<i32>>;

/// A consumer's JoinGroup metadata, which the group leader decodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Subscription {
    /// The encoding version.
    pub version: i16,
    /// The subscribed topics.
    pub topics: Vec<String>,
    /// Assignor-specific data.
    pub user_data: Option<Vec<u8>>,
    /// The partitions that the consumer owns (v1+).
    pub owned_partitions: Partitions,
    /// The generation in which those partitions were assigned (v2+), or -1.
    pub generation_id: i32,
    /// The consumer's `client.rack` (v3+).
    pub rack_id: Option<String>,
}

/// The assignment that the group leader sends to one consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Assignment {
    /// The encoding version.
    pub version: i16,
    /// The assigned partitions by topic, in encoded order.
    pub partitions: Vec<(String, Vec<i32>)>,
    /// Assignor-specific data.
    pub user_data: Option<Vec<u8>>,
}

/// Why a subscription or assignment failed to decode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProtocolError {
    /// The version is negative.
    Version {
        /// The decoded version.
        version: i16,
    },
    /// The input ends inside a field.
    CutShort {
        /// The field name.
        field: &'static str,
    },
    /// A length or count is invalid.
    Length {
        /// The field name.
        field: &'static str,
        /// The decoded length.
        length: i32,
    },
    /// A string is not valid UTF-8.
    Text {
        /// The field name.
        field: &'static str,
    },
}

impl Subscription {
    /// Encodes the message exactly as the Java client does.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Writer::default();
        out.int16(self.version);
        let mut topics: Vec<&String> = self.topics.iter().collect();
        topics.order();
        out.count(topics.len());
        topics.into_iter().for_each(|topic| out.text(topic));
        out.bytes(self.user_data.as_deref());
        if self.version >= 1 {
            let owned = self.owned_partitions.iter();
            out.partitions(
                owned.map(|(topic, partitions)| (topic.as_str(), partitions.as_slice())),
            );
        }
        if self.version >= 2 {
            out.int32(self.generation_id);
        }
        if self.version >= 3 {
            match &self.rack_id {
                Some(rack) => out.text(rack),
                None => out.int16(-1),
            }
        }
        out.0
    }

    /// Decodes a message of any version, ignoring unknown trailing fields.
    ///
    /// # Errors
    /// Fails if the input is truncated or has an invalid version, length or string.
    pub fn decode(bytes: &[u8]) -> Result<Self, ProtocolError> {
        let mut from = Reader(bytes);
        let version = from.version()?;
        let topics = from.list("topics", |from| from.text("topics"))?;
        let user_data = from.bytes("userData")?;
        Ok(Self {
            version,
            topics,
            user_data,
            owned_partitions: if version >= 1 {
                let mut owned = Partitions::new();
                for (topic, partitions) in from.partitions("ownedPartitions")? {
                    let of_topic = owned.entry(topic).or_default();
                    of_topic.extend(partitions);
                    of_topic.order();
                }
                owned
            } else {
                Partitions::new()
            },
            generation_id: if version >= 2 { from.int32("generationId")?.max(-1) } else { -1 },
            rack_id: if version >= 3 {
                from.nullable_text("rackId")?.filter(|rack| !rack.is_empty())
            } else {
                None
            },
        })
    }

    /// Decodes only the topics. Like Kafka's coordinator, it reads every version as version 0.
    ///
    /// # Errors
    /// See [`Subscription::decode`].
    pub fn topics(bytes: &[u8]) -> Result<Vec<String>, ProtocolError> {
        let mut from = Reader(bytes);
        from.int16("version")?;
        let topics = from.list("topics", |from| from.text("topics"))?;
        from.bytes("userData")?;
        Ok(topics)
    }
}

impl Assignment {
    /// Encodes the message exactly as the Java client does.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Writer::default();
        out.int16(self.version);
        let topics = self.partitions.iter();
        out.partitions(topics.map(|(topic, partitions)| (topic.as_str(), partitions.as_slice())));
        out.bytes(self.user_data.as_deref());
        out.0
    }

    /// Decodes a message of any version, ignoring unknown trailing fields.
    ///
    /// # Errors
    /// Fails if the input is truncated or has an invalid version, length or string.
    pub fn decode(bytes: &[u8]) -> Result<Self, ProtocolError> {
        let mut from = Reader(bytes);
        Ok(Self {
            version: from.version()?,
            partitions: from.partitions("assignedPartitions")?,
            user_data: from.bytes("userData")?,
        })
    }
}

impl fmt::Display for ProtocolError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Version { version } => write!(f, "there is no version {version}"),
            Self::CutShort { field } => write!(f, "the bytes end within {field}"),
            Self::Length { field, length } => {
                write!(f, "{field} has the impossible length {length}")
            }
            Self::Text { field } => write!(f, "{field} is not UTF-8"),
        }
    }
}

impl std::error::Error for ProtocolError {}

/// Writes Kafka's big-endian primitive types.
#[derive(Default)]
pub(crate) struct Writer(pub(crate) Vec<u8>);

impl Writer {
    fn int16(&mut self, number: i16) {
        self.0.extend(number.to_be_bytes());
    }

    pub(crate) fn int32(&mut self, number: i32) {
        self.0.extend(number.to_be_bytes());
    }

    fn count(&mut self, count: usize) {
        self.int32(i32::try_from(count).unwrap_or(i32::MAX));
    }

    fn text(&mut self, text: &str) {
        self.int16(i16::try_from(text.len()).unwrap_or(i16::MAX));
        self.0.extend(text.as_bytes());
    }

    fn bytes(&mut self, bytes: Option<&[u8]>) {
        match bytes {
            None => self.int32(-1),
            Some(bytes) => {
                self.count(bytes.len());
                self.0.extend(bytes);
            }
        }
    }

    pub(crate) fn partitions<'t>(&mut self, topics: impl Iterator<Item = (&'t str, &'t [i32])>) {
        let topics: Vec<_> = topics.collect();
        self.count(topics.len());
        for (topic, partitions) in topics {
            self.text(topic);
            self.count(partitions.len());
            partitions.iter().for_each(|partition| self.int32(*partition));
        }
    }
}

pub(crate) struct Reader<'b>(pub(crate) &'b [u8]);

impl<'b> Reader<'b> {
    fn take(&mut self, length: usize, field: &'static str) -> Result<&'b [u8], ProtocolError> {
        let (taken, rest) =
            self.0.split_at_checked(length).ok_or(ProtocolError::CutShort { field })?;
        self.0 = rest;
        Ok(taken)
    }

    fn int16(&mut self, field: &'static str) -> Result<i16, ProtocolError> {
        let bytes = self.take(2, field)?.try_into();
        bytes.map(i16::from_be_bytes).map_err(|_| ProtocolError::CutShort { field })
    }

    pub(crate) fn int32(&mut self, field: &'static str) -> Result<i32, ProtocolError> {
        let bytes = self.take(4, field)?.try_into();
        bytes.map(i32::from_be_bytes).map_err(|_| ProtocolError::CutShort { field })
    }

    fn version(&mut self) -> Result<i16, ProtocolError> {
        let version = self.int16("version")?;
        if version < 0 {
            return Err(ProtocolError::Version { version });
        }
        Ok(version)
    }

    fn nullable_text(&mut self, field: &'static str) -> Result<Option<String>, ProtocolError> {
        let length = self.int16(field)?;
        let Ok(length) = usize::try_from(length) else {
            return Ok(None);
        };
        let text = std::str::from_utf8(self.take(length, field)?);
        text.map(|text| Some(text.to_owned())).map_err(|_| ProtocolError::Text { field })
    }

    fn text(&mut self, field: &'static str) -> Result<String, ProtocolError> {
        let text = self.nullable_text(field)?;
        text.ok_or(ProtocolError::Length { field, length: -1 })
    }

    fn bytes(&mut self, field: &'static str) -> Result<Option<Vec<u8>>, ProtocolError> {
        match usize::try_from(self.int32(field)?) {
            Ok(length) => Ok(Some(self.take(length, field)?.to_vec())),
            Err(_) => Ok(None),
        }
    }

    fn list<Item>(
        &mut self,
        field: &'static str,
        item: impl Fn(&mut Self) -> Result<Item, ProtocolError>,
    ) -> Result<Vec<Item>, ProtocolError> {
        let length = self.int32(field)?;
        // Every item consumes at least two bytes, so a huge count fails at the end of the input.
        let count = usize::try_from(length).map_err(|_| ProtocolError::Length { field, length })?;
        (0..count).map(|_| item(self)).collect()
    }

    /// Reads partitions by topic in encoded order, merging repeated topics.
    pub(crate) fn partitions(
        &mut self,
        field: &'static str,
    ) -> Result<Vec<(String, Vec<i32>)>, ProtocolError> {
        let all = self.list(field, |from| {
            let topic = from.text(field)?;
            Ok((topic, from.list(field, |from| from.int32(field))?))
        })?;
        let topics = grouped(all).into_iter();
        Ok(topics.map(|(topic, partitions)| (topic, partitions.concat())).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subscriptions_round_trip_in_every_version() {
        let full = Subscription {
            version: 3,
            topics: vec!["t".to_owned(), "u".to_owned()],
            user_data: Some(vec![1, 2]),
            owned_partitions: Partitions::from_iter([("t".to_owned(), vec![0, 3])]),
            generation_id: 7,
            rack_id: Some("r1".to_owned()),
        };
        for version in 0..=3 {
            let written = Subscription { version, ..full.clone() };
            let read = Subscription::decode(&written.encode()).unwrap();
            let expected = Subscription {
                version,
                owned_partitions: if version >= 1 {
                    full.owned_partitions.clone()
                } else {
                    Partitions::new()
                },
                generation_id: if version >= 2 { 7 } else { -1 },
                rack_id: full.rack_id.clone().filter(|_| version >= 3),
                ..full.clone()
            };
            assert_eq!(read, expected);
            assert_eq!(Subscription::topics(&written.encode()).unwrap(), full.topics);
        }
    }

    #[test]
    fn decode_errors_name_the_field() {
        assert_eq!(Subscription::decode(b"m1"), Err(ProtocolError::CutShort { field: "topics" }));
        assert_eq!(
            Assignment::decode(&[0, 0, 255, 255, 255, 255]),
            Err(ProtocolError::Length { field: "assignedPartitions", length: -1 })
        );
        assert_eq!(
            Subscription::decode(&[0, 0, 127, 255, 255, 255]),
            Err(ProtocolError::CutShort { field: "topics" })
        );
    }
}
