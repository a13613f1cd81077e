//! The answer to a replay: what the fault costs, and what the fix changes for better or worse.

use orrery_analysis::answer::{Answer, Costs, Metric, Tone, then, value};
use orrery_analysis::ownership::{Consumption, Ownership, Workload, interruption};
use orrery_model::base::duration::seconds;
use orrery_model::base::messages::Message;
use orrery_scenario::{self as scenario, ParseOptions, Playback};
use serde_json::Value;

use super::{FixedReplay, Measures, Replay};
use crate::keys;

impl Replay {
    /// The impact of the fault, beside that with the fix if there is one.
    #[must_use]
    #[doc(hidden)]
    pub fn answer(&self) -> Answer {
        let original = history(&self.scenario);
        let mut runs = vec![(&self.measures, original.as_ref())];
        let fixed = self.fixed.as_ref().map(|own| (own, history(&own.scenario)));
        let mut answer = match &fixed {
            Some((fixed, history)) => {
                runs.push((&fixed.measures, history.as_ref()));
                fixed.judged(original.as_ref().zip(history.as_ref()))
            }
            None => Answer::new(Tone::Neutral, keys::REPLAY_IMPACT),
        };
        let no_fix = (self.reproduced && fixed.is_none()).then(|| keys::REPLAY_NO_FIX.into());
        let rest = answer.reason.take().or(no_fix);
        let mut verdict = self.verdict.clone();
        if self.reproduced && fixed.is_some() {
            verdict.key = keys::REPLAY_WITHOUT_FIX;
        }
        let workload = original
            .iter()
            .map(|own| own.lag_source(Workload::default()));
        Answer {
            tone: match self.reproduced {
                true => answer.tone,
                false => Tone::Warning,
            },
            reason: Some(rest.into_iter().fold(verdict, then)),
            costs: costs(&runs),
            notes: self.assumptions.iter().cloned().chain(workload).collect(),
            marks_code: true,
            ..answer
        }
    }
}

impl FixedReplay {
    /// What the fix changes in the scenario `original`, without the table.
    #[must_use]
    #[doc(hidden)]
    pub fn answer(&self, original: &Value) -> Answer {
        let (original, fixed) = (history(original), history(&self.scenario));
        self.judged(original.as_ref().zip(fixed.as_ref()))
    }

    fn judged(&self, histories: Option<(&Ownership, &Ownership)>) -> Answer {
        let paused = |history: &Ownership| seconds(history.total_ms(Consumption::is_interrupted));
        let pauses_longer = histories.is_some_and(|(before, after)| paused(after) > paused(before));
        let conclusion = match pauses_longer {
            true => {
                Message::new(keys::REPLAY_PAUSES_LONGER).with("rest", vec![self.outcome.clone()])
            }
            false => self.outcome.clone(),
        };
        let tone = match self.resolved && !pauses_longer {
            true => Tone::Ok,
            false => Tone::Warning,
        };
        let names_value = self.outcome.key == keys::REPLAY_WITH_SETTING;
        let caveat = match names_value {
            true => keys::REPLAY_ASSUMED_VALUE,
            false => keys::REPLAY_ASSUMED_FAULT,
        };
        Answer {
            reason: (!names_value).then(|| self.introduction()),
            limits: Vec::from_iter(self.assumed.then(|| caveat.into())),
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
    }
    let mut row = |label: Message, cell: fn(u64) -> Message, values: Vec<Option<u64>>| {
        if values.iter().any(|own| *own != Some(0)) {
            let cells = values.into_iter();
            costs.push(
                label,
                cells.map(|own| own.map_or_else(value::unknown, cell)),
            );
        }
    };
    let charted = |of: fn(&Ownership) -> Option<u64>| {
        Vec::from_iter(runs.iter().map(|(_, history)| history.and_then(of)))
    };
    let measured =
        |of: fn(&Measures) -> u64| Vec::from_iter(runs.iter().map(|(own, _)| Some(of(own))));
    row(
        Metric::LongestPause.into(),
        value::time,
        charted(|own| interruption::longest_ms(own, Consumption::is_interrupted)),
    );
    let counts = [
        (
            keys::MEASURE_FAILED.into(),
            measured(|own| own.failed_consumers),
        ),
        (
            keys::MEASURE_OFFSETS.into(),
            measured(|own| own.lost_offsets),
        ),
        (
            Metric::Skipped.into(),
            charted(|own| Some(own.lag(Workload::default()).skipped)),
        ),
        (
            Metric::Repeated.into(),
            charted(|own| Some(own.lag(Workload::default()).repeated)),
        ),
        (
            Metric::Unconsumed.into(),
            charted(|own| Some(seconds(own.unconsumed_ms()))),
        ),
        (keys::MEASURE_STALLED.into(), charted(stalled_seconds)),
        (
            keys::MEASURE_DUPLICATED.into(),
            measured(|own| seconds(own.duplicated_ms)),
        ),
        (Metric::Rebalances.into(), measured(|own| own.rebalances)),
        (
            keys::MEASURE_REVOKED.into(),
            measured(|own| own.revoked_partitions),
        ),
        (
            keys::MEASURE_ERRORS.into(),
            measured(|own| own.errors.values().sum()),
        ),
    ];
    for (label, values) in counts {
        row(label, value::count, values);
    }
    costs
}

fn stalled_seconds(history: &Ownership) -> Option<u64> {
    let ms = history.total_ms(|what| matches!(what, Consumption::Stalled(_)));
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
