//! Splits the rows of `kafka-consumer-groups` into cells.
//!
//! Ids may contain blanks, some cells may be empty, and long values overflow their column. A row is
//! therefore cut at the positions of its headings only if it is aligned with them. Otherwise its
//! words are matched with the types of the columns.

use crate::base::sort::SharedSort as _;
use std::ops::RangeInclusive;

/// The mode of the tool that printed a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Layout {
    List,
    Offsets,
    Members,
    State,
}

/// The headings of a table.
#[derive(Clone)]
pub(super) struct Header<'a> {
    /// Each heading with its position in the line.
    columns: Vec<(usize, &'a str)>,
}

/// The cells of a row, each with its heading.
#[derive(Clone, Default)]
pub(super) struct Row<'a>(pub Vec<(&'a str, &'a str)>);

impl<'a> Header<'a> {
    pub fn parse(line: &'a str) -> Option<Self> {
        let is_heading =
            |ch: char| ch.is_ascii_uppercase() || ch.is_whitespace() || "#()-".contains(ch);
        if !line.chars().all(is_heading) {
            return None;
        }
        let mut columns = Vec::new();
        for (start, name) in words(line).take(COLUMNS_MAX) {
            if columns.iter().any(|(_, other)| *other == name) {
                return None;
            }
            columns.push((line.get(..start)?.chars().count(), name));
        }
        let [(_, first), (_, second), ..] = columns.as_slice() else {
            return None;
        };
        matches!(
            (*first, *second),
            (
                "GROUP",
                "TOPIC" | "CONSUMER-ID" | "COORDINATOR" | "STATE" | "TYPE"
            ) | ("TOPIC", "PARTITION")
                | ("CONSUMER-ID", "HOST")
                | ("COORDINATOR", "(ID)")
        )
        .then_some(Self { columns })
    }

    /// `None` if the header is cut off, or belongs to another mode or tool.
    pub fn layout(&self) -> Option<Layout> {
        let has = |name: &&str| self.columns.iter().any(|(_, heading)| heading == name);
        let is_list = |(_, name): &(usize, &str)| ["GROUP", "TYPE", "STATE"].contains(name);
        if ["TOPIC", "PARTITION", "LAG", "CONSUMER-ID", "CLIENT-ID"]
            .iter()
            .all(has)
        {
            Some(Layout::Offsets)
        } else if ["CONSUMER-ID", "#PARTITIONS"].iter().all(has) {
            Some(Layout::Members)
        } else if ["(ID)", "STATE", "#MEMBERS"].iter().all(has) {
            Some(Layout::State)
        } else {
            self.columns.iter().all(is_list).then_some(Layout::List)
        }
    }

