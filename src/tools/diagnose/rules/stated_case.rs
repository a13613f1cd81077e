//! Reports the [cases that a line states](STATEMENTS), unless an earlier fault explains the line.

use orrery_input::log::{Kind, Signal};

use super::common::{MINUTE, STALL_MS, removes_member};
use super::kaas_controller::FAILOVER_MS;
use crate::Confidence;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::{Ending, STATEMENTS};
use crate::timeline::{Entry, span};

/// Lines that are further apart than this show separate faults.
const REPETITION_MS: i64 = 30 * MINUTE;

/// The failed call is among this many lines of a stack trace that the rules know.
const FRAMES_MAX: usize = 1;
/// Or it is this close below the error, after the frames that create it.
const LINES_MAX: u64 = 6;
/// Several brokers can take the Lease within this time, and the first may be the one that keeps it.
const ELECTION_MS: i64 = 5_000;

pub(super) fn apply(group: &mut Group<'_>, cluster: &Cluster<'_>) {
    let lines = group.attribute(&[Signal::Stated], STALL_MS, |finding, earlier, line| {
        let mut lasting = STATEMENTS.iter().filter(|one| one.outlasts_cause);
        lasting.all(|one| line.kind() != Some(one.kind)) && removes_member(finding, earlier, line)
    });
    for statement in STATEMENTS {
        let of_kind =
            |kind| Vec::from_iter(lines.iter().copied().filter(|line| line.kind() == Some(kind)));
        let mut evidence = of_kind(statement.kind);
        evidence.retain(|line| {
            let has = |kind| has_frame(line, kind, group);
            !statement.unless.is_some_and(has) && statement.only_with.is_none_or(has)
        });
        evidence.retain(|line| group.index.next_of_consumer(statement.handled_by, line).is_none());
        evidence.retain(|line| group.index.previous(statement.ruled_out_by, line).is_none());
        let count: u64 = evidence.iter().map(|line| line.count).sum();
        let passed = statement.passed.filter(|(_, ending)| has_passed(&evidence, *ending, cluster));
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

/// Whether one of the next lines is of this kind.
fn has_frame(line: &Entry<'_>, kind: Kind, group: &Group<'_>) -> bool {
    let mut routine = group.index.of(Signal::Routine).iter();
    routine.any(|next| {
        let is_below =
            next.file == line.file && (line.line..=line.line + LINES_MAX).contains(&next.line);
        next.kind() == Some(kind)
            && (is_below || (line.id..=line.id + FRAMES_MAX).contains(&next.id))
    })
}

fn has_passed(lines: &[Entry<'_>], ending: Ending, cluster: &Cluster<'_>) -> bool {
    let is_followed = |kind, after_ms| {
        lines.last().is_some_and(|last| {
            let mut routine = cluster.index.of(Signal::Routine).iter();
            routine.any(|line| {
                line.id > last.id && line.at >= last.at + after_ms && line.kind() == Some(kind)
            })
        })
    };
    match ending {
        // Brokers that take the Lease together in one election lose it too.
        Ending::NotRepeated => {
            lines.chunk_by(|one, next| next.at - one.at <= REPETITION_MS).all(|run| {
                run.len() == 1 || span(run) <= FAILOVER_MS && is_followed(Kind::Published, 0)
            })
        }
        Ending::FollowedBy(kind) => is_followed(kind, 0),
        Ending::NextController => {
            is_followed(Kind::Elected, ELECTION_MS)
                || lines.last().is_some_and(|last| has_abdicated(last, cluster))
        }
    }
}

/// Whether the broker that wrote this line has since stopped or lost the Lease.
pub(super) fn has_abdicated(last: &Entry<'_>, cluster: &Cluster<'_>) -> bool {
    let of = |signal| cluster.index.of(signal).iter();
    let lost = of(Signal::Stated)
        .filter(|line| matches!(line.kind(), Some(Kind::LostLease | Kind::DeletedLease)));
    let mut ends = lost.chain(of(Signal::BrokerStopping)).chain(of(Signal::BrokerStarted));
    ends.any(|line| line.id > last.id && line.process_key() == last.process_key())
}
