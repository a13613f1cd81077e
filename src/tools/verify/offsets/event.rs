//! The events of the search for lost offsets, as scenario steps and as sentences.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use serde_json::{Value, json};

use crate::keys;

pub const GROUP: &str = "billing";
pub(super) const BROKERS: [&str; 2] = ["kaas-0", "kaas-1"];
pub(super) const TOPIC: &str = "orders";
/// The offset of both partitions at the start.
pub(super) const FIRST_OFFSET: i64 = 10;
/// Long enough that no session or transaction expires.
const TIMEOUT_MS: u32 = 600_000;

pub(super) type Broker = &'static str;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Event {
    Kill {
        broker: Broker,
        is_controller: bool,
    },
    Restart(Broker),
    Pin(Broker),
    Read(Broker),
    /// A [`Self::Read`] at which the broker drops its cached offsets.
    Forget(Broker),
    Join(Broker),
    Commit {
        broker: Broker,
        partition: usize,
        offset: i64,
        by: Sender,
    },
    Fetch(Broker),
    /// TxnOffsetCommit, always of partition 0.
    Stage {
        broker: Broker,
        offset: i64,
    },
    EndTxn(Broker),
    /// DeleteGroups, after the group's member on that broker has left.
    Delete {
        broker: Broker,
        member: Option<Arc<str>>,
    },
}

/// The consumer that commits. Every member is in generation 1, because it is the first on its broker.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Sender {
    /// The one that joined last.
    Member(Arc<str>),
    /// The one that joined before it.
    Former(Arc<str>),
    Assigned,
}

/// The producer, which has one transaction open at the start.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Producer {
    pub(super) transactional_id: &'static str,
    pub(super) id: i64,
}

impl Sender {
    pub(super) const fn name(&self) -> &'static str {
        match self {
            Self::Member(_) => "member",
            Self::Former(_) => "former",
            Self::Assigned => "assigned",
        }
    }
}

impl Event {
    pub(super) fn broker(&self) -> Broker {
        self.clone().broker_mut()
    }

    pub(super) const fn broker_mut(&mut self) -> &mut Broker {
        match self {
            Self::Kill { broker, .. }
            | Self::Restart(broker)
            | Self::Pin(broker)
            | Self::Read(broker)
            | Self::Forget(broker)
            | Self::Join(broker)
            | Self::Commit { broker, .. }
            | Self::Fetch(broker)
            | Self::Stage { broker, .. }
            | Self::EndTxn(broker)
            | Self::Delete { broker, .. } => broker,
        }
    }

    /// The others only prepare a loss.
    pub(super) const fn can_break_guarantee(&self) -> bool {
        matches!(
            self,
            Self::Commit { .. }
                | Self::Fetch(_)
                | Self::Stage { .. }
                | Self::EndTxn(_)
                | Self::Delete { .. }
        )
    }

    pub(super) fn steps(&self, producer: Producer) -> Vec<Value> {
        let command = |name: &str, broker| json!({"cluster": name, "broker": broker});
        let recompute = |readers: Value| json!({"cluster": "recompute", "apply": readers});
        match self {
            Self::Kill { is_controller: true, .. } => {
                vec![json!({"cluster": "crashController", "apply": "none"})]
            }
            Self::Kill { broker, .. } => vec![command("kill", broker), recompute(json!("none"))],
            Self::Restart(broker) => vec![command("restart", broker), recompute(json!([broker]))],
            Self::Pin(broker) => {
                vec![json!({"cluster": "pin", "groups": [GROUP], "broker": broker})]
            }
            Self::Read(broker) | Self::Forget(broker) => vec![command("apply", broker)],
            Self::Join(broker) => {
                let body = json!({"groupId": GROUP, "sessionTimeoutMs": TIMEOUT_MS});
                vec![request("JoinGroup", broker, body)]
            }
            Self::Commit { broker, partition, offset, by } => {
                vec![commit(broker, by, &[*partition], *offset)]
            }
            Self::Fetch(broker) => vec![fetch(broker)],
            Self::Stage { broker, offset } => {
                let body = json!({"groupId": GROUP, "topics": topics(&[0], *offset)});
                vec![producer.request("TxnOffsetCommit", broker, body)]
            }
            Self::EndTxn(broker) => {
                vec![producer.request("EndTxn", broker, json!({"committed": true}))]
            }
            Self::Delete { broker, member } => {
                let leave = |id| json!({"groupId": GROUP, "members": [{"memberId": id}]});
                let leave = member.iter().map(|id| request("LeaveGroup", broker, leave(id)));
                let delete = request("DeleteGroups", broker, json!({"groupsNames": [GROUP]}));
                leave.chain([delete]).collect()
            }
        }
    }

