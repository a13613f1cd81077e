//! Finds the turn: the time that `onPartitionsAssigned` must take per partition for another run to become the best.

use std::cmp::Reverse;

use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;

/// The values of `assign_ms` to simulate. Unconsumed time grows about linearly with `assign_ms`, so a few are enough.
pub(super) const PROBES_MS: [u32; 3] = [0, 100, 1_000];

/// Where the ranking by median turns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Turn {
    /// From about this many ms for each partition, the run `above` beats the run `below`.
    At {
        /// The time, rounded to two significant digits.
        assign_ms: u32,
        /// The index of the best run if taking over a partition is free.
        below: usize,
        /// The index of the run that overtakes it first.
        above: usize,
    },
    /// No run overtakes the best one up to this many ms for each partition.
    NotUpTo(u32),
    /// Fewer than two runs recover, or the best ones stay level.
    Unknown,
}

/// Interpolates between probes. `measure` returns each run's median unconsumed time for a time per
/// partition, or `None` for a run that does not recover.
///
/// # Errors
/// The first error of `measure`.
pub(super) async fn find_turn<E>(
    mut measure: impl AsyncFnMut(u32) -> Result<Vec<Option<Millis>>, E>,
) -> Result<Turn, E> {
    let [mut low, probes @ ..] = PROBES_MS;
    let (mut before, mut turn) = (measure(low).await?, Turn::Unknown);
    for high in probes {
        if before.iter().flatten().count() < 2 {
            break;
        }
        let after = measure(high).await?;
        let runs = before.iter().zip(&after).enumerate();
        let mut runs = Vec::from_iter(
            runs.filter_map(|(index, (before, after))| Some(((*before)?, (*after)?, index))),
        );
        // Among runs that tie at the lower probe, start from the one that is worst at the higher probe: it is overtaken at once.
        runs.order_by_key(|&(before, after, _)| (before, Reverse(after)));
        let Some((&(least, grown, below), others @ [_, ..])) = runs.split_first() else {
            break;
        };
        if before.iter().flatten().any(|other| *other < least) {
            // The best run no longer recovers, and interpolation cannot tell from which time on.
            break;
        }
        let crossings =
            others.iter().filter(|(_, after, _)| *after < grown).map(|&(before, after, index)| {
                let (lead, loss) = (before - least, grown - after);
                (u64::from(low) + u64::from(high - low) * lead / (lead + loss), index)
            });
        if let Some((ms, above)) = crossings.min() {
            return Ok(Turn::At { assign_ms: rounded(ms), below, above });
        }
        if others.iter().all(|(_, after, _)| *after > grown) {
            turn = Turn::NotUpTo(high);
        }
        (low, before) = (high, after);
    }
    Ok(turn)
}

fn rounded(ms: u64) -> u32 {
    let unit = if ms < 100 { 1 } else { 10 };
    u32::try_from((ms + unit / 2) / unit * unit).unwrap_or(u32::MAX).max(1)
}
