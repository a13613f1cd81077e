//! Tables for spreadsheets. Column names are the same in every language, for those who compute with them.

use csv::{QuoteStyle, Terminator, WriterBuilder};

use crate::app::model::Model;

/// Every move so far, with its reason.
pub fn moves(model: &Model) -> String {
    let mut table = Table::new(&["step", "ms", "group", "from", "to", "reason", "rule"]);
    for (step, at, moved) in model.moves() {
        for moved in moved {
            let name = |broker: Option<&str>| broker.unwrap_or_default().to_owned();
            table.row(&[
                &step.to_string(),
                &at.to_string(),
                &moved.group_id,
                &name(moved.from.as_deref()),
                &name(moved.to.as_deref()),
                &moved.reason.text(),
                moved.rule.as_str(),
            ]);
        }
    }
    table.finish()
}

/// Every event so far; `trace` is the line that the command line prints.
pub fn events(model: &Model) -> String {
    let mut table = Table::new(&["step", "ms", "broker", "group", "event", "rule", "trace"]);
    for (step, done) in (1..).zip(model.steps().iter().take(model.cursor())) {
        for event in &*done.events {
            table.row(&[
                &step.to_string(),
                &event.at.to_string(),
                event.broker.as_deref().unwrap_or_default(),
                event.group.as_deref().unwrap_or_default(),
                event.what.name(),
                event.rule.as_str(),
                &event.to_string(),
            ]);
        }
    }
    table.finish()
}

/// A CSV file (RFC 4180) in which no spreadsheet takes a cell for a formula.
pub struct Table(Vec<u8>);

impl Table {
    /// A table with this header.
    pub fn new(columns: &[&str]) -> Self {
        let mut table = Self(Vec::new());
        table.row(columns);
        table
    }

    /// Adds a row.
    pub fn row(&mut self, cells: &[&str]) {
        // Some spreadsheets trim unquoted cells or split them at tabs, which could expose a formula.
        // `csv` sets the quote style per writer, not per cell, so the whole row is quoted.
        let is_ambiguous = |cell: &&str| cell.contains('\t') || cell.trim() != *cell;
        match cells.iter().any(is_ambiguous) {
            true => self.quoted_row(cells),
            false => self.write(cells, QuoteStyle::Necessary),
        }
    }

    /// Adds a row with every cell in quotes.
    pub fn quoted_row(&mut self, cells: &[&str]) {
        self.write(cells, QuoteStyle::Always);
    }

    fn write(&mut self, cells: &[&str], quoting: QuoteStyle) {
        WriterBuilder::new()
            .terminator(Terminator::CRLF)
            .quote_style(quoting)
            // Quotes cells that contain `;`, the delimiter of spreadsheets in many locales.
            .comment(Some(b';'))
            .from_writer(&mut self.0)
            .write_record(cells.iter().map(|cell| guarded(cell)))
            .expect("writing to memory does not fail");
    }

    /// The text of the file.
    pub fn finish(self) -> String {
        String::from_utf8_lossy(&self.0).into_owned()
    }
}

/// Puts an apostrophe before a cell that starts like a formula.
fn guarded(cell: &str) -> String {
    match cell.starts_with(['=', '+', '-', '@', '\t', '\r']) {
        true => format!("'{cell}"),
        false => cell.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_are_quoted_and_never_formulas() {
        let cases = [
            ("orders", "orders"),
            ("=HYPERLINK(\"x\")", "\"'=HYPERLINK(\"\"x\"\")\""),
            ("-1+1", "'-1+1"),
            ("@sum", "'@sum"),
            ("+", "'+"),
            ("a,b", "\"a,b\""),
            ("a\nb", "\"a\nb\""),
            (" a", "\" a\""),
            ("a;=1", "\"a;=1\""),
            ("", ""),
        ];
        for (text, expected) in cases {
            assert_eq!(
                Table::new(&[text, text]).finish(),
                format!("{expected},{expected}\r\n")
            );
        }
    }

    #[test]
    fn a_tab_or_edge_space_quotes_its_whole_row_and_no_other() {
        let mut table = Table::new(&["1", "a\tb", ""]);
        table.row(&["2", "a ", "=c"]);
        table.row(&["3", "a,b", "c"]);
        assert_eq!(
            table.finish(),
            concat!(
                "\"1\",\"a\tb\",\"\"\r\n",
                "\"2\",\"a \",\"'=c\"\r\n",
                "3,\"a,b\",c\r\n"
            )
        );
    }

    #[test]
    fn the_demo_has_twelve_moves() {
        let model = Model::demo();
        let table = moves(&model);
        assert_eq!(table.lines().count(), 13);
        let line = table.lines().find(|line| line.contains("risk.limits"));
        let line = line.unwrap();
        assert!(
            line.starts_with("5,20000,risk.limits,kaas-1,kaas-2,"),
            "{line}"
        );
        let events = events(&model);
        assert_eq!(events.lines().count(), model.trace().len() + 1);
    }
}
