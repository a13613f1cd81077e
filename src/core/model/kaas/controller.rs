//! The controller's logic: broker liveness, and the broker list and group entries of the next
//! `assignment.json`.
//!
//! Source: kaas-rs/kaas 44f5471, coordinator.rs, balancer.rs and assignment_writer.rs.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::Serialize;

use crate::kaas::assignment::{Assignment, BrokerRow, GroupEntry, Health, PartitionEntry};
use crate::kaas::coordinator::Broker;
use crate::kaas::routing::Brokers;
use crate::protocol::design::{FailoverPin, FirstEntry, ListedBrokers, RetireEntry, Rules};
use crate::protocol::event::EventKind;
use crate::protocol::rules::RuleId;

/// The controller's view of the brokers.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ControllerView<'a> {
    /// All registered or running brokers.
    pub(crate) brokers: &'a BTreeMap<Arc<str>, Broker>,
    /// Broker that holds the lease.
    pub(crate) controller: Option<&'a Arc<str>>,
    /// Whether to use each broker's current state instead of its last status report.
    pub(crate) reports_are_fresh: bool,
}

/// The inputs of [`recompute`].
#[derive(Clone, Debug)]
pub struct Inputs<'a> {
    /// The assignment in the controller's memory, if it has one.
    pub previous: Option<&'a Assignment>,
    /// The broker list to write.
    pub rows: Vec<BrokerRow>,
    /// The groups in at least one broker's status report.
    pub reported: BTreeSet<Arc<str>>,
    /// The partition leaders, which are written unchanged.
    pub partitions: Vec<PartitionEntry>,
    /// Epoch of the lease.
    pub controller_epoch: i64,
    /// Version to write.
    pub version: i64,
    /// RFC 3339 time to write.
    pub generated_at: String,
    /// Broker that holds the lease.
    pub controller: String,
}

/// A new assignment and the decisions that produced it.
#[derive(Clone, Debug, PartialEq)]
pub struct Recompute {
    /// The assignment. Entries are sorted by group id; kaas does not define their order.
    pub assignment: Assignment,
    /// One decision for each group that has or had an entry or is reported, sorted by group id.
    pub decisions: Vec<Decision>,
}

/// The controller's decision on one group's entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, BorshSerialize, BorshDeserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Decision {
    /// The group id.
    pub group_id: Arc<str>,
    /// The kind of decision.
    pub decision: DecisionKind,
    /// Broker of the previous entry.
    pub from: Option<Arc<str>>,
    /// Broker of the new entry. Empty if the entry was written while no broker was alive.
    pub to: Option<Arc<str>>,
    /// Epoch of the new entry.
    pub epoch: Option<u32>,
    /// Whether any broker reported the group.
    pub reported: bool,
    /// The new health of the previous entry's broker. `None` if it is unlisted or there was no
    /// entry.
    pub health: Option<Health>,
    /// The rule that decided.
    #[cfg_attr(feature = "typescript", ts(type = "RuleId"))]
    pub rule: RuleId,
}

/// What the controller did with a group's entry.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    Serialize,
    strum::VariantNames,
    BorshSerialize,
    BorshDeserialize,
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "Verdict"))]
#[serde(rename_all = "kebab-case")]
pub enum DecisionKind {
    /// Created with epoch 1, because the group is reported and had no entry.
    Minted,
    /// Unchanged: the broker is alive and the group is reported.
    Kept,
    /// Unchanged: the broker is alive, although the group is not reported.
    CarriedOver,
    /// Reassigned with the next epoch: the broker is not alive and the group is reported.
    RePicked,
    /// Removed.
    Retired,
}

/// Computes the next assignment.
///
/// | Has entry | Broker alive | Reported | Decision |
/// |---|---|---|---|
/// | no | | yes | minted, epoch 1 |
/// | yes | yes | yes | kept |
/// | yes | yes | no | carried over (variant `group-quiet`: retired) |
/// | yes | no | yes | re-picked, epoch + 1 |
/// | yes | no | no | retired |
///
/// If no broker is listed, no group gets an entry. If brokers are listed but none is alive, a
/// reported group gets an entry with an empty broker name, as in kaas. Of duplicate entries, the
/// controller uses the last while brokers use the first. `failoverPin: fallback` retires no entry whose broker is not alive.
#[must_use]
pub fn recompute(inputs: Inputs<'_>, rules: &Rules) -> Recompute {
    let design = *rules;
    let picker = BrokerSelector::new(&inputs.rows, design);
    let previous = inputs.previous.iter();
    let entries: BTreeMap<Arc<str>, &GroupEntry> = previous
        .flat_map(|previous| &previous.consumer_groups)
        .map(|entry| (entry.group_id.clone(), entry))
        .collect();
    let groups = merge_groups(&entries, &inputs.reported);
    let decisions: Vec<Decision> = groups
        .filter_map(|(group, entry, reported)| decide(group, entry, reported, &picker, design))
        .collect();
    let consumer_groups = decisions
        .iter()
        .filter_map(|decision| {
            Some(GroupEntry {
                group_id: decision.group_id.clone(),
                broker: decision.to.clone()?,
                epoch: decision.epoch?,
                // kaas serializes its own structs, which drops unknown fields.
                extra: Vec::new(),
            })
        })
        .collect();
    Recompute {
        assignment: Assignment {
            controller_epoch: inputs.controller_epoch,
            assignment_version: inputs.version,
            generated_at: inputs.generated_at,
            controller: inputs.controller,
            brokers: inputs.rows,
            partitions: inputs.partitions,
            consumer_groups,
            extra: Vec::new(),
        },
        decisions,
    }
}

