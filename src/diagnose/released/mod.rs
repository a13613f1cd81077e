//! Converts the facts to the released types, which cannot grow.
#![expect(
    clippy::disallowed_fields,
    reason = "a released type has some facts only in its messages"
)]

pub mod advised;
pub mod replay;

use orrery_analysis::answer::Target;
use orrery_model::base::messages::Arg;

use self::advised::{AdvisedDiagnosis, advised};
use crate::incident::Case;
use crate::note::Note;
use crate::remark_kind::RemarkKind;
use crate::{DiagnosedCause, Diagnosis, Investigation, Report};

/// The argument of a released summary that carries the partitions of a reset to [`Report::advised`].
const PARTITIONS: &str = "partitions";

impl Investigation {
    pub(crate) fn into_report(self) -> Report {
        self.report().map(|_, found| diagnosis(found))
    }

    /// The report with the advice for each cause, and replays of the most important ones.
    #[must_use]
    pub fn advised(self) -> Report<AdvisedDiagnosis> {
        self.report().map(advised)
    }

    fn report(self) -> Report<DiagnosedCause> {
        let mut report = Report {
            status: self.status,
            headline: self.headline(),
            coverage: self.coverage(),
            diagnoses: self.causes,
            unexplained: Vec::new(),
            unknown_lines: Vec::new(),
            harmless: Vec::new(),
            notes: self.notes.into_iter().map(Note::message).collect(),
            groups: self.groups,
            files: self.files,
            timeline: self.timeline,
        };
        for (kind, remark) in self.remarks {
            match kind {
                RemarkKind::Unexplained(_) => report.unexplained.push(remark),
                RemarkKind::Unknown | RemarkKind::Foreign => report.unknown_lines.push(remark),
                RemarkKind::Harmless(_) | RemarkKind::Passing => report.harmless.push(remark),
            }
        }
        report
    }
}

impl Report {
    /// Adds the advice for each diagnosis, and replays the most important ones.
    #[must_use]
    pub fn advised(self) -> Report<AdvisedDiagnosis> {
        self.map(|rank, diagnosis| advised(rank, recovered(diagnosis)))
    }
}

impl<D> Report<D> {
    /// Converts each diagnosis, given its rank.
    fn map<T>(self, convert: fn(usize, D) -> T) -> Report<T> {
        let ranked = self.diagnoses.into_iter().enumerate();
        Report {
            status: self.status,
            headline: self.headline,
            diagnoses: ranked.map(|(rank, found)| convert(rank, found)).collect(),
            unexplained: self.unexplained,
            unknown_lines: self.unknown_lines,
            coverage: self.coverage,
            harmless: self.harmless,
            notes: self.notes,
            groups: self.groups,
            files: self.files,
            timeline: self.timeline,
        }
    }
}

fn diagnosis(found: DiagnosedCause) -> Diagnosis {
    let mut diagnosis = found.diagnosis;
    if !found.reset_partitions.is_empty() {
        let list = Vec::from_iter(found.reset_partitions.iter().map(u32::to_string)).join(",");
        diagnosis.summary = diagnosis.summary.with(PARTITIONS, list);
    }
    diagnosis
}

/// Recovers the case and the partitions, which a released diagnosis has only in its summary.
fn recovered(diagnosis: Diagnosis) -> DiagnosedCause {
    let summary = &diagnosis.summary;
    let reset_partitions = match summary.args.iter().find(|(name, _)| *name == PARTITIONS) {
        Some((_, Arg::Text(list))) => list.split(',').flat_map(str::parse::<u32>).collect(),
        _ => Vec::new(),
    };
    DiagnosedCause {
        case: Case::all().find(|case| case.summary == summary.key),
        rivals: &[],
        volume: None,
        is_redacted: false,
        target: Target::default(),
        reset_partitions,
        failed_record: None,
        affected: None,
        controller: None,
        timer: None,
        has_recovered: None,
        diagnosis,
    }
}
