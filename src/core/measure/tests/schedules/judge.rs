//! Decides whether two runs of a schedule agree.

use orrery_testing::Tally;
use strum::VariantArray;

use super::recording::{Batch, Counts, Schedule};

/// Each applies to a partition in which the real consumers had any.
#[derive(Clone, Copy, Debug, PartialEq, VariantArray)]
pub enum Rule {
    RepeatedRecords,
    SkippedRecords,
    UnconsumedTime,
}

/// Returns whether the runs agree on the presence of repeated and of skipped records, on their
/// numbers, and on the unconsumed time. Partitions are matched by rank, because random member ids
/// decide who gets which. In kaas, their means are compared.
pub fn agreement(
    tally: &Tally<Rule>,
    batch: &Batch,
    schedule: &Schedule,
    other: &[Counts],
) -> [bool; 3] {
    let values = |partitions: &[Counts], of: fn(&Counts) -> u64| match &*batch.flavor {
        // Its member ids are wholly random, so the shares change in every rebalance.
        "kaas" => vec![partitions.iter().map(of).sum::<u64>().div_ceil(partitions.len() as u64)],
        _ => ranked(partitions, of),
    };
    let pairs = |of| std::iter::zip(values(&schedule.partitions, of), values(other, of));
    let kinds: [fn(&Counts) -> u64; 2] = [|one| one.repeated, |one| one.skipped];
    let settings = &schedule.settings;
    let poll_records = (settings.poll_ms * batch.records_per_second).div_ceil(1000).max(1);
    let heartbeat_ms = if settings.protocol == "consumer" { 5_000 } else { 3_000 };
    assert_eq!(other.len(), schedule.partitions.len());
    for real in &schedule.partitions {
        tally.count_if(Rule::RepeatedRecords, real.repeated > 0);
        tally.count_if(Rule::SkippedRecords, real.skipped > 0);
        tally.count_if(Rule::UnconsumedTime, real.unconsumed_ms > 0);
    }
    [
        kinds.iter().all(|of| {
            pairs(*of).any(|(real, _)| real > 0) == pairs(*of).any(|(_, other)| other > 0)
        }),
        kinds.iter().all(|of| pairs(*of).all(|(real, other)| real.abs_diff(other) <= poll_records)),
        pairs(|one| one.unconsumed_ms)
            .all(|(real, other)| real.abs_diff(other) <= heartbeat_ms.max(real / 5)),
    ]
}

pub fn summary(partitions: &[Counts]) -> String {
    format!(
        "repeated {:?} skipped {:?} unconsumed {:?}",
        ranked(partitions, |one| one.repeated),
        ranked(partitions, |one| one.skipped),
        ranked(partitions, |one| one.unconsumed_ms),
    )
}

fn ranked(partitions: &[Counts], of: fn(&Counts) -> u64) -> Vec<u64> {
    let mut values = Vec::from_iter(partitions.iter().map(of));
    values.sort();
    values
}
