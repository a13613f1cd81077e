//! Finds the outages of a step that have ended, and the stretches without evidence. An outage that lasts is a finding of the last snapshot.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_input::copy::Tool;
use orrery_measure::answer::System;
use orrery_model::base::cast::{u32_of, u64_of};
use orrery_model::base::collect::Collect;
use orrery_model::base::duration;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::api::offsets_topic::OFFSETS_TOPIC;

use crate::detectors::changes::{TableFacts, places};
use crate::evidence::changes::gaps::Sign;
use crate::evidence::changes::interruptions::{Interruption, Interruptions};
use crate::evidence::controllers::{Controllers, METADATA_TOPIC, is_quorum_lost};
use crate::evidence::replicas::{Replicas, State};
use crate::ignore::Field;
use crate::keys;
use crate::problem::{Problem, Standing};
use crate::registry::{self, Kind};
use crate::wording::{listed, listed_partitions, utc_time};

/// `restarted` has the brokers with a sign of a restart in the last snapshot.
pub fn problems(
    facts: TableFacts<'_>,
    [first, last]: [&Replicas; 2],
    restarted: impl Iterator<Item = u32>,
) -> Vec<Problem> {
    let (mut interruptions, [_, extras]) = (facts.interruptions.clone(), facts.extras);
    interruptions.restarted.extend(restarted.map(|id| id.to_string()));
    let former = first.partitions.iter().map(|one| (one.place(), one)).into_map();
    let pairs = last.partitions.iter().filter_map(|one| Some([*former.get(&one.place())?, one]));
    interruptions.add_elections(&Vec::from_iter(pairs));
    // A comparison does not know whether the step was meant to restart that broker once more.
    if let Some(earlier) = facts
        .earlier
        .filter(|one| !facts.is_guarded && one.extras.has_all_topics && extras.has_all_topics)
    {
        let oldest = earlier.tables().map(|tables| Replicas::of(tables, earlier.extras));
        oldest.iter().chain([first, last]).for_each(|replicas| interruptions.add_leaders(replicas));
    }
    let deposed = interruptions
        .deposed
        .iter()
        .map(u32::to_string)
        .filter(|id| interruptions.stops.get(id) < Some(&2))
        .map(|id| {
            let standing = if facts.is_guarded { Standing::Worse } else { Standing::Unknown };
            Problem::of(registry::RESTARTED_AGAIN, standing, keys::WORSE_DEPOSED)
                .with_broker(&id)
                .headed(keys::WORSE_RESTARTED)
        });
    let has_proof =
        !interruptions.deposed.is_empty() || interruptions.stops.values().any(|count| *count > 1);
    let relapsed = interruptions.unexplained_relapses().filter(|_| !has_proof).map(|count| {
        let ids = listed(&interruptions.restarted);
        let problem =
            Problem::of(registry::RESTARTED_AGAIN, Standing::Unknown, keys::WORSE_RELAPSED_REASON);
        problem
            .with("items", ids)
            .with("count", u64_of(count))
            .headed(keys::WORSE_RELAPSED)
            .about_each(Field::Broker, interruptions.restarted.iter().map(String::as_str))
    });
    let mut ended = BTreeMap::<_, BTreeSet<_>>::new();
    for one in &last.partitions {
        let place = (one.topic.clone(), one.row.index);
        if let Some(&outage @ (_, state)) = interruptions.partitions.get(&place)
            && state.is_worse_than(State::of(&one.row))
        {
            ended.entry(outage).or_default().insert(place);
        }
    }
    let partitions = ended
        .into_iter()
        .rev()
        .map(|((kind, state), partitions)| interrupted(status_of(kind), state, &partitions));
    // A lost quorum explains why the tools did not answer.
    let quorum = match interruptions.quorum {
        _ if is_quorum_lost(extras) => None,
        Some(kind) => Some(interrupted_quorum(kind)),
        None => gap(facts, first, &interruptions),
    };
    partitions
        .chain(quorum)
        .chain(restarted_again(interruptions.stops.clone(), System::Kafka))
        .chain(deposed)
        .chain(relapsed)
        .chain(down_together(&interruptions))
        .chain(unstable_controller(
            interruptions.controller_changes.into(),
            u64_of(interruptions.restarted.len()),
        ))
        .collect()
}

fn interrupted(
    standing: Standing,
    state: State,
    partitions: &BTreeSet<(Arc<str>, u32)>,
) -> Problem {
    // Producers notice the partitions of their own topics.
    let mut names = Vec::from_iter(partitions.iter().map(|(topic, index)| (&**topic, *index)));
    names.order_by_key(|(topic, _)| *topic == OFFSETS_TOPIC);
    let problem = Problem::of(registry::INTERRUPTED, standing, keys::WORSE_INTERRUPTED_REASON)
        .with("count", u32_of(partitions.len()))
        .with("state", <&str>::from(state))
        .with("items", listed_partitions(names))
        .headed(keys::WORSE_INTERRUPTED)
        .about(places(partitions));
    accepted_as(
        problem,
        if state == State::BelowMinIsr {
            registry::BELOW_MIN_ISR
        } else {
            registry::PARTITION_OFFLINE
        },
    )
}

