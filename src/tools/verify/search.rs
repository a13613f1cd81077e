//! Either search, in slices of similar length, as the page and the command run them.

use orrery_model::base::messages::Message;
use orrery_model::protocol::design::Rules;
use orrery_scenario::RunError;

use crate::counterexample::Searched;
use crate::explore::{Bounds, TwoSearches};
use crate::invariant::INVARIANTS;
use crate::keys;
use crate::offsets::{Guarantee, OffsetsSearch};

/// The states that one slice expands. A state of the full simulation costs far more than one of the abstract model.
const OFFSETS_SLICE: u32 = 4;
const OWNERSHIP_SLICE: u32 = 500;

/// What a set of guarantees is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Offsets,
    /// Which broker coordinates a group, and which have it in memory.
    Ownership,
}

pub struct Search {
    design: Rules,
    explorer: Explorer,
}

enum Explorer {
    Offsets(Box<OffsetsSearch>),
    Ownership(Box<TwoSearches>),
}

impl Subject {
    pub const ALL: [Self; 2] = [Self::Offsets, Self::Ownership];

    /// The subject of the guarantee with this id.
    #[must_use]
    pub fn of(id: &str) -> Option<Self> {
        let has = |subject: &Self| subject.guarantees().iter().any(|(own, _)| *own == id);
        Self::ALL.into_iter().find(has)
    }

    /// The id and the statement of each guarantee, in the order of a report.
    #[must_use]
    pub fn guarantees(self) -> Vec<(&'static str, Message)> {
        match self {
            Self::Offsets => Guarantee::ALL.map(|own| (own.id(), own.sentence())).into(),
            Self::Ownership => INVARIANTS.iter().map(|own| (own.id, own.sentence())).collect(),
        }
    }

    /// The design without the changes that this search cannot notice.
    #[must_use]
    pub fn noticed(self, mut design: Rules) -> Rules {
        // Every search starts with brokers that have loaded an assignment.
        design.bootstrap = Default::default();
        if self == Self::Ownership {
            (design.offsets_load, design.commit_check) = Default::default();
        }
        design
    }
}

impl Search {
    /// The search about offsets takes only the depth from `bounds`.
    ///
    /// # Errors
    /// More brokers or groups than can be explored.
    pub fn new(subject: Subject, design: Rules, bounds: Bounds) -> Result<Self, RunError> {
        let explorer = match subject {
            Subject::Offsets => {
                Explorer::Offsets(Box::new(OffsetsSearch::new(design, bounds.depth)?))
            }
            Subject::Ownership => Explorer::Ownership(Box::new(TwoSearches::new(bounds, design)?)),
        };
        Ok(Self { design, explorer })
    }

    /// Searches one slice, and returns whether more remain.
    ///
    /// # Errors
    /// As [`OffsetsSearch::search`].
    pub fn advance(&mut self) -> Result<bool, RunError> {
        match &mut self.explorer {
            Explorer::Offsets(search) => search.search(OFFSETS_SLICE),
            Explorer::Ownership(search) => Ok(search.search(OWNERSHIP_SLICE)),
        }
    }

    /// The number of states found so far.
    #[must_use]
    pub fn states(&self) -> u32 {
        match &self.explorer {
            Explorer::Offsets(search) => search.states(),
            Explorer::Ownership(search) => search.states(),
        }
    }

    /// The results so far, with every counterexample that was found.
    #[must_use]
    pub fn searched(&self) -> Searched {
        match &self.explorer {
            Explorer::Offsets(search) => Searched::of_offsets(search, self.design),
            Explorer::Ownership(search) => {
                Searched::of_ownership(search.combined_report(), self.design)
            }
        }
    }
}

/// What can go wrong if the guarantee with this id is broken, as a clause.
#[must_use]
pub fn fault(id: &str) -> Message {
    Message::new(keys::GUARANTEE_FAULT).with("id", id)
}
