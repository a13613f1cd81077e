//! The tab Requests: a form, the answer that it would bring, and a diagram of what was asked and answered.

mod check;
mod diagram;
mod form;

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use orrery::scenario::editing::Edit;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::send::SendRequest;
use crate::app::Shared;
use crate::app::messages::{Key, keys, say, t};
use crate::app::state::{Action, Notice, Selected, State};
use crate::platform::browser;
use crate::views::cluster::model::requests::{Draft, Form, Script, Sequence, edits, pass};
use crate::widgets::same::Same;
use crate::widgets::ui;

/// Requests by hand, and the answers so far.
#[component]
pub fn Requests(shared: &Shared) -> Html {
    let state = &shared.state;
    let selected = selected(state);
    let draft = use_state(|| KEPT.with_borrow(Clone::clone));
    let change = {
        let draft = draft.setter();
        use_callback((), move |changed: Kept, ()| {
            KEPT.with_borrow_mut(|kept| kept.clone_from(&changed));
            draft.set(changed);
        })
    };
    // What was typed for one group is not meant for the next.
    let present = if draft.selected == selected {
        (*draft).clone()
    } else {
        Kept {
            draft: Draft {
                group: None,
                broker: None,
                client: None,
                member: None,
                ..draft.draft.clone()
            },
            selected: selected.clone(),
        }
    };
    let state = &shared.state;
    let form = use_memo((present.clone(), state.scene.clone()), |(kept, _)| {
        let form = Form::new(&kept.draft, state.model.session(), kept.selected.as_deref());
        form.map(Rc::new)
    });
    let form = (*form).clone();
    let all = use_state(|| false);
    let opened = use_state(|| None::<usize>);
    let open = {
        let opened = opened.setter();
        use_callback((), move |step: Option<usize>, ()| opened.set(step))
    };
    let group: Option<Arc<str>> = form.as_ref().map(|form| Arc::from(&*form.group));
    let only = group.clone().filter(|_| !*all);
    let is_checked = opened.is_some_and(|step| step <= state.model.cursor());
    let wide = state.sending;
    html! {
        <div class={classes!("rqbox", wide.then_some("wide"))}>
            <div class={classes!("rq", is_checked.then_some("checks"))} role="group" aria-label={t(keys::REQUESTS)}>
                { bar(shared, group.as_ref(), &all) }
                if let Some(form) = form {
                    <form::RequestForm shared={shared.clone()} form={Same(form)} kept={present} onchange={change} />
                }
                <diagram::Diagram shared={shared.clone()} group={only} opened={*opened} onopen={open.clone()} />
                if let Some(step) = opened.filter(|_| is_checked) {
                    <check::Check shared={shared.clone()} {step} onclose={open.reform(|()| None)} />
                }
            </div>
        </div>
    }
}

/// A draft, and the group that was selected when it was typed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Kept {
    /// What was typed.
    pub draft: Draft,
    /// The group that was selected.
    pub selected: Option<Arc<str>>,
}

thread_local! {
    /// What was typed outlives a look at the events.
    static KEPT: RefCell<Kept> = RefCell::default();
}

fn selected(state: &State) -> Option<Arc<str>> {
    match &state.selected {
        Some(Selected::Group(id)) => Some(id.clone()),
        _ => None,
    }
}

fn bar(shared: &Shared, group: Option<&Arc<str>>, all: &UseStateHandle<bool>) -> Html {
    let session = shared.state.model.session();
    let script = |script: Script, label: Key, hint: Key, icon: &'static str| {
        let onclick = group.map(|group| {
            let (shared, group) = (shared.clone(), group.clone());
            Callback::from(move |_: MouseEvent| {
                let edits = edits(shared.state.model.session(), &group, script);
                shared.dispatch.dispatch(done(edits));
            })
        });
        html! {
            <button type="button" class="btn sm" title={t(hint)} disabled={group.is_none()} {onclick}>{ ui::icon(icon) }{ t(label) }</button>
        }
    };
    let next = pass(session, group.map(|group| &**group));
    let toggle = {
        let all = all.clone();
        Callback::from(move |_: MouseEvent| all.set(!*all))
    };
    let wide = shared.state.sending;
    html! {
        <header class="rqbar">
            if !wide { <SendRequest shared={shared.clone()} /> }
            { script(Script::Join, keys::SCRIPT_JOIN, keys::SCRIPT_JOIN_HINT, "plus") }
            { script(Script::Commit, keys::SCRIPT_COMMIT, keys::SCRIPT_COMMIT_HINT, "check") }
            { script(Script::Leave, keys::SCRIPT_LEAVE, keys::SCRIPT_LEAVE_HINT, "x") }
            if let Some(Edit::Advance { ms }) = next {
                <button type="button" class="btn sm" title={t(keys::PASS_HINT)} onclick={shared.on(Action::Edits(Rc::from([Edit::Advance { ms }])))}>
                    { ui::icon("clock") }{ say(keys::PASS).name("seconds", &seconds(ms)).text() }
                </button>
            }
            <span class="grow"></span>
            if let Some(group) = group {
                <button type="button" class="toggle only" aria-pressed={(!**all).to_string()} title={say(keys::ONLY_GROUP).name("group", group).text()} onclick={toggle}>
                    { ui::icon("filter") }{ ui::name(group) }
                </button>
            }
            <button type="button" class="btn sm icon ghost" aria-label={t(keys::COPY_SEQUENCE)} title={t(keys::COPY_SEQUENCE)} onclick={copy(shared, group.filter(|_| !**all))}>{ ui::icon("copy") }</button>
            <button type="button" class="btn sm icon ghost size" aria-label={t(keys::LARGER)} title={t(keys::LARGER)} aria-pressed={wide.to_string()} onclick={shared.on(Action::Sending(!wide))}>{ ui::icon("chev") }</button>
        </header>
    }
}

fn done(edits: Result<Vec<Edit>, String>) -> Action {
    match edits {
        Ok(edits) => Action::Edits(Rc::from(edits)),
        Err(text) => Action::Notice(Some(Notice { error: true, text })),
    }
}

fn copy(shared: &Shared, group: Option<&Arc<str>>) -> Callback<MouseEvent> {
    let (shared, group) = (shared.clone(), group.cloned());
    Callback::from(move |_| {
        let session = shared.state.model.session();
        let sequence = Sequence::new(session, &brokers(&shared.state), group.as_deref());
        let (text, dispatch) = (sequence.mermaid(session), shared.dispatch.clone());
        spawn_local(async move {
            let copied = browser::copy(&text).await;
            let key = if copied {
                keys::MERMAID_COPIED
            } else {
                keys::NOT_COPIED
            };
            let notice = Notice {
                error: !copied,
                text: t(key),
            };
            dispatch.dispatch(Action::Notice(Some(notice)));
        });
    })
}

/// Brokers in slot order.
fn brokers(state: &State) -> Vec<(Arc<str>, Option<u32>)> {
    let cards = state.scene.0.cards.iter();
    cards.map(|card| (card.id.clone(), card.slot)).collect()
}

/// Milliseconds as seconds.
fn seconds(ms: u64) -> String {
    format!("{}.{:03}", ms / 1000, ms % 1000)
}
