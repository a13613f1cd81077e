//! What a review draws. The page, slides, images and Markdown show the same pictures.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_model::kaas::cluster::Loss;
use orrery_model::protocol::rules::Rules;
use orrery_session::{Headline, Session};
use orrery_verify::matrix::Matrix;
use orrery_verify::offsets::Names;
use orrery_verify::offsets::situation::{Column, Outcome, Situation, Table};
use orrery_verify::sequence::Sequence;

use crate::Shares;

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
        Some(Self::Events(outcome.situation.title(), outcome.sequence().ok()?))
    }

    /// The most ordinary way in which a design loses offsets, with this `loss` if it has one, and its situation.
    /// If it loses none, kaas' way stands beside it.
    #[must_use]
    pub fn of_loss(design: Rules, loss: Option<Loss>, names: &Names) -> Option<(Self, Situation)> {
        let column = Column::of(design).ok()?;
        let outcome = (column.losses().min_by_key(|own| own.loss != loss))
            .or_else(|| column.outcomes.first())?;
        let events = outcome.sequence_of(names).ok()?;
        let situation = outcome.situation;
        Some((Self::Events(situation.title(), events), situation))
    }
}

/// A group that can lose offsets in `headline`, which is the `followed` one if possible, with the brokers of its move and its loss.
#[must_use]
pub fn exposed_names(
    session: &Session,
    headline: &Headline,
    followed: Option<&str>,
) -> Option<(Names, Loss)> {
    let scene = session.primary().scene();
    let mut exposed = Vec::from_iter(&headline.losses);
    exposed.order_by_key(|(id, _)| Some(&***id) != followed);
    exposed.into_iter().find_map(|(id, loss)| {
        let group = scene.group(id)?;
        let (from, to) = group.moved_from.as_deref().zip(group.coordinator.as_deref())?;
        let (group, brokers) = (shown(id), [from, to].map(shown));
        Some((Names { group, brokers }, *loss))
    })
}
