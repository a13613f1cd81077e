//! The sticky assignors where all members subscribe to the same topics. Source: ConstrainedAssignmentBuilder in
//! AbstractStickyAssignor.java.

use std::collections::BTreeMap;
use std::collections::VecDeque;

use super::sticky::Claims;
use super::table::{Seat, Table};
use super::{Exception, Why};

/// `line`: the members as Java's map gives them. Of several that could keep one more than the minimum, the first do.
pub(super) fn assign(
    table: &Table<'_>,
    line: &[usize],
    claims: &Claims,
) -> Result<Vec<Seat>, Exception> {
    let racks = table.racks_matter(line.iter().copied(), 0..table.total);
    let mut builder = Builder {
        table,
        claims,
        min_quota: table.total / line.len().max(1),
        max_quota: table.total.div_ceil(line.len().max(1)),
        over_min_quota: 0,
        over_min_quota_expected: table.total % line.len().max(1),
        under_min_quota: VecDeque::new(),
        exactly_min_quota: VecDeque::new(),
        size: vec![0; line.len()],
        released: vec![None; table.places.len()],
        seats: Vec::with_capacity(table.total),
    };
    builder.assign_owned(line, racks);
    let mut kept: Vec<usize> = builder.seats.iter().map(|seat| seat.place).collect();
    let by_name: Vec<usize> = (0..table.topics.len()).collect();
    let all: Vec<usize> = (0..table.total).collect();
    let mut free = table.free(&all, &mut kept, &by_name);
    builder.sort_unfilled();
    if racks {
        free = builder.assign_rack_aware(free);
    }
    builder.assign_round_robin(free)?;
    Ok(builder.seats)
}

struct Builder<'t> {
    table: &'t Table<'t>,
    claims: &'t Claims,
    /// Shares differ by one at most.
    min_quota: usize,
    max_quota: usize,
    /// How many members have more than the minimum, and how many should.
    over_min_quota: usize,
    over_min_quota_expected: usize,
    /// Members with less than the minimum.
    under_min_quota: VecDeque<usize>,
    /// Members with just the minimum, which may get one more.
    exactly_min_quota: VecDeque<usize>,
    /// What each member has.
    size: Vec<usize>,
    /// Of each place who had to give it up.
    released: Vec<Option<usize>>,
    seats: Vec<Seat>,
}

