//! Maps playing time to positions, so that phases are held and idle time is skipped.
//!
//! An edit plays at the [`brief`] pace, and its explanation at the [`reading`] pace.

mod brief;
mod reading;

use std::collections::BTreeMap;
use std::ops::Range;

use orrery_model::base::collect::Collect;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;

use super::settle::is_significant;
use super::timeline::{Position, Stop};
use super::{Phase, PhaseKind, Run, Session};

/// Playing time in µs per ms of virtual time.
const MICROS_PER_MS: u64 = 330;
/// The longest playing time between two changes.
const IDLE_MAX_MICROS: u64 = 900_000;
/// The playing time between simultaneous changes.
const CHANGE_MICROS: u64 = 60_000;
/// The longest playing time of each step of a rolling restart, whose phases are not held.
const RESTART_STEP_MICROS: u64 = 900_000;

/// Playing time is linear between keyframes.
#[derive(Debug, Default)]
pub(super) struct Pacing {
    keyframes: Vec<Keyframe>,
}

#[derive(Clone, Copy, Debug)]
struct Keyframe {
    position: Position,
    /// The last action that has started.
    action: Option<usize>,
    /// The phase that begins here. An action without consequences has none.
    phase: Option<PhaseKind>,
    motion: Option<Motion>,
    /// The playing time at which the keyframe is reached. Playback stays there for `hold` µs, and
    /// then takes `duration` µs to reach the next keyframe.
    micros: u64,
    hold: u64,
    duration: u64,
}

/// What a figure animates in a phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Motion {
    /// Groups travel to other brokers.
    Move,
    Sweep,
}

impl Pacing {
    fn of(mut keyframes: Vec<Keyframe>) -> Self {
        let mut micros = 0;
        for keyframe in &mut keyframes {
            keyframe.micros = micros;
            micros += keyframe.length();
        }
        Self { keyframes }
    }

    /// The playing time at a position. Playback rests briefly at each phase: the result is the
    /// start of that interval if `holds` is true, and its end otherwise.
    pub(super) fn micros_at(&self, position: Position, holds: bool) -> u64 {
        let Some((from, to)) = self.around(|keyframe| keyframe.position <= position) else {
            return self.keyframes.last().map_or(0, |last| last.micros);
        };
        let passed = (position.now - from.position.now) * from.duration;
        let held = if holds && position == from.position { 0 } else { from.hold };
        from.micros + held + passed.checked_div(to.now - from.position.now).unwrap_or_default()
    }

    /// The position at a playing time, or `None` at the end.
    pub(super) fn position_at(&self, micros: u64, stops: &[Stop]) -> Option<Position> {
        let (from, to) = self.around(|keyframe| keyframe.micros <= micros)?;
        let start = from.position;
        let Some(passed) = (micros - from.micros).checked_sub(from.hold) else {
            return Some(start);
        };
        let now = start.now + (to.now - start.now) * passed / from.duration;
        let due = stops.partition_point(|stop| stop.at <= now);
        let stop = due.min(to.stop).saturating_sub(1).max(start.stop);
        Some(Position::new(stop, now).min(to))
    }

    /// The playing time that the present or else the next motion has to itself. The swept groups are gone
    /// when their phase ends, but groups can travel until something else moves.
    pub(super) fn motion_micros(&self, position: Position) -> Option<u64> {
        let passed = (self.keyframes).partition_point(|keyframe| keyframe.position <= position);
        let rest = self.keyframes.get(passed.checked_sub(1)?..)?.iter();
        let mut rest = rest.skip_while(|keyframe| keyframe.motion.is_none());
        let first = rest.next()?;
        let still = rest.take_while(|next| next.motion.is_none() && next.action == first.action);
        Some(match first.motion? {
            Motion::Move => first.length() + still.map(Keyframe::length).sum::<u64>(),
            Motion::Sweep => first.hold,
        })
    }

    /// The last keyframe that has passed, and the position of the next.
    fn around(&self, has_passed: impl Fn(&Keyframe) -> bool) -> Option<(Keyframe, Position)> {
        let next = self.keyframes.partition_point(has_passed);
        let from = self.keyframes.get(next.checked_sub(1)?)?;
        Some((*from, self.keyframes.get(next)?.position))
    }
}

