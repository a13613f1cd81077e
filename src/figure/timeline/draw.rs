//! The times, the segments and the playhead of a timeline.

use orrery_model::base::cast::u64_of;
use orrery_model::base::duration::Clock;
use orrery_model::base::messages::Message;
use orrery_session::Session;

use super::layout::{NAME_WIDTH_MAX, PADDING};
use super::{Knot, Segment, Tail, Timeline};
use crate::draw::{Area, Colour, LINE_HEIGHT, Line, Shape, Text, px};
use crate::{Figure, Subject, keys};

const TIMES_HEIGHT: i32 = 18;
const ROW_HEIGHT: i32 = 34;
const LINE_PITCH: i32 = 14;
/// A narrower segment is no button.
const BUTTON_WIDTH_MIN: i32 = 12;

/// The height of the timeline of a session with this many systems.
#[must_use]
pub fn height(systems: usize) -> i32 {
    TIMES_HEIGHT + px(systems.max(1)) * ROW_HEIGHT
}

impl Timeline {
    /// Everything but the playhead. The segment of the session's phase stands out.
    #[must_use]
    pub fn draw(&self, session: &Session) -> Figure {
        match self.tail {
            Tail::Preview => self.until(session).draw_segments(session),
            _ => self.draw_segments(session),
        }
    }

    /// Ends at the session's position, where a preview continues.
    fn until(&self, session: &Session) -> Self {
        let (x, mut cut) = (self.x_of(session), self.clone());
        cut.right = x + self.right - self.end();
        cut.knots.retain(|knot| knot.position <= session.position());
        let last = cut.knots.last().filter(|last| last.end < x);
        cut.knots.extend(last.map(|last| Knot {
            at: session.now(),
            start: x,
            end: x,
            ..*last
        }));
        for segment in &mut cut.segments {
            (segment.left, segment.right) = (segment.left.min(x), segment.right.min(x));
        }
        cut
    }

    fn draw_segments(&self, session: &Session) -> Figure {
        let area = Area::new(0, 0, self.frame.width, height(self.rows.len()));
        let mut figure = Figure::new(Subject::Picture, area);
        let track = Area::new(self.left, 0, self.end() - self.left, TIMES_HEIGHT);
        figure.parts.push(Figure::new(Subject::Track, track));
        self.draw_times(&mut figure);
        for (row, name) in self.rows.iter().enumerate() {
            let text = Text::new(name).bold().right().wrap(self.left - 8, 2);
            let y = TIMES_HEIGHT + px(row) * ROW_HEIGHT + ROW_HEIGHT / 2 + 8 - text.height() / 2;
            figure
                .shapes
                .extend((self.left > 60).then(|| text.at(self.left - 6, y)));
        }
        let phase = session
            .phase_index()
            .and_then(|index| session.phases().get(index));
        let current = phase.map(|phase| phase.position());
        let segments = self.segments.iter().enumerate();
        for (index, segment) in segments.filter(|(_, segment)| segment.right - segment.left > 2) {
            let is_current = segment.phase.is_some() && Some(segment.target) == current;
            let mut part =
                self.draw_segment(segment, is_current, segment.target <= session.position());
            if (part.area.width < BUTTON_WIDTH_MIN && segment.phase.is_none())
                || self.segments.len() == 1
            {
                figure.shapes.append(&mut part.shapes);
            } else {
                let is_phase = segment.phase.is_some();
                figure.parts.push(Figure {
                    subject: Subject::Segment {
                        index,
                        is_phase,
                        is_current,
                    },
                    ..part
                });
            }
        }
        if self.tail == Tail::Preview {
            let area = Area::new(
                self.end() + 1,
                TIMES_HEIGHT + 1,
                self.right - self.end() - 2,
                area.height - TIMES_HEIGHT - 3,
            );
            let text = Text::new(self.frame.say(keys::TIMELINE_PREVIEW))
                .dim()
                .centred()
                .wrap(area.width - 4, 1);
            figure.add(Shape::rect(area, 8).stroke(Colour::OUTLINE, 1).dashed());
            figure.add(text.at(area.centre_x(), area.centre_y()));
        }
        figure
    }

