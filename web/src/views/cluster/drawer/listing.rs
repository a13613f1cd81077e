//! The output of `kafka-consumer-groups --list`, and the broker behind each line.

use std::sync::Arc;

use orrery_model::protocol::api::ErrorCode;
use orrery_session::view::activity::Listing;
use yew::prelude::*;

use super::list::List;
use super::tabs::{TabProps, setter};
use crate::app::messages::{keys, say, t};
use crate::app::route::Selection;
use crate::platform::{browser, dom};
use crate::widgets::choice::Choice;
use crate::widgets::same::SameArc;
use crate::widgets::ui;

#[component]
pub fn GroupList(tab: &TabProps) -> Html {
    let simulation = SameArc(tab.run().simulation().clone());
    let listing = use_memo(simulation.clone(), |simulation| Listing::of(&simulation.0));
    let chosen = use_state_eq(String::new);
    let search = use_state_eq(String::new);
    let running = || listing.brokers.iter().map(|(id, _)| id);
    let broker = running().find(|id| ***id == **chosen).cloned();
    let lines =
        use_memo((simulation, broker.clone(), search.to_lowercase()), |(_, broker, search)| {
            let groups = listing.groups.iter().filter(|(group, on)| {
                broker.as_ref().is_none_or(|id| on.contains(id))
                    && group.to_lowercase().contains(search)
            });
            groups.map(|(group, _)| group.clone()).collect::<Vec<_>>()
        });
    let count = lines.len();
    let options = [(String::new(), t(keys::DRAWER_ALL_BROKERS))]
        .into_iter()
        .chain(running().map(|id| (id.to_string(), tab.run().broker_name(id))));
    let options = vec![(String::new(), options.collect())];
    let row = {
        let (tab, listing, lines) = (tab.clone(), listing.clone(), lines.clone());
        Callback::from(move |index: usize| row(&tab, &lines[index], &listing.groups[&lines[index]]))
    };
    let unlisted = tab.run().scene().groups.len().saturating_sub(listing.groups.len());
    html! {
        <>
            <div class="drawer-tools">
                <code>{ "kafka-consumer-groups.sh --list" }</code>
                <Choice label={t(keys::REQUESTS_BROKER)} {options} chosen={broker.unwrap_or_default().to_string()} onchange={setter(&chosen)} />
                <input type="search" aria-label={t(keys::DRAWER_SEARCH_LIST)} placeholder={t(keys::DRAWER_SEARCH_LIST)} value={(*search).clone()}
                    oninput={setter(&search).reform(|event: InputEvent| dom::value(&event))} />
                <button type="button" class="btn small" disabled={count == 0} onclick={move |_| browser::copy(lines.join("\n"))}>
                    { say(keys::DRAWER_COPY_LINES).count("count", count).text() }
                </button>
                if unlisted > 0 { <span class="hint">{ say(keys::DRAWER_UNLISTED).count("count", unlisted).text() }</span> }
                for (id, error) in listing.brokers.iter().filter(|(_, error)| *error != ErrorCode::None) {
                    <span class="error-text">{ tab.run().broker_name(id) }{ ": " }{ error.as_str() }</span>
                }
            </div>
            <List label={t(keys::DRAWER_LISTED_GROUPS)} {count} {row} empty={t(keys::DRAWER_NO_GROUPS)} />
        </>
    }
}

fn row(tab: &TabProps, group: &Arc<str>, brokers: &[Arc<str>]) -> Html {
    let selection = Selection::Group(group.clone());
    html! {
        <button type="button" tabindex="-1" class="drawer-row" onclick={tab.on_select.reform(move |_| Some(selection.clone()))}>
            <span class="mono drawer-line">{ ui::name(group) }</span>
            <span class="dim">{ ui::name(&tab.run().flavor().broker_names(brokers).join(", ")) }</span>
            if brokers.len() > 1 { <span class="pill warn">{ say(keys::DRAWER_LISTED_TWICE).count("count", brokers.len()).text() }</span> }
        </button>
    }
}
