//! Splits the exports of log services into records, and puts each on one line.

mod csv;
mod json;
mod records;
mod xml;
mod yaml;

use self::csv::Csv;
use self::json::Json;
pub(super) use self::records::Record;
use self::records::Records;

enum Format {
    /// With the indentation of its first line.
    Json(Json, usize),
    Yaml,
    Xml,
    Csv(Csv),
}

#[derive(Default)]
pub(super) struct Export {
    format: Option<Format>,
    records: Records,
}

impl Export {
    /// Tells whether a line belongs to an export, in which case the caller must feed it.
    pub fn takes(&mut self, line: &[u8]) -> bool {
        let content = line.trim_ascii_start();
        let indent = line.len() - content.len();
        let continues = match self.format {
            Some(Format::Json(_, outer)) => {
                indent > outer || content.is_empty() || matches!(content.first(), Some(b'}' | b']'))
            }
            Some(Format::Yaml) => indent > 0 || yaml::is_key(line),
            Some(Format::Xml) => true,
            Some(Format::Csv(_)) => !self.records.open.is_empty() || !content.is_empty(),
            None => false,
        };
        if !continues {
            self.close();
            self.format = format_of(content, indent);
        }
        self.format.is_some()
    }

    /// Adds a line that it takes, or the next part of that line.
    pub fn feed(&mut self, bytes: &[u8], line: u64) {
        let records = &mut self.records;
        match &mut self.format {
            Some(Format::Json(json, _)) => json.feed(bytes, line, records),
            Some(Format::Yaml) => yaml::feed(bytes.trim_ascii(), line, records),
            Some(Format::Xml) => xml::feed(bytes, line, records),
            Some(Format::Csv(csv)) => csv.feed(bytes, line, records),
            None => {}
        }
    }

    pub fn end_line(&mut self) {
        match &mut self.format {
            Some(Format::Json(json, _)) => {
                if json.end_line() {
                    self.close();
                }
            }
            Some(Format::Xml) if self.records.open.is_empty() => self.close(),
            Some(Format::Xml) => self.records.append(b"\n"),
            Some(Format::Csv(csv)) => csv.end_line(&mut self.records),
            Some(Format::Yaml) | None => {}
        }
    }

    /// Ends every open record, as when an export is cut off.
    pub fn close(&mut self) {
        while !self.records.open.is_empty() {
            match self.format {
                Some(Format::Xml) => self.records.end_as(xml::decode),
                Some(Format::Yaml) => self.records.end_as(yaml::decode),
                _ => self.records.end(),
            }
        }
        self.format = None;
    }

    /// The records that have ended, for the caller to take.
    pub const fn ended(&mut self) -> &mut Vec<Record> {
        &mut self.records.ended
    }
}

fn format_of(content: &[u8], indent: usize) -> Option<Format> {
    if json::starts(content) {
        Some(Format::Json(Json::default(), indent))
    } else if xml::starts(content) {
        Some(Format::Xml)
    } else if csv::starts(content) {
        Some(Format::Csv(Csv::default()))
    } else {
        yaml::starts(content).then_some(Format::Yaml)
    }
}
