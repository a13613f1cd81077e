//! Records the outages of Kafka during a step. One ends when the stopped node returns, so the last snapshot does not show it.
//!
//! A partition or the quorum is *exposed* if it would normally survive the loss of one node, but cannot now because of a
//! problem that `--ignore` accepts.
//! If a node that it needs has restarted, the guard assumes an outage between two snapshots.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;

use super::copy::ClusterCopy;
use crate::evidence::changes::interruptions::{Interruption, Interruptions};
use crate::evidence::controllers::{Controllers, is_quorum_lost};
use crate::evidence::replicas::{Partition, Replicas, State};
use crate::keys;
use crate::wording::{listed, listed_partitions};

/// The state of the last snapshot before the step.
#[derive(Default)]
pub(super) struct Exposure {
    partitions: BTreeMap<(Arc<str>, u32), Partition>,
    controllers: Option<Controllers>,
}

impl Exposure {
    pub fn of(before: &ClusterCopy) -> Self {
        Self {
            partitions: partitions_of(before).into_map(),
            controllers: Controllers::of(&before.extras),
        }
    }

    /// Names the nodes that the step must not stop.
    pub fn warnings(&self) -> [Option<Message>; 2] {
        let places = self.exposed_partitions().map(Partition::place);
        [
            Message::new(keys::GUARD_EXPOSED_PARTITIONS)
                .with("brokers", listed(self.needed_brokers()))
                .naming("items", listed_partitions(places)),
            Message::new(keys::GUARD_EXPOSED_QUORUM)
                .naming("items", listed(self.needed_controllers())),
        ]
    }

    /// The caveat of a pass, because a short restart can leave no sign.
    pub fn limit(&self) -> Option<Message> {
        let mut nodes = self.needed_brokers();
        nodes.extend(self.needed_controllers());
        Message::new(keys::GUARD_EXPOSED_UNSEEN).naming("items", listed(nodes))
    }

    pub fn record(&self, copy: &ClusterCopy, into: &mut Interruptions) {
        let restarted = into.restarted.clone();
        let was_restarted = |id: &u32| restarted.contains(&id.to_string());
        into.quorum =
            into.quorum.into_iter().chain(self.outage_of_quorum(copy, was_restarted)).max();
        let partitions = Vec::from_iter(partitions_of(copy));
        let pairs =
            partitions.iter().filter_map(|(place, now)| Some([self.partitions.get(place)?, now]));
        let pairs = Vec::from_iter(pairs);
        into.add_elections(&pairs);
        for [before, now] in pairs {
            let has_caught_up = now.row.isr.iter().any(|id| !before.row.isr.contains(id));
            let inferred = state_if_exposed(before)
                .filter(|_| !has_caught_up && before.row.isr.iter().any(was_restarted));
            for state in State::of(&now.row).into_iter().chain(inferred) {
                into.add_outage(before, state);
            }
        }
    }

    fn outage_of_quorum(
        &self,
        copy: &ClusterCopy,
        was_restarted: impl Fn(&u32) -> bool,
    ) -> Option<Interruption> {
        let before = self.controllers.as_ref()?;
        if is_quorum_lost(&copy.extras) {
            return Some(match before.is_too_small() {
                true => Interruption::Unavoidable,
                false => Interruption::Avoidable,
            });
        }
        // The sign is a new leader, which an election can also bring about without a restart.
        let has_no_spare = Controllers::of(&copy.extras)?.spare() == Some(0);
        (has_no_spare && self.needed_controllers().any(was_restarted))
            .then_some(Interruption::Suspected)
    }

    fn exposed_partitions(&self) -> impl Iterator<Item = &Partition> {
        self.partitions.values().filter(|one| state_if_exposed(one).is_some())
    }

    fn needed_brokers(&self) -> BTreeSet<&u32> {
        self.exposed_partitions().flat_map(|one| &one.row.isr).into_set()
    }

    fn needed_controllers(&self) -> impl Iterator<Item = &u32> {
        let exposed =
            self.controllers.iter().filter(|all| !all.behind.is_empty() && all.spare() == Some(0));
        exposed.flat_map(Controllers::caught_up)
    }
}

/// The state of an exposed partition while one of its in-sync replicas is down.
fn state_if_exposed(partition @ Partition { row, .. }: &Partition) -> Option<State> {
    let expected = [State::of(row), partition.in_any_restart()];
    State::without_one_of(row.isr.len(), row.min_isr)
        .filter(|state| expected.iter().all(|usual| state.is_worse_than(*usual)))
}

fn partitions_of(copy: &ClusterCopy) -> impl Iterator<Item = ((Arc<str>, u32), Partition)> {
    let replicas = copy.tables().map(|tables| Replicas::of(tables, &copy.extras));
    let all = replicas.into_iter().flat_map(|all| all.partitions);
    all.map(|one| ((one.topic.clone(), one.row.index), one))
}
