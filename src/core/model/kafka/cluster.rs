//! The parts of a Kafka cluster that group coordination needs: brokers, offsets partition leaders,
//! topics and a virtual clock.
//!
//! Source: Apache Kafka 4.4.0, CoordinatorRuntime.java, KafkaApis.scala.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::base::collect::Collect;

pub use super::command::{Command, PartitionSelector, Setup};
use borsh::{BorshDeserialize, BorshSerialize};

use super::config::Config;
use super::context::{BrokerTimer, HandlerContext, ShardEnv, TimerKind};
use super::coordinator::{Coordinator, Topics};
use super::elections::place_replicas;
use super::isr::ReplicaSets;
use super::leaders::Handover;
use super::rules;
use super::store::Store;
use super::topics::TopicMetadata;
use crate::base::cast::u64_of;
use crate::base::error::ModelError;
use crate::base::limits::{
    self, BROKERS_MAX, INSTANTS_MAX, OFFSETS_PARTITIONS_MAX, PARTITIONS_MAX, TIME_MAX,
};
use crate::base::time::{Millis, TimerId, WallTime};
use crate::protocol::Elections;
use crate::protocol::api::Request;
use crate::protocol::event::{Cause, Event, EventKind};
use crate::protocol::handler::{InboundRequest, Outbox, RequestEnvelope, ResponseEnvelope};
use crate::protocol::rules::RuleId;

/// A simulated Kafka cluster.
///
/// Apply commands, send requests and advance virtual time, then drain the responses and events. The
/// same inputs produce the same events on every platform. Clones are cheap because they share
/// unchanged state.
#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub struct Cluster {
    pub(super) now: Millis,
    pub(super) started_at: WallTime,
    pub(super) brokers: BTreeMap<Arc<str>, Broker>,
    /// Leader of each offsets partition.
    pub(super) leaders: Arc<Vec<Option<Arc<str>>>>,
    /// Replicas of each offsets partition, with the preferred leader first.
    pub(super) replicas: Arc<Vec<Vec<Arc<str>>>>,
    /// The ISR and ELR of each offsets partition.
    pub(super) replica_sets: Arc<Vec<ReplicaSets<Arc<str>>>>,
    pub(super) elections: Elections,
    /// The timer of the next preferred leader election.
    pub(super) imbalance_check: Option<TimerId>,
    /// The settings that an added broker starts with.
    pub(super) config: Config,
    /// Unregistered brokers. Connections to them fail.
    pub(super) removed: BTreeSet<Arc<str>>,
    /// The content of the partitions that no leader has loaded.
    pub(super) logs: BTreeMap<u32, Store>,
    pub(super) topics: Arc<TopicMetadata>,
    pub(super) out: Outbox<BrokerTimer>,
    /// The state after each timer, request and command, if intermediate states are being recorded.
    pub(super) recorded_states: Option<Vec<Cluster>>,
}

#[derive(Clone, Debug, BorshSerialize, BorshDeserialize)]
pub(super) struct Broker {
    pub(super) up: bool,
    pub(super) coordinator: Coordinator,
    /// The partitions that the broker led when it stopped.
    pub(super) led: Vec<u32>,
    /// Set while the broker is isolated. Holds its last topic metadata.
    pub(super) isolated: Option<Arc<TopicMetadata>>,
    /// Whether the broker has given up leadership until its next start.
    pub(super) demoted: bool,
    /// Set from the broker's last heartbeat until the controller fences it.
    pub(super) session_end: Option<TimerId>,
    /// Whether the broker was killed and has not registered since.
    pub(super) was_killed: bool,
}

impl Broker {
    /// Creates a running broker that leads no partitions.
    pub(super) fn new(config: Config) -> Self {
        Self {
            up: true,
            coordinator: Coordinator { config, ..Coordinator::default() },
            led: Vec::new(),
            isolated: None,
            demoted: false,
            session_end: None,
            was_killed: false,
        }
    }
}

