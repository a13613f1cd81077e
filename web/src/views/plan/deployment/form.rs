//! A deployment as view options, as a form and as a command. Options are named like the flags.

use orrery::analysis::arguments::Problem;
use orrery::analysis::deployment::{Deployment, parse_deployment};
use orrery::plan::number_or_text;
use serde_json::Value;
use yew::prelude::*;

use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::route::{Navigation, Options};
use crate::views::plan::parts::{choice_field, number_field, set_option};

/// The option, the core's field, the label and the value.
type NumberField = (&'static str, &'static str, Key, fn(&Deployment) -> u32);

const NUMBERS: [NumberField; 7] = [
    ("consumers", "consumers", keys::DEPLOYMENT_CONSUMERS, |of| {
        of.consumers
    }),
    (
        "partitions",
        "partitions",
        keys::DEPLOYMENT_PARTITIONS,
        |of| of.partitions,
    ),
    (
        "downtime-ms",
        "downtimeMs",
        keys::DEPLOYMENT_DOWNTIME,
        |of| of.downtime_ms,
    ),
    ("pause-ms", "pauseMs", keys::DEPLOYMENT_PAUSE, |of| {
        of.pause_ms
    }),
    ("poll-ms", "pollMs", keys::DEPLOYMENT_POLL, |of| of.poll_ms),
    ("assign-ms", "assignMs", keys::DEPLOYMENT_ASSIGN, |of| {
        of.assign_ms
    }),
    ("revoke-ms", "revokeMs", keys::DEPLOYMENT_REVOKE, |of| {
        of.revoke_ms
    }),
];

pub fn form(options: &Options, on_navigate: &Callback<Navigation>) -> Html {
    let value = |option: &str| options.get(option).unwrap_or_default();
    let choice = |option: &'static str, label, values: &[(&str, Key)]| {
        choice_field(
            label,
            values,
            value(option),
            set_option(on_navigate, option),
        )
    };
    html! {
        <section class="card stack plan-form" aria-label={t(keys::DEPLOYMENT_SETTINGS)}>
            <h2>{ t(keys::DEPLOYMENT_SETTINGS) }</h2>
            for (option, _, label, get) in NUMBERS {
                { number_field(&t(label), get(&Deployment::default()), value(option), set_option(on_navigate, option)) }
            }
            { choice("static-members", keys::DEPLOYMENT_MEMBERSHIP, &[("", keys::DEPLOYMENT_DYNAMIC), ("1", keys::DEPLOYMENT_STATIC)]) }
            { choice("kill", keys::DEPLOYMENT_STOP, &[("", keys::DEPLOYMENT_CLOSE), ("1", keys::DEPLOYMENT_KILL)]) }
            { choice("flavor", keys::DEPLOYMENT_BROKERS, &[("", keys::DEPLOYMENT_KAFKA), ("kaas", keys::DEPLOYMENT_KAAS)]) }
        </section>
    }
}

pub fn parse(options: &Options) -> Result<Deployment, String> {
    let numbers = NUMBERS
        .iter()
        .filter_map(|(option, field, ..)| Some((*field, number_or_text(options.get(option)?))));
    let flags = [("static-members", "staticMembers"), ("kill", "kill")]
        .map(|(option, field)| (field, Value::from(options.get(option) == Some("1"))));
    let flavor = options
        .get("flavor")
        .map(|name| ("flavor", Value::from(name)));
    let fields: Value = numbers.chain(flags).chain(flavor).collect();
    parse_deployment(&fields.to_string())
        .map_err(|error| error.problems.iter().map(describe).collect())
}

fn describe(problem: &Problem) -> String {
    let name = problem
        .path
        .as_deref()
        .and_then(|path| path.strip_prefix("$."));
    let field = NUMBERS.iter().find(|(_, field, ..)| Some(*field) == name);
    let label = field.map_or(keys::DEPLOYMENT_BROKERS, |(_, _, label, _)| *label);
    say(keys::DEPLOYMENT_INVALID)
        .arg("field", t(label))
        .arg("problem", tell(&problem.message))
        .text()
}

/// Leaves out the defaults.
pub fn command(deployment: &Deployment) -> String {
    let defaults = Deployment::default();
    let mut words = vec!["kaas-orrery deploy".to_owned()];
    for (option, _, _, get) in NUMBERS {
        words.extend(
            (get(deployment) != get(&defaults)).then(|| format!("--{option} {}", get(deployment))),
        );
    }
    words.extend(
        deployment
            .static_members
            .then(|| "--static-members".to_owned()),
    );
    words.extend(deployment.kill.then(|| "--kill".to_owned()));
    words.extend(
        (deployment.flavor != defaults.flavor)
            .then(|| format!("--flavor {}", deployment.flavor.as_str())),
    );
    words.join(" ")
}
