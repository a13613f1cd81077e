//! Apache Kafka's transaction coordinator, as a default broker answers the request versions before KIP-890.
//!
//! Its state survives the failure of any broker. The simulation sees only the offsets of a
//! transaction and their marker.
//!
//! Source: Apache Kafka 4.4.0, TransactionCoordinator.scala, TransactionMetadata.java.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kafka_protocol::ResponseError;
use orrery_model::base::time::Millis;
use serde_json::json;

use crate::backend::Backend;
use crate::batch::Producer;
use crate::records::PartitionKey;
use crate::topology::OFFSETS_TOPIC;

/// `transaction.max.timeout.ms`.
const TIMEOUT_MS_MAX: Millis = 900_000;
/// `transaction.abort.timed.out.transaction.cleanup.interval.ms`.
const CLEANUP_MS: Millis = 10_000;
/// The pause before another attempt to write a marker to an offsets partition.
const RETRY_MS: Millis = 200;

#[derive(Default)]
pub(crate) struct Coordinator {
    pub(super) all: BTreeMap<Arc<str>, Transaction>,
    /// When a transaction may time out, or a marker is to be sent again.
    pub(crate) due: Option<Millis>,
}

pub(super) struct Transaction {
    producer: Producer,
    /// The previous epoch, with which its producer can still get the current one. A successor clears it.
    last_epoch: Option<i16>,
    timeout_ms: Millis,
    state: State,
    /// Those without a marker yet, including the offsets partitions of groups.
    partitions: BTreeSet<PartitionKey>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Empty,
    Ongoing { expires_at: Millis },
    Preparing { commit: bool },
    Complete { commit: bool },
}

impl Coordinator {
    /// Checks that a partition is part of the producer's open transaction.
    pub(crate) fn verify(
        &self,
        id: &str,
        producer: Producer,
        key: &PartitionKey,
    ) -> Result<(), ResponseError> {
        let transaction = self.all.get(id).ok_or(ResponseError::InvalidProducerIdMapping)?;
        match transaction.check(producer) {
            Err(ResponseError::ProducerFenced) => Err(ResponseError::InvalidProducerEpoch),
            Ok(()) if !transaction.includes(key) => Err(ResponseError::TransactionAbortable),
            result => result,
        }
    }

    fn of(&mut self, id: &str, producer: Producer) -> Result<&mut Transaction, ResponseError> {
        let transaction = self.all.get_mut(id).ok_or(ResponseError::InvalidProducerIdMapping)?;
        transaction.check(producer)?;
        Ok(transaction)
    }

    fn wake_at(&mut self, time: Millis) {
        self.due = Some(self.due.map_or(time, |due| due.min(time)));
    }
}

impl Transaction {
    const fn check(&self, (id, epoch): Producer) -> Result<(), ResponseError> {
        if id != self.producer.0 {
            Err(ResponseError::InvalidProducerIdMapping)
        } else if epoch != self.producer.1 {
            Err(ResponseError::ProducerFenced)
        } else {
            Ok(())
        }
    }

    fn includes(&self, key: &PartitionKey) -> bool {
        matches!(self.state, State::Ongoing { .. }) && self.partitions.contains(key)
    }

    /// Aborts in a new epoch, so that the markers shut the producer out.
    const fn fence(&mut self) {
        (self.last_epoch, self.state) = (Some(self.producer.1), State::Preparing { commit: false });
        self.producer.1 = self.producer.1.saturating_add(1);
    }
}

impl Backend {
    /// Each `__transaction_state` partition has the leader of the offsets partition with its index.
    pub(crate) fn check_coordinator(&self, broker: &str, id: &str) -> Result<(), ResponseError> {
        match self.simulation().cluster().coordinator(id) {
            _ if id.is_empty() => Err(ResponseError::InvalidRequest),
            Some(coordinator) if coordinator == broker => Ok(()),
            _ => Err(ResponseError::NotCoordinator),
        }
    }

    /// The partition that holds a group's offsets.
    pub(crate) fn offsets_partition(&self, group: &str) -> PartitionKey {
        let partition = self.simulation().cluster().marker_partition(group);
        (OFFSETS_TOPIC.into(), partition.map_or(0, |(index, _)| index))
    }

