//! `assignment.json`: a plain text area that is replaced by the editor when it first gets the focus.

use std::rc::Rc;

use orrery::volume::Severity;
use web_sys::{HtmlElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::code::Code;
use super::diff::Diff;
use super::{Open, summary};
use crate::app::messages::{keys, say, t};
use crate::app::state::{Action, Problem};
use crate::app::{Shared, text};
use crate::platform::browser;
use crate::widgets::ui;

/// The section.
#[component]
pub fn File(props: &Open) -> Html {
    let shared = &props.shared;
    let state = &shared.state;
    let wanted = use_state_eq(|| false);
    let want = {
        let wanted = wanted.setter();
        Callback::from(move |_: FocusEvent| {
            // A click places the cursor only after the focus event, and the editor takes that position over.
            let wanted = wanted.clone();
            browser::after_paint(move || wanted.set(true));
        })
    };
    let comparing = state.against().is_some();
    let meta = match state.scene.0.version {
        Some(version) => say(keys::VERSION)
            .name("version", &version.to_string())
            .text(),
        None => t(keys::NO_FILE),
    };
    let code = classes!("code", state.problem.as_ref().map(|_| "bad"));
    html! {
        <details class="sec file" open={props.open}>
            { summary("assignment.json".to_owned(), html! { {meta} }) }
            <div class="body">
                <div class="codebar">
                    { views(shared) }
                    <span class="grow"></span>
                    { status(shared) }
                </div>
                if comparing {
                    <Diff ..shared.clone() />
                }
                <div class={code} hidden={comparing}>
                    if *wanted {
                        <Code ..shared.clone() />
                    }
                    <Plain shared={shared.clone()} {want} />
                </div>
                <div id="file-state" class={classes!("codefoot", state.problem.as_ref().map(|_| "err"))}>
                    { verdict(shared) }
                    if state.draft.is_some() {
                        <span class="deeds">
                            <button class="btn sm ghost" onclick={command(shared, Action::Revert)}>{ t(keys::REVERT) }</button>
                            <button class="btn sm" disabled={state.problem.is_some()} title={t(keys::APPLY_HINT)}
                                aria-keyshortcuts="Control+Enter" onclick={command(shared, Action::Apply)}>{ t(keys::APPLY) }</button>
                        </span>
                    }
                </div>
            </div>
        </details>
    }
}

/// The button is gone afterwards, and the focus returns to the text.
fn command(shared: &Shared, action: Action) -> Callback<MouseEvent> {
    let dispatch = shared.dispatch.clone();
    Callback::from(move |_| {
        dispatch.dispatch(action.clone());
        ui::focus(TEXT);
    })
}

/// Text, or what differs from a version of the session.
fn views(shared: &Shared) -> Html {
    let state = &shared.state;
    let versions = state.compared();
    let word = |version: i64| {
        say(keys::DIFF_TO)
            .name("version", &version.to_string())
            .text()
    };
    let onchange = shared.map(|event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        Action::Against(select.and_then(|select| select.value().parse().ok()))
    });
    let chosen = state.against();
    html! {
        <span class="seg" role="group" aria-label={t(keys::FILE_SHOWN_AS)}>
            <button type="button" aria-pressed={chosen.is_none().to_string()} onclick={shared.on(Action::Against(None))}>{ t(keys::TEXT) }</button>
            if let Some(chosen) = chosen {
                <select aria-label={t(keys::DIFF_AGAINST)} {onchange}>
                    { for versions.iter().rev().map(|version| html! {
                        <option key={version.after} value={version.after.to_string()} selected={version.after == chosen.after}>{ word(version.version) }</option>
                    }) }
                </select>
            } else if let Some(last) = versions.last() {
                <button type="button" aria-pressed="false" onclick={shared.on(Action::Against(Some(last.after)))}>{ word(last.version) }</button>
            }
        </span>
    }
}

fn status(shared: &Shared) -> Html {
    let state = &shared.state;
    let (class, icon, word) = match (&state.draft, &state.problem) {
        _ if state.code.checking => ("", "clock", keys::FILE_CHECKING),
        (_, Some(_)) => ("err", "err", keys::FILE_BAD),
        (Some(_), None) => ("warn", "warn", keys::FILE_EDITED),
        (None, None) => ("ok", "check", keys::FILE_VALID),
    };
    html! { <span class={classes!("pill", class)}>{ ui::icon(icon) }{ t(word) }</span> }
}

