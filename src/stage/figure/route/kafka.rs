//! Apache Kafka's lookup: the hash code, the offsets partition and its leader.

use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::hash::java_hash_code;
use orrery_model::base::messages::{Message, grouped};
use orrery_model::base::names::shown;
use orrery_model::kafka::cluster::Cluster;
use orrery_scenario::Flavor;

use super::{Route, Stage, modulo, naming};
use crate::draw::Colour;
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
        let decision = match (leader, previous.or(preferred)) {
            (None, _) => (keys::FIGURE_NO_LEADER.into(), Colour::ERROR),
            (Some(id), _) if !cluster.live().any(|live| **live == *id) => {
                (naming(keys::FIGURE_LEADER_DOWN, id), Colour::ERROR)
            }
            (Some(id), _) if previous.is_some() && leader == preferred => {
                (naming(keys::FIGURE_LEADER_PREFERRED, id), Colour::ACCENT)
            }
            (Some(id), Some(other)) if id != other => (
                naming(keys::FIGURE_LEADER_REPLACES, id).with("other", shown(&name(other))),
                Colour::ACCENT,
            ),
            (Some(id), _) => (naming(keys::FIGURE_LEADER, id), Colour::DIM),
        };
        let count = u32_of(cluster.offsets_leaders().len());
        Self::of_partition(group, (partition, count), leader, decision)
    }

    /// `words` say which broker leads the partition.
    pub fn of_partition(
        group: &str,
        (partition, count): (u32, u32),
        leader: Option<&str>,
        (words, colour): (Message, Colour),
    ) -> Self {
        let hash = java_hash_code(group);
        let sign = if hash < 0 { "-" } else { "" };
        let digits = grouped(hash.unsigned_abs().into());
        let code = Message::new(keys::FIGURE_HASH_CODE).with("hash", format!("{sign}{digits}"));
        let selected = Message::new(keys::FIGURE_PARTITION_SELECTED).with("partition", partition);
        let stages = vec![
            Stage::new(keys::FIGURE_HASH_CODE_TITLE, code, Colour::DIM),
            Stage {
                arithmetic: Some(modulo(keys::FIGURE_PARTITION_MODULO, count, partition)),
                ..Stage::new(keys::FIGURE_PARTITION_TITLE, selected, Colour::DIM)
            },
            Stage::new(
                Message::new(keys::FIGURE_LEADER_TITLE).with("partition", partition),
                words,
                colour,
            ),
        ];
        Self {
            flavor: Flavor::Kafka,
            coordinator: leader.map(Arc::from),
            preferred: leader.map(Arc::from),
            ..Self::new(group, stages)
        }
    }
}
