//! Applies the simulated kaas' transaction events to the records.
//!
//! Source: kaas-rs/kaas 44f5471, end_txn.rs, marker_watcher.rs, fence_watcher.rs, and kaas-rs/kaas-broker 12913fd, produce.rs.

use std::collections::BTreeMap;
use std::sync::Arc;

use kafka_protocol::ResponseError;
use orrery_model::base::time::Millis;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::transaction_files::{Slot, TransactionState};
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::version::Behaviour;

use crate::batch::Producer;
use crate::records::{PartitionKey, Records};
use crate::topology::Topology;

/// How often brokers read the fence files and marker files.
const POLL_MS: Millis = 2_000;

#[derive(Default)]
pub(crate) struct Markers {
    /// The producer id and the partitions of each transactional id. A slot file no longer has the
    /// partitions when its transaction completes.
    pub(super) transactions: BTreeMap<Arc<str>, (i64, Vec<PartitionKey>)>,
    /// When the brokers next read their markers, if there are any.
    pub(crate) due: Option<Millis>,
    /// The marker files by broker and producer. As in kaas, a later one replaces one that has not been
    /// read. The simulation's own files cannot stand for them: it has none for a partition that
    /// `assignment.json` does not list.
    queued: BTreeMap<(Arc<str>, Producer), Marker>,
    /// The markers of a release that acknowledges them, for each partition that has had no running leader since.
    owed: Vec<(PartitionKey, Producer, bool)>,
    /// Whether a marker was replaced since this was last taken.
    pub(crate) has_merged: bool,
    fences: BTreeMap<i64, Fence>,
    /// The slot file that was written last.
    slot: Arc<str>,
}

struct Marker {
    producer: Producer,
    commit: bool,
    partitions: Vec<PartitionKey>,
}

/// The latest epoch of a producer, which its coordinator knows before the other brokers.
#[derive(Default)]
struct Fence {
    epoch: i16,
    previous: i16,
    broker: Arc<str>,
    spreads_at: Millis,
}

impl Markers {
    pub(super) fn check_epoch(
        &self,
        broker: &str,
        (id, epoch): Producer,
        now: Millis,
    ) -> Result<(), ResponseError> {
        let least = self.fences.get(&id).map(|fence| {
            match *fence.broker == *broker || now >= fence.spreads_at {
                true => fence.epoch,
                false => fence.previous,
            }
        });
        (least <= Some(epoch)).then_some(()).ok_or(ResponseError::InvalidProducerEpoch)
    }

    /// Checks the first batch of a transaction on a partition.
    pub(super) fn verify(
        &self,
        transaction: &str,
        (id, epoch): Producer,
        key: &PartitionKey,
    ) -> Result<(), ResponseError> {
        let known = self.transactions.get(transaction).filter(|(own, _)| *own == id);
        let (_, partitions) = known.ok_or(ResponseError::InvalidProducerIdMapping)?;
        if self.fences.get(&id).is_some_and(|fence| fence.epoch != epoch) {
            return Err(ResponseError::InvalidProducerEpoch);
        }
        partitions.contains(key).then_some(()).ok_or(ResponseError::InvalidTxnState)
    }

