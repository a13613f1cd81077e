//! Replaces names in results with pseudonyms, so that the results can be shared.
//!
//! Redaction runs after the analysis, because a renamed group would hash to another coordinator.
//! Message arguments are filtered by an allowlist: numbers and keywords stay, known names get their
//! pseudonym, and anything else is hidden because it may be an unknown name.

mod assigned;
mod explained;
mod names;
mod planned;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use orrery_model::base::json;
use orrery_model::base::messages::{Arg, Message};
use orrery_model::base::pseudonyms::Pseudonyms;
use orrery_model::kaas::movement::{Handover, Move};

pub use self::assigned::redact_assignments;
use crate::arguments::ArgumentError;
use crate::plan::{Load, Rollout};
use crate::volume::report::{GroupReport, LazyReport, Report};
use crate::volume::{Finding, LAYOUT, NO_BROKER, Precondition, Volume};

/// A consistent mapping from names to pseudonyms such as `group-1`, `topic-3` and `broker-2`.
#[derive(Default)]
pub struct Redaction {
    pseudonyms: Pseudonyms,
}

impl Redaction {
    /// Assigns pseudonyms to all names in these volumes, numbered in name order.
    #[must_use]
    pub fn of(volumes: &[&Volume]) -> Self {
        let mut all = Self::default();
        let volumes = || volumes.iter().copied();
        all.add("broker", volumes().flat_map(names::brokers));
        all.add("group", volumes().flat_map(names::groups));
        all.add("topic", volumes().flat_map(names::topics));
        all.add("transaction", volumes().flat_map(names::transactions));
        all.add("file", volumes().flat_map(names::files));
        all
    }

    /// Redacts a report. Brokers that appear only in findings get new pseudonyms.
    pub fn report(&mut self, report: &mut Report) {
        self.add_brokers_of(&report.findings);
        let verdict = &mut report.verdict;
        for message in verdict.summary.iter_mut().chain(&mut verdict.unchecked) {
            self.message(message);
        }
        self.replace_optional(&mut report.controller);
        for broker in &mut report.brokers {
            self.replace(&mut broker.id);
        }
        for group in &mut report.groups {
            self.group(group);
        }
        for transaction in &mut report.transactions {
            self.replace(&mut transaction.transactional_id);
            self.replace_optional(&mut transaction.coordinator);
            for group in &mut transaction.groups {
                self.replace(group);
            }
        }
        for finding in &mut report.findings {
            self.finding(finding);
        }
    }

    /// Redacts the part of a lazy report that is built. Pass the rest to [`Self::group`] and
    /// [`Self::finding`].
    pub fn lazy_report(&mut self, report: &mut LazyReport) {
        self.add_brokers_of(&report.findings.built);
        self.report(&mut report.report);
    }

    /// Redacts one finding of a report, and with it the finding's command.
    pub fn finding(&self, finding: &mut Finding) {
        finding.is_redacted = true;
        finding.parts = Box::default();
        finding.file = self.file(&finding.file);
        finding.path = finding.path.take().map(|path| self.path(&path));
        self.message(&mut finding.message);
        for group in &mut finding.groups {
            self.replace(group);
        }
        for name in finding.facts.iter_mut().flat_map(|facts| facts.names_mut()) {
            *name = self.list(name).into();
        }
        for precondition in &mut finding.preconditions {
            self.precondition(precondition);
        }
    }

    pub(crate) fn precondition(&self, precondition: &mut Precondition) {
        precondition.broker = self.list(&precondition.broker);
        precondition.file = self.file(&precondition.file);
    }

    fn add_brokers_of(&mut self, findings: &[Finding]) {
        let brokers = findings.iter().filter_map(Finding::broker);
        self.add("broker", brokers.map(str::to_owned));
    }

    /// Redacts one group of a report.
    pub fn group(&self, group: &mut GroupReport) {
        self.replace(&mut group.group_id);
        for broker in [
            &mut group.owner,
            &mut group.coordinator,
            &mut group.hash_answer,
            &mut group.home_broker,
        ] {
            self.replace_optional(broker);
        }
        for offset in &mut group.offsets {
            self.replace(&mut offset.topic);
            // Commit metadata is free text and may contain names.
            offset.metadata = offset.metadata.take().map(|_| HIDDEN.to_owned());
        }
    }

