//! The form for a hand-written request, with its predicted response.

use gloo::timers::callback::Timeout;
use orrery_scenario::{Type, requests};
use orrery_session::Edit;
use orrery_session::view::compose::{Composer, Draft, FieldError, Form, FormField, Member, Script};
use yew::prelude::*;

use super::super::tabs::TabProps;
use super::{details, paused_at};
use crate::app::document::DocumentAction;
use crate::app::messages::{Key, keys, say, t, tell};
use crate::app::{names, notice};
use crate::platform::dom;
use crate::widgets::choice::Choice;
use crate::widgets::menu::{Menu, MenuItem};
use crate::widgets::panel::Panel;
use crate::widgets::same::{Same, SameArc};

const ASSIGNORS: [&str; 4] = ["range", "roundrobin", "sticky", "cooperative-sticky"];
const SCRIPTS: [(Script, Key); 4] = [
    (Script::Join, keys::REQUESTS_SCRIPT_JOIN),
    (Script::JoinByHeartbeat, keys::PROTOCOL_SCRIPT_JOIN),
    (Script::Commit, keys::REQUESTS_SCRIPT_COMMIT),
    (Script::Leave, keys::REQUESTS_SCRIPT_LEAVE),
];
/// The pause in typing after which the response is predicted.
const DEBOUNCE_MS: u32 = 120;

#[derive(PartialEq, Properties)]
pub struct RequestFormProps {
    pub tab: TabProps,
    pub draft: Draft,
    pub on_draft: Callback<Draft>,
    pub on_close: Callback<()>,
}

/// Steps are written for the document's first system. While it plays, the form cannot be sent.
#[component]
pub fn RequestForm(props: &RequestFormProps) -> Html {
    let tab = &props.tab;
    let run = tab.document.primary();
    let position = paused_at(tab).map(|now| (run.position(), now));
    let composer = use_memo((SameArc(run.playback().clone()), position), |_| {
        Composer::new(run.playback(), run.position(), tab.document.now()).map(Same::new)
    });
    match &*composer {
        Ok(composer) => html! {
            <Editor composer={composer.clone()} is_paused={position.is_some()} draft={props.draft.clone()}
                on_draft={&props.on_draft} on_action={&tab.on_action} on_close={&props.on_close} />
        },
        Err(error) => html! { <p class="drawer-side error-text">{ tell(error) }</p> },
    }
}

#[derive(Clone, PartialEq, Properties)]
struct EditorProps {
    composer: Same<Composer>,
    is_paused: bool,
    draft: Draft,
    on_draft: Callback<Draft>,
    on_action: Callback<DocumentAction>,
    on_close: Callback<()>,
}

#[component]
fn Editor(props: &EditorProps) -> Html {
    let form = use_memo((props.composer.clone(), props.draft.clone()), |(composer, draft)| {
        composer.form(draft).map(Same::new)
    });
    let Some(form) = &*form else {
        return Html::default();
    };
    let onsubmit = {
        let (props, form) = (props.clone(), form.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let mut draft = props.draft.clone();
            props.composer.rename_after_sending(&mut draft);
            props.on_action.emit(Edit::Steps(vec![form.step.clone()]).into());
            props.on_draft.emit(draft);
        }
    };
    let actions = html! {
        <>
            <Menu class="small" label={t(keys::REQUESTS_SCRIPTS)}>
                for (script, label) in SCRIPTS { <MenuItem label={t(label)} disabled={!props.is_paused} on_select={props.run_script(script, form.group.clone())} /> }
            </Menu>
            <button type="button" class="btn small" aria-pressed={props.draft.is_json.to_string()}
                onclick={props.change(|draft, _: MouseEvent| draft.is_json = !draft.is_json)}>{ "JSON" }</button>
            <button class="btn small primary" form="request-form" disabled={form.request.is_err() || !props.is_paused}>{ t(keys::REQUESTS_SEND) }</button>
        </>
    };
    html! {
        <Panel class="request-panel" title={t(keys::REQUESTS_COMPOSE)} on_close={&props.on_close} {actions}>
            <form id="request-form" {onsubmit}>
                if props.draft.is_json {
                    { props.json(form) }
                } else {
                    { props.destination(form) }
                    { props.sender(form) }
                    { for form.fields.iter().map(|field| props.field(form, field)) }
                }
            </form>
            <Predicted composer={props.composer.clone()} form={form.clone()} />
        </Panel>
    }
}

