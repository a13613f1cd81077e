//! Random walks through models too large to search, with shrinking of counterexamples.

use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::kaas::assignment::Health;
use orrery_model::protocol::design::ListedBrokers;
use orrery_scenario::written::WrittenStep;
use orrery_scenario::{self as scenario, ParseOptions, Scenario, ScenarioError};

use super::{Verdict, replay};
use crate::invariant::{INVARIANTS, Invariant};
use crate::model::Event;
use crate::model::State;
use crate::model::{Model, Transition};

/// One trace through a model. The caller supplies the choices, so a walk is reproducible.
///
/// As in the full simulation, a broker sweeps immediately after loading an assignment.
#[derive(Clone)]
pub struct Walk<'m> {
    model: &'m Model,
    state: State,
    /// (State before, event) pairs.
    trace: Vec<(State, Event)>,
}

impl<'m> Walk<'m> {
    /// Starts at the initial state.
    #[must_use]
    pub fn new(model: &'m Model) -> Self {
        Self { model, state: State::default(), trace: Vec::new() }
    }

    /// Events so far.
    #[must_use]
    pub fn events(&self) -> u32 {
        u32_of(self.trace.len())
    }

    /// Applies the enabled event at `choice` modulo their number. Returns the invariants that it
    /// violates.
    pub fn step(&mut self, choice: u32) -> Vec<&'static Invariant> {
        let successors = self.successors();
        let chosen = choice.checked_rem(u32_of(successors.len()));
        let chosen = chosen.and_then(|chosen| successors.get(usize_of(chosen)));
        let from = self.trace.len();
        if let Some((event, after)) = chosen {
            self.apply(*event, *after);
        }
        let breaks = |invariant: &&Invariant| {
            let mut transitions = self.transitions(from);
            transitions.any(|transition| (invariant.check)(&transition).is_some())
        };
        INVARIANTS.iter().filter(breaks).collect()
    }

    /// Removes events while `holds` stays true, until no single event can be removed.
    #[must_use]
    pub fn shortened(self, holds: impl Fn(&Self) -> bool) -> Self {
        let mut kept = self;
        let mut chunk = kept.trace.len();
        while chunk > 0 {
            let mut from = 0;
            let mut is_done = true;
            while from < kept.trace.len() {
                let candidate = kept.without(from, chunk);
                if candidate.trace.len() < kept.trace.len() && holds(&candidate) {
                    kept = candidate;
                    is_done = false;
                } else {
                    from += chunk;
                }
            }
            // Removing one event may make another removable, so repeat at size 1.
            if chunk > 1 || is_done {
                chunk /= 2;
            }
        }
        kept
    }

    /// Shrinks the walk to a minimal counterexample for the invariant, if it is violated.
    #[must_use]
    pub fn verdict(&self, invariant: &Invariant) -> Verdict {
        let breaks = |walk: &Self| walk.first_violation(invariant).is_some();
        let short = self.clone().shortened(breaks);
        let found = short.first_violation(invariant).map(|(events, expected)| {
            let trace = short.trace.into_iter().take(events);
            (trace.collect(), expected)
        });
        Verdict::of(self.model, invariant, found)
    }

    /// The walk as a scenario that asserts the final state. The full simulation must pass it.
    ///
    /// # Errors
    /// The walk exceeds the limits of a scenario.
    pub fn story(&self) -> Result<Scenario, ScenarioError> {
        let table = &self.model.table;
        let seen = replay::state_assertions(table, self.state);
        let script = replay::to_scenario(table, ("walk", "walk".to_owned()), &self.trace, seen);
        scenario::checked(&script, ParseOptions::default())
    }

    /// The number of events up to the first violation, and the assertion that fails there.
    fn first_violation(&self, invariant: &Invariant) -> Option<(usize, WrittenStep)> {
        let mut transitions = self.transitions(0).zip(1..);
        transitions.find_map(|(transition, events)| Some((events, (invariant.check)(&transition)?)))
    }

    /// The transitions after the first `events` events.
    fn transitions(&self, events: usize) -> impl Iterator<Item = Transition<'_>> {
        let trace = self.trace.get(events..).unwrap_or_default();
        let afters = trace.iter().skip(1).map(|(state, _)| state);
        let steps = trace.iter().zip(afters.chain([&self.state]));
        steps.map(|((before, event), after)| Transition {
            table: &self.model.table,
            before,
            event: *event,
            after,
        })
    }

    /// Replays the walk without a range of events, skipping those that are no longer enabled.
    fn without(&self, from: usize, chunk: usize) -> Self {
        let mut candidate = Self::new(self.model);
        let events = self.trace.iter().enumerate();
        let kept = events.filter(|(at, _)| !(from..from + chunk).contains(at));
        for (_, (_, event)) in kept {
            let next = candidate.successors().into_iter().find(|(next, _)| next == event);
            if let Some((event, after)) = next {
                candidate.apply(event, after);
            }
        }
        candidate
    }

    fn apply(&mut self, event: Event, after: State) {
        self.trace.push((self.state, event));
        self.state = after;
        if let Event::Read { broker } = event {
            self.trace.push((after, Event::Sweep { broker }));
            self.state = self.model.swept(&after, broker);
        }
    }

    /// The enabled events and their successors. Sweeps never appear, because `apply` runs them.
    fn successors(&self) -> Vec<(Event, State)> {
        let mut successors = Vec::new();
        // Under `alive-only` a draining controller still lists itself. The model does not track the
        // controller, so skip drains.
        let drains = self.model.table.design.listed_brokers == ListedBrokers::All;
        self.model.for_each_successor(&self.state, |event, next| match event {
            Event::Health { health: Health::Draining, .. } if !drains => {}
            _ => successors.push((event, next)),
        });
        successors
    }
}
