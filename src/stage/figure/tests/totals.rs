//! The moves and outages of a whole run, according to the simulation.

use orrery_session::Run;

use crate::simulated_states::Truth;
use crate::support::*;

/// What the simulation says about a whole run.
pub struct Totals {
    /// The time, the version of the assignment and the number of moves, of each frame that has any.
    moves: Vec<(u64, Option<i64>, usize)>,
    pub outage_ms: u64,
    /// The groups that have no running coordinator at the end.
    pub unserved: usize,
    /// The most groups that each broker of the chart ever had.
    pub peaks: Vec<usize>,
}

impl Totals {
    pub fn of(run: &Run, truth: &Truth) -> Self {
        let frames = run.playback().frames();
        let moves = truth.moves().filter(|(.., count)| *count > 0);
        let moves = moves.map(|(frame, state, count)| (frames[frame].at, state.version, count));
        let peak = |id: &Arc<str>| truth.0.iter().map(|state| state.count_on(id)).max();
        Self {
            moves: moves.collect(),
            outage_ms: truth.longest_outage(run),
            unserved: truth.0.last().unwrap().unserved(),
            peaks: run.placement().brokers.iter().filter_map(peak).collect(),
        }
    }

    pub fn moves_at(&self, time: u64, version: Option<i64>) -> usize {
        let all = self.moves.iter();
        let matching = all.filter(|(at, of_version, _)| (*at, *of_version) == (time, version));
        matching.map(|(.., count)| count).sum()
    }

    pub fn moves(&self) -> usize {
        self.moves.iter().map(|(.., count)| count).sum()
    }
}
