//! The committed offsets that writes of offsets files have lost.
//!
//! kaas writes the whole file from its cache, which is empty or stale until a JoinGroup has loaded
//! the file. It does not notice the loss. The simulation keeps this list only to report it.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use crate::base::time::Millis;
use crate::kaas::offsets::key_of;

/// The most overwritten offsets that are remembered. The older half is dropped beyond it.
const OVERWRITES_MAX: usize = 20_000;

/// The offsets that writes have lost.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub struct LostOffsets {
    /// Those that no commit has repaired, by group id and `topic/partition`.
    current: Arc<BTreeMap<Arc<str>, BTreeMap<String, Loss>>>,
    overwrites: Arc<Vec<Overwrite>>,
}

/// An offset that a write has dropped or set back, whether or not a commit has repaired it since.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Overwrite {
    pub at: Millis,
    pub group: Arc<str>,
    /// `topic/partition`.
    pub key: String,
    /// The older offset that the file has in its place.
    pub left: Option<i64>,
}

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
        lost: Vec<(String, Option<i64>)>,
    ) {
        if lost.is_empty() && !self.current.contains_key(group) {
            return;
        }
        for (key, left) in lost.iter().cloned() {
            let (overwrites, group) = (Arc::make_mut(&mut self.overwrites), group.clone());
            if overwrites.len() >= OVERWRITES_MAX {
                overwrites.drain(..OVERWRITES_MAX / 2);
            }
            overwrites.push(Overwrite { at, group, key, left });
        }
        let losses = Arc::make_mut(&mut self.current).entry(group.clone()).or_default();
        losses.retain(|key, loss| loss.is_fetched || !requested.contains(key));
        let is_fetched = false;
        losses.extend(lost.into_iter().map(|(key, _)| (key, Loss { at, is_fetched })));
        if losses.is_empty() {
            self.remove_group(group);
        }
    }

    pub(crate) fn on_fetch(&mut self, group: &str, topic: &str, partition: i32) {
        if self.current.contains_key(group)
            && let Some(losses) = Arc::make_mut(&mut self.current).get_mut(group)
            && let Some(loss) = losses.get_mut(&key_of(topic, partition))
        {
            loss.is_fetched = true;
        }
    }

    pub(crate) fn remove_group(&mut self, group: &str) {
        if self.current.contains_key(group) {
            Arc::make_mut(&mut self.current).remove(group);
        }
    }

    /// The time and the group of each loss that no commit has repaired.
    pub fn unrepaired(&self) -> impl Iterator<Item = (Millis, &Arc<str>)> {
        let groups = self.current.iter();
        groups.flat_map(|(group, losses)| losses.values().map(move |loss| (loss.at, group)))
    }

    /// Whether the group has a loss that no commit has repaired.
    pub fn has_group(&self, group: &str) -> bool {
        self.current.contains_key(group)
    }

    /// Every loss, oldest first.
    pub fn overwrites(&self) -> &[Overwrite] {
        &self.overwrites
    }

    /// The group and partition of each loss since a time.
    pub fn since(&self, time: Millis) -> impl Iterator<Item = (&Arc<str>, &str)> {
        self.current.iter().flat_map(move |(group, losses)| {
            let recent = losses.iter().filter(move |(_, loss)| loss.at >= time);
            recent.map(move |(key, _)| (group, key.as_str()))
        })
    }
}
