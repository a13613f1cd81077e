//! `sticky` and `cooperative-sticky`: who owned what, and which of the two algorithms goes on from there.
//! Source: AbstractStickyAssignor.java, StickyAssignor.java, CooperativeStickyAssignor.java.

use std::collections::BTreeSet;

use super::table::{Seat, Table};
use super::{Exception, Why, constrained, general};

pub(super) fn assign(table: &Table<'_>, cooperative: bool) -> Result<Vec<Seat>, Exception> {
    let line = table.as_mapped();
    let claims = Claims::of(table, &line, cooperative);
    let mut seats = if equal(table, &line) {
        constrained::assign(table, &line, &claims)?
    } else {
        let mut seats = general::assign(table, &line, &claims)?;
        mark_transfers(table, &mut seats);
        seats
    };
    if cooperative {
        for seat in seats.iter_mut().filter(|seat| seat.why == Why::Moved) {
            seat.why = Why::Withheld;
        }
    }
    Ok(seats)
}

/// What is left of the members' claims when clashes are settled.
pub(super) struct Claims {
    /// Of each place.
    pub(super) owner: Vec<Option<usize>>,
    /// Places that two members of one generation claimed: neither keeps them.
    pub(super) multiple_owners: Vec<bool>,
    /// Of each member, in which it owned what it claims.
    pub(super) generation: Vec<i32>,
    /// The highest generation that the assignor ever met.
    pub(super) max_generation: i32,
}

impl Claims {
    fn of(table: &Table<'_>, line: &[usize], cooperative: bool) -> Self {
        let generation = table.members.iter().map(|member| {
            // The cooperative one looks into the subscription first, and only then into its user data.
            if cooperative && member.subscription_generation >= 0 {
                member.subscription_generation
            } else {
                member.generation.max(-1)
            }
        });
        let generation: Vec<i32> = generation.collect();
        let mut claims = Self {
            owner: vec![None; table.places.len()],
            multiple_owners: vec![false; table.places.len()],
            max_generation: generation
                .iter()
                .copied()
                .fold(table.generation_seen, i32::max),
            generation,
        };
        let mut last_to_claim: Vec<Option<usize>> = vec![None; table.places.len()];
        for member in line {
            for place in &table.claims[*member] {
                let Some(other) = last_to_claim[*place] else {
                    last_to_claim[*place] = Some(*member);
                    claims.owner[*place] = Some(*member);
                    continue;
                };
                // Kafka compares with the other's subscription, also where its user data says otherwise.
                let theirs = table.members[other].subscription_generation.max(-1);
                let mine = claims.generation[*member];
                if mine < theirs {
                    continue;
                }
                last_to_claim[*place] = Some(*member);
                claims.multiple_owners[*place] |= mine == theirs;
                claims.owner[*place] = Some(*member).filter(|_| mine > theirs);
            }
        }
        claims
    }
}

/// Whether all members subscribe to the same topics, as Kafka sees it: members without topics that come
/// first are not noticed, and get partitions that they never asked for.
fn equal(table: &Table<'_>, line: &[usize]) -> bool {
    let mut first: BTreeSet<&str> = BTreeSet::new();
    for member in line {
        let topics = &table.members[*member].topics;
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

/// A partition changes hands if its member does not list it and somebody else does, outdated or not.
fn mark_transfers(table: &Table<'_>, seats: &mut [Seat]) {
    let mut claimants: Vec<Vec<usize>> = vec![Vec::new(); table.places.len()];
    for (member, claims) in table.claims.iter().enumerate() {
        for place in claims {
            claimants[*place].push(member);
        }
    }
    for seat in seats {
        let claimants = &claimants[seat.place];
        if claimants.contains(&seat.member) {
            seat.why = Why::Kept;
        } else if !claimants.is_empty() {
            seat.why = Why::Moved;
        }
    }
}
