//! A plan as the user wrote it: in the URL, as arguments of the core, and as a command.
//!
//! The URL options have the names of the flags of `kaas-orrery plan`.

use orrery::analysis::arguments::{self, ArgumentError};
use orrery::base::json::Json;
use orrery::input::list::split_names;
use orrery::plan::{self, Change, Forecast, PlanOptions, PlanStart};
use orrery::protocol::rules::Rules;
use orrery::volume::shell_word;
use serde_json::{Value, json};

use crate::app::messages::{Key, keys, say, tell};
use crate::app::route::Options;
use crate::widgets::same::Same;

pub const STEP_KINDS: &[(&str, Key)] = &[
    ("restart", keys::PLAN_KIND_RESTART),
    ("down", keys::PLAN_KIND_DOWN),
    ("scale", keys::PLAN_KIND_SCALE),
    ("add", keys::PLAN_KIND_ADD),
    ("remove", keys::PLAN_KIND_REMOVE),
    ("drain", keys::PLAN_KIND_DRAIN),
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

/// One step flag and its value. In the URL it is `step1=restart:all`.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    pub kind: String,
    pub value: String,
}

impl Step {
    pub fn restart(brokers: &str) -> Self {
        Self {
            kind: "restart".to_owned(),
            value: brokers.to_owned(),
        }
    }

    fn changes(&self, options: &Options) -> Vec<Value> {
        let value = self.value.trim();
        let mut ids = split_names(value);
        if ids.is_empty() {
            // Lets the core report the missing name.
            ids.push("");
        }
        match self.kind.as_str() {
            "restart" => {
                let brokers = if value.eq_ignore_ascii_case("all") {
                    json!("all")
                } else {
                    json!(ids)
                };
                let mut change = settings(options, &[("how", "how"), ("batch", "batch")]);
                change["restart"] = brokers;
                vec![change]
            }
            "scale" => vec![json!({"scale": number_or_text(value)})],
            "rule" => {
                let (rule, variant) = value.split_once('=').unwrap_or_default();
                vec![json!({"rule": rule, "variant": variant})]
            }
            kind => ids.iter().map(|id| json!({kind: id})).collect(),
        }
    }
}

/// The steps in the URL, or else a rolling restart.
pub fn steps(options: &Options) -> Vec<Step> {
    let written = (1..).map_while(|number| options.get(&format!("step{number}")));
    let steps = written.map(|text| {
        let (kind, value) = text.split_once(':').unwrap_or((text, ""));
        Step {
            kind: kind.to_owned(),
            value: value.to_owned(),
        }
    });
    let steps: Vec<_> = steps.collect();
    if steps.is_empty() {
        vec![Step::restart("all")]
    } else {
        steps
    }
}

pub fn with_steps(options: &Options, new: &[Step]) -> Options {
    let old = 1..=steps(options).len();
    let cleared = old.fold(options.clone(), |options, number| {
        options.without(&format!("step{number}"))
    });
    (1..)
        .zip(new)
        .fold(cleared, |options, (number, Step { kind, value })| {
            options.with(&format!("step{number}"), format!("{kind}:{value}"))
        })
}

/// An object with a field for each of these options that is set.
fn settings(options: &Options, fields: &[(&str, &str)]) -> Value {
    fields
        .iter()
        .filter_map(|(flag, field)| Some((*field, number_or_text(options.get(flag)?))))
        .collect()
}

/// Text that is not a number stays text, so that an error can quote it.
fn number_or_text(text: &str) -> Value {
    text.trim()
        .parse::<u32>()
        .map_or_else(|_| text.into(), Value::from)
}

/// Everything that determines a plan.
#[derive(Clone, PartialEq)]
pub struct Request {
    pub start: Same<PlanStart>,
    pub rules: Rules,
    pub options: Options,
}

impl Request {
    pub fn forecast(&self) -> Result<Same<Forecast>, String> {
        let (changes, options) = self.arguments()?;
        let forecast = plan::plan(&self.start, &changes, &options);
        forecast
            .map(Same::new)
            .map_err(|error| tell(&error.message()))
    }

    pub fn arguments(&self) -> Result<(Vec<Change>, PlanOptions), String> {
        let assignment = &self.start.assignment;
        let steps: Vec<_> = steps(&self.options)
            .iter()
            .map(|step| step.changes(&self.options))
            .collect();
        let changes = Json::from(Value::from(steps.concat()));
        let steps: Vec<Json> = steps
            .into_iter()
            .map(|step| Value::from(step).into())
            .collect();
        arguments::check_steps(&steps, assignment).map_err(|invalid| {
            say(keys::PLAN_STEP_ERROR)
                .count("number", invalid.step)
                .arg("error", describe(invalid.error))
                .text()
        })?;
        let consumers = settings(&self.options, &CONSUMER_SETTINGS).into();
        let active = self
            .options
            .get("active")
            .map(|word| json!(word).to_string());
        let active = arguments::parse_active_groups(active.as_deref()).map_err(describe)?;
        let options = PlanOptions {
            active,
            consumers: arguments::consumers_from_json(&consumers).map_err(describe)?,
            rules: self.rules,
            limits: Vec::new(),
        };
        Ok((
            arguments::changes_from_json(&changes, assignment).map_err(describe)?,
            options,
        ))
    }

    /// The command that makes this plan for the volume at `path`.
    pub fn command(&self, path: &str) -> String {
        let steps = steps(&self.options);
        let flags = ["how", "batch", "active"]
            .into_iter()
            .chain(CONSUMER_SETTINGS.map(|(flag, _)| flag));
        let settings = flags.filter_map(|flag| Some((flag, self.options.get(flag)?)));
        let arguments = steps
            .iter()
            .map(|step| (&*step.kind, &*step.value))
            .chain(settings);
        let prefix = if path.starts_with('-') { "./" } else { "" };
        arguments.fold(
            format!("kaas-orrery plan {prefix}{}", quoted(path)),
            |command, (flag, value)| {
                format!("{command} --{} {}", quoted(flag), quoted(value.trim()))
            },
        )
    }
}

fn describe(error: ArgumentError) -> String {
    let problems = error.problems.iter().map(|problem| tell(&problem.message));
    problems.collect::<Vec<_>>().join(" ")
}

/// Quotes an argument only if a shell needs it.
fn quoted(text: &str) -> String {
    let is_plain =
        |character: char| character.is_ascii_alphanumeric() || "-_./,=".contains(character);
    if !text.is_empty() && text.chars().all(is_plain) {
        text.to_owned()
    } else {
        shell_word("", text)
    }
}
