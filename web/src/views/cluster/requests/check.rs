//! The check that produced an answer, or will.

use orrery::base::messages::{Arg, grouped, joined};
use orrery::cluster::Cluster;
use orrery::kaas::rules;
use orrery::ownership::Tier;
use orrery::protocol::event::Inputs;
use orrery::protocol::rules::{RuleRef, Verdict};
use orrery::scenario::{self, Request};
use yew::prelude::*;

use super::seconds;
use crate::app::messages::{keys, say, t, tell};
use crate::app::state::Action;
use crate::app::{Shared, names};
use crate::views::cluster::model::requests::{Exchange, Forecast, Told, Wait, exchanges, outcome};
use crate::widgets::ui;

/// What [`Check`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct CheckProps {
    /// What every component gets.
    pub shared: Shared,
    /// Number of the step that sent the request.
    pub step: usize,
    /// Closes it.
    pub onclose: Callback<()>,
}

/// A request with its answer and the rule that decided.
#[component]
pub fn Check(props: &CheckProps) -> Html {
    let session = props.shared.state.model.session();
    let sent = exchanges(session);
    let Some(sent) = sent.iter().find(|sent| sent.step == props.step) else {
        return Html::default();
    };
    let close = props.onclose.reform(|_: MouseEvent| ());
    let decided = session.steps().get(sent.answered.unwrap_or(sent.step) - 1);
    let cluster = decided.map(|step| &**step.after());
    html! {
        <section class="rqc" id="check" aria-label={t(keys::CHECK)}>
            <header>
                <h2>{ format!("{} {}", sent.request.rpc, sent.name()) }</h2>
                <span class="dim">{ ui::clock(sent.at) }</span>
                <button type="button" class="btn sm ghost" onclick={props.shared.on(Action::Seek(sent.step))}>{ say(keys::TO_STEP).count("step", sent.step).text() }</button>
                <button type="button" class="btn sm icon ghost" aria-label={t(keys::CLOSE)} onclick={close}>{ ui::icon("x") }</button>
            </header>
            <div class="rqd" tabindex="0">
                { answer(sent, cluster, session.cluster()) }
                <details><summary>{ t(keys::REQUEST_TEXT) }</summary><pre>{ names::visible(&sent.written.source.to_text()).into_owned() }</pre></details>
                if let Some(answer) = sent.answer {
                    <details><summary>{ t(keys::ANSWER_TEXT) }</summary><pre>{ scenario::answer(sent.request, answer).to_pretty() }</pre></details>
                }
            </div>
        </section>
    }
}

fn answer(sent: &Exchange<'_>, then: Option<&Cluster>, now: &Cluster) -> Html {
    match sent.answer {
        Some(answer) => html! {
            <>
                <p class="out">{ mark(&outcome(&answer.response), answer.rule.verdict) }<span class="dim">{ ui::clock(answer.at) }</span></p>
                { rule(answer.rule) }
                { inputs(&answer.inputs, sent.request, then) }
            </>
        },
        None if sent.number.is_none() => html! { <p>{ t(keys::NEVER_ARRIVES) }</p> },
        None => {
            html! { <p class="out">{ ui::icon("clock") }{ waits(&Wait::of(sent.request, now), now.now()) }</p> }
        }
    }
}

/// What sending the request in the form would bring.
pub fn foreseen(shared: &Shared, forecast: &Forecast) -> Html {
    let cluster = shared.state.model.session().cluster();
    let told = |told: &Told| {
        html! {
            <>
                { rule(told.answer.rule) }
                { inputs(&told.answer.inputs, &told.request, Some(&told.cluster)) }
            </>
        }
    };
    match forecast {
        Forecast::Refused(reason) => {
            html! { <p class="er">{ ui::icon("err") }<span>{ names::visible(reason).into_owned() }</span></p> }
        }
        Forecast::Lost => html! { <p>{ t(keys::NEVER_ARRIVES) }</p> },
        Forecast::Answered(answer) => html! {
            <>
                <p class="out"><span class="dim">{ t(keys::WILL_ANSWER) }</span>{ mark(&outcome(&answer.answer.response), answer.answer.rule.verdict) }</p>
                { told(answer) }
            </>
        },
        Forecast::Waits {
            rule: parked,
            wait,
            then,
        } => html! {
            <>
                <p class="out">{ ui::icon("clock") }{ waits(wait, cluster.now()) }</p>
                { match then {
                    Some(answer) => html! {
                        <>
                            <p class="out"><span class="dim">{ say(keys::WILL_ANSWER_LATER).name("seconds", &seconds(answer.answer.at.saturating_sub(cluster.now()))).text() }</span>
                                { mark(&outcome(&answer.answer.response), answer.answer.rule.verdict) }</p>
                            { told(answer) }
                        </>
                    },
                    None => html! { <><p>{ t(keys::WAITS_FOR_EVER) }</p>{ parked.map(rule) }</> },
                } }
            </>
        },
    }
}

