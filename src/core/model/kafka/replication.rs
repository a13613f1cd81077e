//! An offsets partition below `min.insync.replicas`.
//!
//! Its leader applies and appends records, but the high watermark stops. Operations then wait until
//! enough replicas return or `offsets.commit.timeout.ms` passes. A timeout undoes no record.
//!
//! Source: Apache Kafka 4.4.0, CoordinatorRuntime.java, Partition.scala.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::api::{HeldResponse, StaticReplacement};
use super::cluster::{Broker, Cluster};
use super::committed::CommittedState;
use super::consumer::MemberTimer;
use super::context::{BrokerTimer, HandlerContext, TimerKind};
use super::coordinator::Coordinator;
use crate::base::cast::usize_of;
use crate::protocol::api::{Bytes, ErrorCode};
use crate::protocol::event::Cause;
use crate::protocol::handler::InboundRequest;

/// Whether the records that an operation waited for were committed.
pub(crate) type WriteResult = Result<(), ErrorCode>;

/// An operation that waits for the high watermark. It lives in its write timeout's timer.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(crate) enum Deferred {
    /// A request, with its response unless that also waits for other members.
    Request(InboundRequest, Option<HeldResponse>),
    /// The assignments in a leader's SyncGroup.
    Assignments { group: Arc<str>, generation: i32, assignments: BTreeMap<Arc<str>, Bytes> },
    /// The new member id of a static member in a Stable classic group.
    StaticReplacement(Arc<str>, StaticReplacement),
    /// The timeout of a consumer group's member, with the epoch at which its timer started.
    MemberTimeout(MemberTimer, i32),
}

impl HandlerContext<'_> {
    pub(crate) fn defer(&mut self, operation: Deferred) {
        let timeout = self.env.config.offsets_commit_timeout_ms;
        self.schedule(timeout, TimerKind::Deferred(Box::new(operation)));
    }
}

impl Cluster {
    /// Stops or resumes the high watermark of each loaded partition, after brokers or leaders changed.
    pub(super) fn update_high_watermarks(&mut self, because: &Cause) {
        let mut changed = Vec::new();
        for (id, broker) in &self.brokers {
            for (partition, shard) in &broker.coordinator.shards {
                let is_under = self.is_under_min_isr(*partition, id, broker);
                if shard.is_loaded() && is_under != shard.store.committed.is_some() {
                    changed.push((id.clone(), *partition, is_under));
                }
            }
        }
        for (id, partition, is_under) in changed {
            self.with_broker(&id, because.clone(), |coordinator, context, _| {
                context.env.partition = partition;
                if let Some(shard) = coordinator.shards.get_mut(&partition) {
                    shard.store.committed = is_under.then(|| Arc::new(CommittedState::of(shard)));
                }
                if !is_under {
                    coordinator.complete_all_deferred(context, Ok(()));
                }
            });
        }
    }

    /// Kafka caps the setting at the number of replicas.
    fn is_under_min_isr(&self, partition: u32, leader_id: &Arc<str>, leader: &Broker) -> bool {
        let replicas = self.replicas(partition);
        let required = usize_of(leader.coordinator.config.min_insync_replicas).min(replicas.len());
        let followers = replicas.iter().filter(|id| {
            *id != leader_id && self.brokers.get(*id).is_some_and(Broker::is_reachable)
        });
        required > 1 && 1 + followers.count() < required
    }
}

impl Coordinator {
    /// Returns whether the partition is loaded and has records above its high watermark.
    pub(super) fn has_uncommitted(&self, partition: u32) -> bool {
        self.shards
            .get(&partition)
            .is_some_and(|shard| shard.is_loaded() && shard.store.has_uncommitted())
    }

    /// Returns what reads see, if that differs from the state in memory.
    pub(super) fn at_high_watermark(&self) -> Option<Self> {
        let mut readable = None;
        for (partition, shard) in &self.shards {
            if let Some(committed) = shard.at_high_watermark() {
                let readable = readable.get_or_insert_with(|| self.clone());
                readable.shards.insert(*partition, committed);
            }
        }
        readable
    }

    /// Completes every operation that waits on the context's partition, oldest first.
    pub(super) fn complete_all_deferred(
        &mut self,
        context: &mut HandlerContext<'_>,
        result: WriteResult,
    ) {
        let (broker, partition) = (context.broker, context.env.partition);
        let waiting = |timer: &BrokerTimer| match &timer.kind {
            TimerKind::Deferred(operation)
                if timer.partition == partition && timer.broker == *broker =>
            {
                Some(operation.clone())
            }
            _ => None,
        };
        let timers = &mut context.out.timers;
        let operations: Vec<_> = timers.iter().filter_map(|(_, timer)| waiting(timer)).collect();
        timers.retain(|timer| waiting(timer).is_none());
        for operation in operations {
            let answered = context.out.answers.len();
            self.complete_deferred(context, *operation, result);
            context.out.complete_requests(answered);
        }
    }

    pub(super) fn complete_deferred(
        &mut self,
        context: &mut HandlerContext<'_>,
        operation: Deferred,
        result: WriteResult,
    ) {
        let Some(shard) = self.shards.get_mut(&context.env.partition) else {
            return;
        };
        match operation {
            Deferred::Request(request, response) => match (result, response) {
                (Ok(()), Some(response)) => self.release_response(context, &request, response),
                (Ok(()), None) => {}
                (Err(error), response) => self.fail_request(context, &request, response, error),
            },
            Deferred::Assignments { group, generation, assignments } => {
                shard.complete_group_write(&group, context, |handler| {
                    handler.on_assignments_written(generation, &assignments, result)
                });
            }
            Deferred::StaticReplacement(group, replacement) => {
                shard.complete_group_write(&group, context, |handler| {
                    handler.on_replacement_written(&replacement, result)
                });
            }
            Deferred::MemberTimeout(timer, epoch) => {
                if result == Err(ErrorCode::CoordinatorNotAvailable) {
                    shard.retry_member_timeout(context, timer, epoch);
                }
            }
        }
    }
}
