//! Simulated consumers, and the network faults between them and the brokers.
//!
//! Clients are independent of both clusters. The simulation carries requests and responses between
//! them. `docs/SCENARIO.md` describes the client steps.

mod bill;
mod consumer;
pub(crate) mod leader;
pub(crate) mod positions;
pub mod rules;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

pub use bill::{Impact, Reading, Refusal};
pub use consumer::{Consumer, Pause, Settings, State};
pub use positions::Positions;

use self::bill::Bills;
use self::consumer::{Post, Producer};
use crate::assignor::Partition;
use crate::base::cast::{u32_of, usize_of};
use crate::base::time::{Millis, TimerQueue};
use crate::protocol::api::Response;
use crate::protocol::event::Event;
use crate::protocol::handler::{Answer, Message};

/// Partition counts by topic.
pub type Topics = BTreeMap<Arc<str>, u32>;

/// The cluster metadata and time available to clients.
#[derive(Clone, Copy)]
pub struct ClusterMetadata<'a> {
    /// Virtual time in ms.
    pub now: Millis,
    /// Partition counts by topic.
    pub topics: &'a Arc<Topics>,
    /// The brokers. Few requests need them, so they are listed on demand.
    pub brokers: &'a dyn Brokers,
}

/// Broker discovery for clients.
pub trait Brokers {
    /// Returns the ids of the running brokers, sorted.
    fn running(&self) -> Vec<Arc<str>>;
    /// Returns the ids of all brokers, sorted.
    fn all(&self) -> Vec<Arc<str>>;
    /// Returns the offsets partition that receives the group's transaction markers, and its leader,
    /// if any. Returns `None` for kaas, whose brokers write the markers themselves.
    fn markers(&self, group: &str) -> Option<(i32, Option<Arc<str>>)>;
}

/// A command to a simulated consumer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Starts or restarts the consumer.
    Start(Settings),
    /// Starts this many consumers with the same settings and the ids `<id>-0`, `<id>-1` and so on.
    StartAll(Settings, u32),
    /// Closes the consumer gracefully.
    Stop {
        /// Whether to send LeaveGroup. By default only a dynamic member does, as in Java.
        leaves: Option<bool>,
    },
    /// Terminates the consumer without committing or leaving the group.
    Crash,
    /// Pauses the process or its poll loop.
    Pause(Pause),
    /// Resumes a paused consumer.
    Resume,
    /// Commits the given offsets, or else the current positions.
    Commit(Option<Vec<(Partition, i64)>>),
    /// Changes the subscription.
    Subscribe(Vec<Arc<str>>),
}

/// An injected network fault and the traffic that it affects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The effect on a matching message.
    pub harm: NetworkFault,
    /// The number of messages to affect, or `None` for all until the fault is healed.
    pub times: Option<u32>,
    /// The affected traffic.
    pub between: Between,
}

/// The effect on a matching message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NetworkFault {
    /// The message is dropped.
    Lost(Way),
    /// The message is delayed by this many ms.
    Late(Way, Millis),
    /// All messages are dropped, in both directions.
    Cut,
}

/// The direction of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// From client to broker.
    Request,
    /// From broker to client.
    Answer,
}

/// Selects network traffic. A field that is `None` matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Between {
    /// The client id.
    pub client: Option<String>,
    /// The broker id.
    pub broker: Option<String>,
    /// The API name.
    pub rpc: Option<String>,
}

/// All clients of a simulation. Clones are cheap because they share unchanged clients.
#[derive(Clone, Debug, Default)]
pub struct Clients {
    /// The clients, in the order in which they first started.
    all: Arc<Vec<Arc<Client>>>,
    /// Each client's index in `all`, by id.
    places: Arc<BTreeMap<Arc<str>, u32>>,
    /// Each client's next deadline and index. Clients due at the same instant run in index order.
    agenda: Arc<BTreeSet<(Millis, u32)>>,
    posts: Vec<(u32, Post)>,
    /// Requests awaiting a response, by the cluster's request number.
    open: BTreeMap<u64, Letter>,
    /// Delayed responses.
    late: TimerQueue<Delivery>,
    faults: Vec<Fault>,
    bills: Bills,
    /// Events that have not been drained yet.
    events: Vec<Event>,
    revision: u64,
}

#[derive(Clone, Debug)]
struct Client {
    consumer: Consumer,
    due: Option<Millis>,
    /// Responses that arrived while the process was paused.
    unread: Vec<(u64, Response)>,
}

/// A request's sender, destination and API, kept to match faults and deliver the response.
#[derive(Clone, Debug)]
pub struct Letter {
    client: Arc<str>,
    place: u32,
    /// The client's own sequence number for the request.
    number: u64,
    broker: Arc<str>,
    rpc: &'static str,
}

/// A response on its way to a client.
#[derive(Clone, Debug)]
struct Delivery {
    place: u32,
    number: u64,
    response: Response,
}

