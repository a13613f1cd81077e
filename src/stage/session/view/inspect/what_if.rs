//! The single changes to a cluster that would move a group, and those that would not.

use indexmap::IndexMap;
use orrery_measure::explain;
use orrery_measure::explain::{Change, Trial, TrialChange};
use orrery_model::kaas::assignment::Health;
use orrery_model::kafka::cluster as kafka;
use orrery_model::protocol::{Cluster as _, Elections, Timer};
use orrery_model::sim::System;

use super::coordinator::{FileStatus, coordinator_of, file_status};

/// A change to the cluster, or several of one kind that have the same outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hypothesis {
    /// A broker's health changes to any of these values.
    Health(String, Vec<Health>),
    /// A broker is removed.
    Remove(String),
    /// A broker is added.
    Add(String),
    /// The group's entry is removed from `assignment.json`.
    DropEntry,
    /// The group is pinned to any other broker, which becomes its coordinator.
    Entry {
        /// Whether an existing entry is replaced.
        replaces: bool,
    },
}

/// Changes, split by whether they move the group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcomes {
    /// Changes that move the group, each with the new coordinator if there is one, grouped by coordinator.
    pub moves: Vec<(Hypothesis, Option<String>)>,
    /// Changes that keep the coordinator.
    pub stays: Vec<Hypothesis>,
}

/// Tries every single change on `group`. `newcomer` is the id of a broker to add.
#[must_use]
pub fn what_if(system: &System, group: &str, newcomer: &str) -> Outcomes {
    let trials = match system {
        System::Kaas(cluster) => {
            let view = match file_status(cluster) {
                FileStatus::Pending(_) => cluster.file_view(),
                _ => cluster.in_force(),
            };
            view.map_or_else(Vec::new, |view| {
                explain::trials(view, group, cluster.rules(), newcomer)
            })
        }
        System::Kafka(cluster) => kafka_trials(cluster, group, newcomer),
    };
    outcomes(trials, coordinator_of(system, group).as_deref())
}

/// Stops each running broker, starts each dead one, and adds one.
fn kafka_trials(cluster: &kafka::Cluster, group: &str, newcomer: &str) -> Vec<Trial> {
    let trial = |what, commands: &[kafka::Command]| {
        let mut cluster = cluster.clone();
        cluster.apply(&kafka::Command::Elections { mode: Elections::Auto }).ok()?;
        for command in commands {
            cluster.apply(command).ok()?;
            let sessions = cluster.timers().filter(|timer| timer.what == Timer::BrokerSession);
            if let Some(last) = sessions.last() {
                cluster.advance_to(last.at).ok()?;
            }
        }
        Some(Trial { what, coordinator: cluster.leader(group).map(ToString::to_string) })
    };
    let toggled = cluster.broker_ids().map(|id| {
        let broker = id.to_string();
        let change =
            |health| TrialChange::Change(Change::Health { broker: id.to_string(), health });
        if cluster.live().any(|live| live == id) {
            return trial(change(Health::Dead), &[kafka::Command::Shutdown { broker }]);
        }
        let restart = kafka::Command::Restart { broker, load_ms: 0, config: Vec::new() };
        trial(change(Health::Alive), &[restart, kafka::Command::ElectPreferred])
    });
    let broker = newcomer.to_owned();
    let added =
        trial(TrialChange::Joined { broker: broker.clone() }, &[kafka::Command::Add { broker }]);
    toggled.chain([added]).flatten().collect()
}

/// Merges trials with the same outcome for a group whose coordinator is `current`.
///
/// An entry always moves the group to the broker it names, so all such trials become one, listed last.
fn outcomes(trials: Vec<Trial>, current: Option<&str>) -> Outcomes {
    let mut changes: Vec<(Hypothesis, Option<String>)> = Vec::new();
    let mut entry = None;
    for Trial { what, coordinator } in trials {
        let change = match what {
            TrialChange::Change(Change::Health { broker, health }) => {
                let known = changes.iter_mut().find_map(|(change, to)| match change {
                    Hypothesis::Health(id, healths) if *id == broker && *to == coordinator => {
                        Some(healths)
                    }
                    _ => None,
                });
                if let Some(healths) = known {
                    healths.push(health);
                    continue;
                }
                Hypothesis::Health(broker, vec![health])
            }
            TrialChange::Change(Change::DropEntry) => Hypothesis::DropEntry,
            TrialChange::Change(Change::AddEntry { .. }) => {
                entry = Some(Hypothesis::Entry { replaces: false });
                continue;
            }
            TrialChange::Change(Change::RetargetEntry { .. }) => {
                entry = Some(Hypothesis::Entry { replaces: true });
                continue;
            }
            TrialChange::Removed { broker } => Hypothesis::Remove(broker),
            TrialChange::Joined { broker } => Hypothesis::Add(broker),
        };
        changes.push((change, coordinator));
    }
    let mut by_coordinator: IndexMap<_, Vec<_>, fnv::FnvBuildHasher> = IndexMap::default();
    let mut stays = Vec::new();
    for (change, to) in changes {
        if to.as_deref() == current {
            stays.push(change);
        } else {
            by_coordinator.entry(to.clone()).or_default().push((change, to));
        }
    }
    let moves = by_coordinator.into_values().flatten();
    Outcomes { moves: moves.chain(entry.map(|change| (change, None))).collect(), stays }
}
