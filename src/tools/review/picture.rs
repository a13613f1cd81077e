//! What a review draws. The page, slides, images and Markdown show the same pictures.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_model::kaas::cluster::Loss;
use orrery_model::protocol::design::Rules;
use orrery_session::{CausedMove, RiskyMoves};
use orrery_verify::matrix::Matrix;
use orrery_verify::offsets::Names;
use orrery_verify::offsets::situation::{Column, Outcome, Situation, Table};
use orrery_verify::sequence::Sequence;

use crate::{Comparison, Shares, keys};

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

impl Comparison {
    /// The table of kaas and the design, or of `all` repairs.
    #[must_use]
    pub fn repairs(&self, all: bool) -> Picture {
        Picture::Repairs(if all { self.table.clone() } else { Arc::new(self.table.compared()) })
    }
}

impl Picture {
    /// The order of events of a cell of the table.
    #[must_use]
    pub fn of_outcome(outcome: &Outcome) -> Option<Self> {
        Some(Self::Events(outcome.situation.title(), outcome.sequence().ok()?))
    }

    /// The most ordinary way in which a design loses offsets, and its situation. If it loses none, kaas' way stands beside it.
    #[must_use]
    pub fn of_loss(design: Rules) -> Option<(Self, Situation)> {
        let column = Column::of(design).ok()?;
        let outcome = column.losses().next().or_else(|| column.outcomes.first())?;
        Some((Self::of_outcome(outcome)?, outcome.situation))
    }

    /// How a group loses an offset after its own moves. `None` if no order of requests does that.
    #[must_use]
    pub fn of_moves(design: Rules, risky: &RiskyMoves) -> Option<Self> {
        let (last, earlier) = risky.moves.split_last()?;
        let group = shown(&risky.group);
        let told = |key, own: &CausedMove| {
            Message::new(key)
                .with("cause", vec![own.cause.clone()])
                .with("group", group.as_str())
                .with("from", shown(&own.from))
                .with("to", shown(&own.to))
        };
        let names = |brokers: [&Arc<str>; 2], arrival, moves| Names {
            group: group.clone(),
            brokers: brokers.map(|id| shown(id)),
            arrival,
            moves,
        };
        let taken = if last.from == last.to { keys::RISK_RESTARTED } else { keys::RISK_MOVES };
        let first =
            (Situation::FirstCommit, names([&last.from, &last.to], None, vec![told(taken, last)]));
        let left = earlier.iter().rposition(|own| own.from == last.to);
        let away = match left.and_then(|index| earlier.get(index)) {
            Some(own) if own.to == last.from => told(keys::RISK_MOVES, own),
            Some(own) => told(keys::RISK_MOVES_ON, own).with("last", shown(&last.from)),
            None => told(keys::RISK_MAY_HAVE_LEFT, last),
        };
        let arrival = left.and_then(|index| earlier.get(index.checked_sub(1)?));
        let arrival = arrival.map(|own| told(keys::RISK_MOVES, own));
        let moves = vec![away, told(keys::RISK_RETURNS, last)];
        let again = (Situation::Return, names([&last.to, &last.from], arrival, moves));
        let orders = if risky.loss == Loss::Rewound { [again, first] } else { [first, again] };
        orders.into_iter().find_map(|(situation, names)| {
            Some(Self::Events(situation.title(), situation.loss_after(design, &names).ok()??))
        })
    }
}
