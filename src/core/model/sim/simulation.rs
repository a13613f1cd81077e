//! The event loop over brokers, clients and the network.
//!
//! Within one millisecond, broker timers run first, then clients, then kaas' periodic tasks.

use std::collections::BTreeMap;
use std::mem;
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};

use super::network::{Network, SentRequest};
use super::{Command, Setup, Snapshot, System};
use crate::base::error::ModelError;
use crate::base::limits::{CLIENTS_MAX, INSTANTS_MAX, PARTITIONS_MAX, TIME_MAX, within};
use crate::base::time::Millis;
use crate::client::{self, Clients, ClusterMetadata, Impact, ImpactTotals};
use crate::protocol::Cluster;
use crate::protocol::event::{Event, EventKind};
use crate::protocol::handler::ResponseEnvelope;

/// A cluster of either system and its simulated clients, in virtual time.
///
/// Call [`apply`](Self::apply) and [`advance_to`](Self::advance_to), then read
/// [`drain_events`](Self::drain_events) or [`snapshot`](Self::snapshot). The same calls give the
/// same events on every platform. Clones share unchanged state and are cheap.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Simulation {
    system: System,
    clients: Clients,
    network: Network,
    events: Vec<Event>,
    responses: Vec<ResponseEnvelope>,
    /// Deadlines run by [`Simulation::step`], counted against [`INSTANTS_MAX`].
    deadlines_run: u64,
    /// See [`Simulation::stop_at_transitions`].
    stops_at_transitions: bool,
    #[borsh(skip)]
    retention: Retention,
}

/// What a simulation keeps of its past. It does not affect the future.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Retention {
    /// All events, and the log of all requests.
    #[default]
    Everything,
    /// All events, and the log of scripted requests.
    Events,
    /// The events that are not [traffic](EventKind::is_traffic), and the log of scripted requests. Quiet time then takes no memory.
    Changes,
}

/// When a simulation next has work, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct NextDeadline {
    /// The virtual time.
    pub at: Millis,
    /// What is due.
    pub source: DeadlineSource,
}

/// The kinds of scheduled work, in the order in which they run within one millisecond.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DeadlineSource {
    /// A coordinator's timer or a delayed request. [`Snapshot::next`] lists them.
    BrokerTimer,
    /// A simulated client's timer or a delayed response.
    Client,
    /// kaas' status reports, alive check, file poll or transaction reaper.
    PeriodicTask,
}

/// Sees a simulation after each round of messages, without changing it.
pub trait Observer {
    /// Receives the output since the previous call, in place of the `drain_*` methods.
    fn observe(&mut self, simulation: &Simulation, output: Output);
}

/// What a simulation produced between two observations.
pub struct Output {
    pub events: Vec<Event>,
    /// Responses to scripted requests.
    pub responses: Vec<ResponseEnvelope>,
    /// The cluster after each change; see [`Simulation::keep_intermediate_states`].
    pub states: Vec<System>,
}

impl Simulation {
    /// Starts a cluster at time 0, without clients.
    ///
    /// # Errors
    /// The setup is invalid or exceeds a limit.
    pub fn new(setup: &Setup) -> Result<Self, ModelError> {
        let (system, mut clients) = (System::new(setup)?, Clients::default());
        clients.update_topics(&metadata(&system));
        Ok(Self {
            system,
            clients,
            network: Network::default(),
            events: Vec::new(),
            responses: Vec::new(),
            deadlines_run: 0,
            stops_at_transitions: false,
            retention: Retention::default(),
        })
    }

    /// Applies a command and delivers the messages that it causes without delay.
    ///
    /// # Errors
    /// The command belongs to the other system, or names a broker, topic or client that it cannot
    /// apply to. The state is then unchanged. Or a group is too large to simulate, which ends the simulation.
    pub fn apply(&mut self, command: &Command) -> Result<(), ModelError> {
        self.apply_observed(command, None)
    }

    /// Runs everything that is due up to and including `time`.
    ///
    /// # Errors
    /// `time` is in the past, or reaching it exceeds a limit.
    pub fn advance_to(&mut self, time: Millis) -> Result<(), ModelError> {
        self.advance_observed(time, None)
    }

    /// Runs the next deadline if it is due by `time`. Returns whether there was one.
    ///
    /// # Errors
    /// The simulation has already run [`INSTANTS_MAX`] deadlines, or a group is too large to simulate.
    pub fn step(&mut self, time: Millis) -> Result<bool, ModelError> {
        self.step_observed(time, None)
    }

    /// The next scheduled work. `None` if nothing happens without a command.
    #[must_use]
    pub fn next_deadline(&self) -> Option<NextDeadline> {
        if self.is_interrupted() {
            let (at, source) = (self.now(), DeadlineSource::Client);
            return Some(NextDeadline { at, source });
        }
        let cluster = self.cluster();
        let deadlines = [
            (cluster.next_timer(), DeadlineSource::BrokerTimer),
            (self.clients.next_due(), DeadlineSource::Client),
            (cluster.next_periodic_task(), DeadlineSource::PeriodicTask),
        ];
        deadlines
            .into_iter()
            .filter_map(|(at, source)| Some(NextDeadline { at: at?, source }))
            .min()
    }

