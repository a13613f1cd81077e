//! Runs all clients: their deadlines, and their requests and responses on the way.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::consumer::{OutboundRequest, OwnerState, Producer};
use super::faults::{self, NetworkOutcome};
use super::impact::ImpactTracker;
use super::ownership_log::OwnershipLog;
use super::{
    ClusterMetadata, Command, Consumer, Direction, Fault, Impact, Settings, TrafficFilter, numbered,
};
use crate::base::cast::{u32_of, usize_of};
use crate::base::re2::{self, Pattern};
use crate::base::time::{Millis, TimerQueue};
use crate::protocol::api::{ApiKey, Response};
use crate::protocol::event::{Event, EventKind};
use crate::protocol::handler::{RequestEnvelope, ResponseEnvelope};

/// All clients of a simulation. Clones are cheap because they share unchanged clients.
#[derive(Clone, Debug, Default, BorshSerialize, BorshDeserialize)]
pub struct Clients {
    /// The clients, in the order in which they first started.
    all: Arc<Vec<Arc<Client>>>,
    /// Each client's index in `all`, by id.
    indexes: Arc<BTreeMap<Arc<str>, u32>>,
    /// Each client's next deadline and index. Clients due at the same instant run in index order.
    deadlines: Arc<BTreeSet<(Millis, u32)>>,
    outbox: VecDeque<(u32, OutboundRequest)>,
    /// Requests awaiting a response, by the cluster's request number.
    in_flight: BTreeMap<u64, RequestHeader>,
    /// Requests that a broker reads once it has answered the request with this number.
    queued: BTreeMap<u64, (u32, OutboundRequest)>,
    /// Delayed responses.
    late: TimerQueue<Delivery>,
    faults: Vec<Fault>,
    #[borsh(skip)]
    regexes: RegexCache,
    impacts: ImpactTracker,
    /// Events that have not been drained yet.
    events: Vec<Event>,
    revision: u64,
    /// The partitions of the first classic group that was too large to assign.
    pub(crate) excess_partitions: Option<u64>,
}

/// Compiles each pattern once for all consumers. An invalid one is `None`.
#[derive(Clone, Debug, Default)]
struct RegexCache(BTreeMap<Arc<str>, Option<Arc<Pattern>>>);

impl RegexCache {
    fn get(&mut self, pattern: &Arc<str>) -> Option<Arc<Pattern>> {
        let entry = self.0.entry(pattern.clone());
        entry.or_insert_with(|| re2::compile(pattern).map(Arc::new)).clone()
    }
}

#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
struct Client {
    consumer: Consumer,
    due: Option<Millis>,
    /// Its state when it last acted. Most heartbeats and commits change nothing in the ownership log.
    recorded: Option<OwnerState>,
    /// Responses that arrived while the process was paused.
    unread: Vec<(u64, Response)>,
    /// The last delayed response of its coordinator and when that arrives. Later ones cannot overtake it.
    delayed: Option<(u64, Millis)>,
    /// The start of the next process while this one is closing, and the commands to that process.
    /// Each has the poll variation that a start takes.
    postponed: Vec<(Command, u32)>,
}

impl Client {
    /// Returns when a response arrives, unless that is at once. `own` is the time if nothing is ahead of it.
    fn late_arrival(&mut self, number: u64, own: Option<Millis>) -> Option<Millis> {
        let is_ordered = |number| self.consumer.is_on_coordinator_connection(number);
        let ahead = self.delayed.filter(|(ahead, _)| is_ordered(*ahead));
        let arrival = own.max(ahead.map(|(_, at)| at))?;
        if !is_ordered(number) {
            return own;
        }
        self.delayed = Some((number, arrival));
        Some(arrival)
    }
}

/// A request's sender, destination and API, kept to match faults and deliver the response.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct RequestHeader {
    pub(super) client: Arc<str>,
    index: u32,
    /// The client's own sequence number for the request.
    number: u64,
    pub(super) broker: Arc<str>,
    pub(super) api: ApiKey,
}

/// A response on its way to a client.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
struct Delivery {
    index: u32,
    number: u64,
    response: Response,
}

impl Clients {
    /// Applies a command to a client. Only the start commands affect an unknown id.
    pub fn apply(&mut self, id: &str, command: &Command, cluster: &ClusterMetadata<'_>) {
        self.apply_varying(id, command, 0, cluster);
    }

