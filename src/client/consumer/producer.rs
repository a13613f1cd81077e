//! Transactional offset commits, as a Java application makes them with `sendOffsetsToTransaction`.
//!
//! kaas brokers coordinate transactions. The Kafka model has no transaction coordinator, so the
//! client emulates one: it allocates the producer id, writes the markers and aborts timed-out
//! transactions.
//!
//! Source: apache/kafka, TransactionManager.java, TransactionCoordinator.scala.

use std::sync::Arc;

use super::discovery::broker_of;
use super::events::{Because, Why};
use super::offsets::topics_of;
use super::requests::{Asked, Post};
use super::{Consumer, End, RETRY_MS};
use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::api::offsets_topic::OFFSETS_TOPIC;
use crate::protocol::api::{
    self, ErrorCode, FindCoordinator, Identity, InitProducerId, Marker, Request, Response, Topic,
    TxnOffsetCommit,
};
use crate::protocol::event::EventKind;

/// The transactional producer of a consumer.
#[derive(Clone, Debug)]
pub(in crate::client) struct Producer {
    transactional_id: Arc<str>,
    id: i64,
    epoch: i16,
    /// Whether the client emulates the transaction coordinator.
    coordinates: bool,
    /// The transaction coordinator, once discovered. Unused when it is emulated.
    coordinator: Option<Arc<str>>,
    next: Next,
    /// The earliest virtual time of the next step.
    at: Millis,
    open: Option<Transaction>,
    /// Whether a newer instance or a transaction timeout has fenced the producer.
    is_fenced: bool,
}

/// A transaction that the application has begun to commit.
#[derive(Clone, Debug)]
struct Transaction {
    since: Millis,
    who: Identity,
    offsets: Vec<(Partition, i64)>,
}

