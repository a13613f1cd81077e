//! The answer under the condition `worse`, whose conclusion is the first problem.

use orrery_measure::answer::{Amount, Answer, Metric, Stage, Tone, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::{Collect, grouped};
use orrery_model::base::messages::{Key, Message};
use orrery_model::base::names::first_few;

use super::harms;
use crate::detectors::changes::{Regressions, is_routine};
use crate::ignore::{self, Ignore, NAMES_SHOWN, accepting, by_partition};
use crate::problem::{Detail, Problem, Standing, worst_problem};
use crate::verdict::listing;
use crate::wording::listed;
use crate::{keys, registry};

/// An answer describes at most this many changes.
const CHANGES_SHOWN: usize = 5;

/// `describe` gives the answer without a condition, which begins with any lost or lower offsets.
pub fn answer(worse: &Regressions, ignore: &Ignore, describe: impl FnOnce() -> Answer) -> Answer {
    let mut gaps = worse.coverage.missing.iter().cloned();
    let mut answer = Answer::new(Tone::Warning, keys::WORSE_UNKNOWN);
    // A broker that does not answer makes other tools fail too.
    let cause_of_gaps = worse.open().find(|one| one.kind == registry::SETTINGS_UNREAD);
    if let Some(problem) = harms::most_urgent(worse) {
        answer = of_harm(worse, problem, describe);
    } else if cause_of_gaps.is_none()
        && let Some(gap) = gaps.next()
    {
        answer.reason = Some(gap);
    } else if let Some(problem) = cause_of_gaps.or(worse.with(Standing::Unknown).next()) {
        answer = of_problem(worse, problem);
        answer.harms = harms::suspected(worse);
        answer.harms.iter_mut().for_each(|harm| harm.steps.clear());
        if let [only] = &mut *answer.harms {
            only.is_described = only.facts.len() == 1;
        }
        // The steps would show the real names.
        if !worse.is_redacted {
            answer.steps = problem.steps();
        }
    } else {
        let ignored = u32::from(ignore.has_exempted());
        let changes = worse.with(Standing::Changed);
        let (routine, to_review): (Vec<_>, Vec<_>) = changes.partition(|one| is_routine(one.kind));
        let which = if routine.is_empty() { "nothing" } else { "routine" };
        answer.conclusion = Message::new(keys::WORSE_PASSED)
            .with("which", which)
            .with("ignored", ignored)
            .with("synced", u32::from(worse.is_in_sync))
            .with("count", u32_of(to_review.len()));
        let follower = |id: &u32| Message::new(keys::WORSE_FOLLOWER).with("broker", id.to_string());
        let read = worse.coverage.read.iter().cloned();
        answer.reason = read.chain(worse.followers.iter().map(follower)).reduce(then);
        answer.limits.extend_from_slice(&worse.limits);
        answer.limits.extend_from_slice(&worse.unseen);
    }
    answer.limits.extend(gaps.chain(known(worse)));
    answer.notes.extend_from_slice(&worse.coverage.assumed);
    answer
}

/// Describes the first few of these changes, names the kinds of the others, and counts routine.
pub fn changes<'w>(changes: impl Iterator<Item = &'w Problem>) -> Vec<Message> {
    let (routine, to_review): (Vec<_>, Vec<_>) = changes.partition(|one| is_routine(one.kind));
    let mut changes = to_review.into_iter();
    let described =
        |problem: &Problem| Message::new(keys::WORSE_CHANGED).with("rest", vec![problem.cited()]);
    let mut all = Vec::from_iter(changes.by_ref().take(CHANGES_SHOWN).map(described));
    all.extend(by_code(keys::WORSE_MORE_CHANGES, changes));
    let kinds = grouped(routine.into_iter().map(|one| (one.kind.name, ())));
    let counts = kinds.into_iter().map(|(kind, each)| {
        Message::new(keys::WORSE_ROUTINE_KIND).with("which", kind).with("count", u32_of(each.len()))
    });
    let counts = counts.reduce(|first, rest| {
        Message::new(keys::WORSE_ROUTINE_PAIR).with("first", vec![first]).with("rest", vec![rest])
    });
    all.extend(counts.map(|counts| Message::new(keys::WORSE_ROUTINE).with("rest", vec![counts])));
    all
}

