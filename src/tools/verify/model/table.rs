//! Precomputed rule results for every possible assignment of a small cluster.
//!
//! No rule is implemented here. The tables are filled by calling the routing, controller,
//! coordinator and sweep code that the full simulation uses.

use std::collections::BTreeSet;
use std::iter::repeat_n;
use std::sync::Arc;

use orrery_model::base::cast::{u32_of, u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::error::ModelError;
use orrery_model::base::limits::within;
use orrery_model::kaas::assignment::{Assignment, GroupEntry, Health};
use orrery_model::kaas::controller::{self, Inputs};
use orrery_model::kaas::coordinator::Broker;
use orrery_model::kaas::ownership::View;
use orrery_model::kaas::sweep;
use orrery_model::protocol::design::Rules;

/// Rule results, indexed by encoded assignment.
///
/// An encoded assignment has two health bits per broker. Above them is one digit per group in base
/// `brokers + 2`: no entry, an entry with an empty broker id, or an entry for a broker.
pub(crate) struct RuleTable {
    brokers: Vec<Arc<str>>,
    groups: Vec<Arc<str>>,
    pub(crate) design: Rules,
    /// By assignment, then by group.
    ownerships: Vec<GroupOwnership>,
    /// By assignment, then by broker.
    behavior: Vec<BrokerBehavior>,
    /// The result of a recompute, by previous assignment with current health, then by reported
    /// groups.
    recomputed: Vec<u32>,
}

/// The ownership of one group under an assignment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct GroupOwnership {
    /// The coordinator, by entry or else by hash.
    pub(crate) coordinator: Option<u32>,
    /// The broker that the hash selects.
    pub(crate) by_hash: Option<u32>,
    /// The broker in the group's entry; `Some(None)` for an empty broker id.
    pub(crate) entry: Option<Option<u32>>,
}

/// How a broker treats each group under an assignment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct BrokerBehavior {
    /// Groups whose requests it accepts.
    pub(crate) accepts: GroupSet,
    /// Groups that it lists if they are in memory.
    pub(crate) lists: GroupSet,
    /// Groups that it reports if they are in memory.
    pub(crate) reports: GroupSet,
    /// Groups that its sweep drops if the previous assignment did not pin them to it.
    pub(crate) drops: GroupSet,
    /// Groups that its sweep drops if the previous assignment pinned them to it.
    pub(crate) drops_pinned: GroupSet,
}

/// A bit set of group indexes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct GroupSet(u8);

impl RuleTable {
    /// # Errors
    /// More than [`BROKERS_MAX`] brokers or [`GROUPS_MAX`] groups.
    pub(crate) fn new(brokers: u32, groups: &[&str], design: Rules) -> Result<Self, ModelError> {
        within("brokers", brokers.into(), BROKERS_MAX.into())?;
        within("groups", u64_of(groups.len()), GROUPS_MAX.into())?;
        let ids = (0..brokers).map(|number| Arc::from(format!("kaas-{number}")));
        let mut table = Self {
            brokers: ids.collect(),
            groups: groups.iter().map(|id| Arc::from(*id)).collect(),
            design,
            ownerships: Vec::new(),
            behavior: Vec::new(),
            recomputed: Vec::new(),
        };
        let pinned = Vec::from_iter(table.brokers.iter().map(|id| table.all_pinned_to(id)));
        for number in 0..(brokers + 2).pow(u32_of(groups.len())) << table.health_bits() {
            // Two bits have four values, and no broker gets the last one.
            match table.each_broker().all(|broker| number >> (2 * broker) & 3 < 3) {
                true => table.tabulate(number, &pinned),
                false => table.leave_out(),
            }
        }
        Ok(table)
    }

    /// Whether swapping the two groups leaves every table unchanged, as when both hash to the same
    /// broker.
    ///
    /// Brokers are never symmetric, because the hash distinguishes them.
    pub(crate) fn are_groups_symmetric(&self) -> bool {
        let is_alike = |number: &u32| {
            let (number, other) = (*number, self.swapped(*number));
            let ownerships = self.ownership(number, 0) == self.ownership(other, 1)
                && self.ownership(number, 1) == self.ownership(other, 0);
            let mut reports = (0..1 << GROUPS_MAX).map(GroupSet);
            ownerships
                && reports.all(|reported| {
                    let written = self.swapped(self.recomputed(number, reported));
                    written == self.recomputed(other, reported.swapped())
                })
                && self.each_broker().all(|broker| {
                    self.behavior(number, broker).swapped() == self.behavior(other, broker)
                })
        };
        self.groups.len() == 2
            && (0..u32_of(self.recomputed.len() >> 2)).all(|number| is_alike(&number))
    }

    /// The assignment with the entries of the two groups swapped.
    pub(crate) fn swapped(&self, assignment: u32) -> u32 {
        let (entries, choices) = (assignment >> self.health_bits(), u32_of(self.brokers.len()) + 2);
        let health = assignment & ((1 << self.health_bits()) - 1);
        (entries % choices * choices + entries / choices) << self.health_bits() | health
    }

