//! The answer under the condition `worse`, whose conclusion is the first problem.

use std::collections::BTreeSet;

use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;

use super::harms;
use crate::answer::{Amount, Answer, Metric, Remedy, Tone, then};
use crate::detectors::changes::Regressions;
use crate::detectors::changes::problem::{Fault, Problem, Status};
use crate::evidence::changes::differences::{Rank, Routine};
use crate::ignore::{self, Ignore, NAMES_SHOWN, by_partition};
use crate::keys;
use crate::problem::worst_problem;
use crate::verdict::listing;
use crate::volume::Finding;
use crate::wording::listed;

/// An answer describes at most this many changes.
const CHANGES_SHOWN: usize = 5;

/// `describe` gives the answer without a condition, which begins with any lost or lower offsets.
pub fn answer(worse: &Regressions, ignore: &Ignore, describe: impl FnOnce() -> Answer) -> Answer {
    let mut gaps = worse.coverage.missing.iter().cloned();
    let mut answer = Answer::new(Tone::Warning, keys::WORSE_UNKNOWN);
    if let Some(problem) = harms::most_urgent(worse) {
        answer = of_harm(worse, problem, describe);
    } else if let Some(gap) = gaps.next() {
        answer.reason = Some(gap);
    } else if let Some(problem) = worse.with(Status::Unknown).next() {
        answer = of_problem(worse, problem);
        // The steps would show the real names.
        if worse.redaction.is_none() {
            answer.steps = harms::steps(problem);
        }
        if matches!(problem.fault, Fault::BrokersUnknown) {
            answer.steps.push(Remedy::CopyKafka.step());
        }
    } else {
        let ignored = u32::from(ignore.has_exempted());
        let changes = worse.with(Status::Changed);
        let (routine, to_review): (Vec<_>, Vec<_>) =
            changes.partition(|one| routine_of(one).is_some());
        let which = if routine.is_empty() {
            "nothing"
        } else {
            "routine"
        };
        answer.conclusion = Message::new(keys::WORSE_PASSED)
            .with("which", which)
            .with("ignored", ignored)
            .with("synced", u32::from(worse.is_in_sync))
            .with("count", u32_of(to_review.len()));
        let follower = |id: &u32| Message::new(keys::WORSE_FOLLOWER).with("broker", id.to_string());
        let read = worse.coverage.read.iter().cloned();
        answer.reason = read
            .chain(worse.followers.iter().map(follower))
            .reduce(then);
        answer.limits.extend_from_slice(&worse.limits);
        answer.limits.extend_from_slice(&worse.unseen);
    }
    answer.limits.extend(gaps.chain(known(worse)));
    answer.notes.extend_from_slice(&worse.coverage.assumed);
    answer
}

/// Describes the first few of these changes, names the kinds of the others, and counts routine.
pub fn changes<'w>(
    worse: &Regressions,
    changes: impl Iterator<Item = &'w Problem>,
) -> Vec<Message> {
    let (routine, to_review): (Vec<_>, Vec<_>) = changes.partition(|one| routine_of(one).is_some());
    let mut changes = to_review.into_iter();
    let described = |problem: &Problem| {
        Message::new(keys::WORSE_CHANGED)
            .with("rest", vec![worse.redacted(problem.fault.message())])
    };
    let mut all = Vec::from_iter(changes.by_ref().take(CHANGES_SHOWN).map(described));
    all.extend(by_code(keys::WORSE_MORE_CHANGES, changes));
    let kinds = grouped(
        routine
            .into_iter()
            .filter_map(|one| Some((routine_of(one)?, ()))),
    );
    let counts = kinds.into_iter().map(|(kind, each)| {
        Message::new(keys::WORSE_ROUTINE_KIND)
            .with("which", <&str>::from(kind))
            .with("count", u32_of(each.len()))
    });
    let counts = counts.reduce(|first, rest| {
        Message::new(keys::WORSE_ROUTINE_PAIR)
            .with("first", vec![first])
            .with("rest", vec![rest])
    });
    all.extend(counts.map(|counts| Message::new(keys::WORSE_ROUTINE).with("rest", vec![counts])));
    all
}

