//! The symbols that the cards draw and the legend explains.

use std::collections::{BTreeMap, BTreeSet};

use orrery_model::base::messages::Message;

use super::{cells, risk, risk_label};
use crate::draw::{Point, Shape};
use crate::{Mark, keys};

/// A symbol, in the order of the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Symbol {
    /// A mark beside a group's name.
    OnRow(Mark),
    /// A group without a name.
    Cell(Mark),
    AtRisk,
    /// A group that has no room for the name of its harm. The field says whether that is an error.
    Harmed(bool),
}

impl Symbol {
    fn label(self, is_kafka: bool) -> Message {
        match self {
            Self::Cell(Mark::Hashed) if is_kafka => keys::FIGURE_MARK_GROUP.into(),
            Self::OnRow(mark) | Self::Cell(mark) => mark.label(),
            Self::AtRisk => risk_label(),
            Self::Harmed(is_error) => Message::new(keys::FIGURE_MARK_HARMED)
                .with("tone", if is_error { "error" } else { "warning" }),
        }
    }

    pub(super) fn draw(self, centre: Point) -> Vec<Shape> {
        match self {
            Self::OnRow(mark) => mark.symbol(centre),
            Self::Cell(mark) => vec![cells::symbol(mark, centre)],
            Self::AtRisk => risk::symbol(centre),
            Self::Harmed(is_error) => vec![cells::harmed_symbol(is_error, centre)],
        }
    }
}

/// The entries of the legend. The two forms of one mark, on a row and as a cell, share an entry.
pub(super) fn labelled(
    symbols: &BTreeSet<Symbol>,
    is_kafka: bool,
) -> impl Iterator<Item = (Vec<Symbol>, Message)> {
    let mut entries = BTreeMap::new();
    for symbol in symbols {
        let first = match *symbol {
            Symbol::Cell(mark) if symbols.contains(&Symbol::OnRow(mark)) => Symbol::OnRow(mark),
            other => other,
        };
        let entry = entries.entry(first);
        let (forms, _) = entry.or_insert_with(|| (Vec::new(), first.label(is_kafka)));
        forms.push(*symbol);
    }
    entries.into_values()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_two_forms_of_a_mark_share_one_entry() {
        let pins = [Symbol::OnRow(Mark::OffHash), Symbol::Cell(Mark::OffHash)];
        let moved = Symbol::Cell(Mark::Moved);
        let symbols = BTreeSet::from([moved, pins[1], pins[0]]);
        let entries = labelled(&symbols, false).map(|(forms, _)| forms);
        assert_eq!(Vec::from_iter(entries), [pins.to_vec(), vec![moved]]);
    }
}
