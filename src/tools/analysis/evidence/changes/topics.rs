//! The topics whose records are gone in the later of two snapshots.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_measure::answer::Source;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Assignment;

use crate::keys;

/// The kaas topics that have fewer partitions in the second assignment, or none. Partitions go only
/// with their topic, which a running producer may create again at once with a single partition.
pub fn deleted_in_kaas(assignments: [&Assignment; 2]) -> BTreeSet<Arc<str>> {
    let [old, new] = assignments.map(|assignment| {
        let mut partitions = BTreeMap::<&str, BTreeSet<_>>::new();
        for row in &assignment.partitions {
            partitions.entry(&row.topic).or_default().insert(row.partition);
        }
        partitions
    });
    let count = |topic| new.get(topic).map_or(0, BTreeSet::len);
    let deleted = old.iter().filter(|(topic, own)| count(*topic) < own.len());
    deleted.map(|(topic, _)| Arc::from(*topic)).into_set()
}

#[derive(Default)]
pub struct LostTopics {
    pub deleted: BTreeSet<Arc<str>>,
    /// The topics that have a new topic id.
    pub recreated: BTreeSet<Arc<str>>,
    /// Whether `__consumer_offsets` is lost too, as when the brokers start with empty disks.
    pub is_wiped: bool,
}

impl LostTopics {
    pub fn of(tables @ [before, after]: [&Tables; 2], [old, new]: [&Extras; 2]) -> Self {
        let mut lost = Self::default();
        for name in old.topics.keys() {
            if new.has_all_topics && !new.topics.contains_key(name) {
                lost.deleted.insert(name.clone());
            } else if differ([old, new].map(|extras| extras.topic_id(name))) {
                lost.recreated.insert(name.clone());
            }
        }
        let is_gone =
            new.has_all_topics && before.offsets_topic.is_some() && after.offsets_topic.is_none();
        lost.is_wiped = is_gone || differ(tables.map(offsets_id));
        lost
    }
}

/// A new id of `__consumer_offsets` means another cluster, unless both manifests name one address.
pub fn require_same_cluster(tables: [&Tables; 2], extras: [&Extras; 2]) -> Result<(), Message> {
    let [old, new] = extras.map(|extras| match &extras.source {
        Some(Source::Kafka { bootstrap_server, .. }) => Some(bootstrap_server),
        _ => None,
    });
    if differ(tables.map(offsets_id)) && (old.is_none() || old != new) {
        return Err(keys::TABLES_OTHER_CLUSTER.into());
    }
    Ok(())
}

fn offsets_id(tables: &Tables) -> Option<&str> {
    tables.offsets_topic.as_ref()?.id.as_deref()
}

fn differ(ids: [Option<&str>; 2]) -> bool {
    matches!(ids, [Some(old), Some(new)] if old != new)
}
