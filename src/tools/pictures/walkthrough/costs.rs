//! The costs of a step's runs up to its time, as a table with a column per run.

use orrery_figure::draw::{Area, Colour, LABEL_GAP, NARROW_WIDTH, Shape, TEXT_SIZE, Text, px};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::answer::{Metric, Tone};
use orrery_measure::experiment::Column;
use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::walkthrough::{FigureKind, Step, TEXT_MAX};
use orrery_session::Account;
use orrery_session::Session;

use super::ShownStep;
use super::draw::is_chart;
use super::picture::Placeholder;
use crate::keys;

/// A step with this in its text draws the costs.
const PLACEHOLDER: &str = "{costs}";
/// With this, they cover only the step's group.
const GROUP_PLACEHOLDER: &str = "{groupCosts}";
/// The height of a row below a chart.
const PITCH_MIN: i32 = 28;
const MARGIN: i32 = 8;
const LABEL_SIZE_MIN: i32 = 15;
const LABEL_SIZE_MAX: i32 = 22;
const VALUE_SIZE_MAX: i32 = 44;
const NARROW_INSET: i32 = 12;
const INSET: i32 = 24;
const NARROW_HEADING_LINES_MAX: usize = 5;
const CELL_LINES_MAX: usize = 3;

/// A metric, with the value of each run.
type Row = (Message, Vec<(Message, Tone)>);

pub(super) fn are_in(step: &Step) -> bool {
    has(step, PLACEHOLDER) || has(step, GROUP_PLACEHOLDER)
}

fn has(step: &Step, placeholder: &str) -> bool {
    [Locale::English, Locale::Chinese]
        .iter()
        .any(|locale| step.text.get(*locale).contains(placeholder))
}

/// The figure that a step draws. `None` if the costs take its place.
#[must_use]
pub fn figure_of(step: &Step) -> Option<FigureKind> {
    Some(step.figure).filter(|figure| is_chart(*figure) || !are_in(step))
}

/// Makes a step draw a figure, or with `None` the costs alone. Only a chart keeps the costs below it.
pub fn set_figure(step: &mut Step, figure: Option<FigureKind>) {
    step.figure = figure.unwrap_or_default();
    rewrite(step, |text| match Placeholder::find(text) {
        Some((_, inner)) => text.replace(&format!("{{{inner}}}"), ""),
        None => text.to_owned(),
    });
    if figure.is_none() && !are_in(step) {
        add_to(step, false);
    } else if figure.is_some_and(|figure| !is_chart(figure)) {
        rewrite(step, |text| text.replace(PLACEHOLDER, "").replace(GROUP_PLACEHOLDER, ""));
    }
}

/// A step's own words, and the placeholder after them that draws its costs.
#[must_use]
pub fn split_costs(text: &str) -> (&str, String) {
    let mut ends = [PLACEHOLDER, GROUP_PLACEHOLDER].into_iter();
    let found = ends.find_map(|end| Some((text.strip_suffix(end)?, format!(" {end}"))));
    found.map_or((text, String::new()), |(words, end)| {
        (words.strip_suffix(' ').unwrap_or(words), end)
    })
}

pub(super) fn add_to(step: &mut Step, is_of_group: bool) {
    let placeholder = if is_of_group { GROUP_PLACEHOLDER } else { PLACEHOLDER };
    append(step, placeholder);
}

/// Puts a placeholder at the end of a step's text.
pub(super) fn append(step: &mut Step, placeholder: &str) {
    let room = TEXT_MAX - placeholder.len() - 1;
    rewrite(step, |text| super::slides::shortened(text, room) + " " + placeholder);
}

fn rewrite(step: &mut Step, change: impl Fn(&str) -> String) {
    step.text = step.text.map(|text| change(text).trim().to_owned());
}

impl ShownStep {
    pub(super) fn has_costs(&self) -> bool {
        are_in(&self.step)
    }

    pub(super) fn costs_group(&self) -> Option<&str> {
        self.group.as_deref().filter(|_| has(&self.step, GROUP_PLACEHOLDER))
    }

