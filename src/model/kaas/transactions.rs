//! The transaction coordinator's shared logic: slot files, markers, fences and the reaper.
//!
//! Only the producer id block is kept in memory. Each request reads the slot file of its
//! transactional id, changes one entry and rewrites the whole file.
//!
//! Source: kaas-rs/kaas 44f5471, txn_coordinator.rs, txn_state.rs, txn_reaper.rs, producer_ids.rs.

use std::collections::BTreeMap;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::context::HandlerContext;
use super::coordinator::{Broker, OwnershipSource};
use super::routing::txn_slot;
use super::rules;
use super::transaction_files::{
    Fences, Marker, Slot, TopicPartitions, Transaction, TransactionState,
};
use crate::protocol::api::{ErrorCode, Producer};
use crate::protocol::event::EventKind;
use crate::protocol::rules::RuleRef;

/// An error code and the rule that determined it.
pub(super) type TxnError = (ErrorCode, &'static RuleRef);

/// The range of producer ids that a broker process has reserved.
#[derive(Clone, Copy, Debug, Default, BorshSerialize, BorshDeserialize)]
pub(crate) struct ProducerIdBlock {
    pub(super) next: i64,
    pub(super) end: i64,
}

/// A parsed slot file and the transactional id for which it was read.
pub(super) struct OpenSlot<'o> {
    id: &'o str,
    path: String,
    pub(super) slot: Slot,
}

