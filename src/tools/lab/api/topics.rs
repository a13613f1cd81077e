//! CreateTopics, CreatePartitions and DeleteTopics. Each change is a `cluster` step.

use std::collections::BTreeSet;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::create_partitions_response::CreatePartitionsTopicResult;
use kafka_protocol::messages::create_topics_request::CreatableTopic;
use kafka_protocol::messages::create_topics_response::{
    CreatableTopicConfigs, CreatableTopicResult,
};
use kafka_protocol::messages::delete_topics_response::DeletableTopicResult;
use kafka_protocol::messages::{
    CreatePartitionsRequest, CreatePartitionsResponse, CreateTopicsRequest, CreateTopicsResponse,
    DeleteTopicsRequest, DeleteTopicsResponse,
};
use orrery_model::base::messages::Message;
use orrery_scenario::Flavor;
use orrery_scenario::value::brief_text;
use orrery_scenario::written::{ClusterStep, WrittenStep};
use uuid::Uuid;

use super::{Handled, configs, respond};
use crate::backend::{Backend, reason, too_many_topics};
use crate::codec::{Frame, text};
use crate::keys;
use crate::limits;
use crate::settings::{self, Overrides};
use crate::topology::OFFSETS_TOPIC;

const NAME_MAX: usize = 249;
/// A partition count or replication factor that leaves the choice to the broker.
const DEFAULT: i32 = -1;

/// The step that makes a change, or why the change is not allowed.
type Change = Result<ClusterStep, ResponseError>;

/// Applies Kafka's rules for topic names.
pub(crate) fn check_topic_name(name: &str) -> Result<(), Message> {
    let is_legal = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    if matches!(name, "" | "." | "..") || name.len() > NAME_MAX || !name.chars().all(is_legal) {
        return Err(Message::new(keys::LAB_TOPIC_NAME).with("name", brief_text(name)));
    }
    Ok(())
}

/// Creates topics with `num.partitions`, as both systems do by default when a client allows it.
pub(super) fn create_missing(backend: &mut Backend, names: &BTreeSet<&str>) {
    let is_missing = |name: &&str| {
        !backend.topology.topics.contains_key(*name) && check_topic_name(name).is_ok()
    };
    let missing = names.iter().copied().filter(is_missing);
    let missing: Vec<_> = missing.take(limits::AUTOMATIC_TOPICS).collect();
    for name in missing {
        let change = creation(backend, name, backend.settings.partitions);
        commit(backend, change, false);
    }
}

pub(super) fn create(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: CreateTopicsRequest = frame.decode()?;
    let results =
        request.topics.iter().map(|topic| create_one(backend, topic, request.validate_only));
    respond(frame.header, &CreateTopicsResponse::default().with_topics(results.collect()))
}

fn create_one(
    backend: &mut Backend,
    topic: &CreatableTopic,
    validate_only: bool,
) -> CreatableTopicResult {
    let name = topic.name.as_str();
    let count = match topic.num_partitions {
        DEFAULT if topic.assignments.is_empty() => backend.settings.partitions,
        DEFAULT => i32::try_from(topic.assignments.len()).unwrap_or_default(),
        count => count,
    };
    let mut overrides = Overrides::new();
    let invalid = topic.configs.iter().find_map(|config| {
        let checked = settings::checked(&config.name, config.value.as_deref());
        checked.map(|setting| overrides.extend([setting])).err()
    });
    let invalid = invalid.or_else(|| settings::check_together(&overrides).err());
    let change = check_replication(backend, topic)
        .and_then(|()| creation(backend, name, count))
        .and_then(|step| invalid.is_none().then_some(step).ok_or(ResponseError::InvalidConfig));
    let reason = match change {
        Err(ResponseError::InvalidConfig) => invalid,
        Err(ResponseError::PolicyViolation) => Some(too_many_topics()),
        _ => None,
    };
    let is_created = change.is_ok() && !validate_only;
    if is_created && let Ok(factor) = usize::try_from(topic.replication_factor) {
        backend.topology.factors.insert(name.into(), factor.max(1));
    }
    let mut result = CreatableTopicResult::default()
        .with_name(topic.name.clone())
        .with_error_code(commit(backend, change, validate_only))
        .with_error_message(reason.map(|reason| text(&reason.text())));
    if let Some(created) = backend.topology.topics.get(name).filter(|_| is_created) {
        let replicas = created.partitions.first().map_or(0, |first| first.replicas.len());
        (result.topic_id, result.num_partitions) = (created.id, count);
        result.replication_factor = i16::try_from(replicas).unwrap_or_default();
        backend.settings.topics.insert(name.into(), overrides);
        let entries = configs::of_topic(&backend.settings, name).map(|entry| {
            CreatableTopicConfigs::default()
                .with_name(entry.name)
                .with_value(entry.value)
                .with_config_source(entry.config_source)
        });
        result.configs = Some(entries.collect());
    }
    result
}