impl Keyframe {
    const fn length(&self) -> u64 {
        self.hold + self.duration
    }
}

/// Shortens all parts of the keyframes alike, so that they last at most `most` µs.
fn fit(keyframes: &mut [Keyframe], most: u64) {
    let total: u64 = keyframes.iter().map(Keyframe::length).sum();
    for keyframe in keyframes.iter_mut().filter(|_| total > most) {
        keyframe.hold = keyframe.hold * most / total;
        keyframe.duration = (keyframe.duration * most / total).max(1);
    }
}

impl Session {
    /// The keyframes of the whole session. Each action takes at most `most` µs between its phases,
    /// which are held as long as `hold` says.
    fn keyframes(&self, most: u64, hold: fn(&Keyframe) -> Option<u64>) -> Vec<Keyframe> {
        let (stops, end) = (&self.timeline.stops, self.end());
        let chains = (self.timeline.phases).chunk_by(|one, next| one.action == next.action);
        let phases = chains.filter(|chain| chain.len() > 1).flatten();
        let phases = phases.map(|phase| (phase.position, phase.kind)).into_map();
        let motions = self.motions();
        let mut positions = changes(stops, self.runs(), end);
        positions.extend(phases.keys().chain(motions.keys()));
        positions.order();
        positions.dedup();
        let next_times = positions.iter().skip(1).map(|next| next.now).chain([end]);
        let keyframe = |(&position, next): (&Position, Millis)| Keyframe {
            position,
            action: self.timeline.stop(position.stop).actions.checked_sub(1),
            phase: phases.get(&position).copied(),
            motion: motions.get(&position).copied(),
            micros: 0,
            hold: 0,
            duration: CHANGE_MICROS + ((next - position.now) * MICROS_PER_MS).min(IDLE_MAX_MICROS),
        };
        let mut all = Vec::from_iter(positions.iter().zip(next_times).map(keyframe));
        for of_action in all.chunk_by_mut(|one, next| one.action == next.action) {
            if self.restart_at(of_action.first()).is_some() {
                fit(of_action, RESTART_STEP_MICROS);
                continue;
            }
            fit(of_action, most);
            for keyframe in of_action {
                keyframe.hold = hold(keyframe).unwrap_or_default();
            }
        }
        all
    }

    /// The actions of the rolling restart to which a keyframe belongs.
    fn restart_at(&self, keyframe: Option<&Keyframe>) -> Option<Range<usize>> {
        self.rolling_restart_of(keyframe?.action?)
    }

    /// The positions of the phases in which groups move or are swept.
    fn motions(&self) -> BTreeMap<Position, Motion> {
        let (timeline, phases) = (&self.timeline, &self.timeline.phases);
        let sweeps = phases.iter().filter(|phase| phase.kind == PhaseKind::Sweep);
        let mut all = sweeps.map(|phase| (phase.position, Motion::Sweep)).into_map();
        for (system, run) in self.runs().iter().enumerate() {
            let states = run.placement().states.iter();
            for state in states.filter(|state| state.moves > 0) {
                let stop = timeline.stop_after(system, state.frames);
                let later =
                    phases.iter().skip(phases.partition_point(|phase| phase.position.stop < stop));
                let is_own = |phase: &&Phase| phase.flavor.is_none_or(|own| own == run.flavor());
                let shown = later.take_while(|phase| phase.at == state.at).find(is_own);
                let position = shown.map_or(timeline.position(stop), |phase| phase.position);
                all.insert(position, Motion::Move);
            }
        }
        all
    }
}

/// The start, each stop at which something visible changes, and the end.
fn changes(stops: &[Stop], runs: &[Run], end: Millis) -> Vec<Position> {
    let mut positions = vec![Position::default()];
    let last = stops.len().saturating_sub(1);
    for ((index, stop), previous) in stops.iter().enumerate().skip(1).zip(stops) {
        let frames = stop.new_frames(*previous, runs);
        let mut events = frames.flat_map(|(run, frame)| run.playback.events_of(frame));
        if index == last || stop.actions > previous.actions || events.any(is_significant) {
            positions.push(Position::new(index, stop.at));
        }
    }
    positions.push(Position::new(last, end));
    positions
}
