//! Searches for the smallest changes that give a group another coordinator.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;
use orrery_model::kaas::assignment::{Assignment, BrokerRow, GroupEntry, Health};
use orrery_model::kaas::controller::{Inputs, recompute};
use orrery_model::kaas::ownership::View;
use orrery_model::localize_fields;
use orrery_model::protocol::design::{ListedBrokers, Rules};
use serde::Serialize;

use crate::keys;

/// A minimal set of changes that gives the group another coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Counterfactual {
    /// The changes, all of them needed.
    pub changes: Vec<Change>,
    /// The resulting coordinator, if any.
    pub coordinator: Option<String>,
    /// A one-sentence summary.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
}

localize_fields!(Counterfactual: text);

/// One change to the health of a broker or to the group's entry.
///
/// A health change takes effect through a recompute. The group counts as reported if it is pinned
/// to a running broker.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::VariantNames)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "CounterfactualChange"))]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Change {
    /// Sets a broker's health.
    Health {
        /// The broker.
        broker: String,
        /// The new health.
        health: Health,
    },
    /// Removes the group's entries.
    DropEntry,
    /// Pins the group to a broker.
    AddEntry {
        /// The broker.
        broker: String,
    },
    /// Points the group's entry to another broker.
    RetargetEntry {
        /// The new broker.
        broker: String,
    },
}

/// Finds the minimal changes that give the group another coordinator: single changes, then pairs in
/// which neither suffices alone. Sorted by number of changes, kind and broker.
#[must_use]
pub fn counterfactual(view: &View, group: &str, rules: &Rules) -> Vec<Counterfactual> {
    let design = *rules;
    let now = view.owner(group).broker.map(ToOwned::to_owned);
    // The group's entries are looked up once, because a file may have a million entries.
    let entries: Vec<GroupEntry> = view.assignment().entries_of(group).cloned().collect();
    let after = |changes: &[Change]| coordinator_after(view, group, &entries, changes, design);
    let describe = |changes: Vec<Change>, coordinator: Option<String>| Counterfactual {
        text: describe(view, &changes, coordinator.as_deref()),
        changes,
        coordinator,
    };
    let (mut found, mut without_effect) = (Vec::new(), Vec::new());
    for change in candidates(view, group) {
        match after(std::slice::from_ref(&change)) {
            same if same == now => without_effect.push(change),
            other => found.push(describe(vec![change], other)),
        }
    }
    // Pairs with the same classes have the same result.
    let classes = without_effect.iter().map(|change| {
        let equal = without_effect.iter().position(|other| are_equivalent(change, other, &entries));
        (change, equal)
    });
    let (classes, mut known) = (Vec::from_iter(classes), BTreeMap::new());
    for (at, &(first, first_class)) in classes.iter().enumerate() {
        for &(second, second_class) in classes.iter().skip(at + 1) {
            if !compatible(first, second) {
                continue;
            }
            let pair = || vec![first.clone(), second.clone()];
            let coordinator = match first_class.zip(second_class) {
                Some(key) => known.entry(key).or_insert_with(|| after(&pair())),
                None => &after(&pair()),
            };
            if *coordinator != now {
                found.push(describe(pair(), coordinator.clone()));
            }
        }
    }
    found
}

pub(super) fn candidates(view: &View, group: &str) -> Vec<Change> {
    let rows: BTreeSet<(&str, Option<Health>)> =
        view.brokers().ids().iter().map(|id| (id.as_str(), view.health(id))).into_set();
    let mut changes = Vec::new();
    for (id, now) in &rows {
        for health in [Health::Alive, Health::Draining, Health::Dead] {
            if Some(health) != *now {
                changes.push(Change::Health { broker: (*id).to_owned(), health });
            }
        }
    }
    let entry = view.entry(group);
    if entry.is_some() {
        changes.push(Change::DropEntry);
    }
    for (id, _) in rows.iter().filter(|(id, _)| Some(*id) != entry) {
        let broker = (*id).to_owned();
        changes.push(match entry {
            None => Change::AddEntry { broker },
            Some(_) => Change::RetargetEntry { broker },
        });
    }
    changes
}

/// A draining broker counts as dead, unless an entry names it. A change of the entry has no equivalent, because it can name any broker.
fn are_equivalent(one: &Change, other: &Change, entries: &[GroupEntry]) -> bool {
    let (Change::Health { broker, health }, Change::Health { broker: id, health: theirs }) =
        (one, other)
    else {
        return false;
    };
    let is_down = ![*health, *theirs].contains(&Health::Alive);
    broker == id
        && (health == theirs || is_down && entries.iter().all(|entry| *entry.broker != **broker))
}

/// Whether two changes can be combined: they must not modify the same broker or both modify the
/// entry.
fn compatible(first: &Change, second: &Change) -> bool {
    match (first, second) {
        (Change::Health { broker: a, .. }, Change::Health { broker: b, .. }) => a != b,
        (Change::Health { .. }, _) | (_, Change::Health { .. }) => true,
        _ => false,
    }
}