    /// Like [`Self::apply`]. If it starts consumers, the time between their polls varies by this percentage.
    pub(crate) fn apply_varying(
        &mut self,
        id: &str,
        command: &Command,
        percent: u32,
        cluster: &ClusterMetadata<'_>,
    ) {
        match command {
            Command::StartAll(settings, count) => {
                for number in 0..u64::from(*count) {
                    self.start(&numbered(id, number), settings.numbered(number), percent, cluster);
                }
            }
            Command::Start(settings) => self.start(id, settings.clone(), percent, cluster),
            _ => {
                if let Some(index) = self.indexes.get(id).copied() {
                    self.apply_to(index, command, cluster);
                }
            }
        }
    }

    fn start(&mut self, id: &str, settings: Settings, percent: u32, cluster: &ClusterMetadata<'_>) {
        let index = self.indexes.get(id).copied();
        if let Some(client) = index.and_then(|index| client_mut(&mut self.all, index))
            && client.consumer.is_closing()
        {
            client.postponed.push((Command::Start(settings), percent));
            return;
        }
        let producer = settings.transactional_id.clone();
        let producer = producer.map(|id| self.producer(id, index, cluster));
        let former = index.and_then(|index| self.all.get(usize_of(index)));
        let known = former.map(|former| &former.consumer);
        let id = known.map_or_else(|| Arc::from(id), |known| known.id().clone());
        let regex = settings.regex.as_ref().and_then(|pattern| self.regexes.get(pattern));
        let mut consumer = Consumer::new(id.clone(), settings, percent, producer, known, cluster);
        consumer.set_compiled_regex(regex);
        let client = Client {
            consumer,
            due: former.and_then(|former| former.due),
            recorded: None,
            unread: Vec::new(),
            delayed: None,
            postponed: Vec::new(),
        };
        let index = index.unwrap_or_else(|| {
            let index = u32_of(self.all.len());
            Arc::make_mut(&mut self.indexes).insert(id, index);
            index
        });
        let all = Arc::make_mut(&mut self.all);
        match all.get_mut(usize_of(index)) {
            Some(former) => *former = Arc::new(client),
            None => all.push(Arc::new(client)),
        }
        self.act(index, cluster);
    }

    /// Creates a producer and fences earlier ones with the same transactional id.
    fn producer(
        &mut self,
        id: Arc<str>,
        index: Option<u32>,
        cluster: &ClusterMetadata<'_>,
    ) -> Producer {
        let index = index.unwrap_or_else(|| u32_of(self.all.len()));
        let mut producer = Producer::new(id, index, cluster);
        for client in Arc::make_mut(&mut self.all) {
            if client.consumer.settings().transactional_id.is_some() {
                Arc::make_mut(client).consumer.fence_for(&mut producer);
            }
        }
        producer
    }

    fn apply_to(&mut self, index: u32, command: &Command, cluster: &ClusterMetadata<'_>) {
        let now = cluster.now;
        let Some(client) = client_mut(&mut self.all, index) else {
            return;
        };
        if !client.postponed.is_empty() {
            return client.postponed.push((command.clone(), 0));
        }
        let consumer = &mut client.consumer;
        if consumer.is_closing() && *command != Command::Crash {
            return;
        }
        let outbox = match command {
            Command::Start(_) | Command::StartAll(..) => Vec::new(),
            Command::Stop { leaves } => consumer.stop(*leaves, cluster),
            Command::Crash => {
                consumer.crash(now);
                Vec::new()
            }
            Command::Pause(what) => {
                consumer.pause(*what, now);
                Vec::new()
            }
            Command::Resume => {
                consumer.resume(now);
                for (number, response) in std::mem::take(&mut client.unread) {
                    client.consumer.receive(number, &response, cluster);
                }
                Vec::new()
            }
            Command::Commit(offsets) => consumer.commit(offsets.clone(), now).into_iter().collect(),
            Command::SubscribeRegex(regex) => {
                consumer.subscribe_regex(regex, self.regexes.get(regex), cluster);
                Vec::new()
            }
            Command::Subscribe(topics) => {
                consumer.subscribe(topics.clone(), now);
                Vec::new()
            }
        };
        self.enqueue(index, outbox);
        self.act(index, cluster);
    }

    /// Injects a network fault.
    pub fn inject_fault(&mut self, fault: Fault) {
        self.faults.push(fault);
    }

    /// Iterates over the faults that can still affect a message.
    pub fn active_faults(&self) -> impl Iterator<Item = &Fault> {
        self.faults.iter().filter(|fault| fault.times != Some(0))
    }

    /// Removes the faults with exactly this filter. An empty filter removes all faults.
    pub fn heal(&mut self, between: &TrafficFilter) {
        let is_all = *between == TrafficFilter::default();
        self.faults.retain(|fault| !is_all && fault.between != *between);
    }

