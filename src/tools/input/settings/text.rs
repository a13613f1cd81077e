//! Reads properties, environment files, Dockerfiles and command lines, and finds the YAML among them.

use orrery_model::base::cast::u64_of;

use super::{Found, Problem, json, keys};
use crate::log::{DUMP_HEADER, is_dumped};
use crate::paste::two_cells;

impl Found {
    /// Reads a text that starts at line `first` of the file.
    pub(super) fn read_text(&mut self, text: &str, first: u64, is_log: bool) {
        let start = text.lines().find(|line| !line.trim().is_empty() && !is_comment(line));
        let start = start.unwrap_or_default().trim_start();
        let is_json = json::is_json(text);
        let mut error = None;
        if !is_log && (is_json || is_yaml(start)) {
            let yaml = if is_json { json::as_yaml(text) } else { text.into() };
            error = self.read_yaml(&yaml, first).err();
            if error.is_none() || self.has_stopped() {
                return;
            }
        }
        let lines: Vec<_> = text.lines().collect();
        let (mut index, mut follows_header) = (0, false);
        while let Some(rest @ [line, ..]) = lines.get(index..) {
            let number = first + u64_of(index);
            follows_header |= line.contains(DUMP_HEADER);
            index += match yaml_block(rest) {
                _ if self.has_stopped() => return,
                _ if is_dumped(line, follows_header) => {
                    self.read_lines.insert(number);
                    1
                }
                [] => self.read_property(rest, number, is_log),
                block => self.read_block(block, number),
            };
        }
        // Part of a damaged document would give its keys other owners.
        if let Some(line) =
            error.filter(|_| is_json && text.lines().any(|line| keys::named_in(line).is_some()))
        {
            self.refuse(Problem::Syntax, line);
        }
    }

    /// Reads YAML that was pasted among other text. Returns its number of lines.
    fn read_block(&mut self, block: &[&str], first: u64) -> usize {
        let text = block.join("\n");
        if !keys::may_have_setting(&text) {
            return block.len();
        }
        let Err(line) = self.read_yaml(&text, first) else {
            return block.len();
        };
        let mut keyed = block.iter().filter(|line| !line.trim().is_empty() && !is_comment(line));
        if keyed.all(|line| !line.trim_end().ends_with(':')) {
            for (number, line) in (first..).zip(block) {
                self.read_property(&[line], number, true);
            }
        } else if block.iter().any(|line| keys::named_in(line).is_some() || line.contains("kafka"))
        {
            self.refuse(Problem::Syntax, line);
        }
        block.len()
    }

    /// Reads the first line, with those that continue it. Returns their number.
    fn read_property(&mut self, lines: &[&str], first: u64, is_log: bool) -> usize {
        if lines.first().is_some_and(|line| is_comment(line)) {
            // Spring Boot's separator of documents.
            self.document += u32::from(lines.first().is_some_and(|line| line.trim_end() == "#---"));
            return 1;
        }
        let is_continued = |line: &&&str| line.ends_with('\\') && !line.ends_with("\\\\");
        let mut count = (lines.iter().take_while(is_continued).count() + 1).min(lines.len());
        // A formatter breaks a calculation before its operator.
        let goes_on =
            |line: &&str| ["* ", "+ ", "/ "].iter().any(|mark| line.trim_start().starts_with(mark));
        count += usize::from(!is_log && lines.get(count).is_some_and(goes_on));
        let parts = lines.iter().take(count).map(|line| line.trim_start().trim_end_matches('\\'));
        let joined: String = parts.clone().collect();
        if !keys::may_have_setting(&joined) && !keys::may_have_marker(&joined) {
            return count;
        }
        let line = joined.trim_start_matches("- ");
        let (command, rest) = line.split_once(' ').unwrap_or_default();
        let declares = ["ENV", "export", "set", "ARG"].contains(&command);
        let pair = pair(if declares { rest.trim_start() } else { line });
        // A log message can start with `groupId=` too.
        let pair = pair.filter(|(key, _)| !is_log || key.contains(['.', '_', '-']));
        if let Some((key, value)) = pair.filter(|_| !declares || !rest.contains('=')) {
            self.read_lines.extend((first..).take(count));
            self.add(key, Some(value), first, true);
        }
        if declares || !is_log {
            let mut follows_option = false;
            for (number, part) in (first..).zip(parts) {
                self.read_words(part, number, declares, &mut follows_option);
            }
        }
        count
    }