impl Cluster {
    /// Creates a cluster with all brokers running and all offsets partitions loaded.
    ///
    /// # Errors
    /// Fails on an invalid start time, too many brokers or partitions, a duplicate broker id or an
    /// unknown leader.
    pub fn new(setup: &Setup) -> Result<Self, ModelError> {
        let ids: Vec<Arc<str>> = if setup.brokers.is_empty() {
            vec![Arc::from("b0")]
        } else {
            setup.brokers.iter().map(|id| Arc::from(id.as_str())).collect()
        };
        limits::within("brokers", u64_of(ids.len()), BROKERS_MAX.into())?;
        let started_at = match &setup.started_at {
            None => WallTime::default(),
            Some(text) => {
                WallTime::parse(text).ok_or_else(|| ModelError::BadTime { text: text.clone() })?
            }
        };
        let partitions = setup.config.offsets_topic_num_partitions;
        let limit = OFFSETS_PARTITIONS_MAX;
        limits::within("offsets partitions", partitions.into(), limit.into())?;
        let mut cluster = Self {
            now: 0,
            started_at,
            brokers: start_brokers(&ids, setup.config)?,
            leaders: Arc::new(vec![None; crate::base::cast::usize_of(partitions)]),
            replicas: Arc::default(),
            replica_sets: Arc::default(),
            elections: setup.elections,
            imbalance_check: None,
            config: setup.config,
            removed: BTreeSet::new(),
            logs: BTreeMap::new(),
            topics: Arc::new(TopicMetadata::new(
                setup
                    .topics
                    .iter()
                    .map(|(topic, count)| (Arc::from(topic.as_str()), *count))
                    .into_map(),
            )),
            out: Outbox::new(setup.seed),
            recorded_states: None,
        };
        for (partition, id) in (0..partitions).zip(ids.iter().cycle()) {
            let leader = match setup.leaders.get(&partition) {
                None => Some(id.clone()),
                Some(None) => None,
                Some(Some(named)) => Some(cluster.require_broker(named)?),
            };
            let preferred = leader.as_ref().unwrap_or(id);
            let first = ids.iter().position(|id| id == preferred).unwrap_or_default();
            let factor = setup.config.offsets_topic_replication_factor;
            Arc::make_mut(&mut cluster.replicas)
                .push(place_replicas(&ids, first, partition, factor));
            cluster.transfer_partition(partition, leader.as_ref(), &Handover::by_command(0));
        }
        cluster.override_replicas(&setup.replicas)?;
        cluster.start_in_sync();
        cluster.run_elections(&Cause::Command, 0);
        cluster.out.events.clear();
        Ok(cluster)
    }

    /// Sends a request and returns its sequence number. The response, which may be deferred, is
    /// available from [`Cluster::take_responses`].
    ///
    /// # Errors
    /// Fails if the broker is unknown.
    pub fn send(&mut self, message: RequestEnvelope) -> Result<u64, ModelError> {
        let broker = match self.removed.get(&message.broker) {
            Some(removed) => removed.clone(),
            None => self.require_broker(&message.broker)?,
        };
        let delay = message.delay_ms;
        let request = self.out.register(message);
        let id = request.correlation_id.id;
        if delay == 0 {
            self.deliver(&broker, request);
        } else {
            let timer =
                BrokerTimer { broker, partition: 0, kind: TimerKind::Arrival(Box::new(request)) };
            self.out.timers.set(self.now.saturating_add(delay), timer);
        }
        self.record_state();
        Ok(id)
    }

    pub(super) fn deliver(&mut self, broker: &Arc<str>, request: InboundRequest) {
        self.out.mark_in_flight(broker, &request.correlation_id);
        let because = Cause::Request { request: request.correlation_id.name.clone() };
        if self.brokers.get(broker).is_some_and(|broker| broker.up) {
            let find = match &request.body {
                Request::FindCoordinator(find) => Some(self.handle_find_coordinator(find, broker)),
                _ => None,
            };
            self.with_broker(broker, because, |coordinator, context, topics| match find {
                Some(found) => {
                    context.respond(&request.correlation_id, None, found, rules::FIND, Vec::new())
                }
                None => coordinator.handle(context, &request, topics),
            });
        } else {
            self.out.close_connections(self.now, broker, &because, rules::CONNECTION);
        }
    }

