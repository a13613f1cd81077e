//! The right column for several groups: a list to pick one from.

use std::collections::BTreeMap;
use std::sync::Arc;

use orrery::ownership::Tier;
use yew::prelude::*;

use super::card;
use crate::app::Shared;
use crate::app::messages::{keys, say, t};
use crate::app::state::{Action, Selected};
use crate::widgets::ui;

/// The list.
pub fn several(shared: &Shared) -> Html {
    let state = &shared.state;
    let Some(Selected::Several(ids)) = &state.selected else {
        return Html::default();
    };
    let scene = &state.scene.0;
    let mut brokers: BTreeMap<Option<Arc<str>>, usize> = BTreeMap::new();
    for chip in ids.iter().filter_map(|id| scene.chip(id)) {
        *brokers.entry(chip.coordinator.clone()).or_default() += 1;
    }
    let key: Arc<str> = Arc::from("several");
    let first = state.pages.get(&key).copied().unwrap_or_default();
    let first = if first < ids.len() { first } else { 0 };
    let last = ids.len().min(first + card::ROWS_MAX);
    html! {
        <>
            <div class="ih">
                <div class="g">
                    <h2>{ say(keys::SEVERAL).count("count", ids.len() as u64).text() }</h2>
                    <button class="btn sm ghost icon" aria-label={t(keys::CLOSE)} onclick={shared.on(Action::Select(None))}>{ ui::icon("x") }</button>
                </div>
                <div class="tags">
                    { for brokers.iter().take(BROKERS_MAX).map(|(broker, count)| html! {
                        <span class="pill" key={broker.as_deref().unwrap_or_default().to_owned()}>
                            { broker.as_deref().map_or_else(|| html! { {t(keys::NOBODY)} }, ui::name) }{ " " }<b>{ orrery::base::messages::grouped(*count as u64) }</b>
                        </span>
                    }) }
                </div>
            </div>
            <ul class="picks">
                { for ids.get(first..last).unwrap_or_default().iter().map(|id| {
                    let (class, icon) = ui::tier_mark(scene.chip(id).map_or(Tier::None, |chip| chip.tier));
                    html! {
                        <li key={format!("p:{id}")}>
                            <button type="button" title={id.to_string()} onclick={shared.on(Action::Select(Some(Selected::Group(id.clone()))))}>
                                <span {class}>{ ui::icon(icon) }</span>{ ui::name(id) }
                            </button>
                        </li>
                    }
                }) }
            </ul>
            if last - first < ids.len() {
                { card::pager(shared, &key, first, last, ids.len()) }
            }
        </>
    }
}

/// Brokers counted one by one.
const BROKERS_MAX: usize = 12;
