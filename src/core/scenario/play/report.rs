//! The result of running a scenario, and its text.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::sync::Arc;

use orrery_model::base::json::Json;
use orrery_model::base::messages::{Locale, Message};
use orrery_model::base::time::Millis;
use orrery_model::client::Impact;
use orrery_model::protocol::event::Event;

use crate::keys;
use crate::pattern::Difference;
use crate::value::OneLine;

/// The outcome of a run.
#[derive(Clone, Debug, PartialEq)]
pub struct RunReport {
    /// Name of the scenario.
    pub name: String,
    /// The failed expectations and rejected steps.
    pub failures: Vec<Failure>,
    /// Why the run ended early, such as a limit.
    pub stopped: Option<Message>,
    /// The events, in order.
    pub events: Vec<Event>,
    /// The number of events that [`RunOptions::drops_traffic`](crate::RunOptions::drops_traffic) has left out.
    pub omitted_events: u64,
    /// The number of steps that ran.
    pub played: u32,
    /// The impact of failovers and rebalances on each group's simulated consumers.
    pub bills: BTreeMap<Arc<str>, Impact>,
}

/// A failed expectation or a rejected step.
#[derive(Clone, Debug, PartialEq)]
pub struct Failure {
    /// The index of the step in the file, where a `rollingRestart` is one step.
    pub step: u32,
    /// The step's virtual time.
    pub at: Millis,
    /// The kind of step, such as `expectOwner`.
    pub kind: &'static str,
    /// Where the value differs from the pattern.
    pub differences: Vec<Difference>,
    /// The whole observed value.
    pub actual: Json,
    /// The step as written, on one line.
    pub written: String,
    /// When an expectation over an interval first failed.
    pub moment: Option<Millis>,
    /// The most recent related events.
    pub last_events: Vec<String>,
}

/// The verdict of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Every step ran and every expectation held.
    Passed,
    /// A step failed or the run ended early.
    Failed,
}

impl RunReport {
    pub(crate) fn new(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            failures: Vec::new(),
            stopped: None,
            events: Vec::new(),
            omitted_events: 0,
            played: 0,
            bills: BTreeMap::new(),
        }
    }

    /// The events as text, one per line.
    #[must_use]
    pub fn trace(&self) -> String {
        let mut lines = String::new();
        for event in &self.events {
            // Writing to a string cannot fail.
            let _ = writeln!(lines, "{event}");
        }
        lines
    }

    /// How the run ended.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        if !self.failures.is_empty() || self.stopped.is_some() {
            Outcome::Failed
        } else {
            Outcome::Passed
        }
    }

    /// The failures as text for a terminal. Empty if the run passed.
    #[must_use]
    pub fn to_text(&self, file: &str) -> String {
        self.to_text_in(file, Locale::English)
    }

    /// Like [`Self::to_text`], in `locale`.
    #[must_use]
    pub fn to_text_in(&self, file: &str, locale: Locale) -> String {
        let mut out = String::new();
        let line = |out: &mut String, text: String| {
            // Writing to a string cannot fail.
            let _ = writeln!(out, "{text}");
        };
        for failure in &self.failures {
            let place = Message::new(keys::SCENARIO_RUN_STEP).with("file", file);
            let place =
                place.with("step", failure.step.to_string()).with("at", failure.at.to_string());
            line(&mut out, place.text_in(locale));
            line(&mut out, format!("  {}", failure.written));
            if let Some(moment) = failure.moment {
                let text = Message::new(keys::SCENARIO_RUN_MOMENT)
                    .with("at", moment.to_string())
                    .text_in(locale);
                line(&mut out, format!("  {text}"));
            }
            for difference in &failure.differences {
                let text = Message::new(keys::SCENARIO_RUN_DIFFERENCE)
                    .with("path", difference.path.as_str())
                    .with("expected", OneLine(&difference.expected).to_string())
                    .with("got", OneLine(&difference.got).to_string());
                line(&mut out, format!("  {}", text.text_in(locale)));
            }
            let value = Message::new(keys::SCENARIO_RUN_VALUE)
                .with("value", OneLine(&failure.actual).to_string());
            line(&mut out, format!("  {}", value.text_in(locale)));
            for event in &failure.last_events {
                line(&mut out, format!("    {event}"));
            }
        }
        if let Some(stopped) = &self.stopped {
            let text = Message::new(keys::SCENARIO_RUN_STOPPED)
                .with("file", file)
                .with("reason", stopped.text_in(locale));
            line(&mut out, text.text_in(locale));
        }
        out
    }
}

/// The summary line of a run over several files: `N scenarios, F failed`.
#[must_use]
pub fn total<'r>(reports: impl IntoIterator<Item = &'r RunReport>) -> String {
    let (mut all, mut failed) = (0, 0);
    for report in reports {
        all += 1;
        failed += u64::from(report.outcome() == Outcome::Failed);
    }
    total_of(all, failed).text()
}

/// [`total`] from counts.
#[must_use]
pub fn total_of(all: u64, failed: u64) -> Message {
    Message::new(keys::SCENARIO_RUN_TOTAL).with("count", all).with("failed", failed.to_string())
}
