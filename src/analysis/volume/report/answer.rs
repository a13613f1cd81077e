//! The answer to an analysis of a volume or of admin tables: the worst finding and its remedy.

use orrery_input::volume::Volume;
use orrery_model::base::messages::{Arg, Key, Message};

use super::{LazyReport, Status, Verdict};
use crate::answer::{Answer, Step, Tone, sentence, then, value};
use crate::keys::*;
use crate::tables;
use crate::volume::{Finding, LIST_PODS, Severity, catalog};

/// The lines that say what was read. They are the reason if nothing was found.
const OVERVIEWS: [Key; 4] = [
    VERDICT_COUNTS,
    TABLES_SUMMARY_GROUPS,
    TABLES_SUMMARY_TOPIC,
    TABLES_SUMMARY_BROKERS,
];

/// An answer, and the finding that it describes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportAnswer {
    /// The answer.
    pub answer: Answer,
    /// The first finding of its kind. Other lists need not repeat it.
    pub finding: Option<Finding>,
}

impl LazyReport {
    /// `redact` hides the names of a finding, if those of the verdict are hidden.
    #[must_use]
    #[doc(hidden)]
    pub fn answer(&self, volume: &Volume, redact: impl FnOnce(&mut Finding)) -> ReportAnswer {
        let verdict = &self.report.verdict;
        let kinds = self.findings_by_kind(1);
        let decisive = kinds.iter().find(|summary| match verdict.status {
            Status::Errors | Status::Warnings => true,
            _ => {
                verdict.headline.key == VERDICT_INACTIVE_BROKER
                    && summary.kind == catalog::BROKER_WITHOUT_RECENT_COMMITS
            }
        });
        let index = decisive.and_then(|summary| summary.indexes.first());
        let mut finding = index.and_then(|&at| self.findings(volume, at..at + 1).next());
        finding.as_mut().map(redact);
        ReportAnswer::new(verdict, finding)
    }
}

impl tables::Report {
    #[must_use]
    #[doc(hidden)]
    pub fn answer(&self) -> ReportAnswer {
        let worst = self.findings.first();
        let worst = worst.filter(|finding| finding.kind.severity != Severity::Info);
        ReportAnswer::new(&self.verdict, worst.cloned())
    }
}

impl Finding {
    /// The finding alone, under its code.
    #[must_use]
    #[doc(hidden)]
    pub fn answer(&self) -> Answer {
        let tone = match self.kind.severity {
            Severity::Error => Tone::Error,
            Severity::Warning => Tone::Warning,
            Severity::Info => Tone::Neutral,
        };
        let place = self.place().map(|place| format!(" ({place})"));
        let title = self.code().to_owned() + &place.unwrap_or_default();
        Answer {
            reason: Some(self.message.clone()),
            steps: self.steps(),
            ..Answer::new(tone, value::name(&title))
        }
    }

    /// The message with its code and location.
    pub(crate) fn cited(&self) -> Message {
        let place = |place| Message::new(VERDICT_PLACE).with("place", place);
        Message::new(VERDICT_FINDING)
            .with("rest", vec![self.message.clone()])
            .with("code", self.code())
            .with("place", Vec::from_iter(self.place().map(place)))
    }

    fn place(&self) -> Option<String> {
        let position = self.at.map(|at| format!(":{}:{}", at.line, at.column));
        (!self.file.is_empty()).then(|| self.file.clone() + &position.unwrap_or_default())
    }
}

