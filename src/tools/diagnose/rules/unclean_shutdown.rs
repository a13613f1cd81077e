//! Reports `unclean-shutdown` if, in the coordinator's log, a new member's join waits until the session of its
//! predecessor has expired. It first marks the expiries that a fault of the whole group explains as its consequences.

use std::ops::Range;

use orrery_input::log::Signal;

use super::common::{MINUTE, SECOND, STALL_MS, removes_member};
use crate::Confidence::Medium;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::keys;
use crate::timeline::Entry;

/// How long a join waits for its predecessor's session to expire: at most a session timeout.
const WAIT_MS: Range<i64> = SECOND..MINUTE;
/// A rebalance that waited for the expiry completes within this time after it.
const COMPLETION_MS: i64 = SECOND;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let expiries =
        group.attribute(&[Signal::SessionExpired], STALL_MS, |finding, line, expired| {
            finding.affects_whole_group() && removes_member(finding, line, expired)
        });
    for expired in expiries {
        let Some(added) = group.index.previous(&[Signal::Added, Signal::Stable], &expired) else {
            continue;
        };
        let stem = |entry: &Entry<'_>| {
            Some(entry.client()?.trim_end_matches(|digit: char| digit.is_ascii_digit()).to_owned())
        };
        let is_successor = added.signal() == Signal::Added
            && added.member != expired.member
            && added.client().zip(expired.client()).is_none_or(|_| stem(&added) == stem(&expired));
        let stable = group
            .index
            .next(&[Signal::Stable], &expired)
            .filter(|line| line.follows_within(&expired, COMPLETION_MS));
        if let Some(stable) =
            stable.filter(|_| is_successor && WAIT_MS.contains(&(expired.at - added.at)))
        {
            let finding = Finding::new(
                Cause::UncleanShutdown,
                Medium,
                keys::WAITED_FOR_PREDECESSOR,
                vec![added, expired, stable],
            );
            group.report(finding.lasting(expired.at.abs_diff(added.at)));
        }
    }
}
