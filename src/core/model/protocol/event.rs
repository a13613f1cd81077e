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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Event {
    /// Virtual time in ms.
    pub at: Millis,
    /// The broker on which the event occurred, if any.
    pub broker: Option<Arc<str>>,
    /// The simulated client on which the event occurred, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub client: Option<Arc<str>>,
    /// The affected group, if any.
    pub group: Option<Arc<str>>,
    /// The kind of event and its details.
    #[serde(flatten)]
    pub what: EventKind,
    /// The command, request or timer that triggered the event.
    pub because: Cause,
    /// The rule that applied.
    #[cfg_attr(feature = "typescript", ts(type = "RuleId"))]
    pub rule: RuleId,
}

/// An event as scripts get it.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ClusterEvent {
    #[serde(flatten)]
    event: Event,
    /// Its line in a trace.
    text: String,
}

impl From<Event> for ClusterEvent {
    fn from(event: Event) -> Self {
        let text = event.to_string();
        Self { event, text }
    }
}

/// The kind of an [`Event`], with its details. Each comment starts with where the kind occurs: in kaas, in Apache Kafka,
/// in both, or in a simulated consumer of either.
#[derive(
    Clone,
    Debug,
    PartialEq,
    Eq,
    Serialize,
    strum::VariantNames,
    strum::IntoStaticStr,
    strum::EnumDiscriminants,
    BorshSerialize,
    BorshDeserialize,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[strum_discriminants(name(EventName), derive(strum::EnumMessage, strum::VariantArray))]
