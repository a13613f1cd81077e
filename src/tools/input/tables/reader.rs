//! Reads the tables of one file, line by line.

mod groups;
mod topics;

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::sync::Arc;

use orrery_model::base::cast::{u64_of, usize_of};
use orrery_model::base::limits::{TABLE_LINES_MAX, within};
use orrery_model::base::messages::{Key, Message};

use self::groups::Table;
use super::columns::Row;
use super::header::{Header, starts_with_headings};
use super::hosts::HostMasks;
use super::interruption::{contains_transport_error, is_interruption};
use super::kcat::Metadata;
use super::lines::{self, Command};
use super::pasted::{self, Line, UNREAD_ROW};
use super::quorum::{self, Quorum};
use super::topic::{self, Fields};
use super::{Group, Location, NamedText, OffsetsTopic, TableError, Tables, files};
use crate::copy::{Extras, plain_name};
use crate::keys;
use crate::volume::File;

/// `part_ms` is the time of a file that a manifest lists. Its tool has succeeded, even if it is empty.
pub(super) fn read(
    tables: &mut Tables,
    extras: &mut Extras,
    file: &NamedText<'_>,
    part_ms: Option<i64>,
    keeps_text: bool,
    masks: Option<&mut HostMasks>,
) -> Result<(), TableError> {
    let (name, text, is_part) = (file.path.as_str(), &*file.text, part_ms.is_some());
    let start = Location::start_of(&file.label);
    let lists_under_replicated = files::lists_under_replicated(name, text);
    if lists_under_replicated {
        extras.under_replicated = None;
    }
    let is_list_part = is_part && plain_name(name) == files::LIST;
    tables.has_all_groups |= is_list_part || is_part && plain_name(name) == files::GROUPS;
    let has_all_topics = is_part && plain_name(name) == files::TOPICS;
    if has_all_topics {
        extras.has_all_topics = true;
        extras.under_replicated.get_or_insert_default();
    }
    let end = if text.contains('\n') { b'\n' } else { b'\r' };
    let count = memchr::memchr_iter(end, text.as_bytes()).count();
    within("lines", u64_of(count), TABLE_LINES_MAX)
        .map_err(|error| start.error(error.message()))?;
    let text = pasted::cleaned(text);
    let mut reader = Reader {
        tables,
        extras,
        lists_under_replicated,
        has_all_topics,
        has_only_rows: lists_under_replicated && is_part,
        at: start.clone(),
        kept: Kept { text: keeps_text.then(|| String::with_capacity(text.len())), lines: 0 },
        masks,
        command: Command::default(),
        is_list_file: (is_list_part || !is_part)
            && !lines::is_table(&text)
            && lines::looks_like_list(name, &text),
        remarked: BTreeSet::new(),
        summarized: None,
        is_in_topic_lags: false,
        is_in_quorum: false,
        time_ms: part_ms,
        invocation: None,
        early_error: None,
        topic: None,
        earlier_topic: None,
        kcat_topic: None,
        table: None,
        last_unquoted: 0,
        paragraph: Vec::new(),
    };
    reader.read_lines(&text)?;
    let mut kept = reader.kept;
    if kept.lines == 0
        && let Some((words, failure)) = files::saved_quorum_failure(name, &text)
    {
        extras.quorum_failure = Some(failure);
        kept.add(&start, words);
        tables.skipped.retain(|at| at.file != start.file);
    } else if kept.lines == 0 && lists_under_replicated && (is_part || files::is_blank(&text)) {
        extras.under_replicated = Some(Vec::new());
    } else if is_part && plain_name(name) == files::QUORUM && extras.quorum.is_none() {
        (tables.unread).push(start.error(keys::TABLES_QUORUM_CUT.into()));
    } else if kept.lines == 0 && !is_part {
        return Err(start.error(Message::new(keys::TABLES_NOTHING)));
    }
    tables.files.push(File::new(&file.label, kept.text.unwrap_or_default()));
    Ok(())
}

