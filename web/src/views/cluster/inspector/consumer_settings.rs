//! The form for a consumer's configuration. Labels are Kafka's property names.

use std::sync::Arc;

use orrery_model::assignor::Assignor;
use orrery_model::client::{GroupProtocol, Settings};
use orrery_model::kafka::config::ServerAssignor;
use orrery_session::Edit;
use web_sys::Element;
use yew::prelude::*;

use crate::app::document::DocumentAction;
use crate::app::messages::{keys, say, t};
use crate::platform::dom;

const PROTOCOLS: [GroupProtocol; 2] = [GroupProtocol::Classic, GroupProtocol::Consumer];
const ASSIGNORS: [Assignor; 4] =
    [Assignor::Range, Assignor::RoundRobin, Assignor::Sticky, Assignor::CooperativeSticky];

#[derive(PartialEq, Properties)]
pub struct SettingsProps {
    pub id: Arc<str>,
    pub settings: Settings,
    pub on_action: Callback<DocumentAction>,
    pub on_close: Callback<()>,
}

/// Restarts the consumer with the submitted settings.
#[component]
pub fn SettingsForm(props: &SettingsProps) -> Html {
    let form = use_node_ref();
    use_effect_with(form.clone(), dom::focus_node);
    let onsubmit = {
        let (id, settings) = (props.id.clone(), props.settings.clone());
        let (on_action, on_close) = (props.on_action.clone(), props.on_close.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let settings = Some(Box::new(read(&event.target_unchecked_into(), &settings)));
            on_action.emit(Edit::RestartConsumer { id: id.clone(), settings }.into());
            on_close.emit(());
        }
    };
    html! {
        <form ref={form} class="inspector-settings" tabindex="-1" aria-label={say(keys::INSPECTOR_SETTINGS_OF).name("id", &props.id).text()} {onsubmit}>
            { fields(&props.settings) }
            <div class="row">
                <button class="btn primary">{ t(keys::INSPECTOR_APPLY_SETTINGS) }</button>
                <button type="button" class="btn" onclick={props.on_close.reform(|_| ())}>{ t(keys::COMMON_CANCEL) }</button>
            </div>
        </form>
    }
}

fn fields(settings: &Settings) -> Html {
    let number = |name: &'static str, label: &str, value: u32, min: &'static str| {
        html! {
            <label>{ label }<input {name} type="number" required=true {min} max={i32::MAX.to_string()} ~defaultValue={value.to_string()} /></label>
        }
    };
    let text = |name: &'static str, label: &str, value: Option<&str>| {
        html! {
            <label>{ label }<input {name} maxlength="249" spellcheck="false" ~defaultValue={value.unwrap_or_default().to_owned()} /></label>
        }
    };
    let topics = settings.topics.as_ref().map(|topics| topics.join(", "));
    html! {
        <>
            <label>{ "group.protocol" }
                <select name="protocol">
                    for protocol in PROTOCOLS { <option value={protocol.as_str()} selected={protocol == settings.group_protocol}>{ protocol.as_str() }</option> }
                </select>
            </label>
            <div class="classic-only">
                { number("session", "session.timeout.ms", settings.session_timeout_ms, "1") }
                { number("heartbeat", "heartbeat.interval.ms", settings.heartbeat_interval_ms, "1") }
            </div>
            { number("poll", "max.poll.interval.ms", settings.max_poll_interval_ms, "1") }
            { number("commit", &t(keys::INSPECTOR_AUTO_COMMIT), settings.auto_commit_interval_ms.unwrap_or(0), "0") }
            { number("rate", &t(keys::INSPECTOR_RATE), settings.records_per_second, "0") }
            { text("instance", "group.instance.id", settings.instance.as_deref()) }
            { text("transaction", "transactional.id", settings.transactional_id.as_deref()) }
            { text("topics", &t(keys::INSPECTOR_TOPICS), topics.as_deref()) }
            { text("regex", &t(keys::PROTOCOL_REGEX), settings.regex.as_deref()) }
            <div class="consumer-only">
                { remote_assignor(settings.remote_assignor.as_deref()) }
            </div>
            <label class="classic-only">{ t(keys::INSPECTOR_ASSIGNOR) }
                <select name="assignor">
                    for (index, strategy) in strategies(&settings.assignors).into_iter().enumerate() {
                        <option selected={index == 0}>{ strategy }</option>
                    }
                </select>
            </label>
        </>
    }
}

fn remote_assignor(current: Option<&str>) -> Html {
    let known = [ServerAssignor::Uniform, ServerAssignor::Range].map(ServerAssignor::as_str);
    let names = known.into_iter().chain(current.filter(|name| !known.contains(name)));
    html! {
        <label>{ "group.remote.assignor" }
            <select name="remote">
                <option value="" selected={current.is_none()}>{ t(keys::PROTOCOL_DEFAULT_ASSIGNOR) }</option>
                for name in names { <option selected={current == Some(name)}>{ name }</option> }
            </select>
        </label>
    }
}

/// The current assignors first. Each other one is offered alone, and ahead of the current one as in a
/// rolling upgrade.
fn strategies(current: &[Assignor]) -> Vec<String> {
    let names: Vec<_> = current.iter().map(|assignor| assignor.as_str()).collect();
    let upgrades = ASSIGNORS.iter().filter(|assignor| !current.contains(assignor));
    let alone = ASSIGNORS.iter().filter(|assignor| current != [**assignor]);
    std::iter::once(names.join(", "))
        .chain(upgrades.map(|assignor| format!("{}, {}", assignor.as_str(), names.join(", "))))
        .chain(alone.map(|assignor| assignor.as_str().to_owned()))
        .collect()
}

/// The browser has validated the numbers before it submits the form.
fn read(form: &Element, current: &Settings) -> Settings {
    let field = |name: &str, property: &str| dom::property(&dom::property(form, name), property);
    let number = |name| field(name, "valueAsNumber").as_f64().unwrap_or_default() as u32;
    let text = |name| {
        let value = field(name, "value").as_string()?;
        (!value.trim().is_empty()).then(|| Arc::<str>::from(value.trim()))
    };
    Settings {
        group_protocol: PROTOCOLS
            .into_iter()
            .find(|protocol| text("protocol").as_deref() == Some(protocol.as_str()))
            .unwrap_or_default(),
        remote_assignor: text("remote"),
        regex: text("regex"),
        session_timeout_ms: number("session"),
        heartbeat_interval_ms: number("heartbeat"),
        max_poll_interval_ms: number("poll"),
        auto_commit_interval_ms: Some(number("commit")).filter(|ms| *ms > 0),
        records_per_second: number("rate"),
        instance: text("instance"),
        transactional_id: text("transaction"),
        topics: text("topics").map(|topics| {
            topics.split([',', ' ']).filter(|topic| !topic.is_empty()).map(Arc::from).collect()
        }),
        assignors: text("assignor")
            .unwrap_or_default()
            .split(", ")
            .filter_map(Assignor::from_name)
            .collect(),
        ..current.clone()
    }
}
