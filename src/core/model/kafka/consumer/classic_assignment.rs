//! Converts between a member's partitions and the encoded assignment of the classic protocol.

use super::member::{Partition, Target};
use crate::base::collect::grouped;
use crate::kafka::topics::TopicMetadata;
use crate::protocol::api::Bytes;
use crate::protocol::consumer_protocol::Assignment;

const ASSIGNMENT_VERSION_MAX: i16 = 3;

/// Encodes partitions in the version of the member's encoded subscription.
pub(super) fn encode_assignment<'p>(
    partitions: impl Iterator<Item = &'p Partition>,
    subscription: &[u8],
    topics: &TopicMetadata,
) -> Bytes {
    let version = subscription.first_chunk().copied().map_or(0, i16::from_be_bytes);
    let partitions = partitions.filter(|(topic, _)| topics.exists(topic));
    let assignment = Assignment {
        version: version.min(ASSIGNMENT_VERSION_MAX),
        partitions: grouped(partitions.map(|(topic, index)| (topic.name.to_string(), *index))),
        user_data: None,
    };
    assignment.encode().into()
}

/// Decodes the partitions of existing topics. The error is the reason to refuse an upgrade.
pub(super) fn decode_assignment(
    bytes: &[u8],
    topics: &TopicMetadata,
) -> Result<Target, &'static str> {
    if bytes.is_empty() {
        return Ok(Target::default());
    }
    let assignment = Assignment::decode(bytes).map_err(|_| "malformed-assignment")?;
    if assignment.user_data.is_some_and(|data| !data.is_empty()) {
        return Err("custom-assignor");
    }
    let topics = assignment
        .partitions
        .into_iter()
        .filter_map(|(name, indexes)| Some((topics.id(&name)?, indexes)));
    let partitions = topics
        .flat_map(|(topic, indexes)| indexes.into_iter().map(move |index| (topic.clone(), index)));
    Ok(partitions.collect())
}