    /// Reads `-Dkey=value`, `--key=value`, `--key value` and `-e KEY=value`, and with `declares` any `KEY=value`.
    fn read_words(&mut self, text: &str, line: u64, declares: bool, follows_option: &mut bool) {
        let words = text.split([' ', '\t', '"', '\'', '[', ']']).filter(|word| !word.is_empty());
        let mut words = words.peekable();
        while let Some(word) = words.next() {
            let option = word.strip_prefix("--").or(word.strip_prefix("-D"));
            let is_declared =
                std::mem::replace(follows_option, word.starts_with('-') && word.len() > 1)
                    || declares;
            let Some(text) = option.or(is_declared.then_some(word)) else {
                continue;
            };
            let next = words.peek().copied().filter(|next| !next.starts_with('-'));
            match text.split_once('=') {
                // The value is in quotes.
                Some((key, "")) => self.add(key, next.or(Some("")), line, true),
                Some((key, value)) => self.add(key, Some(value), line, true),
                None if option.is_some() && next.is_some() => self.add(text, next, line, true),
                None => {}
            }
        }
    }
}

/// `key=value`, `key: value` or `key value`.
fn pair(line: &str) -> Option<(&str, &str)> {
    let (key, value) = two_cells(line).or(line.split_once(['=', ':'])).or_else(|| {
        let (key, value) = line.trim_end().split_once([' ', '\t'])?;
        (!value.trim_start().contains(' ')).then_some((key, value))
    })?;
    Some((key.trim(), value)).filter(|(key, _)| is_key(key) && !key.starts_with('-'))
}

fn is_key(text: &str) -> bool {
    let is_allowed = |ch: char| ch.is_alphanumeric() || "._-[]\"'%/<".contains(ch);
    text.contains(|ch: char| ch.is_alphabetic() || ch == '<') && text.chars().all(is_allowed)
}

/// The key of `key=value`, `key: value` or `key:`, also in JSON.
pub(super) fn key_of_pair(line: &str) -> Option<&str> {
    let line = line.trim().trim_start_matches(['{', '-', ' ']);
    let line = ["export ", "ENV "].iter().find_map(|word| line.strip_prefix(word)).unwrap_or(line);
    let (key, value) = line.split_at(line.find(['=', ':'])?);
    let has_value = match value.split_at_checked(1)? {
        // Base64 ends in equals signs.
        ("=", value) => !value.trim_start_matches('=').is_empty(),
        (_, value) => value.is_empty() || value.starts_with(' ') || key.ends_with('"'),
    };
    Some(key.trim_end()).filter(|key| has_value && is_key(key))
}

pub(super) fn is_comment(line: &str) -> bool {
    ["#", "!", "//"].iter().any(|mark| line.trim_start().starts_with(mark))
}

/// Whether the line can start a YAML document.
fn is_yaml(line: &str) -> bool {
    let line = line.trim();
    let item = line.trim_start_matches("- ");
    let is_entry = item.split_once(':').is_some_and(|(key, value)| {
        is_key(key) && (value.is_empty() || value.starts_with([' ', '\t']))
    });
    is_entry || line == "---" || line.starts_with("{{")
}

/// The lines at the start that are YAML: entries, and whatever is indented below them.
fn yaml_block<'l, 't>(lines: &'l [&'t str]) -> &'l [&'t str] {
    let indent = |line: &str| line.len() - line.trim_start().len();
    let Some(first) = lines.first().filter(|line| is_yaml(line)) else {
        return &[];
    };
    let belongs = |line: &&&str| {
        line.trim().is_empty()
            || line.trim_start().starts_with('#')
            || indent(line) > indent(first)
            || indent(line) == indent(first)
                && (is_yaml(line) || line.trim_start().starts_with("- "))
    };
    lines.split_at(lines.iter().take_while(belongs).count()).0
}
