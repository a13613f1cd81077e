//! The lanes of one design: their cells and arrows, and the result.

use orrery_figure::draw::{
    Area, CHIP_RADIUS, Colour, HEADING_SIZE, LINE_HEIGHT, Line, Point, RUN_TITLE_SIZE, Shape, Text,
    px,
};
use orrery_figure::{Figure, Frame, Subject};
use orrery_verify::keys as words;
use orrery_verify::sequence::{Arrow, Cell, Emphasis, Lane, LaneKind, Row, Run, design_name};

use crate::keys;

/// The room for the design's name, and for lanes' titles of one line.
const HEAD_HEIGHT: i32 = 70;
/// The room for the result.
pub(super) const FOOT_HEIGHT: i32 = 32;
const INSET: i32 = 12;
const NAME_Y: i32 = 19;
const CHIP: (i32, i32) = (34, 26);
const WORDS: (i32, i32) = (92, 38);
/// The least gaps before a lane: for the first title, for the label of a read, a write or a refusal, and for none.
const TITLE_GAP: i32 = 22;
const ACCESS_GAP: i32 = 60;
const PLAIN_GAP: i32 = 12;
/// It keeps the titles of two brokers apart.
const MEMORY_GAP: i32 = 14;
const LABEL_LIFT: i32 = 10;
/// A read and a write in one row are this far above and below its middle.
const ARROW_SHIFT: i32 = 5;
/// The distance between an arrow and its cells.
const ARROW_MARGIN: i32 = 6;
const ROW_HEIGHT: i32 = 30;
/// The height of a row with two lines of words or labels.
const TALL_ROW_HEIGHT: i32 = 46;
/// The room for the name of the file.
const FILE_TITLE_WIDTH: i32 = 2 * CHIP.0 + INSET;

pub(super) struct Panel<'a> {
    frame: Frame,
    area: Area,
    head_height: i32,
    memory_title: (i32, usize),
    /// Each lane with the left and the right edge of its cells.
    lanes: Vec<(&'a Lane, i32, i32)>,
}

/// The least gap before each lane, and its width.
fn extents(lanes: &[Lane]) -> Vec<(i32, i32)> {
    let extent = |(index, lane): (usize, &Lane)| match (lane.kind, index) {
        (LaneKind::Memory, 0) => (TITLE_GAP, 2 * CHIP.0),
        (LaneKind::Memory, _) => (MEMORY_GAP, 2 * CHIP.0),
        (LaneKind::File, _) => (ACCESS_GAP, 2 * CHIP.0),
        (LaneKind::State, 0) => (0, WORDS.0),
        (LaneKind::State, _) => (PLAIN_GAP, WORDS.0),
    };
    lanes.iter().enumerate().map(extent).collect()
}

pub(super) fn least_width(lanes: &[Lane]) -> i32 {
    2 * INSET + extents(lanes).iter().map(|(gap, width)| gap + width).sum::<i32>()
}

/// What each gap between two lanes has beyond its least width, in a panel of this width.
fn spare(width: i32, lanes: &[Lane]) -> i32 {
    (width - least_width(lanes)) / (px(lanes.len()) - 1).max(1)
}

/// The width and the number of lines that the title of a broker's memory has.
fn memory_title(frame: Frame, width: i32, lanes: &[Lane]) -> (i32, usize) {
    let least = 2 * CHIP.0 + PLAIN_GAP;
    let widest = 2 * (CHIP.0 + TITLE_GAP) + INSET;
    let is_alone = lanes.iter().filter(|lane| lane.kind == LaneKind::Memory).count() == 1;
    let room = if is_alone { widest } else { widest.min(least + spare(width, lanes) - INSET) };
    let fits = |lane: &Lane| Text::new(frame.say(lane.title.clone())).width() <= room;
    let mut memories = lanes.iter().filter(|lane| lane.kind == LaneKind::Memory);
    match memories.all(fits) {
        true => (room, 1),
        false => (least, 2),
    }
}

/// The room above the first row, in a panel of this width.
pub(super) fn head_height(frame: Frame, width: i32, lanes: &[Lane]) -> i32 {
    let (_, lines) = memory_title(frame, width, lanes);
    HEAD_HEIGHT + (px(lines) - 1) * LINE_HEIGHT
}

