//! What `worse` can find, with the code and the subjects of each fault.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Rollout;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::{Key, Message};
use orrery_model::kaas::assignment::Health;
use serde::Serialize;

use super::consumption::{Case, Lagging};
use super::halted::Halted;
use crate::answer::{Assigned, HarmKind, Step, System, Throttle};
use crate::detectors::kafka::replication::{subject_of_replica, subject_of_replicas};
use crate::evidence::changes::differences::{Cause, Difference, Rank};
use crate::evidence::changes::gaps::Gap;
use crate::evidence::changes::offsets::{NOT_COMPARED, OffsetChange};
use crate::evidence::replicas::State;
use crate::ignore::{Field, ROLLOUT_UNFINISHED, Subject};
use crate::registry;
use crate::volume::Finding;

pub(crate) use crate::ignore::CONSUMPTION_STOPPED;
pub const PROGRESS_UNKNOWN: &str = "progress-unknown";
pub const BACKLOG_VANISHED: &str = "backlog-vanished";
pub const CONTROLLER_UNSTABLE: &str = "controller-unstable";
/// If a broker lags in more topics than this, one entry of `--ignore` stands for all.
const TOPICS_NAMED_MAX: usize = 5;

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
    /// The problem is new, but a healthy cluster can show it too.
    Changed,
    /// The first copy had the problem too.
    Known,
}

pub enum Fault {
    /// These topics are gone or were created again. The cluster `is_wiped` if `__consumer_offsets` is among them.
    Topics {
        names: BTreeSet<Arc<str>>,
        is_wiped: bool,
        system: System,
    },
    /// `count` offsets of one group in one topic are gone, or have moved back, as `first` has.
    Offsets {
        first: OffsetChange,
        count: u32,
    },
    /// A kaas broker is not alive, or else has no Ready pod. It has no health if it is not listed.
    KaasBroker {
        id: String,
        health: Option<Health>,
        /// Whether a scale-down is removing it.
        is_leaving: bool,
        /// The steps that bring it back, if the copy shows which.
        repair: Vec<Step>,
    },
    /// A kaas broker that the assignment does not list is the leader of these partitions.
    UnlistedLeader {
        broker: String,
        partitions: BTreeSet<(String, i32)>,
    },
    /// The files of kaas are older than in the first copy.
    VolumeWentBack,
    OffsetsTopicGrown {
        before: u32,
        after: u32,
    },
    VotersRemoved {
        before: BTreeSet<u32>,
        after: BTreeSet<u32>,
    },
    Gap(Gap),
    Differs(Cause),
    /// Kubernetes has yet to finish a change of the `StatefulSet`.
    Rollout(Rollout),
    /// A Kafka broker is out of sync, or leads none of its `preferred` offsets partitions.
    KafkaBroker {
        id: u32,
        is_unsynced: bool,
        preferred: u32,
    },
    /// A Kafka broker is not in sync for these partitions of other topics.
    Replicas {
        broker: u32,
        partitions: BTreeSet<(Arc<str>, u32)>,
        throttles: Vec<Throttle>,
    },
    /// These partitions had this state during a guarded step.
    Interrupted {
        state: State,
        partitions: BTreeSet<(Arc<str>, u32)>,
    },
    /// A broker has gone down `count` times, and a step explains one.
    RestartedAgain {
        id: String,
        count: u32,
        system: System,
    },
    DownTogether(BTreeSet<String>),
    /// These partitions stand still for all their readers.
    Standstill(BTreeSet<(Arc<str>, u32)>),
    Halted(Halted),
    /// The step would move these kaas groups, which may be committing.
    StillRunning(BTreeSet<String>),
    /// These running kaas groups have moved between two copies, which are too far apart to rule out a loss.
    NotCleared {
        groups: BTreeSet<Arc<str>>,
        apart_ms: Option<u64>,
    },
    /// The controllers had no quorum during a guarded step, or may have had none.
    QuorumInterrupted {
        is_certain: bool,
    },
    /// The replication factor of a partition of this topic has fallen.
    FewerReplicas {
        topic: Arc<str>,
        before: u32,
        after: u32,
        /// The replicas that those partitions had. It is empty if the name of the topic is a pseudonym.
        former: Vec<Assigned>,
    },
    /// kaas no longer has the producer id and epoch of this transactional id, or its epoch has fallen.
    TransactionLost {
        id: String,
        epochs: Option<[i16; 2]>,
    },
    /// The `nextBlock` of a kaas broker has moved back.
    ProducerIds {
        id: String,
        before: i64,
        after: i64,
    },
    Log {
        damage: LogDamage,
        topic: Arc<str>,
        partitions: BTreeSet<u32>,
    },
    /// In each of these partitions, so many records were deleted before the group read them.
    Deleted {
        group: Arc<str>,
        topic: Arc<str>,
        partitions: BTreeMap<u32, u64>,
        /// False if the group has moved on, so that only its earlier pace speaks against its having read them.
        is_seen: bool,
    },
    Finding(Box<Finding>),
    Lagging(Lagging),
    /// A live kaas broker has stored no commit of the listed groups for `age_ms`.
    SilentBroker {
        id: String,
        /// Whether the copy shows its pod as Ready, so that it is not frozen.
        is_ready: bool,
        age_ms: u64,
        groups: String,
    },
    /// A change to review, whose sentence lists what is affected.
    Change {
        code: &'static str,
        message: Message,
    },
    /// These groups may skip records, or have done so.
    MaybeSkipped {
        cause: Skip,
        groups: BTreeSet<Arc<str>>,
    },
    /// This Streams group has lost its members, and with them its rows.
    StreamsStopped(Arc<str>),
    /// A volume has no modification times.
    TimesUnknown,
    /// A copy does not show all offsets of this group.
    NotCompared(Arc<str>),
    /// A copy does not describe `__consumer_offsets`.
    BrokersUnknown,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum LogDamage {
    /// The topic has a new id.
    Recreated,
    Truncated,
    Offline,
}

/// What suggests that a group skips records.
#[derive(Clone, Copy)]
pub enum Skip {
    /// Its backlog has shrunk faster than it can read.
    Jump,
    /// It has begun to commit in further partitions.
    AddedPartitions,
    /// It has no offset in the new partitions of a topic.
    UnreadPartitions,
}

impl Problem {
    pub fn new(status: Status, fault: Fault) -> Self {
        Self {
            status,
            subjects: fault.subjects(),
            fault,
        }
    }

