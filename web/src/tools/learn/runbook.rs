//! The runbook, searchable by symptom and error text.

use orrery_content as content;
use orrery_content::{RunbookEntry, RunbookMatches, Scope};
use orrery_diagnose::without_secrets;
use orrery_measure::answer::{Target, procedures};
use yew::prelude::*;

use super::opener;
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::route::{Navigation, Options, QUERY, View};
use crate::platform::dom;
use crate::widgets::fold::disclosure;
use crate::widgets::steps::{steps, steps_under_headings};
use crate::widgets::ui::with_code;

/// A link keeps this much of a query.
const QUERY_CHARS_MAX: usize = 1_000;

#[derive(PartialEq, Properties)]
pub struct RunbookProps {
    /// The query, the open `entry`, and the `client` library whose remedies come first. An entry alone is the query too.
    pub options: Options,
    pub on_navigate: Callback<Navigation>,
}

/// What the options keep of a query. It may be a log line, so its secrets are masked.
fn kept(query: &str) -> String {
    without_secrets(&String::from_iter(query.chars().take(QUERY_CHARS_MAX)))
}

#[component]
pub fn Runbook(props: &RunbookProps) -> Html {
    let options = &props.options;
    let stored = options.get(QUERY).or(options.get("entry")).unwrap_or_default();
    // The field shows the text as it was typed, for as long as the options stand for it.
    let typed = use_mut_ref(<(String, String)>::default);
    let query = match &*typed.borrow() {
        (text, as_kept) if as_kept == stored => text.clone(),
        _ => stored.to_owned(),
    };
    let found = use_memo((query.clone(), locale()), |(query, locale)| {
        content::search_runbook(query, *locale)
    });
    let RunbookMatches { entries, is_guess } = &*found;
    let chosen = entries.iter().find(|entry| Some(entry.id) == options.get("entry"));
    let current = chosen.or(entries.first());
    let show = props.on_navigate.reform(|options| Navigation::Options(View::Learn, options));
    let (unchosen, update) = (options.clone().without("entry"), use_force_update());
    let oninput = show.reform(move |event: InputEvent| {
        let text = dom::value(&event);
        let as_kept = kept(&text);
        typed.replace((text, as_kept.clone()));
        update.force_update();
        unchosen.clone().with(QUERY, as_kept)
    });
    let result = |entry: &RunbookEntry, is_current: bool| {
        let chosen = options.clone().with(QUERY, stored).with("entry", entry.id);
        html! {
            <button key={entry.id} type="button" aria-pressed={is_current.to_string()} onclick={show.reform(move |_| chosen.clone())}>
                <span>{ &entry.title }</span>
                if entry.scope != Scope::Both { <span class="hint">{ tell(&entry.scope.label()) }</span> }
            </button>
        }
    };
    let (class, status) = match is_guess {
        true => ("callout warn", t(keys::LEARN_GUESS)),
        false => ("hint", say(keys::LEARN_MATCHES).count("count", entries.len()).text()),
    };
    html! {
        <>
            <label class="field">
                <b>{ t(keys::LEARN_SEARCH) }</b>
                <input type="search" autocomplete="off" spellcheck="false" placeholder="UNKNOWN_MEMBER_ID" value={query} {oninput} />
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
    let (checks, target) = (entry.check_steps(), &Target::default());
    let remedies = entry.steps(props.options.get("client"));
    let confirmation = html! { <div class="runbook-checks">{ steps(&checks, target, true) }</div> };
    html! {
        <article key={entry.id} class="card runbook-entry">
            <div class="row"><h2>{ &entry.title }</h2><span class="pill">{ tell(&entry.scope.label()) }</span></div>
            if !entry.errors.is_empty() { <p class="row">for error in &entry.errors { <code>{ *error }</code> }</p> }
            <div class="stack">
                <p>{ with_code(&entry.explanation) }</p>
                if !checks.is_empty() { { disclosure(t(keys::LEARN_CHECKS).into(), confirmation) } }
                for list in procedures(&remedies) { { steps_under_headings(list, target, true, &|_| None) } }
                if let Some(lesson) = lesson {
                    <div><button type="button" class="btn" onclick={opener(&lesson.name, &props.on_navigate)}>{ t(keys::LEARN_OPEN_LESSON) }</button></div>
                }
            </div>
        </article>
    }
}
