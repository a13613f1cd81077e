//! A replay with its measures, as drills and results report it.

use std::collections::BTreeMap;

use orrery_measure::experiment::Trace;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;
use serde_json::Value;

use crate::incident::{Cause, Facts, FixEffect, FixTrial, Reproduction, introduction};
use crate::keys;

/// Simulates an incident with this cause, and again with the proposed fix.
///
/// # Errors
/// The reason why the incident cannot be simulated.
pub fn replay(cause: Cause, facts: &Facts) -> Result<Replay, Message> {
    Reproduction::of(cause, facts).map(Reproduction::into_replay)
}

/// A simulation of a diagnosed incident.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Replay {
    /// The scenario file.
    #[serde(skip)]
    pub scenario: Value,
    /// The simulated fault, and the values that the facts did not supply.
    #[serde(serialize_with = "Message::as_texts")]
    pub assumptions: Vec<Message>,
    /// Whether the simulation shows the symptom, the errors and the rebalance of the facts.
    pub reproduced: bool,
    /// What was reproduced, or what differs.
    #[serde(serialize_with = "Message::as_text")]
    pub verdict: Message,
    /// The impact.
    pub measures: Measures,
    /// The run with the fix. `None` if there is no fix or no symptom.
    pub fixed: Option<FixedReplay>,
}

/// The impact on the group from the beginning of the fault.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "ReplayMeasures"))]
#[serde(rename_all = "camelCase")]
pub struct Measures {
    /// New generations or, under the consumer protocol, target assignments.
    pub rebalances: u64,
    /// How many partitions running consumers revoked or lost.
    pub revoked_partitions: u64,
    /// The time without an owner, summed over all partitions.
    pub unconsumed_ms: u64,
    /// The time with several owners, summed over all partitions.
    pub duplicated_ms: u64,
    /// The consumers that are not stable members at the end.
    pub failed_consumers: u64,
    /// The committed offsets that were deleted.
    pub lost_offsets: u64,
    /// The number of failed requests by error, without the routine `MEMBER_ID_REQUIRED`.
    pub errors: BTreeMap<&'static str, u64>,
}

impl From<Trace> for Measures {
    fn from(trace: Trace) -> Self {
        let marks = trace.marks.unwrap_or_default();
        Self {
            rebalances: marks.rebalances,
            revoked_partitions: marks.revoked,
            unconsumed_ms: marks.impact.unconsumed_ms,
            duplicated_ms: marks.impact.duplicate_ms,
            failed_consumers: u64_of(marks.unstable),
            lost_offsets: marks.lost_offsets,
            errors: marks.impact.failures(),
        }
    }
}

/// The same incident after one change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FixedReplay {
    /// The change.
    #[serde(serialize_with = "Message::as_text")]
    pub change: Message,
    /// The scenario file.
    #[cfg_attr(feature = "typescript", ts(type = "object"))]
    pub scenario: Value,
    /// Whether the symptom is gone and no consumer has failed.
    pub resolved: bool,
    /// Whether that outcome depends on assumed durations or settings.
    pub assumed: bool,
    /// The impact.
    pub measures: Measures,
    /// Says whether the symptom is gone, has less impact or remains, and names the simulated value.
    #[serde(skip)]
    pub outcome: Message,
    /// The outcome, and the measures that changed.
    #[serde(serialize_with = "Message::as_text")]
    pub difference: Message,
}

localize_fields!(FixedReplay: change, outcome, difference);

impl Replay {
    /// The verdict, the fix and its effect.
    #[must_use]
    pub fn summary(&self) -> Vec<Message> {
        let mut summary = vec![self.verdict.clone()];
        match &self.fixed {
            Some(fixed) => summary.extend([fixed.introduction(), fixed.difference.clone()]),
            None if self.reproduced => summary.push(Message::new(keys::REPLAY_NO_FIX)),
            None => {}
        }
        summary
    }
}

impl FixedReplay {
    /// Says which fix was replayed.
    #[must_use]
    pub fn introduction(&self) -> Message {
        introduction(&self.change)
    }
}

impl Reproduction {
    pub fn into_replay(self) -> Replay {
        Replay {
            reproduced: self.is_faithful(),
            verdict: self.verdict(keys::REPLAY_REPRODUCED),
            fixed: self.fixed.map(|trial| trial.into_replay()),
            scenario: self.scenario,
            assumptions: self.assumptions,
            measures: self.trace.into(),
        }
    }
}

impl FixTrial {
    #[must_use]
    pub fn into_replay(self) -> FixedReplay {
        let mut difference = Message::new(match self.effect {
            FixEffect::Resolved if self.is_assumed => keys::REPLAY_RESOLVED_IF,
            FixEffect::Resolved => keys::REPLAY_RESOLVED,
            FixEffect::Mitigated => keys::REPLAY_MITIGATED,
            FixEffect::Unresolved => keys::REPLAY_UNRESOLVED,
        });
        for row in self.costs().rows {
            if let [before, after] = row.values.as_slice()
                && (before.number, before.is_lower_bound) != (after.number, after.is_lower_bound)
            {
                difference = Message::new(keys::REPLAY_DIFFERENCE)
                    .with("previous", vec![difference])
                    .with("measure", vec![row.label])
                    .with("before", vec![before.text.clone()])
                    .with("after", vec![after.text.clone()]);
            }
        }
        FixedReplay {
            resolved: self.resolves(),
            outcome: self.outcome(),
            change: self.change,
            scenario: self.scenario,
            assumed: self.is_assumed,
            measures: self.trace.into(),
            difference,
        }
    }
}
