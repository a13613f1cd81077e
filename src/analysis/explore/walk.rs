//! One long way through a cluster that is too large to search, and the short one that is left of it.

use super::event::Event;
use super::model::{Change, Model, State};
use super::{Verdict, story};
use crate::analysis::invariant::{INVARIANTS, Invariant};
use crate::base::cast::{u32_of, usize_of};
use crate::base::json::Json;
use crate::kaas::assignment::Health;
use crate::protocol::rules::ListedBrokers;
use crate::scenario::{self, ParseOptions, Scenario, ScenarioError};

/// What happens in a cluster, one event after the other. Whoever walks chooses, so the same choices are the same way.
///
/// A sweep follows the reading at once, as it does in a whole cluster.
#[derive(Clone)]
pub struct Walk<'m> {
    model: &'m Model,
    state: State,
    /// The events, each with the state that it met.
    way: Vec<(State, Event)>,
}

impl<'m> Walk<'m> {
    /// A way that begins as a cluster does.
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

    /// Goes on with one of the events that can happen next; any number chooses one. Returns the invariants that it breaks.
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

    /// What is left when events are taken out for as long as it still holds: it does not without any one of the rest.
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
            // After one event has gone, another one may be able to.
            if piece > 1 || is_done {
                piece /= 2;
            }
        }
        kept
    }

    /// The shortest way to break an invariant that is left of this one, up to its first break.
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

    /// The way as a scenario, which expects all that is known in the end: a whole cluster passes it.
    ///
    /// # Errors
    /// A way that is too long for a scenario.
    pub fn story(&self) -> Result<Scenario, ScenarioError> {
        let answers = &self.model.answers;
        let seen = story::seen(answers, self.state);
        let story = story::tell(answers, ("walk", "walk".to_owned()), &self.way, seen);
        scenario::checked(&story, ParseOptions::default())
    }

    /// How many events lead to the first break, and what was expected there.
    fn first_break(&self, invariant: &Invariant) -> Option<(usize, Json)> {
        let mut changes = self.changes(0).zip(1..);
        changes.find_map(|(change, events)| Some((events, (invariant.broken_by)(&change)?)))
    }

    /// What has changed since so many events.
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

    /// The same way without some events, and without what cannot happen then.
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

    /// What can happen next, but for sweeps.
    fn nexts(&self) -> Vec<(Event, State)> {
        let mut nexts = Vec::new();
        // A controller that drains still lists itself, and the model does not know who that is.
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
