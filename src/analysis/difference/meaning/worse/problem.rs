//! What `worse` can find, with the code, the subjects and the sentence of each fault.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};
use orrery_model::kaas::assignment::Health;
use serde::Serialize;

use super::consumption::{Case, Lagging};
use crate::answer::sentence;
use crate::difference::changes::offsets::{LOST, NOT_COMPARED, OffsetChange, RESET};
use crate::difference::changes::progress::COMMIT_MS_MAX;
use crate::ignore::{Field, Subject};
use crate::keys;
use crate::volume::{Finding, catalog};
use crate::wording::listed_partitions;

/// Something that is wrong in the second copy, or may be.
pub struct Problem {
    pub status: Status,
    pub fault: Fault,
    /// What the status applies to, each with the fault's code. A redacted result has none.
    pub subjects: Vec<Subject>,
}

/// How a problem bears on the gate, worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// The step has caused the problem, or made it graver.
    Worse,
    /// The copies do not show whether the step has caused a problem.
    Unknown,
    /// The first copy had the problem too.
    Known,
}

pub enum Fault {
    /// `count` offsets of one group in one topic are gone, or have moved back, as `first` has.
    Offsets {
        first: OffsetChange,
        count: u32,
    },
    /// A kaas broker is not alive. It has no health if it is no longer listed.
    KaasBroker {
        id: String,
        health: Option<Health>,
    },
    /// A Kafka broker is out of sync, or leads none of its `preferred` offsets partitions.
    KafkaBroker {
        id: u32,
        is_unsynced: bool,
        preferred: u32,
    },
    Log {
        damage: LogDamage,
        topic: Arc<str>,
        partitions: BTreeSet<u32>,
    },
    Finding(Box<Finding>),
    Lagging(Lagging),
    /// A live kaas broker has stored no commit of the listed groups for `age_ms`.
    SilentBroker {
        id: String,
        age_ms: u64,
        groups: String,
    },
    /// A volume has no modification times.
    TimesUnknown,
    /// A copy does not show all offsets of this group.
    NotCompared(Arc<str>),
    /// A copy does not describe `__consumer_offsets`.
    BrokersUnknown,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogDamage {
    Truncated,
    Offline,
}

impl Problem {
    pub fn new(status: Status, fault: Fault) -> Self {
        Self {
            status,
            subjects: fault.subjects(),
            fault,
        }
    }
}

impl Fault {
    pub fn code(&self) -> &'static str {
        match self {
            Self::Offsets { first, .. } if first.after.is_none() => LOST,
            Self::Offsets { .. } => RESET,
            Self::KaasBroker { .. } | Self::KafkaBroker { .. } => "broker-not-back",
            Self::Log { damage, .. } => match damage {
                LogDamage::Truncated => "log-truncated",
                LogDamage::Offline => "partition-offline",
            },
            Self::Finding(finding) => finding.code(),
            Self::Lagging(lagging) => match lagging.case.status() {
                Status::Worse => "consumption-stopped",
                Status::Unknown => "progress-unknown",
                Status::Known => "behind",
            },
            Self::SilentBroker { .. } => catalog::BROKER_STOPPED_COMMITTING.code(),
            Self::TimesUnknown => "times-unknown",
            Self::NotCompared(_) => NOT_COMPARED,
            Self::BrokersUnknown => "brokers-unknown",
        }
    }

    fn subjects(&self) -> Vec<Subject> {
        let named = |field, name: &str| Subject::of(field, name).with(Field::Code, self.code());
        vec![match self {
            Self::Finding(finding) => return finding.subjects(),
            Self::Offsets { first, .. } => first.subject(self.code()),
            Self::KaasBroker { id, .. } | Self::SilentBroker { id, .. } => named(Field::Broker, id),
            Self::KafkaBroker { id, .. } => named(Field::Broker, &id.to_string()),
            Self::Log { topic, .. } => named(Field::Topic, topic),
            Self::Lagging(Lagging { group, topic, .. }) => {
                named(Field::Group, group).with(Field::Topic, topic.clone())
            }
            Self::NotCompared(group) => named(Field::Group, group),
            Self::TimesUnknown | Self::BrokersUnknown => Subject::of(Field::Code, self.code()),
        }]
    }

    /// A sentence that names what is affected.
    pub fn message(&self) -> Message {
        match self {
            Self::Offsets { count, .. } => {
                sentence(self.named(keys::WORSE_OFFSETS).with("count", *count))
            }
            Self::KaasBroker { .. } => self.named(keys::WORSE_KAAS_BROKER),
            Self::KafkaBroker { preferred, .. } => self
                .named(keys::WORSE_KAFKA_BROKER)
                .with("count", *preferred),
            Self::Log {
                topic, partitions, ..
            } => {
                let items = listed_partitions(partitions.iter().map(|index| (&**topic, *index)));
                self.named(keys::WORSE_LOG_REASON).with("items", items)
            }
            Self::Finding(finding) => finding.cited(),
            Self::Lagging(lagging) => {
                let key = match lagging.case {
                    Case::NoOwner => keys::WORSE_NO_OWNER,
                    Case::NoInterval => keys::WORSE_NO_INTERVAL,
                    Case::OldLag => keys::WORSE_OLD_LAG,
                    Case::Neglected | Case::Behind => keys::WORSE_LAG,
                    Case::TooClose => keys::WORSE_TOO_CLOSE,
                    Case::Crawling => keys::WORSE_CRAWL,
                };
                self.named(key)
                    .with("items", lagging.partitions.as_str())
                    .with("before", lagging.flow.before)
                    .with("after", lagging.flow.after)
                    .with("consumed", lagging.flow.consumed)
                    .with("produced", lagging.flow.produced)
                    .with("time", vec![duration::approximate(COMMIT_MS_MAX)])
            }
            Self::SilentBroker { age_ms, groups, .. } => self
                .named(keys::WORSE_SILENT)
                .with("age", vec![duration::approximate(*age_ms)])
                .with("items", groups.as_str()),
            Self::TimesUnknown => keys::VERDICT_NO_FILE_TIMES.into(),
            Self::NotCompared(_) => self.named(keys::WORSE_NOT_COMPARED),
            Self::BrokersUnknown => keys::WORSE_NEEDS_TOPIC.into(),
        }
    }

    /// A message whose arguments name what is affected.
    pub fn named(&self, key: Key) -> Message {
        let message = Message::new(key);
        match self {
            Self::Offsets { first, .. } => message
                .with("code", self.code())
                .with("group", &*first.group_id)
                .with("topic", &*first.topic),
            Self::KaasBroker { id, health } => message
                .with("broker", id.as_str())
                .with("state", health.map_or("gone", |health| health.as_str())),
            Self::KafkaBroker {
                id, is_unsynced, ..
            } => message
                .with("broker", id.to_string())
                .with("state", if *is_unsynced { "unsynced" } else { "follower" }),
            Self::Log { topic, .. } => message.with("code", self.code()).with("topic", &**topic),
            Self::Lagging(Lagging { group, topic, .. }) => {
                message.with("group", &**group).with("topic", &**topic)
            }
            Self::SilentBroker { id, .. } => message.with("broker", id.as_str()),
            Self::NotCompared(group) => message.with("group", &**group),
            Self::Finding(_) | Self::TimesUnknown | Self::BrokersUnknown => message,
        }
    }
}
