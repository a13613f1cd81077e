//! What will happen to a group or broker without further requests.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::cluster::PendingLoad;
use orrery_model::protocol::Timer;
use orrery_model::protocol::handler::Deadline;
use orrery_model::sim::System;

use super::stale_copies;

/// A pending timer, assignment reload or sweep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pending {
    /// A timer expires.
    Timer(Deadline<Timer>),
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
    let timers = system.cluster().timers();
    let copies = system.kaas().into_iter().flat_map(|cluster| stale_copies(cluster, group));
    by_time(
        timers.filter(|timer| timer.group.as_deref() == Some(group)),
        copies.filter_map(|copy| copy.removal),
    )
}

/// The timers, reloads and sweeps of `broker`, earliest first.
#[must_use]
pub fn pending_for_broker(system: &System, broker: &str) -> Vec<Pending> {
    let timers = system.cluster().timers();
    by_time(
        timers.filter(|timer| *timer.broker == *broker),
        reloads(system).filter(|reload| *reload.broker == *broker),
    )
}

/// When the session of each member expires without another heartbeat, by member id.
#[must_use]
pub fn session_ends(system: &System, group: &str) -> BTreeMap<Arc<str>, u64> {
    let timers = system.cluster().group_timers(group).into_iter();
    timers
        .filter(|timer| timer.what == Timer::Session)
        .filter_map(|timer| Some((timer.member?, timer.at)))
        .into_map()
}

fn reloads(system: &System) -> impl Iterator<Item = PendingLoad> {
    system.kaas().into_iter().flat_map(|cluster| cluster.upcoming())
}

/// Items without a time come last.
fn by_time(
    timers: impl Iterator<Item = Deadline<Timer>>,
    reloads: impl Iterator<Item = PendingLoad>,
) -> Vec<Pending> {
    let mut pending: Vec<Pending> =
        timers.map(Pending::Timer).chain(reloads.map(Pending::Reload)).collect();
    pending.order_by_key(|item| item.at().unwrap_or(u64::MAX));
    pending
}
