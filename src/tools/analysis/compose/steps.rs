//! Joins the repairs of all harms into one list of steps.

use orrery_measure::answer::{Command, Stage, Step, Urgency};
use orrery_model::base::collect::{Collect, grouped};

use super::Situation;
use super::harm::Harm;
use crate::problem::{Detail, Problem};
use crate::remedy::{EDITS_MAX, Known, Remedy};
use crate::{keys, registry};

/// The steps of this many problems of one harm are compared with those of the first.
const COMPARED_MAX: usize = 50;

/// The repairs after that of the leading harm and of every loss are deferred, unless the command's own steps wait for them.
pub(super) fn all(situation: &Situation, harms: &[Harm<'_>]) -> Vec<Step> {
    let repairs = Vec::from_iter(harms.iter().map(|harm| repair(harm, &situation.problems)));
    let has_restore = (harms.iter().zip(&repairs))
        .any(|(harm, own)| harm.stage == Stage::Offsets && !own.is_empty());
    let last_shown = harms.iter().rposition(|harm| harm.leads || harm.kind().is_loss());
    let mut steps = Vec::new();
    for (index, (harm, mut repair)) in harms.iter().zip(repairs).enumerate() {
        // Consumers must stay stopped until their offsets are restored.
        let starts = repair.iter_mut().filter(|step| has_restore && step.starts_consumers);
        starts.for_each(|step| step.action = keys::WORSE_DO_START_OTHERS.into());
        // One check of the replicas serves all brokers, and one restore all offsets.
        if matches!(harm.stage, Stage::Brokers | Stage::Offsets)
            || harm.urgency == Urgency::Check && repair.len() == 1
        {
            repair.retain(|step| !step.is_among(&steps));
        }
        // A file that an earlier repair has corrected before any broker loads it needs no second repair.
        if repair.iter().any(|step| saves_file_edited_by(step, &steps)) {
            continue;
        }
        repair.retain(|step| {
            !matches!(step.command, Some(Command::RepairFile(..))) || !step.is_among(&steps)
        });
        let is_deferred = index > last_shown.unwrap_or(0) && !steps.is_empty();
        repair.iter_mut().for_each(|step| step.is_deferred = is_deferred);
        steps.extend(repair);
    }
    let own =
        Vec::from_iter(situation.own.steps.iter().filter(|step| !step.is_among(&steps)).cloned());
    steps.iter_mut().for_each(|step| step.is_deferred &= own.is_empty());
    [situation.first_steps.clone(), steps, own].concat()
}

/// The steps for the first problem of a harm. A harm that a plan would cause has nothing to repair yet.
fn repair(harm: &Harm<'_>, all: &[Problem]) -> Vec<Step> {
    if harm.urgency == Urgency::Foreseen {
        return Vec::new();
    }
    let steps = of_reassignment(harm).or_else(|| of_brokers(harm, all)).unwrap_or_else(|| {
        let mut each = harm
            .problems
            .iter()
            .take(COMPARED_MAX)
            .map(|one| one.steps())
            .filter(|own| !own.is_empty());
        let mut first = each.next().unwrap_or_default();
        // One new assignment repairs every pin.
        let repairs_all = first.iter().any(|step| step.command == Some(Command::Recompute));
        if !repairs_all && each.any(|other| other != first) {
            first.push(Remedy::OtherProblems.step());
        }
        first
    });
    let [_, heading] = harm.words();
    steps.into_iter().map(|step| step.under(heading.clone())).collect()
}

/// One reassignment for all topics that have lost replicas, because Kafka's tool refuses a second while one runs.
fn of_reassignment(harm: &Harm<'_>) -> Option<Vec<Step>> {
    let former = Vec::from_iter(harm.problems.iter().flat_map(|problem| match &problem.detail {
        Detail::FormerReplicas(former) => former.clone(),
        _ => Vec::new(),
    }));
    let pasted =
        Command::Reassign(if former.len() <= EDITS_MAX { former.clone() } else { Vec::new() });
    let known = Known { command: Some(&|_| Some(pasted.clone())), ..Known::default() };
    (!former.is_empty()).then(|| known.steps(registry::REPLICAS_REDUCED.steps))
}

/// One step for every Kafka broker that is not back, or else for every one with a replica out of sync.
/// While a broker is away, a partition without a leader has no replica in sync.
fn of_brokers(harm: &Harm<'_>, all: &[Problem]) -> Option<Vec<Step>> {
    let unsynced = |problem: &Problem| {
        let is_of_broker =
            matches!(problem.detail, Detail::KafkaBroker { .. } | Detail::Replicas(_));
        is_of_broker.then(|| problem.facts().out_of_sync.pop())?
    };
    harm.first
        .repair
        .as_ref()
        .is_none_or(|own| !own.is_empty())
        .then(|| unsynced(harm.first))??;
    let (absent, lagging): (Vec<_>, Vec<_>) = (all.iter().filter(|one| unsynced(one).is_some()))
        .partition(|one| matches!(one.detail, Detail::KafkaBroker { .. }));
    let ids = if absent.is_empty() { lagging } else { absent }
        .into_iter()
        .filter_map(unsynced)
        .into_set();
    let throttles = harm.problems.iter().flat_map(|one| one.facts().throttles);
    let throttles = grouped(throttles.map(|one| (one.topic.clone(), one))).into_iter();
    let removals =
        throttles.filter_map(|(_, same)| Some(Remedy::RemoveThrottle(same.first()?).step()));
    Some(removals.chain([Remedy::StartBrokers(Vec::from_iter(ids)).step()]).collect())
}

/// The repair of a file begins by saving it.
fn saves_file_edited_by(step: &Step, others: &[Step]) -> bool {
    let Some(Command::SaveFile(Some(saved))) = &step.command else {
        return false;
    };
    others.iter().any(|other| matches!(&other.command, Some(Command::RepairFile(Some(edited), _)) if edited == saved))
}
