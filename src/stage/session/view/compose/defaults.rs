//! The values that a real client would send in the current state.

use std::sync::Arc;

use orrery_model::base::json::Json;
use orrery_model::protocol::api::{ErrorCode, Response};
use orrery_scenario::value::{members, text_of};
use orrery_scenario::{Request, escaped, literal};
use serde_json::{Value, json};

use super::{Composer, Form, GROUP_HEARTBEAT};

impl Composer {
    /// The group of the latest request, else of the first consumer, else any group.
    pub(super) fn default_group(&self) -> String {
        let latest = self
            .sent
            .iter()
            .rev()
            .find_map(|request| request.groups().first().copied().map(Arc::from));
        let consumed = || {
            self.simulation
                .clients()
                .iter()
                .next()
                .map(|(_, client)| client.settings().group.clone())
        };
        let group =
            latest.or_else(consumed).or_else(|| self.simulation.cluster().all_groups().pop_first());
        group.as_deref().unwrap_or("group").to_owned()
    }

    /// The broker that FindCoordinator returns now, which can lag behind `assignment.json`.
    pub(super) fn default_broker(&self, api: &str, group: &str) -> String {
        let cluster = self.simulation.cluster();
        let bootstrap = cluster.live_brokers().into_iter().next();
        let coordinator = match (api, self.simulation.system().kaas()) {
            ("FindCoordinator", _) => None,
            ("InitProducerId" | "AddPartitionsToTxn" | "AddOffsetsToTxn" | "EndTxn", Ok(kaas)) => {
                kaas.transaction_owner(self.transactional_id(), bootstrap.as_deref()).broker
            }
            (_, Ok(kaas)) => kaas.owner(group, bootstrap.as_deref()).broker,
            _ => cluster.coordinator_of(group),
        };
        let broker = coordinator.or(bootstrap).or_else(|| cluster.all_brokers().into_iter().next());
        broker.unwrap_or_default().to_string()
    }

    /// A new client id for a request that joins, else the latest one.
    pub(super) fn default_client(&self, joins: bool) -> String {
        let numbers = self
            .sent
            .iter()
            .filter_map(|request| request.client_id.strip_prefix("consumer-")?.parse().ok());
        let last: u32 = numbers.max().unwrap_or_default();
        format!("consumer-{}", last.saturating_add(joins.into()).max(1))
    }

    /// The fields that the scenario format does not fill in by itself.
    pub(super) fn default_body(&self, form: &Form) -> Vec<(String, Json)> {
        let identity = match &form.member {
            Some(member) if member.join.is_some() => json!({}),
            Some(member) => json!({
                "groupId": form.group,
                "memberId": member.id,
                "members": [{"memberId": member.id}],
                "generationId": member.generation,
                "memberEpoch": member.generation,
                "generationIdOrMemberEpoch": member.generation,
            }),
            None => json!({"groupId": form.group}),
        };
        let mut body = Vec::new();
        for part in
            [identity, self.api_fields(form), json!({"transactionalId": self.transactional_id()})]
        {
            let part = escaped(&part.into());
            body.extend(
                members(&part).iter().map(|field| (field.key.clone(), field.value.clone())),
            );
        }
        if let Some(name) = self.producer().and_then(|request| request.name.as_ref())
            && form.api.name != "InitProducerId"
        {
            body.extend(
                ["producerId", "producerEpoch"]
                    .map(|field| (field.to_owned(), Json::string(&format!("${name}.{field}")))),
            );
        }
        body.retain(|(name, _)| form.api.has_request_field(name, form.version));
        body
    }

    fn api_fields(&self, form: &Form) -> Value {
        let group = &form.group;
        let (topic, offset) = self.default_topic(form);
        match form.api.name.as_str() {
            "JoinGroup" if form.join().is_none() => json!({
                "sessionTimeoutMs": 45_000,
                "protocols": [{"name": "range", "subscription": {"topics": [topic]}}],
            }),
            GROUP_HEARTBEAT => heartbeat_fields(form, &topic),
            "ConsumerGroupDescribe" => json!({"groupIds": [group]}),
            "OffsetCommit" | "TxnOffsetCommit" => json!({
                "topics": [{"name": topic, "partitions": [{"partitionIndex": 0, "committedOffset": offset}]}],
            }),
            "OffsetDelete" => {
                json!({"topics": [{"name": topic, "partitions": [{"partitionIndex": 0}]}]})
            }
            "OffsetFetch" => {
                let topics = json!([{"name": topic, "partitionIndexes": [0]}]);
                json!({"topics": topics, "groups": [{"groupId": group, "topics": topics}]})
            }
            "AddPartitionsToTxn" => json!({"topics": [{"name": topic, "partitions": [0]}]}),
            "InitProducerId" => json!({"transactionTimeoutMs": 60_000}),
            "EndTxn" => json!({"committed": true}),
            "DescribeGroups" => json!({"groups": [group]}),
            "DeleteGroups" => json!({"groupsNames": [group]}),
            "FindCoordinator" => json!({"key": group, "coordinatorKeys": [group]}),
            _ => json!({}),
        }
    }

    /// A topic with committed offsets, else the first topic, and the next offset to commit.
    fn default_topic(&self, form: &Form) -> (Arc<str>, i64) {
        let group = self.simulation.cluster().resident_group_on(&form.group, &form.broker);
        let offsets = group.map(|group| group.offsets()).unwrap_or_default();
        let committed = offsets.iter().min_by_key(|offset| offset.partition);
        let first = self.simulation.cluster().partition_counts().keys().next();
        let topic = committed.map(|offset| &offset.topic).or(first).cloned();
        let offset = committed.and_then(|offset| offset.offset).unwrap_or_default();
        (topic.unwrap_or_else(|| "t".into()), offset.saturating_add(1))
    }

    /// The latest successful InitProducerId.
    fn producer(&self) -> Option<&Arc<Request>> {
        self.sent.iter().rfind(|request| {
            matches!(self.response_to(request), Some(Response::InitProducerId(ErrorCode::None, ..)))
        })
    }

    fn transactional_id(&self) -> &str {
        self.producer()
            .and_then(|request| text_of(&request.body, "transactionalId"))
            .map_or("tx", literal)
    }
}

/// A member acknowledges its assignment; anyone else joins.
fn heartbeat_fields(form: &Form, topic: &str) -> Value {
    let Some(member) = &form.member else {
        return json!({
            "memberId": form.client,
            "memberEpoch": 0,
            "rebalanceTimeoutMs": 300_000,
            "subscribedTopicNames": [topic],
            "topicPartitions": [],
        });
    };
    let owned =
        member.assigned.iter().flatten().map(
            |(topic, partitions)| json!({"topicId": topic.to_string(), "partitions": partitions}),
        );
    json!({"topicPartitions": owned.collect::<Value>()})
}
