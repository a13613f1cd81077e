//! The brokers' pending timers, reloads and sweeps.

use orrery::session::Edit;
use orrery::view::inspect::{self, Pending};
use yew::prelude::*;

use super::list::List;
use super::sentences::{duration, timer_name};
use super::stepping::{advance_to, waits};
use super::tabs::TabProps;
use crate::app::messages::{keys, say, t};
use crate::widgets::same::SameArc;
use crate::widgets::ui;

#[component]
pub fn Timers(tab: &TabProps) -> Html {
    let pending = use_memo(
        (
            SameArc(tab.run().simulation().clone()),
            tab.group().cloned(),
        ),
        |(simulation, group)| inspect::pending_for_cluster(simulation.0.system(), group.as_deref()),
    );
    let count = pending.len();
    let row = {
        let tab = tab.clone();
        Callback::from(move |index: usize| row(&tab, &pending[index]))
    };
    html! {
        <>
            <div class="drawer-tools">
                { tab.group().map(|id| tab.scope(id)) }
                <span class="hint">{ t(keys::DRAWER_TIMERS_HINT) }</span>
                <span class="grow" />
                for (label, action) in waits(&tab.document) {
                    <button type="button" class="btn small" onclick={tab.on_click(action)}>{ label }</button>
                }
            </div>
            <List label={t(keys::DRAWER_PENDING_TIMERS)} {count} {row} empty={t(keys::DRAWER_NO_TIMERS)} />
        </>
    }
}

fn row(tab: &TabProps, pending: &Pending) -> Html {
    let (broker, text, action) = match pending {
        Pending::Timer(timer) => {
            let names = timer
                .group
                .iter()
                .chain(&timer.member)
                .map(|id| html! { <>{ " · " }{ ui::name(id) }</> });
            (
                &timer.broker,
                html! { <>{ timer_name(timer.what) }{ for names }</> },
                advance_to(&tab.document, timer.at),
            )
        }
        Pending::Reload(load) => {
            let (text, edit) = match load.version {
                Some(version) => (
                    say(keys::DRAWER_PENDING_LOAD).arg("version", version),
                    Edit::Read(Some(load.broker.clone())),
                ),
                None => (say(keys::DRAWER_PENDING_SWEEP), Edit::Sweep),
            };
            (
                &load.broker,
                text.count("count", load.drops).text().into(),
                load.at
                    .map_or(edit.into(), |at| advance_to(&tab.document, at)),
            )
        }
    };
    let due = pending
        .at()
        .map(|at| format!("+{}", duration(at.saturating_sub(tab.document.now()))));
    html! {
        <button type="button" tabindex="-1" class="drawer-row" onclick={tab.on_click(action)}>
            <span class="drawer-time">{ due.unwrap_or_else(|| t(keys::DRAWER_MANUAL)) }</span>
            <span class="drawer-name">{ ui::name(broker) }</span>
            <span class="grow">{ text }</span>
        </button>
    }
}
