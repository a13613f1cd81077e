//! A bounded model checker for small kaas clusters.
//!
//! [`Explorer`] searches all event orders breadth first, so each counterexample is a shortest one.
//! The caller runs the search in batches and may read [`Explorer::report`] or stop between them.
//!
//! The search is our own because it must be resumable on a browser's single thread and check
//! invariants on transitions. `stateright` runs on OS threads and checks states; the tests use it
//! to cross-check the state counts.

mod replay;
mod two_searches;
mod walk;

use orrery_model::base::cast::{u32_of, usize_of};
use orrery_model::base::error::ModelError;
use orrery_model::base::json::Json;
use orrery_model::base::lookup::Lookup;
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use orrery_model::protocol::design::Rules;
use orrery_scenario as scenario;
use orrery_scenario::written::WrittenStep;
use orrery_scenario::{Outcome, ParseOptions};
use serde::Serialize;

use super::model::{RuleTable, Transition};
use crate::invariant::{INVARIANTS, Invariant};

pub use orrery_model::protocol::design::explored_variants as variants;

pub use two_searches::TwoSearches;
pub use walk::Walk;

pub use super::model::{Event, Model, State};

/// The size of the model and the limits of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// Number of brokers, at most 4.
    pub brokers: u32,
    /// Number of groups, at most 2.
    pub groups: u32,
    /// Maximum number of events in a trace.
    pub depth: u32,
    /// The search stops after finding this many states.
    pub states: u32,
}

impl Bounds {
    /// The part of these bounds that is small enough to search to any depth: one group on at most two brokers.
    #[must_use]
    pub fn exhaustive(self) -> Self {
        Self { brokers: self.brokers.min(2), groups: 1, depth: u32::MAX, ..self }
    }
}

/// A resumable breadth-first search.
pub struct Explorer {
    model: Model,
    bounds: Bounds,
    /// Whether the two groups are interchangeable, so that only one state of each symmetric pair is
    /// stored.
    is_symmetric: bool,
    /// All states in discovery order. Also the search queue.
    states: Vec<State>,
    seen: Lookup<State, ()>,
    /// The predecessor and incoming event of each state.
    origins: Vec<(u32, Event)>,
    /// Number of new states at each depth.
    levels: Vec<u32>,
    /// Index of the next state to expand.
    next: u32,
    /// Index of the first state of the next depth.
    level_ends: u32,
    changes: u64,
    /// By invariant.
    violations: Vec<Option<Violation>>,
}

/// The first transition found that violates an invariant.
struct Violation {
    from: u32,
    event: Event,
}

/// The results of a search so far.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "Search"))]
#[serde(rename_all = "camelCase")]
pub struct Report {
    /// Number of brokers.
    pub brokers: u32,
    /// Number of groups.
    pub groups: u32,
    /// Distinct states reached.
    pub states: u32,
    /// Transitions examined.
    pub changes: u64,
    /// Number of new states at each depth, starting at depth 0.
    pub levels: Vec<u32>,
    /// Whether the state space is exhausted, so that the verdicts hold at any depth.
    pub is_complete: bool,
    /// One for each invariant.
    pub verdicts: Vec<Verdict>,
}

localize_fields!(Report: verdicts);

impl Report {
    /// Notes the invariants that hold here although another search of the same rules breaks them.
    #[must_use]
    pub fn noting(mut self, other: &Self) -> Self {
        for (own, other) in self.verdicts.iter_mut().zip(&other.verdicts) {
            own.broken_after = (own.steps.is_empty() && !other.steps.is_empty())
                .then(|| u32_of(other.steps.len()));
        }
        self
    }

    /// Takes from another search of the same rules the counterexamples that this one has not reached.
    #[must_use]
    pub fn including(mut self, other: Self) -> Self {
        for (own, other) in self.verdicts.iter_mut().zip(other.verdicts) {
            if own.steps.is_empty() {
                *own = other;
            }
        }
        self
    }
}

/// Whether an invariant holds in all states that were reached.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "InvariantVerdict"))]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// Id of the invariant.
    pub invariant: &'static str,
    /// The statement of the invariant.
    #[serde(serialize_with = "Message::as_text")]
    pub sentence: Message,
    /// The events of a shortest counterexample; empty if the invariant holds.
    #[serde(serialize_with = "Message::as_texts")]
    pub steps: Vec<Message>,
    /// A scenario that replays the counterexample and fails on its final assertion. `None` if the
    /// violation exists only between loading an assignment and sweeping, which is one step in a
    /// scenario.
    pub scenario: Option<String>,
    /// If it holds within the bounds: the number of events after which [a deeper search](Report::noting) breaks it.
    pub broken_after: Option<u32>,
}

localize_fields!(Verdict: sentence, steps);

impl Explorer {
    /// Starts a search from the initial state.
    ///
    /// # Errors
    /// More brokers or groups than can be explored.
    pub fn new(bounds: Bounds, design: Rules) -> Result<Self, ModelError> {
        let model = Model::new(bounds.brokers, bounds.groups, design)?;
        Ok(Self::of(model, bounds, false))
    }

    /// Like [`Self::new`], with distinct group ids in place of `bounds.groups`. If both groups hash
    /// to the same broker, symmetric states count once.
    ///
    /// # Errors
    /// More brokers or groups than can be explored.
    pub fn with_groups(bounds: Bounds, groups: &[&str], rules: Rules) -> Result<Self, ModelError> {
        let model = Model::of(bounds.brokers, groups, rules)?;
        let groups = u32_of(groups.len());
        let is_symmetric = model.table.are_groups_symmetric();
        Ok(Self::of(model, Bounds { groups, ..bounds }, is_symmetric))
    }

