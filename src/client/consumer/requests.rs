//! Requests in flight: sending, timeouts, response dispatch and error handling.

use std::sync::Arc;

use super::events::{Because, Why};
use super::{Consumer, End, NO_GENERATION, Next, Pause, RETRY_MS, interval};
use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::client::bill::Refusal;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::api::{ErrorCode, Request, Response};

/// A request awaiting its response.
#[derive(Clone, Debug)]
pub(super) struct Open {
    pub(super) number: u64,
    pub(super) broker: Arc<str>,
    /// The API name.
    pub(super) rpc: &'static str,
    pub(super) asked: Asked,
    /// The member id and generation at the time of sending.
    pub(super) who: (Arc<str>, i32),
    pub(super) expires: Millis,
}

/// The purpose of a request, which determines how its response is handled.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Asked {
    Coordinator,
    Join,
    Sync,
    Heartbeat,
    Leave,
    /// An explicit commit by the application.
    Commit(Vec<(Partition, i64)>),
    /// A commit of the current positions.
    AutoCommit(Vec<(Partition, i64)>),
    Offsets,
    Transaction,
}

/// A request that a consumer is ready to send.
#[derive(Clone, Debug)]
pub(in crate::client) struct Post {
    /// The consumer's own sequence number, which identifies the response.
    pub(in crate::client) number: u64,
    pub(in crate::client) broker: Arc<str>,
    pub(in crate::client) version: i16,
    pub(in crate::client) request: Request,
}

impl Consumer {
    /// Registers a request as in flight and returns it for sending.
    pub(super) fn ask(
        &mut self,
        now: Millis,
        broker: &Arc<str>,
        request: Request,
        asked: Asked,
    ) -> Post {
        self.requests += 1;
        let patience = match asked {
            Asked::Join => interval(self.settings.max_poll_interval_ms) + JOIN_EXTRA_MS,
            _ => REQUEST_TIMEOUT_MS,
        };
        self.open.push(Open {
            number: self.requests,
            broker: broker.clone(),
            rpc: request.name(),
            asked,
            who: (self.member_id.clone(), self.generation),
            expires: now.saturating_add(patience),
        });
        Post {
            number: self.requests,
            broker: broker.clone(),
            version: version(&request),
            request,
        }
    }

    pub(super) fn awaits(&self, asked: &Asked) -> bool {
        self.open.iter().any(|open| open.asked == *asked)
    }

    /// Treats a timed-out request as a closed connection.
    pub(super) fn give_up_waiting(&mut self, now: Millis) {
        if let Some(late) = self.open.iter().find(|open| open.expires <= now).cloned() {
            let why = Why::new(now, Because::Timer("request-timeout"), rules::PATIENCE);
            self.lose_coordinator(&late, why);
        }
    }

    /// Returns whether the process can read responses.
    pub(in crate::client) fn reads(&self) -> bool {
        self.pause != Some(Pause::Process)
    }

