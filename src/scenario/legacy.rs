//! Adapters for `play::{live, hand}`. Delete this file when they use [`super::StepParser`].
#![allow(dead_code, reason = "the callers are being replaced")]

use std::collections::BTreeMap;

use super::check::Context;
use super::error::{Path, Problem, ScenarioError};
use super::{ParseOptions, Step, syntax};
use crate::base::json::Json;

#[derive(Default)]
pub(crate) struct Start {
    pub(crate) brokers: Vec<String>,
    pub(crate) topics: Vec<(String, u64)>,
    pub(crate) files: BTreeMap<String, String>,
    pub(crate) volume_bytes: u64,
}

impl Start {
    pub(crate) fn of(file: &Json, snapshot: &[(String, String)]) -> Self {
        let head = syntax::head(file).map(|head| head.resolve(file, snapshot));
        Self {
            brokers: head.map(|head| head.setup.brokers).unwrap_or_default(),
            ..Self::default()
        }
    }
}

#[derive(Default)]
pub(crate) struct Parsed {
    pub(crate) steps: Vec<Step>,
    problems: Vec<Problem>,
}

pub(crate) fn check(file: &Json, start: &Start, _: ParseOptions<'_>) -> Vec<Problem> {
    parse(file, start).problems
}

pub(crate) fn scenario(file: &Json, start: Start) -> Parsed {
    parse(file, &start)
}

pub(crate) fn checked_from(
    file: &Json,
    start: Start,
    _: ParseOptions<'_>,
) -> Result<Parsed, ScenarioError> {
    let parsed = parse(file, &start);
    if parsed.problems.is_empty() {
        Ok(parsed)
    } else {
        Err(parsed.problems.into())
    }
}

fn parse(file: &Json, start: &Start) -> Parsed {
    let mut parsed = Parsed::default();
    let mut context = match syntax::head(file) {
        Ok(head) => Context::new(&head.resolve(file, &[])),
        Err(problems) => return Parsed { problems, ..parsed },
    };
    context.brokers.clone_from(&start.brokers);
    context.topics = start
        .topics
        .iter()
        .map(|(name, count)| (name.clone(), u32::try_from(*count).unwrap_or(u32::MAX)))
        .collect();
    let sources = file
        .get("steps")
        .and_then(Json::as_array)
        .unwrap_or_default();
    let (all, mut at) = (Path::Root.key("steps"), 0);
    for (index, source) in sources.iter().enumerate() {
        let path = all.index(index);
        let action = syntax::step(source, context.flavor, &path).and_then(|step| {
            at = step.at.unwrap_or(at);
            context.step(step, source, at, &path)
        });
        match action {
            Ok(action) => parsed.steps.push(Step {
                at,
                action,
                source: source.clone(),
            }),
            Err(problems) => parsed.problems.extend(problems),
        }
    }
    parsed
}
