//! Parses lists of ids as people type, export and paste them.
//!
//! A group id may contain any character. Where a text has two readings, ids that are known to exist
//! decide, and the result notes the reading.

use std::collections::BTreeSet;

use orrery_model::base::cast::u64_of;
use orrery_model::base::json::{self, Path, quoted, shortened};
use orrery_model::base::limits::LIST_IDS_MAX;
use orrery_model::base::messages::Message;

use super::paste;
use super::settings::is_settings;
use super::text::without_notices;
use crate::keys;

/// The ids of a list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IdList {
    /// The ids in their original order, each once.
    pub ids: Vec<String>,
    /// How the text was read, unless it is a plain list.
    pub notes: Vec<Message>,
}

/// Splits names that contain no blanks, such as broker ids, at any usual separator.
#[must_use]
pub fn split_names(text: &str) -> Vec<&str> {
    text.split(|ch: char| ch.is_whitespace() || SEPARATORS.contains(&ch))
        .map(|name| name.trim_matches(['"', '\'', '[', ']', '\u{feff}']))
        .filter(|name| !name.is_empty())
        .collect()
}

/// Parses group ids: one per line, separated, a JSON array, or a table with a `GROUP` column.
///
/// # Errors
/// The text is JSON but no array of strings, is a table without a group column, is a settings file or the
/// error of a command, has an unclosed quote, or is too long.
pub fn parse_ids(text: &str, is_known: &dyn Fn(&str) -> bool) -> Result<IdList, Message> {
    let text = text.trim_start_matches('\u{feff}');
    let text = paste::unwrapped(text);
    let text = without_notices(&text).unwrap_or_else(|| text.into_owned());
    let items = text.split(|ch| matches!(ch, '\n' | '\r') || SEPARATORS.contains(&ch));
    if u64_of(items.filter(|item| !item.trim().is_empty()).count()) > LIST_IDS_MAX {
        return Err(Message::new(keys::LIST_TOO_LONG).with("limit", LIST_IDS_MAX));
    }
    let is_data = |line: &&str| !line.is_empty() && (!is_remark(line) || is_known(line));
    let lines: Vec<&str> = text.split(['\n', '\r']).filter(is_data).collect();
    if is_settings(lines.iter().copied().filter(|line| !is_known(line))) {
        return Err(Message::new(keys::LIST_SETTINGS));
    }
    let mut list = if is_json(&text) && !lines.first().is_some_and(|line| is_known(line)) {
        from_json(&text)?
    } else {
        from_lines(&lines, is_known)?
    };
    let mut seen = BTreeSet::new();
    list.ids.retain(|id| seen.insert(id.clone()));
    Ok(list)
}

fn from_lines(lines: &[&str], is_known: &dyn Fn(&str) -> bool) -> Result<IdList, Message> {
    let error = |key, line: &str| Err(Message::new(key).with("line", quoted(&shortened(line))));
    for line in lines.iter().filter(|line| !is_known(line)) {
        if ERROR_STARTS.iter().any(|start| line.starts_with(start)) {
            return error(keys::LIST_COMMAND_FAILED, line);
        }
        if line.matches('"').count() % 2 == 1 {
            return error(keys::LIST_UNCLOSED_QUOTE, line);
        }
    }
    let mut list = match (Header::find(lines, is_known), lines) {
        (Some(header), _) => header.read(lines, is_known),
        (None, [first, _, ..]) if has_other_heading(&split_line(first, is_known)) => {
            return error(keys::LIST_NO_COLUMN, first);
        }
        _ => without_header(lines, is_known),
    };
    if list.ids.is_empty() {
        list.notes.push(Message::new(keys::LIST_EMPTY));
    }
    Ok(list)
}

fn is_json(text: &str) -> bool {
    let inside = text.trim_start().strip_prefix(['[', '{']);
    inside.is_some_and(|inside| {
        inside.trim_start().starts_with(['"', '\'', '{']) || json::parse(text).is_ok()
    })
}

fn from_json(text: &str) -> Result<IdList, Message> {
    let strings = |array| json::list(&array, &Path::root(), |id, path| json::string(id, &path));
    let ids = json::parse(text).and_then(strings).map_err(|error| {
        Message::new(keys::LIST_JSON).with("line", error.line).with("reason", vec![error.message])
    })?;
    Ok(IdList { ids, notes: Vec::new() })
}

