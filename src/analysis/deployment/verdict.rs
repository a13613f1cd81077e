//! The sentences of a deployment comparison.

use orrery_model::base::duration::seconds;
use orrery_model::base::messages::Message;
use orrery_model::client::longest_batch;
use orrery_model::protocol::api::ErrorCode;

use super::script::SPREAD_MS;
use super::{Deployment, Options, Outcome, RebalanceProtocol, batches};
use crate::keys;

impl Outcome {
    /// Whether the group does not recover, although the brokers offer the protocol.
    pub(super) fn has_failed(&self) -> bool {
        !self.recovered && self.error != Some(ErrorCode::UnsupportedVersion.as_str())
    }

    /// Returns `unconsumed_ms` in whole partition-seconds.
    #[must_use]
    pub const fn unconsumed_seconds(&self) -> u64 {
        seconds(self.unconsumed_ms)
    }

    /// Returns `worst_partition_ms` in whole seconds.
    #[must_use]
    pub const fn worst_partition_seconds(&self) -> u64 {
        seconds(self.worst_partition_ms)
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

pub(super) fn headline(outcomes: &[Outcome]) -> Message {
    let (of_static, of_dynamic): (Vec<_>, Vec<_>) =
        outcomes.iter().partition(|outcome| outcome.static_members);
    let Some((fixed, dynamic)) = best_range(&of_static).zip(best_range(&of_dynamic)) else {
        return best_protocols(match best_range(&of_static) {
            Some(_) => &of_static,
            None => &of_dynamic,
        });
    };
    let ([static_low, static_high], [dynamic_low, dynamic_high]) = (fixed, dynamic);
    let all = Vec::from_iter(outcomes);
    let (best, winners) = if static_high < dynamic_low {
        ("static", &of_static)
    } else if dynamic_high < static_low {
        ("dynamic", &of_dynamic)
    } else {
        ("neither", &all)
    };
    let headline = Message::new(keys::DEPLOYMENT_MEMBERSHIPS)
        .with("best", best)
        .with("static", vec![amount(fixed)])
        .with("dynamic", vec![amount(dynamic)]);
    let other = batches::overtaker(winners, &all);
    qualified(headline, other, |other| membership(other.static_members))
}

/// The range of the fewest protocols that recover and lie wholly below the others.
fn best_range(outcomes: &[&Outcome]) -> Option<[u64; 2]> {
    let recovered = outcomes.iter().filter(|outcome| outcome.recovered);
    let mut ranges: Vec<_> = recovered
        .map(|outcome| outcome.unconsumed_range())
        .collect();
    ranges.sort();
    let merge = |[low, high]: [u64; 2], [least, greatest]: [u64; 2]| {
        if least <= high {
            [low, high.max(greatest)]
        } else {
            [low, high]
        }
    };
    ranges.into_iter().reduce(merge)
}

fn best_protocols(outcomes: &[&Outcome]) -> Message {
    let Some([low, high]) = best_range(outcomes) else {
        return Message::new(keys::DEPLOYMENT_NONE_RECOVERS);
    };
    let best = outcomes
        .iter()
        .filter(|outcome| outcome.recovered && seconds(outcome.min_unconsumed_ms) <= high);
    let winners = Vec::from_iter(best.copied());
    let best = Vec::from_iter(winners.iter().map(|outcome| outcome.protocol.as_str()));
    let headline = match *best.as_slice() {
        [protocol] => Message::new(keys::DEPLOYMENT_BEST).with("protocol", protocol),
        [first, second] => Message::new(keys::DEPLOYMENT_TWO_BEST)
            .with("first", first)
            .with("second", second),
        _ if low == high => Message::new(keys::DEPLOYMENT_ALL_EQUAL),
        _ => Message::new(keys::DEPLOYMENT_NO_BEST),
    };
    let headline = headline.with("amount", vec![amount([low, high])]);
    let other = batches::overtaker(&winners, outcomes);
    qualified(headline, other, |other| other.protocol.as_str())
}

/// Adds the protocol or the membership that is best at the other end of the variation of batches.
fn qualified(
    headline: Message,
    other: Option<&Outcome>,
    choice: fn(&Outcome) -> &'static str,
) -> Message {
    let Some(other) = other else {
        return headline;
    };
    let message = Message::new(keys::DEPLOYMENT_DEPENDS).with("headline", vec![headline]);
    batches::with_conditions(message, other).with("choice", choice(other))
}

fn amount([low, high]: [u64; 2]) -> Message {
    if low == high {
        Message::new(keys::DEPLOYMENT_AMOUNT).with("seconds", low)
    } else {
        Message::new(keys::DEPLOYMENT_RANGE)
            .with("low", low)
            .with("high", high)
    }
}

pub(super) fn warning(deployment: &Deployment, outcome: &Outcome) -> Option<Message> {
    let percent = outcome.history.options.poll_variation_percent;
    let longest_batch_ms = longest_batch(deployment.poll_ms.into(), percent);
    let polls_too_rarely = outcome.protocol == RebalanceProtocol::Cooperative
        && longest_batch_ms >= deployment.session_timeout_ms.into();
    let warning = match outcome.error {
        _ if outcome.recovered => return None,
        Some(error) => Message::new(keys::DEPLOYMENT_FATAL).with("error", error),
        None if outcome.history.exceeded_poll_interval => {
            Message::new(keys::DEPLOYMENT_POLL_TIMEOUT)
        }
        None if polls_too_rarely => Message::new(keys::DEPLOYMENT_SESSION_TIMEOUT),
        None => Message::new(keys::DEPLOYMENT_UNSETTLED),
    };
    Some(
        warning
            .with("protocol", outcome.protocol.as_str())
            .with("membership", membership(outcome.static_members)),
    )
}

pub(super) const fn membership(is_static: bool) -> &'static str {
    if is_static { "static" } else { "dynamic" }
}

pub(super) fn assumptions(options: &Options) -> Vec<Message> {
    let deployment = &options.deployment;
    vec![
        Message::new(keys::DEPLOYMENT_GROUP)
            .with("system", deployment.flavor.as_str())
            .with("consumers", deployment.consumers)
            .with(
                "membership",
                if deployment.compare_static {
                    "both"
                } else {
                    membership(deployment.static_members)
                },
            )
            .with("partitions", deployment.partitions)
            .with("poll", deployment.poll_ms)
            .with(
                "percent",
                options.poll_variation_percent * u32::from(deployment.poll_ms > 0),
            ),
        Message::new(if deployment.surge {
            keys::DEPLOYMENT_SCHEDULE_SURGE
        } else {
            keys::DEPLOYMENT_SCHEDULE
        })
        .with(
            "lingers",
            if deployment.kill || deployment.static_members || deployment.compare_static {
                "yes"
            } else {
                "no"
            },
        )
        .with("batch", deployment.batch.min(deployment.consumers))
        .with("session", deployment.session_timeout_ms)
        .with("stop", if deployment.kill { "kill" } else { "close" })
        .with("downtime", deployment.downtime_ms)
        .with("pause", deployment.pause_ms)
        .with("spread", SPREAD_MS),
        Message::new(keys::DEPLOYMENT_SETTINGS)
            .with("runs", deployment.phases())
            .with("session", deployment.session_timeout_ms)
            .with("classic", deployment.heartbeat_interval_ms.unwrap_or(3_000))
            .with(
                "consumer",
                deployment.heartbeat_interval_ms.unwrap_or(5_000),
            )
            .with("poll", deployment.max_poll_interval_ms),
        Message::new(keys::DEPLOYMENT_LISTENERS)
            .with("assign", deployment.assign_ms)
            .with("revoke", deployment.revoke_ms)
            .with(
                "commits",
                if options.manual_commits {
                    "manual"
                } else {
                    "auto"
                },
            ),
    ]
}