    /// The assignment that the controller writes next.
    pub(crate) fn recomputed(&self, assignment: u32, reported: GroupSet) -> u32 {
        let case = usize_of(assignment) << self.groups.len() | usize::from(reported.0);
        self.recomputed.get(case).copied().unwrap_or_default()
    }

    /// The assignment with one broker's health replaced.
    pub(crate) const fn with_health(assignment: u32, broker: u32, health: Health) -> u32 {
        let bits = match health {
            Health::Alive => 0,
            Health::Draining => 1,
            Health::Dead => 2,
        };
        assignment & !(3 << (2 * broker)) | bits << (2 * broker)
    }

    /// The health of a broker when the assignment was written.
    pub(crate) const fn health(assignment: u32, broker: u32) -> Health {
        match assignment >> (2 * broker) & 3 {
            0 => Health::Alive,
            1 => Health::Draining,
            _ => Health::Dead,
        }
    }

    pub(crate) fn ownership(&self, assignment: u32, group: u32) -> GroupOwnership {
        let at = usize_of(assignment) * self.groups.len() + usize_of(group);
        self.ownerships.get(at).copied().unwrap_or_default()
    }

    pub(crate) fn behavior(&self, assignment: u32, broker: u32) -> BrokerBehavior {
        let at = usize_of(assignment) * self.brokers.len() + usize_of(broker);
        self.behavior.get(at).copied().unwrap_or_default()
    }

    /// The broker that the hash selects when all brokers are alive.
    pub(crate) fn home(&self, group: u32) -> Option<u32> {
        self.ownership(0, group).by_hash
    }

    /// The id of a broker.
    pub(crate) fn broker(&self, broker: u32) -> &str {
        self.brokers.get(usize_of(broker)).map_or("", |id| id)
    }

    /// The id of a group.
    pub(crate) fn group(&self, group: u32) -> &str {
        self.groups.get(usize_of(group)).map_or("", |id| id)
    }

    /// The ids of these groups.
    pub(crate) fn ids(&self, groups: GroupSet) -> BTreeSet<Arc<str>> {
        let ids = self.each_group().zip(&self.groups);
        ids.filter(|(group, _)| groups.contains(*group)).map(|(_, id)| id.clone()).into_set()
    }

    pub(crate) fn each_broker(&self) -> impl DoubleEndedIterator<Item = u32> + use<> {
        0..u32_of(self.brokers.len())
    }

    pub(crate) fn each_group(&self) -> impl Iterator<Item = u32> + use<> {
        0..u32_of(self.groups.len())
    }

    fn health_bits(&self) -> u32 {
        2 * u32_of(self.brokers.len())
    }

    fn assignment(&self, number: u32) -> Assignment {
        let of = |health| -> BTreeSet<Arc<str>> {
            let brokers = self.each_broker().zip(&self.brokers);
            let other = brokers.filter(|(broker, _)| Self::health(number, *broker) == health);
            other.map(|(_, id)| id.clone()).into_set()
        };
        let (alive, draining) = (of(Health::Alive), of(Health::Draining));
        let registered = self.brokers.iter().cloned().into_set();
        let (entries, choices) = (number >> self.health_bits(), u32_of(self.brokers.len()) + 2);
        let entry = |(group, id): (u32, &Arc<str>)| {
            let choice = entries / choices.pow(group) % choices;
            let broker = choice.checked_sub(1)?.checked_sub(1);
            let broker = broker.and_then(|broker| self.brokers.get(usize_of(broker)).cloned());
            Some(entry_of(id, broker.unwrap_or_default()))
        };
        Assignment {
            consumer_groups: self.each_group().zip(&self.groups).filter_map(entry).collect(),
            brokers: controller::rows(&registered, &alive, &draining, None, "", &self.design),
            ..Assignment::default()
        }
    }

    /// Runs the controller and returns the encoded entries of its result.
    fn recompute(&self, before: &Assignment, reported: GroupSet) -> u32 {
        let inputs = Inputs {
            previous: Some(before),
            rows: before.brokers.clone(),
            reported: self.ids(reported),
            partitions: Vec::new(),
            controller_epoch: 1,
            version: 1,
            generated_at: String::new(),
            controller: String::new(),
        };
        let written = controller::recompute(inputs, &self.design).assignment;
        let choices = u32_of(self.brokers.len()) + 2;
        let choice = |id: &Arc<str>| {
            let entry = written.consumer_groups.iter().find(|entry| entry.group_id == *id);
            entry.map_or(0, |entry| self.number_of(&entry.broker).map_or(1, |broker| broker + 2))
        };
        let groups = self.groups.iter().rev();
        groups.fold(0, |number, id| number * choices + choice(id))
    }

