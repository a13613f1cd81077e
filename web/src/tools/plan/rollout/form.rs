//! The form for a plan's steps and assumptions.

use orrery_analysis::plan::WrittenStep;
use orrery_measure::plan::Consumers;
use orrery_model::protocol::design::all_rules;
use yew::prelude::*;

use super::request::{self, Request, STEP_KINDS};
use crate::app::messages::{Key, keys, say, t};
use crate::app::route::{Navigation, View};
use crate::platform::dom;
use crate::tools::design::rule_labels;
use crate::tools::plan::parts::{choice_field, number_field, select, set_option, translated};
use crate::widgets::fold::Fold;
use crate::widgets::ui;

const SHUTDOWNS: &[(&str, Key)] = &[
    ("", keys::PLAN_HOW_SIGTERM),
    ("replace", keys::PLAN_HOW_REPLACE),
    ("kill", keys::PLAN_HOW_KILL),
    ("drain", keys::PLAN_HOW_DRAIN),
];
const ACTIVE_GROUPS: &[(&str, Key)] = &[
    ("", keys::PLAN_ACTIVE_INFERRED),
    ("entries", keys::PLAN_ACTIVE_PINNED),
    ("all", keys::PLAN_ACTIVE_ALL),
];

const KAFKA_SHUTDOWNS: &[(&str, Key)] =
    &[("", keys::TABLES_PLAN_SHUTDOWN), ("kill", keys::PLAN_HOW_KILL)];
const KAFKA_ACTIVE_GROUPS: &[(&str, Key)] =
    &[("", keys::TABLES_PLAN_ACTIVE), ("all", keys::PLAN_ACTIVE_ALL)];

pub fn form(request: &Request, on_navigate: &Callback<Navigation>) -> Html {
    let form = Form { request, on_navigate };
    let steps = request::steps(&request.options);
    let (consumers, active) = match request.kaas() {
        Some(_) => (keys::PLAN_CONSUMERS, ACTIVE_GROUPS),
        None => (keys::TABLES_PLAN_CONSUMERS, KAFKA_ACTIVE_GROUPS),
    };
    let defaults = Consumers::default();
    html! {
        <section class="plan-form" aria-label={t(keys::PLAN_CHANGES)}>
            <div class="stack plan-changes">for (index, step) in steps.iter().enumerate() { { form.step(index, step, steps.len() > 1) } }</div>
            <button id="plan-add" type="button" class="btn" onclick={form.edit(|steps, _| steps.push(WrittenStep::restart("all")))}>
                { ui::icon("plus") }{ t(keys::PLAN_ADD_CHANGE) }
            </button>
            { form.number("consumers", &t(consumers), defaults.count) }
            <Fold title={t(keys::PLAN_MORE_SETTINGS)}>
                <div class="plan-fields">
                    { form.choice("active", keys::PLAN_ACTIVE, active) }
                    { form.number("heartbeat-interval-ms", "heartbeat.interval.ms", defaults.heartbeat_interval_ms) }
                    { form.number("session-timeout-ms", "session.timeout.ms", defaults.session_timeout_ms) }
                    { form.number("max-poll-interval-ms", "max.poll.interval.ms", defaults.max_poll_interval_ms) }
                    { form.number("partitions", &t(keys::PLAN_PARTITIONS), t(keys::PLAN_UNKNOWN)) }
                </div>
            </Fold>
        </section>
    }
}

struct Form<'a> {
    request: &'a Request,
    on_navigate: &'a Callback<Navigation>,
}

impl Form<'_> {
    fn edit<T: 'static>(&self, change: impl Fn(&mut Vec<WrittenStep>, T) + 'static) -> Callback<T> {
        let options = self.request.options.clone();
        self.on_navigate.reform(move |input| {
            let mut steps = request::steps(&options);
            change(&mut steps, input);
            Navigation::Options(View::Plan, request::with_steps(&options, &steps))
        })
    }

    fn step(&self, index: usize, step: &WrittenStep, can_remove: bool) -> Html {
        let start = self.request.clone();
        let mut kinds = translated(STEP_KINDS);
        kinds.retain(|(kind, _)| {
            start.kaas().is_some() || !["scale", "rule"].contains(&kind.as_str())
        });
        let placeholder = format!("{0}2, {0}1", start.broker_prefix());
        let on_kind = self.edit(move |steps, kind: String| {
            steps[index] =
                WrittenStep { value: example_value(&kind, &start), kind, ..WrittenStep::default() };
        });
        let on_value = self.edit(move |steps, value| steps[index].value = value);
        let on_remove = self.edit(move |steps, _: MouseEvent| {
            steps.remove(index);
            dom::focus("#plan-add");
        });
        html! {
            <div class="plan-change" role="group" aria-label={say(keys::PLAN_CHANGE).count("number", index + 1).text()}>
                <label class="field">{ t(keys::PLAN_ACTION) }{ select(t(keys::PLAN_ACTION), kinds, &step.kind, on_kind) }</label>
                if step.kind == "rule" {
                    <label class="field">{ t(keys::PLAN_VARIANT) }{ select(t(keys::PLAN_VARIANT), variants(), &step.value, on_value) }</label>
                } else {
                    <label class="field">{ t(keys::EDITOR_BROKERS) }
                        <input {placeholder} spellcheck="false" value={step.value.clone()} oninput={on_value.reform(|event: InputEvent| dom::value(&event))} />
                    </label>
                }
                if step.is_restart() { { self.restart_settings(index, step) } }
                if can_remove {
                    <button type="button" class="btn ghost icon" aria-label={t(keys::PLAN_REMOVE_CHANGE)} onclick={on_remove}>{ ui::icon("x") }</button>
                }
            </div>
        }
    }

    fn restart_settings(&self, index: usize, step: &WrittenStep) -> Html {
        let shutdowns = if self.request.kaas().is_none() { KAFKA_SHUTDOWNS } else { SHUTDOWNS };
        let on_how = self.edit(move |steps, how| steps[index].how = how);
        let on_batch = self.edit(move |steps, batch| steps[index].batch = batch);
        html! {
            <>
                { choice_field(keys::PLAN_HOW, shutdowns, &step.how, on_how) }
                { number_field(&t(keys::PLAN_BATCH), 1, &step.batch, on_batch) }
            </>
        }
    }

    fn choice(&self, option: &'static str, label: Key, values: &[(&str, Key)]) -> Html {
        let chosen = self.request.options.get(option).unwrap_or_default();
        choice_field(label, values, chosen, set_option(self.on_navigate, option))
    }

    fn number(&self, option: &'static str, label: &str, default: impl ToString) -> Html {
        let value = self.request.options.get(option).unwrap_or_default();
        number_field(label, default, value, set_option(self.on_navigate, option))
    }
}

/// The value that a step starts with.
fn example_value(kind: &str, start: &Request) -> String {
    let brokers = start.brokers();
    match kind {
        "restart" => "all".to_owned(),
        "scale" => (brokers.len() + 1).to_string(),
        "rule" => "divisor=alive-count".to_owned(),
        "add" => {
            let mut ids = (0..).map(|ordinal| format!("{}{ordinal}", start.broker_prefix()));
            ids.find(|id| !brokers.contains(id)).unwrap_or_default()
        }
        _ => brokers.last().cloned().unwrap_or_default(),
    }
}

fn variants() -> impl Iterator<Item = (String, String)> {
    all_rules().flat_map(|rule| {
        let (title, variants) = rule_labels(rule.id);
        variants
            .into_iter()
            .map(move |(id, label)| (format!("{}={id}", rule.id), format!("{title}: {label}")))
    })
}
