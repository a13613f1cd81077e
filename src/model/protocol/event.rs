//! Events: every state change, with its cause and the rule that applied.
//!
//! Variant and field names appear in traces and JSON output, so renaming one is a breaking change.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Serialize, Serializer};

use crate::base::messages::Arg;
use crate::base::time::Millis;
use crate::protocol::Timer;
use crate::protocol::api::consumer_group::{GroupType, MemberState, ReconciliationState};
use crate::protocol::api::{ApiKey, ErrorCode};
use crate::protocol::group::GroupState;
use crate::protocol::rules::RuleId;

/// One state change. `Display` formats it as a trace line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, BorshSerialize, BorshDeserialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    /// Virtual time in ms.
    pub at: Millis,
    /// The broker on which the event occurred, if any.
    pub broker: Option<Arc<str>>,
    /// The simulated client on which the event occurred, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub client: Option<Arc<str>>,
    /// The affected group, if any.
    pub group: Option<Arc<str>>,
    /// The kind of event and its details.
    #[serde(flatten)]
    pub what: EventKind,
    /// The command, request or timer that triggered the event.
    pub because: Cause,
    /// The rule that applied.
    pub rule: RuleId,
}

/// The kind of an [`Event`], with its details.
#[derive(
    Clone,
    Debug,
    PartialEq,
    Eq,
    Serialize,
    strum::VariantNames,
    strum::IntoStaticStr,
    BorshSerialize,
    BorshDeserialize,
)]
#[serde(
    tag = "what",
    rename_all = "camelCase",
    rename_all_fields = "camelCase"
)]
pub enum EventKind {
    /// A broker process started with empty memory.
    BrokerStarted,
    /// A broker process stopped and lost its in-memory state.
    BrokerStopped,
    /// The broker announced its shutdown. It still serves requests.
    BrokerDrains,
    /// The broker's heartbeat stream to the controller closed.
    BrokerDisconnected,
    /// The broker's heartbeat stream to the controller opened.
    BrokerConnected,
    /// The broker was cut off from the controller and cluster metadata. Clients can still reach it.
    BrokerIsolated,
    /// The broker's isolation ended.
    BrokerRejoined,
    /// The broker registered an address that FindCoordinator can return.
    BrokerRegistered,
    /// The broker's address was removed.
    BrokerDeregistered,
    /// The broker began to omit groups from its status reports.
    ReportsQuiet {
        /// The omitted groups, or empty for all.
        groups: Vec<Arc<str>>,
    },
    /// The broker's status reports are complete again.
    ReportsTruthful,
    /// The broker acquired the controller lease.
    ControllerElected {
        /// The controller epoch, which counts lease transitions.
        #[serde(serialize_with = "crate::base::json::safe")]
        epoch: i64,
    },
    /// The controller computed a new assignment.
    Recomputed {
        /// The assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// The controller pinned the group to a broker with a new entry in `assignment.json`.
    EntryMinted {
        /// The selected broker, or empty if no broker is alive.
        to: Arc<str>,
        /// Epoch of the entry.
        epoch: u32,
    },
    /// The controller pinned a reported group to another broker because its broker is not alive.
    EntryRepicked {
        /// Broker of the old entry.
        from: Arc<str>,
        /// The selected broker, or empty if no broker is alive.
        to: Arc<str>,
        /// Epoch of the entry.
        epoch: u32,
    },
    /// The controller removed the group's entry from `assignment.json`.
    EntryRetired {
        /// Broker of the old entry.
        from: Arc<str>,
    },
    /// A file under `__cluster` was written.
    FileWritten {
        /// Path below `__cluster`.
        path: Arc<str>,
    },
    /// A write failed. The file keeps its previous content.
    FileWriteFailed {
        /// Path below `__cluster`.
        path: Arc<str>,
    },
    /// A file under `__cluster` was removed.
    FileRemoved {
        /// Path below `__cluster`.
        path: Arc<str>,
    },
    /// A write fault was injected.
    WritesFail {
        /// Path or `dir/*`.
        path: Arc<str>,
    },
    /// A write fault was cleared.
    WritesWork {
        /// Path or `dir/*`.
        path: Arc<str>,
    },
    /// The broker loaded a new assignment.
    AssignmentApplied {
        /// Controller epoch of the file.
        #[serde(serialize_with = "crate::base::json::safe")]
        epoch: i64,
        /// Version of the file.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// The broker rejected `assignment.json` and kept its current assignment.
    AssignmentRefused {
        /// Why the file was rejected.
        reason: RejectionReason,
    },
    /// The broker left bootstrap mode, in which it accepts every group, and now follows the
    /// assignment.
    SourceSwapped,
    /// The coordinator created the group in memory, without members.
    GroupCreated,
    /// The broker dropped a group that it no longer coordinates. kaas logs this.
    GroupLost {
        /// The new coordinator, if any.
        to: Option<Arc<str>>,
        /// Assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// The broker dropped a group without logging it, as under the rule variant `sweep: owned`.
    GroupRelinquished {
        /// Assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// The broker became the coordinator of a pinned group. kaas does not log gains by hash.
    GroupGained {
        /// The previous coordinator, if any.
        from: Option<Arc<str>>,
        /// Assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// A broker rejected a `touch` command for a group that it does not coordinate.
    JoinRefused,
    /// A topic was created, expanded or deleted.
    TopicChanged {
        /// Topic name.
        topic: Arc<str>,
        /// The partition count, or 0 if the topic was deleted.
        partitions: u32,
    },
    /// The broker sent a response.
    Answered {
        /// Name or number of the request.
        request: Arc<str>,
        /// The API, or `None` for a closed connection.
        #[serde(serialize_with = "serialize_api")]
        api: Option<ApiKey>,
        /// The first error in the response.
        error: ErrorCode,
        /// The values on which the rule decided.
        inputs: Inputs,
    },
    /// The coordinator deferred its response until other members join or sync.
    Parked {
        /// Name or number of the request.
        request: Arc<str>,
        /// The API.
        api: ApiKey,
    },
    /// The coordinator dropped a deferred request. The client gets no response while the broker
    /// runs.
    RequestForgotten {
        /// Name or number of the request.
        request: Arc<str>,
        /// The API.
        api: ApiKey,
    },
    /// The group changed state.
    StateChanged {
        /// The old state.
        from: GroupState,
        /// The new state.
        to: GroupState,
        /// The generation after the transition.
        generation: i32,
    },
    /// The coordinator issued an id to a pending member, which must rejoin with it.
    MemberIdGiven {
        /// The member id.
        member: Arc<str>,
    },
    /// A member was added to the group.
    MemberAdded {
        /// The member id.
        member: Arc<str>,
    },
    /// A static member rejoined under a new member id.
    MemberReplaced {
        /// The previous member id.
        old: Arc<str>,
        /// The new member id.
        member: Arc<str>,
    },
    /// A member or pending member was removed.
    MemberRemoved {
        /// The member id.
        member: Arc<str>,
    },
    /// A group leader was elected.
    LeaderChosen {
        /// The leader's member id.
        member: Arc<str>,
    },
    /// A protocol was selected for the new generation.
    ProtocolChosen {
        /// The protocol name.
        protocol: Arc<str>,
    },
    /// The deadline of the join phase was set. Except in the initial delay, the phase ends earlier
    /// once all members have joined.
    JoinPhaseEnds {
        /// Virtual time in ms.
        by: Millis,
    },
    /// The members, subscriptions or topics of a consumer group changed.
    GroupEpochBumped {
        /// The new group epoch.
        epoch: i32,
    },
    /// The coordinator computed a target assignment.
    TargetAssigned {
        /// The assignment epoch.
        epoch: i32,
        /// The assignor's name.
        #[borsh(deserialize_with = "crate::base::restore::text")]
        assignor: &'static str,
    },
    /// A member moved towards its target assignment.
    MemberReconciled {
        /// The member id.
        member: Arc<str>,
        /// The member epoch.
        epoch: i32,
        /// The member's state.
        state: ReconciliationState,
        /// The partitions that the member may consume.
        partitions: Vec<PartitionOffset>,
        /// The partitions that it must revoke.
        revoking: Vec<PartitionOffset>,
    },
    /// A static member left. Its partitions stay reserved until its session expires.
    StaticMemberLeft {
        /// The member id.
        member: Arc<str>,
    },
    /// A subscribed regex was resolved for the first time, or to other topics than before.
    RegexResolved {
        /// The pattern.
        regex: Arc<str>,
        /// The matching topics.
        topics: Vec<Arc<str>>,
    },
    /// The group changed its type.
    GroupConverted {
        /// The new type.
        to: GroupType,
    },
    /// Offsets were committed, loaded or added to a transaction.
    OffsetsStored {
        /// Partitions and their offsets.
        offsets: Vec<PartitionOffset>,
        /// The producer id, if the offsets are pending in a transaction.
        #[serde(serialize_with = "crate::base::json::digits")]
        producer: Option<i64>,
    },
    /// Committed offsets were removed.
    OffsetsRemoved {
        /// The partitions.
        offsets: Vec<PartitionOffset>,
    },
    /// A transaction that includes the group's offsets ended.
    TransactionEnded {
        /// The producer id.
        #[serde(serialize_with = "crate::base::json::digits")]
        producer: Option<i64>,
        /// `true` if the transaction committed, `false` if it aborted.
        commit: bool,
    },
    /// The rebalance timer fired with no JoinGroup pending. The rebalance continues without a
    /// deadline.
    RoundWithoutTimer,
    /// The group's offsets file failed to parse and was treated as missing.
    OffsetsIgnored,
    /// The group id does not map to a writable path, so its offsets exist only in memory.
    OffsetsUnstorable,
    /// The state of a transactional id was written to its slot file.
    TransactionChanged {
        /// The transactional id.
        transaction: Arc<str>,
        /// Kafka's name of the old state.
        #[borsh(deserialize_with = "crate::base::restore::text")]
        from: &'static str,
        /// Kafka's name of the new state.
        #[borsh(deserialize_with = "crate::base::restore::text")]
        to: &'static str,
        /// The producer's epoch.
        epoch: i16,
    },
    /// The group was deleted or expired.
    GroupRemoved,
    /// The broker unloaded the group after losing leadership of its offsets partition.
    GroupUnloaded,
    /// The broker loaded the group from its offsets partition.
    GroupLoaded {
        /// The group state.
        state: GroupState,
        /// The group's generation.
        generation: i32,
    },
    /// Partitions of `__consumer_offsets` changed leader.
    OffsetsLeaderChanged {
        /// The partitions.
        partitions: Vec<u32>,
        /// The new leader, if any.
        to: Option<Arc<str>>,
    },
    /// The client started polling.
    ClientStarted,
    /// The client closed, crashed or hit a fatal error.
    ClientEnded,
    /// The client stopped because another process took its instance id or transactional id.
    ClientFenced,
    /// The client's process or poll loop was paused.
    ClientPaused,
    /// The client resumed.
    ClientResumed,
    /// The client changed its subscription.
    ClientSubscribed,
    /// The client's topic metadata changed.
    TopicsSeen,
    /// The client discovered its coordinator.
    CoordinatorFound {
        /// The coordinator.
        by: Arc<str>,
    },
    /// The client marked its coordinator unknown.
    CoordinatorLost {
        /// The previous coordinator.
        by: Arc<str>,
    },
    /// The client received `REBALANCE_IN_PROGRESS` and must rejoin.
    ClientCalled {
        /// The responding broker.
        by: Arc<str>,
        /// The API.
        api: ApiKey,
    },
    /// The client received an error response. Consecutive identical errors produce one event.
    ClientRefused {
        /// The responding broker.
        by: Arc<str>,
        /// The API.
        api: ApiKey,
        /// The error name, or `DISCONNECTED` for a closed connection.
        #[borsh(deserialize_with = "crate::base::restore::text")]
        error: &'static str,
    },
    /// The client received a successful JoinGroup response.
    ClientJoined {
        /// The generation.
        generation: i32,
        /// Whether the client is the group leader.
        leads: bool,
    },
    /// A client that uses the consumer protocol changed its member state.
    ClientStateChanged {
        /// The old state.
        from: MemberState,
        /// The new state.
        to: MemberState,
        /// The member epoch.
        epoch: i32,
    },
    /// The client did not start because a setting is invalid.
    ClientMisconfigured {
        /// Kafka's name of the setting.
        #[borsh(deserialize_with = "crate::base::restore::text")]
        setting: &'static str,
        /// Its value, which may be the default.
        value: u32,
        /// The session timeout, which the value must be below.
        session_timeout_ms: u32,
    },
    /// The client rejected an assignment with a topic that it does not subscribe to.
    ClientAssignmentRejected {
        /// The whole assignment.
        partitions: Vec<PartitionOffset>,
    },
    /// The client has no valid committed offset, and its `auto.offset.reset` is `none`.
    ClientOffsetMissing {
        /// The partitions without one.
        partitions: Vec<PartitionOffset>,
    },
    /// The client stopped processing, and waits for its last commit before it ends.
    ClientClosing,
    /// The client left its group.
    ClientLeft,
    /// The client received its assignment.
    ClientAssigned {
        /// All partitions that the client now owns.
        partitions: Vec<PartitionOffset>,
    },
    /// The client revoked or lost partitions.
    PartitionsGivenUp {
        /// The partitions.
        partitions: Vec<PartitionOffset>,
    },
}

/// A topic partition with an optional offset.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, BorshSerialize, BorshDeserialize)]
pub struct PartitionOffset {
    /// Topic name.
    pub topic: Arc<str>,
    /// The partition index.
    pub partition: i32,
    /// The offset, for events that carry one.
    #[serde(serialize_with = "crate::base::json::digits")]
    pub offset: Option<i64>,
}

/// The named values on which a rule decided.
#[derive(Clone, Debug, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct Inputs(
    #[borsh(deserialize_with = "crate::base::restore::named")] pub Vec<(&'static str, Arg)>,
);

/// Serializes as an object. The keys are constants, never user data.
impl Serialize for Inputs {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(name, value)| (name, value)))
    }
}

/// Why a kaas broker rejected `assignment.json`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, BorshSerialize, BorshDeserialize)]
#[serde(rename_all = "kebab-case")]
pub enum RejectionReason {
    /// There is no file.
    Missing,
    /// The file is truncated or does not match the format.
    Unreadable,
    /// The file's controller epoch is below the lease epoch.
    StaleEpoch,
    /// The file has the loaded assignment's epoch and no higher version.
    NotNewer,
}

/// What triggered an event.
#[derive(
    Clone, Debug, PartialEq, Eq, Serialize, strum::VariantNames, BorshSerialize, BorshDeserialize,
)]
#[serde(
    tag = "cause",
    rename_all = "camelCase",
    rename_all_fields = "camelCase"
)]
pub enum Cause {
    /// An external command.
    Command,
    /// The controller computed a new assignment.
    Recompute {
        /// The assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// The controller noticed a change in the set of alive brokers.
    AliveSetChanged,
    /// A broker became controller.
    BecameController,
    /// A topic was created, expanded or deleted.
    TopicEvent,
    /// A broker polled the shared volume.
    FileRead,
    /// A broker loaded a new assignment.
    Applied {
        /// The assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        version: i64,
    },
    /// A client joined.
    Join,
    /// A request or its response.
    Request {
        /// Name or number of the request.
        request: Arc<str>,
    },
    /// A timer fired.
    Timer {
        /// The kind of timer.
        timer: Timer,
    },
}

impl EventKind {
    /// Returns the name used in traces and reports.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.into()
    }
}

