//! Writes a response as JSON.

use orrery_model::base::collect::Collect;
use orrery_model::base::json::{Json, Kind, Member};
use orrery_model::protocol::api::{
    Coordinator, DescribedGroup, ErrorCode, GroupOffsets, JoinGroupResponse, LeaveGroupResponse,
    PartitionError, Response, SyncGroupResponse, Topic,
};
use orrery_model::protocol::consumer_protocol::{Assignment, Partitions, Subscription};

use super::{BYTES, bytes, bytes_of, consumer_group};
use crate::fields::api;
use crate::value::{NULL, array, number, object, string, string_or_null, text, truth};

/// Converts a response to JSON with the fields of its version. `decoded` adds `subscription` and
/// `assignedPartitions` beside the consumer protocol's bytes.
pub fn response(response: &Response, version: u64, decoded: bool) -> Json {
    let mut json = match response {
        Response::JoinGroup(joined) => join_response(joined, version),
        Response::SyncGroup(synced) => sync_response(synced),
        Response::Heartbeat(error) => object([error_field(*error)]),
        Response::LeaveGroup(left) => leave_response(left, version),
        Response::ConsumerGroupHeartbeat(heartbeat) => {
            consumer_group::heartbeat_response(heartbeat)
        }
        Response::ConsumerGroupDescribe(groups) => consumer_group::describe_response(groups),
        Response::OffsetCommit(topics) | Response::TxnOffsetCommit(topics) => {
            object([("topics", topics_json(topics))])
        }
        Response::OffsetFetch(groups) => fetch_response(groups, version),
        Response::OffsetDelete(error, topics) => {
            object([error_field(*error), ("topics", topics_json(topics))])
        }
        Response::DescribeGroups(groups) => describe_response(groups),
        Response::ListGroups(error, groups) => {
            let groups = groups.iter().map(|group| {
                object([
                    ("groupId", string(&*group.group_id)),
                    ("protocolType", string(&*group.protocol_type)),
                    ("groupState", string(group.group_state)),
                    ("groupType", string(group.group_type.as_str())),
                ])
            });
            object([error_field(*error), ("groups", array(groups))])
        }
        Response::DeleteGroups(groups) => {
            let results = groups
                .iter()
                .map(|(group, error)| object([("groupId", string(&**group)), error_field(*error)]));
            object([("results", array(results))])
        }
        Response::FindCoordinator(keys) => find_response(keys, version),
        Response::WriteTxnMarkers(markers) => {
            let markers = markers.iter().map(|(producer, topics)| {
                object([("producerId", number(producer)), ("topics", topics_json(topics))])
            });
            object([("markers", array(markers))])
        }
        Response::InitProducerId(error, producer, epoch) => object([
            error_field(*error),
            ("producerId", number(producer)),
            ("producerEpoch", number(epoch)),
        ]),
        Response::AddPartitionsToTxn(topics) => {
            let topics = topics.iter().map(|topic| {
                let partitions = topic.partitions.iter().map(|partition| {
                    let error = string(partition.error_code.as_str());
                    object([
                        ("partitionIndex", number(partition.partition_index)),
                        ("partitionErrorCode", error),
                    ])
                });
                object([("name", string(&*topic.name)), ("resultsByPartition", array(partitions))])
            });
            object([("resultsByTopic", array(topics))])
        }
        Response::AddOffsetsToTxn(error) | Response::EndTxn(error) => object([error_field(*error)]),
        Response::UnsupportedVersion(_) => return object([error_field(response.error())]),
        Response::Disconnected => return object([("disconnected", truth(true))]),
    };
    if let Some(api) = api(response.name()) {
        api.trim(&mut json, version);
    }
    if decoded {
        decode(&mut json);
    }
    json
}

pub(super) fn error_field(error: ErrorCode) -> (&'static str, Json) {
    ("errorCode", string(error.as_str()))
}

fn join_response(joined: &JoinGroupResponse, version: u64) -> Json {
    let members = joined.members.iter().map(|member| {
        object([
            ("memberId", string(&*member.member_id)),
            ("groupInstanceId", string_or_null(member.group_instance_id.as_deref())),
            ("metadata", bytes(&member.metadata)),
        ])
    });
    // The protocol name is nullable only from v7.
    let protocol_name = match (&joined.protocol_name, version < 7) {
        (None, true) => Some(""),
        (name, _) => name.as_deref(),
    };
    object([
        error_field(joined.error_code),
        ("generationId", number(joined.generation_id)),
        ("protocolType", string_or_null(joined.protocol_type.as_deref())),
        ("protocolName", string_or_null(protocol_name)),
        ("leader", string(&*joined.leader)),
        ("skipAssignment", truth(joined.skip_assignment)),
        ("memberId", string(&*joined.member_id)),
        ("members", array(members)),
    ])
}

fn sync_response(synced: &SyncGroupResponse) -> Json {
    object([
        error_field(synced.error_code),
        ("protocolType", string_or_null(synced.protocol_type.as_deref())),
        ("protocolName", string_or_null(synced.protocol_name.as_deref())),
        ("assignment", bytes(&synced.assignment)),
    ])
}

