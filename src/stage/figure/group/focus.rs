//! What the group figure highlights or hides: the present phase, and the parts that a step shows.

use std::sync::Arc;

use orrery_model::client::Command;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::group::GroupState as State;
use orrery_scenario::Action;
use orrery_scenario::walkthrough::Part;
use orrery_session::view::inspect::Activity;
use orrery_session::{Phase, PhaseKind, PhaseName, Run, Trigger};

use super::GroupState;
use super::state::{Source, shares_a_member_id};
use crate::Parts;

#[derive(Clone, Debug, Default)]
pub struct Focus {
    pub(super) phase_name: Option<PhaseName>,
    parts: Option<Vec<Part>>,
    /// The present phase, if it is about this group's members.
    pub(super) phase: Option<Phase>,
    /// The consumer whose request is the next phase.
    pub(super) next_sender: Option<Arc<str>>,
    /// Whether the group's next state is a later phase of this millisecond.
    pub(super) is_state_imminent: bool,
    /// The state to which the timer of the present phase leads.
    pub(super) expiry: Option<State>,
    /// Whether the run is at its end.
    pub(super) is_at_rest: bool,
}

impl GroupState {
    /// Highlights the phase that a run is in. The state must be that of the run's position.
    #[must_use]
    pub fn in_phase_of(mut self, run: &Run) -> Self {
        // Member ids are drawn from the start of a run in which they collide.
        self = self.beside(run);
        self.focus.is_at_rest = run.position() == run.playback().len() && run.phase().is_none();
        let Source::Simulated(_, group) = &self.source else {
            return self;
        };
        for member in self.members.iter_mut().filter(|member| member.activity == Activity::Stopped)
        {
            member.has_crashed = has_crashed(run, &member.id);
        }
        let phase = run
            .phase()
            .filter(|phase| phase.is_about_members && phase.group.as_ref() == Some(group));
        let Some(phase) = phase else {
            return self;
        };
        self.focus.phase = Some(phase.clone());
        if let Some(Trigger::Request { client, .. }) =
            run.imminent(PhaseKind::Request).and_then(|next| next.trigger.as_ref())
        {
            self.focus.next_sender.clone_from(client);
        }
        // The run may have taken the transition in the same frame.
        let next = run.imminent(PhaseKind::State).and_then(|next| next.event.as_ref());
        self.focus.expiry = match next.map(|next| &next.what) {
            Some(EventKind::StateChanged { to, .. }) if phase.kind == PhaseKind::Timer => Some(*to),
            _ => None,
        };
        let events = run.events();
        let taken = next.and_then(|next| {
            let simultaneous =
                events.iter().enumerate().rev().take_while(|(_, event)| event.at == next.at);
            simultaneous.filter(|(_, event)| *event == next).last()
        });
        if let Some((index, Event { what: EventKind::StateChanged { from, to, .. }, .. })) = taken {
            let earlier = events.get(..index).unwrap_or_default();
            (self.states, self.trigger) = last_transition(earlier, group, Some(*from));
            self.focus.is_state_imminent = true;
            if *to == State::CompletingRebalance {
                self.generation = self.generation.map(|generation| generation - 1);
                for member in &mut self.members {
                    member.is_leader = false;
                }
            }
        }
        if self.focus.expiry.is_some() {
            self.focus.is_state_imminent = true;
            self.trigger.clone_from(&phase.trigger);
        }
        self
    }

    /// Draws the member ids if they collide in a run that stands beside this one.
    pub fn beside(mut self, other: &Run) -> Self {
        if let Source::Simulated(_, group) = &self.source {
            self.shows_member_ids |= shares_a_member_id(other.playback().last_state(), group);
        }
        self
    }

    /// Names the present phase where it happens.
    #[must_use]
    pub fn naming(mut self, phase_name: Option<PhaseName>) -> Self {
        self.focus.phase_name = phase_name;
        self
    }

    /// Leaves out the optional parts that are not among these.
    #[must_use]
    pub fn showing(mut self, parts: Option<&[Part]>) -> Self {
        self.focus.parts = parts.map(<[Part]>::to_vec);
        self
    }

    pub(super) fn shows(&self, part: Part) -> bool {
        Parts(self.focus.parts.as_deref()).has(part)
    }
}

/// Whether a consumer last ended at a step that crashes it.
fn has_crashed(run: &Run, consumer: &str) -> bool {
    let mut events = run.events().iter();
    let end = events.rfind(|event| {
        event.what == EventKind::ClientEnded && event.client.as_deref() == Some(consumer)
    });
    run.playback().scenario().steps.iter().any(|step| {
        matches!(&step.action, Action::Client { id, command, .. } if id == consumer && **command == Command::Crash)
            && end.is_some_and(|end| end.at == step.at)
    })
}

/// The states before and after the transition that led to `current`, and its cause. A deleted group is Dead.
pub(super) fn last_transition(
    events: &[Event],
    group: &str,
    current: Option<State>,
) -> ([Option<State>; 2], Option<Trigger>) {
    let of_group =
        events.iter().enumerate().rev().filter(|(_, event)| event.group.as_deref() == Some(group));
    for (index, event) in of_group {
        let states = match event.what {
            EventKind::StateChanged { from, to, .. } if Some(to) == current => {
                [Some(from), current]
            }
            _ if current.is_none() && event.deletes_group() => {
                [Some(State::Empty), Some(State::Dead)]
            }
            EventKind::StateChanged { .. }
            | EventKind::GroupCreated
            | EventKind::GroupLoaded { .. } => break,
            _ => continue,
        };
        return (states, Trigger::of(events, index));
    }
    ([None, current], None)
}
