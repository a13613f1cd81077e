//! The sticky assignors where members subscribe to different topics. Source: GeneralAssignmentBuilder in
//! AbstractStickyAssignor.java.

use std::collections::BTreeMap;

use super::indexed::{IndexedAssignment, IndexedGroup, IndexedTopic};
use super::sticky::Claims;
use super::{Exception, java};

/// `order` lists the members in Java's map order.
pub(super) fn assign(
    group: &IndexedGroup<'_>,
    order: &[usize],
    claims: &Claims,
) -> Result<Vec<IndexedAssignment>, Exception> {
    let subscribers = group.subscribers(order).into_iter();
    let subscribers =
        subscribers.map(|subscribers| subscribers.into_iter().map(|at| order[at]).collect());
    let mut builder = Builder {
        group,
        subscribers: subscribers.collect(),
        rank: vec![0; order.len()],
        previous: previous_owners(group, order, claims),
        owner: claims.owner.clone(),
        size: vec![0; order.len()],
        fixed: vec![false; order.len()],
        moved: vec![None; group.partitions.len()],
        moves: BTreeMap::new(),
        balanced: None,
        imbalance: None,
    };
    for (at, member) in group.by_id().into_iter().enumerate() {
        builder.rank[member] = at;
    }
    let racks = group.use_rack_awareness(order.iter().copied(), 0..group.total);
    let revocation_required = builder.revoke(racks);
    let initializing = builder.size.iter().all(|size| *size == 0);
    let (mut all, mut unassigned) = builder.partitions();
    builder.assign_free(&unassigned, racks);
    builder.fix_assignments();
    all.retain(|partition| builder.can_be_reassigned(*partition));
    unassigned.retain(|partition| builder.can_be_reassigned(*partition));
    let before = (builder.owner.clone(), builder.size.clone(), builder.balance_score());
    if !revocation_required {
        builder.perform_reassignments(&unassigned)?;
    }
    let moved = builder.perform_reassignments(&all)?;
    if moved && !initializing && builder.balance_score() >= before.2 {
        (builder.owner, builder.size, _) = before;
    }
    let owners = builder.owner.iter().enumerate();
    let assignments = owners.filter_map(|(partition, owner)| {
        Some(IndexedGroup::assignment(partition, (*owner)?, claims.owner[partition]))
    });
    Ok(assignments.collect())
}

/// Returns each partition's latest claimant from an older generation, which may get it back.
fn previous_owners(
    group: &IndexedGroup<'_>,
    order: &[usize],
    claims: &Claims,
) -> Vec<Option<usize>> {
    let mut previous: Vec<Option<usize>> = vec![None; group.partitions.len()];
    let generation = |member: usize| claims.generation[member];
    for member in order.iter().filter(|member| generation(**member) < claims.max_generation) {
        for partition in &group.claims[*member] {
            let known = &mut previous[*partition];
            if known.is_none_or(|known| generation(known) < generation(*member)) {
                *known = Some(*member);
            }
        }
    }
    previous
}

struct Builder<'t> {
    group: &'t IndexedGroup<'t>,
    /// Subscribers of each topic, in map order.
    subscribers: Vec<Vec<usize>>,
    /// Position of each member when sorted by id.
    rank: Vec<usize>,
    previous: Vec<Option<usize>>,
    owner: Vec<Option<usize>>,
    size: Vec<usize>,
    /// Members whose partitions cannot move.
    fixed: Vec<bool>,
    /// Original and current owner of each moved partition.
    moved: Vec<Option<(usize, usize)>>,
    /// Moved partitions by topic, source and destination.
    moves: BTreeMap<(usize, usize, usize), java::HashSet<usize>>,
    /// Cached result of `is_balanced`, cleared when a partition moves.
    balanced: Option<bool>,
    /// The last imbalance found: a member, and a partition whose owner has at least two more. It
    /// usually survives a move, and rechecking it is faster than a new search.
    imbalance: Option<(usize, usize)>,
}

