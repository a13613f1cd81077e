//! A simulated Java consumer: its state and accessors. The submodules hold its behaviour.
//!
//! Source: Apache Kafka 4.4.0, AbstractCoordinator.java and ConsumerCoordinator.java.
//! `docs/MODEL.md` lists the modelled behaviour.
//!
//! Records are processed two polls after they arrive, because each poll returns the previous fetch.
//! A KIP-848 member still commits at its first poll after leaving, which succeeds only in an empty group.

mod assignment;
mod batches;
mod classic;
mod close;
mod discovery;
mod events;
mod heartbeat;
mod lifecycle;
mod listener;
mod metadata;
mod offsets;
mod poll;
mod poll_event;
mod producer;
mod rebalance;
mod reconciliation;
mod requests;
mod settings;

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

pub(super) use self::assignment::OwnerState;
use self::batches::Batches;
pub use self::batches::longest_batch;
pub use self::close::CLOSE_TIMEOUT_MS;
use self::close::Close;
use self::events::EventContext;
use self::listener::ListenerCall;
use self::offsets::AwaitedCommit;
pub(super) use self::producer::Producer;
use self::rebalance::RebalanceStep;
use self::reconciliation::Member;
use self::requests::InFlightRequest;
pub(super) use self::requests::OutboundRequest;
pub use self::settings::{OffsetReset, Settings};
use super::impact::ErrorResponse;
use super::positions::Positions;
use super::{ClusterMetadata, GroupProtocol, Topics};
use crate::assignor::Partition;
use crate::base::re2::Pattern;
use crate::base::time::Millis;
use crate::protocol::api::ErrorCode;
pub use crate::protocol::api::consumer_group::MemberState;
use crate::protocol::event::{Event, EventKind};

/// A simulated consumer.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Consumer {
    id: Arc<str>,
    settings: Settings,
    end: Option<Termination>,
    /// Set from the application's call of `close`.
    close: Option<Close>,
    pause: Option<Pause>,
    /// The virtual time from which poll intervals are counted. While paused, the time of the last
    /// poll.
    polls_since: Millis,
    batches: Batches,
    /// A rebalance continues at the first poll from this time on.
    step_at: Millis,
    listener: Option<ListenerCall>,
    topics: Arc<Topics>,
    compiled_regex: Option<Arc<Pattern>>,
    /// The known topics that match the subscribed regex.
    regex_matches: Vec<Arc<str>>,
    /// The subscribed topics that have been deleted, and for which the consumer keeps asking.
    missing_topics: Vec<Arc<str>>,
    /// When the application last called `subscribe`.
    subscribed_at: Millis,
    refresh_at: Millis,
    coordinator: Option<Arc<str>>,
    /// Whether the consumer has ever found a coordinator, and so knows all brokers.
    is_bootstrapped: bool,
    /// The broker that last failed to respond. FindCoordinator goes to another one.
    unresponsive_broker: Option<Arc<str>>,
    member_id: Arc<str>,
    /// The generation or, under the consumer protocol, the member epoch.
    generation: i32,
    member: Member,
    /// The protocol selected for the current generation.
    protocol: Arc<str>,
    next: RebalanceStep,
    /// Whether a join is in progress, which suspends heartbeats.
    joining: bool,
    /// Whether the consumer has committed and revoked for the current rebalance.
    is_prepared: bool,
    awaited_commit: Option<AwaitedCommit>,
    /// The virtual time at which the retry backoff ends.
    retry_at: Millis,
    heartbeat_at: Millis,
    /// When a classic member gives up its coordinator, unless a heartbeat is answered first.
    session_expires_at: Millis,
    commit_at: Millis,
    held: Positions,
    producer: Option<Box<Producer>>,
    /// Explicit commits to retry once a coordinator is available.
    unsent_commits: Vec<Vec<(Partition, i64)>>,
    /// Under the consumer protocol, a periodic commit that waits for a coordinator.
    queued_commit: Option<Vec<(Partition, i64)>>,
    /// The last assignment and its generation, which sticky assignors remember.
    last_assignment: Option<(Arc<[Partition]>, i32)>,
    /// On the group leader, the partition counts used for the current assignment.
    assigned_partition_counts: Option<Arc<Topics>>,
    /// Their sum, if it is too large to simulate.
    pub(super) excess_partitions: Option<u64>,
    /// The subscription in the last JoinGroup request.
    subscribed: Arc<[Arc<str>]>,
    assignments_received: u32,
    last_error: Option<ErrorCode>,
    /// The number of requests sent. It continues across restarts, so that late responses to an
    /// earlier process are ignored.
    requests: u64,
    in_flight: Vec<InFlightRequest>,
    /// Error responses that have not been drained yet.
    error_responses: Vec<ErrorResponse>,
    /// The last error response, until a request succeeds. Suppresses repeated events.
    last_error_response: Option<ErrorResponse>,
    /// Events that have not been drained yet.
    events: Vec<Event>,
}

