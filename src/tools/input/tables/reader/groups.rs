//! Reads the tables about groups.

use std::collections::BTreeSet;

use orrery_model::base::messages::Message;

use super::{Reader, group};
use crate::copy::Progress;
use crate::keys;
use crate::log::Timestamp;
use crate::tables::columns::{Row, whole_number};
use crate::tables::header::{Column, Header, Layout};
use crate::tables::pasted::{Line, Lines, UNREAD_ROW};
use crate::tables::rpk::{self, Summary};
use crate::tables::{Location, Offset, UNNAMED_GROUP, lines};

/// The last word of a label that a spreadsheet gives a row of totals.
const TOTALS: [&str; 8] = ["total", "totals", "subtotal", "sum", "合计", "总计", "小计", "汇总"];

/// The table that is being read.
pub(super) struct Table {
    at: Location,
    header: Header,
    layout: Layout,
    /// The group of all rows, if they have no column for it.
    only_group: String,
    groups: BTreeSet<String>,
    time_ms: Option<i64>,
    /// The first word of the last row.
    row_start: String,
    /// Whether a blank line follows its last row, so that other text may be prose.
    may_have_ended: bool,
    is_damaged: bool,
    is_quoted: bool,
    /// The lag of its rows so far.
    lag: i64,
}

impl Table {
    /// The first word of the last row, unless `line` is no longer part of the table.
    pub fn row_start(&self, line: &str) -> Option<&str> {
        // Copying from a page can put a blank line between all rows.
        (!self.may_have_ended || self.has_form_of_row(line)).then_some(&self.row_start)
    }

    /// Whether a line that is no valid row was meant to be one.
    pub fn has_form_of_row(&self, line: &str) -> bool {
        let words = Vec::from_iter(line.split_whitespace().take(8));
        let is_number = |word: &&&str| word.parse::<u64>().is_ok();
        let continues = words.first() == Some(&&*self.row_start)
            && words.iter().take(3).any(|word| is_number(&word));
        let is_figure = |word: &&&str| {
            word.starts_with(|ch: char| ch.is_ascii_digit())
                && word.chars().all(|ch| ch.is_ascii_digit() || ",.'+eEkKM".contains(ch))
        };
        let has_offsets = self.layout == Layout::Offsets
            && words.iter().skip(1).take(6).filter(is_figure).count() >= 3
            && lines::time(line).is_none()
            && !lines::is_noise(line);
        let has_cells = self.header.has_cells_of(line) && self.header.columns.len() > 3;
        line == UNREAD_ROW || continues || has_offsets || has_cells
    }
}

impl Reader<'_, '_> {
    pub(super) fn start_table(&mut self, header: Header, line: &Line<'_>) {
        self.end_table();
        let summarized = self.summarized.take();
        let Some(layout) = header.layout() else {
            self.keep(&line.text);
            return self.skip(header.refusal());
        };
        let time_ms = lines::time(line.prefix).or(self.time_ms);
        let time_ms = time_ms.filter(|_| layout == Layout::Offsets);
        let quote = if line.is_quoted { "> " } else { "" };
        match time_ms.filter(|_| self.kept.text.is_some()) {
            Some(ms) => self.keep(&format!("{quote}{} {}", Timestamp::dated(ms), line.text)),
            None if line.is_quoted => self.keep(&format!("{quote}{}", line.text)),
            None => self.keep(&line.text),
        }
        let has_all =
            layout == Layout::List || layout == Layout::State && self.command.is_all_groups;
        self.tables.has_all_groups |= has_all && !self.command.is_filtered;
        self.extras.are_streams_listed |= header.has(Column::Protocol) && !self.command.is_filtered;
        self.command.is_list = false;
        // Old versions describe one group, and do not print its id.
        let only_group = match header.has(Column::Group) {
            true => Some(String::new()),
            false => summarized
                .or_else(|| self.command.group.clone())
                .or_else(|| self.remarked.first().cloned()),
        };
        self.table = Some(Table {
            at: self.at.clone(),
            header,
            layout,
            only_group: only_group.unwrap_or_else(|| UNNAMED_GROUP.to_owned()),
            groups: BTreeSet::new(),
            time_ms,
            row_start: String::new(),
            may_have_ended: false,
            is_damaged: false,
            is_quoted: line.is_quoted,
            lag: 0,
        });
    }

