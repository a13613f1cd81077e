//! WriteTxnMarkers (API key 27), versions 0 to 1.
//!
//! A marker on a `__consumer_offsets` partition commits or discards the producer's pending offsets.
//!
//! Not modelled: producer and coordinator epochs, the effect of markers on other topics, and the
//! write timeout on an isolated former leader.
//!
//! Source: Apache Kafka 4.4.0, KafkaApis.scala, OffsetMetadataManager.java.

use super::has_partition;
use crate::kafka::context::HandlerContext;
use crate::kafka::coordinator::{Coordinator, Topics};
use crate::kafka::offsets::offsets_stored;
use crate::kafka::rules;
use crate::kafka::shard::Shard;
use crate::protocol::api::offsets_topic::OFFSETS_TOPIC;
use crate::protocol::api::{ErrorCode, Marker, PartitionError, Response, Topic};
use crate::protocol::event::EventKind;

impl Coordinator {
    pub(super) fn handle_write_txn_markers(
        &mut self,
        context: &mut HandlerContext<'_>,
        markers: &[Marker],
        topics: &Topics,
    ) -> Response {
        let results = markers.iter().map(|marker| self.end_transaction(context, marker, topics));
        Response::WriteTxnMarkers(results.collect())
    }

    fn end_transaction(
        &mut self,
        context: &mut HandlerContext<'_>,
        marker: &Marker,
        topics: &Topics,
    ) -> (i64, Vec<Topic<PartitionError>>) {
        let mut ended = Vec::new();
        for topic in &marker.topics {
            let mut partitions = Vec::new();
            for &partition_index in &topic.partitions {
                let shard =
                    u32::try_from(partition_index).ok().filter(|_| *topic.name == *OFFSETS_TOPIC);
                let shard =
                    shard.and_then(|partition| Some((partition, self.shards.get_mut(&partition)?)));
                let error_code = match shard {
                    Some((partition, shard)) if shard.is_loaded() => {
                        context.env.partition = partition;
                        shard.end_transaction(
                            context,
                            marker.producer_id,
                            marker.transaction_result,
                        );
                        ErrorCode::None
                    }
                    _ if *topic.name == *OFFSETS_TOPIC => ErrorCode::NotLeaderOrFollower,
                    _ if has_partition(topics, &topic.name, partition_index) => ErrorCode::None,
                    _ => ErrorCode::UnknownTopicOrPartition,
                };
                partitions.push(PartitionError { partition_index, error_code });
            }
            ended.push(Topic { name: topic.name.clone(), partitions });
        }
        (marker.producer_id, ended)
    }
}

impl Shard {
    fn end_transaction(&mut self, context: &mut HandlerContext<'_>, producer: i64, commit: bool) {
        for (group, offsets) in self.store.end_transaction(producer, commit) {
            let what = EventKind::TransactionEnded { producer: Some(producer), commit };
            context.emit(Some(&group), what, rules::TRANSACTION);
            if !offsets.is_empty() {
                let what = offsets_stored(offsets.iter(), None);
                context.emit(Some(&group), what, rules::TRANSACTION);
            }
        }
    }
}
