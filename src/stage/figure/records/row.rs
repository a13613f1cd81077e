//! One partition of the records figure.

use crate::draw::{LEADING, TEXT_SIZE};
use std::ops::Range;
use std::sync::Arc;

use orrery_measure::ownership::{Ownership, PartitionRecords, Read, Row};
use orrery_model::base::messages::Message;
use orrery_model::base::names::shown;
use orrery_scenario::walkthrough::Part;

use super::cells;
use crate::draw::{
    Area, BOX_RADIUS, Colour, LABEL_GAP, Line, PADDING, Pattern, Shape, Text, px, slots,
};
use crate::group::Pen;
use crate::{Figure, Parts, Subject, keys};

/// The height of a line of labels.
const LANE: i32 = 27;
/// From this width on, the partition's name and the end offset are beside the records.
pub(super) const WIDE: i32 = 620;
const NAME_WIDTH_MIN: i32 = 72;
const CELL_PITCH_MIN: i32 = 40;
const LABEL_SIZE: i32 = 14;
const BESIDE_WIDTH_MAX: i32 = 200;
const CELL_GAP: i32 = 4;
const CELL_RADIUS: i32 = 5;
const BRACKET_DROP: i32 = 12;
const BRACKET_TICK: i32 = 6;
const TAG_HEIGHT: i32 = 24;
const NAME_GAP: i32 = 14;
/// The width that a cell and its gap need besides the digits of the offset.
const CELL_EXTRA_WIDTH: i32 = 12;
const NUMBER_GAP: i32 = 6;
/// The line of the partition's name is this much lower than other lines of labels.
const NAME_LANE_TRIM: i32 = 4;
const CELLS_LIFT: i32 = 6;
const NAME_LIFT: i32 = 9;
const NUMBER_DROP: i32 = 10;
const GAP_AFTER_CELLS: i32 = 5;
/// How many of the run's consumers are measured to find the longest name.
const MEASURED_NAMES_MAX: usize = 8;
const BESIDE_EXTRA_WIDTH: i32 = 16;
const GAP_AFTER_EARLIER_READER: i32 = 4;
const BESIDE_GAP: i32 = 4;
const LAG_BRACKET_LIFT: i32 = 8;
const LAG_BRACKET_TICK: i32 = 5;
const LAG_LABEL_DROP: i32 = 4;
const TAG_EXTRA_WIDTH: i32 = 12;
const TAG_DROP: i32 = 4;
const RESUMED_ARROW_LENGTH_MIN: i32 = 12;
const GAP_AFTER_TAG: i32 = 6;
/// The line of the committed offset begins this far above the cells.
const COMMIT_LINE_LIFT: i32 = 5;
/// That line ends this far below the middle of its label.
const COMMIT_LINE_DROP: i32 = 9;

pub(super) struct RecordRow<'a> {
    pub(super) pen: Pen,
    pub(super) parts: Parts<'a>,
    pub(super) ownership: &'a Ownership,
    pub(super) colours: &'a [Arc<str>],
    pub(super) row: &'a Row,
    pub(super) records: &'a PartitionRecords,
    /// What spare height adds to both sides of a cell.
    pub(super) growth: i32,
}

/// The cells of a row, and what has been drawn and said so far.
struct Canvas {
    cells: Vec<Range<u64>>,
    left: i32,
    pitch: i32,
    /// The middle of the next line of labels.
    y: i32,
    figure: Figure,
    sentences: Vec<String>,
}

impl Canvas {
    /// The left edge of an offset's cell.
    fn x(&self, offset: u64) -> i32 {
        self.left + px(self.cells.partition_point(|cell| cell.start < offset)) * self.pitch
    }

    fn is_in_view(&self, offsets: &Range<u64>) -> bool {
        self.cells.first().is_some_and(|first| offsets.end > first.start)
    }

