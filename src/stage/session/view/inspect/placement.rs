//! Why a broker coordinates a group, in a few sentences.

use std::sync::Arc;

use orrery_model::base::cast::u64_of;
use orrery_model::base::hash::java_hash_code;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::cluster::Cluster;
use orrery_model::kaas::ownership::{Tier, View};
use orrery_model::kafka::cluster as kafka;
use orrery_model::sim::System;
use orrery_scenario::Flavor::Kafka;

use super::coordinator::{FileStatus, coordinator_answers, coordinator_of, file_status, name_list};
use crate::keys;

/// The lookup that leads to a group's coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placement {
    /// The broker to which clients are routed now. It may be down.
    pub coordinator: Option<Arc<str>>,
    /// The steps of the lookup. In kaas they all use the assignment that brokers have loaded.
    pub steps: Vec<Message>,
    /// What disagrees with the result: the file on the volume, other brokers, or a dead process.
    pub warnings: Vec<Message>,
}

/// Explains the current coordinator of `group`.
#[must_use]
pub fn placement(system: &System, group: &str) -> Placement {
    let (steps, warnings) = match system {
        System::Kaas(cluster) => (kaas_steps(cluster, group), kaas_warnings(cluster, group)),
        System::Kafka(cluster) => (kafka_steps(cluster, group), kafka_warnings(cluster, group)),
    };
    Placement { coordinator: coordinator_of(system, group), steps, warnings }
}

fn kaas_steps(cluster: &Cluster, group: &str) -> Vec<Message> {
    let Some(view) = cluster.in_force() else {
        return vec![Message::new(keys::INSPECT_NO_ASSIGNMENT)];
    };
    let owner = view.owner(group);
    let file_agrees = cluster.file_view().is_some_and(|file| file.owner(group) == owner);
    let source = if file_agrees {
        Message::new(keys::INSPECT_SOURCE_FILE)
    } else {
        Message::new(keys::INSPECT_SOURCE_LOADED)
            .with("version", view.assignment().assignment_version.to_string())
    };
    let pin = match view.entry(group) {
        Some("") => Message::new(keys::INSPECT_PIN_EMPTY),
        Some(broker) => Message::new(keys::INSPECT_PINNED).with("broker", broker),
        None => Message::new(keys::INSPECT_NOT_PINNED),
    };
    let mut steps = vec![pin.with("source", vec![source])];
    match (owner.tier, owner.hash_broker) {
        (Tier::Explicit, None) => steps.push(Message::new(keys::INSPECT_NO_BROKER_ALIVE)),
        (Tier::Explicit, Some(hash)) if !owner.agrees() => {
            steps.push(Message::new(keys::INSPECT_PIN_OVERRIDES).with("broker", hash));
        }
        // A pin that agrees with the hash only records its result, so it comes last.
        (Tier::Explicit, _) => steps = [hash_steps(view, group), steps].concat(),
        (Tier::None, Some(_)) => steps.push(Message::new(keys::INSPECT_HASH_UNUSED)),
        _ => steps.extend(hash_steps(view, group)),
    }
    steps
}

fn hash_steps(view: &View, group: &str) -> Vec<Message> {
    let brokers = view.brokers();
    let route = view.route(group);
    let id = |index: Option<u32>| brokers.id(index?);
    if let Some(highest) = id(route.coordinator).filter(|_| !view.has_slots()) {
        return vec![Message::new(orrery_measure::keys::EXPLAIN_SCORE).with("broker", highest)];
    }
    let (Some(slot), Some(preferred), Some(coordinator)) =
        (route.slot, id(route.preferred), id(route.coordinator))
    else {
        return vec![Message::new(keys::INSPECT_NO_BROKER_ALIVE)];
    };
    let hashed = Message::new(keys::INSPECT_SLOT)
        .with("hash", route.hash.to_string())
        .with("brokers", brokers.slots())
        .with("slot", slot)
        .with("broker", preferred);
    let Some(rule) = fallback_rule(view, group) else {
        return vec![hashed];
    };
    let alive: Vec<&str> = brokers.alive().iter().filter_map(|index| brokers.id(*index)).collect();
    let fallback = Message::new(keys::INSPECT_FALLBACK)
        .with("preferred", preferred)
        .with("health", view.health(preferred).unwrap_or(Health::Dead).as_str())
        .with("rule", vec![rule])
        .with("candidates", name_list(&alive))
        .with("broker", coordinator);
    vec![hashed, fallback]
}

