//! EndTxn (API key 26), versions 0 to 3.
//!
//! Unlike Kafka, kaas resolves staged offsets only on the transaction coordinator, so they are
//! not stored if another broker coordinates the group. In 0.3.7, an invalid state returns error code 50.
//!
//! Not modelled: the producer id and epoch in the v5 response.
//!
//! Source: kaas-rs/kaas 44f5471, txn_coordinator.rs.

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::rules;
use crate::kaas::transaction_files::TransactionState;
use crate::kaas::transactions::{TxnError, end_states, error_and_rule, invalid_state};
use crate::protocol::api::{Producer, Response};
use crate::protocol::rules::RuleRef;
use crate::protocol::version::Behaviour;

impl Broker {
    pub(super) fn handle_end_txn(
        &mut self,
        context: &mut HandlerContext<'_>,
        producer: &Producer,
        commit: bool,
    ) -> (Response, &'static RuleRef) {
        let (error, rule) = error_and_rule(self.end(context, producer, commit));
        (Response::EndTxn(error), rule)
    }

    /// Prepares the transaction and completes it.
    fn end(
        &mut self,
        context: &mut HandlerContext<'_>,
        producer: &Producer,
        commit: bool,
    ) -> Result<&'static RuleRef, TxnError> {
        let (mut open, mut entry) = self.validate_producer(context, producer)?;
        let (prepared, complete) = end_states(commit);
        match entry.state {
            TransactionState::Ongoing => {
                entry.state = prepared;
                if !context.has(Behaviour::AcknowledgesMarkers) {
                    entry.ongoing_since_ms = 0;
                }
                self.store(context, &mut open, entry.clone(), rules::TXN_END)?;
            }
            state if state == prepared => {}
            state if state == complete => return Ok(rules::TXN_END),
            _ => return Err(invalid_state(context)),
        }
        let groups = entry.groups.clone();
        self.complete(context, &mut open, entry)?;
        if !context.has(Behaviour::ResolvesOffsetsFirst) {
            self.resolve_offsets(context, &groups, producer.producer_id, commit)?;
        }
        Ok(rules::TXN_END)
    }
}
