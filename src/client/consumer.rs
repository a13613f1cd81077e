//! One consumer that acts by itself, as Java's does.
//!
//! Source: apache/kafka 1eb7644, AbstractCoordinator.java and ConsumerCoordinator.java, as far as docs/SCENARIO.md
//! (Clients) tells it.

mod producer;

use std::collections::BTreeSet;
use std::sync::Arc;

pub(super) use self::producer::Producer;
use super::bill::Refusal;
use super::leader::assignments;
use super::positions::Positions;
use super::{ClusterMetadata, Topics, numbered, request_name, rules};
use crate::assignor::{Assignor, Partition, user_data};
use crate::base::collect::grouped;
use crate::base::time::Millis;
use crate::protocol::api::{
    self, Bytes, CommittedOffset, ErrorCode, FetchedGroup, FindCoordinator, Identity, Joined,
    Protocol, Request, Response, node_id,
};
use crate::protocol::consumer_protocol::{Assignment, Subscription};
use crate::protocol::event::{Cause, Event, EventKind, PartitionOffset};
use crate::protocol::rules::{RuleId, RuleRef};

/// A consumer's configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// `group.id`.
    pub group: Arc<str>,
    /// The topics to subscribe to, or `None` for all topics in the consumer's metadata.
    pub topics: Option<Vec<Arc<str>>>,
    /// `partition.assignment.strategy`, in order of preference.
    pub assignors: Vec<Assignor>,
    /// `group.instance.id`: set for a static member.
    pub instance: Option<Arc<str>>,
    /// `session.timeout.ms`.
    pub session_timeout_ms: u32,
    /// `heartbeat.interval.ms`.
    pub heartbeat_interval_ms: u32,
    /// `max.poll.interval.ms`.
    pub max_poll_interval_ms: u32,
    /// `client.id`. Defaults to the consumer's id in the simulation.
    pub client_id: Option<Arc<str>>,
    /// The bootstrap broker. Defaults to the first running broker.
    pub bootstrap: Option<Arc<str>>,
    /// The interval between the application's calls to `poll`, or 0 to poll continuously.
    pub poll_ms: u32,
    /// The consumption rate of each assigned partition.
    pub records_per_second: u32,
    /// `auto.commit.interval.ms`, or `None` if `enable.auto.commit` is off.
    pub auto_commit_interval_ms: Option<u32>,
    /// `metadata.max.age.ms`.
    pub metadata_max_age_ms: u32,
    /// `transactional.id`, if the application commits offsets in transactions.
    pub transactional_id: Option<Arc<str>>,
    /// The interval between transactions.
    pub transaction_ms: u32,
    /// `transaction.timeout.ms`.
    pub transaction_timeout_ms: u32,
}

impl Settings {
    /// Returns the settings for one consumer of a batch, with a unique instance id and
    /// transactional id.
    pub(super) fn numbered(&self, number: u64) -> Self {
        let own = |name: &Arc<str>| Arc::from(numbered(name, number));
        Self {
            instance: self.instance.as_ref().map(own),
            transactional_id: self.transactional_id.as_ref().map(own),
            ..self.clone()
        }
    }
}

/// A simulated consumer.
#[derive(Clone, Debug)]
pub struct Consumer {
    id: Arc<str>,
    settings: Settings,
    end: Option<End>,
    pause: Option<Pause>,
    /// The virtual time from which poll intervals are counted. While paused, the time of the last
    /// poll.
    polls_since: Millis,
    topics: Arc<Topics>,
    refresh_at: Millis,
    coordinator: Option<Arc<str>>,
    /// Whether the consumer has ever found a coordinator, and so knows all brokers.
    has_found: bool,
    /// The broker that failed to respond to the last FindCoordinator.
    deaf: Option<Arc<str>>,
    member_id: Arc<str>,
    generation: i32,
    /// The protocol selected for the current generation.
    protocol: Arc<str>,
    next: Next,
    /// Whether a join is in progress, which suspends heartbeats.
    joining: bool,
    /// Whether the commit that precedes the next join is done.
    is_flushed: bool,
    /// The virtual time at which the retry backoff ends.
    retry_at: Millis,
    heartbeat_at: Millis,
    commit_at: Millis,
    held: Positions,
    producer: Option<Box<Producer>>,
    /// Explicit commits to retry once a coordinator is available.
    unstored: Vec<Vec<(Partition, i64)>>,
    /// The last assignment and its generation, which sticky assignors remember.
    given: Option<(Vec<Partition>, i32)>,
    /// On the group leader, the partition counts used for the current assignment.
    counted: Option<Topics>,
    /// The subscription in the last JoinGroup request.
    subscribed: Vec<Arc<str>>,
    rebalances: u32,
    last_error: Option<ErrorCode>,
    /// The number of requests sent. It continues across restarts, so that late responses to an
    /// earlier process are ignored.
    requests: u64,
    open: Vec<Open>,
    /// Error responses that have not been drained yet.
    refusals: Vec<Refusal>,
    /// The last error response, until a request succeeds. Suppresses repeated events.
    refused: Option<Refusal>,
    /// Events that have not been drained yet.
    events: Vec<Event>,
}

