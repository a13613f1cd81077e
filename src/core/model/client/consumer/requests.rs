//! Requests in flight: sending, timeouts, response dispatch and error handling.

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::events::{EventContext, Trigger};
use super::{Consumer, Pause, RETRY_BACKOFF_MS, RebalanceStep, Termination, interval};
use crate::assignor::Partition;
use crate::base::time::Millis;
use crate::client::impact::ErrorResponse;
use crate::client::{ClusterMetadata, rules};
use crate::protocol::Timer;
use crate::protocol::api::{ApiKey, ErrorCode, Request, Response};

/// A request awaiting its response.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct InFlightRequest {
    pub(super) number: u64,
    pub(super) broker: Arc<str>,
    pub(super) api: ApiKey,
    pub(super) purpose: RequestPurpose,
    /// The member id and generation at the time of sending.
    pub(super) membership: (Arc<str>, i32),
    pub(super) expires: Millis,
}

/// The purpose of a request, which determines how its response is handled.
#[derive(Clone, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) enum RequestPurpose {
    Coordinator,
    Join,
    Sync,
    Heartbeat,
    /// A ConsumerGroupHeartbeat other than the one that leaves the group.
    GroupHeartbeat,
    Leave,
    /// An explicit commit by the application.
    Commit(Vec<(Partition, i64)>),
    /// A commit of the current positions.
    AutoCommit(Vec<(Partition, i64)>),
    Offsets,
    Transaction,
}

/// A request that a consumer is ready to send.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(in crate::client) struct OutboundRequest {
    /// The consumer's own sequence number, which identifies the response.
    pub(in crate::client) number: u64,
    pub(in crate::client) broker: Arc<str>,
    pub(in crate::client) version: i16,
    /// Boxed, because each step of a consumer passes optional requests around, and most are `None`.
    pub(in crate::client) request: Box<Request>,
    /// An earlier request that the broker answers before it reads this one.
    pub(in crate::client) behind: Option<u64>,
}

impl Consumer {
    /// Registers a request as in flight and returns it for sending.
    pub(super) fn send(
        &mut self,
        now: Millis,
        broker: &Arc<str>,
        request: Request,
        purpose: RequestPurpose,
    ) -> OutboundRequest {
        self.requests += 1;
        let timeout = match purpose {
            RequestPurpose::Join => REQUEST_TIMEOUT_MS
                .max(interval(self.settings.max_poll_interval_ms) + JOIN_TIMEOUT_MARGIN_MS),
            _ => REQUEST_TIMEOUT_MS,
        };
        self.in_flight.push(InFlightRequest {
            number: self.requests,
            broker: broker.clone(),
            api: request.api(),
            purpose,
            membership: (self.member_id.clone(), self.generation),
            expires: now.saturating_add(timeout),
        });
        OutboundRequest {
            number: self.requests,
            broker: broker.clone(),
            version: version(&request, self.is_classic()),
            request: Box::new(request),
            behind: None,
        }
    }

    pub(super) fn awaits(&self, purpose: &RequestPurpose) -> bool {
        self.in_flight.iter().any(|in_flight| in_flight.purpose == *purpose)
    }

    pub(super) fn is_in_flight(&self, number: u64) -> bool {
        self.in_flight.iter().any(|request| request.number == number)
    }

    /// Returns whether a request is in flight on the connection to the coordinator. Lookups and
    /// transactions use other connections.
    pub(in crate::client) fn is_on_coordinator_connection(&self, number: u64) -> bool {
        self.in_flight.iter().any(|request| {
            request.number == number
                && !matches!(
                    request.purpose,
                    RequestPurpose::Coordinator | RequestPurpose::Transaction
                )
        })
    }

    /// Schedules a retry of a failed heartbeat or commit. An explicit commit keeps its offsets; an
    /// auto-commit uses the positions at the time of the retry.
    pub(super) fn retry(&mut self, purpose: &RequestPurpose, now: Millis) {
        match purpose {
            RequestPurpose::Commit(offsets) => self.unsent_commits.push(offsets.clone()),
            RequestPurpose::AutoCommit(_) => self.retry_auto_commit(now),
            RequestPurpose::Heartbeat | RequestPurpose::GroupHeartbeat => {
                self.heartbeat_at = self.heartbeat_at.min(now + RETRY_BACKOFF_MS);
            }
            _ => {}
        }
    }

    /// Treats a timed-out request as a closed connection.
    pub(super) fn expire_requests(&mut self, now: Millis) {
        if let Some(late) =
            self.in_flight.iter().find(|in_flight| in_flight.expires <= now).cloned()
        {
            let context = EventContext::new(
                now,
                Trigger::Timer(Timer::RequestTimeout),
                rules::REQUEST_TIMEOUT,
            );
            self.lose_coordinator(Some(late.broker), context);
        }
    }

    /// Returns whether the process can read responses.
    pub(in crate::client) fn can_receive(&self) -> bool {
        self.pause != Some(Pause::Process)
    }

