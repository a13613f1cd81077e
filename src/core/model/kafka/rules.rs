//! The rules of Kafka's group coordinator that responses and events cite.
//!
//! `docs/RULES.md` lists each rule with a scenario that exercises it.

use crate::protocol::rules::{RuleRef, define_rules};

define_rules! {
    /// A broker that stops or is down closes its connections.
    CONNECTION = "connection", "SocketServer.scala";
    /// Membership APIs, TxnOffsetCommit and OffsetDelete reject an empty group id.
    GROUP_ID = "group-id", "GroupCoordinatorService.java isGroupIdNotEmpty";
    /// Only the leader of the group's offsets partition serves its requests.
    LEADS_PARTITION = "leads-partition", "CoordinatorRuntime.java";
    /// While the partition loads, requests fail with COORDINATOR_LOAD_IN_PROGRESS, but heartbeats
    /// succeed.
    LOADING = "loading", "CoordinatorRuntime.java, GroupCoordinatorService.java heartbeat";
    /// Only a JoinGroup without a member id, a heartbeat with epoch 0, or a commit without a
    /// generation creates a group.
    GROUP_EXISTS = "group-exists", "GroupMetadataManager.java getOrMaybeCreateClassicGroup";
    /// The session timeout must be within the broker's bounds.
    SESSION_BOUNDS = "session-bounds", "GroupCoordinatorService.java joinGroup";
    /// `group.max.size` limits pending joins in PreparingRebalance, and members otherwise.
    MAX_SIZE = "max-size", "GroupMetadataManager.java acceptJoiningMember";
    /// A member needs the group's protocol type and a protocol that all members support.
    COMMON_PROTOCOL = "common-protocol", "ClassicGroup.java supportsProtocols";
    /// From v4, a new dynamic member receives an id and must rejoin with it (KIP-394).
    MEMBER_ID_REQUIRED = "member-id-required", "GroupMetadataManager.java classicGroupJoinNewDynamicMember";
    /// An issued member id expires if it is not used within the session timeout.
    PENDING_MEMBER = "pending-member", "GroupMetadataManager.java removePendingMemberAndUpdateClassicGroup";
    /// A new member is added if it has an issued id or an instance id, or uses a version below 4.
    NEW_MEMBER = "new-member", "GroupMetadataManager.java addMemberThenRebalanceOrCompleteJoin";
    /// The instance id must be known and match the member id; then the member id must be known.
    IDENTITY = "identity", "ClassicGroup.java validateMember";
    /// The request must carry the group's current generation.
    GENERATION = "generation", "GroupMetadataManager.java, ClassicGroup.java validateOffsetCommit";
    /// A rejoin starts a rebalance if the member's protocols changed or it leads a Stable group.
    REJOIN = "rejoin", "GroupMetadataManager.java classicGroupJoinExistingMember";
    /// A JoinGroup with a known instance id and no member id replaces that static member (KIP-345).
    STATIC_REPLACEMENT = "static-replacement", "GroupMetadataManager.java updateStaticMemberThenRebalanceOrCompleteJoin";
    /// A previously Empty group extends its initial delay in steps while new members keep arriving.
    INITIAL_DELAY = "initial-delay", "GroupMetadataManager.java tryCompleteInitialRebalanceElseSchedule";
    /// A rebalance fails pending SyncGroup requests and waits for all members, up to the longest
    /// rebalance timeout.
    REBALANCE = "rebalance", "GroupMetadataManager.java prepareRebalance";
    /// Completing the join phase removes dynamic members that did not rejoin and starts a
    /// generation.
    JOIN_PHASE = "join-phase", "GroupMetadataManager.java completeClassicGroupJoin";
    /// The commonly supported protocol with the most votes is selected; the first voted for wins a
    /// tie.
    VOTE = "vote", "ClassicGroup.java selectProtocol";
    /// A leader that has not rejoined is replaced by a member that has.
    LEADER = "leader", "ClassicGroup.java maybeElectNewJoinedLeader";
    /// The leader's SyncGroup makes the group Stable and completes all pending SyncGroup requests.
    SYNC = "sync", "GroupMetadataManager.java classicGroupSyncToClassicGroup";
    /// A member that sends no SyncGroup within the rebalance timeout is removed (KAFKA-12890).
    SYNC_DEADLINE = "sync-deadline", "GroupMetadataManager.java expirePendingSync";
    /// Heartbeat succeeds in CompletingRebalance and returns REBALANCE_IN_PROGRESS in
    /// PreparingRebalance.
    HEARTBEAT = "heartbeat", "GroupMetadataManager.java classicGroupHeartbeatToClassicGroup";
    /// A member is removed when its session times out, unless its JoinGroup or SyncGroup is
    /// pending.
    SESSION = "session", "GroupMetadataManager.java expireClassicGroupMemberHeartbeat";
    /// LeaveGroup removes all listed members, then starts or advances the rebalance once.
    LEAVE = "leave", "GroupMetadataManager.java classicGroupLeaveToClassicGroup";
    /// A joining heartbeat needs a rebalance timeout, a subscription and an empty list of
    /// partitions; an assignor must be enabled.
    HEARTBEAT_FIELDS = "heartbeat-fields", "GroupCoordinatorService.java throwIfConsumerGroupHeartbeatRequestIsInvalid";
    /// The response carries the assignment only if it changed or the request had all fields.
    CONSUMER_HEARTBEAT = "consumer-heartbeat", "GroupMetadataManager.java consumerGroupHeartbeat";
    /// A heartbeat needs the member's epoch, or its previous epoch and only assigned partitions.
    MEMBER_EPOCH = "member-epoch", "GroupMetadataManager.java throwIfConsumerGroupMemberEpochIsInvalid";
    /// The group epoch rises when a member is removed, or a subscription, a subscribed topic or the
    /// assignor changes.
    GROUP_EPOCH = "group-epoch", "GroupMetadataManager.java updateSubscriptionMetadata";
    /// A heartbeat recomputes an outdated target assignment, at most once per assignment interval.
    TARGET_ASSIGNMENT = "target-assignment", "GroupMetadataManager.java maybeUpdateTargetAssignment";
    /// A member revokes partitions before its epoch advances, and receives a partition only after
    /// its previous owner has released it.
    RECONCILIATION = "reconciliation", "CurrentAssignmentBuilder.java";
    /// A member that does not revoke, rejoin or sync within its rebalance timeout is removed.
    REBALANCE_TIMEOUT = "rebalance-timeout", "GroupMetadataManager.java scheduleConsumerGroupRebalanceTimeout";
    /// A static member is replaced only after it has left with epoch -2, unless it or its successor
    /// is classic.
    INSTANCE_RELEASE = "instance-release", "GroupMetadataManager.java getOrMaybeSubscribeStaticConsumerGroupMember";
    /// The coordinator resolves RE2 patterns after a heartbeat, more than 10 s after it last did.
    REGEX = "regex", "GroupMetadataManager.java maybeUpdateRegularExpressions";
    /// A commit needs an epoch between the assignment of its partitions and the member's current
    /// epoch.
    COMMIT_EPOCH = "commit-epoch", "ConsumerGroup.java validateOffsetCommit";
    /// A joining ConsumerGroupHeartbeat converts a classic group; its members keep their
    /// partitions.
    UPGRADE = "upgrade", "GroupMetadataManager.java convertToConsumerGroup";
    /// In a consumer group, a classic member reconciles by rejoining alone, as a follower.
    CLASSIC_MEMBER = "classic-member", "GroupMetadataManager.java classicGroupJoinToConsumerGroup";
    /// A consumer group becomes classic when only classic members remain, or when it is Empty and
    /// gets a JoinGroup.
    DOWNGRADE = "downgrade", "GroupMetadataManager.java convertToClassicGroup";
    /// Non-members can commit only while the group is Empty; members cannot commit in
    /// CompletingRebalance.
    COMMIT = "commit", "ClassicGroup.java validateOffsetCommit";
    /// `offset.metadata.max.bytes` counts UTF-16 code units.
    METADATA_SIZE = "metadata-size", "OffsetMetadataManager.java isMetadataInvalid";
    /// Unknown partitions are rejected before the request reaches the coordinator.
    KNOWN_PARTITION = "known-partition", "KafkaApis.scala";
    /// Transactional offsets become visible on commit, unless a later commit has superseded them.
    TRANSACTION = "transaction", "OffsetMetadataManager.java replayEndTransactionMarker";
    /// OffsetFetch needs no membership; `requireStable` rejects partitions with pending
    /// transactional offsets.
    FETCH = "fetch", "OffsetMetadataManager.java fetchOffsets";
    /// Offset expiry depends on the group's state, protocol type and subscription (KIP-211).
    EXPIRY = "expiry", "ClassicGroup.java offsetExpirationCondition, OffsetMetadataManager.java cleanupExpiredOffsets";
    /// Only Empty groups, and only offsets of unsubscribed topics, can be deleted.
    DELETE = "delete", "ClassicGroup.java validateDeleteGroup, validateOffsetDelete";
    /// Deleting a topic deletes its offsets.
    TOPIC_DELETED = "topic-deleted", "OffsetMetadataManager.java onPartitionsDeleted";
    /// DescribeGroups and ListGroups report the groups of the broker's loaded partitions.
    DESCRIBE = "describe", "GroupMetadataManager.java describeGroups, listGroups";
    /// The coordinator is the leader of offsets partition `abs(groupId.hashCode()) % partitions`.
    FIND = "find", "GroupCoordinatorService.java partitionFor, KafkaApis.scala";
    /// A broker that loses a partition unloads its groups and fails their pending requests with
    /// NOT_COORDINATOR.
    UNLOAD = "unload", "GroupMetadataManager.java onUnloaded";
    /// A broker that gains a partition restores its groups from their latest records and restarts
    /// all sessions.
    LOAD = "load", "GroupMetadataManager.java replay, onLoaded";
    /// A write by a broker that is no longer the leader times out and has no effect.
    FENCED_WRITE = "fenced-write", "CoordinatorRuntime.java, offsets.commit.timeout.ms";
    /// Below `min.insync.replicas`, writes take effect in memory but their responses time out.
    MIN_ISR = "min-isr", "CoordinatorRuntime.java, min.insync.replicas";
    /// When a leader's session expires or it shuts down, the first running replica in the ISR takes
    /// over. A partition without one waits for an eligible leader replica or for its last leader.
    ELECTION = "election", "broker.session.timeout.ms, controlled.shutdown.enable";
    /// Leadership returns to a partition's first replica at the next imbalance check.
    PREFERRED_LEADER = "preferred-leader", "auto.leader.rebalance.enable, leader.imbalance.check.interval.seconds";
}
