//! Marks the remaining lines as harmless that look alarming, but occur in every working group.

use orrery_input::log::Signal;

use crate::group::{Cluster, Group};
use crate::remark_kind::Harmless;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    for (signal, kind) in [
        (Signal::MemberIdRequired, Harmless::MemberId),
        (Signal::RebalanceInProgress, Harmless::Rebalance),
        (Signal::NoOffset, Harmless::NoOffset),
        (Signal::GroupDeleted, Harmless::Deleted),
    ] {
        group.remark(kind, &group.open(&[signal]));
    }
}
