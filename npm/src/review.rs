//! The comparison of a design with kaas. Its type is `DesignComparison` in npm/types.d.ts.

use std::collections::BTreeSet;

use js_sys::Function;
use orrery::base::json::quoted;
use orrery::base::messages::{Locale, Localize as _, Message};
use orrery::figure::review;
use orrery::scenario::{self, ParseOptions};
use orrery::session::review::{Comparison, Picture, Review, Row};
use orrery::session::{DesignChange, Session, SessionError, keys};
use orrery::verify::explore::Verdict;
use orrery::verify::offsets::situation::{Column, Situation, Table};
use orrery::verify::sequence::design_name;
use orrery::volume::is_secret;
use serde_json::{Value, json};
use wasm_bindgen::prelude::*;

use crate::answer::AnswerJson;
use crate::convert::to_json;
use crate::error::in_argument;
use crate::files::{JsFile, contents};
use crate::rules::choose;

/// Compares a design with kaas on a scenario's cluster, or else on that of the files. `rules` changes the scenario's own.
/// `on_progress` gets the number of simulations and searches that are done, and their total.
/// With `draws`, the result also has `svg`: the table of offsets, and the order of events that says most about the design.
#[wasm_bindgen(js_name = compareDesign)]
pub fn compare_design(
    text: Option<String>,
    files: Vec<JsFile>,
    rules: Option<String>,
    fail_on: Option<Vec<String>>,
    language: &str,
    draws: bool,
    on_progress: Option<Function>,
) -> Result<String, JsValue> {
    let conditions = fail_on
        .as_ref()
        .map(|all| Vec::from_iter(BTreeSet::from_iter(all.iter().map(String::as_str))).join(","));
    if let Some(other) = conditions.filter(|text| text != "worse") {
        return Err(in_argument("failOn")(
            Message::new(keys::REVIEW_NO_CONDITION).with("value", quoted(&other)),
        ));
    }
    let refused = |error: SessionError| in_argument("cluster")(error.0);
    let mut files = contents(files);
    files.retain(|(path, _)| !is_secret(path));
    let job = match text {
        Some(text) => {
            let options = ParseOptions {
                snapshot: &files,
                ..ParseOptions::default()
            };
            let scenario = scenario::parse_with(&text, options).map_err(in_argument("cluster"))?;
            Session::open(&scenario, None)
        }
        None => Session::of_volume(files.into_iter().collect()),
    };
    // The review simulates the cluster itself, so it needs only the session's actions.
    let opened = job.map_err(refused)?;
    let (design, remarks) = choose(opened.preview().timed_design(), rules)?;
    let mut review = Review::new(
        opened
            .preview()
            .redesign(design)
            .map_err(refused)?
            .preview(),
    );
    let mut results = usize::MAX;
    while review.advance().map_err(refused)? {
        if let Some(callback) = on_progress.as_ref().filter(|_| review.results() != results) {
            let completion = review.completion();
            callback.call2(
                &JsValue::NULL,
                &completion.done.into(),
                &completion.total.into(),
            )?;
            results = review.results();
        }
    }
    let mut comparison = review.comparison();
    comparison.remarks.splice(..0, remarks);
    let (locale, table) = (Locale::from_tag(language), &comparison.table);
    let mut result = encode(&comparison, locale);
    let (answer, gate) = match fail_on {
        Some(_) => (comparison.gated_answer(), Some(comparison.gate())),
        None => (comparison.answer(), None),
    };
    let mut more = vec![
        (
            "answer",
            json!(answer.map(|answer| AnswerJson::new(&answer, language))),
        ),
        ("situations", situations(table, locale)),
    ];
    more.extend(gate.map(|gate| ("gate", json!(gate.localized(locale)))));
    if let Some(title) = comparison.conclusion.as_ref().filter(|_| draws) {
        let events = table.main_outcome().and_then(Picture::of_outcome);
        let pictures = Vec::from_iter([Picture::Repairs(table.clone())].into_iter().chain(events));
        more.push(("svg", review::svg(title, &pictures, locale).into()));
    }
    if let Some(fields) = result.as_object_mut() {
        fields.extend(
            more.into_iter()
                .map(|(name, value)| (name.to_owned(), value)),
        );
    }
    to_json(&result)
}

