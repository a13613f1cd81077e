//! Recognizes the lines around tables: commands, prompts, log messages and the tools' remarks.

use std::sync::LazyLock;

use memchr::memmem::Finder;

use super::group::REBALANCING;
use super::header::Header;
use super::kcat::Metadata;
use super::pasted::{self, cleaned};
use super::rpk::{self, Summary};
use super::topic::Fields;
use crate::log::Timestamp;
use crate::paste::is_jira_block;
use crate::settings::is_settings;
use crate::text::is_notice;

/// Whether the text contains output of Kafka's admin tools, rpk or kcat, valid or not.
#[must_use]
pub fn is_table(text: &str) -> bool {
    if is_json(text) {
        return false;
    }
    let head = text.get(..text.floor_char_boundary(HEAD_BYTES));
    let head = cleaned(head.unwrap_or_default());
    let mut follows_group_id = false;
    pasted::lines(&head).any(|line| {
        let line = &*line.text;
        let may_be_summary =
            std::mem::replace(&mut follows_group_id, rpk::group_id(line).is_some());
        Header::parse(line).is_some()
            || Fields::parse(line).is_some_and(|fields| fields.is_table())
            || super::quorum::is_header(line)
            || super::quorum::is_status(line)
            || remark(line).is_some()
            || failure(line).is_some()
            || may_be_summary && matches!(Summary::parse(line), Some(Summary::Coordinator(_)))
            || matches!(Metadata::parse(line), Some(Metadata::Start | Metadata::Topic { .. }))
            || is_command(line) && Command::parse(line).is_list
    })
}

/// Whether the text starts as a JSON object does, and not as a block of Jira.
#[must_use]
pub fn is_json(text: &str) -> bool {
    let text = text.trim_start();
    text.starts_with('{') && !is_jira_block(text)
}

/// Whether the text is taken for the output of `--list`. That has no header, so its file must be
/// named like a list, or be stdin.
#[must_use]
pub fn is_group_list(name: &str, text: &str) -> bool {
    (is_list_name(name) || name == "-") && !name.ends_with(".json") && looks_like_list(name, text)
}

pub(super) fn looks_like_list(name: &str, text: &str) -> bool {
    if is_json(text) {
        return false;
    }
    let lines = pasted::lines(text).map(|line| line.text);
    let lines = lines.filter(|line| !line.is_empty() && !is_noise(line));
    let lines: Vec<_> = lines.take(LIST_LINES_CHECKED).collect();
    let lines = Vec::from_iter(lines.iter().map(|line| &**line));
    are_group_ids(&lines, is_list_name(name)) && !is_settings(lines)
}

pub(super) fn is_list_name(path: &str) -> bool {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path).to_lowercase();
    name.contains("list") || name.contains("group")
}

/// Whether the line is prose or an error message, such as a shell prints in place of a list.
pub(super) fn is_sentence(line: &str) -> bool {
    line.contains(": ")
        || is_settings([line])
        || line.ends_with([':', '.', '?'])
        || matches!(line, "Killed" | "Terminated" | "^C")
}

/// Tells ids from prose, and from rows: most are one word, and few have sentence punctuation.
pub(super) fn are_group_ids(lines: &[&str], may_be_short: bool) -> bool {
    let is_id = |line: &&str| {
        line.chars().all(|ch| ch.is_alphanumeric() || " -_.:@/$#+{}".contains(ch))
            && !is_sentence(line)
            && !line.contains("  ")
            && line.split(' ').count() <= 4
    };
    let phrases = lines.iter().filter(|line| line.contains(' ')).count();
    lines.len() >= if may_be_short { 1 } else { 3 }
        && phrases * 3 <= lines.len()
        && lines.iter().filter(|line| !is_id(line)).count() * 4 <= lines.len()
}

