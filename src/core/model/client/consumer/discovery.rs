//! Coordinator discovery with FindCoordinator.

use std::sync::Arc;

use super::events::{EventContext, Trigger};
use super::heartbeat::SentFields;
use super::requests::{OutboundRequest, RequestPurpose};
use super::{Consumer, RETRY_BACKOFF_MS, RebalanceStep, interval};
use crate::base::time::Millis;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::Timer;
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
        let named = self.settings.bootstrap.as_ref().filter(|_| !self.is_bootstrapped);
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
                self.restart_session_timer(cluster.now);
            }
            None => {
                let mut errors = found.iter().map(|coordinator| coordinator.error_code);
                self.last_error =
                    errors.find(|error| *error != ErrorCode::None).or(self.last_error);
                self.retry_at = cluster.now + RETRY_BACKOFF_MS;
            }
        }
    }

    pub(super) fn restart_session_timer(&mut self, now: Millis) {
        self.session_expires_at = now + interval(self.settings.session_timeout_ms);
    }

    /// Rediscovers the coordinator at once if it has answered no heartbeat for a session timeout.
    pub(super) fn check_session_timer(&mut self, now: Millis) {
        if self.coordinator.is_some() && self.sends_heartbeats() && now >= self.session_expires_at {
            let context = EventContext::new(
                now,
                Trigger::Timer(Timer::ClientSession),
                rules::SESSION_TIMEOUT,
            );
            self.lose_coordinator(self.coordinator.clone(), context);
            self.retry_at = now;
        }
    }

    /// Marks the coordinator unknown and fails all requests in flight.
    pub(super) fn lose_coordinator(
        &mut self,
        unresponsive: Option<Arc<str>>,
        context: EventContext,
    ) {
        self.unresponsive_broker = unresponsive;
        for lost in std::mem::take(&mut self.in_flight) {
            self.retry(&lost.purpose, context.now);
        }
        self.member.sent = SentFields::default();
        // An interrupted rebalance restarts from JoinGroup.
        if matches!(self.next, RebalanceStep::Joined { .. } | RebalanceStep::Sync(_)) {
            self.next = RebalanceStep::Join;
        }
        if let Some(by) = self.coordinator.take() {
            self.emit(context, EventKind::CoordinatorLost { by });
        }
        self.retry_at = context.now + RETRY_BACKOFF_MS;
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
    brokers.filter(|_| found.error_code == ErrorCode::None).find(has_node_id)
}
