//! AddOffsetsToTxn (API key 25), versions 0 to 3.
//!
//! Unlike Kafka, kaas records the group id instead of an offsets partition. It treats an empty
//! group id as an invalid transaction state.
//!
//! Source: kaas-rs/kaas 44f5471, txn_coordinator.rs.

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::rules;
use crate::kaas::transaction_files::Transaction;
use crate::kaas::transactions::{error_and_rule, invalid_state};
use crate::protocol::api::{ErrorCode, Producer, Response};
use crate::protocol::rules::RuleRef;

impl Broker {
    pub(super) fn handle_add_offsets_to_txn(
        &mut self,
        context: &mut HandlerContext<'_>,
        producer: &Producer,
        group: &str,
    ) -> (Response, &'static RuleRef) {
        let (error, rule) = if group.is_empty() {
            invalid_state(context)
        } else if context.refuses_group_id(group) {
            (ErrorCode::InvalidGroupId, rules::GROUP_ID_LENGTH)
        } else {
            error_and_rule(self.add(context, producer, |entry| entry.add_group(group)))
        };
        (Response::AddOffsetsToTxn(error), rule)
    }
}

impl Transaction {
    fn add_group(&mut self, group: &str) {
        if !self.groups.iter().any(|known| known == group) {
            self.groups.push(group.to_owned());
        }
    }
}
