//! The facts that explain an outcome, and the sentence for each.

use orrery_model::kaas::assignment::Health;
use std::sync::Arc;

use orrery_measure::answer::then;
use orrery_model::assignor::Assignor;
use orrery_model::base::cast::u64_of;
use orrery_model::base::duration;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::shown;
use orrery_model::base::time::Millis;
use orrery_model::client::{GroupProtocol, OffsetReset};
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::RejectionReason;
use orrery_scenario::Flavor;

use super::harms::SwitchedOff;
use super::offsets::Misread;
use super::words::{
    brokers, consumer_failure, consumers_from_first, count, groups, named, time, topics,
};
use crate::keys;

/// The reason of an answer, or one of its notes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Explanation {
    // Why offsets, records or consumers were harmed.
    OffsetsOverwritten,
    StagedElsewhere,
    AnsweredFromCache(Misread),
    Misconfigured,
    /// OffsetFetch fails with this error. `is_invalid` says that kaas cannot parse the offsets file.
    FetchRefused {
        group: Arc<str>,
        error: &'static str,
        is_invalid: bool,
    },
    NewPartitionsMissed,
    ResetToEnd {
        group: Arc<str>,
    },
    /// kaas cannot store the offsets of the group with this id.
    UnstorableId(Arc<str>),
    OffsetsExpired(Expiry, OffsetReset),
    /// This consumer has `auto.offset.reset=none`, and found no offset.
    NoOffset(Arc<str>),
    NoAutoCommit(Arc<str>),
    Uncommitted(Origin),
    UnsupportedProtocol,
    ConsumersFailed(Vec<Arc<str>>, ErrorCode),
    AssignorsDiffer {
        consumer: Arc<str>,
        offered: Vec<Assignor>,
        /// Those that all earlier members offer.
        common: Vec<Assignor>,
    },
    /// kaas completes a rebalance whose members share no assignor.
    NoAssignorChosen,
    UnknownAssignor(Arc<str>),
    /// A consumer with this protocol may not join the members that have the other.
    MigrationRefused(GroupProtocol),
    /// This consumer has joined with that instance id.
    InstanceTaken(Arc<str>, Arc<str>),
    /// The member of this consumer still has that instance id.
    InstanceHeld(Arc<str>, Arc<str>),

    // Why partitions were paused.
    Waited(Origin, Wait),
    StaticMember {
        consumer: Arc<str>,
        instance: Arc<str>,
        has_closed: bool,
        successor: Option<Successor>,
    },
    Eager(EagerRebalance),
    Startup,
    /// The possible causes of a harm that no single cause explains.
    Incidents(Vec<Origin>),
    MovesRebalance,
    MembersLostOnlyInKaas,
    Spared(Flavor),
    PollTimeout {
        consumer: Arc<str>,
        ms: u32,
    },

    // Why groups had no running coordinator.
    NoBroker,
    NoFailover(SwitchedOff),
    FailoverDelay(Flavor),
    Election(Millis),
    Unplaced {
        group: Arc<str>,
    },
    Leaderless {
        group: Arc<str>,
    },
    OnDeadBroker {
        group: Arc<str>,
        broker: Arc<str>,
    },
    OnUnknownBroker {
        group: Arc<str>,
        broker: Arc<str>,
    },

    // Why groups did not move.
    Pending,
    NoGroups,
    NoLiveBroker,
    BrokerHadNoGroups,
    AllPinned {
        groups: usize,
    },
    Pinned {
        groups: usize,
    },
    PinsHold {
        groups: usize,
        broker: Arc<str>,
    },
    SameHash,
    NoOffsetsPartitions,
    OutOfSync,
    AwaitsRecompute,
    AwaitsRead {
        moves: usize,
    },
    AssignmentIgnored(RejectionReason),
    Unchanged(Flavor),
    BrokersStayEmpty(Vec<Arc<str>>, Box<Self>),

    // Why groups moved, and what they left behind.
    /// The number of brokers before and after some were added.
    Rehashed(usize, usize),
    /// The hash selects this broker, which has this health, and so the fallback has decided.
    FellBack {
        broker: Arc<str>,
        health: Health,
        /// Whether the fallback depends on the slot alone, and has sent several groups to one broker.
        is_together: bool,
    },
    /// The hash selects this broker, which has started.
    Returned(Arc<str>),
    /// Pins have decided all moves, or else the hash and the fallback.
    Placed {
        by_pins: bool,
    },
    RehashedEarly {
        brokers: usize,
    },
    /// Brokers were removed, and this many groups have moved between those that remain.
    Shrunk {
        groups: usize,
        brokers: usize,
    },
    BrokersEmptied(Vec<Arc<str>>),
    Unpinned {
        group: Arc<str>,
        moved: Move,
    },
    Swept(Vec<Arc<str>>, Vec<Arc<str>>),
    Stale {
        copies: usize,
        on: Vec<Arc<str>>,
    },

    // How groups and their consumers reacted.
    Converted {
        group: Arc<str>,
        to: &'static str,
    },
    Reconciling {
        groups: usize,
    },
    Revoked {
        partitions: usize,
    },
    Consumers(Reaction, usize),

    // Two facts that are only stated together.
    Both(Box<Self>, Box<Self>),
}

