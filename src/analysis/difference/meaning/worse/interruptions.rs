//! Finds the outages of a guarded step that have ended. One that lasts is a finding of the last copy.

use std::collections::{BTreeMap, BTreeSet};

use super::problem::{Fault, Problem, Status};
use crate::difference::changes::history::Interruption;
use crate::difference::meaning::TableFacts;
use crate::tables::controllers::is_quorum_lost;
use crate::tables::replicas::{Replicas, State};

pub fn problems(facts: TableFacts<'_>, last: &Replicas) -> impl Iterator<Item = Problem> {
    let (interruptions, [_, extras]) = (facts.interruptions, facts.extras);
    let mut ended = BTreeMap::<_, BTreeSet<_>>::new();
    for one in &last.partitions {
        let place = (one.topic.clone(), one.row.index);
        if let Some(&outage @ (_, state)) = interruptions.partitions.get(&place)
            && state.is_worse_than(State::of(&one.row))
        {
            ended.entry(outage).or_default().insert(place);
        }
    }
    let partitions = ended.into_iter().rev().map(|((kind, state), partitions)| {
        Problem::new(status_of(kind), Fault::Interrupted { state, partitions })
    });
    let quorum = interruptions.quorum.filter(|_| !is_quorum_lost(extras));
    partitions.chain(quorum.map(|kind| {
        let is_certain = kind != Interruption::Suspected;
        Problem::new(status_of(kind), Fault::QuorumInterrupted { is_certain })
    }))
}

const fn status_of(interruption: Interruption) -> Status {
    match interruption {
        Interruption::Unavoidable => Status::Changed,
        Interruption::Suspected => Status::Unknown,
        Interruption::Avoidable => Status::Worse,
    }
}