/// Why a consumer terminated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// Another process took the instance id or transactional id, which terminated the consumer.
    Fenced,
    /// The consumer closed, crashed or hit a fatal error.
    Dead,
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
        }
    }
}

/// Which part of a consumer is paused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pause {
    /// The whole process. It neither sends requests nor reads responses.
    Process,
    /// The application's poll loop. Heartbeats continue.
    Poll,
}

/// The consumer's next step in the rebalance protocol.
#[derive(Clone, Debug)]
enum Next {
    /// No rebalance is in progress.
    Nothing,
    /// Send JoinGroup at the next poll.
    Join,
    /// Send SyncGroup. On the leader, this holds all members' assignments.
    Sync(Vec<(Arc<str>, Bytes)>),
}

/// A request awaiting its response.
#[derive(Clone, Debug)]
struct Open {
    number: u64,
    broker: Arc<str>,
    /// The API name.
    rpc: &'static str,
    asked: Asked,
    /// The member id and generation at the time of sending.
    who: (Arc<str>, i32),
    expires: Millis,
}

/// The purpose of a request, which determines how its response is handled.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Asked {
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

/// The time, cause and rule to attach to a consumer's events.
#[derive(Clone, Copy)]
struct Why {
    now: Millis,
    because: Because,
    rule: RuleId,
}

#[derive(Clone, Copy)]
enum Because {
    /// An external command.
    Command,
    /// The response to the request with this number.
    Answer(u64),
    /// The consumer joining its group.
    Join,
    /// The timer with this name.
    Timer(&'static str),
}

impl Why {
    const fn new(now: Millis, because: Because, rule: &'static RuleRef) -> Self {
        Self {
            now,
            because,
            rule: RuleId::Coordinator(rule),
        }
    }

    const fn outside(now: Millis) -> Self {
        Self {
            now,
            because: Because::Command,
            rule: RuleId::Outside,
        }
    }
}

/// A request that a consumer is ready to send.
#[derive(Clone, Debug)]
pub(super) struct Post {
    /// The consumer's own sequence number, which identifies the response.
    pub(super) number: u64,
    pub(super) broker: Arc<str>,
    pub(super) version: i16,
    pub(super) request: Request,
}

impl Consumer {
    /// Starts a consumer. `former` is the previous process with the same id, if any.
    pub(super) fn new(
        id: Arc<str>,
        settings: Settings,
        producer: Option<Producer>,
        former: Option<&Self>,
        around: &ClusterMetadata<'_>,
    ) -> Self {
        let now = around.now;
        let mut started = Self {
            id,
            end: None,
            pause: None,
            polls_since: now,
            topics: around.topics.clone(),
            refresh_at: now + interval(settings.metadata_max_age_ms),
            coordinator: None,
            has_found: false,
            deaf: None,
            member_id: Arc::default(),
            generation: NO_GENERATION,
            protocol: Arc::default(),
            next: Next::Join,
            joining: false,
            is_flushed: false,
            retry_at: now,
            heartbeat_at: now,
            commit_at: now + Millis::from(settings.auto_commit_interval_ms.unwrap_or_default()),
            held: Positions::new(settings.records_per_second),
            producer: producer.map(Box::new),
            unstored: Vec::new(),
            given: None,
            counted: None,
            subscribed: Vec::new(),
            rebalances: 0,
            last_error: None,
            requests: former.map_or(0, |former| former.requests),
            open: Vec::new(),
            refusals: Vec::new(),
            refused: None,
            events: Vec::new(),
            settings,
        };
        started.tell(Why::outside(now), EventKind::ClientStarted);
        started
    }

