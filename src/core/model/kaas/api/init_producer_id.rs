//! InitProducerId (API key 22), versions 0 to 4.
//!
//! Unlike Kafka, kaas 0.3.7 ignores the request's producer id and epoch (v3+), and does not abort the
//! previous instance's open transaction.
//!
//! Source: kaas-rs/kaas 44f5471, txn_coordinator.rs, producer_ids.rs, and kaas-rs/kaas-broker d36a563c, txn_state.rs.

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::rules;
use crate::kaas::transaction_files::{ProducerIds, Transaction, TransactionState, first_of_slice};
use crate::kaas::transactions::{BLOCK, ProducerIdBlock, TxnError};
use crate::protocol::api::{ErrorCode, InitProducerId, Response, node_id};
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

/// The longest `transaction.timeout.ms`.
const TIMEOUT_MAX_MS: i32 = 900_000;
/// From this epoch on, a producer gets a new id. The last one is kept for an abort.
const EPOCH_EXHAUSTED: i16 = i16::MAX - 1;
const FENCED: TxnError = (ErrorCode::ProducerFenced, rules::PRODUCER);

impl Broker {
    pub(super) fn handle_init_producer_id(
        &mut self,
        context: &mut HandlerContext<'_>,
        body: &InitProducerId,
    ) -> (Response, &'static RuleRef) {
        let result = match context.has(Behaviour::FencesLikeKafka) {
            true => self.init_fencing(context, body),
            false => self.init_producer(context, body),
        };
        match result {
            Ok((id, epoch, rule)) => (Response::InitProducerId(ErrorCode::None, id, epoch), rule),
            Err((error, rule)) => (Response::InitProducerId(error, -1, -1), rule),
        }
    }

    /// Allocates a producer id, or bumps the epoch of an existing one. An open transaction stays
    /// open.
    fn init_producer(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InitProducerId,
    ) -> Result<(i64, i16, &'static RuleRef), TxnError> {
        let Some(id) = &request.transactional_id else {
            return Ok((self.new_producer_id(context), 0, rules::PRODUCER));
        };
        let mut open = self.open(context, id)?;
        let known = open.slot.entries.get(&**id).cloned();
        let is_open = known.as_ref().is_some_and(|entry| entry.state == TransactionState::Ongoing);
        let mut entry = match known {
            Some(entry) if entry.epoch < i16::MAX => {
                Transaction { epoch: entry.epoch + 1, ..entry }
            }
            Some(entry) => {
                Transaction { producer_id: self.new_producer_id(context), epoch: 0, ..entry }
            }
            None => {
                Transaction { producer_id: self.new_producer_id(context), ..Transaction::default() }
            }
        };
        entry.timeout_ms = request.transaction_timeout_ms;
        let given = (entry.producer_id, entry.epoch);
        if given.1 > 0 {
            self.fence_producer(context, given);
        }
        let rule = match (is_open, given.1) {
            (true, _) => rules::INHERITED,
            (false, 0) => rules::PRODUCER,
            (false, _) => rules::NEXT_EPOCH,
        };
        self.store(context, &mut open, entry, rule)?;
        Ok((given.0, given.1, rule))
    }

    /// The same by KIP-360: a claimed identity is checked, and an open transaction is aborted first.
    fn init_fencing(
        &mut self,
        context: &mut HandlerContext<'_>,
        request: &InitProducerId,
    ) -> Result<(i64, i16, &'static RuleRef), TxnError> {
        let timeout_ms = request.transaction_timeout_ms;
        if request.transactional_id.is_some() && !(1..=TIMEOUT_MAX_MS).contains(&timeout_ms) {
            return Err((ErrorCode::InvalidTransactionTimeout, rules::PRODUCER));
        }
        let claim = match request.claim {
            (-1, -1) => None,
            (-1, _) | (_, -1) => return Err((ErrorCode::InvalidRequest, rules::PRODUCER)),
            claim => Some(claim),
        };
        let Some(id) = &request.transactional_id else {
            return self.init_producer(context, request);
        };
        let mut open = self.open(context, id)?;
        let Some(mut entry) = open.slot.entries.get(&**id).cloned() else {
            return self.init_producer(context, request);
        };
        if claim.is_some_and(|claim| !entry.knows_producer(claim)) {
            return Err(FENCED);
        }
        self.try_completing(context, &mut open, &mut entry);
        entry.timeout_ms = timeout_ms;
        if entry.is_prepared() {
            return Err((ErrorCode::ConcurrentTransactions, rules::PRODUCER));
        }
        if entry.state == TransactionState::Ongoing {
            entry.last_epoch = None;
            self.prepare_abort(context, &mut open, &mut entry, rules::INIT_ABORTS)?;
            // The reaper completes it if this fails.
            let _ = self.complete(context, &mut open, entry);
            return Err((ErrorCode::ConcurrentTransactions, rules::INIT_ABORTS));
        }
        entry.last_producer_id = Some(entry.producer_id);
        match claim.map(|(_, epoch)| epoch) {
            claimed if claimed.is_none_or(|epoch| epoch == entry.epoch) => {
                entry.last_epoch = claimed;
                (entry.producer_id, entry.epoch) = match entry.epoch {
                    EPOCH_EXHAUSTED.. => (self.new_producer_id(context), 0),
                    epoch => (entry.producer_id, epoch + 1),
                };
            }
            // A retry gets the same answer.
            claimed if claimed == entry.last_epoch => {}
            _ => return Err(FENCED),
        }
        entry.state = TransactionState::Empty;
        let (producer, epoch) = (entry.producer_id, entry.epoch);
        if epoch > 0 {
            self.fence_producer(context, (producer, epoch));
        }
        self.store(context, &mut open, entry, rules::NEXT_EPOCH)?;
        Ok((producer, epoch, rules::NEXT_EPOCH))
    }

    /// Allocates the next producer id in this broker's range.
    ///
    /// Each block is recorded on the volume before use. If that record is invalid, allocation
    /// restarts at 1 and may reuse ids.
    fn new_producer_id(&mut self, context: &mut HandlerContext<'_>) -> i64 {
        if self.producer_ids.next == self.producer_ids.end {
            let path = format!("producer_ids/{}.json", self.id);
            let start = match context.read(&path) {
                None => 0,
                Some(text) => ProducerIds::parse(&text).map_or(1, |ids| ids.next_block),
            };
            let end = start.saturating_add(BLOCK);
            let text = format!("{{\"nextBlock\":{end}}}");
            context.write(None, path, text.into(), [rules::PRODUCER; 2]);
            self.producer_ids = ProducerIdBlock { next: start, end };
        }
        let id = self.producer_ids.next;
        self.producer_ids.next = id.saturating_add(1);
        first_of_slice(node_id(&self.id).parse().unwrap_or_default()).saturating_add(id)
    }
}

impl Transaction {
    /// Whether a claim has its producer id, or the former one of a producer that has missed the change.
    fn knows_producer(&self, (id, epoch): (i64, i16)) -> bool {
        id == self.producer_id
            || self.state == TransactionState::Empty
                && Some(id) == self.last_producer_id
                && epoch >= EPOCH_EXHAUSTED
    }
}
