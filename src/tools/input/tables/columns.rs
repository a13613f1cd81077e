//! Splits the rows of a table into cells.
//!
//! Ids may contain blanks, some cells may be empty, and long values overflow their column. A row is
//! therefore cut at the positions of its headings only if it is aligned with them. Otherwise its
//! words are matched with the types of the columns. The cells of CSV, TSV and Markdown arrive between
//! tabs, and keep their boundaries.

use std::ops::RangeInclusive;
use std::sync::Arc;

use orrery_model::base::sort::Sort;

use super::header::{Column, Header, words};

/// The cells of a row, each with its column.
#[derive(Clone, Default)]
pub(super) struct Row<'a>(pub Vec<(Column, &'a str)>);

impl Header {
    /// `None` if the line has no reading as a row, or several that are equally likely.
    pub fn row<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        if self.has_cells_of(line) {
            return self.separated(line);
        }
        self.aligned(line).or_else(|| {
            let words: Vec<_> = words(line).collect();
            self.unaligned(line, &words).or_else(|| self.unaligned(line, &with_host_apart(&words)?))
        })
    }

    /// The row, if the line can be nothing else: each cell is one word. An error that has cut a row
    /// of offsets could supply its last cells, so those must also be aligned.
    pub fn plain_row<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let row = match self.columns.last()? {
            (_, Column::State | Column::MemberCount | Column::Protocol) => {
                let cells = self.columns.iter().map(|(_, column)| *column);
                let mut words = line.split_ascii_whitespace();
                let row = Row(cells.zip(words.by_ref()).collect());
                let is_valid = row.0.iter().all(|(column, cell)| self.accepts(*column, cell));
                (is_valid && row.0.len() == self.columns.len() && words.next().is_none())
                    .then_some(row)?
            }
            _ => self.aligned(line)?,
        };
        let is_word =
            |(_, cell): &(Column, &str)| !cell.is_empty() && cell.bytes().all(|byte| byte != b' ');
        (self.has(Column::Group) && row.0.iter().all(is_word) && !row.is_sum()).then_some(row)
    }

    /// Whether tabs divide the line as they divide the header.
    pub fn has_cells_of(&self, line: &str) -> bool {
        self.cells.as_ref().is_some_and(|cells| cells.len() == line.split('\t').count())
    }

    fn separated<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let mut texts = Vec::with_capacity(self.columns.len());
        for (text, count) in line.split('\t').zip(self.cells.as_ref()?) {
            match text.trim() {
                text if *count == 2 => {
                    texts.extend(<[_; 2]>::from(text.rsplit_once(' ')?).map(str::trim))
                }
                "" => texts.push("-"),
                text => texts.push(text),
            }
        }
        let row = Row(self.columns.iter().map(|(_, column)| *column).zip(texts).collect());
        let is_valid = row.0.iter().all(|(column, cell)| self.accepts(*column, cell));
        (is_valid && row.cell(Column::Group) != Some("-") && self.is_whole(&row)).then_some(row)
    }

    fn aligned<'a>(&self, line: &'a str) -> Option<Row<'a>> {
        let mut row = Row(Vec::with_capacity(self.columns.len()));
        let (mut rest, is_ascii) = (line, line.is_ascii());
        for (index, (start, column)) in self.columns.iter().enumerate() {
            let width = self.columns.get(index + 1).map_or(usize::MAX, |(next, _)| next - start);
            let padded;
            (padded, rest) = match is_ascii {
                true => rest.split_at(width.min(rest.len())),
                false => split_utf16(rest, width),
            };
            let cell = padded.trim_ascii_end().trim_end();
            let is_cell = (rest.is_empty() || cell.len() < padded.len())
                && !cell.starts_with(char::is_whitespace);
            if !is_cell || !self.accepts(*column, cell) {
                return None;
            }
            row.0.push((*column, cell));
        }
        self.is_whole(&row).then_some(row)
    }

    fn unaligned<'a>(&self, line: &'a str, words: &[(usize, &'a str)]) -> Option<Row<'a>> {
        let mut rows = Vec::new();
        self.match_words(line, words, &mut Row::default(), &mut rows);
        rows.order_by_key(Row::likelihood);
        let best = rows.pop()?;
        let is_unique = rows.last().is_none_or(|next| next.likelihood() < best.likelihood());
        is_unique.then_some(best)
    }

    /// Collects every way to distribute the words over the columns that `row` lacks.
    fn match_words<'a>(
        &self,
        line: &'a str,
        words: &[(usize, &'a str)],
        row: &mut Row<'a>,
        rows: &mut Vec<Row<'a>>,
    ) {
        let Some((_, column)) = self.columns.get(row.0.len()) else {
            rows.extend(self.is_whole(row).then(|| row.clone()));
            return;
        };
        let counts = match row.0.len() + 1 == self.columns.len() {
            true => words.len()..=words.len(),
            false => word_counts(*column),
        };
        for (own, rest) in counts.map_while(|count| words.split_at_checked(count)) {
            let ends = own.first().zip(own.last());
            let cell =
                ends.and_then(|((start, _), (last, word))| line.get(*start..last + word.len()));
            // Blanks within a number would shift its groups of digits into the columns after it.
            let is_shifted = matches!(column, Column::Member | Column::Host)
                && own
                    .first()
                    .is_some_and(|(_, word)| word.len() == 3 && word.parse::<u64>().is_ok());
            if !is_shifted && self.accepts(*column, cell.unwrap_or_default()) {
                row.0.push((*column, cell.unwrap_or_default()));
                self.match_words(line, rest, row, rows);
                row.0.pop();
            }
        }
    }

    fn accepts(&self, column: Column, cell: &str) -> bool {
        use Column::*;
        match column {
            Member | Host if cell.is_empty() => self.has_blank_cells,
            Group | Member => !cell.is_empty(),
            Client | Instance | Assignor => true,
            Protocol => !cell.contains(char::is_whitespace),
            Error => matches!(cell, "" | "-"),
            Assignment | TargetAssignment => assignment(cell).is_some(),
            PartitionCount | MemberCount | Broker => count(cell).is_some(),
            Partition => cell == "-" || count(cell).is_some(),
            CoordinatorId => broker_id(cell).is_some(),
            State => STATES.contains(&cell),
            Type => ["Classic", "Consumer", "Share", "Streams", "Unknown"].contains(&cell),
            Committed | End | Lag | Epoch | Number | Column::Start => {
                matches!(cell, "-" | "unknown") || whole_number(cell).is_some()
            }
            Topic | Host | Other => !cell.is_empty() && !cell.contains(char::is_whitespace),
        }
    }

    /// Whether nothing shows that the row is cut off.
    fn is_whole(&self, row: &Row<'_>) -> bool {
        // A spreadsheet may have read `12.000` as 12. A tool that prints the start offset counts from it.
        let offsets = row.number(Column::End).zip(row.number(Column::Committed));
        let lags = offsets.zip(row.number(Column::Lag));
        if lags.is_some_and(|((end, committed), lag)| {
            committed >= 0 && (0..end.saturating_sub(committed)).contains(&lag)
        }) && row.cell(Column::Number).or(row.cell(Column::Start)).is_none()
        {
            return false;
        }
        let member = row.cell(Column::Member).unwrap_or_default();
        if self.has_blank_cells {
            let is_blank = |column| row.cell(column).is_none_or(str::is_empty);
            let details = [Column::Instance, Column::Client, Column::Host];
            return match member {
                "" => details.into_iter().all(is_blank),
                _ => row.cell(Column::Host) != Some(""),
            };
        }
        if let Some((Column::Lag, printed)) = row.0.last() {
            let lag = offsets.map(|(end, committed)| end.saturating_sub(committed).to_string());
            return lag.is_none_or(|lag| lag == *printed || !lag.starts_with(printed));
        }
        // A member without a client id has the id `-UUID`.
        row.cell(Column::Client) != Some("") || member.len() > 1 && member.starts_with('-')
    }

    /// Whether the row shows which member owns its partition, or that none does.
    pub fn shows_owner(&self, row: &Row<'_>) -> bool {
        row.cell(Column::Member)
            .is_some_and(|id| !self.ends_in_member || id == "-" || ends_in_uuid(id))
    }
}

impl<'a> Row<'a> {
    /// The cell of a column, as printed.
    pub fn cell(&self, column: Column) -> Option<&'a str> {
        let mut cells = self.0.iter();
        cells.find_map(|(own, cell)| (*own == column).then_some(*cell))
    }

    /// The cell of a column, unless it is empty or `-`.
    pub fn text(&self, column: Column) -> Option<&'a str> {
        self.cell(column).filter(|cell| !matches!(*cell, "" | "-"))
    }

    pub fn number(&self, column: Column) -> Option<i64> {
        whole_number(self.cell(column)?)
    }

    pub fn count(&self, column: Column) -> Option<u32> {
        count(self.cell(column)?)
    }

    /// Whether `kafka-groups` lists a group without committed offsets, such as a share group or
    /// the workers of Kafka Connect.
    pub fn is_foreign(&self) -> bool {
        !matches!(self.text(Column::Protocol), None | Some("consumer" | "streams"))
    }

    /// Whether it has offsets or a lag but no partition, as a row of totals does.
    pub fn is_sum(&self) -> bool {
        let has_partition =
            self.text(Column::Topic).is_some() && self.text(Column::Partition).is_some();
        let numbers = [Column::Committed, Column::End, Column::Lag];
        !has_partition && numbers.into_iter().any(|column| self.number(column) > Some(0))
    }

    /// Ranks readings: hosts start with a slash, classic member ids with the client or instance id,
    /// and blanks are commonest in group ids.
    fn likelihood(&self) -> [bool; 4] {
        let cell = |column| self.cell(column).unwrap_or_default();
        let member = cell(Column::Member);
        let is_prefix = |id: &str| !id.is_empty() && member.starts_with(id);
        [
            cell(Column::Host).contains('/'),
            is_prefix(cell(Column::Client)) || is_prefix(cell(Column::Instance)),
            !member.contains(char::is_whitespace),
            !cell(Column::Client).is_empty(),
        ]
    }
}

