//! What will happen to a group or broker without further requests.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::coordinator::coordinator_of;
use super::stale_copies;
use crate::kaas::cluster::PendingLoad;
use crate::protocol::handler::Deadline;
use crate::sim::System;

/// A pending timer, assignment reload or sweep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pending {
    /// A timer expires.
    Timer(Deadline),
    /// A broker reloads `assignment.json`, or runs the sweep that follows a reload.
    Reload(PendingLoad),
}

impl Pending {
    /// Virtual time in milliseconds; `None` if it waits for a command.
    #[must_use]
    pub fn at(&self) -> Option<u64> {
        match self {
            Self::Timer(deadline) => Some(deadline.at),
            Self::Reload(upcoming) => upcoming.at,
        }
    }
}

/// The timers of `group` and the removal of its stale copies, earliest first.
#[must_use]
pub fn pending_for_group(system: &System, group: &str) -> Vec<Pending> {
    let timers = deadlines(system).into_iter();
    let copies = system
        .kaas()
        .into_iter()
        .flat_map(|cluster| stale_copies(cluster, group));
    by_time(
        timers.filter(|timer| timer.group.as_deref() == Some(group)),
        copies.filter_map(|copy| copy.removal),
    )
}

/// The timers, reloads and sweeps of `broker`, earliest first.
#[must_use]
pub fn pending_for_broker(system: &System, broker: &str) -> Vec<Pending> {
    let timers = deadlines(system).into_iter();
    let reloads = system
        .kaas()
        .into_iter()
        .flat_map(|cluster| cluster.upcoming());
    by_time(
        timers.filter(|timer| *timer.broker == *broker),
        reloads.filter(|reload| *reload.broker == *broker),
    )
}

/// When the session of each member of a KIP-848 group expires, by member id.
#[must_use]
pub fn session_ends(system: &System, group: &str) -> BTreeMap<Arc<str>, u64> {
    let coordinator = coordinator_of(system, group);
    let sessions = deadlines(system).into_iter().filter(|timer| {
        timer.what == "session"
            && timer.group.as_deref() == Some(group)
            && coordinator.as_ref() == Some(&timer.broker)
    });
    sessions
        .filter_map(|timer| Some((timer.member?, timer.at)))
        .collect()
}

pub(super) fn deadlines(system: &System) -> Vec<Deadline> {
    match system {
        System::Kaas(cluster) => cluster.deadlines().collect(),
        System::Kafka(cluster) => cluster.deadlines().collect(),
    }
}

/// Items without a time come last.
fn by_time(
    timers: impl Iterator<Item = Deadline>,
    reloads: impl Iterator<Item = PendingLoad>,
) -> Vec<Pending> {
    let mut pending: Vec<Pending> = timers
        .map(Pending::Timer)
        .chain(reloads.map(Pending::Reload))
        .collect();
    pending.sort_by_key(|item| item.at().unwrap_or(u64::MAX));
    pending
}