    /// Runs everything that is due and returns the requests to send.
    pub(super) fn act(&mut self, around: &ClusterMetadata<'_>) -> Vec<Post> {
        let now = around.now;
        let mut posts = Vec::new();
        if self.is_still() {
            posts.extend(self.transact(around));
            return posts;
        }
        self.give_up_waiting(now);
        self.refresh(around);
        if self.is_away(now) {
            posts.extend(self.lose_place_by_poll(now));
        }
        let Some(coordinator) = self.coordinator.clone() else {
            posts.extend(self.find(around));
            return posts;
        };
        let joins = self.joins(now);
        if now >= self.heartbeat_at && self.beats() && !joins {
            self.heartbeat_at = now + interval(self.settings.heartbeat_interval_ms);
            let heartbeat = Request::Heartbeat(api::Heartbeat {
                group_id: self.settings.group.clone(),
                who: self.identity(),
            });
            posts.push(self.ask(now, &coordinator, heartbeat, Asked::Heartbeat));
        }
        if now >= self.retry_at {
            for offsets in std::mem::take(&mut self.unstored) {
                posts.extend(self.store(Some(offsets), now));
            }
        }
        let is_due = now >= self.commit_at || (joins && !self.is_flushed);
        if let Some(ms) = self.settings.auto_commit_interval_ms
            && is_due
            && self.polls(now)
            && !self.flushes()
        {
            self.commit_at = now + interval(ms);
            posts.extend(self.store(None, now));
        }
        // Joining can revoke partitions, so wait until their positions are committed.
        if joins && !self.flushes() {
            let join = self.join(around);
            posts.push(self.ask(now, &coordinator, join, Asked::Join));
        } else if let (Next::Sync(assignments), true, true) =
            (&self.next, self.is_free(now), self.pause.is_none())
        {
            let sync = self.sync(assignments.clone());
            posts.push(self.ask(now, &coordinator, sync, Asked::Sync));
        }
        let unknown = self.held.unknown();
        if !unknown.is_empty() && now >= self.retry_at && !self.awaits(&Asked::Offsets) {
            let fetch = self.fetch(&unknown);
            posts.push(self.ask(now, &coordinator, fetch, Asked::Offsets));
        }
        posts.extend(self.transact(around));
        posts
    }

    /// Returns when the consumer next has work, if ever. Calling [`Consumer::act`] at that time
    /// moves the deadline forward.
    pub(super) fn due(&self, now: Millis) -> Option<Millis> {
        if self.is_still() {
            return self.transacts_at(now);
        }
        let mut due = vec![self.refresh_at];
        due.extend(self.open.iter().map(|open| open.expires));
        if self.beats() {
            due.extend(self.away_at(now));
        }
        if self.coordinator.is_none() {
            if !self.awaits(&Asked::Coordinator) {
                due.push(self.retry_at);
            }
            return due.into_iter().min();
        }
        if self.beats() {
            due.push(self.heartbeat_at);
        }
        if self.settings.auto_commit_interval_ms.is_some() && !self.flushes() {
            due.extend(self.next_poll(self.commit_at.max(now)));
        }
        let is_asking = self.awaits(&Asked::Join) || self.awaits(&Asked::Sync);
        match self.next {
            Next::Join if !is_asking && !self.flushes() => {
                due.extend(self.next_poll(self.retry_at.max(now)))
            }
            // The application stays inside `poll` while it waits for its assignment.
            Next::Sync(_) if !is_asking && self.pause.is_none() => due.push(self.retry_at),
            _ => {}
        }
        let fetches = !self.held.unknown().is_empty() && !self.awaits(&Asked::Offsets);
        if fetches || !self.unstored.is_empty() {
            due.push(self.retry_at);
        }
        due.extend(self.transacts_at(now));
        due.into_iter().min()
    }

    /// Returns whether the process can read responses.
    pub(super) fn reads(&self) -> bool {
        self.pause != Some(Pause::Process)
    }

    /// Handles the response to request `number`.
    pub(super) fn receive(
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
}

impl Consumer {
    /// Closes the consumer. It auto-commits its positions and, by default, leaves the group unless
    /// it is a static member.
    pub(super) fn stop(&mut self, leaves: Option<bool>, around: &ClusterMetadata<'_>) -> Vec<Post> {
        let (now, mut posts) = (around.now, Vec::new());
        if !self.is_still() {
            posts.extend(self.abort(around));
            if self.settings.auto_commit_interval_ms.is_some() {
                posts.extend(self.store(None, now));
            }
            if leaves.unwrap_or(self.settings.instance.is_none()) {
                posts.extend(self.leave(Why::new(now, Because::Command, rules::LEAVES)));
            }
        }
        self.crash(now);
        posts
    }

    /// Terminates the consumer without committing or leaving the group.
    pub(super) fn crash(&mut self, now: Millis) {
        self.end(End::Dead, Why::outside(now));
    }

    /// Pauses the process or its poll loop.
    pub(super) fn pause(&mut self, what: Pause, now: Millis) {
        self.held.hold_on(now);
        if self.pause.is_none() {
            self.polls_since = self.last_poll(now);
        }
        self.pause = Some(what);
        self.tell(Why::outside(now), EventKind::ClientPaused);
    }

    /// Resumes the consumer. A paused poll loop polls immediately.
    pub(super) fn resume(&mut self, now: Millis) {
        if self.pause.take() == Some(Pause::Poll) {
            self.polls_since = now;
        }
        self.held.go_on(now);
        self.tell(Why::outside(now), EventKind::ClientResumed);
    }