    /// `None` if the line has no reading as a row, or several that are equally likely.
    pub fn row(&self, line: &'a str) -> Option<Row<'a>> {
        self.aligned(line).or_else(|| {
            let words: Vec<_> = words(line).collect();
            let mut rows = Vec::new();
            match_words(line, &self.columns, &words, &mut Row::default(), &mut rows);
            rows.shared_sort_by_key(Row::likelihood);
            let best = rows.pop()?;
            let is_unique = rows
                .last()
                .is_none_or(|next| next.likelihood() < best.likelihood());
            is_unique.then_some(best)
        })
    }

    fn aligned(&self, line: &'a str) -> Option<Row<'a>> {
        let mut row = Row::default();
        let mut rest = line;
        for (index, (start, name)) in self.columns.iter().enumerate() {
            let width = self
                .columns
                .get(index + 1)
                .map_or(usize::MAX, |(next, _)| next - start);
            let cell;
            (cell, rest) = split_utf16(rest, width);
            let is_cell = (rest.is_empty() || cell.ends_with(char::is_whitespace))
                && cell.trim_end() == cell.trim();
            if !is_cell || !accepts(name, cell.trim()) {
                return None;
            }
            row.0.push((name, cell.trim()));
        }
        row.is_complete().then_some(row)
    }
}

impl<'a> Row<'a> {
    /// The cell under a heading, as printed.
    pub fn cell(&self, heading: &str) -> Option<&'a str> {
        let mut cells = self.0.iter();
        cells.find_map(|(name, cell)| (*name == heading).then_some(*cell))
    }

    /// The cell under a heading, unless it is empty or `-`.
    pub fn value<T: std::str::FromStr>(&self, heading: &str) -> Option<T> {
        let cell = self.cell(heading).filter(|cell| !matches!(*cell, "" | "-"));
        cell?.parse().ok()
    }

    /// A member without a client id has the id `-UUID`. Any other row without one is cut off.
    fn is_complete(&self) -> bool {
        let member = self.value::<String>("CONSUMER-ID");
        self.cell("CLIENT-ID") != Some("") || member.is_some_and(|id| id.starts_with('-'))
    }

    /// Ranks readings: hosts start with a slash, classic member ids with the client or instance id,
    /// and blanks are commonest in group ids.
    fn likelihood(&self) -> [bool; 3] {
        let cell = |name| self.cell(name).unwrap_or_default();
        let member = cell("CONSUMER-ID");
        let is_prefix = |id: &str| !id.is_empty() && member.starts_with(id);
        [
            cell("HOST").contains('/'),
            is_prefix(cell("CLIENT-ID")) || is_prefix(cell("GROUP-INSTANCE-ID")),
            !member.contains(char::is_whitespace),
        ]
    }
}

/// Collects every way to distribute the words over the columns.
fn match_words<'a>(
    line: &'a str,
    columns: &[(usize, &'a str)],
    words: &[(usize, &'a str)],
    row: &mut Row<'a>,
    rows: &mut Vec<Row<'a>>,
) {
    let Some(((_, name), later)) = columns.split_first() else {
        rows.extend(row.is_complete().then(|| row.clone()));
        return;
    };
    let counts = match later {
        [] => words.len()..=words.len(),
        _ => word_counts(name),
    };
    for (own, rest) in counts.map_while(|count| words.split_at_checked(count)) {
        let ends = own.first().zip(own.last());
        let cell = ends.and_then(|((start, _), (last, word))| line.get(*start..last + word.len()));
        if accepts(name, cell.unwrap_or_default()) {
            row.0.push((name, cell.unwrap_or_default()));
            match_words(line, later, rest, row, rows);
            row.0.pop();
        }
    }
}

fn word_counts(heading: &str) -> RangeInclusive<usize> {
    match heading {
        "GROUP" | "CONSUMER-ID" | "CLIENT-ID" => 0..=ID_WORDS_MAX,
        _ => 0..=1,
    }
}

fn accepts(heading: &str, cell: &str) -> bool {
    match heading {
        "GROUP" | "CONSUMER-ID" => !cell.is_empty(),
        "CLIENT-ID" | "GROUP-INSTANCE-ID" | "ASSIGNMENT-STRATEGY" => true,
        "ASSIGNMENT" | "CURRENT-ASSIGNMENT" | "TARGET-ASSIGNMENT" => assignment(cell).is_some(),
        "#PARTITIONS" | "#MEMBERS" => cell.parse::<u32>().is_ok(),
        "PARTITION" => cell == "-" || cell.parse::<u32>().is_ok(),
        "(ID)" => broker_id(cell).is_some(),
        "STATE" => STATES.contains(&cell),
        "TYPE" => ["Classic", "Consumer", "Share", "Streams", "Unknown"].contains(&cell),
        _ if heading == "LAG" || heading.ends_with("-OFFSET") || heading.ends_with("-EPOCH") => {
            cell == "-" || cell.parse::<i64>().is_ok()
        }
        _ => !cell.is_empty() && !cell.contains(char::is_whitespace),
    }
}

/// Parses `(3)`.
pub(super) fn broker_id(cell: &str) -> Option<u32> {
    cell.strip_prefix('(')?.strip_suffix(')')?.parse().ok()
}

/// Parses `a:0,1;b:2` of Kafka 4, or `a(0,1), b(2)` of earlier versions.
pub(super) fn assignment(cell: &str) -> Option<Vec<(String, u32)>> {
    let mut partitions = Vec::new();
    for item in cell.split([';', ' ']).filter(|item| *item != "-") {
        let (topic, numbers) = item.split_once(':').or_else(|| {
            item.trim_end_matches(',')
                .strip_suffix(')')?
                .split_once('(')
        })?;
        for number in numbers.split(',') {
            let is_name = topic.len() <= TOPIC_BYTES_MAX;
            partitions.push((is_name.then(|| topic.to_owned())?, number.parse().ok()?));
        }
    }
    Some(partitions)
}

/// Each word with its byte offset.
fn words(line: &str) -> impl Iterator<Item = (usize, &str)> {
    let pieces = line
        .split_inclusive(char::is_whitespace)
        .scan(0, |end, piece| {
            let start = std::mem::replace(end, *end + piece.len());
            Some((start, piece.trim_end()))
        });
    pieces.filter(|(_, word)| !word.is_empty())
}

/// Splits after `width` UTF-16 units, by which Java pads.
fn split_utf16(text: &str, width: usize) -> (&str, &str) {
    let mut units = 0;
    let end = text.find(|ch: char| {
        units += ch.len_utf16();
        units > width
    });
    text.split_at(end.unwrap_or(text.len()))
}

const STATES: [&str; 9] = [
    "Stable",
    "Empty",
    "Dead",
    "PreparingRebalance",
    "CompletingRebalance",
    "Assigning",
    "Reconciling",
    "NotReady",
    "Unknown",
];
/// The most words of an id in a row that has lost its alignment. It bounds the search.
const ID_WORDS_MAX: usize = 6;
const COLUMNS_MAX: usize = 20;
const TOPIC_BYTES_MAX: usize = 249;
