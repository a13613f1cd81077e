//! The overall result. "Healthy" needs evidence of normal operation, and no doubt of any kind.

use std::collections::BTreeSet;

use super::names::Names;
use super::snapshots::Snapshots;
use super::timeline::Entry;
use super::{Confidence, Diagnosis, FileKind, Report, Status, keys};
use crate::base::cast::u64_of;
use crate::base::collect::CollectByInsertion as _;
use crate::base::json::quoted;
use crate::base::messages::Message;
use crate::input::log::{GROUPS_MAX, Program, Signal, Store};

/// Sets the status and the headline, and adds notes on what was not read.
pub(super) fn conclude(
    report: &mut Report,
    store: &Store,
    entries: &[Entry<'_>],
    snapshots: &Snapshots<'_>,
    names: &Names<'_>,
) {
    let gaps = gaps(store, names);
    let is_complete = gaps.is_empty() && report.files.iter().all(|file| file.problem.is_none());
    let has_only_properties = report
        .files
        .iter()
        .all(|file| file.kind == FileKind::Settings)
        && store
            .settings()
            .any(|settings| !settings.is_dump && settings.is_checkable());
    let (status, key) = if report
        .files
        .iter()
        .all(|file| file.kind == FileKind::Unknown)
    {
        (Status::Unrecognized, keys::HEADLINE_UNRECOGNIZED)
    } else if !report.unexplained.is_empty() || snapshots.has_trouble() {
        (Status::Inconclusive, keys::HEADLINE_UNEXPLAINED)
    } else if !is_complete {
        (Status::Inconclusive, keys::HEADLINE_INCOMPLETE)
    } else if entries.iter().any(shows_operation) || snapshots.shows_operation() {
        (Status::Healthy, keys::HEADLINE_HEALTHY)
    } else if has_only_properties {
        (Status::Healthy, keys::HEADLINE_SETTINGS)
    } else {
        (Status::Inconclusive, keys::HEADLINE_TOO_LITTLE)
    };
    (report.status, report.headline) = match diagnosed(&report.diagnoses) {
        Some(headline) => (Status::Diagnosed, headline),
        None => (status, Message::new(key)),
    };
    // Beside a diagnosis, a stack trace is most likely one of its symptoms.
    if let (Status::Healthy, Some((file, line))) = (report.status, store.first_trace) {
        report.status = Status::Inconclusive;
        report.headline = Message::new(keys::HEADLINE_UNEXPLAINED);
        let note = Message::new(keys::NOTE_STACK_TRACE).with("file", names.file(file));
        report.notes.push(note.with("line", line));
    }
    report.notes.extend(gaps);
    report.notes.extend(shared_expiry(entries));
    if [keys::HEADLINE_UNRECOGNIZED, keys::HEADLINE_TOO_LITTLE].contains(&report.headline.key) {
        report.notes.push(Message::new(keys::NOTE_FETCH));
    }
    if !entries.is_empty() && entries.iter().all(|entry| entry.program == Program::Kaas) {
        report.notes.push(Message::new(keys::NOTE_KAAS_ONLY));
    } else if report.diagnoses.is_empty()
        && !entries.is_empty()
        && entries.iter().all(|entry| entry.is_from_broker())
    {
        report.notes.push(Message::new(keys::NOTE_BROKERS_ONLY));
    }
}

/// Notes the first sessions of several groups that expired within a default heartbeat interval.
fn shared_expiry(entries: &[Entry<'_>]) -> Option<Message> {
    let expired: Vec<_> = entries
        .iter()
        .filter(|entry| entry.signal() == Signal::SessionExpired)
        .collect();
    expired
        .chunk_by(|one, next| next.at - one.at <= 3_000)
        .find_map(|run| {
            let groups: BTreeSet<_> = run
                .iter()
                .filter_map(|entry| entry.group)
                .collect_by_insertion();
            let note =
                Message::new(keys::NOTE_SHARED_EXPIRY).with("time", run.first()?.time?.to_string());
            (groups.len() > 1).then(|| note.with("count", u64_of(groups.len())))
        })
}

fn shows_operation(entry: &Entry<'_>) -> bool {
    entry.is_from_broker()
        || matches!(
            entry.signal(),
            Signal::Joined | Signal::Stable | Signal::Left
        )
}

fn diagnosed(diagnoses: &[Diagnosis]) -> Option<Message> {
    let first = diagnoses.first()?;
    let groups: BTreeSet<_> = diagnoses
        .iter()
        .map(|diagnosis| &diagnosis.group_id)
        .collect_by_insertion();
    let headline = match (&first.group_id, diagnoses.len()) {
        _ if first.confidence == Confidence::Low => Message::new(keys::HEADLINE_POSSIBLE),
        (None, 1) => Message::new(keys::HEADLINE_CAUSE),
        (Some(group), 1) => {
            Message::new(keys::HEADLINE_CAUSE_IN_GROUP).with("group", quoted(group))
        }
        (_, count) => Message::new(keys::HEADLINE_CAUSES)
            .with("count", u64_of(count))
            .with("groups", u64_of(groups.len())),
    };
    Some(headline.with("cause", vec![first.cause.title()]))
}

fn gaps(store: &Store, names: &Names<'_>) -> Vec<Message> {
    let counts = [
        (keys::NOTE_SKIPPED, store.skipped),
        (keys::NOTE_THINNED, store.dropped()),
    ];
    let limits = counts.into_iter().filter(|(_, count)| *count > 0);
    let limits = limits.map(|(key, count)| {
        Message::new(key)
            .with("count", count)
            .with("limit", u64_of(GROUPS_MAX))
    });
    let unreadable = store.settings().flat_map(|settings| {
        let lines = settings
            .lines
            .iter()
            .filter(move |(key, _)| key.is_number() && settings.number(**key).is_none());
        lines.map(move |(key, line)| {
            Message::new(keys::NOTE_NOT_A_NUMBER)
                .with("file", names.file(settings.file))
                .with("line", *line)
                .with("key", key.key())
        })
    });
    let mention = store
        .events()
        .map(|(event, _)| event)
        .find(|event| event.is_mention() && event.signal().error_code().is_some());
    let mention = mention.map(|event| {
        Message::new(keys::NOTE_MENTION)
            .with("file", names.file(event.file))
            .with("line", event.line)
            .with("error", event.pattern.text)
    });
    limits.chain(unreadable).chain(mention).collect()
}
