//! Gives each line of a table as the tool printed it: unwrapped, without the prefix of a CI log, and with tabs
//! between the cells of Markdown, Jira or CSV.

use std::borrow::Cow;
use std::sync::LazyLock;

use aho_corasick::AhoCorasick;

use super::columns::whole_number;
use super::header::{Header, words};
use super::kcat::Metadata;
use super::topic::Fields;
use super::{lines, quorum, rpk};
use crate::paste::{self, cells};

/// A line as the tool printed it.
pub(super) struct Line<'a> {
    /// From 1.
    pub number: u32,
    pub text: Cow<'a, str>,
    /// What a log put before it, such as a time.
    pub prefix: &'a str,
    /// Whether a block of code starts or ends after it.
    pub has_fence: bool,
    /// Whether a mail quotes it.
    pub is_quoted: bool,
}

/// The lines of a text that is [`cleaned`].
pub(super) fn lines(text: &str) -> Lines<'_> {
    Lines {
        rest: text,
        end: if text.contains('\n') { b'\n' } else { b'\r' },
        number: 0,
        markup: Markup::default(),
        peeked: None,
    }
}

pub(super) struct Lines<'a> {
    rest: &'a str,
    end: u8,
    /// Of the last line that was split off.
    number: u32,
    markup: Markup,
    peeked: Option<Line<'a>>,
}

impl<'a> Lines<'a> {
    pub fn peek(&mut self) -> Option<&Line<'a>> {
        self.peeked = self.next();
        self.peeked.as_ref()
    }

    /// Takes the next line if nothing can have been added to it, and `read` knows it. That spares
    /// the lines of a large table the search for markup.
    pub fn next_plain<T>(
        &mut self,
        read: impl FnOnce(&'a str) -> Option<T>,
    ) -> Option<(Line<'a>, T)> {
        if self.peeked.is_some()
            || !self.markup.prefix.is_empty()
            || self.markup.delimiter.is_some()
        {
            return None;
        }
        let (line, rest) = self.split()?;
        let text = line.trim_ascii_end();
        let is_plain = text.bytes().next().is_none_or(|first| first.is_ascii_alphanumeric())
            && !text.ends_with(|last: char| last.is_ascii_control())
            && text.is_ascii()
            && memchr::memchr3(b'\t', b'`', b'}', text.as_bytes()).is_none();
        let value = is_plain.then(|| read(text))??;
        (self.rest, self.number) = (rest, self.number + 1);
        Some((
            Line {
                number: self.number,
                text: text.into(),
                prefix: "",
                has_fence: false,
                is_quoted: false,
            },
            value,
        ))
    }

    fn split(&self) -> Option<(&'a str, &'a str)> {
        match memchr::memchr(self.end, self.rest.as_bytes()) {
            Some(at) => self.rest.get(..at).zip(self.rest.get(at + 1..)),
            None => (!self.rest.is_empty()).then_some((self.rest, "")),
        }
    }
}

impl<'a> Iterator for Lines<'a> {
    type Item = Line<'a>;

    fn next(&mut self) -> Option<Line<'a>> {
        self.peeked.take().or_else(|| {
            let (line, rest) = self.split()?;
            (self.rest, self.number) = (rest, self.number + 1);
            Some(self.markup.remove(self.number, line))
        })
    }
}

/// Undoes what pasting does to single characters, and removes the NUL characters of a terminal recording.
pub(super) fn cleaned(text: &str) -> Cow<'_, str> {
    if text.is_ascii() && memchr::memchr2(0x1b, 0, text.as_bytes()).is_none() {
        return text.into();
    }
    let plain = paste::without_escapes(text).replace('\0', "");
    paste::with_typed_characters(&plain).into_owned().into()
}

pub(super) fn with_plain_spaces(text: &str) -> Cow<'_, str> {
    match text.is_ascii() {
        true => text.into(),
        false => text.replace(|ch: char| !ch.is_ascii() && ch.is_whitespace(), " ").into(),
    }
}

