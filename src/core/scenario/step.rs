//! Steps of a scenario.

use borsh::{BorshDeserialize, BorshSerialize};
use orrery_model::assignor::Assignor;
use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;
use orrery_model::client;
use orrery_model::kaas::command::Command;
use orrery_model::kafka::cluster as kafka;
use serde::{Deserialize, Serialize};

/// A step and when it happens.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// Virtual time.
    pub at: Millis,
    /// The parsed action.
    pub action: Action,
    /// The step as written.
    pub source: Json,
}

/// What happens in a step.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// A command for a kaas cluster.
    Cluster(Command),
    /// A command for a Kafka cluster.
    Kafka(kafka::Command),
    /// A command for a simulated client.
    Client {
        /// The client id.
        id: String,
        /// The command.
        command: Box<client::Command>,
    },
    /// Starts a network fault between clients and brokers.
    NetworkFault(client::Fault),
    /// Ends network faults.
    Heal(client::TrafficFilter),
    /// A client sends a request to a broker.
    Request(Box<Request>),
    /// An assertion on state.
    Expect(Expectation),
    /// An assertion on the response to an earlier request.
    Answer(Answer),
}

/// A request with its defaults.
#[derive(Clone, Debug, PartialEq, BorshSerialize, BorshDeserialize)]
pub struct Request {
    /// The API name, such as `JoinGroup`.
    pub rpc: String,
    /// The name given by `as`.
    pub name: Option<String>,
    /// The API version.
    pub version: u64,
    /// Whether the step omits `apiVersion`, so that a lower version is sent if the broker needs it.
    pub negotiates_version: bool,
    /// The sender's client id.
    pub client_id: String,
    /// The receiving broker.
    pub broker: String,
    /// The body, with what `member` and the format's defaults add.
    pub body: Json,
    /// For a leader's SyncGroup: the assignor to run, and the JoinGroup whose response lists the
    /// members.
    pub leader_assignor: Option<(Assignor, String)>,
    /// The inline `response` or `pending`.
    pub expected: Option<Answer>,
    /// The message that the network drops.
    pub lose: Option<Lost>,
    /// The network delay of the request in ms.
    pub request_delay_ms: Millis,
    /// The network delay of the response in ms.
    pub answer_delay_ms: Millis,
}

/// The direction of a network fault.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, BorshSerialize, BorshDeserialize,
)]
#[serde(rename_all = "lowercase")]
pub enum Lost {
    /// The request.
    Request,
    /// The response.
    Answer,
}

/// An assertion on the response to a named request.
#[derive(Clone, Debug, PartialEq, BorshSerialize, BorshDeserialize)]
pub struct Answer {
    /// Name of the request.
    pub name: String,
    /// The expected state of the response.
    pub expected: ExpectedResponse,
}

/// The expected state of a response.
#[derive(Clone, Debug, PartialEq, BorshSerialize, BorshDeserialize)]
pub enum ExpectedResponse {
    /// The client has received a matching response.
    Received {
        /// The pattern.
        response: Json,
        /// The pattern for its arrival time.
        at: Option<Json>,
    },
    /// The client has no response, now or until the given time.
    Pending(Option<Until>),
    /// The broker sent a response, matching the pattern if given, and it was lost.
    Lost(Option<Json>),
}

/// An assertion that a value matches a pattern.
#[derive(Clone, Debug, PartialEq)]
pub struct Expectation {
    /// The query that yields the value.
    pub query: StateQuery,
    /// The pattern.
    pub pattern: Json,
    /// When it must match.
    pub moment: Moment,
}

/// The value that an expectation checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StateQuery {
    /// The coordinator of a group or transactional id.
    Owner {
        /// The group or transactional id.
        id: String,
        /// The broker to ask. With `None`, all live brokers must agree.
        via: Option<String>,
        /// Whether it is a transactional id.
        txn: bool,
    },
    /// A group in a broker's memory.
    Group {
        /// The group.
        group: String,
        /// The broker; defaults to the coordinator.
        broker: Option<String>,
    },
    /// A group's entry in `assignment.json`.
    Entry {
        /// The group.
        group: String,
    },
    /// Group ids in memory.
    Resident {
        /// The broker.
        broker: String,
    },
    /// Group ids in a ListGroups response.
    List {
        /// The broker.
        broker: String,
    },
    /// Moves logged so far; the pattern has `contains` and `absent`.
    Log {
        /// The broker.
        broker: String,
    },
    /// The assignment that a broker has loaded.
    Applied {
        /// The broker.
        broker: String,
    },
    /// A file.
    File {
        /// Path below `__cluster`.
        path: String,
        /// No fields beyond those named.
        exact: bool,
    },
    /// The state of a simulated client.
    Client {
        /// The client id.
        id: String,
    },
    /// The consumers of each partition.
    Readers {
        /// The group.
        group: String,
    },
    /// A value over time.
    Timeline {
        /// The value.
        timeline: TimelineQuery,
        /// Virtual ms at which the timeline begins.
        from: Millis,
        /// Yield the number of changes instead of the values.
        changes: bool,
    },
    /// A count of requests or events.
    Count {
        /// What is counted.
        what: CountQuery,
        /// The virtual time at which counting starts.
        from: Millis,
    },
}

/// A value that a timeline follows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TimelineQuery {
    /// The coordinator as seen by `broker`, by default the lowest live one.
    Coordinator { of: String, broker: Option<String> },
    /// Live brokers that would accept the group.
    Claimants { of: String },
    /// State of the group in the memory of its coordinator or of the broker named.
    State { of: String, broker: Option<String> },
    /// Clients that read a partition.
    Readers { of: String, group: Option<String> },
    /// State of a client.
    Client { of: String },
}

/// What `expectCount` counts. An absent filter matches everything.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CountQuery {
    /// Requests that reached a broker.
    Requests(RequestFilter),
    /// Events.
    Events {
        /// The kind of event.
        kind: EventFilter,
        /// Only at this broker.
        broker: Option<String>,
        /// Only of this group.
        group: Option<String>,
    },
}

/// Which requests are counted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestFilter {
    /// The API name, such as `JoinGroup`.
    pub rpc: String,
    /// Client id.
    pub client: Option<String>,
    /// The receiving broker.
    pub broker: Option<String>,
    /// The request's group id.
    pub group: Option<String>,
    /// The name of the response's error code.
    pub error: Option<String>,
}

/// Kinds of events that are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, strum::IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum EventFilter {
    /// A group starts a rebalance.
    Rebalance,
    /// The controller computes a new assignment.
    Recompute,
    /// A group moves to another broker.
    Move,
    /// A coordinator adds a member.
    MemberAdded,
    /// A coordinator removes a member because a timer has expired.
    MemberTimeout,
    /// A consumer acts on an expired `max.poll.interval.ms`.
    PollTimeout,
    /// A coordinator deletes committed offsets.
    OffsetsRemoved,
}

impl StateQuery {
    /// Whether it is about clients, not about the cluster.
    pub(crate) const fn is_of_clients(&self) -> bool {
        matches!(self, Self::Client { .. } | Self::Readers { .. })
    }

    /// The query for a group's coordinator.
    pub fn owner(group: &str, via: Option<String>) -> Self {
        Self::Owner { id: group.to_owned(), via, txn: false }
    }
}

/// When a pattern must match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// Now.
    Now,
    /// After every event and step until the given time.
    Always(Until),
    /// After no event or step until the given time.
    Never(Until),
}

/// The end of an interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum Until {
    /// The end of this ms.
    At(Millis),
    /// The end of the run.
    End,
}
