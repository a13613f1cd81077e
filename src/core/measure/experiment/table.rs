//! The variants of a comparison side by side, and their ranking.

use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::protocol::api::ErrorCode;

use super::{Measured, Metric, Trace};
use crate::answer::{Amount, Costs, Side};

/// A named column for each variant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Table {
    pub columns: Vec<Column>,
}

/// One variant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    pub name: Message,
    /// Its name for scripts, if they can get it.
    pub side: Option<Side>,
    /// One for each phase of the timers that was tried.
    pub runs: Vec<Trace>,
}

/// The variants by one metric. An index is that of a column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ranking {
    /// Those whose value is known and has ended, from the least median to the greatest.
    pub order: Vec<usize>,
    /// Those of them that are not clearly worse than the first.
    pub winners: Vec<usize>,
}

impl Column {
    /// A variant that has run once.
    pub fn of(name: impl Into<Message>, side: impl Into<Option<Side>>, trace: Trace) -> Self {
        Self { name: name.into(), side: side.into(), runs: vec![trace] }
    }

    /// `None` unless every run shows it.
    #[must_use]
    pub fn measured(&self, metric: Metric) -> Option<Measured> {
        Measured::of_runs(self.runs.iter().map(|run| metric.of(run)).collect::<Option<_>>()?)
    }

    #[must_use]
    pub fn amount(&self, metric: Metric) -> Amount {
        self.measured(metric).map_or_else(Amount::unknown, Measured::amount)
    }

    /// The index of a run in which the metric has not ended, or else of the median run.
    #[must_use]
    pub fn typical(&self, metric: Metric) -> Option<usize> {
        let median = self.measured(metric)?.value;
        let runs = || self.runs.iter().filter_map(|run| metric.of(run));
        runs()
            .position(|run| !run.has_ended())
            .or_else(|| runs().position(|run| run.value == median))
    }

    /// Whether its brokers do not offer the protocol of its consumers.
    pub(crate) fn is_unsupported(&self) -> bool {
        let mut stopped = self.runs.iter().flat_map(|run| &run.stopped);
        stopped.any(|(_, error)| *error == ErrorCode::UnsupportedVersion)
    }
}

impl Table {
    #[must_use]
    pub fn measured(&self, column: usize, metric: Metric) -> Option<Measured> {
        self.columns.get(column)?.measured(metric)
    }

    /// Whether the variant `one` is better than `other` by more than the phase of timers explains.
    #[must_use]
    pub fn is_clearly_better(&self, metric: Metric, one: usize, other: usize) -> bool {
        let both = self.measured(one, metric).zip(self.measured(other, metric));
        // Without a rebalance, a variant has no part in when a partition gets its owner.
        let is_idle = |column| {
            self.measured(column, Metric::Rebalances).is_some_and(|count| count.value == 0)
        };
        let is_moot = metric == Metric::Unconsumed && is_idle(one) && is_idle(other);
        both.is_some_and(|(one, other)| one.is_clearly_below(other)) && !is_moot
    }

    #[must_use]
    pub fn ranking(&self, metric: Metric) -> Ranking {
        let values = (0..self.columns.len()).filter_map(|index| {
            Some((self.measured(index, metric).filter(|own| own.has_ended())?.value, index))
        });
        let mut values = Vec::from_iter(values);
        values.order();
        let order = Vec::from_iter(values.into_iter().map(|(_, index)| index));
        let is_beaten =
            |index| order.first().is_some_and(|best| self.is_clearly_better(metric, *best, index));
        Ranking {
            winners: order.iter().copied().filter(|index| !is_beaten(*index)).collect(),
            order,
        }
    }

    /// The columns, with a row for each metric. Its flag says whether readers see it.
    pub fn costs(&self, rows: impl IntoIterator<Item = (Metric, bool)>) -> Costs {
        let mut costs = Costs {
            columns: self.columns.iter().map(|column| column.name.clone()).collect(),
            sides: self.columns.iter().filter_map(|column| column.side).collect(),
            ..Costs::default()
        };
        for (metric, is_shown) in rows {
            costs.record(is_shown, metric, self.columns.iter().map(|column| column.amount(metric)));
        }
        costs
    }
}

impl FromIterator<Column> for Table {
    fn from_iter<I: IntoIterator<Item = Column>>(columns: I) -> Self {
        Self { columns: Vec::from_iter(columns) }
    }
}
