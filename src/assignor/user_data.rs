//! What the sticky assignors write into the user data of a subscription, and what a leader makes of one.

use std::sync::Arc;

use super::{Assignor, Member, Partition, java};
use crate::base::collect::grouped;
use crate::base::hash::java_hash_code;
use crate::protocol::consumer_protocol::{Partitions, ProtocolError, Reader, Subscription, Writer};

/// What a client adds to its subscription after it was given these partitions in this generation.
///
/// Before that there are none, and the generation is -1.
#[must_use]
pub fn user_data(
    assignor: Assignor,
    given: Option<&[Partition]>,
    generation: i32,
) -> Option<Vec<u8>> {
    let mut out = Writer::default();
    match assignor {
        Assignor::Sticky => {
            let given = given?.iter();
            let topics = grouped(given.map(|own| (&own.topic, own.partition)));
            let hashes = topics.iter().map(|(topic, _)| java_hash_code(topic));
            let order = java::walk(hashes, java::DEFAULT).into_iter();
            out.partitions(order.map(|at| (&**topics[at].0, topics[at].1.as_slice())));
            out.int32(generation);
        }
        Assignor::CooperativeSticky => out.int32(generation),
        _ => return None,
    }
    Some(out.0)
}

impl Member {
    /// A member as the leader sees it that runs this assignor.
    #[must_use]
    pub fn read(
        assignor: Assignor,
        id: Arc<str>,
        instance: Option<Arc<str>>,
        subscription: &Subscription,
    ) -> Self {
        let user_data = subscription
            .user_data
            .as_deref()
            .filter(|bytes| !bytes.is_empty());
        let (owned, generation) = match (assignor, user_data) {
            // Bytes that are neither the new nor the old form claim nothing.
            (Assignor::Sticky, bytes) => {
                let previous = bytes.and_then(|bytes| previous(bytes).ok());
                previous.unwrap_or((Partitions::new(), -1))
            }
            (_, user_data) => {
                let generation = user_data.and_then(|bytes| Reader(bytes).int32("generation").ok());
                (
                    subscription.owned_partitions.clone(),
                    generation.unwrap_or(-1),
                )
            }
        };
        let owned = owned.iter().flat_map(|(topic, partitions)| {
            Partition::of_topic(Arc::from(&**topic), partitions.iter().copied())
        });
        Self {
            id,
            instance,
            rack: subscription.rack_id.as_deref().map(Arc::from),
            topics: subscription
                .topics
                .iter()
                .map(|topic| Arc::from(&**topic))
                .collect(),
            owned: owned.collect(),
            generation,
            subscription_generation: subscription.generation_id,
        }
    }
}

/// What `sticky` gave last, and in which generation; old clients leave that out.
fn previous(bytes: &[u8]) -> Result<(Partitions, i32), ProtocolError> {
    let mut from = Reader(bytes);
    let mut owned = Partitions::new();
    for (topic, partitions) in from.partitions("previousAssignment")? {
        owned.insert(topic, partitions);
    }
    Ok((owned, from.int32("generation").unwrap_or(-1)))
}