/// Whether a line next to the rows of a table is a comment, and not a damaged or omitted row.
/// `row_start` is the first word of the row above.
pub(super) fn is_comment(line: &str, row_start: &str) -> bool {
    let words: Vec<_> = line.split_whitespace().take(4).collect();
    let is_number = |word: &&str| word.parse::<u64>().is_ok();
    let is_text = words.len() >= 3
        || line.ends_with(['.', '?', '!', ':'])
        || line.chars().any(|ch| ch > '\u{2e80}');
    is_text
        && words.first() != Some(&row_start)
        && !words.iter().any(is_number)
        && !["  ", "\t", "|", ", -", "...", "…", "Topic:"].iter().any(|mark| line.contains(mark))
}

/// The time in milliseconds of a log's prefix, of the output of `date`, or of the title of `watch`.
pub(super) fn time(line: &str) -> Option<i64> {
    let words: Vec<_> = line.split_whitespace().collect();
    let words = match words.first() {
        None => return None,
        Some(&"Every") => words.get(words.len().saturating_sub(5)..)?,
        _ => words.get(..).filter(|words| words.len() <= 7)?,
    };
    // `date` prints the year last.
    let reordered = match words {
        [_, month, day, time @ .., year] if year.len() == 4 => {
            Some(format!("{month} {day} {year} {}", time.join(" ")))
        }
        _ => None,
    };
    let dated = |text: &str| Timestamp::find(text).filter(|time| time.has_date);
    let time = dated(&words.join(" ")).or_else(|| dated(&reordered?));
    time.map(|time| time.ms).or_else(|| super::date::parse(words))
}

/// The group and state of a sentence that the tool prints above a table.
pub(super) fn remark(line: &str) -> Option<(&str, &'static str)> {
    let rest = line
        .trim_start_matches("Warning: ")
        .strip_prefix("Consumer group '")
        .or_else(|| line.strip_prefix("Error: Streams group '"))?;
    [("' has no active members.", "Empty"), ("' is rebalancing.", REBALANCING)]
        .into_iter()
        .find_map(|(end, state)| Some((rest.strip_suffix(end)?, state)))
}

/// The fixed start of a tool's error message.
pub(super) fn failure(line: &str) -> Option<&'static str> {
    let starts = [
        COMMAND_FAILED,
        "Error while executing topic command",
        "Error while executing groups command",
        "Error: Executing streams group command failed",
        "Error: Streams group ",
        "Error: Consumer group ",
        "Error: The consumer group ",
    ];
    starts.map(str::trim_end).into_iter().find(|start| line.starts_with(start))
}

/// The broker and its address, from an error such as `… on HOST:PORT (id: 2 rack: null): Timed out waiting for a node assignment`.
pub(super) fn unreachable(error: &str) -> Option<(u32, String)> {
    let (start, rest) = error.split_once(" (id: ")?;
    let (id, address) = (rest.split(' ').next()?.parse().ok()?, start.rsplit(' ').next()?);
    error.contains("TimeoutException").then(|| (id, address.to_owned()))
}

/// Whether the line is a message of the JVM, a logger or kubectl, or a rule.
pub(super) fn is_noise(line: &str) -> bool {
    let starts = [
        "Note: ",
        "SLF4J",
        "[sudo] ",
        "Connection to ",
        "Shared connection to ",
        "log4j:",
        "Picked up ",
        "OpenJDK ",
        "WARNING: ",
        "Caused by: ",
    ];
    let is_level = |word: &str| ["TRACE", "DEBUG", "INFO", "WARN", "ERROR"].contains(&word);
    starts.iter().any(|start| line.starts_with(start))
        || is_notice(line.as_bytes())
        || line.contains(':') && line.split([' ', '[', ']']).any(is_level)
        || line.contains("Exception: ")
        || line.contains("s][warning][")
        || is_timing(line)
        || line.starts_with("at ") && line.contains('(')
        || line.chars().all(|ch| "-=_* ".contains(ch))
}

/// Whether the line is output of the shell's `time`.
fn is_timing(line: &str) -> bool {
    line.split_once(char::is_whitespace).is_some_and(|(name, time)| {
        ["real", "user", "sys"].contains(&name)
            && time.ends_with('s')
            && time.trim_start().starts_with(|ch: char| ch.is_ascii_digit())
    })
}

