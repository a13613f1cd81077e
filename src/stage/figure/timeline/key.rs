//! The legend of a chart.

use crate::draw::{Area, LINE_HEIGHT, PADDING, Point, SWATCH_WIDTH, Shape, Text};
use crate::{Figure, Subject};

const SYMBOL_WIDTH: i32 = 21;
const GAP: i32 = 16;
pub(crate) const ROW_HEIGHT: i32 = LINE_HEIGHT + 2;
const BOTTOM_MARGIN: i32 = 6;
const ENTRY_LINES_MAX: usize = 5;

/// A symbol and its meaning, or a note.
pub struct Entry {
    symbol: Option<Box<dyn Fn(Point) -> Shape>>,
    text: Text,
}

impl Entry {
    pub fn note(text: String) -> Self {
        Self { symbol: None, text: Text::new(text).dim() }
    }

    /// `symbol` gets the centre of a shape that is 16 pixels wide.
    pub fn new(text: Text, symbol: impl Fn(Point) -> Shape + 'static) -> Self {
        Self { symbol: Some(Box::new(symbol)), text: text.dim() }
    }

    pub fn swatch(text: Text, paint: impl Fn(Shape) -> Shape + 'static) -> Self {
        Self::new(text, move |(x, y)| {
            let swatch = Area::new(x - SWATCH_WIDTH / 2, y - 5, SWATCH_WIDTH, 10);
            paint(Shape::rect(swatch, 2))
        })
    }
}

/// Fills lines with the entries, and ends before the first that does not fit. The area is what they use.
pub fn draw<'e>(entries: impl IntoIterator<Item = &'e Entry>, room: Area) -> Figure {
    let mut key = Figure::new(Subject::Legend, Area::new(room.x, room.y, 0, 0));
    let (mut x, mut y) = (room.x, room.y);
    for entry in entries {
        let indent = SYMBOL_WIDTH * i32::from(entry.symbol.is_some());
        let text = entry.text.clone().wrap(room.width - indent, ENTRY_LINES_MAX);
        if x + indent + text.width() > room.right() {
            (x, y) = (room.x, key.area.bottom());
        }
        let area = Area::new(x, y, indent + text.width(), text.height() + 2);
        if area.bottom() > room.bottom() {
            break;
        }
        let mut item = Figure::new(Subject::LegendItem, area);
        if let Some(symbol) = &entry.symbol {
            item.add(symbol((x + SWATCH_WIDTH / 2, y + ROW_HEIGHT / 2)));
        }
        item.add(text.at(x + indent, y + ROW_HEIGHT / 2));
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
    draw(entries, room(chart.bottom() - used - BOTTOM_MARGIN))
}
