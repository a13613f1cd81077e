//! Reports `commit-during-rebalance` if commits keep failing with a stale member epoch.
//!
//! Under the consumer protocol a commit fails if the member's epoch changes while it is under way. The next
//! heartbeat brings the new epoch, which the client logs only if its partitions change.

use orrery_input::log::{Field, Signal};

use super::common::{GAP_MS, LASTING_MS, STALL_MS, episodes, has_recovered, removes_member};
use crate::Confidence::Medium;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Cause, Detail};
use crate::keys;
use crate::remark_kind::{Harmless, RemarkKind, Unexplained};
use crate::timeline::span;

pub(super) fn apply<'a>(group: &mut Group<'a>, cluster: &Cluster<'a>) {
    let failures = group.attribute(&[Signal::StaleEpoch], STALL_MS, |finding, line, failure| {
        removes_member(finding, line, failure) && failure.at - line.at < LASTING_MS
    });
    let mut brief = Vec::new();
    for episode in episodes(failures, group) {
        let Some(last) = episode.last() else { continue };
        let ms = span(&episode);
        let has_new_epoch = || {
            let next = group.index.next_of_consumer(&[Signal::StaleEpoch], last);
            next.is_some_and(|next| next.get(Field::Generation).is_some())
        };
        if ms >= LASTING_MS {
            let finding = Finding::new(
                Cause::CommitDuringRebalance,
                Medium,
                keys::COMMITS_KEEP_FAILING,
                episode,
            );
            group.report(finding.detailed(Detail::StaleEpoch).lasting(ms.unsigned_abs()));
        } else if has_recovered(&episode, group, cluster) || has_new_epoch() {
            group.remark(Harmless::Rebalance, &episode);
        } else {
            brief.push((*last, episode));
        }
    }
    // Silence shows that the next commit succeeded, unless the failures keep returning.
    for run in
        brief.chunk_by(|(one, _), (next, _)| next.at.abs_diff(one.at) <= STALL_MS.unsigned_abs())
    {
        for (last, episode) in run {
            let kind: RemarkKind = match run.len() {
                3.. => Unexplained::Repeated.into(),
                _ if cluster.time_after(last) > GAP_MS => Harmless::Rebalance.into(),
                _ => Unexplained::NoRecovery.into(),
            };
            group.remark(kind, episode);
        }
    }
}
