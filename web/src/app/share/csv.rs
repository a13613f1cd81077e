//! Writes CSV files that are safe to open in a spreadsheet.

use csv::{QuoteStyle, Terminator, WriterBuilder};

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
            assert_eq!(Table::new(&[text, text]).finish(), format!("{expected},{expected}\r\n"));
        }
    }

    #[test]
    fn a_tab_or_edge_space_quotes_its_whole_row_and_no_other() {
        let mut table = Table::new(&["1", "a\tb", ""]);
        table.row(&["2", "a ", "=c"]);
        table.row(&["3", "a,b", "c"]);
        assert_eq!(
            table.finish(),
            concat!("\"1\",\"a\tb\",\"\"\r\n", "\"2\",\"a \",\"'=c\"\r\n", "3,\"a,b\",c\r\n")
        );
    }
}
