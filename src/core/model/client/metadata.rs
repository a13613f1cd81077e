//! What clients know about the cluster.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::protocol::Cluster;

/// Partition counts by topic.
pub type Topics = BTreeMap<Arc<str>, u32>;

/// The cluster metadata and time available to clients.
#[derive(Clone, Copy)]
pub struct ClusterMetadata<'a> {
    /// Virtual time in ms.
    pub now: Millis,
    /// Partition counts by topic.
    pub topics: &'a Arc<Topics>,
    /// The brokers. Few requests need them, so they are listed on demand.
    pub brokers: &'a dyn Cluster,
}

/// Returns all partitions of a topic, or none if it does not exist.
pub fn partitions_of(topic: &Arc<str>, topics: &Topics) -> impl Iterator<Item = Partition> + use<> {
    let count = topics.get(topic).copied().unwrap_or_default();
    Partition::of_topic(topic.clone(), 0..i32::try_from(count).unwrap_or(i32::MAX))
}