    /// Commits `offsets`, or else the current positions, if the consumer is an active group member.
    pub(super) fn store(
        &mut self,
        offsets: Option<Vec<(Partition, i64)>>,
        now: Millis,
    ) -> Option<Post> {
        let is_stable = self.beats() && !matches!(self.next, Next::Sync(_));
        let is_auto = offsets.is_none();
        let offsets = offsets.unwrap_or_else(|| self.held.offsets(now));
        if !is_stable || self.is_still() || offsets.is_empty() {
            self.is_flushed = true;
            return None;
        }
        let asked = match is_auto {
            true => Asked::AutoCommit(offsets.clone()),
            false => Asked::Commit(offsets.clone()),
        };
        let Some(coordinator) = self.coordinator.clone() else {
            self.keep_for_later(&asked, now);
            return None;
        };
        let commit = self.commit(&offsets);
        Some(self.ask(now, &coordinator, commit, asked))
    }

    /// Sets the subscription. If it changed, the consumer rejoins at its next poll.
    pub(super) fn subscribe(&mut self, topics: Vec<Arc<str>>, now: Millis) {
        if !is_same_set(&self.subscription(), &topics) {
            self.next = Next::Join;
            self.tell(Why::outside(now), EventKind::ClientSubscribed);
        }
        self.settings.topics = Some(topics);
    }
}

impl Consumer {
    /// Drains the error responses received.
    pub(super) fn take_refusals(&mut self) -> Vec<Refusal> {
        std::mem::take(&mut self.refusals)
    }

    /// Drains the consumer's events.
    pub(super) fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.events)
    }

    /// Returns the consumer's id in the simulation.
    #[must_use]
    pub const fn id(&self) -> &Arc<str> {
        &self.id
    }

    /// Returns the consumer's state.
    #[must_use]
    pub const fn state(&self) -> State {
        match (self.end, self.pause, &self.coordinator, &self.next) {
            (Some(End::Fenced), ..) => State::Fenced,
            (Some(End::Dead), ..) => State::Dead,
            (_, Some(_), ..) => State::Paused,
            (_, _, None, _) => State::Rediscovering,
            (_, _, _, Next::Nothing) => State::Stable,
            _ => State::Rebalancing,
        }
    }

    /// Returns the consumer's configuration.
    #[must_use]
    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns the owned partitions with their positions and committed offsets.
    #[must_use]
    pub const fn held(&self) -> &Positions {
        &self.held
    }

    /// Returns the number of assignments received.
    #[must_use]
    pub const fn rebalances(&self) -> u32 {
        self.rebalances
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

    /// Returns the consumer's generation, or -1.
    #[must_use]
    pub const fn generation(&self) -> i32 {
        self.generation
    }

    /// Returns the broker that the consumer considers its coordinator.
    #[must_use]
    pub const fn coordinator(&self) -> Option<&Arc<str>> {
        self.coordinator.as_ref()
    }

    /// Returns the subscribed topics.
    #[must_use]
    pub fn subscription(&self) -> Vec<Arc<str>> {
        match &self.settings.topics {
            Some(topics) => topics.clone(),
            None => self.topics.keys().cloned().collect(),
        }
    }
}

impl Consumer {
    /// Returns all partitions of the subscribed topics, or none if the consumer has terminated.
    pub(crate) fn wanted(&self) -> Vec<Partition> {
        let topics = self
            .subscription()
            .into_iter()
            .filter(|_| self.end.is_none());
        let partitions = topics.flat_map(|topic| {
            let count = self.topics.get(&topic).copied().unwrap_or_default();
            Partition::of_topic(topic, 0..i32::try_from(count).unwrap_or(i32::MAX))
        });
        partitions.collect()
    }
}

impl Consumer {
    fn is_still(&self) -> bool {
        self.end.is_some() || self.pause == Some(Pause::Process)
    }

    fn is_member(&self) -> bool {
        !self.member_id.is_empty() && self.generation > NO_GENERATION
    }

    /// Returns whether heartbeats are enabled. They stop while the consumer rejoins.
    fn beats(&self) -> bool {
        self.is_member() && !self.joining
    }

    /// Returns whether a commit of the current positions is in flight.
    fn flushes(&self) -> bool {
        let mut open = self.open.iter();
        open.any(|open| matches!(open.asked, Asked::AutoCommit(_)))
    }

    fn awaits(&self, asked: &Asked) -> bool {
        self.open.iter().any(|open| open.asked == *asked)
    }

