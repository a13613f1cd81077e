//! How long a partition's records wait without a break.

use orrery_model::base::time::Millis;

use super::{Consumption, Interval, Ownership, Row};

/// The longest time that any partition spends in states that `counts` accepts. `None` if part of
/// the history was dropped.
#[must_use]
pub fn longest_ms(history: &Ownership, counts: fn(Consumption) -> bool) -> Option<Millis> {
    let waits = |interval: &Interval| counts(interval.consumption);
    let of_row = |row: &Row| {
        let intervals = history.intervals(row);
        let runs = intervals.chunk_by(|one, next| waits(one) == waits(next));
        runs.filter(|run| run.iter().all(waits))
            .filter_map(|run| Some(run.last()?.end - run.first()?.start))
            .max()
    };
    let longest = history.rows.iter().filter_map(of_row).max();
    (!history.is_truncated).then(|| longest.unwrap_or_default())
}
