//! Lays a comparison out, for the command and for Markdown.

use orrery_measure::answer::Layout;
use orrery_model::base::doc::{Block, Style, apart};
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names::shown;
use orrery_verify::matrix::{Column, Matrix};
use orrery_verify::offsets::situation::{Situation, Table};
use orrery_verify::sequence::{Run, design_name};

use crate::{Comparison, Distribution, Metric, Picture, Side, Trend, keys};

impl Comparison {
    /// The pictures as tables, and all rows. The conclusion is a heading of this level.
    #[must_use]
    pub fn markdown(&self, level: usize, pictures: &[Picture], locale: Locale) -> String {
        let title = self.conclusion.iter().map(|own| Block::title(own.text_in(locale), None));
        orrery_model::base::markdown::text(
            title.chain(self.blocks(pictures, Layout::whole(locale))),
            level,
        )
    }

    /// What follows the conclusion. Unless all is wanted, it has no guarantees, and of the costs only moves that differ, with what is worse.
    #[must_use]
    pub fn blocks(&self, pictures: &[Picture], layout: Layout) -> Vec<Block> {
        let text = |message: &Message| message.text_in(layout.locale);
        let mut blocks = Vec::from_iter(
            self.population.iter().chain([&self.scope]).map(|own| Block::line(text(own), None)),
        );
        let changes = self
            .changes
            .iter()
            .map(|change| format!("{} ({}={})", text(&change.name()), change.rule, change.value));
        blocks.extend((!self.changes.is_empty()).then(|| Block::items(changes)));
        blocks.extend(apart(
            self.remarks.iter().map(|remark| Block::line(text(remark), Style::Warning)),
        ));
        let differences = self.differences.iter().map(|own| {
            layout.line(
                own.with_cause(),
                match own.side {
                    Side::Better => Style::Ok,
                    Side::Worse => Style::Error,
                    Side::Same | Side::Unknown => Style::Warning,
                },
            )
        });
        blocks.extend(layout.section(keys::REVIEW_DIFFERENCES, differences));
        blocks.extend(pictures.iter().flat_map(|picture| picture.blocks(layout)));
        let rows = self.events.iter().flat_map(|event| &event.rows);
        let mut moves = rows.filter(|row| row.measure == Metric::Moves).map(|row| &row.values);
        if layout.all || moves.any(|[kaas, own]| kaas != own) {
            blocks.extend(self.event_blocks(layout));
        }
        if layout.all {
            blocks.extend(self.guarantee_blocks(layout));
        }
        blocks.extend(layout.section(
            keys::REVIEW_UPGRADE,
            self.upgrade.iter().map(|(_, own)| Block::line(text(own), None)),
        ));
        blocks.extend(
            layout.section(keys::REVIEW_LIMITS, [Block::items(self.limits.iter().map(text))]),
        );
        blocks
    }

    fn event_blocks(&self, layout: Layout) -> Vec<Block> {
        let text = |message: &Message| message.text_in(layout.locale);
        let names = [
            keys::REVIEW_COLUMN_EVENT,
            keys::REVIEW_COLUMN_MEASURE,
            keys::REVIEW_COLUMN_KAAS,
            keys::REVIEW_COLUMN_DESIGN,
        ];
        let (mut rows, mut problems) = (Vec::new(), Vec::new());
        for event in &self.events {
            let mut title = text(&event.title);
            problems.extend(
                event
                    .problem
                    .iter()
                    .map(|own| Block::line(format!("{title}: {}", text(own)), Style::Warning)),
            );
            for row in event.rows.iter().filter(|row| {
                layout.all
                    || row.measure == Metric::Moves
                    || row.is_shown && row.trend == Trend::Worse
            }) {
                let [kaas, own] = row.values.each_ref().map(|value| text(&value.text));
                rows.push(vec![
                    std::mem::take(&mut title),
                    text(&row.label),
                    kaas,
                    own,
                    judged(&row.verdict, &row.cause, layout),
                ]);
            }
        }
        let table =
            Block::table(layout.columns(&names, &[]).into_iter().chain([String::new()]), rows);
        let legend = self.legend.iter().map(|legend| Block::line(text(legend), Style::Dim));
        [layout.section(keys::REVIEW_EVENTS, [table]), apart(problems), apart(legend)].concat()
    }

    fn guarantee_blocks(&self, layout: Layout) -> Vec<Block> {
        let text = |message: &Message| message.text_in(layout.locale);
        let names =
            [keys::REVIEW_COLUMN_KAAS, keys::REVIEW_COLUMN_DESIGN, keys::REVIEW_COLUMN_GUARANTEE];
        let rows = self.guarantees.iter().map(|row| {
            let ([verdict, _], [kaas, own]) = (&row.verdicts, &row.states);
            vec![text(kaas), judged(own, &row.cause, layout), text(&verdict.sentence)]
        });
        let mut blocks = layout
            .section(keys::REVIEW_GUARANTEES, [Block::table(layout.columns(&names, &[]), rows)]);
        blocks.extend(apart(self.searched.iter().map(|own| Block::line(text(own), Style::Dim))));
        for [_, own] in
            self.guarantees.iter().map(|row| &row.verdicts).filter(|[_, own]| !own.steps.is_empty())
        {
            let name =
                Message::new(keys::EXPLORE_VIOLATED).with("invariant", vec![own.sentence.clone()]);
            blocks.extend([
                Block::heading(layout.say(name), Style::Error),
                Block::numbered(own.steps.iter().map(text)),
            ]);
        }
        blocks
    }
}

