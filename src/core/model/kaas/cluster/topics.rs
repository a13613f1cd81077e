//! Topic creation, expansion and deletion.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::Cluster;
use crate::base::error::ModelError;
use crate::protocol::event::{Cause, EventKind};

impl Cluster {
    /// Returns the topics and their partition counts, sorted by name.
    pub fn topics(&self) -> impl Iterator<Item = (&Arc<str>, u32)> {
        self.topics.iter().map(|(topic, count)| (topic, *count))
    }

    pub(super) fn create_topic(&mut self, topic: &str, partitions: u32) -> Result<(), ModelError> {
        if self.topics.contains_key(topic) {
            return Err(ModelError::Topic { topic: topic.to_owned(), exists: true });
        }
        self.grow_topic(topic, 0, partitions)
    }

    pub(super) fn add_partitions(
        &mut self,
        topic: &str,
        partitions: u32,
    ) -> Result<(), ModelError> {
        let had = self.topic(topic)?;
        self.grow_topic(topic, had, partitions)
    }

    pub(super) fn delete_topic(&mut self, topic: &str) -> Result<(), ModelError> {
        self.topic(topic)?;
        self.set_topic(topic, 0);
        for id in self.live() {
            self.with_broker(&id, Cause::TopicEvent, |broker, context| {
                broker.purge(context, topic)
            });
        }
        Ok(())
    }

    fn topic(&self, topic: &str) -> Result<u32, ModelError> {
        let partitions = self.topics.get(topic).copied();
        partitions.ok_or_else(|| ModelError::Topic { topic: topic.to_owned(), exists: false })
    }

    /// Sets a topic's partition count, which must be positive and can only increase.
    fn grow_topic(&mut self, topic: &str, had: u32, asked: u32) -> Result<(), ModelError> {
        if asked <= had {
            return Err(ModelError::TopicShrinks { topic: topic.to_owned(), had, asked });
        }
        self.set_topic(topic, asked);
        Ok(())
    }

    fn set_topic(&mut self, topic: &str, partitions: u32) {
        let topic: Arc<str> = Arc::from(topic);
        let topics = Arc::make_mut(&mut self.topics);
        if partitions == 0 {
            topics.remove(&topic);
        } else {
            topics.insert(topic.clone(), partitions);
        }
        self.emit_external(None, EventKind::TopicChanged { topic, partitions });
        self.on_topic_change();
    }
}

/// Derives partition counts from an assignment's partition list. An empty list yields topic `t`
/// with 4 partitions.
pub fn topics_of<'a>(rows: impl Iterator<Item = (&'a str, u64)>) -> BTreeMap<&'a str, u64> {
    let mut topics = BTreeMap::new();
    for (topic, partition) in rows {
        let count: &mut u64 = topics.entry(topic).or_default();
        *count = (*count).max(partition.saturating_add(1));
    }
    if topics.is_empty() {
        topics.insert("t", 4);
    }
    topics
}
