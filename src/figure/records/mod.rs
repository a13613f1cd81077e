//! The records figure: a partition's records in the colours of who processed them, with its offsets.

mod cells;
mod row;

use orrery_analysis::ownership::{Ownership, Records, Row};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::time::Millis;
use orrery_scenario::walkthrough::Part;

use self::row::RecordRow;
use crate::draw::{Area, Shape, Text, px};
use crate::group::sort_for_colours;
use crate::legend::legend;
use crate::{Figure, Frame, Mark, Parts, Subject, keys};

const PADDING: i32 = 14;
const ROWS_MAX: usize = 6;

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

/// Draws as many partitions as fit, those with lost, skipped or repeated records first.
#[must_use]
pub fn draw(ownership: &Ownership, options: RecordOptions<'_>) -> Figure {
    let (frame, parts) = (options.frame, Parts(options.parts));
    let mut figure = Figure::default();
    let mut y = PADDING / 2;
    if let Some(title) = options.title {
        figure.add(
            Text::new(title)
                .size(15)
                .bold()
                .wrap(frame.width - 2 * PADDING, 1)
                .at(PADDING, 22),
        );
        y += 28;
    }
    let rows = shown_rows(ownership, options.now);
    let mut colours = ownership.consumers.clone();
    sort_for_colours(&mut colours);
    let is_large =
        frame.height >= px(rows.len()) * if parts.has(Part::Commits) { 300 } else { 120 };
    for (row, records) in &rows {
        let row = RecordRow {
            frame,
            parts,
            ownership,
            colours: &colours,
            row,
            records,
            is_large,
        }
        .draw(y);
        // Without its offsets a row is low, and a step that shows such rows is about all of them.
        if row.area.bottom() > frame.height - 30
            && !figure.parts.is_empty()
            && parts.has(Part::Commits)
        {
            break;
        }
        y = row.area.bottom();
        figure.parts.push(row);
    }
    if rows.is_empty() {
        let text = Text::new(frame.say(keys::RECORDS_NONE))
            .dim()
            .wrap(frame.width - 2 * PADDING, 4);
        y += text.height() + PADDING;
        figure.add(text.clone().at(PADDING, y - text.height()));
    }
    let panel = Area::new(0, 0, frame.width, y + PADDING / 2);
    figure.shapes.insert(0, Shape::panel(panel));
    figure.area = panel;
    figure.description = frame.say(keys::RECORDS);
    if let (false, more @ 1..) = (rows.is_empty(), ownership.rows.len() - figure.parts.len()) {
        let note = frame.say(Message::new(keys::OFFSETS_FIGURE_MORE).with("count", u64_of(more)));
        let legend = legend(frame, panel.bottom() + 4, &[], Mark::symbol, &[note]);
        figure.area.height = legend.area.bottom();
        figure.parts.push(legend);
    }
    Figure {
        subject: Subject::Picture,
        ..figure
    }
}

/// The partition that the figure draws first.
pub(crate) fn first_row(ownership: &Ownership, now: Millis) -> Option<Records> {
    shown_rows(ownership, now)
        .into_iter()
        .next()
        .map(|(_, records)| records)
}

fn shown_rows(ownership: &Ownership, now: Millis) -> Vec<(&Row, Records)> {
    let rows = ownership
        .rows
        .iter()
        .filter_map(|row| Some((row, ownership.records(row, now)?)));
    let mut rows = Vec::from_iter(rows);
    rows.sort_by_cached_key(|(_, records)| {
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
