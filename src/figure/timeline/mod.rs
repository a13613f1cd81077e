//! The one time axis of the page: a segment per action, and one per phase of the open action.
//!
//! Width follows what happens. An instant with a phase or a move has width, and idle time has little.

mod draw;
mod layout;
mod segments;

use std::ops::Range;

use orrery_model::base::cast::u64_of;
use orrery_model::base::time::Millis;
use orrery_session::{Placement, PlacementState, Position, Session};

pub use self::draw::height;
use crate::Frame;
use crate::draw::scaled;

/// Where positions of a session are, from left to right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timeline {
    frame: Frame,
    /// The left edge of the axis.
    pub(crate) left: i32,
    /// Its right edge, after the room for [`TimelineOptions::tail`].
    pub(crate) right: i32,
    /// Ascending. The last one is the session's end.
    knots: Vec<Knot>,
    segments: Vec<Segment>,
    /// The name of each row of phases, if there is more than one.
    rows: Vec<&'static str>,
    tail: Tail,
}

/// The room for a timeline, and what it shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimelineOptions {
    /// The width and the language.
    pub frame: Frame,
    /// The room that the charts on this axis need to its left and right.
    pub margins: (i32, i32),
    /// The action that is divided into its phases.
    pub open: Option<usize>,
    /// What follows the end.
    pub tail: Tail,
    /// The number of actions that get a segment.
    pub actions: usize,
}

/// What a chart draws beyond the session's end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tail {
    /// Nothing.
    None,
    /// The run up to this time.
    Until(Millis),
    /// The effect of an edit.
    Preview,
}

/// A position at which something happens. It takes from `start` to `end`, and time passes after that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Knot {
    position: Position,
    at: Millis,
    action: Option<usize>,
    has_moves: bool,
    start: i32,
    end: i32,
}

/// A named part of the axis.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Segment {
    knots: Range<usize>,
    /// Its names, longest first.
    names: Vec<String>,
    /// The system's row. An action spans all rows.
    row: Option<usize>,
    /// Its index among the open action's phases.
    phase: Option<usize>,
    /// Where a click on it leads.
    target: Position,
    left: i32,
    right: i32,
}

/// The action whose phases a timeline shows. A rolling restart stays closed unless the user pauses in it.
#[must_use]
pub fn open_action(session: &Session) -> Option<usize> {
    let action = session.phases().first()?.action;
    let is_paused_within = session.is_within_phases() && !session.is_playing();
    (is_paused_within || session.rolling_restart_of(action).is_none()).then_some(action)
}

impl TimelineOptions {
    /// The whole session, with the action at its position open.
    #[must_use]
    pub fn new(frame: Frame, margins: (i32, i32), session: &Session) -> Self {
        Self {
            frame,
            margins,
            open: open_action(session),
            tail: Tail::None,
            actions: session.actions().len(),
        }
    }
}

impl Timeline {
    /// Lays out a session, with room for the moves of each placement.
    #[must_use]
    pub fn new(session: &Session, placements: &[&Placement], options: TimelineOptions) -> Self {
        let (knots, segments) = segments::of(session, placements, options);
        let systems = session.runs().iter().map(|run| run.flavor().name());
        let mut timeline = Self {
            frame: options.frame,
            left: options.margins.0,
            right: (options.frame.width - options.margins.1).max(options.margins.0 + 1),
            knots,
            segments,
            rows: systems.filter(|_| session.runs().len() > 1).collect(),
            tail: options.tail,
        };
        timeline.lay_out(options.open);
        timeline
    }

    /// Where the session's position is.
    #[must_use]
    pub fn x_of(&self, session: &Session) -> i32 {
        let next = self
            .knots
            .partition_point(|knot| knot.position <= session.position());
        self.x_after(next.saturating_sub(1), session.now())
    }

    /// The position at a distance from the figure's left edge.
    #[must_use]
    pub fn position_at(&self, session: &Session, x: i32) -> Position {
        let index = self
            .knots
            .partition_point(|knot| knot.start < x)
            .saturating_sub(1);
        let Some(knot) = self.knots.get(index) else {
            return session.position();
        };
        let Some(next) = self.knots.get(index + 1).filter(|_| x > knot.end) else {
            return knot.position;
        };
        let length = |length: i32| u64::from(length.max(1).unsigned_abs());
        let passed =
            next.at.saturating_sub(knot.at) * length(x - knot.end) / length(next.start - knot.end);
        let started = session.actions_before(next.position);
        session
            .position_at(started, knot.at + passed)
            .clamp(knot.position, next.position)
    }

    /// Where a click on the segment with this index leads.
    #[must_use]
    pub fn target(&self, segment: usize) -> Option<Position> {
        Some(self.segments.get(segment)?.target)
    }

    /// Where a time is that follows a knot.
    fn x_after(&self, index: usize, at: Millis) -> i32 {
        match (self.knots.get(index), self.knots.get(index + 1)) {
            (Some(knot), Some(next)) => {
                let (passed, whole) = (at.saturating_sub(knot.at), next.at.saturating_sub(knot.at));
                knot.end + scaled(passed, whole, next.start - knot.end)
            }
            (last, _) => last.map_or(self.left, |last| last.end),
        }
    }

    /// Where the session ends.
    pub(crate) fn end(&self) -> i32 {
        self.knots.last().map_or(self.right, |last| last.end)
    }

    /// Each time at which the scale changes, with its place. An instant has two or more.
    pub(crate) fn points(&self) -> Vec<(Millis, i32)> {
        let knots = self.knots.iter();
        let mut points =
            Vec::from_iter(knots.flat_map(|knot| [(knot.at, knot.start), (knot.at, knot.end)]));
        if let Tail::Until(at) = self.tail {
            points.push((at, self.right));
        }
        points
    }

    /// Where the change to each state begins and ends. States after the session's end have no place.
    pub(crate) fn spans(&self, session: &Session, states: &[PlacementState]) -> Vec<(i32, i32)> {
        let key = |state: &PlacementState| (state.at, segments::action_of(session, state));
        let states = states.get(..states.partition_point(|state| state.at <= session.end()));
        let mut spans = Vec::new();
        for same in states
            .unwrap_or_default()
            .chunk_by(|one, next| key(one) == key(next))
        {
            let Some(own) = same.first().map(key) else {
                continue;
            };
            let first = self
                .knots
                .partition_point(|knot| (knot.at, knot.action) < own);
            let knots = self
                .knots
                .iter()
                .skip(first)
                .take_while(|knot| (knot.at, knot.action) == own);
            let mut x = knots.clone().next().map_or_else(
                || self.x_after(first.saturating_sub(1), own.0),
                |knot| knot.start,
            );
            let mut moving = knots.filter(|knot| knot.has_moves);
            let start = moving.clone().next().map_or(x, |knot| knot.start);
            let width = moving.by_ref().last().map_or(0, |knot| knot.end - start);
            let count = same
                .iter()
                .filter(|state| segments::changes_lanes(state))
                .count();
            let mut done = 0;
            for state in same {
                let share = |done| start + scaled(done, u64_of(count), width);
                if segments::changes_lanes(state) {
                    spans.push((share(done), share(done + 1)));
                    done += 1;
                    x = share(done);
                } else {
                    spans.push((x, x));
                }
            }
        }
        spans
    }
}