impl EditorProps {
    fn change<E: 'static>(&self, change: impl Fn(&mut Draft, E) + 'static) -> Callback<E> {
        let draft = self.draft.clone();
        self.on_draft.reform(move |input| {
            let mut draft = draft.clone();
            change(&mut draft, input);
            draft
        })
    }

    fn run_script(&self, script: Script, group: String) -> Callback<()> {
        let (composer, on_action) = (self.composer.clone(), self.on_action.clone());
        Callback::from(move |()| match composer.script(script, &group) {
            Ok(steps) => on_action.emit(Edit::Steps(steps).into()),
            Err(error) => notice::error(tell(&error)),
        })
    }

    fn destination(&self, form: &Form) -> Html {
        let apis = requests(self.composer.flavor()).map(|api| plain(&api.name));
        let versions = (form.api.versions.0..=form.api.versions.1).map(plain);
        let versions =
            [(String::new(), t(keys::REQUESTS_DEFAULT_VERSION))].into_iter().chain(versions);
        let version = self.draft.version.map(|_| form.version.to_string()).unwrap_or_default();
        let cluster = self.composer.simulation().cluster();
        let coordinator = cluster.coordinator_of(&form.group);
        let brokers = cluster.all_brokers().into_iter().map(|id| {
            let mut name = names::shown(&self.composer.flavor().broker_name(&id));
            if coordinator.as_ref() == Some(&id) {
                name = say(keys::REQUESTS_COORDINATOR).arg("broker", name).text();
            }
            (id.to_string(), name)
        });
        html! {
            <>
                { select(t(keys::REQUESTS_REQUEST), apis, &form.api.name, self.change(|draft, api| (draft.api, draft.version) = (api, None))) }
                { select(t(keys::REQUESTS_BROKER), brokers, &form.broker, self.change(|draft, broker| draft.broker = Some(broker))) }
                { select(t(keys::REQUESTS_VERSION), versions, &version, self.change(|draft, version: String| draft.version = version.parse().ok())) }
            </>
        }
    }

    fn sender(&self, form: &Form) -> Html {
        let members = form
            .members
            .iter()
            .flatten()
            .map(|member| (member.id.to_string(), member_label(member)));
        let members = members.chain([(String::new(), t(keys::REQUESTS_NO_MEMBER))]);
        let member = form.member.as_ref().map_or("", |member| &member.id);
        html! {
            <>
                if form.members.is_some() { { select(t(keys::PROTOCOL_MEMBER), members, member, self.change(|draft, id| draft.member = Some(id))) } }
                if let Some(assignor) = &form.assignor {
                    { select(t(keys::TABLES_ASSIGNOR), ASSIGNORS.map(plain), assignor, self.change(|draft, name| draft.assignor = Some(name))) }
                }
                <label><span>{ "clientId" }</span>
                    <input value={form.client.clone()} oninput={self.change(|draft, event: InputEvent| draft.client = Some(dom::value(&event)))} />
                </label>
            </>
        }
    }

    fn field(&self, form: &Form, field: &FormField) -> Html {
        let (api, name) = (form.api, field.name);
        let on_text = self.change(move |draft, text: String| {
            if name == "groupId" {
                draft.group = Some(text);
            } else {
                draft.fields.insert((api.name.clone(), name.to_owned()), text);
            }
        });
        if field.kind == Type::Bool && !field.is_json {
            return select(name.to_owned(), [true, false].map(plain), &field.text, on_text);
        }
        let oninput = on_text.reform(|event: InputEvent| dom::value(&event));
        let (invalid, description) =
            form.error_in(name).map(|error| ("true", tell(&error.message))).unzip();
        let (value, placeholder) = (field.text.clone(), field.is_nullable.then_some("null"));
        html! {
            <label><span title={field.kind.word()}>{ name }</span>
                if field.is_json {
                    <textarea class="mono" rows="3" spellcheck="false" aria-invalid={invalid} aria-description={description} {value} {placeholder} {oninput} />
                } else {
                    <input aria-invalid={invalid} aria-description={description} {value} {placeholder} {oninput} />
                }
            </label>
        }
    }

    fn json(&self, form: &Form) -> Html {
        let value = self.draft.json.clone().unwrap_or_else(|| form.step.to_pretty());
        html! {
            <>
                <textarea class="mono" rows="8" spellcheck="false" aria-label={t(keys::REQUESTS_JSON)} aria-invalid={form.request.is_err().to_string()} {value}
                    oninput={self.change(|draft, event: InputEvent| draft.json = Some(dom::value(&event)))} />
                <button type="button" class="btn small" onclick={self.change(|draft, _: MouseEvent| draft.json = None)}>{ t(keys::REQUESTS_RESET_JSON) }</button>
            </>
        }
    }
}

