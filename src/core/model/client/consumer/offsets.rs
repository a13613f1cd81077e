//! Committing and fetching offsets.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::events::{EventContext, event_partitions};
use super::requests::{InFlightRequest, OutboundRequest, RequestPurpose, is_retriable};
use super::{Consumer, MemberState, NO_GENERATION, RETRY_BACKOFF_MS, RebalanceStep, interval};
use crate::assignor::Partition;
use crate::base::collect::grouped;
use crate::base::time::Millis;
use crate::client::rules;
use crate::protocol::api::{
    self, CommittedOffset, ErrorCode, FetchedGroup, FetchedOffset, Request,
};
use crate::protocol::event::EventKind;

/// The auto-commit for which a join, a reconciliation or a close waits. It is retried until its deadline.
#[derive(Clone, Copy, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct AwaitedCommit {
    deadline: Millis,
    /// The latest attempt. An earlier periodic commit does not count as one.
    request: Option<u64>,
    is_done: bool,
}

impl Consumer {
    /// Commits `offsets`, or else the current positions, if the consumer is an active group member.
    pub(in crate::client) fn commit(
        &mut self,
        offsets: Option<Vec<(Partition, i64)>>,
        now: Millis,
    ) -> Option<OutboundRequest> {
        match offsets {
            Some(offsets) => {
                self.send_commit(with_adjacent_topics(offsets), RequestPurpose::Commit, now)
            }
            None => self.send_commit(self.held.offsets(now), RequestPurpose::AutoCommit, now),
        }
    }

    pub(super) fn may_commit(&self) -> bool {
        match self.member_state() {
            Some(state) => state.has_epoch(),
            // `AbstractCoordinator.generationIfStable`.
            None => self.is_member() && (!self.is_prepared || self.next.has_assignment()),
        }
    }

    fn send_commit(
        &mut self,
        offsets: Vec<(Partition, i64)>,
        purpose: fn(Vec<(Partition, i64)>) -> RequestPurpose,
        now: Millis,
    ) -> Option<OutboundRequest> {
        if !self.may_commit() || self.is_inactive() || offsets.is_empty() {
            return None;
        }
        let Some(coordinator) = self.coordinator.clone() else {
            self.retry(&purpose(offsets), now);
            return None;
        };
        let commit = self.commit_request(&offsets);
        Some(self.send(now, &coordinator, commit, purpose(offsets)))
    }

    /// The auto-commit of a member that has left. The coordinator accepts it only if the group is empty.
    pub(super) fn commit_without_epoch(&mut self, now: Millis) -> Option<OutboundRequest> {
        self.settings.auto_commit_interval_ms?;
        let offsets = Some(self.held.offsets(now)).filter(|all| !all.is_empty())?;
        let coordinator = self.coordinator.clone()?;
        self.generation = NO_GENERATION;
        let commit = self.commit_request(&offsets);
        Some(self.send(now, &coordinator, commit, RequestPurpose::AutoCommit(offsets)))
    }

    /// Begins an [`AwaitedCommit`]. Without auto-commit or positions, it is done at once.
    pub(super) fn await_commit(&mut self, deadline: Millis) {
        // It supersedes a periodic commit that has not been sent.
        self.queued_commit = None;
        let has_positions = self.held.cursors().next().is_some();
        self.awaited_commit = Some(AwaitedCommit {
            deadline,
            request: None,
            is_done: self.settings.auto_commit_interval_ms.is_none() || !has_positions,
        });
    }

    /// Returns whether the awaited commit has succeeded, failed for good or timed out.
    pub(super) fn has_committed(&self, now: Millis) -> bool {
        self.awaited_commit.is_none_or(|commit| commit.is_done || now >= commit.deadline)
    }

    /// Returns when the awaited commit, if there is one, next needs work.
    pub(super) fn awaited_commit_deadline(&self, now: Millis) -> Option<Millis> {
        let commit = self.awaited_commit?;
        let is_sent = commit.request.is_some_and(|number| self.is_in_flight(number));
        Some(match commit.is_done {
            true => now,
            false if is_sent || self.coordinator.is_none() => commit.deadline,
            false => self.retry_at.min(commit.deadline),
        })
    }