/// Applies the changes to a copy of the assignment and returns the group's coordinator.
pub(super) fn coordinator_after(
    view: &View,
    group: &str,
    entries: &[GroupEntry],
    changes: &[Change],
    design: Rules,
) -> Option<String> {
    let rows = view.assignment().brokers.iter().map(|row| BrokerRow {
        id: row.id.clone(),
        health: row.health,
        last_seen: String::new(),
        extra: Vec::new(),
    });
    let mut rows = Vec::from_iter(rows);
    let mut entries = entries.to_vec();
    let mut health_changed = false;
    for change in changes {
        match change {
            Change::Health { broker, health } => {
                health_changed = true;
                for row in rows.iter_mut().filter(|row| row.id == *broker) {
                    row.health = *health;
                }
            }
            Change::DropEntry => entries.clear(),
            Change::AddEntry { broker } | Change::RetargetEntry { broker } => {
                let epoch = entries.first().map_or(1, |entry| entry.epoch);
                entries = vec![GroupEntry {
                    group_id: Arc::from(group),
                    broker: Arc::from(broker.as_str()),
                    epoch,
                    extra: Vec::new(),
                }];
            }
        }
    }
    coordinator_under(rows, entries, health_changed, group, design)
}

/// The group's coordinator under these brokers and entries, optionally after a recompute.
pub(super) fn coordinator_under(
    brokers: Vec<BrokerRow>,
    consumer_groups: Vec<GroupEntry>,
    is_recomputed: bool,
    group: &str,
    design: Rules,
) -> Option<String> {
    let edited = Assignment { brokers, consumer_groups, ..Assignment::default() };
    let next = if is_recomputed { next_version(edited, group, design) } else { edited };
    View::new(Arc::new(next), &design).owner(group).broker.map(ToOwned::to_owned)
}

/// Runs the controller's recompute on an edited assignment.
fn next_version(mut edited: Assignment, group: &str, design: Rules) -> Assignment {
    // Brokers use the first entry, so its broker holds and reports the group while running.
    let holder = edited.consumer_groups.first().map(|entry| &*entry.broker);
    let runs = edited
        .brokers
        .iter()
        .any(|row| Some(row.id.as_str()) == holder && row.health != Health::Dead);
    if design.listed_brokers == ListedBrokers::AliveOnly {
        edited.brokers.retain(|row| row.health == Health::Alive);
    }
    // Without an entry, the controller has nothing to decide.
    if edited.consumer_groups.is_empty() {
        return edited;
    }
    let rows = std::mem::take(&mut edited.brokers);
    recompute(
        Inputs {
            previous: Some(&edited),
            rows,
            reported: runs.then(|| Arc::from(group)).into_iter().into_set(),
            partitions: Vec::new(),
            controller_epoch: 0,
            version: 0,
            generated_at: String::new(),
            controller: String::new(),
        },
        &design,
    )
    .assignment
}

fn describe(view: &View, changes: &[Change], coordinator: Option<&str>) -> Message {
    let is_dead = |broker: &str| {
        let changed = changes.iter().find_map(|change| match change {
            Change::Health { broker: id, health } if id == broker => Some(*health),
            _ => None,
        });
        changed.or_else(|| view.health(broker)) == Some(Health::Dead)
    };
    let parts = changes.iter().map(|change| match change {
        Change::Health { broker, health } => Message::new(keys::CHANGE_HEALTH)
            .with("broker", broker.as_str())
            .with("health", health.as_str()),
        Change::DropEntry => Message::new(keys::CHANGE_DROP_ENTRY),
        Change::AddEntry { broker } => {
            Message::new(keys::CHANGE_ADD_ENTRY).with("broker", broker.as_str())
        }
        Change::RetargetEntry { broker } => {
            Message::new(keys::CHANGE_RETARGET_ENTRY).with("broker", broker.as_str())
        }
    });
    let changes: Vec<Message> = parts.collect();
    let Some(broker) = coordinator else {
        return Message::new(keys::COUNTERFACTUAL_NOBODY).with("changes", changes);
    };
    let key = if is_dead(broker) { keys::COUNTERFACTUAL_DEAD } else { keys::COUNTERFACTUAL };
    Message::new(key).with("changes", changes).with("coordinator", broker)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_search_finds_what_trying_every_pair_finds() {
        const HEALTH: [Health; 3] = [Health::Alive, Health::Draining, Health::Dead];
        let rules = Rules::default();
        for (number, pin) in
            (0..81_usize).flat_map(|number| [None, Some("kaas-1")].map(|pin| (number, pin)))
        {
            let row = |index: u32| BrokerRow {
                id: format!("kaas-{index}"),
                health: HEALTH[number / 3_usize.pow(index) % 3],
                last_seen: String::new(),
                extra: Vec::new(),
            };
            let entries = Vec::from_iter(pin.map(|broker| GroupEntry {
                group_id: "g".into(),
                broker: broker.into(),
                epoch: 1,
                extra: Vec::new(),
            }));
            let assignment = Assignment {
                brokers: (0..4).map(row).collect(),
                consumer_groups: entries.clone(),
                ..Assignment::default()
            };
            let view = View::new(assignment.into(), &rules);
            let after =
                |changes: &[Change]| coordinator_after(&view, "g", &entries, changes, rules);
            let moves = |changes: &Vec<Change>| after(changes).as_deref() != view.coordinator("g");
            let (mut expected, rest): (Vec<_>, Vec<_>) =
                candidates(&view, "g").into_iter().map(|one| vec![one]).partition(moves);
            for (at, first) in rest.iter().enumerate() {
                let others =
                    rest[at + 1..].iter().filter(|second| compatible(&first[0], &second[0]));
                expected.extend(others.map(|second| [&first[..], second].concat()).filter(moves));
            }
            let found = counterfactual(&view, "g", &rules)
                .into_iter()
                .map(|one| (one.coordinator, one.changes));
            assert!(
                found.eq(expected.into_iter().map(|changes| (after(&changes), changes))),
                "{number} {pin:?}"
            );
        }
    }
}