fn waits(wait: &Wait, now: u64) -> Html {
    let rest = |at: &u64| seconds(at.saturating_sub(now));
    let said = match wait {
        Wait::Arrival(at) => say(keys::WAITS_ARRIVAL).name("seconds", &rest(at)),
        Wait::Round(at) => say(keys::WAITS_ROUND).name("seconds", &rest(at)),
        Wait::Leader(member) => say(keys::WAITS_LEADER).name("member", member),
        Wait::Others => say(keys::WAITS_OTHERS),
    };
    html! { <span>{ said.html() }</span> }
}

/// An outcome, with the sign for what surprises.
fn mark(outcome: &str, verdict: Option<Verdict>) -> Html {
    html! {
        <>
            <b class={classes!(is_error(outcome).then_some("er"))}>{ outcome }</b>
            { match verdict {
                Some(Verdict::Defect) => html! { <span class="pill warn">{ ui::icon("warn") }{ t(keys::DEFECT) }</span> },
                Some(Verdict::ByDesign) => html! { <span class="pill">{ ui::icon("info") }{ t(keys::BY_DESIGN) }</span> },
                None => Html::default(),
            } }
        </>
    }
}

/// Kafka writes its errors in capitals.
pub fn is_error(outcome: &str) -> bool {
    outcome != "NONE"
        && outcome
            .chars()
            .all(|sign| sign.is_ascii_uppercase() || sign == '_')
}

fn rule(rule: &'static RuleRef) -> Html {
    let sentence = rules::sentence(rule).map(|sentence| tell(&sentence));
    html! {
        <p class="law"><code>{ rule.id }</code>{ " " }{ sentence }{ " " }<code class="dim">{ rule.source }</code></p>
    }
}

/// What the rule looked at: its own values, and what the broker knew of the group.
fn inputs(inputs: &Inputs, request: &Request, cluster: Option<&Cluster>) -> Html {
    let mut rows: Vec<(String, String)> = Vec::new();
    for (name, value) in &inputs.0 {
        let value = match value {
            Arg::Text(text) => names::shown(text),
            Arg::Count(count) => grouped(*count),
            Arg::Messages(sentences) => joined(sentences, tell),
        };
        rows.push(((*name).to_owned(), value));
    }
    if let (Some(cluster), [group, ..]) = (cluster, request.groups().as_slice()) {
        let broker = Some(&*request.broker);
        if let Some(view) = cluster.applied(&request.broker) {
            let version = view.assignment().assignment_version.to_string();
            rows.push((t(keys::FACT_APPLIED), version));
            let owner = cluster.owner(group, broker);
            let tier = match owner.tier {
                Tier::Explicit => t(keys::TIER_ENTRY_PLAIN),
                Tier::Hash => t(keys::TIER_HASH),
                Tier::None => t(keys::TIER_NONE),
            };
            let coordinator = owner.broker.map(|id| names::shown(&id));
            let coordinator = coordinator.unwrap_or_else(|| t(keys::NOBODY));
            rows.push((t(keys::COLUMN_COORDINATOR), coordinator));
            rows.push((t(keys::COLUMN_TIER), tier));
        }
        if let Some(state) = cluster.group(group, broker) {
            rows.push((t(keys::COLUMN_STATE), state.state().as_str().to_owned()));
            rows.push((t(keys::FACT_GENERATION), state.generation().to_string()));
            rows.push((t(keys::FACT_MEMBERS), grouped(state.members().len() as u64)));
        }
    }
    html! {
        <dl class="in">
            { for rows.into_iter().map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }
        </dl>
    }
}
