//! Partitions groups into equivalence classes, so that a plan simulates one representative per
//! class.
//!
//! Two groups move identically if they agree in activity, in the brokers of their entries, and in
//! their hash modulo every divisor that can occur. They lose offsets alike if both ids can name a file, or neither.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU32;
use std::sync::Arc;

use orrery_model::base::cast::{u32_of, u64_of, usize_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::hash::fnv1a_32;
use orrery_model::base::limits::BROKERS_MAX;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::assignment::{Assignment, GroupEntry, Health};
use orrery_model::kaas::cluster::DEFAULT_BROKERS;
use orrery_model::kaas::movement::Move;
use orrery_model::protocol::design::{Divisor, ListedBrokers, Rules};
use orrery_model::protocol::version::Version;

use super::impact::GroupCount;
use super::{Active, Change, GroupFacts, LastUse, ShutdownMode, Start};
use crate::keys;

/// The groups of a plan, with the attributes that determine their moves and impact.
#[derive(Clone)]
pub struct Groups<'g> {
    pub start: &'g Start,
    /// Sorted by id.
    all: Vec<Group<'g>>,
    /// States which groups are assumed to be active.
    assumption: Message,
}

#[derive(Clone)]
struct Group<'g> {
    id: &'g Arc<str>,
    has_members: bool,
    /// Whether the group is assumed to have no members, although it may have some.
    is_doubtful: bool,
    /// Whether it is in its coordinator's memory, so that the next recompute pins it.
    is_resident: bool,
    hash: u64,
    /// Identifies the sequence of brokers in the group's entries.
    pinned_to: usize,
    partitions: u32,
}

impl GroupFacts {
    const fn seems_active(self, is_pinned: bool) -> bool {
        is_pinned || matches!(self.last_use, LastUse::Current | LastUse::Previous)
    }
}

impl Start {
    /// The groups that a plan assumes to have consumers, by default.
    #[must_use]
    pub fn active_groups(&self) -> Vec<String> {
        let pins = self.assignment.consumer_groups.iter();
        let pinned = pins.map(|pin| &*pin.group_id).into_set();
        let active =
            self.groups.iter().filter(|(id, facts)| facts.seems_active(pinned.contains(&***id)));
        active.map(|(id, _)| id.to_string()).collect()
    }
}

impl<'g> Group<'g> {
    fn new(
        id: &'g Arc<str>,
        facts: GroupFacts,
        pinned_to: usize,
        active: &Active,
        partitions: u32,
    ) -> Self {
        let is_pinned = pinned_to != UNPINNED;
        let (has_members, is_certain) = match active {
            Active::Inferred => (facts.seems_active(is_pinned), false),
            Active::Entries => (is_pinned, false),
            Active::All => (true, true),
            // An empty list is what a failed export leaves behind.
            Active::These(these) => (these.contains(id), !these.is_empty()),
        };
        let may_have_members = is_pinned || facts.last_use != LastUse::Unused;
        Self {
            id,
            has_members,
            is_doubtful: may_have_members && !has_members && !is_certain,
            is_resident: has_members || facts.last_use == LastUse::Current,
            hash: u64::from(fnv1a_32(id.as_bytes())),
            pinned_to,
            partitions: match facts.partitions {
                0 => partitions,
                known => known,
            },
        }
    }
}

const UNPINNED: usize = 0;

impl<'g> Groups<'g> {
    /// Collects the groups that are known, pinned or listed as active. `partitions` is as in [`Consumers`](super::Consumers).
    pub fn of(start: &'g Start, active: &'g Active, partitions: u32) -> Self {
        let entries = start.assignment.consumer_groups.iter();
        let mut ids: Vec<_> = start.groups.keys().map(|id| (id, None)).collect();
        ids.extend(entries.map(|entry| (&entry.group_id, Some(&*entry.broker))));
        if let Active::These(these) = active {
            ids.extend(these.iter().map(|id| (id, None)));
        }
        ids.order_by(|left, right| left.0.cmp(right.0));

        let mut numbers = [(Vec::<&str>::new(), UNPINNED)].into_map();
        let mut known = start.groups.iter().peekable();
        let all = ids.chunk_by(|left, right| left.0 == right.0).filter_map(|occurrences| {
            let (id, _) = *occurrences.first()?;
            let facts = known.next_if(|(other, _)| *other == id).map(|(_, facts)| *facts);
            let brokers = occurrences.iter().filter_map(|(_, broker)| *broker);
            let next = numbers.len();
            let pinned_to = *numbers.entry(brokers.collect()).or_insert(next);
            Some(Group::new(id, facts.unwrap_or_default(), pinned_to, active, partitions))
        });
        let all: Vec<_> = all.collect();
        let count = all.iter().filter(|group| group.has_members).count();
        let assumption = Message::new(match active {
            Active::Inferred => keys::PLAN_ACTIVE_INFERRED,
            Active::Entries => keys::PLAN_ACTIVE_ENTRIES,
            Active::All => keys::PLAN_ACTIVE_ALL,
            Active::These(_) => keys::PLAN_ACTIVE_THESE,
        });
        Self { start, assumption: assumption.with("count", u32_of(count)), all }
    }