    /// `current` is the id and epoch of a producer that asks for a bump.
    pub(crate) fn init_producer(
        &mut self,
        id: &str,
        timeout_ms: i32,
        current: Option<Producer>,
    ) -> Result<Producer, ResponseError> {
        let timeout_ms = Millis::try_from(timeout_ms).ok();
        let timeout_ms = timeout_ms
            .filter(|ms| (1..=TIMEOUT_MS_MAX).contains(ms))
            .ok_or(ResponseError::InvalidTransactionTimeout)?;
        let Some(transaction) = self.transactions.all.get_mut(id) else {
            let producer = (self.records.next_producer_id(), 0);
            let transaction = Transaction {
                producer,
                last_epoch: None,
                timeout_ms,
                state: State::Empty,
                partitions: BTreeSet::new(),
            };
            self.transactions.all.insert(id.into(), transaction);
            return Ok(producer);
        };
        let expected = current.map(|(_, epoch)| epoch);
        match transaction.state {
            _ if current.is_some_and(|(id, _)| id != transaction.producer.0) => {
                return Err(ResponseError::ProducerFenced);
            }
            State::Preparing { .. } => return Err(ResponseError::ConcurrentTransactions),
            State::Ongoing { .. } => {
                transaction.fence();
                self.write_markers(id);
                return Err(ResponseError::ConcurrentTransactions);
            }
            _ if transaction.producer.1 >= i16::MAX - 1 => {
                (transaction.producer, transaction.last_epoch) =
                    ((self.records.next_producer_id(), 0), None);
            }
            _ if expected.is_none_or(|epoch| epoch == transaction.producer.1) => {
                transaction.producer.1 += 1;
                transaction.last_epoch = expected;
            }
            _ if expected == transaction.last_epoch => {}
            _ => return Err(ResponseError::ProducerFenced),
        }
        (transaction.timeout_ms, transaction.state) = (timeout_ms, State::Empty);
        Ok(transaction.producer)
    }

    pub(crate) fn add_to_transaction(
        &mut self,
        id: &str,
        producer: Producer,
        partitions: Vec<PartitionKey>,
    ) -> Result<(), ResponseError> {
        let now = self.simulation().now();
        let transaction = self.transactions.of(id, producer)?;
        let expires_at = match transaction.state {
            State::Preparing { .. } => return Err(ResponseError::ConcurrentTransactions),
            State::Ongoing { expires_at } => expires_at,
            State::Empty | State::Complete { .. } => {
                (now + transaction.timeout_ms + 1).next_multiple_of(CLEANUP_MS)
            }
        };
        transaction.state = State::Ongoing { expires_at };
        transaction.partitions.extend(partitions);
        self.transactions.wake_at(expires_at);
        Ok(())
    }

    pub(crate) fn end_transaction(
        &mut self,
        id: &str,
        producer: Producer,
        commit: bool,
    ) -> Result<(), ResponseError> {
        let transaction = self.transactions.of(id, producer)?;
        match transaction.state {
            State::Ongoing { .. } => transaction.state = State::Preparing { commit },
            state if state == (State::Complete { commit }) => return Ok(()),
            state if state == (State::Preparing { commit }) => {
                return Err(ResponseError::ConcurrentTransactions);
            }
            _ => return Err(ResponseError::InvalidTxnState),
        }
        self.write_markers(id);
        Ok(())
    }

    /// Aborts the transactions that have timed out, and sends the markers that are still missing.
    pub(crate) fn run_transactions(&mut self) {
        let now = self.simulation().now();
        if self.transactions.due.take_if(|due| *due <= now).is_none() {
            return;
        }
        let (mut preparing, mut expiries) = (Vec::new(), Vec::new());
        for (id, transaction) in &mut self.transactions.all {
            match transaction.state {
                State::Ongoing { expires_at } if expires_at <= now => transaction.fence(),
                State::Ongoing { expires_at } => expiries.push(expires_at),
                _ => {}
            }
            preparing
                .extend(matches!(transaction.state, State::Preparing { .. }).then(|| id.clone()));
        }
        self.transactions.due = expiries.into_iter().min();
        for id in preparing {
            self.write_markers(&id);
        }
    }

    /// Completes a prepared transaction, unless an offsets partition cannot take its marker yet.
    fn write_markers(&mut self, id: &str) {
        let Some(Transaction { producer, state: State::Preparing { commit }, partitions, .. }) =
            self.transactions.all.get_mut(id)
        else {
            return;
        };
        let (producer, commit, mut partitions) = (*producer, *commit, std::mem::take(partitions));
        let now = self.simulation().now();
        partitions.retain(|key| {
            if *key.0 == *OFFSETS_TOPIC {
                return !self.write_offsets_marker(key, producer, commit);
            }
            if self.topology.partition(key).is_some() {
                self.records.write_marker(key, producer, commit, now);
            }
            false
        });
        self.trim_records();
        let is_complete = partitions.is_empty();
        if !is_complete {
            self.transactions.wake_at(now + RETRY_MS);
        }
        if let Some(transaction) = self.transactions.all.get_mut(id) {
            transaction.partitions = partitions;
            if is_complete {
                transaction.state = State::Complete { commit };
            }
        }
    }

    /// Returns whether the partition's leader has taken the marker.
    fn write_offsets_marker(
        &mut self,
        key: &PartitionKey,
        (id, epoch): Producer,
        commit: bool,
    ) -> bool {
        let Some(leader) = self.topology.leader(key).filter(|leader| leader.up) else {
            return false;
        };
        let topics = json!([{"name": OFFSETS_TOPIC, "partitionIndexes": [key.1]}]);
        let marker = json!({"producerId": id, "producerEpoch": epoch, "transactionResult": commit, "topics": topics});
        self.call(&leader.id.clone(), "WriteTxnMarkers", json!({"markers": [marker]}).into())
    }
}