/// The producer's next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Next {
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
        place: u32,
        around: &ClusterMetadata<'_>,
    ) -> Self {
        let coordinates = around.brokers.markers(&transactional_id).is_some();
        Self {
            transactional_id,
            id: FIRST_ID + i64::from(place),
            epoch: 0,
            coordinates,
            coordinator: None,
            next: if coordinates { Next::Begin } else { Next::Init },
            at: around.now,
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
        let open = self.open.as_ref().filter(|_| self.coordinates)?;
        let end = open.since.saturating_add(timeout_ms.into());
        Some(end.div_ceil(LOOK_MS).saturating_mul(LOOK_MS))
    }

    fn named(&self) -> api::Producer {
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
    pub(in crate::client) fn yield_to(&mut self, next: &mut Producer) {
        let own = self.producer.as_mut().filter(|_| next.coordinates);
        if let Some(own) = own.filter(|own| own.transactional_id == next.transactional_id) {
            own.is_fenced = true;
            next.id = own.id;
            if let Some(open) = own.open.take() {
                next.open = Some(open);
                next.next = Next::End(false);
            }
        }
    }

    /// Aborts the open transaction on close, unless it is already ending.
    pub(super) fn abort(&mut self, around: &ClusterMetadata<'_>) -> Option<Post> {
        let producer = self.producer.as_mut()?;
        if producer.open.is_none() || matches!(producer.next, Next::End(_)) {
            return None;
        }
        (producer.next, producer.at) = (Next::End(false), around.now);
        self.open.retain(|open| open.asked != Asked::Transaction);
        self.transact(around)
    }

    /// Drops all requests in flight. A marker that was already sent still ends the transaction.
    pub(super) fn abandon(&mut self) {
        let awaits = self.awaits(&Asked::Transaction);
        let producer = self.producer.as_mut().filter(|_| awaits);
        if let Some(producer) = producer.filter(|own| matches!(own.next, Next::End(_))) {
            producer.open = None;
        }
        self.open.clear();
    }

    /// Returns the producer's next request, if one is due.
    pub(super) fn transact(&mut self, around: &ClusterMetadata<'_>) -> Option<Post> {
        if self.awaits(&Asked::Transaction) {
            return None;
        }
        let now = around.now;
        let mut producer = self.producer.take()?;
        let is_lost = producer.is_fenced && producer.open.is_none();
        let begins = now >= producer.at && self.transaction(now).is_some();
        let request = match is_lost {
            true => None,
            false => self.next_request(&mut producer, around),
        };
        let speaks = begins || producer.next != Next::Begin;
        self.producer = Some(producer);
        if is_lost && speaks && !self.is_still() {
            // A real transaction coordinator would respond with PRODUCER_FENCED.
            let because = Because::Timer("transaction");
            self.end(End::Fenced, Why::new(now, because, rules::TRANSACTS));
        }
        let (broker, request) = request?;
        // The application does not consume while it commits.
        if self.busy_since() == Some(now) {
            self.held.hold_on(now);
        }
        Some(self.ask(now, &broker, request, Asked::Transaction))
    }

    fn next_request(
        &self,
        producer: &mut Producer,
        around: &ClusterMetadata<'_>,
    ) -> Option<(Arc<str>, Request)> {
        let now = around.now;
        let timeout_ms = self.settings.transaction_timeout_ms;
        if producer.overdue_at(timeout_ms).is_some_and(|at| now >= at) {
            producer.is_fenced = true;
            producer.next = Next::End(false);
        }
        // While the process is inactive, only the emulated coordinator acts.
        let is_over = self.is_still() && !(producer.is_fenced && producer.open.is_some());
        if now < producer.at || is_over {
            return None;
        }
        if producer.next == Next::Begin {
            producer.open = Some(self.transaction(now)?);
            producer.next = match producer.coordinates {
                true => Next::CommitOffsets,
                false => Next::AddOffsets,
            };
        }
        let group = self.settings.group.clone();
        let request = match (producer.next, &producer.open) {
            (Next::CommitOffsets, Some(open)) => {
                let commit = Request::TxnOffsetCommit(TxnOffsetCommit {
                    group_id: group,
                    who: open.who.clone(),
                    producer_id: producer.id,
                    topics: topics_of(&open.offsets),
                });
                return Some((self.coordinator.clone()?, commit));
            }
            (Next::End(commits), _) if producer.coordinates => {
                let (partition, leader) = around.brokers.markers(&group)?;
                let Some(leader) = leader else {
                    producer.at = now + RETRY_MS;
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
            (Next::AddOffsets, _) => Request::AddOffsetsToTxn(producer.named(), group),
            (Next::End(commits), _) => Request::EndTxn(producer.named(), commits),
            _ => Request::InitProducerId(InitProducerId {
                transactional_id: Some(producer.transactional_id.clone()),
                transaction_timeout_ms: i32::try_from(timeout_ms).unwrap_or(i32::MAX),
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
        begins.then(|| Transaction {
            since: now,
            who: self.identity(),
            offsets,
        })
    }

    /// Returns whether the consumer has its assignment and no rebalance is pending.
    fn is_settled(&self) -> bool {
        self.beats() && matches!(self.next, super::Next::Nothing)
    }

    /// Returns when the producer next has work.
    pub(super) fn transacts_at(&self, now: Millis) -> Option<Millis> {
        let producer = self.producer.as_ref()?;
        if self.awaits(&Asked::Transaction) {
            return None;
        }
        let overdue = producer.overdue_at(self.settings.transaction_timeout_ms);
        let at = match producer.next {
            _ if self.is_still() => None,
            Next::Begin if !self.is_settled() || self.held.offsets(now).is_empty() => None,
            Next::Begin => self.next_poll(producer.at.max(now)),
            _ => Some(producer.at),
        };
        let aborts = producer.is_fenced && producer.open.is_some();
        let aborts = aborts.then_some(producer.at).or(overdue);
        at.into_iter().chain(aborts).min()
    }

    /// Handles the response to one of the producer's requests.
    pub(super) fn transacted(
        &mut self,
        response: &Response,
        around: &ClusterMetadata<'_>,
        why: Why,
    ) {
        let Some(mut producer) = self.producer.take() else {
            return;
        };
        let now = around.now;
        let is_of_group = producer.next == Next::CommitOffsets;
        let mut end = None;
        let error = response.error();
        if error != ErrorCode::None {
            self.last_error = Some(error);
        }
        match (response, error) {
            (Response::FindCoordinator(found), _) => {
                producer.coordinator = broker_of(found, around);
                if producer.coordinator.is_none() {
                    producer.at = now + RETRY_MS;
                }
            }
            (Response::InitProducerId(_, id, epoch), ErrorCode::None) => {
                (producer.id, producer.epoch) = (*id, *epoch);
                producer.next = Next::Begin;
            }
            (Response::AddOffsetsToTxn(_), ErrorCode::None) => producer.next = Next::CommitOffsets,
            (Response::TxnOffsetCommit(_), ErrorCode::None) => producer.next = Next::End(true),
            (Response::Disconnected, _)
            | (_, ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable)
            | (_, ErrorCode::NotLeaderOrFollower) => {
                producer.coordinator = None;
                producer.at = now + RETRY_MS;
                // The producer can notice the coordinator change before the consumer does.
                if is_of_group && let Some(by) = self.coordinator.take() {
                    self.tell(why, EventKind::CoordinatorLost { by });
                    self.retry_at = now + RETRY_MS;
                }
            }
            (_, ErrorCode::None) => {
                if self.pause.is_none() {
                    self.held.go_on(now);
                }
                if let Some(open) = producer.open.take() {
                    let interval = self.settings.transaction_ms;
                    producer.at = now.max(open.since + Millis::from(interval.max(1)));
                    match producer.next {
                        Next::End(true) => self.held.stored(&open.offsets),
                        // After an abort, the application rewinds to the committed offsets.
                        _ => self.held.forget(),
                    }
                }
                producer.next = Next::Begin;
                end = producer.is_fenced.then_some(End::Fenced);
            }
            (
                _,
                ErrorCode::ConcurrentTransactions
                | ErrorCode::CoordinatorLoadInProgress
                | ErrorCode::UnknownTopicOrPartition,
            ) => producer.at = now + RETRY_MS,
            // The coordinator does not know the producer, so EndTxn would fail too.
            (_, ErrorCode::InvalidProducerIdMapping) => {
                producer.open = None;
                producer.next = Next::Init;
                self.held.forget();
            }
            (
                _,
                ErrorCode::UnknownMemberId
                | ErrorCode::IllegalGeneration
                | ErrorCode::FencedInstanceId,
            ) if is_of_group => producer.next = Next::End(false),
            (_, ErrorCode::ProducerFenced) => end = Some(End::Fenced),
            _ => end = Some(End::Dead),
        }
        self.producer = Some(producer);
        if let Some(end) = end.filter(|_| self.end.is_none()) {
            self.end(end, why);
        }
    }
}

/// The first emulated producer id, above the ids that scenarios use.
const FIRST_ID: i64 = 1_000;
/// `transaction.abort.timed.out.transaction.cleanup.interval.ms`.
const LOOK_MS: Millis = 10_000;
