//! The rules. They run from causes that a line states to causes that are only likely, and each
//! leaves out the lines that an earlier one has explained.

mod churn;
mod connections;
mod coordinator;
mod listeners;
mod loops;
mod members;
mod metadata;
mod offsets;
mod records;
mod restarts;
mod settings;
mod stated;
mod symptoms;
mod transient;

use orrery_input::log::Signal;

pub(super) use self::coordinator::is_partition_fault;
use super::group::{Cluster, Group};

const SECOND: i64 = 1_000;
const MINUTE: i64 = 60 * SECOND;
/// How long after its removal a stalled consumer may notice it.
pub(super) const STALL_MS: i64 = 30 * MINUTE;

/// Signals that a group has a working member.
const WORKING: &[Signal] = &[Signal::Joined, Signal::Stable];

/// Signals that a consumer has a coordinator again.
const RECOVERY: &[Signal] = &[Signal::CoordinatorFound, Signal::Joined, Signal::Stable];

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    settings::check(group, cluster);
    stated::check(group, cluster);
    connections::idle(group);
    coordinator::missing_topic(group, cluster);
    coordinator::check(group, cluster);
    members::shared_ids(group);
    records::check(group);
    restarts::unclean(group);
    restarts::fenced_silently(group);
    members::timeouts(group);
    listeners::check(group, cluster);
    offsets::check(group, cluster);
    loops::in_excerpt(group, cluster);
    metadata::check(group);
    members::evictions(group);
    records::check_rest(group);
    transient::stale_commits(group, cluster);
    // A leave that a fault explains is no sign of another.
    group.attribute(
        &[Signal::Left, Signal::LeftWithoutReason],
        SECOND,
        members::removes_member,
    );
    members::returns(group);
    restarts::unannounced(group);
    churn::check(group, cluster);
    loops::check(group);
    connections::check(group);
    restarts::slow_first_join(group);
    restarts::killed(group);
    transient::check(group, cluster);
    symptoms::classify(group, cluster);
}
