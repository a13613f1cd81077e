//! A group by numbers, because members, topics and partitions are compared millions of times.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use super::{Group, Member, Partition, Placed, Why, java};
use crate::base::cast::usize_of;
use crate::base::hash::java_hash_code;

pub(super) struct Table<'g> {
    pub(super) members: &'g [Member],
    /// Those that take part, by name.
    pub(super) topics: Vec<Row<'g>>,
    /// Every partition by topic and number, then what members claim and does not exist.
    pub(super) places: Vec<Place>,
    /// How many of them exist.
    pub(super) total: usize,
    /// Topics that each member reads.
    pub(super) reads: Vec<Vec<usize>>,
    /// Places that each member claims.
    pub(super) claims: Vec<Vec<usize>>,
    /// The highest generation that the leader's assignor met earlier.
    pub(super) generation_seen: i32,
}

/// A topic.
pub(super) struct Row<'g> {
    pub(super) name: &'g Arc<str>,
    pub(super) id: u128,
    /// Its partition 0.
    pub(super) first: usize,
    pub(super) partitions: usize,
    racks: &'g [Vec<Arc<str>>],
}

/// A partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Place {
    pub(super) topic: usize,
    pub(super) number: i32,
}

/// A partition and who gets it.
#[derive(Clone, Copy)]
pub(super) struct Seat {
    pub(super) place: usize,
    pub(super) member: usize,
    pub(super) why: Why,
}

impl Row<'_> {
    /// Its partitions in order.
    pub(super) fn places(&self) -> Range<usize> {
        self.first..self.first + self.partitions
    }
}

impl<'g> Table<'g> {
    pub(super) fn of(group: &'g Group) -> Self {
        let mut numbers: BTreeMap<&str, Option<usize>> = BTreeMap::new();
        for topic in group.members.iter().flat_map(|member| &member.topics) {
            numbers.insert(topic, None);
        }
        let mut topics: Vec<Row<'g>> = Vec::new();
        let mut places = Vec::new();
        for (name, topic) in &group.topics {
            let Some(number) = numbers.get_mut(&**name).filter(|_| topic.partitions > 0) else {
                continue;
            };
            *number = Some(topics.len());
            let partitions = (0..).take(usize_of(topic.partitions));
            let row = topics.len();
            topics.push(Row {
                name,
                id: topic.id,
                first: places.len(),
                partitions: usize_of(topic.partitions),
                racks: &topic.racks,
            });
            places.extend(partitions.map(|number| Place { topic: row, number }));
        }
        let number_of = |topic: &str| numbers.get(topic).copied().flatten();
        let reads = group.members.iter().map(|member| {
            let mut reads: Vec<usize> = member
                .topics
                .iter()
                .filter_map(|topic| number_of(topic))
                .collect();
            reads.sort();
            reads.dedup();
            reads
        });
        let mut table = Self {
            members: &group.members,
            total: places.len(),
            reads: reads.collect(),
            claims: Vec::new(),
            generation_seen: group.generation_seen.unwrap_or(-1),
            topics,
            places,
        };
        let mut strangers = BTreeMap::new();
        for member in &group.members {
            let claims = member.owned.iter().filter_map(|owned| {
                let place = Place {
                    topic: number_of(&owned.topic)?,
                    number: owned.partition,
                };
                Some(table.number_of(place, &mut strangers))
            });
            let claims = claims.collect();
            table.claims.push(claims);
        }
        table
    }

    fn number_of(&mut self, place: Place, strangers: &mut BTreeMap<Place, usize>) -> usize {
        let topic = &self.topics[place.topic];
        let number = usize::try_from(place.number)
            .ok()
            .filter(|number| *number < topic.partitions);
        if let Some(number) = number {
            return topic.first + number;
        }
        let known = *strangers.entry(place).or_insert(self.places.len());
        if known == self.places.len() {
            self.places.push(place);
        }
        known
    }

    /// Members by id.
    pub(super) fn by_id(&self) -> Vec<usize> {
        self.sorted(|left, right| java::compare(&left.id, &right.id))
    }

    /// Static members by instance, then the others by id: how `range` and `roundrobin` line them up.
    pub(super) fn by_instance(&self) -> Vec<usize> {
        self.sorted(|left, right| match (&left.instance, &right.instance) {
            (Some(left), Some(right)) => java::compare(left, right),
            (None, None) => java::compare(&left.id, &right.id),
            (left, right) => right.is_some().cmp(&left.is_some()),
        })
    }