impl Builder<'_> {
    /// Every member keeps what it owns, up to its share.
    fn assign_owned(&mut self, line: &[usize], racks: bool) {
        let mut owned: Vec<Vec<usize>> = vec![Vec::new(); line.len()];
        for (place, owner) in self.claims.owner.iter().enumerate() {
            let Some(owner) = *owner else { continue };
            if racks && !self.table.near(owner, place) {
                self.released[place] = Some(owner);
            } else if !self.claims.multiple_owners[place] {
                owned[owner].push(place);
            }
        }
        for member in line {
            let mine = &mut owned[*member];
            let key = |place: &usize| {
                let place = self.table.places[*place];
                (place.number, place.topic)
            };
            mine.sort_by_key(|left| key(left));
            let keeps = if mine.len() < self.min_quota {
                self.under_min_quota.push_back(*member);
                mine.len()
            } else if mine.len() >= self.max_quota
                && self.over_min_quota < self.over_min_quota_expected
            {
                self.one_more_over_min_quota();
                self.max_quota
            } else {
                if self.over_min_quota < self.over_min_quota_expected {
                    self.exactly_min_quota.push_back(*member);
                }
                self.min_quota
            };
            for place in mine.drain(keeps..) {
                self.released[place] = Some(*member);
            }
            self.size[*member] = keeps;
            let keep = |place| Seat {
                place,
                member: *member,
                why: Why::Kept,
            };
            self.seats.extend(mine.drain(..).map(keep));
        }
    }

    /// So far members were taken in the order of Java's map; from here on Kafka goes by their ids.
    fn sort_unfilled(&mut self) {
        let mut rank = vec![0; self.size.len()];
        for (at, member) in self.table.by_id().into_iter().enumerate() {
            rank[member] = at;
        }
        for queue in [&mut self.under_min_quota, &mut self.exactly_min_quota] {
            let mut members = Vec::from(std::mem::take(queue));
            members.sort_by(|left, right| rank[*left].cmp(&rank[*right]));
            *queue = members.into();
        }
    }

    /// First to members beside a replica, beginning with the partitions that the fewest are beside of.
    /// Returns what is left.
    fn assign_rack_aware(&mut self, mut free: Vec<usize>) -> Vec<usize> {
        let mut residents: BTreeMap<&str, usize> = BTreeMap::new();
        for rack in (0..self.size.len()).filter_map(|member| self.table.rack(member)) {
            *residents.entry(rack).or_default() += 1;
        }
        let beside = |place: &usize| -> usize {
            let racks = self.table.racks(*place);
            let distinct = racks
                .iter()
                .enumerate()
                .filter(|(at, rack)| !racks[..*at].contains(rack));
            distinct
                .filter_map(|(_, rack)| residents.get(&**rack))
                .sum()
        };
        free.sort_by_key(|left| beside(left));
        let mut next = 0;
        free.retain(|place| !self.give_to_neighbour(*place, &mut next));
        free
    }

    /// `next`: where among the members with less than the minimum the search begins.
    fn give_to_neighbour(&mut self, place: usize, next: &mut usize) -> bool {
        let count = self.under_min_quota.len();
        let around = (0..count).map(|step| (*next + step) % count);
        let beside = |member: usize| self.table.beside(member, place);
        if let Some(at) = around
            .into_iter()
            .find(|at| beside(self.under_min_quota[*at]))
        {
            let member = self.under_min_quota[at];
            *next = at + 1;
            if self.size[member] + 1 >= self.min_quota {
                self.under_min_quota.remove(at);
                *next = at;
                if self.size[member] + 1 < self.max_quota
                    && self.over_min_quota < self.over_min_quota_expected
                {
                    self.exactly_min_quota.push_back(member);
                }
            }
            *next = next
                .checked_rem(self.under_min_quota.len())
                .unwrap_or_default();
            self.give(place, member, Why::Rack);
            return true;
        }
        let Some(at) = self
            .exactly_min_quota
            .iter()
            .position(|member| beside(*member))
        else {
            return false;
        };
        let member = self.exactly_min_quota[at];
        if self.size[member] + 1 == self.max_quota {
            self.exactly_min_quota.remove(at);
            self.one_more_over_min_quota();
        }
        self.give(place, member, Why::Rack);
        true
    }

    /// Round the members with less than the minimum, then one each to those that may have one more.
    fn assign_round_robin(&mut self, free: Vec<usize>) -> Result<(), Exception> {
        for place in free {
            let below = self.under_min_quota.pop_front();
            let member = below.or_else(|| self.exactly_min_quota.pop_front());
            let member = member.ok_or(Exception::IllegalState)?;
            self.give(place, member, Why::Balanced);
            if self.size[member] == self.min_quota {
                self.exactly_min_quota.push_back(member);
                continue;
            }
            if below.is_some() {
                self.under_min_quota.push_back(member);
            }
            if self.size[member] == self.max_quota {
                self.one_more_over_min_quota();
            }
        }
        let done = |member: &usize| {
            self.over_min_quota == self.over_min_quota_expected
                && self.size[*member] == self.min_quota
        };
        if self.under_min_quota.iter().all(done) {
            Ok(())
        } else {
            Err(Exception::IllegalState)
        }
    }

    /// When as many members as should have more than the minimum, the others are done.
    fn one_more_over_min_quota(&mut self) {
        self.over_min_quota += 1;
        if self.over_min_quota == self.over_min_quota_expected {
            self.exactly_min_quota.clear();
        }
    }

    fn give(&mut self, place: usize, member: usize, why: Why) {
        let why = match self.released[place] {
            _ if self.claims.multiple_owners[place] => Why::Moved,
            Some(from) if from == member => Why::Kept,
            Some(_) => Why::Moved,
            None => why,
        };
        self.size[member] += 1;
        self.seats.push(Seat { place, member, why });
    }
}