/// Whether the line is blank, a rule, a comment or a sentence of `kafka-consumer-groups`.
fn is_remark(line: &str) -> bool {
    let starts = ["# ", "sep=", "Consumer group '", "Warning: ", "Note: "];
    starts.iter().any(|start| line.starts_with(start))
        || line.chars().all(|ch| ch.is_whitespace() || "-=+|:,;\"\u{1a}".contains(ch))
}

/// The header line of a table.
struct Header<'a> {
    text: &'a str,
    /// Its index among the lines.
    line: usize,
    /// `None` if the columns are aligned with blanks.
    delimiter: Option<u8>,
    names: Vec<String>,
    /// The index of the group column.
    column: usize,
}

impl<'a> Header<'a> {
    fn find(lines: &[&'a str], is_known: &dyn Fn(&str) -> bool) -> Option<Self> {
        let candidates = lines.iter().take(TITLE_LINES_MAX + 1).take_while(|line| !is_known(line));
        candidates.enumerate().find_map(|(line, text)| {
            let delimiter = delimiter_of(text);
            let mut names = cells(text, delimiter);
            if names.len() == 1 && !is_group_heading(text) && !text.contains(char::is_lowercase) {
                names = text.split_whitespace().map(str::to_owned).collect();
            }
            let column = names.iter().position(|name| is_group_heading(name))?;
            // Otherwise it is an id in a plain list, or in a list on one line.
            let is_header = if names.len() == 1 {
                line == 0
            } else {
                lines.len() > 1 || has_other_heading(&names)
            };
            is_header.then_some(Self { text, line, delimiter, names, column })
        })
    }

    fn read(&self, lines: &[&str], is_known: &dyn Fn(&str) -> bool) -> IdList {
        let mut ids = Vec::new();
        let mut header = self.text;
        for row in lines.iter().skip(self.line + 1) {
            if self.names.len() == 1 {
                ids.extend(cleaned(row, is_known));
            } else if row.split_whitespace().eq(header.split_whitespace()) {
                // Kafka's tools repeat the header for each group, with other widths.
                header = row;
            } else {
                ids.extend(self.cell(header, row).and_then(|cell| cleaned(&cell, is_known)));
            }
        }
        // A spreadsheet's row of sums.
        ids.pop_if(|id| {
            self.delimiter.is_some()
                && ["Total", "TOTAL", "合计"].contains(&id.as_str())
                && !is_known(id)
        });
        let name = self.names.get(self.column).map_or("", |name| name.trim());
        let notes = vec![Message::new(keys::LIST_HEADER).with("column", quoted(name))];
        IdList { ids, notes }
    }

    fn cell(&self, header: &str, row: &str) -> Option<String> {
        if self.delimiter.is_some() {
            return cells(row, self.delimiter).into_iter().nth(self.column);
        }
        self.aligned_cell(header, row).or_else(|| {
            let cells = cells(row, None);
            if cells.len() == self.names.len() {
                return cells.into_iter().nth(self.column);
            }
            row.split_whitespace().nth(self.column).map(str::to_owned)
        })
    }

    /// The text under the heading, which may contain blanks, if the row is aligned with the header.
    fn aligned_cell(&self, header: &str, row: &str) -> Option<String> {
        let (before, after) = header.split_once(self.names.get(self.column)?.as_str())?;
        let row: Vec<char> = row.chars().collect();
        let starts_cell = |at: usize| {
            at == 0 || matches!(row.get(at - 1..=at), Some([' ', next]) if *next != ' ')
        };
        let start = Some(before.chars().count()).filter(|at| starts_cell(*at))?;
        let end = match after.trim_start().chars().count() {
            0 => row.len(),
            rest => Some(header.chars().count() - rest).filter(|at| starts_cell(*at))?,
        };
        Some(String::from_iter(row.get(start..end)?).trim().to_owned())
    }
}

fn is_group_heading(name: &str) -> bool {
    let letters: String = name.chars().filter(|ch| ch.is_alphanumeric()).collect();
    let letters = letters.to_lowercase();
    let name = letters.strip_prefix("consumer").unwrap_or(&letters);
    GROUP_HEADINGS.contains(&name.strip_suffix('s').unwrap_or(name))
}

/// Whether the cells include a heading that Kafka's tools print beside the group.
fn has_other_heading(cells: &[String]) -> bool {
    let is_heading = |cell: &String| {
        ["state", "type", "topic", "lag"].contains(&cell.trim().to_lowercase().as_str())
    };
    cells.len() > 1 && cells.iter().any(is_heading)
}

fn without_header(lines: &[&str], is_known: &dyn Fn(&str) -> bool) -> IdList {
    let mut ids = Vec::new();
    let mut note = None;
    for line in lines {
        let mut parts = split_line(line, is_known);
        if let [_, second, ..] = parts.as_slice() {
            let is_row = is_attribute(second) && !is_known(second);
            note.get_or_insert(if is_row { keys::LIST_FIRST_COLUMN } else { keys::LIST_SEPARATED });
            parts.truncate(if is_row { 1 } else { parts.len() });
        }
        ids.append(&mut parts);
    }
    let notes = Vec::from_iter(note.map(Message::new));
    IdList { ids, notes }
}

fn split_line(line: &str, is_known: &dyn Fn(&str) -> bool) -> Vec<String> {
    if let Some(id) = cleaned(line, is_known).filter(|id| is_known(id)) {
        return vec![id];
    }
    let line = line.replace(['，', '、', '；'], ",");
    let mut parts = cells(&line, delimiter_of(&line));
    if parts.len() == 1 && line.split_whitespace().all(is_known) {
        parts = line.split_whitespace().map(str::to_owned).collect();
    }
    parts.iter().filter_map(|part| cleaned(part, is_known)).collect()
}

/// Whether a cell is a group's state or type, which marks its line as a row of a table.
fn is_attribute(cell: &str) -> bool {
    ATTRIBUTES.contains(&cell)
}

fn delimiter_of(line: &str) -> Option<u8> {
    b"\t;,|".iter().copied().find(|delimiter| line.as_bytes().contains(delimiter))
}

/// Splits a CSV record or, without a delimiter, a line at runs of blanks.
pub(super) fn cells(line: &str, delimiter: Option<u8>) -> Vec<String> {
    let Some(delimiter) = delimiter else {
        let cells = line.split("  ").map(str::trim).filter(|cell| !cell.is_empty());
        return cells.map(str::to_owned).collect();
    };
    // Building a CSV reader costs far more than reading one line.
    if !line.contains('"') {
        return line.split(char::from(delimiter)).map(str::to_owned).collect();
    }
    let mut builder = csv::ReaderBuilder::new();
    let reader = builder.has_headers(false).delimiter(delimiter).from_reader(line.as_bytes());
    let record = reader.into_records().flatten().next().unwrap_or_default();
    record.iter().map(str::to_owned).collect()
}

/// Removes blanks, a bullet and quotes around an id, unless the id exists with them.
fn cleaned(cell: &str, is_known: &dyn Fn(&str) -> bool) -> Option<String> {
    let trimmed =
        cell.trim_matches(|ch: char| ch.is_whitespace() || matches!(ch, '\u{feff}' | '\u{200b}'));
    let item = trimmed.strip_prefix("- ").unwrap_or(trimmed);
    let unquoted = ['"', '\'', '`']
        .into_iter()
        .find_map(|quote| item.strip_prefix(quote)?.strip_suffix(quote));
    let id = [cell, trimmed].into_iter().find(|id| is_known(id)).or(unquoted).unwrap_or(item);
    (!id.is_empty()).then(|| id.to_owned())
}

const SEPARATORS: [char; 6] = [',', ';', '\t', '，', '、', '；'];
const ERROR_STARTS: [&str; 4] = ["Error: ", "error: ", "Error from server", "Exception in thread "];
const GROUP_HEADINGS: [&str; 6] = ["group", "groupid", "groupname", "消费者组", "消费组", "组"];
const ATTRIBUTES: [&str; 9] = [
    "Stable",
    "Empty",
    "Dead",
    "PreparingRebalance",
    "CompletingRebalance",
    "Assigning",
    "Reconciling",
    "Classic",
    "Consumer",
];
/// Lines that may precede a table's header.
const TITLE_LINES_MAX: usize = 5;
