//! Reports a possible `poll-timeout` if a member leaves and returns under the same id. Under the consumer protocol,
//! a process keeps its member id, and gives no reason when it leaves.

use std::collections::BTreeMap;

use orrery_input::log::Signal;

use crate::Confidence::Low;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::keys;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let mut left = BTreeMap::new();
    let mut evidence = Vec::new();
    for entry in group.open(&[Signal::Left, Signal::Added]) {
        if entry.signal() == Signal::Left
            && entry.is_from_broker()
            && entry.pattern.is_consumer_protocol
        {
            left.insert(entry.member, entry);
        } else if entry.signal() == Signal::Added
            && let Some(leave) = left.remove(&entry.member)
        {
            evidence.extend([leave, entry]);
        }
    }
    group.report(
        Finding::new(Cause::PollTimeout, Low, keys::LEFT_AND_RETURNED, evidence)
            .rivalled_by(&[Cause::MemberChurn]),
    );
}