    fn of(model: Model, bounds: Bounds, is_symmetric: bool) -> Self {
        let start = State::default();
        let mut seen = Lookup::with_capacity(0);
        seen.insert(start, ());
        Self {
            model,
            bounds,
            is_symmetric,
            states: vec![start],
            seen,
            origins: vec![(0, Event::Recompute { unreported: None })],
            levels: vec![1],
            next: 0,
            level_ends: 0,
            changes: 0,
            violations: INVARIANTS.iter().map(|_| None).collect(),
        }
    }

    /// Expands up to `states` states and returns whether more remain.
    pub fn search(&mut self, states: u32) -> bool {
        for _ in 0..states {
            if !self.has_more() {
                break;
            }
            self.step();
        }
        self.has_more()
    }

    /// Number of states found so far.
    #[must_use]
    pub fn states(&self) -> u32 {
        u32_of(self.states.len())
    }

    /// The results so far.
    #[must_use]
    pub fn report(&self) -> Report {
        let verdicts = INVARIANTS.iter().zip(&self.violations);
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

    /// Generates and checks all successors of the next state.
    fn step(&mut self) {
        let Some(before) = self.states.get(usize_of(self.next)).copied() else {
            return;
        };
        if self.next == self.level_ends {
            self.level_ends = u32_of(self.states.len());
            self.levels.push(0);
        }
        let (from, table) = (self.next, &self.model.table);
        self.next += 1;
        self.model.for_each_successor(&before, |event, after| {
            self.changes += 1;
            let transition = Transition { table, before: &before, event, after: &after };
            let canonical = canonical(table, after, self.is_symmetric);
            let is_new = self.seen.insert(canonical, ()).is_none();
            for (invariant, found) in INVARIANTS.iter().zip(&mut self.violations) {
                if found.is_none() && (is_new || !invariant.is_state_property) {
                    let is_broken = (invariant.check)(&transition).is_some();
                    *found = is_broken.then_some(Violation { from, event });
                }
            }
            if is_new {
                self.states.push(canonical);
                self.origins.push((from, event));
                if let Some(level) = self.levels.last_mut() {
                    *level += 1;
                }
            }
        });
    }

    fn verdict(&self, invariant: &Invariant, found: Option<&Violation>) -> Verdict {
        let found = found.and_then(|found| {
            let (trace, after) = self.trace(found);
            let (before, event) = trace.last()?;
            let expected = (invariant.check)(&Transition {
                table: &self.model.table,
                before,
                event: *event,
                after: &after,
            })?;
            Some((trace, expected))
        });
        Verdict::of(&self.model, invariant, found)
    }

    /// Reconstructs the trace to a violation as (state before, event) pairs, and the final state.
    fn trace(&self, found: &Violation) -> (Vec<(State, Event)>, State) {
        let mut events = vec![found.event];
        let mut at = found.from;
        while at > 0 {
            let Some((from, event)) = self.origins.get(usize_of(at)) else {
                break;
            };
            events.push(*event);
            at = *from;
        }
        let table = &self.model.table;
        let mut trace = Vec::new();
        let mut state = State::default();
        for event in events.into_iter().rev() {
            // Events were recorded against the canonical state.
            let is_canonical = canonical(table, state, self.is_symmetric) == state;
            let event = if is_canonical { event } else { event.swapped() };
            let before = state;
            trace.push((before, event));
            self.model.for_each_successor(&before, |next, after| {
                if next == event {
                    state = after;
                }
            });
        }
        (trace, state)
    }
}

/// The representative of a state under group symmetry.
fn canonical(table: &RuleTable, state: State, is_symmetric: bool) -> State {
    if is_symmetric { state.min(state.swapped(table)) } else { state }
}

impl Verdict {
    /// Builds a verdict from an optional counterexample: a trace and the assertion that fails after
    /// it.
    fn of(
        Model { table, .. }: &Model,
        invariant: &Invariant,
        found: Option<(Vec<(State, Event)>, WrittenStep)>,
    ) -> Self {
        let sentence = |(_, event): &(State, Event)| event.sentence(table);
        let steps = found.iter().flat_map(|(trace, _)| trace).map(sentence);
        let steps = steps.collect();
        let scenario = found.and_then(|(trace, expected)| {
            let name = scenario_name(invariant.id, table.design);
            let head = (&*name, scenario_title(invariant.sentence()));
            failing_scenario(&replay::to_scenario(table, head, &trace, vec![expected]))
        });
        Self {
            invariant: invariant.id,
            sentence: invariant.sentence(),
            steps,
            scenario,
            broken_after: None,
        }
    }
}

/// The name of a counterexample: the guarantee's id, and the variants that differ from kaas.
pub(crate) fn scenario_name(id: &str, design: Rules) -> String {
    let variants = design.changes().map(|(_, variant)| variant);
    let name = Vec::from_iter([id].into_iter().chain(variants)).join("-");
    // The format limits a name's length.
    let name = String::from_iter(name.chars().take(NAME_MAX));
    name.trim_end_matches('-').to_owned()
}

/// A guarantee alone, as a title, would say the opposite of what the scenario shows.
pub(crate) fn scenario_title(guarantee: Message) -> String {
    Message::new(crate::keys::COUNTEREXAMPLE_TITLE).with("guarantee", vec![guarantee]).text()
}

const NAME_MAX: usize = 100;
/// The virtual time between two events in the scenario of a counterexample.
pub(crate) const EVENT_MS: u64 = 1_000;

/// The text of a scenario, if the full simulation confirms that it fails.
pub(crate) fn failing_scenario(script: &Json) -> Option<String> {
    let script = scenario::checked(script, ParseOptions::default()).ok()?;
    let is_reproduced = scenario::run(&script, None).outcome() == Outcome::Failed;
    is_reproduced.then(|| script.to_text())
}
