//! The cluster behind the connections. Every input of its simulation is a scenario step, so that
//! the page and a saved scenario can repeat it exactly.

mod commands;
mod topic_limits;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use orrery_measure::arguments::ArgumentError;
use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::error::ModelError;
use orrery_model::base::json::Json;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::kaas;
use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::rules::RuleId;
use orrery_model::protocol::version::Behaviour;
use orrery_model::sim::Simulation;
use orrery_scenario::value::{brief_text, text_of};
use orrery_scenario::written::{RequestStep, WrittenStep};
use orrery_scenario::{
    self as scenario, Action, Flavor, RunError, ScenarioBuilder, is_successful_heartbeat, wire,
};
use orrery_session::view::inspect;
use orrery_session::{Prelude, SessionError};

pub(super) use self::commands::fault_label;
pub(super) use self::topic_limits::too_many_topics;
use super::journal::Journal;
use super::limits;
use super::network::Network;
use super::producer::Producer;
use super::records::Records;
use super::settings::Settings;
use super::topology::{OFFSETS_TOPIC, Topology};
use super::transactions::{Coordinator, Markers};
use super::transcript::Transcript;
use super::usage::{GroupUsage, Stored};
use super::verdict::{LabState, Observer, Sender};
use crate::keys;

/// How often the simulation's request log is emptied.
const CLEANUP_MS: Millis = 1_000;

pub(super) struct Backend {
    pub(super) flavor: Flavor,
    simulation: Simulation,
    parser: ScenarioBuilder,
    /// Switches on the modes that the initial scenario left manual and the user has not set since.
    mode_switches: Vec<Json>,
    /// The API version and the sender of each client request that awaits its response.
    sent: BTreeMap<u64, (u64, Option<Sender>)>,
    usage: GroupUsage,
    pub(super) topology: Topology,
    pub(super) records: Records,
    pub(super) settings: Settings,
    pub(super) transactions: Coordinator,
    pub(super) markers: Markers,
    pub(super) network: Network,
    pub(super) producer: Producer,
    pub(super) observer: Observer,
    pub(super) journal: Journal,
    pub(super) transcript: Transcript,
    pub(super) events: VecDeque<Event>,
    /// Responses to deliver, each with the id of its request.
    pub(super) responses: VecDeque<(u64, Json)>,
    /// The brokers whose connections have to be closed.
    pub(super) stopped: BTreeSet<Arc<str>>,
    pub(super) notices: Vec<Message>,
    /// The notices that are not repeated.
    hints: BTreeSet<Message>,
}

/// What caused the simulation's latest output.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Input {
    RealClient,
    Simulated,
}

impl Backend {
    pub(super) fn new(prelude: Prelude, mut settings: Settings) -> Result<Self, ArgumentError> {
        let (head, simulation) = prelude.initial.start().map_err(|error| error.0)?;
        if head.flavor == Flavor::Kafka {
            settings.min_isr = usize_of(head.kafka.config.min_insync_replicas);
        }
        let mut backend = Self {
            flavor: head.flavor,
            simulation,
            parser: ScenarioBuilder::new(head),
            mode_switches: prelude.mode_switches(),
            sent: BTreeMap::new(),
            usage: GroupUsage::default(),
            topology: Topology::default(),
            records: Records::default(),
            settings,
            transactions: Coordinator::default(),
            markers: Markers::default(),
            network: Network::default(),
            producer: Producer::default(),
            observer: Observer::default(),
            journal: Journal::new(),
            transcript: Transcript::new(prelude.initial),
            events: VecDeque::new(),
            responses: VecDeque::new(),
            stopped: BTreeSet::new(),
            notices: Vec::new(),
            hints: BTreeSet::new(),
        };
        backend.topology.update(backend.simulation.system());
        for (at, steps) in &prelude.actions {
            backend.advance_to(*at)?;
            if let Err(error) = backend.replay(steps) {
                let notice = Message::new(keys::LAB_STEP_SKIPPED).with("at", *at);
                backend.notices.push(notice.with("reason", vec![reason(error)]));
            }
        }
        backend.advance_to(prelude.end)?;
        backend.cover_committed_offsets();
        backend.stopped.clear();
        backend.network.drop_counted();
        Ok(backend)
    }

    pub(super) const fn simulation(&self) -> &Simulation {
        &self.simulation
    }

    pub(super) fn advance_to(&mut self, time: Millis) -> Result<(), ModelError> {
        if time / CLEANUP_MS != self.simulation.now() / CLEANUP_MS {
            self.simulation.forget_past(&|request| {
                request.error.is_none()
                    && (!request.is_scripted || self.sent.contains_key(&request.id))
            });
        }
        let result = self.simulation.advance_to(time);
        self.collect(Input::Simulated);
        self.journal.offer(&self.parser.context, &self.simulation);
        self.run_transactions();
        self.markers.poll(&self.topology, &mut self.records, time);
        self.produce();
        if self.observer.due.is_some_and(|due| due <= time) {
            self.check_groups();
        }
        result
    }

