//! The sticky assignors where members subscribe to different topics. Source: GeneralAssignmentBuilder in
//! AbstractStickyAssignor.java.

use std::collections::BTreeMap;

use super::sticky::Claims;
use super::table::{Row, Seat, Table};
use super::{Exception, java};

/// `line`: the members as Java's map gives them.
pub(super) fn assign(
    table: &Table<'_>,
    line: &[usize],
    claims: &Claims,
) -> Result<Vec<Seat>, Exception> {
    let readers = table.readers(line).into_iter();
    let readers = readers.map(|readers| readers.into_iter().map(|at| line[at]).collect());
    let mut builder = Builder {
        table,
        readers: readers.collect(),
        rank: vec![0; line.len()],
        previous: previous_owners(table, line, claims),
        owner: claims.owner.clone(),
        size: vec![0; line.len()],
        fixed: vec![false; line.len()],
        moved: vec![None; table.places.len()],
        moves: BTreeMap::new(),
        balanced: None,
        unfair: None,
    };
    for (at, member) in table.by_id().into_iter().enumerate() {
        builder.rank[member] = at;
    }
    let racks = table.racks_matter(line.iter().copied(), 0..table.total);
    let revocation_required = builder.revoke(racks);
    let initializing = builder.size.iter().all(|size| *size == 0);
    let (mut all, mut free) = builder.partitions();
    builder.assign_free(&free, racks);
    builder.fix_assignments();
    all.retain(|place| builder.can_be_reassigned(*place));
    free.retain(|place| builder.can_be_reassigned(*place));
    let before = (
        builder.owner.clone(),
        builder.size.clone(),
        builder.balance_score(),
    );
    if !revocation_required {
        builder.perform_reassignments(&free)?;
    }
    let moved = builder.perform_reassignments(&all)?;
    if moved && !initializing && builder.balance_score() >= before.2 {
        (builder.owner, builder.size, _) = before;
    }
    let owners = builder.owner.iter().enumerate();
    let seats = owners
        .filter_map(|(place, owner)| Some(Table::seat(place, (*owner)?, claims.owner[place])));
    Ok(seats.collect())
}

/// Who claims a place from a generation before the highest one: the latest of them may get it back.
fn previous_owners(table: &Table<'_>, line: &[usize], claims: &Claims) -> Vec<Option<usize>> {
    let mut previous: Vec<Option<usize>> = vec![None; table.places.len()];
    let generation = |member: usize| claims.generation[member];
    for member in line
        .iter()
        .filter(|member| generation(**member) < claims.max_generation)
    {
        for place in &table.claims[*member] {
            let known = &mut previous[*place];
            if known.is_none_or(|known| generation(known) < generation(*member)) {
                *known = Some(*member);
            }
        }
    }
    previous
}

struct Builder<'t> {
    table: &'t Table<'t>,
    /// Of each topic, in line.
    readers: Vec<Vec<usize>>,
    /// Of each member among the ids.
    rank: Vec<usize>,
    previous: Vec<Option<usize>>,
    owner: Vec<Option<usize>>,
    size: Vec<usize>,
    /// Members whose partitions cannot move.
    fixed: Vec<bool>,
    /// From whom and to whom each place has moved.
    moved: Vec<Option<(usize, usize)>>,
    /// The same by topic, source and destination.
    moves: BTreeMap<(usize, usize, usize), java::HashSet<usize>>,
    /// What `is_balanced` answers until a partition moves.
    balanced: Option<bool>,
    /// Who last could get which partition from somebody with two more or above: mostly still true after a move,
    /// and quicker to see than to find.
    unfair: Option<(usize, usize)>,
}

