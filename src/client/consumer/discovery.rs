//! Coordinator discovery with FindCoordinator.

use std::sync::Arc;

use super::events::EventContext;
use super::requests::{InFlightRequest, OutboundRequest, RequestPurpose};
use super::{Consumer, RETRY_BACKOFF_MS, RebalanceStep};
use crate::client::ClusterMetadata;
use crate::protocol::api::{self, ErrorCode, FindCoordinator, Request, node_id};
use crate::protocol::event::EventKind;

impl Consumer {
    pub(super) fn find_coordinator(
        &mut self,
        cluster: &ClusterMetadata<'_>,
    ) -> Option<OutboundRequest> {
        if cluster.now < self.retry_at || self.awaits(&RequestPurpose::Coordinator) {
            return None;
        }
        let named = self
            .settings
            .bootstrap
            .as_ref()
            .filter(|_| !self.is_bootstrapped);
        let live = cluster.brokers.live_brokers();
        let mut others = live.iter();
        let other = others.find(|broker| Some(*broker) != self.unresponsive_broker.as_ref());
        let broker = named.or(other).or(live.first()).cloned();
        // If no broker is running, try one that is down. The connection will fail.
        let Some(broker) = broker.or_else(|| cluster.brokers.all_brokers().first().cloned()) else {
            self.retry_at = cluster.now + RETRY_BACKOFF_MS;
            return None;
        };
        let find = Request::FindCoordinator(FindCoordinator {
            key_type: 0,
            coordinator_keys: vec![self.settings.group.clone()],
        });
        Some(self.send(cluster.now, &broker, find, RequestPurpose::Coordinator))
    }

    pub(super) fn on_find_coordinator(
        &mut self,
        found: &[api::Coordinator],
        cluster: &ClusterMetadata<'_>,
        context: EventContext,
    ) {
        match broker_of(found, cluster) {
            Some(broker) => {
                self.emit(context, EventKind::CoordinatorFound { by: broker.clone() });
                self.coordinator = Some(broker);
                self.is_bootstrapped = true;
            }
            None => self.retry_at = cluster.now + RETRY_BACKOFF_MS,
        }
    }

    /// Marks the coordinator unknown and fails all requests in flight.
    pub(super) fn lose_coordinator(&mut self, in_flight: &InFlightRequest, context: EventContext) {
        self.unresponsive_broker =
            (in_flight.purpose == RequestPurpose::Coordinator).then(|| in_flight.broker.clone());
        for lost in std::mem::take(&mut self.in_flight) {
            self.retry_commit(&lost.purpose, context.now);
        }
        // An interrupted rebalance restarts from JoinGroup.
        if matches!(self.next, RebalanceStep::Sync(_)) {
            self.next = RebalanceStep::Join;
        }
        if let Some(by) = self.coordinator.take() {
            self.emit(context, EventKind::CoordinatorLost { by });
        }
        self.retry_at = context.now + RETRY_BACKOFF_MS;
        self.heartbeat_at = self.heartbeat_at.min(self.retry_at);
    }
}

/// Returns the broker id for the node id in a successful FindCoordinator response.
pub(super) fn broker_of(
    found: &[api::Coordinator],
    cluster: &ClusterMetadata<'_>,
) -> Option<Arc<str>> {
    let found = found.first()?;
    let has_node_id = |broker: &Arc<str>| node_id(broker).parse() == Ok(found.node_id);
    let brokers = cluster.brokers.all_brokers().into_iter();
    brokers
        .filter(|_| found.error_code == ErrorCode::None)
        .find(has_node_id)
}