fn routine_of(problem: &Problem) -> Option<Routine> {
    match problem.fault.rank() {
        Rank::Routine(kind) => Some(kind),
        Rank::Danger | Rank::Unknown => None,
    }
}

/// The answer whose conclusion is a problem that has got worse. `harms.rs` adds the steps.
pub fn of_harm(
    worse: &Regressions,
    problem: &Problem,
    describe: impl FnOnce() -> Answer,
) -> Answer {
    let is_of_offsets = |problem: &Problem| matches!(problem.fault, Fault::Offsets { .. });
    if !is_of_offsets(problem) {
        let mut answer = of_problem(worse, problem);
        // Scripts get the figures of harmed offsets, whichever harm is the conclusion.
        if worse.with(Status::Worse).any(is_of_offsets) {
            let costs = describe().costs;
            answer
                .costs
                .hidden_rows
                .extend(costs.rows.into_iter().chain(costs.hidden_rows));
        }
        return answer;
    }
    let mut answer = describe();
    answer.limits.clear();
    let rows = &mut answer.costs.rows;
    let moves = rows.extract_if(.., |row| row.metric == Metric::MovedGroups);
    answer.costs.hidden_rows.extend(moves);
    answer
}

/// The codes of the problems that both copies have.
pub fn known(worse: &Regressions) -> Option<Message> {
    by_code(keys::WORSE_KNOWN, worse.with(Status::Known))
}

/// Why a guard has not run its command. `worse` has only the problems that block a restart.
pub fn not_ready(worse: &Regressions) -> Answer {
    let conclusion = match worse.awaits_only_consumers() {
        true => keys::GUARD_NOT_STOPPED,
        false => keys::GUARD_NOT_READY,
    };
    let mut answer = Answer::new(Tone::Error, conclusion);
    let problems = worse.problems.iter().map(|problem| problem.fault.summary());
    let mut reasons = worse.coverage.missing.iter().cloned().chain(problems);
    answer.reason = reasons.next();
    let doubts = worse.problems.iter().filter(|one| !harms::is_harm(one));
    let doubts = doubts.map(|problem| problem.fault.message());
    let others = worse.coverage.missing.iter().cloned().chain(doubts);
    // The reason is not printed twice.
    let others = others.filter(|text| Some(text) != answer.reason.as_ref());
    answer.limits = others.take(NAMES_SHOWN).collect();
    answer = answer.with_harms(harms::of_all(worse));
    if worse.lacks_input() {
        answer.steps.clear();
        return answer;
    }
    let subjects = worse
        .problems
        .iter()
        .flat_map(|problem| problem.subjects.clone());
    let each = worse
        .problems
        .iter()
        .flat_map(Problem::subjects_by_partition);
    answer.accepting(&by_partition(each.collect()).unwrap_or_else(|| subjects.collect()))
}