    /// Redacts a plan. Brokers and groups that are not in the volume get new pseudonyms.
    pub fn plan(&mut self, rollout: &mut Rollout) {
        let plan = &mut rollout.plan;
        let groups = plan.steps.iter().flat_map(|step| &step.moved);
        self.add(
            "group",
            groups
                .map(|moved| moved.group_id.to_string())
                .collect::<Vec<_>>(),
        );
        self.add(
            "broker",
            plan.steps
                .iter()
                .flat_map(|step| &step.load)
                .map(|load| load.broker.to_string())
                .collect::<Vec<_>>(),
        );
        self.moves(&mut plan.moved);
        self.loads(&mut plan.load);
        for step in &mut plan.steps {
            self.message(&mut step.action);
            for broker in &mut step.brokers {
                self.replace(broker);
            }
            self.moves(&mut step.moved);
            self.loads(&mut step.load);
        }
        for gate in &mut rollout.gates {
            gate.messages_mut().for_each(|text| self.message(text));
        }
        if let Some(order) = &mut rollout.order {
            self.message(&mut order.text);
            for broker in &mut order.brokers {
                self.replace(broker);
            }
        }
    }

    /// Redacts an error.
    #[must_use]
    pub fn refusal(&self, mut error: ArgumentError) -> ArgumentError {
        for problem in &mut error.problems {
            self.message(&mut problem.message);
        }
        error
    }

    /// A name keeps its first kind, because messages do not say of which kind their arguments are.
    fn add(&mut self, kind: &'static str, names: impl IntoIterator<Item = String>) {
        for name in BTreeSet::from_iter(names) {
            if !name.is_empty() && self.pseudonyms.get(&name).is_none() {
                self.pseudonyms.of(kind, name);
            }
        }
    }

    /// Redacts moves.
    pub fn moves(&self, moves: &mut [Move]) {
        // Groups of one class share a `Handover`; preserve that. The originals are kept alive so
        // that their addresses, used as keys, are not reused.
        let mut known: BTreeMap<usize, (Arc<Handover>, Arc<Handover>)> = BTreeMap::new();
        for moved in moves {
            moved.group_id = self.pseudonym(&moved.group_id);
            let old = &moved.handover;
            let address = Arc::as_ptr(old).addr();
            let new = match known.get(&address) {
                Some((_, new)) => new.clone(),
                None => {
                    let new = Arc::new(self.handover(old));
                    known.insert(address, (old.clone(), new.clone()));
                    new
                }
            };
            moved.handover = new;
        }
    }

    fn handover(&self, old: &Handover) -> Handover {
        let mut new = old.clone();
        for broker in [&mut new.from, &mut new.to] {
            *broker = broker.take().map(|broker| self.pseudonym(&broker));
        }
        self.message(&mut new.reason);
        new
    }

    fn loads(&self, loads: &mut [Load]) {
        for load in loads {
            load.broker = self.pseudonym(&load.broker);
        }
    }

    pub(crate) fn message(&self, message: &mut Message) {
        for (name, value) in &mut message.args {
            match value {
                Arg::Text(text) if SAFE_ARGS.contains(name) || text == NO_BROKER => {}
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
        let (folder, name) = below
            .filter(|(folder, _)| LAYOUT.folders.contains(folder))
            .unwrap_or(("", path));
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
    fn path(&self, path: &str) -> String {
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
                let partition = if is_number(partition) {
                    partition
                } else {
                    HIDDEN
                };
                format!("{}/{partition}", self.name(topic))
            }
            (None, None) => HIDDEN.to_owned(),
        }
    }

    /// Redacts a name or a comma-separated list. Items may be quoted or followed by a number.
    fn list(&self, text: &str) -> String {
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
        let unquoted = item
            .strip_prefix('"')
            .and_then(|rest| rest.strip_suffix('"'));
        let counted = item
            .rsplit_once([' ', '='])
            .filter(|(_, count)| is_number(count));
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

    fn replace_optional(&self, name: &mut Option<String>) {
        if let Some(name) = name {
            self.replace(name);
        }
    }

    pub(crate) fn replace(&self, name: &mut String) {
        *name = self.name(name);
    }

    fn name(&self, name: &str) -> String {
        self.pseudonym(name).as_ref().to_owned()
    }

    /// The pseudonym of a name, or `…` if the name is unknown.
    #[must_use]
    pub fn pseudonym(&self, name: &str) -> Arc<str> {
        let pseudonym = self.pseudonyms.get(name).cloned();
        pseudonym.unwrap_or_else(|| Arc::from(if name.is_empty() { "" } else { HIDDEN }))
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

const HIDDEN: &str = "…";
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
    "present",
    "producer",
    "reason",
    "rule",
    "stamp",
    "state",
    "time",
    "timeout",
    "variant",
    "version",
    "which",
];
/// JSON field names used by kaas.
const FIELDS: [&str; 32] = [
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
    "lastSeen",
    "metadata",
    "nextBlock",
    "offsets",
    "ongoingSinceMs",
    "partition",
    "partitions",
    "pid",
    "producerEpoch",
    "producerId",
    "role",
    "state",
    "topic",
    "transactionTimeoutMs",
    "transactionalId",
];
