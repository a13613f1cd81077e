//! The [`protocol::Cluster`] implementation for Apache Kafka.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::cluster::Cluster;
use crate::base::error::ModelError;
use crate::base::time::Millis;
use crate::protocol::event::Event;
use crate::protocol::group::ResidentGroup;
use crate::protocol::handler::{Deadline, RequestEnvelope, ResponseEnvelope};
use crate::protocol::{self, Timer};

impl protocol::Cluster for Cluster {
    fn now(&self) -> Millis {
        self.now
    }

    fn partition_counts(&self) -> &Arc<BTreeMap<Arc<str>, u32>> {
        &self.topics.counts
    }

    fn all_brokers(&self) -> Vec<Arc<str>> {
        self.broker_ids().cloned().collect()
    }

    fn live_brokers(&self) -> Vec<Arc<str>> {
        self.live().cloned().collect()
    }

    fn all_groups(&self) -> BTreeSet<Arc<str>> {
        self.group_ids()
    }

    fn coordinator_of(&self, group: &str) -> Option<Arc<str>> {
        self.leader(group).cloned()
    }

    fn coordinator(&self, group: &str) -> Option<&str> {
        self.leader(group).map(|id| &**id)
    }

    fn resident_group_on(&self, group: &str, broker: &str) -> Option<Box<dyn ResidentGroup + '_>> {
        Some(Box::new(self.group(group, Some(broker))?))
    }

    fn timers(&self) -> Box<dyn Iterator<Item = Deadline<Timer>> + '_> {
        Box::new(self.out.timers.iter().map(|(at, timer)| {
            let (what, group, member) = timer.kind.describe();
            Deadline { at, broker: timer.broker.clone(), what, group, member }
        }))
    }

    fn marker_partition(&self, group: &str) -> Option<(i32, Option<Arc<str>>)> {
        let partition = i32::try_from(self.partition(group)).unwrap_or_default();
        Some((partition, self.leader(group).cloned()))
    }

    fn send(&mut self, message: RequestEnvelope) -> Result<u64, ModelError> {
        Self::send(self, message)
    }

    fn next_timer(&self) -> Option<Millis> {
        self.out.timers.next_due()
    }

    fn next_periodic_task(&self) -> Option<Millis> {
        None
    }

    fn run_next(&mut self, time: Millis) {
        self.step(time);
    }

    fn skip_to(&mut self, time: Millis) {
        self.now = time;
    }

    fn advance_to(&mut self, time: Millis) -> Result<(), ModelError> {
        Self::advance_to(self, time)
    }

    fn drain_responses(&mut self) -> Vec<ResponseEnvelope> {
        self.take_responses()
    }

    fn drain_events(&mut self) -> Vec<Event> {
        self.take_events()
    }
}