/// Builds the broker list: every registered or alive broker with its health, sorted by id.
///
/// `alive` holds the controller and all connected brokers that are not draining. Draining takes
/// precedence over alive, and alive over dead. A dead broker keeps its previous `lastSeen`.
#[must_use]
pub fn rows(
    registered: &BTreeSet<Arc<str>>,
    alive: &BTreeSet<Arc<str>>,
    draining: &BTreeSet<Arc<str>>,
    previous: Option<&Assignment>,
    now: &str,
    rules: &Rules,
) -> Vec<BrokerRow> {
    let listed: BTreeSet<&Arc<str>> = match rules.listed_brokers {
        ListedBrokers::All => registered.iter().chain(alive).collect(),
        ListedBrokers::AliveOnly => alive.iter().collect(),
    };
    listed
        .into_iter()
        .map(|id| {
            let health = if draining.contains(id) {
                Health::Draining
            } else if alive.contains(id) {
                Health::Alive
            } else {
                Health::Dead
            };
            let old = previous
                .filter(|_| health == Health::Dead)
                .and_then(|previous| previous.brokers.iter().find(|row| *row.id == **id))
                .map(|row| row.last_seen.clone());
            BrokerRow {
                id: id.to_string(),
                health,
                last_seen: old.unwrap_or_else(|| now.to_owned()),
                extra: Vec::new(),
            }
        })
        .collect()
}

impl<'a> ControllerView<'a> {
    /// Returns the controller and all connected brokers that are not draining. While no broker is
    /// connected, every running registered broker counts as alive.
    pub(crate) fn alive(&self) -> BTreeSet<Arc<str>> {
        let mut alive: BTreeSet<Arc<str>> = if self.reaches_controller().next().is_none() {
            self.ids(|broker| broker.up && broker.registered)
        } else {
            self.ids(|broker| broker.reaches_controller() && !self.drains(broker))
        };
        alive.extend(self.ids(|broker| broker.up && self.controls(broker)));
        alive
    }

    /// Returns the connected brokers that report they are draining.
    pub(crate) fn draining(&self) -> BTreeSet<Arc<str>> {
        self.ids(|broker| broker.reaches_controller() && self.drains(broker))
    }

    /// Returns the controller and all brokers with a registered address.
    pub(crate) fn registered(&self) -> BTreeSet<Arc<str>> {
        self.ids(|broker| broker.registered || self.controls(broker))
    }

    /// Returns the groups in at least one broker's status report.
    pub(crate) fn reported(&self) -> BTreeSet<Arc<str>> {
        let reports = self.reaches_controller();
        reports.flat_map(|broker| self.report_of(broker)).collect()
    }

    /// Returns the groups in a connected broker's last status report.
    pub(crate) fn report_of(&self, broker: &Broker) -> BTreeSet<Arc<str>> {
        match &broker.reported {
            _ if self.reports_are_fresh => broker.report(),
            Some(state) => state.report(),
            None => BTreeSet::new(),
        }
    }

    fn drains(&self, broker: &Broker) -> bool {
        if self.reports_are_fresh { broker.draining } else { broker.reported_draining }
    }

    fn controls(&self, broker: &Broker) -> bool {
        self.controller == Some(&broker.id)
    }

    fn reaches_controller(&self) -> impl Iterator<Item = &'a Broker> {
        self.brokers.values().filter(|broker| broker.reaches_controller())
    }

    fn ids(&self, which: impl Fn(&Broker) -> bool) -> BTreeSet<Arc<str>> {
        let brokers = self.brokers.values().filter(|broker| which(broker));
        brokers.map(|broker| broker.id.clone()).collect()
    }
}

