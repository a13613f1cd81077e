//! Tells the second snapshot's new findings from those that the first snapshot had too.

use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_input::tables::Tables;
use orrery_input::volume::{Gap, Volume};
use orrery_model::base::collect::Collect;

use crate::detectors::changes::TableFacts;
use crate::ignore::{Field, Subject, entries};
use crate::problem::{Problem, Standing};
use crate::registry::{self, Kind, Severity};

/// The findings about the replicas of an offsets partition, worst first. A change to a milder one is not a new problem.
const OF_REPLICAS: [&Kind; 4] = [
    registry::OFFSETS_PARTITION_OFFLINE,
    registry::OFFSETS_BELOW_MIN_ISR,
    registry::OFFSETS_UNDER_REPLICATED,
    registry::OFFSETS_NO_REDUNDANCY,
];
/// The findings about lag come and go with each commit, so the progress between the tables decides in their place.
const OF_LAG: [&Kind; 2] = [registry::STOPPED_GROUP_LAG, registry::LAG_SKEWED];

/// Turns a finding into a problem. If it has subjects that are not in `old`, the problem is `Worse` and lists only those.
fn compare(mut problem: Problem, old: &BTreeSet<Subject>) -> Problem {
    let is_new = |subject: &Subject| !old.contains(subject);
    if problem.subjects().iter().any(is_new) {
        problem.standing = Standing::Worse;
        problem.subjects_mut().retain(is_new);
        if problem.kind.is_outage() {
            // An `--ignore` entry that names no partition would exempt only the partitions that were already failing.
            let confined = entries(old).into_set();
            for subject in
                problem.subjects_mut().iter_mut().filter(|one| confined.contains(&one.entry()))
            {
                *subject = subject.clone().naming_partition();
            }
        }
    }
    problem
}

/// What the findings are about that do not hold a restart. Some show only now and then, as while a transaction is open.
pub fn lasting_subjects(problems: &[Problem]) -> impl Iterator<Item = Subject> {
    let findings = problems.iter().filter(|problem| problem.has_file() && !problem.holds_restart());
    findings.flat_map(Problem::subjects)
}

/// A finding is no harm of the step if a snapshot from before the first has shown it.
pub fn mark_known(findings: &mut [Problem], former: &BTreeSet<Subject>) {
    for problem in findings
        .iter_mut()
        .filter(|one| one.subjects().iter().all(|subject| former.contains(subject)))
    {
        problem.standing = Standing::Known;
    }
}

/// Puts the errors among `findings` before `others`, and the warnings after them.
pub fn around(findings: Vec<Problem>, others: Vec<Problem>) -> impl Iterator<Item = Problem> {
    let is_error = |problem: &Problem| problem.kind.severity == Severity::Error;
    let (errors, warnings): (Vec<_>, Vec<_>) = findings.into_iter().partition(is_error);
    errors.into_iter().chain(others).chain(warnings)
}

/// The groups whose lag one of these findings reports.
pub fn lagging_groups(findings: &[Problem]) -> BTreeSet<String> {
    findings
        .iter()
        .filter(|problem| OF_LAG.contains(&problem.kind))
        .filter_map(|problem| Some(problem.group()?.to_owned()))
        .into_set()
}

/// The errors and warnings of the second volume. Two snapshots show better than a finding that a broker has become silent.
pub fn of_volumes(volumes: [&Volume; 2], old: &[Problem], new: Vec<Problem>) -> Vec<Problem> {
    // A new controller gives every broker heartbeats, so one that still has none shows that the repair has failed.
    let [former, epoch] = volumes.map(|volume| Some(volume.accepted()?.controller_epoch));
    let lasts = |one: &&Problem| former == epoch || one.kind != registry::BROKER_WITHOUT_HEARTBEATS;
    let old = old.iter().filter(lasts).flat_map(Problem::subjects).into_set();
    let new = new.into_iter().filter(|one| one.kind.severity != Severity::Info);
    let mut problems = Vec::from_iter(new.map(|finding| compare(finding, &old)));
    problems.retain(|problem| problem.standing == Standing::Known || !problem.is_about_activity());
    // The gate names the damage of a snapshot. A finding may be new only because that snapshot lacks a file.
    let [is_old_damaged, is_new_damaged] =
        volumes.map(|volume| volume.gaps().iter().any(Gap::is_damage));
    problems.retain(|problem| {
        let is_of_gap = |kind: &Kind| {
            [
                registry::ASSIGNMENT_UNREADABLE,
                registry::FILE_UNREADABLE,
                registry::FOLDER_UNREADABLE,
                registry::PRODUCER_IDS_MISSING,
            ]
            .contains(&kind)
        };
        !(is_new_damaged && is_of_gap(problem.kind))
    });
    for problem in problems.iter_mut().filter(|_| is_old_damaged) {
        problem.standing = problem.standing.max(Standing::Unknown);
    }
    problems
}