impl Cause {
    /// Returns the timer that fired, if that is the cause.
    #[must_use]
    pub const fn timer(&self) -> Option<Timer> {
        match self {
            Self::Timer { timer } => Some(*timer),
            _ => None,
        }
    }
}

impl RejectionReason {
    /// Returns the name used in traces and reports.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Missing => "missing",
            Self::Unreadable => "unreadable",
            Self::StaleEpoch => "stale-epoch",
            Self::NotNewer => "not-newer",
        }
    }
}

fn serialize_api<S: Serializer>(api: &Option<ApiKey>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(api.map_or("", ApiKey::as_str))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn states_timers_and_apis_serialize_as_their_names() {
        let answered = |api| EventKind::Answered {
            request: "r".into(),
            api,
            error: ErrorCode::None,
            inputs: Inputs::default(),
        };
        let changed = EventKind::ClientStateChanged {
            from: MemberState::PrepareLeaving,
            to: MemberState::Leaving,
            epoch: 1,
        };
        let loaded = EventKind::GroupLoaded {
            state: GroupState::PreparingRebalance,
            generation: 1,
        };
        let converted = EventKind::GroupConverted {
            to: GroupType::Consumer,
        };
        for (what, field, name) in [
            (answered(Some(ApiKey::JoinGroup)), "api", "JoinGroup"),
            (answered(None), "api", ""),
            (changed, "from", "PREPARE_LEAVING"),
            (loaded, "state", "PreparingRebalance"),
            (converted, "to", "consumer"),
        ] {
            assert_eq!(serde_json::json!(what)[field], name);
        }
        let because = Cause::Timer {
            timer: Timer::MaxPollInterval,
        };
        assert_eq!(serde_json::json!(because)["timer"], "max-poll-interval");
    }
}