    /// Takes the events since the last call, in order.
    pub fn drain_events(&mut self) -> Vec<Event> {
        self.collect_broker_events();
        mem::take(&mut self.events)
    }

    /// Takes the responses that brokers have sent to scripted requests since the last call.
    pub fn drain_responses(&mut self) -> Vec<ResponseEnvelope> {
        mem::take(&mut self.responses)
    }

    /// The current brokers, groups, clients and timers.
    #[must_use]
    pub fn snapshot(&self) -> Snapshot {
        Snapshot::of(&self.system, &self.clients)
    }

    /// What failovers and rebalances have cost each group's simulated consumers so far.
    #[must_use]
    pub fn impact(&self) -> BTreeMap<Arc<str>, Impact> {
        self.clients.impact(self.now())
    }

    /// The impact on all groups since an earlier state of this simulation.
    pub fn impact_since(&self, before: &Self) -> ImpactTotals {
        let earlier = before.impact();
        let mut totals = ImpactTotals::default();
        for (group, impact) in &self.impact() {
            totals.add_since(impact, earlier.get(group).unwrap_or(&Impact::default()));
        }
        totals
    }

    /// The virtual time.
    #[must_use]
    pub fn now(&self) -> Millis {
        self.cluster().now()
    }

    /// The brokers, through the interface that both systems share.
    #[must_use]
    pub fn cluster(&self) -> &dyn Cluster {
        self.system.cluster()
    }

    /// The brokers, as the type of their system.
    #[must_use]
    pub const fn system(&self) -> &System {
        &self.system
    }

    pub const fn clients(&self) -> &Clients {
        &self.clients
    }

    pub const fn network(&self) -> &Network {
        &self.network
    }

    /// Lets a simulation run indefinitely: drops the logged requests that `keep` rejects, and
    /// restarts the count of deadlines. A dropped scripted request yields no response.
    pub fn forget_past(&mut self, keep: &dyn Fn(&SentRequest) -> bool) {
        self.network.retain(keep);
        self.deadlines_run = 0;
    }

    pub const fn set_retention(&mut self, retention: Retention) {
        self.retention = retention;
    }

    /// Sets whether observers get [`Output::states`], which costs a clone per change.
    pub fn keep_intermediate_states(&mut self, keep: bool) {
        self.system.keep_intermediate_states(keep);
    }

    /// Interrupts the exchange of messages whenever a group changes state, so that a state that
    /// lasts no time can be seen. The next step continues it, and the events stay the same.
    pub const fn stop_at_transitions(&mut self) {
        self.stops_at_transitions = true;
    }

    fn is_interrupted(&self) -> bool {
        self.stops_at_transitions && self.clients.has_requests()
    }

