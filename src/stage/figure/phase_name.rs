//! The label that names the present phase on the top edge of the place where it happens.

use orrery_session::PhaseName;

use crate::draw::{Area, Colour, Shape, Text};
use crate::{Figure, Frame, Subject};

const HEIGHT: i32 = 22;
const PADDING: i32 = 9;
/// How far the label reaches into its place, whose own name it must leave free.
const OVERLAP: i32 = 5;
/// It leaves the left corner of a card to the arrow of `assignment.json`.
const INDENT: i32 = 20;

pub(crate) fn draw(frame: Frame, name: &PhaseName, place: Area) -> Figure {
    let text = Text::new(frame.say(name.title.clone())).bold();
    let text = text.wrap(frame.width - 2 * PADDING, 1);
    let width = text.width() + 2 * PADDING;
    let x = place.x + INDENT.min((place.width - width) / 2);
    let (x, y) = (x.min(frame.width - width), place.y + OVERLAP - HEIGHT);
    let area = Area::new(x.max(0), y.max(0), width, HEIGHT);
    let mut label = Figure::new(Subject::Picture, area);
    label.add(Shape::rect(area, HEIGHT / 2).fill(Colour::INK));
    let text = text.colour(Colour::SURFACE);
    label.add(text.at(area.x + PADDING, area.centre_y()).class("phase-name"));
    label
}

/// The place whose label lies within an area, at its top.
pub(crate) const fn inside(area: Area) -> Area {
    Area { y: area.y + HEIGHT, ..area }
}
