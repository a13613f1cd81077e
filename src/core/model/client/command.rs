//! Commands to simulated consumers and to their network.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::{Pause, Settings};
use crate::assignor::Partition;
use crate::base::time::Millis;

/// A command to a simulated consumer.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum Command {
    /// Starts or restarts the consumer.
    Start(Settings),
    /// Starts this many consumers with the same settings and the ids `<id>-0`, `<id>-1` and so on.
    StartAll(Settings, u32),
    /// Closes the consumer gracefully.
    Stop {
        /// Whether to send LeaveGroup. By default only a dynamic member does, as in Java.
        leaves: Option<bool>,
    },
    /// Terminates the consumer without committing or leaving the group.
    Crash,
    /// Pauses the process or its poll loop.
    Pause(Pause),
    /// Resumes a paused consumer.
    Resume,
    /// Commits the given offsets, or else the current positions.
    Commit(Option<Vec<(Partition, i64)>>),
    /// Changes the subscription.
    Subscribe(Vec<Arc<str>>),
    /// Changes the subscription to an RE2 pattern.
    SubscribeRegex(Arc<str>),
}

/// An injected network fault and the traffic that it affects.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Fault {
    /// The effect on a matching message.
    pub kind: NetworkFault,
    /// The number of messages to affect, or `None` for all until the fault is healed.
    pub times: Option<u32>,
    /// The affected traffic.
    pub between: TrafficFilter,
}

/// The effect on a matching message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum NetworkFault {
    /// The message is dropped.
    Lost(Direction),
    /// The message is delayed by this many ms.
    Late(Direction, Millis),
    /// The request of a lab's real client fails with this error. Simulated clients are not affected.
    Refused(#[borsh(deserialize_with = "crate::base::restore::text")] &'static str),
    /// All messages are dropped, in both directions.
    Cut,
}

/// The direction of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum Direction {
    /// From client to broker.
    Request,
    /// From broker to client.
    Response,
}

/// Selects network traffic. A field that is `None` matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct TrafficFilter {
    /// The client id.
    pub client: Option<String>,
    /// The broker id.
    pub broker: Option<String>,
    /// The API name.
    pub rpc: Option<String>,
}
