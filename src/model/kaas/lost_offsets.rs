//! The committed offsets that writes of offsets files have lost.
//!
//! kaas writes the whole file from its cache, which is empty or stale until a JoinGroup has loaded
//! the file. It does not notice the loss. The simulation keeps this list only to report it.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::time::Millis;

/// Losses by group id and `topic/partition`.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
#[doc(hidden)]
pub struct LostOffsets(Arc<BTreeMap<Arc<str>, BTreeMap<String, Loss>>>);

#[derive(Clone, Copy, Debug, BorshSerialize, BorshDeserialize)]
struct Loss {
    at: Millis,
    /// Whether a client has fetched the partition's offset since. A commit no longer repairs it.
    is_fetched: bool,
}

impl LostOffsets {
    /// Records a write that changed the `requested` partitions and lost the offsets of others.
    pub(crate) fn on_write(
        &mut self,
        group: &Arc<str>,
        at: Millis,
        requested: &[String],
        lost: Vec<String>,
    ) {
        if lost.is_empty() && !self.0.contains_key(group) {
            return;
        }
        let losses = Arc::make_mut(&mut self.0).entry(group.clone()).or_default();
        losses.retain(|key, loss| loss.is_fetched || !requested.contains(key));
        let is_fetched = false;
        losses.extend(lost.into_iter().map(|key| (key, Loss { at, is_fetched })));
        if losses.is_empty() {
            self.remove_group(group);
        }
    }

    pub(crate) fn on_fetch(&mut self, group: &str, topic: &str, partition: i32) {
        if self.0.contains_key(group)
            && let Some(losses) = Arc::make_mut(&mut self.0).get_mut(group)
            && let Some(loss) = losses.get_mut(&format!("{topic}/{partition}"))
        {
            loss.is_fetched = true;
        }
    }

    pub(crate) fn remove_group(&mut self, group: &str) {
        if self.0.contains_key(group) {
            Arc::make_mut(&mut self.0).remove(group);
        }
    }

    /// The group and partition of each loss since a time.
    pub fn since(&self, time: Millis) -> impl Iterator<Item = (&Arc<str>, &str)> {
        self.0.iter().flat_map(move |(group, losses)| {
            let recent = losses.iter().filter(move |(_, loss)| loss.at >= time);
            recent.map(move |(key, _)| (group, key.as_str()))
        })
    }
}