struct Reader<'t, 'a> {
    tables: &'t mut Tables,
    extras: &'t mut Extras,
    /// Whether the file is the output of `--under-replicated-partitions`.
    lists_under_replicated: bool,
    /// Whether a manifest lists it too. It is then no paste, so other text stands for unknown rows.
    has_only_rows: bool,
    /// Whether the file describes all topics, and so stands in for that output.
    has_all_topics: bool,
    at: Location,
    kept: Kept,
    /// Masks the hosts in the kept rows, if they are to be shared.
    masks: Option<&'t mut HostMasks>,
    /// The command whose output is being read.
    command: Command,
    is_list_file: bool,
    /// The groups with a remark whose table has not been read yet.
    remarked: BTreeSet<String>,
    /// The group whose summary by rpk is being read, until its table starts.
    summarized: Option<String>,
    /// Whether the lines are those of `--print-lag-per-topic` in that summary.
    is_in_topic_lags: bool,
    /// Whether the lines are rows of the controller quorum.
    is_in_quorum: bool,
    /// The last time that a line gave on its own.
    time_ms: Option<i64>,
    /// The line of the last command of an admin tool, or of a time, which announces output.
    invocation: Option<String>,
    /// An error that has followed it. It counts unless output follows.
    early_error: Option<Location>,
    /// The description of the offsets topic whose partitions are still being read.
    topic: Option<OffsetsTopic>,
    /// The earlier description of another topic that is being described again.
    earlier_topic: Option<(Arc<str>, OffsetsTopic)>,
    /// The topic whose partitions kcat is listing.
    kcat_topic: Option<String>,
    table: Option<Table>,
    /// The last line that has a row which no mail quotes.
    last_unquoted: u32,
    /// Consecutive lines that are a plain list, prose or damaged rows.
    paragraph: Vec<(Location, Cow<'a, str>)>,
}

/// The lines that were used, at their own line numbers.
struct Kept {
    text: Option<String>,
    lines: u32,
}

impl Kept {
    /// Stands for a line that was not used. Unlike a blank line, a rule does not end a list.
    const OMITTED: &str = "-\n";

    fn add(&mut self, at: &Location, line: &str) {
        if let Some(text) = &mut self.text {
            let omitted = usize_of(at.line.saturating_sub(self.lines + 1));
            text.extend(std::iter::repeat_n(Self::OMITTED, omitted));
            text.extend([line, "\n"]);
        }
        self.lines = at.line;
    }

    /// Reading the kept text again must find the same cut.
    fn drop_line_end(&mut self) {
        self.text.as_mut().and_then(String::pop);
    }
}

impl<'a> Reader<'_, 'a> {
    fn read_lines(&mut self, text: &'a str) -> Result<(), TableError> {
        let mut lines = pasted::lines(text);
        loop {
            while self.read_plain(&mut lines) {}
            let Some(mut line) = lines.next() else { break };
            self.at.line = line.number;
            while may_continue(&line.text)
                && let Some(next) = lines.peek()
                && let Some(joined) = joined(&line, next)
            {
                (line.text, line.has_fence) = (joined.into(), next.has_fence);
                lines.next();
            }
            let has_fence = line.has_fence;
            self.read_line(line)?;
            if has_fence {
                self.is_in_quorum = false;
                self.end_table();
            }
        }
        if !text.ends_with(['\n', '\r']) {
            self.end_in_line();
        }
        self.end_table();
        self.end_invocation();
        self.end_topic()
    }

    fn read_line(&mut self, line: Line<'a>) -> Result<(), TableError> {
        let text = &*line.text;
        if text.is_empty() {
            self.is_in_quorum = false;
            self.read_blank();
        } else if quorum::is_status(text) {
            self.extras.quorum_status = Some(self.at.clone());
            self.keep(quorum::STATUS);
        } else if self.read_quorum(text) {
            self.keep(text);
        } else if self.has_output() && contains_transport_error(text) {
            self.fail(lines::COMMAND_FAILED);
        } else if lines::is_command(text) {
            // A shell names the command that was killed.
            if !(is_interruption(text) && self.interrupt()) {
                self.start_command(text);
            }
        } else if let Some(fields) = Fields::parse(text).filter(Fields::is_table) {
            self.end_table();
            self.read_topic(&fields)?;
            self.keep(text);
        } else if let Some(header) = Header::parse(text) {
            self.start_table(header, &line);
        } else if super::rpk::is_members_header(text) {
            self.end_table();
            self.tables.skipped.push(self.at.clone());
        } else if let Some((id, state)) = lines::remark(text) {
            self.end_paragraph();
            self.remarked.insert(id.to_owned());
            group(self.tables, id, &self.at).set_state(state, &self.at);
            self.keep(text);
        } else if let Some(metadata) = Metadata::parse(text) {
            self.end_table();
            self.read_metadata(metadata, text)?;
        } else if !self.read_topic_lag(text) && !self.read_summary(text) && !self.read_row(text) {
            self.read_other(line.text);
        }
        Ok(())
    }

