//! Explains how a group's coordinator is selected and what would change it.

mod trials;

use std::collections::BTreeSet;
use std::sync::Arc;

use serde::{Serialize, Serializer, ser::SerializeStruct};
pub use trials::{Trial, Tried, trials};

use crate::base::cast::{u32_of, u64_of};
use crate::base::limits::COUNTERFACTUAL_BROKERS_MAX;
use crate::base::messages::{Message, keys};
use crate::kaas::assignment::{Assignment, BrokerRow, GroupEntry, Health};
use crate::kaas::controller::{Inputs, recompute};
use crate::kaas::ownership::{Ownership, Tier, View};
use crate::protocol::rules::{Divisor, ListedBrokers, RuleId, Rules};

/// How the coordinator of one group is selected.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Explanation {
    /// The group.
    pub group_id: String,
    /// Whether an entry or the hash selects the coordinator.
    pub tier: Tier,
    /// The coordinator, if any, regardless of its health.
    pub coordinator: Option<String>,
    /// Whether the coordinator is alive or draining.
    pub served: bool,
    /// The coordinator's health; `None` if it is not listed.
    pub health: Option<Health>,
    /// The coordinator that the group would have without an entry.
    pub hash_coordinator: Option<String>,
    /// Whether both tiers name the same broker, so that losing the entry would move nothing.
    pub agrees: bool,
    /// FNV-1a 32 of the id.
    pub hash: u32,
    /// Hash modulo the divisor; `None` without brokers.
    pub slot: Option<u32>,
    /// The broker that the hash selects when all brokers are alive.
    pub home_broker: Option<String>,
    /// Assignment version; serialized as a decimal string from 2^53.
    #[serde(serialize_with = "crate::base::json::safe")]
    pub assignment_version: i64,
    /// The steps of the lookup, in order.
    pub steps: Vec<Step>,
    /// Every minimal change that would give another coordinator, each verified by computing it.
    pub counterfactual: Vec<Counterfactual>,
    /// `false` if there are too many brokers to search.
    pub counterfactual_searched: bool,
}

/// One step of a coordinator lookup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// Description of the step.
    pub message: Message,
    /// The rule applied.
    pub rule: RuleId,
    /// The step's result as data.
    pub finding: Finding,
}

/// The structured result of a [`Step`], for graphical views. Not serialized.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// Whether the group has an entry.
    Entry {
        /// Assignment version.
        version: i64,
        /// Broker and epoch of the first entry, which brokers use.
        first: Option<(String, u32)>,
        /// Number of entries for the group.
        entries: u32,
    },
    /// The hash of the id.
    Hash {
        /// Length of the id in UTF-8.
        bytes: u32,
        /// FNV-1a 32 of the id.
        hash: u32,
    },
    /// The slot: the hash modulo the number of brokers.
    Slot {
        /// The hash.
        hash: u32,
        /// The brokers in the divisor and the selected slot.
        strip: Strip,
    },
    /// The home broker, which occupies the slot.
    Preferred {
        /// The broker.
        broker: String,
        /// The broker's health.
        health: Option<Health>,
    },
    /// The fallback broker: the slot modulo the number of alive brokers.
    Alternate {
        /// The slot.
        slot: u32,
        /// The alive brokers and the selected one.
        strip: Strip,
    },
    /// The assignment lists no brokers.
    NoRows,
    /// No broker is alive.
    NobodyAlive,
    /// The final result, combining entry and hash.
    Answer,
}

/// An ordered list of brokers, one of which is selected by a modulo operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    /// Broker ids and their health.
    pub rows: Vec<(String, Option<Health>)>,
    /// Index of the selected broker.
    pub hit: u32,
}

/// A minimal set of changes that gives the group another coordinator.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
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

/// One change to the health of a broker or to the group's entry.
///
/// A health change takes effect through a recompute. The group counts as reported if it is pinned
/// to a running broker.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::VariantNames)]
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

/// Explains which broker coordinates a group and what would change that.
#[must_use]
pub fn explain(view: &View, group: &str, rules: &Rules) -> Explanation {
    let searched = view.brokers().len() <= COUNTERFACTUAL_BROKERS_MAX;
    Explanation {
        counterfactual: if searched {
            counterfactual(view, group, rules)
        } else {
            Vec::new()
        },
        counterfactual_searched: searched,
        ..argue(view, group)
    }
}

