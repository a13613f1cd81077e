//! Finds consecutive actions whose effects are reported together.

use std::collections::BTreeSet;
use std::mem::discriminant;
use std::sync::Arc;

use orrery_model::base::collect::Collect;
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::command::Clock;
use orrery_model::protocol::event::EventKind;
use orrery_model::sim::System;

use super::broker_events::{process_after, update_leaders};
use super::script::Script;
use super::timeline::Timeline;
use super::{Action, ActionKind, Run};

/// For each action, the index of the action from which its effects are counted.
pub(super) fn baselines(script: &Script, runs: &[Run], timeline: &Timeline) -> Vec<usize> {
    let mut baselines = vec![0];
    let mut first = 0;
    let mut brokers = Vec::from_iter(runs.iter().map(Brokers::at_start));
    for ((index, action), previous) in
        script.actions.iter().enumerate().skip(1).zip(&script.actions)
    {
        let mut ranges = brokers
            .iter_mut()
            .zip(timeline.frames_before(first))
            .zip(timeline.frames_before(index));
        let overlaps = action.is_recorded()
            || continues(previous, action)
            || (is_independent(&action.kind)
                && ranges.any(|((own, from), to)| own.awaits_failover(from, to)));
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

/// Follows the brokers of a run through its events, which is far quicker than to restore the
/// simulation before each action.
struct Brokers<'r> {
    run: &'r Run,
    /// The position that the other fields describe.
    position: u32,
    running: BTreeSet<Arc<str>>,
    /// The leader of each offsets partition. kaas has none.
    leaders: Vec<Option<Arc<str>>>,
}

impl<'r> Brokers<'r> {
    fn at_start(run: &'r Run) -> Self {
        let start = run.playback.frame_state(0, None);
        let leaders = match start.system() {
            System::Kaas(_) => Vec::new(),
            System::Kafka(cluster) => cluster.offsets_leaders().to_vec(),
        };
        Self { run, position: 0, running: start.cluster().live_brokers().into_set(), leaders }
    }

    /// Whether a broker stopped between two positions, and no other has taken over yet.
    /// `to` must not decrease from call to call.
    fn awaits_failover(&mut self, from: u32, to: u32) -> bool {
        let mut events = self.run.events_between(from, to).iter();
        let stop = events.rfind(|event| event.what == EventKind::BrokerStopped);
        let Some(id) = stop.and_then(|event| event.broker.as_ref()) else {
            return false;
        };
        self.advance_to(to);
        let is_leader = self.leaders.iter().flatten().any(|leader| leader == id);
        self.running.is_empty()
            || (!self.running.contains(id) && (is_leader || self.awaits_controller(id)))
    }

    fn advance_to(&mut self, position: u32) {
        for event in self.run.events_between(self.position, position) {
            update_leaders(&mut self.leaders, event);
            match process_after(event).zip(event.broker.as_ref()) {
                Some((Some(Health::Alive), id)) => _ = self.running.insert(id.clone()),
                Some((Some(Health::Dead), id)) => _ = self.running.remove(id),
                _ => {}
            }
        }
        self.position = position;
    }

    /// Whether kaas still lists a stopped broker as alive, and its controller will notice by itself.
    fn awaits_controller(&self, id: &str) -> bool {
        let playback = &self.run.playback;
        let mut changes = playback.assignments().iter();
        let in_force = changes
            .rfind(|change| change.frames <= self.position)
            .and_then(|change| change.in_force.as_ref());
        let mut listed = in_force.into_iter().flat_map(|view| &view.assignment().brokers);
        let is_automatic = || {
            let state = playback.frame_state(self.position, None);
            let kaas = state.system().kaas();
            kaas.is_ok_and(|cluster| cluster.clock() == Clock::Auto)
        };
        listed.any(|broker| *broker.id == *id && broker.health == Health::Alive) && is_automatic()
    }
}
