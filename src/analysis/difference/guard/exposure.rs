//! What a step can interrupt because the user has ignored a missing replica or controller.
//!
//! Such an outage ends when the stopped node returns, so the last copy does not show it.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::tables::OffsetsPartition;
use orrery_model::base::messages::Message;

use super::copy::ClusterCopy;
use crate::difference::changes::history::Interruptions;
use crate::keys;
use crate::tables::controllers::{Controllers, is_quorum_lost};
use crate::tables::replicas::{Partition, Replicas, State, missing};
use crate::wording::{listed, listed_partitions};

#[derive(Default)]
pub(super) struct Exposure {
    /// The partitions that could spare a broker if all of their replicas were in sync, and now cannot.
    partitions: BTreeMap<(Arc<str>, u32), OffsetsPartition>,
    /// The controllers that are caught up, if another is not and the quorum can spare none.
    controllers: Vec<u32>,
}

impl Exposure {
    /// `before` is the last copy before the step.
    pub fn of(before: &ClusterCopy) -> Self {
        let exposed = partitions_of(before).filter(|Partition { row, .. }| {
            State::without_one_of(&row.isr, row.min_isr)
                > State::of(row).max(State::in_any_restart(row))
        });
        let controllers = Controllers::of(&before.extras)
            .filter(|all| !all.behind.is_empty() && all.spare() == Some(0));
        Self {
            partitions: exposed
                .map(|one| ((one.topic, one.row.index), one.row))
                .collect(),
            controllers: controllers
                .iter()
                .flat_map(Controllers::caught_up)
                .copied()
                .collect(),
        }
    }

    /// Names the nodes that the step must not stop.
    pub fn warnings(&self) -> [Option<Message>; 2] {
        let brokers = BTreeSet::from_iter(self.partitions.values().flat_map(|row| &row.isr));
        let places = self
            .partitions
            .keys()
            .map(|(topic, index)| (&**topic, *index));
        [
            Message::new(keys::GUARD_EXPOSED_PARTITIONS)
                .with("brokers", listed(brokers))
                .naming("items", listed_partitions(places)),
            Message::new(keys::GUARD_EXPOSED_QUORUM).naming("items", listed(&self.controllers)),
        ]
    }

    /// Adds the outages that the copy shows, and those that the restart of a node has caused between two copies.
    pub fn record(
        &self,
        copy: &ClusterCopy,
        restarted: &BTreeSet<String>,
        into: &mut Interruptions,
    ) {
        let has_no_spare = Controllers::of(&copy.extras).is_some_and(|now| now.spare() == Some(0));
        into.has_lost_quorum |= self.controllers.iter().any(|id| {
            is_quorum_lost(&copy.extras) || has_no_spare && restarted.contains(&id.to_string())
        });
        if self.partitions.is_empty() {
            return;
        }
        for Partition {
            topic, row: now, ..
        } in partitions_of(copy)
        {
            let place = (topic, now.index);
            let Some(before) = self.partitions.get(&place) else {
                continue;
            };
            let has_caught_up = now.isr.iter().any(|id| !before.isr.contains(id));
            let was_stopped = before.isr.iter().any(|id| {
                restarted.contains(&id.to_string()) || missing(&now).any(|other| other == id)
            });
            if was_stopped
                && !has_caught_up
                && let Some(state) = State::without_one_of(&before.isr, before.min_isr)
            {
                into.partitions.insert(place, state);
            }
        }
    }
}

fn partitions_of(copy: &ClusterCopy) -> impl Iterator<Item = Partition> {
    let replicas = copy
        .tables()
        .map(|tables| Replicas::of(tables, &copy.extras));
    replicas.into_iter().flat_map(|all| all.partitions)
}