#[serde(tag = "what", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum EventKind {
    /// Both: A broker started with empty memory.
    BrokerStarted,
    /// Both: A broker was killed or shut down, and lost its memory. No further event reports the groups that it held.
    BrokerStopped,
    /// Both: A broker announced its shutdown or was demoted. It still serves requests.
    BrokerDrains,
    /// kaas: A broker's heartbeat stream to the controller closed.
    BrokerDisconnected,
    /// kaas: A broker's heartbeat stream to the controller opened.
    BrokerConnected,
    /// Both: The step `isolate` cut a broker off from the controller. Clients still reach it.
    BrokerIsolated,
    /// Both: The step `rejoin` ended a broker's isolation.
    BrokerRejoined,
    /// Both: A broker was added to the cluster.
    BrokerRegistered,
    /// Both: A broker was removed from the cluster.
    BrokerDeregistered,
    /// kaas: After the step `quiet`, a broker's reports omit these groups, or all if the list is empty.
    ReportsQuiet {
        /// The omitted groups, or empty for all.
        groups: Vec<Arc<str>>,
    },
    /// kaas: After the step `report`, a broker's reports are complete again.
    ReportsTruthful,
    /// kaas: A broker acquired the Lease and became the controller.
    ControllerElected {
        /// The controller epoch, which counts lease transitions.
        #[serde(serialize_with = "crate::base::json::safe")]
        #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
        epoch: i64,
    },
    /// kaas: The controller computed a new assignment.
    Recomputed {
        /// The assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
        version: i64,
    },
    /// kaas: The controller pinned a group that had no pin. The step `pin` gives only `fileWritten`.
    EntryMinted {
        /// The selected broker, or empty if no broker is alive.
        to: Arc<str>,
        /// Epoch of the entry.
        epoch: u32,
    },
    /// kaas: The controller moved a pin away from a broker that is not alive.
    EntryRepicked {
        /// Broker of the old entry.
        from: Arc<str>,
        /// The selected broker, or empty if no broker is alive.
        to: Arc<str>,
        /// Epoch of the entry.
        epoch: u32,
    },
    /// kaas: The controller removed a group's pin.
    EntryRetired {
        /// Broker of the old entry.
        from: Arc<str>,
    },
    /// kaas: A file under `__cluster` was written.
    FileWritten {
        /// Path below `__cluster`.
        path: Arc<str>,
    },
    /// kaas: A write failed, and the file keeps its content.
    FileWriteFailed {
        /// Path below `__cluster`.
        path: Arc<str>,
    },
    /// kaas: A file under `__cluster` was removed.
    FileRemoved {
        /// Path below `__cluster`.
        path: Arc<str>,
    },
    /// kaas: The step `writeFails` made writes fail.
    WritesFail {
        /// Path or `dir/*`.
        path: Arc<str>,
    },
    /// kaas: The step `writeWorks` let writes succeed again.
    WritesWork {
        /// Path or `dir/*`.
        path: Arc<str>,
    },
    /// kaas: A broker loaded a new assignment.json. Its sweep follows.
    AssignmentApplied {
        /// Controller epoch of the file.
        #[serde(serialize_with = "crate::base::json::safe")]
        #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
        epoch: i64,
        /// Version of the file.
        #[serde(serialize_with = "crate::base::json::safe")]
        #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
        version: i64,
    },
    /// kaas: A broker rejected assignment.json, and keeps the one that it has.
    AssignmentRefused {
        /// Why the file was rejected.
        reason: RejectionReason,
    },
    /// kaas: After the step `hotSwap`, a bootstrapping broker follows the assignment instead of accepting every group.
    SourceSwapped,
    /// Both: A coordinator created a group in memory, without members.
    GroupCreated,
    /// kaas: The sweep dropped a group from `broker`, which no longer coordinates it. Kafka's equivalent is `groupUnloaded`.
    GroupLost {
        /// The new coordinator, if any.
        to: Option<Arc<str>>,
        /// Assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
        version: i64,
    },
    /// kaas: Only with the faulty `rules: { sweep: "owned" }`, whose sweep drops a group without logging it. The real sweep gives `groupLost`.
    GroupRelinquished {
        /// Assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
        version: i64,
    },
    /// kaas: A broker became the coordinator of a pinned group. A group that is placed by hash moves without this event.
    GroupGained {
        /// The previous coordinator, if any.
        from: Option<Arc<str>>,
        /// Assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
        version: i64,
    },
    /// kaas: Only for the step `touch`: the broker does not coordinate the group. A rejected JoinGroup gives `answered`.
    JoinRefused,
    /// Both: A topic was created, expanded or, with 0 partitions, deleted.
    TopicChanged {
        /// Topic name.
        topic: Arc<str>,
        /// The partition count, or 0 if the topic was deleted.
        partitions: u32,
    },
    /// Both: A broker sent a response.
    Answered {
        /// Name or number of the request.
        request: Arc<str>,
        /// The API, or `None` for a closed connection.
        #[serde(serialize_with = "serialize_api")]
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        api: Option<ApiKey>,
        /// The first error in the response.
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        error: ErrorCode,
        /// The values on which the rule decided.
        #[cfg_attr(feature = "typescript", ts(type = "MessageArgs"))]
        inputs: Inputs,
    },
    /// Both: A coordinator deferred its response to a request.
    Parked {
        /// Name or number of the request.
        request: Arc<str>,
        /// The API.
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        api: ApiKey,
    },
    /// kaas: The coordinator dropped a deferred request, which gets no response.
    RequestForgotten {
        /// Name or number of the request.
        request: Arc<str>,
        /// The API.
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        api: ApiKey,
    },
    /// Both: A group changed its state, such as from `Stable` to `PreparingRebalance`.
    StateChanged {
        /// The old state.
        from: GroupState,
        /// The new state.
        to: GroupState,
        /// The generation after the transition.
        generation: i32,
    },
    /// Kafka: The coordinator issued an id with which a new member must join again.
    MemberIdGiven {
        /// The member id.
        member: Arc<str>,
    },
    /// Both: A member was added to a group.
    MemberAdded {
        /// The member id.
        member: Arc<str>,
    },
    /// Kafka: A static member rejoined under a new member id.
    MemberReplaced {
        /// The previous member id.
        old: Arc<str>,
        /// The new member id.
        member: Arc<str>,
    },
    /// Both: A member left or timed out.
    MemberRemoved {
        /// The member id.
        member: Arc<str>,
    },
    /// Both: A member became the leader of a classic group.
    LeaderChosen {
        /// The leader's member id.
        member: Arc<str>,
    },
    /// Both: An assignor was selected for the new generation of a classic group.
    ProtocolChosen {
        /// The protocol name.
        protocol: Arc<str>,
    },
    /// Both: The deadline of a join phase was set, in virtual ms. The phase has not ended yet.
    JoinPhaseEnds {
        /// Virtual time in ms.
        by: Millis,
    },
    /// Kafka: Only under the consumer protocol: the members, subscriptions or topics of a group changed.
    GroupEpochBumped {
        /// The new group epoch.
        epoch: i32,
    },
    /// Kafka: Only under the consumer protocol: the coordinator computed a target assignment.
    TargetAssigned {
        /// The assignment epoch.
        epoch: i32,
        /// The assignor's name.
        #[borsh(deserialize_with = "crate::base::restore::text")]
        assignor: &'static str,
    },
    /// Kafka: Only under the consumer protocol: a member moved towards its target assignment.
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
    /// Kafka: Only under the consumer protocol: a static member left, and its partitions stay reserved.
    StaticMemberLeft {
        /// The member id.
        member: Arc<str>,
    },
    /// Kafka: Only under the consumer protocol: a subscribed regex matches other topics than before.
    RegexResolved {
        /// The pattern.
        regex: Arc<str>,
        /// The matching topics.
        topics: Vec<Arc<str>>,
    },
    /// Kafka: A group changed between the classic and the consumer protocol.
    GroupConverted {
        /// The new type.
        to: GroupType,
    },
    /// Both: Offsets were committed, loaded or added to a transaction.
    OffsetsStored {
        /// Partitions and their offsets.
        offsets: Vec<PartitionOffset>,
        /// The producer id, if the offsets are pending in a transaction.
        #[serde(serialize_with = "crate::base::json::digits")]
        #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
        producer: Option<i64>,
    },
    /// Both: Committed offsets were removed.
    OffsetsRemoved {
        /// The partitions.
        offsets: Vec<PartitionOffset>,
    },
    /// Both: A transaction with a group's offsets committed or aborted.
    TransactionEnded {
        /// The producer id.
        #[serde(serialize_with = "crate::base::json::digits")]
        #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
        producer: Option<i64>,
        /// `true` if the transaction committed, `false` if it aborted.
        commit: bool,
    },
    /// kaas: The rebalance timer fired with no JoinGroup pending, so the rebalance continues without a deadline.
    RoundWithoutTimer,
    /// kaas: A group's offsets file could not be parsed, and is treated as missing.
    OffsetsIgnored,
    /// kaas: A group id is no valid file name, so its offsets exist only in memory.
    OffsetsUnstorable,
    /// kaas: The state of a transactional id was written to its slot file.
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
    /// Both: A group was deleted or has expired. For a group that moves, see `groupLost` and `groupUnloaded`.
    GroupRemoved,
    /// Kafka: A broker dropped a group because it no longer leads the group's offsets partition.
    GroupUnloaded,
    /// Kafka: A new coordinator loaded a group from its offsets partition.
    GroupLoaded {
        /// The group state.
        state: GroupState,
        /// The group's generation.
        generation: i32,
    },
    /// Kafka: Partitions of `__consumer_offsets` have another leader, or none.
    OffsetsLeaderChanged {
        /// The partitions.
        partitions: Vec<u32>,
        /// The new leader, if any.
        to: Option<Arc<str>>,
    },
    /// Consumer: It started polling.
    ClientStarted,
    /// Consumer: It closed, crashed or had a fatal error.
    ClientEnded,
    /// Consumer: It stopped because another process took its instance id or transactional id.
    ClientFenced,
    /// Consumer: The step `pause` froze its process or its poll loop. A pause in a rebalance starts with `partitionsGivenUp`.
    ClientPaused,
    /// Consumer: The step `resume` ended its pause.
    ClientResumed,
    /// Consumer: The step `subscribe` changed its subscription.
    ClientSubscribed,
    /// Consumer: Its metadata of the topics changed.
    TopicsSeen,
    /// Consumer: FindCoordinator named a broker, which may still be down.
    CoordinatorFound {
        /// The coordinator.
        by: Arc<str>,
    },
    /// Consumer: It marked its coordinator as unknown.
    CoordinatorLost {
        /// The previous coordinator.
        by: Arc<str>,
    },
    /// Consumer: It received REBALANCE_IN_PROGRESS and must rejoin.
    ClientCalled {
        /// The responding broker.
        by: Arc<str>,
        /// The API.
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        api: ApiKey,
    },
    /// Consumer: It received another error response, or lost its connection.
    ClientRefused {
        /// The responding broker.
        by: Arc<str>,
        /// The API.
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        api: ApiKey,
        /// The error name, or `DISCONNECTED` for a closed connection.
        #[borsh(deserialize_with = "crate::base::restore::text")]
        error: &'static str,
    },
    /// Consumer: Only under the classic protocol: its JoinGroup succeeded.
    ClientJoined {
        /// The generation.
        generation: i32,
        /// Whether the client is the group leader.
        leads: bool,
    },
    /// Consumer: Only under the consumer protocol: its member state changed.
    ClientStateChanged {
        /// The old state.
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        from: MemberState,
        /// The new state.
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        to: MemberState,
        /// The member epoch.
        epoch: i32,
    },
    /// Consumer: It did not start because a setting is invalid.
    ClientMisconfigured {
        /// Kafka's name of the setting.
        #[borsh(deserialize_with = "crate::base::restore::text")]
        setting: &'static str,
        /// Its value, which may be the default.
        value: u32,
        /// The session timeout, which the value must be below.
        session_timeout_ms: u32,
    },
    /// Consumer: It rejected an assignment with a topic that it does not subscribe to.
    ClientAssignmentRejected {
        /// The whole assignment.
        partitions: Vec<PartitionOffset>,
    },
    /// Consumer: It has no valid committed offset, and its `autoOffsetReset` is `"none"`.
    ClientOffsetMissing {
        /// The partitions without one.
        partitions: Vec<PartitionOffset>,
    },
    /// Consumer: It stopped processing, and waits for its last commit before it ends.
    ClientClosing,
    /// Consumer: It left its group.
    ClientLeft,
    /// Consumer: It received its assignment, and now owns these partitions.
    ClientAssigned {
        /// All partitions that the client now owns.
        partitions: Vec<PartitionOffset>,
    },
    /// Consumer: It revoked or lost these partitions.
    PartitionsGivenUp {
        /// The partitions.
        partitions: Vec<PartitionOffset>,
    },
}

