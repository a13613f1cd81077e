//! The group's state machine, with the last transition and its cause.

use orrery_model::base::messages::Message;
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::group::GroupState::{
    self as State, Assigning, CompletingRebalance, Dead, Empty, PreparingRebalance, Reconciling,
    Stable,
};
use orrery_session::Trigger;

use super::{GroupState, Pen, around, whole};
use crate::draw::{Area, Colour, Line, Shape, Text};
use crate::{Figure, Subject, keys};

pub(super) const HEIGHT: i32 = 218;
const WIDE_PILL_WIDTH: i32 = 160;
const PILL_HEIGHT_MIN: i32 = 26;
const PILL_HEIGHT_MAX: i32 = 36;
const WIDTH_MAX: i32 = 330;
const HEIGHT_MAX: i32 = 520;
const DEAD_PILL_WIDTH: i32 = 46;
const PILL_WIDTH: i32 = 62;
const TWO_LINES_HEIGHT: i32 = 38;
/// The position of the current state's pill where it is drawn without the diagram.
const LONE_PILL_X: i32 = 8;
const LONE_PILL_Y: i32 = 7;
/// The left and the right margin together.
const MARGINS_WIDTH: i32 = 22;
/// The top and the bottom margin together.
const MARGINS_HEIGHT: i32 = 40;
const LEFT_MARGIN: i32 = 10;
const TOP_MARGIN: i32 = 28;
/// The position of the pills' centre, as a share of the diagram's width.
const CENTRE_PERCENT: i32 = 45;
/// A pill's height is the diagram's height divided by this number.
const PILL_HEIGHT_DIVISOR: i32 = 8;
/// The index of Dead in [`states`].
const DEAD_INDEX: i32 = 4;
/// The index of Stable, the lowest pill, in [`states`].
const STABLE_INDEX: i32 = 3;
/// The radius of the corners of a transition along the right edge.
const RAIL_RADIUS: i32 = 8;
/// The distance from an arrow to its label, and from each arrow of a pair to the centre.
const ARROW_GAP: i32 = 7;
const LABEL_MARGIN: i32 = 4;
const RAIL_LABEL_INSET: i32 = 10;
const RAIL_LABEL_LIFT: i32 = 10;

/// The states from the top to the bottom. Dead stands beside Empty.
const fn states(group_type: GroupType) -> [State; 5] {
    match group_type {
        GroupType::Classic => [Empty, PreparingRebalance, CompletingRebalance, Stable, Dead],
        GroupType::Consumer => [Empty, Assigning, Reconciling, Stable, Dead],
    }
}

/// Draws all states, the usual transitions and the last one taken, each with its label.
/// Without room for that, it draws the current state.
pub(super) fn draw(state: &GroupState, pen: Pen, area: Area) -> Figure {
    let mut figure = Figure::new(Subject::Picture, area);
    figure.description = pen.frame.say(description(state));
    let [previous, current] = state.states;
    if area.height < pen.px(HEIGHT) {
        let place = Area::new(
            area.x + pen.px(LONE_PILL_X),
            area.y + pen.px(LONE_PILL_Y),
            pen.px(WIDE_PILL_WIDTH),
            pen.px(PILL_HEIGHT_MIN),
        );
        if let Some(current) = current {
            figure.shapes.extend(pill(pen, current, place, true));
        }
        return figure;
    }
    let all = states(state.group_type);
    let diagram = Diagram::new(state, pen, area);
    let index = |wanted| (0..).zip(all).find(|(_, node)| Some(*node) == wanted);
    let taken = match state.focus.expiry {
        None => index(previous).zip(index(current)),
        next => index(current).zip(index(next)),
    };
    let taken = taken.map(|((from, _), (to, _))| (from, to));
    let is_far = |(from, to): &(i32, i32)| (from - to).abs() > 1 && *to < DEAD_INDEX;
    let mut arrows = vec![(0, 4), (0, 1), (1, 0), (1, 2), (2, 3)];
    arrows.push(taken.filter(is_far).unwrap_or((3, 1)));
    arrows.extend(taken.filter(|(from, to)| from - to == 1 && *to > 0 && *from < DEAD_INDEX));
    for (from, to) in arrows.iter().copied() {
        let is_paired = arrows.contains(&(to, from));
        let shapes = diagram.arrow((from, to), is_paired, Some((from, to)) == taken);
        figure.shapes.extend(shapes);
    }
    for (index, node) in (0..).zip(all) {
        let shapes = pill(pen, node, diagram.place(index), Some(node) == current);
        figure.shapes.extend(shapes);
    }
    figure
}