    /// Returns whether the retry backoff has ended and no JoinGroup or SyncGroup is in flight.
    fn is_free(&self, now: Millis) -> bool {
        now >= self.retry_at && !self.awaits(&Asked::Join) && !self.awaits(&Asked::Sync)
    }

    fn joins(&self, now: Millis) -> bool {
        matches!(self.next, Next::Join) && self.is_free(now) && self.polls(now)
    }

    /// Returns whether the application calls `poll` at `now`.
    fn polls(&self, now: Millis) -> bool {
        self.next_poll(now) == Some(now)
    }

    /// Returns the first poll at or after `at`, or `None` while the application is paused or
    /// committing a transaction.
    fn next_poll(&self, at: Millis) -> Option<Millis> {
        if self.pause.is_some() || self.busy_since().is_some() {
            return None;
        }
        let Some(interval) = Some(Millis::from(self.settings.poll_ms)).filter(|ms| *ms > 0) else {
            return Some(at);
        };
        let since = at.saturating_sub(self.polls_since);
        Some(self.polls_since + since.div_ceil(interval) * interval)
    }

    /// Returns when the application began committing its open transaction.
    fn busy_since(&self) -> Option<Millis> {
        self.producer.as_ref()?.busy_since()
    }

    fn last_poll(&self, now: Millis) -> Millis {
        let now = self.busy_since().unwrap_or(now);
        let since = now.saturating_sub(self.polls_since);
        match (self.pause, Millis::from(self.settings.poll_ms)) {
            (Some(_), _) => self.polls_since,
            (None, 0) => now,
            (None, interval) => self.polls_since + since / interval * interval,
        }
    }

    /// Returns when `max.poll.interval.ms` expires, unless the application polls before then.
    fn away_at(&self, now: Millis) -> Option<Millis> {
        let last = self.last_poll(now);
        let end = last + interval(self.settings.max_poll_interval_ms);
        let next = self.next_poll(last + 1);
        next.is_none_or(|next| next > end).then_some(end)
    }

    fn is_away(&self, now: Millis) -> bool {
        self.beats() && !self.polls(now) && self.away_at(now).is_some_and(|end| now >= end)
    }
}

impl Consumer {
    /// Registers a request as in flight and returns it for sending.
    fn ask(&mut self, now: Millis, broker: &Arc<str>, request: Request, asked: Asked) -> Post {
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

    /// Treats a timed-out request as a closed connection.
    fn give_up_waiting(&mut self, now: Millis) {
        if let Some(late) = self.open.iter().find(|open| open.expires <= now).cloned() {
            let why = Why::new(now, Because::Timer("request-timeout"), rules::PATIENCE);
            self.lose_coordinator(&late, why);
        }
    }

    /// Refreshes topic metadata once it is older than `metadata.max.age.ms`.
    fn refresh(&mut self, around: &ClusterMetadata<'_>) {
        if around.now < self.refresh_at {
            return;
        }
        self.refresh_at = around.now + interval(self.settings.metadata_max_age_ms);
        self.see_topics(around, Because::Timer("metadata"));
        if matches!(self.next, Next::Nothing) && self.is_outdated() {
            self.next = Next::Join;
        }
    }

    /// Returns whether the subscription or, on the leader, the partition counts have changed since
    /// the last join.
    fn is_outdated(&self) -> bool {
        let counted = self.counted.as_ref();
        let differs = counted.is_some_and(|counted| *counted != self.count(counted.keys()));
        differs || !is_same_set(&self.subscription(), &self.subscribed)
    }

    fn count<'t>(&self, topics: impl Iterator<Item = &'t Arc<str>>) -> Topics {
        let count = |topic: &Arc<str>| self.topics.get(topic).copied().unwrap_or_default();
        topics.map(|topic| (topic.clone(), count(topic))).collect()
    }

    /// Refreshes topic metadata immediately if any of `topics` is unknown.
    fn learn<'t>(
        &mut self,
        mut topics: impl Iterator<Item = &'t str>,
        around: &ClusterMetadata<'_>,
    ) {
        if topics.any(|topic| !self.topics.contains_key(topic)) {
            self.see_topics(around, Because::Join);
        }
    }

    fn see_topics(&mut self, around: &ClusterMetadata<'_>, because: Because) {
        if self.topics != *around.topics {
            self.topics = around.topics.clone();
            let why = Why::new(around.now, because, rules::SEES_TOPICS);
            self.tell(why, EventKind::TopicsSeen);
        }
    }

    /// Resets the membership after `max.poll.interval.ms`. Only a dynamic member sends LeaveGroup.
    fn lose_place_by_poll(&mut self, now: Millis) -> Option<Post> {
        let why = Why::new(now, Because::Timer("max-poll-interval"), rules::LEAVES);
        let post = match self.settings.instance {
            Some(_) => {
                self.tell(why, EventKind::ClientLeft);
                None
            }
            None => self.leave(why),
        };
        self.forget_place();
        post
    }