/// Why Kafka has removed committed offsets of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Expiry {
    pub(super) group: Arc<str>,
    /// `offsets.retention.minutes`.
    pub(super) minutes: u32,
    /// Whether the group had no members. Otherwise, none of them subscribed to the topic.
    pub(super) was_empty: bool,
}

/// The consumer that started while a static member without a consumer was still in the group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Successor {
    Replaces(Arc<str>),
    /// It became a member beside the old one.
    Added(Arc<str>),
}

/// What members with an eager assignor have given up before they rejoined.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct EagerRebalance {
    pub(super) assignor: Assignor,
    pub(super) members: usize,
    pub(super) partitions: usize,
    pub(super) topics: Vec<Arc<str>>,
    /// Whether time has passed until a member got its next assignment.
    pub(super) has_paused: bool,
}

/// The root cause of a harm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Origin {
    pub(super) names: Vec<Arc<str>>,
    pub(super) fault: Fault,
}

/// What a consumer, a broker or a topic has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(super) enum Fault {
    Join,
    Subscription,
    Close,
    Crash,
    Freeze,
    Stall,
    Network,
    Batch,
    /// Its batches have outlasted `max.poll.interval.ms`.
    Overrun,
    Revocation,
    Outage,
    Move,
    Restart,
    Topic,
}

/// What a group has waited for. If several waits explain a pause, the variant declared last is
/// reported, because it would have blocked the group even without the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(super) enum Wait {
    Heartbeat {
        is_classic: bool,
    },
    /// A member that does not poll, and has not been removed.
    Owner,
    Poll,
    InitialDelay,
    /// The first rebalance after kaas has lost the members.
    Rebuild,
    Coordinator,
    PollTimeout(u32),
    Session {
        is_classic: bool,
        ms: u32,
    },
    /// A static member does not leave when its poll interval expires, so its session must expire too.
    PollAndSession {
        poll_ms: u32,
        is_classic: bool,
        ms: u32,
    },
    /// The session of a member that has rejoined. kaas does not end a rebalance when it removes the one that has not.
    Expiry,
    RebalanceTimeout,
    Metadata,
    /// Any consumer that polls.
    Consumer,
}

impl Origin {
    fn named_in(self, key: Key, flavor: Flavor) -> Message {
        let names = match self.fault {
            Fault::Outage | Fault::Move | Fault::Restart => flavor.broker_names(&self.names),
            _ => self.names,
        };
        let fault = match self.fault {
            Fault::Move if names.is_empty() => "any-move",
            fault => fault.into(),
        };
        let origin = Message::new(keys::OUTCOME_WHY_ORIGIN)
            .with("names", consumers_from_first(&names))
            .with("fault", fault);
        Message::new(key).with("origin", vec![origin])
    }
}

/// The former and the present coordinator of a group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Move {
    pub(super) from: Arc<str>,
    pub(super) to: Arc<str>,
}

/// What has happened to some consumers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reaction {
    Joining,
    Joined,
    Rejoining,
    Rejoined,
    CarriedOn,
    Expired,
    Removed,
}

impl Reaction {
    /// `None` if it has happened to no consumer.
    pub(super) fn of(self, consumers: usize) -> Option<Explanation> {
        (consumers > 0).then_some(Explanation::Consumers(self, consumers))
    }
}

impl Explanation {
    pub(super) fn and(self, next: Self) -> Self {
        Self::Both(self.into(), next.into())
    }

