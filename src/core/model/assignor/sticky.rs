//! The `sticky` and `cooperative-sticky` assignors: resolves ownership and selects the algorithm.
//!
//! Source: AbstractStickyAssignor.java, StickyAssignor.java, CooperativeStickyAssignor.java.

use std::collections::BTreeSet;

use super::indexed::{IndexedAssignment, IndexedGroup};
use super::{Exception, Why, constrained, general};

pub(super) fn assign(
    group: &IndexedGroup<'_>,
    cooperative: bool,
) -> Result<Vec<IndexedAssignment>, Exception> {
    let order = group.in_map_order();
    let claims = Claims::of(group, &order, cooperative);
    let mut assignments = if all_subscriptions_equal(group, &order) {
        constrained::assign(group, &order, &claims)?
    } else {
        let mut assignments = general::assign(group, &order, &claims)?;
        mark_transfers(group, &mut assignments);
        assignments
    };
    if cooperative {
        for assignment in assignments.iter_mut().filter(|assignment| assignment.why == Why::Moved) {
            assignment.why = Why::Withheld;
        }
    }
    Ok(assignments)
}

/// Partition ownership after conflicting claims are resolved.
pub(super) struct Claims {
    /// Owner of each partition.
    pub(super) owner: Vec<Option<usize>>,
    /// Whether two members of one generation claimed the partition. Neither keeps it.
    pub(super) multiple_owners: Vec<bool>,
    /// Generation of each member's claims.
    pub(super) generation: Vec<i32>,
    /// Highest generation that the assignor instance has seen.
    pub(super) max_generation: i32,
}

impl Claims {
    fn of(group: &IndexedGroup<'_>, order: &[usize], cooperative: bool) -> Self {
        let generation = group.members.iter().map(|member| {
            // The cooperative assignor prefers the subscription's generation to the user data's.
            if cooperative && member.subscription_generation >= 0 {
                member.subscription_generation
            } else {
                member.generation.max(-1)
            }
        });
        let generation: Vec<i32> = generation.collect();
        let mut claims = Self {
            owner: vec![None; group.partitions.len()],
            multiple_owners: vec![false; group.partitions.len()],
            max_generation: generation.iter().copied().fold(group.generation_seen, i32::max),
            generation,
        };
        let mut last_to_claim: Vec<Option<usize>> = vec![None; group.partitions.len()];
        for member in order {
            for partition in &group.claims[*member] {
                let Some(other) = last_to_claim[*partition] else {
                    last_to_claim[*partition] = Some(*member);
                    claims.owner[*partition] = Some(*member);
                    continue;
                };
                // Kafka uses the other member's subscription, even if its user data differs.
                let theirs = group.members[other].subscription_generation.max(-1);
                let mine = claims.generation[*member];
                if mine < theirs {
                    continue;
                }
                last_to_claim[*partition] = Some(*member);
                claims.multiple_owners[*partition] |= mine == theirs;
                claims.owner[*partition] = (mine > theirs).then_some(*member);
            }
        }
        claims
    }
}

/// Whether all members subscribe to the same topics. Like Kafka, this overlooks leading members
/// with an empty subscription, which then receive partitions.
fn all_subscriptions_equal(group: &IndexedGroup<'_>, order: &[usize]) -> bool {
    let mut first: BTreeSet<&str> = BTreeSet::new();
    for member in order {
        let topics = &group.members[*member].topics;
        if first.is_empty() {
            first.extend(topics.iter().map(|topic| &**topic));
        } else if topics.len() != first.len()
            || !topics.iter().all(|topic| first.contains(&**topic))
        {
            return false;
        }
    }
    true
}

/// Marks a partition as moved if only other members claim it, in any generation.
fn mark_transfers(group: &IndexedGroup<'_>, assignments: &mut [IndexedAssignment]) {
    let mut claimants: Vec<Vec<usize>> = vec![Vec::new(); group.partitions.len()];
    for (member, claims) in group.claims.iter().enumerate() {
        for partition in claims {
            claimants[*partition].push(member);
        }
    }
    for assignment in assignments {
        let claimants = &claimants[assignment.partition];
        if claimants.contains(&assignment.member) {
            assignment.why = Why::Kept;
        } else if !claimants.is_empty() {
            assignment.why = Why::Moved;
        }
    }
}
