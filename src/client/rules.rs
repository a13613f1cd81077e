//! What consumers do, as far as an event names it.
//!
//! `docs/MODEL.md` has a line for each, with the scenario that fails without it.

use crate::protocol::api::{ErrorCode, Response};
use crate::protocol::rules::{RuleRef, stated};

stated! {
    /// It asks for its coordinator, joins with the id that it is given, asks for its assignment.
    JOINS = "client-joins", "AbstractCoordinator.java";
    /// It joins at its next poll when told to, and gives up everything before, unless it is cooperative.
    REJOINS = "client-rejoins", "ConsumerCoordinator.java";
    /// It waits for open transactions before it begins.
    WAITS = "client-waits", "ConsumerCoordinator.java";
    /// The leader joins again when partition counts have changed.
    SEES_TOPICS = "client-sees-topics", "ConsumerCoordinator.java";
    /// UNKNOWN_MEMBER_ID: it begins anew.
    UNKNOWN_MEMBER = "client-unknown-member", "AbstractCoordinator.java";
    /// ILLEGAL_GENERATION: it joins again under its id.
    ILLEGAL_GENERATION = "client-illegal-generation", "AbstractCoordinator.java";
    /// NOT_COORDINATOR and broken connections: it asks again after 100 ms.
    REDISCOVERS = "client-rediscovers", "AbstractCoordinator.java";
    /// COORDINATOR_LOAD_IN_PROGRESS: the same request after 100 ms. A commit for a topic that is not there
    /// is dropped, and the next one that it makes by itself comes after 100 ms.
    RETRIES = "client-retries", "AbstractCoordinator.java";
    /// FENCED_INSTANCE_ID ends it, and so do errors that no retry mends.
    FATAL = "client-fatal", "AbstractCoordinator.java";
    /// It gives a request up after 30 s.
    PATIENCE = "client-patience", "NetworkClient.java";
    /// It commits its offsets in transactions: what its member may not commit it aborts, and a fenced one ends it.
    TRANSACTS = "client-transacts", "TransactionManager.java";
    /// A dynamic member leaves when it stops, and when its application is away for too long.
    LEAVES = "client-leaves", "AbstractCoordinator.java";
}

/// What it makes of an answer.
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
        ErrorCode::IllegalGeneration => ILLEGAL_GENERATION,
        ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable => REDISCOVERS,
        ErrorCode::CoordinatorLoadInProgress | ErrorCode::UnknownTopicOrPartition => RETRIES,
        _ => FATAL,
    }
}