    /// A change to review in the listed `items`, if there are any.
    pub fn change(code: &'static str, key: Key, items: Option<String>) -> Option<Self> {
        let message = Message::new(key).naming("items", items?)?;
        Some(Self::new(Status::Changed, Fault::Change { code, message }))
    }

    /// The doubt about these groups, if there are any.
    pub fn maybe_skipped<'a>(cause: Skip, ids: impl Iterator<Item = &'a str>) -> Option<Self> {
        let groups = BTreeSet::from_iter(ids.map(Arc::from));
        (!groups.is_empty())
            .then(|| Self::new(Status::Unknown, Fault::MaybeSkipped { cause, groups }))
    }

    /// Like `subjects`, but lists out-of-sync replicas by partition instead of by topic.
    pub fn subjects_by_partition(&self) -> Vec<Subject> {
        let Fault::Replicas {
            broker, partitions, ..
        } = &self.fault
        else {
            return self.subjects.clone();
        };
        let places = partitions.iter().map(|(topic, index)| (&**topic, *index));
        places
            .map(|place| subject_of_replica(*broker, place))
            .collect()
    }

    /// Whether this problem makes a restart unsafe, or makes its result impossible to check.
    pub fn blocks_restart(&self) -> bool {
        match &self.fault {
            Fault::TimesUnknown | Fault::NotCompared(_) | Fault::BrokersUnknown => true,
            Fault::Rollout(_) | Fault::Halted(_) | Fault::StillRunning(_) => true,
            fault => fault.harm().is_some_and(HarmKind::holds_restart),
        }
    }
}

impl Fault {
    /// `None` for missing data, and for a change to review.
    pub fn harm(&self) -> Option<HarmKind> {
        Some(match self {
            Self::Finding(finding) => finding.harm()?,
            Self::Topics { .. } => HarmKind::TopicLost,
            Self::Log {
                damage: LogDamage::Offline,
                ..
            } => HarmKind::TopicOffline,
            Self::Log { .. } => HarmKind::LogTruncated,
            Self::Deleted { .. } => HarmKind::RecordsDeleted,
            Self::Offsets { first, .. } if first.after.is_none() => HarmKind::OffsetLost,
            Self::Offsets { .. } => HarmKind::OffsetReset,
            Self::KaasBroker { .. } | Self::KafkaBroker { .. } => HarmKind::BrokerNotBack,
            Self::FewerReplicas { .. } => HarmKind::ReplicasReduced,
            Self::TransactionLost { .. } => HarmKind::TransactionStateLost,
            Self::UnlistedLeader { .. } => HarmKind::UnlistedLeader,
            Self::VolumeWentBack => HarmKind::VolumeWentBack,
            Self::OffsetsTopicGrown { .. } => HarmKind::OffsetsTopicGrown,
            Self::VotersRemoved { .. } => HarmKind::VotersRemoved,
            Self::Interrupted { .. } | Self::QuorumInterrupted { .. } => HarmKind::Interrupted,
            Self::Replicas { .. } => HarmKind::Replicas,
            Self::RestartedAgain { .. } => HarmKind::RestartedAgain,
            Self::DownTogether(_) => HarmKind::DownTogether,
            Self::Differs(_) if self.rank() == Rank::Danger => HarmKind::DangerousSetting,
            Self::ProducerIds { .. } => HarmKind::ProducerIdsReset,
            Self::SilentBroker { is_ready: true, .. } => HarmKind::NoCommits,
            Self::SilentBroker { .. } => HarmKind::Frozen,
            Self::Lagging(_) | Self::StreamsStopped(_) | Self::Halted(_) => HarmKind::Stalled,
            Self::Standstill(_) => HarmKind::PartitionStopped,
            Self::StillRunning(_) => HarmKind::OffsetsAtRisk,
            Self::Change { .. }
            | Self::MaybeSkipped { .. }
            | Self::Differs(_)
            | Self::Gap(_)
            | Self::NotCleared { .. }
            | Self::Rollout(_)
            | Self::TimesUnknown
            | Self::NotCompared(_)
            | Self::BrokersUnknown => return None,
        })
    }