fn situations(table: &Table, locale: Locale) -> Value {
    let text = |message: Message| message.text_in(locale);
    let column = |(index, column): (usize, &Column)| {
        json!({
            "name": text(design_name(column.design)),
            "rules": Value::from_iter(column.design.changes()),
            "isChosen": index == table.chosen,
            "realRuns": column.real_runs().map(text),
        })
    };
    let row = |situation: Situation| {
        let outcomes = table
            .columns
            .iter()
            .filter_map(|column| column.outcome(situation));
        let cells =
            outcomes.map(|own| json!({"outcome": own.code(), "text": text(own.qualified())}));
        json!({"situation": <&str>::from(situation), "text": text(situation.clause()), "cells": Vec::from_iter(cells)})
    };
    let [heading, real] = Table::labels().map(text);
    json!({
        "heading": heading,
        "designs": Vec::from_iter(table.columns.iter().enumerate().map(column)),
        "rows": Situation::ALL.map(row),
        "realRuns": {"label": real, "details": text(Table::real_details())},
    })
}

fn encode(comparison: &Comparison, locale: Locale) -> Value {
    let text = |message: &Message| message.text_in(locale);
    let texts = |messages: &[Message]| Vec::from_iter(messages.iter().map(text));
    let rules = |changes: &[DesignChange]| Vec::from_iter(changes.iter().map(|change| change.rule));
    let row = |row: &Row| {
        let [kaas, design] = row.values.each_ref().map(|value| {
            json!({"number": value.amount.number, "percent": value.percent, "text": text(&value.text)})
        });
        json!({
            "measure": row.measure,
            "label": text(&row.label),
            "kaas": kaas,
            "design": design,
            "trend": row.trend,
            "causes": rules(&row.causes),
            "verdict": text(&row.verdict),
            "cause": row.cause.as_ref().map(text),
            "isShown": row.is_shown,
        })
    };
    let events = comparison.events.iter().map(|event| {
        json!({
            "event": event.event,
            "title": text(&event.title),
            "rows": Vec::from_iter(event.rows.iter().map(row)),
            "problem": event.problem.as_ref().map(text),
        })
    });
    let side = |verdict: &Verdict, state| {
        json!({
            "holds": verdict.steps.is_empty(),
            "text": text(state),
            "steps": texts(&verdict.steps),
            "scenario": verdict.scenario,
        })
    };
    let guarantees = comparison.guarantees.iter().map(|row| {
        let ([kaas, design], [kaas_state, design_state]) = (&row.verdicts, &row.states);
        json!({
            "guarantee": kaas.invariant,
            "sentence": text(&kaas.sentence),
            "kaas": side(kaas, kaas_state),
            "design": side(design, design_state),
            "trend": row.trend,
            "causes": rules(&row.causes),
            "cause": row.cause.as_ref().map(text),
        })
    });
    let changes = comparison.changes.iter();
    let changes = changes.map(
        |change| json!({"rule": change.rule, "value": change.value, "name": text(&change.name())}),
    );
    let differences = comparison.differences.iter().map(|own| {
        json!({
            "code": own.code,
            "subject": own.subject,
            "side": own.side,
            "causes": rules(&own.causes),
            "text": text(&own.with_cause()),
        })
    });
    json!({
        "conclusion": comparison.conclusion.as_ref().map(text),
        "tone": comparison.tone,
        "scope": text(&comparison.scope),
        "changes": Vec::from_iter(changes),
        "differences": Vec::from_iter(differences),
        "remarks": texts(&comparison.remarks),
        "events": Vec::from_iter(events),
        "legend": comparison.legend.as_ref().map(text),
        "guarantees": Vec::from_iter(guarantees),
        "searched": comparison.searched.as_ref().map(text),
        "upgrade": comparison.upgrade.as_ref().map(|(groups, sentence)| json!({"disputedGroups": groups, "text": text(sentence)})),
        "limits": texts(&comparison.limits),
    })
}
