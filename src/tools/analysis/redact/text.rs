//! Redacts the names within message arguments, file paths and JSON paths.
//!
//! Message arguments are filtered by an allowlist: numbers and keywords stay, known names get their
//! pseudonym, and anything else is hidden because it may be an unknown name.
#![expect(clippy::disallowed_fields, reason = "redaction replaces the names in arguments")]

use orrery_model::base::json;
use orrery_model::base::messages::{Arg, Message};
use orrery_model::protocol::version::Behaviour;

use super::{HIDDEN, Redaction};
use crate::problem::NO_BROKER;
use crate::volume::LAYOUT;

impl Redaction {
    pub(crate) fn message(&self, message: &mut Message) {
        for (name, value) in &mut message.args {
            match value {
                // A group can have the name that stands for no broker.
                Arg::Text(text)
                    if text == NO_BROKER && ["group", "topic", "transaction"].contains(name) =>
                {
                    *text = self.name(text)
                }
                Arg::Text(text) if SAFE_ARGS.contains(name) || text == NO_BROKER => {}
                Arg::Text(_) if name.parse::<Behaviour>().is_ok() => {}
                Arg::Text(text) if EXCERPT_ARGS.contains(name) => HIDDEN.clone_into(text),
                Arg::Text(text) if *name == "field" => *text = self.member(text),
                Arg::Text(text) if FILE_ARGS.contains(name) => *text = self.file(text),
                Arg::Text(text) => *text = self.list(text),
                Arg::Messages(sentences) => {
                    for inner in sentences {
                        self.message(inner);
                    }
                }
                Arg::Count(_) => {}
            }
        }
    }

    /// Redacts a file name or a path relative to `__cluster`.
    pub(crate) fn file(&self, path: &str) -> String {
        if path.is_empty() || LAYOUT.files.contains(&path) || LAYOUT.folders.contains(&path) {
            return path.to_owned();
        }
        let below = path.split_once('/');
        let (folder, name) =
            below.filter(|(folder, _)| LAYOUT.folders.contains(folder)).unwrap_or(("", path));
        let mut endings = LAYOUT.endings.iter();
        let cut = endings.find_map(|ending| Some((name.strip_suffix(ending)?, *ending)));
        let (stem, ending) = cut.unwrap_or((name, ""));
        let shown = match self.pseudonyms.get(stem) {
            Some(pseudonym) => pseudonym.to_string(),
            None => {
                let parts = stem.split('/').map(|part| self.path_component(part));
                parts.collect::<Vec<_>>().join("/")
            }
        };
        let slash = if folder.is_empty() { "" } else { "/" };
        format!("{folder}{slash}{shown}{ending}")
    }

    /// Redacts one component of a slot, marker or per-broker path.
    fn path_component(&self, part: &str) -> String {
        let slot = part.strip_prefix("slot-").unwrap_or(part);
        let of_broker = ["from-", "to-"].into_iter();
        let mut of_broker =
            of_broker.filter_map(|prefix| Some((prefix, part.strip_prefix(prefix)?)));
        match of_broker.next() {
            _ if is_number(slot) => part.to_owned(),
            Some((prefix, broker)) => format!("{prefix}{}", self.name(broker)),
            None => self.name(part),
        }
    }

    /// Redacts a JSON path. A path into a rejected file may contain unknown names.
    pub(super) fn path(&self, path: &str) -> String {
        let (mut out, mut rest) = ("$".to_owned(), path.strip_prefix('$').unwrap_or(path));
        while !rest.is_empty() {
            if let Some((name, after)) = split_quoted_key(rest) {
                out.extend(["[\"", &self.member(&name), "\"]"]);
                rest = after;
            } else if let Some((index, after)) = between(rest, "[", "]") {
                out.extend(["[", index, "]"]);
                rest = after;
            } else {
                let steps = rest.strip_prefix('.').unwrap_or(rest);
                let end = steps.find(['.', '[']).unwrap_or(steps.len());
                let (name, after) = steps.split_at(end);
                out.extend([".", &self.member(name)]);
                rest = after;
            }
        }
        out
    }

    /// Redacts an object key: a kaas field, a name, or `topic/partition`.
    fn member(&self, name: &str) -> String {
        if FIELDS.contains(&name) {
            return name.to_owned();
        }
        match (self.pseudonyms.get(name), name.rsplit_once('/')) {
            (Some(pseudonym), _) => pseudonym.to_string(),
            (None, Some((topic, partition))) => {
                let partition = if is_number(partition) { partition } else { HIDDEN };
                format!("{}/{partition}", self.name(topic))
            }
            (None, None) => HIDDEN.to_owned(),
        }
    }

