//! Consumers that act by themselves, and what goes wrong on the way between them and the brokers.
//!
//! They are no part of a cluster: whoever plays both hands answers and requests to and fro. docs/SCENARIO.md, Clients.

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

/// Topics and their numbers of partitions.
pub type Topics = BTreeMap<Arc<str>, u32>;

/// What clients can find out about a cluster.
#[derive(Clone, Copy)]
pub struct ClusterMetadata<'a> {
    /// Virtual time in ms.
    pub now: Millis,
    /// Its topics.
    pub topics: &'a Arc<Topics>,
    /// Its brokers. Hardly any request needs them, so nobody lists them before.
    pub brokers: &'a dyn Brokers,
}

/// The brokers of a cluster, as clients look for one.
pub trait Brokers {
    /// Those that run, sorted.
    fn running(&self) -> Vec<Arc<str>>;
    /// All, sorted.
    fn all(&self) -> Vec<Arc<str>>;
    /// Where Kafka's transaction coordinators write that a transaction of this group ends: the partition, and its leader
    /// if it has one. `None` in kaas, whose brokers coordinate transactions themselves.
    fn markers(&self, group: &str) -> Option<(i32, Option<Arc<str>>)>;
}

/// What somebody does to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Starts it, or starts it again.
    Start(Settings),
    /// Starts so many alike, each under the id that [`numbered`] makes of this one.
    StartAll(Settings, u32),
    /// Ends it in order.
    Stop {
        /// Whether it sends LeaveGroup; `None`: as Java, unless it is a static member.
        leaves: Option<bool>,
    },
    /// Ends it without a word.
    Crash,
    /// Lets it stand still.
    Pause(Pause),
    /// Lets it go on.
    Resume,
    /// Commits these offsets, or its positions.
    Commit(Option<Vec<(Partition, i64)>>),
    /// Subscribes to other topics.
    Subscribe(Vec<Arc<str>>),
}

/// Something that goes wrong on the way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// What.
    pub harm: NetworkFault,
    /// How often; `None`: until it heals.
    pub times: Option<u32>,
    /// Between whom.
    pub between: Between,
}

/// What goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NetworkFault {
    /// Never arrives.
    Lost(Way),
    /// Arrives so many ms later.
    Late(Way, Millis),
    /// Nothing arrives at all.
    Cut,
}

/// Which way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// To the broker.
    Request,
    /// To the client.
    Answer,
}

/// Whose traffic; what is not named is anybody's.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Between {
    /// The client.
    pub client: Option<String>,
    /// The broker.
    pub broker: Option<String>,
    /// Kafka's name of the request.
    pub rpc: Option<String>,
}

/// All clients of a run. A clone is cheap and shares every client that has not changed since.
#[derive(Clone, Debug, Default)]
pub struct Clients {
    /// In the order in which they first started.
    all: Arc<Vec<Arc<Client>>>,
    /// Their places, by id.
    places: Arc<BTreeMap<Arc<str>, u32>>,
    /// When each of them does something by itself; those of one instant in their order.
    agenda: Arc<BTreeSet<(Millis, u32)>>,
    posts: Vec<(u32, Post)>,
    /// Requests without an answer, by the number that the cluster gave them.
    open: BTreeMap<u64, Letter>,
    /// Answers that arrive later.
    late: TimerQueue<Delivery>,
    faults: Vec<Fault>,
    bills: Bills,
    /// What has happened to them and nobody has asked for yet.
    events: Vec<Event>,
    revision: u64,
}

#[derive(Clone, Debug)]
struct Client {
    consumer: Consumer,
    due: Option<Millis>,
    /// Answers that a process which stands still has not read.
    unread: Vec<(u64, Response)>,
}

/// Who asked whom for what.
#[derive(Clone, Debug)]
pub struct Letter {
    client: Arc<str>,
    place: u32,
    /// The client's own number of it.
    number: u64,
    broker: Arc<str>,
    rpc: &'static str,
}

/// An answer for a client.
#[derive(Clone, Debug)]
struct Delivery {
    place: u32,
    number: u64,
    response: Response,
}

impl Clients {
    /// Does something to a client. One that was never started does nothing.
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

    /// A producer, which fences those that had its transactional id.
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

    /// From now on something goes wrong.
    pub fn harm(&mut self, fault: Fault) {
        self.faults.push(fault);
    }

    /// Ends the faults between these; between nobody in particular: all.
    pub fn heal(&mut self, between: &Between) {
        let is_all = *between == Between::default();
        self.faults
            .retain(|fault| !is_all && fault.between != *between);
    }

    /// Topics may have come or gone.
    pub fn know_topics(&mut self, around: &ClusterMetadata<'_>) {
        self.bills.know(around.topics, around.now);
    }

    /// When a client does something by itself, or gets a late answer.
    #[must_use]
    pub fn next_due(&self) -> Option<Millis> {
        let acts = self.agenda.first().map(|(due, _)| *due);
        let late = self.late.next_due();
        acts.into_iter().chain(late).min()
    }

    /// Plays one thing that is due by now; false if there is none.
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

    /// A broker has answered. What is no client's is left alone.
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

    /// What clients send, in their order. Whoever hands a request to its broker says so with [`Clients::sent`].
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

    /// What has happened to clients since the last call, in order.
    pub fn take_events(&mut self) -> Vec<Event> {
        std::mem::take(&mut self.events)
    }

    /// Another number whenever a client reads or does something else than before.
    #[must_use]
    pub const fn revision(&self) -> u64 {
        self.revision
    }

    /// A request of a client is on its way under this number.
    pub fn sent(&mut self, request: u64, letter: Letter) {
        self.open.insert(request, letter);
    }

    /// A client.
    #[must_use]
    pub fn get(&self, id: &str) -> Option<&Consumer> {
        let place = self.places.get(id)?;
        let client = self.all.get(usize_of(*place))?;
        Some(&client.consumer)
    }

    /// All clients by id.
    pub fn iter(&self) -> impl Iterator<Item = (&Arc<str>, &Consumer)> {
        let places = self.places.values();
        let clients = places.filter_map(|place| self.all.get(usize_of(*place)));
        clients.map(|client| (client.consumer.id(), &client.consumer))
    }

    /// What each group has paid up to this time in ms.
    #[must_use]
    pub fn bills(&self, now: Millis) -> BTreeMap<Arc<str>, Impact> {
        self.bills.at(now)
    }

    /// Whether there never was a client.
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

    /// Lets a client do what is due, and notes when it is due again.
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

    /// What becomes of a request or an answer on its way.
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

/// The client at a place, to change it.
fn changed(all: &mut Arc<Vec<Arc<Client>>>, place: u32) -> Option<&mut Client> {
    let client = Arc::make_mut(all).get_mut(usize_of(place))?;
    Some(Arc::make_mut(client))
}

/// What traces call a request of a client.
fn request_name(client: &str, number: u64) -> Arc<str> {
    Arc::from(format!("{client}/{number}"))
}

/// What one of several is called that were started as one.
pub(crate) fn numbered(name: &str, number: u64) -> String {
    format!("{name}-{number}")
}

enum Fate {
    Lost,
    /// After so many ms.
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
