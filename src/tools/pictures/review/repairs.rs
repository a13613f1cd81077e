//! The table of what each repair does to stored offsets, for slides and images.

use orrery_figure::draw::{HEADING_SIZE, NARROW_WIDTH, Point, TEXT_SIZE, Text};
use orrery_figure::{Figure, Frame};
use orrery_measure::answer::sentence;
use orrery_model::base::messages::Message;
use orrery_verify::offsets::situation::{Column, Situation, Table};

use super::table::{self, Row};

pub(super) fn draw(frame: Frame, corner: Point, table: &Table) -> Figure {
    let size = if frame.width < NARROW_WIDTH { TEXT_SIZE } else { HEADING_SIZE };
    let marked = (table.chosen > 0).then_some(table.chosen);
    let mut figure = table::draw(frame, corner, rows(frame, table, size), marked);
    figure.description = description(frame, table);
    figure
}

fn rows(frame: Frame, table: &Table, size: i32) -> Vec<Row> {
    let text = |message: Message| Text::new(frame.say(message)).size(size);
    let ([heading, real], columns) = (Table::labels().map(text), table.columns.iter());
    let name = |index: usize| {
        table::heading(text(table.heading(index)), index > 0 && index == table.chosen)
    };
    let situation = |situation: Situation| {
        let outcomes = columns.clone().filter_map(|own| own.outcome(situation));
        let change = table.change(situation).map(|own| vec![text(own.word()).dim()]);
        let cells = outcomes.map(|own| table::outcome(own, text)).chain(change);
        (text(situation.clause()), cells.collect())
    };
    let runs = |own: &Column| vec![own.real_runs().map_or_else(|| Text::new("–"), text).dim()];
    let head = (
        heading.bold(),
        (0..table.columns.len()).map(name).chain(table.has_changes().then(Vec::new)).collect(),
    );
    let foot = (real.dim(), columns.clone().map(runs).collect());
    [head]
        .into_iter()
        .chain(table.situations().map(situation))
        .chain(table.has_real_runs().then_some(foot))
        .collect()
}

fn description(frame: Frame, table: &Table) -> String {
    let row = |situation: Situation| {
        let cells = table.columns.iter().enumerate().filter_map(|(index, column)| {
            let outcome = frame.say(sentence(column.outcome(situation)?.qualified()));
            Some(format!("{}: {outcome}", frame.say(table.heading(index))))
        });
        format!("{}: {}", frame.say(situation.title()), Vec::from_iter(cells).join(" "))
    };
    Vec::from_iter(table.situations().map(row)).join(" ")
}
