//! Reports `rebalance-timeout` if a rebalance ends only when a member id expires that no client has joined with.

use orrery_input::log::{Kind, Signal};
use orrery_model::base::sort::Sort;

use super::common::{AT_ONCE_MS, SESSION_MS_MIN};
use crate::Confidence::High;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let (mut start, mut expiry, mut waits) = (None, None, Vec::new());
    for &line in group.entries.iter().filter(|line| line.is_from_broker()) {
        match (line.kind(), line.signal()) {
            (Some(Kind::Preparing), _) => (start, expiry) = (Some(line), None),
            (Some(Kind::UnusedId), _) => expiry = Some(line),
            (_, Signal::Stable) => waits.extend(start.take().zip(expiry).zip(Some(line))),
            (_, Signal::Empty | Signal::GroupUnloaded) => start = None,
            _ => {}
        }
    }
    // The first report provides the duration.
    waits.order_by_key(|((start, _), end)| start.at - end.at);
    for ((start, expiry), end) in waits {
        if end.follows_within(&expiry, AT_ONCE_MS) && end.at - start.at >= SESSION_MS_MIN {
            let finding = Finding::of_case(&Case::PENDING_MEMBER, High, vec![expiry, end]);
            group.report(finding.lasting(end.at.abs_diff(start.at)));
        }
    }
}
