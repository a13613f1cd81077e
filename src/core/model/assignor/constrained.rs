//! The sticky assignors where all members subscribe to the same topics. Source: ConstrainedAssignmentBuilder in
//! AbstractStickyAssignor.java.

use std::collections::{BTreeMap, VecDeque};

use super::indexed::{IndexedAssignment, IndexedGroup};
use super::sticky::Claims;
use super::{Exception, Why};

/// `order` lists the members in Java's map order, which decides who keeps an extra partition.
pub(super) fn assign(
    group: &IndexedGroup<'_>,
    order: &[usize],
    claims: &Claims,
) -> Result<Vec<IndexedAssignment>, Exception> {
    let racks = group.use_rack_awareness(order.iter().copied(), 0..group.total);
    let mut builder = Builder {
        group,
        claims,
        min_quota: group.total / order.len().max(1),
        max_quota: group.total.div_ceil(order.len().max(1)),
        over_min_quota: 0,
        over_min_quota_expected: group.total % order.len().max(1),
        under_min_quota: VecDeque::new(),
        exactly_min_quota: VecDeque::new(),
        size: vec![0; order.len()],
        revoked_from: vec![None; group.partitions.len()],
        assignments: Vec::with_capacity(group.total),
    };
    builder.assign_owned(order, racks);
    let mut kept: Vec<usize> =
        builder.assignments.iter().map(|assignment| assignment.partition).collect();
    let by_name: Vec<usize> = (0..group.topics.len()).collect();
    let all: Vec<usize> = (0..group.total).collect();
    let mut unassigned = group.unassigned(&all, &mut kept, &by_name);
    builder.sort_unfilled();
    if racks {
        unassigned = builder.assign_rack_aware(unassigned);
    }
    builder.assign_round_robin(unassigned)?;
    Ok(builder.assignments)
}

struct Builder<'t> {
    group: &'t IndexedGroup<'t>,
    claims: &'t Claims,
    /// Partitions per member, rounded down. `max_quota` is rounded up.
    min_quota: usize,
    max_quota: usize,
    /// Number of members above the minimum quota so far.
    over_min_quota: usize,
    over_min_quota_expected: usize,
    /// Members below the minimum quota.
    under_min_quota: VecDeque<usize>,
    /// Members at the minimum quota that may receive one more partition.
    exactly_min_quota: VecDeque<usize>,
    /// Number of partitions assigned to each member.
    size: Vec<usize>,
    /// For each partition, the member from which it was revoked.
    revoked_from: Vec<Option<usize>>,
    assignments: Vec<IndexedAssignment>,
}

impl Builder<'_> {
    /// Lets every member keep its owned partitions, up to its quota.
    fn assign_owned(&mut self, order: &[usize], racks: bool) {
        let mut owned: Vec<Vec<usize>> = vec![Vec::new(); order.len()];
        for (partition, owner) in self.claims.owner.iter().enumerate() {
            let Some(owner) = *owner else { continue };
            if racks && !self.group.rack_compatible(owner, partition) {
                self.revoked_from[partition] = Some(owner);
            } else if !self.claims.multiple_owners[partition] {
                owned[owner].push(partition);
            }
        }
        for member in order {
            let claimed = &mut owned[*member];
            let key = |partition: &usize| {
                let partition = self.group.partitions[*partition];
                (partition.number, partition.topic)
            };
            claimed.sort_by_key(key);
            let keeps = if claimed.len() < self.min_quota {
                self.under_min_quota.push_back(*member);
                claimed.len()
            } else if claimed.len() >= self.max_quota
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
            for partition in claimed.drain(keeps..) {
                self.revoked_from[partition] = Some(*member);
            }
            self.size[*member] = keeps;
            let keep = |partition| IndexedAssignment { partition, member: *member, why: Why::Kept };
            self.assignments.extend(claimed.drain(..).map(keep));
        }
    }

    /// Sorts the unfilled members by id. From this point Kafka no longer uses map order.
    fn sort_unfilled(&mut self) {
        let mut rank = vec![0; self.size.len()];
        for (at, member) in self.group.by_id().into_iter().enumerate() {
            rank[member] = at;
        }
        for queue in [&mut self.under_min_quota, &mut self.exactly_min_quota] {
            queue.make_contiguous().sort_by_key(|member| rank[*member]);
        }
    }

    /// Assigns partitions to members in a replica's rack, starting with the partitions that have
    /// the fewest such members. Returns the partitions that remain unassigned.
    fn assign_rack_aware(&mut self, mut unassigned: Vec<usize>) -> Vec<usize> {
        let mut members_per_rack: BTreeMap<&str, usize> = BTreeMap::new();
        for rack in (0..self.size.len()).filter_map(|member| self.group.rack(member)) {
            *members_per_rack.entry(rack).or_default() += 1;
        }
        let rack_local = |partition: &usize| -> usize {
            let racks = self.group.racks(*partition);
            let distinct =
                racks.iter().enumerate().filter(|(at, rack)| !racks[..*at].contains(rack));
            distinct.filter_map(|(_, rack)| members_per_rack.get(&**rack)).sum()
        };
        unassigned.sort_by_cached_key(rack_local);
        let mut next = 0;
        unassigned.retain(|partition| !self.assign_within_rack(*partition, &mut next));
        unassigned
    }

    /// Tries to assign the partition within a replica's rack, searching `under_min_quota` from
    /// `next`.
    fn assign_within_rack(&mut self, partition: usize, next: &mut usize) -> bool {
        let count = self.under_min_quota.len();
        let around = (0..count).map(|step| (*next + step) % count);
        let rack_local = |member: usize| self.group.rack_local(member, partition);
        if let Some(at) = around.into_iter().find(|at| rack_local(self.under_min_quota[*at])) {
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
            *next = next.checked_rem(self.under_min_quota.len()).unwrap_or_default();
            self.assign_to(partition, member, Why::Rack);
            return true;
        }
        let Some(at) = self.exactly_min_quota.iter().position(|member| rack_local(*member)) else {
            return false;
        };
        let member = self.exactly_min_quota[at];
        if self.size[member] + 1 == self.max_quota {
            self.exactly_min_quota.remove(at);
            self.one_more_over_min_quota();
        }
        self.assign_to(partition, member, Why::Rack);
        true
    }

    /// Fills members up to the minimum quota in turn, then distributes the remainder.
    fn assign_round_robin(&mut self, unassigned: Vec<usize>) -> Result<(), Exception> {
        for partition in unassigned {
            let below = self.under_min_quota.pop_front();
            let member = below.or_else(|| self.exactly_min_quota.pop_front());
            let member = member.ok_or(Exception::IllegalState)?;
            self.assign_to(partition, member, Why::Balanced);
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
        if self.under_min_quota.iter().all(done) { Ok(()) } else { Err(Exception::IllegalState) }
    }

    /// Counts a member above the minimum quota. Once enough are, all other members are full.
    fn one_more_over_min_quota(&mut self) {
        self.over_min_quota += 1;
        if self.over_min_quota == self.over_min_quota_expected {
            self.exactly_min_quota.clear();
        }
    }

    fn assign_to(&mut self, partition: usize, member: usize, why: Why) {
        let why = match self.revoked_from[partition] {
            _ if self.claims.multiple_owners[partition] => Why::Moved,
            Some(from) if from == member => Why::Kept,
            Some(_) => Why::Moved,
            None => why,
        };
        self.size[member] += 1;
        self.assignments.push(IndexedAssignment { partition, member, why });
    }
}
