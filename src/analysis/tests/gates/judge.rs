//! What a gate must say, from the state of the simulation alone.
//!
//! It has no threshold. Harm is what the simulation did to consumers. It is hidden only if the files
//! have no place for it, as "What files cannot show" in docs/CLI.md lists.

use std::collections::BTreeSet;

use super::cluster::{Cluster, Group, Habit, Offsets};
use super::faults::{Fault, Target};

#[derive(Debug, PartialEq)]
pub enum Expected {
    /// The gate must not pass, and must name all of these groups and brokers.
    Stop(BTreeSet<String>),
    Pass,
    /// There was harm, but the files are those that a sound cluster could have.
    Hidden,
    /// A job has finished and left its kaas broker without commits, as a frozen one is.
    LooksFrozen,
}

/// The cluster when the first copy was taken.
pub struct Before {
    committed: Offsets,
    groups: Vec<Group>,
}

impl Before {
    pub fn of(cluster: &Cluster) -> Self {
        Self {
            committed: cluster.committed(),
            groups: cluster.groups.clone(),
        }
    }

    /// The earlier values of the offsets that are gone now, and of those that are lower.
    pub fn lost_and_reset(&self, cluster: &Cluster) -> [Offsets; 2] {
        let now = cluster.committed();
        let set_back = self
            .committed
            .clone()
            .into_iter()
            .filter(|(key, offset)| now.get(key) < Some(offset));
        let (reset, lost) = set_back.partition(|(key, _)| now.contains_key(key));
        [lost, reset]
    }
}

pub fn expected(fault: Fault, target: &Target, before: &Before, cluster: &Cluster) -> Expected {
    let set_back = before.lost_and_reset(cluster).into_iter().flatten();
    let mut names = BTreeSet::from_iter(set_back.map(|((group, ..), _)| group));
    let is_down = match fault {
        Fault::DeadBroker => true,
        Fault::DrainingBroker => cluster.is_kafka || !is_controller(cluster, &target.broker),
        Fault::FrozenBroker => cluster.is_kafka || has_stopped_commits(target, before, cluster),
        _ => false,
    };
    if cluster.is_kafka {
        names.extend(beyond_end(cluster));
        let [old, new] = [&before.groups, &cluster.groups].map(|groups| &groups[target.group]);
        names.extend(has_stopped(fault, old, new, before, cluster).then(|| new.id.clone()));
        names.extend(is_down.then(|| format!("Broker {} ", &target.broker[1..])));
    } else {
        names.extend(is_down.then(|| target.broker.clone()));
    }
    if !names.is_empty() {
        Expected::Stop(names)
    } else if fault.is_harmful() || has_read_erased(cluster) {
        Expected::Hidden
    } else if fault == Fault::JobFinishes
        && !cluster.is_kafka
        && is_silent(cluster, &cluster.coordinator(target.group), target.at)
    {
        Expected::LooksFrozen
    } else {
        Expected::Pass
    }
}

fn beyond_end(cluster: &Cluster) -> impl Iterator<Item = String> {
    let is_beyond = |((id, topic, partition), offset): &((String, String, i32), i64)| {
        let group = cluster.groups.iter().find(|group| group.id == *id).unwrap();
        *offset > cluster.end_offset(group, topic, *partition)
    };
    let beyond = cluster.committed().into_iter().filter(is_beyond);
    beyond.map(|((group, ..), _)| group)
}

/// Whether records arrive that a group consumed before and no longer does.
fn has_stopped(fault: Fault, old: &Group, new: &Group, before: &Before, cluster: &Cluster) -> bool {
    let had_offset = |topic: &str, partition| {
        before
            .committed
            .contains_key(&(new.id.clone(), topic.to_owned(), partition))
    };
    let had_offsets = before.committed.keys().any(|(id, ..)| *id == new.id);
    if !old.running.is_empty() && new.running.is_empty() {
        return had_offsets && new.rate > 0 && new.ended_at.is_none();
    }
    let mut consumers =
        (new.running.iter()).map(|own| cluster.simulation().clients().get(&own.id).unwrap());
    let is_stuck = match fault {
        Fault::CheckpointsStop => had_offsets,
        Fault::PartitionsStick => {
            (cluster.held.keys()).any(|(id, topic, at)| *id == new.id && had_offset(topic, *at))
        }
        _ => consumers.any(|own| {
            let mut partitions = own.positions().partitions();
            own.paused().is_some() && partitions.any(|at| had_offset(&at.topic, at.partition))
        }),
    };
    is_stuck && new.rate > 0 && new.habit != Habit::Behind
}

/// Whether a frozen kaas broker has groups that were committing. If it has the only one, and that
/// has not committed since the first copy, the files are those of a job that has finished.
fn has_stopped_commits(target: &Target, before: &Before, cluster: &Cluster) -> bool {
    let commits = |group: &Group| {
        let runs = !group.running.is_empty() || group.next_checkpoint.is_some();
        runs && group.rate > 0 && before.committed.keys().any(|(id, ..)| *id == group.id)
    };
    let is_own = |index: &usize| cluster.coordinator(*index) == target.broker;
    let (own, others): (Vec<_>, Vec<_>) = (0..cluster.groups.len()).partition(is_own);
    let [own, others] = [own, others].map(|all| {
        all.into_iter()
            .filter(|index| commits(&cluster.groups[*index]))
            .count()
    });
    is_silent(cluster, &target.broker, target.at)
        && own > 0
        && (own + others > 1 || cluster.committed() != before.committed)
}

/// Whether a kaas broker has stored no commit since then.
fn is_silent(cluster: &Cluster, broker: &str, since: u64) -> bool {
    let own = (0..cluster.groups.len()).filter(|index| cluster.coordinator(*index) == broker);
    let mut paths =
        own.map(|index| format!("__consumer_offsets/{}.json", cluster.groups[index].id));
    paths.all(|path| cluster.written_at.get(&path) <= Some(&since))
}

/// kaas' controller lists itself as alive even while it drains.
fn is_controller(cluster: &Cluster, broker: &str) -> bool {
    let brokers = cluster.simulation().snapshot().brokers;
    brokers
        .iter()
        .any(|own| own.controller && *own.id == *broker)
}

/// Whether a consumer has started from an offset that a kaas broker had erased.
fn has_read_erased(cluster: &Cluster) -> bool {
    let kaas = cluster.simulation().system().kaas();
    kaas.is_ok_and(|kaas| kaas.lost_offsets().unrepaired().next().is_some())
}
