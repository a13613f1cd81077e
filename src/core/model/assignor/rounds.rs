//! A rebalance over several rounds, as the cooperative protocol needs.

use super::{Assignor, Group, Report};

/// Runs the assignor until no partition is withheld, and returns the report of each round.
///
/// Between rounds the members rejoin with what they were assigned. Eager assignors take one round.
#[must_use]
pub fn rebalance(assignor: Assignor, mut group: Group) -> Vec<Report> {
    let mut rounds = vec![Report::of(assignor, &group)];
    while let Some(last) = rounds.last()
        && last.totals.withheld > 0
        && rounds.len() < ROUNDS_MAX
    {
        group = last.next(&group);
        rounds.push(Report::of(assignor, &group));
    }
    rounds
}

/// Two rounds suffice for every group that real clients can form. Other groups may never converge.
const ROUNDS_MAX: usize = 10;