    /// Members as the leader's map of subscriptions is walked.
    pub(super) fn as_mapped(&self) -> Vec<usize> {
        let ids = self.members.iter().map(|member| &member.id);
        java::walk(ids.map(|id| java_hash_code(id)), java::DEFAULT)
    }

    /// Per topic the places in this line of the members that read it.
    pub(super) fn readers(&self, line: &[usize]) -> Vec<Vec<usize>> {
        let mut readers = vec![Vec::new(); self.topics.len()];
        for (at, member) in line.iter().enumerate() {
            for topic in &self.reads[*member] {
                readers[*topic].push(at);
            }
        }
        readers
    }

    /// What of `all` is not kept, as Kafka finds it.
    ///
    /// It walks both lists side by side. A kept partition that does not exist is never met, so all that is
    /// kept behind it counts as free.
    pub(super) fn free(
        &self,
        all: &[usize],
        kept: &mut Vec<usize>,
        topic_rank: &[usize],
    ) -> Vec<usize> {
        let key = |place: &usize| {
            let place = self.places[*place];
            (topic_rank[place.topic], place.number)
        };
        kept.sort_by_key(|left| key(left));
        let mut kept = kept.iter().peekable();
        let free = all.iter().filter(|place| kept.next_if_eq(place).is_none());
        free.copied().collect()
    }

    /// Whether the member has no rack or one with a replica.
    pub(super) fn near(&self, member: usize, place: usize) -> bool {
        self.rack(member).is_none_or(|_| self.beside(member, place))
    }

    /// Whether the member has a rack with a replica.
    pub(super) fn beside(&self, member: usize, place: usize) -> bool {
        let rack = self.rack(member);
        rack.is_some_and(|rack| self.has_replica_in(place, rack))
    }

    fn has_replica_in(&self, place: usize, rack: &str) -> bool {
        self.racks(place).iter().any(|known| **known == *rack)
    }

    pub(super) fn rack(&self, member: usize) -> Option<&'g str> {
        self.members[member]
            .rack
            .as_deref()
            .filter(|rack| !rack.is_empty())
    }

    pub(super) fn racks(&self, place: usize) -> &'g [Arc<str>] {
        let Place { topic, number } = self.places[place];
        let racks = usize::try_from(number)
            .ok()
            .and_then(|number| self.topics[topic].racks.get(number));
        racks.map_or(&[], Vec::as_slice)
    }

    /// Whether racks can make a difference: these members and replicas share one, and not every partition
    /// is in all of them.
    pub(super) fn racks_matter(
        &self,
        members: impl Iterator<Item = usize>,
        places: Range<usize>,
    ) -> bool {
        let all = places.clone().flat_map(|place| self.racks(place));
        let racks: BTreeSet<&str> = all
            .map(|rack| &**rack)
            .filter(|rack| !rack.is_empty())
            .collect();
        let mut of_members = members.filter_map(|member| self.rack(member));
        let shared = of_members.any(|rack| racks.contains(rack));
        let everywhere = |place| racks.iter().all(|rack| self.has_replica_in(place, rack));
        shared && !places.into_iter().all(everywhere)
    }

    /// Who gets a place, compared with who had it.
    pub(super) fn seat(place: usize, member: usize, before: Option<usize>) -> Seat {
        let why = match before {
            Some(before) if before == member => Why::Kept,
            Some(_) => Why::Moved,
            None => Why::Balanced,
        };
        Seat { place, member, why }
    }

    pub(super) fn placed(&self, seat: Seat) -> Placed {
        let Place { topic, number } = self.places[seat.place];
        let partition = Partition {
            topic: Arc::clone(self.topics[topic].name),
            partition: number,
        };
        Placed {
            partition,
            member: seat.member,
            why: seat.why,
        }
    }

    fn sorted(&self, compare: impl Fn(&Member, &Member) -> std::cmp::Ordering) -> Vec<usize> {
        let mut members: Vec<usize> = (0..self.members.len()).collect();
        members.sort_by(|left, right| compare(&self.members[*left], &self.members[*right]));
        members
    }
}