    /// What remains without the rebalance that follows a move. `None` if it does not mention that.
    pub(super) fn without_rebalance(&self) -> Option<Self> {
        match self {
            Self::Both(first, next) if **next == Self::MovesRebalance => Some(Self::clone(first)),
            Self::Both(first, next) => Some(first.without_rebalance()?.and(Self::clone(next))),
            _ => None,
        }
    }

    /// The fact that the others add to.
    pub(super) fn first(&self) -> &Self {
        match self {
            Self::Both(first, _) => first.first(),
            only => only,
        }
    }

    pub(super) fn message(self, flavor: Flavor) -> Message {
        let of_group = |key, group: &str| Message::new(key).with("group", shown(group));
        let on_broker =
            |key, id: &str| Message::new(key).with("broker", shown(&flavor.broker_name(id)));
        let brokers = |ids: &[Arc<str>]| brokers(&flavor.broker_names(ids));
        let in_system = |key, flavor: Flavor| Message::new(key).with("system", flavor.as_str());
        match self {
            Self::OffsetsOverwritten => keys::OUTCOME_WHY_LOST.into(),
            Self::StagedElsewhere => keys::OUTCOME_WHY_DROPPED.into(),
            Self::AnsweredFromCache(Misread { broker, answered, stored }) => {
                on_broker(keys::OUTCOME_WHY_MISREAD, &broker)
                    .with("answered", answered.to_string())
                    .with("stored", stored.to_string())
            }
            Self::Misconfigured => keys::OUTCOME_WHY_UNSTARTED.into(),
            Self::FetchRefused { group, error, is_invalid } => {
                named(keys::OUTCOME_WHY_NO_POSITION, &group)
                    .with("error", error)
                    .with("file", if is_invalid { "invalid" } else { "valid" })
            }
            Self::NewPartitionsMissed => keys::OUTCOME_WHY_MISSED.into(),
            Self::ResetToEnd { group } => named(keys::OUTCOME_WHY_SKIPPED, &group),
            Self::UnstorableId(group) => named(keys::OUTCOME_WHY_UNSTORABLE, &group),
            Self::OffsetsExpired(expiry, policy) => {
                let policy = match policy {
                    OffsetReset::Earliest => "earliest",
                    OffsetReset::Latest => "latest",
                    OffsetReset::None => "none",
                };
                named(keys::OUTCOME_WHY_EXPIRED, &expiry.group)
                    .with("minutes", expiry.minutes.to_string())
                    .with("members", if expiry.was_empty { "none" } else { "some" })
                    .with("policy", policy)
            }
            Self::NoOffset(consumer) => named(keys::OUTCOME_WHY_NO_OFFSET, &consumer),
            Self::NoAutoCommit(consumer) => named(keys::OUTCOME_WHY_NO_COMMIT, &consumer),
            Self::Uncommitted(Origin { names, fault: Fault::Move | Fault::Restart }) => {
                Message::new(keys::OUTCOME_WHY_REPEATED_KAAS).with("names", brokers(&names))
            }
            Self::Uncommitted(origin) => origin.named_in(keys::OUTCOME_WHY_REPEATED, flavor),
            Self::UnsupportedProtocol => keys::OUTCOME_UNSUPPORTED.into(),
            Self::ConsumersFailed(ids, error) => consumer_failure(&ids, error),
            Self::AssignorsDiffer { consumer, offered, common } => {
                let names =
                    |all: Vec<Assignor>| Vec::from_iter(all.into_iter().map(Assignor::as_str));
                named(keys::OUTCOME_WHY_ASSIGNORS, &consumer)
                    .with("offered", names(offered).join(", "))
                    .with("common", names(common).join(", "))
            }
            Self::NoAssignorChosen => keys::OUTCOME_WHY_NO_ASSIGNOR.into(),
            Self::UnknownAssignor(name) => named(keys::OUTCOME_WHY_UNKNOWN_ASSIGNOR, &name),
            Self::MigrationRefused(protocol) => {
                Message::new(keys::OUTCOME_WHY_MIGRATION).with("protocol", protocol.as_str())
            }
            Self::InstanceTaken(by, instance) => {
                named(keys::OUTCOME_WHY_INSTANCE_TAKEN, &by).with("instance", shown(&instance))
            }
            Self::InstanceHeld(by, instance) => {
                named(keys::OUTCOME_WHY_INSTANCE_HELD, &by).with("instance", shown(&instance))
            }
            Self::StaticMember { consumer, instance, has_closed, successor } => {
                let member = named(keys::OUTCOME_WHY_STATIC, &consumer)
                    .with("instance", shown(&instance))
                    .with("end", if has_closed { "close" } else { "crash" });
                let successor = match (successor, flavor) {
                    (None, Flavor::Kaas) => return member,
                    (None, Flavor::Kafka) => keys::OUTCOME_STATIC_VACANT.into(),
                    (Some(Successor::Replaces(id)), _) => named(keys::OUTCOME_STATIC_REPLACED, &id),
                    (Some(Successor::Added(id)), _) => {
                        named(keys::OUTCOME_STATIC_ADDED, &id).with("system", flavor.as_str())
                    }
                };
                then(member, successor)
            }
            Self::Eager(eager) => count(keys::OUTCOME_EAGER, eager.partitions)
                .with("assignor", eager.assignor.as_str())
                .with("members", u64_of(eager.members))
                .with("topics", topics(&eager.topics))
                .with("pause", if eager.has_paused { "some" } else { "none" }),
            Self::Waited(origin, wait) => {
                let (is_classic, ms) = match wait {
                    Wait::Session { is_classic, ms }
                    | Wait::PollAndSession { is_classic, ms, .. } => (is_classic, ms),
                    Wait::Heartbeat { is_classic } => (is_classic, 0),
                    Wait::PollTimeout(ms) => (true, ms),
                    _ => (true, 0),
                };
                let poll_ms = match wait {
                    Wait::PollAndSession { poll_ms, .. } => poll_ms,
                    _ => 0,
                };
                origin
                    .named_in(keys::OUTCOME_WHY_WAITED, flavor)
                    .with("poll", duration::exact_seconds(poll_ms.into()))
                    .with("wait", <&str>::from(wait))
                    .with("prefix", if is_classic { "" } else { "group.consumer." })
                    .with("seconds", duration::exact_seconds(ms.into()))
            }
            Self::Incidents(all) => all
                .into_iter()
                .map(|one| one.named_in(keys::OUTCOME_INCIDENT, flavor))
                .fold(keys::OUTCOME_INCIDENTS.into(), then),
            Self::MovesRebalance => keys::OUTCOME_MOVES_REBALANCE.into(),
            Self::Startup => keys::OUTCOME_WHY_STARTUP.into(),
            Self::MembersLostOnlyInKaas => keys::OUTCOME_WHY_KAAS_WORSE.into(),
            Self::Spared(flavor) => {
                Message::new(keys::OUTCOME_WHY_SPARED).with("system", flavor.name())
            }
            Self::PollTimeout { consumer, ms } => named(keys::OUTCOME_POLL_TIMEOUT, &consumer)
                .with("seconds", duration::exact_seconds(ms.into())),
            Self::NoBroker => keys::OUTCOME_WHY_NO_BROKER.into(),
            Self::NoFailover(off) => off.named_in(keys::OUTCOME_SWITCHED_OFF),
            Self::FailoverDelay(flavor) => in_system(keys::OUTCOME_WHY_OUTAGE, flavor),
            Self::Election(ms) => Message::new(keys::OUTCOME_ELECTION).with("time", vec![time(ms)]),
            Self::Unplaced { group } => of_group(keys::OUTCOME_UNPLACED, &group),
            Self::Leaderless { group } => of_group(keys::OUTCOME_LEADERLESS, &group),
            Self::OnDeadBroker { group, broker } => {
                on_broker(keys::OUTCOME_ON_DEAD, &broker).with("group", shown(&group))
            }
            Self::OnUnknownBroker { group, broker } => {
                on_broker(keys::OUTCOME_ON_UNKNOWN, &broker).with("group", shown(&group))
            }
            Self::Pending => keys::OUTCOME_PENDING.into(),
            Self::NoGroups => keys::OUTCOME_NO_GROUPS.into(),
            Self::NoLiveBroker => keys::OUTCOME_NO_LIVE_BROKER.into(),
            Self::BrokerHadNoGroups => keys::OUTCOME_HAD_NO_GROUPS.into(),
            Self::AllPinned { groups } => count(keys::OUTCOME_ALL_PINNED, groups),
            Self::Pinned { groups } => count(keys::OUTCOME_PINNED, groups),
            Self::PinsHold { groups, broker } => {
                count(keys::OUTCOME_PIN_HOLDS, groups).with("broker", shown(&broker))
            }
            Self::SameHash => keys::OUTCOME_SAME_HASH.into(),
            Self::NoOffsetsPartitions => keys::OUTCOME_NO_OFFSETS_PARTITIONS.into(),
            Self::OutOfSync => keys::OUTCOME_OUT_OF_SYNC.into(),
            Self::AwaitsRecompute => keys::OUTCOME_AWAITS_RECOMPUTE.into(),
            Self::AwaitsRead { moves } => count(keys::OUTCOME_AWAITS_READ, moves),
            Self::AssignmentIgnored(rejection) => Message::new(match rejection {
                RejectionReason::Missing | RejectionReason::Unreadable => keys::OUTCOME_UNREADABLE,
                RejectionReason::StaleEpoch => keys::OUTCOME_STALE_EPOCH,
                RejectionReason::NotNewer => keys::OUTCOME_NOT_NEWER,
            }),
            Self::Unchanged(flavor) => in_system(keys::OUTCOME_UNCHANGED, flavor),
            Self::BrokersStayEmpty(ids, why) => count(keys::OUTCOME_STAY_EMPTY, ids.len())
                .with("brokers", brokers(&ids))
                .with("reason", vec![why.message(flavor)]),
            Self::Rehashed(before, after) => {
                count(keys::OUTCOME_REHASHED, after).with("before", u64_of(before))
            }
            Self::FellBack { broker, health, is_together } => {
                let text = Message::new(keys::OUTCOME_FELL_BACK)
                    .with("broker", shown(&broker))
                    .with("health", health.as_str());
                is_together
                    .then(|| keys::OUTCOME_FELL_BACK_TOGETHER.into())
                    .into_iter()
                    .fold(text, then)
            }
            Self::Returned(broker) => {
                Message::new(keys::OUTCOME_RETURNED).with("broker", shown(&broker))
            }
            Self::Placed { by_pins: true } => keys::OUTCOME_PLACED_BY_PINS.into(),
            Self::Placed { by_pins: false } => keys::OUTCOME_PLACED_BY_HASH.into(),
            Self::RehashedEarly { brokers } => count(keys::OUTCOME_REHASHED_EARLY, brokers),
            Self::Shrunk { groups, brokers } => {
                count(keys::OUTCOME_SHRUNK, groups).with("brokers", u64_of(brokers))
            }
            Self::BrokersEmptied(ids) => {
                Message::new(keys::OUTCOME_EMPTIED).with("brokers", brokers(&ids))
            }
            Self::Unpinned { group, moved } => named(keys::OUTCOME_UNPINNED, &group)
                .with("previous", shown(&moved.from))
                .with("coordinator", shown(&moved.to)),
            Self::Swept(ids, by) => Message::new(keys::OUTCOME_SWEPT)
                .with("groups", groups(&ids))
                .with("brokers", brokers(&by)),
            Self::Stale { copies, on } => {
                count(keys::OUTCOME_STALE, copies).with("brokers", brokers(&on))
            }
            Self::Converted { group, to } => {
                named(keys::OUTCOME_CONVERTED, &group).with("type", to)
            }
            Self::Reconciling { groups } => count(keys::OUTCOME_RECONCILING, groups),
            Self::Revoked { partitions } => count(keys::OUTCOME_REVOKED, partitions),
            Self::Consumers(reaction, consumers) => {
                let key = match reaction {
                    Reaction::Joining => keys::OUTCOME_JOINING,
                    Reaction::Joined => keys::OUTCOME_JOINED,
                    Reaction::Rejoining => keys::OUTCOME_REJOINING,
                    Reaction::Rejoined => keys::OUTCOME_REJOINED,
                    Reaction::CarriedOn => keys::OUTCOME_CARRIED_ON,
                    Reaction::Expired => keys::OUTCOME_EXPIRED,
                    Reaction::Removed => keys::OUTCOME_REMOVED,
                };
                count(key, consumers)
            }
            Self::Both(first, next) => then(first.message(flavor), next.message(flavor)),
        }
    }
}
