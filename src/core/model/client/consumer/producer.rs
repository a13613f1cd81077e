//! Transactional offset commits, as a Java application makes them with `sendOffsetsToTransaction`.
//!
//! kaas brokers coordinate transactions. The Kafka model has no transaction coordinator, so the
//! client emulates one: it allocates the producer id, writes the markers and aborts timed-out
//! transactions.
//!
//! Source: apache/kafka, TransactionManager.java, TransactionCoordinator.scala.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::discovery::broker_of;
use super::events::{EventContext, Trigger};
use super::offsets::topics_of;
use super::requests::{OutboundRequest, RequestPurpose};
use super::{Consumer, RETRY_BACKOFF_MS, Termination};
use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::Timer;
use crate::protocol::api::offsets_topic::OFFSETS_TOPIC;
use crate::protocol::api::{
    self, ErrorCode, FindCoordinator, Identity, InitProducerId, Marker, Request, Response, Topic,
    TxnOffsetCommit,
};
use crate::protocol::event::EventKind;

/// The transactional producer of a consumer.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(in crate::client) struct Producer {
    transactional_id: Arc<str>,
    id: i64,
    epoch: i16,
    /// Whether the client emulates the transaction coordinator.
    emulates_coordinator: bool,
    /// The transaction coordinator, once discovered. Unused when it is emulated.
    coordinator: Option<Arc<str>>,
    next: TransactionStep,
    /// The earliest virtual time of the next step.
    at: Millis,
    open: Option<Transaction>,
    /// Whether a newer instance or a transaction timeout has fenced the producer.
    is_fenced: bool,
}

/// A transaction that the application has begun to commit.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
struct Transaction {
    since: Millis,
    who: Identity,
    offsets: Vec<(Partition, i64)>,
}

/// The producer's next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
enum TransactionStep {
    /// Send InitProducerId, which fences earlier instances.
    Init,
    /// Begin a transaction.
    Begin,
    AddOffsets,
    CommitOffsets,
    /// Commit (`true`) or abort (`false`) the transaction.
    End(bool),
}

impl Producer {
    /// Creates a producer. The client's index makes an emulated producer id unique.
    pub(in crate::client) fn new(
        transactional_id: Arc<str>,
        index: u32,
        cluster: &ClusterMetadata<'_>,
    ) -> Self {
        let emulates_coordinator = cluster.brokers.marker_partition(&transactional_id).is_some();
        Self {
            transactional_id,
            id: FIRST_PRODUCER_ID + i64::from(index),
            epoch: 0,
            emulates_coordinator,
            coordinator: None,
            next: if emulates_coordinator { TransactionStep::Begin } else { TransactionStep::Init },
            at: cluster.now,
            open: None,
            is_fenced: false,
        }
    }

    /// Returns when the open transaction began. The application does not poll until it ends.
    pub(super) fn busy_since(&self) -> Option<Millis> {
        self.open.as_ref().map(|open| open.since)
    }

    /// Returns when the emulated coordinator, which checks every 10 s, aborts the open transaction.
    fn overdue_at(&self, timeout_ms: u32) -> Option<Millis> {
        let open = self.open.as_ref().filter(|_| self.emulates_coordinator)?;
        let end = open.since.saturating_add(timeout_ms.into());
        Some(end.div_ceil(ABORT_CHECK_INTERVAL_MS).saturating_mul(ABORT_CHECK_INTERVAL_MS))
    }

    fn identity(&self) -> api::Producer {
        api::Producer {
            transactional_id: self.transactional_id.clone(),
            producer_id: self.id,
            producer_epoch: self.epoch,
        }
    }
}

impl Consumer {
    /// Fences this consumer's producer if `next` has its transactional id, and leaves the open
    /// transaction for `next` to abort. Does nothing on kaas, where brokers do the fencing.
    pub(in crate::client) fn fence_for(&mut self, next: &mut Producer) {
        let own = self.producer.as_mut().filter(|_| next.emulates_coordinator);
        if let Some(own) = own.filter(|own| own.transactional_id == next.transactional_id) {
            own.is_fenced = true;
            next.id = own.id;
            if let Some(open) = own.open.take() {
                next.open = Some(open);
                next.next = TransactionStep::End(false);
            }
        }
    }

    /// Aborts the open transaction on close, unless it is already ending.
    pub(super) fn abort(&mut self, cluster: &ClusterMetadata<'_>) -> Option<OutboundRequest> {
        let producer = self.producer.as_mut()?;
        if producer.open.is_none() || matches!(producer.next, TransactionStep::End(_)) {
            return None;
        }
        (producer.next, producer.at) = (TransactionStep::End(false), cluster.now);
        self.in_flight.retain(|open| open.purpose != RequestPurpose::Transaction);
        self.transact(cluster)
    }

