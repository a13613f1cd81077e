//! Lays a comparison out as Markdown.

use orrery_model::base::markdown::escape;
use orrery_model::base::messages::{Key, Locale, Message};

use super::Comparison;
use crate::keys;

impl Comparison {
    /// The rows that readers see, with the conclusion as a heading of this level.
    #[must_use]
    pub fn markdown(&self, level: usize, locale: Locale) -> String {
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

fn table(columns: &[String], rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let line = |cells: &[String]| format!("| {} |", cells.join(" | "));
    let head = [line(columns), format!("|{}", "---|".repeat(columns.len()))];
    Vec::from_iter(
        head.into_iter()
            .chain(rows.into_iter().map(|row| line(&row))),
    )
    .join("\n")
}
