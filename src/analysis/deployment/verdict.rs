//! The sentences of a deployment comparison.

use super::script::SPREAD_MS;
use super::{Deployment, Outcome};
use crate::base::messages::{Message, keys};
use crate::base::sort::SharedSort as _;

impl Outcome {
    /// Returns `unconsumed_ms` in whole partition-seconds.
    #[must_use]
    pub const fn unconsumed_seconds(&self) -> u64 {
        seconds(self.unconsumed_ms)
    }

    /// Returns the least and the greatest unconsumed time in whole partition-seconds.
    #[must_use]
    pub const fn unconsumed_range(&self) -> [u64; 2] {
        [
            seconds(self.min_unconsumed_ms),
            seconds(self.max_unconsumed_ms),
        ]
    }
}

const fn seconds(ms: u64) -> u64 {
    (ms + 500) / 1000
}

/// The best protocols are the fewest whose ranges lie wholly below those of the others.
pub(super) fn headline(outcomes: &[Outcome]) -> Message {
    let recovered = outcomes.iter().filter(|outcome| outcome.recovered);
    let mut ranges: Vec<_> = recovered.clone().map(Outcome::unconsumed_range).collect();
    ranges.shared_sort();
    let merge = |[low, high]: [u64; 2], [least, greatest]: [u64; 2]| match least <= high {
        true => [low, high.max(greatest)],
        false => [low, high],
    };
    let Some([low, high]) = ranges.into_iter().reduce(merge) else {
        return Message::new(keys::DEPLOYMENT_NONE_RECOVERS);
    };
    let best = recovered.filter(|outcome| seconds(outcome.min_unconsumed_ms) <= high);
    let best: Vec<_> = best.map(|outcome| outcome.protocol.as_str()).collect();
    let headline = match *best.as_slice() {
        [protocol] => Message::new(keys::DEPLOYMENT_BEST).with("protocol", protocol),
        [first, second] => Message::new(keys::DEPLOYMENT_TWO_BEST)
            .with("first", first)
            .with("second", second),
        _ if low == high => Message::new(keys::DEPLOYMENT_ALL_EQUAL),
        _ => Message::new(keys::DEPLOYMENT_NO_BEST),
    };
    let amount = match low == high {
        true => Message::new(keys::DEPLOYMENT_AMOUNT).with("seconds", low),
        false => Message::new(keys::DEPLOYMENT_RANGE)
            .with("low", low)
            .with("high", high),
    };
    headline.with("amount", vec![amount])
}

pub(super) fn warning(outcome: &Outcome) -> Option<Message> {
    let warning = match outcome.error {
        _ if outcome.recovered => return None,
        Some(error) => Message::new(keys::DEPLOYMENT_FATAL).with("error", error),
        None => Message::new(keys::DEPLOYMENT_UNSETTLED),
    };
    Some(warning.with("protocol", outcome.protocol.as_str()))
}

pub(super) fn assumptions(deployment: &Deployment) -> Vec<Message> {
    vec![
        Message::new(keys::DEPLOYMENT_GROUP)
            .with("system", deployment.flavor.as_str())
            .with("consumers", deployment.consumers)
            .with(
                "membership",
                if deployment.static_members {
                    "static"
                } else {
                    "dynamic"
                },
            )
            .with("partitions", deployment.partitions)
            .with("poll", deployment.poll_ms),
        Message::new(keys::DEPLOYMENT_SCHEDULE)
            .with("stop", if deployment.kill { "kill" } else { "close" })
            .with("downtime", deployment.downtime_ms)
            .with("pause", deployment.pause_ms)
            .with("spread", SPREAD_MS),
        Message::new(keys::DEPLOYMENT_SETTINGS).with("runs", deployment.phases()),
        Message::new(keys::DEPLOYMENT_LISTENERS)
            .with("assign", deployment.assign_ms)
            .with("revoke", deployment.revoke_ms),
    ]
}
