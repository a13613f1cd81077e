//! What will happen to a group or broker without further requests.

use super::StaleCopy;
use crate::kaas::cluster::{Cluster, PendingLoad};
use crate::protocol::handler::Deadline;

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
pub fn pending_for_group(cluster: &Cluster, group: &str, copies: &[StaleCopy]) -> Vec<Pending> {
    let timers = cluster
        .deadlines()
        .filter(|due| due.group.as_deref() == Some(group));
    by_time(
        timers,
        copies.iter().filter_map(|copy| copy.removal.clone()),
    )
}

/// The timers, reloads and sweeps of `broker`, earliest first.
#[must_use]
pub fn pending_for_broker(cluster: &Cluster, broker: &str) -> Vec<Pending> {
    let timers = cluster.deadlines().filter(|due| *due.broker == *broker);
    let reloads = cluster.upcoming().into_iter();
    by_time(timers, reloads.filter(|reload| *reload.broker == *broker))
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
