//! `uniform`: the default of group coordinators in the new protocol. Source:
//! UniformHomogeneousAssignmentBuilder.java and UniformHeterogeneousAssignmentBuilder.java.

use std::collections::VecDeque;
use std::collections::{BTreeMap, BTreeSet};

use super::Exception;
use super::java;
use super::table::{Seat, Table};
use crate::base::collect::grouped;
use crate::base::hash::java_hash_code;

pub(super) fn assign(table: &Table<'_>) -> Result<Vec<Seat>, Exception> {
    let line = table.as_mapped();
    let mut before = vec![None; table.places.len()];
    for (member, claims) in table.claims.iter().enumerate() {
        for place in claims {
            before[*place] = Some(member);
        }
    }
    let holder = if is_homogeneous(table) {
        homogeneous(table, &line, &before)?
    } else {
        Heterogeneous::new(table, &line, &before).assign()
    };
    let holders = holder.into_iter().enumerate();
    let seats =
        holders.filter_map(|(place, holder)| Some(Table::seat(place, holder?, before[place])));
    Ok(seats.collect())
}

/// Whether every topic that anybody subscribes to is subscribed to by all.
fn is_homogeneous(table: &Table<'_>) -> bool {
    let mut subscribers: BTreeMap<&str, usize> = BTreeMap::new();
    for member in table.members {
        let mut topics: BTreeSet<&str> = BTreeSet::new();
        topics.extend(member.topics.iter().map(|topic| &**topic));
        for topic in &topics {
            *subscribers.entry(topic).or_default() += 1;
        }
    }
    subscribers
        .values()
        .all(|count| *count == table.members.len())
}

/// Everybody keeps what it has up to its quota, then the rest goes to those with less.
fn homogeneous(
    table: &Table<'_>,
    line: &[usize],
    before: &[Option<usize>],
) -> Result<Vec<Option<usize>>, Exception> {
    let mut holder = before.to_vec();
    let mut free: VecDeque<usize> = VecDeque::new();
    for topic in topics_in_order(table, line) {
        let places = table.topics[topic].places();
        free.extend(places.filter(|place| before[*place].is_none()));
    }
    let quota = table.total / line.len().max(1);
    let with_one_more = table.total % line.len().max(1);
    let mut unfilled = Vec::new();
    for (at, member) in line.iter().enumerate() {
        let mut room = quota + usize::from(at < with_one_more);
        for places in held_in_order(table, *member) {
            let (_, surplus) = places.split_at(room.min(places.len()));
            room -= places.len() - surplus.len();
            for place in surplus {
                holder[*place] = None;
                free.push_back(*place);
            }
        }
        unfilled.push((*member, room));
    }
    for (member, room) in unfilled {
        for place in free.drain(..room.min(free.len())) {
            holder[place] = Some(member);
        }
    }
    if free.is_empty() {
        Ok(holder)
    } else {
        Err(Exception::PartitionAssignor)
    }
}

/// As Java walks the set of their ids, which it fills by walking the set of their names.
fn topics_in_order(table: &Table<'_>, line: &[usize]) -> Vec<usize> {
    let names = line
        .first()
        .map_or(&[][..], |first| &table.members[*first].topics);
    let size = java::table_for(names.len());
    let order = java::walk(names.iter().map(|name| java_hash_code(name)), size);
    let names = order.into_iter().map(|at| &names[at]);
    let known = names.filter_map(|name| {
        table
            .topics
            .binary_search_by(|topic| topic.name.cmp(name))
            .ok()
    });
    let known: Vec<usize> = known.collect();
    let hashes = known
        .iter()
        .map(|topic| java::uuid_hash(table.topics[*topic].id));
    let order = java::walk(hashes, size).into_iter();
    order.map(|at| known[at]).collect()
}

/// What a member has, by topic: as Java walks the map of topics and the set of numbers.
fn held_in_order(table: &Table<'_>, member: usize) -> Vec<Vec<usize>> {
    let mut seen = BTreeSet::new();
    let places = table.claims[member]
        .iter()
        .filter(|place| seen.insert(**place));
    let topics = grouped(places.map(|place| (table.places[*place].topic, *place)));
    let hashes = topics
        .iter()
        .map(|(topic, _)| java::uuid_hash(table.topics[*topic].id));
    let order = java::walk(hashes, java::DEFAULT).into_iter();
    let in_order = order.map(|at| {
        let places = &topics[at].1;
        let numbers = places.iter().map(|place| table.places[*place].number);
        let order = java::walk(numbers, java::table_for(places.len()));
        order.into_iter().map(|at| places[at]).collect()
    });
    in_order.collect()
}

/// Members by what they have, for subscriptions that differ.
struct Heterogeneous<'t> {
    table: &'t Table<'t>,
    line: &'t [usize],
    /// Of each topic, by their places in line.
    readers: Vec<Vec<usize>>,
    /// Of each partition, by place in line.
    holder: Vec<Option<usize>>,
    /// By place in line.
    size: Vec<usize>,
}

impl<'t> Heterogeneous<'t> {
    fn new(table: &'t Table<'t>, line: &'t [usize], before: &[Option<usize>]) -> Self {
        let mut at = vec![0; line.len()];
        for (place, member) in line.iter().enumerate() {
            at[*member] = place;
        }
        let mut size = vec![0; line.len()];
        let holder = before.iter().enumerate().map(|(place, holder)| {
            let topic = table.places[place].topic;
            let holder =
                holder.filter(|holder| table.reads[*holder].binary_search(&topic).is_ok())?;
            size[at[holder]] += 1;
            Some(at[holder])
        });
        let holder = holder.collect();
        Self {
            table,
            line,
            readers: table.readers(line),
            holder,
            size,
        }
    }