pub(super) fn row_height(row: &Row) -> i32 {
    let has_words = row.cells.iter().any(|(_, cell)| matches!(cell, Cell::Words(..)));
    let is_doubled = |arrow: &Arrow| has_opposite(row, arrow);
    if has_words || row.arrows.iter().any(is_doubled) { TALL_ROW_HEIGHT } else { ROW_HEIGHT }
}

fn has_opposite(row: &Row, arrow: &Arrow) -> bool {
    row.arrows.iter().any(|other| (other.from, other.to) == (arrow.to, arrow.from))
}

/// The colours of a cell's fill and of its text.
const fn colours(emphasis: Emphasis) -> (Colour, Colour) {
    match emphasis {
        Emphasis::None => (Colour::SUNKEN, Colour::INK),
        Emphasis::New => (Colour::ACCENT_SOFT, Colour::ACCENT),
        Emphasis::Kept => (Colour::OK_SOFT, Colour::OK),
        Emphasis::Stale => (Colour::WARNING_SOFT, Colour::WARNING),
        Emphasis::Wrong => (Colour::ERROR_SOFT, Colour::ERROR),
    }
}

fn filled(area: Area, emphasis: Emphasis) -> Shape {
    let (fill, ink) = colours(emphasis);
    let shape = Shape::rect(area, CHIP_RADIUS).fill(fill);
    if emphasis == Emphasis::Wrong { shape.stroke(ink, 1) } else { shape }
}

fn hollow(area: Area) -> Shape {
    Shape::rect(area, CHIP_RADIUS).fill(Colour::SURFACE).stroke(Colour::OUTLINE, 1).dashes(3, 3)
}

fn around((x, y): Point, (width, height): (i32, i32)) -> Area {
    Area::new(x - width / 2, y - height / 2, width, height)
}

impl<'a> Panel<'a> {
    pub(super) fn new(frame: Frame, area: Area, lanes: &'a [Lane]) -> Self {
        let spare = spare(area.width, lanes);
        let mut right = area.x + INSET - spare;
        let place = |(lane, (gap, width))| {
            right += gap + spare + width;
            (lane, right - width, right)
        };
        Self {
            frame,
            area,
            head_height: head_height(frame, area.width, lanes),
            memory_title: memory_title(frame, area.width, lanes),
            lanes: lanes.iter().zip(extents(lanes)).map(place).collect(),
        }
    }

    /// `bands` has the top and the height of each row.
    pub(super) fn draw(&self, run: &Run, bands: &[(i32, i32)]) -> Figure {
        let (area, mut figure) = (self.area, Figure::new(Subject::Picture, self.area));
        let name = Text::new(self.frame.say(design_name(run.design))).size(RUN_TITLE_SIZE).bold();
        let name = name.colour(if run.design.is_kaas() { Colour::INK } else { Colour::ACCENT });
        figure.add(name.wrap(area.width - 2 * INSET, 1).at(area.x + INSET, area.y + NAME_Y));
        for (lane, left, right) in &self.lanes {
            self.lane(&mut figure, lane, (left + right) / 2);
        }
        for (row, &(top, height)) in run.rows.iter().zip(bands) {
            let y = top + height / 2;
            if let Some((.., right)) = row.refusal.and_then(|lane| self.lanes.get(lane)) {
                let text =
                    Text::new(self.frame.say(keys::SEQUENCE_REFUSED)).colour(Colour::WARNING);
                figure.add(text.at(right + ARROW_SHIFT, y));
            }
            for arrow in &row.arrows {
                self.arrow(&mut figure, row, arrow, y);
            }
            for (lane, cell) in &row.cells {
                if let Some((_, left, right)) = self.lanes.get(*lane) {
                    self.cell(&mut figure, cell, ((left + right) / 2, y));
                }
            }
        }
        let result =
            Text::new(self.frame.say(run.result.clone())).size(HEADING_SIZE).bold().centred();
        let result = result
            .colour(if run.is_broken { Colour::ERROR } else { Colour::OK })
            .wrap(area.width - 2 * INSET, 2);
        let y = area.bottom() - (FOOT_HEIGHT + result.height() - LINE_HEIGHT) / 2;
        figure.add(result.at(area.centre_x(), y).class("result"));
        figure
    }

