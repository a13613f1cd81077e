//! Merges the frames of the simulated systems into one sequence of stops.

use std::cmp::Reverse;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

use orrery_model::base::cast::usize_of;
use orrery_model::base::time::Millis;

use super::overlap::baselines;
use super::pacing::Pacing;
use super::script::Script;
use super::{Phase, Run, phase};

/// Every point at which the position can stop.
#[derive(Debug, Default)]
pub(super) struct Timeline {
    pub(super) stops: Vec<Stop>,
    /// Each pace is computed when it first plays.
    pub(super) brief: OnceLock<Pacing>,
    pub(super) reading: OnceLock<Pacing>,
    pub(super) phases: Arc<[Phase]>,
    baselines: Vec<usize>,
}

/// A frame of one system, or simultaneous frames of both. No field decreases from stop to stop.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Stop {
    pub(super) at: Millis,
    /// The position in each run.
    pub(super) frames: [u32; 2],
    /// The number of actions that have started.
    pub(super) actions: usize,
}

/// The index of a stop, and a virtual time between it and the next.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub(super) stop: usize,
    pub(super) now: Millis,
    /// The number of further phases at the same stop and time.
    pub(super) remaining: Reverse<u8>,
}

impl Position {
    /// The virtual time.
    #[must_use]
    pub const fn time(self) -> Millis {
        self.now
    }

    pub(super) const fn new(stop: usize, now: Millis) -> Self {
        Self { stop, now, remaining: Reverse(0) }
    }
}

impl Timeline {
    pub(super) fn new(script: &Script, runs: &[Run]) -> Self {
        let mut stop = Stop::default();
        let mut stops = vec![stop];
        for (index, action) in script.actions.iter().enumerate() {
            let frames_before = |step: fn(Range<usize>) -> usize| {
                Vec::from_iter(runs.iter().map(|run| {
                    let step = step(run.projection.steps_of(index));
                    run.playback.frames_before(action.at, step)
                }))
            };
            let starts = frames_before(|steps| steps.start);
            while stop.advance(runs, &starts) {
                stops.push(stop);
            }
            // An action has a stop even if no system has a frame for it.
            stop.advance(runs, &frames_before(|steps| steps.end));
            (stop.at, stop.actions) = (action.at, index + 1);
            stops.push(stop);
        }
        let ends = Vec::from_iter(runs.iter().map(|run| run.playback.len()));
        while stop.advance(runs, &ends) {
            stops.push(stop);
        }
        let mut timeline = Self { stops, ..Self::default() };
        timeline.baselines = baselines(script, runs, &timeline);
        timeline.phases = phase::all(script, runs, &timeline).into();
        timeline
    }

    /// The action from which the effects of the last `started` one are counted.
    pub(super) fn baseline(&self, started: usize) -> usize {
        let last = started.saturating_sub(1);
        self.baselines.get(last).copied().unwrap_or(last)
    }

    pub(super) fn stop(&self, index: usize) -> Stop {
        self.stops.get(index).copied().unwrap_or_default()
    }

    /// The position at the time of a stop.
    pub(super) fn position(&self, stop: usize) -> Position {
        let stop = stop.min(self.stops.len().saturating_sub(1));
        let now = self.stop(stop).at;
        Position::new(stop, now)
    }

    /// The last stop, no later than `at`, at which at most `actions` actions have started.
    pub(super) fn last_stop(&self, actions: usize, at: Millis) -> usize {
        let is_before = |stop: &Stop| stop.actions <= actions && stop.at <= at;
        self.stops.partition_point(is_before).saturating_sub(1)
    }

    /// The first stop at which the run with the index `system` has played this many frames.
    pub(super) fn stop_after(&self, system: usize, frames: u32) -> usize {
        (self.stops).partition_point(|stop| stop.frames.get(system) < Some(&frames))
    }

    /// The position in each run just before an action starts, or at the end.
    pub(super) fn frames_before(&self, action: usize) -> [u32; 2] {
        self.stop(self.last_stop(action, Millis::MAX)).frames
    }
}

impl Stop {
    /// Takes the earliest next frame below each run's limit. Returns whether there was one.
    fn advance(&mut self, runs: &[Run], limits: &[u32]) -> bool {
        let next_time = |(run, limit): (&Run, &u32), frames: u32| {
            let next = run.playback.frames().get(usize_of(frames))?;
            (frames < *limit).then_some(next.at)
        };
        let times = runs.iter().zip(limits).zip(self.frames);
        let Some(at) = times.filter_map(|(run, frames)| next_time(run, frames)).min() else {
            return false;
        };
        for (run, frames) in runs.iter().zip(limits).zip(&mut self.frames) {
            *frames += u32::from(next_time(run, *frames) == Some(at));
        }
        self.at = at;
        true
    }

    /// Each run that has advanced since the previous stop, with the index of its new frame.
    pub(super) fn new_frames(
        self,
        previous: Self,
        runs: &[Run],
    ) -> impl Iterator<Item = (&Run, u32)> {
        let runs = runs.iter().zip(previous.frames).zip(self.frames);
        runs.filter_map(|((run, before), after)| (after > before).then_some((run, before)))
    }
}
