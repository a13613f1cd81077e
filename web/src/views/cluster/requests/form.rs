//! The form of a request, with the answer that it would bring.

use std::rc::Rc;

use gloo::timers::callback::Timeout;
use orrery::scenario::{Flavor, Type, requests};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::{Kept, brokers, check};
use crate::app::messages::{keys, say, t};
use crate::app::state::Action;
use crate::app::{Shared, names};
use crate::views::cluster::model::requests::{Draft, Entry, Forecast, Form, Member, forecast};
use crate::widgets::choice::Choice;
use crate::widgets::same::Same;
use crate::widgets::ui;

/// What [`RequestForm`] gets.
#[derive(Clone, PartialEq, Properties)]
pub struct FormProps {
    /// What every component gets.
    pub shared: Shared,
    /// The form as it stands.
    pub form: Shown,
    /// What was typed.
    pub kept: Kept,
    /// Something else is typed.
    pub onchange: Callback<Kept>,
}

/// A form, compared by pointer.
pub type Shown = Same<Form>;

/// The form of a request.
#[component]
pub fn RequestForm(props: &FormProps) -> Html {
    let form = &props.form.0;
    let foreseen = use_state(|| None::<(Shown, Forecast)>);
    // Typing comes first: the cluster is only tried when a hand rests.
    use_effect_with((props.kept.clone(), props.shared.state.clone()), {
        let (foreseen, form) = (foreseen.setter(), form.clone());
        move |(_, state): &(Kept, crate::app::Handle)| {
            let state = state.clone();
            let timer = Timeout::new(REST_MS, move || {
                let tried = form.edit.as_ref().ok();
                let tried = tried.map(|edit| forecast(state.model.session(), edit));
                foreseen.set(tried.map(|tried| (Same(form), tried)));
            });
            move || drop(timer)
        }
    });
    let was_large = use_mut_ref(|| false);
    use_effect_with(props.shared.state.sending, move |large| {
        // Whoever closes the large form is back where it was opened.
        match (was_large.replace(*large), *large) {
            (false, true) => ui::focus("#request"),
            (true, false) => ui::focus(".rqbar .send"),
            _ => {}
        }
    });
    let change = Change(props.clone());
    let is_json = props.kept.draft.is_json;
    // What is shown until the cluster has been tried again was true of another request.
    let is_old = match (&form.edit, &*foreseen) {
        (Ok(_), Some((tried, _))) => *tried != props.form,
        (edit, _) => edit.is_ok(),
    };
    html! {
        <form class="rqf" aria-label={t(keys::SEND_A_REQUEST)} onsubmit={send(props)}>
            <div class="rqh">{ head(props, &change) }</div>
            <div class="rqi">
                if is_json { { typed(props, &change) } } else { { fields(props, &change) } }
            </div>
            <div class="rqo">
                <div class="rqp" role="status" aria-busy={is_old.to_string()} tabindex="0" aria-label={t(keys::FORECAST)}>
                    { match (&form.edit, &*foreseen) {
                        (Err(troubles), _) => html! {
                            { for troubles.iter().map(|trouble| html! {
                                <p class="er">{ ui::icon("err") }
                                    <code>{ names::visible(&trouble.path).into_owned() }</code>
                                    if let Some((line, column)) = trouble.place { <span class="dim">{ say(keys::PLACE).count("line", line).count("column", column).text() }</span> }
                                    <span>{ names::visible(&trouble.reason).into_owned() }</span>
                                </p>
                            }) }
                        },
                        (Ok(_), Some((_, forecast))) => check::foreseen(&props.shared, forecast),
                        (Ok(_), None) => Html::default(),
                    } }
                </div>
                <button class="btn sm primary" disabled={form.edit.is_err()}>{ say(keys::SEND).name("name", form.sends()).text() }</button>
            </div>
        </form>
    }
}

/// Makes a callback that changes the draft.
struct Change(FormProps);

impl Change {
    fn with<E: 'static>(&self, change: impl Fn(&mut Draft, E) + 'static) -> Callback<E> {
        let FormProps { kept, onchange, .. } = self.0.clone();
        Callback::from(move |event| {
            let mut kept = kept.clone();
            change(&mut kept.draft, event);
            onchange.emit(kept);
        })
    }
}