    /// Executes a command at the current virtual time.
    ///
    /// # Errors
    /// Fails without changing the state if the command does not apply, for example to an unknown
    /// broker.
    pub fn apply(&mut self, command: &Command) -> Result<(), ModelError> {
        match command {
            Command::Kill { broker } => {
                let id = self.require_running(broker)?;
                self.kill(&id);
            }
            Command::Shutdown { broker } => self.shut_down(&self.require_running(broker)?),
            Command::Demote { broker } => {
                let id = self.require_running(broker)?;
                self.emit_external(Some(&id), EventKind::BrokerDrains);
                self.demote(&id);
            }
            Command::Add { broker } => self.add(broker)?,
            Command::Remove { broker } => self.remove(&self.require_broker(broker)?),
            Command::Elections { mode } => self.set_elections(*mode),
            Command::AddGroups { groups } => self.add_groups(groups)?,
            Command::RemoveGroups { groups } => self.remove_groups(groups)?,
            Command::ElectPreferred => self.elect_preferred(&Cause::Command),
            Command::Restart { broker, load_ms, config } => {
                let id = self.require_broker(broker)?;
                self.restart(&id, *load_ms, config);
            }
            Command::Isolate { broker } => self.isolate(&self.require_broker(broker)?),
            Command::Rejoin { broker } => {
                let id = self.require_broker(broker)?;
                self.rejoin(&id);
            }
            Command::Leader { partitions, broker, load_ms } => {
                let to = broker.as_ref().map(|broker| self.require_running(broker)).transpose()?;
                let partitions = self.partitions(partitions)?;
                self.move_leaders(&partitions, to.as_ref(), &Handover::by_command(*load_ms));
            }
            Command::SetTopic { topic, partitions, create } => {
                self.set_topic(topic, *partitions, *create)?
            }
            Command::DeleteTopic { topic } => self.delete_topic(topic)?,
        }
        self.run_elections(&Cause::Command, 0);
        self.update_high_watermarks(&Cause::Command);
        self.record_state();
        Ok(())
    }

    /// Runs everything that is due up to and including virtual time `t`.
    ///
    /// # Errors
    /// Fails if `t` is in the past or beyond [`TIME_MAX`], if reaching it takes more than
    /// [`INSTANTS_MAX`] timers, or if a group has needed more than [`PARTITIONS_MAX`] partitions assigned.
    pub fn advance_to(&mut self, t: Millis) -> Result<(), ModelError> {
        if t < self.now {
            return Err(ModelError::TimeInPast { now: self.now, asked: t });
        }
        if t > TIME_MAX {
            return Err(ModelError::TooMany {
                what: "ms of virtual time",
                got: t,
                limit: TIME_MAX,
            });
        }
        let mut fired = 0;
        while self.step(t) {
            fired += 1;
            if fired > INSTANTS_MAX {
                return Err(ModelError::TooMany {
                    what: "timer deadlines",
                    got: fired,
                    limit: INSTANTS_MAX,
                });
            }
        }
        self.now = t;
        self.check_size()
    }

    /// Fails once a group has needed an assignment that is too large to simulate. Kafka has no such limit.
    pub(crate) fn check_size(&self) -> Result<(), ModelError> {
        let partitions = self.out.excess_partitions.unwrap_or_default();
        limits::within("group-partitions", partitions, PARTITIONS_MAX)
    }

    /// What the brokers do after that is not what Kafka does, so no client and no trace gets it.
    fn drop_output_beyond_limit(&mut self) {
        if self.out.excess_partitions.is_some() {
            self.out.events.clear();
            self.out.answers.clear();
        }
    }