    /// Returns whether the line belongs to the table of the controller quorum.
    fn read_quorum(&mut self, line: &str) -> bool {
        if quorum::is_header(line) {
            self.end_table();
            self.command = Command::default();
            self.extras.quorum = Some(Quorum { at: self.at.clone(), ..Quorum::default() });
            self.is_in_quorum = true;
            return true;
        }
        // A warning of the tool can stand between the rows. A row that is cut off counts only directly below another.
        let is_row = self.is_in_quorum && quorum::is_row(line)
            || self.extras.quorum.is_some() && quorum::is_whole_row(line);
        self.is_in_quorum = is_row || self.is_in_quorum && line == Kept::OMITTED.trim_end();
        if is_row
            && let Some(quorum) = &mut self.extras.quorum
            && quorum.add(line).is_none()
        {
            self.skip(keys::TABLES_QUORUM_CUT.into());
        }
        is_row
    }

    fn start_command(&mut self, line: &str) {
        if line.starts_with('❯') {
            // Such prompts have the directory on a line of its own.
            let above = self
                .paragraph
                .pop_if(|(_, above)| above.contains(['~', '/']) && !above.contains("  "));
            self.tables.skipped.extend(above.map(|(at, _)| at));
        }
        self.end_table_at_prompt();
        if self.has_failed_early() && self.invocation.as_deref() == Some(line) {
            // The error stands until the retry has output.
            return;
        }
        // An error above the first command is not of that command.
        self.early_error.take_if(|_| self.invocation.is_none());
        self.end_invocation();
        self.invocation = lines::is_command(line).then(|| line.to_owned());
        self.summarized = None;
        self.time_ms = lines::time(line).or(self.time_ms);
        self.command = Command::parse(line);
        self.keep(&self.command.reduced());
    }

    fn read_other(&mut self, line: Cow<'a, str>) {
        if let Some(start) = lines::failure(&line) {
            self.extras.unreachable.extend(lines::unreachable(&line));
            self.fail(start);
        } else if (is_interruption(&line) || contains_transport_error(&line)) && self.interrupt() {
        } else if self.has_only_rows && !lines::is_noise(&line) {
            self.keep("Topic:");
            self.skip(keys::TABLES_TOPIC_ROW.into());
        } else if self.table.as_ref().is_some_and(|table| table.has_form_of_row(&line)) {
            self.paragraph.push((self.at.clone(), line));
        } else if lines::is_prompt(&line) && !(self.is_in_list() && lines::is_class_name(&line)) {
            self.start_command(&line);
        } else if lines::is_noise(&line) {
        } else if let Some(time) =
            lines::time(&line).filter(|_| line.contains(':') || !self.is_in_list())
        {
            self.end_table();
            self.time_ms = Some(time);
            self.invocation = Some(line.into_owned());
        } else {
            self.paragraph.push((self.at.clone(), line));
        }
    }

    /// Notes an error of the transport. Returns whether there was a command that it may have ended.
    fn interrupt(&mut self) -> bool {
        if self.has_output() {
            self.fail(lines::COMMAND_FAILED);
            return true;
        }
        let is_early =
            (self.invocation.is_some() || self.kept.lines == 0) && self.paragraph.is_empty();
        if is_early {
            self.early_error = Some(self.at.clone());
        }
        is_early
    }

    fn has_failed_early(&self) -> bool {
        self.early_error.as_ref().is_some_and(|at| self.kept.lines < at.line)
    }

    fn end_invocation(&mut self) {
        let has_failed = self.has_failed_early();
        if let Some(at) = self.early_error.take().filter(|_| has_failed) {
            self.kept.add(&at, lines::COMMAND_FAILED);
            self.tables.failures.push(at);
        }
    }

    /// Notes that the command failed here, and keeps only fixed words of its error.
    fn fail(&mut self, kept: &str) {
        self.end_table();
        self.command = Command::default();
        self.tables.failures.push(self.at.clone());
        self.keep(kept);
    }

