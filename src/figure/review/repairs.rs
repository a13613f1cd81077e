//! The table of what each repair does to stored offsets, for slides and images.

use orrery_analysis::answer::sentence;
use orrery_model::base::messages::Message;
use orrery_verify::offsets::situation::{Column, Situation, Table};

use crate::draw::{
    Area, BOX_RADIUS, Colour, HEADING_SIZE, LABEL_GAP, NARROW_WIDTH, Point, Shape, TEXT_SIZE, Text,
    px,
};
use crate::{Figure, Frame, Subject};

const ROW_HEIGHT_MIN: i32 = 44;
const ROW_HEIGHT_MAX: i32 = 84;
const LINES_MAX: usize = 6;
/// The share of the width that the situations have, in percent.
const LABELS_PERCENT: i32 = 30;

/// A row's label, and the texts of each cell from the top.
type Row = (Text, Vec<Vec<Text>>);

/// In a narrow frame, a row's label stands above its cells.
pub(super) fn draw(frame: Frame, (x, top): Point, table: &Table) -> Figure {
    let is_narrow = frame.width < NARROW_WIDTH;
    let labels = if is_narrow {
        0
    } else {
        frame.width * LABELS_PERCENT / 100
    };
    let pitch = (frame.width - labels) / px(table.columns.len()).max(1);
    let (mut y, mut shapes) = (top, Vec::new());
    let wrapped = |text: Text, width: i32| text.wrap(width, LINES_MAX);
    let size = if is_narrow { TEXT_SIZE } else { HEADING_SIZE };
    let rows = rows(frame, table, size);
    let least = (frame.height / px(rows.len())).clamp(ROW_HEIGHT_MIN, ROW_HEIGHT_MAX);
    for (label, cells) in rows {
        if y > top {
            shapes.push(Shape::rect(Area::new(x, y, frame.width, 1), 0).fill(Colour::LINE));
        }
        let label = wrapped(
            label,
            if is_narrow {
                frame.width
            } else {
                labels - LABEL_GAP
            },
        );
        let cells = cells.into_iter().map(|texts| {
            Vec::from_iter(
                texts
                    .into_iter()
                    .map(|text| wrapped(text.centred(), pitch - 2)),
            )
        });
        let (cells, own) = (Vec::from_iter(cells), label.height() + LABEL_GAP);
        let tallest = cells
            .iter()
            .map(|texts| height(texts))
            .max()
            .unwrap_or_default()
            + LABEL_GAP;
        let (start, room) = if is_narrow {
            (y + own, tallest)
        } else {
            (y, tallest.max(own).max(least))
        };
        shapes.extend(stacked(
            vec![label],
            (x, y),
            if is_narrow { own } else { room },
        ));
        for (index, texts) in (0..).zip(cells) {
            shapes.extend(stacked(
                texts,
                (x + labels + index * pitch + pitch / 2, start),
                room,
            ));
        }
        y = start + room;
    }
    let mut figure = Figure::new(Subject::Picture, Area::new(x, top, frame.width, y - top));
    if table.chosen > 0 {
        let area = Area::new(x + labels + px(table.chosen) * pitch, top, pitch, y - top);
        figure.add(Shape::rect(area, BOX_RADIUS).fill(Colour::ACCENT_SOFT));
    }
    figure.shapes.extend(shapes);
    figure.description = description(frame, table);
    figure
}

fn rows(frame: Frame, table: &Table, size: i32) -> Vec<Row> {
    let text = |message: Message| Text::new(frame.say(message)).size(size);
    let ([heading, real], columns) = (Table::labels().map(text), table.columns.iter());
    let name = |index: usize| {
        let colour = if index > 0 && index == table.chosen {
            Colour::ACCENT
        } else {
            Colour::DIM
        };
        vec![text(table.heading(index)).bold().colour(colour)]
    };
    let situation = |situation: Situation| {
        let cells = columns
            .clone()
            .filter_map(|own| own.outcome(situation))
            .map(|outcome| {
                let colour = if outcome.loss.is_some() {
                    Colour::ERROR
                } else {
                    Colour::OK
                };
                let word = text(outcome.word())
                    .bold_if(outcome.loss.is_some())
                    .colour(colour);
                let condition = outcome
                    .condition()
                    .map(|own| text(own).size(TEXT_SIZE).dim());
                [word].into_iter().chain(condition).collect()
            });
        (text(situation.clause()), cells.collect())
    };
    let runs = |own: &Column| vec![own.real_runs().map_or_else(|| Text::new("–"), text).dim()];
    let head = (heading.bold(), (0..table.columns.len()).map(name).collect());
    let foot = (real.dim(), columns.clone().map(runs).collect());
    [head]
        .into_iter()
        .chain(Situation::ALL.map(situation))
        .chain([foot])
        .collect()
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

fn description(frame: Frame, table: &Table) -> String {
    let row = |situation: Situation| {
        let cells = table
            .columns
            .iter()
            .enumerate()
            .filter_map(|(index, column)| {
                let outcome = frame.say(sentence(column.outcome(situation)?.qualified()));
                Some(format!("{}: {outcome}", frame.say(table.heading(index))))
            });
        format!(
            "{}: {}",
            frame.say(situation.title()),
            Vec::from_iter(cells).join(" ")
        )
    };
    Situation::ALL.map(row).join(" ")
}
