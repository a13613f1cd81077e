//! A plan as the user wrote it: in the URL, as arguments of the planner, and as a command.
//!
//! The URL options have the names of the flags of `kaas-orrery plan`.

use crate::app::messages::t;
use crate::tools::evidence::copy::OpenedCopy;
use crate::tools::evidence::describe;
use orrery_analysis::plan;
use orrery_analysis::plan::{PlanOptions, PlanStart, WrittenStep, number_or_text, step_flags};
use orrery_measure::answer::{path_word, word};
use orrery_measure::plan::Change;
use orrery_model::base::json::Json;
use orrery_results::plan::{Changes, Planned, Planner, Start};
use serde_json::{Value, json};
use std::num::NonZeroU32;

use crate::app::messages::{Key, keys, say};
use crate::app::progress::TaskResult;
use crate::app::route::Options;
use crate::views::background::StepCounter;
use crate::widgets::same::Same;

pub const STEP_KINDS: &[(&str, Key)] = &[
    ("restart", keys::CLUSTER_RESTART),
    ("down", keys::PLAN_KIND_DOWN),
    ("scale", keys::PLAN_KIND_SCALE),
    ("add", keys::PLAN_KIND_ADD),
    ("remove", keys::CLUSTER_REMOVE),
    ("drain", keys::CLUSTER_DRAIN),
    ("rule", keys::PLAN_KIND_RULE),
];

/// The flag and the library's field of each consumer setting.
const CONSUMER_SETTINGS: [(&str, &str); 5] = [
    ("consumers", "count"),
    ("heartbeat-interval-ms", "heartbeatIntervalMs"),
    ("session-timeout-ms", "sessionTimeoutMs"),
    ("max-poll-interval-ms", "maxPollIntervalMs"),
    ("partitions", "partitions"),
];

/// The steps in the URL, such as `step1=restart:all` with `how1` and `batch1`, or else a rolling
/// restart.
pub fn steps(options: &Options) -> Vec<WrittenStep> {
    let steps = (1..).map_while(|number| {
        let option = |name: &str| options.get(&format!("{name}{number}"));
        let text = option("step")?;
        let (kind, value) = text.split_once(':').unwrap_or((text, ""));
        Some(WrittenStep {
            kind: kind.to_owned(),
            value: value.to_owned(),
            how: option("how").unwrap_or_default().to_owned(),
            batch: option("batch").unwrap_or_default().to_owned(),
        })
    });
    let steps: Vec<_> = steps.collect();
    if steps.is_empty() { vec![WrittenStep::restart("all")] } else { steps }
}

pub fn with_steps(options: &Options, new: &[WrittenStep]) -> Options {
    let mut result = options.clone();
    for number in 1..=steps(options).len() {
        for name in ["step", "how", "batch"] {
            result = result.without(&format!("{name}{number}"));
        }
    }
    for (number, step) in (1..).zip(new) {
        result = result.with(&format!("step{number}"), format!("{}:{}", step.kind, step.value));
        for (name, value) in step.settings() {
            result = result.with(&format!("{name}{number}"), value);
        }
    }
    result
}

/// An object with a field for each of these options that is set.
fn settings(options: &Options, fields: &[(&str, &str)]) -> Value {
    fields
        .iter()
        .filter_map(|(flag, field)| Some((*field, number_or_text(options.get(flag)?))))
        .collect()
}

/// Everything that determines a plan.
#[derive(Clone, PartialEq)]
pub struct Request {
    pub planner: Same<Planner>,
    /// The snapshot that it starts from, unless that is a simulation.
    pub copy: Option<OpenedCopy>,
    pub options: Options,
}

impl Request {
    /// `None` for Apache Kafka.
    pub fn kaas(&self) -> Option<&PlanStart> {
        match &self.planner.start {
            Start::Kaas(start) => Some(start),
            Start::Kafka(..) => None,
        }
    }

