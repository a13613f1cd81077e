//! The lab's limits on topics, for the requests of clients and the steps of users alike.

use std::borrow::Cow;

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::messages::Message;
use orrery_model::client::Topics;
use orrery_scenario::Flavor;
use orrery_scenario::written::ClusterStep;

use super::Backend;
use crate::{keys, limits};

impl Backend {
    /// Whether the topics stay within the limits after these steps. A volume may start beyond the
    /// limits, and then cannot grow.
    pub(crate) fn has_room_for<'s>(
        &self,
        steps: impl IntoIterator<Item = &'s ClusterStep>,
    ) -> bool {
        let before: &Topics = self.simulation.cluster().partition_counts();
        let mut after = Cow::Borrowed(before);
        for step in steps {
            match step {
                ClusterStep::CreateTopic { topic, .. } if !self.has_id_for(&topic.0) => {
                    return false;
                }
                ClusterStep::CreateTopic { topic, partitions } => {
                    let count = partitions.as_ref().map_or(1, |count| count.0);
                    after.to_mut().entry((*topic.0).into()).or_insert(count);
                }
                ClusterStep::AddPartitions { topic, partitions } => {
                    if let Some(count) = after.to_mut().get_mut(&*topic.0) {
                        *count = partitions.0;
                    }
                }
                ClusterStep::DeleteTopic { topic } => _ = after.to_mut().remove(&*topic.0),
                _ => {}
            }
        }
        let partitions = |topics: &Topics| {
            let counts = topics.values().map(|count| usize_of(*count));
            counts.fold(0, usize::saturating_add)
        };
        after.len() <= before.len().max(limits::TOPICS)
            && partitions(&after) <= partitions(before).max(limits::PARTITIONS)
    }

    fn has_id_for(&self, name: &str) -> bool {
        let ids = &self.topology.topic_ids;
        // In kaas, a topic that is created again has its old id.
        ids.len() < limits::TOPIC_IDS
            || self.flavor == Flavor::Kaas && ids.values().any(|id| *id.name == *name)
    }
}

/// Names the limits.
pub(crate) fn too_many_topics() -> Message {
    limits::exceeded(keys::LAB_TOPICS, limits::TOPICS)
        .with("partitions", u64_of(limits::PARTITIONS))
        .with("total", u64_of(limits::TOPIC_IDS))
}
