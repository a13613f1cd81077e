//! Which broker each running broker names as a group's coordinator, and why a group is not pinned.

use std::collections::BTreeMap;
use std::sync::Arc;

use indexmap::IndexMap;
use orrery_model::base::messages::Message;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::protocol::event::{Event, EventKind, RejectionReason};
use orrery_model::sim::System;

use crate::keys;

/// The number of names that a sentence lists.
const NAMES_MAX: usize = 4;

/// The broker to which the group's clients are routed now.
pub(super) fn coordinator_of(system: &System, group: &str) -> Option<Arc<str>> {
    let coordinator = system.cluster().coordinator(group);
    coordinator.filter(|id| !id.is_empty()).map(Arc::from)
}

/// The group's coordinator, if its process is running.
pub(super) fn live_coordinator(system: &System, group: &str) -> Option<Arc<str>> {
    coordinator_of(system, group).filter(|broker| system.cluster().live_brokers().contains(broker))
}

/// The first few names, and the number of the others.
pub(super) fn name_list(names: &[impl AsRef<str>]) -> String {
    let shown: Vec<&str> = names.iter().take(NAMES_MAX).map(AsRef::as_ref).collect();
    match names.len() - shown.len() {
        0 => shown.join(", "),
        more => format!("{} (+{more})", shown.join(", ")),
    }
}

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

impl CoordinatorAnswer {
    /// The answer as a sentence.
    #[must_use]
    pub fn message(&self) -> Message {
        let message = match (self.version, &self.coordinator) {
            (None, _) => Message::new(keys::INSPECT_ANSWER_NOT_LOADED),
            (Some(version), None) => {
                Message::new(keys::INSPECT_ANSWER_NONE).with("version", version.to_string())
            }
            (Some(version), Some(broker)) => Message::new(keys::INSPECT_ANSWER)
                .with("version", version.to_string())
                .with("broker", &**broker),
        };
        message.with("brokers", name_list(&self.brokers))
    }
}

/// What the running brokers answer to FindCoordinator for `group`.
#[must_use]
pub fn coordinator_answers(cluster: &Cluster, group: &str) -> Vec<CoordinatorAnswer> {
    let mut answers: IndexMap<_, Vec<_>, fnv::FnvBuildHasher> = IndexMap::default();
    for broker in cluster.live() {
        let coordinator = cluster.owner(group, Some(&broker)).broker;
        let version = cluster.applied(&broker).map(|view| view.assignment().assignment_version);
        answers.entry((coordinator, version)).or_default().push(broker);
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

/// Whether brokers follow the `assignment.json` that is on the volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileStatus {
    /// This version routes clients.
    Loaded(i64),
    /// Brokers will accept this version when they read it.
    Pending(i64),
    /// Brokers ignore the file, because its version is not above this one, which they have loaded.
    NotNewer(i64),
    /// Brokers reject the file, because its controller epoch is below this one of the Lease.
    StaleEpoch(i64),
    /// The file is missing or invalid.
    Unreadable,
}

impl FileStatus {
    /// The status as a sentence.
    #[must_use]
    pub fn message(self) -> Message {
        let (key, number) = match self {
            Self::Loaded(version) => (keys::INSPECT_FILE_LOADED, version),
            Self::Pending(version) => (keys::INSPECT_FILE_PENDING, version),
            Self::NotNewer(version) => (keys::INSPECT_FILE_NOT_NEWER, version),
            Self::StaleEpoch(epoch) => (keys::INSPECT_FILE_STALE_EPOCH, epoch),
            Self::Unreadable => return Message::new(keys::INSPECT_FILE_UNREADABLE),
        };
        Message::new(key).with("number", number.to_string())
    }
}

/// Compares the file on the volume with the assignment that routes clients.
#[must_use]
pub fn file_status(cluster: &Cluster) -> FileStatus {
    let (Some(file), Some(loaded)) = (cluster.file_view(), cluster.in_force()) else {
        return FileStatus::Unreadable;
    };
    let (file, loaded) = (file.assignment(), loaded.assignment());
    if Arc::ptr_eq(file, loaded) || file == loaded {
        return FileStatus::Loaded(file.assignment_version);
    }
    match cluster.rejection_of(file) {
        None => FileStatus::Pending(file.assignment_version),
        Some(RejectionReason::StaleEpoch) => FileStatus::StaleEpoch(cluster.lease().1),
        Some(_) => FileStatus::NotNewer(loaded.assignment_version),
    }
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
