//! What a gate must say, from the state of the simulation alone.
//!
//! The limits here are those of "What files cannot show" in docs/CLI.md.

use std::collections::BTreeSet;

use super::cluster::{Cluster, Group, Habit, Offsets};
use super::faults::{Fault, Target};

/// A smaller lag is normal between two commits.
const LAG_MIN: i64 = 100;
/// A shorter time without a commit is normal during a failover.
const SILENCE_MS: u64 = 60_000;

#[derive(Debug, PartialEq)]
pub enum Expected {
    /// The gate must not pass, and must name all of these groups and brokers.
    Stop(BTreeSet<String>),
    Pass,
    /// There was harm, but the files are those that a sound cluster could have.
    Hidden,
    /// There was none, but the files are those that a harmed cluster could have. The gate may be unknown.
    Undecidable,
}

/// The cluster when the first copy was taken.
pub struct Before {
    committed: Offsets,
    lags: Offsets,
}

impl Before {
    pub fn of(cluster: &Cluster) -> Self {
        Self {
            committed: cluster.committed(),
            lags: lags(cluster),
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
    let lags = lags(cluster);
    let set_back = before.lost_and_reset(cluster).into_iter().flatten();
    let mut names = BTreeSet::from_iter(set_back.map(|((group, ..), _)| group));
    let group = &cluster.groups[target.group];
    if cluster.is_kafka {
        let beyond_end = lags.iter().filter(|(_, lag)| **lag < 0);
        names.extend(beyond_end.map(|((group, ..), _)| group.clone()));
        names.extend(falls_behind(cluster, group, before, &lags).then(|| group.id.clone()));
    }
    let mut is_shown = !names.is_empty();
    let is_broker_fault = matches!(
        fault,
        Fault::DeadBroker | Fault::DrainingBroker | Fault::FrozenBroker
    );
    if is_broker_fault && cluster.is_kafka {
        is_shown = true;
        let node = &target.broker[1..];
        names.insert(match fault {
            Fault::DrainingBroker => format!("broker {node} leads 0"),
            _ => format!("out of sync: {node}"),
        });
    } else if fault == Fault::FrozenBroker && is_silent(cluster, &target.broker) {
        is_shown = true;
        // If no broker writes, the files cannot single one out.
        let writes = |broker: &String| last_commit(cluster, broker) >= Some(cluster.now() - 10_000);
        names.extend(
            cluster
                .brokers
                .iter()
                .any(writes)
                .then(|| target.broker.clone()),
        );
    } else if fault == Fault::DeadBroker
        || fault == Fault::DrainingBroker && !is_controller(cluster, &target.broker)
    {
        is_shown = true;
        names.insert(target.broker.clone());
    }
    if is_shown {
        Expected::Stop(names)
    } else if fault.is_harmful() || has_read_erased(cluster) {
        Expected::Hidden
    } else if is_undecidable(fault, cluster, &lags) {
        Expected::Undecidable
    } else {
        Expected::Pass
    }
}

fn lags(cluster: &Cluster) -> Offsets {
    let mut lags = cluster.committed();
    for ((id, _, partition), offset) in &mut lags {
        let group = cluster.groups.iter().find(|group| group.id == *id).unwrap();
        *offset = cluster.end_offset(group, *partition) - *offset;
    }
    lags
}

/// Whether records wait for consumers that have gone, or the lag of a stalled or barely sufficient one has grown.
fn falls_behind(cluster: &Cluster, group: &Group, before: &Before, lags: &Offsets) -> bool {
    let own = lags.iter().filter(|((id, ..), _)| *id == group.id);
    if group.running.is_empty() {
        return own.map(|(_, lag)| lag).sum::<i64>() >= LAG_MIN;
    }
    let consumers = group
        .running
        .iter()
        .map(|id| cluster.simulation().clients().get(id).unwrap());
    consumers
        .filter(|consumer| consumer.paused().is_some() || group.habit == Habit::CatchesUp)
        .any(|consumer| {
            let sum = |lags: &Offsets| -> i64 {
                let keys = consumer
                    .positions()
                    .partitions()
                    .map(|at| (group.id.clone(), group.topic.clone(), at.partition));
                keys.filter_map(|key| lags.get(&key)).sum()
            };
            sum(lags) >= LAG_MIN && sum(lags) > sum(&before.lags)
        })
}

/// When a kaas broker last stored a commit of a group that it still coordinates.
fn last_commit(cluster: &Cluster, broker: &str) -> Option<u64> {
    let own = (0..cluster.groups.len()).filter(|index| cluster.coordinator(*index) == broker);
    let paths = own.map(|index| format!("__consumer_offsets/{}.json", cluster.groups[index].id));
    paths
        .filter_map(|path| cluster.written_at.get(&path).copied())
        .max()
}

/// kaas' controller lists itself as alive even while it drains.
fn is_controller(cluster: &Cluster, broker: &str) -> bool {
    let brokers = cluster.simulation().snapshot().brokers;
    brokers
        .iter()
        .any(|own| own.controller && *own.id == *broker)
}

fn is_silent(cluster: &Cluster, broker: &str) -> bool {
    last_commit(cluster, broker).is_some_and(|at| at + SILENCE_MS <= cluster.now())
}

/// Whether a consumer has started from an offset that a kaas broker had erased.
fn has_read_erased(cluster: &Cluster) -> bool {
    let kaas = cluster.simulation().system().kaas();
    kaas.is_ok_and(|kaas| kaas.lost_offsets().unrepaired().next().is_some())
}

fn is_undecidable(fault: Fault, cluster: &Cluster, lags: &Offsets) -> bool {
    if !cluster.is_kafka {
        // Idle groups look like a frozen broker.
        return cluster
            .brokers
            .iter()
            .any(|broker| is_silent(cluster, broker));
    }
    let newest = cluster.groups.last().unwrap();
    let lag: i64 = lags
        .iter()
        .filter(|((id, ..), _)| *id == newest.id)
        .map(|(_, lag)| lag)
        .sum();
    // One table does not show whether a lag grows. A new partition looks like a row that was cut off.
    fault == Fault::NewGroup && lag >= LAG_MIN
        || fault == Fault::MorePartitions
        || cluster
            .groups
            .iter()
            .any(|group| group.habit == Habit::NeverCommits)
}
