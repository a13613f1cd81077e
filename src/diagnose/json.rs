//! The report as JSON, with advice and replays.

use serde_json::{Value, json};

use super::{Diagnosis, FileSummary, Remark, Report, keys};
use crate::base::cast::u64_of;
use crate::base::messages::{Locale, Message};
use crate::diagnose::incident::{advice, replay};

/// Each replay runs two simulations.
const REPLAYS_MAX: usize = 20;

impl Report {
    /// The result of the package's `diagnose()`, with its sentences in `locale`.
    #[must_use]
    pub fn to_json(&self, locale: Locale) -> Value {
        let remarks = |list: &[Remark]| {
            list.iter()
                .map(|one| remark(one, locale))
                .collect::<Value>()
        };
        let diagnoses = self
            .diagnoses
            .iter()
            .enumerate()
            .map(|(index, one)| diagnosis(one, index, locale));
        let mut report = json!({
            "status": self.status,
            "headline": self.headline.text_in(locale),
            "diagnoses": null,
            "unexplained": remarks(&self.unexplained),
            "harmless": remarks(&self.harmless),
            "notes": texts(&self.notes, locale),
            "groups": self.groups,
            "files": self.files.iter().map(|one| file(one, locale)).collect::<Value>(),
            "timeline": self.timeline,
        });
        // `json!` would copy the list.
        if let Some(list) = report.get_mut("diagnoses") {
            *list = diagnoses.collect();
        }
        report
    }
}

fn texts(messages: &[Message], locale: Locale) -> Vec<String> {
    messages
        .iter()
        .map(|message| message.text_in(locale))
        .collect()
}

fn diagnosis(diagnosis: &Diagnosis, index: usize, locale: Locale) -> Value {
    let replay = match index {
        ..REPLAYS_MAX => replay(diagnosis.cause, &diagnosis.facts),
        _ => Err(Message::new(keys::REPLAY_LIMIT).with("limit", u64_of(REPLAYS_MAX))),
    };
    let (summary, assumptions) = match &replay {
        Ok(replay) => (replay.summary(), replay.assumptions.as_slice()),
        Err(reason) => (vec![reason.clone()], [].as_slice()),
    };
    json!({
        "groupId": diagnosis.group_id,
        "cause": diagnosis.cause,
        "member": diagnosis.member,
        "confidence": diagnosis.confidence,
        "title": diagnosis.cause.title().text_in(locale),
        "summary": diagnosis.summary.text_in(locale),
        "coordinator": diagnosis.coordinator,
        "occurrences": diagnosis.occurrences,
        "evidence": diagnosis.evidence,
        "consequences": diagnosis.consequences,
        "fetch": diagnosis.fetch.as_ref().map(|fetch| fetch.text_in(locale)),
        "advice": texts(&advice(diagnosis.cause, &diagnosis.facts), locale).join(" "),
        "scenario": replay.as_ref().ok().map(|replay| &replay.scenario),
        "replay": replay.as_ref().ok(),
        "replaySummary": texts(&summary, locale).join(" "),
        "assumptions": texts(assumptions, locale),
    })
}

fn remark(remark: &Remark, locale: Locale) -> Value {
    json!({
        "groupId": remark.group_id,
        "code": remark.text.key.id,
        "text": remark.text.text_in(locale),
        "count": remark.count,
        "example": remark.example,
    })
}

fn file(file: &FileSummary, locale: Locale) -> Value {
    json!({
        "name": file.name,
        "kind": file.kind,
        "lines": file.lines,
        "recognized": file.recognized,
        "problem": file.problem.as_ref().map(|problem| problem.text_in(locale)),
    })
}