fn leave_response(left: &LeaveGroupResponse, version: u64) -> Json {
    // Before v3, the single member's error is the top-level error.
    let own = left.members.first().filter(|_| version < 3 && left.error_code == ErrorCode::None);
    let members = left.members.iter().map(|member| {
        object([
            ("memberId", string(&*member.member_id)),
            ("groupInstanceId", string_or_null(member.group_instance_id.as_deref())),
            error_field(member.error_code),
        ])
    });
    object([
        error_field(own.map_or(left.error_code, |own| own.error_code)),
        ("members", array(members)),
    ])
}

fn fetch_response(groups: &[GroupOffsets], version: u64) -> Json {
    let groups = groups.iter().map(|group| {
        let topics = group.topics.iter().map(|topic| {
            let partitions = topic.partitions.iter().map(|offset| {
                object([
                    ("partitionIndex", number(offset.partition_index)),
                    ("committedOffset", number(offset.committed_offset)),
                    ("committedLeaderEpoch", number(offset.committed_leader_epoch)),
                    ("metadata", string_or_null(offset.metadata.as_deref())),
                    error_field(offset.error_code),
                ])
            });
            object([("name", string(&*topic.name)), ("partitions", array(partitions))])
        });
        object([
            ("groupId", string(&*group.group_id)),
            ("topics", array(topics)),
            error_field(group.error_code),
        ])
    });
    one_or_all("groups", groups, version < 8)
}

fn describe_response(groups: &[DescribedGroup]) -> Json {
    let groups = groups.iter().map(|group| {
        let members = group.members.iter().map(|member| {
            object([
                ("memberId", string(&*member.member_id)),
                ("groupInstanceId", string_or_null(member.group_instance_id.as_deref())),
                ("clientId", string(&*member.client_id)),
                ("memberMetadata", bytes(&member.member_metadata)),
                ("memberAssignment", bytes(&member.member_assignment)),
            ])
        });
        object([
            error_field(group.error_code),
            ("groupId", string(&*group.group_id)),
            ("groupState", string(group.group_state)),
            ("protocolType", string(&*group.protocol_type)),
            ("protocolData", string(&*group.protocol_data)),
            ("members", array(members)),
        ])
    });
    object([("groups", array(groups))])
}

fn find_response(keys: &[Coordinator], version: u64) -> Json {
    let found = keys.iter().map(|found| {
        object([
            ("key", string(&*found.key)),
            ("nodeId", number(found.node_id)),
            error_field(found.error_code),
        ])
    });
    one_or_all("coordinators", found, version < 4)
}

/// Versions without batching return the single result at the top level.
fn one_or_all(name: &str, all: impl Iterator<Item = Json>, is_one: bool) -> Json {
    let mut all: Vec<Json> = all.collect();
    match all.pop() {
        Some(only) if is_one => only,
        last => object([(name, array(all.into_iter().chain(last)))]),
    }
}

fn topics_json(topics: &[Topic<PartitionError>]) -> Json {
    array(topics.iter().map(|topic| {
        let partitions = topic.partitions.iter().map(|partition| {
            object([
                ("partitionIndex", number(partition.partition_index)),
                error_field(partition.error_code),
            ])
        });
        object([("name", string(&*topic.name)), ("partitions", array(partitions))])
    }))
}

/// Adds the decoded form beside each byte field that holds a valid consumer protocol message.
fn decode(json: &mut Json) {
    match &mut json.kind {
        Kind::Array(items) => items.iter_mut().for_each(decode),
        Kind::Object(fields) => {
            let mut decoded = Vec::new();
            for field in fields.iter_mut() {
                decode(&mut field.value);
                let name = BYTES.iter().find(|(bytes, _)| *bytes == field.key);
                if let (Some((_, name)), Some(text)) = (name, text(&field.value)) {
                    let value = match *name {
                        "subscription" => Subscription::decode(&bytes_of(text))
                            .ok()
                            .map(|read| subscription(&read)),
                        _ => Assignment::decode(&bytes_of(text))
                            .ok()
                            .map(|read| partitions(&read.partitions.into_iter().into_map())),
                    };
                    decoded.extend(value.map(|value| Member {
                        key: (*name).to_owned(),
                        at: field.at,
                        value,
                    }));
                }
            }
            fields.extend(decoded);
        }
        _ => {}
    }
}

fn subscription(read: &Subscription) -> Json {
    object([
        ("topics", array(read.topics.iter().map(|topic| string(&**topic)))),
        ("ownedPartitions", partitions(&read.owned_partitions)),
        ("userData", read.user_data.as_deref().map_or(NULL, bytes)),
        ("generationId", number(read.generation_id)),
        ("rackId", string_or_null(read.rack_id.as_deref())),
        ("version", number(read.version)),
    ])
}

fn partitions(all: &Partitions) -> Json {
    object(
        all.iter()
            .map(|(topic, partitions)| (topic.as_str(), array(partitions.iter().map(number)))),
    )
}