/// Like [`explain`], without the counterfactual search.
#[must_use]
pub fn argue(view: &View, group: &str) -> Explanation {
    let owner = view.owner(group);
    let route = view.brokers().route(group);
    Explanation {
        group_id: group.to_owned(),
        tier: owner.tier,
        coordinator: owner.broker.map(ToOwned::to_owned),
        served: owner.broker.is_some_and(|broker| view.serves(broker)),
        health: owner.broker.and_then(|broker| view.health(broker)),
        hash_coordinator: owner.hash_broker.map(ToOwned::to_owned),
        agrees: owner.agrees(),
        hash: route.hash,
        slot: route.slot,
        home_broker: view.home(group).map(ToOwned::to_owned),
        assignment_version: view.assignment().assignment_version,
        steps: steps(view, group, owner),
        counterfactual: Vec::new(),
        counterfactual_searched: false,
    }
}

/// Finds the minimal changes that give the group another coordinator: single changes, then pairs in
/// which neither suffices alone. Sorted by number of changes, kind and broker.
#[must_use]
pub fn counterfactual(view: &View, group: &str, rules: &Rules) -> Vec<Counterfactual> {
    let now = view.owner(group).broker.map(ToOwned::to_owned);
    // Looked up once: a file may have a million entries.
    let entries: Vec<GroupEntry> = view.assignment().entries_of(group).cloned().collect();
    let outcome = |changes: Vec<Change>| {
        let coordinator = coordinator_after(view, group, &entries, &changes, rules);
        if coordinator == now {
            return Err(changes);
        }
        Ok(Counterfactual {
            text: describe(view, &changes, coordinator.as_deref()),
            changes,
            coordinator,
        })
    };
    let mut found = Vec::new();
    let mut without_effect = Vec::new();
    for change in candidates(view, group) {
        match outcome(vec![change]) {
            Ok(counterfactual) => found.push(counterfactual),
            Err(changes) => without_effect.extend(changes),
        }
    }
    for (at, first) in without_effect.iter().enumerate() {
        for second in without_effect
            .iter()
            .skip(at + 1)
            .filter(|second| compatible(first, second))
        {
            found.extend(outcome(vec![first.clone(), second.clone()]));
        }
    }
    found
}

/// `{code, args, text, rule}`.
impl Serialize for Step {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut out = serializer.serialize_struct("Step", 4)?;
        out.serialize_field("code", self.message.key.id)?;
        out.serialize_field("args", &self.message)?;
        out.serialize_field("text", &self.message.text())?;
        out.serialize_field("rule", &self.rule)?;
        out.end()
    }
}

fn steps(view: &View, group: &str, owner: Ownership<'_>) -> Vec<Step> {
    let mut steps = vec![entry_step(view, group)];
    steps.extend(hash_steps(view, group));
    steps.push(answer_step(view, group, owner));
    steps
}

fn entry_step(view: &View, group: &str) -> Step {
    let version = version_text(view);
    let rule = RuleId::ExplicitEntryWins;
    let first = view.entry_of(group);
    let entries = view.assignment().entries_of(group).count();
    let finding = Finding::Entry {
        version: view.assignment().assignment_version,
        first: first.map(|entry| (entry.broker.to_string(), entry.epoch)),
        entries: u32_of(entries),
    };
    let Some(entry) = first else {
        return Step {
            message: Message::new(keys::EXPLAIN_ENTRY_NONE).with("version", version),
            rule,
            finding,
        };
    };
    let key = if entries > 1 {
        keys::EXPLAIN_ENTRY_SEVERAL
    } else {
        keys::EXPLAIN_ENTRY
    };
    let message = Message::new(key)
        .with("version", version)
        .with("broker", &*entry.broker)
        .with("epoch", entry.epoch);
    let message = match entries {
        0 | 1 => message,
        _ => message.with("entries", u64_of(entries)),
    };
    Step {
        message,
        rule,
        finding,
    }
}

