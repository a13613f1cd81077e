//! Metadata, DescribeTopicPartitions and DescribeCluster.

use std::collections::BTreeSet;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_cluster_response::DescribeClusterBroker;
use kafka_protocol::messages::describe_topic_partitions_response::{
    Cursor, DescribeTopicPartitionsResponsePartition, DescribeTopicPartitionsResponseTopic,
};
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::metadata_response::{
    MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic,
};
use kafka_protocol::messages::{
    BrokerId, DescribeClusterRequest, DescribeClusterResponse, DescribeTopicPartitionsRequest,
    DescribeTopicPartitionsResponse, MetadataRequest, MetadataResponse,
};
use orrery_model::base::collect::Collect;
use orrery_model::base::json::{quoted, shortened};
use orrery_model::base::messages::Message;
use uuid::Uuid;

use super::{Handled, respond, topics};
use crate::backend::Backend;
use crate::codec::{Frame, text};
use crate::keys;
use crate::topology::{OFFSETS_TOPIC, Partition, Topology};
use crate::verdict::listed;

const CLUSTER_ID: &str = "kaas-orrery-lab";
/// DescribeCluster's endpoint type for brokers, as opposed to controllers.
const BROKER_ENDPOINTS: i8 = 1;
/// The default of `max.request.partition.size.limit`.
const PAGE_PARTITIONS: i32 = 2_000;
/// Further missing topics get no notice.
const MISSING_TOPICS_MAX: usize = 20;

pub(super) fn metadata(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: MetadataRequest = frame.decode()?;
    // Version 0 has no null, and asks for all topics with an empty list.
    let mut topics =
        match request.topics.filter(|topics| frame.header.version > 0 || !topics.is_empty()) {
            Some(topics) => {
                let creates = request.allow_auto_topic_creation && backend.settings.creates_topics;
                let topics = requested(backend, &topics, creates && frame.error.is_none());
                if frame.error.is_none() && !creates {
                    note_missing(backend, &topics, &frame.client_id);
                }
                topics
            }
            None => {
                let names = backend.topology.topics.keys();
                names.map(|name| topic(&backend.topology, name)).collect()
            }
        };
    if let Some(error) = frame.error {
        for topic in &mut topics {
            (topic.error_code, topic.partitions) = (error.code(), Vec::new());
        }
    }
    let brokers = backend.topology.endpoints().map(|(node, port)| {
        MetadataResponseBroker::default()
            .with_node_id(node.into())
            .with_host(text(backend.topology.host()))
            .with_port(port)
    });
    let response = MetadataResponse::default()
        .with_brokers(brokers.collect())
        .with_cluster_id(Some(text(CLUSTER_ID)))
        .with_controller_id(backend.topology.controller.into())
        .with_topics(topics);
    respond(frame.header, &response)
}

fn requested(
    backend: &mut Backend,
    wanted: &[MetadataRequestTopic],
    creates: bool,
) -> Vec<MetadataResponseTopic> {
    let (by_name, by_id): (Vec<_>, Vec<_>) =
        wanted.iter().partition(|topic| topic.topic_id.is_nil());
    let names = by_name.iter().filter_map(|topic| topic.name.as_ref());
    let names: BTreeSet<_> = names.map(|name| name.as_str()).into_set();
    let ids: BTreeSet<_> = by_id.iter().map(|topic| topic.topic_id).into_set();
    if creates {
        topics::create_missing(backend, &names);
    }
    let topology = &backend.topology;
    let named = names.into_iter().map(|name| topic(topology, name));
    named.chain(ids.into_iter().map(|id| topic_by_id(topology, id))).collect()
}

/// A consumer of a missing topic waits without an error, so the user is told.
fn note_missing(backend: &mut Backend, topics: &[MetadataResponseTopic], client: &str) {
    let unknown = ResponseError::UnknownTopicOrPartition.code();
    let missing = topics.iter().filter(|topic| topic.error_code == unknown);
    for name in missing.filter_map(|topic| topic.name.as_ref()) {
        let known = &mut backend.observer.missing_topics;
        if known.len() < MISSING_TOPICS_MAX && known.insert(name.as_str().into()) {
            let existing = backend.simulation().cluster().partition_counts().keys();
            let notice = Message::new(keys::LAB_MISSING_TOPIC)
                .with("client", quoted(&shortened(client)))
                .with("name", quoted(name))
                .with("names", listed(existing));
            backend.notices.push(notice);
        }
    }
}

fn topic_by_id(topology: &Topology, id: Uuid) -> MetadataResponseTopic {
    match topology.topic_name(id) {
        Some(name) => topic(topology, name),
        None => MetadataResponseTopic::default()
            .with_error_code(ResponseError::UnknownTopicId.code())
            .with_name(None)
            .with_topic_id(id),
    }
}

