//! A group's traffic as a sequence diagram, and the form for sending any request.

mod details;
mod diagram;
mod form;
mod sequence;
mod states;

use std::sync::Arc;

use orrery_session::view::activity::Traffic;
use orrery_session::view::compose::{Composer, Draft};
use yew::prelude::*;

use self::sequence::Sequence;
use super::stepping::advance_to;
use super::tabs::{TabProps, setter};
use crate::app::messages::{keys, t, tell};
use crate::app::notice;
use crate::platform::browser;
use crate::views::cluster::stage::RunState;
use crate::widgets::same::Same;

/// The state of the request form.
#[derive(Clone, Default, PartialEq)]
pub struct RequestInput {
    is_open: bool,
    draft: Draft,
    /// The group that was selected when the draft was last changed.
    selected: Option<Arc<str>>,
}

impl RequestInput {
    /// Selecting another group resets the addressing, but keeps the typed fields.
    fn for_group(&self, selected: Option<&Arc<str>>) -> Self {
        let mut input = self.clone();
        if self.selected.as_ref() != selected {
            input.selected = selected.cloned();
            input.draft = Draft {
                group: selected.map(ToString::to_string),
                broker: None,
                client: None,
                member: None,
                ..input.draft
            };
        }
        input
    }
}

#[derive(PartialEq, Properties)]
pub struct RequestsProps {
    pub tab: TabProps,
    pub input: RequestInput,
    pub on_input: Callback<RequestInput>,
}

#[component]
pub fn Requests(props: &RequestsProps) -> Html {
    let tab = &props.tab;
    let input = props.input.for_group(tab.group());
    let traffic = Same(use_memo(tab.playback(), |playback| Traffic::of(&playback.0)));
    let position = tab.run().position();
    let sequence =
        Same(use_memo((traffic.clone(), tab.group().cloned(), position, paused_at(tab)), |_| {
            Sequence::new(tab, traffic.0.clone())
        }));
    let opened = use_state_eq(|| None::<(Same<Traffic>, usize)>);
    let index = opened
        .as_ref()
        .filter(|(own, index)| *own == traffic && traffic.exchanges[*index].frames <= position)
        .map(|(_, index)| *index);
    let on_open = use_callback(
        (opened.setter(), traffic.clone()),
        |index: Option<usize>, (opened, traffic)| {
            opened.set(index.map(|index| (traffic.clone(), index)))
        },
    );
    let show_form = {
        let (input, opened) = (input.clone(), setter(&opened));
        props.on_input.reform(move |is_open| {
            opened.emit(None);
            RequestInput { is_open, ..input.clone() }
        })
    };
    let (is_open, draft) = (input.is_open && index.is_none(), input.draft.clone());
    let on_draft = props.on_input.reform(move |draft| RequestInput { draft, ..input.clone() });
    let copy = {
        let sequence = sequence.clone();
        move |_| browser::copy(sequence.mermaid())
    };
    html! {
        <div class="drawer-split">
            <div class="sequence">
                <div class="drawer-tools">
                    if let Some(group) = tab.group() { { tab.scope(group) } } else if !is_open { <span class="hint">{ t(keys::REQUESTS_SELECT_GROUP) }</span> }
                    <span class="grow" />
                    if sequence.has_pending_step() { <button type="button" class="btn small" onclick={wait(tab)}>{ t(keys::REQUESTS_WAIT) }</button> }
                    <button type="button" class="btn small" disabled={sequence.rows.is_empty()} onclick={copy}>{ t(keys::REQUESTS_COPY) }</button>
                    <button type="button" class="btn small" aria-expanded={is_open.to_string()} onclick={show_form.reform(move |_| !is_open)}>{ t(keys::REQUESTS_COMPOSE) }</button>
                </div>
                <diagram::Diagram {sequence} opened={index} on_open={&on_open} />
            </div>
            if let Some(index) = index {
                <details::Details tab={tab.clone()} exchange={traffic.exchanges[index].clone()} on_close={on_open.reform(|()| None)} />
            } else if is_open {
                <form::RequestForm tab={tab.clone()} {draft} {on_draft} on_close={show_form.reform(|()| false)} />
            } else if let Some(group) = tab.group() {
                <states::States run={RunState::new(tab.run())} group={group.clone()} />
            }
        </div>
    }
}

/// The clock as a memo dependency that does not change with every animation frame.
fn paused_at(tab: &TabProps) -> Option<u64> {
    (!tab.document.is_playing()).then(|| tab.document.now())
}

fn wait(tab: &TabProps) -> Callback<MouseEvent> {
    let tab = tab.clone();
    Callback::from(move |_| {
        let composer =
            Composer::new(tab.run().playback(), tab.run().position(), tab.document.now());
        match composer.map(|composer| composer.next_response_at()) {
            Ok(Some(at)) => tab.on_action.emit(advance_to(&tab.document, at)),
            Ok(None) => notice::info(t(keys::REQUESTS_NO_RESPONSE_DUE)),
            Err(error) => notice::error(tell(&error)),
        }
    })
}
