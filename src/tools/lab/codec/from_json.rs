//! Builds the codec's group responses from their form in a scenario. A client therefore receives
//! exactly what a saved scenario expects.

use bytes::Bytes;
use kafka_protocol::messages::{self, BrokerId, GroupId, ProducerId, TopicName};
use kafka_protocol::protocol::StrBytes;
use orrery_model::base::json::{Json, Kind};
use orrery_model::protocol::api::consumer_group::TopicId;
use orrery_scenario::{error_code, wire};
use uuid::Uuid;

use super::{camel_case, text};

pub(crate) trait FromJson: Sized {
    /// Omitted fields keep Kafka's defaults. `None` if a value has the wrong type.
    fn from_json(json: &Json) -> Option<Self>;
}

macro_rules! scalars {
    ($($($scalar:ty),+ => |$json:ident| $value:expr;)+) => {
        $($(impl FromJson for $scalar {
            fn from_json($json: &Json) -> Option<Self> {
                $value
            }
        })+)+
    };
}

scalars! {
    bool => |json| json.as_bool();
    i8, i32, i64 => |json| json.as_integer();
    // An error code may be given by name.
    i16 => |json| json.as_str().map_or_else(|| json.as_integer(), error_code);
    ProducerId => |json| json.as_integer().map(ProducerId);
    BrokerId => |json| json.as_integer().map(BrokerId);
    StrBytes, GroupId, TopicName => |json| json.as_str().map(text);
    Bytes => |json| Some(wire::bytes_of(json.as_str()?).into());
    Uuid => |json| Some(Uuid::from_u128(TopicId::parse(json.as_str()?).uuid()));
}

impl<T: FromJson> FromJson for Option<T> {
    fn from_json(json: &Json) -> Option<Self> {
        match json.kind {
            Kind::Null => Some(None),
            _ => T::from_json(json).map(Some),
        }
    }
}

impl<T: FromJson> FromJson for Vec<T> {
    fn from_json(json: &Json) -> Option<Self> {
        json.as_array()?.iter().map(T::from_json).collect()
    }
}

macro_rules! structs {
    ($($($name:ident)::+ { $($field:ident),+ })+) => {
        $(impl FromJson for messages::$($name)::+ {
            fn from_json(json: &Json) -> Option<Self> {
                let mut message = Self::default();
                $(if let Some(value) = json.get(&camel_case(stringify!($field))) {
                    message.$field = FromJson::from_json(value)?;
                })+
                Some(message)
            }
        })+
    };
}

structs! {
    FindCoordinatorResponse { error_code, error_message, node_id, host, port, coordinators }
    find_coordinator_response::Coordinator { key, error_code, error_message, node_id, host, port }

    JoinGroupResponse {
        error_code, generation_id, protocol_type, protocol_name, leader, skip_assignment, member_id,
        members
    }
    join_group_response::JoinGroupResponseMember { member_id, group_instance_id, metadata }

    SyncGroupResponse { error_code, protocol_type, protocol_name, assignment }

    HeartbeatResponse { error_code }

    LeaveGroupResponse { error_code, members }
    leave_group_response::MemberResponse { member_id, group_instance_id, error_code }

    ConsumerGroupHeartbeatResponse {
        error_code, member_id, member_epoch, heartbeat_interval_ms, assignment
    }
    consumer_group_heartbeat_response::Assignment { topic_partitions }
    consumer_group_heartbeat_response::TopicPartitions { topic_id, partitions }

    OffsetCommitResponse { topics }
    offset_commit_response::OffsetCommitResponseTopic { name, partitions }
    offset_commit_response::OffsetCommitResponsePartition { partition_index, error_code }

    OffsetFetchResponse { topics, error_code, groups }
    offset_fetch_response::OffsetFetchResponseGroup { group_id, topics, error_code }
    offset_fetch_response::OffsetFetchResponseTopic { name, partitions }
    offset_fetch_response::OffsetFetchResponseTopics { name, partitions }
    offset_fetch_response::OffsetFetchResponsePartition {
        partition_index, committed_offset, committed_leader_epoch, metadata, error_code
    }
    offset_fetch_response::OffsetFetchResponsePartitions {
        partition_index, committed_offset, committed_leader_epoch, metadata, error_code
    }

    OffsetDeleteResponse { error_code, topics }
    offset_delete_response::OffsetDeleteResponseTopic { name, partitions }
    offset_delete_response::OffsetDeleteResponsePartition { partition_index, error_code }

    DescribeGroupsResponse { groups }
    describe_groups_response::DescribedGroup {
        error_code, error_message, group_id, group_state, protocol_type, protocol_data, members
    }
    describe_groups_response::DescribedGroupMember {
        member_id, group_instance_id, client_id, client_host, member_metadata, member_assignment
    }

    ConsumerGroupDescribeResponse { groups }
    consumer_group_describe_response::DescribedGroup {
        error_code, group_id, group_state, group_epoch, assignment_epoch, assignor_name, members
    }
    consumer_group_describe_response::Member {
        member_id, instance_id, rack_id, member_epoch, client_id, client_host,
        subscribed_topic_names, subscribed_topic_regex, assignment, target_assignment, member_type
    }
    consumer_group_describe_response::Assignment { topic_partitions }
    consumer_group_describe_response::TopicPartitions { topic_id, topic_name, partitions }

    ListGroupsResponse { error_code, groups }
    list_groups_response::ListedGroup { group_id, protocol_type, group_state, group_type }

    DeleteGroupsResponse { results }
    delete_groups_response::DeletableGroupResult { group_id, error_code }

    InitProducerIdResponse { error_code, producer_id, producer_epoch }
    add_partitions_to_txn_response::AddPartitionsToTxnTopicResult { name, results_by_partition }
    add_partitions_to_txn_response::AddPartitionsToTxnPartitionResult {
        partition_index, partition_error_code
    }
    AddOffsetsToTxnResponse { error_code }
    EndTxnResponse { error_code }

    TxnOffsetCommitResponse { topics }
    txn_offset_commit_response::TxnOffsetCommitResponseTopic { name, partitions }
    txn_offset_commit_response::TxnOffsetCommitResponsePartition { partition_index, error_code }
}

/// A scenario names the field without `v3AndBelow`.
impl FromJson for messages::AddPartitionsToTxnResponse {
    fn from_json(json: &Json) -> Option<Self> {
        let results = FromJson::from_json(json.get("resultsByTopic")?)?;
        Some(Self::default().with_results_by_topic_v3_and_below(results))
    }
}
