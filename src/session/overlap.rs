//! Finds consecutive actions whose effects are reported together.

use std::mem::discriminant;

use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::command::Clock;
use orrery_model::protocol::event::EventKind;
use orrery_model::sim::System;

use super::script::Script;
use super::timeline::Timeline;
use super::{Action, ActionKind, Run};

/// For each action, the index of the action from which its effects are counted.
pub(super) fn baselines(script: &Script, runs: &[Run], timeline: &Timeline) -> Vec<usize> {
    let mut baselines = vec![0];
    let mut first = 0;
    for ((index, action), previous) in script
        .actions
        .iter()
        .enumerate()
        .skip(1)
        .zip(&script.actions)
    {
        let mut ranges = runs
            .iter()
            .zip(timeline.frames_before(first))
            .zip(timeline.frames_before(index));
        let overlaps = action.is_recorded()
            || continues(previous, action)
            || (is_independent(&action.kind)
                && ranges.any(|((run, from), to)| awaits_failover(run, from, to)));
        if !overlaps {
            first = index;
        }
        baselines.push(first);
    }
    baselines
}

/// Whether both actions scale in one direction, or do the same to brokers at the same time.
fn continues(previous: &Action, next: &Action) -> bool {
    discriminant(&previous.kind) == discriminant(&next.kind)
        && (next.kind.scales() || (next.kind.changes_brokers() && previous.at == next.at))
}

/// Whether the action is a change of its own, and not a manual step of a failover.
const fn is_independent(kind: &ActionKind) -> bool {
    kind.changes_brokers()
        || matches!(
            kind,
            ActionKind::AddGroups(_)
                | ActionKind::RemoveGroups(_)
                | ActionKind::AddConsumers { .. }
                | ActionKind::Consumer { .. }
                | ActionKind::Topic(_)
                | ActionKind::Pin { .. }
        )
}

/// Whether a broker stopped between two positions, and no other has taken over yet.
fn awaits_failover(run: &Run, from: u32, to: u32) -> bool {
    let mut events = run.events_between(from, to).iter();
    let stop = events.rfind(|event| event.what == EventKind::BrokerStopped);
    let Some(id) = stop.and_then(|event| event.broker.as_ref()) else {
        return false;
    };
    let state = run.playback.frame_state(to, None);
    let is_routed_to = match state.system() {
        System::Kaas(cluster) => {
            let mut listed = cluster
                .in_force()
                .into_iter()
                .flat_map(|view| view.assignment().brokers.iter());
            cluster.clock() == Clock::Auto
                && listed.any(|broker| *broker.id == **id && broker.health == Health::Alive)
        }
        System::Kafka(cluster) => cluster
            .offsets_leaders()
            .iter()
            .any(|leader| leader.as_ref() == Some(id)),
    };
    let live = state.cluster().live_brokers();
    live.is_empty() || (is_routed_to && !live.contains(id))
}