/// How the current table was altered. Its first line shows that.
#[derive(Default)]
struct Markup {
    /// The punctuation of each word of the prefix, which stays the same while times change.
    prefix: Vec<String>,
    /// The delimiter of a Markdown, Jira, CSV or TSV table, and its number of cells.
    delimiter: Option<(char, usize)>,
}

impl Markup {
    fn remove<'a>(&mut self, number: u32, line: &'a str) -> Line<'a> {
        let end = line.get(line.trim_end().len()..).unwrap_or_default();
        let is_quoted = line.starts_with('>');
        let paste::Line { text, has_fence } = paste::Line::of(trimmed(line));
        let line = text.trim();
        if let Some(prefix) = prefix_of_table(line) {
            self.prefix = prefix.split_whitespace().map(punctuation).collect();
        }
        let (prefix, text) = line.split_at(self.prefix_length(line));
        let text = self.with_tabs(text.trim_start(), end.matches('\t').count());
        if has_fence {
            self.delimiter = None;
        }
        Line { number, text, prefix, has_fence, is_quoted }
    }

    fn prefix_length(&self, line: &str) -> usize {
        let (mut words, mut end) = (words(line), 0);
        for expected in &self.prefix {
            match words.next() {
                Some((start, word)) if punctuation(word) == *expected => end = start + word.len(),
                _ => return 0,
            }
        }
        end
    }

    /// Writes the cells of a row between tabs. `end_tabs` have been trimmed from its end.
    fn with_tabs<'a>(&mut self, line: &'a str, end_tabs: usize) -> Cow<'a, str> {
        if let Some((delimiter, count, header)) = delimited_header(line) {
            self.delimiter = Some((delimiter, count));
            return header.into();
        }
        self.delimiter.take_if(|_| is_tool_output(line));
        let Some((delimiter, count)) = self.delimiter.filter(|_| !line.is_empty()) else {
            return line.into();
        };
        if line.chars().all(|ch| "-:|+= ─┼├┤└┘┴".contains(ch)) {
            return "-".into();
        }
        let mut row = cells(line, delimiter);
        if delimiter == '\t' && row.len() + end_tabs >= count && row.len() < count {
            row.resize(count, "-".to_owned());
        }
        // A spreadsheet pads each row to the widest one.
        while row.len() > count && row.pop_if(|cell| cell == "-").is_some() {}
        let has_number = row.iter().any(|cell| whole_number(cell).is_some());
        match row.len() {
            _ if row.iter().all(|cell| cell == "-") => "".into(),
            cells if cells == count => row.join("\t").into(),
            cells
                if delimiter != '\t'
                    && has_number
                    && cells >= 3
                    && (cells > count || !line.contains(": ")) =>
            {
                UNREAD_ROW.into()
            }
            _ => line.into(),
        }
    }
}

/// Stands for a line in a table that could not be read. It may be any text, such as a password.
pub(super) const UNREAD_ROW: &str = "[…]";

/// The line without indentation and the marks of a quotation.
fn trimmed(line: &str) -> &str {
    let is_blank =
        |ch: char| ch.is_whitespace() || matches!(ch, '\u{feff}' | '\u{200b}' | '\u{1a}');
    line.trim_start_matches(|ch| is_blank(ch) || ch == '>').trim_end_matches(is_blank)
}

