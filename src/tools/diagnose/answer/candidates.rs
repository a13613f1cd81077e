//! The causes to check when the lines make none certain, each with what confirms it.

use orrery_analysis::remedy::CauseRemedy;
use orrery_measure::answer::Target;
use orrery_model::base::messages::{Key, Message};

use crate::incident::{Cause, ClientLibrary, Facts};
use crate::remark_kind::{RemarkKind, Unexplained};
use crate::{Confidence, DiagnosedCause, Investigation, keys, rivals};

/// An answer names at most this many causes, including the suspected one.
const CANDIDATES_MAX: usize = 3;

/// The steps that check the causes of the first symptom that has known causes.
pub(super) fn of_symptoms(found: &Investigation) -> Vec<CauseRemedy> {
    for (kind, remark) in &found.remarks {
        let RemarkKind::Unexplained(symptom) = kind else {
            continue;
        };
        let error = remark.error.unwrap_or_default();
        let causes = fitting(usual_causes(*symptom), &[&remark.example.text, error]);
        if !causes.is_empty() {
            let facts =
                Facts { client: found.client, group: remark.group_id.clone(), ..Facts::default() };
            let causes = causes.into_iter().take(CANDIDATES_MAX);
            let steps =
                causes.map(|cause| step(keys::STEP_CANDIDATE, cause, &facts, &found.target));
            return steps.collect();
        }
    }
    Vec::new()
}

const fn usual_causes(symptom: Unexplained) -> &'static [Cause] {
    match symptom {
        Unexplained::Eviction => rivals::EVICTION,
        Unexplained::Connection | Unexplained::Flapping => rivals::CONNECTION,
        Unexplained::StillJoining | Unexplained::Unfinished => rivals::SLOW_REBALANCE,
        Unexplained::Storm | Unexplained::Generation => rivals::MANY_REBALANCES,
        Unexplained::NeverJoined => &[Cause::BrokerUnreachable, Cause::CoordinatorUnavailable],
        Unexplained::Restarts => &[Cause::UncleanShutdown, Cause::MemberChurn],
        _ => &[],
    }
}

/// The other causes that the evidence of a guess fits.
pub(super) fn besides(found: &DiagnosedCause) -> Vec<Cause> {
    let diagnosis = &found.diagnosis;
    // The lines of a case have errors of other causes, which its rule has already ruled out.
    if diagnosis.confidence != Confidence::Low || found.case.is_some() {
        // Even a complete log of these clients does not rule out a late rejoin.
        let is_open = found.rivals == rivals::EVICTION && lacks_poll_timeout(&diagnosis.facts);
        return Vec::from_iter(is_open.then_some(Cause::RebalanceTimeout));
    }
    let lines = Vec::from_iter(diagnosis.evidence.iter().map(|line| line.text.as_str()));
    let mut others = fitting(found.rivals, &lines);
    others.retain(|cause| *cause != diagnosis.cause);
    others.truncate(CANDIDATES_MAX - 1);
    others
}

/// The known causes, or else those that the runbook has for the errors in the log's lines.
fn fitting(known: &[Cause], lines: &[&str]) -> Vec<Cause> {
    if !known.is_empty() {
        return known.to_vec();
    }
    let is_named = |cause: &Cause| {
        let mut errors = cause.error_texts().iter();
        errors.any(|error| lines.iter().any(|line| line.contains(error)))
    };
    Cause::ALL.iter().copied().filter(is_named).collect()
}

const fn lacks_poll_timeout(facts: &Facts) -> bool {
    use ClientLibrary::{FranzGo, KafkaGo, Kafkajs, Sarama};
    matches!(facts.client, Some(Sarama | KafkaGo | FranzGo | Kafkajs))
}

pub(super) fn step(key: Key, cause: Cause, facts: &Facts, target: &Target) -> CauseRemedy {
    let cause = match cause {
        Cause::PollTimeout if lacks_poll_timeout(facts) => Cause::RebalanceTimeout,
        _ => cause,
    };
    let text = Message::new(key).with("cause", vec![cause.title()]).with("code", cause.id());
    CauseRemedy::new(text.with("how", vec![cause.confirmation_for(facts, target)]), None)
}