impl Decision {
    /// Returns the event for this decision, or `None` if the entry is unchanged.
    #[must_use]
    pub fn what(&self) -> Option<EventKind> {
        let name = |name: &Option<Arc<str>>| name.clone().unwrap_or_else(|| Arc::from(""));
        match self.decision {
            DecisionKind::Kept | DecisionKind::CarriedOver => None,
            DecisionKind::Minted => {
                Some(EventKind::EntryMinted { to: name(&self.to), epoch: self.epoch.unwrap_or(1) })
            }
            DecisionKind::RePicked => Some(EventKind::EntryRepicked {
                from: name(&self.from),
                to: name(&self.to),
                epoch: self.epoch.unwrap_or(1),
            }),
            DecisionKind::Retired => Some(EventKind::EntryRetired { from: name(&self.from) }),
        }
    }
}

/// Merges both sorted inputs, yielding each group with its entry and whether it is reported.
fn merge_groups<'a>(
    entries: &'a BTreeMap<Arc<str>, &'a GroupEntry>,
    reported: &'a BTreeSet<Arc<str>>,
) -> impl Iterator<Item = (&'a Arc<str>, Option<&'a GroupEntry>, bool)> {
    let (mut entries, mut reported) = (entries.iter().peekable(), reported.iter().peekable());
    std::iter::from_fn(move || {
        let order = match (entries.peek(), reported.peek()) {
            (Some((left, _)), Some(right)) => (*left).cmp(*right),
            (Some(_), None) => Ordering::Less,
            (None, _) => Ordering::Greater,
        };
        let entry = entries.next_if(|_| order != Ordering::Greater);
        let report = reported.next_if(|_| order != Ordering::Less);
        let group = entry.map(|(group, _)| group).or(report)?;
        Some((group, entry.map(|(_, entry)| *entry), report.is_some()))
    })
}

fn decide(
    group: &Arc<str>,
    entry: Option<&GroupEntry>,
    reported: bool,
    picker: &BrokerSelector<'_>,
    rules: Rules,
) -> Option<Decision> {
    let from = entry.map(|entry| entry.broker.clone());
    let health = entry.and_then(|entry| picker.health(&entry.broker));
    let decided = |decision, to: Option<Arc<str>>, epoch, rule| {
        Some(Decision {
            group_id: group.clone(),
            decision,
            from: from.clone(),
            to,
            epoch,
            reported,
            health,
            rule,
        })
    };
    let Some(entry) = entry else {
        if picker.rows.is_empty() {
            return None;
        }
        return decided(
            DecisionKind::Minted,
            Some(picker.pick(group)),
            Some(1),
            RuleId::FirstEntry,
        );
    };
    if picker.rows.is_empty() {
        return decided(DecisionKind::Retired, None, None, RuleId::RetireEntry);
    }
    let alive = health == Some(Health::Alive);
    match (alive, reported) {
        (true, true) => {
            decided(DecisionKind::Kept, from.clone(), Some(entry.epoch), RuleId::RetireEntry)
        }
        (true, false) if rules.retire_entry == RetireEntry::BrokerGone => {
            decided(DecisionKind::CarriedOver, from.clone(), Some(entry.epoch), RuleId::RetireEntry)
        }
        (false, _) if reported || rules.failover_pin == FailoverPin::Fallback => {
            // Release builds of kaas wrap on overflow. Only an edited file reaches `u32::MAX`.
            let epoch = entry.epoch.wrapping_add(1);
            decided(
                DecisionKind::RePicked,
                Some(picker.pick(group)),
                Some(epoch),
                RuleId::FirstEntry,
            )
        }
        _ => decided(DecisionKind::Retired, None, None, RuleId::RetireEntry),
    }
}

/// Selects the broker for an entry from the broker list being written.
struct BrokerSelector<'a> {
    rows: &'a [BrokerRow],
    health: BTreeMap<&'a str, Health>,
    brokers: Brokers,
    design: Rules,
}

impl<'a> BrokerSelector<'a> {
    fn new(rows: &'a [BrokerRow], design: Rules) -> Self {
        Self {
            rows,
            health: rows.iter().map(|row| (row.id.as_str(), row.health)).collect(),
            brokers: Brokers::of(rows, design.divisor),
            design,
        }
    }

    fn health(&self, broker: &str) -> Option<Health> {
        self.health.get(broker).copied()
    }

    fn pick(&self, group: &str) -> Arc<str> {
        let index = match self.design.first_entry {
            FirstEntry::SameHash => {
                let route = self.brokers.route_group(group, self.design);
                route.coordinator
            }
            FirstEntry::Rendezvous => self.brokers.rendezvous(group),
        };
        index.and_then(|index| self.brokers.id(index)).map_or_else(|| Arc::from(""), Arc::from)
    }
}
