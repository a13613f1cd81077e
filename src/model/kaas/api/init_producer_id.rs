//! InitProducerId (API key 22), versions 0 to 4.
//!
//! Unlike Kafka, kaas does not abort the previous instance's open transaction.
//!
//! Not modelled: the request's producer id and epoch (v3+).
//!
//! Source: kaas-rs/kaas 44f5471, txn_coordinator.rs, producer_ids.rs.

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::rules;
use crate::kaas::transaction_files::{ProducerIds, Transaction, TransactionState, first_of_slice};
use crate::kaas::transactions::{BLOCK, ProducerIdBlock, TxnError};
use crate::protocol::api::{ErrorCode, InitProducerId, Response, node_id};
use crate::protocol::rules::RuleRef;

impl Broker {
    pub(super) fn handle_init_producer_id(
        &mut self,
        context: &mut HandlerContext<'_>,
        body: &InitProducerId,
    ) -> (Response, &'static RuleRef) {
        match self.init_producer(context, body) {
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
        let is_open = known
            .as_ref()
            .is_some_and(|entry| entry.state == TransactionState::Ongoing);
        let mut entry = match known {
            Some(entry) if entry.epoch < i16::MAX => Transaction {
                epoch: entry.epoch + 1,
                ..entry
            },
            Some(entry) => Transaction {
                producer_id: self.new_producer_id(context),
                epoch: 0,
                ..entry
            },
            None => Transaction {
                producer_id: self.new_producer_id(context),
                ..Transaction::default()
            },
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