    pub(crate) fn observe(
        &mut self,
        event: &Event,
        cluster: &Cluster,
        topology: &Topology,
        records: &mut Records,
    ) {
        match (&event.what, &event.broker) {
            (EventKind::FileWritten { path }, _) if path.starts_with("txn_state/") => {
                self.slot = path.clone()
            }
            (EventKind::TransactionChanged { transaction, from, to, epoch }, Some(broker)) => {
                let Some((id, are_sent)) = self.read(transaction, cluster) else {
                    return;
                };
                let fence = self.fences.entry(id).or_default();
                if *epoch > fence.epoch {
                    *fence = Fence {
                        epoch: *epoch,
                        previous: fence.epoch,
                        broker: broker.clone(),
                        spreads_at: (event.at + 1).next_multiple_of(POLL_MS),
                    };
                }
                let is_complete = from.starts_with("Prepare") && to.starts_with("Complete");
                let commit = to.ends_with("Commit");
                if cluster.design().version.has(Behaviour::AcknowledgesMarkers) {
                    let own = self.transactions.get_mut(transaction);
                    let own = own.filter(|_| is_complete || are_sent && to.starts_with("Prepare"));
                    let partitions = own.into_iter().flat_map(|(_, own)| std::mem::take(own));
                    self.owed.extend(partitions.map(|key| (key, (id, *epoch), commit)));
                    self.pay(topology, records, event.at);
                } else if is_complete {
                    for (leader, marker) in
                        self.take_markers(transaction, (id, *epoch), commit, topology)
                    {
                        if leader == *broker {
                            marker.write(broker, topology, records, event.at);
                        } else {
                            self.has_merged |=
                                self.queued.insert((leader, marker.producer), marker).is_some();
                            self.due.get_or_insert((event.at + 1).next_multiple_of(POLL_MS));
                        }
                    }
                }
            }
            _ => {}
        }
    }

    /// Lets each running broker read its markers, if that is due.
    pub(crate) fn poll(&mut self, topology: &Topology, records: &mut Records, now: Millis) {
        self.pay(topology, records, now);
        if self.due.is_none_or(|due| due > now) {
            return;
        }
        self.queued.retain(|(id, _), marker| {
            let is_up = topology.brokers.iter().any(|broker| broker.up && broker.id == *id);
            if is_up {
                marker.write(id, topology, records, now);
            }
            !is_up
        });
        self.due = (!self.queued.is_empty()).then(|| (now + 1).next_multiple_of(POLL_MS));
    }

    /// Writes each owed marker whose partition has a running leader, and forgets those of deleted partitions.
    fn pay(&mut self, topology: &Topology, records: &mut Records, now: Millis) {
        self.owed.retain(|(key, producer, commit)| {
            let is_led = topology.leader(key).is_some_and(|leader| leader.up);
            if is_led {
                records.write_marker(key, *producer, *commit, now);
            }
            !is_led && topology.partition(key).is_some()
        });
    }

    /// Reads a transaction from the slot file. Returns its producer id, and whether its markers have been queued.
    fn read(&mut self, transaction: &Arc<str>, cluster: &Cluster) -> Option<(i64, bool)> {
        let entry =
            Slot::parse(&cluster.file_text(&self.slot)?).ok()?.entries.remove(&**transaction)?;
        let (id, partitions) = self.transactions.entry(transaction.clone()).or_default();
        *id = entry.producer_id;
        if entry.state == TransactionState::Ongoing {
            partitions.clear();
            for topic in &entry.partitions {
                let name: Arc<str> = topic.topic.as_str().into();
                partitions.extend(topic.partitions.iter().map(|index| (name.clone(), *index)));
            }
        }
        Some((entry.producer_id, entry.markers_sent_ms != 0))
    }

    /// The markers of a transaction, by leader.
    fn take_markers(
        &mut self,
        transaction: &str,
        producer: Producer,
        commit: bool,
        topology: &Topology,
    ) -> BTreeMap<Arc<str>, Marker> {
        let mut markers = BTreeMap::new();
        let partitions = self.transactions.get_mut(transaction).into_iter();
        for key in partitions.flat_map(|(_, partitions)| std::mem::take(partitions)) {
            if let Some(leader) = topology.leader(&key) {
                let empty = Marker { producer, commit, partitions: Vec::new() };
                markers.entry(leader.id.clone()).or_insert(empty).partitions.push(key);
            }
        }
        markers
    }
}

impl Marker {
    /// As in kaas, a broker drops the marker for a partition that it no longer leads.
    fn write(&self, broker: &str, topology: &Topology, records: &mut Records, now: Millis) {
        for key in &self.partitions {
            if topology.led_by(broker, &key.0, key.1).is_ok() {
                records.write_marker(key, self.producer, self.commit, now);
            }
        }
    }
}
