//! The overall result. The status `healthy` needs evidence of normal operation, and no doubt of any kind.

use std::collections::{BTreeMap, BTreeSet};

use orrery_analysis::evidence::coverage::Coverage;
use orrery_analysis::judge::{Condition, judge};
use orrery_input::log::{Program, Signal, Store};
use orrery_measure::answer::GateStatus;
use orrery_model::base::cast::u64_of;
use orrery_model::base::collect::Collect;
use orrery_model::base::messages::Message;

use super::names::Names;
use super::note::Note;
use super::remark_kind::Harmless;
use super::snapshots::Snapshots;
use super::timeline::Entry;
use super::{FileKind, Investigation, Role, Status, keys, seen};
use orrery_analysis::problem::{Problem, Standing};
use orrery_input::log::Timestamp;
use orrery_model::base::duration::seconds;

/// What keeps input without a cause from being called healthy.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Doubt {
    Unrecognized,
    Unexplained,
    Incomplete,
    UnknownLines,
    /// The alarming lines are normal, but the log does not show that the group works.
    Harmless,
    TooLittle,
    /// The inputs are only settings, and have no conflict.
    OnlySettings,
}

impl Investigation {
    /// Sets the doubts, the status and the summary, and adds notes on what was not read.
    pub(super) fn conclude(
        &mut self,
        store: &Store,
        entries: &[Entry<'_>],
        snapshots: &Snapshots<'_>,
        names: &mut Names<'_>,
    ) {
        let gaps = gaps(store, names);
        let (mut of_tables, mut unchecked) = (None, Vec::new());
        if self.has_only(FileKind::Table)
            && let Some((headline, checks)) = snapshots.table_verdict(names)
        {
            of_tables = Some(headline);
            unchecked.extend(checks.into_iter().map(Note::UncheckedInTables));
        }
        let has_only_properties = self.has_only(FileKind::Settings)
            && store.settings().any(|settings| !settings.is_dump && settings.is_checkable());
        let has_operation = entries.iter().any(shows_operation) || snapshots.shows_operation();

        self.doubts = self.find_doubts(snapshots, &gaps, &unchecked);
        if !has_operation && !has_only_properties && of_tables.is_none() {
            self.doubts.push(Note::NoOperation);
        }
        let causes = self.causes.iter().map(|found| &found.diagnosis);
        let problems = Vec::from_iter(
            causes.map(|one| Problem::of(one.cause.kind(), Standing::Known, one.summary.clone())),
        );
        self.status = match judge(&problems, self.coverage(), &[Condition::Unhealthy]).status {
            GateStatus::Failed => Status::Diagnosed,
            GateStatus::Unknown if self.has_only(FileKind::Unknown) => Status::Unrecognized,
            GateStatus::Unknown => Status::Inconclusive,
            GateStatus::Passed => Status::Healthy,
        };
        let is_of_logs = of_tables.is_none() && self.causes.is_empty();
        self.doubt = self.first_doubt(has_operation).filter(|_| is_of_logs);
        self.summary = of_tables.unwrap_or_else(|| self.summary(entries));

        if self.status != Status::Diagnosed {
            self.notes.extend(unchecked);
        }
        self.notes.extend(gaps);
        self.notes.extend(time_notes(entries, names));
        self.notes.extend(shared_expiry(entries));
        let has_log = self.files.iter().any(|file| file.kind == FileKind::Log);
        match self.doubt {
            None if is_of_logs => self.seen = seen::rows(entries, names),
            Some(Doubt::TooLittle) if has_log => self.notes.push(Note::NeedsLongerLog),
            Some(Doubt::TooLittle | Doubt::Unrecognized) => self.notes.push(Note::NeedsLog),
            _ => {}
        }
        let are_all = |is: fn(&Entry<'_>) -> bool| !entries.is_empty() && entries.iter().all(is);
        if are_all(|entry| entry.program == Program::Kaas) {
            self.notes.push(Note::OnlyKaasLogs);
        } else if self.causes.is_empty() && are_all(|entry| entry.is_from_broker()) {
            self.notes.push(Note::OnlyBrokerLogs);
        }
    }

    fn has_only(&self, kind: FileKind) -> bool {
        self.files.iter().all(|file| file.kind == kind)
    }

    fn find_doubts(
        &self,
        snapshots: &Snapshots<'_>,
        gaps: &[Note],
        unchecked: &[Note],
    ) -> Vec<Note> {
        let mut doubts = Vec::new();
        if self.has_only(FileKind::Unknown) {
            doubts.push(Note::NoKnownInput);
        }
        let unexplained = self.remarks_in(Role::Unexplained);
        if let count @ 1.. = unexplained.map(|remark| remark.count).sum() {
            doubts.push(Note::UnexplainedLines(count));
        }
        if snapshots.has_trouble() {
            doubts.push(Note::SnapshotTrouble);
        }
        doubts.extend_from_slice(gaps);
        for file in &self.files {
            if let Some(reason) = file.problem.clone() {
                let file = file.name.clone();
                doubts.push(Note::UnreadFile { file, reason });
            }
        }
        if let count @ 1.. = self.files.iter().map(|file| file.unknown).sum() {
            doubts.push(Note::UnknownLines(count));
        }
        doubts.extend_from_slice(unchecked);
        let in_progress = Harmless::InProgress.into();
        if self.remarks.iter().any(|(kind, _)| *kind == in_progress) {
            doubts.push(Note::EndsInRebalance);
        }
        doubts
    }

    fn first_doubt(&self, has_operation: bool) -> Option<Doubt> {
        let has_harmless = self.remarks_in(Role::Harmless).next().is_some();
        Some(match self.doubts.first() {
            Some(Note::NoKnownInput) => Doubt::Unrecognized,
            Some(Note::UnexplainedLines(_) | Note::SnapshotTrouble) => Doubt::Unexplained,
            Some(Note::UnknownLines(_)) => Doubt::UnknownLines,
            Some(Note::NoOperation) if !has_harmless => Doubt::TooLittle,
            Some(Note::NoOperation | Note::EndsInRebalance) if self.other_errors().is_some() => {
                Doubt::TooLittle
            }
            Some(Note::NoOperation | Note::EndsInRebalance) => Doubt::Harmless,
            Some(_) => Doubt::Incomplete,
            None if has_operation => return None,
            None => Doubt::OnlySettings,
        })
    }

    fn summary(&self, entries: &[Entry<'_>]) -> Message {
        Message::new(match self.doubt {
            None | Some(Doubt::Harmless) if self.longest_wait_ms > 0 => {
                return Message::new(keys::HEADLINE_STREAMS_WAIT)
                    .with("seconds", seconds(self.longest_wait_ms));
            }
            None => return seen::span(entries).map_or(keys::HEADLINE_HEALTHY.into(), healthy),
            Some(Doubt::Unrecognized) => keys::HEADLINE_UNRECOGNIZED,
            Some(Doubt::Unexplained) => keys::HEADLINE_UNEXPLAINED,
            Some(Doubt::Incomplete) => keys::HEADLINE_INCOMPLETE,
            Some(Doubt::UnknownLines) => keys::HEADLINE_UNKNOWN_LINES,
            Some(Doubt::TooLittle) => keys::HEADLINE_TOO_LITTLE,
            Some(Doubt::Harmless) => keys::HEADLINE_HARMLESS,
            Some(Doubt::OnlySettings) => keys::HEADLINE_SETTINGS,
        })
    }

    /// What the status rests on.
    pub(super) fn coverage(&self) -> Coverage {
        let mut read = vec![self.totals().message()];
        read.extend(self.seen.rows.iter().map(seen::sentence));
        let mut assumed = Vec::from_iter(self.other_errors().map(Note::message));
        if let count @ 1.. = u64_of(self.other_files().count()) {
            assumed.push(Message::new(keys::ASSUMED_OTHER_FILES).with("count", count));
        }
        for note in &self.notes {
            if let Note::NoTimes { .. }
            | Note::AmbiguousZone { .. }
            | Note::OnlyKaasLogs
            | Note::OnlyBrokerLogs = note
            {
                assumed.push(note.clone().message());
            }
        }
        Coverage {
            read,
            missing: self.doubts.iter().cloned().map(Note::message).collect(),
            assumed,
        }
    }
}

/// For each file, that its events have no times, or a zone whose offset is unknown.
fn time_notes(entries: &[Entry<'_>], names: &Names<'_>) -> Vec<Note> {
    let mut files = BTreeMap::<_, (u64, bool, bool)>::new();
    for entry in entries {
        let (count, is_timed, is_ambiguous) = files.entry(entry.file).or_default();
        *count += 1;
        *is_timed |= entry.record_time.is_some();
        *is_ambiguous |= entry.record_time.is_some_and(|time| time.has_ambiguous_zone);
    }
    let mut notes = Vec::new();
    for (file, (count, is_timed, is_ambiguous)) in files {
        let file = names.file(file);
        if is_ambiguous {
            notes.push(Note::AmbiguousZone { file });
        } else if count > 1 && !is_timed {
            notes.push(Note::NoTimes { file });
        }
    }
    notes
}

/// Notes the first sessions of several groups that expired within a default heartbeat interval.
fn shared_expiry(entries: &[Entry<'_>]) -> Option<Note> {
    let expired: Vec<_> =
        entries.iter().filter(|entry| entry.signal() == Signal::SessionExpired).collect();
    expired.chunk_by(|one, next| next.at - one.at <= 3_000).find_map(|run| {
        let groups: BTreeSet<_> = run.iter().filter_map(|entry| entry.group).into_set();
        let (time, groups) = (run.first()?.time?, u64_of(groups.len()));
        (groups > 1).then_some(Note::SharedExpiry { time, groups })
    })
}

fn shows_operation(entry: &Entry<'_>) -> bool {
    entry.is_from_broker()
        || matches!(entry.signal(), Signal::Joined | Signal::Stable | Signal::Left)
}

/// The lines and settings that were not checked.
fn gaps(store: &Store, names: &Names<'_>) -> Vec<Note> {
    let mut gaps = Vec::new();
    if store.skipped > 0 {
        gaps.push(Note::SkippedLines(store.skipped));
    }
    if let count @ 1.. = store.dropped() {
        gaps.push(Note::ThinnedLines(count));
    }
    // Consumers that inherit a setting share its note.
    let mut unreadable = BTreeSet::new();
    for settings in store.settings() {
        for (&setting, &line) in &settings.lines {
            let doubt = settings.unresolved.get(&setting).copied();
            if doubt.is_some() || setting.is_number() && settings.number(setting).is_none() {
                unreadable.insert((settings.file, line, setting, doubt));
            }
        }
    }
    for (file, line, setting, doubt) in unreadable {
        gaps.push(match doubt {
            Some(doubt) => Note::Unresolved(names.source(file, line), setting, doubt),
            None => Note::NotANumber(names.source(file, line), setting),
        });
    }
    let mention = store.events().map(|(event, _)| event).find(|event| {
        event.is_quotation
            || event.is_mention() && event.error.is_some() && !event.signal().is_transient()
    });
    gaps.extend(mention.map(|event| Note::Mention {
        at: names.source(event.file, event.line),
        error: event.pattern.render(|_| "…".to_owned()),
    }));
    gaps
}

fn healthy(span: [Timestamp; 2]) -> Message {
    let [from, to] = span.map(|time| {
        let text = time.to_string();
        text.split('.').next().unwrap_or_default().to_owned()
    });
    if from == to {
        return Message::new(keys::HEADLINE_HEALTHY_AT).with("time", from);
    }
    let date = from.split_once(' ').map_or("", |(date, _)| date);
    let to = to.strip_prefix(date).unwrap_or(&to).trim_start().to_owned();
    Message::new(keys::HEADLINE_HEALTHY_BETWEEN).with("from", from).with("to", to)
}
