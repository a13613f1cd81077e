//! Reports `coordinator-unavailable` if a consumer that commits rarely gets `NOT_COORDINATOR` each time, and never
//! finds another coordinator. The rule for the coordinator judges refusals that are close together.

use orrery_input::log::Signal;
use orrery_model::base::sort::Sort;

use super::common::{MINUTE, RECOVERY};
use super::coordinator::PAUSE_MS;
use crate::Confidence::Medium;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Case, Detail};
use crate::timeline::{Entry, span};

/// Refusals further apart than this are not related.
const INTERVAL_MS_MAX: i64 = 10 * MINUTE;
/// A rolling restart moves a group two or three times, and some clients do not log that they followed it.
const OCCASIONS_MIN: usize = 5;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let mut refusals = group.open(&[Signal::Redirected]);
    refusals.order_by_key(|entry| entry.event.writer());
    let is_still_refused = |one: &Entry<'_>, next: &Entry<'_>| {
        let recovery = group.index.next_of_consumer(RECOVERY, one);
        one.writer() == next.writer()
            && next.follows_within(one, INTERVAL_MS_MAX)
            && recovery.is_none_or(|line| line.id > next.id)
    };
    for run in Vec::from_iter(refusals.chunk_by(is_still_refused)) {
        let occasions = run.chunk_by(|one, next| next.at - one.at <= PAUSE_MS);
        let recovery = run.last().and_then(|last| group.index.next_of_consumer(RECOVERY, last));
        if occasions.count() >= OCCASIONS_MIN && recovery.is_none() {
            let finding = Finding::of_case(&Case::STILL_REFUSED, Medium, run.to_vec());
            group.report(
                finding.detailed(Detail::SameBrokerRefuses).lasting(span(run).unsigned_abs()),
            );
        }
    }
}