    /// Updates the impact statistics and the consumers' positions after topics have changed.
    pub fn update_topics(&mut self, cluster: &ClusterMetadata<'_>) {
        if self.impacts.set_topics(cluster.topics, cluster.now) {
            let has_records = |own: &Client| own.consumer.settings().produced_per_second.is_some();
            let fetching = (0..).zip(self.all.iter()).filter(|(_, own)| has_records(own));
            for index in Vec::from_iter(fetching.map(|(index, _)| index)) {
                self.act(index, cluster);
            }
        }
    }

    /// Returns when a client next has work or a delayed response arrives.
    #[must_use]
    pub fn next_due(&self) -> Option<Millis> {
        let acts = self.deadlines.first().map(|(due, _)| *due);
        let late = self.late.next_due();
        acts.into_iter().chain(late).min()
    }

    /// Counts the deadlines that the current members have at least until `end`, if they stay.
    pub(crate) fn steady_deadlines(&self, now: Millis, end: Millis) -> u64 {
        let intervals = self.all.iter().filter_map(|client| client.consumer.steady_interval(now));
        intervals.map(|interval| end.saturating_sub(now) / interval).sum()
    }

    /// Delivers one delayed response or runs one client that is due. Returns whether anything was
    /// due.
    pub fn step(&mut self, cluster: &ClusterMetadata<'_>) -> bool {
        if let Some((_, delivery)) = self.late.pop(cluster.now) {
            self.deliver(delivery.index, delivery.number, &delivery.response, cluster);
            return true;
        }
        let next = self.deadlines.first().filter(|(due, _)| *due <= cluster.now);
        let Some((_, index)) = next.copied() else {
            return false;
        };
        self.act(index, cluster);
        true
    }

    /// Routes a response to its client. Ignores responses to requests that no client sent.
    pub fn receive(&mut self, answer: &ResponseEnvelope, cluster: &ClusterMetadata<'_>) {
        let Some(header) = self.in_flight.remove(&answer.request) else {
            return;
        };
        self.outbox.extend(self.queued.remove(&answer.request));
        let NetworkOutcome::Arrives(late) =
            faults::apply(&mut self.faults, &header, Direction::Response)
        else {
            return;
        };
        let Some(client) = client_mut(&mut self.all, header.index) else {
            return;
        };
        let own = (late > 0).then(|| cluster.now.saturating_add(late));
        let Some(arrival) = client.late_arrival(header.number, own) else {
            return self.deliver(header.index, header.number, &answer.response, cluster);
        };
        let delivery = Delivery {
            index: header.index,
            number: header.number,
            response: answer.response.clone(),
        };
        self.late.set(arrival.max(cluster.now), delivery);
    }

    /// Takes the next outgoing request that the network does not lose.
    pub(crate) fn next_request(&mut self) -> Option<(RequestHeader, RequestEnvelope)> {
        loop {
            let (index, outbound) = self.outbox.pop_front()?;
            let consumer = &self.all.get(usize_of(index))?.consumer;
            let id = consumer.id();
            let header = RequestHeader {
                client: id.clone(),
                index,
                number: outbound.number,
                broker: outbound.broker.clone(),
                api: outbound.request.api(),
            };
            let outcome = faults::apply(&mut self.faults, &header, Direction::Request);
            if let NetworkOutcome::Arrives(delay_ms) = outcome {
                let message = RequestEnvelope {
                    broker: outbound.broker,
                    name: Some(request_name(id, header.number)),
                    version: outbound.version,
                    client_id: consumer.settings().client_id.as_ref().unwrap_or(id).clone(),
                    request: *outbound.request,
                    delay_ms,
                };
                return Some((header, message));
            }
        }
    }

    /// Returns whether a request is waiting to be sent.
    pub(crate) fn has_requests(&self) -> bool {
        !self.outbox.is_empty()
    }

