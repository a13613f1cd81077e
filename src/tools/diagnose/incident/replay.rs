//! Replays an incident without and with a fix, and compares the result with the facts.

use orrery_measure::experiment::{Metric, Table, Trace};
use orrery_model::base::messages::{Key, Message};
use serde_json::Value;

use super::comparison::{self, FIXED, METRICS, ORIGINAL};
use super::run::{Run, Symptom};
use super::{Cause, Facts, Fix, Incident};
use crate::keys;

/// The attempt to reproduce a diagnosed incident in the simulation.
pub struct Reproduction {
    pub scenario: Value,
    /// `None` if there is no fix or no symptom.
    pub fixed: Option<FixTrial>,
    pub(crate) trace: Trace,
    pub(super) lag_source: Message,
    /// The simulated fault, and the values that the facts did not supply.
    pub(crate) assumptions: Vec<Message>,
    symptom: Symptom,
    mismatch: Option<Mismatch>,
}

impl Reproduction {
    /// Simulates an incident, and again with the proposed fix. The error says why that is not possible.
    pub fn of(cause: Cause, facts: &Facts) -> Result<Self, Message> {
        let incident = Incident::new(cause, facts);
        let run = incident.run()?;
        let fixed = match incident.proposed_fix() {
            Some(fix) if run.shows_symptom() => Some(FixTrial {
                change: incident.recommend(fix),
                is_assumed: incident.rests_on_assumption(fix),
                ..incident.try_fix(fix, &run.trace)?
            }),
            _ => None,
        };
        let fault = Message::new(match (incident.duration(), facts.duration_ms) {
            (Some(_), None) => keys::ASSUME_DURATION,
            _ => keys::ASSUME_FAULT,
        });
        let mismatch = mismatch(&run, facts);
        let mut assumptions = vec![fault.with("fault", vec![run.description])];
        assumptions.extend(incident.assumptions());
        Ok(Self {
            scenario: run.scenario,
            fixed,
            trace: run.trace,
            lag_source: run.lag_source,
            assumptions,
            symptom: run.symptom,
            mismatch,
        })
    }

    /// Whether the simulation shows the symptom, the errors and the rebalance of the facts.
    pub(crate) const fn is_faithful(&self) -> bool {
        self.mismatch.is_none()
    }

    /// Says what differs from the facts, or else names the symptom in the sentence `faithful`.
    pub(crate) fn verdict(&self, faithful: Key) -> Message {
        let verdict = match &self.mismatch {
            None => Message::new(faithful),
            Some(Mismatch::NoSymptom) => keys::REPLAY_NO_SYMPTOM.into(),
            Some(Mismatch::InferredCause) => keys::REPLAY_ILLUSTRATES.into(),
            Some(Mismatch::MissingErrors(errors)) => {
                Message::new(keys::REPLAY_MISSING_ERRORS).with("errors", errors.join(", "))
            }
            Some(Mismatch::MissingRebalance) => keys::REPLAY_MISSING_REBALANCE.into(),
            Some(Mismatch::ExtraRebalance) => keys::REPLAY_EXTRA_REBALANCE.into(),
        };
        verdict.with("symptom", vec![self.symptom.message()])
    }
}

/// Why a run does not count as a reproduction of the facts.
enum Mismatch {
    NoSymptom,
    InferredCause,
    MissingErrors(Vec<String>),
    MissingRebalance,
    ExtraRebalance,
}

fn mismatch(run: &Run, facts: &Facts) -> Option<Mismatch> {
    if !run.shows_symptom() {
        return Some(Mismatch::NoSymptom);
    }
    if facts.is_inferred {
        return Some(Mismatch::InferredCause);
    }
    let mut missing = facts.errors.clone();
    missing.retain(|error| !run.has_error(error));
    if !missing.is_empty() {
        return Some(Mismatch::MissingErrors(missing));
    }
    match (facts.rebalanced?, run.has_rebalanced()) {
        (true, false) => Some(Mismatch::MissingRebalance),
        (false, true) => Some(Mismatch::ExtraRebalance),
        _ => None,
    }
}

/// The simulation of an incident with one fix.
#[derive(Clone)]
pub struct FixTrial {
    pub scenario: Value,
    pub(super) trace: Trace,
    /// The runs without and with the fix.
    pub(super) table: Table,
    /// The fix as an instruction.
    pub(crate) change: Message,
    /// The simulated value as `name=value`, if the fix changes a setting.
    pub(crate) property: Option<String>,
    pub(crate) effect: FixEffect,
    /// Whether the effect depends on assumed durations or settings.
    pub(crate) is_assumed: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FixEffect {
    Resolved,
    Mitigated,
    Unresolved,
}

impl FixTrial {
    /// Whether the symptom is gone and no consumer has failed.
    #[must_use]
    pub fn resolves(&self) -> bool {
        self.effect == FixEffect::Resolved
    }

    /// States the effect, with the simulated value.
    pub(crate) fn outcome(&self) -> Message {
        let outcome = match self.property.as_deref() {
            Some(property) => Message::new(keys::REPLAY_WITH_SETTING).with("setting", property),
            None => Message::new(keys::REPLAY_WITH_FIX),
        };
        let result = Message::new(match self.effect {
            FixEffect::Resolved => keys::REPLAY_RESULT_GONE,
            FixEffect::Mitigated => keys::REPLAY_RESULT_SMALLER,
            FixEffect::Unresolved => keys::REPLAY_RESULT_REMAINS,
        });
        outcome.with("result", vec![result])
    }
}

/// Says which fix was replayed.
pub(crate) fn introduction(change: &Message) -> Message {
    Message::new(keys::REPLAY_CHANGE).with("change", vec![change.clone()])
}

impl Incident {
    /// Simulates the incident with a fix. `original` is its impact without one.
    pub fn try_fix(&self, fix: Fix, original: &Trace) -> Result<FixTrial, Message> {
        let mut fixed = self.clone();
        fixed.fix = Some(fix);
        let run = fixed.run()?;
        let table = comparison::table(original, &run.trace);
        let has_failed = Metric::FailedConsumers.of(&run.trace).is_none_or(|count| count.value > 0);
        // A failover or a change of topics cannot be prevented, only made cheaper.
        let can_mitigate = matches!(fix, Fix::ControlledShutdown | Fix::CooperativeAssignor);
        let effect = if !run.shows_symptom() && !has_failed {
            FixEffect::Resolved
        } else if can_mitigate
            && METRICS.iter().any(|metric| table.is_clearly_better(*metric, FIXED, ORIGINAL))
        {
            FixEffect::Mitigated
        } else {
            FixEffect::Unresolved
        };
        let new_value = self.new_value(fix);
        Ok(FixTrial {
            scenario: run.scenario,
            trace: run.trace,
            table,
            change: self.describe(fix),
            property: new_value.map(|(setting, value)| self.property(setting, value)),
            effect,
            is_assumed: false,
        })
    }
}
