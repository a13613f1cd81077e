//! The rules of the classic coordinator, as far as an answer or an event names them.
//!
//! `docs/MODEL.md` has a line for each, with the scenario that fails without it.

use crate::protocol::rules::{RuleRef, stated};

stated! {
    /// A broker that is down or dies closes its connections.
    CONNECTION = "connection", "SocketServer.scala";
    /// An empty or missing group id is refused where groups have members.
    GROUP_ID = "group-id", "GroupCoordinatorService.java isGroupIdNotEmpty";
    /// Only the leader of the group's offsets partition answers.
    LEADS_PARTITION = "leads-partition", "CoordinatorRuntime.java";
    /// Nothing is answered while the partition is read; heartbeats are waved through.
    LOADING = "loading", "CoordinatorRuntime.java, GroupCoordinatorService.java heartbeat";
    /// A group is created by a newcomer only.
    GROUP_EXISTS = "group-exists", "GroupMetadataManager.java getOrMaybeCreateClassicGroup";
    /// The session timeout is within the broker's bounds.
    SESSION_BOUNDS = "session-bounds", "GroupCoordinatorService.java joinGroup";
    /// group.max.size counts parked joins while preparing, members otherwise.
    MAX_SIZE = "max-size", "GroupMetadataManager.java acceptJoiningMember";
    /// One protocol at least that all members support, and the same protocol type.
    COMMON_PROTOCOL = "common-protocol", "ClassicGroup.java supportsProtocols";
    /// KIP-394: a dynamic newcomer first gets an id (v4 and later).
    MEMBER_ID_REQUIRED = "member-id-required", "GroupMetadataManager.java classicGroupJoinNewDynamicMember";
    /// An id that was given out and not used is forgotten after the session timeout.
    PENDING_MEMBER = "pending-member", "GroupMetadataManager.java removePendingMemberAndUpdateClassicGroup";
    /// A newcomer with an id given out, with an instance id, or before v4 becomes a member.
    NEW_MEMBER = "new-member", "GroupMetadataManager.java addMemberThenRebalanceOrCompleteJoin";
    /// An instance id must be known, and belong to the member id; then the member id must be known.
    IDENTITY = "identity", "ClassicGroup.java validateMember";
    /// The generation must be the present one.
    GENERATION = "generation", "GroupMetadataManager.java, ClassicGroup.java validateOffsetCommit";
    /// Joining again: the leader always rebalances, others if their protocols changed.
    REJOIN = "rejoin", "GroupMetadataManager.java classicGroupJoinExistingMember";
    /// KIP-345: a known instance id without member id takes the old member's place.
    STATIC_REPLACEMENT = "static-replacement", "GroupMetadataManager.java updateStaticMemberThenRebalanceOrCompleteJoin";
    /// A group that was Empty waits for others, in steps, as long as some arrive.
    INITIAL_DELAY = "initial-delay", "GroupMetadataManager.java tryCompleteInitialRebalanceElseSchedule";
    /// A rebalance cancels parked syncs and waits for everybody up to the longest rebalance timeout.
    REBALANCE = "rebalance", "GroupMetadataManager.java prepareRebalance";
    /// The join phase ends: absent dynamic members go, a generation begins.
    JOIN_PHASE = "join-phase", "GroupMetadataManager.java completeClassicGroupJoin";
    /// Most votes among the protocols that all support; a tie goes to the one voted for first.
    VOTE = "vote", "ClassicGroup.java selectProtocol";
    /// A leader that did not join again loses its office.
    LEADER = "leader", "ClassicGroup.java maybeElectNewJoinedLeader";
    /// The leader's assignments make the group Stable and release everybody.
    SYNC = "sync", "GroupMetadataManager.java classicGroupSyncToClassicGroup";
    /// KAFKA-12890: whoever does not sync within a rebalance timeout goes.
    SYNC_DEADLINE = "sync-deadline", "GroupMetadataManager.java expirePendingSync";
    /// A heartbeat is fine in CompletingRebalance, and a call to join again in PreparingRebalance.
    HEARTBEAT = "heartbeat", "GroupMetadataManager.java classicGroupHeartbeatToClassicGroup";
    /// Silence for a session timeout ends a membership, except while a join or sync is parked.
    SESSION = "session", "GroupMetadataManager.java expireClassicGroupMemberHeartbeat";
    /// Leavers go first, then one rebalance step for all.
    LEAVE = "leave", "GroupMetadataManager.java classicGroupLeaveToClassicGroup";
    /// Commits: outside of a group only while it is Empty, from members never in CompletingRebalance.
    COMMIT = "commit", "ClassicGroup.java validateOffsetCommit";
    /// offset.metadata.max.bytes counts UTF-16 units.
    METADATA_SIZE = "metadata-size", "OffsetMetadataManager.java isMetadataInvalid";
    /// Partitions that the cluster does not have never reach the coordinator.
    KNOWN_PARTITION = "known-partition", "KafkaApis.scala";
    /// Offsets of a transaction show when it commits, unless a later commit is there.
    TRANSACTION = "transaction", "OffsetMetadataManager.java replayEndTransactionMarker";
    /// Reading offsets needs no membership; requireStable refuses partitions of open transactions.
    FETCH = "fetch", "OffsetMetadataManager.java fetchOffsets";
    /// KIP-211: what expires depends on state, protocol type and subscription.
    EXPIRY = "expiry", "ClassicGroup.java offsetExpirationCondition, OffsetMetadataManager.java cleanupExpiredOffsets";
    /// Deleting: only groups without members, only offsets of topics not subscribed to.
    DELETE = "delete", "ClassicGroup.java validateDeleteGroup, validateOffsetDelete";
    /// Offsets go with their topic.
    TOPIC_DELETED = "topic-deleted", "OffsetMetadataManager.java onPartitionsDeleted";
    /// What a broker tells of its groups.
    DESCRIBE = "describe", "GroupMetadataManager.java describeGroups, listGroups";
    /// abs(String.hashCode) modulo the offsets partitions; its leader coordinates.
    FIND = "find", "GroupCoordinatorService.java partitionFor, KafkaApis.scala";
    /// Losing a partition: its groups are gone from memory, parked requests are sent away.
    UNLOAD = "unload", "GroupMetadataManager.java onUnloaded";
    /// Gaining a partition: groups are what was stored last, sessions start anew.
    LOAD = "load", "GroupMetadataManager.java replay, onLoaded";
    /// A write of a broker that no longer leads is void.
    FENCED_WRITE = "fenced-write", "CoordinatorRuntime.java, offsets.commit.timeout.ms";
}
