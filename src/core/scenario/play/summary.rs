//! A [`RunReport`] as scripts get it.

use std::sync::Arc;

use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_model::client::Impact;
use orrery_model::client::positions::name;
use serde::Serialize;

use super::{Failure, Outcome, RunReport};
use crate::value::ForJavaScript;

/// Whether a scenario ran as it expects.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RunSummary {
    name: String,
    /// Whether it ran to its end, and every expectation held.
    ok: bool,
    failures: Vec<FailureSummary>,
    /// The scenario's path. Only the command adds it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    file: Option<String>,
    /// The limit at which the run ended early, if it did.
    stopped: Option<String>,
    /// It is empty if the scenario starts no consumer.
    bills: Vec<Bill>,
}

/// An expectation that was not met, or a step that was rejected.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "Failure"))]
struct FailureSummary {
    /// The index of the step, from 0.
    step: u32,
    /// Virtual time in ms.
    at: Millis,
    /// The kind of step, such as `expectOwner`.
    kind: &'static str,
    differences: Vec<FailureDifference>,
    /// The whole observed value.
    #[cfg_attr(feature = "typescript", ts(type = "unknown"))]
    actual: ForJavaScript,
}

#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
struct FailureDifference {
    path: String,
    #[cfg_attr(feature = "typescript", ts(type = "unknown"))]
    expected: ForJavaScript,
    #[cfg_attr(feature = "typescript", ts(type = "unknown"))]
    got: ForJavaScript,
}

/// The impact on one group from its first consumer's start to the end of the run. `Impact` can count a minute more.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
struct Bill {
    group: Arc<str>,
    /// Every partition that was subscribed to or assigned.
    partitions: Vec<PartitionBill>,
    refusals: Vec<ErrorResponses>,
}

/// A consumer counts as reading what it holds, also while it is paused.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
struct PartitionBill {
    /// As `topic/number`.
    partition: String,
    /// The time without a consumer. The wait for a first consumer is left out if it ends in the group's first 10 s.
    unread_ms: Millis,
    /// The time in which several consumers read it at once.
    contested_ms: Millis,
    /// How often another consumer began to read it.
    moved: u64,
    /// How often the consumer that had given it up got it back.
    returned: u64,
}

/// How often a broker answered a request with an error, by Kafka's names.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
struct ErrorResponses {
    broker: Arc<str>,
    request: &'static str,
    /// It is `DISCONNECTED` if the connection broke.
    error: &'static str,
    times: u64,
}

impl RunReport {
    /// What a script gets of the report. `file` is the path from which the caller read the scenario.
    #[must_use]
    pub fn summary(&self, file: Option<&str>) -> RunSummary {
        RunSummary {
            name: self.name.clone(),
            ok: self.outcome() == Outcome::Passed,
            failures: self.failures.iter().map(FailureSummary::of).collect(),
            file: file.map(str::to_owned),
            stopped: self.stopped.as_ref().map(Message::text),
            bills: self.bills.iter().map(Bill::of).collect(),
        }
    }
}

impl FailureSummary {
    fn of(failure: &Failure) -> Self {
        let differences = failure.differences.iter().map(|own| FailureDifference {
            path: own.path.clone(),
            expected: ForJavaScript(own.expected.clone()),
            got: ForJavaScript(own.got.clone()),
        });
        Self {
            step: failure.step,
            at: failure.at,
            kind: failure.kind,
            differences: differences.collect(),
            actual: ForJavaScript(failure.actual.clone()),
        }
    }
}

impl Bill {
    fn of((group, impact): (&Arc<str>, &Impact)) -> Self {
        let partitions = impact.partitions.iter().map(|(partition, own)| PartitionBill {
            partition: name(partition),
            unread_ms: own.unread_ms,
            contested_ms: own.contested_ms,
            moved: own.moved,
            returned: own.returned,
        });
        let refusals = impact.refusals.iter().map(|(refusal, times)| ErrorResponses {
            broker: refusal.broker.clone(),
            request: refusal.request,
            error: refusal.error,
            times: *times,
        });
        Self {
            group: group.clone(),
            partitions: partitions.collect(),
            refusals: refusals.collect(),
        }
    }
}
