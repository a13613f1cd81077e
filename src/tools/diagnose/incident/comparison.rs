//! The answer to a replay: what the fault costs, and what the fix changes for better or worse.

use orrery_measure::answer::{Amount, Answer, Costs, Side, Tone, Worse, then};
use orrery_measure::experiment::{Column, Metric, Table, Trace};
use orrery_model::base::messages::Message;

use super::{FixTrial, Reproduction, introduction};
use crate::keys;

/// The rows of a replay's table.
pub(super) const METRICS: [Metric; 11] = [
    Metric::LongestPause,
    Metric::FailedConsumers,
    Metric::LostOffsets,
    Metric::Skipped,
    Metric::Repeated,
    Metric::Unconsumed,
    Metric::Stalled,
    Metric::TwoOwners,
    Metric::Rebalances,
    Metric::RevokedPartitions,
    Metric::FailedRequests,
];
/// Its columns.
pub(super) const ORIGINAL: usize = 0;
pub(super) const FIXED: usize = 1;

pub(super) fn table(original: &Trace, fixed: &Trace) -> Table {
    Table::from_iter([
        Column::of(keys::REPLAY_ORIGINAL, Side::Original, original.clone()),
        Column::of(keys::REPLAY_FIXED, Side::Fixed, fixed.clone()),
    ])
}

/// A figure that is 0 in every run has no row.
fn costs(table: &Table) -> Costs {
    let mut costs = table.costs(METRICS.map(|metric| (metric, true)));
    costs.rows.retain(|row| !row.values.iter().all(Amount::is_zero));
    costs
}

impl Reproduction {
    /// The impact of the fault, beside that with the fix if there is one.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let fixed = self.fixed.as_ref();
        let mut answer = fixed.map_or_else(|| self.without_fix(), FixTrial::answer);
        if !self.is_faithful() {
            answer.tone = Tone::Warning;
            answer.worse = answer.worse.and(Some(Worse::Unknown));
        } else if fixed.is_none() {
            answer.reason = Some(keys::REPLAY_NO_FIX.into());
        }
        let verdict = self.verdict(match fixed {
            Some(_) => keys::REPLAY_WITHOUT_FIX,
            None => keys::REPLAY_REPRODUCED,
        });
        Answer {
            reason: Some(answer.reason.into_iter().fold(verdict, then)),
            notes: self.assumptions.iter().chain([&self.lag_source]).cloned().collect(),
            marks_code: true,
            ..answer
        }
    }

    fn without_fix(&self) -> Answer {
        let alone = Table::from_iter([Column::of(keys::REPLAY_ORIGINAL, None, self.trace.clone())]);
        Answer {
            costs: Costs { columns: Vec::new(), ..costs(&alone) },
            ..Answer::new(Tone::Neutral, keys::REPLAY_IMPACT)
        }
    }
}

impl FixTrial {
    /// The impact without and with the fix.
    #[must_use]
    pub fn costs(&self) -> Costs {
        costs(&self.table)
    }

    /// What the fix changes.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let pauses_longer = self.table.is_clearly_better(Metric::Interrupted, ORIGINAL, FIXED);
        let mut conclusion = self.outcome();
        if pauses_longer {
            conclusion = Message::new(keys::REPLAY_PAUSES_LONGER).with("rest", vec![conclusion]);
        }
        let helps = self.resolves() && !pauses_longer;
        let tone = if helps { Tone::Ok } else { Tone::Warning };
        let (reason, caveat) = match self.property {
            Some(_) => (None, keys::REPLAY_ASSUMED_VALUE),
            None => (Some(introduction(&self.change)), keys::REPLAY_ASSUMED_FAULT),
        };
        let worse = match (self.resolves(), pauses_longer) {
            (true, false) => Worse::Side(Side::Original),
            (false, true) => Worse::Side(Side::Fixed),
            _ => Worse::Neither,
        };
        Answer {
            reason,
            worse: Some(worse),
            costs: self.costs(),
            limits: Vec::from_iter(self.is_assumed.then(|| caveat.into())),
            marks_code: true,
            ..Answer::new(tone, conclusion)
        }
    }
}
