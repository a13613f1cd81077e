//! The APIs that a lab serves, and their versions.

mod configs;
mod delete_records;
mod fetch;
mod groups;
mod list_offsets;
mod metadata;
mod produce;
mod refusal;
mod topics;
mod transactions;

use std::ops::RangeInclusive;
use std::sync::OnceLock;

use kafka_protocol::ResponseError;
use kafka_protocol::messages::api_versions_response::ApiVersion;
use kafka_protocol::messages::{self, ApiKey, ApiVersionsRequest, ApiVersionsResponse};
use kafka_protocol::protocol::Encodable;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_scenario::Flavor;
pub(super) use topics::check_topic_name;

use super::backend::Backend;
use super::codec::{Frame, Header};
use super::verdict::Delivery;
use crate::keys;

const READ_COMMITTED: i8 = 1;

/// What becomes of a request.
pub(super) enum Reply {
    /// The response frame, and the records in it.
    Now(Vec<u8>, Vec<Delivery>),
    Later(Pending),
    /// A Produce request with `acks=0` has no response.
    Nothing,
    Close,
}

pub(super) enum Pending {
    Coordinator(groups::PendingRequest),
    Fetch(Box<fetch::PendingFetch>),
    /// A message that is held back until a time, or else until its connection is no longer cut.
    Held(Held, Option<Millis>),
    /// The request or its response is lost. Responses keep their order, so none can follow.
    Lost,
}

pub(super) enum Held {
    Request(Frame),
    Response(Vec<u8>, Vec<Delivery>),
}

/// An error closes the connection.
type Handled = Result<Reply, Message>;
type Handler = fn(&mut Backend, &Frame) -> Handled;

struct Api {
    key: ApiKey,
    versions: RangeInclusive<i16>,
    handle: Handler,
}

pub(super) fn handle(backend: &mut Backend, frame: &Frame) -> Handled {
    let header = frame.header;
    match served(backend.flavor).iter().find(|api| api.key == header.api) {
        Some(api) if api.versions.contains(&header.version) => (api.handle)(backend, frame),
        // A newer client learns from this version 0 response which version to send.
        _ if header.api == ApiKey::ApiVersions => {
            let response = version_list(backend.flavor)
                .with_error_code(ResponseError::UnsupportedVersion.code());
            respond(Header { version: 0, ..header }, &response)
        }
        _ => Err(header.invalid(Message::new(keys::LAB_NOT_SERVED))),
    }
}

fn served(flavor: Flavor) -> &'static [Api] {
    static KAAS: OnceLock<Vec<Api>> = OnceLock::new();
    static KAFKA: OnceLock<Vec<Api>> = OnceLock::new();
    let apis = if flavor == Flavor::Kaas { &KAAS } else { &KAFKA };
    apis.get_or_init(|| {
        let group_apis = group_apis(flavor).into_iter().flatten();
        group_apis.chain(other_apis(flavor)).collect()
    })
}

fn group_apis(flavor: Flavor) -> [Option<Api>; 13] {
    use groups::api;
    use messages::*;
    [
        api::<FindCoordinatorRequest, FindCoordinatorResponse>(ApiKey::FindCoordinator, flavor),
        api::<JoinGroupRequest, JoinGroupResponse>(ApiKey::JoinGroup, flavor),
        api::<SyncGroupRequest, SyncGroupResponse>(ApiKey::SyncGroup, flavor),
        api::<HeartbeatRequest, HeartbeatResponse>(ApiKey::Heartbeat, flavor),
        api::<LeaveGroupRequest, LeaveGroupResponse>(ApiKey::LeaveGroup, flavor),
        api::<OffsetCommitRequest, OffsetCommitResponse>(ApiKey::OffsetCommit, flavor),
        api::<OffsetFetchRequest, OffsetFetchResponse>(ApiKey::OffsetFetch, flavor),
        api::<OffsetDeleteRequest, OffsetDeleteResponse>(ApiKey::OffsetDelete, flavor),
        api::<DescribeGroupsRequest, DescribeGroupsResponse>(ApiKey::DescribeGroups, flavor),
        api::<ListGroupsRequest, ListGroupsResponse>(ApiKey::ListGroups, flavor),
        api::<DeleteGroupsRequest, DeleteGroupsResponse>(ApiKey::DeleteGroups, flavor),
        api::<ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse>(
            ApiKey::ConsumerGroupHeartbeat,
            flavor,
        ),
        api::<ConsumerGroupDescribeRequest, ConsumerGroupDescribeResponse>(
            ApiKey::ConsumerGroupDescribe,
            flavor,
        ),
    ]
}

