//! The symbols that a figure uses, with their meanings.

use super::draw::{Area, LINE_HEIGHT, Point, SWATCH_WIDTH, Shape, Text, px};
use super::{Figure, Frame, Mark, Subject};

const SYMBOL_WIDTH: i32 = 22;
const GAP: i32 = 16;
pub(super) const ROW_HEIGHT: i32 = 22;
const LABEL_LINES_MAX: usize = 8;

/// Lays out the marks and then the notes within a width, from `top` on.
pub(super) fn legend(
    frame: Frame,
    top: i32,
    marks: &[Mark],
    symbol: fn(Mark, Point) -> Vec<Shape>,
    notes: &[String],
) -> Figure {
    let marks = marks.iter();
    let labels = marks.map(|mark| (vec![*mark], frame.say(mark.label())));
    let notes = notes.iter().map(|note| (Vec::new(), note.clone()));
    let area = Area::new(0, top, frame.width, 0);
    legend_in(area, labels.chain(notes), symbol)
}

/// Lays out labels, each after its symbols, from the top left of `room` and as far down as they need.
pub(super) fn legend_in<M>(
    room: Area,
    labels: impl Iterator<Item = (Vec<M>, String)>,
    symbol: impl Fn(M, Point) -> Vec<Shape>,
) -> Figure {
    let (mut x, mut y, mut bottom) = (room.x, room.y, room.y + ROW_HEIGHT);
    let mut items = Vec::new();
    for (marks, label) in labels {
        let indent = px(marks.len()) * SYMBOL_WIDTH;
        let text = Text::new(label).dim().wrap(room.width - indent, LABEL_LINES_MAX);
        if x > room.x && x + indent + text.width() > room.right() {
            (x, y) = (room.x, bottom);
        }
        let height = text.height() + ROW_HEIGHT - LINE_HEIGHT;
        let area = Area::new(x, y, indent + text.width(), height);
        let middle = y + ROW_HEIGHT / 2;
        let mut item = Figure::new(Subject::LegendItem, area);
        for (place, mark) in marks.into_iter().enumerate() {
            let left = x + px(place) * SYMBOL_WIDTH;
            let centre = (left + SWATCH_WIDTH / 2, middle);
            item.shapes.extend(symbol(mark, centre));
        }
        item.add(text.at(x + indent, middle));
        items.push(item);
        (x, bottom) = (area.right() + GAP, bottom.max(area.bottom()));
    }
    let height = bottom - room.y;
    Figure { parts: items, ..Figure::new(Subject::Legend, Area { height, ..room }) }
}
