//! The sentence of each fault.

use std::collections::BTreeSet;

use orrery_input::copy::Tool;
use orrery_model::base::cast::u32_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use super::consumption::{Case, Lagging};
use super::halted::Halted;
use super::problem::{Fault, Skip};
use crate::answer::{System, sentence, then};
use crate::evidence::changes::gaps::{Gap, Sign};
use crate::evidence::changes::progress::COMMIT_MS_MAX;
use crate::keys;
use crate::wording::{listed, listed_groups, listed_partitions, utc_time};

impl Fault {
    /// Like [`Self::message`], without the place in a file. It is then the same for each copy that has the fault.
    pub fn summary(&self) -> Message {
        match self {
            Self::Finding(finding) => finding.message.clone(),
            _ => self.message(),
        }
    }

    /// A sentence that names what is affected.
    pub fn message(&self) -> Message {
        match self {
            Self::Offsets { count, .. } => {
                sentence(self.named(keys::WORSE_OFFSETS).with("count", *count))
            }
            Self::KaasBroker {
                is_leaving: true, ..
            } => self.named(keys::WORSE_BROKER_LEAVING),
            Self::KaasBroker { .. } => self.named(keys::WORSE_KAAS_BROKER),
            Self::KafkaBroker { preferred, .. } => self
                .named(keys::WORSE_KAFKA_BROKER)
                .with("count", *preferred),
            Self::Log {
                damage,
                topic,
                partitions,
            } => {
                let items = listed_partitions(partitions.iter().map(|index| (&**topic, *index)));
                self.named(keys::WORSE_LOG_REASON)
                    .with("which", <&str>::from(damage))
                    .with("items", items)
            }
            Self::Deleted { is_seen: true, .. } => self.named(keys::WORSE_DELETED_REASON),
            Self::Deleted { .. } => self.named(keys::WORSE_BACKLOG_DELETED),
            Self::MaybeSkipped { cause, groups } => {
                let key = match cause {
                    Skip::Jump => keys::WORSE_JUMPED,
                    Skip::AddedPartitions => keys::WORSE_ADDED_PARTITIONS,
                    Skip::UnreadPartitions => keys::WORSE_UNREAD_PARTITIONS,
                };
                Message::new(key).with("items", listed_groups(groups).unwrap_or_default())
            }
            Self::NotCleared { groups, apart_ms } => Message::new(keys::WORSE_NOT_CLEARED)
                .with("items", listed_groups(groups).unwrap_or_default())
                .with("count", u32_of(groups.len()))
                .with("dated", u32::from(apart_ms.is_some()))
                .with("time", Vec::from_iter(apart_ms.map(duration::approximate))),
            Self::Finding(finding) => finding.cited(),
            Self::Lagging(lagging) => {
                let key = match lagging.case {
                    Case::NoOwner => keys::WORSE_NO_OWNER,
                    Case::NoInterval if lagging.asks_for_times => keys::WORSE_NO_TIMES,
                    Case::NoInterval => keys::WORSE_NO_INTERVAL,
                    Case::OldLag => keys::WORSE_OLD_LAG,
                    Case::Slower | Case::MaybeSlower => keys::WORSE_SLOWER,
                    Case::Uncommitted | Case::NeverCommits => keys::WORSE_UNCOMMITTED,
                    Case::Growing | Case::Behind => keys::WORSE_LAG,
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
            Self::Replicas { partitions, .. } => {
                let items =
                    listed_partitions(partitions.iter().map(|(topic, index)| (&**topic, *index)));
                self.named(keys::WORSE_REPLICAS).with("items", items)
            }
            Self::ProducerIds { .. } => self.named(keys::WORSE_NEXT_BLOCK),
            Self::Change { message, .. } => message.clone(),
            Self::Topics { .. } => self.named(keys::WORSE_TOPICS_REASON),
            Self::StreamsStopped(_) => self.named(keys::WORSE_STREAMS_EMPTY),
            Self::Rollout(rollout) => self.named(match rollout {
                _ if rollout.observed_generation < rollout.generation => keys::WORSE_ROLLOUT_NEW,
                _ if rollout.is_rolling() || rollout.replicas == rollout.desired_replicas => {
                    keys::WORSE_ROLLOUT_UPDATING
                }
                _ => keys::WORSE_ROLLOUT_SCALING,
            }),
            Self::Interrupted { .. } => self.named(keys::WORSE_INTERRUPTED_REASON),
            Self::QuorumInterrupted { is_certain: false } => keys::WORSE_QUORUM_SUSPECTED.into(),
            Self::QuorumInterrupted { .. } => keys::WORSE_QUORUM_INTERRUPTED_REASON.into(),
            Self::FewerReplicas { .. } => self.named(keys::WORSE_FEWER_REPLICAS_REASON),
            Self::TransactionLost { epochs: None, .. } => {
                self.named(keys::WORSE_TRANSACTION_REASON)
            }
            Self::TransactionLost {
                epochs: Some([high, low]),
                ..
            } => self
                .named(keys::WORSE_EPOCH_FELL)
                .with("high", high.to_string())
                .with("low", low.to_string()),
            Self::UnlistedLeader { .. } => self.named(keys::WORSE_UNLISTED_LEADER_REASON),
            Self::VolumeWentBack => keys::WORSE_WENT_BACK_REASON.into(),
            Self::OffsetsTopicGrown { .. } => self.named(keys::WORSE_GROWN_REASON),
            Self::VotersRemoved { .. } => self.named(keys::WORSE_VOTERS_REASON),
            Self::Gap(Gap {
                sign: Sign::IdleLog,
                ..
            }) => self.named(keys::WORSE_GAP),
            Self::Gap(_) => then(
                self.named(keys::WORSE_GAP),
                keys::WORSE_GAP_SLOW_HOST.into(),
            ),
            Self::Standstill(_) => self.named(keys::WORSE_STANDSTILL_REASON),
            Self::Halted(halted) => {
                let leader = halted.broker.map(|id| {
                    Message::new(keys::WORSE_HALTED_LEADER).with("broker", id.to_string())
                });
                leader
                    .into_iter()
                    .fold(self.named(keys::WORSE_HALTED_REASON), then)
            }
            Self::StillRunning(_) => self.named(keys::GUARD_STILL_RUNNING),
            Self::RestartedAgain { .. } => self.named(keys::WORSE_RESTARTED_REASON),
            Self::DownTogether(_) => self.named(keys::WORSE_DOWN_TOGETHER),
            Self::Differs(cause) => cause.message(),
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
            Self::KaasBroker { id, health, .. } => message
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
            Self::Deleted {
                group,
                topic,
                partitions,
                ..
            } => message
                .with("group", &**group)
                .with(
                    "count",
                    partitions
                        .values()
                        .fold(0, |sum: u64, count| sum.saturating_add(*count)),
                )
                .with(
                    "items",
                    listed_partitions(partitions.keys().map(|index| (&**topic, *index))),
                ),
            Self::SilentBroker { id, .. } => message.with("broker", id.as_str()),
            Self::RestartedAgain { id, count, system } => message
                .with("broker", id.as_str())
                .with("count", *count)
                .with("which", variant(*system)),
            Self::StillRunning(ids) => {
                message.with("items", listed_groups(ids).unwrap_or_default())
            }
            Self::DownTogether(ids) => message.with("items", listed(ids)),
            Self::Standstill(partitions) => message.with("count", u32_of(partitions.len())).with(
                "items",
                listed_partitions(partitions.iter().map(|(topic, index)| (&**topic, *index))),
            ),
            Self::Halted(Halted { places, ms, .. }) => {
                let partitions =
                    BTreeSet::from_iter(places.iter().map(|(_, topic, index)| (&**topic, *index)));
                message
                    .with(
                        "rest",
                        vec![groups_phrase(BTreeSet::from_iter(
                            places.iter().map(|(group, ..)| group),
                        ))],
                    )
                    .with("items", listed_partitions(partitions))
                    .with("time", vec![duration::approximate(ms - ms % 1_000)])
            }
            Self::Replicas { broker, .. } => message
                .with("broker", broker.to_string())
                .with("state", "lagging"),
            Self::ProducerIds { id, before, after } => message
                .with("broker", id.as_str())
                .with("high", before.to_string())
                .with("low", after.to_string()),
            Self::Topics {
                names,
                is_wiped,
                system,
            } => message
                .with("which", variant(*system))
                .with("count", u32_of(names.len()))
                .with("items", listed(names))
                .with("wiped", u32::from(*is_wiped)),
            Self::NotCompared(group) | Self::StreamsStopped(group) => {
                message.with("group", &**group)
            }
            Self::Rollout(rollout) => message
                .with("updated", rollout.updated_replicas)
                .with("count", rollout.replicas)
                .with("total", rollout.desired_replicas),
            Self::Interrupted { state, partitions } => {
                // Producers notice the partitions of their own topics.
                let mut places =
                    Vec::from_iter(partitions.iter().map(|(topic, index)| (&**topic, *index)));
                places.sort_by_key(|(topic, _)| *topic == OFFSETS_TOPIC);
                message
                    .with("count", u32_of(partitions.len()))
                    .with("state", <&str>::from(state))
                    .with("items", listed_partitions(places))
            }
            Self::FewerReplicas {
                topic,
                before,
                after,
                ..
            } => message
                .with("topic", &**topic)
                .with("before", *before)
                .with("after", *after),
            Self::TransactionLost { id, .. } => message.with("transaction", id.as_str()),
            Self::UnlistedLeader { broker, partitions } => message
                .with("broker", broker.as_str())
                .with("count", u32_of(partitions.len()))
                .with(
                    "items",
                    listed(
                        partitions
                            .iter()
                            .map(|(topic, index)| format!("{topic}/{index}")),
                    ),
                ),
            Self::OffsetsTopicGrown { before, after } => {
                message.with("before", *before).with("after", *after)
            }
            Self::VotersRemoved { before, after } => message
                .with("before", listed(before))
                .with("after", listed(after)),
            Self::Gap(Gap { sign, ms, until_ms }) => {
                let which = match sign {
                    Sign::Unanswered(Tool::Groups) => "groups",
                    Sign::Unanswered(Tool::Topics) => "topics",
                    Sign::Unanswered(Tool::Quorum) => "quorum",
                    Sign::IdleLog => "log",
                };
                message
                    .with("which", which)
                    .with("stamp", utc_time(*until_ms).unwrap_or_default())
                    .with("time", vec![duration::approximate(ms - ms % 1_000)])
            }
            Self::Finding(_)
            | Self::QuorumInterrupted { .. }
            | Self::Change { .. }
            | Self::NotCleared { .. }
            | Self::MaybeSkipped { .. }
            | Self::Differs(_)
            | Self::VolumeWentBack
            | Self::TimesUnknown
            | Self::BrokersUnknown => message,
        }
    }
}

const fn variant(system: System) -> &'static str {
    match system {
        System::Kaas => "kaas",
        System::Kafka => "kafka",
    }
}

/// The groups, for a sentence whose `items` are other names.
pub(super) fn groups_phrase(ids: impl IntoIterator<Item = impl AsRef<str>>) -> Message {
    Message::new(keys::DIFFERS_TEXT).with("items", listed_groups(ids).unwrap_or_default())
}
