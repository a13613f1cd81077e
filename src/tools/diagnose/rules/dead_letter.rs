//! Reports `poison-record` for a record that fails, and that cannot be written to the dead-letter topic either.

use orrery_input::log::{Kind, Signal};

use super::failures::{beside, explain, retries};
use crate::Confidence::High;
use crate::finding::Finding;
use crate::group::{Cluster, Group};
use crate::incident::Case;

pub(super) fn apply(group: &mut Group<'_>, _: &Cluster<'_>) {
    let mut writes = group.open(&[Signal::RecordFailed]);
    writes.retain(|line| line.kind() == Some(Kind::DeadLetter));
    explain(&mut writes, group);
    group.report(Finding {
        consequences: [retries(&writes, group), beside(&writes, group)].concat(),
        ..Finding::of_case(&Case::DEAD_LETTER_FAILS, High, writes)
    });
}
