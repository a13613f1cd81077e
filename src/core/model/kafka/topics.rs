//! The topic metadata that a broker knows, and the commands that change it.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::cluster::Cluster;
use super::coordinator::Topics;
use crate::base::error::ModelError;
use crate::protocol::api::consumer_group::TopicId;
use crate::protocol::event::{Cause, EventKind};

/// Partition counts and topic ids, with the metadata version in which each topic last changed.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(crate) struct TopicMetadata {
    pub(crate) counts: Arc<Topics>,
    /// Increases with every change.
    pub(crate) version: u64,
    /// The latest version that created a topic.
    pub(crate) last_creation: u64,
    /// The names that have changed since the start, including deleted ones.
    history: BTreeMap<Arc<str>, History>,
}

#[derive(Clone, Copy, Debug, Default, BorshSerialize, BorshDeserialize)]
struct History {
    deletions: u32,
    last_change: u64,
}

impl TopicMetadata {
    pub(crate) fn new(counts: Topics) -> Self {
        Self { counts: Arc::new(counts), ..Self::default() }
    }

    /// Returns the id of an existing topic.
    pub(crate) fn id(&self, name: &str) -> Option<TopicId> {
        Some(TopicId {
            name: self.counts.get_key_value(name)?.0.clone(),
            incarnation: self.deletions(name),
        })
    }

    pub(crate) fn exists(&self, id: &TopicId) -> bool {
        self.counts.contains_key(&id.name) && self.deletions(&id.name) == id.incarnation
    }

    fn deletions(&self, name: &str) -> u32 {
        self.history.get(name).map_or(0, |topic| topic.deletions)
    }

    pub(crate) fn changed_since(&self, name: &str, version: u64) -> bool {
        let history = self.history.get(name);
        history.is_some_and(|topic| topic.last_change > version)
    }

    /// Creates a topic or changes its partition count.
    pub(crate) fn set(&mut self, name: &Arc<str>, partitions: u32) {
        self.record_change(name.clone());
        let previous = Arc::make_mut(&mut self.counts).insert(name.clone(), partitions);
        if previous.is_none() {
            self.last_creation = self.version;
        }
    }

    /// Deletes a topic. Returns its partition count if it existed.
    pub(crate) fn remove(&mut self, name: &str) -> Option<u32> {
        let (name, partitions) = Arc::make_mut(&mut self.counts).remove_entry(name)?;
        self.record_change(name).deletions += 1;
        Some(partitions)
    }

    fn record_change(&mut self, name: Arc<str>) -> &mut History {
        self.version += 1;
        let history = self.history.entry(name).or_default();
        history.last_change = self.version;
        history
    }
}

impl Cluster {
    pub(super) fn set_topic(
        &mut self,
        topic: &str,
        partitions: u32,
        create: bool,
    ) -> Result<(), ModelError> {
        let had = self.topics.counts.get(topic).copied();
        if had.is_some() == create {
            return Err(ModelError::Topic { topic: topic.to_owned(), exists: create });
        }
        let had = had.unwrap_or_default();
        if partitions <= had {
            return Err(ModelError::TopicShrinks {
                topic: topic.to_owned(),
                had,
                asked: partitions,
            });
        }
        let topic: Arc<str> = Arc::from(topic);
        Arc::make_mut(&mut self.topics).set(&topic, partitions);
        self.emit_external(None, EventKind::TopicChanged { topic, partitions });
        Ok(())
    }

    pub(super) fn delete_topic(&mut self, topic: &str) -> Result<(), ModelError> {
        if Arc::make_mut(&mut self.topics).remove(topic).is_none() {
            return Err(ModelError::Topic { topic: topic.to_owned(), exists: false });
        }
        let what = EventKind::TopicChanged { topic: Arc::from(topic), partitions: 0 };
        self.emit_external(None, what);
        let ids: Vec<_> = self.brokers.keys().cloned().collect();
        for id in ids {
            if self.brokers.get(&id).is_some_and(|broker| broker.isolated.is_some()) {
                continue;
            }
            self.with_broker(&id, Cause::TopicEvent, |coordinator, context, _| {
                for (partition, shard) in coordinator.shards.iter_mut() {
                    context.env.partition = *partition;
                    shard.topic_deleted(context, topic);
                }
            });
        }
        Ok(())
    }
}
