//! The legend of a chart.

use super::PADDING;
use crate::draw::{Area, Point, Shape, Text};
use crate::{Figure, Subject};

const SYMBOL_WIDTH: i32 = 21;
const GAP: i32 = 16;

/// A symbol and its meaning, or a note.
pub(crate) struct Entry {
    symbol: Option<Box<dyn Fn(Point) -> Shape>>,
    text: Text,
}

impl Entry {
    pub fn note(text: String) -> Self {
        Self {
            symbol: None,
            text: Text::new(text).dim(),
        }
    }

    /// `symbol` gets the centre of a shape that is 16 pixels wide.
    pub fn new(text: Text, symbol: impl Fn(Point) -> Shape + 'static) -> Self {
        Self {
            symbol: Some(Box::new(symbol)),
            text: text.dim(),
        }
    }

    pub fn swatch(text: Text, paint: impl Fn(Shape) -> Shape + 'static) -> Self {
        Self::new(text, move |(x, y)| {
            paint(Shape::rect(Area::new(x - 8, y - 5, 16, 10), 2))
        })
    }
}

/// Fills lines with the entries, and ends before the first that does not fit. The area is what they use.
pub(crate) fn draw<'e>(entries: impl IntoIterator<Item = &'e Entry>, room: Area) -> Figure {
    let mut key = Figure::new(Subject::Legend, Area::new(room.x, room.y, 0, 0));
    let (mut x, mut y) = (room.x, room.y);
    for entry in entries {
        let indent = SYMBOL_WIDTH * i32::from(entry.symbol.is_some());
        let text = entry.text.clone().wrap(room.width - indent, 5);
        if x + indent + text.width() > room.right() {
            (x, y) = (room.x, key.area.bottom());
        }
        let area = Area::new(x, y, indent + text.width(), text.height() + 2);
        if area.bottom() > room.bottom() {
            break;
        }
        let mut item = Figure::new(Subject::LegendItem, area);
        item.shapes
            .extend(entry.symbol.iter().map(|symbol| symbol((x + 8, y + 9))));
        item.add(text.at(x + indent, y + 9));
        key.parts.push(item);
        key.area.width = key.area.width.max(area.right() - room.x);
        key.area.height = key.area.height.max(area.bottom() - room.y);
        x = area.right() + GAP;
    }
    key
}

/// Like [`draw`], at the bottom of a chart and at most `height` high.
pub(crate) fn below<'e>(
    entries: impl IntoIterator<Item = &'e Entry> + Clone,
    chart: Area,
    height: i32,
) -> Figure {
    let room = |y| Area::new(PADDING, y, chart.width - 2 * PADDING, height);
    let used = draw(entries.clone(), room(0)).area.height;
    draw(entries, room(chart.bottom() - used - 6))
}
