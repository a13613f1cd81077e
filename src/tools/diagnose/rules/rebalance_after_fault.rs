//! Marks a rebalance as a consequence if it begins soon after any fault.

use orrery_input::log::Signal;

use super::common::SECOND;
use crate::group::{Cluster, Group};

/// Members learn of a rebalance with their next heartbeat, which is within this time.
const NOTICE_MS: i64 = 10 * SECOND;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let started = [Signal::Rebalance, Signal::RebalanceInProgress, Signal::EpochBumped];
    group.attribute(&started, NOTICE_MS, |_, line, entry| line.id < entry.id);
}