    fn leave(&mut self, why: Why) -> Option<Post> {
        let is_known = !self.member_id.is_empty();
        let coordinator = self.coordinator.clone().filter(|_| is_known)?;
        self.tell(why, EventKind::ClientLeft);
        let member = (self.member_id.clone(), self.settings.instance.clone());
        let leave = Request::LeaveGroup(api::LeaveGroup {
            group_id: self.settings.group.clone(),
            members: vec![member],
        });
        Some(self.ask(why.now, &coordinator, leave, Asked::Leave))
    }

    fn find(&mut self, around: &ClusterMetadata<'_>) -> Option<Post> {
        if around.now < self.retry_at || self.awaits(&Asked::Coordinator) {
            return None;
        }
        let named = self.settings.bootstrap.as_ref().filter(|_| !self.has_found);
        let live = around.brokers.running();
        let mut others = live.iter();
        let other = others.find(|broker| Some(*broker) != self.deaf.as_ref());
        let broker = named.or(other).or(live.first()).cloned();
        // If no broker is running, try one that is down. The connection will fail.
        let Some(broker) = broker.or_else(|| around.brokers.all().first().cloned()) else {
            self.retry_at = around.now + RETRY_MS;
            return None;
        };
        let find = Request::FindCoordinator(FindCoordinator {
            key_type: 0,
            coordinator_keys: vec![self.settings.group.clone()],
        });
        Some(self.ask(around.now, &broker, find, Asked::Coordinator))
    }

    fn found(&mut self, found: &[api::Coordinator], around: &ClusterMetadata<'_>, why: Why) {
        match broker_of(found, around) {
            Some(broker) => {
                self.tell(why, EventKind::CoordinatorFound { by: broker.clone() });
                self.coordinator = Some(broker);
                self.has_found = true;
            }
            None => self.retry_at = around.now + RETRY_MS,
        }
    }

    /// Builds a JoinGroup request. First revokes all partitions, unless every configured assignor
    /// is cooperative.
    fn join(&mut self, around: &ClusterMetadata<'_>) -> Request {
        self.joining = true;
        let subscribed = self.subscription();
        let stays = self.is_cooperative() && self.generation > NO_GENERATION;
        let given_up = self
            .held
            .keep(|partition| stays && subscribed.contains(&partition.topic));
        let why = Why::new(around.now, Because::Join, rules::REJOINS);
        self.tell_given_up(why, given_up);
        self.subscribed.clone_from(&subscribed);
        self.learn(subscribed.iter().map(|topic| &**topic), around);
        let protocols = self.settings.assignors.iter().map(|assignor| {
            let (given, generation) = match &self.given {
                Some((given, generation)) => (Some(given.as_slice()), *generation),
                None => (None, NO_GENERATION),
            };
            let subscription = Subscription {
                version: 3,
                topics: self.subscribed.iter().map(ToString::to_string).collect(),
                user_data: user_data(*assignor, given, generation),
                owned_partitions: self.held.by_topic(),
                generation_id: self.generation,
                rack_id: None,
            };
            Protocol {
                name: Arc::from(assignor.as_str()),
                metadata: Arc::from(subscription.encode()),
            }
        });
        let protocols = protocols.collect();
        Request::JoinGroup(api::JoinGroup {
            group_id: self.settings.group.clone(),
            session_timeout_ms: signed(self.settings.session_timeout_ms),
            rebalance_timeout_ms: signed(self.settings.max_poll_interval_ms),
            member_id: self.member_id.clone(),
            group_instance_id: self.settings.instance.clone(),
            protocol_type: Arc::from(CONSUMER),
            protocols,
        })
    }

    /// Handles a successful JoinGroup response. The leader computes the assignment.
    fn joined(&mut self, joined: &Joined, around: &ClusterMetadata<'_>, why: Why) {
        self.joining = false;
        self.is_flushed = false;
        self.member_id = joined.member_id.clone();
        self.generation = joined.generation_id;
        self.heartbeat_at = around.now + interval(self.settings.heartbeat_interval_ms);
        self.counted = None;
        self.protocol = joined.protocol_name.clone().unwrap_or_default();
        let leads = joined.leader == joined.member_id;
        let generation = self.generation;
        self.tell(why, EventKind::ClientJoined { generation, leads });
        let Some(assignor) = Assignor::from_name(&self.protocol) else {
            // Java's `poll` throws if no assignor has the selected name.
            return self.end(End::Dead, why);
        };
        if !leads {
            self.next = Next::Sync(Vec::new());
            return;
        }
        let members = joined.members.iter();
        let subscriptions =
            members.filter_map(|member| Subscription::decode(&member.metadata).ok());
        let read: Vec<String> = subscriptions.flat_map(|one| one.topics).collect();
        self.learn(read.iter().map(String::as_str), around);
        let read: Vec<Arc<str>> = read.into_iter().map(Arc::from).collect();
        self.counted = Some(self.count(read.iter().chain(&self.subscribed)));
        let assigned = if joined.skip_assignment {
            Ok(Vec::new())
        } else {
            assignments(assignor, joined, &self.topics)
        };
        match assigned {
            Ok(assigned) => self.next = Next::Sync(assigned),
            // Java's `poll` propagates the assignor's exception.
            Err(_) => self.end(End::Dead, why),
        }
    }