    /// Fires the next timer if it is due by the given time. Returns whether one fired.
    pub fn step(&mut self, by: Millis) -> bool {
        let Some((due, timer)) = self.out.timers.pop(by) else {
            return false;
        };
        self.now = due;
        self.fire(timer);
        self.record_state();
        true
    }

    /// Sets whether intermediate states are recorded for [`Cluster::take_states`].
    pub fn record_states(&mut self, keep: bool) {
        self.recorded_states = keep.then(|| self.recorded_states.take().unwrap_or_default());
    }

    /// Drains the recorded intermediate states, oldest first.
    pub fn take_states(&mut self) -> Vec<Self> {
        self.recorded_states.as_mut().map(std::mem::take).unwrap_or_default()
    }

    fn record_state(&mut self) {
        if let Some(mut recorded_states) = self.recorded_states.take() {
            let events = std::mem::take(&mut self.out.events);
            recorded_states.push(self.clone());
            self.out.events = events;
            self.recorded_states = Some(recorded_states);
        }
    }

    /// Drains the recorded events, oldest first.
    pub fn take_events(&mut self) -> Vec<Event> {
        self.drop_output_beyond_limit();
        std::mem::take(&mut self.out.events)
    }

    /// Drains the responses, oldest first.
    pub fn take_responses(&mut self) -> Vec<ResponseEnvelope> {
        self.drop_output_beyond_limit();
        std::mem::take(&mut self.out.answers)
    }

    /// Virtual time in ms.
    #[must_use]
    pub const fn now(&self) -> Millis {
        self.now
    }

    pub(super) fn with_broker(
        &mut self,
        broker: &Arc<str>,
        because: Cause,
        run: impl FnOnce(&mut Coordinator, &mut HandlerContext<'_>, &Topics),
    ) {
        let Some(state) = self.brokers.get_mut(broker) else {
            return;
        };
        let answered = self.out.answers.len();
        let config = state.coordinator.config;
        let topics = state.isolated.as_ref().unwrap_or(&self.topics);
        let mut context = HandlerContext {
            now: self.now,
            unix_ms: self
                .started_at
                .unix_ms()
                .saturating_add(i64::try_from(self.now).unwrap_or(i64::MAX)),
            broker,
            because,
            env: ShardEnv { partition: 0, config: &config, topics },
            out: &mut self.out,
        };
        run(&mut state.coordinator, &mut context, &topics.counts);
        self.out.complete_requests(answered);
    }

    pub(super) fn emit_external(&mut self, broker: Option<&Arc<str>>, what: EventKind) {
        self.out.events.push(Event {
            at: self.now,
            broker: broker.cloned(),
            client: None,
            group: None,
            what,
            because: Cause::Command,
            rule: RuleId::Outside,
        });
    }

    pub(super) fn require_broker(&self, broker: &str) -> Result<Arc<str>, ModelError> {
        let found = self.brokers.get_key_value(broker).map(|(id, _)| id.clone());
        found.ok_or_else(|| ModelError::UnknownBroker {
            broker: broker.to_owned(),
            known: self.brokers.keys().map(ToString::to_string).collect(),
        })
    }

    pub(super) fn require_running(&self, broker: &str) -> Result<Arc<str>, ModelError> {
        let id = self.require_broker(broker)?;
        match self.brokers.get(&id) {
            Some(found) if found.up => Ok(id),
            _ => Err(ModelError::BrokerDown { broker: broker.to_owned() }),
        }
    }
}

/// Creates running brokers that lead no partitions.
fn start_brokers(
    ids: &[Arc<str>],
    config: Config,
) -> Result<BTreeMap<Arc<str>, Broker>, ModelError> {
    let mut brokers = BTreeMap::new();
    for id in ids {
        if brokers.insert(id.clone(), Broker::new(config)).is_some() {
            return Err(ModelError::BrokerExists { broker: id.to_string() });
        }
    }
    Ok(brokers)
}
