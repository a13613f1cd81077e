//! Finds the outages of a guarded step that have ended. One that lasts is a finding of the last copy.

use std::collections::{BTreeMap, BTreeSet};

use super::problem::{Fault, Problem, Status};
use crate::difference::meaning::TableFacts;
use crate::tables::controllers::is_quorum_lost;
use crate::tables::replicas::{Replicas, State};

pub fn problems(facts: TableFacts<'_>, last: &Replicas) -> impl Iterator<Item = Problem> {
    let (interruptions, [_, extras]) = (facts.interruptions, facts.extras);
    let mut ended = BTreeMap::<_, BTreeSet<_>>::new();
    for one in &last.partitions {
        let place = (one.topic.clone(), one.row.index);
        if let Some(state) = interruptions.partitions.get(&place)
            && State::of(&one.row) < Some(*state)
        {
            ended.entry(*state).or_default().insert(place);
        }
    }
    let partitions = ended
        .into_iter()
        .rev()
        .map(|(state, partitions)| Fault::Interrupted { state, partitions });
    let quorum = interruptions.has_lost_quorum && !is_quorum_lost(extras);
    let faults = partitions.chain(quorum.then_some(Fault::QuorumInterrupted));
    faults.map(|fault| Problem::new(Status::Worse, fault))
}
