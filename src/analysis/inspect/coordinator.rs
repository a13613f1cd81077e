//! Which broker each running broker names as a group's coordinator, and why a group is not pinned.

use std::collections::BTreeMap;
use std::sync::Arc;

use indexmap::IndexMap;

use crate::kaas::cluster::Cluster;
use crate::kaas::ownership::View;
use crate::protocol::event::{Event, EventKind};

/// Running brokers that have loaded the same assignment version and name the same coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CoordinatorAnswer {
    /// The coordinator they name, if any.
    pub coordinator: Option<Arc<str>>,
    /// The assignment version they have loaded.
    pub version: Option<i64>,
    /// The brokers that give this answer.
    pub brokers: Vec<Arc<str>>,
}

/// What the running brokers answer to FindCoordinator for `group`.
#[must_use]
pub fn coordinator_answers(cluster: &Cluster, group: &str) -> Vec<CoordinatorAnswer> {
    let mut answers: IndexMap<_, Vec<_>, fnv::FnvBuildHasher> = IndexMap::default();
    for broker in cluster.live() {
        let coordinator = cluster.owner(group, Some(&broker)).broker;
        let version = cluster
            .applied(&broker)
            .map(|view| view.assignment().assignment_version);
        answers
            .entry((coordinator, version))
            .or_default()
            .push(broker);
    }
    answers
        .into_iter()
        .map(|((coordinator, version), brokers)| CoordinatorAnswer {
            coordinator,
            version,
            brokers,
        })
        .collect()
}

/// The coordinator and assignment version once the brokers load the newest `assignment.json`.
/// `None` if the coordinator stays the same.
#[must_use]
pub fn next_coordinator(cluster: &Cluster, group: &str) -> Option<(Option<String>, i64)> {
    let file = cluster.reference()?;
    let version = |view: &View| view.assignment().assignment_version;
    let is_newer = version(file) > version(cluster.in_force()?);
    let next = file.coordinator(group);
    (is_newer && next != cluster.coordinator(group))
        .then(|| (next.map(ToOwned::to_owned), version(file)))
}

/// Why a group has no entry in `assignment.json`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoEntry {
    /// Its coordinator reports it as active, so the next version has an entry.
    AwaitingRecompute,
    /// The controller removed its entry, which named this broker.
    Retired(Arc<str>),
    /// No broker reports it as active.
    Inactive,
}

/// Why `group`, which has no entry, has none. `events` are those that led to `cluster`.
pub fn no_entry<'e>(
    cluster: &Cluster,
    events: impl Iterator<Item = &'e Event>,
    group: &str,
) -> NoEntry {
    let coordinator = cluster.coordinator(group);
    if coordinator.is_some_and(|broker| cluster.group(group, Some(broker)).is_some()) {
        return NoEntry::AwaitingRecompute;
    }
    let retired = events.filter_map(|event| match &event.what {
        EventKind::EntryRetired { from } if event.group.as_deref() == Some(group) => {
            Some(from.clone())
        }
        _ => None,
    });
    retired.last().map_or(NoEntry::Inactive, NoEntry::Retired)
}

/// The groups whose first entry in `assignment.json` names a running broker, sorted by id.
#[must_use]
pub fn groups_pinned_to_running_brokers(cluster: &Cluster) -> Vec<String> {
    let Some(view) = cluster.file_view() else {
        return Vec::new();
    };
    let mut pinned: BTreeMap<&str, &str> = BTreeMap::new();
    for entry in &view.assignment().consumer_groups {
        pinned.entry(&entry.group_id).or_insert(&entry.broker);
    }
    pinned.retain(|_, broker| cluster.process(broker).is_some_and(|(up, _)| up));
    pinned.into_keys().map(str::to_owned).collect()
}
