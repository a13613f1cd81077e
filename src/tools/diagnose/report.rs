//! The result of a diagnosis.

use orrery_analysis::evidence::coverage::Coverage;
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::Serialize;
use strum::IntoStaticStr;

use super::keys;
use crate::incident::{Cause, Facts};
use crate::note::Note;
use crate::remark_kind::RemarkKind;
use crate::{DiagnosedCause, Investigation};

/// How to write a [`Report`].
#[derive(Clone, Copy, Debug, Default)]
pub struct Options {
    /// Replaces the names of groups, members, topics and files with pseudonyms.
    pub redact: bool,
}

/// What the inputs show.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report<D = Diagnosis> {
    /// The result as a keyword.
    pub status: Status,
    /// The result in one line.
    pub headline: Message,
    /// The causes, most important first.
    pub diagnoses: Vec<D>,
    /// Symptoms without a cause, each with the log to fetch.
    pub unexplained: Vec<Remark>,
    /// The commonest lines of Kafka's clients and coordinators that are neither normal nor an event,
    /// by template. The program's other warnings and errors follow them.
    pub unknown_lines: Vec<Remark>,
    /// What the status rests on.
    pub coverage: Coverage,
    /// Lines that look alarming but are normal.
    pub harmless: Vec<Remark>,
    /// Limits that were reached, and the state of volumes and tables.
    pub notes: Vec<Message>,
    /// The groups that logs and settings name, and others that have a diagnosis.
    pub groups: Vec<String>,
    /// The inputs.
    pub files: Vec<FileSummary>,
    /// The events of all files in order of time.
    pub timeline: Vec<TimelineEntry>,
}

/// The overall result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "DiagnosisStatus"))]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// At least one cause was found.
    Diagnosed,
    /// The inputs show normal operation and nothing else.
    Healthy,
    /// There are symptoms without a cause, or too little was read to tell.
    Inconclusive,
    /// No input has a known message or setting.
    Unrecognized,
}

/// One cause in one group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    /// `None` if the lines name no group.
    pub group_id: Option<String>,
    /// The cause.
    pub cause: Cause,
    /// The member id, instance id or client id that the evidence names most often.
    pub member: Option<String>,
    /// How well the evidence supports the cause.
    pub confidence: Confidence,
    /// What the evidence shows.
    pub summary: Message,
    /// The number of lines that show the cause.
    pub occurrences: u64,
    /// A selection of those lines.
    pub evidence: Vec<Line>,
    /// The log lines of `evidence` as events. The timeline may have folded or dropped them.
    pub events: Vec<TimelineEntry>,
    /// A selection of the lines that the cause explains.
    pub consequences: Vec<Line>,
    /// Which log would confirm the cause, unless confidence is high.
    pub fetch: Option<Message>,
    /// The group's coordinator according to a volume or table.
    pub coordinator: Option<String>,
    /// The input of the advice and the replay.
    pub facts: Facts,
}

/// How well the evidence supports a cause, best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, IntoStaticStr)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Confidence {
    /// A line states the cause.
    High,
    /// The cause follows from several lines.
    Medium,
    /// It is the commonest cause of the symptom.
    Low,
}

impl Confidence {
    /// The name, such as "high confidence".
    #[must_use]
    pub fn message(self) -> Message {
        Message::new(keys::CONFIDENCE).with("level", <&str>::from(self))
    }
}

/// A place in an input.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "LogLine"))]
pub struct Line {
    /// The input's name.
    pub file: String,
    /// The line number, from 1.
    pub line: u64,
    /// The logged time, converted to UTC if it has a zone.
    pub time: Option<String>,
    /// The message with secrets and payloads hidden. In a redacted report, only its recognized part.
    #[serde(skip)]
    pub text: String,
    /// What Markdown and JSON have as its text. Of a line that neither Kafka nor a client wrote, that is only the logger and
    /// the recognized part.
    #[serde(rename = "text")]
    pub shared_text: String,
}

/// A statement about similar lines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "LogRemark"))]
#[serde(rename_all = "camelCase")]
pub struct Remark {
    /// `None` if the lines name no group.
    pub group_id: Option<String>,
    /// The statement.
    #[serde(serialize_with = "Message::as_text")]
    pub text: Message,
    /// The stable code of the statement.
    pub code: &'static str,
    /// The number of lines.
    pub count: u64,
    /// The first of them.
    pub example: Line,
    /// The protocol error that the lines name, such as `OFFSET_METADATA_TOO_LARGE`.
    pub error: Option<&'static str>,
    /// The earliest and the latest time of the lines, if they differ.
    pub span: Option<[String; 2]>,
}

localize_fields!(Remark: text);

/// An event with its immediate repeats.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct TimelineEntry {
    /// `None` if the line names no group.
    pub group_id: Option<String>,
    /// The event's part in the incident.
    pub role: Role,
    /// The number of lines.
    pub count: u64,
    /// The consumer that it is about: empty if the line does not name it, and `None` for a broker.
    pub consumer: Option<String>,
    /// Tells apart the files and pods of consumers with one name. `None` for a broker's line.
    #[serde(skip)]
    pub writer: Option<(u32, u64)>,
    /// The generation or epoch that a consumer has joined, or that a broker has completed.
    pub generation: Option<u64>,
    /// Whether the consumer is no longer a member after it.
    #[serde(skip)]
    pub ends_membership: bool,
    /// The time in milliseconds. A line without one has that of the line before it.
    #[serde(skip)]
    pub at: i64,
    /// The first of them.
    #[serde(flatten)]
    pub line: Line,
}

/// An event's part in an incident, most important first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, IntoStaticStr)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub enum Role {
    /// Evidence of a cause.
    Cause,
    /// A symptom without a cause.
    Unexplained,
    /// A symptom that a cause explains.
    Consequence,
    /// Alarming but normal.
    Harmless,
    /// Normal operation.
    Context,
}

impl Role {
    /// The name.
    #[must_use]
    pub fn message(self) -> Message {
        Message::new(keys::ROLE).with("role", <&str>::from(self))
    }
}

/// What was read of one input.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct FileSummary {
    /// The input's name.
    pub name: String,
    /// What it contains.
    pub kind: FileKind,
    /// The number of lines.
    pub lines: u64,
    /// The number of known messages and settings.
    pub recognized: u64,
    /// The number of errors that have nothing to do with Kafka's clients. They are not judged.
    pub other_errors: u64,
    /// The number of lines of Kafka's clients and coordinators that are neither normal nor an event.
    pub unknown: u64,
    /// Why it was not checked completely.
    #[serde(serialize_with = "Message::as_optional_text")]
    pub problem: Option<Message>,
}

localize_fields!(FileSummary: problem);

/// What an input contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum FileKind {
    /// Known log messages.
    Log,
    /// Group settings only.
    Settings,
    /// Output of Kafka's admin tools.
    Table,
    /// A kaas volume or its `assignment.json`.
    Volume,
    /// Nothing known.
    Unknown,
}

impl FileKind {
    /// Whether the report may quote lines that it does not know. In a settings file they may hold secrets.
    pub(crate) const fn may_be_quoted(self) -> bool {
        matches!(self, Self::Log | Self::Unknown)
    }
}

impl Investigation {
    /// `convert` gets each cause with its rank.
    pub fn report<D>(self, convert: impl Fn(usize, DiagnosedCause) -> D) -> Report<D> {
        let mut report = Report {
            status: self.status,
            headline: self.answer().conclusion,
            coverage: self.coverage(),
            diagnoses: self
                .causes
                .into_iter()
                .enumerate()
                .map(|(rank, found)| convert(rank, found))
                .collect(),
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