/// What precedes the start of a tool's output in the line: nothing, or a prefix with punctuation.
fn prefix_of_table(line: &str) -> Option<&str> {
    static STARTS: LazyLock<Option<AhoCorasick>> = LazyLock::new(|| {
        let starts = "GROUP TOPIC Group Topic: CONSUMER-ID COORDINATOR BROKER Warning: Consumer \
                      Error: Metadata kafka-consumer-groups PARTITION CURRENT-OFFSET \
                      LOG-END-OFFSET LAG HOST CLIENT-ID NodeId";
        AhoCorasick::new(starts.split(' ')).ok()
    });
    if line.starts_with("GROUP  ")
        || Header::parse(line).is_some_and(|header| header.layout().is_some())
    {
        return Some("");
    }
    let mut starts = STARTS.as_ref()?.find_iter(line).take(STARTS_TRIED);
    let prefix = starts.find_map(|start| {
        let (prefix, rest) = line.split_at_checked(start.start())?;
        let is_word = prefix.is_empty() || prefix.ends_with(char::is_whitespace);
        if is_word && is_tool_output(rest) {
            return Some(prefix);
        }
        // These could be any text, so only an unmistakable prefix counts.
        let prefix = log_prefix(prefix)?;
        let rest = line.get(prefix.len()..)?.trim_start();
        (rpk::group_id(rest).is_some() || lines::is_command(rest)).then_some(prefix)
    })?;
    let is_markup = prefix.contains(|ch: char| ch.is_ascii_punctuation()) && prefix.trim() != "|";
    (prefix.is_empty() || is_markup && delimited_header(line).is_none()).then_some(prefix)
}

fn is_tool_output(line: &str) -> bool {
    Header::parse(line).is_some_and(|header| header.layout().is_some())
        || Fields::parse(line).is_some_and(|fields| fields.is_whole())
        || quorum::is_header(line)
        || lines::remark(line).is_some()
        || lines::failure(line).is_some()
        || Metadata::parse(line) == Some(Metadata::Start)
        || delimited_header(line).is_some()
}

/// The start of the text up to a time, or to the bar after a container's name.
fn log_prefix(text: &str) -> Option<&str> {
    let is_end = |word: &str| word == "|" || word.matches(':').count() >= 2 && !word.contains('/');
    let (start, word) = words(text).take(4).filter(|(_, word)| is_end(word)).last()?;
    text.get(..start + word.len()).filter(|prefix| !prefix.starts_with('|'))
}

fn punctuation(word: &str) -> String {
    word.chars().filter(|ch| !ch.is_alphanumeric()).collect()
}

/// The delimiter, the number of cells, and the headings as the tool spells them, between tabs.
fn delimited_header(line: &str) -> Option<(char, usize, String)> {
    let name = line.trim_start_matches(['|', '│', '"', '*', '`', ' ']);
    let is_first = |first: &&str| {
        name.get(..first.len()).is_some_and(|start| start.eq_ignore_ascii_case(first))
    };
    FIRST_HEADINGS.into_iter().find(is_first)?;
    let delimiter = name
        .chars()
        .find(|ch| matches!(ch, '|' | '│' | ',' | ';'))
        .or(name.contains('\t').then_some('\t'))?;
    let mut headings = cells(&line.replace("||", "|"), delimiter);
    while headings.pop_if(|name| name == "-").is_some() {}
    // The tool itself separates the quorum's columns with tabs.
    if let header = headings.join("\t")
        && quorum::is_header(&header)
    {
        return (delimiter != '\t').then_some((delimiter, headings.len(), header));
    }
    headings.iter_mut().for_each(|name| *name = name.to_uppercase());
    if delimiter == '\t' && headings.iter().any(|name| name == "-" || name.contains("  ")) {
        return None;
    }
    for heading in headings.iter_mut().filter(|name| !name.ends_with("(ID)")) {
        *heading = heading.replace([' ', '_'], "-");
    }
    let header = headings.join("\t");
    // The reader names a table of Markdown or Jira that it cannot use. A narrow one is the ticket's own.
    let is_table =
        Header::parse(&header)?.layout().is_some() || delimiter == '|' && headings.len() > 3;
    is_table.then_some((delimiter, headings.len(), header))
}

/// How a header can start. Every line is tested, so this comes before its cells are split.
const FIRST_HEADINGS: [&str; 18] = [
    "GROUP",
    "TOPIC",
    "CONSUMER",
    "COORDINATOR",
    "BROKER",
    "PARTITION",
    "CURRENT",
    "LOG",
    "LAG",
    "LEADER",
    "HOST",
    "CLIENT",
    "CLUSTER",
    "MEMBER",
    "STATE",
    "ASSIGNMENT",
    "NodeId",
    "#",
];
/// Bounds the work for a long line.
const STARTS_TRIED: usize = 4;