    /// Redacts a name or a comma-separated list. Items may be quoted or followed by a number.
    pub(super) fn list(&self, text: &str) -> String {
        if text == NO_BROKER {
            return text.to_owned();
        }
        if text.is_empty() || self.pseudonyms.get(text).is_some() {
            return self.name(text);
        }
        let items = text.split(", ").map(|item| self.item(item));
        items.collect::<Vec<_>>().join(", ")
    }

    fn item(&self, item: &str) -> String {
        let unquoted = item.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        let counted = item.rsplit_once([' ', '=']).filter(|(_, count)| is_number(count));
        match (unquoted, counted) {
            _ if self.pseudonyms.get(item).is_some() => self.name(item),
            (Some(name), _) => format!("\"{}\"", self.name(name)),
            (None, Some((name, count))) => {
                let ch = item.get(name.len()..=name.len()).unwrap_or_default();
                format!("{}{ch}{count}", self.member(name))
            }
            _ if item.starts_with('$') => self.path(item),
            _ => self.member(item),
        }
    }
}

/// Hides the names in a message that is not about a volume, and so has no pseudonyms.
pub fn hide_names(message: &mut Message) {
    for (name, value) in &mut message.args {
        match value {
            Arg::Text(text) if *name == "hint" => text.clear(),
            Arg::Text(text) if ["assignor", "file", "items", "member", "topic"].contains(name) => {
                HIDDEN.clone_into(text);
            }
            Arg::Messages(inner) if *name == "hint" => inner.clear(),
            Arg::Messages(inner) => inner.iter_mut().for_each(hide_names),
            Arg::Text(_) | Arg::Count(_) => {}
        }
    }
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Option<(&'a str, &'a str)> {
    text.strip_prefix(start)?.split_once(end)
}

/// Splits a leading `["key"]` from a JSON path and unescapes the key.
fn split_quoted_key(path: &str) -> Option<(String, &str)> {
    let text = path.strip_prefix('[')?;
    let mut is_escaped = false;
    let end = text.char_indices().skip(1).find(|(_, ch)| {
        let ends = *ch == '"' && !is_escaped;
        is_escaped = *ch == '\\' && !is_escaped;
        ends
    });
    let (name, after) = text.split_at_checked(end?.0 + 1)?;
    let name = json::parse(name).ok()?.as_str()?.to_owned();
    Some((name, after.strip_prefix(']')?))
}

/// Also accepts `PID-EPOCH`, the name of a marker file.
fn is_number(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|ch| ch.is_ascii_digit() || ch == '-')
}

/// Message arguments that quote file content or the volume's location.
const EXCERPT_ARGS: [&str; 3] = ["codes", "found", "root"];
/// Message arguments that are file names or paths.
const FILE_ARGS: [&str; 3] = ["blockfile", "path", "target"];
/// Message arguments that hold only numbers or keywords.
const SAFE_ARGS: &[&str] = &[
    "age",
    "assignment",
    "block",
    "code",
    "comes",
    "epoch",
    "groups",
    "health",
    "high",
    "limit",
    "low",
    "metric",
    "missing",
    "number",
    "offsets",
    "oldest",
    "present",
    "producer",
    "reason",
    "rule",
    "stamp",
    "state",
    "suffix",
    "tag",
    "time",
    "timeout",
    "unit",
    "variant",
    "version",
    "which",
];
/// JSON field names used by kaas.
pub(super) const FIELDS: [&str; 37] = [
    "assignmentVersion",
    "assignment_version",
    "broker",
    "brokers",
    "commit",
    "consumerGroups",
    "controller",
    "controllerEpoch",
    "controller_epoch",
    "coordinatorEpoch",
    "epoch",
    "fence",
    "generatedAt",
    "groupId",
    "groups",
    "health",
    "id",
    "lastEpoch",
    "lastPid",
    "lastSeen",
    "markersSentMs",
    "metadata",
    "nextBlock",
    "offsets",
    "ongoingSinceMs",
    "partition",
    "partitions",
    "pending",
    "pid",
    "producerEpoch",
    "producerId",
    "role",
    "state",
    "topic",
    "transactionTimeoutMs",
    "transactionalId",
    "txnSeq",
];
