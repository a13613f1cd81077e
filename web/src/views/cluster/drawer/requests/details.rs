//! Why a broker responded, or will respond, as it does.

use orrery_model::base::messages::{Arg, grouped, joined};
use orrery_model::kaas::ownership::Tier;
use orrery_model::kaas::rules;
use orrery_model::protocol::api::consumer_group::GroupType;
use orrery_model::protocol::event::{EventKind, Inputs};
use orrery_model::protocol::rules::{RuleId, RuleRef, Verdict};
use orrery_model::sim::System;
use orrery_scenario as scenario;
use orrery_scenario::{Action, Playback, Request};
use orrery_session::view::activity::{Exchange, ResponseSummary};
use orrery_session::view::compose::Prediction;
use yew::prelude::*;

use super::super::sentences::duration;
use super::super::tabs::TabProps;
use super::sequence::{pending_text, summary_text, title};
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, say, t, tell};
use crate::app::names;
use crate::widgets::fold::Fold;
use crate::widgets::panel::Panel;

#[derive(PartialEq, Properties)]
pub struct DetailsProps {
    pub tab: TabProps,
    pub exchange: Exchange,
    pub on_close: Callback<()>,
}

#[component]
pub fn Details(props: &DetailsProps) -> Html {
    let tab = &props.tab;
    let mut exchange = props.exchange.clone();
    exchange.reply.take_if(|reply| reply.frames > tab.run().position());
    let body =
        use_memo((tab.playback(), exchange), |(playback, exchange)| body(&playback.0, exchange));
    let actions = html! {
        <button type="button" class="btn small" onclick={tab.on_click(DocumentAction::SeekFrame(tab.flavor, props.exchange.frames))}>{ t(keys::REQUESTS_GO_TO) }</button>
    };
    html! { <Panel title={title(&props.exchange)} on_close={&props.on_close} {actions}>{ (*body).clone() }</Panel> }
}

fn body(playback: &Playback, exchange: &Exchange) -> Html {
    let step = exchange.step.and_then(|step| playback.scenario().steps.get(step as usize));
    let envelope = exchange.response(playback);
    let event = exchange.reply.as_ref().and_then(|reply| playback.events().get(reply.event?));
    let decision = match event.map(|event| (event.rule, &event.what)) {
        Some((RuleId::Coordinator(rule), EventKind::Answered { inputs, .. })) => {
            Some((rule, inputs))
        }
        _ => envelope.as_ref().map(|envelope| (envelope.rule, &envelope.inputs)),
    };
    let state =
        playback.state_at(exchange.reply.as_ref().map_or(exchange.frames, |reply| reply.frames));
    html! {
        <>
            <p>if let Some(reply) = &exchange.reply { { result(&reply.summary, state.system()) } } else { { pending_text(exchange) } }</p>
            { fields(&exchange.request_fields(playback)) }
            { decision.map(|(rule, inputs)| explanation(rule, inputs)) }
            { exchange.groups.first().map(|group| broker_state(state.system(), &exchange.broker, group)) }
            if let Some(step) = step {
                <Fold title={t(keys::REQUESTS_REQUEST)}><pre>{ names::visible(&step.source.to_text()).into_owned() }</pre></Fold>
                if let (Action::Request(request), Some(envelope)) = (&step.action, &envelope) {
                    <Fold title={t(keys::REQUESTS_RESPONSE)}><pre>{ scenario::answer(request, envelope).to_pretty() }</pre></Fold>
                }
            }
        </>
    }
}

fn fields(fields: &[(&'static str, String)]) -> Html {
    let rows = fields.iter().map(|(name, value)| {
        html! { <><dt>{ *name }</dt><dd class="mono">{ names::visible(value).into_owned() }</dd></> }
    });
    html! { if !fields.is_empty() { <dl class="request-fields">{ for rows }</dl> } }
}

/// The predicted response to a request that is sent at `now`.
pub fn prediction(request: &Request, prediction: &Prediction, now: u64) -> Html {
    match prediction {
        Prediction::Lost => html! { <p>{ t(keys::REQUESTS_LOST) }</p> },
        Prediction::Pending(until) => {
            html! { <p>{ say(keys::REQUESTS_NO_RESPONSE).arg("time", duration(until - now)).text() }</p> }
        }
        Prediction::Response(envelope, system) => html! {
            <>
                <p>{ result(&ResponseSummary::of(&envelope.response), system) }</p>
                if envelope.at > now { <p>{ say(keys::REQUESTS_DELAYED).arg("time", duration(envelope.at - now)).text() }</p> }
                { explanation(envelope.rule, &envelope.inputs) }
                { request.groups().first().map(|group| broker_state(system, &request.broker, group)) }
            </>
        },
    }
}

fn result(summary: &ResponseSummary, system: &System) -> Html {
    html! { <strong class={summary.is_failure().then_some("error-text")}>{ summary_text(summary, scenario::Flavor::of(system)) }</strong> }
}

/// The deciding rule, its source and the values that it checked.
fn explanation(rule: &RuleRef, inputs: &Inputs) -> Html {
    let values = inputs.0.iter().map(|(name, value)| {
        let value = match value {
            Arg::Text(text) => names::shown(text),
            Arg::Count(count) => grouped(*count),
            Arg::Messages(messages) => joined(messages, tell),
        };
        format!(" · {name}={value}")
    });
    let verdict = rule.verdict.map(|verdict| match verdict {
        Verdict::Defect => html! { <span class="pill warn">{ t(keys::REQUESTS_DEFECT) }</span> },
        Verdict::ByDesign => html! { <span class="pill">{ t(keys::REQUESTS_BY_DESIGN) }</span> },
    });
    html! {
        <>
            if let Some(sentence) = rules::sentence(rule) { <p>{ tell(&sentence) }{ " " }{ verdict }</p> }
            <p class="hint">{ say(keys::REQUESTS_RULE).arg("id", rule.id).arg("source", rule.source).text() }{ values.collect::<String>() }</p>
        </>
    }
}

/// What the receiving broker knows about the group after the request.
fn broker_state(system: &System, broker: &str, group: &str) -> Html {
    let routing = system.kaas().ok().and_then(|cluster| {
        let owner = cluster.owner(group, Some(broker));
        let key = if owner.tier == Tier::Explicit {
            keys::REQUESTS_ROUTE_PINNED
        } else {
            keys::REQUESTS_ROUTE_HASHED
        };
        let version = cluster.applied(broker)?.assignment().assignment_version;
        Some(
            say(key)
                .name("broker", broker)
                .arg("version", version)
                .name("coordinator", &owner.broker?),
        )
    });
    let state = system.cluster().resident_group_on(group, broker).map(|group| {
        let key = match group.group_type() {
            GroupType::Consumer => keys::PROTOCOL_GROUP_STATE,
            GroupType::Classic => keys::REQUESTS_GROUP_STATE,
        };
        say(key)
            .arg("state", group.state())
            .arg("generation", group.generation())
            .count("count", group.member_count())
    });
    routing.iter().chain(&state).map(|line| html! { <p class="hint">{ line.text() }</p> }).collect()
}