/// What is wrong, else what stands at the cursor, else how many entries differ from the hash.
fn verdict(shared: &Shared) -> Html {
    let state = &shared.state;
    let placed = |text: &str, line: u32, column: u32, path: &str| {
        let place = say(keys::PLACE)
            .count("line", line)
            .count("column", column)
            .text();
        let place = if path.is_empty() {
            place
        } else {
            format!("{place} · {path}")
        };
        html! { <span><span class="what">{ text }</span><span class="where">{ place }</span></span> }
    };
    if let Some(Problem {
        text,
        path,
        line,
        column,
    }) = &state.problem
    {
        return html! { <>{ ui::icon("err") }{ placed(text, *line, *column, path) }</> };
    }
    if let Some(note) = state.code.at.and_then(|at| state.code.notes.get(at)) {
        let icon = if note.severity == Severity::Info {
            "neq"
        } else {
            "warn"
        };
        return html! { <>{ ui::icon_as(icon, "nq") }{ placed(&note.text, note.line, note.column, "") }</> };
    }
    let count = |key, count: usize| say(key).count("count", count as u64).text();
    match (
        state.draft.is_some(),
        state.code.notes.len(),
        state.scene.0.odd,
    ) {
        (true, notes @ 1.., _) => {
            html! { <>{ ui::icon_as("warn", "nq") }<span>{ count(keys::NOTES, notes) }</span></> }
        }
        (true, 0, _) => html! { <span>{ t(keys::NOT_APPLIED) }</span> },
        (false, _, 0) => {
            html! { <>{ ui::icon("check") }<span>{ t(keys::ENTRIES_AGREE) }</span></> }
        }
        (false, _, odd) => {
            let scene = &state.scene.0;
            let differ = say(keys::ENTRIES_DIFFER)
                .count("count", odd)
                .count("alive", scene.alive)
                .name(
                    "version",
                    &format!("v{}", scene.version.unwrap_or_default()),
                );
            html! { <>{ ui::icon_as("neq", "nq") }<span>{ differ.text() }</span></> }
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PlainProps {
    shared: Shared,
    /// Somebody goes into the field.
    want: Callback<FocusEvent>,
}

/// The text in a field of the browser. It takes what is typed until the editor is there.
#[component]
fn Plain(props: &PlainProps) -> Html {
    let state = &props.shared.state;
    let gutter = use_node_ref();
    let shown: Rc<str> = state.shown();
    let head = text::head(&shown, &state.file);
    let oninput = {
        let (shown, head) = (shown.clone(), head.len());
        props.shared.map(move |event: InputEvent| {
            let area = event.target_dyn_into::<HtmlTextAreaElement>();
            let typed = area.map(|area| area.value()).unwrap_or_default();
            Action::Draft(typed + shown.get(head..).unwrap_or_default())
        })
    };
    let onkeydown = {
        let dispatch = props.shared.dispatch.clone();
        Callback::from(move |event: KeyboardEvent| {
            if (event.ctrl_key() || event.meta_key()) && event.key() == "Enter" {
                event.prevent_default();
                dispatch.dispatch(Action::Apply);
            }
        })
    };
    let onscroll = {
        let gutter = gutter.clone();
        Callback::from(move |event: Event| {
            let area = event.target_dyn_into::<HtmlElement>();
            if let (Some(area), Some(gutter)) = (area, gutter.cast::<HtmlElement>()) {
                gutter.set_scroll_top(area.scroll_top());
            }
        })
    };
    html! {
        <>
            <div class="gut" ref={gutter} aria-hidden="true">{ line_numbers(head, state.problem.as_ref()) }</div>
            <textarea id="assignment" value={head.to_owned()} {oninput} {onkeydown} {onscroll} onfocus={props.want.clone()} spellcheck="false"
                autocomplete="off" wrap="off" aria-label="assignment.json" aria-describedby="file-state"
                aria-invalid={state.problem.is_some().to_string()} />
        </>
    }
}

/// The editor, else the plain field.
pub const TEXT: &str = ".cm.ready, #assignment";

fn line_numbers(text: &str, problem: Option<&Problem>) -> Html {
    let bad = problem.map_or(0, |problem| problem.line as usize);
    let lines = text.split('\n').count();
    // One text node before and one after the marked line.
    let numbers = |from: usize, to: usize| {
        (from..to)
            .map(|line| format!("{line}\n"))
            .collect::<String>()
    };
    if bad == 0 || bad > lines {
        return html! { {numbers(1, lines + 1)} };
    }
    html! { <>{ numbers(1, bad) }<b>{ bad }</b>{ "\n" }{ numbers(bad + 1, lines + 1) }</> }
}
