//! The options of a deployment comparison.

use orrery_model::base::json;
use orrery_model::base::limits::DEPLOYMENT_CONSUMERS_MAX;

use super::{Deployment, Options, POLL_VARIATION_PERCENT};
use crate::arguments::{ArgumentError, read};
use crate::ownership::Workload;

/// Parses an object with any of the fields of [`Deployment`], in camel case.
///
/// # Errors
/// A field is unknown or out of range.
pub fn parse_deployment(text: &str) -> Result<Deployment, ArgumentError> {
    Ok(parse(text, &[])?.deployment)
}

/// Like [`parse_deployment`], and also takes the other fields of [`Options`].
///
/// # Errors
/// A field is unknown or out of range.
pub fn parse_options(text: &str) -> Result<Options, ArgumentError> {
    parse(text, &["pollVariationPercent", "manualCommits"])
}

fn parse(text: &str, more_fields: &[&'static str]) -> Result<Options, ArgumentError> {
    read(&json::parse(text)?, |node| {
        let fields = [
            "flavor",
            "consumers",
            "partitions",
            "downtimeMs",
            "pauseMs",
            "pollMs",
            "assignMs",
            "revokeMs",
            "staticMembers",
            "kill",
            "sessionTimeoutMs",
            "heartbeatIntervalMs",
            "maxPollIntervalMs",
            "batch",
            "surge",
            "compareStatic",
            "producedPerSecond",
            "processedPerSecond",
        ];
        node.deny_unknown_fields(&[&fields, more_fields].concat());
        let number = |name, range, default| match node.get(name) {
            Some(field) => u32::try_from(field.integer(range)?).ok(),
            None => Some(default),
        };
        let flag = |name| node.get(name).map_or(Some(false), |field| field.parse());
        let defaults = Deployment::default();
        let session_timeout_ms =
            number("sessionTimeoutMs", 6_000..=1_800_000, defaults.session_timeout_ms)?;
        let rate = |name, default| number(name, 0..=Workload::RATE_MAX.into(), default);
        let deployment = Deployment {
            session_timeout_ms,
            heartbeat_interval_ms: match node.get("heartbeatIntervalMs") {
                Some(_) => {
                    Some(number("heartbeatIntervalMs", 100..=(session_timeout_ms - 1).into(), 0)?)
                }
                None => None,
            },
            max_poll_interval_ms: number(
                "maxPollIntervalMs",
                1_000..=3_600_000,
                defaults.max_poll_interval_ms,
            )?,
            batch: number("batch", 1..=DEPLOYMENT_CONSUMERS_MAX.into(), defaults.batch)?,
            surge: flag("surge")?,
            compare_static: flag("compareStatic")?,
            workload: Workload {
                produced: rate("producedPerSecond", defaults.workload.produced)?,
                processed: rate("processedPerSecond", defaults.workload.processed)?,
            },
            flavor: node.get("flavor").map_or(Some(defaults.flavor), |field| field.parse())?,
            consumers: number(
                "consumers",
                1..=DEPLOYMENT_CONSUMERS_MAX.into(),
                defaults.consumers,
            )?,
            partitions: number("partitions", 1..=2_000, defaults.partitions)?,
            downtime_ms: number("downtimeMs", 0..=600_000, defaults.downtime_ms)?,
            pause_ms: number("pauseMs", 0..=600_000, defaults.pause_ms)?,
            poll_ms: number("pollMs", 0..=120_000, defaults.poll_ms)?,
            assign_ms: number("assignMs", 0..=60_000, defaults.assign_ms)?,
            revoke_ms: number("revokeMs", 0..=60_000, defaults.revoke_ms)?,
            static_members: flag("staticMembers")?,
            kill: flag("kill")?,
        };
        Some(Options {
            deployment,
            manual_commits: flag("manualCommits")?,
            poll_variation_percent: number(
                "pollVariationPercent",
                0..=100,
                POLL_VARIATION_PERCENT,
            )?,
        })
    })
}
