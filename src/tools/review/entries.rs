//! The tables of a review as one list of values, each with the design that it is about.

use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names::shown;

use crate::words::listed;
use crate::{Comparison, Picture, Shares, keys};

/// One value of a table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub table: String,
    pub row: String,
    /// The cost or the broker, in a row that has several values.
    pub item: String,
    pub variant: String,
    pub value: String,
}

impl Comparison {
    /// The values of the pictures, of all costs and of all guarantees.
    #[must_use]
    pub fn entries(&self, pictures: &[Picture], locale: Locale) -> Vec<Entry> {
        let text = |message: &Message| message.text_in(locale);
        let changes = self.changes.iter().map(|change| change.name());
        let own = listed(keys::REVIEW_LIST_AND, changes.collect())
            .map(|names| Message::new(keys::REVIEW_NAMED_DESIGN).with("names", vec![names]));
        let variants = [keys::REVIEW_COLUMN_KAAS.into()].into_iter().chain(own);
        let variants = Vec::from_iter(variants.map(|name| text(&name)));
        let mut entries = Vec::new();
        for picture in pictures {
            entries.extend(match picture {
                Picture::Shares(shares) => shares.entries(&variants, locale),
                _ => picture.entries(locale),
            });
        }
        let mut add = |table, row: &Message, item: Option<&Message>, values: [&Message; 2]| {
            entries.extend(variants.iter().zip(values).map(|(variant, value)| Entry {
                table: text(&Message::new(table)),
                row: text(row),
                item: item.map(text).unwrap_or_default(),
                variant: variant.clone(),
                value: text(value),
            }));
        };
        for event in &self.events {
            for row in &event.rows {
                let values = row.values.each_ref().map(|value| &value.text);
                add(keys::REVIEW_EVENTS, &event.title, Some(&row.label), values);
            }
        }
        for row in &self.guarantees {
            let [verdict, _] = &row.verdicts;
            add(keys::REVIEW_GUARANTEES, &verdict.sentence, None, row.states.each_ref());
        }
        entries
    }
}

impl Picture {
    /// The cells of its table, whose columns are designs.
    #[must_use]
    pub fn entries(&self, locale: Locale) -> Vec<Entry> {
        let (table, columns, rows) = self.as_table(&|message| message.text_in(locale));
        let mut entries = Vec::new();
        for (row, values) in rows.iter().filter_map(|row| row.split_first()) {
            let cells = columns.iter().skip(1).zip(values);
            entries.extend(cells.map(|(variant, value)| Entry {
                table: table.clone(),
                row: row.clone(),
                item: String::new(),
                variant: variant.clone(),
                value: value.clone(),
            }));
        }
        entries
    }
}

impl Shares {
    /// An entry for each bar, and one without a broker for each note.
    fn entries(&self, variants: &[String], locale: Locale) -> Vec<Entry> {
        let text = |message: &Message| message.text_in(locale);
        let table = [&self.title].into_iter().chain(self.population_name());
        let (table, mut entries) = (Vec::from_iter(table.map(text)).join(" · "), Vec::new());
        for (variant, (_, stages)) in variants.iter().zip(&self.designs) {
            for (name, stage) in self.stages.iter().zip(stages) {
                let bars = stage.bars.iter().map(|bar| (shown(&bar.broker), &bar.label));
                let notes = stage.notes.iter().map(|(note, _)| (String::new(), note));
                entries.extend(bars.chain(notes).map(|(item, value)| Entry {
                    table: table.clone(),
                    row: text(name),
                    item,
                    variant: variant.clone(),
                    value: text(value),
                }));
            }
        }
        entries
    }
}
