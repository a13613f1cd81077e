//! A deployment as view options, as a form and as a command. Options are named like the flags.

use orrery_analysis::plan::number_or_text;
use orrery_measure::arguments::Problem;
use orrery_measure::deployment;
use orrery_measure::deployment::{Deployment, parse_options};
use serde_json::Value;
use yew::prelude::*;

use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::route::{Navigation, Options};
use crate::tools::plan::parts::{choice_field, number_field, set_option};
use crate::widgets::fold::Fold;

/// The option, the core's field, the label and the value.
type NumberField = (&'static str, &'static str, Key, fn(&deployment::Options) -> Option<u32>);

/// Those up to [`TAKEOVER`] are always shown.
const NUMBERS: [NumberField; 14] = [
    ("consumers", "consumers", keys::DEPLOYMENT_CONSUMERS, |of| Some(of.deployment.consumers)),
    ("partitions", "partitions", keys::EDITOR_PARTITIONS, |of| Some(of.deployment.partitions)),
    ("downtime-ms", "downtimeMs", keys::DEPLOYMENT_DOWNTIME, |of| Some(of.deployment.downtime_ms)),
    ("assign-ms", "assignMs", keys::DEPLOYMENT_ASSIGN, |of| Some(of.deployment.assign_ms)),
    ("revoke-ms", "revokeMs", keys::DEPLOYMENT_REVOKE, |of| Some(of.deployment.revoke_ms)),
    ("pause-ms", "pauseMs", keys::DEPLOYMENT_PAUSE, |of| Some(of.deployment.pause_ms)),
    ("batch", "batch", keys::DEPLOYMENT_BATCH, |of| Some(of.deployment.batch)),
    ("poll-ms", "pollMs", keys::DEPLOYMENT_POLL, |of| Some(of.deployment.poll_ms)),
    ("poll-variation-percent", "pollVariationPercent", keys::DEPLOYMENT_VARIATION, |of| {
        Some(of.poll_variation_percent)
    }),
    ("session-timeout-ms", "sessionTimeoutMs", keys::DEPLOYMENT_SESSION, |of| {
        Some(of.deployment.session_timeout_ms)
    }),
    ("heartbeat-interval-ms", "heartbeatIntervalMs", keys::DEPLOYMENT_HEARTBEAT, |of| {
        of.deployment.heartbeat_interval_ms
    }),
    ("max-poll-interval-ms", "maxPollIntervalMs", keys::DEPLOYMENT_MAX_POLL, |of| {
        Some(of.deployment.max_poll_interval_ms)
    }),
    ("produced-per-second", "producedPerSecond", keys::CLUSTER_PRODUCED, |of| {
        Some(of.deployment.workload.produced)
    }),
    ("processed-per-second", "processedPerSecond", keys::CLUSTER_PROCESSED, |of| {
        Some(of.deployment.workload.processed)
    }),
];
const TAKEOVER: usize = 3;
/// The option `static-members` for both memberships.
const BOTH: &str = "both";