/// kaas' ranges are those of kaas 44f5471, without the versions that Kafka 4 and the codec removed.
fn other_apis(flavor: Flavor) -> Vec<Api> {
    let api = |key, kafka, kaas, handle: Handler| Api {
        key,
        versions: if flavor == Flavor::Kaas { kaas } else { kafka },
        handle,
    };
    let none = || RangeInclusive::new(1, 0);
    let mut apis = vec![
        api(ApiKey::ApiVersions, 0..=4, 0..=4, api_versions),
        api(ApiKey::Metadata, 0..=13, 1..=10, metadata::metadata),
        api(ApiKey::DescribeCluster, 0..=2, 0..=2, metadata::cluster),
        api(ApiKey::DescribeTopicPartitions, 0..=0, none(), metadata::partitions),
        api(ApiKey::DescribeConfigs, 1..=4, 1..=4, configs::describe),
        api(ApiKey::AlterConfigs, 0..=2, none(), configs::alter),
        api(ApiKey::IncrementalAlterConfigs, 0..=1, 0..=1, configs::alter_incrementally),
        api(ApiKey::CreateTopics, 2..=7, 2..=7, topics::create),
        api(ApiKey::CreatePartitions, 0..=3, 0..=3, topics::expand),
        api(ApiKey::DeleteTopics, 1..=6, 1..=5, topics::delete),
        api(ApiKey::DeleteRecords, 0..=2, 0..=2, delete_records::delete),
        api(ApiKey::Produce, 0..=13, 3..=9, produce::produce),
        api(ApiKey::Fetch, 4..=18, 4..=12, fetch::fetch),
        api(ApiKey::ListOffsets, 1..=7, 1..=7, list_offsets::list),
        api(ApiKey::InitProducerId, 0..=5, 0..=4, transactions::init),
        // Later versions are for brokers, or for `transaction.version=2`.
        api(ApiKey::AddPartitionsToTxn, 0..=3, 0..=3, transactions::add_partitions),
        api(ApiKey::AddOffsetsToTxn, 0..=4, 0..=3, transactions::add_offsets),
        api(ApiKey::TxnOffsetCommit, 0..=4, 0..=3, transactions::commit_offsets),
        api(ApiKey::EndTxn, 0..=4, 0..=3, transactions::end),
    ];
    apis.retain(|api| !api.versions.is_empty());
    apis
}

fn api_versions(backend: &mut Backend, frame: &Frame) -> Handled {
    frame.decode::<ApiVersionsRequest>()?;
    respond(frame.header, &version_list(backend.flavor))
}

#[expect(clippy::as_conversions, reason = "the discriminant is the API key")]
fn version_list(flavor: Flavor) -> ApiVersionsResponse {
    let entry = |api: &Api| {
        ApiVersion::default()
            .with_api_key(api.key as i16)
            .with_min_version(*api.versions.start())
            .with_max_version(*api.versions.end())
    };
    let mut entries: Vec<_> = served(flavor).iter().map(entry).collect();
    entries.order_by_key(|entry| entry.api_key);
    ApiVersionsResponse::default().with_api_keys(entries)
}

fn respond(header: Header, response: &impl Encodable) -> Handled {
    Ok(Reply::Now(header.encode(response)?, Vec::new()))
}
