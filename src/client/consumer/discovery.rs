//! Coordinator discovery with FindCoordinator.

use std::sync::Arc;

use super::events::Why;
use super::requests::{Asked, Open, Post};
use super::{Consumer, Next, RETRY_MS};
use crate::client::ClusterMetadata;
use crate::protocol::api::{self, ErrorCode, FindCoordinator, Request, node_id};
use crate::protocol::event::EventKind;

impl Consumer {
    pub(super) fn find(&mut self, around: &ClusterMetadata<'_>) -> Option<Post> {
        if around.now < self.retry_at || self.awaits(&Asked::Coordinator) {
            return None;
        }
        let named = self.settings.bootstrap.as_ref().filter(|_| !self.has_found);
        let live = around.brokers.running();
        let mut others = live.iter();
        let other = others.find(|broker| Some(*broker) != self.deaf.as_ref());
        let broker = named.or(other).or(live.first()).cloned();
        // If no broker is running, try one that is down. The connection will fail.
        let Some(broker) = broker.or_else(|| around.brokers.all().first().cloned()) else {
            self.retry_at = around.now + RETRY_MS;
            return None;
        };
        let find = Request::FindCoordinator(FindCoordinator {
            key_type: 0,
            coordinator_keys: vec![self.settings.group.clone()],
        });
        Some(self.ask(around.now, &broker, find, Asked::Coordinator))
    }

    pub(super) fn found(
        &mut self,
        found: &[api::Coordinator],
        around: &ClusterMetadata<'_>,
        why: Why,
    ) {
        match broker_of(found, around) {
            Some(broker) => {
                self.tell(why, EventKind::CoordinatorFound { by: broker.clone() });
                self.coordinator = Some(broker);
                self.has_found = true;
            }
            None => self.retry_at = around.now + RETRY_MS,
        }
    }

    /// Marks the coordinator unknown and fails all requests in flight.
    pub(super) fn lose_coordinator(&mut self, open: &Open, why: Why) {
        self.deaf = (open.asked == Asked::Coordinator).then(|| open.broker.clone());
        for lost in std::mem::take(&mut self.open) {
            self.keep_for_later(&lost.asked, why.now);
        }
        // An interrupted rebalance restarts from JoinGroup.
        if matches!(self.next, Next::Sync(_)) {
            self.next = Next::Join;
        }
        if let Some(by) = self.coordinator.take() {
            self.tell(why, EventKind::CoordinatorLost { by });
        }
        self.retry_at = why.now + RETRY_MS;
        self.heartbeat_at = self.heartbeat_at.min(self.retry_at);
    }
}

/// Returns the broker id for the node id in a successful FindCoordinator response.
pub(super) fn broker_of(
    found: &[api::Coordinator],
    around: &ClusterMetadata<'_>,
) -> Option<Arc<str>> {
    let found = found.first()?;
    let is_it = |broker: &Arc<str>| node_id(broker).parse() == Ok(found.node_id);
    let brokers = around.brokers.all().into_iter();
    brokers
        .filter(|_| found.error_code == ErrorCode::None)
        .find(is_it)
}