/// An option whose text is its value.
fn plain(value: impl ToString) -> (String, String) {
    (value.to_string(), value.to_string())
}

fn select(
    label: String,
    options: impl IntoIterator<Item = (String, String)>,
    chosen: &str,
    onchange: Callback<String>,
) -> Html {
    let options = vec![(String::new(), options.into_iter().collect())];
    html! { <label><span>{ &label }</span><Choice label={label.clone()} {options} chosen={chosen.to_owned()} {onchange} /></label> }
}

fn member_label(member: &Member) -> String {
    let join = member.join.as_ref().and_then(|join| join.name.as_ref());
    let label =
        join.map(|name| format!("{name}: ")).unwrap_or_default() + &names::shown(&member.id);
    if member.is_present {
        label
    } else {
        say(keys::REQUESTS_ABSENT_MEMBER).arg("member", label).text()
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PredictedProps {
    composer: Same<Composer>,
    form: Same<Form>,
}

#[component]
fn Predicted(props: &PredictedProps) -> Html {
    let shown = use_state(|| (None, Html::default()));
    let set_shown = shown.setter();
    use_effect_with(props.clone(), move |props| {
        let PredictedProps { composer, form } = props.clone();
        let timer = Timeout::new(DEBOUNCE_MS, move || {
            set_shown.set((Some(form.clone()), outcome(&composer, &form)))
        });
        move || drop(timer)
    });
    let label = say(keys::REQUESTS_PREDICTION).arg("system", props.composer.flavor().name()).text();
    html! {
        <div class="request-prediction" role="status" tabindex="0" aria-label={label.clone()} aria-busy={(shown.0.as_ref() != Some(&props.form)).to_string()}>
            <p class="hint">{ label }</p>
            { shown.1.clone() }
        </div>
    }
}

fn outcome(composer: &Composer, form: &Form) -> Html {
    match form.request.as_ref().map(|request| (request, composer.predict(request))) {
        Ok((request, Ok(prediction))) => {
            details::prediction(request, &prediction, composer.simulation().now())
        }
        Ok((_, Err(error))) => {
            html! { <p class="error-text">{ names::visible(&tell(&error)).into_owned() }</p> }
        }
        Err(errors) => errors.iter().map(field_error).collect(),
    }
}

fn field_error(error: &FieldError) -> Html {
    let position = error.position.map(|(line, column)| {
        say(keys::REQUESTS_POSITION).count("line", line).count("column", column).text()
    });
    html! {
        <p class="error-text"><code>{ names::shown(&error.path) }</code>{ " " }{ names::visible(&tell(&error.message)).into_owned() }{ " " }{ position }</p>
    }
}