    /// The number of groups that are assumed to have no members, although they may have some.
    pub fn doubtful(&self) -> u32 {
        u32_of(self.all.iter().filter(|group| group.is_doubtful).count())
    }

    pub fn with_doubtful_active(&self) -> Self {
        let mut groups = self.clone();
        for group in &mut groups.all {
            group.has_members |= group.is_doubtful;
        }
        groups
    }

    pub fn count(&self) -> usize {
        self.all.len()
    }
}

/// The equivalence classes of a plan's groups.
pub struct GroupClasses<'g> {
    pub(super) groups: &'g Groups<'g>,
    /// The first group of each class, with the size of the class.
    pub representatives: BTreeMap<Arc<str>, GroupCount>,
    /// The representatives that have members.
    pub(super) active: Vec<Arc<str>>,
    /// The representatives that are in memory at the start and have no members.
    pub(super) empty: Vec<Arc<str>>,
    /// The initial assignment, reduced to the entries of representatives.
    pub(super) start: Assignment,
    /// The class index of each group.
    class_of: Vec<usize>,
}

/// The parts of an assignment that a plan needs, with only these entries.
pub(super) fn reduced_assignment(given: &Assignment, entries: Vec<GroupEntry>) -> Assignment {
    Assignment {
        controller_epoch: given.controller_epoch,
        assignment_version: given.assignment_version,
        generated_at: given.generated_at.clone(),
        controller: given.controller.clone(),
        brokers: given.brokers.clone(),
        consumer_groups: entries,
        ..Assignment::default()
    }
}

impl<'g> GroupClasses<'g> {
    pub fn for_changes(groups: &'g Groups<'g>, changes: &[Change], design: Rules) -> Self {
        Self::of(groups, hash_period(&groups.start.assignment, changes, design))
    }

    pub fn of(groups: &'g Groups<'g>, period: Option<u64>) -> Self {
        let mut members: Vec<(&Group<'_>, GroupCount)> = Vec::new();
        let mut class_indexes: BTreeMap<
            (bool, bool, [bool; Version::ALL.len()], u64, usize),
            usize,
        > = BTreeMap::new();
        let class = |(at, group): (u64, &'g Group<'_>)| {
            let residue = period.map_or(at, |period| group.hash % period);
            let next = members.len();
            let key = (
                group.has_members,
                group.is_resident,
                Version::ALL.map(|version| version.is_file_name(group.id)),
                residue,
                group.pinned_to,
            );
            let class = *class_indexes.entry(key).or_insert(next);
            if class == next {
                members.push((group, GroupCount::default()));
            }
            if let Some((_, size)) = members.get_mut(class) {
                size.add(GroupCount {
                    groups: 1,
                    partitions: group.partitions.into(),
                    unmeasured: (group.partitions == 0).into(),
                });
            }
            class
        };
        let class_of: Vec<usize> = (0..).zip(&groups.all).map(class).collect();
        let given = &groups.start.assignment;
        let representatives = members.iter().map(|(group, size)| (group.id.clone(), *size));
        let active = members.iter().filter(|(group, _)| group.has_members);
        let empty = members.iter().filter(|(group, _)| group.is_resident && !group.has_members);
        let representatives: BTreeMap<Arc<str>, GroupCount> = representatives.into_map();
        let entries = given.consumer_groups.iter();
        let entries = entries.filter(|entry| representatives.contains_key(&entry.group_id));
        let entries = entries.cloned().collect();
        Self {
            representatives,
            active: active.map(|(group, _)| group.id.clone()).collect(),
            empty: empty.map(|(group, _)| group.id.clone()).collect(),
            start: reduced_assignment(given, entries),
            groups,
            class_of,
        }
    }

    pub(super) fn assumption(&self) -> Message {
        self.groups.assumption.clone()
    }

    /// The total number of groups in the classes of these representatives.
    pub(super) fn group_count<'i>(&self, groups: impl IntoIterator<Item = &'i Arc<str>>) -> u32 {
        let counts = groups.into_iter().filter_map(|group| self.representatives.get(group));
        counts.map(|size| size.groups).sum()
    }