/// How the fallback picks one of the alive brokers for a group, if the hash selects a broker that is not alive.
#[must_use]
fn fallback_rule(view: &View, group: &str) -> Option<Message> {
    let route = view.route(group);
    let rule = Message::new(keys::INSPECT_FALLBACK_RULE)
        .with("position", route.alternate? + 1)
        .with("alive", u64_of(view.brokers().alive().len()))
        .with("slot", route.slot?);
    Some(rule.with("by", view.design().fallback.as_str()))
}

fn kaas_warnings(cluster: &Cluster, group: &str) -> Vec<Message> {
    let coordinator = cluster.coordinator(group);
    let unavailable = coordinator.filter(|id| !id.is_empty()).and_then(|broker| {
        let key = match cluster.process(broker) {
            Some((true, _)) => return None,
            Some((false, _)) => keys::INSPECT_COORDINATOR_DOWN,
            None => keys::INSPECT_COORDINATOR_UNKNOWN,
        };
        Some(Message::new(key).with("broker", broker))
    });
    let dissent = coordinator_answers(cluster, group)
        .into_iter()
        .filter(|answer| answer.coordinator.as_deref() != coordinator)
        .map(|answer| answer.message());
    unavailable.into_iter().chain(file_warning(cluster, group)).chain(dissent).collect()
}

/// What the file on the volume says about the group, if brokers do not follow it.
fn file_warning(cluster: &Cluster, group: &str) -> Option<Message> {
    let status = file_status(cluster);
    let Some(file) = cluster.file_view() else {
        return Some(status.message());
    };
    let next = file.coordinator(group);
    if next == cluster.coordinator(group) || matches!(status, FileStatus::Loaded(_)) {
        return None;
    }
    let message = match next.filter(|id| !id.is_empty()) {
        Some(broker) => Message::new(keys::INSPECT_FILE_PLACES).with("broker", broker),
        None => Message::new(keys::INSPECT_FILE_PLACES_NOWHERE),
    };
    Some(message.with("status", vec![status.message()]))
}

fn kafka_steps(cluster: &kafka::Cluster, group: &str) -> Vec<Message> {
    let partition = cluster.partition(group);
    let hash = java_hash_code(group).to_string();
    let leader = match (cluster.leader(group), cluster.replicas(partition).first()) {
        (None, _) => no_leader(cluster, partition),
        (Some(leader), Some(preferred)) if leader != preferred => {
            Message::new(keys::INSPECT_LEADER_REPLACES)
                .with("broker", Kafka.broker_name(leader))
                .with("preferred", Kafka.broker_name(preferred))
        }
        (Some(leader), _) => {
            Message::new(keys::INSPECT_LEADER).with("broker", Kafka.broker_name(leader))
        }
    };
    vec![
        Message::new(keys::INSPECT_HASH_CODE).with("hash", hash),
        Message::new(keys::INSPECT_PARTITION)
            .with("partitions", u64_of(cluster.offsets_leaders().len()))
            .with("partition", partition),
        leader.with("partition", partition),
    ]
}

/// Names the brokers that the partition waits for, if only they prevent its election.
fn no_leader(cluster: &kafka::Cluster, partition: u32) -> Message {
    let candidates = cluster.replica_sets(partition).map_or(&[][..], |sets| sets.candidates());
    if candidates.is_empty() || cluster.live().any(|id| candidates.contains(id)) {
        return Message::new(keys::INSPECT_NO_LEADER);
    }
    Message::new(keys::INSPECT_NO_ELIGIBLE_LEADER)
        .with("brokers", Kafka.broker_names(candidates).join(", "))
}

fn kafka_warnings(cluster: &kafka::Cluster, group: &str) -> Vec<Message> {
    let leader = cluster.leader(group);
    let mut warnings = Vec::new();
    if let Some(leader) = leader.filter(|leader| cluster.live().all(|live| live != *leader)) {
        warnings.push(
            Message::new(keys::INSPECT_LEADER_DOWN).with("broker", Kafka.broker_name(leader)),
        );
    }
    let mut former = cluster.claimants(group);
    former.retain(|broker| Some(broker) != leader);
    if !former.is_empty() {
        warnings.push(
            Message::new(keys::INSPECT_FORMER_LEADER)
                .with("brokers", name_list(&Kafka.broker_names(&former))),
        );
    }
    warnings
}