fn of_problem(worse: &Regressions, problem: &Problem) -> Answer {
    let fault = &problem.fault;
    let named = |key| Some(worse.redacted(fault.named(key)));
    let peers = || {
        worse
            .with(problem.status)
            .map(|other| &other.fault)
            .filter(|other| other.name() == fault.name())
    };
    let affected = BTreeSet::from_iter(peers().filter_map(Fault::affected_name));
    let effect = match fault {
        _ if affected.len() > 1 && problem.status == Status::Worse => {
            let several = Message::new(keys::WORSE_SEVERAL)
                .with("code", fault.name())
                .with("count", u32_of(affected.len()))
                .with("items", first_few(affected, NAMES_SHOWN));
            Some(worse.redacted(several))
        }
        Fault::Rollout(_)
        | Fault::KaasBroker {
            is_leaving: true, ..
        } => Some(keys::WORSE_ROLLOUT.into()),
        Fault::KaasBroker { .. } | Fault::KafkaBroker { .. } | Fault::Replicas { .. } => {
            named(keys::WORSE_BROKER)
        }
        Fault::Interrupted { .. } => named(keys::WORSE_INTERRUPTED),
        Fault::QuorumInterrupted { is_certain: true } => {
            Some(keys::WORSE_QUORUM_INTERRUPTED.into())
        }
        Fault::FewerReplicas { .. } => named(keys::WORSE_FEWER_REPLICAS),
        Fault::TransactionLost { .. } => named(keys::WORSE_TRANSACTION),
        Fault::UnlistedLeader { .. } => named(keys::WORSE_UNLISTED_LEADER),
        Fault::VolumeWentBack => named(keys::WORSE_WENT_BACK),
        Fault::OffsetsTopicGrown { .. } => named(keys::WORSE_GROWN),
        Fault::VotersRemoved { .. } => named(keys::WORSE_VOTERS),
        Fault::Gap(_) => named(keys::WORSE_NO_EVIDENCE),
        Fault::NotCleared { .. } | Fault::MaybeSkipped { .. } => {
            Some(keys::WORSE_MAYBE_SKIPPED.into())
        }
        Fault::Standstill(_) => named(keys::WORSE_STANDSTILL),
        Fault::Halted(_) => Some(keys::WORSE_HALTED.into()),
        Fault::RestartedAgain { .. } => named(keys::WORSE_RESTARTED),
        Fault::DownTogether(_) => named(keys::WORSE_TOO_MANY),
        Fault::Differs(_) => Some(keys::WORSE_SETTING.into()),
        Fault::ProducerIds { .. } => named(keys::WORSE_PRODUCER_IDS),
        Fault::StreamsStopped(_) => named(keys::WORSE_STREAMS_STOPPED),
        Fault::Topics { .. } => named(keys::WORSE_TOPICS),
        Fault::Log { .. } => named(keys::WORSE_LOG),
        Fault::Deleted { .. } => Some(keys::WORSE_DELETED.into()),
        // The effect of a finding has no names to redact.
        Fault::Finding(_) => {
            let findings = peers().filter_map(|peer| match peer {
                Fault::Finding(finding) => Some(Finding::clone(finding)),
                _ => None,
            });
            worst_problem(&Vec::from_iter(findings), &[]).map(|worst| worst.message())
        }
        Fault::Lagging(_) if problem.status == Status::Worse => named(keys::WORSE_STOPPED),
        Fault::SilentBroker { is_ready: true, .. } => named(keys::WORSE_NO_COMMITS),
        Fault::SilentBroker { .. } => named(keys::WORSE_FROZEN),
        _ => None,
    };
    let mut answer = Answer::new(Tone::Error, effect.unwrap_or(keys::WORSE_UNKNOWN.into()));
    answer.reason = Some(worse.redacted(fault.summary()));
    if let Fault::Finding(finding) = fault
        && finding.kind.lacks_replicas()
    {
        answer
            .limits
            .extend(listing(keys::VERDICT_AFFECTED_GROUPS, &finding.groups));
    }
    if let Fault::Lagging(lagging) = fault {
        for (metric, count) in [
            (Metric::Lag, lagging.flow.after),
            (Metric::ArrivedRecords, lagging.flow.produced),
            (Metric::ConsumedRecords, lagging.flow.consumed),
        ] {
            answer.costs.record(false, metric, [Amount::count(count)]);
        }
    }
    answer
}

/// Names each kind of problem once.
fn by_code<'w>(key: Key, problems: impl Iterator<Item = &'w Problem>) -> Option<Message> {
    let kinds = ignore::by_code(problems.map(|problem| (problem.fault.name(), &*problem.subjects)));
    Message::new(key).naming("items", listed(kinds))
}