    fn sync(&self, assignments: Vec<(Arc<str>, Bytes)>) -> Request {
        Request::SyncGroup(api::SyncGroup {
            group_id: self.settings.group.clone(),
            who: self.identity(),
            protocol_type: Some(Arc::from(CONSUMER)),
            protocol_name: Some(self.protocol.clone()),
            assignments,
        })
    }

    /// Applies the assignment from a successful SyncGroup response.
    fn synced(&mut self, assignment: &[u8], why: Why) {
        self.rebalances += 1;
        self.heartbeat_at = why.now + interval(self.settings.heartbeat_interval_ms);
        self.commit_at =
            why.now + interval(self.settings.auto_commit_interval_ms.unwrap_or_default());
        let assignment = Assignment::decode(assignment);
        let partitions = assignment.map_or(Vec::new(), |assignment| assignment.partitions);
        let given = partitions
            .into_iter()
            .flat_map(|(topic, partitions)| Partition::of_topic(Arc::from(topic), partitions));
        let given: Vec<Partition> = given.collect();
        let given_up = self.held.replace(&given);
        let gives_up = !given_up.is_empty();
        self.tell_given_up(why, given_up);
        let partitions = named(&given);
        self.tell(why, EventKind::ClientAssigned { partitions });
        self.given = Some((given, self.generation));
        // A cooperative consumer rejoins so that a second rebalance can assign the revoked
        // partitions.
        self.next = match self.is_outdated() || (gives_up && self.is_cooperative()) {
            true => Next::Join,
            false => Next::Nothing,
        };
    }

    fn fetch(&self, unknown: &[Partition]) -> Request {
        let topics = grouped(unknown.iter().map(|one| (one.topic.clone(), one.partition)));
        let topics = topics
            .into_iter()
            .map(|(name, partitions)| api::Topic { name, partitions });
        Request::OffsetFetch(api::OffsetFetch {
            groups: vec![FetchedGroup {
                group_id: self.settings.group.clone(),
                topics: Some(topics.collect()),
            }],
            require_stable: true,
        })
    }

    fn commit(&self, offsets: &[(Partition, i64)]) -> Request {
        Request::OffsetCommit(api::OffsetCommit {
            group_id: self.settings.group.clone(),
            who: self.identity(),
            retention_time_ms: -1,
            topics: topics_of(offsets),
        })
    }

    fn identity(&self) -> Identity {
        Identity {
            member_id: self.member_id.clone(),
            group_instance_id: self.settings.instance.clone(),
            generation_id: self.generation,
        }
    }

    fn is_cooperative(&self) -> bool {
        let mut assignors = self.settings.assignors.iter();
        assignors.all(|one| *one == Assignor::CooperativeSticky)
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

    fn forget_place(&mut self) {
        self.member_id = Arc::default();
        self.generation = NO_GENERATION;
        self.next = Next::Join;
    }

    /// Marks the coordinator unknown and fails all requests in flight.
    fn lose_coordinator(&mut self, open: &Open, why: Why) {
        self.deaf = (open.asked == Asked::Coordinator).then(|| open.broker.clone());
        for lost in std::mem::take(&mut self.open) {
            self.keep_for_later(&lost.asked, why.now);
        }
        // An interrupted rebalance restarts from JoinGroup.
        if matches!(self.next, Next::Sync(_)) {
            self.next = Next::Join;
        }
        if let Some(by) = self.coordinator.take() {
            self.tell(why, EventKind::CoordinatorLost { by });
        }
        self.retry_at = why.now + RETRY_MS;
        self.heartbeat_at = self.heartbeat_at.min(self.retry_at);
    }

    /// Schedules a retry of a failed commit. An explicit commit keeps its offsets; an auto-commit
    /// uses the positions at the time of the retry.
    fn keep_for_later(&mut self, asked: &Asked, now: Millis) {
        match asked {
            Asked::Commit(offsets) => self.unstored.push(offsets.clone()),
            Asked::AutoCommit(_) => self.commit_at = now + RETRY_MS,
            _ => {}
        }
    }

    fn end(&mut self, end: End, why: Why) {
        self.abandon();
        self.give_up(why);
        if self.end.replace(end) != Some(end) {
            self.tell(
                why,
                match end {
                    End::Fenced => EventKind::ClientFenced,
                    End::Dead => EventKind::ClientEnded,
                },
            );
        }
    }

    fn give_up(&mut self, why: Why) {
        let given_up = self.held.keep(|_| false);
        self.tell_given_up(why, given_up);
    }
}

impl Consumer {
    fn tell(&mut self, why: Why, what: EventKind) {
        self.events.push(Event {
            at: why.now,
            broker: None,
            client: Some(self.id.clone()),
            group: Some(self.settings.group.clone()),
            what,
            because: match why.because {
                Because::Command => Cause::Command,
                Because::Answer(number) => Cause::Request {
                    request: request_name(&self.id, number),
                },
                Because::Join => Cause::Join,
                Because::Timer(timer) => Cause::Timer { timer },
            },
            rule: why.rule,
        });
    }

