//! An order of events, whole. Time runs down, and each design has a panel with the same lanes.

mod panel;

use orrery_analysis::answer::sentence as full;
use orrery_model::base::messages::{Locale, Message};
use orrery_verify::sequence::{Sequence, design_name};

use self::panel::Panel;
use crate::draw::{Area, Colour, PADDING, Shape, Text, px};
use crate::{Figure, Frame, Palette, Sheet, Subject};

/// The width of an image, unless its lanes need more.
const SHEET_WIDTH: i32 = 1_100;
const SENTENCES_WIDTH: i32 = 250;
const NUMBER_WIDTH: i32 = 22;
const SENTENCE_LINES_MAX: usize = 5;
const PANEL_WIDTH_MAX: i32 = 520;
const GAP: i32 = 12;
const ROW_HEIGHT_MIN: i32 = 46;

/// It is wider than the frame if its lanes need that.
#[must_use]
pub fn draw(frame: Frame, sequence: &Sequence) -> Figure {
    let (count, left) = (px(sequence.runs.len()).max(1), PADDING + SENTENCES_WIDTH);
    let share = (frame.width - left - PADDING) / count - GAP;
    let width = share
        .min(PANEL_WIDTH_MAX)
        .max(panel::least_width(&sequence.lanes));
    let mut figure = Figure::new(Subject::Picture, Area::default());
    let (mut y, mut middles, mut sentences) =
        (PADDING + panel::HEAD_HEIGHT, Vec::new(), Vec::new());
    for (number, sentence) in (1..).zip(&sequence.sentences) {
        let text = Text::new(frame.say(sentence.clone()))
            .wrap(SENTENCES_WIDTH - NUMBER_WIDTH, SENTENCE_LINES_MAX);
        let height = (text.height() + GAP).max(ROW_HEIGHT_MIN);
        let number = Text::new(u32::to_string(&number))
            .bold()
            .colour(Colour::FAINT);
        let first_line = y + (height - text.height() + number.height()) / 2;
        sentences.extend([
            number.at(PADDING, first_line),
            text.at(PADDING + NUMBER_WIDTH, first_line),
        ]);
        middles.push(y + height / 2);
        y += height;
    }
    for (index, run) in sequence.runs.iter().enumerate() {
        let area = Area::new(
            left + GAP + px(index) * (width + GAP),
            PADDING,
            width,
            y + panel::FOOT_HEIGHT - PADDING,
        );
        figure
            .parts
            .push(Panel::new(frame, area, &sequence.lanes).draw(run, &middles));
    }
    let whole = (left + count * (width + GAP) + PADDING).max(frame.width);
    figure.area = Area::new(0, 0, whole, y + panel::FOOT_HEIGHT + PADDING);
    figure.add(Shape::panel(figure.area));
    figure.shapes.extend(sentences);
    figure.description = description(frame, sequence);
    figure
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

/// An SVG file with a title, and each sequence below its own sentence.
#[must_use]
pub fn svg(title: &Message, sequences: &[(Message, Sequence)], locale: Locale) -> String {
    let frame = Frame {
        width: SHEET_WIDTH,
        height: 0,
        locale,
    };
    let figures = Vec::from_iter(sequences.iter().map(|(_, sequence)| draw(frame, sequence)));
    let width = figures
        .iter()
        .map(|figure| figure.area.width)
        .fold(SHEET_WIDTH, i32::max);
    let mut sheet = Sheet::new(&title.text_in(locale), width, Palette::Light);
    for ((sentence, _), figure) in sequences.iter().zip(&figures) {
        sheet.note(&sentence.text_in(locale));
        sheet.figures(&[((0, 0), figure)]);
    }
    sheet.finish()
}
