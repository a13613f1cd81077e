//! FindCoordinator (API key 10), versions 0 to 4.
//!
//! From v4, a request can name several keys. Unlike Kafka, kaas returns node id 0 with an error.
//!
//! Not modelled: hosts and ports.
//!
//! Source: kaas-rs/kaas 44f5471, find_coordinator.rs.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::kaas::coordinator::{Broker, OwnershipSource};
use crate::kaas::rules;
use crate::protocol::api::{self, ErrorCode, FindCoordinator, Response};
use crate::protocol::rules::RuleRef;

/// Resolves each key according to broker `via`. A registered coordinator is returned even if it
/// is down.
pub(crate) fn handle_find_coordinator(
    brokers: &BTreeMap<Arc<str>, Broker>,
    request: &FindCoordinator,
    via: &Arc<str>,
) -> (Response, &'static RuleRef) {
    let view = brokers.get(via).and_then(|broker| broker.applied.as_ref());
    let source = brokers.get(via).map(|broker| broker.source);
    // A broker in bootstrap mode returns itself.
    let own = (source == Some(OwnershipSource::AlwaysTrue)).then_some(&**via);
    let mut rule = rules::FIND;
    let found = request.coordinator_keys.iter().map(|key| {
        let named = match (request.key_type, view) {
            (0 | 1, _) if own.is_some() => own,
            (0, Some(view)) => view.owner(key).broker,
            (1, Some(view)) => view.transaction_owner(key).broker,
            _ => None,
        };
        let is_registered = |id: &&str| brokers.get(*id).is_some_and(|broker| broker.registered);
        let mut found = api::Coordinator::of(key, named.filter(is_registered));
        if found.error_code != ErrorCode::None {
            rule = rules::NO_ADDRESS;
            found.node_id = 0;
        }
        if !matches!(request.key_type, 0 | 1) {
            found.error_code = ErrorCode::InvalidRequest;
        }
        found
    });
    (Response::FindCoordinator(found.collect()), rule)
}
