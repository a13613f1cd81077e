//! Starts a session from Apache Kafka's admin tables.

use std::collections::BTreeMap;

use orrery_analysis::tables::Replicas;
use orrery_input::copy::Extras;
use orrery_input::tables::{Group, Tables};
use orrery_model::assignor::Assignor;
use orrery_model::base::cast::u32_of;
use orrery_model::base::json::Json;
use orrery_model::base::time::Millis;
use orrery_model::client::{GroupProtocol, Settings, numbered};
use orrery_model::protocol::api::offsets_topic::partition_for;
use orrery_scenario::value::reordered;
use orrery_scenario::written::{ClusterStep, Start, WrittenStep};
use orrery_session::{Job, Session, SessionError, default_settings, id_prefix};
use serde_json::{Value, json};

/// The most consumers that are started. A group that does not fit is shown without members.
pub const TABLE_CONSUMERS_MAX: u32 = 500;
/// The virtual time by which the groups are stable.
const STABLE_MS: Millis = 15_000;
/// The topic of a group whose partitions no table shows.
const UNKNOWN_TOPIC: &str = "unknown-topic";
/// The limits of a scenario's head.
const TOPICS_MAX: usize = 1_000;
const TOPIC_PARTITIONS_MAX: u32 = 10_000;

/// The described cluster, with the brokers that the other topics of the copy show. Its groups form first; then the brokers
/// that are in no ISR stop.
///
/// # Errors
/// The cluster exceeds a limit.
pub fn session_of_tables(tables: &Tables, extras: &Extras) -> Result<Job, SessionError> {
    let replicas = Replicas::of(tables, extras);
    let mut consumers = Consumers::default();
    for (id, group) in &tables.groups {
        consumers.add(id, group);
    }
    let add = (!tables.groups.is_empty())
        .then(|| WrittenStep::from(ClusterStep::add_groups(tables.groups.keys())).at(0));
    let stopped = &replicas.brokers - &replicas.running;
    let stops = stopped
        .iter()
        .map(|id| WrittenStep::from(ClusterStep::Shutdown(name(id).as_str().into())).at(STABLE_MS));
    let steps = add.into_iter().chain(consumers.steps).chain(stops);
    let end = if stopped.is_empty() { STABLE_MS } else { STABLE_MS + 5_000 };
    Session::of_steps(head(tables, &replicas, consumers.topics).into(), steps.collect(), end)
}

fn name(broker: &u32) -> String {
    format!("broker-{broker}")
}

fn head(tables: &Tables, replicas: &Replicas, mut topics: BTreeMap<String, u32>) -> Value {
    let mut brokers: Vec<_> = replicas.brokers.iter().map(name).collect();
    if brokers.is_empty() {
        brokers.push("unknown-0".to_owned());
    }
    if topics.is_empty() {
        topics.insert(UNKNOWN_TOPIC.to_owned(), 1);
    }
    let count = tables.partition_count().get();
    let rows = tables.partitions().iter().filter(|row| row.index < count);
    let reported = tables.groups.keys().filter_map(|id| {
        Some((partition_for(id, tables.partition_count()), tables.coordinator(id)?))
    });
    let described = rows
        .clone()
        .filter_map(|row| Some((row.index, row.leader.or(row.replicas.first().copied())?)));
    let leaders: Value =
        reported.chain(described).map(|(index, id)| (index.to_string(), name(&id))).collect();
    let replicas: Value = rows
        .map(|row| (row.index.to_string(), Vec::from_iter(row.replicas.iter().map(name))))
        .collect();
    json!({
        "flavor": "kafka",
        "elections": "auto",
        "brokers": brokers,
        "topics": topics,
        "config": {
            "offsetsTopicNumPartitions": tables.partition_count(),
            "minInsyncReplicas": tables.offsets_topic.as_ref().and_then(|topic| topic.min_isr).unwrap_or(1).max(1),
        },
        "offsetsLeaders": leaders,
        "offsetsReplicas": replicas,
    })
}

/// The steps that start consumers, and the topics that they subscribe to.
#[derive(Default)]
struct Consumers {
    steps: Vec<Json>,
    topics: BTreeMap<String, u32>,
    /// The last number of each id prefix, which several groups can share.
    numbers: BTreeMap<String, u64>,
}

impl Consumers {
    fn add(&mut self, id: &str, group: &Group) {
        let is_active = group.is_rebalancing() || group.state.as_deref() == Some("Stable");
        let count = group.known_members().unwrap_or(is_active.into());
        let mut topics = group.consumed_topics();
        if topics.is_empty() {
            topics.insert(UNKNOWN_TOPIC.into(), count);
        }
        let fits = count <= TABLE_CONSUMERS_MAX - u32_of(self.steps.len())
            && self.topics.len() + topics.len() <= TOPICS_MAX
            && topics.values().all(|count| *count <= TOPIC_PARTITIONS_MAX);
        if count == 0 || !fits {
            return;
        }
        let (prefix, mut settings) = (id_prefix(id), settings(id, group));
        settings.topics = Some(topics.keys().cloned().collect());
        let number = self.numbers.entry(prefix.clone()).or_default();
        let mut members = group.members().into_iter();
        for _ in 0..count {
            *number += 1;
            settings.instance =
                members.next().and_then(|member| member.instance_id).map(Into::into);
            let start = WrittenStep::from(Start::new(&numbered(&prefix, *number), &settings));
            self.steps.push(reordered(start.at(0), &["at", "topics"]));
        }
        for (topic, partitions) in topics {
            let known = self.topics.entry(topic.to_string()).or_default();
            *known = partitions.max(*known);
        }
    }
}

fn settings(id: &str, group: &Group) -> Settings {
    let mut settings = default_settings(&id.into());
    if group.uses_consumer_protocol() {
        settings.group_protocol = GroupProtocol::Consumer;
    }
    match group.modelled_assignor() {
        None | Some(Assignor::Uniform) => {}
        Some(Assignor::ServerRange) => settings.remote_assignor = Some("range".into()),
        Some(assignor) => settings.assignors = vec![assignor],
    }
    settings
}
