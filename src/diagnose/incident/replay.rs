//! Replays an incident without and with a fix, and compares the result with the facts.

use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;
use serde_json::Value;

use super::run::Run;
use super::{Cause, Facts, Fix, Incident, Measures};
use crate::keys;

/// Simulates an incident with this cause, and again with the proposed fix.
///
/// # Errors
/// The reason why the incident cannot be simulated.
pub fn replay(cause: Cause, facts: &Facts) -> Result<Replay, Message> {
    let incident = Incident::new(cause, facts);
    let run = incident.run()?;
    let mismatch = mismatch(&run, facts);
    let fix = incident.proposed_fix().filter(|_| run.shows_symptom());
    let fixed = fix.map(|fix| {
        let change = incident.recommend(fix);
        let fixed = incident.compare(fix, &run.measures, incident.rests_on_assumption(fix));
        fixed.map(|fixed| FixedReplay { change, ..fixed })
    });
    let fault = match (incident.duration(), facts.duration_ms) {
        (Some(_), None) => keys::ASSUME_DURATION,
        _ => keys::ASSUME_FAULT,
    };
    Ok(Replay {
        reproduced: mismatch.is_none(),
        verdict: mismatch
            .unwrap_or_else(|| Message::new(keys::REPLAY_REPRODUCED))
            .with("symptom", vec![run.symptom.message()]),
        fixed: fixed.transpose()?,
        assumptions: [
            vec![Message::new(fault).with("fault", vec![run.description])],
            incident.assumptions(),
        ]
        .concat(),
        scenario: run.scenario,
        measures: run.measures,
    })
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

/// The same incident after one change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FixedReplay {
    /// The change.
    #[serde(serialize_with = "Message::as_text")]
    pub change: Message,
    /// The scenario file.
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
        Message::new(keys::REPLAY_CHANGE).with("change", vec![self.change.clone()])
    }
}

impl Incident {
    /// Simulates the incident with a fix. `original` is its impact without one.
    pub fn try_fix(&self, fix: Fix, original: &Measures) -> Result<FixedReplay, Message> {
        self.compare(fix, original, false)
    }

    fn compare(
        &self,
        fix: Fix,
        original: &Measures,
        is_assumed: bool,
    ) -> Result<FixedReplay, Message> {
        let run = Self {
            fix: Some(fix),
            ..self.clone()
        }
        .run()?;
        let resolved = !run.shows_symptom() && run.measures.failed_consumers == 0;
        let changes = original.compare(&run.measures);
        // A failover or a change of topics cannot be prevented, only made cheaper.
        let is_mitigated = matches!(fix, Fix::ControlledShutdown | Fix::CooperativeAssignor)
            && changes.iter().any(|(_, before, after)| after < before);
        let mut difference = Message::new(match (resolved, is_mitigated) {
            (true, _) if is_assumed => keys::REPLAY_RESOLVED_IF,
            (true, _) => keys::REPLAY_RESOLVED,
            (false, true) => keys::REPLAY_MITIGATED,
            (false, false) => keys::REPLAY_UNRESOLVED,
        });
        let outcome = match self.new_value(fix) {
            Some((setting, value)) => Message::new(keys::REPLAY_WITH_SETTING)
                .with("setting", self.property(setting, value)),
            None => Message::new(keys::REPLAY_WITH_FIX),
        };
        let result = Message::new(match (resolved, is_mitigated) {
            (true, _) => keys::REPLAY_RESULT_GONE,
            (false, true) => keys::REPLAY_RESULT_SMALLER,
            (false, false) => keys::REPLAY_RESULT_REMAINS,
        });
        for (measure, before, after) in changes {
            if before != after {
                difference = Message::new(keys::REPLAY_DIFFERENCE)
                    .with("previous", vec![difference])
                    .with("measure", vec![measure])
                    .with("before", before)
                    .with("after", after);
            }
        }
        Ok(FixedReplay {
            change: self.describe(fix),
            scenario: run.scenario,
            resolved,
            assumed: is_assumed,
            measures: run.measures,
            outcome: outcome.with("result", vec![result]),
            difference,
        })
    }
}

/// Why the run does not count as a reproduction of the facts, if it does not.
fn mismatch(run: &Run, facts: &Facts) -> Option<Message> {
    if !run.shows_symptom() {
        return Some(Message::new(keys::REPLAY_NO_SYMPTOM));
    }
    if facts.is_inferred {
        return Some(Message::new(keys::REPLAY_ILLUSTRATES));
    }
    let errors = facts.errors.iter().map(String::as_str);
    let missing: Vec<_> = errors
        .filter(|error| !run.measures.errors.contains_key(error))
        .collect();
    if !missing.is_empty() {
        return Some(Message::new(keys::REPLAY_MISSING_ERRORS).with("errors", missing.join(", ")));
    }
    match (facts.rebalanced?, run.measures.rebalances > 0) {
        (true, false) => Some(Message::new(keys::REPLAY_MISSING_REBALANCE)),
        (false, true) => Some(Message::new(keys::REPLAY_EXTRA_REBALANCE)),
        _ => None,
    }
}
