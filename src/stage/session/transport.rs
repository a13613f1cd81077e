//! Moves the position: play, pause, step and seek.

use std::sync::Arc;

use orrery_model::base::time::Millis;
use orrery_scenario::{Flavor, Stride};

use super::job::Destination;
use super::pacing::Pacing;
use super::timeline::Position;
use super::{Session, Systems, phase};

/// A slide reaches the frame that its caption describes within this time.
const SLIDE_MAX_MICROS: u64 = 1_500_000;

#[derive(Clone, Copy, Debug)]
pub(super) struct Playing {
    purpose: Purpose,
    from: Position,
    until: Position,
    /// The viewer's time since it began.
    micros: u64,
}

/// Why a session plays, which decides its [pace](super::pacing).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Purpose {
    Edit,
    /// The user has pressed Play.
    Explanation,
    Slide,
}

impl Session {
    /// The virtual time at the position.
    #[must_use]
    pub const fn now(&self) -> Millis {
        self.position.now
    }

    /// Whether [`Session::tick`] moves the position.
    #[must_use]
    pub const fn is_playing(&self) -> bool {
        self.playing.is_some()
    }

    /// Whether an edit is playing by itself, which leaves no time for captions. Another edit completes it first.
    #[must_use]
    pub fn is_playing_edit(&self) -> bool {
        (self.playing).is_some_and(|playing| playing.purpose == Purpose::Edit)
    }

    /// While playing, the ms within which a figure must complete the present or else the next move or sweep.
    #[must_use]
    pub fn motion_ms(&self) -> Option<u64> {
        let pacing = self.pacing(self.playing?.purpose);
        Some(pacing.motion_micros(self.position)? / 1_000)
    }

    /// Whether the position is at the end.
    #[must_use]
    pub fn is_at_end(&self) -> bool {
        self.position == self.settled_after(usize::MAX)
    }

    /// Plays to the end. From the end, it replays the last edit, or else the whole scenario.
    pub fn play(&mut self) {
        if self.is_at_end() {
            let is_edit = self.actions().last().is_some_and(|action| action.is_edit);
            let first = self.timeline.baseline(self.actions().len());
            self.move_to(if is_edit {
                self.settled_after(
                    self.rolling_restart_of(first).map_or(first, |actions| actions.start),
                )
            } else {
                Position::default()
            });
        }
        self.play_until(self.settled_after(usize::MAX), Purpose::Explanation);
    }

    /// Plays from another session's earlier position to the present one, within 2 s.
    pub fn replay_from(&mut self, earlier: &Self) {
        let until = self.position;
        self.move_to(earlier.position.min(until));
        self.play_until(until, Purpose::Slide);
    }

    /// Pauses at a time, after this many of the actions at exactly that time.
    pub fn seek_within(&mut self, at: Millis, actions: Option<usize>) {
        let earlier = self.actions().partition_point(|action| action.at < at);
        self.seek(
            self.position_at(actions.map_or(usize::MAX, |count| earlier.saturating_add(count)), at),
        );
    }

    /// Stops playing.
    pub fn pause(&mut self) {
        self.seek(self.position);
    }

    /// Plays for this many ms of the viewer's time. Idle virtual time is skipped.
    pub fn tick(&mut self, ms: u32) {
        let Some(playing) = &mut self.playing else {
            return;
        };
        playing.micros = playing.micros.saturating_add(u64::from(ms) * 1_000);
        let playing = *playing;
        let pacing = self.pacing(playing.purpose);
        // Only an edit's first position has not been shown yet, so only that is held.
        let start = pacing.micros_at(playing.from, playing.purpose == Purpose::Edit);
        let mut played = playing.micros;
        if playing.purpose == Purpose::Slide {
            let whole = pacing.micros_at(playing.until, true).saturating_sub(start);
            played = played.max(played.saturating_mul(whole) / SLIDE_MAX_MICROS);
        }
        let next = pacing.position_at(start.saturating_add(played), &self.timeline.stops);
        match next.filter(|next| *next < playing.until) {
            Some(next) => self.move_to(next.max(self.position)),
            None => self.finish_playing(),
        }
    }

    /// Jumps to where playing would stop.
    pub fn finish_playing(&mut self) {
        if let Some(playing) = self.playing {
            self.seek(playing.until);
        }
    }

    /// Pauses after the next frame of this kind in any system, or at the end.
    pub fn step(&mut self, stride: Stride) {
        let mut later = self.position.stop + 1..self.timeline.stops.len();
        self.seek(match later.find(|stop| self.shows(*stop, stride)) {
            Some(stop) => self.timeline.position(stop),
            None => self.settled_after(usize::MAX),
        });
    }

    /// Pauses after the previous frame of this kind in any system, or at the start.
    pub fn step_back(&mut self, stride: Stride) {
        let stop = (1..self.position.stop).rfind(|stop| self.shows(*stop, stride));
        self.seek(self.timeline.position(stop.unwrap_or_default()));
    }

    /// Pauses at the end of a millisecond.
    pub fn seek_time(&mut self, at: Millis) {
        self.seek(self.position_at(usize::MAX, at));
    }

    /// Pauses after this many frames of one system.
    pub fn seek_frame(&mut self, flavor: Flavor, frames: u32) {
        let run = usize::from(self.systems() == Systems::Both && flavor == Flavor::Kafka);
        let stop = self.timeline.stop_after(run, frames);
        self.seek(self.timeline.position(stop));
    }

