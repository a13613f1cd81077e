//! Metadata and DescribeCluster.

use std::collections::BTreeSet;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_cluster_response::DescribeClusterBroker;
use kafka_protocol::messages::metadata_request::MetadataRequestTopic;
use kafka_protocol::messages::metadata_response::{
    MetadataResponseBroker, MetadataResponsePartition, MetadataResponseTopic,
};
use kafka_protocol::messages::{
    BrokerId, DescribeClusterRequest, DescribeClusterResponse, MetadataRequest, MetadataResponse,
};
use uuid::Uuid;

use super::{Handled, respond, topics};
use crate::base::collect::CollectByInsertion as _;
use crate::lab::backend::Backend;
use crate::lab::codec::{Frame, text};
use crate::lab::topology::{HOST, OFFSETS_TOPIC, Partition, Topology};

const CLUSTER_ID: &str = "kaas-orrery-lab";
/// DescribeCluster's endpoint type for brokers, as opposed to controllers.
const BROKER_ENDPOINTS: i8 = 1;

pub(super) fn metadata(backend: &mut Backend, frame: &Frame) -> Handled {
    let request: MetadataRequest = frame.decode()?;
    // Version 0 has no null, and asks for all topics with an empty list.
    let topics = match request
        .topics
        .filter(|topics| frame.header.version > 0 || !topics.is_empty())
    {
        Some(topics) => requested(backend, &topics, request.allow_auto_topic_creation),
        None => {
            let names = backend.topology.topics.keys();
            names.map(|name| topic(&backend.topology, name)).collect()
        }
    };
    let brokers = backend.topology.endpoints().map(|(node, port)| {
        MetadataResponseBroker::default()
            .with_node_id(node.into())
            .with_host(text(HOST))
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
    let names: BTreeSet<_> = names.map(|name| name.as_str()).collect_by_insertion();
    let ids: BTreeSet<_> = by_id
        .iter()
        .map(|topic| topic.topic_id)
        .collect_by_insertion();
    if creates {
        topics::create_missing(backend, &names);
    }
    let topology = &backend.topology;
    let named = names.into_iter().map(|name| topic(topology, name));
    named
        .chain(ids.into_iter().map(|id| topic_by_id(topology, id)))
        .collect()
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
    let leader = partition
        .leader
        .filter(|node| topology.unfenced.contains(node));
    let replicas = partition.replicas.iter().copied().map(BrokerId);
    let (in_sync, offline) = replicas
        .clone()
        .partition(|node| topology.unfenced.contains(&node.0));
    MetadataResponsePartition::default()
        .with_error_code(leader.map_or(ResponseError::LeaderNotAvailable.code(), |_| 0))
        .with_leader_id(leader.unwrap_or(-1).into())
        .with_replica_nodes(replicas.collect())
        .with_isr_nodes(in_sync)
        .with_offline_replicas(offline)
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
            .with_host(text(HOST))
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
