//! The symbols that the cards draw and the legend explains.

use orrery_model::base::messages::Message;

use super::{cells, risk, risk_label};
use crate::draw::{Point, Shape};
use crate::{Mark, keys};

/// A symbol, in the order of the legend.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Symbol {
    /// A mark beside a group's name.
    OnRow(Mark),
    /// A group without a name.
    Cell(Mark),
    AtRisk,
}

impl Symbol {
    pub(super) fn label(self, is_kafka: bool) -> Message {
        match self {
            Self::Cell(Mark::Hashed) if is_kafka => keys::FIGURE_MARK_GROUP.into(),
            Self::OnRow(mark) | Self::Cell(mark) => mark.label(),
            Self::AtRisk => risk_label(),
        }
    }

    pub(super) fn draw(self, centre: Point) -> Vec<Shape> {
        match self {
            Self::OnRow(mark) => mark.symbol(centre),
            Self::Cell(mark) => vec![cells::symbol(mark, centre)],
            Self::AtRisk => risk::symbol(centre),
        }
    }
}