    /// Pauses after this many actions, just before the next one.
    pub fn seek_action(&mut self, actions: usize) {
        self.seek(self.settled_after(actions));
    }

    /// The position, which can be compared with others of this session.
    #[must_use]
    pub const fn position(&self) -> Position {
        self.position
    }

    /// The position of an action's first phase.
    #[must_use]
    pub fn start_of(&self, action: usize) -> Position {
        let at = self.actions().get(action).map_or(0, |action| action.at);
        let first = self.phases_of(action).first();
        first.map_or(self.position_at(action + 1, at), |first| first.position)
    }

    /// Pauses at a position. If an edit has made the position invalid, pauses at its virtual time
    /// instead.
    pub fn seek_position(&mut self, position: Position) {
        let time = |stop: usize| self.timeline.stops.get(stop).map(|stop| stop.at);
        let times =
            time(position.stop).map(|at| at..=time(position.stop + 1).unwrap_or(self.end()));
        if times.is_some_and(|times| times.contains(&position.now)) {
            self.seek(position)
        } else {
            self.seek_time(position.now)
        }
    }

    /// Moves to another session's time, and stays before the actions that it has yet to start.
    pub(super) fn move_along(&mut self, leader: &Self) {
        let now = leader.now();
        let earlier = |session: &Self| session.actions().partition_point(|action| action.at < now);
        let started_now = leader.actions_started().saturating_sub(earlier(leader));
        let position = self.position_at(earlier(self) + started_now, now);
        if leader.is_playing() { self.move_to(position) } else { self.seek(position) }
    }

    /// Skips the rest of an edit or a slide that is still playing by itself.
    pub(super) fn finish_edit(&mut self) {
        if let Some(until) = self.automatic_end() {
            self.seek(until);
        }
    }

    /// Where playing will stop, unless the viewer has started it.
    fn automatic_end(&self) -> Option<Position> {
        let playing = self.playing?;
        (playing.purpose != Purpose::Explanation).then_some(playing.until)
    }

    /// The position in terms that stay valid when the frames change.
    pub(super) fn here(&self) -> Destination {
        if self.is_at_end() {
            Destination::END
        } else {
            Destination::Latest { actions: self.actions_started(), at: self.now() }
        }
    }

    /// The position, or where it will be once an edit has played.
    pub(super) fn resting_position(&self) -> Position {
        self.automatic_end().unwrap_or(self.position)
    }

    pub(super) fn go_to(&mut self, destination: Destination) {
        match destination {
            Destination::Latest { actions, at } => self.seek(self.position_at(actions, at)),
            Destination::Exactly(position) => {
                // A later version of the model may have other frames. A stop that is no longer at
                // the stored time gives way to the last one that is.
                let latest = self.position_at(usize::MAX, position.now);
                let earlier = self.timeline.stops.partition_point(|stop| stop.at < latest.now);
                let is_valid = (earlier.saturating_sub(1)..=latest.stop).contains(&position.stop);
                let stop = if is_valid { position.stop } else { latest.stop };
                self.seek(Position { stop, ..latest });
            }
            Destination::Play(action) => {
                self.move_to(self.start_of(action));
                let end = self.rolling_restart_of(action).map_or(action + 1, |actions| actions.end);
                self.play_until(self.settled_after(end), Purpose::Edit);
            }
        }
    }

    pub(super) fn settled_after(&self, actions: usize) -> Position {
        self.position_at(actions, Millis::MAX)
    }

    /// The last position, no later than `at`, at which at most `actions` actions have started.
    #[must_use]
    pub fn position_at(&self, actions: usize, at: Millis) -> Position {
        let next = self.actions().get(actions).map_or(self.end(), |action| action.at);
        Position::new(self.timeline.last_stop(actions, at), at.min(next))
    }

    fn shows(&self, stop: usize, stride: Stride) -> bool {
        let previous = self.timeline.stop(stop - 1);
        let mut frames = self.timeline.stop(stop).new_frames(previous, self.runs());
        stride == Stride::Frame || frames.any(|(run, frame)| run.playback.shows(frame, stride))
    }

    fn play_until(&mut self, until: Position, purpose: Purpose) {
        self.playing = (self.position < until).then_some(Playing {
            purpose,
            from: self.position,
            until,
            micros: 0,
        });
    }

    fn pacing(&self, purpose: Purpose) -> &Pacing {
        match purpose {
            Purpose::Edit | Purpose::Slide => {
                (self.timeline.brief).get_or_init(|| Pacing::brief(self))
            }
            Purpose::Explanation => (self.timeline.reading).get_or_init(|| Pacing::reading(self)),
        }
    }

    pub(super) fn seek(&mut self, position: Position) {
        self.playing = None;
        self.move_to(position);
        for run in self.runs.as_mut_slice() {
            run.pause_at(position.now);
        }
    }

    fn move_to(&mut self, position: Position) {
        let stop = self.timeline.stop(position.stop);
        if stop.actions != self.actions_started() {
            self.difference = Arc::default();
        }
        let baselines = match stop.actions {
            0 => [0; 2],
            started => self.timeline.frames_before(self.timeline.baseline(started)),
        };
        let runs = self.runs.as_mut_slice().iter_mut();
        for ((run, frames), baseline) in runs.zip(stop.frames).zip(baselines) {
            run.seek(frames, baseline);
            run.progress = phase::Progress::at(&self.timeline.phases, position);
        }
        self.position = position;
    }
}
