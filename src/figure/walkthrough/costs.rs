//! The costs of a step's runs up to its time, as a table with a column per run.

use orrery_analysis::answer::{Metric, Tone};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Locale, Message};
use orrery_scenario::walkthrough::{FigureKind, Step, TEXT_MAX, Text as Caption};

use super::ShownStep;
use super::draw::is_chart;
use crate::draw::{Area, Colour, LABEL_GAP, NARROW_WIDTH, Shape, TEXT_SIZE, Text, px};
use crate::{Figure, Frame, Subject, keys};

/// A step with this in its text draws the costs.
const PLACEHOLDER: &str = "{costs}";
/// The height of a row below a chart.
const PITCH_MIN: i32 = 28;
const MARGIN: i32 = 8;
const LABEL_SIZE_MIN: i32 = 15;
const LABEL_SIZE_MAX: i32 = 22;
const VALUE_SIZE_MAX: i32 = 44;
const NARROW_INSET: i32 = 12;
const INSET: i32 = 24;

/// A row per metric, with the value of each run.
pub(super) type Table = Vec<(Metric, Vec<Option<(Message, Tone)>>)>;

pub(super) fn are_in(step: &Step) -> bool {
    [Locale::English, Locale::Chinese]
        .iter()
        .any(|locale| step.text.get(*locale).contains(PLACEHOLDER))
}

/// The figure that a step draws. `None` if the costs take its place.
#[must_use]
pub fn figure_of(step: &Step) -> Option<FigureKind> {
    Some(step.figure).filter(|figure| is_chart(*figure) || !are_in(step))
}

/// Makes a step draw a figure, or with `None` the costs alone. Only a chart keeps the costs below it.
pub fn set_figure(step: &mut Step, figure: Option<FigureKind>) {
    step.figure = figure.unwrap_or_default();
    if figure.is_none() && !are_in(step) {
        add_to(step);
    } else if figure.is_some_and(|figure| !is_chart(figure)) {
        rewrite(step, |text| text.replace(PLACEHOLDER, ""));
    }
}

pub(super) fn add_to(step: &mut Step) {
    let room = TEXT_MAX - PLACEHOLDER.len() - 1;
    rewrite(step, |text| {
        String::from_iter(text.chars().take(room)) + " " + PLACEHOLDER
    });
}

fn rewrite(step: &mut Step, change: impl Fn(&str) -> String) {
    let new = |text: &str| change(text).trim().to_owned();
    step.text = match &step.text {
        Caption::Plain(text) => Caption::Plain(new(text)),
        both => Caption::translated(|locale| new(both.get(locale))),
    };
}

impl ShownStep {
    pub(super) fn has_costs(&self) -> bool {
        are_in(&self.step)
    }

    /// The rows in which some run has a cost, or all rows if no run has any.
    fn table(&self) -> &Table {
        self.costs.get_or_init(|| {
            let runs = Vec::from_iter(self.runs.iter().map(|run| run.session.total_costs()));
            let longest = runs.iter().max_by_key(|rows| rows.len());
            let mut metrics = Vec::from_iter(longest.into_iter().flatten().map(|row| row.0));
            if metrics.is_empty() {
                metrics.push(Metric::Unconsumed);
            }
            let rows = metrics.iter().map(|metric| {
                let values = runs.iter().map(|rows| {
                    if rows.is_empty() {
                        return Some((keys::SLIDE_NO_ACTION.into(), Tone::Ok));
                    }
                    let (_, value, tone) = rows.iter().find(|(other, ..)| other == metric)?;
                    Some((value.clone(), *tone))
                });
                (*metric, Vec::from_iter(values))
            });
            let (some, none): (Table, Table) = rows
                .partition(|(_, values)| values.iter().flatten().any(|value| value.1 != Tone::Ok));
            if some.is_empty() { none } else { some }
        })
    }

    /// The partition-seconds unconsumed in one system or in both, as a title. `None` if there are none.
    pub(super) fn unconsumed(&self) -> Option<Message> {
        let mut rows = self.table().iter();
        let (_, values) = rows.find(|(metric, _)| *metric == Metric::Unconsumed)?;
        let mut values = values.iter().flatten();
        values.clone().find(|(_, tone)| *tone != Tone::Ok)?;
        let first = vec![values.next()?.0.clone()];
        let title = match values.next() {
            None => Message::new(keys::SLIDE_UNCONSUMED).with("total", first),
            Some((kafka, _)) => Message::new(keys::SLIDE_UNCONSUMED_BOTH)
                .with("kaas", first)
                .with("kafka", vec![kafka.clone()]),
        };
        Some(title.with("groups", vec![self.all_groups()]))
    }

    /// Says that the costs cover all groups, since a chart above them may show only one.
    pub(super) fn all_groups(&self) -> Message {
        let groups = self.runs.first().map(|run| run.run().scene().groups.len());
        Message::new(keys::SLIDE_TOTAL).with("count", u64_of(groups.unwrap_or_default()))
    }

    /// Draws the table at the frame's height, or at its minimum height if that is 0.
    pub(super) fn draw_costs(&self, frame: Frame) -> Figure {
        let (table, runs) = (self.table(), px(self.runs.len()));
        let (rows, is_narrow) = (px(table.len()) + 1, frame.width < NARROW_WIDTH);
        let padding = if is_narrow { NARROW_INSET } else { INSET };
        let least = if is_narrow { 2 * PITCH_MIN } else { PITCH_MIN };
        let pitch = ((frame.height - 2 * MARGIN) / rows).max(least);
        let size = if is_narrow {
            TEXT_SIZE
        } else {
            (pitch / 4).clamp(LABEL_SIZE_MIN, LABEL_SIZE_MAX)
        };
        let column = (frame.width - 2 * padding) * if runs > 1 { 3 } else { 2 } / 5 / runs;
        let right = |run: i32| frame.width - padding - (runs - 1 - run) * column;
        let area = Area::new(0, 0, frame.width, rows * pitch + 2 * MARGIN);
        let mut figure = Figure::new(Subject::Picture, area);
        figure.add(Shape::panel(area));
        let cell = |text: Text, width: i32, x: i32, row: i32| {
            let lines = if pitch >= 2 * PITCH_MIN { 3 } else { 1 };
            let (line, text) = (text.height(), text.wrap(width - LABEL_GAP, lines));
            let y = MARGIN + row * pitch + pitch / 2 - (text.height() - line) / 2;
            text.at(x, y)
        };
        let title = frame.say(self.all_groups());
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
        for (row, (metric, values)) in (1..).zip(table) {
            let top = MARGIN + row * pitch;
            let area = Area::new(padding, top, frame.width - 2 * padding, pitch);
            let mut line = Figure::new(Subject::Picture, area);
            line.description = frame.say(*metric);
            line.add(Shape::rect(Area { height: 1, ..area }, 0).fill(Colour::LINE));
            let label = Text::new(&line.description).size(size).dim();
            line.add(cell(label, first, padding, row));
            for ((run, name), value) in (0..).zip(&names).zip(values) {
                let Some((value, tone)) = value else { continue };
                let value = frame.say(value.clone());
                line.description += &format!(", {}", format!("{name} {value}").trim_start());
                let text = Text::new(value).bold().right().colour(match tone {
                    Tone::Error => Colour::ERROR,
                    Tone::Warning => Colour::WARNING,
                    Tone::Neutral => Colour::INK,
                    Tone::Ok => Colour::FAINT,
                });
                let large = text
                    .clone()
                    .size((pitch * 2 / 5).clamp(size, VALUE_SIZE_MAX));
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
