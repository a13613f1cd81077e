//! Reports `coordinator-unavailable` if a consumer had no coordinator before it lost its membership. The expired
//! session is then a consequence. A process that was paused logs the same lines, but only as it learns of the expiry.

use orrery_input::log::{Kind, Signal};

use super::common::{FAILOVER_MS, MINUTE, SECOND, STALL_MS, removes_member};
use crate::Confidence::Medium;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;

/// A process that resumes logs its failed commit and its expiry within this time, in either order.
const LEAD_MS: i64 = 3 * SECOND;
/// A session without heartbeats has expired within this time.
const SESSION_MS: i64 = MINUTE;
/// Consumers often share a client id, so one failed commit near an expiry may be chance.
const WAITS_MIN: usize = 2;

const EXPIRY: &[Signal] =
    &[Signal::SessionExpired, Signal::HeartbeatTimeout, Signal::UnknownMember];

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let mut waits = group.open(&[Signal::CommitFailed]);
    waits.retain(|wait| {
        let has_expired = |from, to| {
            let mut expiries = group.index.within(EXPIRY, from..=to);
            expiries.any(|expiry| expiry.may_share_consumer(wait))
        };
        let has_other_cause = || {
            group.findings.iter().any(|finding| {
                let mut lines = finding.before(wait, STALL_MS);
                lines.any(|line| removes_member(finding, line, wait))
            })
        };
        wait.kind() == Some(Kind::NoCoordinator)
            && has_expired(wait.at + LEAD_MS, wait.at + SESSION_MS)
            && !has_expired(wait.at - FAILOVER_MS, wait.at + LEAD_MS - 1)
            && !has_other_cause()
    });
    if waits.len() < WAITS_MIN {
        return;
    }
    let finding = Finding::new(
        Cause::CoordinatorUnavailable,
        Medium,
        keys::EXPIRED_WITHOUT_COORDINATOR,
        waits,
    );
    group.report(finding.detailed(Detail::Unreachable));
}
