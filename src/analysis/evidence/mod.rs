//! What the snapshots of a cluster show, and what changed between them. Nothing here calls anything a problem.

pub(crate) mod changes;
pub(crate) mod clock;
pub(crate) mod controllers;

pub mod coverage;
pub(crate) mod groups;
pub(crate) mod lacking_tables;
pub(crate) mod replicas;
pub(crate) mod settings;
pub(crate) mod slots;
pub(crate) mod unchecked;
pub mod unseen;

use std::collections::BTreeMap;

use orrery_input::volume::Volume;
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::rules::Rules;

use crate::evidence::groups::GroupRef;

/// A lag below this many records is normal between two commits, and is not remarked on.
pub(crate) const LAG_MIN: u64 = 100;

/// The routing view of the accepted assignment under the default rules.
#[must_use]
pub fn view_of(volume: &Volume) -> Option<View> {
    volume
        .accepted()
        .map(|assignment| View::new(assignment.clone(), &Rules::default()))
}

/// Ids of all groups with an entry or a file, sorted by their bytes, each once.
#[must_use]
pub fn group_ids(volume: &Volume) -> Vec<&str> {
    let groups = GroupRef::all(volume).into_iter();
    groups.map(|group| group.resolve(volume).id).collect()
}

/// How often each broker occurs.
pub(crate) fn tally(brokers: impl Iterator<Item = u32>) -> BTreeMap<u32, u32> {
    let mut counts = BTreeMap::new();
    for broker in brokers {
        *counts.entry(broker).or_default() += 1;
    }
    counts
}
