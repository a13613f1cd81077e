//! The topics that exist, and when each of their partitions was created.
//!
//! A partition is empty when it is created. One that is deleted and created again is another
//! partition with the same name, so the time also serves as its topic id.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::Topics;
use crate::assignor::Partition;
use crate::base::time::Millis;

/// The topics at one time.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct DatedTopics {
    /// The number of partitions of each topic.
    pub counts: Arc<Topics>,
    /// For the partitions that were created after time 0: the first of each addition, and its time.
    additions: BTreeMap<Arc<str>, Arc<Vec<(u32, Millis)>>>,
}

impl DatedTopics {
    /// When a partition was created, or `None` if it does not exist.
    pub fn created_at(&self, partition: &Partition) -> Option<Millis> {
        let index = u32::try_from(partition.partition).ok()?;
        (self.counts.get(&partition.topic)).filter(|count| index < **count)?;
        let additions = self.additions.get(&partition.topic);
        let addition = additions.and_then(|all| all.iter().rfind(|(first, _)| *first <= index));
        Some(addition.map_or(0, |(_, at)| *at))
    }

    /// The topics after they have changed to `counts`.
    pub(super) fn changed(&self, counts: &Arc<Topics>, now: Millis) -> Self {
        let mut additions = self.additions.clone();
        additions.retain(|topic, _| counts.contains_key(topic));
        for (topic, count) in counts.iter().filter(|_| now > 0) {
            let before = self.counts.get(topic).copied().unwrap_or_default();
            if *count > before {
                Arc::make_mut(additions.entry(topic.clone()).or_default()).push((before, now));
            }
        }
        let counts = counts.clone();
        Self { counts, additions }
    }
}
