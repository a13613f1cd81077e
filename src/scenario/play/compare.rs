//! What the clients of one story were told in each of the two systems.

use std::collections::BTreeMap;

use serde::Serialize;

use super::interpreter::LiveError;
use super::playback::{Film, PLAYED_ON_MS};
use super::translate::{Twin, twin};
use crate::protocol::api::ErrorCode;
use crate::protocol::event::{Event, EventKind};
use crate::protocol::rules::{RuleId, Verdict};
use crate::scenario::Scenario;

/// A story played in both systems.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Twins {
    /// The system of the story, and the other one, as scenarios say it.
    pub flavors: [&'static str; 2],
    /// What clients heard in both.
    pub heard: Vec<Heard>,
    /// Steps, from 0, for which the other system has no word.
    pub left_out: Vec<u32>,
    /// The story in the other system, as text.
    pub scenario: String,
}

/// Plays a scenario in both systems, up to a minute after its last step.
///
/// # Errors
/// What the other system cannot tell, or either cannot play.
pub fn twins(scenario: &Scenario) -> Result<Twins, LiveError> {
    let Twin {
        scenario: other,
        left_out,
    } = twin(scenario)?;
    let last = |story: &Scenario| story.steps.last().map_or(0, |step| step.at);
    let end = last(scenario).max(last(&other)) + PLAYED_ON_MS;
    let text = other.to_text();
    let flavors = [scenario, &other].map(|story| story.head.flavor.as_str());
    Ok(Twins {
        heard: heard(&Film::new(scenario.clone(), end)?, &Film::new(other, end)?),
        flavors,
        left_out,
        scenario: text,
    })
}

/// An answer that clients got, and how often, in two films of one story.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Heard {
    /// Kafka's name of the request.
    pub request: &'static str,
    /// Kafka's name of the error; `NONE`: it was done, `DISCONNECTED`: the connection ended.
    pub error: &'static str,
    /// How often, in the first and in the other film.
    pub times: [u32; 2],
    /// What to think of it, if both differ.
    pub differs: Option<Verdict>,
    /// Rules that decided, where the first film has more of it, else those of the other.
    pub rules: Vec<RuleId>,
}

/// What clients were answered in two films of one story: requests by name, errors by name.
///
/// What one system does by a rule that goes against the design, or loses something, differs by defect; all else
/// differs by design.
#[must_use]
pub fn heard(one: &Film, other: &Film) -> Vec<Heard> {
    let mut told: BTreeMap<(&'static str, &'static str), [Tally; 2]> = BTreeMap::new();
    for (side, film) in [one, other].into_iter().enumerate() {
        for event in film.events() {
            let Some((request, error)) = answer(event) else {
                continue;
            };
            let tallies = told.entry((request, error)).or_default();
            if let Some(tally) = tallies.get_mut(side) {
                tally.add(event);
            }
        }
    }
    let heard = told.iter().map(|((request, error), [one, other])| {
        let more = if one.times >= other.times { one } else { other };
        let is_defect = |rule: &RuleId| rule.verdict() == Some(Verdict::Defect);
        Heard {
            request,
            error,
            times: [one.times, other.times],
            differs: (one.times != other.times).then(|| match more.rules.iter().any(is_defect) {
                true => Verdict::Defect,
                false => Verdict::ByDesign,
            }),
            rules: more.rules.clone(),
        }
    });
    heard.collect()
}

/// How often clients heard something, and by which rules.
#[derive(Clone, Debug, Default)]
struct Tally {
    times: u32,
    rules: Vec<RuleId>,
}

impl Tally {
    fn add(&mut self, event: &Event) {
        self.times += 1;
        if !self.rules.contains(&event.rule) {
            self.rules.push(event.rule);
        }
    }
}

/// The request that was answered, and the error.
fn answer(event: &Event) -> Option<(&'static str, &'static str)> {
    match &event.what {
        EventKind::Answered { api: "", .. } => Some(("", "DISCONNECTED")),
        EventKind::Answered { api, error, .. } => Some((api, error.as_str())),
        EventKind::JoinRefused => Some(("JoinGroup", ErrorCode::NotCoordinator.as_str())),
        _ => None,
    }
}
