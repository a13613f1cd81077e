//! A problem of one snapshot, as results list it.

use crate::keys;
use orrery_measure::answer::{Answer, Tone, value};
use orrery_model::base::messages::Message;
use serde::{Serialize, Serializer};

use super::Problem;
use crate::registry::Severity;

/// Something wrong or odd at one place.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Finding {
    /// The name that the command prints, and that `--explain` and `ignore` take. Later versions add names.
    #[cfg_attr(feature = "typescript", ts(type = "FindingCode"))]
    pub code: &'static str,
    pub severity: Severity,
    /// The file, which for a volume is relative to `__cluster`.
    pub file: String,
    /// The JSON path of the value, such as `$.consumerGroups[3].broker`.
    pub path: Option<String>,
    /// From 1.
    pub line: Option<u32>,
    /// In characters, from 1.
    pub column: Option<u32>,
    pub message: String,
    /// What to do about it.
    pub advice: String,
    /// The affected groups.
    pub groups: Vec<String>,
    /// The affected partitions of `__consumer_offsets`, for a finding that is about some.
    pub partitions: Option<Vec<u32>>,
    /// The values that `message` names.
    #[cfg_attr(feature = "typescript", ts(type = "MessageArgs"))]
    pub args: Message,
}

impl From<&Problem> for Finding {
    fn from(problem: &Problem) -> Self {
        Self {
            code: problem.code(),
            severity: problem.kind.severity,
            file: problem.file.clone(),
            path: problem.path.clone(),
            line: problem.at.map(|at| at.line),
            column: problem.at.map(|at| at.column),
            message: problem.message.text(),
            advice: problem.advice(),
            groups: problem.groups.clone(),
            partitions: problem.partitions.clone(),
            args: problem.message.clone(),
        }
    }
}

impl Serialize for Problem {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Finding::from(self).serialize(serializer)
    }
}

impl Problem {
    /// The finding alone, under the name of its kind.
    #[must_use]
    pub fn answer(&self) -> Answer {
        let tone = match self.kind.severity {
            Severity::Error => Tone::Error,
            Severity::Warning => Tone::Warning,
            Severity::Info => Tone::Neutral,
        };
        let place = self.place().map(|place| format!(" ({place})"));
        let title = self.kind.name.to_owned() + &place.unwrap_or_default();
        Answer {
            reason: Some(self.message.clone()),
            steps: self.steps(),
            ..Answer::new(tone, value::name(&title))
        }
    }

    /// The message, with the code and location of a finding.
    pub(crate) fn cited(&self) -> Message {
        if !self.has_file() {
            return self.message.clone();
        }
        let place =
            self.place().map(|place| Message::new(keys::VERDICT_PLACE).with("place", place));
        Message::new(keys::VERDICT_FINDING)
            .with("code", self.kind.name)
            .with("place", Vec::from_iter(place))
            .with("rest", vec![self.message.clone()])
    }

    /// The file with the line and column.
    pub(crate) fn place(&self) -> Option<String> {
        let position = self.at.map(|at| format!(":{}:{}", at.line, at.column));
        self.has_file().then(|| self.file.clone() + &position.unwrap_or_default())
    }
}