/// Parses a number as a tool or a spreadsheet writes it: `12000`, `12000.0`, `12,000`, `12.000` or `12 000`.
/// Offsets and counts have no fractions, so a mark before three digits separates thousands.
pub(super) fn whole_number(cell: &str) -> Option<i64> {
    // Nearly every cell is a plain number, and 18 digits cannot overflow.
    let add = |sum: i64, byte: u8| byte.is_ascii_digit().then(|| sum * 10 + i64::from(byte - b'0'));
    if (1..=18).contains(&cell.len())
        && (cell.len() == 1 || !cell.starts_with('0'))
        && let Some(number) = cell.bytes().try_fold(0, add)
    {
        return Some(number);
    }
    let digits = cell.strip_prefix('-').unwrap_or(cell);
    let Some(mark) = digits.chars().find(|ch| !ch.is_ascii_digit()) else {
        return cell.parse().ok().filter(|_| digits == "0" || !digits.starts_with('0'));
    };
    if let Some(whole) = [".0", ".00"].iter().find_map(|end| cell.strip_suffix(end)) {
        return (!whole.contains('.')).then(|| whole_number(whole))?;
    }
    let mut groups = digits.split(mark);
    let is_grouped = " ,.'’\u{a0}\u{2009}\u{202f}".contains(mark)
        && groups
            .next()
            .is_some_and(|first| (1..=3).contains(&first.len()) && !first.starts_with('0'))
        && groups.all(|group| group.len() == 3);
    is_grouped.then(|| cell.replace(mark, "").parse().ok())?
}