    fn assign(mut self) -> Vec<Option<usize>> {
        let mut topics: Vec<usize> = (0..self.table.topics.len()).collect();
        topics.sort_by(|left, right| self.key(*left, *right));
        for topic in &topics {
            self.fill(*topic);
        }
        topics.retain(|topic| self.readers[*topic].len() > 1);
        for _ in 0..ROUNDS_MAX {
            let moved = topics
                .iter()
                .filter(|topic| self.balance_topic(**topic))
                .count();
            if moved == 0 {
                break;
            }
        }
        self.holder
            .into_iter()
            .map(|holder| holder.map(|at| self.line[at]))
            .collect()
    }

    /// Many partitions a reader first, then few readers, then by id as Java compares it.
    fn key(&self, left: usize, right: usize) -> std::cmp::Ordering {
        let key = |topic: usize| {
            (
                self.table.topics[topic].partitions,
                self.readers[topic].len(),
            )
        };
        let ((partitions, readers), (of_right, readers_of_right)) = (key(left), key(right));
        let load = (of_right * readers).cmp(&(partitions * readers_of_right));
        let id = |topic: usize| {
            let id = self.table.topics[topic].id.cast_signed();
            // Its lower half is a signed number as well.
            id ^ (1 << 63)
        };
        load.then(readers.cmp(&readers_of_right))
            .then_with(|| id(left).cmp(&id(right)))
    }

    /// The free partitions of a topic to the readers with the least.
    fn fill(&mut self, topic: usize) {
        let mut least_loaded = LeastLoaded::new(self.by_size(topic), &self.size);
        for place in self.table.topics[topic].places() {
            if self.holder[place].is_none()
                && let Some(member) = least_loaded.next(&self.size)
            {
                self.holder[place] = Some(member);
                self.size[member] += 1;
            }
        }
    }

    /// Moves partitions of a topic from readers with much to readers with little. Returns whether any moved.
    fn balance_topic(&mut self, topic: usize) -> bool {
        let mut held: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for place in self.table.topics[topic].places() {
            if let Some(holder) = self.holder[place] {
                held.entry(holder).or_default().push(place);
            }
        }
        let by_size = self.by_size(topic);
        let mut most_loaded = MostLoaded::new(by_size.clone(), &self.size);
        let mut least_loaded = LeastLoaded::new(by_size, &self.size);
        let mut moved = false;
        while let Some((from, place)) = most_loaded.next(&self.size, &mut held) {
            let Some(to) = least_loaded.next(&self.size) else {
                break;
            };
            if most_loaded.level <= least_loaded.level + 1 {
                break;
            }
            self.holder[place] = Some(to);
            self.size[from] -= 1;
            self.size[to] += 1;
            moved = true;
        }
        moved
    }

    /// Readers of a topic, those with the least first.
    fn by_size(&self, topic: usize) -> Vec<usize> {
        let mut readers = self.readers[topic].clone();
        readers.sort_by(|left, right| self.size[*left].cmp(&self.size[*right]));
        readers
    }
}

/// Members with the least, to give to in turn.
struct LeastLoaded {
    members: Vec<usize>,
    /// So many of them are at the lowest level.
    end: usize,
    next: usize,
    /// What those had before this turn.
    level: usize,
}

impl LeastLoaded {
    fn new(members: Vec<usize>, size: &[usize]) -> Self {
        let level = members.first().map_or(0, |member| size[*member]);
        let end = members
            .iter()
            .take_while(|member| size[**member] == level)
            .count();
        Self {
            members,
            end,
            next: 0,
            level,
        }
    }

    fn next(&mut self, size: &[usize]) -> Option<usize> {
        if self.next == self.end {
            self.level += 1;
            self.next = 0;
            let rest = self.members[self.end..].iter();
            self.end += rest
                .take_while(|member| size[**member] == self.level)
                .count();
        }
        self.next += 1;
        self.members.get(self.next - 1).copied()
    }
}

/// Members with the most, to take from in turn.
struct MostLoaded {
    members: Vec<usize>,
    /// Those at the highest level are the ones from here on.
    start: usize,
    /// How many are left to take from in this turn, counted from `start`.
    left: usize,
    /// What those had before this turn.
    level: usize,
}

impl MostLoaded {
    fn new(members: Vec<usize>, size: &[usize]) -> Self {
        let level = members.last().map_or(0, |member| size[*member]);
        let mut most_loaded = Self {
            start: members.len(),
            left: 0,
            level,
            members,
        };
        most_loaded.widen(size);
        most_loaded
    }

    /// A member and its last partition of the topic. One without any is left out from now on.
    fn next(
        &mut self,
        size: &[usize],
        held: &mut BTreeMap<usize, Vec<usize>>,
    ) -> Option<(usize, usize)> {
        loop {
            while self.left == 0 {
                if self.members.is_empty() || self.level == 0 {
                    return None;
                }
                self.level -= 1;
                self.widen(size);
            }
            self.left -= 1;
            let at = self.start + self.left;
            let member = self.members[at];
            if let Some(place) = held.get_mut(&member).and_then(Vec::pop) {
                return Some((member, place));
            }
            self.members.swap_remove(at);
        }
    }

    fn widen(&mut self, size: &[usize]) {
        let rest = self.members[..self.start].iter().rev();
        self.start -= rest
            .take_while(|member| size[**member] == self.level)
            .count();
        self.left = self.members.len() - self.start;
    }
}

const ROUNDS_MAX: usize = 16;