    /// Drops all requests in flight. A marker that was already sent still ends the transaction.
    pub(super) fn abandon(&mut self) {
        let awaits = self.awaits(&RequestPurpose::Transaction);
        let producer = self.producer.as_mut().filter(|_| awaits);
        if let Some(producer) = producer.filter(|own| matches!(own.next, TransactionStep::End(_))) {
            producer.open = None;
        }
        self.in_flight.clear();
    }

    /// Returns the producer's next request, if one is due.
    pub(super) fn transact(&mut self, cluster: &ClusterMetadata<'_>) -> Option<OutboundRequest> {
        if self.awaits(&RequestPurpose::Transaction) {
            return None;
        }
        let now = cluster.now;
        let mut producer = self.producer.take()?;
        let is_lost = producer.is_fenced && producer.open.is_none();
        let begins = now >= producer.at && self.transaction(now).is_some();
        let request = match is_lost {
            true => None,
            false => self.next_request(&mut producer, cluster),
        };
        let has_request = begins || producer.next != TransactionStep::Begin;
        self.producer = Some(producer);
        if is_lost && has_request && !self.is_inactive() {
            // A real transaction coordinator would respond with PRODUCER_FENCED.
            let because = Trigger::Timer(Timer::Transaction);
            self.terminate(Termination::Fenced, EventContext::new(now, because, rules::TRANSACTS));
        }
        let (broker, request) = request?;
        // The application does not consume while it commits.
        if self.busy_since() == Some(now) {
            self.held.pause(now);
        }
        Some(self.send(now, &broker, request, RequestPurpose::Transaction))
    }

    fn next_request(
        &self,
        producer: &mut Producer,
        cluster: &ClusterMetadata<'_>,
    ) -> Option<(Arc<str>, Request)> {
        let now = cluster.now;
        let timeout_ms = self.settings.transaction_timeout_ms;
        if producer.overdue_at(timeout_ms).is_some_and(|at| now >= at) {
            producer.is_fenced = true;
            producer.next = TransactionStep::End(false);
        }
        // While the process is inactive, only the emulated coordinator acts.
        let is_over = self.is_inactive() && !(producer.is_fenced && producer.open.is_some());
        if now < producer.at || is_over {
            return None;
        }
        if producer.next == TransactionStep::Begin {
            producer.open = Some(self.transaction(now)?);
            producer.next = match producer.emulates_coordinator {
                true => TransactionStep::CommitOffsets,
                false => TransactionStep::AddOffsets,
            };
        }
        let group = self.settings.group.clone();
        let request = match (producer.next, &producer.open) {
            (TransactionStep::CommitOffsets, Some(open)) => {
                let commit = Request::TxnOffsetCommit(TxnOffsetCommit {
                    group_id: group,
                    who: open.who.clone(),
                    producer_id: producer.id,
                    topics: topics_of(&open.offsets),
                });
                return Some((self.coordinator.clone()?, commit));
            }
            (TransactionStep::End(commits), _) if producer.emulates_coordinator => {
                let (partition, leader) = cluster.brokers.marker_partition(&group)?;
                let Some(leader) = leader else {
                    producer.at = now + RETRY_BACKOFF_MS;
                    return None;
                };
                let marker = Marker {
                    producer_id: producer.id,
                    transaction_result: commits,
                    topics: vec![Topic {
                        name: Arc::from(OFFSETS_TOPIC),
                        partitions: vec![partition],
                    }],
                };
                return Some((leader, Request::WriteTxnMarkers(vec![marker])));
            }
            (TransactionStep::AddOffsets, _) => {
                Request::AddOffsetsToTxn(producer.identity(), group)
            }
            (TransactionStep::End(commits), _) => Request::EndTxn(producer.identity(), commits),
            _ => Request::InitProducerId(InitProducerId {
                transactional_id: Some(producer.transactional_id.clone()),
                transaction_timeout_ms: i32::try_from(timeout_ms).unwrap_or(i32::MAX),
                claim: (-1, -1),
            }),
        };
        match &producer.coordinator {
            Some(coordinator) => Some((coordinator.clone(), request)),
            None => {
                let find = Request::FindCoordinator(FindCoordinator {
                    key_type: 1,
                    coordinator_keys: vec![producer.transactional_id.clone()],
                });
                Some((self.coordinator.clone()?, find))
            }
        }
    }

    /// Builds a transaction from the current positions, if the consumer is stable, is polling and
    /// has any.
    fn transaction(&self, now: Millis) -> Option<Transaction> {
        let offsets = self.held.offsets(now);
        let begins = self.is_settled() && self.polls(now) && !offsets.is_empty();
        begins.then(|| Transaction { since: now, who: self.identity(), offsets })
    }

