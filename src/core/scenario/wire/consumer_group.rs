//! The JSON of ConsumerGroupHeartbeat and ConsumerGroupDescribe. Topic ids are in their text form.

use orrery_model::base::json::Json;
use orrery_model::protocol::api::consumer_group::{
    ConsumerGroupHeartbeat, ConsumerGroupHeartbeatResponse, DescribedConsumer,
    DescribedConsumerGroup, GroupType, TopicId, TopicPartitions,
};

use super::request::Body;
use super::response::error_field;
use crate::value::{NULL, array, list, number, object, string, string_or_null};

pub(super) fn heartbeat_request(body: &Body<'_>) -> ConsumerGroupHeartbeat {
    let has_list = |key| body.0.get(key).and_then(list).is_some();
    let mut owned = TopicPartitions::new();
    for topic in body.list("topicPartitions") {
        let indexes = owned.entry(TopicId::parse(&topic.text("topicId")));
        indexes.or_default().extend(topic.indexes_of("partitions"));
    }
    ConsumerGroupHeartbeat {
        group_id: body.text("groupId"),
        member_id: body.text("memberId"),
        member_epoch: body.int32("memberEpoch", 0),
        instance_id: body.nullable("instanceId"),
        rack_id: body.nullable("rackId"),
        rebalance_timeout_ms: Some(body.int32("rebalanceTimeoutMs", -1)).filter(|ms| *ms != -1),
        subscribed_topic_names: has_list("subscribedTopicNames")
            .then(|| body.texts("subscribedTopicNames")),
        subscribed_topic_regex: body.nullable("subscribedTopicRegex"),
        server_assignor: body.nullable("serverAssignor"),
        topic_partitions: has_list("topicPartitions").then_some(owned),
    }
}

pub(super) fn heartbeat_response(response: &ConsumerGroupHeartbeatResponse) -> Json {
    object([
        error_field(response.error_code),
        ("memberId", string_or_null(response.member_id.as_deref())),
        ("memberEpoch", number(response.member_epoch)),
        ("heartbeatIntervalMs", number(response.heartbeat_interval_ms)),
        ("assignment", response.assignment.as_ref().map_or(NULL, assignment)),
    ])
}

pub(super) fn describe_response(groups: &[DescribedConsumerGroup]) -> Json {
    let groups = groups.iter().map(|group| {
        object([
            error_field(group.error_code),
            ("groupId", string(&*group.group_id)),
            ("groupState", string(group.group_state)),
            ("groupEpoch", number(group.group_epoch)),
            ("assignmentEpoch", number(group.assignment_epoch)),
            ("assignorName", string(group.assignor_name)),
            ("members", array(group.members.iter().map(member))),
        ])
    });
    object([("groups", array(groups))])
}

fn member(member: &DescribedConsumer) -> Json {
    let names = member.subscribed_topic_names.iter();
    let member_type = i8::from(member.member_type == GroupType::Consumer);
    object([
        ("memberId", string(&*member.member_id)),
        ("instanceId", string_or_null(member.instance_id.as_deref())),
        ("rackId", string_or_null(member.rack_id.as_deref())),
        ("memberEpoch", number(member.member_epoch)),
        ("clientId", string(&*member.client_id)),
        ("subscribedTopicNames", array(names.map(|name| string(&**name)))),
        ("subscribedTopicRegex", string(&*member.subscribed_topic_regex)),
        ("assignment", assignment(&member.assignment)),
        ("targetAssignment", assignment(&member.target_assignment)),
        ("memberType", number(member_type)),
    ])
}

/// The caller removes `topicName` from messages that do not define it.
fn assignment(topics: &TopicPartitions) -> Json {
    let topics = topics.iter().map(|(topic, indexes)| {
        object([
            ("topicId", string(topic.to_string())),
            ("topicName", string(&*topic.name)),
            ("partitions", array(indexes.iter().map(number))),
        ])
    });
    object([("topicPartitions", array(topics))])
}