    /// Sends the awaited commit with the current positions, if an attempt is due.
    pub(super) fn send_awaited_commit(&mut self, now: Millis) -> Option<OutboundRequest> {
        if self.has_committed(now) || self.awaited_commit_deadline(now)? > now {
            return None;
        }
        let outbound = self.commit(None, now);
        let commit = self.awaited_commit.as_mut()?;
        commit.request = outbound.as_ref().map(|outbound| outbound.number);
        commit.is_done = outbound.is_none();
        outbound
    }

    pub(super) fn on_commit_response(
        &mut self,
        error: ErrorCode,
        request: &InFlightRequest,
        context: EventContext,
    ) {
        let is_awaited = |commit: &AwaitedCommit| commit.request == Some(request.number);
        // `CommitRequestManager.autoCommitSyncBeforeRebalanceWithRetries` tries again with the new epoch.
        let is_retried = is_retriable(error)
            || error == ErrorCode::StaleMemberEpoch
                && self.member.reconciliation.is_some()
                && self.awaited_commit.as_ref().is_some_and(is_awaited);
        if is_retried {
            self.retry(&request.purpose, context.now);
            self.retry_at = context.now + RETRY_BACKOFF_MS;
        } else if let Some(commit) = self.awaited_commit.as_mut().filter(|own| is_awaited(own)) {
            commit.is_done = true;
        }
        match (error, &request.purpose) {
            (
                ErrorCode::None,
                RequestPurpose::Commit(offsets) | RequestPurpose::AutoCommit(offsets),
            ) => {
                self.held.record_commit(offsets);
            }
            // Drop this commit. The next auto-commit may succeed.
            (ErrorCode::UnknownTopicOrPartition, _) => {
                self.last_error = Some(error);
                self.retry_auto_commit(context.now);
            }
            _ => self.on_error(error, request, context),
        }
    }

    /// Returns when the next periodic commit is due. `ConsumerCoordinator.poll` returns before it
    /// while a classic consumer rebalances or has no coordinator.
    pub(super) fn next_auto_commit(&self, now: Millis) -> Option<Millis> {
        self.settings.auto_commit_interval_ms?;
        let is_settled = self.coordinator.is_some() && matches!(self.next, RebalanceStep::Idle);
        let is_blocked = self.is_classic() && !is_settled
            || !self.has_committed(now)
            || self.queued_commit.is_some()
            || self.awaits_auto_commit();
        self.next_poll(self.commit_at.max(now)).filter(|_| !is_blocked)
    }

    /// Takes the positions for a periodic commit, if one is due. `CommitRequestManager.maybeAutoCommitAsync`
    /// does so even without a coordinator.
    pub(super) fn queue_auto_commit(&mut self, now: Millis) {
        if let Some(ms) = self.settings.auto_commit_interval_ms
            && now >= self.commit_at
            && self.next_auto_commit(now) == Some(now)
        {
            self.commit_at = now + interval(ms);
            self.queued_commit = Some(self.held.offsets(now)).filter(|offsets| !offsets.is_empty());
        }
    }

    /// Retries explicit commits, and auto-commits if it is time to.
    pub(super) fn send_due_commits(&mut self, now: Millis, outbox: &mut Vec<OutboundRequest>) {
        if now >= self.retry_at {
            for offsets in std::mem::take(&mut self.unsent_commits) {
                outbox.extend(self.commit(Some(offsets), now));
            }
        }
        self.queue_auto_commit(now);
        if let Some(offsets) = self.queued_commit.take() {
            outbox.extend(self.send_commit(offsets, RequestPurpose::AutoCommit, now));
        }
    }

    /// Only a classic consumer repeats a failed periodic commit before its next interval.
    /// `CommitRequestManager.maybeResetTimerWithBackoff` expects an exception that the request never raises.
    pub(super) fn retry_auto_commit(&mut self, now: Millis) {
        if self.is_classic() {
            self.commit_at = now + RETRY_BACKOFF_MS;
        }
    }

