//! What the numbers of a plan depend on.

use orrery_model::base::messages::Message;

use crate::keys;
use crate::plan::kafka::Action;
use crate::plan::{Consumers, Plan, ShutdownMode};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Assumption {
    ActiveGroups,
    Consumers(Consumers),
    /// The number of partitions that a group without offsets reads.
    Partitions(u32),
    Shutdown(ShutdownMode),
    StaysDown,
    RemovedAtOnce,
    /// Consumers rejoin before the next step.
    Settled,
    KafkaConsumers(Consumers),
    KafkaAction(Action),
    /// Only Kafka's offsets topic is considered.
    KafkaScope,
}

impl Assumption {
    pub fn message(self, plan: &Plan) -> Message {
        match self {
            Self::ActiveGroups => plan.assumption.clone(),
            Self::Consumers(consumers) => consumers_assumption(&consumers),
            Self::Partitions(count) => {
                Message::new(keys::PLAN_ASSUME_PARTITIONS).with("count", count)
            }
            Self::Shutdown(ShutdownMode::Crash) => keys::PLAN_ASSUME_SIGTERM.into(),
            Self::Shutdown(ShutdownMode::Replace) => keys::PLAN_ASSUME_REPLACED.into(),
            Self::Shutdown(ShutdownMode::Kill) => keys::PLAN_ASSUME_SIGKILL.into(),
            Self::Shutdown(ShutdownMode::Drain) => keys::PLAN_ASSUME_DRAIN.into(),
            Self::StaysDown => keys::PLAN_ASSUME_DOWN.into(),
            Self::RemovedAtOnce => keys::PLAN_ASSUME_REMOVED.into(),
            Self::Settled => keys::PLAN_ASSUME_SETTLED.into(),
            Self::KafkaConsumers(consumers) => Message::new(keys::TABLES_PLAN_CONSUMERS)
                .with("count", consumers.count)
                .with("heartbeat", consumers.heartbeat_interval_ms.to_string()),
            Self::KafkaAction(Action::Shutdown) => keys::TABLES_PLAN_SHUTDOWN.into(),
            Self::KafkaAction(Action::Kill) => keys::TABLES_PLAN_KILL.into(),
            Self::KafkaAction(Action::Demote) => keys::TABLES_PLAN_DEMOTE.into(),
            Self::KafkaAction(Action::Start) => keys::TABLES_PLAN_START.into(),
            Self::KafkaAction(Action::Add) => keys::TABLES_PLAN_ADD.into(),
            Self::KafkaAction(Action::Remove) => keys::TABLES_PLAN_REMOVE.into(),
            Self::KafkaScope => keys::TABLES_PLAN_SCOPE.into(),
        }
    }
}

pub fn consumers_assumption(consumers: &Consumers) -> Message {
    Message::new(keys::PLAN_CONSUMERS)
        .with("count", consumers.count)
        .with("heartbeat", consumers.heartbeat_interval_ms.to_string())
        .with("session", consumers.session_timeout_ms.to_string())
        .with("poll", consumers.max_poll_interval_ms.to_string())
}
