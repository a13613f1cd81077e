//! Builds the scenario of an incident: the cluster, its consumers and timed steps.

use orrery_model::assignor::Assignor;
use orrery_model::base::names::split_number;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_model::client::Command;
use orrery_model::protocol::api::offsets_topic::{OFFSETS_PARTITIONS, partition_for};
use orrery_model::protocol::version::Version;
use orrery_model::sim::{Setup, Simulation};
use orrery_scenario::value::{reordered, to_serde};
use orrery_scenario::written::{
    self, Assignors, ClientStep, ClusterStep, EventFilter, InstanceId, Positive, PositiveOrNull,
    ShortMs, Start, TopicNames, Unsigned, WrittenStep, saturate,
};
use orrery_scenario::{Flavor, StateQuery};
use serde_json::{Map, Value, json};

use super::parameters::Setting;
use super::{Cause, Fix, Incident, Protocol};

/// When the fault begins: after the group has settled, and between two periodic requests.
pub const FAULT_AT: Millis = 22_400;
pub(super) const AUTO_COMMIT_MS: Millis = 5_000;

/// A scenario under construction.
pub(super) struct Script<'a> {
    pub(super) incident: &'a Incident,
    /// The affected consumer.
    pub(super) member: String,
    pub(super) coordinator: String,
    /// The other two brokers.
    pub(super) followers: Vec<String>,
    /// Broker settings.
    config: Map<String, Value>,
    /// The settings of the consumers that are started from now on.
    pub(super) consumer: Start,
    steps: Vec<(Millis, WrittenStep)>,
}

impl<'a> Script<'a> {
    pub(super) fn new(incident: &'a Incident) -> Self {
        let coordinator = match incident.flavor() {
            Flavor::Kafka => Some("kafka-1".into()),
            Flavor::Kaas => Simulation::new(&Setup::Kaas(Default::default()))
                .ok()
                .and_then(|kaas| kaas.cluster().coordinator_of(incident.group())),
        };
        let coordinator = coordinator.unwrap_or_default().to_string();
        let mut script = Self {
            incident,
            member: incident.member(),
            followers: brokers(incident).filter(|id| *id != coordinator).collect(),
            coordinator,
            config: Map::new(),
            consumer: Start {
                group: incident.group().into(),
                topics: Some(TopicNames(vec![incident.topic().into()])),
                max_poll_interval_ms: Some(Positive(saturate(incident.value(Setting::MaxPoll)))),
                records_per_second: Some(Unsigned(10)),
                auto_commit_interval_ms: Some(PositiveOrNull(Some(saturate(AUTO_COMMIT_MS)))),
                ..Start::default()
            },
            steps: Vec::new(),
        };
        match incident.protocol() {
            Protocol::Classic => script.use_classic_protocol(),
            Protocol::Consumer => script.use_consumer_protocol(),
        }
        if incident.cause == Cause::GroupFull || incident.has(Fix::RaiseGroupSize) {
            script.limit_group_size();
        }
        if incident.cause == Cause::OffsetsExpired || incident.has(Fix::RaiseRetention) {
            script.configure("offsetsRetentionMinutes", incident.value(Setting::Retention));
        }
        script
    }

    fn limit_group_size(&mut self) {
        let incident = self.incident;
        let setting = match incident.protocol() {
            Protocol::Classic => "groupMaxSize",
            Protocol::Consumer => "groupConsumerMaxSize",
        };
        // The simulated group may be smaller than the real one.
        let room = incident.value(Setting::MaxSize) - incident.original(Setting::MaxSize);
        self.configure(setting, incident.members() + room);
    }

    fn use_classic_protocol(&mut self) {
        let incident = self.incident;
        let value = |setting| saturate(incident.value(setting));
        self.consumer.session_timeout_ms = Some(ShortMs(value(Setting::Session)));
        self.consumer.heartbeat_interval_ms = Some(Positive(value(Setting::Heartbeat)));
        let assignors = if incident.has(Fix::CooperativeAssignor) {
            vec![Assignor::CooperativeSticky]
        } else {
            incident.known_assignors()
        };
        if !assignors.is_empty() {
            self.consumer.assignor = Some(Assignors::list(&assignors));
        }
        if incident.flavor() == Flavor::Kafka {
            self.configure("groupMinSessionTimeoutMs", incident.value(Setting::MinSession));
            self.configure("groupMaxSessionTimeoutMs", incident.value(Setting::MaxSession));
        }
    }

    fn use_consumer_protocol(&mut self) {
        let incident = self.incident;
        self.consumer.group_protocol = Some(written::Protocol::Consumer);
        if incident.flavor() == Flavor::Kafka {
            self.configure("groupConsumerSessionTimeoutMs", incident.value(Setting::Session));
            self.configure("groupConsumerHeartbeatIntervalMs", incident.value(Setting::Heartbeat));
        }
    }

