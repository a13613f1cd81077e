//! A broker's Kill or Start button and its menu.

use std::cell::Cell;
use std::sync::Arc;

use gloo::timers::callback::Timeout;
use orrery_model::kaas::assignment::Health;
use orrery_scenario::Flavor;
use orrery_session::{Edit, Scene};
use yew::prelude::*;

use super::is_behind;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::names;
use crate::platform::{browser, dom};
use crate::views::cluster::preview::{Preview, use_preview};
use crate::views::cluster::selection::SelectionChange;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::same::{Same, SameArc};

/// Tries an edit, and describes its result in one system.
pub type Forecaster = Callback<(Flavor, Edit), Option<(String, Preview)>>;

#[derive(Clone, PartialEq, Properties)]
pub struct BrokerActionsProps {
    pub scene: SameArc<Scene>,
    pub flavor: Flavor,
    pub index: usize,

    pub is_suggested: bool,
    pub forecast: Forecaster,
    pub on_action: Callback<DocumentAction>,
    pub on_select: Callback<SelectionChange>,
}

#[component]
pub fn BrokerActions(props: &BrokerActionsProps) -> Html {
    let id = &props.scene.brokers[props.index].id;
    let label =
        say(keys::CLUSTER_BROKER_ACTIONS).name("broker", &props.flavor.broker_name(id)).text();
    html! {
        <>
            <PowerButton ..props.clone() />
            <Menu {label} icon="more" class={classes!("small", "ghost")}><BrokerMenu ..props.clone() /></Menu>
        </>
    }
}

/// Kills or starts the broker. Resting on it shows what that would move.
#[component]
fn PowerButton(props: &BrokerActionsProps) -> Html {
    let broker = &props.scene.brokers[props.index];
    let (label, edit) = match broker.health {
        Health::Dead => (t(keys::CLUSTER_START), Edit::Start(broker.id.clone())),
        _ => (t(keys::CLUSTER_KILL), Edit::Kill(broker.id.clone())),
    };
    let is_hovered = use_state_eq(|| false);
    let is_busy = use_state_eq(|| false);
    let forecast = use_tooltip(props.clone(), is_hovered.then(|| edit.clone()));
    let has_slot = broker.health != Health::Dead && broker.slot.is_some();
    let tooltip = forecast.map(|forecast| match has_slot {
        true => format!("{forecast} {}", t(keys::CLUSTER_KILL_HINT)),
        false => forecast,
    });
    let hover = use_callback(is_hovered.setter(), |value: bool, is_hovered| is_hovered.set(value));
    // The pointer also enters without moving, when a menu closes above the button.
    let has_entered = use_memo((), |()| Cell::new(false));
    let onmousemove = {
        let (hover, has_entered) = (hover.clone(), has_entered.clone());
        move |_| {
            if has_entered.take() {
                hover.emit(true);
            }
        }
    };
    let onclick = {
        let (hover, is_busy) = (hover.clone(), is_busy.clone());
        let apply = props.on_action.reform(move |()| edit.clone().into());
        let is_slow = props.scene.groups.len() > INSTANT_GROUPS;
        move |_| {
            hover.emit(false);
            if !is_slow {
                apply.emit(());
            } else if !*is_busy {
                is_busy.set(true);
                let (apply, is_busy) = (apply.clone(), is_busy.setter());
                browser::after_paint(move || {
                    apply.emit(());
                    is_busy.set(false);
                });
            }
        }
    };
    html! {
        <>
            <button type="button" class={classes!("btn", "small", props.is_suggested.then_some("primary"))} aria-label={format!("{label} {}", names::shown(&props.flavor.broker_name(&broker.id)))}
                aria-description={tooltip.clone()} aria-busy={is_busy.then_some("true")} {onclick} onkeydown={hover.reform(|_| false)}
                onmouseenter={move |_| has_entered.set(true)} {onmousemove} onmouseleave={hover.reform(|_| false)} onfocus={hover.reform(|_| true)} onblur={hover.reform(|_| false)}>
                { &label }
            </button>
            if let Some(text) = tooltip { <p class="cluster-tooltip" role="tooltip">{ text }</p> }
        </>
    }
}

