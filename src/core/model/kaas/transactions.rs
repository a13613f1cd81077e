//! The transaction coordinator's shared logic: slot files, fences and the reaper.
//!
//! Only the producer id block is kept in memory. Each request reads the slot file of its
//! transactional id, changes one entry and rewrites the whole file.
//!
//! Source: kaas-rs/kaas 44f5471, txn_coordinator.rs, txn_state.rs, txn_reaper.rs, producer_ids.rs.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::acks::drop_stale_acks;
use super::context::HandlerContext;
use super::coordinator::{Broker, OwnershipSource};
use super::offset_store::Ending;
use super::routing::txn_slot;
use super::rules;
use super::transaction_files::{Fences, Slot, Transaction, TransactionState};
use crate::protocol::api::{ErrorCode, Producer};
use crate::protocol::event::EventKind;
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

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
    pub(super) id: &'o str,
    path: String,
    pub(super) slot: Slot,
}

impl<'o> OpenSlot<'o> {
    /// `None` if the file cannot be read or decoded.
    pub(super) fn read(context: &HandlerContext<'_>, id: &'o str) -> Option<Self> {
        let path = format!("txn_state/slot-{}.json", txn_slot(id, context.env.slots));
        let mut slot = match context.read(&path) {
            None if context.env.volume_lost => return None,
            None => Slot::default(),
            Some(text) => read_slot(&text)?,
        };
        if !context.has(Behaviour::AcknowledgesMarkers) {
            slot.entries.values_mut().for_each(|own| (own.sequence, own.markers_sent_ms) = (0, 0));
        }
        Some(Self { id, path, slot })
    }
}

