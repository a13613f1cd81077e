//! The fields of a simulated consumer's request.

use std::fmt::Display;

use orrery_model::base::cast::usize_of;
use orrery_model::protocol::api::consumer_group::ConsumerGroupHeartbeat;
use orrery_model::protocol::api::{CommittedOffset, Identity, JoinGroup, Request, Topic};
use orrery_model::sim::Replay;
use orrery_scenario::Playback;

use super::Exchange;

/// Kafka's name of a field, and its value.
type Field = (&'static str, String);

impl Exchange {
    /// The main fields of a simulated consumer's request. Empty for the request of a step.
    #[must_use]
    pub fn request_fields(&self, playback: &Playback) -> Vec<(&'static str, String)> {
        if self.step.is_some() {
            return Vec::new();
        }
        // A delayed request was sent before the frame in which it arrives.
        let mut starts = [self.frames.saturating_sub(1), 0].into_iter();
        let Some(request) = starts.find_map(|start| self.replay_request(playback, start)) else {
            return Vec::new();
        };
        let group = request.group().map(|id| ("groupId", id.to_string()));
        group.into_iter().chain(fields(&request)).collect()
    }

    fn replay_request(&self, playback: &Playback, start: u32) -> Option<Request> {
        let mut simulation = playback.state_at(start);
        simulation.capture_request(self.name.clone());
        for frame in playback.frames().get(usize_of(start)..usize_of(self.frames))? {
            frame.replay(&mut simulation).ok()?;
        }
        simulation.network().captured().cloned()
    }
}

fn fields(request: &Request) -> Vec<Field> {
    match request {
        Request::JoinGroup(join) => join_fields(join),
        Request::SyncGroup(sync) => {
            let protocol =
                sync.protocol_name.as_ref().map(|name| ("protocolName", name.to_string()));
            let assignments =
                ("assignments", list(sync.assignments.iter().map(|(member, _)| member)));
            identity(&sync.who).into_iter().chain(protocol).chain([assignments]).collect()
        }
        Request::Heartbeat(heartbeat) => identity(&heartbeat.who),
        Request::ConsumerGroupHeartbeat(heartbeat) => heartbeat_fields(heartbeat),
        Request::LeaveGroup(leave) => {
            vec![("members", list(leave.members.iter().map(|(member, _)| member)))]
        }
        Request::OffsetCommit(commit) => commit_fields(&commit.who, &commit.topics),
        Request::TxnOffsetCommit(commit) => commit_fields(&commit.who, &commit.topics),
        Request::OffsetFetch(fetch) => {
            let topics = fetch.groups.iter().flat_map(|group| group.topics.iter().flatten());
            let topics =
                topics.map(|topic| format!("{} {}", topic.name, list(topic.partitions.iter())));
            vec![("topics", list(topics)), ("requireStable", fetch.require_stable.to_string())]
        }
        Request::FindCoordinator(find) => vec![
            ("keyType", find.key_type.to_string()),
            ("coordinatorKeys", list(find.coordinator_keys.iter())),
        ],
        Request::InitProducerId(init) => {
            vec![("transactionTimeoutMs", init.transaction_timeout_ms.to_string())]
        }
        Request::AddPartitionsToTxn(producer, _)
        | Request::AddOffsetsToTxn(producer, _)
        | Request::EndTxn(producer, _) => vec![
            ("transactionalId", producer.transactional_id.to_string()),
            ("producerId", producer.producer_id.to_string()),
            ("producerEpoch", producer.producer_epoch.to_string()),
        ],
        _ => Vec::new(),
    }
}

fn join_fields(join: &JoinGroup) -> Vec<Field> {
    let mut fields = member(&join.member_id, join.group_instance_id.as_deref());
    fields.extend([
        ("sessionTimeoutMs", join.session_timeout_ms.to_string()),
        ("rebalanceTimeoutMs", join.rebalance_timeout_ms.to_string()),
        ("protocols", list(join.protocols.iter().map(|protocol| &protocol.name))),
    ]);
    fields
}

/// Omits the fields that are null because they have not changed.
fn heartbeat_fields(heartbeat: &ConsumerGroupHeartbeat) -> Vec<Field> {
    let text = |value: Option<&str>| value.map(str::to_owned);
    let owned = heartbeat.topic_partitions.as_ref().map(|topics| {
        list(
            topics.iter().map(|(topic, partitions)| format!("{topic} {}", list(partitions.iter()))),
        )
    });
    let optional = [
        ("memberEpoch", Some(heartbeat.member_epoch.to_string())),
        ("instanceId", text(heartbeat.instance_id.as_deref())),
        ("rebalanceTimeoutMs", heartbeat.rebalance_timeout_ms.map(|ms| ms.to_string())),
        (
            "subscribedTopicNames",
            heartbeat.subscribed_topic_names.as_ref().map(|names| list(names.iter())),
        ),
        ("subscribedTopicRegex", text(heartbeat.subscribed_topic_regex.as_deref())),
        ("serverAssignor", text(heartbeat.server_assignor.as_deref())),
        ("topicPartitions", owned),
    ];
    let mut fields = member(&heartbeat.member_id, None);
    fields.extend(optional.into_iter().filter_map(|(name, value)| Some((name, value?))));
    fields
}

fn commit_fields(who: &Identity, topics: &[Topic<CommittedOffset>]) -> Vec<Field> {
    let offsets = topics.iter().flat_map(|topic| {
        topic.partitions.iter().map(move |offset| {
            format!("{}/{} = {}", topic.name, offset.partition_index, offset.committed_offset)
        })
    });
    let mut fields = identity(who);
    fields.push(("topics", list(offsets)));
    fields
}

fn identity(who: &Identity) -> Vec<Field> {
    let mut fields = member(&who.member_id, who.group_instance_id.as_deref());
    fields.push(("generationId", who.generation_id.to_string()));
    fields
}

/// The member id is quoted, because it is empty in a first join.
fn member(id: &str, instance: Option<&str>) -> Vec<Field> {
    let mut fields = vec![("memberId", format!("\"{id}\""))];
    fields.extend(instance.map(|instance| ("groupInstanceId", instance.to_owned())));
    fields
}

fn list(items: impl Iterator<Item = impl Display>) -> String {
    let items: Vec<String> = items.map(|item| item.to_string()).collect();
    format!("[{}]", items.join(", "))
}
