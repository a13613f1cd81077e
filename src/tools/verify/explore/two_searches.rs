//! A search within bounds, and a small one to any depth that finds the counterexamples beyond them.

use orrery_model::base::error::ModelError;
use orrery_model::protocol::design::Rules;

use super::{Bounds, Explorer, Report};
use crate::search::Subject;

/// The searches of one set of rules, as the page and the command run them.
pub struct TwoSearches {
    bounded: Explorer,
    exhaustive: Explorer,
}

impl TwoSearches {
    /// Starts a search within `bounds`, and one within [`Bounds::exhaustive`].
    ///
    /// # Errors
    /// More brokers or groups than can be explored.
    pub fn new(bounds: Bounds, design: Rules) -> Result<Self, ModelError> {
        Ok(Self {
            bounded: Explorer::new(bounds, design)?,
            exhaustive: Explorer::new(bounds.exhaustive(), design)?,
        })
    }

    /// Reuses these searches for another design. `None` if that design has other rules of ownership.
    ///
    /// All releases of kaas have the same ones.
    #[must_use]
    pub fn under(mut self, design: Rules) -> Option<Self> {
        let own = Rules { version: design.version, ..self.bounded.model.table.design };
        for explorer in [&mut self.bounded, &mut self.exhaustive] {
            explorer.model.table.design = design;
        }
        (Subject::Ownership.noticed(own) == Subject::Ownership.noticed(design)).then_some(self)
    }

    /// Expands up to `states` states of each search, and returns whether more remain. The bounded one goes first.
    pub fn search(&mut self, states: u32) -> bool {
        self.bounded.search(states) || self.exhaustive.search(states)
    }

    /// The number of states that the bounded search has found.
    #[must_use]
    pub fn states(&self) -> u32 {
        self.bounded.states()
    }

    /// The results within the bounds, with a note on each invariant that breaks beyond them.
    ///
    /// The package returns these, because its callers choose the bounds and gate on them.
    #[must_use]
    pub fn bounded_report(&self) -> Report {
        self.bounded.report().noting(&self.exhaustive.report())
    }

    /// The results with the counterexamples of both searches. The page shows these, so that each can be played.
    #[must_use]
    pub fn combined_report(&self) -> Report {
        self.bounded.report().including(self.exhaustive.report())
    }
}
