//! Lays out a table whose columns are designs, for slides and images.

use orrery_figure::draw::{
    Area, BOX_RADIUS, Colour, LABEL_GAP, NARROW_WIDTH, Point, Shape, TEXT_SIZE, Text, px,
};
use orrery_figure::{Figure, Frame, Subject};
use orrery_model::base::messages::Message;
use orrery_verify::offsets::situation::{Outcome, Severity};

const ROW_HEIGHT_MIN: i32 = 32;
const ROW_HEIGHT_MAX: i32 = 84;
const LINES_MAX: usize = 6;
/// The least share of the width that the labels have, in percent.
const LABELS_PERCENT: i32 = 30;
/// With few columns, the labels get the width that these leave.
const COLUMN_WIDTH_MAX: i32 = 200;

/// A row's label, and the texts of each cell from the top.
pub(super) type Row = (Text, Vec<Vec<Text>>);

/// `marked` is the index of a column. In a narrow frame, a row's label stands above its cells.
pub(super) fn draw(frame: Frame, (x, top): Point, rows: Vec<Row>, marked: Option<usize>) -> Figure {
    let is_narrow = frame.width < NARROW_WIDTH;
    let columns = rows.first().map_or(0, |(_, cells)| cells.len());
    let labels = if is_narrow {
        0
    } else {
        (frame.width * LABELS_PERCENT / 100).max(frame.width - px(columns) * COLUMN_WIDTH_MAX)
    };
    let pitch = (frame.width - labels) / px(columns).max(1);
    let (mut y, mut shapes) = (top, Vec::new());
    let wrapped = |text: Text, width: i32| text.wrap(width, LINES_MAX);
    let least = (frame.height / px(rows.len())).clamp(ROW_HEIGHT_MIN, ROW_HEIGHT_MAX);
    for (label, cells) in rows {
        if y > top {
            shapes.push(Shape::rect(Area::new(x, y, frame.width, 1), 0).fill(Colour::LINE));
        }
        let label = wrapped(label, if is_narrow { frame.width } else { labels - LABEL_GAP });
        let cells = cells.into_iter().map(|texts| {
            Vec::from_iter(texts.into_iter().map(|text| wrapped(text.centred(), pitch - 2)))
        });
        let (cells, own) = (Vec::from_iter(cells), label.height() + LABEL_GAP);
        let tallest = cells.iter().map(|texts| height(texts)).max().unwrap_or_default() + LABEL_GAP;
        let (start, room) =
            if is_narrow { (y + own, tallest) } else { (y, tallest.max(own).max(least)) };
        shapes.extend(stacked(vec![label], (x, y), if is_narrow { own } else { room }));
        for (index, texts) in (0..).zip(cells) {
            shapes.extend(stacked(texts, (x + labels + index * pitch + pitch / 2, start), room));
        }
        y = start + room;
    }
    let mut figure = Figure::new(Subject::Picture, Area::new(x, top, frame.width, y - top));
    if let Some(marked) = marked {
        let area = Area::new(x + labels + px(marked) * pitch, top, pitch, y - top);
        figure.add(Shape::rect(area, BOX_RADIUS).fill(Colour::ACCENT_SOFT));
    }
    figure.shapes.extend(shapes);
    figure
}

pub(super) fn heading(text: Text, is_marked: bool) -> Vec<Text> {
    let colour = if is_marked { Colour::ACCENT } else { Colour::DIM };
    vec![text.bold().colour(colour)]
}

pub(super) fn verdict(text: Text, is_broken: bool) -> Text {
    let colour = if is_broken { Colour::ERROR } else { Colour::OK };
    text.bold_if(is_broken).colour(colour)
}

/// Its word, and below that its condition.
pub(super) fn outcome(outcome: &Outcome, text: impl Fn(Message) -> Text) -> Vec<Text> {
    let word = verdict(text(outcome.word()), outcome.severity() != Severity::Kept);
    let condition = outcome.condition().map(|own| text(own).size(TEXT_SIZE).dim());
    [word].into_iter().chain(condition).collect()
}

fn height(texts: &[Text]) -> i32 {
    texts.iter().map(Text::height).sum()
}

/// Texts below each other, in the middle of a room of this height.
fn stacked(texts: Vec<Text>, (x, top): Point, room: i32) -> Vec<Shape> {
    let mut y = top + (room - height(&texts)) / 2;
    let lines = texts.into_iter().flat_map(Text::split).map(|line| {
        y += line.height();
        let middle = y - line.height() / 2;
        line.at(x, middle)
    });
    lines.collect()
}
