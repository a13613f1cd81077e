//! Reports the [cases that a line states](STATEMENTS), unless an earlier fault explains the line.

use orrery_input::log::Signal;

use super::common::{MINUTE, STALL_MS, removes_member};
use crate::Confidence;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Ending, STATEMENTS};
use crate::timeline::Entry;

/// Lines that are further apart than this show separate faults.
const REPETITION_MS: i64 = 30 * MINUTE;

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let lines = group.attribute(&[Signal::Stated], STALL_MS, removes_member);
    for statement in STATEMENTS {
        let of_kind = |kind| {
            Vec::from_iter(
                lines
                    .iter()
                    .copied()
                    .filter(|line| line.kind() == Some(kind)),
            )
        };
        let evidence = of_kind(statement.kind);
        let count: u64 = evidence.iter().map(|line| line.count).sum();
        let passed = statement
            .passed
            .filter(|(_, ending)| has_passed(&evidence, *ending, cluster));
        let case = passed.map_or(statement.case, |(case, _)| case);
        let confidence = match evidence.iter().all(|line| line.is_mention()) {
            true => Confidence::Low,
            false => statement.confidence,
        };
        group.report(Finding {
            consequences: statement.along.map(of_kind).unwrap_or_default(),
            ..Finding::of_case(case, confidence, evidence).with("count", count)
        });
    }
}

fn has_passed(lines: &[Entry<'_>], ending: Ending, cluster: &Cluster<'_>) -> bool {
    match ending {
        Ending::NotRepeated => lines.is_sorted_by(|one, next| next.at - one.at > REPETITION_MS),
        Ending::FollowedBy(kind) => lines.last().is_some_and(|last| {
            let mut routine = cluster.index.of(Signal::Routine).iter();
            routine.any(|line| line.id > last.id && line.kind() == Some(kind))
        }),
    }
}
