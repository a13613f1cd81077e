//! The answer to a replay: what the fault costs, and what the fix changes for better or worse.

use orrery_analysis::answer::{Amount, Answer, Costs, Metric, Side, Tone, Worse, then};
use orrery_analysis::ownership::{Consumption, Ownership, Workload, interruption};
use orrery_model::base::duration::seconds;
use orrery_model::base::messages::Message;
use orrery_scenario::{self as scenario, ParseOptions, Playback};
use serde_json::Value;

use super::{FixTrial, Measures, Reproduction, introduction};
use crate::keys;

impl Reproduction {
    /// The impact of the fault, beside that with the fix if there is one.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let original = history(&self.scenario);
        let mut runs = vec![(&self.measures, original.as_ref())];
        let fixed = self
            .fixed
            .as_ref()
            .map(|trial| (trial, history(&trial.scenario)));
        let mut answer = match &fixed {
            Some((fixed, history)) => {
                runs.push((&fixed.measures, history.as_ref()));
                fixed.judged(original.as_ref().zip(history.as_ref()))
            }
            None => Answer::new(Tone::Neutral, keys::REPLAY_IMPACT),
        };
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
        let workload = original
            .iter()
            .map(|history| history.lag_source(Workload::default()));
        Answer {
            reason: Some(answer.reason.into_iter().fold(verdict, then)),
            costs: costs(&runs),
            notes: self.assumptions.iter().cloned().chain(workload).collect(),
            marks_code: true,
            ..answer
        }
    }
}

impl FixTrial {
    /// What the fix changes in the scenario `original`, without the table.
    #[must_use]
    pub fn answer(&self, original: &Value) -> Answer {
        let (original, fixed) = (history(original), history(&self.scenario));
        self.judged(original.as_ref().zip(fixed.as_ref()))
    }

    fn judged(&self, histories: Option<(&Ownership, &Ownership)>) -> Answer {
        let paused = |history: &Ownership| seconds(history.total_ms(Consumption::is_interrupted));
        let pauses_longer = histories.is_some_and(|(before, after)| paused(after) > paused(before));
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
            limits: Vec::from_iter(self.is_assumed.then(|| caveat.into())),
            marks_code: true,
            ..Answer::new(tone, conclusion)
        }
    }
}

/// A column for the original run and, if given, one for the run with the fix. The times and records
/// are those of the runs' charts. A figure that is 0 in every run has no row.
#[must_use]
pub fn costs(runs: &[(&Measures, Option<&Ownership>)]) -> Costs {
    let mut costs = Costs::default();
    if runs.len() > 1 {
        costs.columns = vec![keys::REPLAY_ORIGINAL.into(), keys::REPLAY_FIXED.into()];
        costs.sides = vec![Side::Original, Side::Fixed];
    }
    let columns = Vec::from_iter(runs.iter().map(|(run, history)| figures(run, *history)));
    for (row, (metric, _)) in columns.first().into_iter().flatten().enumerate() {
        let cells = columns.iter().filter_map(|column| column.get(row));
        let amounts = Vec::from_iter(cells.map(|(_, number)| match *number {
            Some(ms) if *metric == Metric::LongestPause => Amount::time(ms),
            Some(count) => Amount::count(count),
            None => Amount::unknown(),
        }));
        let label = match *metric {
            Metric::Stalled => keys::MEASURE_STALLED.into(),
            Metric::TwoOwners => keys::MEASURE_DUPLICATED.into(),
            Metric::RevokedPartitions => keys::MEASURE_REVOKED.into(),
            metric => Message::from(metric),
        };
        if !amounts.iter().all(Amount::is_zero) {
            costs.add_as(*metric, label, amounts);
        }
    }
    costs
}

/// The figures of one run, in the order of the rows.
fn figures(run: &Measures, history: Option<&Ownership>) -> [(Metric, Option<u64>); 11] {
    let pause =
        history.and_then(|history| interruption::longest_ms(history, Consumption::is_interrupted));
    let lag = history.map(|history| history.lag(Workload::default()));
    let unconsumed = history.map(|history| seconds(history.unconsumed_ms()));
    [
        (Metric::LongestPause, pause),
        (Metric::FailedConsumers, Some(run.failed_consumers)),
        (Metric::LostOffsets, Some(run.lost_offsets)),
        (Metric::Skipped, lag.as_ref().map(|lag| lag.skipped)),
        (Metric::Repeated, lag.as_ref().map(|lag| lag.repeated)),
        (Metric::Unconsumed, unconsumed),
        (Metric::Stalled, history.and_then(stalled_seconds)),
        (Metric::TwoOwners, Some(seconds(run.duplicated_ms))),
        (Metric::Rebalances, Some(run.rebalances)),
        (Metric::RevokedPartitions, Some(run.revoked_partitions)),
        (Metric::FailedRequests, Some(run.errors.values().sum())),
    ]
}

fn stalled_seconds(history: &Ownership) -> Option<u64> {
    let ms = history.total_ms(|state| matches!(state, Consumption::Stalled(_)));
    (!history.is_truncated).then(|| seconds(ms))
}

/// Who consumed each partition in a replay's scenario, which has one group.
fn history(file: &Value) -> Option<Ownership> {
    let mut steps = file.get("steps")?.as_array()?.iter();
    let group = steps.find_map(|step| step.get("group")?.as_str())?;
    let scenario = scenario::checked(&file.clone().into(), ParseOptions::default()).ok()?;
    let end = scenario.settled_end();
    Some(Ownership::of(&Playback::new(scenario, end).ok()?, group))
}
