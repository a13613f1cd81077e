//! Reports `member-churn` for members that keep joining and leaving.
//!
//! Scaling and rolling restarts replace each member once. Churn is a chain of short memberships, each of which
//! starts after the previous one has ended.

use std::collections::BTreeMap;

use orrery_input::log::Signal::{
    Added, Joined, Joining, Left, LeftWithoutReason, Started, Stopping,
};
use orrery_input::log::{ClientLibrary, Field, Program};
use orrery_model::base::cast::u64_of;

use super::common::{CLOSING_MS, MINUTE, SECOND, is_close_of_sarama};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::timeline::{Entry, NEIGHBOURS_MAX};
use crate::{Confidence, keys};

/// The longest membership in a chain, and the longest pause between two.
/// It covers Kubernetes' longest restart delay and the default poll interval, both 5 minutes.
const SHORT_MS: i64 = 7 * MINUTE;
/// `max.poll.interval.ms` by default. Memberships this long may have ended in poll timeouts.
const POLL_INTERVAL_MS: i64 = 5 * MINUTE;
/// A sink task that stays on its worker joins again within this time.
const TASK_RESTART_MS: i64 = 30 * SECOND;
/// Churn takes this many restarts.
const CHAIN_MIN: usize = 3;

struct Membership<'a> {
    joined: Entry<'a>,
    left: Entry<'a>,
}

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let memberships = successive_memberships(group, cluster);
    // Without times, nothing shows that the memberships of different processes were successive.
    let follows = |one: &Membership<'_>, next: &Membership<'_>| {
        let is_ordered = next.joined.process_key() == one.left.process_key()
            || next.joined.record_time.and(one.left.record_time).is_some();
        is_ordered && next.joined.at - one.left.at <= SHORT_MS
    };
    for chain in memberships.chunk_by(follows) {
        let [first, .., last] = chain else { continue };
        // A start, a crash, a roll and the final stop are three memberships, but two restarts.
        // The last end counts as a third if another join follows, or if a loop has timed them all.
        let next = group.index.next(&[Added, Joined, Joining], &last.left);
        let has_returned = next.is_some_and(|next| next.at - last.left.at <= SHORT_MS);
        if chain.len() + usize::from(has_returned || are_alike(chain)) <= CHAIN_MIN {
            continue;
        }
        let is_one_client = first.joined.client().is_some()
            && chain.iter().all(|one| one.joined.client() == first.joined.client());
        let may_be_stalls = chain.iter().all(|one| one.left.at - one.joined.at >= POLL_INTERVAL_MS);
        let summary = if may_be_stalls { keys::CHURN_OR_STALLS } else { keys::CHURN };
        let confidence = if !may_be_stalls && is_one_client && chain.len() > CHAIN_MIN {
            Confidence::High
        } else {
            Confidence::Medium
        };
        let evidence = chain.iter().flat_map(|one| [one.joined, one.left]).collect();
        let count = u64_of(chain.len());
        let period_ms = last.joined.at.abs_diff(first.joined.at) / (count - 1);
        group.report(
            Finding::new(Cause::MemberChurn, confidence, summary, evidence)
                .with("count", count)
                .lasting(period_ms),
        );
    }
}

/// Whether the memberships differ in length by at most a quarter.
fn are_alike(chain: &[Membership<'_>]) -> bool {
    let lengths = chain.iter().map(|one| one.left.at - one.joined.at);
    let (shortest, longest) = (lengths.clone().min(), lengths.max());
    shortest.zip(longest).is_some_and(|(shortest, longest)| 4 * longest <= 5 * shortest)
}

/// The most short memberships that do not overlap.
fn successive_memberships<'a>(group: &Group<'a>, cluster: &Cluster<'_>) -> Vec<Membership<'a>> {
    let mut joins = BTreeMap::<(_, Option<&str>), _>::new();
    let mut memberships: Vec<Membership<'a>> = Vec::new();
    for entry in group.open(&[Added, Joined, Started, Left, LeftWithoutReason, Stopping]) {
        // Several consumers may share a log and a client id. Old Java consumers log no member id when they join.
        let writer = (!entry.is_from_broker()).then(|| entry.event.writer());
        let is_join = match entry.signal() {
            // Sarama logs no join.
            Started if entry.program == Program::Sarama => true,
            Stopping if is_close_of_sarama(&entry, group) => false,
            Started | Stopping => continue,
            signal => matches!(signal, Added | Joined),
        };
        if is_join {
            joins.entry((writer, entry.event.get(Field::Member))).or_insert(entry);
            continue;
        }
        // The member ids of kafka-go have spaces, so no pattern captures one at the end of a line.
        let named = match entry.program {
            Program::KafkaGo => {
                let open = joins.range((writer, None)..).take(NEIGHBOURS_MAX);
                open.filter_map(|((_, member), _)| *member).find(|member| entry.says(&[member]))
            }
            _ => None,
        };
        let open_joins =
            [named.or(entry.member), None].map(|member| joins.remove(&(writer, member)));
        if let Some(joined) = open_joins.into_iter().flatten().min_by_key(|joined| joined.id)
            && entry.at - joined.at <= SHORT_MS
            && !is_moved_task(&entry, cluster)
            && memberships.last().is_none_or(|last| last.left.id < joined.id)
        {
            memberships.push(Membership { joined, left: entry });
        }
    }
    memberships
}

/// A rebalance of Connect's workers moves sink tasks. If workers keep restarting, their own group shows that.
fn is_moved_task(left: &Entry<'_>, cluster: &Cluster<'_>) -> bool {
    let joins = |before, after| cluster.joins.within(&[Joined], left.window(before, after));
    left.client == Some(ClientLibrary::ConnectTask)
        && left.record_time.is_some()
        && joins(CLOSING_MS, CLOSING_MS)
            .any(|join| join.client == Some(ClientLibrary::ConnectWorker))
        && !joins(0, TASK_RESTART_MS)
            .any(|join| join.id > left.id && join.writer() == left.writer())
}
