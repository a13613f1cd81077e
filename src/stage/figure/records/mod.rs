//! The records figure: a partition's records in the colours of who processed them, with its offsets.

mod cells;
mod row;

use orrery_measure::ownership::{Ownership, PartitionRecords, Row};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::sort::Sort;
use orrery_model::base::time::Millis;
use orrery_scenario::walkthrough::Part;

use self::row::RecordRow;
use crate::draw::{Area, PADDING, RUN_TITLE_SIZE, Shape, Text, px};
use crate::group::{Pen, sort_for_colours};
use crate::{Figure, Frame, Parts, Subject, keys};

const ROWS_MAX: usize = 6;
const TITLE_HEIGHT: i32 = 28;
const NOTE_HEIGHT: i32 = 22;
const CELLS_HEIGHT: i32 = 60;
const DESIGN_WIDTH: i32 = 440;
const WIDE_DESIGN_WIDTH: i32 = 640;
const ZOOM_MAX: i32 = 190;
const ROW_GAP_MAX: i32 = 64;
const CELL_GROWTH_MAX: i32 = 56;
/// The height that each optional part usually adds to a row.
const CONSUMERS_HEIGHT: i32 = 40;
const COMMITS_HEIGHT: i32 = 90;
const LAG_HEIGHT: i32 = 30;
const ZOOM_STEP: usize = 15;
const NOTE_LINES_MAX: usize = 6;
const TITLE_Y: i32 = 22;

/// What to show of a group's records.
#[derive(Clone, Copy, Debug)]
pub struct RecordOptions<'a> {
    /// The room and the language.
    pub frame: Frame,
    /// The virtual time.
    pub now: Millis,
    /// The name of the run beside others.
    pub title: Option<&'a str>,
    /// The optional parts to show. `None` shows all.
    pub parts: Option<&'a [Part]>,
}

/// Draws as many partitions as fit, those with lost, skipped or repeated records first. It has the
/// height of its frame, unless that is 0.
#[must_use]
pub fn draw(ownership: &Ownership, options: RecordOptions<'_>) -> Figure {
    let (frame, parts) = (options.frame, Parts(options.parts));
    let rows = shown_rows(ownership, options.now);
    let mut colours = ownership.consumers.clone();
    sort_for_colours(&mut colours);
    let has_title = options.title.is_some();
    let top = PADDING / 2 + if has_title { TITLE_HEIGHT } else { 0 };
    let total = ownership.rows.iter().filter(|row| !row.is_created_after(options.now)).count();
    let has_note = |count| count < total;
    let bottom = |count| PADDING / 2 + if has_note(count) { NOTE_HEIGHT } else { 0 };
    let room = |count| frame.height - top - bottom(count);
    let draw_rows = |(count, pen, parts): (usize, Pen, Parts<'_>), top, gap, growth| {
        let mut y = top + gap / 2;
        let drawn = rows.iter().take(count).map(|(row, records)| {
            let colours = &colours;
            let row = RecordRow { pen, parts, ownership, colours, row, records, growth };
            let figure = row.draw(y);
            y = figure.area.bottom() + gap;
            figure
        });
        Vec::from_iter(drawn)
    };
    let height = |form: (usize, Pen, Parts<'_>)| {
        draw_rows(form, 0, 0, 0).last().map_or(0, |last| last.area.bottom())
    };
    // The usual height of a row sets the size, so that it stays the same as labels come and go.
    let mut usual = CELLS_HEIGHT;
    for (part, height) in [
        (Part::Consumers, CONSUMERS_HEIGHT),
        (Part::Commits, COMMITS_HEIGHT),
        (Part::Lag, LAG_HEIGHT),
    ] {
        if parts.has(part) {
            usual += height;
        }
    }
    let width = if frame.width < row::WIDE { DESIGN_WIDTH } else { WIDE_DESIGN_WIDTH };
    let large = Pen::new(frame, (width, px(rows.len()) * usual + top), ZOOM_MAX);
    let pen = Pen { zoom: 100, ..large };
    let zooms = (101..=large.zoom).rev().step_by(ZOOM_STEP);
    let all = zooms.map(|zoom| (rows.len(), Pen { zoom, ..large }, parts));
    let fewer = (1..=rows.len()).rev().map(|count| (count, pen, parts));
    let least = (rows.len().min(1), pen, Parts(Some(&[Part::Commits])));
    let fits = |form: &(usize, Pen, Parts<'_>)| frame.height == 0 || height(*form) <= room(form.0);
    let form = all.chain(fewer).find(fits).unwrap_or(least);
    let (count, used) = (form.0, height(form));
    let spare = (room(count) - used).max(0) / px(count).max(1);
    let growth = (spare / 3).min(form.1.px(CELL_GROWTH_MAX));
    let spare = spare - growth;
    let gap = spare.min(form.1.px(ROW_GAP_MAX));
    let note = match total - count {
        _ if rows.is_empty() => Some(keys::RECORDS_NONE.into()),
        0 => None,
        more => Some(Message::new(keys::OFFSETS_FIGURE_MORE).with("count", u64_of(more))),
    };
    let note = note.map(|note| pen.say(note).dim().wrap(frame.width - 2 * PADDING, NOTE_LINES_MAX));
    let note_height = note.as_ref().map_or(0, Text::height);
    let natural =
        top + used + note_height + PADDING / 2 + if rows.is_empty() { PADDING } else { 0 };
    let area = Area::new(0, 0, frame.width, frame.height.max(natural));
    let mut figure = Figure::new(Subject::Picture, area);
    figure.add(Shape::panel(area));
    if let Some(name) = options.title {
        figure.add(title(name, frame));
    }
    let y = match count {
        0 => top + PADDING,
        _ => area.bottom() - note_height,
    };
    figure.shapes.extend(note.map(|note| note.at(PADDING, y)));
    figure.parts = draw_rows(form, top + (spare - gap) * px(count) / 2, gap, growth);
    figure.description = frame.say(keys::RECORDS);
    figure
}

/// The name of a run beside others, in the top left corner of its figure.
pub(crate) fn title(title: &str, frame: Frame) -> Shape {
    let text = Text::new(title).size(RUN_TITLE_SIZE).bold();
    text.wrap(frame.width - 2 * PADDING, 1).at(PADDING, TITLE_Y)
}

/// The partition that the figure draws first.
pub fn first_row(ownership: &Ownership, now: Millis) -> Option<PartitionRecords> {
    shown_rows(ownership, now).into_iter().next().map(|(_, records)| records)
}

fn shown_rows(ownership: &Ownership, now: Millis) -> Vec<(&Row, PartitionRecords)> {
    let rows = ownership
        .rows
        .iter()
        .filter(|row| !row.is_created_after(now))
        .filter_map(|row| Some((row, ownership.partition_records(row, now)?)));
    let mut rows = Vec::from_iter(rows);
    rows.order_by_cached_key(|(_, records)| {
        let is_read = records.reads.last().is_none_or(|last| last.is_current);
        (
            records.lost.is_none(),
            records.skipped().is_empty(),
            is_read,
            records.repeated().is_empty(),
        )
    });
    rows.truncate(ROWS_MAX);
    rows
}