impl Builder<'_> {
    /// Revokes partitions that are unsubscribed or outside the owner's rack. Returns whether any
    /// were.
    fn revoke(&mut self, racks: bool) -> bool {
        let mut dropped = false;
        for (partition, owner) in self.owner.iter_mut().enumerate() {
            let Some(member) = *owner else { continue };
            let topic = self.group.partitions[partition].topic;
            let subscribed = self.group.subscriptions[member].binary_search(&topic).is_ok();
            if subscribed && (!racks || self.group.rack_compatible(member, partition)) {
                self.size[member] += 1;
            } else {
                dropped = true;
                *owner = None;
            }
        }
        dropped
    }

    /// Returns all partitions and the unassigned ones, topics with the fewest subscribers first.
    fn partitions(&self) -> (Vec<usize>, Vec<usize>) {
        let mut topics: Vec<usize> = (0..self.group.topics.len()).collect();
        topics.sort_by_key(|topic| self.subscribers[*topic].len());
        let mut rank = vec![0; topics.len()];
        for (at, topic) in topics.iter().enumerate() {
            rank[*topic] = at;
        }
        let rows = topics.iter().map(|topic| &self.group.topics[*topic]);
        let all: Vec<usize> = rows.flat_map(IndexedTopic::partitions).collect();
        let mut kept: Vec<usize> =
            (0..self.owner.len()).filter(|partition| self.owner[*partition].is_some()).collect();
        let unassigned = self.group.unassigned(&all, &mut kept, &rank);
        (all, unassigned)
    }

    /// Assigns each partition to its least loaded subscriber. With `racks`, a rack-aware pass runs
    /// first.
    fn assign_free(&mut self, unassigned: &[usize], racks: bool) {
        let mut left = unassigned.to_vec();
        for rack_compatible in [true, false].into_iter().skip(usize::from(!racks)) {
            left.retain(|partition| {
                let eligible =
                    |member| !rack_compatible || self.group.rack_compatible(member, *partition);
                let least = self.least_loaded(*partition, eligible);
                if let Some(member) = least {
                    self.owner[*partition] = Some(member);
                    self.size[member] += 1;
                }
                least.is_none()
            });
        }
    }

    /// Excludes from balancing the members that can neither gain nor lose a partition.
    fn fix_assignments(&mut self) {
        for (member, subscriptions) in self.group.subscriptions.iter().enumerate() {
            self.fixed[member] = self.size[member] >= self.partition_count(subscriptions);
        }
        for (partition, owner) in self.owner.iter().enumerate() {
            if let Some(owner) = owner.filter(|_| self.can_be_reassigned(partition)) {
                self.fixed[owner] = false;
            }
        }
    }

    /// Moves the listed partitions until the balance stops improving. Returns whether any moved.
    fn perform_reassignments(&mut self, partitions: &[usize]) -> Result<bool, Exception> {
        let mut any = false;
        // Every pass improves the balance unless the claims are malformed. Kafka may then loop
        // forever, so the number of passes is bounded here.
        for _ in 0..=partitions.len() {
            let mut moved = false;
            for partition in partitions {
                if self.is_balanced() {
                    break;
                }
                let Some(owner) = self.owner[*partition] else {
                    continue;
                };
                if let Some(previous) = self.previous[*partition]
                    && self.size[owner] > self.size_of(previous)? + 1
                {
                    self.reassign(*partition, owner, previous);
                    moved = true;
                    continue;
                }
                let least = self.least_loaded(*partition, |member| !self.fixed[member]);
                if let Some(least) = least.filter(|least| self.size[owner] > self.size[*least] + 1)
                {
                    self.reassign(*partition, owner, least);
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

    /// Returns the eligible subscriber with the fewest partitions. Ties go to the lowest id.
    fn least_loaded(&self, partition: usize, eligible: impl Fn(usize) -> bool) -> Option<usize> {
        let subscribers = self.subscribers[self.group.partitions[partition].topic].iter().copied();
        let subscribers = subscribers.filter(|member| eligible(*member));
        subscribers.min_by_key(|member| (self.size[*member], self.rank[*member]))
    }

    /// Moves the partition or, for stickiness, undoes an opposite move within the same topic.
    fn reassign(&mut self, partition: usize, owner: usize, to: usize) {
        let topic = self.group.partitions[partition].topic;
        let from = self.moved[partition].map_or(owner, |(source, _)| source);
        let returning = self.moves.get(&(topic, to, from)).and_then(java::HashSet::first);
        let partition = returning.unwrap_or(partition);
        let owner = self.owner[partition].replace(to).unwrap_or(owner);
        self.size[owner] -= 1;
        self.size[to] += 1;
        let mut source = owner;
        if let Some((first, last)) = self.moved[partition].take() {
            let movement = (topic, first, last);
            if let Some(partitions) = self.moves.get_mut(&movement) {
                partitions.remove(partition);
                if partitions.is_empty() {
                    self.moves.remove(&movement);
                }
            }
            source = first;
        }
        if source != to {
            let number = self.group.partitions[partition].number;
            let hash = java::partition_hash(self.group.topics[topic].name, number);
            self.moved[partition] = Some((source, to));
            self.moves.entry((topic, source, to)).or_default().insert(hash, partition);
        }
        self.balanced = None;
    }

    fn is_balanced(&mut self) -> bool {
        if let Some(balanced) = self.balanced {
            return balanced;
        }
        let still_imbalanced = |(member, partition): &(usize, usize)| {
            let owner = self.owner[*partition];
            self.can_get_more(*member)
                && owner.is_some_and(|owner| self.size[*member] + 1 < self.size[owner])
        };
        if !self.imbalance.as_ref().is_some_and(still_imbalanced) {
            self.imbalance = if self.is_even() { None } else { self.find_imbalance() };
        }
        self.balanced = Some(self.imbalance.is_none());
        self.imbalance.is_none()
    }

    fn is_even(&self) -> bool {
        let sizes = || self.movable().map(|member| self.size[member]);
        let (least, most) = (sizes().min(), sizes().max());
        least.zip(most).is_none_or(|(least, most)| least + 1 >= most)
    }

    fn find_imbalance(&self) -> Option<(usize, usize)> {
        // For each topic, the load of its most loaded owner and one of that owner's partitions.
        let mut largest = vec![(0, 0); self.subscribers.len()];
        for (partition, owner) in self.owner.iter().enumerate() {
            let largest = &mut largest[self.group.partitions[partition].topic];
            let size = owner.map_or(0, |owner| self.size[owner]);
            if size > largest.0 {
                *largest = (size, partition);
            }
        }
        let mut members = self.movable().filter(|member| self.can_get_more(*member));
        members.find_map(|member| {
            let mut subscriptions =
                self.group.subscriptions[member].iter().map(|topic| largest[*topic]);
            let (_, partition) = subscriptions.find(|(most, _)| self.size[member] + 1 < *most)?;
            Some((member, partition))
        })
    }

    fn can_get_more(&self, member: usize) -> bool {
        self.size[member] != self.partition_count(&self.group.subscriptions[member])
    }

    /// Sums the load differences of all pairs of members. Lower is better.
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

    /// Returns a member's load. Kafka throws for a fixed member, which it has removed from its map.
    fn size_of(&self, member: usize) -> Result<usize, Exception> {
        if self.fixed[member] { Err(Exception::NullPointer) } else { Ok(self.size[member]) }
    }

    /// Returns the total number of partitions of `topics`.
    fn partition_count(&self, topics: &[usize]) -> usize {
        topics.iter().map(|topic| self.group.topics[*topic].partition_count).sum()
    }

    fn can_be_reassigned(&self, partition: usize) -> bool {
        self.subscribers[self.group.partitions[partition].topic].len() > 1
    }
}