/// Why a consumer terminated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub(super) enum Termination {
    /// Another process took the instance id or transactional id, which terminated the consumer.
    Fenced,
    /// The consumer closed, crashed or hit a fatal error.
    Dead,
}

impl Termination {
    /// Returns the result of a non-retriable error.
    const fn after(error: ErrorCode) -> Self {
        match error {
            ErrorCode::FencedInstanceId => Self::Fenced,
            _ => Self::Dead,
        }
    }
}

/// A consumer's observable state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// The consumer is looking for its coordinator.
    Rediscovering,
    /// The consumer is joining the group or waiting for its assignment.
    Rebalancing,
    /// The consumer is consuming its assigned partitions.
    Stable,
    /// The process or its poll loop is paused.
    Paused,
    /// Another process took the instance id or transactional id, which terminated the consumer.
    Fenced,
    /// The consumer closed, crashed or hit a fatal error.
    Dead,
    /// The application has called `close`, which waits for the last commit.
    Closing,
}

impl State {
    /// Returns the name used in scenarios.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Rediscovering => "rediscovering",
            Self::Rebalancing => "rebalancing",
            Self::Stable => "stable",
            Self::Paused => "paused",
            Self::Fenced => "fenced",
            Self::Dead => "dead",
            Self::Closing => "closing",
        }
    }
}

/// Which part of a consumer is paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub enum Pause {
    /// The whole process. It neither sends requests nor reads responses.
    Process,
    /// The application's poll loop. Heartbeats continue.
    Poll,
}

impl Consumer {
    /// Starts a consumer. `former` is the previous process with the same id, if any.
    pub(super) fn new(
        id: Arc<str>,
        settings: Settings,
        poll_variation_percent: u32,
        producer: Option<Producer>,
        former: Option<&Self>,
        cluster: &ClusterMetadata<'_>,
    ) -> Self {
        let now = cluster.now;
        let mut started = Self {
            batches: Batches::new(&id, poll_variation_percent),
            id,
            end: None,
            close: None,
            pause: None,
            polls_since: now,
            step_at: now,
            listener: None,
            topics: cluster.topics.clone(),
            refresh_at: now + interval(settings.metadata_max_age_ms),
            compiled_regex: None,
            regex_matches: Vec::new(),
            missing_topics: Vec::new(),
            subscribed_at: now,
            coordinator: None,
            is_bootstrapped: false,
            unresponsive_broker: None,
            member_id: Arc::default(),
            generation: NO_GENERATION,
            member: Member::default(),
            protocol: Arc::default(),
            next: RebalanceStep::Join,
            joining: false,
            is_prepared: false,
            awaited_commit: None,
            retry_at: now,
            heartbeat_at: now,
            session_expires_at: now,
            commit_at: now + Millis::from(settings.auto_commit_interval_ms.unwrap_or_default()),
            held: Positions::new(&settings),
            producer: producer.map(Box::new),
            unsent_commits: Vec::new(),
            queued_commit: None,
            last_assignment: None,
            assigned_partition_counts: None,
            excess_partitions: None,
            subscribed: Arc::default(),
            assignments_received: 0,
            last_error: None,
            requests: former.map_or(0, |former| former.requests),
            in_flight: Vec::new(),
            error_responses: Vec::new(),
            last_error_response: None,
            events: Vec::new(),
            settings,
        };
        started.emit(EventContext::external(now), EventKind::ClientStarted);
        match started.settings.group_protocol {
            GroupProtocol::Classic => started.check_settings(now),
            GroupProtocol::Consumer => started.start_member(now),
        }
        started
    }