fn judged(verdict: &Message, cause: &Option<Message>, layout: Layout) -> String {
    Vec::from_iter([verdict].into_iter().chain(cause).map(|one| one.text_in(layout.locale)))
        .join(" ")
}

impl Picture {
    /// Its title, its table, and what the table is based on.
    #[must_use]
    pub fn blocks(&self, layout: Layout) -> Vec<Block> {
        let (title, columns, rows) = self.as_table(&|own| own.text_in(layout.locale));
        let basis = match self {
            Self::Repairs(table) => table.has_real_runs().then(Table::real_details),
            Self::Guarantees(matrix) => matrix.summary(),
            Self::Events(..) | Self::Shares(_) => None,
        };
        let mut blocks = vec![Block::heading(title, None), Block::table(columns, rows)];
        blocks.extend(apart(basis.map(|own| layout.line(own, Style::Dim))));
        blocks
    }

    /// Its title, the headings of its columns, and its rows.
    pub(crate) fn as_table(
        &self,
        text: &dyn Fn(&Message) -> String,
    ) -> (String, Vec<String>, Vec<Vec<String>>) {
        let row = |first: String, cells: Vec<String>| [vec![first], cells].concat();
        match self {
            Self::Repairs(table) => {
                let [heading, real] = Table::labels();
                let indexes = 0..table.columns.len();
                let columns = table.columns.iter();
                let situation = |situation: Situation| {
                    let outcomes = columns.clone().filter_map(|own| own.outcome(situation));
                    row(
                        text(&situation.clause()),
                        outcomes.map(|own| text(&own.qualified())).collect(),
                    )
                };
                let runs = columns
                    .clone()
                    .map(|own| own.real_runs().as_ref().map_or("–".to_owned(), text));
                let rows = table
                    .situations()
                    .map(situation)
                    .chain(table.has_real_runs().then(|| row(text(&real), runs.collect())));
                let names = indexes.map(|index| text(&table.heading(index)));
                (
                    text(&keys::REVIEW_STORED_OFFSETS.into()),
                    row(text(&heading), names.collect()),
                    rows.collect(),
                )
            }
            Self::Guarantees(matrix) => {
                let ([heading, states], columns) = (Matrix::labels(), matrix.columns.iter());
                let rows = matrix.rows.iter().map(|own| {
                    let cells = own.cells.iter().map(|cell| text(&cell.text()));
                    row(text(&own.label), cells.collect())
                });
                let states = row(text(&states), columns.clone().map(Column::states).collect());
                let names = columns.map(|own| text(&own.heading()));
                (
                    text(&matrix.title()),
                    row(text(&heading), names.collect()),
                    rows.chain([states]).collect(),
                )
            }
            Self::Events(title, sequence) => {
                // Text has no link to the earlier steps, and room for them.
                let sequence = sequence.whole.as_deref().unwrap_or(sequence);
                let cells =
                    |cell: &dyn Fn(&Run) -> String| sequence.runs.iter().map(cell).collect();
                let event = |(index, sentence): (usize, &Message)| {
                    let told = |run: &Run| {
                        let told = run.rows.get(index).map(|row| sequence.told(row));
                        Vec::from_iter(told.iter().flatten().map(text)).join(" ")
                    };
                    row(format!("{}. {}", index + 1, text(sentence)), cells(&told))
                };
                let result = row(String::new(), cells(&|run| text(&run.result)));
                let rows = sequence.sentences.iter().enumerate().map(event).chain([result]);
                let names = cells(&|run| text(&design_name(run.design)));
                (text(title), row(text(&keys::REVIEW_COLUMN_EVENT.into()), names), rows.collect())
            }
            Self::Shares(shares) => {
                let cell = |own: &Distribution| {
                    let bars = own
                        .bars
                        .iter()
                        .map(|bar| format!("{}: {}", shown(&bar.broker), text(&bar.label)));
                    let note = own.notes.iter().map(|(note, _)| format!(" ({})", text(note)));
                    Vec::from_iter(bars).join(", ") + &String::from_iter(note)
                };
                let stage = |(index, name): (usize, &Message)| {
                    let cells = shares.designs.iter().filter_map(|(_, stages)| stages.get(index));
                    row(text(name), cells.map(cell).collect())
                };
                let names = shares.designs.iter().map(|(name, _)| text(name));
                let population = shares.population_name().map(text).unwrap_or_default();
                (
                    text(&shares.title),
                    row(population, names.collect()),
                    shares.stages.iter().enumerate().map(stage).collect(),
                )
            }
        }
    }
}