    /// Its place among the changes to review.
    pub fn rank(&self) -> Rank {
        match self {
            Self::Differs(cause) => cause.first.rank(),
            Self::Standstill(_)
            | Self::Change {
                code: BACKLOG_VANISHED | CONTROLLER_UNSTABLE,
                ..
            } => Rank::Danger,
            _ => Rank::Unknown,
        }
    }

    /// Whether a broker, a controller or a replica is missing, as during any restart.
    pub fn is_outage(&self) -> bool {
        matches!(self, Self::Rollout(_)) || self.harm().is_some_and(HarmKind::is_outage)
    }

    /// The Kafka broker that is not back.
    pub const fn kafka_broker(&self) -> Option<u32> {
        match self {
            Self::KafkaBroker { id, .. } => Some(*id),
            _ => None,
        }
    }

    /// Whether it is a fact of the past, which no later copy undoes although a later write can hide it.
    pub fn is_loss(&self) -> bool {
        matches!(
            self,
            Self::Gap(_) | Self::NotCleared { .. } | Self::MaybeSkipped { .. }
        ) || self.harm().is_some_and(HarmKind::is_loss)
    }

    /// Whether records are gone, which no offset brings back.
    pub fn loses_records(&self) -> bool {
        self.harm().is_some_and(HarmKind::loses_records)
    }