    /// Whether an error here would have cut a tool's output. One before any output may be of an
    /// earlier attempt, and one after a colon is quoted.
    fn has_output(&self) -> bool {
        let has_started = self.table.is_some()
            || !self.remarked.is_empty()
            || self.summarized.is_some()
            || self.is_in_list() && !self.paragraph.is_empty();
        has_started && !self.paragraph.last().is_some_and(|(_, line)| line.ends_with(':'))
    }

    const fn is_in_list(&self) -> bool {
        self.is_list_file || self.command.is_list
    }

    fn end_paragraph(&mut self) {
        if self.paragraph.is_empty() {
            return;
        }
        let paragraph = std::mem::take(&mut self.paragraph);
        if self.is_in_list() {
            return self.read_list(paragraph);
        }
        // Words without a command may be a list, a signature or a password, but are no cut rows.
        let texts: Vec<_> = paragraph.iter().map(|(_, line)| &**line).collect();
        let are_words = lines::are_group_ids(&texts, false)
            && !texts.iter().any(|line| line.contains("  ") || line.matches(' ').count() > 1);
        for (at, line) in paragraph {
            match self.damage(&line).filter(|_| !are_words) {
                Some((reason, kept)) => {
                    let masks = self.masks.as_mut();
                    let masked =
                        masks.and_then(|masks| Some(masks.guessed_row(kept, usual_row(kept)?)));
                    self.kept.add(&at, masked.as_deref().unwrap_or(kept));
                    self.mark_table_damaged();
                    self.tables.unread.push(at.error(Message::new(reason)));
                }
                None => self.tables.skipped.push(at),
            }
        }
    }

    /// A list counts as complete only if its command or its file's name says what it is.
    fn read_list(&mut self, list: Vec<(Location, Cow<'a, str>)>) {
        let is_declared =
            std::mem::take(&mut self.command.is_list) || lines::is_list_name(&self.at.file);
        for (at, line) in list {
            if lines::is_sentence(&line) {
                self.kept.add(&at, lines::COMMAND_FAILED);
                self.tables.failures.push(at);
                break;
            }
            group(self.tables, &line, &at);
            self.kept.add(&at, &line);
            self.tables.has_all_groups |= is_declared && !self.command.is_filtered;
        }
    }

    /// Why a line that is neither a row nor an id cannot be skipped as prose, and what to keep of it.
    fn damage<'l>(&self, line: &'l str) -> Option<(Key, &'l str)> {
        let row_start = self.table.as_ref().and_then(|table| table.row_start(line));
        if self.lists_under_replicated && line.to_lowercase().contains("topic:") {
            Some((keys::TABLES_TOPIC_ROW, "Topic:"))
        } else if row_start.is_some_and(|start| !lines::is_comment(line, start)) {
            Some((keys::TABLES_ROW, UNREAD_ROW))
        } else if line.split_whitespace().next() == Some("GROUP") || starts_with_headings(line) {
            Some((keys::TABLES_HEADER, "GROUP  …"))
        } else {
            let is_row = usual_row(line).is_some() && line.contains(['/', '-', '(']);
            is_row.then_some((keys::TABLES_NO_HEADER, line))
        }
    }

    fn skip(&mut self, reason: Message) {
        self.tables.unread.push(self.at.error(reason));
    }

    fn keep(&mut self, line: &str) {
        self.kept.add(&self.at, line);
    }
}

fn may_continue(line: &str) -> bool {
    lines::is_continued(line) || line.starts_with("Topic:")
}

/// The two lines as one, if the second continues the first.
fn joined(line: &Line<'_>, next: &Line<'_>) -> Option<String> {
    if lines::is_continued(&line.text) && lines::is_command(&line.text) {
        let mut command = line.text.to_string();
        command.pop();
        return Some(command + &next.text);
    }
    topic::rejoined(&line.text, &next.text)
}

fn group<'t>(tables: &'t mut Tables, id: &str, at: &Location) -> &'t mut Group {
    tables
        .groups
        .entry(id.to_owned())
        .or_insert_with(|| Group { at: at.clone(), ..Group::default() })
}

fn usual_row(line: &str) -> Option<Row<'_>> {
    (USUAL_HEADERS.into_iter()).find_map(|header| Header::parse(header)?.row(line))
}

/// Identify the rows of a table whose beginning has scrolled away.
const USUAL_HEADERS: [&str; 3] = [
    "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID",
    "TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID",
    "GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS",
];