impl Builder<'_> {
    /// Drops what a member no longer reads or has no replica of in its rack. Returns whether there was any.
    fn revoke(&mut self, racks: bool) -> bool {
        let mut dropped = false;
        for (place, owner) in self.owner.iter_mut().enumerate() {
            let Some(member) = *owner else { continue };
            let topic = self.table.places[place].topic;
            let reads = self.table.reads[member].binary_search(&topic).is_ok();
            if reads && (!racks || self.table.near(member, place)) {
                self.size[member] += 1;
            } else {
                dropped = true;
                *owner = None;
            }
        }
        dropped
    }

    /// All partitions, those of topics with few readers first, and the free ones among them.
    fn partitions(&self) -> (Vec<usize>, Vec<usize>) {
        let mut topics: Vec<usize> = (0..self.table.topics.len()).collect();
        topics.sort_by(|left, right| self.readers[*left].len().cmp(&self.readers[*right].len()));
        let mut rank = vec![0; topics.len()];
        for (at, topic) in topics.iter().enumerate() {
            rank[*topic] = at;
        }
        let rows = topics.iter().map(|topic| &self.table.topics[*topic]);
        let all: Vec<usize> = rows.flat_map(Row::places).collect();
        let mut kept = (0..self.owner.len())
            .filter(|place| self.owner[*place].is_some())
            .collect();
        let free = self.table.free(&all, &mut kept, &rank);
        (all, free)
    }

    /// Each free partition to the reader with the least; with racks first where that puts it beside a replica.
    fn assign_free(&mut self, free: &[usize], racks: bool) {
        let mut left = free.to_vec();
        for near in [true, false].into_iter().skip(usize::from(!racks)) {
            left.retain(|place| {
                let may_have = |member| !near || self.table.near(member, *place);
                let least = self.least_loaded(*place, may_have);
                if let Some(member) = least {
                    self.owner[*place] = Some(member);
                    self.size[member] += 1;
                }
                least.is_none()
            });
        }
    }

    /// Leaves out members that have all they can get and nothing that another one reads.
    fn fix_assignments(&mut self) {
        for (member, reads) in self.table.reads.iter().enumerate() {
            self.fixed[member] = self.size[member] >= self.most(reads);
        }
        for (place, owner) in self.owner.iter().enumerate() {
            if let Some(owner) = owner.filter(|_| self.can_be_reassigned(place)) {
                self.fixed[owner] = false;
            }
        }
    }

    /// Moves partitions of the list until nothing gets better. Returns whether any moved.
    fn perform_reassignments(&mut self, places: &[usize]) -> Result<bool, Exception> {
        let mut any = false;
        // Every pass makes the shares more even, except with claims that no client sends; Kafka might then go
        // round for ever.
        for _ in 0..=places.len() {
            let mut moved = false;
            for place in places {
                if self.is_balanced() {
                    break;
                }
                let Some(owner) = self.owner[*place] else {
                    continue;
                };
                if let Some(previous) = self.previous[*place]
                    && self.size[owner] > self.size_of(previous)? + 1
                {
                    self.reassign(*place, owner, previous);
                    moved = true;
                    continue;
                }
                let least = self.least_loaded(*place, |member| !self.fixed[member]);
                if let Some(least) = least.filter(|least| self.size[owner] > self.size[*least] + 1)
                {
                    self.reassign(*place, owner, least);
                    moved = true;
                }
            }
            any |= moved;
            if !moved {
                break;
            }
        }
        Ok(any)
    }

    /// The reader of this partition with the least, by id among equals, of those that may have it.
    fn least_loaded(&self, place: usize, may_have: impl Fn(usize) -> bool) -> Option<usize> {
        let readers = self.readers[self.table.places[place].topic].iter().copied();
        let readers = readers.filter(|member| may_have(*member));
        readers.min_by_key(|member| (self.size[*member], self.rank[*member]))
    }

    /// Moves the partition or, so that fewer change hands, another one of its topic that went the other way.
    fn reassign(&mut self, place: usize, owner: usize, to: usize) {
        let topic = self.table.places[place].topic;
        let from = self.moved[place].map_or(owner, |(source, _)| source);
        let returning = self
            .moves
            .get(&(topic, to, from))
            .and_then(java::HashSet::first);
        let place = returning.unwrap_or(place);
        let owner = self.owner[place].replace(to).unwrap_or(owner);
        self.size[owner] -= 1;
        self.size[to] += 1;
        let mut source = owner;
        if let Some((first, last)) = self.moved[place].take() {
            let lane = (topic, first, last);
            if let Some(places) = self.moves.get_mut(&lane) {
                places.remove(place);
                if places.is_empty() {
                    self.moves.remove(&lane);
                }
            }
            source = first;
        }
        if source != to {
            let number = self.table.places[place].number;
            let hash = java::partition_hash(self.table.topics[topic].name, number);
            self.moved[place] = Some((source, to));
            self.moves
                .entry((topic, source, to))
                .or_default()
                .insert(hash, place);
        }
        self.balanced = None;
    }

    fn is_balanced(&mut self) -> bool {
        if let Some(balanced) = self.balanced {
            return balanced;
        }
        let still_unfair = |(member, place): &(usize, usize)| {
            let owner = self.owner[*place];
            self.can_get_more(*member)
                && owner.is_some_and(|owner| self.size[*member] + 1 < self.size[owner])
        };
        if !self.unfair.as_ref().is_some_and(still_unfair) {
            self.unfair = if self.is_even() {
                None
            } else {
                self.find_unfair()
            };
        }
        self.balanced = Some(self.unfair.is_none());
        self.unfair.is_none()
    }

    fn is_even(&self) -> bool {
        let sizes = || self.movable().map(|member| self.size[member]);
        let (least, most) = (sizes().min(), sizes().max());
        least
            .zip(most)
            .is_none_or(|(least, most)| least + 1 >= most)
    }

    fn find_unfair(&self) -> Option<(usize, usize)> {
        // Of each topic a partition of the member with the most, and how much that has.
        let mut largest = vec![(0, 0); self.readers.len()];
        for (place, owner) in self.owner.iter().enumerate() {
            let largest = &mut largest[self.table.places[place].topic];
            let size = owner.map_or(0, |owner| self.size[owner]);
            if size > largest.0 {
                *largest = (size, place);
            }
        }
        let mut members = self.movable().filter(|member| self.can_get_more(*member));
        members.find_map(|member| {
            let mut reads = self.table.reads[member].iter().map(|topic| largest[*topic]);
            let (_, place) = reads.find(|(most, _)| self.size[member] + 1 < *most)?;
            Some((member, place))
        })
    }

    fn can_get_more(&self, member: usize) -> bool {
        self.size[member] != self.most(&self.table.reads[member])
    }

    /// Sum of the differences between all pairs of members.
    fn balance_score(&self) -> usize {
        let mut sizes: Vec<usize> = self.movable().map(|member| self.size[member]).collect();
        sizes.sort();
        let mut below = 0;
        let differences = sizes.iter().enumerate().map(|(members, size)| {
            let difference = size * members - below;
            below += size;
            difference
        });
        differences.sum()
    }

    fn movable(&self) -> impl Iterator<Item = usize> {
        (0..self.size.len()).filter(|member| !self.fixed[*member])
    }

    /// Kafka has taken fixed members out of the map in which it looks.
    fn size_of(&self, member: usize) -> Result<usize, Exception> {
        if self.fixed[member] {
            Err(Exception::NullPointer)
        } else {
            Ok(self.size[member])
        }
    }

    /// How many partitions there are in these topics.
    fn most(&self, topics: &[usize]) -> usize {
        topics
            .iter()
            .map(|topic| self.table.topics[*topic].partitions)
            .sum()
    }

    fn can_be_reassigned(&self, place: usize) -> bool {
        self.readers[self.table.places[place].topic].len() > 1
    }
}