    /// Fills the place of a number that encodes no assignment.
    fn leave_out(&mut self) {
        let (groups, brokers) = (self.groups.len(), self.brokers.len());
        self.recomputed.extend(repeat_n(0, 1 << groups));
        self.ownerships.extend(repeat_n(GroupOwnership::default(), groups));
        self.behavior.extend(repeat_n(BrokerBehavior::default(), brokers));
    }

    fn all_pinned_to(&self, broker: &Arc<str>) -> View {
        let entries = self.groups.iter().map(|group| entry_of(group, broker.clone()));
        let assignment = Assignment { consumer_groups: entries.collect(), ..Assignment::default() };
        View::new(Arc::new(assignment), &self.design)
    }

    /// Appends the results for one assignment to the tables. `pinned` has [`Self::all_pinned_to`] of each broker.
    fn tabulate(&mut self, number: u32, pinned: &[View]) {
        let assignment = self.assignment(number);
        for reported in 0..1 << self.groups.len() {
            let entries = self.recompute(&assignment, GroupSet(reported));
            let health = number & ((1 << self.health_bits()) - 1);
            self.recomputed.push(entries << self.health_bits() | health);
        }
        let view = &Arc::new(View::new(Arc::new(assignment), &self.design));
        for id in &self.groups {
            let owner = view.owner(id);
            self.ownerships.push(GroupOwnership {
                coordinator: owner.broker.and_then(|broker| self.number_of(broker)),
                by_hash: owner.hash_broker.and_then(|broker| self.number_of(broker)),
                entry: view.entry(id).map(|broker| self.number_of(broker)),
            });
        }
        let memory = self.groups.iter().map(|id| (id.clone(), Arc::default()));
        let memory = Arc::new(memory.into_map());
        for (id, pinned) in self.brokers.iter().zip(pinned) {
            let mut broker = Broker::fresh(id.clone());
            broker.swap(view.clone());
            broker.resident = memory.clone();
            let drops = |previous| {
                let taken = sweep::sweep(id, broker.resident.keys(), previous, view, &self.design);
                self.set(|group| taken.lost.iter().any(|(lost, _)| lost == group))
            };
            let (lists, reports) = (broker.list(self.design.read_filter), broker.report());
            self.behavior.push(BrokerBehavior {
                accepts: self.set(|group| broker.accepts(group)),
                lists: self.set(|group| lists.contains(group)),
                reports: self.set(|group| reports.contains(group)),
                drops: drops(None),
                drops_pinned: drops(Some(pinned)),
            });
        }
    }

    fn number_of(&self, broker: &str) -> Option<u32> {
        let number = self.brokers.iter().position(|id| **id == *broker)?;
        Some(u32_of(number))
    }

    fn set(&self, holds: impl Fn(&Arc<str>) -> bool) -> GroupSet {
        let groups = self.each_group().zip(&self.groups);
        let other = groups.filter(|(_, id)| holds(id));
        other.fold(GroupSet::default(), |set, (group, _)| set.union(GroupSet::only(group)))
    }
}

/// The epoch is constant because routing ignores it.
fn entry_of(group: &Arc<str>, broker: Arc<str>) -> GroupEntry {
    GroupEntry { group_id: group.clone(), broker, epoch: 1, extra: Vec::new() }
}

impl BrokerBehavior {
    fn swapped(self) -> Self {
        Self {
            accepts: self.accepts.swapped(),
            lists: self.lists.swapped(),
            reports: self.reports.swapped(),
            drops: self.drops.swapped(),
            drops_pinned: self.drops_pinned.swapped(),
        }
    }
}

impl GroupSet {
    /// The set with the two groups swapped.
    pub(crate) const fn swapped(self) -> Self {
        Self((self.0 & 1) << 1 | self.0 >> 1)
    }

    pub(crate) const fn only(group: u32) -> Self {
        Self(1 << group)
    }

    /// The raw bits.
    pub(crate) fn bits(self) -> u32 {
        self.0.into()
    }

    /// Takes the lowest [`GROUPS_MAX`] bits.
    pub(crate) fn of(bits: u32) -> Self {
        let bits = bits & ((1 << GROUPS_MAX) - 1);
        Self(u8::try_from(bits).unwrap_or_default())
    }

    pub(crate) const fn contains(self, group: u32) -> bool {
        self.0 >> group & 1 == 1
    }

    pub(crate) const fn is_empty(self) -> bool {
        self.0 == 0
    }

    pub(crate) const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    pub(crate) const fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    pub(crate) const fn difference(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }
}

/// Maximum number of brokers in an explored cluster.
pub const BROKERS_MAX: u32 = 4;
/// Maximum number of groups in an explored cluster.
pub const GROUPS_MAX: u32 = 2;
/// Default group ids. In a three-broker cluster they have different home brokers.
pub(crate) const GROUPS: [&str; usize_of(GROUPS_MAX)] = ["search", "orders"];
