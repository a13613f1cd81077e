//! The queue of transaction markers: a directory of files for each broker.
//!
//! A partition that `assignment.json` does not list counts as the broker's own.
//!
//! Source: kaas-rs/kaas 44f5471, marker_queue.rs, and kaas-rs/kaas-broker 0e1cd103, txn_markers.rs, marker_watcher.rs.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::context::HandlerContext;
use super::coordinator::Broker;
use super::rules;
use super::transaction_files::{Marker, TopicPartitions, Transaction};
use super::transactions::TxnError;
use crate::protocol::api::ErrorCode;
use crate::protocol::version::Behaviour;

impl Broker {
    /// Queues a marker file for every other broker that leads a partition of the transaction.
    pub(super) fn send_markers(
        &self,
        context: &mut HandlerContext<'_>,
        id: &str,
        entry: &Transaction,
        commit: bool,
    ) -> Result<(), TxnError> {
        let marker = Marker {
            transactional_id: id.to_owned(),
            producer_id: entry.producer_id,
            producer_epoch: entry.epoch,
            commit,
            partitions: entry.partitions.clone(),
        };
        let name = format!("{}-{}", entry.producer_id, entry.epoch);
        for (leader, text) in self.for_other_leaders(&marker) {
            let path = format!("marker_queue/to-{leader}/{name}.json");
            if !context.write(None, path, text, [rules::MARKERS; 2]) {
                return Err((ErrorCode::CoordinatorNotAvailable, rules::MARKERS));
            }
        }
        Ok(())
    }

    /// Consumes the marker files queued for this broker. It drops those of partitions that have moved.
    pub(crate) fn take_markers(&self, context: &mut HandlerContext<'_>) {
        let sets_aside = context.has(Behaviour::SetsMarkersAside);
        for path in context.env.files.markers(&self.id) {
            let Some(text) = context.read(&path).filter(|_| !path.ends_with(".bad")) else {
                continue;
            };
            let (aside, rules) = (format!("{path}.bad"), [rules::MARKER_SET_ASIDE; 2]);
            if Marker::parse(&text).is_ok() || sets_aside && context.write(None, aside, text, rules)
            {
                context.remove(None, path, rules::MARKERS);
            }
        }
    }

    /// The marker's file for each other broker that leads some of its partitions.
    fn for_other_leaders(&self, marker: &Marker) -> impl Iterator<Item = (&str, Arc<str>)> {
        let mut leaders: BTreeMap<&str, Vec<TopicPartitions>> = BTreeMap::new();
        let rows = (self.applied.iter()).flat_map(|view| &view.assignment().partitions);
        for row in rows.filter(|row| *row.broker != *self.id) {
            let has_row = |own: &TopicPartitions| {
                own.topic == row.topic && own.partitions.contains(&row.partition)
            };
            if marker.partitions.iter().any(has_row) {
                let partition =
                    TopicPartitions { topic: row.topic.clone(), partitions: vec![row.partition] };
                leaders.entry(row.broker.as_str()).or_default().push(partition);
            }
        }
        leaders.into_iter().map(|(leader, partitions)| {
            let own = Marker { partitions, ..marker.clone() };
            (leader, own.to_text().into())
        })
    }
}