pub(super) fn expand(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: CreatePartitionsRequest = frame.decode()?;
    let results = request.topics.iter().map(|topic| {
        let change = partition_count(backend, &topic.name)
            .and_then(|current| grown(current, topic.count))
            .and_then(|count| {
                within_limits(backend, ClusterStep::add_partitions(&topic.name, count))
            });
        CreatePartitionsTopicResult::default()
            .with_name(topic.name.clone())
            .with_error_code(commit(backend, change, request.validate_only))
    });
    respond(frame.header, &CreatePartitionsResponse::default().with_results(results.collect()))
}

pub(super) fn delete(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: DeleteTopicsRequest = frame.decode()?;
    let by_name = request.topic_names.into_iter().map(|name| (Some(name), Uuid::nil()));
    let others = request.topics.into_iter().map(|topic| (topic.name, topic.topic_id));
    let results = by_name.chain(others).map(|(name, id)| {
        let name = name.or_else(|| Some(text(backend.topology.topic_name(id)?)));
        let change = name.as_ref().ok_or(ResponseError::UnknownTopicId).and_then(|name| {
            partition_count(backend, name)?;
            Ok(ClusterStep::DeleteTopic { topic: name.as_str().into() })
        });
        DeletableTopicResult::default()
            .with_error_code(commit(backend, change, false))
            .with_name(name)
            .with_topic_id(id)
    });
    respond(frame.header, &DeleteTopicsResponse::default().with_responses(results.collect()))
}

fn creation(backend: &Backend, name: &str, partitions: i32) -> Change {
    if backend.topology.topics.contains_key(name) {
        return Err(ResponseError::TopicAlreadyExists);
    }
    // Kafka's metric names have `_` for both characters.
    let metric = |name: &str| name.replace('.', "_");
    let collides = backend.flavor == Flavor::Kafka
        && name.contains(['.', '_'])
        && (backend.topology.topics.keys()).any(|other| metric(other) == metric(name));
    if collides || name == OFFSETS_TOPIC || check_topic_name(name).is_err() {
        return Err(ResponseError::InvalidTopicException);
    }
    within_limits(backend, ClusterStep::create_topic(name, grown(0, partitions)?))
}

/// kaas has no replicas, so any factor will do there.
fn check_replication(backend: &Backend, topic: &CreatableTopic) -> Result<(), ResponseError> {
    let possible = 1..=backend.topology.brokers.len();
    let is_valid = backend.flavor == Flavor::Kaas
        || i32::from(topic.replication_factor) == DEFAULT
        || usize::try_from(topic.replication_factor).is_ok_and(|factor| possible.contains(&factor));
    is_valid.then_some(()).ok_or(ResponseError::InvalidReplicationFactor)
}

/// The wanted partition count, which must be higher than the current one.
fn grown(current: u32, wanted: i32) -> Result<u32, ResponseError> {
    let wanted = u32::try_from(wanted).ok().filter(|count| *count > current);
    wanted.ok_or(ResponseError::InvalidPartitions)
}

fn within_limits(backend: &Backend, step: ClusterStep) -> Change {
    let has_room = backend.has_room_for([&step]);
    has_room.then_some(step).ok_or(ResponseError::PolicyViolation)
}

fn partition_count(backend: &Backend, name: &str) -> Result<u32, ResponseError> {
    let count = backend.simulation().cluster().partition_counts().get(name);
    count.copied().ok_or(ResponseError::UnknownTopicOrPartition)
}

/// Returns the error code of the response.
fn commit(backend: &mut Backend, change: Change, validate_only: bool) -> i16 {
    let (error, notice) = match change {
        Ok(_) if validate_only => return 0,
        Ok(step) => match backend.apply(&[WrittenStep::from(step).into_json()]) {
            Ok(()) => return 0,
            Err(error) => (ResponseError::UnknownServerError, reason(error)),
        },
        Err(error @ ResponseError::PolicyViolation) => (error, too_many_topics()),
        Err(error) => return error.code(),
    };
    backend.hint(notice);
    error.code()
}