/// Whether a line of a list is a class name such as Scala's `com.acme.Job$`, and not a prompt.
pub(super) fn is_class_name(line: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty() && name.chars().all(|ch| ch.is_alphanumeric() || "._".contains(ch))
    };
    line.strip_suffix('$').is_some_and(is_name)
}

/// Whether the line starts with a shell's prompt, such as `[me@host kafka]$` or `PS C:\>`.
pub(crate) fn is_prompt(line: &str) -> bool {
    let is_end = |word: &str| word.ends_with(['$', '#', '%', '>', '❯', '➜']);
    line.split_whitespace().take(4).any(is_end)
}

pub(super) fn is_command(line: &str) -> bool {
    // Every row is tested, and `str::contains` prepares its search at each call.
    static KAFKA: LazyLock<Finder<'_>> = LazyLock::new(|| Finder::new("kafka-"));
    let is_tool = |start: usize| {
        let name = line.get(start + KAFKA.needle().len()..).unwrap_or_default();
        name.starts_with("consumer-groups") || name.starts_with("topics")
    };
    KAFKA.find_iter(line.as_bytes()).any(is_tool) && (line.contains(" --") || is_continued(line))
}

/// Whether a command goes on in the next line, in a POSIX shell, cmd or PowerShell.
pub(super) fn is_continued(line: &str) -> bool {
    [" \\", " ^", " `"].iter().any(|end| line.ends_with(end))
}

/// What a pasted command says about the output below it.
#[derive(Default)]
pub(super) struct Command {
    /// Whether it is `kafka-consumer-groups --list`.
    pub is_list: bool,
    pub is_all_groups: bool,
    /// Whether a pipe or an option may have removed groups.
    pub is_filtered: bool,
    pub group: Option<String>,
}

impl Command {
    pub fn parse(line: &str) -> Self {
        let arguments = line.split_once("kafka-consumer-groups").map(|(_, rest)| rest);
        let Some(arguments) = arguments else {
            let filters = line
                .split_once("rpk group list")
                .or_else(|| line.split_once("kafka-groups"))
                .map_or("", |(_, rest)| rest);
            return Self {
                is_filtered: ["|", " -s", " --s", " --consumer", " --group-type", " --protocol"]
                    .iter()
                    .any(|mark| filters.contains(mark)),
                ..Self::default()
            };
        };
        let has = |option| arguments.split_whitespace().any(|word| word == option);
        let has_value = |option| value_of(arguments, option).is_some();
        Self {
            is_list: has("--list"),
            is_all_groups: has("--all-groups"),
            is_filtered: arguments.contains('|') || has_value("--state") || has_value("--type"),
            group: value_of(arguments, "--group")
                .filter(|id| !id.starts_with('$'))
                .map(str::to_owned),
        }
    }

    /// A command with the same meaning, without addresses and credentials.
    pub fn reduced(&self) -> String {
        if !self.is_list && !self.is_all_groups && !self.is_filtered && self.group.is_none() {
            return "$".to_owned();
        }
        let mode = if self.is_list { "--list" } else { "--describe" };
        let groups = match &self.group {
            Some(id) => format!(" --group \"{id}\""),
            None if self.is_all_groups => " --all-groups".to_owned(),
            None => String::new(),
        };
        let filter = if self.is_filtered { " | …" } else { "" };
        format!("$ kafka-consumer-groups {mode}{groups}{filter}")
    }
}

fn value_of<'a>(arguments: &'a str, option: &str) -> Option<&'a str> {
    let rest = arguments.split_once(option)?.1.strip_prefix([' ', '='])?.trim_start();
    let quoted =
        ['"', '\''].into_iter().find_map(|quote| rest.strip_prefix(quote)?.split(quote).next());
    let word = rest.split_whitespace().next();
    quoted.or(word.filter(|word| !word.starts_with('-') && !word.contains('>')))
}

pub(super) const COMMAND_FAILED: &str = "Error: Executing consumer group command failed";
/// How much of a text is searched for its first table.
const HEAD_BYTES: usize = 1 << 20;
const LIST_LINES_CHECKED: usize = 200;
