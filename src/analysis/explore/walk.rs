//! Random walks through models too large to search, with shrinking of counterexamples.

use super::event::Event;
use super::model::{Change, Model, State};
use super::{Verdict, story};
use crate::analysis::invariant::{INVARIANTS, Invariant};
use crate::base::cast::{u32_of, usize_of};
use crate::base::json::Json;
use crate::kaas::assignment::Health;
use crate::protocol::rules::ListedBrokers;
use crate::scenario::{self, ParseOptions, Scenario, ScenarioError};

/// One trace through a model. The caller supplies the choices, so a walk is reproducible.
///
/// As in the full simulation, a broker sweeps immediately after loading an assignment.
#[derive(Clone)]
pub struct Walk<'m> {
    model: &'m Model,
    state: State,
    /// (State before, event) pairs.
    way: Vec<(State, Event)>,
}

impl<'m> Walk<'m> {
    /// Starts at the initial state.
    #[must_use]
    pub fn new(model: &'m Model) -> Self {
        Self {
            model,
            state: State::default(),
            way: Vec::new(),
        }
    }

    /// Events so far.
    #[must_use]
    pub fn events(&self) -> u32 {
        u32_of(self.way.len())
    }

    /// Applies the enabled event at `choice` modulo their number. Returns the invariants that it
    /// violates.
    pub fn step(&mut self, choice: u32) -> Vec<&'static Invariant> {
        let nexts = self.nexts();
        let chosen = choice.checked_rem(u32_of(nexts.len()));
        let chosen = chosen.and_then(|chosen| nexts.get(usize_of(chosen)));
        let from = self.way.len();
        if let Some((event, after)) = chosen {
            self.go(*event, *after);
        }
        let breaks = |invariant: &&Invariant| {
            let mut changes = self.changes(from);
            changes.any(|change| (invariant.broken_by)(&change).is_some())
        };
        INVARIANTS.iter().filter(breaks).collect()
    }

    /// Removes events while `holds` stays true, until no single event can be removed.
    #[must_use]
    pub fn shortened(self, holds: impl Fn(&Self) -> bool) -> Self {
        let mut kept = self;
        let mut piece = kept.way.len();
        while piece > 0 {
            let mut from = 0;
            let mut is_done = true;
            while from < kept.way.len() {
                let less = kept.without(from, piece);
                if less.way.len() < kept.way.len() && holds(&less) {
                    kept = less;
                    is_done = false;
                } else {
                    from += piece;
                }
            }
            // Removing one event may make another removable, so repeat at size 1.
            if piece > 1 || is_done {
                piece /= 2;
            }
        }
        kept
    }

    /// Shrinks the walk to a minimal counterexample for the invariant, if it is violated.
    #[must_use]
    pub fn verdict(&self, invariant: &Invariant) -> Verdict {
        let breaks = |walk: &Self| walk.first_break(invariant).is_some();
        let short = self.clone().shortened(breaks);
        let found = short.first_break(invariant).map(|(events, expected)| {
            let way = short.way.into_iter().take(events);
            (way.collect(), expected)
        });
        Verdict::of(self.model, invariant, found)
    }

    /// The walk as a scenario that asserts the final state. The full simulation must pass it.
    ///
    /// # Errors
    /// The walk exceeds the limits of a scenario.
    pub fn story(&self) -> Result<Scenario, ScenarioError> {
        let answers = &self.model.answers;
        let seen = story::seen(answers, self.state);
        let story = story::tell(answers, ("walk", "walk".to_owned()), &self.way, seen);
        scenario::checked(&story, ParseOptions::default())
    }

    /// The number of events up to the first violation, and the assertion that fails there.
    fn first_break(&self, invariant: &Invariant) -> Option<(usize, Json)> {
        let mut changes = self.changes(0).zip(1..);
        changes.find_map(|(change, events)| Some((events, (invariant.broken_by)(&change)?)))
    }

    /// The transitions after the first `events` events.
    fn changes(&self, events: usize) -> impl Iterator<Item = Change<'_>> {
        let way = self.way.get(events..).unwrap_or_default();
        let afters = way.iter().skip(1).map(|(state, _)| state);
        let ways = way.iter().zip(afters.chain([&self.state]));
        ways.map(|((before, event), after)| Change {
            answers: &self.model.answers,
            before,
            event: *event,
            after,
        })
    }

    /// Replays the walk without a range of events, skipping those that are no longer enabled.
    fn without(&self, from: usize, piece: usize) -> Self {
        let mut less = Self::new(self.model);
        let events = self.way.iter().enumerate();
        let kept = events.filter(|(at, _)| !(from..from + piece).contains(at));
        for (_, (_, event)) in kept {
            let next = less.nexts().into_iter().find(|(next, _)| next == event);
            if let Some((event, after)) = next {
                less.go(event, after);
            }
        }
        less
    }

    fn go(&mut self, event: Event, after: State) {
        self.way.push((self.state, event));
        self.state = after;
        if let Event::Read { broker } = event {
            self.way.push((after, Event::Sweep { broker }));
            self.state = self.model.swept(&after, broker);
        }
    }

    /// The enabled events and their successors. Sweeps never appear, because `apply` runs them.
    fn nexts(&self) -> Vec<(Event, State)> {
        let mut nexts = Vec::new();
        // Under `alive-only` a draining controller still lists itself. The model does not track the
        // controller, so skip drains.
        let drains = self.model.answers.rules.listed_brokers == ListedBrokers::All;
        self.model
            .each_next(&self.state, |event, next| match event {
                Event::Health {
                    health: Health::Draining,
                    ..
                } if !drains => {}
                _ => nexts.push((event, next)),
            });
        nexts
    }
}