fn description(state: &GroupState) -> Message {
    let mut name = match state.states {
        [_, None] if state.is_described() => keys::FIGURE_NOT_SHOWN.into(),
        [_, current] => {
            Message::new(keys::FIGURE_STATE).with("state", current.map_or("none", State::as_str))
        }
    };
    if let (Some(trigger), None) = (&state.trigger, state.focus.expiry) {
        name = Message::new(keys::FIGURE_STATE_AFTER)
            .with("state", vec![name])
            .with("cause", vec![trigger.label()]);
    }
    Message::new(keys::FIGURE_DIAGRAM).with("state", vec![name])
}

fn pill(pen: Pen, state: State, area: Area, is_current: bool) -> [Shape; 2] {
    let (fill, line, ink) = match state {
        _ if is_current => (Colour::ACCENT, Colour::ACCENT, Colour::ON_ACCENT),
        Empty | Dead => (Colour::RAISED, Colour::HATCH, Colour::FAINT),
        _ => (Colour::SURFACE, Colour::HATCH, Colour::DIM),
    };
    let name = pen.text(state.as_str()).bold_if(is_current).colour(ink);
    [
        Shape::rect(area, area.height / 2).fill(fill).stroke(line, 1),
        name.centred().at(area.centre_x(), area.centre_y()),
    ]
}

const fn style(is_taken: bool) -> (Colour, i32, &'static str) {
    match is_taken {
        true => (Colour::ACCENT, 2, "taken"),
        false => (Colour::OUTLINE, 1, ""),
    }
}

struct Diagram<'s> {
    state: &'s GroupState,
    pen: Pen,
    /// From the top of Empty to the bottom of Stable. Far transitions run along its right edge.
    area: Area,
    centre: i32,
    pill_height: i32,
}

impl<'s> Diagram<'s> {
    fn new(state: &'s GroupState, pen: Pen, room: Area) -> Self {
        let (width, height) =
            (room.width - pen.px(MARGINS_WIDTH), room.height - pen.px(MARGINS_HEIGHT));
        let (used, tall) = (width.min(pen.px(WIDTH_MAX)), height.min(pen.px(HEIGHT_MAX)));
        let area = Area::new(
            room.x + pen.px(LEFT_MARGIN) + (width - used) / 2,
            room.y + pen.px(TOP_MARGIN) + (height - tall) / 2,
            used,
            tall,
        );
        Self {
            state,
            pen,
            area,
            centre: area.x + used * CENTRE_PERCENT / 100,
            pill_height: (tall / PILL_HEIGHT_DIVISOR)
                .clamp(pen.px(PILL_HEIGHT_MIN), pen.px(PILL_HEIGHT_MAX)),
        }
    }

    fn place(&self, index: i32) -> Area {
        let (pen, area, height) = (self.pen, self.area, self.pill_height);
        let width = match index {
            DEAD_INDEX => {
                let width = (area.width / 5).max(pen.px(DEAD_PILL_WIDTH));
                return Area::new(area.x, area.y, width, height);
            }
            1 | 2 => (area.width * 2 / 3).max(pen.px(WIDE_PILL_WIDTH)),
            _ => (area.width / 4).max(pen.px(PILL_WIDTH)),
        };
        let y = area.y + (area.height - height) * index / STABLE_INDEX;
        Area::new(self.centre - width / 2, y, width, height)
    }

