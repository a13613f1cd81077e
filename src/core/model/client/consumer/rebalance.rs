//! The steps of a classic rebalance, and the polls at which the application takes them.
//!
//! `poll` does not wait for a rebalance. A cooperative consumer therefore keeps returning records,
//! and needs one poll for each of the commit, JoinGroup, SyncGroup and the new assignment.
//!
//! Source: Apache Kafka 4.4.0, `ClassicKafkaConsumer.poll`, `AbstractCoordinator.joinGroupIfNeeded`
//! and `ConsumerCoordinator.onJoinPrepare`.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::events::{EventContext, Trigger};
use super::requests::{OutboundRequest, RequestPurpose};
use super::{Consumer, interval};
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::api::{Bytes, JoinGroupResponse};

/// The consumer's next step in a classic rebalance.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(super) enum RebalanceStep {
    /// No rebalance is in progress.
    Idle,
    /// Commit, revoke and send JoinGroup.
    Join,
    /// Read the JoinGroup response. The heartbeat thread is off, so only `poll` can.
    Joined { request: u64, response: Box<JoinGroupResponse> },
    /// Send SyncGroup. On the leader, this holds all members' assignments.
    Sync(Vec<(Arc<str>, Bytes)>),
    /// Apply the assignment.
    Synced {
        request: u64,
        assignment: Bytes,
        /// Whether another rebalance has begun meanwhile.
        rejoins: bool,
    },
}

impl RebalanceStep {
    pub(super) const fn has_assignment(&self) -> bool {
        matches!(self, Self::Synced { .. })
    }

    /// A request has no effect between JoinGroup and the response to SyncGroup.
    pub(super) fn request_rejoin(&mut self) {
        match self {
            Self::Idle => *self = Self::Join,
            Self::Synced { rejoins, .. } => *rejoins = true,
            Self::Join | Self::Joined { .. } | Self::Sync(_) => {}
        }
    }
}

impl Consumer {
    /// Returns when the next step is due, unless it waits for a response or for the application.
    pub(super) fn next_rebalance_step(&self, now: Millis) -> Option<Millis> {
        if matches!(self.next, RebalanceStep::Idle)
            || self.awaits(&RequestPurpose::Join)
            || self.awaits(&RequestPurpose::Sync)
        {
            return None;
        }
        let is_in_poll =
            self.pause.is_none() && self.listener.is_none() && !self.held.is_fetching();
        match self.next {
            RebalanceStep::Join => {
                let ready_at = self.awaited_commit_deadline(now).unwrap_or(now);
                self.next_step(ready_at.max(self.retry_at).max(now))
            }
            RebalanceStep::Sync(_) => Some(now),
            // Without partitions, the application stays in `poll` until it has its assignment.
            _ if is_in_poll => Some(now),
            _ => self.next_step(now),
        }
    }

    /// Takes all steps that are due, and returns the request that ends them.
    pub(super) fn rebalance(&mut self, cluster: &ClusterMetadata<'_>) -> Option<OutboundRequest> {
        let now = cluster.now;
        while self.end.is_none() && self.next_rebalance_step(now) == Some(now) {
            let coordinator = self.coordinator.clone()?;
            let response = |number| EventContext::new(now, Trigger::Response(number), rules::JOINS);
            let outbound = match self.next.clone() {
                RebalanceStep::Idle => return None,
                RebalanceStep::Join => self.join(&coordinator, cluster),
                RebalanceStep::Joined { request, response: joined } => {
                    self.on_join_response(&joined, cluster, response(request));
                    None
                }
                RebalanceStep::Sync(assignments) => {
                    let sync = self.sync_request(assignments);
                    Some(self.send(now, &coordinator, sync, RequestPurpose::Sync))
                }
                RebalanceStep::Synced { request, assignment, rejoins } => {
                    self.on_sync_response(&assignment, response(request));
                    if rejoins {
                        self.next.request_rejoin();
                    }
                    None
                }
            };
            if outbound.is_some() {
                self.return_records(now);
                return outbound;
            }
        }
        None
    }

    /// A poll that has records returns them at once, so it does not see a response that arrives at
    /// the same time. Without records, it waits on the network and does.
    pub(super) fn return_records(&mut self, now: Millis) {
        if self.is_classic() && self.listener.is_none() && self.held.has_records() {
            self.end_poll(now);
        }
    }

    /// Returns the commit that precedes the join, or else JoinGroup unless the listener is running.
    fn join(
        &mut self,
        coordinator: &Arc<str>,
        cluster: &ClusterMetadata<'_>,
    ) -> Option<OutboundRequest> {
        let now = cluster.now;
        if !self.is_prepared {
            if self.awaited_commit.is_none() {
                self.await_commit(now + interval(self.settings.max_poll_interval_ms));
            }
            if let Some(commit) = self.send_awaited_commit(now) {
                // `ConsumerCoordinator.maybeMarkPartitionsPendingRevocation`.
                if !self.is_cooperative() {
                    self.held.stop_fetching(now, |_| false);
                }
                return Some(commit);
            }
            (self.awaited_commit, self.is_prepared) = (None, true);
            self.refresh_before_join(cluster);
            self.revoke_before_join(now);
        }
        if self.listener.is_some() {
            return None;
        }
        let join = self.join_request(cluster);
        Some(self.send(now, coordinator, join, RequestPurpose::Join))
    }
}
