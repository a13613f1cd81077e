//! What a review draws. The page, slides, images and Markdown show the same pictures.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::protocol::rules::Rules;
use orrery_verify::matrix::Matrix;
use orrery_verify::offsets::Names;
use orrery_verify::offsets::situation::{Column, Outcome, Table};
use orrery_verify::sequence::Sequence;

use super::Shares;
use crate::{Headline, Session};

#[derive(Clone, Debug, PartialEq)]
pub enum Picture {
    /// What each repair does to stored offsets.
    Repairs(Arc<Table>),
    /// An order of events, with its title.
    Events(Message, Sequence),
    Shares(Shares),
    /// A table of Verify.
    Guarantees(Matrix),
}

impl Picture {
    /// The order of events of a cell of the table.
    #[must_use]
    pub fn of_outcome(outcome: &Outcome) -> Option<Self> {
        Some(Self::Events(
            outcome.situation.title(),
            outcome.sequence().ok()?,
        ))
    }

    /// The most ordinary way in which a design loses offsets. If it has none, kaas' way stands beside it.
    #[must_use]
    pub fn of_loss(design: Rules, names: &Names) -> Option<Self> {
        let column = Column::of(design).ok()?;
        let outcome = column.first_loss()?;
        Some(Self::Events(
            outcome.situation.title(),
            outcome.sequence_of(names).ok()?,
        ))
    }
}

impl Session {
    /// A group that can lose offsets in `headline`, which is the `followed` one if possible, and the brokers of its move.
    #[must_use]
    pub fn exposed_names(&self, headline: &Headline, followed: Option<&str>) -> Option<Names> {
        let scene = self.primary().scene();
        let mut exposed = Vec::from_iter(headline.exposed.iter());
        exposed.sort_by_key(|id| Some(&***id) != followed);
        exposed.into_iter().find_map(|id| {
            let group = scene.group(id)?;
            let (from, to) = group
                .moved_from
                .as_deref()
                .zip(group.coordinator.as_deref())?;
            Some(Names {
                group: shown(id),
                brokers: [from, to].map(shown),
            })
        })
    }
}