    /// Its code, or the kind of its finding.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Finding(finding) => finding.kind.name(),
            Self::Differs(cause) => cause.first.codes()[0],
            Self::SilentBroker { is_ready: true, .. } => registry::GROUPS_STOPPED_COMMITTING.name(),
            _ => self.code(),
        }
    }

    pub const fn needs_interval(&self) -> bool {
        matches!(self, Self::Lagging(lagging) if matches!(lagging.case, Case::NoInterval))
    }

    pub fn code(&self) -> &'static str {
        match self {
            Self::Finding(finding) => finding.kind.alias(),
            Self::Lagging(lagging) => match lagging.case.status() {
                Status::Worse => CONSUMPTION_STOPPED,
                Status::Unknown => PROGRESS_UNKNOWN,
                Status::Changed => "lag-grew",
                Status::Known => "behind",
            },
            Self::SilentBroker { .. } => registry::BROKER_STOPPED_COMMITTING.code(),
            Self::Replicas { .. } => registry::UNDER_REPLICATED.code(),

            Self::Change { code, .. } => code,
            Self::MaybeSkipped { cause, .. } => match cause {
                Skip::Jump => BACKLOG_VANISHED,
                Skip::AddedPartitions => "partitions-added",
                Skip::UnreadPartitions => "partitions-unread",
            },
            Self::NotCleared { .. } => HarmKind::OffsetsAtRisk.code(),

            Self::Rollout(_) => ROLLOUT_UNFINISHED,
            Self::Interrupted {
                state: State::BelowMinIsr,
                ..
            } => registry::BELOW_MIN_ISR.code(),
            Self::Interrupted { .. } => registry::PARTITION_OFFLINE.code(),
            Self::QuorumInterrupted { .. } => registry::QUORUM_LOST.name(),
            Self::Gap(_) => "no-evidence",
            Self::Differs(cause) => cause.first.codes()[1],
            Self::TimesUnknown => "times-unknown",
            Self::NotCompared(_) => NOT_COMPARED,
            Self::BrokersUnknown => "brokers-unknown",
            Self::Offsets { .. }
            | Self::KaasBroker { .. }
            | Self::KafkaBroker { .. }
            | Self::Log { .. }
            | Self::Deleted { .. }
            | Self::ProducerIds { .. }
            | Self::Topics { .. }
            | Self::StreamsStopped(_)
            | Self::FewerReplicas { .. }
            | Self::TransactionLost { .. }
            | Self::UnlistedLeader { .. }
            | Self::VolumeWentBack
            | Self::OffsetsTopicGrown { .. }
            | Self::RestartedAgain { .. }
            | Self::DownTogether(_)
            | Self::Standstill(_)
            | Self::Halted(_)
            | Self::StillRunning(_)
            | Self::VotersRemoved { .. } => self.harm().map_or("", HarmKind::code),
        }
    }

    pub(super) fn subjects(&self) -> Vec<Subject> {
        let named = |field, name: &str| Subject::of(field, name).with(Field::Code, self.code());
        vec![match self {
            Self::Finding(finding) => return finding.subjects(),
            Self::Topics { names, .. } => {
                return names.iter().map(|name| named(Field::Topic, name)).collect();
            }
            Self::Halted(halted) => return halted.subjects(),
            Self::NotCleared { groups, .. } | Self::MaybeSkipped { groups, .. } => {
                return groups.iter().map(|id| named(Field::Group, id)).collect();
            }
            Self::StillRunning(ids) => {
                return ids.iter().map(|id| Subject::at_risk(id)).collect();
            }
            Self::Interrupted { partitions, .. } | Self::Standstill(partitions) => {
                let subject = |(topic, index): &(Arc<str>, u32)| {
                    named(Field::Topic, topic)
                        .in_partition(*index)
                        .naming_partition()
                };
                return partitions.iter().map(subject).collect();
            }
            Self::Offsets { first, .. } => first.subject(self.code()),
            Self::SilentBroker { id, .. } => {
                Subject::of(Field::Broker, &**id).of_kind(self.name(), self.code())
            }
            Self::KaasBroker { id, .. }
            | Self::ProducerIds { id, .. }
            | Self::RestartedAgain { id, .. } => named(Field::Broker, id),
            Self::Replicas {
                broker, partitions, ..
            } => {
                let topics = BTreeSet::from_iter(partitions.iter().map(|(topic, _)| topic));
                if topics.len() <= TOPICS_NAMED_MAX {
                    return topics
                        .into_iter()
                        .map(|topic| subject_of_replicas(*broker, Some(topic)))
                        .collect();
                }
                subject_of_replicas(*broker, None)
            }
            Self::KafkaBroker { id, .. } => named(Field::Broker, &id.to_string()),
            Self::TransactionLost { id, .. } => named(Field::Transaction, id),
            Self::UnlistedLeader { broker, .. } => named(Field::Broker, broker),
            // One entry accepts a broker's setting in all topics.
            Self::Differs(cause) if cause.differences().count() > TOPICS_NAMED_MAX => {
                Subject::of(Field::Code, self.code())
            }
            Self::Differs(cause) => return cause.differences().map(Difference::subject).collect(),
            Self::Log { topic, .. } | Self::FewerReplicas { topic, .. } => {
                named(Field::Topic, topic)
            }
            Self::Deleted { group, topic, .. } => {
                named(Field::Group, group).with(Field::Topic, topic.clone())
            }
            Self::Lagging(Lagging { group, topic, .. }) => {
                named(Field::Group, group).with(Field::Topic, topic.clone())
            }
            Self::NotCompared(group) | Self::StreamsStopped(group) => named(Field::Group, group),
            Self::Rollout(_)
            | Self::QuorumInterrupted { .. }
            | Self::TimesUnknown
            | Self::BrokersUnknown
            | Self::VolumeWentBack
            | Self::OffsetsTopicGrown { .. }
            | Self::VotersRemoved { .. }
            | Self::Gap(_)
            | Self::DownTogether(_)
            | Self::Change { .. } => Subject::of(Field::Code, self.code()),
        }]
    }

    /// The name of the affected broker, group, topic or transactional id, for the faults that are reported by one name.
    pub fn affected_name(&self) -> Option<String> {
        Some(match self {
            Self::KaasBroker { id, .. }
            | Self::SilentBroker { id, .. }
            | Self::RestartedAgain { id, .. }
            | Self::ProducerIds { id, .. } => id.clone(),
            Self::KafkaBroker { id, .. } | Self::Replicas { broker: id, .. } => id.to_string(),
            Self::Lagging(lagging) => quoted(&lagging.group),
            Self::StreamsStopped(group) => quoted(group),
            Self::TransactionLost { id, .. } => quoted(id),
            Self::Log { topic, .. } | Self::FewerReplicas { topic, .. } => topic.to_string(),
            _ => return None,
        })
    }
}
