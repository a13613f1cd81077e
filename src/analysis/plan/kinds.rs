//! Partitions groups into equivalence classes, so that a plan simulates one representative per
//! class.
//!
//! Two groups move identically if they agree in activity, in the brokers of their entries, and in
//! their hash modulo every divisor that can occur.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use super::bill::Many;
use super::{Active, Change, Known};
use crate::base::cast::{u32_of, u64_of, usize_of};
use crate::base::hash::fnv1a_32;
use crate::base::limits::BROKERS_MAX;
use crate::base::messages::{Message, keys};
use crate::kaas::assignment::{Assignment, Health};
use crate::kaas::cluster::UNDESCRIBED;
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
    named: usize,
    partitions: u64,
}

impl<'g> Groups<'g> {
    pub(super) fn of(known: &Known<'g>) -> Self {
        let given = known.assignment;
        let entries = given.consumer_groups.iter();
        let entries = entries.map(|entry| (&entry.group_id, Some(&*entry.broker)));
        let mut ids: Vec<_> = known.groups.iter().map(|id| (id, None)).collect();
        ids.extend(entries);
        ids.sort_by(|left, right| left.0.cmp(right.0));

        let mut all = Vec::new();
        let mut numbers: BTreeMap<Vec<&str>, usize> = BTreeMap::new();
        for alike in ids.chunk_by(|left, right| left.0 == right.0) {
            let Some((id, _)) = alike.first() else {
                continue;
            };
            let named: Vec<&str> = alike.iter().filter_map(|(_, broker)| *broker).collect();
            let has_members = match known.active {
                Active::Entries => !named.is_empty(),
                Active::All => true,
                Active::These(these) => these.contains(&***id),
            };
            let next = numbers.len();
            all.push(Group {
                id,
                has_members,
                hash: u64::from(fnv1a_32(id.as_bytes())),
                named: *numbers.entry(named).or_insert(next),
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
pub(super) struct Kinds<'g> {
    pub(super) groups: &'g Groups<'g>,
    /// See [`hash_period`].
    pub(super) cycle: Option<u64>,
    /// The first group of each class, with the size of the class.
    pub(super) played: BTreeMap<Arc<str>, Many>,
    /// The representatives that have members.
    pub(super) active: Vec<Arc<str>>,
    /// The initial assignment, reduced to the entries of representatives.
    pub(super) start: Assignment,
    /// The class index of each group.
    like: Vec<usize>,
}

impl<'g> Kinds<'g> {
    pub(super) fn of(groups: &'g Groups<'g>, cycle: Option<u64>) -> Self {
        let mut firsts: Vec<(&Group<'_>, Many)> = Vec::new();
        let mut places: BTreeMap<(bool, u64, usize), usize> = BTreeMap::new();
        let place = |(at, group): (u64, &'g Group<'_>)| {
            let falls = cycle.map_or(at, |cycle| group.hash % cycle);
            let next = firsts.len();
            let kind = (group.has_members, falls, group.named);
            let place = *places.entry(kind).or_insert(next);
            if place == next {
                firsts.push((group, Many::default()));
            }
            if let Some((_, many)) = firsts.get_mut(place) {
                many.add(Many {
                    groups: 1,
                    partitions: group.partitions,
                });
            }
            place
        };
        let like: Vec<usize> = (0..).zip(&groups.all).map(place).collect();
        let given = groups.given;
        let played = firsts.iter().map(|(group, many)| (group.id.clone(), *many));
        let active = firsts.iter().filter(|(group, _)| group.has_members);
        let played: BTreeMap<Arc<str>, Many> = played.collect();
        let entries = given.consumer_groups.iter();
        let entries = entries.filter(|entry| played.contains_key(&entry.group_id));
        let entries = entries.cloned().collect();
        Self {
            played,
            active: active.map(|(group, _)| group.id.clone()).collect(),
            start: Assignment {
                controller_epoch: given.controller_epoch,
                assignment_version: given.assignment_version,
                generated_at: given.generated_at.clone(),
                controller: given.controller.clone(),
                brokers: given.brokers.clone(),
                consumer_groups: entries,
                ..Assignment::default()
            },
            groups,
            cycle,
            like,
        }
    }

    pub(super) fn assumption(&self) -> Message {
        self.groups.assumption.clone()
    }

    /// The total number of groups in the classes of these representatives.
    pub(super) fn like<'i>(&self, groups: impl IntoIterator<Item = &'i Arc<str>>) -> u32 {
        let counts = groups
            .into_iter()
            .filter_map(|group| self.played.get(group));
        counts.map(|many| many.groups).sum()
    }

    /// Expands the moves of representatives, sorted by id, to the moves of all groups.
    pub(super) fn each(&self, played: &[Move]) -> Vec<Move> {
        // Id order equals class order, because each representative is the first group of its class.
        let mut moves = played.iter().peekable();
        let handovers = self.played.keys().map(|group| {
            let moved = moves.next_if(|moved| moved.group_id == *group)?;
            Some(&moved.handover)
        });
        let handovers: Vec<_> = handovers.collect();
        let all = self.groups.all.iter().zip(&self.like);
        let all = all.filter_map(|(group, place)| {
            let handover = (*handovers.get(*place)?)?;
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
pub(super) fn cycle(given: &Assignment, changes: &[Change], rules: &Rules) -> Option<u64> {
    let mut followed = vec![*rules];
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
                let mut next = *followed.last()?;
                next.set(rule, variant)?;
                followed.push(next);
            }
        }
    }
    let any = |is: fn(&Rules) -> bool| followed.iter().any(is);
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
        most = UNDESCRIBED.len();
    }
    let divisors = u64_of(least.saturating_sub(gone).max(1))..=u64_of(most + added);
    let divisors = divisors.take(usize_of(BROKERS_MAX));
    Some(divisors.fold(1, |cycle: u64, divisor| {
        let multiples = (1..=divisor).map(|times| cycle * times);
        let common = multiples.filter(|multiple| multiple % divisor == 0).min();
        // Hashes have 32 bits.
        common.unwrap_or(cycle).min(1 << 32)
    }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kaas::assignment::BrokerRow;

    #[test]
    fn a_broker_with_several_rows_is_one_of_those_alive() {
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
        assert_eq!(cycle(&given, &[], &rules), Some(60));
        rules.divisor = Divisor::AliveCount;
        assert_eq!(cycle(&given, &[], &rules), Some(60));
    }
}
