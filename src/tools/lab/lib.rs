//! A simulated cluster that speaks Kafka's wire protocol. See docs/LAB.md.
//!
//! Bytes and time go in, and [`Output`]s come out. The caller supplies the sockets and the clock.
//!
//! It is the only crate with the wire codec, so the page must not depend on it.
//!
//! ```
//! use orrery_lab::{Lab, Options, Output, Source};
//!
//! let mut lab = Lab::new(Source::Empty, &Options::default())?;
//! lab.set_port("kaas-0", 9092);
//! lab.connect(1, "kaas-0");
//! // ApiVersions v0 with correlation id 7 and an empty client id.
//! lab.receive(1, &[0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 7, 0, 0]);
//! assert!(matches!(lab.drain_output().as_slice(), [Output::Send(1, _)]));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

mod api;
mod backend;
mod batch;
mod blocks;
mod codec;
mod connection;
mod dispatch;
mod drill;
mod fault;
mod journal;
pub mod limits;
mod lines;
mod log;
mod network;
mod options;
mod producer;
mod records;
mod service;
mod settings;
mod topology;
mod transactions;
mod transcript;
mod usage;
mod verdict;

/// The keys of the messages in `messages/`.
pub mod keys {
    use orrery_model::base::messages::{Catalogue, Key, Translations};
    pub(crate) use orrery_session::keys::*;

    include!(concat!(env!("OUT_DIR"), "/keys.rs"));
}

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use orrery_content::{DrillStatus, LabDrill};
use orrery_measure::arguments::ArgumentError;
use orrery_model::base::messages::Message;
use orrery_model::base::time::{Millis, TimerQueue};
use orrery_model::protocol::event::Event;
use orrery_model::protocol::version::Version;
use orrery_model::sim::Simulation;
use orrery_scenario::{Flavor, parse, read_json};

pub use fault::Fault;
pub use options::{Options, Source};
pub use topology::Broker;
pub use transcript::SavedScenario;
pub use verdict::{
    Conditions, FaultReport, GroupReport, Limits, Problem, ProblemCode, Report, Status,
};

use self::api::Pending;
use self::backend::{Backend, fault_label};
use self::connection::Connection;
use self::drill::RunningDrill;
use self::records::PartitionKey;
use self::service::RunningFault;
use self::settings::Settings;

/// The caller's number for a connection. It must not be used again.
pub type ConnectionId = u32;

/// What the caller has to do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// Write a response frame.
    Send(ConnectionId, Vec<u8>),
    /// Call [`Lab::flushed`] once everything so far is written. The connection waits until then.
    Flush(ConnectionId),
    /// Close the connection.
    Close(ConnectionId),
    /// Tell the user, for example why a connection was closed.
    Log(Message),
}

/// A [`Simulation`] with client connections and in-memory records.
pub struct Lab {
    backend: Backend,
    /// The virtual time at which the initial scenario ended.
    started_at: Millis,
    connections: BTreeMap<ConnectionId, Connection>,
    /// The connection that waits for each request to a coordinator.
    waiting: BTreeMap<u64, ConnectionId>,
    /// The connections whose Fetch waits for each partition.
    fetching: BTreeSet<(PartitionKey, ConnectionId)>,
    timers: TimerQueue<ConnectionId>,
    /// Unprocessed bytes of all connections.
    buffered: usize,
    output: Vec<Output>,
    drill: Option<RunningDrill>,
    fault: Option<RunningFault>,
}

impl Lab {
    /// Starts a cluster and plays the source's steps.
    ///
    /// # Errors
    /// An option is invalid, or the cluster cannot start.
    pub fn new(source: Source, options: &Options) -> Result<Self, ArgumentError> {
        let mut options = options.clone();
        let settings = Settings::take_from(&mut options.config)?;
        let mut backend = Backend::new(options.prelude(source)?, settings)?;
        backend.observer.limits = options.limits;
        Ok(Self {
            started_at: backend.simulation().now(),
            backend,
            connections: BTreeMap::new(),
            waiting: BTreeMap::new(),
            fetching: BTreeSet::new(),
            timers: TimerQueue::default(),
            buffered: 0,
            output: Vec::new(),
            drill: None,
            fault: None,
        })
    }

    /// Starts in the middle of a seeded incident. Logs the task now, and the cause once it is fixed.
    ///
    /// # Errors
    /// The incident cannot be simulated.
    pub fn with_drill(seed: u32) -> Result<Self, ArgumentError> {
        let drill = LabDrill::new(seed)?;
        let source = Source::Scenario(Box::new(parse(&drill.scenario)?));
        let mut lab = Self::new(source, &Options::default())?;
        lab.output.push(Output::Log(drill.briefing.clone()));
        lab.drill = Some(RunningDrill { seed, status: DrillStatus::Open, content: drill });
        Ok(lab)
    }

    /// The seed of the drill, and its status at the last [`Lab::drain_output`].
    #[must_use]
    pub fn drill(&self) -> Option<(u32, DrillStatus)> {
        self.drill.as_ref().map(|drill| (drill.seed, drill.status))
    }

    /// The simulated system.
    #[must_use]
    pub const fn flavor(&self) -> Flavor {
        self.backend.flavor
    }

    /// The release of kaas, if that is the system.
    #[must_use]
    pub fn version(&self) -> Option<Version> {
        Some(self.backend.simulation().system().kaas().ok()?.design().version)
    }

    /// The registered brokers, by node id. Those that are up should accept connections.
    #[must_use]
    pub fn brokers(&self) -> &[Broker] {
        &self.backend.topology.brokers
    }