impl Clients {
    /// Applies a command to a client. Only the start commands affect an unknown id.
    pub fn apply(&mut self, id: &str, command: &Command, around: &ClusterMetadata<'_>) {
        match command {
            Command::StartAll(settings, count) => {
                for number in 0..u64::from(*count) {
                    self.start(&numbered(id, number), settings.numbered(number), around);
                }
            }
            Command::Start(settings) => self.start(id, settings.clone(), around),
            _ => {
                if let Some(place) = self.places.get(id).copied() {
                    self.disturb(place, command, around);
                }
            }
        }
    }

    fn start(&mut self, id: &str, settings: Settings, around: &ClusterMetadata<'_>) {
        let place = self.places.get(id).copied();
        let producer = settings.transactional_id.clone();
        let producer = producer.map(|id| self.producer(id, place, around));
        let former = place.and_then(|place| self.all.get(usize_of(place)));
        let known = former.map(|former| &former.consumer);
        let id = known.map_or_else(|| Arc::from(id), |known| known.id().clone());
        let client = Client {
            consumer: Consumer::new(id.clone(), settings, producer, known, around),
            due: former.and_then(|former| former.due),
            unread: Vec::new(),
        };
        let place = place.unwrap_or_else(|| {
            let place = u32_of(self.all.len());
            Arc::make_mut(&mut self.places).insert(id, place);
            place
        });
        let all = Arc::make_mut(&mut self.all);
        match all.get_mut(usize_of(place)) {
            Some(former) => *former = Arc::new(client),
            None => all.push(Arc::new(client)),
        }
        self.act(place, around);
    }

    /// Creates a producer and fences earlier ones with the same transactional id.
    fn producer(
        &mut self,
        id: Arc<str>,
        place: Option<u32>,
        around: &ClusterMetadata<'_>,
    ) -> Producer {
        let place = place.unwrap_or_else(|| u32_of(self.all.len()));
        let mut producer = Producer::new(id, place, around);
        for client in Arc::make_mut(&mut self.all) {
            if client.consumer.settings().transactional_id.is_some() {
                Arc::make_mut(client).consumer.yield_to(&mut producer);
            }
        }
        producer
    }

