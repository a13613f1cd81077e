//! Finds the harmful changes to how a cluster is laid out: its offsets partitions, its voters and the leaders of kaas.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::copy::Extras;
use orrery_input::tables::Tables;
use orrery_model::base::cast::u32_of;
use orrery_model::kaas::ownership::View;

use crate::evidence::controllers::Controllers;
use crate::problem::{Problem, Standing};
use crate::wording::listed;
use crate::{keys, registry};

/// A broker reads the number of offsets partitions when it starts, and hashes the group ids by it.
pub fn grown_offsets_topic(tables: [&Tables; 2]) -> Option<Problem> {
    let [before, after] = tables.map(|tables| Some(tables.offsets_topic.as_ref()?.count?.get()));
    let (before, after) = before.zip(after)?;
    (before < after).then(|| {
        Problem::of(registry::OFFSETS_TOPIC_GROWN, Standing::Worse, keys::WORSE_GROWN_REASON)
            .with("before", before)
            .with("after", after)
            .headed(keys::WORSE_GROWN)
    })
}

pub fn removed_voters(extras: [&Extras; 2]) -> Option<Problem> {
    let [before, after] = extras.map(|extras| Some(Controllers::of(extras)?.voters));
    let (before, after) = before.zip(after)?;
    (after.len() < before.len()).then(|| {
        Problem::of(registry::VOTERS_REMOVED, Standing::Worse, keys::WORSE_VOTERS_REASON)
            .with("before", listed(&before))
            .with("after", listed(&after))
            .headed(keys::WORSE_VOTERS)
            .with_out_of_sync(Vec::from_iter(&before - &after), Vec::new())
    })
}

/// One problem for each kaas broker that leads partitions, although the assignment does not list it.
pub fn unlisted_leaders(views: [&View; 2]) -> impl Iterator<Item = Problem> {
    let [old, new] = views.map(|view| {
        let mut brokers = BTreeMap::<_, BTreeSet<_>>::new();
        for row in
            view.assignment().partitions.iter().filter(|row| view.health(&row.broker).is_none())
        {
            brokers
                .entry(row.broker.clone())
                .or_default()
                .insert((row.topic.clone(), row.partition));
        }
        brokers
    });
    new.into_iter().map(move |(broker, partitions)| {
        let is_known = old.get(&broker).is_some_and(|former| partitions.is_subset(former));
        let status = if is_known { Standing::Known } else { Standing::Worse };
        Problem::of(registry::UNLISTED_LEADER, status, keys::WORSE_UNLISTED_LEADER_REASON)
            .with_broker(&broker)
            .with("count", u32_of(partitions.len()))
            .with(
                "items",
                listed(partitions.iter().map(|(topic, index)| format!("{topic}/{index}"))),
            )
            .headed(keys::WORSE_UNLISTED_LEADER)
    })
}