    /// Returns the consumer's id in the simulation.
    #[must_use]
    pub const fn id(&self) -> &Arc<str> {
        &self.id
    }

    /// Returns the consumer's state.
    #[must_use]
    pub const fn state(&self) -> State {
        match (self.end, self.pause, &self.coordinator) {
            (Some(Termination::Fenced), ..) => State::Fenced,
            (Some(Termination::Dead), ..) => State::Dead,
            _ if self.close.is_some() => State::Closing,
            (_, Some(_), ..) => State::Paused,
            (_, _, None) => State::Rediscovering,
            _ if self.is_assigned() => State::Stable,
            _ => State::Rebalancing,
        }
    }

    /// Returns whether the consumer has its assignment and knows of no newer one.
    const fn is_assigned(&self) -> bool {
        match self.member_state() {
            Some(state) => matches!(state, MemberState::Stable),
            None => matches!(self.next, RebalanceStep::Idle),
        }
    }

    /// Returns the member state, or `None` under the classic protocol.
    #[must_use]
    pub const fn member_state(&self) -> Option<MemberState> {
        match self.settings.group_protocol {
            GroupProtocol::Classic => None,
            GroupProtocol::Consumer => Some(self.member.state),
        }
    }

    const fn is_classic(&self) -> bool {
        self.member_state().is_none()
    }

    /// Returns the heartbeat interval. Under the consumer protocol, the coordinator sets it.
    #[must_use]
    pub fn heartbeat_interval_ms(&self) -> u32 {
        self.member.heartbeat_interval_ms.unwrap_or(self.settings.heartbeat_interval_ms)
    }

    /// Returns what is paused, and the virtual time of the last poll.
    #[must_use]
    pub fn paused(&self) -> Option<(Pause, Millis)> {
        let pause = self.pause.filter(|_| self.close.is_none());
        pause.map(|pause| (pause, self.polls_since))
    }

    /// Returns the consumer's configuration.
    #[must_use]
    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns by how much each time between two polls may differ from [`Settings::poll_ms`].
    #[must_use]
    pub const fn poll_variation_percent(&self) -> u32 {
        self.batches.percent
    }

    /// Returns the owned partitions with their positions and committed offsets.
    #[must_use]
    pub const fn positions(&self) -> &Positions {
        &self.held
    }

    /// Returns whether the owned partitions or their positions may have changed since the last call, other than by advancing.
    pub(super) fn take_position_change(&mut self) -> bool {
        self.held.take_change()
    }

    /// Returns the number of assignments received.
    #[must_use]
    pub const fn assignments_received(&self) -> u32 {
        self.assignments_received
    }

    /// Returns the last error code received.
    #[must_use]
    pub const fn last_error(&self) -> Option<ErrorCode> {
        self.last_error
    }

    /// Returns the member id, or an empty string.
    #[must_use]
    pub const fn member_id(&self) -> &Arc<str> {
        &self.member_id
    }

    /// Returns the consumer's generation or member epoch. It is not positive outside the group.
    #[must_use]
    pub const fn generation(&self) -> i32 {
        self.generation
    }

    /// Returns the broker that the consumer considers its coordinator.
    #[must_use]
    pub const fn coordinator(&self) -> Option<&Arc<str>> {
        self.coordinator.as_ref()
    }
}

/// Raises an interval to at least 1 ms, because a zero interval would stall virtual time.
fn interval(ms: u32) -> Millis {
    Millis::from(ms.max(1))
}

fn signed(ms: u32) -> i32 {
    i32::try_from(ms).unwrap_or(i32::MAX)
}

/// The generation of a consumer that is not a group member.
const NO_GENERATION: i32 = -1;

/// `retry.backoff.ms`.
const RETRY_BACKOFF_MS: Millis = 100;
