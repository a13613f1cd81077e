//! TxnOffsetCommit (API key 28), versions 0 to 4.
//!
//! v3 adds the member's identity. The request shares the OffsetCommit handler, and its offsets stay
//! pending until WriteTxnMarkers ends the transaction.
//!
//! Not modelled: validation of the transactional id and producer epoch. AddOffsetsToTxn is assumed
//! to have succeeded.
//!
//! Source: Apache Kafka 4.4.0, OffsetMetadataManager.java, ClassicGroup.java.

use super::offset_commit::Commit;
use crate::protocol::api::TxnOffsetCommit;

impl<'c> Commit<'c> {
    pub(super) fn transactional(body: &'c TxnOffsetCommit) -> Self {
        Self {
            who: &body.who,
            topics: &body.topics,
            retention_time_ms: -1,
            producer: Some(body.producer_id),
        }
    }
}