fn interrupted_quorum(interruption: Interruption) -> Problem {
    let problem =
        Problem::of(registry::INTERRUPTED, status_of(interruption), keys::WORSE_QUORUM_SUSPECTED)
            .about_each(Field::Topic, [METADATA_TOPIC])
            .repaired_by(registry::CONTROLLER_BEHIND.step_templates());
    accepted_as(
        match interruption {
            Interruption::Suspected => problem,
            _ => problem
                .worded(keys::WORSE_QUORUM_INTERRUPTED_REASON)
                .headed(keys::WORSE_QUORUM_INTERRUPTED),
        },
        registry::QUORUM_LOST,
    )
}

/// An entry that accepts an outage also accepts it after it has ended.
fn accepted_as(mut problem: Problem, outage: &Kind) -> Problem {
    for subject in problem.subjects_mut() {
        *subject = subject.clone().stored_as(Some(outage.name));
    }
    problem
}

/// A gap is only a change to review if the restart of one node explains it, or if other tools have shown the cluster meanwhile.
fn gap(facts: TableFacts<'_>, first: &Replicas, interruptions: &Interruptions) -> Option<Problem> {
    let (gap, [extras, _]) = (facts.gaps.worst()?, facts.extras);
    let is_broker = |id: &&String| id.parse().is_ok_and(|id| first.brokers.contains(&id));
    let (nodes, brokers) =
        (interruptions.restarted.len(), interruptions.restarted.iter().filter(is_broker).count());
    let is_too_small =
        first.brokers.len() == 1 || Controllers::of(extras).is_some_and(|all| all.is_too_small());
    // A lost quorum does not block the groups.
    let was_cut_off = gap.sign != Sign::IdleLog
        && facts.gaps.were_groups_late
        && extras.depends_on_one_broker()
        && (nodes, brokers) == (1, 1);
    let was_watched = gap.sign == Sign::Unanswered(Tool::Groups) && !extras.uses_exec();
    let status = match is_too_small && brokers <= 1 || was_cut_off || was_watched {
        true => Standing::Changed,
        false => Standing::Unknown,
    };
    let which = match gap.sign {
        Sign::Unanswered(Tool::Groups) => "groups",
        Sign::Unanswered(Tool::Topics) => "topics",
        Sign::Unanswered(Tool::Quorum) => "quorum",
        Sign::IdleLog => "log",
    };
    let problem = Problem::of(registry::NO_EVIDENCE, status, keys::WORSE_GAP)
        .with("which", which)
        .with("stamp", utc_time(gap.until_ms).unwrap_or_default())
        .with("time", vec![duration::approximate(gap.ms - gap.ms % 1_000)]);
    Some(
        problem
            .headed(keys::WORSE_NO_EVIDENCE)
            .followed_by((gap.sign != Sign::IdleLog).then(|| keys::WORSE_GAP_SLOW_HOST.into())),
    )
}

pub fn down_together(interruptions: &Interruptions) -> Option<Problem> {
    let problem = Problem::of(registry::DOWN_TOGETHER, Standing::Worse, keys::WORSE_DOWN_TOGETHER);
    Some(
        problem
            .with("items", listed(interruptions.unexplained_brokers()?))
            .headed(keys::WORSE_TOO_MANY),
    )
}

/// Each restart explains one change of the active controller, and its election can need a second round.
pub fn unstable_controller(changes: u64, restarts: u64) -> Option<Problem> {
    let message = Message::new(keys::WORSE_CONTROLLER_UNSTABLE).with("count", changes);
    (changes > restarts.max(1) + 1)
        .then(|| Problem::of(registry::CONTROLLER_UNSTABLE, Standing::Changed, message))
}

/// `stops` says how often each broker has gone down.
pub fn restarted_again(
    stops: BTreeMap<String, u32>,
    system: System,
) -> impl Iterator<Item = Problem> {
    let repeated = stops.into_iter().filter(|(_, count)| *count > 1);
    repeated.map(move |(id, count)| {
        Problem::of(registry::RESTARTED_AGAIN, Standing::Worse, keys::WORSE_RESTARTED_REASON)
            .with_broker(&id)
            .with("count", count)
            .with("which", system.variant())
            .headed(keys::WORSE_RESTARTED)
    })
}

const fn status_of(interruption: Interruption) -> Standing {
    match interruption {
        Interruption::Unavoidable => Standing::Changed,
        Interruption::Suspected => Standing::Unknown,
        Interruption::Avoidable => Standing::Worse,
    }
}