    /// Drains the clients' events, oldest first.
    pub fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.events)
    }

    /// Returns a counter that increases whenever a client emits an event or receives an error.
    #[must_use]
    pub const fn revision(&self) -> u64 {
        self.revision
    }

    /// Records the number that the cluster assigned to a request.
    pub fn sent(&mut self, request: u64, header: RequestHeader) {
        self.in_flight.insert(request, header);
    }

    /// Returns a consumer by id.
    #[must_use]
    pub fn get(&self, id: &str) -> Option<&Consumer> {
        let index = self.indexes.get(id)?;
        let client = self.all.get(usize_of(*index))?;
        Some(&client.consumer)
    }

    /// Iterates over the consumers, sorted by id.
    pub fn iter(&self) -> impl Iterator<Item = (&Arc<str>, &Consumer)> {
        let indexes = self.indexes.values();
        let clients = indexes.filter_map(|index| self.all.get(usize_of(*index)));
        clients.map(|client| (client.consumer.id(), &client.consumer))
    }

    /// Returns the impact on each group up to virtual time `now`.
    #[must_use]
    pub fn impact(&self, now: Millis) -> BTreeMap<Arc<str>, Impact> {
        self.impacts.at(now)
    }

    /// Returns how many of a group's partitions have lost their owner and have no new one.
    pub fn unconsumed(&self, group: &str) -> usize {
        self.impacts.unconsumed(group)
    }

    /// Returns who has owned which partitions.
    pub const fn ownership_log(&self) -> &OwnershipLog {
        &self.impacts.log
    }

    /// Returns whether a fault drops everything between a consumer and its coordinator.
    pub fn is_cut_off(&self, consumer: &Consumer) -> bool {
        faults::is_cut_off(&self.faults, consumer)
    }

    /// Returns how many clients have ever started.
    pub(crate) fn count(&self) -> usize {
        self.all.len()
    }

    /// Returns whether no client has ever started.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    fn deliver(
        &mut self,
        index: u32,
        number: u64,
        response: &Response,
        cluster: &ClusterMetadata<'_>,
    ) {
        let Some(client) = client_mut(&mut self.all, index) else {
            return;
        };
        if client.consumer.can_receive() {
            client.consumer.receive(number, response, cluster);
            self.act(index, cluster);
        } else {
            client.unread.push((number, response.clone()));
        }
    }

    /// Runs a client's due work and schedules its next deadline.
    fn act(&mut self, index: u32, cluster: &ClusterMetadata<'_>) {
        let Some(client) = client_mut(&mut self.all, index) else {
            return;
        };
        let consumer = &mut client.consumer;
        self.impacts.set_topics(cluster.topics, cluster.now);
        consumer.see_topics(&self.impacts.topics, cluster.now);
        let outbox = consumer.act(cluster);
        self.excess_partitions = self.excess_partitions.or(consumer.excess_partitions);
        let error_responses = consumer.take_error_responses();
        let events = consumer.take_events();
        self.revision += u64::from(!error_responses.is_empty() || !events.is_empty());
        if events.iter().any(can_change_subscription) {
            self.impacts.record_subscription(consumer, cluster);
        }
        self.events.extend(events);
        self.impacts.record_errors(&consumer.settings().group, error_responses);
        let state = consumer.owner_state(faults::is_cut_off(&self.faults, consumer));
        let is_new = client.recorded.replace(state) != Some(state);
        if consumer.take_position_change() || is_new {
            self.impacts.record_assignment(index, consumer, state.status, cluster);
            self.impacts.record_positions(index, consumer, cluster.now);
        }
        let due = consumer.due(cluster.now).map(|due| due.max(cluster.now));
        let id =
            (!client.postponed.is_empty() && !consumer.is_closing()).then(|| consumer.id().clone());
        let postponed = id.map(|id| (id, std::mem::take(&mut client.postponed)));
        let before = std::mem::replace(&mut client.due, due);
        if before != due {
            let deadlines = Arc::make_mut(&mut self.deadlines);
            if let Some(before) = before {
                deadlines.remove(&(before, index));
            }
            deadlines.extend(due.map(|due| (due, index)));
        }
        self.enqueue(index, outbox);
        if let Some((id, commands)) = postponed {
            for (command, percent) in &commands {
                self.apply_varying(&id, command, *percent, cluster);
            }
        }
    }

    fn enqueue(&mut self, index: u32, outbox: Vec<OutboundRequest>) {
        for outbound in outbox {
            let ahead = outbound.behind.and_then(|number| {
                let mut in_flight = self.in_flight.iter();
                in_flight.find(|(_, header)| (header.index, header.number) == (index, number))
            });
            match ahead {
                Some((request, _)) => _ = self.queued.insert(*request, (index, outbound)),
                None => self.outbox.push_back((index, outbound)),
            }
        }
    }
}

const fn can_change_subscription(event: &Event) -> bool {
    matches!(
        event.what,
        EventKind::ClientStarted | EventKind::ClientSubscribed | EventKind::TopicsSeen
    )
}

/// Returns a client for mutation, copying it first if it is shared.
fn client_mut(all: &mut Arc<Vec<Arc<Client>>>, index: u32) -> Option<&mut Client> {
    let client = Arc::make_mut(all).get_mut(usize_of(index))?;
    Some(Arc::make_mut(client))
}

/// Returns the name of a client's request in traces.
pub(super) fn request_name(client: &str, number: u64) -> Arc<str> {
    let name = [client, "/", itoa::Buffer::new().format(number)].concat();
    name.into()
}