    /// A line over the offsets, whose ends point `towards` the records.
    fn bracket(&mut self, offsets: &Range<u64>, y: i32, towards: i32, colour: Colour) {
        let (from, to) = (self.x(offsets.start), self.x(offsets.end) - CELL_GAP);
        let line = Line::elbow((from, y + towards), y, (to, y + towards));
        self.figure.add(line.style(colour, 2).shape());
    }
}

impl RecordRow<'_> {
    pub(super) fn draw(&self, top: i32) -> Figure {
        let (width, is_wide) = (self.pen.frame.width, self.pen.frame.width >= WIDE);
        let pen = self.pen;
        let name = Text::name(&self.row.partition.topic).size(self.size()).bold();
        let number = Message::new(keys::FIGURE_PARTITION)
            .with("partition", self.row.partition.partition.to_string());
        let number = Text::new(self.pen.frame.say(number)).size(self.size() - 1).dim();
        let left = PADDING
            + if is_wide {
                (name.width().max(number.width()).max(pen.px(NAME_WIDTH_MIN)) + pen.px(NAME_GAP))
                    .min(width / 4)
            } else {
                0
            };
        let digits = Text::new(self.records.end.to_string()).size(self.size()).bold().width();
        // A cell is a square, unless a long offset makes it wider.
        let square = pen.px(CELL_PITCH_MIN) + self.growth;
        let pitch = (digits + pen.px(CELL_EXTRA_WIDTH)).max(square);
        let room = width - left - PADDING - if is_wide { self.beside() } else { 0 };
        let mut canvas = Canvas {
            cells: cells::choose(self.records, slots(room, pitch).max(2) - 1),
            left,
            pitch,
            y: top + pen.px(LANE) / 2,
            figure: Figure::default(),
            sentences: vec![format!("{} {}", name.plain(), number.plain())],
        };
        let name = name.fit(if is_wide { left - PADDING - LABEL_GAP } else { width / 2 });
        if !is_wide {
            canvas.figure.add(number.clone().at(PADDING + name.width() + NUMBER_GAP, canvas.y));
            canvas.figure.add(name.clone().at(PADDING, canvas.y));
            canvas.y += pen.px(LANE - NAME_LANE_TRIM);
        }
        if self.parts.has(Part::Consumers) {
            self.earlier_reader(&mut canvas);
            self.faults(&mut canvas);
        }
        let height = square - CELL_GAP;
        let cells = Area::new(left, canvas.y - pen.px(CELLS_LIFT), room, height);
        if is_wide {
            canvas.figure.add(name.at(PADDING, cells.centre_y() - pen.px(NAME_LIFT)));
            canvas.figure.add(number.at(PADDING, cells.centre_y() + pen.px(NUMBER_DROP)));
        }
        self.cells(&mut canvas, cells);
        canvas.y = cells.bottom() + pen.px(LANE) / 2 + pen.px(GAP_AFTER_CELLS);
        self.offsets(&mut canvas, cells, is_wide);
        let area = Area::new(0, top, width, canvas.y - pen.px(LANE) / 2 - top);
        Figure {
            subject: Subject::Picture,
            area,
            description: canvas.sentences.join(", "),
            ..canvas.figure
        }
    }

    const fn size(&self) -> i32 {
        self.pen.px(LABEL_SIZE)
    }

    /// The room to the right of the records, for the end offset or the name of their only reader.
    fn beside(&self) -> i32 {
        let end = Message::new(keys::RECORDS_END).with("offset", self.records.end.to_string());
        let width = |text: Text| text.size(self.size()).bold().width();
        let mut widest = width(self.pen.say(end));
        if !self.parts.has(Part::Commits) {
            for id in self.ownership.consumers.iter().take(MEASURED_NAMES_MAX) {
                widest = widest.max(width(self.pen.name(id)));
            }
        }
        widest.min(self.pen.px(BESIDE_WIDTH_MAX)) + self.pen.px(BESIDE_EXTRA_WIDTH)
    }

    fn text(&self, canvas: &mut Canvas, message: Message) -> Text {
        let text = self.pen.frame.say(message);
        canvas.sentences.push(text.clone());
        Text::new(text).size(self.size()).wrap(self.pen.frame.width - 2 * PADDING, 1)
    }

    /// Keeps a label that starts at `x` within the figure.
    fn within(&self, x: i32, width: i32) -> i32 {
        x.min(self.pen.frame.width - PADDING - width).max(PADDING)
    }

    fn consumer(&self, read: &Read) -> (String, usize) {
        let id = self.ownership.consumers.get(read.consumer);
        let colour = self.colours.iter().position(|consumer| Some(consumer) == id);
        (id.map(|id| shown(id)).unwrap_or_default(), colour.unwrap_or_default())
    }

    /// Labels the records of the last consumer that no longer owns the partition.
    fn earlier_reader(&self, canvas: &mut Canvas) {
        let is_shown = |read: &&Read| {
            !read.is_current && !read.offsets.is_empty() && canvas.is_in_view(&read.offsets)
        };
        let Some(read) = self.records.reads.iter().rfind(is_shown) else {
            return;
        };
        let (name, colour) = self.consumer(read);
        let message = Message::new(keys::RECORDS_PROCESSED)
            .with("consumer", name)
            .with("offset", (read.offsets.end - 1).to_string());
        let text = self.text(canvas, message).bold().colour(Colour::owner_line(colour));
        let x = self.within(
            (canvas.x(read.offsets.end) - text.width() - CELL_GAP).max(canvas.left),
            text.width(),
        );
        canvas.figure.add(text.at(x, canvas.y));
        let y = canvas.y + self.pen.px(BRACKET_DROP);
        canvas.bracket(&read.offsets, y, BRACKET_TICK, Colour::owner_line(colour));
        canvas.y += self.pen.px(LANE + GAP_AFTER_EARLIER_READER);
    }

    /// Labels the last range of records that was repeated, will be repeated, or was skipped, and counts the earlier ones.
    fn faults(&self, canvas: &mut Canvas) {
        let warning = (Colour::WARNING, Colour::WARNING_LINE);
        let error = (Colour::ERROR, Colour::ERROR_LINE);
        let to_repeat = Vec::from_iter(self.records.to_repeat());
        for (ranges, key, (ink, line)) in [
            (self.records.repeated(), keys::RECORDS_TWICE, warning),
            (to_repeat, keys::RECORDS_AGAIN, warning),
            (self.records.skipped(), keys::RECORDS_SKIPPED, error),
        ] {
            if let Some(range) = ranges.last().filter(|range| canvas.is_in_view(range)) {
                let mut label = Message::new(key).with("count", range.end - range.start);
                if ranges.len() > 1 {
                    let total: u64 = ranges.iter().map(|own| own.end - own.start).sum();
                    label = Message::new(keys::RECORDS_IN_ALL)
                        .with("last", vec![label])
                        .with("count", total);
                }
                let text = self.text(canvas, label).bold();
                let middle = canvas.x(range.start).midpoint(canvas.x(range.end));
                let x = self.within(middle - text.width() / 2, text.width());
                canvas.figure.add(text.colour(ink).at(x, canvas.y));
                let y = canvas.y + self.pen.px(BRACKET_DROP);
                canvas.bracket(range, y, BRACKET_TICK, line);
                canvas.y += self.pen.px(LANE + 2);
            }
        }
    }

    fn cells(&self, canvas: &mut Canvas, row: Area) {
        let skipped = self.records.skipped();
        let width = canvas.pitch - CELL_GAP;
        for cell in canvas.cells.clone() {
            let area = Area::new(canvas.x(cell.start), row.y, width, row.height);
            let mut colours = Vec::new();
            for read in &self.records.reads {
                if self.parts.has(Part::Consumers) && read.offsets.contains(&cell.start) {
                    colours.push(self.consumer(read).1);
                }
            }
            let is_skipped = skipped.iter().any(|range| range.contains(&cell.start));
            canvas.figure.shapes.extend(paint(area, &colours, is_skipped));
            let label = |words: String, size| {
                Text::new(words).size(size).bold_if(colours.len() > 1 || is_skipped).centred()
            };
            let (x, y) = (area.centre_x(), area.centre_y());
            if cell.end - cell.start == 1 {
                canvas.figure.add(label(cell.start.to_string(), self.size()).at(x, y));
                continue;
            }
            // A cell of several records has its first offset above its last.
            let size = (area.height / 2 - LEADING).min(self.size() - 2).max(TEXT_SIZE);
            let (first, last) =
                (label(format!("{}–", cell.start), size), label((cell.end - 1).to_string(), size));
            let drop = first.height() / 2;
            canvas.figure.shapes.extend([first.at(x, y - drop), last.at(x, y + drop + 1)]);
        }
        let next = Area::new(canvas.x(self.records.end), row.y, width, row.height);
        let outline = Shape::rect(next, CELL_RADIUS).stroke(Colour::OUTLINE, 1);
        canvas.figure.add(outline.dashed());
    }

    /// The end offset, the positions, the committed offset and the lag.
    fn offsets(&self, canvas: &mut Canvas, cells: Area, is_wide: bool) {
        let (records, beside) =
            (self.records, canvas.x(self.records.end) + canvas.pitch + BESIDE_GAP);
        let has_end = self.parts.has(Part::Lag);
        let readers =
            records.reads.iter().filter(|read| read.is_current && self.parts.has(Part::Consumers));
        let readers = Vec::from_iter(readers.take(2));
        let is_beside = is_wide
            && !has_end
            && !self.parts.has(Part::Commits)
            && matches!(*readers, [only] if only.offsets.end == records.end);
        if is_wide && !is_beside {
            let end = if has_end {
                Message::new(keys::RECORDS_END).with("offset", records.end.to_string())
            } else {
                keys::RECORDS_NEXT.into()
            };
            let text = self.text(canvas, end).dim();
            canvas.figure.add(text.at(beside, cells.centre_y()));
        }
        let line = canvas.figure.shapes.len();
        for read in readers {
            self.reader(canvas, read, cells, is_beside.then_some(beside));
        }
        if self.parts.has(Part::Commits) {
            self.committed(canvas, cells, line);
        }
        if has_end && let Some(committed) = records.committed {
            let lag = Message::new(keys::RECORDS_LAG)
                .with("lag", records.backlog().lag)
                .with("end", records.end.to_string())
                .with("committed", committed.to_string())
                .with("form", if is_wide { "long" } else { "short" });
            let text = self.text(canvas, lag).dim();
            if committed < records.end {
                canvas.bracket(
                    &(committed..records.end),
                    canvas.y - self.pen.px(LAG_BRACKET_LIFT),
                    -LAG_BRACKET_TICK,
                    Colour::OUTLINE,
                );
            }
            let x = canvas.x(committed).midpoint(canvas.x(records.end)) - text.width() / 2;
            canvas
                .figure
                .add(text.clone().at(self.within(x, text.width()), canvas.y + LAG_LABEL_DROP));
            canvas.y += self.pen.px(LANE);
        }
    }

    /// A tag at a consumer's position, below the records unless it has a place `beside` them.
    fn reader(&self, canvas: &mut Canvas, read: &Read, cells: Area, beside: Option<i32>) {
        let (name, colour) = self.consumer(read);
        let message = if self.parts.has(Part::Commits) || self.ownership.rows.len() == 1 {
            Message::new(keys::RECORDS_POSITION).with("offset", read.offsets.end.to_string())
        } else {
            Message::new(keys::RECORDS_READER)
        };
        let text = self.text(canvas, message.with("consumer", name)).bold();
        let x = canvas.x(read.offsets.end);
        let width = text.width() + self.pen.px(TAG_EXTRA_WIDTH);
        let line = Colour::owner_line(colour);
        let middle = beside.map_or(canvas.y + self.pen.px(TAG_DROP), |_| cells.centre_y());
        let tag = Area::new(
            self.within(beside.unwrap_or(x), width),
            middle - self.pen.px(TAG_HEIGHT / 2),
            width,
            self.pen.px(TAG_HEIGHT),
        );
        if beside.is_none() {
            let centre = x + canvas.pitch / 2 - 2;
            canvas.figure.shapes.extend(
                Line::straight((centre, tag.y), (centre, cells.bottom() + 1))
                    .style(line, 2)
                    .arrow("position"),
            );
            let from = canvas.x(read.offsets.start);
            if self.records.reads.len() > 1
                && canvas.is_in_view(&(0..read.offsets.start + 1))
                && from + RESUMED_ARROW_LENGTH_MIN < tag.x
            {
                canvas.figure.shapes.extend(
                    Line::straight((from, middle), (tag.x - 2, middle))
                        .style(line, 2)
                        .arrow("resumed"),
                );
            }
            canvas.y += self.pen.px(LANE + GAP_AFTER_TAG);
        }
        canvas.figure.add(Shape::rect(tag, BOX_RADIUS).fill(Colour::owner(colour)).stroke(line, 1));
        canvas.figure.add(text.centred().at(tag.centre_x(), middle));
    }

    /// Marks the committed offset. Its line is inserted at the shape index `below`, so that it passes behind the tags.
    fn committed(&self, canvas: &mut Canvas, cells: Area, below: usize) {
        let (key, offset, colour) = match (self.records.committed, self.records.lost) {
            (Some(offset), _) => (keys::RECORDS_COMMITTED, offset, Colour::INK),
            (None, Some(offset)) => (keys::RECORDS_LOST, offset, Colour::ERROR),
            (None, None) => {
                let text = self.text(canvas, keys::RECORDS_NO_COMMIT.into()).dim();
                canvas.figure.add(text.at(canvas.left, canvas.y));
                canvas.y += self.pen.px(LANE);
                return;
            }
        };
        let text = self
            .text(canvas, Message::new(key).with("offset", offset.to_string()))
            .bold()
            .colour(colour);
        let x = canvas.x(offset) - 2;
        let line =
            Line::straight((x, cells.y - COMMIT_LINE_LIFT), (x, canvas.y + COMMIT_LINE_DROP))
                .style(colour, 3);
        canvas.figure.shapes.insert(
            below,
            line.dashed_if(self.records.committed.is_none()).shape().class("committed"),
        );
        let width = text.width();
        canvas.figure.add(if x - width - LABEL_GAP >= PADDING {
            text.right().at(x - LABEL_GAP, canvas.y)
        } else {
            text.at(self.within(x + LABEL_GAP, width), canvas.y)
        });
        canvas.y += self.pen.px(LANE);
    }
}

/// A record has the colour of each consumer that has processed it.
fn paint(area: Area, colours: &[usize], is_skipped: bool) -> Vec<Shape> {
    let cell = Shape::rect(area, CELL_RADIUS);
    match *colours {
        [] if is_skipped => {
            let ground = Area::new(area.x + 2, area.centre_y() - 9, area.width - 4, 18);
            let hatched = cell.pattern(Pattern::Unconsumed).stroke(Colour::ERROR_LINE, 2).dashed();
            vec![hatched.class("skipped"), Shape::rect(ground, 3).fill(Colour::SURFACE)]
        }
        [] => vec![cell.fill(Colour::SUNKEN)],
        [only] => vec![cell.fill(Colour::owner(only))],
        [first, .., last] => {
            let half = format!("M{} 2V{}H2z", area.width - 2, area.height - 2);
            vec![
                cell.clone().fill(Colour::owner(first)),
                Shape::icon((area.x, area.y), half).fill(Colour::owner(last)),
                cell.stroke(Colour::WARNING_LINE, 3).class("repeated"),
            ]
        }
    }
}