/// The offsets that remain of a topic that has vanished are no further problem.
pub fn drop_offsets_of(topics: &BTreeSet<Arc<str>>, findings: &mut Vec<Problem>) {
    findings.retain_mut(|problem| {
        if problem.kind == registry::OFFSET_OF_UNKNOWN_PARTITION {
            let has_vanished =
                |one: &Subject| one.get(Field::Topic).is_some_and(|name| topics.contains(name));
            problem.subjects_mut().retain(|subject| !has_vanished(subject));
        }
        !problem.subjects().is_empty()
    });
}

/// The errors and warnings of the second tables, without the new ones that an `absent` broker explains.
pub fn of_tables(
    facts: TableFacts<'_>,
    old: &[Problem],
    new: Vec<Problem>,
    absent: &[Problem],
) -> Vec<Problem> {
    let ([_, after], [old_extras, new_extras]) = (facts.whole, facts.extras);
    let old = old.iter().flat_map(implied).into_set();
    let is_explained = |subject: &Subject| {
        let mut absent = absent.iter().flat_map(Problem::subjects);
        let broker = subject.get(Field::Broker);
        absent.any(|absent| broker.is_none() || absent.get(Field::Broker) == broker)
    };
    let mut problems = Vec::new();
    // `replicas.rs` compares the replicas of other topics broker by broker.
    for finding in new
        .into_iter()
        .filter(|one| one.kind.severity != Severity::Info && one.kind != registry::UNDER_REPLICATED)
    {
        let kind = finding.kind;
        // Groups are skewed by chance, and leaders after any restart, until the next preferred election.
        let is_expected = kind.is_like(registry::COORDINATORS_SKEWED)
            && (!finding.is_skew_of_leaders()
                || facts.shows_all_topics() && !has_preferred_leaders(after));
        let mut problem = compare(finding, &old);
        if problem.standing == Standing::Worse {
            // `logs.rs` finds the records that were deleted unread, unless only the rows of rpk show where the logs start.
            if OF_LAG.contains(&kind)
                || is_expected
                || kind == registry::OFFSET_BEFORE_START && !new_extras.log_starts.is_empty()
            {
                continue;
            }
            // If the first snapshot does not show the controllers, they may have been down before.
            if old_extras.quorum.is_none()
                && [registry::QUORUM_LOST, registry::CONTROLLER_BEHIND].contains(&kind)
            {
                problem.doubt();
            }
            if kind == registry::OFFSETS_UNDER_REPLICATED
                || kind.is_like(registry::COORDINATORS_SKEWED)
            {
                problem.subjects_mut().retain(|subject| !is_explained(subject));
            }
            // With an earlier snapshot, the progress of any group shows whether its rebalance does harm.
            if [registry::IDLE_MEMBERS, registry::REASSIGNMENT_RUNNING, registry::DANGEROUS_SETTING]
                .contains(&kind)
                || kind == registry::GROUP_REBALANCING && facts.earlier.is_some()
                || kind.is_like(registry::COORDINATORS_SKEWED) && has_preferred_leaders(after)
            {
                problem.standing = Standing::Changed;
            }
        }
        if !problem.subjects().is_empty() {
            problems.push(problem);
        }
    }
    problems
}

/// Whether a preferred election would change nothing.
fn has_preferred_leaders(tables: &Tables) -> bool {
    tables.partitions().iter().all(|row| {
        row.replicas.first().is_none_or(|id| row.leader == Some(*id) || !row.isr.contains(id))
    })
}

/// The subjects of a finding, and those of the milder ones that it hides.
fn implied(finding: &Problem) -> Vec<Subject> {
    let mut subjects = finding.subjects();
    let hidden = match OF_REPLICAS.iter().position(|kind| kind.is_like(finding.kind)) {
        Some(at) => OF_REPLICAS.get(at..).unwrap_or_default(),
        None if finding.kind == registry::PARTITION_OFFLINE => {
            &[registry::BELOW_MIN_ISR, registry::TOO_FEW_REPLICAS]
        }
        None if finding.kind == registry::BELOW_MIN_ISR => &[registry::TOO_FEW_REPLICAS],
        None if finding.kind == registry::GROUP_REBALANCING => &[registry::IDLE_MEMBERS],
        None if finding.kind.is_like(registry::COORDINATORS_SKEWED)
            && !finding.is_skew_of_leaders() =>
        {
            return Vec::new();
        }
        None => &[],
    };
    for subject in subjects.clone() {
        for kind in hidden {
            let milder = subject.clone().of_kind(kind);
            subjects.extend([milder.clone().without(Field::Broker), milder]);
        }
    }
    subjects
}
