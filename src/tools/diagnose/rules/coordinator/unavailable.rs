//! Reports `coordinator-unavailable` if a broker answers, but does not serve the group.

use orrery_input::log::Signal::{
    self, CoordinatorFound, NotAvailable, NotCoordinator, Redirected, WriteFailed,
};

use super::episode::{BRIEF_MS, ELECTION_MS, Episode, MOVES, OUTAGE_MS, is_partition_fault};
use crate::Confidence::{High, Low, Medium};
use crate::finding::Finding;
use crate::group::Group;
use crate::incident::{Case, Cause, Detail};
use crate::keys;
use crate::rules::common::{MINUTE, WORKING};
use crate::timeline::span;

/// A move has ended well within this time.
const REFUSING_MS: i64 = 2 * MINUTE;
/// A consumer that polls looks for its coordinator many times within this time.
const ABSENCE_MS: i64 = 5 * MINUTE;

impl<'a> Episode<'_, 'a> {
    /// `COORDINATOR_NOT_AVAILABLE` or failed writes, unless a move or a quick recovery ends them.
    pub(super) fn unavailable(&self, group: &Group<'a>) -> Option<Finding<'a>> {
        let evidence = self.select(&[NotAvailable, WriteFailed]);
        let (first, last, ms) = (*evidence.first()?, *evidence.last()?, span(&evidence));
        let has_moved = self
            .index
            .next(MOVES, &last)
            .or_else(|| self.index.next(&[Redirected], &last))
            .is_some();
        let is_passing = if has_moved {
            ms < OUTAGE_MS
        } else {
            ms < BRIEF_MS && self.has_recovered && !self.index.has(&[WriteFailed])
        };
        if is_passing {
            return None;
        }
        // A coordinator that completes joins between the errors is up, but cannot write.
        let is_up =
            group.index.next(&[Signal::Joined], &first).is_some_and(|joined| joined.id < last.id);
        let cannot_write = is_up || self.index.has(&[WriteFailed]);
        let cannot_load = first.signal() == NotAvailable && is_partition_fault(&first);
        let (summary, detail) = match (cannot_load, cannot_write) {
            (true, _) => (keys::LOAD_FAILED, Some(Detail::LoadFailed)),
            (_, true) => (keys::WRITES_FAILED, Some(Detail::BelowMinIsr)),
            _ => (keys::NOT_AVAILABLE, None),
        };
        let confidence = if ms >= BRIEF_MS || first.is_from_broker() {
            High
        } else if group.index.of(WriteFailed).len() == 1
            && evidence.len() == 1
            && first.signal() == WriteFailed
        {
            // One commit also times out when its consumer is paused.
            Low
        } else {
            Medium
        };
        let finding = Finding::new(Cause::CoordinatorUnavailable, confidence, summary, evidence);
        Some(finding.detailed(detail).lasting(ms.unsigned_abs()))
    }

    /// FindCoordinator names the same broker again, which refuses again: nothing has moved.
    pub(super) fn refused_again(&self, group: &Group<'a>) -> Option<Finding<'a>> {
        let refusals = self.select(&[Redirected, NotCoordinator]);
        let last =
            refusals.last().filter(|_| !self.index.has(MOVES) && !self.may_be_first_join(group))?;
        let found = group
            .index
            .previous(&[CoordinatorFound], last)
            .filter(|found| found.id > self.first.id)?;
        let is_over = group.index.next(WORKING, last).is_some()
            || group
                .index
                .next(&[CoordinatorFound], last)
                .is_some_and(|next| next.node() != found.node());
        let ms = span(self.entries);
        let confidence = if ms >= ELECTION_MS { Medium } else { (!is_over).then_some(Low)? };
        let finding = Finding::new(
            Cause::CoordinatorUnavailable,
            confidence,
            keys::SAME_BROKER_REFUSES,
            refusals,
        )
        .rivalled_by(&[Cause::CoordinatorMoved]);
        Some(finding.detailed(Detail::SameBrokerRefuses).lasting(ms.unsigned_abs()))
    }

    /// The consumer gave up its coordinator in this fault, and logged no failure until it found one much later.
    pub(super) fn long_absence(
        &self,
        fault: &Finding<'a>,
        group: &Group<'a>,
    ) -> Option<Finding<'a>> {
        let signs = [
            CoordinatorFound,
            Signal::Started,
            Signal::Stopping,
            Signal::Left,
            Signal::Joined,
            Signal::Stable,
        ];
        let found = group.index.next_of_consumer(&signs, &self.last)?;
        let is_long = fault.cause == Cause::CoordinatorUnavailable
            && found.signal() == CoordinatorFound
            && found.at - self.last.at >= ABSENCE_MS
            && !group.index.has_within(&[Signal::BrokerUnreachable], self.last.at..=found.at);
        is_long.then(|| {
            let evidence = [&fault.evidence[..], &[self.last, found]].concat();
            Finding::of_case(&Case::LONG_WITHOUT_COORDINATOR, High, evidence)
                .lasting(found.at.abs_diff(self.last.at))
        })
    }

    /// `NOT_COORDINATOR` outlasts any move, and the log shows none.
    pub(super) fn keeps_refusing(&self) -> Option<Finding<'a>> {
        let refusals = self.select(&[Redirected, NotCoordinator]);
        let ms = span(&refusals);
        (ms >= REFUSING_MS && !self.index.has(MOVES)).then(|| {
            Finding::new(Cause::CoordinatorUnavailable, Medium, keys::KEEPS_REFUSING, refusals)
                .detailed(Some(Detail::SameBrokerRefuses))
                .lasting(ms.unsigned_abs())
        })
    }
}