    fn lane(&self, figure: &mut Figure, lane: &Lane, x: i32) {
        let top = self.area.y + self.head_height;
        let (title, last_line) =
            (Text::new(self.frame.say(lane.title.clone())).dim(), top - LINE_HEIGHT - LABEL_LIFT);
        figure.add(match lane.kind {
            LaneKind::State => title.centred().at(x, last_line + LINE_HEIGHT),
            LaneKind::File => {
                // A longer name extends to the left, as far as the lane before it.
                let title = title.fit(FILE_TITLE_WIDTH + ACCESS_GAP / 2).centred();
                let x = x.min(self.area.right() - (title.width() + INSET) / 2);
                title.at(x, last_line)
            }
            LaneKind::Memory => {
                let (width, lines) = self.memory_title;
                let title = title.centred().wrap(width, lines);
                let y = last_line + LINE_HEIGHT - title.height();
                title.at(x, y)
            }
        });
        if matches!(lane.kind, LaneKind::Memory | LaneKind::File) {
            for (name, side) in [("p0", -1), ("p1", 1)] {
                figure.add(
                    Text::new(name).dim().centred().at(x + side * CHIP.0 / 2, top - LABEL_LIFT),
                );
            }
        }
    }

    /// The left and the right edge of a lane's cell in a row, or twice its line if it has no cell there.
    fn edges(&self, row: &Row, lane: usize) -> Option<(i32, i32)> {
        let &(_, left, right) = self.lanes.get(lane)?;
        let (has_cell, middle) =
            (row.cells.iter().any(|(own, _)| *own == lane), (left + right) / 2);
        Some(if has_cell { (left, right) } else { (middle, middle) })
    }

    fn arrow(&self, figure: &mut Figure, row: &Row, arrow: &Arrow, middle: i32) {
        let Some((from, to)) = self.edges(row, arrow.from).zip(self.edges(row, arrow.to)) else {
            return;
        };
        let ((start, end), colour, shift) = match arrow.from < arrow.to {
            true => ((from.1 + ARROW_MARGIN, to.0 - ARROW_MARGIN), Colour::DIM, ARROW_SHIFT),
            false => ((from.0 - ARROW_MARGIN, to.1 + ARROW_MARGIN), Colour::ACCENT, -ARROW_SHIFT),
        };
        let shift = if has_opposite(row, arrow) { shift } else { 0 };
        let (x, y) = ((start + end) / 2, middle + shift);
        figure
            .shapes
            .extend(Line::straight((start, y), (end, y)).style(colour, 1).arrow("message"));
        let label = |text: String| Text::new(text).colour(colour).centred();
        let lift = if shift > 0 { -LABEL_LIFT } else { LABEL_LIFT };
        figure.add(label(self.frame.say(arrow.label.clone())).at(x, y - lift));
    }

    fn cell(&self, figure: &mut Figure, cell: &Cell, (x, y): Point) {
        match cell {
            Cell::Offsets(offsets) => {
                for (&(offset, emphasis), x) in offsets.iter().zip([x - CHIP.0 / 2, x + CHIP.0 / 2])
                {
                    let area = around((x, y), (CHIP.0 - 3, CHIP.1));
                    let text = match offset {
                        Some(offset) => offset.to_string(),
                        None if emphasis == Emphasis::Wrong => "×".to_owned(),
                        None => {
                            figure.add(hollow(area));
                            continue;
                        }
                    };
                    figure.add(filled(area, emphasis));
                    figure.add(
                        Text::new(text)
                            .bold()
                            .colour(colours(emphasis).1)
                            .centred()
                            .at(x, y)
                            .class("offset"),
                    );
                }
            }
            Cell::Empty | Cell::Down => {
                let word =
                    if *cell == Cell::Empty { words::SEQUENCE_EMPTY } else { words::SEQUENCE_DOWN };
                figure.add(hollow(around((x, y), (2 * CHIP.0 - 2, CHIP.1))));
                figure.add(Text::new(self.frame.say(word)).dim().centred().at(x, y));
            }
            Cell::Words(lines, emphasis) => {
                figure.add(filled(around((x, y), WORDS), *emphasis));
                let first = y - (px(lines.len()) - 1) * LINE_HEIGHT / 2;
                for (index, line) in lines.iter().enumerate() {
                    let text = Text::new(self.frame.say(line.clone())).colour(colours(*emphasis).1);
                    figure.add(text.centred().at(x, first + px(index) * LINE_HEIGHT));
                }
            }
        }
    }
}