    /// The mark at a place on the axis. It goes on top.
    #[must_use]
    pub fn playhead(&self, x: i32) -> Figure {
        let mut figure = Figure::new(
            Subject::Picture,
            Area::new(0, 0, self.frame.width, TIMES_HEIGHT),
        );
        figure.add(
            Shape::icon((x, TIMES_HEIGHT), "M0 1l-5 -6h10z")
                .fill(Colour::ACCENT)
                .class("playhead"),
        );
        figure
    }

    fn draw_times(&self, figure: &mut Figure) {
        let label = |at| Text::new(Clock::Tenths.format(at)).dim();
        let mut points = self.points();
        points.dedup_by_key(|(at, _)| *at);
        let mut limit = self.frame.width;
        if let Some((at, _)) = points.pop() {
            let right = if self.tail == Tail::Preview {
                self.end()
            } else {
                self.right
            };
            limit = right - label(at).width() - 8;
            figure.add(label(at).right().at(right, 7).class("tick"));
        }
        let mut free = 0;
        for (at, x) in points {
            let end = x + 4 + label(at).width();
            if x >= free && end <= limit {
                figure.add(Line::straight((x, 1), (x, TIMES_HEIGHT)).shape());
                figure.add(label(at).at(x + 4, 7).class("tick"));
                free = end + 8;
            }
        }
    }

    fn draw_segment(&self, segment: &Segment, is_current: bool, is_passed: bool) -> Figure {
        let (first, rows) = segment
            .row
            .map_or((0, self.rows.len().max(1)), |row| (row, 1));
        let top = TIMES_HEIGHT + px(first) * ROW_HEIGHT;
        let area = Area::new(
            segment.left + 1,
            top + 1,
            segment.right - segment.left - 2,
            px(rows) * ROW_HEIGHT - 3,
        );
        let (fill, line, ink) = match (is_current, is_passed && segment.phase.is_some()) {
            (true, _) => (Colour::ACCENT, Colour::ACCENT, Colour::ON_ACCENT),
            (false, true) => (Colour::ACCENT_SOFT, Colour::ACCENT, Colour::INK),
            (false, false) => (Colour::SURFACE, Colour::OUTLINE, Colour::DIM),
        };
        let mut part = Figure::new(Subject::Picture, area);
        part.add(Shape::rect(area, 8).fill(fill).stroke(line, 1));
        let number = segment
            .phase
            .map(|index| Text::new((index + 1).to_string()));
        let text = match number {
            Some(number) if fitting_name(segment).is_none() && area.width < NAME_WIDTH_MAX => {
                Some(number).filter(|number| number.width() <= area.width)
            }
            _ => fitting_name(segment).or_else(|| cut_name(segment)),
        };
        let lines = text
            .map(|text| text.colour(ink).centred().split())
            .unwrap_or_default();
        let top = area.centre_y() - (px(lines.len()) - 1) * LINE_PITCH / 2;
        for (index, line) in lines.into_iter().enumerate() {
            part.add(line.at(area.centre_x(), top + px(index) * LINE_PITCH));
        }
        let name = segment.names.first().cloned().unwrap_or_default();
        let name = match segment.row.and_then(|row| self.rows.get(row)) {
            Some(system) => self.frame.say(
                Message::new(keys::TIMELINE_IN_SYSTEM)
                    .with("system", *system)
                    .with("text", name),
            ),
            None => name,
        };
        part.description = self.frame.say(match segment.phase {
            Some(index) => Message::new(keys::TIMELINE_PHASE)
                .with("number", u64_of(index + 1))
                .with("text", name),
            None => Message::new(keys::TIMELINE_GO_TO).with("text", name),
        });
        part
    }
}

/// The longest name that is whole on two lines.
fn fitting_name(segment: &Segment) -> Option<Text> {
    let room = segment.right - segment.left - PADDING / 2;
    let mut names = segment.names.iter().map(Text::new);
    let name = names.find(|name| name.width_on_two_lines() <= room)?;
    let at_colon = name.clone().wrap_after(": ", room, 3);
    Some(if at_colon.height() <= 2 * LINE_HEIGHT {
        at_colon
    } else {
        name.wrap(room, 2)
    })
}

/// The end of an action's name says which broker or group it is about.
fn cut_name(segment: &Segment) -> Option<Text> {
    let (room, name) = (
        segment.right - segment.left - PADDING / 2,
        segment.names.last()?,
    );
    let subject = Text::new(name.rsplit(' ').next()?);
    match room {
        90.. => Some(Text::new(name).wrap(room, 2)),
        _ => (subject.width() <= room).then_some(subject),
    }
}