impl ReportAnswer {
    /// Gives each sentence of the verdict its part.
    fn new(verdict: &Verdict, finding: Option<Finding>) -> Self {
        let tone = match verdict.status {
            Status::Errors => Tone::Error,
            Status::Healthy => Tone::Ok,
            _ => Tone::Warning,
        };
        let mut answer = Answer::new(tone, verdict.headline.clone());
        let mut reasons = Vec::from_iter(finding.iter().map(Finding::cited));
        answer.steps = finding.iter().flat_map(Finding::steps).collect();
        let is_decided = matches!(verdict.status, Status::Errors | Status::Warnings);
        for message in &verdict.unchecked {
            // These tables can only add warnings.
            let lesser = [
                TABLES_NEEDS_LIST,
                TABLES_NEEDS_STATE,
                TABLES_NEEDS_OFFSETS,
                TABLES_NEEDS_MEMBERS,
                TABLES_NEEDS_OWNERS,
            ];
            match is_decided && lesser.contains(&message.key) {
                true => answer.notes.push(message.clone()),
                false => answer.limits.push(message.clone()),
            }
        }
        let mut overview = Vec::new();
        for line in verdict.summary.iter().flat_map(sentences) {
            let is = |key| line.key == key;
            let is_outage = is(VERDICT_OUTAGE) && is_news(&line, finding.as_ref());
            if is_outage || is(VERDICT_REMOVED) && verdict.headline.key == VERDICT_UNLISTED_BROKER {
                reasons.push(line);
            } else if is(START_NEEDS_OFFSETS) || is(START_NEEDS_PRODUCER_IDS) {
                // The steps have the repairs that they need, and other findings name the rest.
                let is_step = answer.steps.iter().any(|step| step.text == line);
                answer.notes.extend((!is_step).then_some(line));
            } else if is(VERDICT_OUTAGE_ADVICE) && verdict.status == Status::Degraded {
                answer
                    .steps
                    .push(Step::new(line).running(LIST_PODS.to_owned()));
            } else if is(VERDICT_NOW_TOO_EARLY) || !is_decided && is_limit(&line) {
                answer.limits.push(punctuated(line));
            } else if finding.is_some() {
                answer.notes.push(punctuated(line));
            } else if is(TABLES_NO_COMMITS) {
                reasons.push(line);
            } else if is(TABLES_NO_TREND) {
                answer.steps.push(Step::new(line));
            } else if OVERVIEWS.contains(&line.key) {
                overview.push(punctuated(line));
            } else {
                answer.notes.push(punctuated(line));
            }
        }
        match reasons.into_iter().reduce(then) {
            None => answer.reason = overview.into_iter().reduce(then),
            reason => {
                answer.reason = reason;
                answer.notes.extend(overview);
            }
        }
        Self { answer, finding }
    }
}

/// Whether a line names brokers that are down and that the finding is not about.
fn is_news(outage: &Message, finding: Option<&Finding>) -> bool {
    let has = |name, text: &str| outage.args.contains(&(name, text.into()));
    finding.is_none_or(|finding| {
        let is_its_broker = finding.broker().is_some_and(|id| has("items", id));
        !has("state", "draining") && !is_its_broker && finding.kind != catalog::NO_BROKER_ALIVE
    })
}

/// Whether a line qualifies a result without errors or warnings.
fn is_limit(line: &Message) -> bool {
    let is_skipped = nested(line).any(|inner| inner.key == TABLES_SKIPPED);
    line.key == VERDICT_TIME || line.key.id.starts_with("repair-") || is_skipped
}

fn nested(message: &Message) -> impl Iterator<Item = &Message> {
    message.args.iter().flat_map(|(_, value)| match value {
        Arg::Messages(messages) => messages.as_slice(),
        _ => &[],
    })
}

/// Separates the counts of findings from the line that they begin.
fn sentences(line: &Message) -> Vec<Message> {
    match line.key == VERDICT_WITH_COUNTS {
        true => nested(line).cloned().collect(),
        false => vec![line.clone()],
    }
}

/// Adds the full stop that these lines of a summary lack.
fn punctuated(line: Message) -> Message {
    let fragments = [
        VERDICT_PROBLEMS,
        TABLES_SUMMARY_GROUPS,
        TABLES_SUMMARY_TOPIC,
        TABLES_SUMMARY_BROKERS,
        TABLES_LAG_TOTAL,
        TABLES_LAG_MOST,
        TABLES_AT,
    ];
    match fragments.contains(&line.key) {
        true => sentence(line),
        false => line,
    }
}
