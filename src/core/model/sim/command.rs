//! The inputs of a simulation.

use std::sync::Arc;

use crate::base::time::Millis;
use crate::protocol::handler::RequestEnvelope;
use crate::{client, kaas, kafka};

/// An input that takes effect at the current virtual time.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// Changes a kaas cluster. An error on Apache Kafka.
    Kaas(kaas::command::Command),
    /// Changes an Apache Kafka cluster. An error on kaas.
    Kafka(kafka::cluster::Command),
    /// Starts, stops or otherwise controls a simulated client.
    Client {
        /// The client's id.
        id: String,
        /// What to do.
        command: Box<client::Command>,
    },
    /// Starts a fault between simulated clients and brokers.
    NetworkFault(client::Fault),
    /// Ends the matching network faults.
    Heal(client::TrafficFilter),
    /// Sends one request that does not come from a simulated client.
    Request(Box<ScriptedRequest>),
}

/// A request that the caller writes, and how the network treats it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptedRequest {
    /// The API version that the broker receives instead. The response is still shown in the
    /// version of `message`.
    pub negotiated_version: Option<i16>,
    /// The request and its destination.
    pub message: RequestEnvelope,
    /// The group under which the request log lists it.
    pub group: Option<Arc<str>>,
    /// Whether the request is lost before it reaches the broker.
    pub drop_request: bool,
    /// Whether the response is lost before it reaches the sender.
    pub drop_response: bool,
    /// How long the response takes to reach the sender.
    pub response_delay_ms: Millis,
}
