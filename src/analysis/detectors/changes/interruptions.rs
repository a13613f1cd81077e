//! Finds the outages of a step that have ended, and the stretches without evidence. An outage that lasts is a finding of the last copy.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::copy::Tool;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;

use super::problem::{CONTROLLER_UNSTABLE, Fault, Problem, Status};
use crate::answer::System;
use crate::detectors::changes::TableFacts;
use crate::evidence::changes::gaps::Sign;
use crate::evidence::changes::interruptions::{Interruption, Interruptions};
use crate::evidence::controllers::{Controllers, is_quorum_lost};
use crate::evidence::replicas::{Replicas, State};
use crate::keys;

/// `restarted` has the brokers with a sign of a restart in the last copy.
pub fn problems(
    facts: TableFacts<'_>,
    [first, last]: [&Replicas; 2],
    restarted: impl Iterator<Item = u32>,
) -> Vec<Problem> {
    let (mut interruptions, [_, extras]) = (facts.interruptions.clone(), facts.extras);
    interruptions
        .restarted
        .extend(restarted.map(|id| id.to_string()));
    let former = BTreeMap::from_iter(first.partitions.iter().map(|one| (one.place(), one)));
    let pairs = last
        .partitions
        .iter()
        .filter_map(|one| Some([*former.get(&one.place())?, one]));
    interruptions.add_elections(&Vec::from_iter(pairs));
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
    // A lost quorum explains why the tools did not answer.
    let quorum = match interruptions.quorum {
        _ if is_quorum_lost(extras) => None,
        Some(kind) => {
            let is_certain = kind != Interruption::Suspected;
            Some(Problem::new(
                status_of(kind),
                Fault::QuorumInterrupted { is_certain },
            ))
        }
        None => gap(facts, first, &interruptions),
    };
    partitions
        .chain(quorum)
        .chain(restarted_again(interruptions.stops.clone(), System::Kafka))
        .chain(down_together(&interruptions))
        .chain(unstable_controller(
            interruptions.controller_changes.into(),
            u64_of(interruptions.restarted.len()),
        ))
        .collect()
}

/// A gap is only a change to review if the restart of one node explains it, or if other tools have shown the cluster meanwhile.
fn gap(facts: TableFacts<'_>, first: &Replicas, interruptions: &Interruptions) -> Option<Problem> {
    let (gap, [extras, _]) = (facts.gaps.worst()?, facts.extras);
    let is_broker = |id: &&String| id.parse().is_ok_and(|id| first.brokers.contains(&id));
    let (nodes, brokers) = (
        interruptions.restarted.len(),
        interruptions.restarted.iter().filter(is_broker).count(),
    );
    let is_too_small =
        first.brokers.len() == 1 || Controllers::of(extras).is_some_and(|all| all.is_too_small());
    // A lost quorum does not block the groups.
    let was_cut_off = gap.sign != Sign::IdleLog
        && facts.gaps.were_groups_late
        && extras.depends_on_one_broker()
        && (nodes, brokers) == (1, 1);
    let was_watched = gap.sign == Sign::Unanswered(Tool::Groups) && !extras.uses_exec();
    let status = match is_too_small && brokers <= 1 || was_cut_off || was_watched {
        true => Status::Changed,
        false => Status::Unknown,
    };
    Some(Problem::new(status, Fault::Gap(gap)))
}

pub fn down_together(interruptions: &Interruptions) -> Option<Problem> {
    let brokers = interruptions.unexplained_brokers()?.clone();
    Some(Problem::new(Status::Worse, Fault::DownTogether(brokers)))
}

/// Each restart explains one change of the active controller, and its election can need a second round.
pub fn unstable_controller(changes: u64, restarts: u64) -> Option<Problem> {
    let message = Message::new(keys::WORSE_CONTROLLER_UNSTABLE).with("count", changes);
    (changes > restarts.max(1) + 1).then(|| {
        Problem::new(
            Status::Changed,
            Fault::Change {
                code: CONTROLLER_UNSTABLE,
                message,
            },
        )
    })
}

/// `stops` says how often each broker has gone down.
pub fn restarted_again(
    stops: BTreeMap<String, u32>,
    system: System,
) -> impl Iterator<Item = Problem> {
    let repeated = stops.into_iter().filter(|(_, count)| *count > 1);
    repeated.map(move |(id, count)| {
        Problem::new(Status::Worse, Fault::RestartedAgain { id, count, system })
    })
}

const fn status_of(interruption: Interruption) -> Status {
    match interruption {
        Interruption::Unavoidable => Status::Changed,
        Interruption::Suspected => Status::Unknown,
        Interruption::Avoidable => Status::Worse,
    }
}