fn hash_steps(view: &View, group: &str) -> Vec<Step> {
    let brokers = view.brokers();
    let route = brokers.route(group);
    let mut steps = vec![Step {
        message: Message::new(keys::EXPLAIN_HASH)
            .with("bytes", u64_of(group.len()))
            .with("hash", route.hash)
            .with("hex", format!("0x{:08x}", route.hash)),
        rule: RuleId::Divisor,
        finding: Finding::Hash {
            bytes: u32_of(group.len()),
            hash: route.hash,
        },
    }];
    let (Some(slot), Some(preferred)) = (route.slot, route.preferred) else {
        let (key, finding) = if brokers.is_empty() {
            (keys::EXPLAIN_NO_ROWS, Finding::NoRows)
        } else {
            (keys::EXPLAIN_NOBODY_ALIVE, Finding::NobodyAlive)
        };
        steps.push(Step {
            message: Message::new(key),
            rule: RuleId::Divisor,
            finding,
        });
        return steps;
    };
    let home = brokers.id(preferred).unwrap_or_default();
    let is_all = brokers.divisor() == Divisor::FullBrokerSet;
    steps.push(Step {
        message: Message::new(keys::EXPLAIN_SLOT)
            .with("hash", route.hash)
            .with("divisor", brokers.slots())
            .with("slot", slot)
            .with("broker", home),
        rule: RuleId::Divisor,
        finding: Finding::Slot {
            hash: route.hash,
            strip: Strip::of(view, is_all, slot),
        },
    });
    let finding = Finding::Preferred {
        broker: home.to_owned(),
        health: view.health(home),
    };
    if brokers.is_alive(preferred) {
        steps.push(Step {
            message: Message::new(keys::EXPLAIN_PREFERRED_ALIVE).with("broker", home),
            rule: RuleId::Divisor,
            finding,
        });
        return steps;
    }
    let state = view.health(home).map_or("gone", Health::as_str);
    steps.push(Step {
        message: Message::new(keys::EXPLAIN_PREFERRED_DOWN)
            .with("broker", home)
            .with("state", state),
        rule: RuleId::Alternate,
        finding,
    });
    let alternate = route
        .alternate
        .zip(route.coordinator.and_then(|index| brokers.id(index)));
    let (message, finding) = match alternate {
        Some((index, broker)) => (
            Message::new(keys::EXPLAIN_ALTERNATE)
                .with("slot", slot)
                .with("alive", u32_of(brokers.alive().len()))
                .with("index", index)
                .with("broker", broker),
            Finding::Alternate {
                slot,
                strip: Strip::of(view, false, index),
            },
        ),
        None => (
            Message::new(keys::EXPLAIN_NOBODY_ALIVE),
            Finding::NobodyAlive,
        ),
    };
    steps.push(Step {
        message,
        rule: RuleId::Alternate,
        finding,
    });
    steps
}

fn answer_step(view: &View, group: &str, owner: Ownership<'_>) -> Step {
    let route = view.brokers().route(group);
    let rule = match owner.tier {
        Tier::Explicit => RuleId::ExplicitEntryWins,
        Tier::Hash if route.alternate.is_some() => RuleId::Alternate,
        Tier::Hash => RuleId::Divisor,
        // The hash selects a broker, but this rule variant consults only entries.
        Tier::None if owner.hash_broker.is_some() => RuleId::OwnershipCheck,
        Tier::None if view.brokers().is_empty() => RuleId::Divisor,
        Tier::None => RuleId::Alternate,
    };
    let Some(broker) = owner.broker else {
        return Step {
            message: Message::new(keys::EXPLAIN_ANSWER_NOBODY),
            rule,
            finding: Finding::Answer,
        };
    };
    let hash = owner.hash_broker.unwrap_or("nobody");
    let key = match (owner.tier, view.health(broker), owner.agrees()) {
        (Tier::Explicit, None, _) => keys::EXPLAIN_ANSWER_NO_ROW,
        (Tier::Explicit, Some(Health::Dead), _) => keys::EXPLAIN_ANSWER_DEAD,
        (Tier::Explicit, Some(Health::Draining), _) => keys::EXPLAIN_ANSWER_DRAINING,
        (Tier::Explicit, _, true) => keys::EXPLAIN_ANSWER_AGREES,
        (Tier::Explicit, _, false) => keys::EXPLAIN_ANSWER_DIFFERS,
        _ => keys::EXPLAIN_ANSWER_HASH,
    };
    let message = Message::new(key).with("broker", broker);
    let message = match key {
        keys::EXPLAIN_ANSWER_HASH | keys::EXPLAIN_ANSWER_AGREES => message,
        _ => message.with("hash", hash),
    };
    Step {
        message,
        rule,
        finding: Finding::Answer,
    }
}

