//! Marks a leave as a consequence if it directly follows a fault of its consumer, such as a poll timeout.

use orrery_input::log::Signal;

use super::common::{SECOND, removes_member};
use crate::group::{Cluster, Group};

/// A consumer leaves this soon after the fault.
const LEAVE_MS: i64 = SECOND;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    group.attribute(&[Signal::Left, Signal::LeftWithoutReason], LEAVE_MS, removes_member);
}
