//! Reports `duplicate-member-id`. Each kaas broker numbers members from 0, so after a move an old id can be given
//! out again.

use orrery_input::log::{Field, Signal};

use super::common::{MINUTE, SECOND};
use crate::Confidence::{High, Medium};
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Cause;
use crate::keys;
use crate::timeline::Entry;

/// Joins this close are of one rebalance. A new coordinator repeats generations too, but only after its initial delay of 3 s.
const SAME_JOIN_MS: i64 = 2 * SECOND;
/// A consumer rejoins within this time after its coordinator moved.
const REJOIN_MS: i64 = MINUTE;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    for joined in
        group.open(&[Signal::Joined]).into_iter().filter(|entry| entry.has_kaas_member_id())
    {
        let (confidence, summary, other) =
            match (same_join(group, &joined), kept_id(group, &joined)) {
                (Some(other), _) => (High, keys::SHARED_ID, other),
                (None, Some(other)) => (Medium, keys::KEPT_ID, other),
                (None, None) => continue,
            };
        group.report(Finding::new(
            Cause::DuplicateMemberId,
            confidence,
            summary,
            vec![other, joined],
        ));
    }
}

/// The line in which another consumer joined the same generation with the same id.
fn same_join<'a>(group: &Group<'a>, joined: &Entry<'a>) -> Option<Entry<'a>> {
    group.index.within(&[Signal::Joined], joined.window(SAME_JOIN_MS, 0)).find(|other| {
        let is_copy = other.at == joined.at && other.client() == joined.client();
        other.writer() != joined.writer()
            && !is_copy
            && other.member == joined.member
            && other.get(Field::Generation) == joined.get(Field::Generation)
    })
}

/// The line that shows a new coordinator knowing the id that the previous one gave out.
fn kept_id<'a>(group: &Group<'a>, joined: &Entry<'a>) -> Option<Entry<'a>> {
    let signals = [Signal::IllegalGeneration, Signal::UnknownMember, Signal::Joined];
    let responses: Vec<_> = group
        .index
        .within(&signals, joined.window(REJOIN_MS, 0))
        .filter(|entry| entry.writer() == joined.writer() && entry.id < joined.id)
        .collect();
    let refusal = *responses.iter().max_by_key(|entry| entry.id)?;
    let moved = group.findings.iter().find(|finding| finding.cause == Cause::CoordinatorMoved)?;
    let arrival = moved.before(&refusal, REJOIN_MS).find(|line| line.id < refusal.id)?;
    let is_first_answer = responses
        .iter()
        .all(|entry| entry.id < arrival.id || entry.signal() == Signal::IllegalGeneration);
    (is_first_answer && refusal.member == joined.member).then_some(refusal)
}