impl Broker {
    /// Applies `add` to the producer's transaction, opening one if necessary.
    pub(super) fn add(
        &self,
        context: &mut HandlerContext<'_>,
        producer: &Producer,
        add: impl FnOnce(&mut Transaction),
    ) -> Result<&'static RuleRef, TxnError> {
        let (mut open, mut entry) = self.validate_producer(context, producer)?;
        if entry.is_prepared() {
            let is_stuck = entry.partitions.is_empty();
            let rule = if is_stuck {
                rules::STUCK
            } else {
                rules::PRODUCER
            };
            return Err((ErrorCode::ConcurrentTransactions, rule));
        }
        if entry.state != TransactionState::Ongoing {
            entry.state = TransactionState::Ongoing;
            entry.ongoing_since_ms = context.unix_ms;
        }
        add(&mut entry);
        self.store(context, &mut open, entry, rules::TXN_ADD)?;
        Ok(rules::TXN_ADD)
    }

    /// Writes the markers of a prepared transaction, marks it complete and clears its partitions
    /// and groups.
    pub(super) fn complete(
        &self,
        context: &mut HandlerContext<'_>,
        open: &mut OpenSlot<'_>,
        mut entry: Transaction,
    ) -> Result<(), TxnError> {
        let commit = entry.state == TransactionState::PrepareCommit;
        self.send_markers(context, open.id, &entry, commit)?;
        entry.state = end_states(commit).1;
        entry.partitions = Vec::new();
        entry.groups = Vec::new();
        self.store(context, open, entry, rules::TXN_END)
    }

    /// Queues a marker file for every other broker that leads a partition of the transaction.
    fn send_markers(
        &self,
        context: &mut HandlerContext<'_>,
        id: &str,
        entry: &Transaction,
        commit: bool,
    ) -> Result<(), TxnError> {
        let mut leaders: BTreeMap<&str, Vec<TopicPartitions>> = BTreeMap::new();
        let applied = self.applied.as_ref().map(|view| view.assignment());
        let rows = applied
            .map(|applied| applied.partitions.as_slice())
            .unwrap_or_default();
        for row in rows.iter().filter(|row| *row.broker != *self.id) {
            let mut topics = entry
                .partitions
                .iter()
                .filter(|topic| topic.topic == row.topic);
            if topics.any(|topic| topic.partitions.contains(&row.partition)) {
                let partition = TopicPartitions {
                    topic: row.topic.clone(),
                    partitions: vec![row.partition],
                };
                leaders
                    .entry(row.broker.as_str())
                    .or_default()
                    .push(partition);
            }
        }
        for (leader, partitions) in leaders {
            let marker = Marker {
                transactional_id: id.to_owned(),
                producer_id: entry.producer_id,
                producer_epoch: entry.epoch,
                commit,
                partitions,
            };
            let (producer, epoch) = (entry.producer_id, entry.epoch);
            let path = format!("marker_queue/to-{leader}/{producer}-{epoch}.json");
            if !context.write(None, path, marker.to_text().into(), [rules::MARKERS; 2]) {
                return Err((ErrorCode::CoordinatorNotAvailable, rules::MARKERS));
            }
        }
        Ok(())
    }

    /// Consumes the marker files queued for this broker. Invalid files stay in the queue.
    pub(crate) fn take_markers(&self, context: &mut HandlerContext<'_>) {
        for path in context.env.files.markers(&self.id) {
            let marker = context.read(&path).map(|text| Marker::parse(&text));
            if matches!(marker, Some(Ok(_))) && context.env.files.remove(&path, context.env.design)
            {
                context.emit(None, EventKind::FileRemoved { path }, rules::MARKERS);
            }
        }
    }

    /// Aborts timed-out transactions, and completes prepared ones that have partitions.
    pub(crate) fn reap(&self, context: &mut HandlerContext<'_>) {
        for path in context.env.files.slots() {
            let Some(slot) = context.read(&path).and_then(|text| read_slot(&text)) else {
                continue;
            };
            let own = slot
                .entries
                .keys()
                .filter(|id| self.accepts_transaction(id));
            for id in own.cloned().collect::<Vec<_>>() {
                // A failed write is retried on the reaper's next run.
                let _ = self.reap_one(context, &id);
            }
        }
    }

    fn reap_one(&self, context: &mut HandlerContext<'_>, id: &str) -> Result<(), TxnError> {
        let mut open = self.open(context, id)?;
        let Some(mut entry) = open.slot.entries.get(id).cloned() else {
            return Ok(());
        };
        if entry.is_overdue(context.unix_ms) {
            entry.state = TransactionState::PrepareAbort;
            entry.ongoing_since_ms = 0;
            entry.epoch = entry.epoch.saturating_add(1);
            self.fence_producer(context, (entry.producer_id, entry.epoch));
            self.store(context, &mut open, entry.clone(), rules::REAPER)?;
        }
        if entry.is_prepared() && !entry.partitions.is_empty() {
            self.complete(context, &mut open, entry)?;
        }
        Ok(())
    }

    /// Returns whether the broker considers itself the coordinator of a transactional id.
    pub(crate) fn accepts_transaction(&self, id: &str) -> bool {
        match (self.source, &self.applied) {
            (OwnershipSource::AlwaysTrue, _) => true,
            (OwnershipSource::Cluster { .. }, Some(view)) => {
                view.transaction_owner(id).broker == Some(&*self.id)
            }
            (OwnershipSource::Cluster { .. }, None) => false,
        }
    }

    /// Checks that this broker coordinates the transactional id and reads its slot file.
    pub(super) fn open<'o>(
        &self,
        context: &HandlerContext<'_>,
        id: &'o str,
    ) -> Result<OpenSlot<'o>, TxnError> {
        if !self.accepts_transaction(id) {
            return Err((ErrorCode::NotCoordinator, rules::COORDINATES_TXN));
        }
        let path = format!("txn_state/slot-{}.json", txn_slot(id, context.env.slots));
        let slot = match context.read(&path) {
            None if context.env.volume_lost => None,
            None => Some(Slot::default()),
            Some(text) => read_slot(&text),
        };
        let slot = slot.ok_or((ErrorCode::CoordinatorNotAvailable, rules::SLOT))?;
        Ok(OpenSlot { id, path, slot })
    }

    /// Reads the producer's transaction state and validates its producer id and epoch.
    pub(super) fn validate_producer<'p>(
        &self,
        context: &HandlerContext<'_>,
        producer: &'p Producer,
    ) -> Result<(OpenSlot<'p>, Transaction), TxnError> {
        let open = self.open(context, &producer.transactional_id)?;
        let entry = open.slot.entries.get(&*producer.transactional_id).cloned();
        let own = entry.filter(|entry| entry.producer_id == producer.producer_id);
        let Some(entry) = own else {
            return Err((ErrorCode::InvalidProducerIdMapping, rules::PRODUCER));
        };
        if entry.epoch != producer.producer_epoch {
            return Err((ErrorCode::ProducerFenced, rules::PRODUCER));
        }
        Ok((open, entry))
    }

    pub(super) fn store(
        &self,
        context: &mut HandlerContext<'_>,
        open: &mut OpenSlot<'_>,
        entry: Transaction,
        rule: &'static RuleRef,
    ) -> Result<(), TxnError> {
        let before = open
            .slot
            .entries
            .get(open.id)
            .map_or(TransactionState::Empty, |entry| entry.state);
        let changed = EventKind::TransactionChanged {
            transaction: Arc::from(open.id),
            from: before.as_str(),
            to: entry.state.as_str(),
            epoch: entry.epoch,
        };
        open.slot.entries.insert(open.id.to_owned(), entry);
        if !context.write(
            None,
            &*open.path,
            open.slot.to_text().into(),
            [rule, rules::SLOT],
        ) {
            return Err((ErrorCode::CoordinatorNotAvailable, rules::SLOT));
        }
        context.emit(None, changed, rule);
        Ok(())
    }

    /// Publishes the producer's new epoch so that other brokers can fence older ones.
    pub(super) fn fence_producer(
        &self,
        context: &mut HandlerContext<'_>,
        (producer, epoch): (i64, i16),
    ) {
        let path = format!("producer_fences/from-{}.json", self.id);
        let before = context
            .read(&path)
            .and_then(|text| Fences::parse(&text).ok());
        let mut fences = before.unwrap_or_default();
        fences.epochs.insert(
            producer.to_string(),
            (epoch, crate::base::json::Pos::default()),
        );
        context.write(None, path, fences.to_text().into(), [rules::NEXT_EPOCH; 2]);
    }
}

impl Transaction {
    /// Returns whether the transaction has timed out. Without a timeout or start time it never
    /// does.
    fn is_overdue(&self, now: i64) -> bool {
        self.state == TransactionState::Ongoing
            && self.timeout_ms > 0
            && self.ongoing_since_ms > 0
            && self.ongoing_since_ms.saturating_add(self.timeout_ms.into()) <= now
    }
}

/// Returns the prepared and the completed state of a commit or abort.
pub(super) const fn end_states(commit: bool) -> (TransactionState, TransactionState) {
    if commit {
        (
            TransactionState::PrepareCommit,
            TransactionState::CompleteCommit,
        )
    } else {
        (
            TransactionState::PrepareAbort,
            TransactionState::CompleteAbort,
        )
    }
}

pub(super) fn error_and_rule(outcome: Result<&'static RuleRef, TxnError>) -> TxnError {
    outcome.map_or_else(|rejection| rejection, |rule| (ErrorCode::None, rule))
}

/// Parses a slot file. An empty file is a slot without entries.
fn read_slot(text: &str) -> Option<Slot> {
    if text.is_empty() {
        return Some(Slot::default());
    }
    Slot::parse(text).ok()
}

/// The number of producer ids that a broker reserves at a time.
pub const BLOCK: i64 = 1000;
