//! Committing and fetching offsets.

use std::sync::Arc;

use super::requests::{Asked, Post};
use super::{Consumer, Next, RETRY_MS};
use crate::assignor::Partition;
use crate::base::collect::grouped;
use crate::base::time::Millis;
use crate::protocol::api::{self, CommittedOffset, FetchedGroup, Request};

impl Consumer {
    /// Commits `offsets`, or else the current positions, if the consumer is an active group member.
    pub(in crate::client) fn store(
        &mut self,
        offsets: Option<Vec<(Partition, i64)>>,
        now: Millis,
    ) -> Option<Post> {
        let is_stable = self.beats() && !matches!(self.next, Next::Sync(_));
        let is_auto = offsets.is_none();
        let offsets = offsets.unwrap_or_else(|| self.held.offsets(now));
        if !is_stable || self.is_still() || offsets.is_empty() {
            self.is_flushed = true;
            return None;
        }
        let asked = match is_auto {
            true => Asked::AutoCommit(offsets.clone()),
            false => Asked::Commit(offsets.clone()),
        };
        let Some(coordinator) = self.coordinator.clone() else {
            self.keep_for_later(&asked, now);
            return None;
        };
        let commit = self.commit(&offsets);
        Some(self.ask(now, &coordinator, commit, asked))
    }

    /// Returns whether a commit of the current positions is in flight.
    pub(super) fn flushes(&self) -> bool {
        let mut open = self.open.iter();
        open.any(|open| matches!(open.asked, Asked::AutoCommit(_)))
    }

    /// Schedules a retry of a failed commit. An explicit commit keeps its offsets; an auto-commit
    /// uses the positions at the time of the retry.
    pub(super) fn keep_for_later(&mut self, asked: &Asked, now: Millis) {
        match asked {
            Asked::Commit(offsets) => self.unstored.push(offsets.clone()),
            Asked::AutoCommit(_) => self.commit_at = now + RETRY_MS,
            _ => {}
        }
    }

    fn commit(&self, offsets: &[(Partition, i64)]) -> Request {
        Request::OffsetCommit(api::OffsetCommit {
            group_id: self.settings.group.clone(),
            who: self.identity(),
            retention_time_ms: -1,
            topics: topics_of(offsets),
        })
    }

    pub(super) fn fetch(&self, unknown: &[Partition]) -> Request {
        let topics = grouped(unknown.iter().map(|one| (one.topic.clone(), one.partition)));
        let topics = topics
            .into_iter()
            .map(|(name, partitions)| api::Topic { name, partitions });
        Request::OffsetFetch(api::OffsetFetch {
            groups: vec![FetchedGroup {
                group_id: self.settings.group.clone(),
                topics: Some(topics.collect()),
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
