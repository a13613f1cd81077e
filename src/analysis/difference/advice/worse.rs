//! The answer under the condition `worse`, which tells the first problem.

use std::collections::BTreeSet;

use orrery_model::base::collect::grouped;
use orrery_model::base::messages::Message;
use orrery_model::base::names::{first_few, shown};

use super::remedy::Remedy;
use crate::answer::{Amount, Answer, Metric, Step, Tone, then};
use crate::difference::meaning::worse::Worse;
use crate::difference::meaning::worse::problem::{Fault, Problem, Status};
use crate::ignore::{Ignore, Subject};
use crate::keys;
use crate::volume::worst_problem;
use crate::wording::listed;

/// The list of old problems names at most this many subjects for each code.
const NAMES_SHOWN: usize = 3;

/// `describe` gives the answer without a condition, which begins with any lost or lower offsets.
pub fn answer(worse: &Worse, ignore: &Ignore, describe: impl FnOnce() -> Answer) -> Answer {
    let mut gaps = worse.coverage.missing.iter().cloned();
    let mut answer = Answer::new(Tone::Warning, keys::WORSE_UNKNOWN);
    if let Some(problem) = worse.with(Status::Worse).next() {
        if matches!(problem.fault, Fault::Offsets { .. }) {
            answer = describe();
            answer.limits.clear();
        } else {
            answer = of_problem(worse, problem);
        }
    } else if let Some(gap) = gaps.next() {
        answer.reason = Some(gap);
    } else if let Some(problem) = worse.with(Status::Unknown).next() {
        answer = of_problem(worse, problem);
    } else {
        let ignored = u32::from(ignore.has_exempted());
        answer.conclusion = Message::new(keys::WORSE_PASSED).with("ignored", ignored);
        answer.reason = worse.coverage.read.iter().cloned().reduce(then);
        answer.limits.clone_from(&worse.limits);
    }
    answer.limits.extend(gaps.chain(known(worse)));
    answer.notes.extend_from_slice(&worse.coverage.assumed);
    answer
}

fn of_problem(worse: &Worse, problem: &Problem) -> Answer {
    let fault = &problem.fault;
    let named = |key| Some(worse.redacted(fault.named(key)));
    let effect = match fault {
        Fault::KaasBroker { .. } | Fault::KafkaBroker { .. } => named(keys::WORSE_BROKER),
        Fault::Log { .. } => named(keys::WORSE_LOG),
        // The effect of a finding has no names to redact.
        Fault::Finding(finding) => {
            worst_problem(std::slice::from_ref(&**finding), &[]).map(|worst| worst.message())
        }
        Fault::Lagging(_) if problem.status == Status::Worse => named(keys::WORSE_STOPPED),
        Fault::SilentBroker { .. } => named(keys::WORSE_FROZEN),
        _ => None,
    };
    let mut answer = Answer::new(Tone::Error, effect.unwrap_or(keys::WORSE_UNKNOWN.into()));
    answer.reason = Some(worse.redacted(fault.message()));
    if let Fault::Lagging(lagging) = fault {
        for (metric, count) in [
            (Metric::Lag, lagging.flow.after),
            (Metric::ArrivedRecords, lagging.flow.produced),
            (Metric::ConsumedRecords, lagging.flow.consumed),
        ] {
            answer.costs.record(false, metric, [Amount::count(count)]);
        }
    }
    // The steps would show the real names.
    if worse.redaction.is_none() {
        answer.steps = steps(problem);
    }
    answer
}

fn steps(problem: &Problem) -> Vec<Step> {
    let remedy = match &problem.fault {
        Fault::KaasBroker { .. } => Remedy::CheckPods,
        Fault::KafkaBroker { is_unsynced, .. } if *is_unsynced => Remedy::StartBroker,
        Fault::KafkaBroker { .. } => Remedy::ElectLeaders,
        Fault::Finding(finding) => return finding.steps(),
        Fault::Lagging(_) if problem.status == Status::Worse => Remedy::CheckConsumers,
        Fault::SilentBroker { id, .. } => Remedy::CheckBroker(id),
        _ => return Vec::new(),
    };
    vec![remedy.step()]
}

/// Names each kind of old problem once.
fn known(worse: &Worse) -> Option<Message> {
    let known = worse.with(Status::Known);
    let mut kinds = Vec::new();
    for (code, problems) in grouped(known.map(|problem| (problem.fault.code(), problem))) {
        let subjects = problems.iter().flat_map(|problem| &problem.subjects);
        let names = BTreeSet::from_iter(subjects.filter_map(Subject::name));
        let names = first_few(names.into_iter().map(shown), NAMES_SHOWN);
        kinds.push(if names.is_empty() {
            code.to_owned()
        } else {
            format!("{code} ({names})")
        });
    }
    Message::new(keys::WORSE_KNOWN).naming("items", listed(kinds))
}
