//! Apache Kafka's lookup: the hash code, the offsets partition and its leader.

use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::hash::java_hash_code;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_model::kafka::cluster::Cluster;
use orrery_scenario::Flavor;

use super::{ALIVE_SET, BROKER_SET, Route, Stage, modulo, naming};
use crate::keys;

impl Route {
    /// `before` is the group's coordinator before the last action.
    pub(crate) fn of_kafka(cluster: &Cluster, before: Option<&str>, group: &str) -> Self {
        let partition = cluster.partition(group);
        let leader = cluster.leader(group).map(|id| &**id);
        let preferred = cluster.replicas(partition).first().map(|id| &**id);
        let previous = before.filter(|before| Some(*before) != leader);
        let name = |id: &str| Flavor::Kafka.broker_name(id);
        let naming = |key, id| naming(key, &name(id));
        let (stage, has_changed) = match (leader, previous.or(preferred)) {
            (None, _) => (Stage::problem(keys::FIGURE_NO_LEADER), true),
            (Some(id), _) if !cluster.live().any(|live| **live == *id) => {
                (Stage::problem(naming(keys::FIGURE_LEADER_DOWN, id)), true)
            }
            (Some(id), _) if previous.is_some() && leader == preferred => {
                (Stage::new(naming(keys::FIGURE_LEADER_PREFERRED, id)), true)
            }
            (Some(id), Some(other)) if id != other => {
                let words = naming(keys::FIGURE_LEADER_REPLACES, id);
                (Stage::new(words.with("other", shown(&name(other)))), true)
            }
            (Some(id), _) => (Stage::new(naming(keys::FIGURE_LEADER, id)), false),
        };
        let count = u32_of(cluster.offsets_leaders().len());
        let deciding = if has_changed { ALIVE_SET } else { BROKER_SET };
        Self { deciding, ..Self::ending_with(group, (partition, count), leader, stage) }
    }

    /// `words` say which broker leads the partition.
    pub fn of_partition(
        group: &str,
        partition: (u32, u32),
        leader: Option<&str>,
        words: Message,
    ) -> Self {
        Self::ending_with(group, partition, leader, Stage::new(words))
    }

    fn ending_with(
        group: &str,
        (partition, count): (u32, u32),
        leader: Option<&str>,
        last: Stage,
    ) -> Self {
        let hash = java_hash_code(group);
        let sign = if hash < 0 { "-" } else { "" };
        let digits = grouped(hash.unsigned_abs().into());
        let code = Message::new(keys::FIGURE_HASH_CODE).with("hash", format!("{sign}{digits}"));
        let arithmetic = modulo(keys::FIGURE_PARTITION_MODULO, count, partition);
        let selected = Message::new(keys::FIGURE_PARTITION_SELECTED)
            .with("partition", partition)
            .with("arithmetic", vec![arithmetic.clone()]);
        Self {
            flavor: Flavor::Kafka,
            coordinator: leader.map(Arc::from),
            preferred: leader.map(Arc::from),
            arithmetic: Some(arithmetic),
            ..Self::new(group, vec![Stage::new(code), Stage::new(selected), last])
        }
    }
}
