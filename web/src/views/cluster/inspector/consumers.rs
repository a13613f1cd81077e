//! The group's simulated consumers, each with its partitions and a menu.

use std::sync::Arc;

use orrery_figure::Mark;
use orrery_model::base::duration::exact_seconds;
use orrery_model::client::{Command, Direction, Fault, GroupProtocol, NetworkFault, Pause};
use orrery_session::Edit;
use orrery_session::consumer_failure;
use orrery_session::view::inspect::{self, Activity, ConsumerDetail, Departure};
use yew::prelude::*;

use super::Subject;
use super::consumer_settings::SettingsForm;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{Key, keys, say, t, tell};
use crate::platform::dom;
use crate::widgets::figure;
use crate::widgets::menu::{Menu, MenuGroup, MenuItem};
use crate::widgets::panel::Dialog;
use crate::widgets::ui;

const PAGE_SIZE: usize = 20;

/// Each fault with its label and the number of messages that it affects.
const FAULTS: [(Key, NetworkFault, Option<u32>); 4] = [
    (keys::INSPECTOR_CUT, NetworkFault::Cut, None),
    (keys::INSPECTOR_DROP_REQUEST, NetworkFault::Lost(Direction::Request), Some(1)),
    (keys::INSPECTOR_DROP_RESPONSE, NetworkFault::Lost(Direction::Response), Some(1)),
    (keys::INSPECTOR_DELAY, NetworkFault::Late(Direction::Response, 2_000), None),
];

/// The list.
#[component]
pub fn Consumers(subject: &Subject) -> Html {
    let limit = use_state_eq(|| PAGE_SIZE);
    let consumers = inspect::consumers(subject.run.simulation(), &subject.id);
    if consumers.is_empty() {
        return html! { <p class="dim">{ t(keys::INSPECTOR_NO_CONSUMERS) }</p> };
    }
    let names_topics = subject.system().cluster().partition_counts().len() > 1;
    let (shown, hidden) = (*limit, consumers.len().saturating_sub(*limit));
    html! {
        <>
            <ul class="inspector-consumers">
                for consumer in consumers.iter().take(shown) {
                    <Row key={&*consumer.id} consumer={consumer.clone()} {names_topics} on_action={&subject.on_action} />
                }
            </ul>
            if hidden > 0 {
                <button type="button" class="link" onclick={move |_| limit.set(shown * 2)}>
                    { say(keys::INSPECTOR_SHOW_MORE).count("count", hidden).text() }
                </button>
            }
        </>
    }
}