    pub(super) fn configure(&mut self, setting: &str, value: u64) {
        self.config.insert(setting.to_owned(), value.into());
    }

    /// Names for other consumers, numbered like the affected one if its name is short.
    pub(super) fn peers(&self, count: u64) -> Vec<String> {
        let stem = match split_number(&self.member) {
            (stem, number) if stem.ends_with('-') && stem.len() <= 12 && number.len() < 3 => stem,
            _ => "consumer-",
        };
        let names = (1..=count + 1).map(|number| format!("{stem}{number}"));
        let names = names.filter(|name| *name != self.member);
        (0..count).zip(names).map(|(_, name)| name).collect()
    }

    /// The affected consumer, which becomes the leader, and the rest of its group.
    pub(super) fn group(&self) -> Vec<String> {
        [vec![self.member.clone()], self.peers(self.incident.members() - 1)].concat()
    }

    /// A consumer that is not part of [`Self::group`].
    pub(super) fn newcomer(&self) -> String {
        self.peers(self.incident.members()).pop().unwrap_or_default()
    }

    pub(super) fn start_group(&mut self, at: Millis) {
        for id in self.group() {
            self.start(at, &id);
        }
    }

    /// Starts a group that the affected consumer is not yet a member of.
    pub(super) fn start_peers(&mut self) {
        for id in self.peers(self.incident.members()) {
            self.start(0, &id);
        }
    }

    pub(super) fn start(&mut self, at: Millis, id: &str) {
        let instance = self.incident.facts.instance_id.as_deref();
        self.start_as(at, id, instance.filter(|_| id == self.member));
    }

    /// Starts a consumer with this `group.instance.id`.
    pub(super) fn start_as(&mut self, at: Millis, id: &str, instance: Option<&str>) {
        let start = Start {
            id: id.into(),
            group_instance_id: Some(InstanceId(instance.map(Into::into))),
            ..self.consumer.clone()
        };
        self.step(at, start);
    }

    pub(super) fn start_member(&mut self, at: Millis) {
        self.start(at, &self.member.clone());
    }

    /// Adds a `client` step for the affected consumer.
    pub(super) fn member_step(&mut self, at: Millis, command: &Command) {
        self.step(at, ClientStep::new(&self.member, command));
    }

    pub(super) fn step(&mut self, at: Millis, step: impl Into<WrittenStep>) {
        self.steps.push((at, step.into()));
    }

    /// The scenario file, with the steps up to `end`.
    pub(super) fn finish(mut self, end: Millis) -> Value {
        let incident = self.incident;
        self.steps.retain(|(at, _)| *at <= end);
        self.steps.order_by_key(|(at, _)| *at);
        let (name, title) = match incident.fix {
            Some(_) => ("replay-fixed", "Replay with the fix"),
            None => ("replay", "Replay"),
        };
        let mut file = json!({
            "scenario": 1,
            "name": name,
            "title": title,
            "flavor": incident.flavor().as_str(),
            "brokers": brokers(incident).collect::<Vec<_>>(),
            "topics": {incident.topic(): incident.partitions()},
            "elections": "auto",
            "config": self.config,
        });
        let mut set = |key: &str, value| {
            if let Value::Object(fields) = &mut file {
                fields.insert(key.to_owned(), value);
            }
        };
        match incident.flavor() {
            Flavor::Kafka => {
                let partition = partition_for(incident.group(), OFFSETS_PARTITIONS);
                set("offsetsLeaders", json!({partition.to_string(): self.coordinator}));
            }
            Flavor::Kaas => {
                set("version", json!(Version::default()));
                set("clock", json!("auto"));
                set("controller", json!(self.followers.first()));
            }
        }
        let rebalances = StateQuery::events(EventFilter::Rebalance, 0);
        let last = WrittenStep::Expect(rebalances, json!({"$any": true}).into());
        let steps = self.steps.into_iter().map(|(at, step)| written(at, step));
        set("steps", steps.chain([to_serde(last.noted(end, "end"))]).collect());
        file
    }
}

/// A step with the order of fields that replay files have.
fn written(at: Millis, step: WrittenStep) -> Value {
    let order: &[&str] = match step {
        WrittenStep::Client(ClientStep::Start(_)) => &[
            "at",
            "client",
            "id",
            "group",
            "topics",
            "maxPollIntervalMs",
            "recordsPerSecond",
            "autoCommitIntervalMs",
            "sessionTimeoutMs",
            "heartbeatIntervalMs",
            "assignor",
            "groupProtocol",
            "bootstrap",
            "metadataMaxAgeMs",
        ],
        WrittenStep::Cluster(ClusterStep::Lose(_)) => &["at", "cluster", "what"],
        _ => &[],
    };
    to_serde(reordered(step.at(at), order))
}

fn brokers(incident: &Incident) -> impl Iterator<Item = String> {
    (0..3).map(|node| format!("{}-{node}", incident.flavor().as_str()))
}
