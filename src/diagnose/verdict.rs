//! The overall result. "Healthy" needs evidence of normal operation, and no doubt of any kind.

use std::collections::{BTreeMap, BTreeSet};

use orrery_input::log::{GROUPS_MAX, Program, Signal, Store};
use orrery_model::base::cast::u64_of;
use orrery_model::base::json::quoted;
use orrery_model::base::messages::Message;

use super::names::Names;
use super::snapshots::Snapshots;
use super::timeline::Entry;
use super::{Confidence, Diagnosis, FileKind, Report, Status, keys};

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
    } else if report
        .harmless
        .iter()
        .any(|remark| remark.text.key == keys::HARMLESS_IN_PROGRESS)
    {
        (Status::Inconclusive, keys::HEADLINE_HARMLESS)
    } else if entries.iter().any(shows_operation) || snapshots.shows_operation() {
        (Status::Healthy, keys::HEADLINE_HEALTHY)
    } else if has_only_properties {
        (Status::Healthy, keys::HEADLINE_SETTINGS)
    } else if !report.harmless.is_empty() {
        (Status::Inconclusive, keys::HEADLINE_HARMLESS)
    } else {
        (Status::Inconclusive, keys::HEADLINE_TOO_LITTLE)
    };
    (report.status, report.headline) = match diagnosed(&report.diagnoses) {
        Some(headline) => (Status::Diagnosed, headline),
        None => (status, Message::new(key)),
    };
    report.notes.extend(gaps);
    report.notes.extend(time_notes(entries, names));
    report.notes.extend(shared_expiry(entries));
    if [keys::HEADLINE_UNRECOGNIZED, keys::HEADLINE_TOO_LITTLE].contains(&report.headline.key) {
        let has_log = report.files.iter().any(|file| file.kind == FileKind::Log);
        report.notes.push(Message::new(if has_log {
            keys::NOTE_LONGER
        } else {
            keys::NOTE_FETCH
        }));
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

/// For each file, that its events have no times, or a zone whose offset is unknown.
fn time_notes(entries: &[Entry<'_>], names: &Names<'_>) -> Vec<Message> {
    let mut files = BTreeMap::<_, (u64, bool, bool)>::new();
    for entry in entries {
        let (count, is_timed, is_ambiguous) = files.entry(entry.file).or_default();
        *count += 1;
        *is_timed |= entry.record_time.is_some();
        *is_ambiguous |= entry
            .record_time
            .is_some_and(|time| time.has_ambiguous_zone);
    }
    let note = |(file, (count, is_timed, is_ambiguous)): (u32, (u64, bool, bool))| {
        let key = if is_ambiguous {
            keys::NOTE_ZONE
        } else {
            (count > 1 && !is_timed).then_some(keys::NOTE_NO_TIMES)?
        };
        Some(Message::new(key).with("file", names.file(file)))
    };
    files.into_iter().filter_map(note).collect()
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
            let groups: BTreeSet<_> = run.iter().filter_map(|entry| entry.group).collect();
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
        .collect();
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
            .map(|(key, line)| (*key, *line, settings.unresolved.get(key).copied()));
        lines
            .filter(|(key, _, reason)| {
                reason.is_some() || key.is_number() && settings.number(*key).is_none()
            })
            .map(|(key, line, reason)| (settings.file, line, key, reason))
    });
    // Consumers that inherit a key share its note.
    let unreadable = unreadable.collect::<BTreeSet<_>>().into_iter();
    let unreadable = unreadable.map(|(file, line, key, reason)| {
        let message = match reason {
            Some(reason) => Message::new(keys::NOTE_UNRESOLVED).with("doubt", <&str>::from(reason)),
            None => Message::new(keys::NOTE_NOT_A_NUMBER),
        };
        message
            .with("file", names.file(file))
            .with("line", line)
            .with("key", key.key())
    });
    let mention = store.events().map(|(event, _)| event).find(|event| {
        event.is_mention() && event.error.is_some() && !event.signal().is_transient()
    });
    let mention = mention.map(|event| {
        Message::new(keys::NOTE_MENTION)
            .with("file", names.file(event.file))
            .with("line", event.line)
            .with("error", event.pattern.text)
    });
    limits.chain(unreadable).chain(mention).collect()
}
