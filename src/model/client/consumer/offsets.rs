//! Committing and fetching offsets.

use std::sync::Arc;

use super::events::{EventContext, event_partitions};
use super::requests::{OutboundRequest, RequestPurpose};
use super::{Consumer, MemberState, RETRY_BACKOFF_MS, RebalanceStep, interval};
use crate::assignor::Partition;
use crate::base::collect::grouped;
use crate::base::time::Millis;
use crate::client::rules;
use crate::protocol::api::{self, CommittedOffset, FetchedGroup, FetchedOffset, Request};
use crate::protocol::event::EventKind;

impl Consumer {
    /// Commits `offsets`, or else the current positions, if the consumer is an active group member.
    pub(in crate::client) fn commit(
        &mut self,
        offsets: Option<Vec<(Partition, i64)>>,
        now: Millis,
    ) -> Option<OutboundRequest> {
        let is_stable = match self.member_state() {
            Some(state) => state.has_epoch(),
            None => self.sends_heartbeats() && !matches!(self.next, RebalanceStep::Sync(_)),
        };
        let is_auto = offsets.is_none();
        let offsets = offsets.unwrap_or_else(|| self.held.offsets(now));
        if !is_stable || self.is_inactive() || offsets.is_empty() {
            self.pre_join_commit_done = true;
            return None;
        }
        let purpose = match is_auto {
            true => RequestPurpose::AutoCommit(offsets.clone()),
            false => RequestPurpose::Commit(offsets.clone()),
        };
        let Some(coordinator) = self.coordinator.clone() else {
            self.retry_commit(&purpose, now);
            return None;
        };
        let commit = self.commit_request(&offsets);
        Some(self.send(now, &coordinator, commit, purpose))
    }

    /// Retries explicit commits, and auto-commits if it is time to or `is_forced`.
    pub(super) fn due_commits(&mut self, now: Millis, is_forced: bool) -> Vec<OutboundRequest> {
        let mut outbox = Vec::new();
        if now >= self.retry_at {
            for offsets in std::mem::take(&mut self.unsent_commits) {
                outbox.extend(self.commit(Some(offsets), now));
            }
        }
        if let Some(ms) = self.settings.auto_commit_interval_ms
            && (is_forced || now >= self.commit_at)
            && self.polls(now)
            && !self.awaits_auto_commit()
        {
            self.commit_at = now + interval(ms);
            outbox.extend(self.commit(None, now));
        }
        outbox
    }

    /// Returns whether committed offsets have yet to be requested for some partition.
    pub(super) fn needs_positions(&self) -> bool {
        !self.held.unknown().is_empty()
            && !self.awaits(&RequestPurpose::Offsets)
            && self.member_state().is_none_or(MemberState::has_epoch)
    }

    pub(super) fn fetch_positions(
        &mut self,
        now: Millis,
        coordinator: &Arc<str>,
    ) -> Option<OutboundRequest> {
        (now >= self.retry_at && self.needs_positions()).then(|| {
            let fetch = self.fetch_request(&self.held.unknown());
            self.send(now, coordinator, fetch, RequestPurpose::Offsets)
        })
    }

    /// Without a valid offset, `auto.offset.reset=none` makes `poll` throw
    /// (`SubscriptionState.resetInitializingPositions`). The application then closes the consumer.
    pub(super) fn start_positions<'o>(
        &mut self,
        fetched: impl Iterator<Item = &'o api::Topic<FetchedOffset>>,
        context: EventContext,
    ) {
        let missing = self.held.start(fetched, context.now);
        if !missing.is_empty() {
            let partitions = event_partitions(&missing);
            let context = context.with_rule(rules::NO_OFFSET);
            self.emit(context, EventKind::ClientOffsetMissing { partitions });
            self.has_failed = true;
        }
    }

    /// Returns whether a commit of the current positions is in flight.
    pub(super) fn awaits_auto_commit(&self) -> bool {
        let mut in_flight = self.in_flight.iter();
        in_flight.any(|in_flight| matches!(in_flight.purpose, RequestPurpose::AutoCommit(_)))
    }

    /// Schedules a retry of a failed commit. An explicit commit keeps its offsets; an auto-commit
    /// uses the positions at the time of the retry.
    pub(super) fn retry_commit(&mut self, purpose: &RequestPurpose, now: Millis) {
        match purpose {
            RequestPurpose::Commit(offsets) => self.unsent_commits.push(offsets.clone()),
            RequestPurpose::AutoCommit(_) => self.commit_at = now + RETRY_BACKOFF_MS,
            _ => {}
        }
    }

    fn commit_request(&self, offsets: &[(Partition, i64)]) -> Request {
        Request::OffsetCommit(api::OffsetCommit {
            group_id: self.settings.group.clone(),
            who: self.identity(),
            retention_time_ms: -1,
            topics: topics_of(offsets),
        })
    }

    fn fetch_request(&self, unknown: &[Partition]) -> Request {
        let topics = grouped(unknown.iter().map(|one| (one.topic.clone(), one.partition)));
        let topics = topics
            .into_iter()
            .map(|(name, partitions)| api::Topic { name, partitions });
        Request::OffsetFetch(api::OffsetFetch {
            groups: vec![FetchedGroup {
                group_id: self.settings.group.clone(),
                topics: Some(topics.collect()),
                member_id: (!self.is_classic()).then(|| self.member_id.clone()),
                member_epoch: if self.is_classic() {
                    -1
                } else {
                    self.generation
                },
            }],
            require_stable: true,
        })
    }
}

/// Groups offsets by topic for a commit request.
pub(super) fn topics_of(offsets: &[(Partition, i64)]) -> Vec<api::Topic<CommittedOffset>> {
    let committed = |partition_index, committed_offset| CommittedOffset {
        partition_index,
        committed_offset,
        committed_leader_epoch: -1,
        committed_metadata: Some(Arc::default()),
        commit_timestamp: -1,
    };
    let topics = grouped(
        offsets
            .iter()
            .map(|(one, offset)| (one.topic.clone(), committed(one.partition, *offset))),
    );
    let topics = topics
        .into_iter()
        .map(|(name, partitions)| api::Topic { name, partitions });
    topics.collect()
}
