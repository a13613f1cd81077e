//! Lays a comparison out as Markdown.

use orrery_model::base::markdown::escape;
use orrery_model::base::messages::{Key, Locale, Message};
use orrery_model::base::names::shown;

use orrery_verify::offsets::situation::{Situation, Table};
use orrery_verify::sequence::{Run, design_name};

use super::{Comparison, Distribution, Picture};
use crate::keys;

impl Comparison {
    /// The pictures as tables, and the rows that readers see. The conclusion is a heading of this level.
    #[must_use]
    pub fn markdown(&self, level: usize, pictures: &[Picture], locale: Locale) -> String {
        let text = |message: &Message| escape(&message.text_in(locale));
        let word = |key: Key| text(&key.into());
        let heading = |level: usize, text: String| format!("{} {text}", "#".repeat(level));
        let judged = |verdict: &Message, cause: &Option<Message>| {
            Vec::from_iter([verdict].into_iter().chain(cause).map(text)).join(" ")
        };
        let [kaas, own] = [keys::REVIEW_COLUMN_KAAS, keys::REVIEW_COLUMN_DESIGN].map(word);
        let mut blocks =
            Vec::from_iter(self.conclusion.iter().map(|own| heading(level, text(own))));
        blocks.push(text(&self.scope));
        let changes = self.changes.iter();
        let changes = changes.map(|change| {
            format!(
                "- {} (`{}={}`)",
                text(&change.name()),
                change.rule,
                change.value
            )
        });
        blocks.extend(changes.reduce(|list, change| list + "\n" + &change));
        blocks.extend(self.remarks.iter().map(text));
        let differences = self
            .differences
            .iter()
            .map(|own| format!("- {}", text(&own.with_cause())));
        if let Some(list) = differences.reduce(|list, item| list + "\n" + &item) {
            blocks.extend([heading(level + 1, word(keys::REVIEW_DIFFERENCES)), list]);
        }

        for picture in pictures {
            let (title, columns, rows) = picture.as_table(&text);
            blocks.extend([heading(level + 1, title), table(&columns, rows)]);
            if let Picture::Repairs(_) = picture {
                blocks.push(text(&Table::real_details()));
            }
        }

        blocks.push(heading(level + 1, word(keys::REVIEW_EVENTS)));
        let columns = [
            word(keys::REVIEW_COLUMN_EVENT),
            word(keys::REVIEW_COLUMN_MEASURE),
            kaas.clone(),
            own.clone(),
            String::new(),
        ];
        let mut rows = Vec::new();
        for event in &self.events {
            let title = text(&event.title);
            rows.extend(
                event
                    .problem
                    .iter()
                    .map(|problem| vec![title.clone(), text(problem)]),
            );
            rows.extend(event.rows.iter().filter(|row| row.is_shown).map(|row| {
                let [kaas, own] = row.values.each_ref().map(|value| text(&value.text));
                vec![
                    title.clone(),
                    text(&row.label),
                    kaas,
                    own,
                    judged(&row.verdict, &row.cause),
                ]
            }));
        }
        blocks.push(table(&columns, rows));
        blocks.extend(self.legend.iter().map(text));

        blocks.push(heading(level + 1, word(keys::REVIEW_GUARANTEES)));
        let rows = self
            .guarantees
            .iter()
            .filter(|row| row.is_shown())
            .map(|row| {
                let ([verdict, _], [kaas, own]) = (&row.verdicts, &row.states);
                vec![text(&verdict.sentence), text(kaas), judged(own, &row.cause)]
            });
        blocks.push(table(
            &[word(keys::REVIEW_COLUMN_GUARANTEE), kaas, own],
            rows,
        ));
        blocks.extend(self.searched.iter().map(text));

        if let Some((_, upgrade)) = &self.upgrade {
            blocks.extend([
                heading(level + 1, word(keys::REVIEW_UPGRADE)),
                text(upgrade),
            ]);
        }
        blocks.push(heading(level + 1, word(keys::REVIEW_LIMITS)));
        blocks.extend(self.limits.iter().map(text));
        blocks.join("\n\n") + "\n"
    }
}

impl Picture {
    /// Its title, the headings of its columns, and its rows.
    fn as_table(
        &self,
        text: &dyn Fn(&Message) -> String,
    ) -> (String, Vec<String>, Vec<Vec<String>>) {
        let row = |first: String, cells: Vec<String>| [vec![first], cells].concat();
        match self {
            Self::Repairs(table) => {
                let ([heading, real], columns) = (Table::labels(), table.columns.iter());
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
                let rows = Situation::ALL
                    .map(situation)
                    .into_iter()
                    .chain([row(text(&real), runs.collect())]);
                let names = (0..table.columns.len()).map(|index| text(&table.heading(index)));
                (
                    text(&keys::REVIEW_STORED_OFFSETS.into()),
                    row(text(&heading), names.collect()),
                    rows.collect(),
                )
            }
            Self::Events(title, sequence) => {
                let cells =
                    |cell: &dyn Fn(&Run) -> String| sequence.runs.iter().map(cell).collect();
                let event = |(index, sentence): (usize, &Message)| {
                    let told = |run: &Run| {
                        let told = run.rows.get(index).map(|row| sequence.told(row));
                        Vec::from_iter(told.iter().flatten().map(text)).join(" ")
                    };
                    row(format!("{}. {}", index + 1, text(sentence)), cells(&told))
                };
                let result = row(
                    String::new(),
                    cells(&|run| format!("**{}**", text(&run.result))),
                );
                let rows = sequence
                    .sentences
                    .iter()
                    .enumerate()
                    .map(event)
                    .chain([result]);
                let names = cells(&|run| text(&design_name(run.design)));
                (
                    text(title),
                    row(text(&keys::REVIEW_COLUMN_EVENT.into()), names),
                    rows.collect(),
                )
            }
            Self::Shares(shares) => {
                let cell = |own: &Distribution| {
                    let bars = own.bars.iter().map(|bar| {
                        format!("{}: {}", escape(&shown(&bar.broker)), text(&bar.label))
                    });
                    let note = own
                        .note
                        .iter()
                        .map(|(note, _)| format!(" ({})", text(note)));
                    Vec::from_iter(bars).join(", ") + &String::from_iter(note)
                };
                let stage = |(index, name): (usize, &Message)| {
                    let cells = shares
                        .designs
                        .iter()
                        .filter_map(|(_, stages)| stages.get(index));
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

fn table(columns: &[String], rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let line = |cells: &[String]| format!("| {} |", cells.join(" | "));
    let head = [line(columns), format!("|{}", "---|".repeat(columns.len()))];
    Vec::from_iter(
        head.into_iter()
            .chain(rows.into_iter().map(|row| line(&row))),
    )
    .join("\n")
}
