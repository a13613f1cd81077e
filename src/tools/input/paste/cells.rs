//! The rows of a table in Markdown, Jira, CSV or TSV.

use crate::list;

/// The cells without their formatting. An empty one is `-`.
pub(crate) fn cells(line: &str, delimiter: char) -> Vec<String> {
    let line = line.replace('│', "|");
    let cells = match u8::try_from(delimiter) {
        Ok(delimiter @ (b',' | b';' | b'\t')) => list::cells(&line, Some(delimiter)),
        _ => {
            let inside = line.strip_prefix('|').unwrap_or(&line);
            list::cells(inside.strip_suffix('|').unwrap_or(inside), Some(b'|'))
        }
    };
    let plain = |cell: &String| match cell.trim_matches(FORMATTING) {
        "" => "-".to_owned(),
        text => text.replace('\t', " ").replace("\\_", "_").replace("\\-", "-"),
    };
    cells.iter().map(plain).collect()
}

/// The cells of a row such as `| key | value |`.
pub(crate) fn two_cells(line: &str) -> Option<(&str, &str)> {
    let inside = line.trim_end().strip_prefix('|')?.strip_suffix('|')?;
    let (first, second) = inside.split_once('|').filter(|(_, rest)| !rest.contains('|'))?;
    Some((first.trim_matches(FORMATTING), second.trim_matches(FORMATTING)))
}

const FORMATTING: [char; 4] = [' ', '\t', '`', '*'];