    pub fn apply_observed(
        &mut self,
        command: &Command,
        observer: Option<&mut (dyn Observer + '_)>,
    ) -> Result<(), ModelError> {
        self.apply_varying(command, 0, observer)
    }

    /// If the command starts consumers, the time between their polls varies by this percentage.
    pub fn apply_varying(
        &mut self,
        command: &Command,
        percent: u32,
        observer: Option<&mut (dyn Observer + '_)>,
    ) -> Result<(), ModelError> {
        match (command, &mut self.system) {
            (Command::Kaas(command), System::Kaas(cluster)) => {
                Arc::make_mut(cluster).apply(command)?
            }
            (Command::Kafka(command), System::Kafka(cluster)) => {
                Arc::make_mut(cluster).apply(command)?
            }
            (Command::Kaas(_) | Command::Kafka(_), system) => return Err(system.unsupported()),
            (Command::Client { id, command }, _) => self.control_client(id, command, percent)?,
            (Command::NetworkFault(fault), _) => self.clients.inject_fault(fault.clone()),
            (Command::Heal(between), _) => self.clients.heal(between),
            (Command::Request(request), system) => {
                self.network.send_scripted(request, system.cluster_mut())?
            }
        }
        if matches!(command, Command::Kaas(_) | Command::Kafka(_)) {
            self.clients.update_topics(&metadata(&self.system));
        }
        self.settle(observer);
        self.check_size()
    }

    pub fn advance_observed(
        &mut self,
        time: Millis,
        mut observer: Option<&mut (dyn Observer + '_)>,
    ) -> Result<(), ModelError> {
        within("ms of virtual time", time, TIME_MAX)?;
        // Without clients nothing reacts to a response, so the cluster can run its timers alone.
        if !self.clients.is_empty() {
            while self.step_observed(time, observer.as_deref_mut())? {
                self.check_reachable(time)?;
            }
        }
        self.system.cluster_mut().advance_to(time)?;
        self.settle(observer);
        self.check_size()
    }

    /// Fails from the moment at which a group is too large to simulate.
    pub fn check_size(&self) -> Result<(), ModelError> {
        let partitions = self.clients.excess_partitions.unwrap_or_default();
        within("group-partitions", partitions, PARTITIONS_MAX)?;
        match &self.system {
            System::Kafka(cluster) => cluster.check_size(),
            System::Kaas(_) => Ok(()),
        }
    }

    /// Fails early if the members' heartbeats alone would exceed [`INSTANTS_MAX`] before `time`.
    /// Call it after each deadline; most calls do nothing.
    pub fn check_reachable(&self, time: Millis) -> Result<(), ModelError> {
        if !(self.deadlines_run + 1).is_multiple_of(DEADLINES_PER_PROJECTION) {
            return Ok(());
        }
        let remaining = self.clients.steady_deadlines(self.now(), time);
        within(DEADLINES, self.deadlines_run + remaining, INSTANTS_MAX)
    }

    fn step_observed(
        &mut self,
        time: Millis,
        observer: Option<&mut (dyn Observer + '_)>,
    ) -> Result<bool, ModelError> {
        let Some(next) = self.next_deadline().filter(|next| next.at <= time) else {
            return Ok(false);
        };
        self.deadlines_run += 1;
        within(DEADLINES, self.deadlines_run, INSTANTS_MAX)?;
        if self.is_interrupted() {
            self.send_client_requests();
        } else if next.source == DeadlineSource::Client {
            self.system.cluster_mut().skip_to(next.at);
            self.clients.step(&metadata(&self.system));
        } else {
            self.system.cluster_mut().run_next(next.at);
        }
        self.settle(observer);
        if self.retention == Retention::Changes
            && self.deadlines_run.is_multiple_of(DEADLINES_PER_COLLECTION)
        {
            self.collect_broker_events();
        }
        self.check_size()?;
        Ok(true)
    }

    fn control_client(
        &mut self,
        id: &str,
        command: &client::Command,
        percent: u32,
    ) -> Result<(), ModelError> {
        match command {
            client::Command::Start(_) => {}
            client::Command::StartAll(_, count) => within("clients", (*count).into(), CLIENTS_MAX)?,
            _ if self.clients.get(id).is_some() => {}
            _ => {
                return Err(ModelError::UnknownClient { client: id.to_owned() });
            }
        }
        self.clients.apply_varying(id, command, percent, &metadata(&self.system));
        Ok(())
    }

    /// Exchanges messages until no client has another request at the current time.
    fn settle(&mut self, mut observer: Option<&mut (dyn Observer + '_)>) {
        loop {
            let known_events = self.events.len();
            self.deliver_responses();
            if self.stops_at_transitions && self.has_transition_since(known_events) {
                return;
            }
            let sent_any = self.send_client_requests();
            if let Some(observer) = &mut observer {
                let output = Output {
                    states: self.system.drain_intermediate_states(),
                    events: self.drain_events(),
                    responses: self.drain_responses(),
                };
                observer.observe(self, output);
            }
            if !sent_any {
                return;
            }
        }
    }

    fn has_transition_since(&mut self, known_events: usize) -> bool {
        self.collect_broker_events();
        let mut events = self.events.iter().skip(known_events);
        events.any(|event| matches!(event.what, EventKind::StateChanged { .. }))
    }

    /// Makes the network keep the body of the client request with this name.
    pub fn capture_request(&mut self, name: Arc<str>) {
        self.network.capture = Some(name);
    }

    fn deliver_responses(&mut self) {
        for response in self.system.cluster_mut().drain_responses() {
            if self.network.record_response(&response) {
                self.responses.push(response);
            } else {
                self.clients.receive(&response, &metadata(&self.system));
            }
        }
        let client_events = self.clients.take_events();
        if !client_events.is_empty() {
            // The brokers' events caused the clients' events and come first.
            self.collect_broker_events();
            self.events.extend(client_events);
        }
    }

    /// Returns whether any client had a request.
    fn send_client_requests(&mut self) -> bool {
        let mut has_requests = false;
        while let Some((in_flight, message)) = self.clients.next_request() {
            has_requests = true;
            // A request to an unknown broker gets no response, and the client times out.
            let cluster = self.system.cluster_mut();
            let sent = match self.retention {
                Retention::Everything => self.network.send_from_client(message, cluster),
                Retention::Events | Retention::Changes => cluster.send(message),
            };
            if let Ok(id) = sent {
                self.clients.sent(id, in_flight);
            }
        }
        has_requests
    }

    fn collect_broker_events(&mut self) {
        let mut events = self.system.cluster_mut().drain_events();
        if self.retention == Retention::Changes {
            events.retain(|event| !event.what.is_traffic());
        }
        if self.events.is_empty() {
            self.events = events;
        } else {
            self.events.extend(events);
        }
    }
}

const DEADLINES: &str = "timer expirations";
const DEADLINES_PER_COLLECTION: u64 = 1 << 6;
const DEADLINES_PER_PROJECTION: u64 = 1 << 14;

fn metadata(system: &System) -> ClusterMetadata<'_> {
    let cluster = system.cluster();
    ClusterMetadata { now: cluster.now(), topics: cluster.partition_counts(), brokers: cluster }
}
