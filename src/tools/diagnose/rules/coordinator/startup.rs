//! Recognizes the coordinator errors that are normal before a consumer's first join.

use orrery_input::log::Signal::{
    self, CoordinatorDown, Loading, NotAvailable, NotCoordinator, PartitionLoaded, Redirected,
    WriteFailed,
};

use super::episode::{BRIEF_MS, ELECTION_MS, Episode, MOVES, PAUSE_MS};
use crate::group::{Cluster, Group};
use crate::rules::common::{SECOND, WORKING};
use crate::timeline::span;

/// A client may log the error of a join this long before it logs the join itself.
const JOIN_LOGGED_MS: i64 = SECOND;

impl<'a> Episode<'_, 'a> {
    /// The first consumer of a new cluster waits while the offsets topic is created and loaded.
    pub(super) fn is_startup(&self, group: &Group<'a>) -> bool {
        let has_lost_membership =
            group.index.has_within(&[Signal::UnknownMember], self.last.window(0, ELECTION_MS));
        span(self.entries) < ELECTION_MS
            && span(self.index.of(Loading)) < BRIEF_MS
            && !self.index.has(MOVES)
            && !self.index.has(&[Redirected, WriteFailed, PartitionLoaded, CoordinatorDown])
            && group.index.previous(WORKING, &self.first).is_none()
            && group
                .index
                .next(WORKING, &self.last)
                .is_some_and(|line| line.follows_within(&self.last, PAUSE_MS))
            && !has_lost_membership
    }

    /// A coordinator that is still being elected also answers `NOT_COORDINATOR`.
    pub(super) fn may_be_first_join(&self, group: &Group<'a>) -> bool {
        span(self.entries) < ELECTION_MS
            && !self.index.has(MOVES)
            && !self.index.has(&[Redirected])
            && group
                .index
                .has_within(&[Signal::Joining], self.first.window(ELECTION_MS, JOIN_LOGGED_MS))
            && group.index.previous(WORKING, &self.first).is_none()
    }

    /// Whether the log ends within moments, and the episode has only the errors of an election.
    pub(super) fn is_moment_at_end(&self, cluster: &Cluster<'a>) -> bool {
        self.first.record_time.is_some()
            && cluster.end - self.first.at < BRIEF_MS
            && self.index.has(&[NotCoordinator])
            && !self.index.has(&[NotAvailable, WriteFailed, CoordinatorDown])
    }
}