/// The answer whose conclusion is a problem that has got worse. `harms.rs` adds the steps.
pub fn of_harm(
    worse: &Regressions,
    problem: &Problem,
    describe: impl FnOnce() -> Answer,
) -> Answer {
    let is_of_offsets = |problem: &Problem| problem.kind.stage == Stage::Offsets;
    if !is_of_offsets(problem) {
        let mut answer = of_problem(worse, problem);
        // Scripts get the figures of harmed offsets, whichever harm is the conclusion.
        if worse.with(Standing::Worse).any(is_of_offsets) {
            let costs = describe().costs;
            answer.costs.hidden_rows.extend(costs.rows.into_iter().chain(costs.hidden_rows));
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

/// The codes of the problems that both snapshots have.
pub fn known(worse: &Regressions) -> Option<Message> {
    by_code(keys::WORSE_KNOWN, worse.with(Standing::Known))
}

/// Why a guard has not run its command. `worse` has only the problems that block a restart.
pub fn not_ready(worse: &Regressions) -> Answer {
    let conclusion = match worse.awaits_only_consumers() {
        true => keys::GUARD_NOT_STOPPED,
        false => keys::GUARD_NOT_READY,
    };
    let mut answer = Answer::new(Tone::Error, conclusion);
    let problems = worse.problems.iter().map(|problem| problem.message.clone());
    let mut reasons = worse.coverage.missing.iter().cloned().chain(problems);
    answer.reason = reasons.next();
    let doubts = worse.problems.iter().filter(|one| harms::is_doubt(one));
    let doubts = doubts.map(|problem| problem.cited());
    let others = worse.coverage.missing.iter().cloned().chain(doubts);
    // The reason is not printed twice.
    let others = others.filter(|text| Some(text) != answer.reason.as_ref());
    answer.limits = others.take(NAMES_SHOWN).collect();
    answer =
        answer.with_harms(harms::of(worse.problems.iter().filter(|one| !harms::is_doubt(one))));
    if worse.lacks_input() {
        answer.steps.clear();
        return answer;
    }
    let subjects = worse.problems.iter().flat_map(Problem::subjects);
    let each = worse.problems.iter().flat_map(Problem::subjects_by_partition);
    accepting(answer, &by_partition(each.collect()).unwrap_or_else(|| subjects.collect()))
}

fn of_problem(worse: &Regressions, problem: &Problem) -> Answer {
    let peers = worse.with(problem.standing).filter(|other| other.kind == problem.kind);
    let names = peers.clone().filter_map(|one| one.name.as_ref()).into_set();
    let conclusion = if names.len() > 1 && problem.standing == Standing::Worse {
        let several = Message::new(keys::WORSE_SEVERAL)
            .with("code", problem.kind.name)
            .with("count", u32_of(names.len()))
            .with("items", first_few(names, NAMES_SHOWN));
        Some(several)
    } else if problem.is_finding {
        // The headline of findings has no names to redact.
        worst_problem(&Vec::from_iter(peers.filter(|one| one.is_finding).cloned()), &[])
            .map(|worst| worst.message())
    } else {
        problem.headline.clone()
    };
    let mut answer = Answer::new(Tone::Error, conclusion.unwrap_or(keys::WORSE_UNKNOWN.into()));
    answer.reason = Some(problem.message.clone());
    if problem.kind.lacks_replicas() {
        answer.limits.extend(listing(keys::VERDICT_AFFECTED_GROUPS, &problem.groups));
    }
    if let Detail::Lag { flow, .. } = problem.detail {
        for (metric, count) in [
            (Metric::Lag, flow.after),
            (Metric::ArrivedRecords, flow.produced),
            (Metric::ConsumedRecords, flow.consumed),
        ] {
            answer.costs.record(false, metric, [Amount::count(count)]);
        }
    }
    answer
}

/// Names each kind of problem once.
fn by_code<'w>(key: Key, problems: impl Iterator<Item = &'w Problem>) -> Option<Message> {
    let subjects = Vec::from_iter(problems.map(|problem| (problem.kind.name, problem.subjects())));
    let kinds = ignore::by_code(subjects.iter().map(|(code, own)| (*code, &**own)));
    Message::new(key).naming("items", listed(kinds))
}