    /// Sets the Unix time of the start, for the timestamps that the lab gives to records.
    pub const fn set_start_time(&mut self, unix_ms: i64) {
        self.backend.records.unix_ms = unix_ms.saturating_sub_unsigned(self.started_at);
    }

    /// Sets the host that is advertised for all brokers, in place of 127.0.0.1.
    pub fn set_host(&mut self, host: &str) {
        self.backend.topology.host = Some(host.to_owned());
    }

    /// Sets the port that is advertised for a broker.
    pub fn set_port(&mut self, broker: &str, port: u16) {
        self.backend.topology.set_port(broker, port);
    }

    /// Accepts a connection, or closes it if the broker is down or there are too many.
    pub fn connect(&mut self, id: ConnectionId, broker: &str) {
        self.connections.insert(id, Connection::new(broker));
        let mut brokers = self.brokers().iter();
        if !brokers.any(|known| known.up && *known.id == *broker) {
            self.close(id);
        } else if self.connections.len() > limits::CONNECTIONS {
            let reason = limits::exceeded(keys::LAB_CONNECTIONS, limits::CONNECTIONS);
            self.reject(id, reason);
        }
    }

    /// Takes the next bytes of a connection, which need not end with a frame.
    pub fn receive(&mut self, id: ConnectionId, bytes: &[u8]) {
        let Some(connection) = self.connections.get_mut(&id) else {
            return;
        };
        connection.input.extend_from_slice(bytes);
        self.buffered += bytes.len();
        self.serve(id);
        self.settle();
    }

    /// Resumes a connection after [`Output::Flush`].
    pub fn flushed(&mut self, id: ConnectionId) {
        if let Some(connection) = self.connections.get_mut(&id) {
            connection.unflushed = 0;
            self.serve(id);
            self.settle();
        }
    }

    /// Forgets a connection that the client has closed.
    pub fn disconnect(&mut self, id: ConnectionId) {
        if self.connections.contains_key(&id) {
            let now = self.simulation().now();
            self.backend.observer.hang_up(id, now);
        }
        self.forget(id);
    }

    fn forget(&mut self, id: ConnectionId) {
        if let Some(Pending::Coordinator(request)) = self.take_pending(id) {
            self.waiting.remove(&request.id);
            self.backend.abandon(request.id);
        }
        self.backend.observer.hung.remove(&id);
        if let Some(connection) = self.connections.remove(&id) {
            self.buffered -= connection.buffered();
        }
    }

    /// Runs what is due by this many ms after the start. Call it before every other input.
    pub fn advance_to(&mut self, elapsed: Millis) {
        let now = self.started_at.saturating_add(elapsed);
        if now <= self.simulation().now() {
            return;
        }
        if let Err(error) = self.backend.advance_to(now) {
            self.output.push(Output::Log(error.message()));
        }
        while let Some((_, id)) = self.timers.pop(now) {
            self.expire(id);
        }
        self.settle();
    }

    /// When [`Lab::advance_to`] next has work, in ms after the start.
    #[must_use]
    pub fn next_deadline(&self) -> Option<Millis> {
        let earliest =
            self.backend.next_deadline().into_iter().chain(self.timers.next_due()).min()?;
        Some(earliest.saturating_sub(self.started_at))
    }

    /// Applies a scenario step, or an array of them, now.
    ///
    /// # Errors
    /// A step is invalid or the cluster rejects it. None of them then takes effect.
    pub fn apply(&mut self, steps: &str) -> Result<(), ArgumentError> {
        let json = read_json(steps)?;
        let steps = json.as_array().unwrap_or(std::slice::from_ref(&json));
        self.backend.command(steps)?;
        if let Some(label) = fault_label(steps) {
            self.backend.observer.add_fault(&label, 0, self.backend.simulation().now());
        }
        self.settle();
        Ok(())
    }

    /// Takes the output since the last call, in order.
    pub fn drain_output(&mut self) -> Vec<Output> {
        if let Some(drill) = &mut self.drill {
            let notices = drill.update(self.backend.simulation());
            self.backend.notices.extend(notices);
        }
        let notices = self.backend.notices.drain(..);
        self.output.extend(notices.map(Output::Log));
        mem::take(&mut self.output)
    }

    /// Takes the newest [`limits::EVENTS`] events since the last call, without successful heartbeats.
    pub fn drain_events(&mut self) -> Vec<Event> {
        self.backend.events.drain(..).collect()
    }

    /// The simulation that answers the group requests.
    #[must_use]
    pub const fn simulation(&self) -> &Simulation {
        self.backend.simulation()
    }

    /// Writes the steps and group requests so far, with their responses as expectations.
    ///
    /// # Errors
    /// The name is invalid, or the initial volume is too large for a scenario file.
    pub fn scenario(&self, name: &str) -> Result<SavedScenario, ArgumentError> {
        self.backend.transcript.save(name, self.simulation().now())
    }

    /// The initial state as JSON, for [`Follower::new`](orrery_session::Follower::new).
    #[must_use]
    pub fn initial_state(&self) -> String {
        self.backend.transcript.initial.to_text()
    }

    /// A recent state, for [`Follower::restore`](orrery_session::Follower::restore). `None` while
    /// the inputs since the initial state are few.
    #[must_use]
    pub fn checkpoint(&self) -> Option<String> {
        self.backend.checkpoint()
    }

    /// The next inputs as JSON, for [`Follower::receive`](orrery_session::Follower::receive).
    /// `None` if the entry with this index is no longer kept.
    #[must_use]
    pub fn updates(&self, from: u64) -> Option<String> {
        self.backend.journal.read(
            from,
            self.simulation().now(),
            &serde_json::json!(self.backend.observer.stopped_members()),
        )
    }
}
