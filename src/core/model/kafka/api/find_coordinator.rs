//! FindCoordinator (API key 10), versions 0 to 6.
//!
//! From v4, a request can name several keys.
//!
//! Not modelled: hosts, ports and the key type. Each `__transaction_state` partition is assumed to
//! have the same leader as the offsets partition with the same index.
//!
//! Source: Apache Kafka 4.4.0, KafkaApis.scala.

use std::sync::Arc;

use crate::kafka::cluster::Cluster;
use crate::protocol::api::{self, FindCoordinator, Response};

impl Cluster {
    pub(crate) fn handle_find_coordinator(
        &self,
        request: &FindCoordinator,
        broker: &Arc<str>,
    ) -> Response {
        let coordinators = request.coordinator_keys.iter().map(|key| {
            let leader = self.leader_via(key, broker);
            api::Coordinator::of(key, leader.map(|id| &**id))
        });
        Response::FindCoordinator(coordinators.collect())
    }
}