    /// Reads a blank line, a header or the rows of one group, if they are as Kafka's tool prints them.
    pub(super) fn read_plain(&mut self, lines: &mut Lines<'_>) -> bool {
        let (mut rows, table) = (Vec::<(Line<'_>, Row<'_>)>::new(), self.table.as_ref());
        while let Some(next) = lines.next_plain(|line| {
            let row = table?.header.plain_row(line)?;
            let is_same =
                |(_, first): &(_, Row<'_>)| first.cell(Column::Group) == row.cell(Column::Group);
            rows.first().is_none_or(is_same).then_some(row)
        }) {
            rows.push(next);
        }
        if !rows.is_empty() {
            self.add_rows(rows.iter().map(|(line, row)| (line.number, &*line.text, row)));
            return true;
        }
        let start = lines.next_plain(|line| match line {
            "" => Some(None),
            _ if line.starts_with("GROUP ") => {
                Header::parse(line).filter(|own| own.layout().is_some()).map(Some)
            }
            _ => None,
        });
        let Some((line, header)) = start else {
            return false;
        };
        self.at.line = line.number;
        match header {
            Some(header) => self.start_table(header, &line),
            None => self.read_blank(),
        }
        true
    }

    /// Returns whether the line is a row of the current table.
    pub(super) fn read_row(&mut self, line: &str) -> bool {
        match self.table.as_ref().and_then(|table| table.header.row(line)) {
            Some(row) if !row.is_sum() => self.add_rows([(self.at.line, line, &row)].into_iter()),
            other => return self.read_totals(line, other.and_then(|row| row.number(Column::Lag))),
        }
        true
    }

    /// Adds rows of one group, each with its line number and text.
    fn add_rows<'r>(&mut self, rows: impl Iterator<Item = (u32, &'r str, &'r Row<'r>)> + Clone) {
        let (Some(table), Some((number, line, row))) = (&mut self.table, rows.clone().next())
        else {
            return;
        };
        (table.may_have_ended, self.at.line) = (false, number);
        self.end_paragraph();
        if row.is_foreign() {
            return self.keep(line);
        }
        let Some(table) = &mut self.table else { return };
        let id = row.cell(Column::Group).unwrap_or(&table.only_group);
        let group = group(self.tables, id, &self.at);
        let mut doubt = None;
        if !table.groups.contains(id) {
            table.groups.insert(id.to_owned());
            if table.layout == Layout::Offsets
                && let Some(last) = Progress::of(group)
            {
                let earlier = self.extras.earlier.entry(id.to_owned()).or_insert(last);
                if earlier.committed != last.committed {
                    *earlier = last;
                }
            }
            // Only in one folder, and outside a mail's quotation, is the later table the newer one.
            let may_be_older = |row: &Offset| match row.at.file == self.at.file {
                true => table.is_quoted && row.at.line <= self.last_unquoted,
                false => folder(&row.at.file) != folder(&self.at.file),
            };
            if table.layout == Layout::Offsets && group.offsets.last().is_some_and(may_be_older) {
                doubt = Some(keys::TABLES_OTHER_ORIGIN);
            }
            let is_repeated = group.clear(table.layout);
            if is_repeated && id == UNNAMED_GROUP {
                doubt = Some(keys::TABLES_UNNAMED_TWICE);
            }
            if !self.remarked.remove(id) && is_repeated {
                // The command was run again, and the earlier remark no longer holds.
                group.state.take_if(|state| state != "Stable");
                group.rebalance_warning = None;
            }
            if table.layout == Layout::Offsets {
                // A time above the earlier run is not that of this one.
                group.time_ms = table.time_ms.filter(|ms| group.time_ms != Some(*ms));
            }
        }
        if table.layout == Layout::Offsets {
            group.offsets.reserve(rows.size_hint().0);
        }
        let mut last = "";
        for (number, line, row) in rows {
            (self.at.line, last) = (number, line);
            let lag = row.number(Column::Lag).unwrap_or(0).max(0);
            table.lag = table.lag.saturating_add(lag);
            let masked = self.masks.as_mut().map(|masks| masks.row(line, row));
            self.kept.add(&self.at, masked.as_deref().unwrap_or(line));
            group.add(&table.header, table.layout, row, &self.at);
        }
        let start = last.split_whitespace().next().unwrap_or_default();
        start.clone_into(&mut table.row_start);
        if !table.is_quoted {
            self.last_unquoted = self.at.line;
        }
        (self.tables.unread).extend(doubt.map(|reason| table.at.error(Message::new(reason))));
    }

    /// Returns whether the line is a row of totals that the rows above it can add up to.
    fn read_totals(&self, line: &str, lag: Option<i64>) -> bool {
        let table = self.table.as_ref().filter(|table| table.layout == Layout::Offsets);
        let words = line.split_whitespace();
        // A line that is no row has its lag last, if it has one.
        let last = || words.clone().rev().find_map(whole_number);
        let named_lag = lag.or_else(last);
        let mut label = words.clone().filter(|word| *word != "-" && whole_number(word).is_none());
        let is_named = label.next_back().is_some_and(|word| {
            TOTALS.contains(&&*word.trim_end_matches([':', '：']).to_lowercase())
        });
        table.is_some_and(|table| {
            lag == Some(table.lag) || is_named && label.count() <= 1 && named_lag <= Some(table.lag)
        })
    }

    /// Returns whether the line is part of a summary by rpk.
    pub(super) fn read_summary(&mut self, line: &str) -> bool {
        let Some(summary) = Summary::parse(line) else {
            return false;
        };
        if let Summary::Coordinator(_) = summary
            && let Some((at, above)) =
                self.paragraph.pop_if(|(_, above)| rpk::group_id(above).is_some())
        {
            self.end_table();
            let id = rpk::group_id(&above).unwrap_or_default();
            let group = group(self.tables, id, &at);
            group.clear(Layout::Offsets);
            self.kept.add(&at, &above);
            self.summarized = Some(id.to_owned());
        }
        let Some(id) = &self.summarized else {
            return false;
        };
        group(self.tables, id, &self.at).summarize(summary, &self.at);
        self.end_paragraph();
        if let Summary::Error = summary {
            self.tables.failures.push(self.at.clone());
            self.keep("ERROR");
        } else {
            self.keep(line);
        }
        true
    }

    /// Returns whether the line belongs to rpk's lag by topic, of which the summary has the sum.
    pub(super) fn read_topic_lag(&mut self, line: &str) -> bool {
        self.is_in_topic_lags =
            self.summarized.is_some() && rpk::is_topic_lag(line, self.is_in_topic_lags);
        if self.is_in_topic_lags {
            self.keep(line);
        }
        self.is_in_topic_lags
    }

    pub(super) fn read_blank(&mut self) {
        self.end_paragraph();
        self.is_in_topic_lags = false;
        match &mut self.table {
            // Any sentence that starts with a number would be a row of `rpk group list`.
            Some(table) if table.header.has(Column::Broker) => self.end_table(),
            Some(table) => table.may_have_ended = true,
            None => {}
        }
    }

    pub(super) fn mark_table_damaged(&mut self) {
        if let Some(table) = &mut self.table {
            table.is_damaged = true;
        }
    }

    /// Notes that the last line has no line end. A list may be empty, but then its header has one.
    pub(super) fn end_in_line(&mut self) {
        let is_last = |table: &mut Table| table.at == self.at && table.layout == Layout::List;
        if self.table.take_if(is_last).is_some() {
            self.skip(Message::new(keys::TABLES_NO_ROWS));
            self.kept.drop_line_end();
        } else if self.ends_in_cut_group_id() {
            self.mark_table_damaged();
            self.skip(Message::new(keys::TABLES_ROW));
            self.kept.drop_line_end();
        }
    }

    /// Whether the last line ends in a new group id with which another id of its table starts.
    fn ends_in_cut_group_id(&self) -> bool {
        let ends_in_group =
            |table: &&Table| matches!(table.header.columns.last(), Some((_, Column::Group)));
        self.table.as_ref().filter(ends_in_group).is_some_and(|table| {
            let is_new =
                |id: &&String| self.tables.groups.get(*id).is_some_and(|group| group.at == self.at);
            table.groups.iter().find(is_new).is_some_and(|id| {
                table.groups.iter().any(|other| other != id && other.starts_with(id))
            })
        })
    }

    /// The tool has ended, so a header alone is its whole output. Old releases print that for a group without offsets.
    pub(super) fn end_table_at_prompt(&mut self) {
        self.end_paragraph();
        self.table.take_if(|table| {
            table.groups.is_empty() && !table.is_damaged && table.layout == Layout::Offsets
        });
        self.end_table();
    }

    pub(super) fn end_table(&mut self) {
        self.end_paragraph();
        let Some(table) = self.table.take() else {
            return;
        };
        // A Streams group has no rows until its tasks are assigned.
        let mut reason = (table.groups.is_empty() && !table.is_damaged && !table.header.is_streams)
            .then_some(keys::TABLES_NO_ROWS)
            .filter(|_| matches!(table.layout, Layout::Offsets | Layout::State));
        let has_parts = matches!(table.layout, Layout::Offsets | Layout::Members);
        let may_be_partial = has_parts && (table.is_damaged || table.header.has_blank_cells);
        for id in table.groups.iter().filter(|_| may_be_partial) {
            let Some(group) = self.tables.groups.get_mut(id) else {
                continue;
            };
            group.is_partial |= table.is_damaged;
            if !group.is_partial && table.header.has_blank_cells && group.lacks_reported_lag() {
                (group.is_partial, reason) = (true, Some(keys::TABLES_MISSING_LAG));
            }
        }
        let error = reason.map(|key| table.at.error(Message::new(key)));
        self.tables.unread.extend(error);
    }
}

fn folder(path: &str) -> &str {
    path.rsplit_once(['/', '\\']).map_or("", |(folder, _)| folder)
}