fn count(cell: &str) -> Option<u32> {
    whole_number(cell)?.try_into().ok()
}

fn word_counts(column: Column) -> RangeInclusive<usize> {
    match column {
        Column::Group | Column::Member | Column::Client => 0..=ID_WORDS_MAX,
        _ => 0..=1,
    }
}

/// Kafka 0.10.2 to 1.0 print no blank between a member id of 50 characters or more and its host.
fn with_host_apart<'a>(words: &[(usize, &'a str)]) -> Option<Vec<(usize, &'a str)>> {
    let (index, (start, (member, host))) =
        words.iter().enumerate().find_map(|(index, (start, word))| {
            let (member, host) = word.split_at(word.rfind('/')?);
            ends_in_uuid(member).then_some((index, (*start, (member, host))))
        })?;
    let mut words = words.to_vec();
    words.splice(index..=index, [(start, member), (start + member.len(), host)]);
    Some(words)
}

/// Whether a member id ends as the coordinator generates it, in hexadecimal or, with KIP-848, Base64.
pub(super) fn ends_in_uuid(id: &str) -> bool {
    let end = id.get(id.len().saturating_sub(36)..).unwrap_or_default();
    end.split('-').map(str::len).eq([8, 4, 4, 4, 12])
        || id.len() == 22 && id.ends_with(['A', 'Q', 'g', 'w']) && id.contains(char::is_uppercase)
}

/// Parses `(3)`.
pub(super) fn broker_id(cell: &str) -> Option<u32> {
    cell.strip_prefix('(')?.strip_suffix(')')?.parse().ok()
}

/// Parses `a:0,1;b:2` of Kafka 4, or `a(0,1), b(2)` of earlier versions.
pub(super) fn assignment(cell: &str) -> Option<Vec<(Arc<str>, u32)>> {
    let mut partitions = Vec::new();
    for item in cell.split_inclusive([';', ')']) {
        let item = item.trim_matches([',', ' ', ';']);
        if item == "-" {
            continue;
        }
        let (topic, numbers) =
            item.split_once(':').or_else(|| item.strip_suffix(')')?.split_once('('))?;
        let is_name = topic.len() <= TOPIC_BYTES_MAX && !topic.contains(' ');
        let topic = is_name.then(|| Arc::<str>::from(topic))?;
        for number in numbers.split(',') {
            partitions.push((topic.clone(), number.parse().ok()?));
        }
    }
    (!cell.is_empty()).then_some(partitions)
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

pub(super) const STATES: [&str; 9] = [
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
const TOPIC_BYTES_MAX: usize = 249;
