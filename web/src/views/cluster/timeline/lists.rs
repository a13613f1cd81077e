//! What `kafka-consumer-groups --list` prints: the answer of each broker, and all of them joined.

use std::collections::BTreeMap;
use std::sync::Arc;

use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::rows::Rows;
use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::state::{Action, Notice, Selected};
use crate::platform::browser;
use crate::views::cluster::model::scene::Chip;
use crate::widgets::ui;

/// Every group that is in a list, with the brokers that list it.
struct Listed {
    brokers: Vec<Arc<str>>,
    groups: BTreeMap<Arc<str>, Vec<Arc<str>>>,
}

/// The lists.
#[component]
pub fn Lists(shared: &Shared) -> Html {
    let state = &shared.state;
    let listed = use_memo(state.scene.clone(), |_| Listed::new(shared));
    let whose = use_state_eq(|| None::<Arc<str>>);
    // A broker that is down answers nobody.
    let whose_now = (*whose)
        .clone()
        .filter(|broker| listed.brokers.contains(broker));
    let text = use_state_eq(String::new);
    let wanted = text.to_lowercase();
    let lines: Vec<Arc<str>> = listed
        .groups
        .iter()
        .filter(|(_, on)| whose_now.as_ref().is_none_or(|broker| on.contains(broker)))
        .filter(|(group, _)| wanted.is_empty() || group.to_lowercase().contains(&wanted))
        .map(|(group, _)| group.clone())
        .collect();
    let count = lines.len();
    let choose = {
        let (whose, listed) = (whose.setter(), listed.clone());
        Callback::from(move |event: Event| {
            let select = event.target_dyn_into::<HtmlSelectElement>();
            let at = select.and_then(|select| select.value().parse::<usize>().ok());
            whose.set(at.and_then(|at| listed.brokers.get(at).cloned()));
        })
    };
    let oninput = {
        let text = text.setter();
        Callback::from(move |event: InputEvent| {
            if let Some(input) = event.target_dyn_into::<HtmlInputElement>() {
                text.set(input.value());
            }
        })
    };
    let lines = std::rc::Rc::new(lines);
    let copy = {
        let (lines, dispatch) = (lines.clone(), shared.dispatch.clone());
        Callback::from(move |_: MouseEvent| {
            let (printed, dispatch) = (lines.join("\n"), dispatch.clone());
            spawn_local(async move {
                let error = !browser::copy(&printed).await;
                let text = match error {
                    false => say(keys::LISTS_COPIED).count("count", count as u64).text(),
                    true => t(keys::LISTS_NOT_COPIED),
                };
                dispatch.dispatch(Action::Notice(Some(Notice { error, text })));
            });
        })
    };
    let row = {
        let (shared, listed, lines) = (shared.clone(), listed.clone(), lines.clone());
        Callback::from(move |at: usize| {
            let group = lines.get(at);
            let on = group.and_then(|group| listed.groups.get(group));
            group
                .zip(on)
                .map_or_else(Html::default, |(group, on)| line(&shared, group, on))
        })
    };
    let scene = &state.scene.0;
    let unlisted = |chip: &&Chip| !listed.groups.contains_key(&chip.id);
    let absent = scene.chips.iter().filter(|chip| chip.marks().absent);
    let nowhere = absent.filter(unlisted).count();
    let not_in_memory = say(keys::LISTS_NOT_IN_MEMORY)
        .count("count", scene.totals.absent)
        .count("listed", scene.totals.absent - nowhere);
    html! {
        <div class="list lists">
            <header title={t(keys::LISTS_HINT)}>
                <label class="pace btn sm">
                    <select aria-label={t(keys::LISTS_WHOSE)} onchange={choose}>
                        <option key="all" value="" selected={whose_now.is_none()}>{ t(keys::LISTS_UNION) }</option>
                        { for listed.brokers.iter().enumerate().map(|(at, broker)| html! {
                            <option key={at} value={at.to_string()} selected={whose_now.as_ref() == Some(broker)}>{ say(keys::LISTS_OF).name("broker", broker).text() }</option>
                        }) }
                    </select>
                    { ui::icon("chev") }
                </label>
                <b>{ orrery::base::messages::grouped(count as u64) }</b>
                <label class="field">{ ui::icon("filter") }<input type="search" value={(*text).clone()} placeholder={t(keys::FILTER)} aria-label={t(keys::LISTS_FILTER)} {oninput} /></label>
                <button type="button" class="btn sm" disabled={count == 0} onclick={copy}>{ ui::icon("copy") }{ t(keys::LISTS_COPY) }</button>
            </header>
            if count == 0 { <p class="hint">{ t(keys::LISTS_EMPTY) }</p> }
            <Rows class="linel" label={t(keys::LISTS)} {count} undone={count} at={0} {row} />
            <p class="hint">
                { say(keys::LISTS_ABSENT).count("count", scene.chips.iter().filter(unlisted).count()).text() }
                if scene.totals.absent > 0 { { " " }{ not_in_memory.text() } }
            </p>
        </div>
    }
}

impl Listed {
    fn new(shared: &Shared) -> Self {
        let cluster = shared.state.model.cluster();
        let brokers = cluster.live();
        let mut groups: BTreeMap<Arc<str>, Vec<Arc<str>>> = BTreeMap::new();
        for broker in &brokers {
            for group in cluster.list(broker) {
                groups.entry(group).or_default().push(broker.clone());
            }
        }
        Self { brokers, groups }
    }
}

/// A line as it is printed, and who prints it.
fn line(shared: &Shared, group: &Arc<str>, on: &[Arc<str>]) -> Html {
    let twice = on.len() > 1;
    let selected = Selected::Group(group.clone());
    html! {
        <li key={group.to_string()} class={twice.then_some("tw")}>
            <button type="button" tabindex="-1" onclick={shared.on(Action::Select(Some(selected)))}>
                <span class="x mono">{ ui::name(group) }</span>
                if twice { <b>{ ui::icon("warn") }{ say(keys::LISTS_TWICE).count("count", on.len() as u64).text() }</b> }
                <span class="dim">{ for on.iter().map(|broker| html! { <>{ ui::name(broker) }{ " " }</> }) }</span>
            </button>
        </li>
    }
}
