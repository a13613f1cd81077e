//! The sentences of a deployment comparison.

use orrery_model::base::duration::seconds;
use orrery_model::base::messages::Message;
use orrery_model::client::longest_batch;

use super::script::SPREAD_MS;
use super::{Deployment, Options, Outcome, RebalanceProtocol};
use crate::keys;

impl Outcome {
    /// Returns `unconsumed_ms` in whole partition-seconds.
    #[must_use]
    pub const fn unconsumed_seconds(&self) -> u64 {
        seconds(self.unconsumed_ms)
    }

    /// Returns the least and the greatest unconsumed time in whole partition-seconds.
    #[must_use]
    pub const fn unconsumed_range(&self) -> [u64; 2] {
        [seconds(self.min_unconsumed_ms), seconds(self.max_unconsumed_ms)]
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
            .with("percent", options.poll_variation_percent * u32::from(deployment.poll_ms > 0)),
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
            .with("consumer", deployment.heartbeat_interval_ms.unwrap_or(5_000))
            .with("poll", deployment.max_poll_interval_ms),
        Message::new(keys::DEPLOYMENT_LISTENERS)
            .with("assign", deployment.assign_ms)
            .with("revoke", deployment.revoke_ms)
            .with("commits", if options.manual_commits { "manual" } else { "auto" }),
    ]
}