impl Broker {
    /// Applies `add` to the producer's transaction, opening one if necessary.
    pub(super) fn add(
        &mut self,
        context: &mut HandlerContext<'_>,
        producer: &Producer,
        add: impl FnOnce(&mut Transaction),
    ) -> Result<&'static RuleRef, TxnError> {
        let (mut open, mut entry) = self.validate_producer(context, producer)?;
        self.try_completing(context, &mut open, &mut entry);
        if entry.is_prepared() {
            let rule = if entry.is_stuck(context) { rules::STUCK } else { rules::PRODUCER };
            return Err((ErrorCode::ConcurrentTransactions, rule));
        }
        if entry.state != TransactionState::Ongoing {
            entry.state = TransactionState::Ongoing;
            entry.ongoing_since_ms = context.unix_ms;
            let counts = context.has(Behaviour::AcknowledgesMarkers);
            (entry.sequence, entry.markers_sent_ms) =
                (entry.sequence.saturating_add(counts.into()), 0);
        }
        add(&mut entry);
        self.store(context, &mut open, entry, rules::TXN_ADD)?;
        Ok(rules::TXN_ADD)
    }

    /// Lets a request complete a transaction that it finds prepared, if the release does that.
    pub(super) fn try_completing(
        &mut self,
        context: &mut HandlerContext<'_>,
        open: &mut OpenSlot<'_>,
        entry: &mut Transaction,
    ) {
        if entry.is_prepared()
            && context.has(Behaviour::AcknowledgesMarkers)
            && self.complete(context, open, entry.clone()).is_ok()
            && let Some(stored) = open.slot.entries.get(open.id)
        {
            entry.clone_from(stored);
        }
    }

    /// Writes the markers of a prepared transaction. Unless it must wait for them, it then marks it complete, and clears
    /// its partitions and groups.
    pub(super) fn complete(
        &mut self,
        context: &mut HandlerContext<'_>,
        open: &mut OpenSlot<'_>,
        mut entry: Transaction,
    ) -> Result<(), TxnError> {
        let commit = entry.state == TransactionState::PrepareCommit;
        if !context.has(Behaviour::AcknowledgesMarkers) {
            if context.has(Behaviour::ResolvesOffsetsFirst) {
                self.resolve_offsets(context, &entry.groups, entry.producer_id, commit)?;
            }
            self.send_markers(context, &entry.marker(open.id))?;
        } else if !self.await_markers(context, open, &mut entry)? {
            return Ok(());
        }
        entry.state = end_states(commit).1;
        (entry.partitions, entry.groups) = (Vec::new(), Vec::new());
        (entry.ongoing_since_ms, entry.markers_sent_ms) = (0, 0);
        self.store(context, open, entry, rules::TXN_END)
    }

    /// Commits or discards the offsets that the producer has staged.
    pub(super) fn resolve_offsets(
        &mut self,
        context: &mut HandlerContext<'_>,
        groups: &[String],
        producer: i64,
        commit: bool,
    ) -> Result<(), TxnError> {
        for group in groups {
            let ending =
                Ending { producer, commit, fence: self.fence(), is_own: self.accepts(group) };
            if !self.offsets.end_transaction(context, &Arc::from(&**group), ending) {
                return Err((ErrorCode::CoordinatorNotAvailable, rules::WRITE_REFUSED));
            }
        }
        Ok(())
    }

    /// Fences the producer of an open transaction, and decides its abort.
    pub(super) fn prepare_abort(
        &self,
        context: &mut HandlerContext<'_>,
        open: &mut OpenSlot<'_>,
        entry: &mut Transaction,
        rule: &'static RuleRef,
    ) -> Result<(), TxnError> {
        entry.state = TransactionState::PrepareAbort;
        entry.ongoing_since_ms = 0;
        entry.epoch = entry.epoch.saturating_add(1);
        self.fence_producer(context, (entry.producer_id, entry.epoch));
        self.store(context, open, entry.clone(), rule)
    }

    /// Aborts timed-out transactions, and completes prepared ones.
    pub(crate) fn reap(&mut self, context: &mut HandlerContext<'_>) {
        for path in context.env.files.slots() {
            let Some(slot) = context.read(&path).and_then(|text| read_slot(&text)) else {
                continue;
            };
            let own = slot.entries.keys().filter(|id| self.accepts_transaction(id));
            for id in own.cloned().collect::<Vec<_>>() {
                // A failed write is retried on the reaper's next run.
                let _ = self.reap_one(context, &id);
            }
        }
        if context.has(Behaviour::AcknowledgesMarkers) {
            drop_stale_acks(context);
        }
    }

    fn reap_one(&mut self, context: &mut HandlerContext<'_>, id: &str) -> Result<(), TxnError> {
        let mut open = self.open(context, id)?;
        let Some(mut entry) = open.slot.entries.get(id).cloned() else {
            return Ok(());
        };
        if entry.is_overdue(context.unix_ms) {
            self.prepare_abort(context, &mut open, &mut entry, rules::REAPER)?;
        }
        if entry.is_prepared() && !entry.is_stuck(context) {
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
        OpenSlot::read(context, id).ok_or((ErrorCode::CoordinatorNotAvailable, rules::SLOT))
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
        let before =
            open.slot.entries.get(open.id).map_or(TransactionState::Empty, |entry| entry.state);
        let changed = EventKind::TransactionChanged {
            transaction: Arc::from(open.id),
            from: before.as_str(),
            to: entry.state.as_str(),
            epoch: entry.epoch,
        };
        open.slot.entries.insert(open.id.to_owned(), entry);
        if !context.write(None, &*open.path, open.slot.to_text().into(), [rule, rules::SLOT]) {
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
        let before = context.read(&path).and_then(|text| Fences::parse(&text).ok());
        let mut fences = before.unwrap_or_default();
        fences.epochs.insert(producer.to_string(), (epoch, crate::base::json::Pos::default()));
        context.write(None, path, fences.to_text().into(), [rules::NEXT_EPOCH; 2]);
    }
}

impl Transaction {
    /// Whether the reaper leaves it prepared.
    fn is_stuck(&self, context: &HandlerContext<'_>) -> bool {
        self.partitions.is_empty() && !context.has(Behaviour::ResolvesOffsetsFirst)
    }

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
        (TransactionState::PrepareCommit, TransactionState::CompleteCommit)
    } else {
        (TransactionState::PrepareAbort, TransactionState::CompleteAbort)
    }
}

/// The answer to a request that the transaction's state does not allow.
pub(super) fn invalid_state(context: &HandlerContext<'_>) -> TxnError {
    match context.has(Behaviour::FencesLikeKafka) {
        true => (ErrorCode::InvalidTxnState, rules::PRODUCER),
        false => (ErrorCode::InvalidTransactionTimeout, rules::WIRE_50),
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
