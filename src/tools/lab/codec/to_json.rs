//! Writes decoded group requests as bodies of the scenario format, which has Kafka's field names.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use bytes::Bytes;
use kafka_protocol::messages::{self, GroupId, ProducerId, TopicName, TransactionalId};
use kafka_protocol::protocol::StrBytes;
use orrery_model::base::json::Json;
use orrery_scenario::value::{NULL, array, number, object, string, truth};
use orrery_scenario::{escaped, for_javascript};
use uuid::Uuid;

use super::camel_case;
use crate::topology::Topology;

pub(crate) trait ToJson {
    /// Writes the fields of all versions.
    fn to_json(&self, topology: &Topology) -> Json;
}

macro_rules! scalars {
    ($($($scalar:ty),+ => |$value:ident| $json:expr;)+) => {
        $($(impl ToJson for $scalar {
            fn to_json(&self, _: &Topology) -> Json {
                let $value = self;
                $json
            }
        })+)+
    };
}

scalars! {
    bool => |value| truth(*value);
    i8, i16, i32 => |value| number(value);
    i64 => |value| for_javascript(&number(value));
    ProducerId => |value| for_javascript(&number(value.0));
    StrBytes, GroupId, TopicName, TransactionalId => |value| escaped(&string(value.as_str()));
    Bytes => |value| string(format!("base64:{}", BASE64_STANDARD.encode(value)));
}

impl ToJson for Uuid {
    fn to_json(&self, topology: &Topology) -> Json {
        let known = topology.topic_ids.get(self);
        escaped(&string(known.map_or_else(|| self.to_string(), ToString::to_string)))
    }
}

impl<T: ToJson> ToJson for Option<T> {
    fn to_json(&self, topology: &Topology) -> Json {
        self.as_ref().map_or(NULL, |value| value.to_json(topology))
    }
}

impl<T: ToJson> ToJson for Vec<T> {
    fn to_json(&self, topology: &Topology) -> Json {
        array(self.iter().map(|item| item.to_json(topology)))
    }
}

/// `field as key` is for a field that has another name in the versions that are served.
macro_rules! key {
    ($field:ident) => {
        camel_case(stringify!($field))
    };
    ($field:ident $key:ident) => {
        key!($key)
    };
}

macro_rules! structs {
    ($($($name:ident)::+ { $($field:ident $(as $key:ident)?),+ })+) => {
        $(impl ToJson for messages::$($name)::+ {
            fn to_json(&self, topology: &Topology) -> Json {
                object(vec![$((key!($field $($key)?), self.$field.to_json(topology))),+])
            }
        })+
    };
}

structs! {
    FindCoordinatorRequest { key, key_type, coordinator_keys }

    JoinGroupRequest {
        group_id, session_timeout_ms, rebalance_timeout_ms, member_id, group_instance_id,
        protocol_type, protocols, reason
    }
    join_group_request::JoinGroupRequestProtocol { name, metadata }

    SyncGroupRequest {
        group_id, generation_id, member_id, group_instance_id, protocol_type, protocol_name,
        assignments
    }
    sync_group_request::SyncGroupRequestAssignment { member_id, assignment }

    HeartbeatRequest { group_id, generation_id, member_id, group_instance_id }

    LeaveGroupRequest { group_id, member_id, members }
    leave_group_request::MemberIdentity { member_id, group_instance_id, reason }

    ConsumerGroupHeartbeatRequest {
        group_id, member_id, member_epoch, instance_id, rack_id, rebalance_timeout_ms,
        subscribed_topic_names, subscribed_topic_regex, server_assignor, topic_partitions
    }
    consumer_group_heartbeat_request::TopicPartitions { topic_id, partitions }

    OffsetCommitRequest {
        group_id, generation_id_or_member_epoch, member_id, group_instance_id, retention_time_ms,
        topics
    }
    offset_commit_request::OffsetCommitRequestTopic { name, partitions }
    offset_commit_request::OffsetCommitRequestPartition {
        partition_index, committed_offset, committed_leader_epoch, committed_metadata
    }

    OffsetFetchRequest { group_id, topics, groups, require_stable }
    offset_fetch_request::OffsetFetchRequestGroup { group_id, member_id, member_epoch, topics }
    offset_fetch_request::OffsetFetchRequestTopic { name, partition_indexes }
    offset_fetch_request::OffsetFetchRequestTopics { name, partition_indexes }

    OffsetDeleteRequest { group_id, topics }
    offset_delete_request::OffsetDeleteRequestTopic { name, partitions }
    offset_delete_request::OffsetDeleteRequestPartition { partition_index }

    DescribeGroupsRequest { groups }
    ConsumerGroupDescribeRequest { group_ids }
    ListGroupsRequest { states_filter, types_filter }
    DeleteGroupsRequest { groups_names }

    InitProducerIdRequest { transactional_id, transaction_timeout_ms, producer_id, producer_epoch }
    add_partitions_to_txn_request::AddPartitionsToTxnTopic { name, partitions }
    AddOffsetsToTxnRequest { transactional_id, producer_id, producer_epoch, group_id }
    EndTxnRequest { transactional_id, producer_id, producer_epoch, committed }

    TxnOffsetCommitRequest {
        transactional_id, group_id, producer_id, producer_epoch,
        generation_id_or_member_epoch as generation_id, member_id, group_instance_id, topics
    }
    txn_offset_commit_request::TxnOffsetCommitRequestTopic { name, partitions }
    txn_offset_commit_request::TxnOffsetCommitRequestPartition {
        partition_index, committed_offset, committed_leader_epoch, committed_metadata
    }
}

/// A scenario names these fields without `v3AndBelow`.
impl ToJson for messages::AddPartitionsToTxnRequest {
    fn to_json(&self, topology: &Topology) -> Json {
        object([
            ("transactionalId", self.v3_and_below_transactional_id.to_json(topology)),
            ("producerId", self.v3_and_below_producer_id.to_json(topology)),
            ("producerEpoch", self.v3_and_below_producer_epoch.to_json(topology)),
            ("topics", self.v3_and_below_topics.to_json(topology)),
        ])
    }
}