    fn disturb(&mut self, place: u32, command: &Command, around: &ClusterMetadata<'_>) {
        let now = around.now;
        let Some(client) = changed(&mut self.all, place) else {
            return;
        };
        let consumer = &mut client.consumer;
        let posts = match command {
            Command::Start(_) | Command::StartAll(..) => Vec::new(),
            Command::Stop { leaves } => consumer.stop(*leaves, around),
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
                    client.consumer.receive(number, &response, around);
                }
                Vec::new()
            }
            Command::Commit(offsets) => consumer.store(offsets.clone(), now).into_iter().collect(),
            Command::Subscribe(topics) => {
                consumer.subscribe(topics.clone(), now);
                Vec::new()
            }
        };
        self.post(place, posts);
        self.act(place, around);
    }

    /// Injects a network fault.
    pub fn harm(&mut self, fault: Fault) {
        self.faults.push(fault);
    }

    /// Removes the faults with exactly this filter. An empty filter removes all faults.
    pub fn heal(&mut self, between: &Between) {
        let is_all = *between == Between::default();
        self.faults
            .retain(|fault| !is_all && fault.between != *between);
    }

    /// Updates the impact statistics after topics were created or deleted.
    pub fn know_topics(&mut self, around: &ClusterMetadata<'_>) {
        self.bills.know(around.topics, around.now);
    }

    /// Returns when a client next has work or a delayed response arrives.
    #[must_use]
    pub fn next_due(&self) -> Option<Millis> {
        let acts = self.agenda.first().map(|(due, _)| *due);
        let late = self.late.next_due();
        acts.into_iter().chain(late).min()
    }

    /// Delivers one delayed response or runs one client that is due. Returns whether anything was
    /// due.
    pub fn step(&mut self, around: &ClusterMetadata<'_>) -> bool {
        if let Some((_, delivery)) = self.late.pop(around.now) {
            self.deliver(delivery, around);
            return true;
        }
        let next = self.agenda.first().filter(|(due, _)| *due <= around.now);
        let Some((_, place)) = next.copied() else {
            return false;
        };
        self.act(place, around);
        true
    }

    /// Routes a response to its client. Ignores responses to requests that no client sent.
    pub fn receive(&mut self, answer: &Answer, around: &ClusterMetadata<'_>) {
        let Some(letter) = self.open.remove(&answer.request) else {
            return;
        };
        let fate = self.fate(&letter, Way::Answer);
        let delivery = Delivery {
            place: letter.place,
            number: letter.number,
            response: answer.response.clone(),
        };
        match fate {
            Fate::Lost => {}
            Fate::Arrives(0) => self.deliver(delivery, around),
            Fate::Arrives(late) => {
                self.late.set(around.now.saturating_add(late), delivery);
            }
        }
    }

    /// Drains the outgoing requests in order. The caller sends each one and reports it with
    /// [`Clients::sent`].
    pub fn take_requests(&mut self) -> Vec<(Letter, Message)> {
        let posts = std::mem::take(&mut self.posts).into_iter();
        let messages = posts.filter_map(|(place, post)| {
            let consumer = &self.all.get(usize_of(place))?.consumer;
            let id = consumer.id().clone();
            let client_id = consumer.settings().client_id.clone();
            let letter = Letter {
                client: id.clone(),
                place,
                number: post.number,
                broker: post.broker.clone(),
                rpc: post.request.name(),
            };
            let Fate::Arrives(delay_ms) = self.fate(&letter, Way::Request) else {
                return None;
            };
            let message = Message {
                broker: post.broker,
                name: Some(request_name(&id, letter.number)),
                version: post.version,
                client_id: client_id.unwrap_or(id),
                request: post.request,
                delay_ms,
            };
            Some((letter, message))
        });
        messages.collect()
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
    pub fn sent(&mut self, request: u64, letter: Letter) {
        self.open.insert(request, letter);
    }

    /// Returns a consumer by id.
    #[must_use]
    pub fn get(&self, id: &str) -> Option<&Consumer> {
        let place = self.places.get(id)?;
        let client = self.all.get(usize_of(*place))?;
        Some(&client.consumer)
    }

    /// Iterates over the consumers, sorted by id.
    pub fn iter(&self) -> impl Iterator<Item = (&Arc<str>, &Consumer)> {
        let places = self.places.values();
        let clients = places.filter_map(|place| self.all.get(usize_of(*place)));
        clients.map(|client| (client.consumer.id(), &client.consumer))
    }

    /// Returns the impact on each group up to virtual time `now`.
    #[must_use]
    pub fn bills(&self, now: Millis) -> BTreeMap<Arc<str>, Impact> {
        self.bills.at(now)
    }

    /// Returns whether no client has ever started.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    fn deliver(&mut self, delivery: Delivery, around: &ClusterMetadata<'_>) {
        let Some(client) = changed(&mut self.all, delivery.place) else {
            return;
        };
        let (number, response) = (delivery.number, delivery.response);
        if client.consumer.reads() {
            client.consumer.receive(number, &response, around);
            self.act(delivery.place, around);
        } else {
            client.unread.push((number, response));
        }
    }

    /// Runs a client's due work and schedules its next deadline.
    fn act(&mut self, place: u32, around: &ClusterMetadata<'_>) {
        let Some(client) = changed(&mut self.all, place) else {
            return;
        };
        let consumer = &mut client.consumer;
        let posts = consumer.act(around);
        let refusals = consumer.take_refusals();
        let events = consumer.take_events();
        self.revision += u64::from(!refusals.is_empty() || !events.is_empty());
        self.events.extend(events);
        self.bills.hear(&consumer.settings().group, refusals);
        self.bills.see(consumer, around);
        let due = consumer.due(around.now).map(|due| due.max(around.now));
        let before = std::mem::replace(&mut client.due, due);
        if before != due {
            let agenda = Arc::make_mut(&mut self.agenda);
            if let Some(before) = before {
                agenda.remove(&(before, place));
            }
            agenda.extend(due.map(|due| (due, place)));
        }
        self.post(place, posts);
    }

    fn post(&mut self, place: u32, posts: Vec<Post>) {
        let posts = posts.into_iter();
        self.posts.extend(posts.map(|post| (place, post)));
    }

    /// Applies the matching faults to a request or response.
    fn fate(&mut self, letter: &Letter, way: Way) -> Fate {
        let mut late = 0;
        for fault in &mut self.faults {
            if fault.times == Some(0) || !fault.between.concerns(letter) {
                continue;
            }
            match fault.harm {
                NetworkFault::Cut => return Fate::Lost,
                NetworkFault::Lost(which) if which == way => {
                    fault.spend();
                    return Fate::Lost;
                }
                NetworkFault::Late(which, by) if which == way => {
                    fault.spend();
                    late += by;
                }
                NetworkFault::Lost(_) | NetworkFault::Late(..) => {}
            }
        }
        Fate::Arrives(late)
    }
}

/// Returns a client for mutation, copying it first if it is shared.
fn changed(all: &mut Arc<Vec<Arc<Client>>>, place: u32) -> Option<&mut Client> {
    let client = Arc::make_mut(all).get_mut(usize_of(place))?;
    Some(Arc::make_mut(client))
}

/// Returns the name of a client's request in traces.
fn request_name(client: &str, number: u64) -> Arc<str> {
    Arc::from(format!("{client}/{number}"))
}

/// Returns the name of one client of a batch.
pub(crate) fn numbered(name: &str, number: u64) -> String {
    format!("{name}-{number}")
}

enum Fate {
    Lost,
    /// Delivered after this many ms.
    Arrives(Millis),
}

impl Fault {
    fn spend(&mut self) {
        self.times = self.times.map(|times| times.saturating_sub(1));
    }
}

impl Between {
    fn concerns(&self, letter: &Letter) -> bool {
        let is = |wanted: &Option<String>, own: &str| {
            wanted.as_deref().is_none_or(|wanted| wanted == own)
        };
        is(&self.client, &letter.client)
            && is(&self.broker, &letter.broker)
            && is(&self.rpc, letter.rpc)
    }
}