impl Strip {
    /// Lists all brokers, or only the alive ones.
    fn of(view: &View, is_all: bool, hit: u32) -> Self {
        let brokers = view.brokers();
        let rows = (0..brokers.len()).filter(|index| is_all || brokers.is_alive(*index));
        let rows = rows.filter_map(|index| brokers.id(index));
        Self {
            rows: rows.map(|id| (id.to_owned(), view.health(id))).collect(),
            hit,
        }
    }
}

fn version_text(view: &View) -> String {
    // Passed as text so that it is printed without thousands separators.
    view.assignment().assignment_version.to_string()
}

fn candidates(view: &View, group: &str) -> Vec<Change> {
    let rows: BTreeSet<(&str, Option<Health>)> = view
        .brokers()
        .ids()
        .iter()
        .map(|id| (id.as_str(), view.health(id)))
        .collect();
    let mut changes = Vec::new();
    for (id, now) in &rows {
        for health in [Health::Alive, Health::Draining, Health::Dead] {
            if Some(health) != *now {
                changes.push(Change::Health {
                    broker: (*id).to_owned(),
                    health,
                });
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
fn coordinator_after(
    view: &View,
    group: &str,
    entries: &[GroupEntry],
    changes: &[Change],
    rules: &Rules,
) -> Option<String> {
    let mut rows = view.assignment().brokers.clone();
    let mut entries = entries.to_vec();
    let mut health_changed = false;
    for change in changes {
        match change {
            Change::Health { broker, health } => {
                health_changed = true;
                rows.iter_mut()
                    .filter(|row| row.id == *broker)
                    .for_each(|row| row.health = *health);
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
    coordinator_under(rows, entries, health_changed, group, rules)
}

/// The group's coordinator under these brokers and entries, optionally after a recompute.
fn coordinator_under(
    brokers: Vec<BrokerRow>,
    consumer_groups: Vec<GroupEntry>,
    is_recomputed: bool,
    group: &str,
    rules: &Rules,
) -> Option<String> {
    let edited = Assignment {
        brokers,
        consumer_groups,
        ..Assignment::default()
    };
    let next = if is_recomputed {
        next_version(edited, group, rules)
    } else {
        edited
    };
    View::new(Arc::new(next), rules)
        .owner(group)
        .broker
        .map(ToOwned::to_owned)
}

/// Runs the controller's recompute on an edited assignment.
fn next_version(edited: Assignment, group: &str, rules: &Rules) -> Assignment {
    // Brokers use the first entry, so its broker holds and reports the group while running.
    let holder = edited.consumer_groups.first().map(|entry| &*entry.broker);
    let runs = edited
        .brokers
        .iter()
        .any(|row| Some(row.id.as_str()) == holder && row.health != Health::Dead);
    let rows = match rules.listed_brokers {
        ListedBrokers::All => edited.brokers.clone(),
        ListedBrokers::AliveOnly => edited
            .brokers
            .iter()
            .filter(|row| row.health == Health::Alive)
            .cloned()
            .collect(),
    };
    recompute(
        Inputs {
            previous: Some(&edited),
            rows,
            reported: runs.then(|| Arc::from(group)).into_iter().collect(),
            partitions: Vec::new(),
            controller_epoch: 0,
            version: 0,
            generated_at: String::new(),
            controller: String::new(),
        },
        rules,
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
    let key = if is_dead(broker) {
        keys::COUNTERFACTUAL_DEAD
    } else {
        keys::COUNTERFACTUAL
    };
    Message::new(key)
        .with("changes", changes)
        .with("coordinator", broker)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::assignment::BrokerRow;

    #[test]
    fn explains_fallback_arithmetic() {
        let view = view(
            &[
                ("kaas-0", Health::Alive),
                ("kaas-1", Health::Dead),
                ("kaas-2", Health::Alive),
            ],
            &[],
        );
        let explanation = explain(&view, "search", &Rules::default());
        let texts: Vec<String> = explanation
            .steps
            .iter()
            .map(|step| step.message.text())
            .collect();
        assert_eq!(
            texts,
            [
                "Version 7 has no entry for it.",
                "FNV-1a 32 of 6 bytes is 2,150,836,393 (0x803328a9).",
                "2,150,836,393 mod 3 rows is slot 1: kaas-1.",
                "kaas-1 is dead.",
                "Alternate: slot 1 mod 2 alive is 1: kaas-2.",
                "kaas-2 coordinates it, by the hash.",
            ]
        );
        assert_eq!(
            sentences(&explanation.counterfactual),
            [
                "kaas-1 alive: kaas-1 would coordinate it",
                "kaas-2 draining: kaas-0 would coordinate it",
                "kaas-2 dead: kaas-0 would coordinate it",
                "with an entry for kaas-0: kaas-0 would coordinate it",
                "with an entry for kaas-1: nobody would serve it, for kaas-1 is dead",
            ]
        );
    }

    #[test]
    fn steps_carry_structured_results() {
        use Health::{Alive, Dead};
        let view = view(
            &[("kaas-0", Alive), ("kaas-1", Dead), ("kaas-2", Alive)],
            &[],
        );
        let rows = |rows: &[(&str, Health)]| -> Vec<_> {
            let rows = rows.iter();
            rows.map(|(id, health)| ((*id).to_owned(), Some(*health)))
                .collect()
        };
        let findings: Vec<Finding> = argue(&view, "search")
            .steps
            .into_iter()
            .map(|step| step.finding)
            .collect();
        let hash = 2_150_836_393;
        assert_eq!(
            findings,
            [
                Finding::Entry {
                    version: 7,
                    first: None,
                    entries: 0
                },
                Finding::Hash { bytes: 6, hash },
                Finding::Slot {
                    hash,
                    strip: Strip {
                        rows: rows(&[("kaas-0", Alive), ("kaas-1", Dead), ("kaas-2", Alive)]),
                        hit: 1
                    }
                },
                Finding::Preferred {
                    broker: "kaas-1".to_owned(),
                    health: Some(Dead)
                },
                Finding::Alternate {
                    slot: 1,
                    strip: Strip {
                        rows: rows(&[("kaas-0", Alive), ("kaas-2", Alive)]),
                        hit: 1
                    }
                },
                Finding::Answer,
            ]
        );
    }

    #[test]
    fn reports_both_entry_and_hash_coordinator() {
        let view = view(
            &[("kaas-0", Health::Alive), ("kaas-1", Health::Alive)],
            &[("search", "kaas-0")],
        );
        let explanation = explain(&view, "search", &Rules::default());
        assert_eq!(explanation.coordinator.as_deref(), Some("kaas-0"));
        assert_eq!(explanation.hash_coordinator.as_deref(), Some("kaas-1"));
        assert!(!explanation.agrees);
        assert_eq!(
            sentences(&explanation.counterfactual),
            [
                "kaas-0 draining: kaas-1 would coordinate it",
                "kaas-0 dead: kaas-1 would coordinate it",
                "without its entry: kaas-1 would coordinate it",
                "with its entry naming kaas-1: kaas-1 would coordinate it",
            ]
        );
    }

    #[test]
    fn finds_pairs_when_neither_change_suffices() {
        use Health::{Alive, Dead};
        let rows = [
            ("kaas-0", Dead),
            ("kaas-1", Dead),
            ("kaas-2", Dead),
            ("kaas-3", Alive),
        ];
        let found = counterfactual(&view(&rows, &[]), "search", &Rules::default());
        let pairs: Vec<String> = found
            .iter()
            .filter(|found| found.changes.len() == 2)
            .map(|found| found.text.text())
            .collect();
        assert_eq!(
            pairs,
            ["kaas-0 alive + kaas-2 alive: kaas-2 would coordinate it"]
        );
    }

    #[test]
    fn no_counterfactuals_without_brokers() {
        assert_eq!(
            explain(&view(&[], &[]), "g", &Rules::default()).counterfactual,
            []
        );
    }

    fn sentences(found: &[Counterfactual]) -> Vec<String> {
        found.iter().map(|found| found.text.text()).collect()
    }

    fn view(rows: &[(&str, Health)], entries: &[(&str, &str)]) -> View {
        let assignment = Assignment {
            assignment_version: 7,
            brokers: rows
                .iter()
                .map(|(id, health)| BrokerRow {
                    id: (*id).to_owned(),
                    health: *health,
                    last_seen: String::new(),
                    extra: Vec::new(),
                })
                .collect(),
            consumer_groups: entries
                .iter()
                .map(|(group, broker)| GroupEntry {
                    group_id: Arc::from(*group),
                    broker: Arc::from(*broker),
                    epoch: 1,
                    extra: Vec::new(),
                })
                .collect(),
            ..Assignment::default()
        };
        View::new(Arc::new(assignment), &Rules::default())
    }
}
