//! Converts between the JSON of Kafka's versioned messages and the coordinators' version-independent
//! types.

mod consumer_group;

use std::sync::Arc;

use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};
use base64::{Engine as _, alphabet};
use orrery_model::base::json::{Json, Kind, Member};
use orrery_model::protocol::api::{
    Bytes, CommittedOffset, Coordinator, DescribedGroup, ErrorCode, FetchedGroup, FindCoordinator,
    GroupOffsets, Heartbeat, Identity, InitProducerId, JoinGroup, JoinGroupResponse, LeaveGroup,
    LeaveGroupResponse, ListGroups, Marker, OffsetCommit, OffsetDelete, OffsetFetch,
    PartitionError, Producer, Protocol, Request, Response, SyncGroup, SyncGroupResponse, Topic,
    TxnOffsetCommit,
};
use orrery_model::protocol::consumer_protocol::{Assignment, Partitions, Subscription};

use super::fields::api;
use super::value::{
    NULL, array, integer, is_object, is_true, list, member, members, number, object, string,
    string_or_null, text, text_of, truth,
};

/// Converts a valid body whose references are resolved. Omitted fields get Kafka's defaults. Returns
/// `None` for an unknown API.
pub fn request(rpc: &str, version: u64, body: &Json) -> Option<Request> {
    let from = Body(body);
    let group_id = from.text("groupId");
    Some(match rpc {
        "JoinGroup" => Request::JoinGroup(from.join(version)),
        "SyncGroup" => Request::SyncGroup(SyncGroup {
            group_id,
            who: from.identity("generationId", 0),
            protocol_type: from.nullable("protocolType"),
            protocol_name: from.nullable("protocolName"),
            assignments: from
                .list("assignments")
                .map(|given| (given.text("memberId"), given.bytes("assignment")))
                .collect(),
        }),
        "Heartbeat" => Request::Heartbeat(Heartbeat {
            group_id,
            who: from.identity("generationId", 0),
        }),
        "LeaveGroup" => Request::LeaveGroup(LeaveGroup {
            group_id,
            members: from.leaving_members(version),
        }),
        "ConsumerGroupHeartbeat" => {
            Request::ConsumerGroupHeartbeat(consumer_group::heartbeat_request(&from))
        }
        "ConsumerGroupDescribe" => Request::ConsumerGroupDescribe(from.texts("groupIds")),
        "OffsetCommit" => Request::OffsetCommit(OffsetCommit {
            group_id,
            who: from.identity("generationIdOrMemberEpoch", -1),
            retention_time_ms: from.int64("retentionTimeMs", -1),
            topics: from.topics(&Body::committed),
        }),
        "TxnOffsetCommit" => Request::TxnOffsetCommit(TxnOffsetCommit {
            group_id,
            who: from.identity("generationId", -1),
            producer_id: from.int64("producerId", 0),
            topics: from.topics(&Body::committed),
        }),
        "OffsetFetch" => Request::OffsetFetch(OffsetFetch {
            groups: if version < 8 {
                vec![from.fetched()]
            } else {
                from.list("groups").map(|group| group.fetched()).collect()
            },
            require_stable: from.flag("requireStable"),
        }),
        "OffsetDelete" => Request::OffsetDelete(OffsetDelete {
            group_id,
            topics: from.topics(&|partition| partition.int32("partitionIndex", 0)),
        }),
        "DescribeGroups" => Request::DescribeGroups(from.texts("groups")),
        "DeleteGroups" => Request::DeleteGroups(from.texts("groupsNames")),
        "ListGroups" => Request::ListGroups(ListGroups {
            states_filter: from.texts("statesFilter"),
            types_filter: from.texts("typesFilter"),
        }),
        "FindCoordinator" => Request::FindCoordinator(FindCoordinator {
            key_type: from.int32("keyType", 0),
            coordinator_keys: if version < 4 {
                vec![from.text("key")]
            } else {
                from.texts("coordinatorKeys")
            },
        }),
        "WriteTxnMarkers" => Request::WriteTxnMarkers(from.markers()),
        "InitProducerId" => Request::InitProducerId(InitProducerId {
            transactional_id: from.nullable("transactionalId"),
            transaction_timeout_ms: from.int32("transactionTimeoutMs", 0),
        }),
        "AddPartitionsToTxn" => {
            let topics = from.list("topics").map(|topic| Topic {
                name: topic.text("name"),
                partitions: topic.indexes_of("partitions"),
            });
            Request::AddPartitionsToTxn(from.producer(), topics.collect())
        }
        "AddOffsetsToTxn" => Request::AddOffsetsToTxn(from.producer(), group_id),
        "EndTxn" => Request::EndTxn(from.producer(), from.flag("committed")),
        _ => return None,
    })
}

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
                object([
                    ("producerId", number(producer)),
                    ("topics", topics_json(topics)),
                ])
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
                object([
                    ("name", string(&*topic.name)),
                    ("resultsByPartition", array(partitions)),
                ])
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

