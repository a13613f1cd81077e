//! Steps of a scenario.

use serde::Deserialize;

use crate::assignor::Assignor;
use crate::base::json::Json;
use crate::base::time::Millis;
use crate::client;
use crate::kaas::command::Command;
use crate::kafka::cluster as kafka;

/// A step and when it happens.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// Virtual time.
    pub at: Millis,
    /// What happens.
    pub action: Action,
    /// The step as written.
    pub source: Json,
}

/// What happens in a step.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// Something happens to a kaas cluster.
    Cluster(Command),
    /// Something happens to a Kafka cluster.
    Kafka(kafka::Command),
    /// Somebody does something to a client that acts by itself.
    Client {
        /// Its id.
        id: String,
        /// What.
        command: Box<client::Command>,
    },
    /// Something goes wrong between clients and brokers from now on.
    NetworkFault(client::Fault),
    /// It goes right again.
    Heal(client::Between),
    /// A client sends a request to a broker.
    Request(Box<Request>),
    /// Something is expected of the state.
    Expect(Expectation),
    /// Something is expected of the answer to an earlier request.
    Answer(Answer),
    /// A step that is checked but not played yet.
    Later(Later),
}

/// A step that this version checks and does not play.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Later {
    /// Kind of step, e.g. `client`.
    pub kind: &'static str,
    /// What exactly, e.g. `start`.
    pub what: String,
}

/// A request with its defaults.
#[derive(Clone, Debug, PartialEq)]
pub struct Request {
    /// Kafka's name of the request.
    pub rpc: String,
    /// Its name in the file.
    pub name: Option<String>,
    /// Version of the message.
    pub version: u64,
    /// Who asks.
    pub client_id: String,
    /// Who is asked.
    pub broker: String,
    /// The body, with what `member` and the format's defaults add.
    pub body: Json,
    /// An assignor, and the JoinGroup whose answer it works on: the leader's own work.
    pub leads: Option<(Assignor, String)>,
    /// What is expected of the answer directly after this step.
    pub expected: Option<Answer>,
    /// What never arrives.
    pub lose: Option<Lost>,
    /// How much later the request reaches the broker, in ms.
    pub request_delay_ms: Millis,
    /// How much later its answer arrives, in ms.
    pub answer_delay_ms: Millis,
}

/// What gets lost on the way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Lost {
    /// The request.
    Request,
    /// The answer.
    Answer,
}

/// What is expected of the answer to a request.
#[derive(Clone, Debug, PartialEq)]
pub struct Answer {
    /// Name of the request.
    pub name: String,
    /// How it must be.
    pub expected: Reply,
}

/// How an answer must be.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    /// Received by now, matching, and perhaps at an exact ms.
    Received {
        /// The pattern.
        response: Json,
        /// The pattern of the ms at which it arrived.
        at: Option<Json>,
    },
    /// Not received: now, or at any moment up to then.
    Pending(Option<Until>),
    /// Given by the broker, and lost on the way; perhaps with a pattern.
    Lost(Option<Json>),
}

/// What is looked at, and what it must be.
#[derive(Clone, Debug, PartialEq)]
pub struct Expectation {
    /// What is looked at.
    pub look: StateQuery,
    /// The pattern.
    pub pattern: Json,
    /// When it must match.
    pub moment: Moment,
}

/// What an expectation looks at.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum StateQuery {
    /// Who coordinates a group, or a transactional id.
    Owner {
        /// The group or transactional id.
        id: String,
        /// In whose view; `None`: all that are up must agree.
        via: Option<String>,
        /// Whether it is a transactional id.
        txn: bool,
    },
    /// A group in a broker's memory.
    Group {
        /// The group.
        group: String,
        /// Whose memory; `None`: its coordinator's.
        broker: Option<String>,
    },
    /// Its entry in assignment.json.
    Entry {
        /// The group.
        group: String,
    },
    /// Group ids in memory.
    Resident {
        /// Whose memory.
        broker: String,
    },
    /// Group ids in a ListGroups answer.
    List {
        /// Whose answer.
        broker: String,
    },
    /// Moves logged so far; the pattern has `contains` and `absent`.
    Log {
        /// Whose log.
        broker: String,
    },
    /// The assignment it works with.
    Applied {
        /// Which broker.
        broker: String,
    },
    /// A file.
    File {
        /// Path below `__cluster`.
        path: String,
        /// No fields beyond those named.
        exact: bool,
    },
    /// A client that acts by itself.
    Client {
        /// Its id.
        id: String,
    },
    /// Which clients read which partitions.
    Readers {
        /// The group.
        group: String,
    },
    /// A value over time.
    Timeline {
        /// The value.
        follow: Follow,
        /// Virtual ms at which the timeline begins.
        from: Millis,
        /// Only how often it changed.
        changes: bool,
    },
    /// How often something happened.
    Count {
        /// What.
        what: Counted,
        /// Virtual ms from which on it counts.
        from: Millis,
    },
}

/// A value that a timeline follows.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(
    missing_docs,
    reason = "`of` is a group, `broker` whom is asked; the fields are those of the step"
)]
pub enum Follow {
    /// Who coordinates; the lowest live broker is asked unless one is named.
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

/// What is counted. A filter that is not there lets everything through.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Counted {
    /// Requests that reached a broker.
    Requests(Asked),
    /// Events.
    Events {
        /// Which.
        kind: EventFilter,
        /// Only at this broker.
        broker: Option<String>,
        /// Only of this group.
        group: Option<String>,
    },
}

/// Which requests are counted.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Asked {
    /// Kafka's name of the request.
    pub rpc: String,
    /// Client id.
    pub client: Option<String>,
    /// Who was asked.
    pub broker: Option<String>,
    /// The group that it is about.
    pub group: Option<String>,
    /// Error of the answer, with Kafka's name.
    pub error: Option<String>,
}

/// Kinds of events that are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum EventFilter {
    /// A group calls its members to join.
    Rebalance,
    /// The controller computes a version.
    Recompute,
    /// A broker gives a group up to another one.
    Move,
}

impl StateQuery {
    /// Whether it is about clients, not about the cluster.
    pub(crate) const fn is_of_clients(&self) -> bool {
        matches!(self, Self::Client { .. } | Self::Readers { .. })
    }

    /// Who coordinates a group.
    pub(crate) fn owner(group: &str, via: Option<String>) -> Self {
        Self::Owner {
            id: group.to_owned(),
            via,
            txn: false,
        }
    }
}

/// When a pattern must match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// Now.
    Now,
    /// At every moment up to then.
    Always(Until),
    /// At no moment up to then.
    Never(Until),
}

/// The end of an interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Until {
    /// The end of this ms.
    At(Millis),
    /// The end of the run.
    End,
}
