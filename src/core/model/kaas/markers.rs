//! The queue of transaction markers: a directory of files for each broker.
//!
//! A partition that `assignment.json` does not list counts as the broker's own.
//!
//! Source: kaas-rs/kaas 44f5471, marker_queue.rs, and kaas-rs/kaas-broker 0e1cd103, txn_markers.rs, marker_watcher.rs.

use std::collections::BTreeMap;

use super::acks::is_acker;
use super::context::HandlerContext;
use super::coordinator::Broker;
use super::rules;
use super::transaction_files::{Marker, TopicPartitions, grouped, places};
use super::transactions::TxnError;
use crate::base::hash::fnv1a_32;
use crate::protocol::api::ErrorCode;
use crate::protocol::version::Behaviour;

pub(super) const QUEUE: &str = "marker_queue/";

impl Broker {
    /// Queues a marker file for every other broker that leads a partition of the transaction.
    /// Returns the partitions whose leaders will acknowledge it.
    pub(super) fn send_markers(
        &self,
        context: &mut HandlerContext<'_>,
        marker: &Marker,
    ) -> Result<Vec<TopicPartitions>, TxnError> {
        let mut awaited = Vec::new();
        for (leader, own) in self.for_other_leaders(context, marker) {
            let path = format!("{QUEUE}to-{leader}/{}.json", own.stem());
            if !context.write(None, path, own.to_text().into(), [rules::MARKERS; 2]) {
                return Err((ErrorCode::CoordinatorNotAvailable, rules::MARKERS));
            }
            if own.sequence > 0 && is_acker(context, leader) {
                awaited.extend(own.partitions);
            }
        }
        Ok(awaited)
    }

    /// Consumes the marker files queued for this broker. Without acknowledgements, it drops those of partitions that have moved.
    pub(crate) fn take_markers(&self, context: &mut HandlerContext<'_>) {
        let inbox = format!("{QUEUE}to-{}/", self.id);
        for path in Vec::from_iter(context.env.files.starting_with(&inbox).cloned()) {
            let Some(text) = context.read(&path).filter(|_| !path.ends_with(".bad")) else {
                continue;
            };
            let is_done = match Marker::parse(&text) {
                Ok(_) if !context.has(Behaviour::AcknowledgesMarkers) => true,
                Ok(marker) => self.apply_marker(context, &path, &marker),
                Err(_) => {
                    let (aside, rules) = (format!("{path}.bad"), [rules::MARKER_SET_ASIDE; 2]);
                    context.has(Behaviour::SetsMarkersAside)
                        && context.write(None, aside, text, rules)
                }
            };
            if is_done {
                context.remove(None, path, rules::MARKERS);
            }
        }
    }

    /// The marker for each other broker that leads some of its partitions.
    pub(super) fn for_other_leaders(
        &self,
        context: &HandlerContext<'_>,
        marker: &Marker,
    ) -> Vec<(&str, Marker)> {
        let mut leaders = BTreeMap::<&str, Vec<_>>::new();
        for (topic, index) in places(&marker.partitions) {
            let mut rows = (self.applied.iter()).flat_map(|view| &view.assignment().partitions);
            let row = rows.find(|row| row.partition == index && row.topic == topic);
            let leader = row.map(|row| row.broker.as_str()).filter(|leader| **leader != *self.id);
            // The model's controller leaves a dead broker its partitions. A transaction must not wait for that one.
            let is_awaitable = |leader: &&str| {
                !context.has(Behaviour::AcknowledgesMarkers) || self.is_listed_live(leader)
            };
            if let Some(leader) = leader.filter(is_awaitable) {
                leaders.entry(leader).or_default().push((topic, index));
            }
        }
        let of = |(leader, own)| (leader, Marker { partitions: grouped(own), ..marker.clone() });
        leaders.into_iter().map(of).collect()
    }
}

/// Keeps the names of forwarded markers and acknowledgements apart. kaas also hashes the time.
pub(super) fn name_hash(path: &str, marker: &Marker) -> String {
    format!("{:08x}{:08x}", fnv1a_32(path.as_bytes()), fnv1a_32(marker.to_text().as_bytes()))
}
