//! The fields that `expectGroup` has only for a group of type `consumer`.

use orrery_model::base::json::Json;
use orrery_model::protocol::api::consumer_group::{
    DescribedConsumer, DescribedConsumerGroup, GroupType, TopicPartitions,
};

use crate::value::{array, number, object, string, string_or_null};

pub(super) fn fields(group: &DescribedConsumerGroup) -> [(&'static str, Json); 4] {
    [
        ("type", string(GroupType::Consumer.as_str())),
        ("groupEpoch", number(group.group_epoch)),
        ("assignmentEpoch", number(group.assignment_epoch)),
        ("consumers", array(group.members.iter().map(member))),
    ]
}

fn member(member: &DescribedConsumer) -> Json {
    object([
        ("memberId", string(&*member.member_id)),
        ("instanceId", string_or_null(member.instance_id.as_deref())),
        ("clientId", string(&*member.client_id)),
        ("type", string(member.member_type.as_str())),
        ("memberEpoch", number(member.member_epoch)),
        ("state", string(member.state.as_str())),
        ("assignment", by_name(&member.assignment)),
        ("revoking", by_name(&member.revoking)),
        ("targetAssignment", by_name(&member.target_assignment)),
    ])
}

fn by_name(topics: &TopicPartitions) -> Json {
    let topics = topics.iter();
    object(topics.map(|(topic, indexes)| (&*topic.name, array(indexes.iter().map(number)))))
}