/// The forecast for `edit`, once it has been wanted for a moment.
#[hook]
fn use_tooltip(props: BrokerActionsProps, edit: Option<Edit>) -> Option<String> {
    let text = use_state_eq(|| None);
    use_effect_with((edit, props.scene.clone(), text.setter()), move |(edit, _, text)| {
        text.set(None);
        let text = text.clone();
        let timer = edit.clone().map(|edit| {
            Timeout::new(TOOLTIP_DELAY_MS, move || {
                text.set(props.forecast.emit((props.flavor, edit)))
            })
        });
        move || drop(timer)
    });
    let (text, preview) = (*text).clone().unzip();
    use_preview(preview);
    text
}

#[component]
fn BrokerMenu(props: &BrokerActionsProps) -> Html {
    let broker = &props.scene.brokers[props.index];
    let id = || broker.id.clone();
    let drain_forecast =
        use_tooltip(props.clone(), (broker.health == Health::Alive).then(|| Edit::Drain(id())));
    let item = |label: Key, hint: Option<String>, edit: Edit| {
        html! { <MenuItem label={t(label)} hint={hint.map(AttrValue::from)} on_select={props.on_action.reform(move |()| edit.clone().into())} /> }
    };
    let inspect = props.on_select.reform({
        let id = id();
        move |()| SelectionChange::Broker(id.clone())
    });
    let is_running = broker.health != Health::Dead;
    html! {
        <>
            <MenuItem label={t(keys::CLUSTER_INSPECT)} on_select={inspect} />
            if is_running { { item(keys::CLUSTER_STOP, Some(t(keys::CLUSTER_STOP_HINT)), Edit::Stop(id())) } }
            if broker.health == Health::Alive { { item(keys::CLUSTER_DRAIN, drain_forecast.or_else(|| Some(t(keys::CLUSTER_DRAIN_HINT))), Edit::Drain(id())) } }
            if broker.health == Health::Draining { { item(keys::CLUSTER_END_DRAIN, None, Edit::Start(id())) } }
            if is_running && props.flavor == Flavor::Kaas && !broker.controller { { item(keys::CLUSTER_MAKE_CONTROLLER, None, Edit::MoveController(id())) } }
            if is_behind(&props.scene, broker) { { item(keys::CLUSTER_READ_ONE, None, Edit::Read(Some(id()))) } }
            <hr />
            <MenuItem label={t(keys::CLUSTER_REMOVE_BROKER)} on_select={remove(id(), &props.on_action)} />
        </>
    }
}

/// The broker's controls disappear with it, so the focus goes to the figure.
pub fn remove(id: Arc<str>, on_action: &Callback<DocumentAction>) -> Callback<()> {
    on_action.reform(move |()| {
        browser::after_paint(|| dom::focus(".cluster-figures"));
        Edit::RemoveBroker(id.clone()).into()
    })
}

/// A constant callback that tries an edit on a copy of the latest document and describes the result.
#[hook]
pub fn use_forecast(document: Document) -> Forecaster {
    let latest = use_mut_ref(|| document.clone());
    latest.replace(document);
    use_callback((), move |(flavor, edit): (Flavor, Edit), ()| {
        forecast(&latest.borrow(), flavor, edit)
    })
}

/// Returns `None` if the edit is impossible or too slow to try.
fn forecast(document: &Document, flavor: Flavor, edit: Edit) -> Option<(String, Preview)> {
    let is_ready = |document: &Document| document.progress().is_none();
    if document.primary().scene().groups.len() > FORECAST_GROUPS
        || document.is_manual()
        || !is_ready(document)
    {
        return None;
    }
    let edited = document.apply(edit.into()).ok().filter(is_ready)?;
    let edited = edited.apply(DocumentAction::Finish).ok()?;
    let preview =
        Preview { document: document.clone(), edited: Same::new(edited.session().clone()) };
    Some((tell(&edited.outcome(flavor)?.forecast(flavor)), preview))
}

/// With more groups, the button shows that it was pressed before the edit is computed.
const INSTANT_GROUPS: usize = 1000;
const FORECAST_GROUPS: usize = 10_000;
const TOOLTIP_DELAY_MS: u32 = 600;