fn send(props: &FormProps) -> Callback<SubmitEvent> {
    let props = props.clone();
    Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        let Ok(edit) = &props.form.0.edit else { return };
        let mut kept = props.kept.clone();
        // The step in the field is the next one from now on.
        let name = &props.form.0.name;
        if let Some(json) = kept
            .draft
            .json
            .as_mut()
            .filter(|_| props.form.0.sends() == name)
        {
            let [sent, next] = [name, &next(name)].map(|name| orrery::base::json::quoted(name));
            *json = json.replacen(&sent, &next, 1);
        }
        let edits = Rc::from([edit.clone()]);
        props.shared.dispatch.dispatch(Action::Edits(edits));
        props.onchange.emit(kept);
    })
}

/// `r3` after `r2`.
fn next(name: &str) -> String {
    let number = name
        .strip_prefix('r')
        .and_then(|digits| digits.parse().ok());
    format!("r{}", number.unwrap_or(0_u32).saturating_add(1))
}

/// What is asked, in which version, and whom.
fn head(props: &FormProps, change: &Change) -> Html {
    let form = &props.form.0;
    let names: Vec<_> = requests(Flavor::Kaas)
        .map(|api| api.name.as_str())
        .collect();
    let others = names.iter().copied().filter(|name| !COMMON.contains(name));
    let group = |key, names: Vec<&str>| {
        let options = names
            .iter()
            .map(|name| ((*name).to_owned(), (*name).to_owned()));
        (t(key), options.collect())
    };
    let common = COMMON.iter().copied().filter(|name| names.contains(name));
    let options = vec![
        group(keys::REQUESTS_COMMON, common.collect()),
        group(keys::REQUESTS_OTHER, others.collect()),
    ];
    let (first, last) = form.api.versions;
    let versions = (first..=last).map(|version| (version.to_string(), format!("v{version}")));
    let cluster = props.shared.state.model.cluster();
    let coordinator = cluster.coordinator(&form.group);
    let asked = brokers(&props.shared.state).into_iter().map(|(id, _)| {
        let text = match coordinator == Some(&*id) {
            true => say(keys::COORDINATOR_HERE).name("broker", &id).text(),
            false => id.to_string(),
        };
        (id.to_string(), text)
    });
    let is_json = props.kept.draft.is_json;
    html! {
        <>
            <Choice id="request" label={t(keys::REQUEST)} {options} chosen={form.api.name.clone()} onchange={change.with(|draft, name: String| {
                draft.request = name;
                draft.version = None;
                draft.is_json = false;
            })} />
            <Choice label={t(keys::REQUEST_VERSION)} options={vec![(String::new(), versions.collect())]} chosen={form.version.to_string()}
                onchange={change.with(|draft, version: String| draft.version = version.parse().ok())} />
            <Choice label={t(keys::REQUEST_BROKER)} options={vec![(String::new(), asked.collect())]} chosen={form.broker.clone()} invalid={form.trouble("broker").is_some()}
                onchange={change.with(|draft, broker| draft.broker = Some(broker))} />
            <button type="button" class="toggle" aria-pressed={is_json.to_string()} title={t(keys::AS_JSON)}
                onclick={change.with(move |draft, _: MouseEvent| draft.is_json = !is_json)}>{ t(keys::JSON) }</button>
        </>
    }
}

/// The whole step as text.
fn typed(props: &FormProps, change: &Change) -> Html {
    let own = props.kept.draft.json.clone();
    let is_own = own.is_some();
    let text = own.unwrap_or_else(|| props.form.0.step.to_pretty());
    let oninput = change.with(|draft, event: InputEvent| {
        let area: Option<HtmlTextAreaElement> = event.target_dyn_into();
        draft.json = area.map(|area| area.value());
    });
    let is_bad = props.form.0.edit.is_err();
    let back = change.with(|draft, _: MouseEvent| draft.json = None);
    html! {
        <>
            <textarea class="area mono step" spellcheck="false" aria-label={t(keys::AS_JSON)} aria-invalid={is_bad.then_some("true")} value={text} {oninput} />
            if is_own {
                <button type="button" class="btn sm again" onclick={back}>{ ui::icon("undo") }{ t(keys::FROM_THE_FORM) }</button>
            }
        </>
    }
}

