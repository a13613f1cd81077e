//! The assumption that batches differ in length, and whether a ranking depends on it.
//!
//! An eager rebalance waits for the member that polls last. Members with equal batches poll in
//! step, and so hardly wait. A variation of a few percent is enough to end that.

use orrery_model::base::duration::seconds;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;

use super::{Deployment, Outcome};
use crate::keys;

/// The default. A real batch varies at least so much with its number of records and with the services that it calls.
pub const POLL_VARIATION_PERCENT: u32 = 30;

/// The variation with which a winner is checked: none for batches that vary, and the default for equal ones.
pub const fn opposite_variation(percent: u32) -> u32 {
    match percent {
        0 => POLL_VARIATION_PERCENT,
        _ => 0,
    }
}

impl Deployment {
    /// The timer phases to simulate again with the opposite assumption about batch variation: a third of all phases,
    /// chosen from the middle and the extremes of the poll intervals. Empty if the consumers poll continuously.
    pub(super) fn opposite_variation_phases(&self) -> Vec<u64> {
        let (all, has_batches) = (self.phases(), self.poll_ms > 0);
        let phases = [0, all - 2, all - 1].into_iter();
        phases
            .zip(0..all / 3)
            .filter_map(|(phase, _)| has_batches.then_some(phase))
            .collect()
    }
}

/// Whether no protocol fails and all ranges overlap, so that there is no winner to check.
pub(super) fn all_tie(outcomes: &[Outcome]) -> bool {
    let recovered = outcomes.iter().filter(|outcome| outcome.recovered);
    let ranges = recovered.map(Outcome::unconsumed_range);
    let overlap = ranges.clone().map(|[low, _]| low).max() <= ranges.map(|[_, high]| high).min();
    overlap && !outcomes.iter().any(Outcome::has_failed)
}

/// The choice with the lowest median under the opposite assumption about batch variation (see `opposite_variation`). Returns
/// `None` unless even its worst run beats the median of each of `winners` under that assumption.
///
/// Each pair holds the median and the greatest unconsumed time, and is `None` if the group does not recover.
pub fn best_with_opposite_variation<T>(
    winners: impl IntoIterator<Item = Option<[Millis; 2]>>,
    all: impl IntoIterator<Item = (T, Option<[Millis; 2]>)>,
) -> Option<T> {
    let measured = all
        .into_iter()
        .filter_map(|(choice, ms)| Some((choice, ms?)));
    let (best, [_, most]) = measured.min_by_key(|(_, ms)| *ms)?;
    let loses =
        |ms: Option<[Millis; 2]>| ms.is_none_or(|[median, _]| seconds(median) > seconds(most));
    winners.into_iter().all(loses).then_some(best)
}

/// The outcome that is [best with the opposite variation](best_with_opposite_variation).
pub(super) fn rival<'o>(winners: &[&Outcome], all: &[&'o Outcome]) -> Option<&'o Outcome> {
    let recovered = all.iter().filter(|outcome| outcome.recovered);
    best_with_opposite_variation(
        winners.iter().map(|outcome| outcome.opposite_variation_ms),
        recovered.map(|outcome| (*outcome, outcome.opposite_variation_ms)),
    )
}

/// Adds the variation under which an outcome was measured, and its other end, as arguments.
pub(super) fn with_conditions(message: Message, outcome: &Outcome) -> Message {
    let condition = |percent: u32| match percent {
        0 => keys::DEPLOYMENT_IF_EQUAL.into(),
        _ => Message::new(keys::DEPLOYMENT_IF_VARYING).with("percent", percent),
    };
    let percent = outcome.history.options.poll_variation_percent;
    message
        .with("assumed", vec![condition(percent)])
        .with("otherwise", vec![condition(opposite_variation(percent))])
}
