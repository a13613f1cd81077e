//! Every order of events in a small kaas cluster, and the shortest way to break each invariant.
//!
//! [`Explorer`] searches breadth first, so no shorter way exists than the one it tells. It knows no clock: whoever
//! calls it asks for a piece of the search at a time, shows [`Explorer::report`] in between, and stops when he likes.

mod answers;
mod event;
mod model;
mod story;
mod walk;

pub(crate) use answers::{Answers, Groups};
pub use event::Event;
pub(crate) use model::{Change, Memory};
pub use model::{Model, State};
use serde::{Serialize, Serializer};
pub use walk::Walk;

use crate::analysis::invariant::{INVARIANTS, Invariant};
use crate::base::cast::{u32_of, usize_of};
use crate::base::error::ModelError;
use crate::base::json::Json;
use crate::base::lookup::Lookup;
use crate::base::messages::Message;
use crate::protocol::rules::{RULES, Rules, wrong_variants};
use crate::scenario::{self, Outcome, ParseOptions};

/// What is searched, and how far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// Brokers, at most [`BROKERS_MAX`](answers::BROKERS_MAX).
    pub brokers: u32,
    /// Groups.
    pub groups: u32,
    /// Events one after the other.
    pub depth: u32,
    /// States at which the search ends wherever it is.
    pub states: u32,
}

/// A search.
pub struct Explorer {
    model: Model,
    bounds: Bounds,
    /// If nothing tells two groups apart: of two states that differ only in which is which, one is kept.
    mirror: Option<Mirror>,
    /// Every state found, in that order.
    states: Vec<State>,
    seen: Lookup<State, ()>,
    /// By state: from which one it was reached, and how.
    origins: Vec<(u32, Event)>,
    /// New states after each number of events.
    levels: Vec<u32>,
    /// The next state to go on from.
    next: u32,
    /// The first one that takes more events to reach than the one before it.
    level_ends: u32,
    changes: u64,
    /// By invariant.
    breaks: Vec<Option<Break>>,
}

/// What things look like with each of two groups in the place of the other.
#[derive(Clone, Copy)]
struct Mirror {
    state: fn(State, &Answers) -> State,
    event: fn(Event) -> Event,
}

/// The first change that breaks an invariant.
struct Break {
    from: u32,
    event: Event,
}

/// What a search has found so far.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// Brokers of the cluster.
    pub brokers: u32,
    /// Its groups.
    pub groups: u32,
    /// Different states that were reached.
    pub states: u32,
    /// Changes from one state to the next that were looked at.
    pub changes: u64,
    /// New states after each number of events, from none on.
    pub levels: Vec<u32>,
    /// No events lead to any other state: what holds, holds for ever.
    pub is_complete: bool,
    /// One for each invariant.
    pub verdicts: Vec<Verdict>,
}

/// Whether an invariant holds in all states that were reached.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// Id of the invariant.
    pub invariant: &'static str,
    /// What it states.
    #[serde(serialize_with = "Message::as_text")]
    pub sentence: Message,
    /// The events of the shortest way to break it; none if it holds.
    #[serde(serialize_with = "sentences")]
    pub steps: Vec<Message>,
    /// A scenario that plays them and expects what the invariant states, so that it fails. None for what shows only
    /// in the microseconds between reading and sweeping, which scenarios do not have.
    pub scenario: Option<String>,
}

impl Explorer {
    /// A search that has seen how a cluster starts.
    ///
    /// # Errors
    /// More brokers or groups than can be explored.
    pub fn new(bounds: Bounds, rules: Rules) -> Result<Self, ModelError> {
        let model = Model::new(bounds.brokers, bounds.groups, rules)?;
        Ok(Self::of(model, bounds, None))
    }

    /// The same for groups of one's own, each another, in place of `bounds.groups`. If the hash has two of them at the
    /// same broker, states that differ only in which is which count once.
    ///
    /// # Errors
    /// More brokers or groups than can be explored.
    pub fn with_groups(bounds: Bounds, groups: &[&str], rules: Rules) -> Result<Self, ModelError> {
        let model = Model::of(bounds.brokers, groups, rules)?;
        let groups = u32_of(groups.len());
        let mirror = model.answers.are_groups_alike().then_some(Mirror {
            state: State::exchanged,
            event: Event::exchanged,
        });
        Ok(Self::of(model, Bounds { groups, ..bounds }, mirror))
    }

    fn of(model: Model, bounds: Bounds, mirror: Option<Mirror>) -> Self {
        let start = State::default();
        let mut seen = Lookup::with_capacity(0);
        seen.insert(start, ());
        Self {
            model,
            bounds,
            mirror,
            states: vec![start],
            seen,
            origins: vec![(0, Event::Recompute { unreported: None })],
            levels: vec![1],
            next: 0,
            level_ends: 0,
            changes: 0,
            breaks: INVARIANTS.iter().map(|_| None).collect(),
        }
    }

    /// Goes on from at most so many states. Returns whether there are more.
    pub fn search(&mut self, states: u32) -> bool {
        for _ in 0..states {
            if !self.has_more() {
                break;
            }
            self.step();
        }
        self.has_more()
    }