    /// All groups in the classes of these representatives, sorted.
    pub(super) fn expand(&self, representatives: &BTreeSet<Arc<str>>) -> Vec<Arc<str>> {
        let ids = self.representatives.keys();
        let is_chosen = Vec::from_iter(ids.map(|id| representatives.contains(id)));
        let all = self.groups.all.iter().zip(&self.class_of);
        let chosen = all.filter(|(_, class)| is_chosen.get(**class) == Some(&true));
        chosen.map(|(group, _)| group.id.clone()).collect()
    }

    /// Expands the moves of representatives, sorted by id, to the moves of all groups.
    pub fn expand_moves(&self, representatives: &[Move]) -> Vec<Move> {
        // Id order equals class order, because each representative is the first group of its class.
        let mut moves = representatives.iter().peekable();
        let handovers = self.representatives.keys().map(|group| {
            let moved = moves.next_if(|moved| moved.group_id == *group)?;
            Some(&moved.handover)
        });
        let handovers: Vec<_> = handovers.collect();
        let all = self.groups.all.iter().zip(&self.class_of);
        let all = all.filter_map(|(group, class)| {
            let handover = (*handovers.get(*class)?)?;
            Some(Move { group_id: group.id.clone(), handover: handover.clone() })
        });
        all.collect()
    }
}

/// The least common multiple of all hash divisors that can occur during the plan. Hashes that are
/// congruent modulo this value always share a slot.
///
/// Returns `None` if the rules use more of the group id than its hash.
pub fn hash_period(given: &Assignment, changes: &[Change], design: Rules) -> Option<u64> {
    let batch_size = |batch: NonZeroU32| usize_of(batch.get().min(BROKERS_MAX));
    let mut designs = vec![design];
    let (mut added, mut gone, mut down, mut away) = (0, 0, 0, 0);
    for change in changes {
        match change {
            Change::Restart { batch, how: ShutdownMode::Replace, .. } => gone += batch_size(*batch),
            Change::Restart { batch, .. } => away = away.max(batch_size(*batch)),
            Change::Down { .. } | Change::Drain { .. } => down += 1,
            Change::Remove { .. } => gone += 1,
            Change::Add { .. } => added += 1,
            Change::Rule { rule, variant } => {
                let mut next = *designs.last()?;
                next.set(rule, variant)?;
                designs.push(next);
            }
        }
    }
    let any = |is: fn(&Rules) -> bool| designs.iter().any(is);
    if any(|design| !design.places_by_slot()) {
        return None;
    }
    let rows = given.brokers.iter();
    let ids: BTreeSet<&str> = rows.clone().map(|row| row.id.as_str()).into_set();
    let (mut least, mut most) = (ids.len(), given.brokers.len());
    if any(|design| design.divisor != Divisor::default())
        || any(|design| design.listed_brokers != ListedBrokers::default())
    {
        // A broker may be listed more than once.
        let others = rows.filter(|row| row.health != Health::Alive);
        let others: BTreeSet<&str> = others.map(|row| row.id.as_str()).into_set();
        least -= others.len();
        gone += down + away;
    }
    if most == 0 {
        most = DEFAULT_BROKERS.len();
    }
    let divisors = u64_of(least.saturating_sub(gone).max(1))..=u64_of(most + added);
    let divisors = divisors.take(usize_of(BROKERS_MAX));
    Some(divisors.fold(1, |period: u64, divisor| {
        let multiples = (1..=divisor).map(|times| period * times);
        let common = multiples.filter(|multiple| multiple % divisor == 0).min();
        // Hashes have 32 bits.
        common.unwrap_or(period).min(1 << 32)
    }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use orrery_model::kaas::assignment::BrokerRow;

    #[test]
    fn duplicated_broker_counts_once_among_the_alive() {
        let row = |id: &str| BrokerRow {
            id: id.to_owned(),
            health: Health::Alive,
            last_seen: String::new(),
            extra: Vec::new(),
        };
        let given = Assignment {
            brokers: ["a", "b", "c", "c", "c"].map(row).to_vec(),
            ..Assignment::default()
        };
        let mut design = Rules::default();
        assert_eq!(hash_period(&given, &[], design), Some(60));
        design.divisor = Divisor::AliveCount;
        assert_eq!(hash_period(&given, &[], design), Some(60));
    }
}