    /// A transition's preferred label, which may name the timer or request that caused it, and its generic label.
    fn labels(&self, (from, to): (i32, i32), is_taken: bool) -> [Text; 2] {
        let is_classic = self.state.group_type == GroupType::Classic;
        let kind = match (from, to, is_classic) {
            (_, 0, _) => "empty",
            (_, DEAD_INDEX, _) => "deleted",
            (0, ..) => "first",
            (_, 1, _) => "change",
            (_, 2, true) => "joined",
            (_, 2, false) => "target",
            (.., true) => "sync",
            (.., false) => "reconciled",
        };
        let usual = Message::new(keys::GROUP_FIGURE_TRANSITION).with("kind", kind);
        let trigger = self.state.trigger.as_ref().filter(|trigger| match trigger {
            Trigger::Request { api, .. } => to < 2 && *api != ApiKey::ConsumerGroupHeartbeat,
            Trigger::Timer(_) => to < DEAD_INDEX,
        });
        let cause = trigger.filter(|_| is_taken).map(Trigger::label);
        [cause.unwrap_or_else(|| usual.clone()), usual].map(|label| {
            if is_taken {
                self.pen.say(label).bold().colour(Colour::ACCENT)
            } else {
                self.pen.say(label).colour(Colour::FAINT)
            }
        })
    }

    /// A transition along the right edge.
    fn rail(&self, (from, to): (i32, i32), is_taken: bool) -> Vec<Shape> {
        let ((colour, width, class), start, end) =
            (style(is_taken), self.place(from), self.place(to));
        let (x, y, turn) =
            (self.area.right() - RAIL_RADIUS, end.centre_y(), RAIL_RADIUS * (to - from).signum());
        let (left, first, last) = (start.right(), start.centre_y(), y - turn);
        let path = format!(
            "M{left} {first}H{x}q{RAIL_RADIUS} 0 {RAIL_RADIUS} {turn}V{last}q0 {turn} -{RAIL_RADIUS} {turn}"
        );
        let head = Line::straight((x, y), (end.right() + 2, y)).style(colour, width);
        [Shape::path(path).stroke(colour, width)].into_iter().chain(head.arrow(class)).collect()
    }

    fn arrow(&self, (from, to): (i32, i32), is_paired: bool, is_taken: bool) -> Vec<Shape> {
        let (pen, area, start, end) = (self.pen, self.area, self.place(from), self.place(to));
        let (colour, width, class) = style(is_taken);
        let arrow = |from, to| Line::straight(from, to).style(colour, width).arrow(class);
        let [cause, usual] = self.labels((from, to), is_taken);
        let label = |width, lines| {
            let fitting = |text: &Text| whole(text.clone(), width, lines);
            let found = fitting(&cause).or_else(|| fitting(&usual));
            found.unwrap_or_else(|| usual.clone())
        };
        let (y, gap) = (start.centre_y(), pen.px(ARROW_GAP));
        let mut shapes = Vec::new();
        if to == DEAD_INDEX {
            shapes.extend(arrow((start.x, y), (end.right() + 2, y)));
            let x = start.x.midpoint(end.right());
            if is_taken {
                shapes.push(usual.centred().at(x, start.y - gap - 1));
            }
        } else if (from - to).abs() == 1 {
            let side = if is_paired { gap * (from - to) } else { 0 };
            let (x, (y1, y2)) = if from < to {
                (self.centre + side, (start.bottom(), end.y - 2))
            } else {
                (self.centre + side, (start.y, end.bottom() + 2))
            };
            shapes.extend(arrow((x, y1), (x, y2)));
            let lines = 1 + usize::from((y2 - y1).abs() >= pen.px(TWO_LINES_HEIGHT));
            shapes.push(if from < to {
                around(label(x - area.x, lines).right(), x - gap, y1.midpoint(y2))
            } else {
                let room = area.right() - x - gap - LABEL_MARGIN;
                around(label(room, lines), x + gap, y1.midpoint(y2))
            });
        } else {
            let x = area.right();
            shapes.extend(self.rail((from, to), is_taken));
            // The label lies on the line at Stable or Empty, where the line is longest.
            let (near, outside) = match from.max(to) {
                STABLE_INDEX => (self.place(STABLE_INDEX), 1),
                _ => (self.place(0), -1),
            };
            let left = near.right() + pen.px(RAIL_LABEL_INSET);
            let lines = label(x - left, 2).centred().split();
            let sides = if lines.len() > 1 { [-1, 1] } else { [outside; 2] };
            shapes.extend(lines.into_iter().zip(sides).map(|(line, side)| {
                line.at(left.midpoint(x) - 2, near.centre_y() + side * pen.px(RAIL_LABEL_LIFT))
            }));
        }
        shapes
    }
}
