//! Reads the JSON body of a request.

use std::sync::Arc;

use orrery_model::base::json::{Json, Kind};
use orrery_model::base::sort::Sort;
use orrery_model::protocol::api::{
    Bytes, CommittedOffset, FetchedGroup, FindCoordinator, Heartbeat, Identity, InitProducerId,
    JoinGroup, LeaveGroup, ListGroups, Marker, OffsetCommit, OffsetDelete, OffsetFetch, Producer,
    Protocol, Request, SyncGroup, Topic, TxnOffsetCommit,
};
use orrery_model::protocol::consumer_protocol::{Assignment, Partitions, Subscription};

use super::{bytes_of, consumer_group};
use crate::value::{integer, is_object, is_true, list, member, members, text, text_of};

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
        "Heartbeat" => {
            Request::Heartbeat(Heartbeat { group_id, who: from.identity("generationId", 0) })
        }
        "LeaveGroup" => {
            Request::LeaveGroup(LeaveGroup { group_id, members: from.leaving_members(version) })
        }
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
            claim: (
                from.int64("producerId", -1),
                from.int32("producerEpoch", -1).try_into().unwrap_or(-1),
            ),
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

/// A message body, or an object in it.
pub(super) struct Body<'b>(pub(super) &'b Json);

impl<'b> Body<'b> {
    pub(super) fn text(&self, key: &str) -> Arc<str> {
        Arc::from(text_of(self.0, key).unwrap_or_default())
    }

    pub(super) fn nullable(&self, key: &str) -> Option<Arc<str>> {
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

    pub(super) fn int32(&self, key: &str, default: i32) -> i32 {
        i32::try_from(self.int64(key, i64::from(default))).unwrap_or(default)
    }

    fn flag(&self, key: &str) -> bool {
        member(self.0, key).is_some_and(is_true)
    }

    pub(super) fn list(&self, key: &str) -> impl Iterator<Item = Body<'b>> + use<'b> {
        let items = member(self.0, key).and_then(list).unwrap_or_default();
        items.iter().map(Body)
    }

    pub(super) fn texts(&self, key: &str) -> Vec<Arc<str>> {
        self.list(key).filter_map(|item| text(item.0).map(Arc::from)).collect()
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
        members.map(|left| (left.text("memberId"), left.nullable("groupInstanceId"))).collect()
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

    pub(super) fn indexes_of(&self, key: &str) -> Vec<i32> {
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
        partitions.order();
        all.insert(topic.key.clone(), partitions);
    }
    all
}
