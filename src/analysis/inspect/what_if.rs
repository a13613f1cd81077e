//! Summarizes the trials of [`crate::analysis::explain::trials`] by their outcome.

use indexmap::IndexMap;

use crate::analysis::explain::{Change, Trial, TrialChange};
use crate::kaas::assignment::Health;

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

/// Merges trials with the same outcome for a group whose coordinator is `current`.
///
/// An entry always moves the group to the broker it names, so all such trials become one, listed last.
#[must_use]
pub fn outcomes(trials: Vec<Trial>, current: Option<&str>) -> Outcomes {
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
            by_coordinator
                .entry(to.clone())
                .or_default()
                .push((change, to));
        }
    }
    let moves = by_coordinator.into_values().flatten();
    Outcomes {
        moves: moves.chain(entry.map(|change| (change, None))).collect(),
        stays,
    }
}
