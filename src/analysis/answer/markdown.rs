//! Lays an answer out as Markdown.

use orrery_model::base::json::quoted;
use orrery_model::base::markdown::escape_markup;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::names::visible;

use super::{Answer, Step, sections, then, variables};

impl Answer {
    /// All parts, with the conclusion as a heading of this level.
    #[must_use]
    pub fn markdown(&self, level: usize, locale: Locale) -> String {
        let text = |message: &Message| self.prose(message, locale);
        let mut blocks = vec![format!("{} {}", "#".repeat(level), text(&self.conclusion))];
        blocks.extend(
            self.urgency
                .map(|urgency| format!("**{}**", text(&urgency.describe().1))),
        );
        blocks.extend(self.first_action().iter().map(text));
        let codes = self.unlisted_codes().map(|codes| escape_markup(&codes));
        let reason = self.unlisted_reason().map(text).into_iter().chain(codes);
        blocks.extend(reason.reduce(|reason, codes| reason + " " + &codes));
        for (heading, harms) in self.listed_harms() {
            blocks.extend(heading.iter().map(text));
            let harms = harms.iter().map(|harm| {
                let facts = Vec::from_iter(harm.facts.iter().map(text)).join(" ");
                let codes = escape_markup(&harm.codes());
                format!("- **{}**: {facts} {codes}", text(&harm.label))
            });
            blocks.extend(harms.reduce(|list, harm| list + "\n" + &harm));
        }
        let mut costs = Vec::from_iter(
            self.costs
                .caption()
                .map(text)
                .into_iter()
                .chain(self.table(text)),
        );
        if !self.costs.is_avoidable {
            blocks.append(&mut costs);
        }
        for section in sections(&self.steps) {
            blocks.push(format!(
                "{} {}",
                "#".repeat(level + 1),
                text(&section.heading)
            ));
            for (number, step) in section.steps {
                blocks.extend(step.condition.iter().chain(&step.warnings).map(text));
                blocks.push(self.step(number, step, locale));
            }
        }
        blocks.extend(variables(&self.steps, &self.target).iter().map(text));
        blocks.append(&mut costs);
        blocks.extend(self.limits.iter().chain(&self.notes).map(text));
        blocks.join("\n\n") + "\n"
    }

    fn prose(&self, message: &Message, locale: Locale) -> String {
        self.escaped(&message.text_in(locale))
    }

    fn step(&self, number: Option<usize>, step: &Step, locale: Locale) -> String {
        let marker = number.map(|number| format!("{}. ", step.marker(number)));
        let marker = marker.unwrap_or_default();
        let indent = " ".repeat(marker.len());
        let mut parts = vec![marker + &self.prose(&step.action, locale)];
        let notes = step.notes.iter().cloned().reduce(then);
        parts.extend(notes.map(|notes| self.prose(&notes, locale)));
        let groups = step.listed_groups().iter();
        let groups = groups.map(|id| escape_markup(&visible(&quoted(id))));
        parts.extend(groups.reduce(|list, id| list + ", " + &id));
        parts.extend(step.command.iter().map(|command| {
            // Inside a line, backticks cannot end the block.
            let command = command
                .localized(&self.target, locale)
                .replace('\n', &format!("\n{indent}"));
            format!("```sh\n{indent}{command}\n{indent}```")
        }));
        parts.join(&format!("\n\n{indent}"))
    }

    fn table(&self, text: impl Fn(&Message) -> String) -> Option<String> {
        let line = |first: String, cells: Vec<&Message>| {
            let cells = cells.into_iter().map(|cell| format!(" {} |", text(cell)));
            format!("| {first} |{}", String::from_iter(cells))
        };
        let width = self.costs.rows.first()?.values.len();
        let head = match self.costs.columns.as_slice() {
            [] => "| | |".to_owned(),
            columns => line(String::new(), columns.iter().collect()),
        };
        let rows = self.costs.rows.iter();
        let lines = [head, format!("|---|{}", "---:|".repeat(width))]
            .into_iter()
            .chain(rows.map(|row| line(text(&row.label), row.texts().collect())));
        Some(Vec::from_iter(lines).join("\n"))
    }

    /// A backtick in a name can only shift the code spans, and their content is never markup.
    fn escaped(&self, text: &str) -> String {
        let text = visible(text);
        let parts = Vec::from_iter(text.split('`'));
        let is_paired = parts.len() % 2 == 1 && !text.contains("``");
        if !self.marks_code || !is_paired {
            return escape_markup(&text);
        }
        let parts = parts.into_iter().enumerate();
        let parts = parts.map(|(index, part)| match index % 2 {
            0 => escape_markup(part),
            _ => format!("`{part}`"),
        });
        parts.collect()
    }
}