    pub(super) fn sentence(&self) -> Message {
        let on = |key, broker: Broker| Message::new(key).with("broker", broker);
        let of = |key, broker| on(key, broker).with("group", GROUP);
        let offset_of = |key, broker, partition, offset: i64| {
            let partition = format!("{TOPIC}/{partition}");
            on(key, broker).with("partition", partition).with("offset", offset.to_string())
        };
        match *self {
            Self::Kill { broker, .. } => on(keys::EXPLORE_KILL, broker),
            Self::Restart(broker) => on(keys::EXPLORE_RESTART, broker),
            Self::Pin(broker) => of(keys::EXPLORE_PIN, broker),
            Self::Read(broker) => on(keys::EXPLORE_READ, broker),
            Self::Forget(broker) => on(keys::EXPLORE_FORGET, broker),
            Self::Join(broker) => of(keys::EXPLORE_JOIN, broker),
            Self::Commit { broker, partition, offset, ref by } => {
                offset_of(keys::EXPLORE_COMMIT, broker, partition, offset).with("sender", by.name())
            }
            Self::Fetch(broker) => on(keys::EXPLORE_FETCH, broker),
            Self::Stage { broker, offset } => offset_of(keys::EXPLORE_STAGE, broker, 0, offset),
            Self::EndTxn(broker) => on(keys::EXPLORE_END_TXN, broker),
            Self::Delete { broker, .. } => of(keys::EXPLORE_DELETE, broker),
        }
    }
}

impl Producer {
    pub(super) fn init(self, broker: Broker) -> Value {
        let body =
            json!({"transactionalId": self.transactional_id, "transactionTimeoutMs": TIMEOUT_MS});
        request("InitProducerId", broker, body)
    }

    /// Opens a transaction that has the group.
    pub(super) fn begin(self, broker: Broker) -> Value {
        self.request("AddOffsetsToTxn", broker, json!({"groupId": GROUP}))
    }

    fn request(self, api: &str, broker: Broker, mut body: Value) -> Value {
        if let Some(fields) = body.as_object_mut() {
            fields.insert("transactionalId".into(), self.transactional_id.into());
            fields.insert("producerId".into(), self.id.into());
            fields.insert("producerEpoch".into(), 0.into());
        }
        request(api, broker, body)
    }
}

pub(super) fn commit(broker: Broker, by: &Sender, partitions: &[usize], offset: i64) -> Value {
    let (member, generation) = match by {
        Sender::Member(id) | Sender::Former(id) => (&**id, 1),
        Sender::Assigned => ("", -1),
    };
    let body = json!({
        "groupId": GROUP,
        "memberId": member,
        "generationIdOrMemberEpoch": generation,
        "topics": topics(partitions, offset),
    });
    request("OffsetCommit", broker, body)
}

pub(super) fn fetch(broker: Broker) -> Value {
    let body = json!({"groupId": GROUP, "topics": [{"name": TOPIC, "partitionIndexes": [0, 1]}]});
    json!({"request": "OffsetFetch", "apiVersion": 7, "broker": broker, "body": body})
}

fn topics(partitions: &[usize], offset: i64) -> Value {
    let committed = |index| json!({"partitionIndex": index, "committedOffset": offset});
    json!([{"name": TOPIC, "partitions": Vec::from_iter(partitions.iter().map(committed))}])
}

fn request(api: &str, broker: Broker, body: Value) -> Value {
    json!({"request": api, "broker": broker, "body": body})
}
