//! Evaluates every single change to the brokers or to a group's entry.

use orrery_model::kaas::assignment::{BrokerRow, GroupEntry, Health};
use orrery_model::kaas::ownership::View;
use orrery_model::protocol::design::Rules;

use super::counterfactuals::{Change, candidates, coordinator_after, coordinator_under};

/// A hypothetical change and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    /// The change.
    pub what: TrialChange,
    /// The resulting coordinator, if any.
    pub coordinator: Option<String>,
}

/// The change evaluated by a [`Trial`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TrialChange {
    /// A change of broker health or of the group's entry.
    Change(Change),
    /// A broker is deregistered.
    Removed {
        /// The broker.
        broker: String,
    },
    /// A broker joins, alive.
    Joined {
        /// The broker.
        broker: String,
    },
}

/// Evaluates every single change, including those without effect: health changes, entry changes,
/// removals, and the addition of `newcomer`.
#[must_use]
pub fn trials(view: &View, group: &str, rules: &Rules, newcomer: &str) -> Vec<Trial> {
    let entries: Vec<GroupEntry> = view.assignment().entries_of(group).cloned().collect();
    let rows = &view.assignment().brokers;
    let design = *rules;
    let mut trials: Vec<Trial> = candidates(view, group)
        .into_iter()
        .map(|change| Trial {
            coordinator: coordinator_after(
                view,
                group,
                &entries,
                std::slice::from_ref(&change),
                design,
            ),
            what: TrialChange::Change(change),
        })
        .collect();
    let recomputed = |rows| coordinator_under(rows, entries.clone(), true, group, design);
    let mut ids = view.brokers().ids().to_vec();
    ids.dedup();
    trials.extend(ids.into_iter().map(|broker| {
        let others = rows.iter().filter(|row| row.id != broker);
        Trial {
            coordinator: recomputed(others.cloned().collect()),
            what: TrialChange::Removed { broker },
        }
    }));
    let joined = BrokerRow {
        id: newcomer.to_owned(),
        health: Health::Alive,
        last_seen: String::new(),
        extra: Vec::new(),
    };
    trials.push(Trial {
        coordinator: recomputed(rows.iter().cloned().chain([joined]).collect()),
        what: TrialChange::Joined { broker: newcomer.to_owned() },
    });
    trials
}

#[cfg(test)]
mod tests {
    use super::*;
    use orrery_model::kaas::cluster::Cluster;
    use orrery_model::kaas::command::{Command, Setup};

    /// Applies the command and publishes a new assignment.
    fn change(cluster: &mut Cluster, command: &Command) {
        if let Command::Drain { broker } = command
            && cluster.process(broker) == Some((false, false))
        {
            cluster.apply(&Command::Restart { broker: broker.clone() }).unwrap();
        }
        cluster.apply(command).unwrap();
        cluster.apply(&cluster.refresh_command().unwrap()).unwrap();
    }

    #[test]
    fn trials_match_the_simulation() {
        for group in ["search", "orders", "billing", "g"] {
            for is_known in [false, true] {
                let mut cluster = Cluster::new(&Setup::default()).unwrap();
                if is_known {
                    cluster.apply(&Command::Touch { group: group.into(), broker: None }).unwrap();
                }
                change(&mut cluster, &Command::Kill { broker: "kaas-2".into() });
                let view = cluster.reference().cloned().unwrap();
                let trials = trials(&view, group, &Rules::default(), "kaas-3");
                let mut done = 0;
                for trial in trials {
                    let command = match trial.what.clone() {
                        TrialChange::Change(Change::Health { broker, health }) => match health {
                            Health::Alive => Command::Restart { broker },
                            Health::Draining => Command::Drain { broker },
                            Health::Dead => Command::Kill { broker },
                        },
                        TrialChange::Removed { broker } => Command::Remove { broker },
                        TrialChange::Joined { broker } => Command::Add { broker },
                        TrialChange::Change(_) => continue,
                    };
                    let mut tried = cluster.clone();
                    change(&mut tried, &command);
                    let owner = tried.owner(group, None).broker;
                    assert_eq!(owner.as_deref(), trial.coordinator.as_deref(), "{group} {trial:?}");
                    done += 1;
                }
                assert_eq!(done, 3 * 2 + 3 + 1);
            }
        }
    }
}