    pub(super) fn checkpoint(&self) -> Option<String> {
        self.journal.checkpoint(&self.parser.context, &self.simulation)?.to_text()
    }

    /// When [`Self::advance_to`] next has work.
    pub(super) fn next_deadline(&self) -> Option<Millis> {
        let simulated = self.simulation.next_deadline().map(|next| next.at);
        [simulated, self.transactions.due, self.markers.due, self.producer.due(), self.observer.due]
            .into_iter()
            .flatten()
            .min()
    }

    pub(super) fn check_groups(&mut self) {
        let mut offsets =
            self.topology.topics.get(OFFSETS_TOPIC).into_iter().flat_map(|topic| &topic.partitions);
        let blocks_commits =
            offsets.any(|partition| self.topology.lacks_replicas(partition, self.settings.min_isr));
        if std::mem::take(&mut self.network.has_blocked) || self.network.has_cut() || blocks_commits
        {
            self.observer.suspend_deadlines_until(self.simulation.now());
        }
        self.observer.check(&LabState {
            simulation: &self.simulation,
            topology: &self.topology,
            records: &self.records,
        });
    }

    pub(super) const fn state(&self) -> LabState<'_> {
        LabState { simulation: &self.simulation, topology: &self.topology, records: &self.records }
    }

    /// Keeps the records within their limit.
    pub(super) fn trim_records(&mut self) {
        let had_dropped = self.observer.has_dropped_records;
        self.records.trim(&mut |key, log| self.observer.before_drop(key, log));
        if self.observer.has_dropped_records && !had_dropped {
            self.notices.push(keys::LAB_RECORDS_DROPPED.into());
        }
    }

    /// Applies all of the steps or none.
    pub(super) fn apply(&mut self, steps: &[Json]) -> Result<(), RunError> {
        let (mut parser, mut simulation) = (self.parser.clone(), self.simulation.clone());
        parser.apply(steps, &mut simulation)?;
        (self.parser, self.simulation) = (parser, simulation);
        self.record(steps);
        Ok(())
    }

    /// Applies an action of the initial scenario. A single request needs no copy to roll back to,
    /// and copying for each one would make a long recording take quadratic time.
    fn replay(&mut self, steps: &[Json]) -> Result<(), RunError> {
        if !matches!(steps, [step] if step.get("request").is_some()) {
            return self.apply(steps);
        }
        self.parser.apply(steps, &mut self.simulation)?;
        self.record(steps);
        Ok(())
    }

    fn record(&mut self, steps: &[Json]) {
        for step in self.parser.steps() {
            match &step.action {
                Action::NetworkFault(fault) => self.network.add(fault),
                Action::Heal(filter) => self.network.heal(filter),
                _ => {}
            }
        }
        self.journal.push(self.simulation.now(), steps);
        self.transcript.add_steps(self.simulation.now(), steps);
        self.collect(Input::Simulated);
    }

    /// See [`GroupUsage::charge`].
    pub(super) fn charge(
        &mut self,
        group: &str,
        stored: Stored,
        bytes: usize,
    ) -> Result<(), Message> {
        self.usage.charge(group, stored, bytes, &self.simulation)
    }

    /// Applies the `request` step of a real client, and returns the id that its response will have.
    pub(super) fn send(
        &mut self,
        step: Json,
        version: u64,
        sender: Option<Sender>,
    ) -> Result<u64, Message> {
        let steps = std::slice::from_ref(&step);
        let writes =
            matches!(text_of(&step, "request"), Some("OffsetCommit" | "OffsetDelete" | "EndTxn"));
        let known_losses = writes.then(|| self.latest_losses());
        self.parser.apply(steps, &mut self.simulation).map_err(reason)?;
        known_losses.iter().for_each(|known| self.report_losses(known));
        let sent = self.simulation.network().requests().rfind(|sent| sent.is_scripted);
        let id = sent.map_or(0, |sent| sent.id);
        self.sent.insert(id, (version, sender));
        self.journal.push(self.simulation.now(), steps);
        self.transcript.add_request(self.simulation.now(), id, step);
        self.collect(Input::RealClient);
        Ok(id)
    }

    /// Sends a request of one broker to another. Returns whether it succeeded at once.
    pub(super) fn call(&mut self, broker: &str, api: &str, body: Json) -> bool {
        let Some(api) = scenario::api(api) else {
            return false;
        };
        let mut step = RequestStep::new(api, Some(body));
        step.broker = Some(broker.into());
        let Ok(id) = self.send(WrittenStep::from(step).into_json(), api.default, None) else {
            return false;
        };
        self.abandon(id);
        self.simulation
            .network()
            .request(id)
            .is_some_and(|sent| sent.error == Some(ErrorCode::None) && !sent.is_disconnected)
    }

    /// Frees a request whose response no one waits for. A coordinator may never send one.
    pub(super) fn abandon(&mut self, request: u64) {
        self.sent.remove(&request);
        self.transcript.forget(request);
    }

    /// The group and partition of each offset that kaas has lost in this millisecond.
    fn latest_losses(&self) -> BTreeSet<(Arc<str>, String)> {
        let cluster = self.simulation.system().kaas().into_iter();
        cluster
            .flat_map(|cluster| cluster.lost_offsets().since(self.simulation.now()))
            .map(|(group, partition)| (group.clone(), partition.to_owned()))
            .into_set()
    }

    fn report_losses(&mut self, known: &BTreeSet<(Arc<str>, String)>) {
        let losses = &self.latest_losses() - known;
        if let Some((group, partition)) = losses.first() {
            let notice = Message::new(keys::LAB_OFFSETS_OVERWRITTEN)
                .with("group", brief_text(group))
                .with("count", u64_of(losses.len()))
                .with("example", brief_text(partition));
            self.notices.push(notice);
        }
    }

    /// Gives a notice unless it has been given before.
    pub(super) fn hint(&mut self, message: Message) {
        if self.hints.insert(message.clone()) {
            self.notices.push(message);
        }
    }

    fn collect(&mut self, input: Input) {
        for envelope in self.simulation.drain_responses() {
            if let Some((version, sender)) = self.sent.remove(&envelope.request) {
                let response = wire::response(&envelope.response, version, false);
                if let Some(mut sender) =
                    sender.filter(|_| text_of(&response, "errorCode") == Some("NONE"))
                {
                    let given = text_of(&response, "memberId").filter(|id| !id.is_empty());
                    sender.member = given.map_or(sender.member, Arc::from);
                    self.observer.record_member_request(sender, envelope.at);
                }
                self.transcript.add_response(envelope.at, envelope.request, &response);
                self.responses.push_back((envelope.request, response));
            }
        }
        let events = self.simulation.drain_events();
        if events.iter().any(concerns_cluster) {
            self.topology.update(self.simulation.system());
        }
        let deleted: Vec<_> = events.iter().filter_map(deleted_topic).collect();
        for event in events.into_iter().filter(|event| !is_successful_heartbeat(event)) {
            self.observe(&event, input);
            if self.events.len() == limits::EVENTS {
                self.events.pop_front();
            }
            self.events.push_back(event);
        }
        // Last, because kaas loads a deleted topic's offsets in order to remove them.
        for topic in &deleted {
            self.records.delete_topic(topic);
            self.settings.topics.remove(topic);
            self.topology.factors.remove(topic);
        }
        self.notices.extend(self.transcript.notice.take());
    }

    /// Whether an OffsetFetch without topics gets all offsets of its group.
    pub(crate) fn lists_all_offsets(&self) -> bool {
        let kaas = self.simulation.system().kaas().ok();
        kaas.is_none_or(|kaas| kaas.design().version.has(Behaviour::FetchesLikeKafka))
    }

    fn observe(&mut self, event: &Event, input: Input) {
        if let Ok(cluster) = self.simulation.system().kaas() {
            self.markers.observe(event, cluster, &self.topology, &mut self.records);
        }
        if std::mem::take(&mut self.markers.has_merged) {
            self.hint(keys::LAB_KAAS_MARKER_REPLACED.into());
        }
        if [kaas::rules::STAGED_ELSEWHERE, kaas::rules::STAGED_STRANDED]
            .map(RuleId::Coordinator)
            .contains(&event.rule)
            && matches!(event.what, EventKind::TransactionEnded { commit: true, .. })
        {
            self.observer.has_lost_transactional_offsets = true;
            self.hint(keys::LAB_KAAS_TRANSACTIONAL_OFFSETS.into());
        }
        if event.rule == RuleId::Coordinator(kaas::rules::STAGED_MOVED) {
            self.observer.has_moved_transaction = true;
            self.hint(keys::LAB_KAAS_MOVED_TRANSACTION.into());
        }
        let lab = LabState {
            simulation: &self.simulation,
            topology: &self.topology,
            records: &self.records,
        };
        self.observer.observe(event, &lab);
        match &event.what {
            EventKind::BrokerStopped => self.stopped.extend(event.broker.clone()),
            EventKind::OffsetsStored { offsets, .. } if input == Input::Simulated => {
                for stored in offsets {
                    self.records.extend_to((stored.topic.clone(), stored.partition), stored.offset);
                }
            }
            _ => {}
        }
    }

    /// A volume has committed offsets but no records. Consumers must be able to resume at them.
    fn cover_committed_offsets(&mut self) {
        for group in self.simulation.cluster().all_groups() {
            for (key, row) in inspect::offsets(self.simulation.system(), &group).rows {
                self.records.extend_to(key, row.committed);
            }
        }
    }
}

fn deleted_topic(event: &Event) -> Option<Arc<str>> {
    match &event.what {
        EventKind::TopicChanged { topic, partitions: 0 } => Some(topic.clone()),
        _ => None,
    }
}

const fn concerns_cluster(event: &Event) -> bool {
    event.group.is_none()
        && !matches!(
            event.what,
            EventKind::Answered { .. }
                | EventKind::TransactionChanged { .. }
                | EventKind::FileRemoved { .. }
        )
}

/// Describes the error of a step that the user did not write, without positions.
pub(super) fn reason(error: RunError) -> Message {
    SessionError::from(error).0
}
