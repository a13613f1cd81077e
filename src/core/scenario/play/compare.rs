//! Compares the responses that clients receive in two runs.

use std::collections::BTreeMap;

use orrery_model::protocol::api::ErrorCode;
use orrery_model::protocol::event::{Event, EventKind};
use orrery_model::protocol::rules::{RuleId, Verdict};
use serde::Serialize;

use super::interpreter::RunError;
use super::playback::{Playback, SETTLE_MS};
use super::translate::{Translation, translate};
use crate::Scenario;

/// One scenario run on both systems.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct SystemComparison {
    /// The flavors of the original and of the translation.
    #[cfg_attr(feature = "typescript", ts(type = "[Flavor, Flavor]"))]
    pub flavors: [&'static str; 2],
    /// The response counts of both runs.
    pub heard: Vec<ResponseCounts>,
    /// Indexes of the steps that have no equivalent in the other system.
    pub left_out: Vec<u32>,
    /// The text of the translated scenario.
    pub scenario: String,
}

/// Runs a scenario on both systems until one minute after its last step.
///
/// # Errors
/// The scenario cannot be translated, or a run exceeds a limit.
pub fn compare_systems(scenario: &Scenario) -> Result<SystemComparison, RunError> {
    let Translation { scenario: other, left_out } = translate(scenario)?;
    let last = |scenario: &Scenario| scenario.steps.last().map_or(0, |step| step.at);
    let end = last(scenario).max(last(&other)) + SETTLE_MS;
    let text = other.to_text();
    let flavors = [scenario, &other].map(|scenario| scenario.head.flavor.as_str());
    Ok(SystemComparison {
        heard: response_counts(&Playback::new(scenario.clone(), end)?, &Playback::new(other, end)?),
        flavors,
        left_out,
        scenario: text,
    })
}

/// How often one API returned one error code in each of two runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub struct ResponseCounts {
    /// The API name.
    pub request: &'static str,
    /// The error name: `NONE` for success, `DISCONNECTED` for a closed connection.
    pub error: &'static str,
    /// The counts in the first and the second run.
    pub times: [u32; 2],
    /// Whether a difference is by design or a defect. `None` if the counts are equal.
    pub differs: Option<Verdict>,
    /// The rules that produced these responses in the run with more of them.
    #[cfg_attr(feature = "typescript", ts(type = "RuleId[]"))]
    pub rules: Vec<RuleId>,
}

/// Counts the responses of two runs, sorted by API and error name.
///
/// A difference is a defect if one of its rules is marked as a defect.
#[must_use]
pub fn response_counts(one: &Playback, other: &Playback) -> Vec<ResponseCounts> {
    let mut counts: BTreeMap<(&'static str, &'static str), [Tally; 2]> = BTreeMap::new();
    for (side, playback) in [one, other].into_iter().enumerate() {
        for event in playback.events() {
            let Some((request, error)) = answer(event) else {
                continue;
            };
            let tallies = counts.entry((request, error)).or_default();
            if let Some(tally) = tallies.get_mut(side) {
                tally.add(event);
            }
        }
    }
    let heard = counts.iter().map(|((request, error), [one, other])| {
        let more = if one.times >= other.times { one } else { other };
        let is_defect = |rule: &RuleId| rule.verdict() == Some(Verdict::Defect);
        ResponseCounts {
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

/// The count and the rules of one kind of response.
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

/// The API and error name, if the event is a response.
fn answer(event: &Event) -> Option<(&'static str, &'static str)> {
    match &event.what {
        EventKind::Answered { api: None, .. } => Some(("", "DISCONNECTED")),
        EventKind::Answered { api: Some(api), error, .. } => Some((api.as_str(), error.as_str())),
        EventKind::JoinRefused => Some(("JoinGroup", ErrorCode::NotCoordinator.as_str())),
        _ => None,
    }
}
