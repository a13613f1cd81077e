//! Transactions: who may write, and when their markers reach the partitions.

mod kaas;
mod kafka;

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_protocol::ResponseError;
use kafka_protocol::records::BatchDecodeInfo;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::protocol::version::Behaviour;

pub(super) use self::kaas::Markers;
pub(super) use self::kafka::Coordinator;
use super::backend::Backend;
use super::limits::{self, TRANSACTIONAL_ID_BYTES, TRANSACTIONAL_IDS};
use super::records::PartitionKey;
use crate::keys;

impl Backend {
    /// Checks that a batch's producer may write to a partition.
    pub(super) fn admit(
        &self,
        broker: &str,
        id: Option<&str>,
        key: &PartitionKey,
        batch: &BatchDecodeInfo,
    ) -> Result<(), ResponseError> {
        let producer = (batch.producer_id, batch.producer_epoch);
        let is_open = self.records.log(key).has_open_transaction(batch.producer_id);
        if let Ok(kaas) = self.simulation().system().kaas() {
            self.markers.check_epoch(broker, producer, self.simulation().now())?;
            let is_checked = kaas.design().version.has(Behaviour::ChecksProduce);
            let first = id.filter(|_| is_checked && batch.transactional && !is_open);
            return first.map_or(Ok(()), |id| self.markers.verify(id, producer, key));
        }
        match (batch.transactional, id) {
            (false, _) if is_open => Err(ResponseError::InvalidTxnState),
            (false, _) => Ok(()),
            (true, None) => Err(ResponseError::TransactionalIdAuthorizationFailed),
            (true, Some(id)) => self.transactions.verify(id, producer, key),
        }
    }

    /// Checks that the lab has room for a transactional id.
    pub(super) fn check_transactional_id(&self, id: &str) -> Result<(), Message> {
        fn has_room<T>(known: &BTreeMap<Arc<str>, T>, id: &str) -> bool {
            known.len() < TRANSACTIONAL_IDS || known.contains_key(id)
        }
        if id.len() <= TRANSACTIONAL_ID_BYTES
            && has_room(&self.transactions.all, id)
            && has_room(&self.markers.transactions, id)
        {
            return Ok(());
        }
        let message = limits::exceeded(keys::LAB_TRANSACTIONAL_IDS, TRANSACTIONAL_IDS);
        Err(message.with("bytes", u64_of(TRANSACTIONAL_ID_BYTES)))
    }
}
