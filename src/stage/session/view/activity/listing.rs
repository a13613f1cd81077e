//! What `kafka-consumer-groups --list` prints.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery_model::protocol::api::{ErrorCode, ListGroups, Request, Response};
use orrery_model::protocol::handler::RequestEnvelope;
use orrery_model::sim::{Command, ScriptedRequest, Simulation};

/// The merged ListGroups responses of all running brokers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Listing {
    /// Each listed group, with the brokers that list it.
    pub groups: BTreeMap<Arc<str>, Vec<Arc<str>>>,
    /// Each running broker, with the error code of its response.
    pub brokers: Vec<(Arc<str>, ErrorCode)>,
}

impl Listing {
    /// Sends the requests to a copy of the simulation.
    #[must_use]
    pub fn of(simulation: &Simulation) -> Self {
        let mut trial = simulation.clone();
        let mut listing = Self::default();
        for broker in simulation.cluster().live_brokers() {
            // A running broker accepts every request.
            let _ = trial.apply(&list_groups(&broker));
            for envelope in trial.drain_responses() {
                let Response::ListGroups(error, groups) = envelope.response else {
                    continue;
                };
                listing.brokers.push((broker.clone(), error));
                for group in groups {
                    listing.groups.entry(group.group_id).or_default().push(broker.clone());
                }
            }
        }
        listing
    }
}

fn list_groups(broker: &Arc<str>) -> Command {
    let body = ListGroups { states_filter: Vec::new(), types_filter: Vec::new() };
    Command::Request(Box::new(ScriptedRequest {
        negotiated_version: None,
        message: RequestEnvelope {
            broker: broker.clone(),
            name: None,
            version: 4,
            client_id: "admin".into(),
            request: Request::ListGroups(body),
            delay_ms: 0,
        },
        group: None,
        drop_request: false,
        drop_response: false,
        response_delay_ms: 0,
    }))
}
