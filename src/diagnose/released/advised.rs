//! Adds advice and replays to a report, which gives the result of the package's `diagnose()`.

use orrery_analysis::answer::Answer;
use orrery_model::base::messages::Message;
use orrery_model::localize_fields;
use serde::{Serialize, Serializer};
use serde_json::Value;

use crate::incident::with_reset;
use crate::incident::{Cause, Replay, Reproduction};
use crate::{Confidence, DiagnosedCause, Line, Report};

/// A [`Diagnosis`](crate::Diagnosis) with its advice and its replay.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct AdvisedDiagnosis {
    group_id: Option<String>,
    cause: Cause,
    member: Option<String>,
    confidence: Confidence,
    #[serde(serialize_with = "Message::as_text")]
    title: Message,
    #[serde(serialize_with = "Message::as_text")]
    summary: Message,
    coordinator: Option<String>,
    occurrences: u64,
    evidence: Vec<Line>,
    consequences: Vec<Line>,
    #[serde(serialize_with = "Message::as_optional_text")]
    fetch: Option<Message>,
    #[serde(serialize_with = "as_paragraph")]
    advice: Vec<Message>,
    /// The first part of the advice.
    #[serde(serialize_with = "as_paragraph")]
    action: Vec<Message>,
    #[serde(serialize_with = "Message::as_texts")]
    alternatives: Vec<Message>,
    scenario: Option<Value>,
    /// Stays in English. The fields below have its sentences for display.
    replay: Option<Replay>,
    #[doc(hidden)]
    #[serde(skip)]
    pub replay_answer: Option<Answer>,
    #[serde(serialize_with = "as_paragraph")]
    replay_summary: Vec<Message>,
    /// The first sentence of the summary.
    #[serde(serialize_with = "as_paragraph")]
    replay_verdict: Vec<Message>,
    #[serde(serialize_with = "Message::as_texts")]
    assumptions: Vec<Message>,
}

localize_fields!(AdvisedDiagnosis: title, summary, fetch, advice, action, alternatives, replay_summary, replay_verdict, assumptions);
localize_fields!(Report<AdvisedDiagnosis>: headline, diagnoses, unexplained, unknown_lines, coverage, harmless, notes, files);

pub(super) fn advised(rank: usize, found: DiagnosedCause) -> AdvisedDiagnosis {
    let reproduction = found.replay_at(rank);
    let replay_answer = reproduction.as_ref().ok().map(Reproduction::answer);
    let mut replay = reproduction.map(Reproduction::into_replay);
    let (replay_summary, assumptions) = match &replay {
        Ok(replay) => (replay.summary(), replay.assumptions.clone()),
        Err(reason) => (vec![reason.clone()], Vec::new()),
    };
    let advice = Vec::from_iter(
        found
            .advice()
            .iter()
            .map(|advice| with_reset(found.worded(advice), found.reset(advice), &found.target)),
    );
    let (title, found) = (found.title(), found.diagnosis);
    AdvisedDiagnosis {
        group_id: found.group_id,
        cause: found.cause,
        member: found.member,
        confidence: found.confidence,
        title,
        summary: found.summary,
        coordinator: found.coordinator,
        occurrences: found.occurrences,
        evidence: found.evidence,
        consequences: found.consequences,
        fetch: found.fetch,
        action: advice.iter().take(1).cloned().collect(),
        alternatives: advice.iter().skip(1).cloned().collect(),
        advice,
        scenario: replay.as_mut().ok().map(|replay| replay.scenario.take()),
        replay: replay.ok(),
        replay_answer,
        replay_verdict: replay_summary.iter().take(1).cloned().collect(),
        replay_summary,
        assumptions,
    }
}

fn as_paragraph<S: Serializer>(messages: &[Message], serializer: S) -> Result<S::Ok, S::Error> {
    let sentences: Vec<_> = messages.iter().map(Message::text).collect();
    serializer.serialize_str(&sentences.join(" "))
}