    /// Handles the response to request `number`.
    pub(in crate::client) fn receive(
        &mut self,
        number: u64,
        response: &Response,
        cluster: &ClusterMetadata<'_>,
    ) {
        let Some(at) = self.in_flight.iter().position(|in_flight| in_flight.number == number)
        else {
            return;
        };
        let in_flight = self.in_flight.remove(at);
        let now = cluster.now;
        let context = EventContext::new(now, Trigger::Response(number), rules::of(response));
        let error_response = ErrorResponse::of(&in_flight.broker, in_flight.api.as_str(), response);
        self.record_response(in_flight.api, error_response, context);
        if matches!(
            in_flight.purpose,
            RequestPurpose::Heartbeat | RequestPurpose::Join | RequestPurpose::Sync
        ) {
            self.return_records(now);
        }
        // The member id or generation may have changed since the request was sent.
        let is_current = in_flight.membership == (self.member_id.clone(), self.generation);
        match (response, &in_flight.purpose) {
            (_, RequestPurpose::Transaction) => {
                self.on_transaction_response(response, cluster, context)
            }
            (Response::Disconnected, _) => {
                self.retry(&in_flight.purpose, now);
                let is_lookup = in_flight.purpose == RequestPurpose::Coordinator;
                self.lose_coordinator(is_lookup.then(|| in_flight.broker.clone()), context);
            }
            (Response::FindCoordinator(found), _) => {
                self.on_find_coordinator(found, cluster, context)
            }
            (Response::JoinGroup(joined), _) => match joined.error_code {
                ErrorCode::None if is_current => {
                    self.next = RebalanceStep::Joined {
                        request: number,
                        response: Box::new(joined.clone()),
                    };
                }
                ErrorCode::None => {}
                ErrorCode::MemberIdRequired => self.member_id = joined.member_id.clone(),
                error => self.on_error(error, &in_flight, context),
            },
            (Response::SyncGroup(synced), _) => match synced.error_code {
                ErrorCode::None if is_current => {
                    self.next = RebalanceStep::Synced {
                        request: number,
                        assignment: synced.assignment.clone(),
                        rejoins: false,
                    };
                }
                ErrorCode::None => {}
                error => self.on_error(error, &in_flight, context),
            },
            (Response::OffsetFetch(groups), _) => {
                let offsets = groups.iter().flat_map(|group| &group.topics);
                match response.error() {
                    ErrorCode::None => self.start_positions(offsets, context),
                    ErrorCode::UnstableOffsetCommit => self.retry_at = now + RETRY_BACKOFF_MS,
                    error => self.on_error(error, &in_flight, context),
                }
            }
            (_, RequestPurpose::Commit(_) | RequestPurpose::AutoCommit(_)) => {
                self.on_commit_response(response.error(), &in_flight, context)
            }
            (_, RequestPurpose::Leave) => {}
            (Response::ConsumerGroupHeartbeat(heartbeat), _)
                if heartbeat.error_code == ErrorCode::None =>
            {
                self.on_group_heartbeat(heartbeat, context)
            }
            _ => self.on_heartbeat_response(response.error(), &in_flight, context),
        }
    }

    fn on_heartbeat_response(
        &mut self,
        error: ErrorCode,
        in_flight: &InFlightRequest,
        context: EventContext,
    ) {
        if matches!(error, ErrorCode::None | ErrorCode::RebalanceInProgress) {
            self.restart_session_timer(context.now);
        }
        if is_retriable(error) {
            self.retry(&in_flight.purpose, context.now);
        }
        if error != ErrorCode::None {
            self.await_heartbeat_thread(context.now);
            self.on_error(error, in_flight, context);
        }
    }

    /// Handles an error code as the Java consumer does.
    pub(super) fn on_error(
        &mut self,
        error: ErrorCode,
        in_flight: &InFlightRequest,
        context: EventContext,
    ) {
        if !self.is_classic() {
            return self.on_member_error(error, in_flight, context);
        }
        let is_stale = in_flight.membership != (self.member_id.clone(), self.generation);
        let is_membership_error = match error {
            ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration => true,
            ErrorCode::FencedInstanceId => {
                !matches!(in_flight.purpose, RequestPurpose::Join | RequestPurpose::Sync)
            }
            _ => false,
        };
        // Ignore membership errors that refer to an earlier member id or generation.
        if is_stale && is_membership_error {
            return;
        }
        self.last_error = Some(error);
        match error {
            ErrorCode::UnknownMemberId => {
                self.reset_membership();
                self.lose_partitions(context);
            }
            ErrorCode::IllegalGeneration => {
                self.reset_generation();
                self.lose_partitions(context);
            }
            ErrorCode::RebalanceInProgress if in_flight.purpose == RequestPurpose::Sync => {
                self.next = RebalanceStep::Join
            }
            ErrorCode::RebalanceInProgress => self.next.request_rejoin(),
            ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable => {
                self.lose_coordinator(None, context);
            }
            ErrorCode::CoordinatorLoadInProgress => self.retry_at = context.now + RETRY_BACKOFF_MS,
            _ => self.terminate(Termination::after(error), context),
        }
    }
}

/// Returns whether the same request can succeed on retry.
pub(super) const fn is_retriable(error: ErrorCode) -> bool {
    matches!(
        error,
        ErrorCode::NotCoordinator
            | ErrorCode::CoordinatorNotAvailable
            | ErrorCode::CoordinatorLoadInProgress
    )
}

/// Returns the API version that the simulated Java client uses.
const fn version(request: &Request, is_classic: bool) -> i16 {
    match request {
        Request::JoinGroup(_) => 9,
        Request::SyncGroup(_) | Request::LeaveGroup(_) => 5,
        Request::OffsetCommit(_) | Request::OffsetFetch(_) if is_classic => 8,
        Request::OffsetCommit(_) | Request::OffsetFetch(_) => 9,
        Request::TxnOffsetCommit(_) | Request::AddOffsetsToTxn(..) | Request::EndTxn(..) => 3,
        Request::WriteTxnMarkers(_) | Request::ConsumerGroupHeartbeat(_) => 1,
        _ => 4,
    }
}

/// `request.timeout.ms`.
const REQUEST_TIMEOUT_MS: Millis = 30_000;

/// Added to the rebalance timeout to get the request timeout of JoinGroup.
const JOIN_TIMEOUT_MARGIN_MS: Millis = 5_000;