fn topic(topology: &Topology, name: &str) -> MetadataResponseTopic {
    let response = MetadataResponseTopic::default().with_name(Some(text(name)));
    let Some(topic) = topology.topics.get(name) else {
        return response.with_error_code(match topics::check_topic_name(name) {
            Ok(()) => ResponseError::UnknownTopicOrPartition.code(),
            Err(_) => ResponseError::InvalidTopicException.code(),
        });
    };
    let partitions = (0..).zip(&topic.partitions);
    let partitions =
        partitions.map(|(index, state)| partition(topology, state).with_partition_index(index));
    response
        .with_topic_id(topic.id)
        .with_is_internal(name == OFFSETS_TOPIC)
        .with_partitions(partitions.collect())
}

fn partition(topology: &Topology, partition: &Partition) -> MetadataResponsePartition {
    let leader = partition.leader.filter(|node| topology.unfenced.contains(node));
    let replicas = partition.replicas.iter().copied().map(BrokerId);
    let (mut in_sync, offline): (Vec<_>, _) =
        replicas.clone().partition(|node| topology.unfenced.contains(&node.0));
    in_sync.retain(|node| !partition.out_of_sync.contains(&node.0));
    MetadataResponsePartition::default()
        .with_error_code(leader.map_or(ResponseError::LeaderNotAvailable.code(), |_| 0))
        .with_leader_id(leader.unwrap_or(-1).into())
        .with_replica_nodes(replicas.collect())
        .with_isr_nodes(in_sync)
        .with_offline_replicas(offline)
}

pub(super) fn partitions(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: DescribeTopicPartitionsRequest = frame.decode()?;
    let topology = &backend.topology;
    let names: BTreeSet<_> = match request.topics.is_empty() {
        true => topology.topics.keys().map(|name| &**name).into_set(),
        false => request.topics.iter().map(|topic| topic.name.as_str()).into_set(),
    };
    let cursor = request.cursor.as_ref();
    let (first, first_index) =
        cursor.map_or(("", 0), |cursor| (cursor.topic_name.as_str(), cursor.partition_index));
    let mut room = request.response_partition_limit.clamp(1, PAGE_PARTITIONS);
    let mut response = DescribeTopicPartitionsResponse::default();
    for &name in names.range(first..) {
        let known = topic(topology, name);
        let mut described = DescribeTopicPartitionsResponseTopic::default()
            .with_error_code(known.error_code)
            .with_name(known.name)
            .with_topic_id(known.topic_id)
            .with_is_internal(known.is_internal);
        let stored = topology.topics.get(name).into_iter().flat_map(|topic| &topic.partitions);
        let partitions = known.partitions.into_iter().zip(stored);
        for (own, stored) in
            partitions.filter(|(own, _)| name != first || own.partition_index >= first_index)
        {
            if room == 0 {
                let next = Cursor::default().with_topic_name(text(name));
                response.next_cursor = Some(next.with_partition_index(own.partition_index));
                break;
            }
            room -= 1;
            let elr = stored.elr.iter();
            let partition = DescribeTopicPartitionsResponsePartition::default()
                .with_partition_index(own.partition_index)
                .with_leader_id(own.leader_id)
                .with_replica_nodes(own.replica_nodes)
                .with_isr_nodes(own.isr_nodes)
                .with_eligible_leader_replicas(Some(elr.copied().map(BrokerId).collect()))
                .with_last_known_elr(Some(Vec::new()))
                .with_offline_replicas(own.offline_replicas);
            described.partitions.push(partition);
        }
        let is_full = response.next_cursor.is_some();
        response.topics.extend((!is_full || !described.partitions.is_empty()).then_some(described));
        if is_full {
            break;
        }
    }
    respond(frame.header, &response)
}

pub(super) fn cluster(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: DescribeClusterRequest = frame.decode()?;
    let response = DescribeClusterResponse::default();
    if request.endpoint_type != BROKER_ENDPOINTS {
        return respond(
            frame.header,
            &response.with_error_code(ResponseError::MismatchedEndpointType.code()),
        );
    }
    let topology = &backend.topology;
    let brokers = topology.brokers.iter().filter_map(|broker| {
        let entry = DescribeClusterBroker::default()
            .with_broker_id(broker.node_id.into())
            .with_host(text(backend.topology.host()))
            .with_port(topology.port(broker.node_id)?)
            .with_is_fenced(!topology.unfenced.contains(&broker.node_id));
        (request.include_fenced_brokers || !entry.is_fenced).then_some(entry)
    });
    let response = response
        .with_cluster_id(text(CLUSTER_ID))
        .with_controller_id(topology.controller.into())
        .with_brokers(brokers.collect());
    respond(frame.header, &response)
}