/// Who asks, and the fields of the body.
fn fields(props: &FormProps, change: &Change) -> Html {
    let form = &props.form.0;
    let members = form
        .members
        .iter()
        .map(|member| (member.key(), told(member)));
    let nobody = (Member::Nobody.key(), told(&Member::Nobody));
    let members = vec![(String::new(), members.chain([nobody]).collect())];
    let assignors = ASSIGNORS.map(|name| (name.to_owned(), name.to_owned()));
    html! {
        <>
            if let Some(member) = &form.member {
                <div class="rqe">
                    <span aria-hidden="true">{ t(keys::REQUEST_MEMBER) }</span>
                    <Choice label={t(keys::REQUEST_MEMBER)} options={members} chosen={member.key()} onchange={change.with(|draft, member| draft.member = Some(member))} />
                </div>
            }
            <label class="rqe">
                <span>{ "clientId" }</span>
                <input value={form.client.clone()} oninput={change.with(|draft, event| draft.client = Some(value(&event)))} />
            </label>
            if let Some(assignor) = &form.assignor {
                <div class="rqe">
                    <span aria-hidden="true">{ t(keys::REQUEST_ASSIGNOR) }</span>
                    <Choice label={t(keys::REQUEST_ASSIGNOR)} options={vec![(String::new(), assignors.to_vec())]} chosen={assignor.clone()} onchange={change.with(|draft, name| draft.assignor = Some(name))} />
                </div>
            }
            { for form.entries.iter().map(|entry| field(form, entry, change)) }
        </>
    }
}

fn field(form: &Form, entry: &Entry, change: &Change) -> Html {
    let name = entry.name;
    let trouble = form
        .trouble(name)
        .map(|trouble| names::visible(&trouble.reason).into_owned());
    let invalid = trouble.is_some().then_some("true");
    let place = trouble.is_some().then(|| format!("trouble-{name}"));
    let set = {
        let request = form.api.name.clone();
        move |draft: &mut Draft, text: String| {
            if name == "groupId" {
                draft.group = Some(text);
            } else {
                draft
                    .fields
                    .insert((request.clone(), name.to_owned()), text);
            }
        }
    };
    let empty = if entry.is_nullable { "null" } else { "" };
    let title = format!("{name}: {}", entry.kind.word());
    let text = entry.text.clone();
    html! {
        <label key={name} class={classes!("rqe", entry.is_json.then_some("json"))}>
            <span {title}>{ name }</span>
            { match entry.kind {
                _ if entry.is_json => {
                    let oninput = change.with(move |draft, event: InputEvent| {
                        let area: Option<HtmlTextAreaElement> = event.target_dyn_into();
                        set(draft, area.map(|area| area.value()).unwrap_or_default());
                    });
                    html! { <textarea class="mono" rows="2" spellcheck="false" aria-invalid={invalid} aria-describedby={place.clone()} value={text} placeholder={empty} {oninput} /> }
                }
                Type::Bool => {
                    let options = ["true", "false"].map(|word| (word.to_owned(), word.to_owned()));
                    html! { <Choice label={name} options={vec![(String::new(), options.to_vec())]} chosen={text} onchange={change.with(set)} /> }
                }
                _ => {
                    let oninput = change.with(move |draft, event| set(draft, value(&event)));
                    html! { <input aria-invalid={invalid} aria-describedby={place.clone()} value={text} placeholder={empty} {oninput} /> }
                }
            } }
            if let Some(text) = trouble { <small id={place}>{ text }</small> }
        </label>
    }
}

fn value(event: &InputEvent) -> String {
    let input: Option<HtmlInputElement> = event.target_dyn_into();
    input.map(|input| input.value()).unwrap_or_default()
}

fn told(member: &Member) -> String {
    match member {
        Member::Nobody => t(keys::MEMBER_NOBODY),
        Member::Answer {
            request,
            id,
            is_present,
            ..
        } => {
            let key = match is_present {
                true => keys::MEMBER_ANSWER,
                false => keys::MEMBER_GONE,
            };
            say(key).name("request", request).name("member", id).text()
        }
        Member::Known { id, .. } => names::shown(id),
    }
}

/// The requests of every consumer, in the order of its life.
const COMMON: &[&str] = &[
    "FindCoordinator",
    "JoinGroup",
    "SyncGroup",
    "Heartbeat",
    "LeaveGroup",
    "OffsetCommit",
    "OffsetFetch",
];
/// As the scenario format names them.
const ASSIGNORS: [&str; 4] = ["range", "roundrobin", "sticky", "cooperative-sticky"];
/// How long a hand rests before the cluster is tried.
const REST_MS: u32 = 120;
