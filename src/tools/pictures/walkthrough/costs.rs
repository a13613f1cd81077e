//! The costs of a step's runs up to its time, as a table with a column per run.

use orrery_figure::draw::{Area, Colour, LABEL_GAP, NARROW_WIDTH, Shape, TEXT_SIZE, Text, px};
use orrery_figure::{Figure, Frame, Subject};
use orrery_measure::answer::{Amount, Metric, Tone};
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names::shown;
use orrery_model::base::sort::Sort;
use orrery_scenario::walkthrough::{FigureKind, Step, TEXT_MAX, Text as Caption};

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

/// A row per metric, with the value of each run.
pub(super) type Table = Vec<Row>;
type Row = (Message, Vec<Option<(Message, Tone)>>);

/// A count for each run, in this tone unless it is 0. `None` if all are.
fn count_row((label, counts, tone): (Message, Vec<usize>, Tone)) -> Option<Row> {
    let values = counts.iter().map(|count| {
        let tone = if *count == 0 { Tone::Neutral } else { tone };
        Some((Amount::count(u64_of(*count)).text, tone))
    });
    (counts.iter().any(|count| *count > 0)).then(|| (label, values.collect()))
}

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

    /// The heading, and the rows in which some run has a cost, or all rows if no run has any.
    fn table(&self) -> &(Message, Table) {
        self.costs.get_or_init(|| {
            let runs = Vec::from_iter(
                self.runs.iter().map(|run| run.session.total_costs(self.costs_group())),
            );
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
                (Message::from(*metric), Vec::from_iter(values))
            });
            let (mut some, none): (Table, Table) = rows
                .partition(|(_, values)| values.iter().flatten().any(|value| value.1 != Tone::Ok));
            // A comparison is about the rows that differ.
            let is_equal = |values: &[_]| values.iter().all(|value| Some(value) == values.first());
            if runs.len() > 1 {
                some.order_by_key(|(_, values)| is_equal(values));
                for (_, values) in some.iter_mut().filter(|(_, values)| is_equal(values)) {
                    values.iter_mut().flatten().for_each(|value| value.1 = Tone::Ok);
                }
            }
            if self.contrast().is_some_and(|own| own.is_about_offsets) {
                let (lost, exposed): (Vec<_>, Vec<_>) = (self.runs.iter())
                    .map(|run| <(usize, usize)>::from(run.session.lost_and_exposed()))
                    .unzip();
                let rows = [
                    (Metric::GroupsWithLostOffsets.into(), lost, Tone::Error),
                    (keys::SLIDE_AT_RISK.into(), exposed, Tone::Warning),
                ];
                some.splice(..0, rows.into_iter().filter_map(count_row));
            } else if let Some(contrast) =
                self.contrast().filter(|contrast| contrast.is_within_brokers)
            {
                let copies = self.runs.iter().map(|run| u64_of(run.run().scene().stale_copies));
                let (label, values) = match contrast.summaries.clone() {
                    Some(summaries) => (keys::SLIDE_DIFFERENCE, summaries.into()),
                    None => (
                        keys::SLIDE_STALE,
                        Vec::from_iter(copies.map(|count| Amount::count(count).text)),
                    ),
                };
                let values = values.into_iter().zip(&self.runs).map(|(value, run)| {
                    let is_real = run.session.design().is_kaas();
                    Some((value, if is_real { Tone::Neutral } else { Tone::Warning }))
                });
                some.insert(0, (label.into(), values.collect()));
            }
            let (group, mut sessions) =
                (self.costs_group(), self.runs.iter().map(|run| &run.session));
            let heading =
                sessions.find_map(|session| session.costs_heading(self.total_of(group), group));
            (
                heading.unwrap_or_else(|| self.total_of(group)),
                if some.is_empty() { none } else { some },
            )
        })
    }

    fn costs_group(&self) -> Option<&str> {
        self.group.as_deref().filter(|_| has(&self.step, GROUP_PLACEHOLDER))
    }

    /// Says whether the costs cover one group or all.
    pub(super) fn total_of(&self, group: Option<&str>) -> Message {
        if let Some(group) = group {
            return Message::new(keys::SLIDE_TOTAL_GROUP).with("group", shown(group));
        }
        let groups = self.runs.first().map(|run| run.run().scene().groups.len());
        Message::new(keys::SLIDE_TOTAL).with("count", u64_of(groups.unwrap_or_default()))
    }

    /// Draws the table at the frame's height, or at its minimum height if that is 0.
    pub(super) fn draw_costs(&self, frame: Frame) -> Figure {
        let ((heading, table), runs) = (self.table(), px(self.runs.len()));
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
        for (row, (metric, values)) in (1..).zip(table) {
            let top = MARGIN + extra + row * pitch;
            let area = Area::new(padding, top, frame.width - 2 * padding, pitch);
            let mut line = Figure::new(Subject::Picture, area);
            line.description = frame.say(metric.clone());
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
