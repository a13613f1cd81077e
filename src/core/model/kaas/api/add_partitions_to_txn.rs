//! AddPartitionsToTxn (API key 24), versions 0 to 3.
//!
//! kaas 0.3.7 does not check that the partitions exist.
//!
//! Not modelled: the batched `transactions` field of v4 and v5.
//!
//! Source: kaas-rs/kaas 44f5471, txn_coordinator.rs.

use crate::kaas::context::HandlerContext;
use crate::kaas::coordinator::Broker;
use crate::kaas::rules;
use crate::kaas::transaction_files::{TopicPartitions, Transaction};
use crate::kaas::transactions::error_and_rule;
use crate::protocol::api::{ErrorCode, PartitionError, Producer, Response, Topic};
use crate::protocol::rules::RuleRef;

impl Broker {
    pub(super) fn handle_add_partitions_to_txn(
        &mut self,
        context: &mut HandlerContext<'_>,
        producer: &Producer,
        topics: &[Topic<i32>],
    ) -> (Response, &'static RuleRef) {
        let has_unknown = topics.iter().any(|topic| {
            let mut partitions = topic.partitions.iter();
            partitions.any(|partition| context.refuses_partition(&topic.name, *partition))
        });
        let added = match has_unknown {
            true => Err((ErrorCode::OperationNotAttempted, rules::UNKNOWN_PARTITION)),
            false => self.add(context, producer, |entry| entry.add_partitions(topics)),
        };
        let (error_code, rule) = error_and_rule(added);
        let topics = topics.iter().map(|topic| Topic {
            name: topic.name.clone(),
            partitions: topic
                .partitions
                .iter()
                .map(|&partition_index| PartitionError {
                    partition_index,
                    error_code: match context.refuses_partition(&topic.name, partition_index) {
                        true => ErrorCode::UnknownTopicOrPartition,
                        false => error_code,
                    },
                })
                .collect(),
        });
        (Response::AddPartitionsToTxn(topics.collect()), rule)
    }
}

impl Transaction {
    fn add_partitions(&mut self, topics: &[Topic<i32>]) {
        for topic in topics {
            let known = self.partitions.iter().position(|known| *known.topic == *topic.name);
            let at = known.unwrap_or(self.partitions.len());
            if known.is_none() {
                self.partitions.push(TopicPartitions {
                    topic: topic.name.to_string(),
                    partitions: Vec::new(),
                });
            }
            if let Some(TopicPartitions { partitions, .. }) = self.partitions.get_mut(at) {
                let new = topic.partitions.iter().copied();
                let new: Vec<i32> = new.filter(|new| !partitions.contains(new)).collect();
                partitions.extend(new);
            }
        }
    }
}