    fn tell_given_up(&mut self, why: Why, given_up: Vec<Partition>) {
        if !given_up.is_empty() {
            let partitions = named(&given_up);
            self.tell(why, EventKind::PartitionsGivenUp { partitions });
        }
    }

    /// Records a response's error, if any, and emits an event unless it repeats the previous one.
    fn hear(&mut self, rpc: &'static str, refusal: Option<Refusal>, why: Why) {
        let Some(refusal) = refusal else {
            // A successful heartbeat does not clear another API's error.
            let stands = |known: &Refusal| rpc == "Heartbeat" && known.request != rpc;
            self.refused = self.refused.take().filter(stands);
            return;
        };
        if self.refused.as_ref() != Some(&refusal) {
            let (by, api, error) = (refusal.broker.clone(), refusal.request, refusal.error);
            let is_call = error == ErrorCode::RebalanceInProgress.as_str();
            let what = match is_call {
                true => EventKind::ClientCalled { by, api },
                false => EventKind::ClientRefused { by, api, error },
            };
            self.tell(why, what);
            self.refused = Some(refusal.clone());
        }
        self.refusals.push(refusal);
    }
}

/// Returns the broker id for the node id in a successful FindCoordinator response.
fn broker_of(found: &[api::Coordinator], around: &ClusterMetadata<'_>) -> Option<Arc<str>> {
    let found = found.first()?;
    let is_it = |broker: &Arc<str>| node_id(broker).parse() == Ok(found.node_id);
    let brokers = around.brokers.all().into_iter();
    brokers
        .filter(|_| found.error_code == ErrorCode::None)
        .find(is_it)
}

/// Groups offsets by topic for a commit request.
fn topics_of(offsets: &[(Partition, i64)]) -> Vec<api::Topic<CommittedOffset>> {
    let committed = |partition_index, committed_offset| CommittedOffset {
        partition_index,
        committed_offset,
        committed_leader_epoch: -1,
        committed_metadata: Some(Arc::default()),
        commit_timestamp: -1,
    };
    let topics = grouped(
        offsets
            .iter()
            .map(|(one, offset)| (one.topic.clone(), committed(one.partition, *offset))),
    );
    let topics = topics
        .into_iter()
        .map(|(name, partitions)| api::Topic { name, partitions });
    topics.collect()
}

/// Converts partitions to the form used in events.
fn named(partitions: &[Partition]) -> Vec<PartitionOffset> {
    let partitions = partitions.iter();
    let named = partitions.map(|partition| PartitionOffset {
        topic: partition.topic.clone(),
        partition: partition.partition,
        offset: None,
    });
    named.collect()
}

/// Returns whether two subscriptions have the same topics, ignoring order.
fn is_same_set(one: &[Arc<str>], other: &[Arc<str>]) -> bool {
    let set = |topics: &[Arc<str>]| -> BTreeSet<Arc<str>> { topics.iter().cloned().collect() };
    set(one) == set(other)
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

/// Raises an interval to at least 1 ms, because a zero interval would stall virtual time.
fn interval(ms: u32) -> Millis {
    Millis::from(ms.max(1))
}

fn signed(ms: u32) -> i32 {
    i32::try_from(ms).unwrap_or(i32::MAX)
}

const CONSUMER: &str = "consumer";
/// The generation of a consumer that is not a group member.
const NO_GENERATION: i32 = -1;
/// `retry.backoff.ms`.
const RETRY_MS: Millis = 100;
/// `request.timeout.ms`.
const REQUEST_TIMEOUT_MS: Millis = 30_000;
/// Added to the rebalance timeout to get the request timeout of JoinGroup.
const JOIN_EXTRA_MS: Millis = 5_000;
