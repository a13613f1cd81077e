//! The group's state machine, with the last transition and its cause.

use orrery_model::base::messages::Message;
use orrery_model::protocol::api::ApiKey;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::group::GroupState::{
    self as State, Assigning, CompletingRebalance, Dead, Empty, PreparingRebalance, Reconciling,
    Stable,
};
use orrery_session::Trigger;

use super::GroupState;
use crate::draw::{Area, Colour, Line, Point, Shape, Text};
use crate::{Figure, Frame, Subject, keys};

pub(super) const HEIGHT: i32 = 82;
/// The left edge of the two wide states.
const RIGHT: i32 = 152;
/// The x, y and width of each state, clockwise from Empty, and then of Dead. A width of 0 is the rest.
const BOXES: [(i32, i32, i32); 5] = [
    (66, 0, 62),
    (RIGHT, 0, 0),
    (RIGHT, 56, 0),
    (66, 56, 62),
    (0, 0, 48),
];
/// The indexes of two boxes, and the line between them.
const TRANSITIONS: [(usize, usize, Point, Point); 13] = [
    (0, 1, (130, 8), (151, 8)),
    (1, 0, (151, 18), (130, 18)),
    (1, 2, (172, 28), (172, 54)),
    (2, 1, (184, 54), (184, 28)),
    (2, 3, (151, 74), (130, 74)),
    (3, 2, (130, 64), (151, 64)),
    (3, 1, (122, 56), (156, 25)),
    (1, 3, (162, 29), (128, 59)),
    (3, 0, (104, 54), (104, 28)),
    (0, 3, (88, 28), (88, 54)),
    (0, 2, (122, 26), (156, 57)),
    (2, 0, (156, 57), (122, 26)),
    (0, 4, (64, 13), (49, 13)),
];
/// The usual transitions. The others are drawn only when they are taken.
const CLASSIC: [(usize, usize); 7] = [(0, 1), (1, 0), (1, 2), (2, 1), (2, 3), (3, 1), (0, 4)];
const CONSUMER: [(usize, usize); 8] = [
    (0, 1),
    (1, 2),
    (2, 1),
    (2, 3),
    (3, 2),
    (3, 1),
    (3, 0),
    (0, 4),
];

pub(super) fn draw(state: &GroupState, frame: Frame, area: Area) -> Figure {
    let (states, usual): ([State; 5], &[_]) = match state.group_type {
        GroupType::Classic => (
            [Empty, PreparingRebalance, CompletingRebalance, Stable, Dead],
            &CLASSIC,
        ),
        GroupType::Consumer => ([Empty, Assigning, Reconciling, Stable, Dead], &CONSUMER),
    };
    let [previous, current] = state
        .states
        .map(|wanted| states.iter().position(|state| Some(*state) == wanted));
    let mut figure = Figure::new(Subject::Picture, area);
    let label = state.trigger.as_ref().map(|trigger| match trigger {
        Trigger::Request {
            api: ApiKey::ConsumerGroupHeartbeat,
            ..
        } => keys::FIGURE_HEARTBEAT.into(),
        other => other.label(),
    });
    for (from, to, start, end) in TRANSITIONS {
        let line = Line::straight(
            (area.x + start.0, area.y + start.1),
            (area.x + end.0, area.y + end.1),
        );
        if (Some(from), Some(to)) == (previous, current) {
            figure
                .shapes
                .extend(line.style(Colour::ACCENT, 3).arrow("taken"));
            figure.shapes.extend(
                label
                    .clone()
                    .map(|label| cause(frame, label, area, (start, end))),
            );
        } else if usual.contains(&(from, to)) {
            figure.shapes.extend(line.arrow(""));
        }
    }
    for (index, (own, (x, y, width))) in states.into_iter().zip(BOXES).enumerate() {
        let width = if width > 0 {
            width
        } else {
            (area.width - RIGHT).min(190)
        };
        let (area, is_current) = (
            Area::new(area.x + x, area.y + y, width, 26),
            Some(index) == current,
        );
        let (fill, line, ink) = match is_current {
            true => (Colour::ACCENT, Colour::ACCENT, Colour::ON_ACCENT),
            false => (Colour::SURFACE, Colour::OUTLINE, Colour::INK),
        };
        figure.add(Shape::rect(area, 13).fill(fill).stroke(line, 1));
        let name = Text::new(own.as_str())
            .bold_if(is_current)
            .colour(ink)
            .centred();
        figure.add(name.at(area.centre_x(), area.centre_y()));
    }
    let name = match state.states {
        [_, None] if state.is_described() => keys::FIGURE_NOT_SHOWN.into(),
        [_, current] => {
            Message::new(keys::FIGURE_STATE).with("state", current.map_or("none", State::as_str))
        }
    };
    let name = match label {
        Some(label) => Message::new(keys::FIGURE_STATE_AFTER)
            .with("state", vec![name])
            .with("cause", vec![label]),
        None => name,
    };
    figure.description = frame.say(Message::new(keys::FIGURE_DIAGRAM).with("state", vec![name]));
    figure
}

/// The label of the taken transition, between the two rows and on the side of its arrow that has room.
fn cause(frame: Frame, label: Message, area: Area, (start, end): (Point, Point)) -> Shape {
    let (text, y) = (
        Text::new(frame.say(label)).bold().colour(Colour::ACCENT),
        area.y + HEIGHT / 2,
    );
    let is_left = start.0.min(end.0) < RIGHT && text.width() <= 118;
    match is_left {
        true => text.right().at(area.x + 122, y),
        false => text.fit(area.width + 8 - 194).at(area.x + 194, y),
    }
    .class("cause")
}