/// The button that starts one more consumer, and the menu that chooses its `group.protocol`.
pub fn add_consumer(
    document: &Document,
    group: &Arc<str>,
    on_action: &Callback<DocumentAction>,
    class: &'static str,
) -> Html {
    let act = |edit: Edit| on_action.reform(move |()| edit.clone().into());
    let add = act(Edit::AddConsumers { group: group.clone(), count: 1, settings: None });
    let protocols = [
        (GroupProtocol::Classic, keys::PROTOCOL_CLASSIC, keys::PROTOCOL_CLASSIC_HINT),
        (GroupProtocol::Consumer, keys::PROTOCOL_CONSUMER, keys::PROTOCOL_CONSUMER_HINT),
    ];
    html! {
        <>
            <button type="button" class={classes!("btn", class)} onclick={add.reform(|_| ())}>{ t(keys::INSPECTOR_ADD_CONSUMER) }</button>
            <Menu label={t(keys::PROTOCOL_CHOOSE)} {class}>
                for (protocol, label, hint) in protocols {
                    <MenuItem label={t(label)} hint={Some(AttrValue::from(t(hint)))} on_select={act(document.add_consumer(group, protocol))} />
                }
            </Menu>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct RowProps {
    consumer: ConsumerDetail,
    /// Whether the cluster has several topics.
    names_topics: bool,
    on_action: Callback<DocumentAction>,
}

#[component]
fn Row(props: &RowProps) -> Html {
    let (row, is_editing) = (use_node_ref(), use_state_eq(|| false));
    let on_settings = use_callback(is_editing.setter(), |(), is_editing| is_editing.set(true));
    let on_close = use_callback((row.clone(), is_editing.setter()), |(), (row, is_editing)| {
        let menu =
            row.cast::<web_sys::Element>().and_then(|row| row.query_selector("button").ok()?);
        menu.iter().for_each(dom::focus_element);
        is_editing.set(false);
    });
    let consumer = &props.consumer;
    let partitions = consumer.partitions.iter().map(|(topic, owned)| {
        let key =
            if props.names_topics { keys::INSPECTOR_OWNED_OF_TOPIC } else { keys::INSPECTOR_OWNED };
        say(key)
            .name("topic", topic)
            .count("count", owned.len())
            .name("partitions", &inspect::ranges(owned))
            .text()
    });
    let mut partitions = partitions.collect::<Vec<_>>().join("; ");
    if consumer.departure.is_some() && !partitions.is_empty() {
        partitions = say(keys::INSPECTOR_LOST).arg("partitions", &partitions).text();
    }
    html! {
        <li ref={row}>
            <div class="inspector-consumer">
                { figure::symbol(Mark::Consumer(consumer.activity)) }
                <span class="grow">
                    { ui::name(&consumer.id) }{ " · " }{ tell(&consumer.activity.label()) }{ " " }
                    <span class="hint">{ partitions }</span>
                    if consumer.has_fault { { " " }<span class="pill warn">{ t(keys::INSPECTOR_FAULT) }</span> }
                </span>
                { menu(consumer, &props.on_action, on_settings) }
            </div>
            if let Some(text) = departure(consumer) { <p class="hint inspector-departure">{ text }</p> }
            if *is_editing {
                <SettingsForm id={consumer.id.clone()} settings={consumer.settings.clone()} on_action={&props.on_action} {on_close} />
            }
        </li>
    }
}

fn departure(consumer: &ConsumerDetail) -> Option<String> {
    if let Some(error) = consumer.fatal_error {
        return Some(tell(&consumer_failure(std::slice::from_ref(&consumer.id), error)));
    }
    let seconds = exact_seconds(consumer.settings.max_poll_interval_ms.into());
    Some(match consumer.departure? {
        Departure::PollTimeout => say(keys::INSPECTOR_POLL_TIMEOUT).arg("seconds", seconds).text(),
        Departure::Removed => t(keys::INSPECTOR_REMOVED),
    })
}

fn menu(
    consumer: &ConsumerDetail,
    on_action: &Callback<DocumentAction>,
    on_settings: Callback<()>,
) -> Html {
    let ConsumerDetail { id, activity, traffic, has_fault, .. } = consumer;
    let item = |label: Key, hint: Option<Key>, edit: Edit| {
        html! {
            <MenuItem label={t(label)} hint={hint.map(|hint| AttrValue::from(t(hint)))} on_select={on_action.reform(move |()| edit.clone().into())} />
        }
    };
    let command = |label, hint, command| {
        item(label, hint, Edit::Consumer { id: id.clone(), command: Box::new(command) })
    };
    let is_running = !activity.has_ended() && *activity != Activity::Closing;
    html! {
        <Menu label={say(keys::INSPECTOR_CONSUMER_ACTIONS).name("id", id).text()} icon="more" class="small ghost">
            if matches!(activity, Activity::Stalled | Activity::Frozen) {
                { command(keys::INSPECTOR_RESUME, None, Command::Resume) }
            } else if is_running {
                { command(keys::INSPECTOR_STALL, Some(keys::INSPECTOR_STALL_HINT), Command::Pause(Pause::Poll)) }
                { command(keys::INSPECTOR_FREEZE, Some(keys::INSPECTOR_FREEZE_HINT), Command::Pause(Pause::Process)) }
                { command(keys::INSPECTOR_COMMIT, None, Command::Commit(None)) }
            }
            if !activity.has_ended() {
                { command(keys::INSPECTOR_CRASH, Some(keys::INSPECTOR_CRASH_HINT), Command::Crash) }
            }
            if is_running {
                { command(keys::COMMON_CLOSE, Some(keys::INSPECTOR_CLOSE_HINT), Command::Stop { leaves: None }) }
            }
            { item(keys::CLUSTER_RESTART, None, Edit::RestartConsumer { id: id.clone(), settings: None }) }
            <MenuItem label={t(keys::INSPECTOR_SETTINGS)} on_select={on_settings} />
            <MenuGroup label={t(keys::INSPECTOR_NETWORK)}>
                if *has_fault { { item(keys::INSPECTOR_HEAL, None, Edit::Heal(traffic.clone())) } }
                for (label, kind, times) in FAULTS {
                    { item(label, None, Edit::NetworkFault(Fault { kind, times, between: traffic.clone() })) }
                }
            </MenuGroup>
        </Menu>
    }
}

#[derive(PartialEq, Properties)]
pub struct ConsumerActionsProps {
    pub consumer: ConsumerDetail,
    pub on_action: Callback<DocumentAction>,
}

/// A consumer's menu in the group figure. Its settings open in a dialog.
#[component]
pub fn ConsumerActions(
    ConsumerActionsProps { consumer, on_action }: &ConsumerActionsProps,
) -> Html {
    let is_editing = use_state_eq(|| false);
    let set_editing =
        use_callback(is_editing.setter(), |value: bool, is_editing| is_editing.set(value));
    let on_close = set_editing.reform(|()| false);
    html! {
        <>
            { menu(consumer, on_action, set_editing.reform(|()| true)) }
            if *is_editing {
                <Dialog title={say(keys::INSPECTOR_SETTINGS_OF).name("id", &consumer.id).text()} on_close={&on_close}>
                    <SettingsForm id={consumer.id.clone()} settings={consumer.settings.clone()} {on_action} on_close={&on_close} />
                </Dialog>
            }
        </>
    }
}