    /// Returns whether committed offsets have yet to be requested for some partition.
    pub(super) fn needs_positions(&self) -> bool {
        self.held.unknown().next().is_some()
            && !self.awaits(&RequestPurpose::Offsets)
            && self.member_state().is_none_or(MemberState::has_epoch)
    }

    pub(super) fn fetch_positions(
        &mut self,
        now: Millis,
        coordinator: &Arc<str>,
    ) -> Option<OutboundRequest> {
        (now >= self.retry_at && self.needs_positions()).then(|| {
            let fetch = self.fetch_request();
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
        if !missing.is_empty() && self.close.is_none() {
            let partitions = event_partitions(&missing);
            let context = context.with_rule(rules::NO_OFFSET);
            self.emit(context, EventKind::ClientOffsetMissing { partitions });
            self.begin_close(None, context.because, context.now);
        }
    }

    /// Returns whether a commit of the current positions is in flight.
    fn awaits_auto_commit(&self) -> bool {
        let mut in_flight = self.in_flight.iter();
        in_flight.any(|in_flight| matches!(in_flight.purpose, RequestPurpose::AutoCommit(_)))
    }

    fn commit_request(&self, offsets: &[(Partition, i64)]) -> Request {
        Request::OffsetCommit(api::OffsetCommit {
            group_id: self.settings.group.clone(),
            who: self.identity(),
            retention_time_ms: -1,
            topics: topics_of(offsets),
        })
    }

    /// Asks for the committed offsets of the partitions that have no position.
    fn fetch_request(&self) -> Request {
        let topics = grouped(self.held.unknown().map(|one| (one.topic.clone(), one.partition)));
        let topics = topics.into_iter().map(|(name, partitions)| api::Topic { name, partitions });
        Request::OffsetFetch(api::OffsetFetch {
            groups: vec![FetchedGroup {
                group_id: self.settings.group.clone(),
                topics: Some(topics.collect()),
                member_id: (!self.is_classic()).then(|| self.member_id.clone()),
                member_epoch: if self.is_classic() { -1 } else { self.generation },
            }],
            require_stable: true,
        })
    }
}

/// Puts the offsets of each topic together, with the topics in order of first appearance.
fn with_adjacent_topics(offsets: Vec<(Partition, i64)>) -> Vec<(Partition, i64)> {
    let topics = grouped(offsets.into_iter().map(|one| (one.0.topic.clone(), one)));
    topics.into_iter().flat_map(|(_, own)| own).collect()
}

/// Converts offsets for a commit request. Those of one topic must be adjacent.
pub(super) fn topics_of(offsets: &[(Partition, i64)]) -> Vec<api::Topic<CommittedOffset>> {
    let committed = |(one, offset): &(Partition, i64)| CommittedOffset {
        partition_index: one.partition,
        committed_offset: *offset,
        committed_leader_epoch: -1,
        committed_metadata: Some(Arc::default()),
        commit_timestamp: -1,
    };
    let topics = offsets.chunk_by(|(one, _), (next, _)| one.topic == next.topic);
    let topics = topics.filter_map(|own| {
        Some(api::Topic {
            name: own.first()?.0.topic.clone(),
            partitions: own.iter().map(committed).collect(),
        })
    });
    topics.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_explicit_commit_lists_each_topic_once() {
        let offsets = [("u", 1), ("t", 0), ("u", 0)].map(|(topic, partition)| {
            let topic = topic.into();
            (Partition { topic, partition }, 5)
        });
        let topics = topics_of(&with_adjacent_topics(offsets.into()));
        let listed = Vec::from_iter(topics.iter().map(|topic| {
            let indexes = topic.partitions.iter().map(|one| one.partition_index);
            (&*topic.name, Vec::from_iter(indexes))
        }));
        assert_eq!(listed, [("u", vec![1, 0]), ("t", vec![0])]);
    }
}
