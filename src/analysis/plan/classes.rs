//! Partitions groups into equivalence classes, so that a plan simulates one representative per
//! class.
//!
//! Two groups move identically if they agree in activity, in the brokers of their entries, and in
//! their hash modulo every divisor that can occur.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::impact::GroupCount;
use super::{Active, Change, PlanInput};
use crate::base::cast::{u32_of, u64_of, usize_of};
use crate::base::hash::fnv1a_32;
use crate::base::limits::BROKERS_MAX;
use crate::base::messages::{Message, keys};
use crate::kaas::assignment::{Assignment, GroupEntry, Health};
use crate::kaas::cluster::DEFAULT_BROKERS;
use crate::kaas::movement::Move;
use crate::protocol::rules::{Divisor, FirstEntry, ListedBrokers, Rules};

/// The groups of a plan, with the attributes that determine their moves and impact.
pub(super) struct Groups<'g> {
    pub(super) given: &'g Assignment,
    /// Sorted by id.
    all: Vec<Group<'g>>,
    /// States which groups are assumed to be active.
    assumption: Message,
}

struct Group<'g> {
    id: &'g Arc<str>,
    has_members: bool,
    hash: u64,
    /// Identifies the sequence of brokers in the group's entries.
    pinned_to: usize,
    partitions: u64,
}

impl<'g> Groups<'g> {
    pub(super) fn of(known: &PlanInput<'g>) -> Self {
        let given = known.assignment;
        let entries = given.consumer_groups.iter();
        let entries = entries.map(|entry| (&entry.group_id, Some(&*entry.broker)));
        let mut ids: Vec<_> = known.groups.iter().map(|id| (id, None)).collect();
        ids.extend(entries);
        ids.sort_by(|left, right| left.0.cmp(right.0));

        let mut all = Vec::new();
        let mut numbers: BTreeMap<Vec<&str>, usize> = BTreeMap::new();
        for occurrences in ids.chunk_by(|left, right| left.0 == right.0) {
            let Some((id, _)) = occurrences.first() else {
                continue;
            };
            let pinned_to: Vec<&str> = occurrences
                .iter()
                .filter_map(|(_, broker)| *broker)
                .collect();
            let has_members = match known.active {
                Active::Entries => !pinned_to.is_empty(),
                Active::All => true,
                Active::These(these) => these.contains(&***id),
            };
            let next = numbers.len();
            all.push(Group {
                id,
                has_members,
                hash: u64::from(fnv1a_32(id.as_bytes())),
                pinned_to: *numbers.entry(pinned_to).or_insert(next),
                partitions: known
                    .partitions
                    .get(&***id)
                    .map_or(0, |count| u64::from(*count)),
            });
        }
        let active = all.iter().filter(|group| group.has_members);
        let assumption = Message::new(match known.active {
            Active::Entries => keys::PLAN_ACTIVE_ENTRIES,
            Active::All => keys::PLAN_ACTIVE_ALL,
            Active::These(_) => keys::PLAN_ACTIVE_THESE,
        });
        Self {
            given,
            assumption: assumption.with("count", u32_of(active.count())),
            all,
        }
    }

    pub(super) fn len(&self) -> usize {
        self.all.len()
    }
}