/// Decodes a byte field: UTF-8 text, or `base64:…`.
pub fn bytes_of(text: &str) -> Vec<u8> {
    match text.strip_prefix("base64:") {
        Some(code) => decode_base64(code).unwrap_or_default(),
        None => text.as_bytes().to_vec(),
    }
}

pub(super) fn decode_base64(code: &str) -> Option<Vec<u8>> {
    BASE64.decode(code).ok()
}

/// Bytes as text where that is readable, else in base64.
pub(crate) fn bytes(bytes: &[u8]) -> Json {
    let plain = std::str::from_utf8(bytes).ok();
    let plain =
        plain.filter(|text| !text.starts_with("base64:") && !text.chars().any(char::is_control));
    match plain {
        Some(text) => string(text),
        None => string(format!("base64:{}", BASE64.encode(bytes))),
    }
}

/// Each byte field with the name of its decoded form.
pub(crate) const BYTES: &[(&str, &str)] = &[
    ("metadata", "subscription"),
    ("memberMetadata", "subscription"),
    ("assignment", "assignedPartitions"),
    ("memberAssignment", "assignedPartitions"),
];

fn error_field(error: ErrorCode) -> (&'static str, Json) {
    ("errorCode", string(error.as_str()))
}

fn join_response(joined: &JoinGroupResponse, version: u64) -> Json {
    let members = joined.members.iter().map(|member| {
        object([
            ("memberId", string(&*member.member_id)),
            (
                "groupInstanceId",
                string_or_null(member.group_instance_id.as_deref()),
            ),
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
        (
            "protocolType",
            string_or_null(joined.protocol_type.as_deref()),
        ),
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
        (
            "protocolType",
            string_or_null(synced.protocol_type.as_deref()),
        ),
        (
            "protocolName",
            string_or_null(synced.protocol_name.as_deref()),
        ),
        ("assignment", bytes(&synced.assignment)),
    ])
}

fn leave_response(left: &LeaveGroupResponse, version: u64) -> Json {
    // Before v3, the single member's error is the top-level error.
    let own = left
        .members
        .first()
        .filter(|_| version < 3 && left.error_code == ErrorCode::None);
    let members = left.members.iter().map(|member| {
        object([
            ("memberId", string(&*member.member_id)),
            (
                "groupInstanceId",
                string_or_null(member.group_instance_id.as_deref()),
            ),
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
                    (
                        "committedLeaderEpoch",
                        number(offset.committed_leader_epoch),
                    ),
                    ("metadata", string_or_null(offset.metadata.as_deref())),
                    error_field(offset.error_code),
                ])
            });
            object([
                ("name", string(&*topic.name)),
                ("partitions", array(partitions)),
            ])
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
                (
                    "groupInstanceId",
                    string_or_null(member.group_instance_id.as_deref()),
                ),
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
        object([
            ("name", string(&*topic.name)),
            ("partitions", array(partitions)),
        ])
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
                            .map(|read| partitions(&read.partitions.into_iter().collect())),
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
        (
            "topics",
            array(read.topics.iter().map(|topic| string(&**topic))),
        ),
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

/// A message body, or an object in it.
struct Body<'b>(&'b Json);

impl<'b> Body<'b> {
    fn text(&self, key: &str) -> Arc<str> {
        Arc::from(text_of(self.0, key).unwrap_or_default())
    }

    fn nullable(&self, key: &str) -> Option<Arc<str>> {
        text_of(self.0, key).map(Arc::from)
    }

    /// 64-bit numbers may be written as digits.
    fn int64(&self, key: &str, default: i64) -> i64 {
        let value = member(self.0, key);
        let number = value.and_then(|value| match text(value) {
            Some(digits) => digits.parse().ok(),
            None => integer(value).and_then(|number| i64::try_from(number).ok()),
        });
        number.unwrap_or(default)
    }

    fn int32(&self, key: &str, default: i32) -> i32 {
        i32::try_from(self.int64(key, i64::from(default))).unwrap_or(default)
    }

    fn flag(&self, key: &str) -> bool {
        member(self.0, key).is_some_and(is_true)
    }

    fn list(&self, key: &str) -> impl Iterator<Item = Body<'b>> + use<'b> {
        let items = member(self.0, key).and_then(list).unwrap_or_default();
        items.iter().map(Body)
    }

    fn texts(&self, key: &str) -> Vec<Arc<str>> {
        self.list(key)
            .filter_map(|item| text(item.0).map(Arc::from))
            .collect()
    }

    fn join(&self, version: u64) -> JoinGroup {
        let session_timeout_ms = self.int32("sessionTimeoutMs", 0);
        let protocols = self.list("protocols").map(|protocol| Protocol {
            name: protocol.text("name"),
            metadata: protocol.bytes("metadata"),
        });
        JoinGroup {
            group_id: self.text("groupId"),
            session_timeout_ms,
            rebalance_timeout_ms: match version {
                0 => session_timeout_ms,
                _ => self.int32("rebalanceTimeoutMs", -1),
            },
            member_id: self.text("memberId"),
            group_instance_id: self.nullable("groupInstanceId"),
            protocol_type: self.text("protocolType"),
            protocols: protocols.collect(),
        }
    }

    /// The member id and instance id of each leaving member.
    fn leaving_members(&self, version: u64) -> Vec<(Arc<str>, Option<Arc<str>>)> {
        if version < 3 {
            return vec![(self.text("memberId"), None)];
        }
        let members = self.list("members");
        members
            .map(|left| (left.text("memberId"), left.nullable("groupInstanceId")))
            .collect()
    }

    fn identity(&self, generation: &str, default: i32) -> Identity {
        Identity {
            member_id: self.text("memberId"),
            group_instance_id: self.nullable("groupInstanceId"),
            generation_id: self.int32(generation, default),
        }
    }

    fn topics<Partition>(
        &self,
        partition: &dyn Fn(&Body<'b>) -> Partition,
    ) -> Vec<Topic<Partition>> {
        let topics = self.list("topics").map(|topic| Topic {
            name: topic.text("name"),
            partitions: topic.list("partitions").map(|at| partition(&at)).collect(),
        });
        topics.collect()
    }

    fn committed(&self) -> CommittedOffset {
        CommittedOffset {
            partition_index: self.int32("partitionIndex", 0),
            committed_offset: self.int64("committedOffset", 0),
            committed_leader_epoch: self.int32("committedLeaderEpoch", -1),
            committed_metadata: self.nullable("committedMetadata"),
            commit_timestamp: self.int64("commitTimestamp", -1),
        }
    }

    fn indexes(&self, key: &str) -> Vec<Topic<i32>> {
        let topics = self.list(key).map(|topic| Topic {
            name: topic.text("name"),
            partitions: topic.indexes_of("partitionIndexes"),
        });
        topics.collect()
    }

    fn indexes_of(&self, key: &str) -> Vec<i32> {
        let indexes = self.list(key);
        indexes
            .filter_map(|index| integer(index.0).and_then(|index| i32::try_from(index).ok()))
            .collect()
    }

    fn producer(&self) -> Producer {
        Producer {
            transactional_id: self.text("transactionalId"),
            producer_id: self.int64("producerId", 0),
            producer_epoch: i16::try_from(self.int32("producerEpoch", 0)).unwrap_or(-1),
        }
    }

    fn markers(&self) -> Vec<Marker> {
        let markers = self.list("markers").map(|marker| Marker {
            producer_id: marker.int64("producerId", 0),
            transaction_result: marker.flag("transactionResult"),
            topics: marker.indexes("topics"),
        });
        markers.collect()
    }

    fn fetched(&self) -> FetchedGroup {
        // `null` requests all topics; an omitted field requests none.
        let is_null = member(self.0, "topics").is_some_and(|topics| topics.kind == Kind::Null);
        FetchedGroup {
            group_id: self.text("groupId"),
            member_id: self.nullable("memberId"),
            member_epoch: self.int32("memberEpoch", -1),
            topics: (!is_null).then(|| self.indexes("topics")),
        }
    }

    fn bytes(&self, key: &str) -> Bytes {
        if let Some(own) = text_of(self.0, key) {
            return Arc::from(bytes_of(own));
        }
        if let Some(given) = member(self.0, "subscription").filter(|given| is_object(given)) {
            return Arc::from(Body(given).subscription().encode());
        }
        match member(self.0, "assignedPartitions").filter(|given| is_object(given)) {
            None => Arc::default(),
            Some(given) => {
                let assignment = Assignment {
                    version: 3,
                    partitions: partitions_of(given).into_iter().collect(),
                    user_data: None,
                };
                Arc::from(assignment.encode())
            }
        }
    }

    fn subscription(&self) -> Subscription {
        let topics = self.texts("topics");
        Subscription {
            version: i16::try_from(self.int32("version", 3)).unwrap_or(3),
            topics: topics.iter().map(|topic| topic.to_string()).collect(),
            user_data: text_of(self.0, "userData").map(bytes_of),
            owned_partitions: member(self.0, "ownedPartitions")
                .map(partitions_of)
                .unwrap_or_default(),
            generation_id: self.int32("generationId", -1),
            rack_id: text_of(self.0, "rackId").map(str::to_owned),
        }
    }
}

fn partitions_of(given: &Json) -> Partitions {
    let mut all = Partitions::new();
    for topic in members(given) {
        let partitions = list(&topic.value).unwrap_or_default().iter();
        let mut partitions: Vec<i32> = partitions
            .filter_map(|index| integer(index).and_then(|index| i32::try_from(index).ok()))
            .collect();
        partitions.sort();
        all.insert(topic.key.clone(), partitions);
    }
    all
}

/// Format 1 accepts non-zero trailing bits.
const BASE64: GeneralPurpose = GeneralPurpose::new(
    &alphabet::STANDARD,
    GeneralPurposeConfig::new()
        .with_decode_allow_trailing_bits(true)
        .with_decode_padding_mode(DecodePaddingMode::Indifferent),
);
