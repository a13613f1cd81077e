//! The line of symbols below a figure.

use super::draw::{Area, LINE_HEIGHT, Shape, Text};
use super::{Figure, Frame, Mark, Subject};

const SYMBOL_WIDTH: i32 = 22;
const GAP: i32 = 16;
const ROW_HEIGHT: i32 = 22;

/// Lays out the marks and then the notes within a width, from `top` on.
pub(super) fn legend(
    frame: Frame,
    top: i32,
    marks: &[Mark],
    symbol: fn(Mark, (i32, i32)) -> Vec<Shape>,
    notes: &[String],
) -> Figure {
    let labels = marks
        .iter()
        .map(|mark| (Some(*mark), frame.say(mark.label())));
    let (mut x, mut y, mut bottom) = (0, top, top + ROW_HEIGHT);
    let mut items = Vec::new();
    for (mark, label) in labels.chain(notes.iter().map(|note| (None, note.clone()))) {
        let indent = mark.map_or(0, |_| SYMBOL_WIDTH);
        let text = Text::new(label).dim().wrap(frame.width - indent, 4);
        if x > 0 && x + indent + text.width() > frame.width {
            (x, y) = (0, bottom);
        }
        let area = Area::new(
            x,
            y,
            indent + text.width(),
            text.height() + ROW_HEIGHT - LINE_HEIGHT,
        );
        let middle = y + ROW_HEIGHT / 2;
        let mut item = Figure::new(Subject::LegendItem, area);
        item.shapes.extend(
            mark.into_iter()
                .flat_map(|mark| symbol(mark, (x + 8, middle))),
        );
        item.add(text.at(x + indent, middle));
        items.push(item);
        (x, bottom) = (area.right() + GAP, bottom.max(area.bottom()));
    }
    Figure {
        parts: items,
        ..Figure::new(
            Subject::Legend,
            Area::new(0, top, frame.width, bottom - top),
        )
    }
}
