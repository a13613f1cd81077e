//! Encodes and decodes the subscription user data of the sticky assignors.

use std::sync::Arc;

use super::{Assignor, Member, Partition, java};
use crate::base::collect::grouped;
use crate::base::hash::java_hash_code;
use crate::protocol::consumer_protocol::{Partitions, ProtocolError, Reader, Subscription, Writer};

/// Encodes the user data of a member that was assigned these partitions in `generation`.
///
/// Before the first assignment, pass `None` and -1.
#[must_use]
pub fn user_data(
    assignor: Assignor,
    assigned: Option<&[Partition]>,
    generation: i32,
) -> Option<Vec<u8>> {
    let mut out = Writer::default();
    match assignor {
        Assignor::Sticky => {
            let assigned = assigned?.iter();
            let topics = grouped(assigned.map(|own| (&own.topic, own.partition)));
            let hashes = topics.iter().map(|(topic, _)| java_hash_code(topic));
            let order = java::iteration_order(hashes, java::DEFAULT_CAPACITY).into_iter();
            out.partitions(order.map(|at| (&**topics[at].0, topics[at].1.as_slice())));
            out.int32(generation);
        }
        Assignor::CooperativeSticky => out.int32(generation),
        _ => return None,
    }
    Some(out.0)
}

impl Member {
    /// Decodes a subscription as a leader running `assignor` does.
    #[must_use]
    pub fn read(
        assignor: Assignor,
        id: Arc<str>,
        instance: Option<Arc<str>>,
        subscription: &Subscription,
    ) -> Self {
        let user_data = subscription.user_data.as_deref().filter(|bytes| !bytes.is_empty());
        let (owned, generation) = match (assignor, user_data) {
            // User data in neither the V0 nor the V1 format claims no partitions.
            (Assignor::Sticky, bytes) => {
                let previous = bytes.and_then(|bytes| previous(bytes).ok());
                previous.unwrap_or((Partitions::new(), -1))
            }
            (_, user_data) => {
                let generation = user_data.and_then(|bytes| Reader(bytes).int32("generation").ok());
                (subscription.owned_partitions.clone(), generation.unwrap_or(-1))
            }
        };
        let owned = owned.iter().flat_map(|(topic, partitions)| {
            Partition::of_topic(Arc::from(&**topic), partitions.iter().copied())
        });
        Self {
            id,
            instance,
            rack: subscription.rack_id.as_deref().map(Arc::from),
            topics: subscription.topics.iter().map(|topic| Arc::from(&**topic)).collect(),
            owned: owned.collect(),
            generation,
            subscription_generation: subscription.generation_id,
        }
    }
}

/// Decodes the previous assignment of `sticky` and its generation, which V0 omits.
fn previous(bytes: &[u8]) -> Result<(Partitions, i32), ProtocolError> {
    let mut from = Reader(bytes);
    let mut owned = Partitions::new();
    for (topic, partitions) in from.partitions("previousAssignment")? {
        owned.insert(topic, partitions);
    }
    Ok((owned, from.int32("generation").unwrap_or(-1)))
}
