//! Decides which statements about the input could change the conclusion. The others are notes.
//!
//! Input that was not read can hide a worse fault, so it always counts. Input that was read but not
//! understood counts unless a line states the cause.

use orrery_analysis::remedy::CauseRemedy;
use orrery_measure::answer::Answer;
use orrery_model::base::cast::u64_of;
use orrery_model::base::messages::Message;
use orrery_model::base::names::first_few;

use crate::incident::Cause;
use crate::note::Note;
use crate::verdict::Doubt;
use crate::{Confidence, Investigation, Status, keys, seen};

const LIMITS_MAX: usize = 8;
/// The consumers beyond this many rows are listed in the notes.
const ROWS_MAX: usize = 13;
const NAMES_MAX: usize = 3;

pub(super) fn add(investigation: &Investigation, answer: &mut Answer) {
    let first = investigation.causes.first();
    let is_stated = first.is_some_and(|first| first.diagnosis.confidence == Confidence::High);
    // The headline, a section or a note already states each of the other doubts.
    let doubts = investigation.doubts.iter();
    let doubts =
        doubts.filter(|doubt| matches!(doubt, Note::UnreadFile { .. } | Note::UnknownLines(_)));
    let notes = doubts.chain(&investigation.notes).cloned();
    for note in notes.chain(investigation.other_errors()) {
        let explains = match note {
            Note::Volume { .. } => first.is_none() && investigation.snapshots.is_empty(),
            Note::NeedsLongerLog => true,
            _ => false,
        };
        if matches!(note, Note::NeedsLog) {
            answer.steps.extend(CauseRemedy::new(note.message(), None).steps());
        } else if explains && answer.reason.is_none() {
            answer.reason = Some(note.message());
        } else if is_limit(&note, investigation, is_stated) {
            answer.limits.push(note.message());
        } else {
            answer.notes.push(note.message());
        }
    }

    let names = investigation.other_files().map(|file| &file.name);
    let files =
        Message::new(keys::LIMIT_UNKNOWN_FILES).naming("names", first_few(names, NAMES_MAX));
    if is_stated || investigation.status == Status::Unrecognized {
        answer.notes.extend(files);
    } else {
        answer.limits.extend(files);
    }
    answer.notes.push(investigation.totals().message());

    answer.costs = investigation.seen.clone();
    if answer.costs.rows.len() > ROWS_MAX {
        let rest = answer.costs.rows.split_off(ROWS_MAX);
        answer.notes.extend(rest.iter().map(seen::sentence));
        answer.limits.push(keys::LIMIT_MORE_CONSUMERS.into());
    }
    if answer.limits.len() > LIMITS_MAX {
        let rest = answer.limits.split_off(LIMITS_MAX - 1);
        let more = Message::new(keys::LIMIT_MORE).with("count", u64_of(rest.len()));
        answer.limits.push(more);
        answer.notes.extend(rest);
    }
}

/// Whether a note could change the conclusion.
fn is_limit(note: &Note, investigation: &Investigation, is_stated: bool) -> bool {
    let first = investigation.causes.first();
    let cause = first.map(|first| first.diagnosis.cause);
    match note {
        Note::UnreadFile { .. }
        | Note::UnreadTable { .. }
        | Note::SkippedLines(_)
        | Note::ThinnedLines(_) => true,
        Note::TimelineCut { .. } | Note::ForeignLines(_) => false,
        Note::Volume { .. } if !investigation.snapshots.is_empty() => false,
        Note::Volume { .. } | Note::OtherErrors(_) => cause.is_none(),
        Note::SharedExpiry { .. } => cause == Some(Cause::SessionTimeout),
        Note::UnknownLines(_) if investigation.doubt == Some(Doubt::UnknownLines) => false,
        _ => !is_stated,
    }
}
