//! The document's actions: go to one, change or remove it, and keep branches to compare.

use std::collections::BTreeMap;

use orrery_model::base::duration;
use orrery_model::base::json::{self, Json, Kind};
use orrery_session::view::inspect;
use orrery_session::{Edit, Session};
use yew::prelude::*;

use super::list::List;
use super::tabs::{TabProps, setter};
use crate::app::document::DocumentAction;
use crate::app::messages::{keys, say, t, tell};
use crate::platform::dom;
use crate::widgets::panel::Panel;
use crate::widgets::ui;

#[component]
pub fn Steps(tab: &TabProps) -> Html {
    let document = &tab.document;
    // Any change to the run can renumber the actions, so it closes the editor.
    let edited = use_state_eq(|| None);
    let index = edited
        .as_ref()
        .filter(|(playback, _)| *playback == tab.playback())
        .map(|(_, index)| *index);
    let playback = tab.playback();
    let on_edit = setter(&edited).reform(move |index: usize| Some((playback.clone(), index)));
    let skipped = use_memo((tab.playback(), document.runs().len()), |_| skipped(document));
    let moves = use_memo((tab.playback(), document.runs().len()), |_| moves(document));
    let row = {
        let tab = tab.clone();
        Callback::from(move |number| row(&tab, number, &skipped, &moves, &on_edit))
    };
    html! {
        <div class="drawer-split">
            <List label={t(keys::DRAWER_STEP_LIST)} count={document.actions().len() + 1} current={document.actions_started()} {row} empty="" />
            if let Some(index) = index.filter(|index| *index < document.actions().len()) {
                <StepEditor key={index} tab={tab.clone()} {index} on_close={setter(&edited).reform(|()| None)} />
            } else {
                { branches(tab) }
            }
        </div>
    }
}

/// The actions that a shown system could not apply, with the reasons.
fn skipped(session: &Session) -> Vec<(usize, String)> {
    let mut all = Vec::new();
    for run in session.runs() {
        for (index, reason) in run.skipped() {
            all.push((
                index,
                say(keys::DRAWER_SKIPPED)
                    .arg("system", run.flavor().name())
                    .arg("reason", tell(&reason))
                    .text(),
            ));
        }
    }
    all
}

/// The actions after which groups moved in a shown system, with the number of moves as text.
fn moves(session: &Session) -> Vec<(usize, String)> {
    let mut all = Vec::new();
    for run in session.runs() {
        let mut counts: BTreeMap<usize, usize> = BTreeMap::new();
        for turnover in inspect::turnovers(run.playback()) {
            let frames = &run.playback().frames()[..turnover.position as usize];
            if let Some(action) =
                frames.iter().rev().find_map(|frame| run.action_of_step(frame.step?))
            {
                *counts.entry(action).or_default() += turnover.gained.values().sum::<usize>();
            }
        }
        all.extend(counts.into_iter().map(|(action, count)| {
            let text = say(keys::DRAWER_STEP_MOVES).count("count", count).text();
            match session.runs().len() {
                1 => (action, text),
                _ => (action, format!("{}: {text}", run.flavor().name())),
            }
        }));
    }
    all
}

/// Row 0 is the initial state.
fn row(
    tab: &TabProps,
    number: usize,
    skipped: &[(usize, String)],
    moves: &[(usize, String)],
    on_edit: &Callback<usize>,
) -> Html {
    let started = tab.document.actions_started();
    let index = number.checked_sub(1);
    let action = index.map(|index| &tab.document.actions()[index]);
    let label = action.map_or_else(
        || t(keys::DRAWER_INITIAL_STATE),
        |action| tell(&tab.document.label(&action.kind)),
    );
    let reason =
        skipped.iter().find(|(own, _)| Some(*own) == index).map(|(_, reason)| reason.clone());
    let button = |key, onclick: Callback<MouseEvent>| {
        html! {
            <button type="button" class="btn small ghost" aria-label={format!("{}: {label}", t(key))} {onclick}>{ t(key) }</button>
        }
    };
    html! {
        <>
            <button type="button" tabindex="-1" class={classes!("drawer-row", (number > started).then_some("later"))} title={reason.clone()}
                aria-current={(number == started).then_some("step")} onclick={tab.on_click(DocumentAction::SeekAction(number))}>
                <span class="drawer-time">{ ui::clock(action.map_or(0, |action| action.at)) }</span>
                <span class="grow">{ &label }{ " " }<span class="error-text">{ reason }</span></span>
                for (_, text) in moves.iter().filter(|(own, _)| Some(*own) == index) { <span class="pill">{ text }</span> }
            </button>
            if let Some(index) = index.filter(|_| !tab.document.is_live()) {
                { button(keys::DRAWER_CHANGE, on_edit.reform(move |_| index)) }
                { button(keys::DRAWER_REMOVE, tab.on_click(Edit::RemoveAction(index))) }
            }
        </>
    }
}