/// A topic partition with an optional offset.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, BorshSerialize, BorshDeserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "EventOffset"))]
pub struct PartitionOffset {
    /// Topic name.
    pub topic: Arc<str>,
    /// The partition index.
    pub partition: i32,
    /// The offset, for events that carry one.
    #[serde(serialize_with = "crate::base::json::digits")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(tag = "cause", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Cause {
    /// An external command.
    Command,
    /// The controller computed a new assignment.
    Recompute {
        /// The assignment version.
        #[serde(serialize_with = "crate::base::json::safe")]
        #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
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
        #[cfg_attr(feature = "typescript", ts(type = "number | string"))]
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
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        timer: Timer,
    },
}

impl EventKind {
    /// Returns the name used in traces and reports.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.into()
    }

    /// Whether it reports a response or a write. Running consumers cause these even while nothing changes.
    #[must_use]
    pub const fn is_traffic(&self) -> bool {
        matches!(
            self,
            Self::Answered { .. } | Self::OffsetsStored { .. } | Self::FileWritten { .. }
        )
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
        let loaded =
            EventKind::GroupLoaded { state: GroupState::PreparingRebalance, generation: 1 };
        let converted = EventKind::GroupConverted { to: GroupType::Consumer };
        for (what, field, name) in [
            (answered(Some(ApiKey::JoinGroup)), "api", "JoinGroup"),
            (answered(None), "api", ""),
            (changed, "from", "PREPARE_LEAVING"),
            (loaded, "state", "PreparingRebalance"),
            (converted, "to", "consumer"),
        ] {
            assert_eq!(serde_json::json!(what)[field], name);
        }
        let because = Cause::Timer { timer: Timer::MaxPollInterval };
        assert_eq!(serde_json::json!(because)["timer"], "max-poll-interval");
    }
}
