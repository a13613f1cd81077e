//! Places what is neither a harm nor a step. A limit could change what the user does, and a note is shown on request.

use orrery_measure::answer::{Answer, GateStatus, Urgency, then};
use orrery_model::base::cast::u32_of;
use orrery_model::base::collect::grouped;
use orrery_model::base::messages::{Key, Message};

use super::Situation;
use crate::detectors::changes::is_routine;
use crate::problem::{Problem, Standing};
use crate::wording::listed;
use crate::{ignore, keys};

/// Of the problems that are only mentioned, this many of each standing have their sentence.
const SENTENCES_MAX: usize = 5;

pub(super) fn add(situation: &Situation, answer: &mut Answer) {
    let (coverage, is_led) = (&situation.coverage, answer.lead.is_some());
    let (mut missing, mut read) = (coverage.missing.clone(), coverage.read.clone());
    missing.retain(|text| answer.steps.iter().all(|step| step.action != *text));
    let is_lacking = situation.status == GateStatus::Unknown && !is_led && !missing.is_empty();
    let mut why = Vec::from_iter(is_lacking.then(|| missing.remove(0)));
    if answer.harms.is_empty() {
        why.append(&mut read);
    }
    let reasons = Vec::from_iter(answer.reason.take().into_iter().chain(why));
    answer.reason = reasons.iter().cloned().reduce(then);

    let with = |standing| situation.others.iter().filter(move |one| one.standing == standing);
    let (routine, changes): (Vec<_>, Vec<_>) =
        with(Standing::Changed).partition(|one| is_routine(one.kind));
    let changed = |one: &Problem| Message::new(keys::WORSE_CHANGED).with("rest", vec![one.cited()]);
    let mut limits = missing;
    limits.extend(first_few(with(Standing::Unknown), Problem::cited, keys::WORSE_MORE_DOUBTS));
    limits.extend(first_few(changes.into_iter(), changed, keys::WORSE_MORE_CHANGES));
    limits.append(&mut answer.limits);

    let (known, harmless): (Vec<_>, Vec<_>) =
        with(Standing::Known).partition(|one| one.urgency() < Urgency::Review);
    let [known, harmless] =
        [known, harmless].map(|own| by_code(keys::WORSE_KNOWN, own.into_iter()));
    let may_go_on = situation.status == GateStatus::Passed
        && answer
            .harms
            .iter()
            .all(|harm| harm.urgency == Urgency::Foreseen || harm.urgency > Urgency::ActSoon);
    let mut notes = read;
    (if situation.status == GateStatus::Failed { &mut notes } else { &mut limits }).extend(known);
    (if may_go_on { &mut limits } else { &mut notes }).extend_from_slice(&coverage.assumed);
    notes.extend(harmless.into_iter().chain(counted_by_kind(&routine)));
    notes.append(&mut answer.notes);

    // No sentence is printed twice.
    let facts = answer.harms.iter().flat_map(|harm| &harm.facts);
    let mut said = Vec::from_iter(facts.chain(&reasons).cloned());
    [answer.limits, answer.notes] = [limits, notes].map(|mut texts| {
        texts.retain(|text| {
            let is_new = !said.contains(text);
            said.extend(is_new.then(|| text.clone()));
            is_new
        });
        texts
    });
}

/// The sentences of the first problems, and the codes of the rest.
fn first_few<'p>(
    mut problems: impl Iterator<Item = &'p Problem>,
    sentence: fn(&Problem) -> Message,
    rest: Key,
) -> Vec<Message> {
    let first = Vec::from_iter(problems.by_ref().take(SENTENCES_MAX).map(sentence));
    first.into_iter().chain(by_code(rest, problems)).collect()
}

/// Names each kind of problem once.
fn by_code<'p>(key: Key, problems: impl Iterator<Item = &'p Problem>) -> Option<Message> {
    let subjects = Vec::from_iter(problems.map(|problem| (problem.kind.name, problem.subjects())));
    Message::new(key).naming(
        "items",
        listed(ignore::by_code(subjects.iter().map(|(code, own)| (*code, &**own)))),
    )
}

fn counted_by_kind(routine: &[&Problem]) -> Option<Message> {
    let kinds = grouped(routine.iter().map(|one| (one.kind.name, ()))).into_iter();
    let counts = kinds.map(|(kind, each)| {
        Message::new(keys::WORSE_ROUTINE_KIND).with("which", kind).with("count", u32_of(each.len()))
    });
    let counts = counts.reduce(|first, rest| {
        Message::new(keys::WORSE_ROUTINE_PAIR).with("first", vec![first]).with("rest", vec![rest])
    });
    Some(Message::new(keys::WORSE_ROUTINE).with("rest", vec![counts?]))
}