    /// The heading, and each row with the value of each run. Rows of zeros are shown only if there are no others.
    fn table(&self, locale: Locale) -> Option<(Message, Vec<Row>)> {
        let has_acted =
            |own: &Session| own.presented_actions().any(|index| index < own.actions_started());
        let Account { answer, narration, .. } =
            self.total(locale).filter(|_| self.runs.iter().any(|run| has_acted(&run.session)))?;
        let columns = &narration.table.columns;
        let is_cost = |metric: &Metric| columns.iter().any(|own| !own.amount(*metric).is_zero());
        let mut metrics = Vec::from_iter(narration.rows.iter().copied().filter(is_cost));
        if metrics.is_empty() {
            let is_known =
                |metric: &Metric| columns.iter().all(|own| own.measured(*metric).is_some());
            metrics.extend([Metric::LongestPause, Metric::Moves].into_iter().filter(is_known));
        }
        let row = |metric: Metric| {
            // A comparison is about the rows that differ.
            let counts = columns.len() == 1
                || narration.rows.iter().take(narration.differing).any(|own| *own == metric);
            let cell = |column: &Column| {
                let amount = column.amount(metric);
                // The colours are those of the charts.
                let tone = match metric {
                    _ if !counts || amount.is_zero() => Tone::Ok,
                    _ if amount.number.is_none() => Tone::Neutral,
                    Metric::LongestOutage | Metric::Repeated | Metric::OffsetsAtRisk => {
                        Tone::Warning
                    }
                    _ if metric.is_lasting() || metric == Metric::LongestPause => Tone::Error,
                    _ => Tone::Neutral,
                };
                (amount.text, tone)
            };
            (metric.into(), columns.iter().map(cell).collect())
        };
        Some((answer.costs.scope.clone()?, metrics.into_iter().map(row).collect()))
    }

    /// Draws the table at the frame's height, or at its minimum height if that is 0.
    pub(super) fn draw_costs(&self, frame: Frame) -> Figure {
        let (heading, table) =
            self.table(frame.locale).unwrap_or_else(|| (keys::SLIDE_NO_ACTION.into(), Vec::new()));
        let runs = px(self.runs.len());
        let (rows, is_narrow) = (px(table.len()) + 1, frame.width < NARROW_WIDTH);
        let padding = if is_narrow { NARROW_INSET } else { INSET };
        let least = if is_narrow { 2 * PITCH_MIN } else { PITCH_MIN };
        // Narrow headings need more lines than a row has.
        let extra = if is_narrow { PITCH_MIN } else { 0 };
        let pitch = ((frame.height - extra - 2 * MARGIN) / rows).max(least);
        let size =
            if is_narrow { TEXT_SIZE } else { (pitch / 4).clamp(LABEL_SIZE_MIN, LABEL_SIZE_MAX) };
        let column = (frame.width - 2 * padding) * if runs > 1 { 3 } else { 2 } / 5 / runs;
        let right = |run: i32| frame.width - padding - (runs - 1 - run) * column;
        let area = Area::new(0, 0, frame.width, extra + rows * pitch + 2 * MARGIN);
        let mut figure = Figure::new(Subject::Picture, area);
        figure.add(Shape::panel(area));
        let cell = |text: Text, width: i32, x: i32, row: i32| {
            // A long heading of a low row takes a second line from the margin.
            let (text, lines, lift) = match row {
                0 if is_narrow => (text, NARROW_HEADING_LINES_MAX, extra / 2),
                _ if pitch >= 2 * PITCH_MIN => (text, CELL_LINES_MAX, 0),
                0 if text.width() > width - LABEL_GAP => (text.size(TEXT_SIZE), 2, MARGIN / 2),
                _ => (text, 1, 0),
            };
            let (line, text) = (text.height(), text.wrap(width - LABEL_GAP, lines));
            let y = MARGIN + extra + row * pitch + pitch / 2 - (text.height() - line) / 2;
            text.at(x, y - lift)
        };
        let title = frame.say(heading.clone());
        let first = right(0) - column - padding;
        figure.add(cell(Text::new(&title).size(size).bold(), first, padding, 0));
        let names = Vec::from_iter((0..self.runs.len()).map(|run| match runs {
            1 => String::new(),
            _ => self.label(run, frame.locale),
        }));
        for (run, name) in (0..).zip(&names) {
            let name = Text::new(name).size(size).bold().right();
            figure.add(cell(name, column, right(run), 0));
        }
        for (row, (metric, values)) in (1..).zip(&table) {
            let top = MARGIN + extra + row * pitch;
            let area = Area::new(padding, top, frame.width - 2 * padding, pitch);
            let mut line = Figure::new(Subject::Picture, area);
            line.description = frame.say(metric.clone());
            line.add(Shape::rect(Area { height: 1, ..area }, 0).fill(Colour::LINE));
            let label = Text::new(&line.description).size(size).dim();
            line.add(cell(label, first, padding, row));
            for ((run, name), (value, tone)) in (0..).zip(&names).zip(values) {
                let value = frame.say(value.clone());
                line.description += &format!(", {}", format!("{name} {value}").trim_start());
                let text = Text::new(value).bold().right().colour(match tone {
                    Tone::Error => Colour::ERROR,
                    Tone::Warning => Colour::WARNING,
                    Tone::Neutral => Colour::INK,
                    Tone::Ok => Colour::FAINT,
                });
                let large = text.clone().size((pitch * 2 / 5).clamp(size, VALUE_SIZE_MAX));
                let fits = large.width() <= column - LABEL_GAP;
                let text = if fits { large } else { text.size(size) };
                line.add(cell(text, column, right(run), row));
            }
            figure.parts.push(line);
        }
        figure.description = title;
        figure
    }
}
