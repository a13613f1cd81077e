//! The consumer rules that client events cite.
//!
//! `docs/RULES.md` lists each rule with a scenario that exercises it.

use crate::protocol::api::{ErrorCode, Response};
use crate::protocol::rules::{RuleRef, define_rules};

define_rules! {
    /// The consumer finds its coordinator, joins with the issued member id and requests its
    /// assignment.
    JOINS = "client-joins", "AbstractCoordinator.java";
    /// The consumer rejoins at its next poll. An eager consumer first revokes all partitions.
    REJOINS = "client-rejoins", "ConsumerCoordinator.java";
    /// The consumer waits for pending transactional offsets before it starts consuming.
    WAITS = "client-waits", "ConsumerCoordinator.java";
    /// With `auto.offset.reset=none`, a partition without a valid committed offset ends the application.
    NO_OFFSET = "client-no-offset", "SubscriptionState.java";
    /// The leader rejoins when partition counts change.
    SEES_TOPICS = "client-sees-topics", "ConsumerCoordinator.java";
    /// On UNKNOWN_MEMBER_ID, the consumer rejoins as a new member.
    UNKNOWN_MEMBER = "client-unknown-member", "AbstractCoordinator.java";
    /// On ILLEGAL_GENERATION, the consumer rejoins with its member id.
    ILLEGAL_GENERATION = "client-illegal-generation", "AbstractCoordinator.java";
    /// On NOT_COORDINATOR or a closed connection, the consumer rediscovers its coordinator after
    /// 100 ms.
    REDISCOVERS = "client-rediscovers", "AbstractCoordinator.java";
    /// On COORDINATOR_LOAD_IN_PROGRESS, the consumer retries after 100 ms. A commit for an unknown
    /// topic is dropped, and the next auto-commit follows after 100 ms.
    RETRIES = "client-retries", "AbstractCoordinator.java";
    /// FENCED_INSTANCE_ID and other non-retriable errors terminate the consumer.
    FATAL = "client-fatal", "AbstractCoordinator.java";
    /// A request times out after 30 s.
    REQUEST_TIMEOUT = "client-patience", "NetworkClient.java";
    /// The consumer rediscovers a coordinator that answers no heartbeat for a session timeout.
    SESSION_TIMEOUT = "client-session-timeout", "AbstractCoordinator.java";
    /// The consumer rejoins if its assignment has a topic that it does not subscribe to.
    REJECTS_ASSIGNMENT = "client-rejects-assignment", "ConsumerCoordinator.java";
    /// The consumer does not start unless its heartbeat interval is below its session timeout.
    INVALID_SETTINGS = "client-invalid-settings", "Heartbeat.java";
    /// Under the consumer protocol, the consumer commits, applies its new assignment and
    /// acknowledges it at its next poll.
    RECONCILES = "client-reconciles", "AbstractMembershipManager.java";
    /// Under the consumer protocol, a fenced or stale member drops its partitions and rejoins with
    /// its member id and epoch 0.
    LOSES_PARTITIONS = "client-loses-partitions", "AbstractMembershipManager.java";
    /// The application commits offsets in transactions. It aborts on a membership error and
    /// terminates if its producer is fenced.
    TRANSACTS = "client-transacts", "TransactionManager.java";
    /// With auto-commit, `close` first waits up to 30 s for a coordinator and for its commit.
    CLOSES = "client-closes", "ConsumerCoordinator.java";
    /// A dynamic member leaves the group when it closes or exceeds `max.poll.interval.ms`.
    LEAVES = "client-leaves", "AbstractCoordinator.java";
}

/// Returns the rule by which the consumer handles a response.
pub(super) fn of(response: &Response) -> &'static RuleRef {
    match response {
        Response::Disconnected => return REDISCOVERS,
        Response::InitProducerId(..)
        | Response::AddOffsetsToTxn(_)
        | Response::TxnOffsetCommit(_)
        | Response::EndTxn(_)
        | Response::WriteTxnMarkers(_) => return TRANSACTS,
        _ => {}
    }
    match response.error() {
        ErrorCode::None | ErrorCode::MemberIdRequired => JOINS,
        ErrorCode::RebalanceInProgress => REJOINS,
        ErrorCode::UnstableOffsetCommit => WAITS,
        ErrorCode::UnknownMemberId => UNKNOWN_MEMBER,
        ErrorCode::FencedMemberEpoch => LOSES_PARTITIONS,
        ErrorCode::IllegalGeneration => ILLEGAL_GENERATION,
        ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable => REDISCOVERS,
        ErrorCode::CoordinatorLoadInProgress
        | ErrorCode::UnknownTopicOrPartition
        | ErrorCode::StaleMemberEpoch => RETRIES,
        _ => FATAL,
    }
}