    /// Handles the response to request `number`.
    pub(in crate::client) fn receive(
        &mut self,
        number: u64,
        response: &Response,
        around: &ClusterMetadata<'_>,
    ) {
        let Some(at) = self.open.iter().position(|open| open.number == number) else {
            return;
        };
        let open = self.open.remove(at);
        let now = around.now;
        let why = Why::new(now, Because::Answer(number), rules::of(response));
        let refusal = Refusal::of(&open.broker, open.rpc, response);
        self.hear(open.rpc, refusal, why);
        // The member id or generation may have changed since the request was sent.
        let is_present = open.who == (self.member_id.clone(), self.generation);
        match (response, &open.asked) {
            (_, Asked::Transaction) => self.transacted(response, around, why),
            (Response::Disconnected, _) => {
                self.keep_for_later(&open.asked, now);
                self.lose_coordinator(&open, why);
            }
            (Response::FindCoordinator(found), _) => self.found(found, around, why),
            (Response::JoinGroup(joined), _) => match joined.error_code {
                ErrorCode::None if is_present => self.joined(joined, around, why),
                ErrorCode::None => {}
                ErrorCode::MemberIdRequired => self.member_id = joined.member_id.clone(),
                error => self.fail(error, &open, why),
            },
            (Response::SyncGroup(synced), _) => match synced.error_code {
                ErrorCode::None if is_present => self.synced(&synced.assignment, why),
                ErrorCode::None => {}
                error => self.fail(error, &open, why),
            },
            (Response::OffsetFetch(groups), _) => {
                let offsets = groups.iter().flat_map(|group| &group.topics);
                match response.error() {
                    ErrorCode::None => self.held.start(offsets, now),
                    ErrorCode::UnstableOffsetCommit => self.retry_at = now + RETRY_MS,
                    error => self.fail(error, &open, why),
                }
            }
            (_, Asked::Commit(offsets) | Asked::AutoCommit(offsets)) => match response.error() {
                ErrorCode::None => {
                    self.held.stored(offsets);
                    self.is_flushed = true;
                }
                // Drop this commit. The next auto-commit may succeed.
                error @ ErrorCode::UnknownTopicOrPartition => {
                    self.last_error = Some(error);
                    self.is_flushed = true;
                    self.commit_at = now + RETRY_MS;
                }
                error => {
                    match is_passing(error) {
                        true => self.keep_for_later(&open.asked, now),
                        false => self.is_flushed = true,
                    }
                    self.fail(error, &open, why);
                }
            },
            (_, Asked::Leave) => {}
            _ => match response.error() {
                ErrorCode::None => {}
                error => self.fail(error, &open, why),
            },
        }
    }

    /// Handles an error code as the Java consumer does.
    fn fail(&mut self, error: ErrorCode, open: &Open, why: Why) {
        let is_stale = open.who != (self.member_id.clone(), self.generation);
        let is_of_place = match error {
            ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration => true,
            ErrorCode::FencedInstanceId => !matches!(open.asked, Asked::Join | Asked::Sync),
            _ => false,
        };
        // Ignore membership errors that refer to an earlier member id or generation.
        if is_stale && is_of_place {
            return;
        }
        self.last_error = Some(error);
        match error {
            ErrorCode::UnknownMemberId => {
                self.forget_place();
                self.give_up(why);
            }
            ErrorCode::IllegalGeneration => {
                self.generation = NO_GENERATION;
                self.give_up(why);
                self.next = Next::Join;
            }
            ErrorCode::RebalanceInProgress => self.next = Next::Join,
            ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable => {
                self.lose_coordinator(open, why);
            }
            ErrorCode::CoordinatorLoadInProgress => {
                self.retry_at = why.now + RETRY_MS;
                self.heartbeat_at = self.heartbeat_at.min(self.retry_at);
            }
            ErrorCode::FencedInstanceId => self.end(End::Fenced, why),
            _ => self.end(End::Dead, why),
        }
    }
}

/// Returns whether the same request can succeed on retry.
const fn is_passing(error: ErrorCode) -> bool {
    matches!(
        error,
        ErrorCode::NotCoordinator
            | ErrorCode::CoordinatorNotAvailable
            | ErrorCode::CoordinatorLoadInProgress
    )
}

/// Returns the API version that the simulated Java client uses.
const fn version(request: &Request) -> i16 {
    match request {
        Request::JoinGroup(_) => 9,
        Request::SyncGroup(_) | Request::LeaveGroup(_) => 5,
        Request::OffsetCommit(_) | Request::OffsetFetch(_) => 8,
        Request::TxnOffsetCommit(_) | Request::AddOffsetsToTxn(..) | Request::EndTxn(..) => 3,
        Request::WriteTxnMarkers(_) => 1,
        _ => 4,
    }
}

/// `request.timeout.ms`.
const REQUEST_TIMEOUT_MS: Millis = 30_000;

/// Added to the rebalance timeout to get the request timeout of JoinGroup.
const JOIN_EXTRA_MS: Millis = 5_000;
