//! An order of events, whole. Time runs down, and each design has a panel with the same lanes.

use orrery_figure::draw::{Area, CARD_RADIUS, Colour, Shape, Text, px};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::answer::sentence as full;
use orrery_verify::sequence::{Run, Sequence, design_name};

use super::panel::{self, Panel};

/// With less room beside the lanes, each sentence stands above its row.
const SENTENCES_WIDTH_MIN: i32 = 150;
const SENTENCES_WIDTH_MAX: i32 = 300;
/// The sentences take up to this width if the widest panels leave it.
const SENTENCES_WIDTH_SPARE: i32 = 420;
const NUMBER_WIDTH: i32 = 20;
const SENTENCE_LINES_MAX: usize = 6;
const PANEL_WIDTH_MAX: i32 = 440;
const GAP: i32 = 12;
const SENTENCE_GAP: i32 = 6;
/// Rows share the frame's height, or else this part of its width, unless their content needs more.
const ROWS_HEIGHT_DIVISOR: i32 = 4;
const ROW_HEIGHT_MAX: i32 = 110;

/// Draws from `corner` on, within the frame's width unless one design's lanes need more.
/// The designs stand side by side if there is room, and else one below the other.
pub(super) fn draw(frame: Frame, corner: (i32, i32), sequence: &Sequence) -> Figure {
    let (least, count) = (panel::least_width(&sequence.lanes), sequence.runs.len());
    let fits = SENTENCES_WIDTH_MIN + px(count) * (least + GAP) <= frame.width;
    let mut figure =
        Figure::new(Subject::Picture, Area::new(corner.0, corner.1, frame.width.max(least), 0));
    for runs in sequence.runs.chunks(if fits { count.max(1) } else { 1 }) {
        if figure.area.height > 0 {
            figure.area.height += GAP;
        }
        add_runs(&mut figure, frame, sequence, runs);
    }
    figure.description = description(frame, sequence);
    figure
}

/// Adds these runs side by side at the figure's bottom, with the sentences.
fn add_runs(figure: &mut Figure, frame: Frame, sequence: &Sequence, runs: &[Run]) {
    let (whole, count) = (figure.area, px(runs.len()));
    let spare = whole.width - count * (panel::least_width(&sequence.lanes) + GAP);
    let is_beside = spare >= SENTENCES_WIDTH_MIN;
    let left_over = whole.width - count * (PANEL_WIDTH_MAX + GAP);
    let column = spare.min(left_over.clamp(SENTENCES_WIDTH_MAX, SENTENCES_WIDTH_SPARE));
    let (left, width, words) = match is_beside {
        true => (
            whole.x + column + GAP,
            ((whole.width - column) / count - GAP).min(PANEL_WIDTH_MAX),
            (whole.x, column),
        ),
        false => (whole.x, whole.width, (whole.x + GAP / 2, whole.width - GAP)),
    };
    let rows = Vec::from_iter(sequence.sentences.iter().enumerate().map(|(index, sentence)| {
        let text =
            Text::new(frame.say(sentence.clone())).wrap(words.1 - NUMBER_WIDTH, SENTENCE_LINES_MAX);
        let cells = runs.iter().filter_map(|run| run.rows.get(index));
        (text, cells.map(panel::row_height).max().unwrap_or_default())
    }));
    let head = panel::head_height(frame, width, &sequence.lanes);
    let room = match is_beside && runs.len() == sequence.runs.len() {
        true => match frame.height {
            0 => frame.width / ROWS_HEIGHT_DIVISOR - panel::FOOT_HEIGHT / 2,
            height => height - head - panel::FOOT_HEIGHT,
        },
        false => 0,
    };
    let total = |least: i32| {
        rows.iter()
            .map(|(text, cells)| least.max(*cells).max(text.height() + SENTENCE_GAP))
            .sum::<i32>()
    };
    let least = (0..=ROW_HEIGHT_MAX).rfind(|least| total(*least) <= room).unwrap_or_default();
    let top = whole.bottom();
    let (mut y, mut bands, mut sentences) = (top + head, Vec::new(), Vec::new());
    for (index, (text, cells)) in rows.into_iter().enumerate() {
        let (content, needed) = (cells.max(least), text.height() + SENTENCE_GAP);
        let (band, room) = match is_beside {
            true => ((y, content.max(needed)), content.max(needed)),
            false => ((y + needed, content), needed),
        };
        sentences.extend(numbered(index + 1, text, (words.0, y), room));
        bands.push(band);
        y = band.0 + band.1;
    }
    for (index, run) in (0..).zip(runs) {
        let area =
            Area::new(left + index * (width + GAP), top, width, y + panel::FOOT_HEIGHT - top);
        figure.add(Shape::rect(area, CARD_RADIUS).fill(Colour::RAISED));
        figure.parts.push(Panel::new(frame, area, &sequence.lanes).draw(run, &bands));
    }
    figure.shapes.extend(sentences);
    figure.area.height = y + panel::FOOT_HEIGHT - whole.y;
}

/// A sentence after its number, in the middle of a room of this height.
fn numbered(number: usize, text: Text, (x, top): (i32, i32), room: i32) -> [Shape; 2] {
    let number = Text::new(number.to_string()).bold().colour(Colour::FAINT);
    let first_line = top + (room - text.height() + number.height()) / 2;
    [number.at(x, first_line), text.at(x + NUMBER_WIDTH, first_line)]
}

fn description(frame: Frame, sequence: &Sequence) -> String {
    let mut sentences = Vec::new();
    for run in &sequence.runs {
        sentences.push(frame.say(design_name(run.design)) + ":");
        for (event, row) in sequence.sentences.iter().zip(&run.rows) {
            sentences.push(frame.say(full(event.clone())));
            sentences.extend(sequence.told(row).into_iter().map(|text| frame.say(text)));
        }
        sentences.push(frame.say(full(run.result.clone())));
    }
    sentences.join(" ")
}