pub fn form(options: &Options, on_navigate: &Callback<Navigation>) -> Html {
    let value = |option: &str| options.get(option).unwrap_or_default();
    let choice = |option: &'static str, label, values: &[(&str, Key)]| {
        choice_field(label, values, value(option), set_option(on_navigate, option))
    };
    let number = |field| number(field, options, on_navigate);
    let (prominent, others) = (&NUMBERS[..TAKEOVER], &NUMBERS[TAKEOVER + 1..]);
    html! {
        <section class="card plan-form" aria-label={t(keys::DEPLOYMENT_SETTINGS)}>
            { for prominent.iter().map(number) }
            <Fold title={t(keys::PLAN_MORE_SETTINGS)}>
                <div class="plan-fields">
                    { choice("static-members", keys::DEPLOYMENT_MEMBERSHIP, &[("", keys::DEPLOYMENT_DYNAMIC), ("1", keys::DEPLOYMENT_STATIC), (BOTH, keys::DEPLOYMENT_BOTH)]) }
                    { choice("kill", keys::DEPLOYMENT_STOP, &[("", keys::DEPLOYMENT_CLOSE), ("1", keys::DEPLOYMENT_KILL)]) }
                    { choice("manual-commits", keys::DEPLOYMENT_COMMITS, &[("", keys::DEPLOYMENT_AUTOMATIC), ("1", keys::DEPLOYMENT_MANUAL)]) }
                    { choice("surge", keys::DEPLOYMENT_ORDER, &[("", keys::DEPLOYMENT_STOP_FIRST), ("1", keys::DEPLOYMENT_START_FIRST)]) }
                    { choice("flavor", keys::EDITOR_BROKERS, &[("", keys::DEPLOYMENT_KAFKA), ("kaas", keys::DEPLOYMENT_KAAS)]) }
                    { for others.iter().map(number) }
                </div>
            </Fold>
        </section>
    }
}

/// The field that decides the ranking, and therefore stands with the answer.
pub fn takeover(options: &Options, on_navigate: &Callback<Navigation>) -> Html {
    number(&NUMBERS[TAKEOVER], options, on_navigate)
}

fn number(
    (option, _, label, get): &NumberField,
    options: &Options,
    on_navigate: &Callback<Navigation>,
) -> Html {
    let default = get(&Deployment::default().into())
        .map_or_else(|| t(keys::DEPLOYMENT_DEFAULT), |default| default.to_string());
    let value = options.get(option).unwrap_or_default();
    number_field(&t(*label), default, value, set_option(on_navigate, option))
}

pub fn parse(options: &Options) -> Result<deployment::Options, String> {
    let numbers = NUMBERS
        .iter()
        .filter_map(|(option, field, ..)| Some((*field, number_or_text(options.get(option)?))));
    let flags = [
        ("static-members", "1", "staticMembers"),
        ("static-members", BOTH, "compareStatic"),
        ("kill", "1", "kill"),
        ("surge", "1", "surge"),
        ("manual-commits", "1", "manualCommits"),
    ]
    .map(|(option, value, field)| (field, Value::from(options.get(option) == Some(value))));
    let flavor = options.get("flavor").map(|name| ("flavor", Value::from(name)));
    let fields: Value = numbers.chain(flags).chain(flavor).collect();
    parse_options(&fields.to_string())
        .map_err(|error| error.problems.iter().map(describe).collect())
}

fn describe(problem: &Problem) -> String {
    let name = problem.path.as_deref().and_then(|path| path.strip_prefix("$."));
    let field = NUMBERS.iter().find(|(_, field, ..)| Some(*field) == name);
    let label = field.map_or(keys::EDITOR_BROKERS, |(_, _, label, _)| *label);
    say(keys::DEPLOYMENT_INVALID)
        .arg("field", t(label))
        .arg("problem", tell(&problem.message))
        .text()
}

/// Leaves out the defaults.
pub fn command(own: &deployment::Options) -> String {
    let (deployment, defaults) = (&own.deployment, Deployment::default());
    let mut words = vec!["kaas-orrery deploy".to_owned()];
    for (option, _, _, get) in NUMBERS {
        let changed = get(own).filter(|value| Some(*value) != get(&defaults.into()));
        words.extend(changed.map(|value| format!("--{option} {value}")));
    }
    let flags = [
        (deployment.static_members, "--static-members"),
        (deployment.compare_static, "--compare-static"),
        (deployment.kill, "--kill"),
        (deployment.surge, "--surge"),
        (own.manual_commits, "--manual-commits"),
    ];
    words.extend(flags.into_iter().filter(|(is_set, _)| *is_set).map(|(_, flag)| flag.to_owned()));
    words.extend(
        (deployment.flavor != defaults.flavor)
            .then(|| format!("--flavor {}", deployment.flavor.as_str())),
    );
    words.join(" ")
}
