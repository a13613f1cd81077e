//! Why consumer groups fail.

use orrery_analysis::evidence::coverage::Coverage;
use orrery_diagnose::incident::{Cause, FixedReplay, Measures};
use orrery_diagnose::{
    Confidence, DiagnosedCause, FileSummary, Inputs, Line, Options, Remark, Status, TimelineEntry,
};
use orrery_model::base::messages::{Locale, Message};
use serde::Serialize;
use serde_json::Value;

use crate::Answer;

/// The options of [`diagnose`].
#[derive(Clone, Copy, Debug, Default)]
pub struct DiagnoseOptions {
    /// Replaces the names of groups, members, topics and files with pseudonyms.
    pub redact: bool,
    /// The language of the answers.
    pub lang: Locale,
}

/// What logs, settings and snapshots show.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct DiagnosisReport {
    pub answer: Answer,
    /// Only `healthy` means that the input has no known fault; an empty list of diagnoses does not.
    pub status: Status,
    /// That of the command: 0 to go on, 1 for a cause or an answer that says to act, and 2 if the input does not tell.
    pub exit_code: u8,
    /// Most important first.
    pub diagnoses: Vec<Diagnosis>,
    /// Symptoms without a cause, and warnings and errors of Kafka clients that no rule explains.
    pub unexplained: Vec<Remark>,
    /// The 20 commonest templates among the lines of Kafka's clients and coordinators that no rule knows (`unknown-line`).
    /// They rule out `healthy`. The program's 20 commonest other warnings and errors follow (`unknown-other-line`), which do not.
    pub unknown_lines: Vec<Remark>,
    pub coverage: Coverage,
    /// Lines that look alarming but are normal.
    pub harmless: Vec<Remark>,
    /// Limits that were reached, and the state of volumes and tables.
    pub notes: Vec<String>,
    pub groups: Vec<String>,
    pub files: Vec<FileSummary>,
    /// At most 500 events of all files in order of time.
    pub timeline: Vec<TimelineEntry>,
}

/// One cause in one group.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Diagnosis {
    pub answer: Answer,
    /// Null if the lines name no group.
    pub group_id: Option<String>,
    pub cause: Cause,
    /// The member id, instance id or client id that the evidence names most often.
    pub member: Option<String>,
    pub confidence: Confidence,
    /// The group's coordinator according to a volume or table.
    pub coordinator: Option<String>,
    /// The number of lines that show the cause, of which `evidence` is a selection.
    pub occurrences: u64,
    pub evidence: Vec<Line>,
    pub consequences: Vec<Line>,
    /// A scenario with the same symptom, for `runScenario`. If it is null, the last note of the answer says why.
    #[cfg_attr(feature = "typescript", ts(type = "object | null"))]
    pub scenario: Option<Value>,
    pub replay: Option<Replay>,
}

/// The simulation of a diagnosed incident.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct Replay {
    pub answer: Answer,
    /// Whether the simulation shows what the log shows.
    pub reproduced: bool,
    pub measures: Measures,
    /// Null if no setting prevents the incident, or the symptom did not appear.
    pub fixed: Option<FixedReplay>,
}

/// Finds the causes of an incident, and replays the most important ones.
#[must_use]
pub fn diagnose(
    inputs: &Inputs,
    DiagnoseOptions { redact, lang }: DiagnoseOptions,
) -> DiagnosisReport {
    let investigation = inputs.investigate(Options { redact });
    let (answer, exit_code) =
        (Answer::new(investigation.answer(), lang), investigation.exit_code());
    let report = investigation.report(|rank, found| diagnosis(rank, found, lang));
    DiagnosisReport {
        answer,
        status: report.status,
        exit_code,
        diagnoses: report.diagnoses,
        unexplained: report.unexplained,
        unknown_lines: report.unknown_lines,
        coverage: report.coverage,
        harmless: report.harmless,
        notes: report.notes.iter().map(Message::text).collect(),
        groups: report.groups,
        files: report.files,
        timeline: report.timeline,
    }
}

fn diagnosis(rank: usize, found: DiagnosedCause, lang: Locale) -> Diagnosis {
    let mut answer = found.answer();
    let replayed = found.replay_at(rank).map_err(|reason| answer.notes.push(reason)).ok().map(
        |reproduction| {
            let (answer, own) =
                (Answer::new(reproduction.answer(), lang), reproduction.into_replay());
            (
                own.scenario,
                Replay {
                    answer,
                    reproduced: own.reproduced,
                    measures: own.measures,
                    fixed: own.fixed,
                },
            )
        },
    );
    let ((scenario, replay), found) = (replayed.unzip(), found.diagnosis);
    Diagnosis {
        answer: Answer::new(answer, lang),
        group_id: found.group_id,
        cause: found.cause,
        member: found.member,
        confidence: found.confidence,
        coordinator: found.coordinator,
        occurrences: found.occurrences,
        evidence: found.evidence,
        consequences: found.consequences,
        scenario,
        replay,
    }
}
