//! Errors for invalid commands.
//!
//! A broker's error response, such as `NOT_COORDINATOR`, is a normal result and not one of these.

use std::fmt;

use crate::base::messages::Message;
use crate::base::names;
use crate::base::time::Millis;
use crate::keys;

/// A command that the model cannot carry out. The state is unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ModelError {
    /// No broker with this id is registered or running.
    UnknownBroker {
        /// The requested id.
        broker: String,
        /// The ids of the existing brokers.
        known: Vec<String>,
    },
    /// A broker with this id already exists.
    BrokerExists {
        /// The broker id.
        broker: String,
    },
    /// The broker is down, and the command needs it running.
    BrokerDown {
        /// The broker id.
        broker: String,
    },
    /// No live broker holds the controller lease, so the assignment cannot be recomputed.
    NoController,
    /// Neither the volume nor a running broker has a valid assignment to change.
    NoAssignment,
    /// The group has no live coordinator to accept its first JoinGroup.
    Unserved {
        /// The group id.
        group: String,
    },
    /// The topic to create already exists, or the topic to change does not.
    Topic {
        /// The topic name.
        topic: String,
        /// Whether it exists.
        exists: bool,
    },
    /// The partition count can only increase and must be at least 1.
    TopicShrinks {
        /// The topic name.
        topic: String,
        /// The current partition count.
        had: u32,
        /// The requested partition count.
        asked: u32,
    },
    /// A limit of the model is exceeded.
    TooMany {
        /// What is counted, in the plural.
        what: &'static str,
        /// The actual count.
        got: u64,
        /// The maximum count.
        limit: u64,
    },
    /// The requested time is in the past.
    TimeInPast {
        /// The current virtual time.
        now: Millis,
        /// The requested virtual time.
        asked: Millis,
    },
    /// `startedAt` is not an RFC 3339 timestamp.
    BadTime {
        /// The invalid value.
        text: String,
    },
    /// A request step cannot be built: a reference has no usable value, or the assignor fails.
    InvalidRequestStep {
        /// What is missing.
        reason: Message,
    },
    /// The command exists only in the other system.
    UnsupportedCommand {
        /// The name of the simulated system.
        system: &'static str,
    },
    /// No simulated client with this id has been started.
    UnknownClient {
        /// The client's id.
        client: String,
    },
    /// The group id is not a valid file name, so the group cannot have an offsets file.
    InvalidFileName {
        /// The group id.
        group: String,
    },
}

impl ModelError {
    /// Returns the message. Its key is the stable error code.
    #[must_use]
    pub fn message(&self) -> Message {
        match self {
            Self::UnknownBroker { broker, known } => Message::new(keys::ERROR_UNKNOWN_BROKER)
                .with("broker", broker.as_str())
                .with("known", known.join(", "))
                .with("hint", names::hint(broker, known.iter().map(String::as_str))),
            Self::BrokerExists { broker } => {
                Message::new(keys::ERROR_BROKER_EXISTS).with("broker", broker.as_str())
            }
            Self::BrokerDown { broker } => {
                Message::new(keys::ERROR_BROKER_DOWN).with("broker", broker.as_str())
            }
            Self::NoController => Message::new(keys::ERROR_NO_CONTROLLER),
            Self::NoAssignment => Message::new(keys::SESSION_NO_ASSIGNMENT),
            Self::Unserved { group } => {
                Message::new(keys::ERROR_UNSERVED).with("group", group.as_str())
            }
            Self::Topic { topic, exists: true } => {
                Message::new(keys::ERROR_TOPIC_EXISTS).with("topic", topic.as_str())
            }
            Self::Topic { topic, exists: false } => {
                Message::new(keys::ERROR_TOPIC_UNKNOWN).with("topic", topic.as_str())
            }
            Self::TopicShrinks { topic, had, asked } => Message::new(keys::ERROR_TOPIC_SHRINKS)
                .with("topic", topic.as_str())
                .with("had", *had)
                .with("asked", *asked),
            Self::TooMany { what, got, limit } => Message::new(keys::ERROR_TOO_MANY)
                .with("what", *what)
                .with("got", *got)
                .with("limit", *limit),
            Self::TimeInPast { now, asked } => {
                Message::new(keys::ERROR_TIME_GOES_BACK).with("now", *now).with("asked", *asked)
            }
            Self::BadTime { text } => {
                Message::new(keys::ERROR_BAD_TIME).with("text", text.as_str())
            }
            Self::InvalidRequestStep { reason } => reason.clone(),
            Self::UnsupportedCommand { system } => {
                Message::new(keys::ERROR_UNSUPPORTED_COMMAND).with("system", *system)
            }
            Self::UnknownClient { client } => {
                Message::new(keys::ERROR_UNKNOWN_CLIENT).with("client", client.as_str())
            }
            Self::InvalidFileName { group } => {
                Message::new(keys::ERROR_NO_FILE_NAME).with("group", group.as_str())
            }
        }
    }
}

impl fmt::Display for ModelError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message().text())
    }
}

impl std::error::Error for ModelError {}