    /// What precedes the number in a broker id.
    pub fn broker_prefix(&self) -> String {
        let id = self.brokers().pop().unwrap_or_default();
        orrery_session::broker_prefix(&id).to_owned()
    }

    pub fn brokers(&self) -> Vec<String> {
        match &self.copy {
            Some(OpenedCopy::Tables(opened)) => {
                opened.report.brokers.iter().map(|broker| broker.id.clone()).collect()
            }
            _ => self
                .kaas()
                .iter()
                .flat_map(|start| &start.cluster.assignment.brokers)
                .map(|broker| broker.id.clone())
                .collect(),
        }
    }

    pub fn with_steps(&self, steps: &[WrittenStep]) -> Self {
        Self { options: with_steps(&self.options, steps), ..self.clone() }
    }

    /// The plan, without its alternatives.
    pub async fn forecast(&self, progress: &StepCounter<'_>) -> TaskResult<Planned> {
        self.plan(PlanOptions { skips_alternatives: true, ..self.plan_options()? }, progress).await
    }

    pub async fn plan(
        &self,
        options: PlanOptions,
        progress: &StepCounter<'_>,
    ) -> TaskResult<Planned> {
        let is_invalid = |batch: &str| !batch.is_empty() && batch.parse::<NonZeroU32>().is_err();
        if let Some((number, _)) = (1_u32..)
            .zip(steps(&self.options))
            .find(|(_, step)| step.is_restart() && is_invalid(step.batch.trim()))
        {
            return Err(say(keys::PLAN_STEP_ERROR)
                .count("number", number)
                .arg("error", t(keys::PLAN_BATCH_ERROR))
                .text()
                .into());
        }
        let changes = match self.kaas() {
            Some(start) => Changes::from_iter(self.changes(start)?),
            None => Changes::from_json(
                &Value::from_iter(steps(&self.options).iter().flat_map(WrittenStep::changes))
                    .to_string(),
            ),
        };
        Ok(self.planner.plan(&changes, options, None, progress).await?.map_err(describe)?)
    }

    pub fn changes(&self, start: &PlanStart) -> Result<Vec<Change>, String> {
        let steps = steps(&self.options).into_iter();
        let steps: Vec<Json> = steps.map(|step| Value::from(step.changes()).into()).collect();
        plan::check_steps(&steps, &start.cluster.assignment).map_err(|invalid| {
            say(keys::PLAN_STEP_ERROR)
                .count("number", invalid.step)
                .arg("error", describe(invalid.error))
                .text()
        })
    }

    pub fn plan_options(&self) -> Result<PlanOptions, String> {
        let consumers = settings(&self.options, &CONSUMER_SETTINGS).into();
        let active = self.options.get("active").map(|word| json!(word).to_string());
        let active = plan::parse_active_groups(active.as_deref()).map_err(describe)?;
        Ok(PlanOptions {
            active,
            consumers: plan::consumers_from_json(&consumers).map_err(describe)?,
            ..PlanOptions::default()
        })
    }

    /// The command that makes this plan for the files at `paths`.
    pub fn command(&self, paths: &[String]) -> String {
        let steps = steps(&self.options);
        let flags = ["active"].into_iter().chain(CONSUMER_SETTINGS.map(|(flag, _)| flag));
        let settings = flags.filter_map(|flag| Some((flag, self.options.get(flag)?.to_owned())));
        let target = self.planner.target.clone().unwrap_or_default();
        let ignored = target.ignore.into_iter().map(|entry| ("ignore", entry));
        let version = target.given_version;
        let version = version.map(|version| ("kaas-version", version.as_str().to_owned()));
        let arguments =
            step_flags(&steps).into_iter().chain(settings).chain(version).chain(ignored);
        let paths = paths.iter().map(|path| path_word(path));
        arguments.fold(
            format!("kaas-orrery plan {}", Vec::from_iter(paths).join(" ")),
            |command, (flag, value)| format!("{command} --{} {}", word(flag), word(value.trim())),
        )
    }
}
