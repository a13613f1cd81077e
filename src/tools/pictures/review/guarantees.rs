//! A table of Verify, for slides and images.

use orrery_figure::draw::{Point, Text};
use orrery_figure::{Figure, Frame};
use orrery_measure::answer::sentence;
use orrery_model::base::messages::Message;
use orrery_verify::matrix::{Cell, Column, Matrix, Row};

use super::table;

pub(super) fn draw(frame: Frame, corner: Point, matrix: &Matrix) -> Figure {
    let text = |message: Message| Text::new(frame.say(message));
    let ([heading, states], columns) = (Matrix::labels().map(text), matrix.columns.iter());
    let cell = |cell: &Cell| match (cell, cell.is_broken()) {
        (Cell::Outcome(outcome), _) => table::outcome(outcome, text),
        (_, Some(is_broken)) => vec![table::verdict(text(cell.text()), is_broken)],
        (_, None) => vec![text(cell.text()).dim()],
    };
    let name = |own: &Column| table::heading(text(own.heading()), own.is_marked());
    let count = |own: &Column| vec![Text::new(own.states()).dim()];
    let row = |row: &Row| (text(row.label.clone()), row.cells.iter().map(cell).collect());
    let mut rows = vec![(heading.bold(), columns.clone().map(name).collect())];
    rows.extend(matrix.rows.iter().map(row));
    rows.push((states.dim(), columns.clone().map(count).collect()));
    let mut figure = table::draw(frame, corner, rows, columns.clone().position(Column::is_marked));
    figure.description = description(frame, matrix);
    figure
}

fn description(frame: Frame, matrix: &Matrix) -> String {
    let row = |row: &Row| {
        let cells = matrix.columns.iter().zip(&row.cells).map(|(column, cell)| {
            let [name, word] = [column.heading(), sentence(cell.text())].map(|own| frame.say(own));
            format!("{name}: {word}")
        });
        format!("{} {}", frame.say(row.label.clone()), Vec::from_iter(cells).join(" "))
    };
    Vec::from_iter(matrix.rows.iter().map(row)).join(" ")
}
