//! Maps playing time to positions, so that each phase can be read and idle time is skipped.

use std::collections::BTreeMap;

use orrery_model::base::time::Millis;

use super::script::Script;
use super::settle::is_significant;
use super::timeline::{Position, Stop};
use super::{Phase, PhaseKind, Run};

/// Playing time in µs per ms of virtual time.
const MICROS_PER_MS: u64 = 330;
/// The longest playing time between two changes.
const IDLE_MAX_MICROS: u64 = 900_000;
/// The playing time between simultaneous changes.
const CHANGE_MICROS: u64 = 60_000;
/// The longest playing time of one action, apart from its phases.
const ACTION_MAX_MICROS: u64 = 2_500_000;
/// The same for each step of a rolling restart, whose phases are not held.
const RESTART_STEP_MICROS: u64 = 900_000;
/// How long a phase is held if its caption is not shown.
const PHASE_MICROS: u64 = 1_100_000;

/// Otherwise it is held this long for each word, which allows for 240 words per minute.
const WORD_MICROS: u64 = 250_000;

/// Playing time is linear between keyframes.
#[derive(Debug, Default)]
pub(super) struct Pacing {
    keyframes: Vec<Keyframe>,
}

#[derive(Clone, Copy, Debug)]
struct Keyframe {
    position: Position,
    /// The playing time at which the keyframe is reached. Playback stays there for `hold` µs, and
    /// then takes `duration` µs to reach the next keyframe.
    micros: u64,
    hold: u64,
    duration: u64,
}

impl Pacing {
    pub(super) fn new(stops: &[Stop], phases: &[Phase], runs: &[Run], script: &Script) -> Self {
        let end = script.end;
        let is_restart_step = |action| script.rolling_restart_of(action).is_some();
        // An action without consequences is not held.
        let chains = phases.chunk_by(|one, next| one.action == next.action);
        let held = chains
            .filter(|chain| chain.len() > 1)
            .flatten()
            .filter(|phase| !is_restart_step(phase.action));
        let hold = |phase: &Phase| caption_words(phase.kind) * WORD_MICROS;
        let held = BTreeMap::from_iter(held.map(|phase| (phase.position, hold(phase))));
        let mut positions = changes(stops, runs, end);
        positions.extend(held.keys());
        positions.sort();
        positions.dedup();
        let next_times = positions.iter().skip(1).map(|next| next.now).chain([end]);
        let keyframes = positions
            .iter()
            .zip(next_times)
            .map(|(&position, next)| Keyframe {
                position,
                micros: 0,
                hold: held.get(&position).copied().unwrap_or_default(),
                duration: CHANGE_MICROS
                    + ((next - position.now) * MICROS_PER_MS).min(IDLE_MAX_MICROS),
            });
        let mut keyframes: Vec<_> = keyframes.collect();
        let action =
            |keyframe: &Keyframe| stops.get(keyframe.position.stop).map(|stop| stop.actions);
        let mut micros = 0;
        for keyframes in keyframes.chunk_by_mut(|one, next| action(one) == action(next)) {
            let total: u64 = keyframes.iter().map(|keyframe| keyframe.duration).sum();
            let last_started = keyframes
                .first()
                .and_then(action)
                .and_then(|started| started.checked_sub(1));
            let most = if last_started.is_some_and(is_restart_step) {
                RESTART_STEP_MICROS
            } else {
                ACTION_MAX_MICROS
            };
            for keyframe in keyframes {
                keyframe.duration = (keyframe.duration * total.min(most) / total).max(1);
                keyframe.micros = micros;
                micros += keyframe.hold + keyframe.duration;
            }
        }
        Self { keyframes }
    }

    /// The playing time at a position. Playback rests briefly at each phase: the result is the
    /// start of that interval if `holds` is true, and its end otherwise.
    pub(super) fn micros_at(&self, position: Position, holds: bool) -> u64 {
        let Some((from, to)) = self.around(|keyframe| keyframe.position <= position) else {
            return u64::MAX;
        };
        let passed = (position.now - from.position.now) * from.duration;
        let held = if holds && position == from.position {
            0
        } else {
            from.hold
        };
        from.micros
            + held
            + passed
                .checked_div(to.now - from.position.now)
                .unwrap_or_default()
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

    /// Leaves out the time for reading, once a phase has been held for its figure.
    pub(super) fn without_reading(&self, micros: u64) -> u64 {
        match self.around(|keyframe| keyframe.micros <= micros) {
            Some((from, _)) if micros >= from.micros + PHASE_MICROS => {
                micros.max(from.micros + from.hold)
            }
            _ => micros,
        }
    }

    /// The last keyframe that has passed, and the position of the next.
    fn around(&self, has_passed: impl Fn(&Keyframe) -> bool) -> Option<(Keyframe, Position)> {
        let next = self.keyframes.partition_point(has_passed);
        let from = self.keyframes.get(next.checked_sub(1)?)?;
        Some((*from, self.keyframes.get(next)?.position))
    }
}

/// The most words in the English caption of such a phase. That of an action is its conclusion.
const fn caption_words(kind: PhaseKind) -> u64 {
    use PhaseKind::{
        Action, Commit, Heartbeat, Ignore, Load, Loss, Notice, Owners, Reconnect, Rejection,
        Request, Restore, Revoke, Timer, Write,
    };
    match kind {
        Action | Ignore | Request | Revoke | Owners | Commit | Rejection => 11,
        Notice | Restore | Reconnect | Timer | Heartbeat => 16,
        Write | Load | Loss => 21,
        _ => 19,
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