    /// How many states were found so far.
    #[must_use]
    pub fn states(&self) -> u32 {
        u32_of(self.states.len())
    }

    /// What was found so far.
    #[must_use]
    pub fn report(&self) -> Report {
        let verdicts = INVARIANTS.iter().zip(&self.breaks);
        Report {
            brokers: self.bounds.brokers,
            groups: self.bounds.groups,
            states: self.states(),
            changes: self.changes,
            levels: self.levels.clone(),
            is_complete: usize_of(self.next) == self.states.len(),
            verdicts: verdicts
                .map(|(invariant, found)| self.verdict(invariant, found.as_ref()))
                .collect(),
        }
    }

    fn has_more(&self) -> bool {
        let found = u32_of(self.states.len());
        let is_deep = self.next == self.level_ends && u32_of(self.levels.len()) > self.bounds.depth;
        self.next < found && found < self.bounds.states && !is_deep
    }

    /// Looks at everything that can happen in the next state.
    fn step(&mut self) {
        let Some(before) = self.states.get(usize_of(self.next)).copied() else {
            return;
        };
        if self.next == self.level_ends {
            self.level_ends = u32_of(self.states.len());
            self.levels.push(0);
        }
        let (from, answers) = (self.next, &self.model.answers);
        self.next += 1;
        self.model.each_next(&before, |event, after| {
            self.changes += 1;
            let change = Change {
                answers,
                before: &before,
                event,
                after: &after,
            };
            let kept = kept(answers, after, self.mirror);
            let is_new = self.seen.insert(kept, ()).is_none();
            for (invariant, found) in INVARIANTS.iter().zip(&mut self.breaks) {
                if found.is_none() && (is_new || !invariant.is_of_state) {
                    let is_broken = (invariant.broken_by)(&change).is_some();
                    *found = is_broken.then_some(Break { from, event });
                }
            }
            if is_new {
                self.states.push(kept);
                self.origins.push((from, event));
                if let Some(level) = self.levels.last_mut() {
                    *level += 1;
                }
            }
        });
    }

    fn verdict(&self, invariant: &Invariant, found: Option<&Break>) -> Verdict {
        let found = found.and_then(|found| {
            let (way, after) = self.way(found);
            let (before, event) = way.last()?;
            let expected = (invariant.broken_by)(&Change {
                answers: &self.model.answers,
                before,
                event: *event,
                after: &after,
            })?;
            Some((way, expected))
        });
        Verdict::of(&self.model, invariant, found)
    }

    /// The events from the start to a break, each with the state that it meets, and the state after them.
    fn way(&self, found: &Break) -> (Vec<(State, Event)>, State) {
        let mut events = vec![found.event];
        let mut at = found.from;
        while at > 0 {
            let Some((from, event)) = self.origins.get(usize_of(at)) else {
                break;
            };
            events.push(*event);
            at = *from;
        }
        let answers = &self.model.answers;
        let mut way = Vec::new();
        let mut state = State::default();
        for event in events.into_iter().rev() {
            // An event was noted as it happens in the state that was kept.
            let mirror = self
                .mirror
                .filter(|_| kept(answers, state, self.mirror) != state);
            let event = mirror.map_or(event, |mirror| (mirror.event)(event));
            let before = state;
            way.push((before, event));
            self.model.each_next(&before, |next, after| {
                if next == event {
                    state = after;
                }
            });
        }
        (way, state)
    }
}

/// Of a state and its mirror image, that which a search keeps.
fn kept(answers: &Answers, state: State, mirror: Option<Mirror>) -> State {
    mirror.map_or(state, |mirror| state.min((mirror.state)(state, answers)))
}

impl Verdict {
    /// What a search found out about an invariant: perhaps the way to break it, and what was expected in the end.
    fn of(
        Model { answers, .. }: &Model,
        invariant: &Invariant,
        found: Option<(Vec<(State, Event)>, Json)>,
    ) -> Self {
        let sentence = |(_, event): &(State, Event)| event.sentence(answers);
        let steps = found.iter().flat_map(|(way, _)| way).map(sentence);
        let steps = steps.collect();
        let scenario = found.and_then(|(way, expected)| {
            let broken = RULES.iter().filter_map(|rule| {
                let word = answers.rules.get(rule.id)?;
                (rule.variants.first() != Some(&word)).then_some(word)
            });
            let name: Vec<&str> = [invariant.id].into_iter().chain(broken).collect();
            let head = (&*name.join("-"), invariant.sentence().text());
            let story = story::tell(answers, head, &way, vec![expected]);
            let story = scenario::checked(&story, ParseOptions::default()).ok()?;
            let is_seen = scenario::run(&story, None).outcome() == Outcome::Failed;
            is_seen.then(|| story.to_text())
        });
        Self {
            invariant: invariant.id,
            sentence: invariant.sentence(),
            steps,
            scenario,
        }
    }
}

/// Every wrong variant that makes a difference here, after the id of its rule: nobody boots in this model.
pub fn variants() -> impl Iterator<Item = (&'static str, &'static str)> {
    wrong_variants().filter(|(rule, _)| *rule != "bootstrap")
}

fn sentences<S: Serializer>(steps: &[Message], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(steps.iter().map(Message::text))
}
