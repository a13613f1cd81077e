//! Ranks the protocols or memberships of a group by unconsumed time, and checks the winner against two assumptions.
//!
//! One is the time to take over a partition. The other is that batches differ in length: an eager rebalance waits for
//! the member that polls last, and members with equal batches poll in step, so they hardly wait.

use super::turn::{PROBES_MS, find_turn};
use super::{Column, Measured, Metric, Ranking, Table, Turn};

/// The default. A real batch varies at least so much with its number of records and with the services that it calls.
pub const POLL_VARIATION_PERCENT: u32 = 30;
const METRIC: Metric = Metric::Unconsumed;

/// Something else than the consumers were said to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// They need this many ms to take over a partition.
    Takeover(u32),
    /// Their batches have the [opposite variation](opposite_variation).
    OtherBatches,
}

/// All runs of a comparison of consumers. An index is that of a column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerExperiment {
    /// With the consumers as they were given.
    pub table: Table,
    /// With [other batches](Assumption::OtherBatches). It has no columns if there was no winner to check.
    pub opposite: Table,
    pub ranking: Ranking,
    pub turn: Turn,
    /// Whether the runs of the turn differ clearly below it, and above it. The turn itself compares medians.
    pub is_turn_clear: [bool; 2],
}

/// The variation with which a winner is checked: none for batches that vary, and the default for equal ones.
#[must_use]
pub const fn opposite_variation(percent: u32) -> u32 {
    match percent {
        0 => POLL_VARIATION_PERCENT,
        _ => 0,
    }
}

impl ConsumerExperiment {
    /// Completes the runs in `table`, whose consumers all need `takeover_ms` if that is given.
    /// `simulate` runs all variants under an assumption, or returns no columns if it does not apply.
    ///
    /// # Errors
    /// The first error of `simulate`.
    pub async fn run<E>(
        table: Table,
        takeover_ms: Option<u32>,
        mut simulate: impl AsyncFnMut(Assumption) -> Result<Table, E>,
    ) -> Result<Self, E> {
        let opposite = match Self::has_winner(&table) {
            true => simulate(Assumption::OtherBatches).await?,
            false => Table::default(),
        };
        let mut known = Vec::from_iter(takeover_ms.map(|ms| (ms, table.clone())));
        let mut probe = async |ms| {
            if let Some((_, table)) = known.iter().find(|(own, _)| *own == ms) {
                return Ok(table.clone());
            }
            let table = simulate(Assumption::Takeover(ms)).await?;
            known.push((ms, table.clone()));
            Ok(table)
        };
        let turn = find_turn(async |ms| Ok(medians(&probe(ms).await?))).await?;
        let is_turn_clear = match (turn, PROBES_MS) {
            (Turn::At { below, above, .. }, [least, .., most]) => [
                probe(least).await?.is_clearly_better(METRIC, below, above),
                probe(most).await?.is_clearly_better(METRIC, above, below),
            ],
            _ => [false; 2],
        };
        Ok(Self { ranking: table.ranking(METRIC), table, opposite, turn, is_turn_clear })
    }

    /// Whether a variant is clearly worse than another.
    #[must_use]
    pub fn has_winner(table: &Table) -> bool {
        let Ranking { order, winners } = table.ranking(METRIC);
        let has_failed =
            |(index, column): (usize, &Column)| !order.contains(&index) && !column.is_unsupported();
        winners.len() < order.len()
            || !order.is_empty() && table.columns.iter().enumerate().any(has_failed)
    }

    /// The variant with the best median under other batches, if even its worst run then beats the median of each winner.
    #[must_use]
    pub fn rival(&self) -> Option<usize> {
        let mut order = self.opposite.ranking(METRIC).order.into_iter();
        let best = order.find(|index| self.ranking.order.contains(index))?;
        let own = self.opposite.measured(best, METRIC)?;
        let [_, most] = own.range;
        let loses = |index: &usize| {
            ended(&self.opposite, *index)
                .is_none_or(|other| other.rounded(other.value) > own.rounded(most))
        };
        self.ranking.winners.iter().all(loses).then_some(best)
    }
}

fn ended(table: &Table, column: usize) -> Option<Measured> {
    table.measured(column, METRIC).filter(|own| own.has_ended())
}

fn medians(table: &Table) -> Vec<Option<u64>> {
    Vec::from_iter((0..table.columns.len()).map(|column| Some(ended(table, column)?.value)))
}