    /// Returns whether the consumer has its assignment and no rebalance is pending.
    fn is_settled(&self) -> bool {
        self.sends_heartbeats() && self.is_assigned()
    }

    /// Returns when the producer next has work.
    pub(super) fn next_transaction_time(&self, now: Millis) -> Option<Millis> {
        let producer = self.producer.as_ref()?;
        if self.awaits(&RequestPurpose::Transaction) {
            return None;
        }
        let overdue = producer.overdue_at(self.settings.transaction_timeout_ms);
        let at = match producer.next {
            _ if self.is_inactive() => None,
            TransactionStep::Begin if !self.is_settled() || self.held.offsets(now).is_empty() => {
                None
            }
            TransactionStep::Begin => self.next_poll(producer.at.max(now)),
            _ => Some(producer.at),
        };
        let aborts = producer.is_fenced && producer.open.is_some();
        let aborts = aborts.then_some(producer.at).or(overdue);
        at.into_iter().chain(aborts).min()
    }

    /// Handles the response to one of the producer's requests.
    pub(super) fn on_transaction_response(
        &mut self,
        response: &Response,
        cluster: &ClusterMetadata<'_>,
        context: EventContext,
    ) {
        let Some(mut producer) = self.producer.take() else {
            return;
        };
        let now = cluster.now;
        let is_group_request = producer.next == TransactionStep::CommitOffsets;
        let mut end = None;
        let error = response.error();
        if error != ErrorCode::None {
            self.last_error = Some(error);
        }
        match (response, error) {
            (Response::FindCoordinator(found), _) => {
                producer.coordinator = broker_of(found, cluster);
                if producer.coordinator.is_none() {
                    producer.at = now + RETRY_BACKOFF_MS;
                }
            }
            (Response::InitProducerId(_, id, epoch), ErrorCode::None) => {
                (producer.id, producer.epoch) = (*id, *epoch);
                producer.next = TransactionStep::Begin;
            }
            (Response::AddOffsetsToTxn(_), ErrorCode::None) => {
                producer.next = TransactionStep::CommitOffsets
            }
            (Response::TxnOffsetCommit(_), ErrorCode::None) => {
                producer.next = TransactionStep::End(true)
            }
            (Response::Disconnected, _)
            | (_, ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable)
            | (_, ErrorCode::NotLeaderOrFollower | ErrorCode::RequestTimedOut) => {
                producer.coordinator = None;
                producer.at = now + RETRY_BACKOFF_MS;
                // The producer can notice the coordinator change before the consumer does.
                if is_group_request && let Some(by) = self.coordinator.take() {
                    self.emit(context, EventKind::CoordinatorLost { by });
                    self.retry_at = now + RETRY_BACKOFF_MS;
                }
            }
            (_, ErrorCode::None) => {
                if self.pause.is_none() {
                    self.held.resume(now);
                }
                if let Some(open) = producer.open.take() {
                    let interval = self.settings.transaction_ms;
                    producer.at = now.max(open.since + Millis::from(interval.max(1)));
                    match producer.next {
                        TransactionStep::End(true) => self.held.record_commit(&open.offsets),
                        // After an abort, the application rewinds to the committed offsets.
                        _ => self.held.reset(),
                    }
                }
                producer.next = TransactionStep::Begin;
                end = producer.is_fenced.then_some(Termination::Fenced);
            }
            (
                _,
                ErrorCode::ConcurrentTransactions
                | ErrorCode::CoordinatorLoadInProgress
                | ErrorCode::UnknownTopicOrPartition,
            ) => producer.at = now + RETRY_BACKOFF_MS,
            // The coordinator does not know the producer, so EndTxn would fail too.
            (_, ErrorCode::InvalidProducerIdMapping) => {
                producer.open = None;
                producer.next = TransactionStep::Init;
                self.held.reset();
            }
            (
                _,
                ErrorCode::UnknownMemberId
                | ErrorCode::IllegalGeneration
                | ErrorCode::StaleMemberEpoch
                | ErrorCode::FencedInstanceId,
            ) if is_group_request => producer.next = TransactionStep::End(false),
            (_, ErrorCode::ProducerFenced) => end = Some(Termination::Fenced),
            _ => end = Some(Termination::Dead),
        }
        self.producer = Some(producer);
        if let Some(end) = end.filter(|_| self.end.is_none()) {
            self.terminate(end, context);
        }
    }
}

/// The first emulated producer id, above the ids that scenarios use.
const FIRST_PRODUCER_ID: i64 = 1_000;
/// `transaction.abort.timed.out.transaction.cleanup.interval.ms`.
const ABORT_CHECK_INTERVAL_MS: Millis = 10_000;