pub fn branch_name(index: usize) -> String {
    say(keys::DRAWER_BRANCH).count("number", index + 1).text()
}

fn branches(tab: &TabProps) -> Html {
    if tab.document.is_live() {
        return Html::default();
    }
    let branch = |(index, branch): (usize, &Session)| {
        let name = branch_name(index);
        let button = |key, action: DocumentAction| {
            html! {
                <button type="button" class="btn small" aria-label={format!("{}: {name}", t(key))} onclick={tab.on_click(action)}>{ t(key) }</button>
            }
        };
        html! {
            <div class="row">
                <span class="grow"><b>{ &name }</b>{ " " }{ branch.actions().last().map(|action| tell(&branch.label(&action.kind))) }</span>
                { button(keys::DRAWER_SWITCH, DocumentAction::SwitchBranch(index)) }
                { button(keys::DRAWER_DISCARD, DocumentAction::DropBranch(index)) }
            </div>
        }
    };
    html! {
        <div class="drawer-side">
            <div><button type="button" class="btn small" onclick={tab.on_click(DocumentAction::KeepBranch)}>{ t(keys::DRAWER_KEEP_BRANCH) }</button></div>
            <p class="hint">{ t(keys::DRAWER_BRANCH_HINT) }</p>
            { for tab.document.branches().iter().enumerate().map(branch) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct StepEditorProps {
    tab: TabProps,
    index: usize,
    on_close: Callback<()>,
}

#[component]
fn StepEditor(props: &StepEditorProps) -> Html {
    let index = props.index;
    let action = &props.tab.document.actions()[index];
    let seconds = use_state(|| duration::exact_seconds(action.at));
    let text = use_state(|| Json::new(Kind::Array(action.steps.clone())).to_text());
    let error = use_state(|| None);
    let submit = |field: &UseStateHandle<String>,
                  parse: fn(usize, &str) -> Result<Edit, String>| {
        let (tab, field, error, on_close) =
            (props.tab.clone(), field.clone(), error.setter(), props.on_close.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            match parse(index, &field).and_then(|edit| tab.document.check(&edit).map(|()| edit)) {
                Ok(edit) => {
                    tab.on_action.emit(edit.into());
                    on_close.emit(());
                }
                Err(reason) => error.set(Some(reason)),
            }
        }
    };
    let typed = |field: &UseStateHandle<String>| {
        setter(field).reform(|event: InputEvent| dom::value(&event))
    };
    html! {
        <Panel title={tell(&props.tab.document.label(&action.kind))} on_close={&props.on_close}>
            if let Some(error) = &*error { <p class="error-text" role="alert">{ error }</p> }
            <form class="drawer-edit" onsubmit={submit(&seconds, moved)}>
                <label class="field grow">{ t(keys::DRAWER_STEP_TIME) }<input inputmode="decimal" value={(*seconds).clone()} oninput={typed(&seconds)} /></label>
                <button class="btn small">{ t(keys::DRAWER_MOVE) }</button>
            </form>
            <form class="drawer-edit" onsubmit={submit(&text, replaced)}>
                <label class="field grow">{ t(keys::DRAWER_STEP_JSON) }<textarea class="mono" rows="3" spellcheck="false" value={(*text).clone()} oninput={typed(&text)} /></label>
                <button class="btn small">{ t(keys::DRAWER_REPLACE) }</button>
            </form>
        </Panel>
    }
}

fn moved(index: usize, seconds: &str) -> Result<Edit, String> {
    let seconds =
        seconds.trim().parse::<f64>().ok().filter(|seconds| seconds.is_finite() && *seconds >= 0.0);
    let at = (seconds.ok_or_else(|| t(keys::DRAWER_INVALID_TIME))? * 1000.0).round() as u64;
    Ok(Edit::MoveAction { index, at })
}

fn replaced(index: usize, text: &str) -> Result<Edit, String> {
    let value = json::parse(text).map_err(|error| {
        let position =
            say(keys::REQUESTS_POSITION).count("line", error.line).count("column", error.column);
        format!("{} {}", tell(&error.message), position.text())
    })?;
    let steps = value.as_array().map_or_else(|| vec![value.clone()], <[Json]>::to_vec);
    Ok(Edit::ReplaceAction { index, steps })
}
