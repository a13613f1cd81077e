//! The runbook, searchable by symptom and error text.

use orrery_content as content;
use orrery_content::{RunbookEntry, RunbookMatches};
use yew::prelude::*;

use super::opener;
use crate::app::messages::{keys, locale, say, t};
use crate::app::route::Navigation;
use crate::platform::dom;
use crate::widgets::ui::with_code;

#[derive(PartialEq, Properties)]
pub struct RunbookProps {
    /// The id of the entry to show first.
    pub entry: AttrValue,
    /// The client library whose remedies come first.
    pub client: AttrValue,
    pub on_navigate: Callback<Navigation>,
}

/// The query may be a log line, so it stays out of the URL.
#[component]
pub fn Runbook(props: &RunbookProps) -> Html {
    let query = use_state(|| props.entry.to_string());
    let RunbookMatches { entries, is_guess } = content::search_runbook(&query, locale());
    let chosen = use_state(|| "");
    let current = entries
        .iter()
        .find(|entry| entry.id == *chosen)
        .or(entries.first());
    let result = |entry: &RunbookEntry, is_current: bool| {
        let (id, chosen) = (entry.id, chosen.setter());
        html! { <button key={id} type="button" aria-pressed={is_current.to_string()} onclick={move |_| chosen.set(id)}>{ &entry.title }</button> }
    };
    let (class, status) = match is_guess {
        true => ("callout warn", t(keys::LEARN_GUESS)),
        false => (
            "hint",
            say(keys::LEARN_MATCHES)
                .count("count", entries.len())
                .text(),
        ),
    };
    let (setter, choice) = (query.setter(), chosen.setter());
    html! {
        <>
            <label class="field">
                <b>{ t(keys::LEARN_SEARCH) }</b>
                <input type="search" autocomplete="off" spellcheck="false" placeholder="UNKNOWN_MEMBER_ID" value={(*query).clone()}
                    oninput={move |event: InputEvent| { choice.set(""); setter.set(dom::value(&event)); }} />
            </label>
            <p {class} role="status">{ status }</p>
            if let Some(current) = current {
                <div class="runbook">
                    <div class="lesson-answers" role="group" aria-label={t(keys::LEARN_RUNBOOK)}>{ for entries.iter().map(|entry| result(entry, entry.id == current.id)) }</div>
                    { card(current, props) }
                </div>
            }
        </>
    }
}

fn card(entry: &RunbookEntry, props: &RunbookProps) -> Html {
    let lesson = entry.lesson.and_then(content::lesson);
    let list = |texts: &[String]| html! { <ul class="bullets">for text in texts { <li>{ with_code(text) }</li> }</ul> };
    html! {
        <article class="card runbook-entry">
            <div class="row"><h2>{ &entry.title }</h2><span class="pill">{ &entry.systems }</span></div>
            if !entry.errors.is_empty() { <p class="row">for error in &entry.errors { <code>{ *error }</code> }</p> }
            <div class="stack">
                <p>{ with_code(&entry.explanation) }</p>
                if !entry.remedies.is_empty() {
                    <h3>{ t(keys::LEARN_REMEDY) }</h3>
                    { list(&entry.remedies_for(&props.client, locale())) }
                    <h3>{ t(keys::LEARN_CHECKS) }</h3>
                    { list(&entry.checks) }
                }
                if let Some(lesson) = lesson {
                    <div><button type="button" class="btn" onclick={opener(&lesson.name, &props.on_navigate)}>{ t(keys::LEARN_OPEN_LESSON) }</button></div>
                }
            </div>
        </article>
    }
}