/// The equivalence classes of a plan's groups.
pub(super) struct GroupClasses<'g> {
    pub(super) groups: &'g Groups<'g>,
    /// See [`hash_period`].
    pub(super) period: Option<u64>,
    /// The first group of each class, with the size of the class.
    pub(super) representatives: BTreeMap<Arc<str>, GroupCount>,
    /// The representatives that have members.
    pub(super) active: Vec<Arc<str>>,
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
    pub(super) fn of(groups: &'g Groups<'g>, period: Option<u64>) -> Self {
        let mut members: Vec<(&Group<'_>, GroupCount)> = Vec::new();
        let mut class_indexes: BTreeMap<(bool, u64, usize), usize> = BTreeMap::new();
        let class = |(at, group): (u64, &'g Group<'_>)| {
            let residue = period.map_or(at, |period| group.hash % period);
            let next = members.len();
            let key = (group.has_members, residue, group.pinned_to);
            let class = *class_indexes.entry(key).or_insert(next);
            if class == next {
                members.push((group, GroupCount::default()));
            }
            if let Some((_, size)) = members.get_mut(class) {
                size.add(GroupCount {
                    groups: 1,
                    partitions: group.partitions,
                });
            }
            class
        };
        let class_of: Vec<usize> = (0..).zip(&groups.all).map(class).collect();
        let given = groups.given;
        let representatives = members
            .iter()
            .map(|(group, size)| (group.id.clone(), *size));
        let active = members.iter().filter(|(group, _)| group.has_members);
        let representatives: BTreeMap<Arc<str>, GroupCount> = representatives.collect();
        let entries = given.consumer_groups.iter();
        let entries = entries.filter(|entry| representatives.contains_key(&entry.group_id));
        let entries = entries.cloned().collect();
        Self {
            representatives,
            active: active.map(|(group, _)| group.id.clone()).collect(),
            start: reduced_assignment(given, entries),
            groups,
            period,
            class_of,
        }
    }

    pub(super) fn assumption(&self) -> Message {
        self.groups.assumption.clone()
    }

    /// The total number of groups in the classes of these representatives.
    pub(super) fn group_count<'i>(&self, groups: impl IntoIterator<Item = &'i Arc<str>>) -> u32 {
        let counts = groups
            .into_iter()
            .filter_map(|group| self.representatives.get(group));
        counts.map(|size| size.groups).sum()
    }

    /// Expands the moves of representatives, sorted by id, to the moves of all groups.
    pub(super) fn expand_moves(&self, representatives: &[Move]) -> Vec<Move> {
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
            Some(Move {
                group_id: group.id.clone(),
                handover: handover.clone(),
            })
        });
        all.collect()
    }
}

/// The least common multiple of all hash divisors that can occur during the plan. Hashes that are
/// congruent modulo this value always share a slot.
///
/// Returns `None` if the rules use more of the group id than its hash.
pub(super) fn hash_period(given: &Assignment, changes: &[Change], rules: &Rules) -> Option<u64> {
    let mut rule_sets = vec![*rules];
    let (mut added, mut gone, mut down, mut away) = (0, 0, 0, 0);
    for change in changes {
        match change {
            Change::Restart { batch, .. } => away = away.max(usize_of(batch.get())),
            Change::Rounds { rounds, .. } => {
                away = rounds.iter().map(Vec::len).fold(away, usize::max);
            }
            Change::Down { .. } | Change::Drain { .. } => down += 1,
            Change::Remove { .. } => gone += 1,
            Change::Add { .. } => added += 1,
            Change::Rule { rule, variant } => {
                let mut next = *rule_sets.last()?;
                next.set(rule, variant)?;
                rule_sets.push(next);
            }
        }
    }
    let any = |is: fn(&Rules) -> bool| rule_sets.iter().any(is);
    if any(|rules| rules.first_entry != FirstEntry::default()) {
        return None;
    }
    let rows = given.brokers.iter();
    let ids: BTreeSet<&str> = rows.clone().map(|row| row.id.as_str()).collect();
    let (mut least, mut most) = (ids.len(), given.brokers.len());
    if any(|rules| rules.divisor != Divisor::default())
        || any(|rules| rules.listed_brokers != ListedBrokers::default())
    {
        // A broker may be listed more than once.
        let others = rows.filter(|row| row.health != Health::Alive);
        let others: BTreeSet<&str> = others.map(|row| row.id.as_str()).collect();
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
    use crate::kaas::assignment::BrokerRow;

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
        let mut rules = Rules::default();
        assert_eq!(hash_period(&given, &[], &rules), Some(60));
        rules.divisor = Divisor::AliveCount;
        assert_eq!(hash_period(&given, &[], &rules), Some(60));
    }
}
