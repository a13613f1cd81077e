//! The inspector of a broker: its status, groups, network faults, timers and log.

use std::sync::Arc;

use orrery_model::client::{Fault, NetworkFault, TrafficFilter};
use orrery_model::kaas::assignment::Health;
use orrery_model::kaas::coordinator::{LogLine, MoveDirection};
use orrery_scenario::Flavor;
use orrery_session::view::inspect;
use orrery_session::{Edit, SceneBroker, SceneGroup};
use yew::prelude::*;

use super::timers::BrokerTimers;
use super::{Subject, history, remainder};
use crate::app::messages::{Key, keys, say, t};
use crate::app::names;
use crate::app::route::Selection;
use crate::platform::dom;
use crate::widgets::fold::Fold;
use crate::widgets::ui;

const GROUPS_MAX: usize = 200;
/// Longer lists start folded.
const OPEN_GROUPS_MAX: usize = 12;
const LOG_LINES_MAX: usize = 20;

#[derive(PartialEq, Properties)]
pub struct BrokerProps {
    pub subject: Subject,
    pub on_select: Callback<Option<Selection>>,
}

/// All sections.
#[component]
pub fn Broker(props: &BrokerProps) -> Html {
    let subject = &props.subject;
    let Some(broker) = subject.run.scene().broker(&subject.id) else {
        return Html::default();
    };
    html! {
        <>
            <table class="table" aria-label={t(keys::INSPECTOR_STATUS)}><tbody>
                for (label, value) in status(subject, broker) { <tr><th scope="row">{ t(label) }</th><td>{ value }</td></tr> }
            </tbody></table>
            if let Some(fallback) = broker.fallback.as_ref().filter(|_| broker.listed != Some(Health::Alive)) {
                <p>{ say(keys::INSPECTOR_FALLBACK).name("broker", fallback).html() }</p>
            }
            <div>
                { groups(props, broker) }
                <Fold title={t(keys::INSPECTOR_NETWORK)}><Network ..subject.clone() /></Fold>
                <Fold title={t(keys::INSPECTOR_TIMERS)}><BrokerTimers ..subject.clone() /></Fold>
                <Fold title={t(keys::INSPECTOR_EVENTS)}><Log ..subject.clone() /></Fold>
            </div>
        </>
    }
}

fn status(subject: &Subject, broker: &SceneBroker) -> Vec<(Key, Html)> {
    let text =
        |value: Option<String>| html! { { value.unwrap_or_else(|| t(keys::INSPECTOR_NONE)) } };
    let number = |value: Option<i64>| text(value.map(|value| value.to_string()));
    let process = (keys::INSPECTOR_PROCESS, ui::health_pill(broker.health));
    let Ok(cluster) = subject.system().kaas() else {
        let led = Some(inspect::ranges(&broker.offsets_partitions)).filter(|led| !led.is_empty());
        return vec![process, (keys::INSPECTOR_LED_PARTITIONS, text(led))];
    };
    let (holder, epoch) = cluster.lease();
    let controller = holder.map(|holder| format!("{}, epoch {epoch}", names::shown(&holder)));
    vec![
        process,
        (keys::INSPECTOR_LISTED, broker.listed.map_or_else(|| text(None), ui::health_pill)),
        (keys::CLUSTER_COLUMN_SLOT, number(broker.slot.map(i64::from))),
        (keys::INSPECTOR_LOADED_VERSION, number(broker.version)),
        (keys::INSPECTOR_FILE_VERSION, number(subject.run.scene().file_version)),
        (keys::INSPECTOR_CONTROLLER, text(controller)),
        (keys::INSPECTOR_RESIDENT, text(Some(cluster.resident(&broker.id).len().to_string()))),
    ]
}

fn groups(props: &BrokerProps, broker: &SceneBroker) -> Html {
    let run = &props.subject.run;
    let group = |index: &usize| run.scene().groups.get(*index);
    let (pinned, hashed): (Vec<_>, Vec<_>) =
        broker.groups.iter().filter_map(group).partition(|group| group.pinned);
    let stale: Vec<_> = broker.stale.iter().filter_map(group).collect();
    let cached = (props.subject.system().kaas()).map(|kaas| kaas.stale_caches(&broker.id));
    let cached = Vec::from_iter((cached.iter().flatten()).filter_map(|id| run.scene().group(id)));
    let hashed_title = match run.flavor() {
        Flavor::Kaas => keys::INSPECTOR_HASHED_GROUPS,
        Flavor::Kafka => keys::INSPECTOR_GROUPS,
    };
    [
        (keys::INSPECTOR_PINNED_GROUPS, pinned),
        (hashed_title, hashed),
        (keys::INSPECTOR_STALE_COPIES, stale),
        (keys::INSPECTOR_STALE_CACHES, cached),
    ]
    .iter()
    .filter(|(_, groups)| !groups.is_empty())
    .map(|(title, groups)| group_list(*title, groups, &props.on_select))
    .collect()
}

fn group_list(title: Key, groups: &[&SceneGroup], on_select: &Callback<Option<Selection>>) -> Html {
    let select = |id: Arc<str>| {
        on_select.reform(move |_| {
            // The button disappears with the broker's sections.
            dom::focus(".inspector");
            Some(Selection::Group(id.clone()))
        })
    };
    let label = say(title).count("count", groups.len()).text();
    html! {
        <Fold key={title.id} title={label.clone()} open={groups.len() <= OPEN_GROUPS_MAX}>
            <ul class="inspector-changes inspector-groups" aria-label={label}>
                for group in groups.iter().take(GROUPS_MAX) {
                    <li><button type="button" onclick={select(group.id.clone())}>{ ui::name(&group.id) }</button></li>
                }
            </ul>
            { remainder(groups.len(), GROUPS_MAX) }
        </Fold>
    }
}

#[component]
fn Network(subject: &Subject) -> Html {
    let controller = if inspect::is_isolated(subject.run.events(), &subject.id) {
        (keys::INSPECTOR_REJOIN, Edit::set_isolated(&subject.id, false))
    } else {
        (keys::INSPECTOR_ISOLATE, Edit::set_isolated(&subject.id, true))
    };
    let between =
        TrafficFilter { broker: Some(subject.id.to_string()), ..TrafficFilter::default() };
    let clients = if inspect::has_fault(subject.run.simulation(), &between) {
        (keys::INSPECTOR_HEAL_CLIENTS, Edit::Heal(between))
    } else {
        (
            keys::INSPECTOR_CUT_CLIENTS,
            Edit::NetworkFault(Fault { kind: NetworkFault::Cut, times: None, between }),
        )
    };
    html! {
        <div class="row">
            for (label, edit) in [controller, clients] { <button type="button" class="btn" onclick={subject.act(edit)}>{ t(label) }</button> }
        </div>
    }
}

/// kaas' own log lines about coordinator changes, then the broker's events.
#[component]
fn Log(subject: &Subject) -> Html {
    let lines = subject.system().kaas().map(|cluster| cluster.log(&subject.id)).unwrap_or_default();
    html! {
        <>
            for line in lines.iter().rev().take(LOG_LINES_MAX) { <pre>{ log_line(line) }</pre> }
            { history::events(subject, |event| event.broker.as_ref() == Some(&subject.id)) }
        </>
    }
}

fn log_line(line: &LogLine) -> String {
    let what = match line.event {
        MoveDirection::Away => "moved away",
        MoveDirection::Here => "moved here",
    };
    let [group, from, to] = [&line.group, &line.from, &line.to].map(|name| names::shown(name));
    let version = line.assignment_version;
    format!("{what} group_id={group} from={from} to={to} assignment_version={version}")
}
