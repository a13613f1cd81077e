//! Answers as the command reads them. They are not part of the package's results.

use orrery::analysis::answer::{Answer, Step, numbered, variables};
use orrery::analysis::ignore::Subject;
use orrery::volume::Finding;
use orrery::volume::report::ReportAnswer;
use serde::Serialize;

use crate::gate::GateConditions;
use crate::localize::localized;
use crate::messages::locale;

/// An answer in the selected language. Its type is `Answer` in npm/lib/answer.js.
#[derive(Serialize)]
pub struct AnswerJson {
    #[serde(flatten)]
    answer: Answer,
    #[serde(flatten)]
    remedy: Numbering,
}

/// What a layout needs beside a list of steps.
#[derive(Serialize)]
pub struct Numbering {
    numbers: Vec<Option<usize>>,
    variables: Option<String>,
}

impl Numbering {
    pub fn of(steps: &[Step]) -> Self {
        Self {
            numbers: numbered(steps).map(|(number, _)| number).collect(),
            variables: variables(steps).map(|legend| legend.text_in(locale())),
        }
    }
}

impl From<Answer> for AnswerJson {
    fn from(answer: Answer) -> Self {
        Self {
            remedy: Numbering::of(&answer.steps),
            answer: localized(answer),
        }
    }
}

/// The answer to an analysis, and the code of the finding that it describes.
#[derive(Serialize)]
pub struct AnalysisJson {
    answer: AnswerJson,
    described: Option<&'static str>,
}

impl AnalysisJson {
    pub fn new(
        ReportAnswer {
            mut answer,
            finding,
        }: ReportAnswer,
        given: &GateConditions,
        culprits: impl FnOnce() -> Vec<Subject>,
    ) -> Self {
        if !given.is_redacted {
            answer = answer.accepting(&culprits());
        }
        Self {
            answer: given.ignore.noted(answer).into(),
            described: finding.map(|finding| finding.code()),
        }
    }
}

/// The steps for a finding. Its type is `Remedy` in npm/lib/answer.js.
#[derive(Serialize)]
struct Remedy {
    steps: Vec<Step>,
    #[serde(flatten)]
    numbering: Numbering,
}

impl Remedy {
    fn of(finding: &Finding) -> Self {
        let steps = finding.steps();
        Self {
            numbering: Numbering::of(&steps),
            steps: localized(steps),
        }
    }
}

/// A finding as the command lays it out.
#[derive(Serialize)]
pub struct ShownFinding {
    #[serde(flatten)]
    finding: Finding,
    remedy: Remedy,
}

impl From<Finding> for ShownFinding {
    fn from(finding: Finding) -> Self {
        Self {
            remedy: Remedy::of(&finding),
            finding: localized(finding),
        }
    }
}

/// The findings of a result that is not written as JSON.
pub fn shown(findings: &[Finding]) -> Vec<ShownFinding> {
    findings.iter().cloned().map(ShownFinding::from).collect()
}
