//! Apache Kafka's lookup: the hash code, the offsets partition and its leader.

use std::sync::Arc;

use orrery_model::base::cast::u32_of;
use orrery_model::base::hash::java_hash_code;
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kafka::cluster::Cluster;

use super::{Detail, Route, Stage, modulo, naming};
use crate::draw::Colour;
use crate::keys;

impl Route {
    /// `before` is the group's coordinator before the last action.
    pub(super) fn of_kafka(cluster: &Cluster, before: Option<&str>, group: &str) -> Self {
        let (partition, leader) = (
            cluster.partition(group),
            cluster.leader(group).map(|id| &**id),
        );
        let previous = before.filter(|before| Some(*before) != leader);
        let long = match (leader, cluster.replicas(partition).first()) {
            (None, _) => keys::FIGURE_NO_LEADER.into(),
            (Some(leader), Some(preferred)) if *leader != **preferred && previous.is_none() => {
                naming(keys::FIGURE_LEADER_REPLACES, leader).with("preferred", shown(preferred))
            }
            (Some(leader), Some(preferred)) if *leader == **preferred && previous.is_some() => {
                naming(keys::FIGURE_LEADER_PREFERRED, leader)
            }
            (Some(leader), _) => naming(keys::FIGURE_LEADER, leader),
        };
        let detail = Detail {
            long,
            short: leader.map(|leader| naming(keys::FIGURE_LEADER, leader)),
        };
        let count = u32_of(cluster.offsets_leaders().len());
        let mut route = Self::of_partition(group, partition, count, leader, detail);
        if let Some((stage, previous)) = route.stages.last_mut().zip(previous) {
            stage.before = Some(naming(keys::FIGURE_LEADER, previous).into());
        }
        Self {
            previous: previous.map(Arc::from),
            ..route
        }
    }

    pub(crate) fn of_partition(
        group: &str,
        partition: u32,
        count: u32,
        leader: Option<&str>,
        detail: impl Into<Detail>,
    ) -> Self {
        let hash = java_hash_code(group);
        let modulo = modulo(
            hash.checked_abs().unwrap_or(0).unsigned_abs(),
            count,
            partition,
        );
        let code = |key| Message::new(key).with("hash", hash.to_string());
        let stages = vec![
            Stage::new(
                keys::FIGURE_HASH_CODE_TITLE,
                Detail {
                    long: code(keys::FIGURE_HASH_CODE),
                    short: Some(code(keys::FIGURE_HASH_CODE_SHORT)),
                },
                Colour::ACCENT,
            ),
            Stage::new(keys::FIGURE_PARTITION_TITLE, modulo, Colour::ACCENT),
            Stage::new(
                Message::new(keys::FIGURE_LEADER_TITLE).with("partition", partition),
                detail,
                Colour::ACCENT,
            ),
        ];
        Self {
            coordinator: leader.map(Arc::from),
            hashed: leader.map(|leader| (2, leader.into(), None)),
            ..Self::new(group, stages)
        }
    }
}
