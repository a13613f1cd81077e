//! Playing and stepping, the clock, and the timeline with its versions.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::Props;
use crate::app::messages::{Key, Say, keys, say, t};
use crate::app::player::{Act, PACES};
use crate::app::state::Action;
use crate::app::{Shared, model};
use crate::views::cluster::model::timeline::share_of;
use crate::widgets::ui;

/// The bar above the lanes.
pub fn transport(props: &Props) -> Html {
    let state = &props.shared.state;
    let (model, player) = (&state.model, state.player);
    let (at, of) = (model.cursor(), model.len());
    let before = at.checked_sub(1);
    let after = (at < of).then_some(at + 1);
    let play = match player.playing {
        true => ("btn sm icon play", "pause", keys::PAUSE, "Space"),
        false => ("btn sm icon play", "play", keys::PLAY, "Space"),
    };
    let zoom = |by: i32| {
        let [now, then] = [0, by].map(|by| props.history.timeline.window(at, player.zoom + by));
        (now.span != then.span).then_some(Act::Zoom(by))
    };
    let all = |buttons: &[(Face, Option<Act>)]| -> Html {
        let buttons = buttons.iter();
        buttons
            .map(|(face, act)| button(&props.shared, *face, *act))
            .collect()
    };
    let steps = all(&[
        (
            ("btn sm icon ghost ends", "first", keys::FIRST_STEP, "Home"),
            before.map(|_| Act::Seek(0)),
        ),
        (
            ("btn sm icon ghost", "stepb", keys::STEP_BACK, ","),
            before.map(Act::Seek),
        ),
        (play, (of > 0).then_some(Act::Toggle)),
        (
            ("btn sm icon ghost", "stepf", keys::STEP_FORWARD, "."),
            after.map(Act::Seek),
        ),
        (
            ("btn sm icon ghost ends", "last", keys::LAST_STEP, "End"),
            after.map(|_| Act::Seek(of)),
        ),
    ]);
    let zooms = all(&[
        (
            ("btn sm icon ghost", "minus", keys::ZOOM_OUT, "-"),
            zoom(-1),
        ),
        (("btn sm icon ghost", "plus", keys::ZOOM_IN, "+"), zoom(1)),
    ]);
    html! {
        <div class="tbar">
            <span class="tp">{ steps }</span>
            { pace(props) }
            <span class="clock">{ ui::clock(model.now()) }<small>{ place(keys::STEP_OF, at, of).text() }</small></span>
            { timeline(props) }
            <span class="tp ends">{ zooms }</span>
            { panels(&props.opened) }
        </div>
    }
}

/// On a phone: opens events, requests and lists, or closes them.
fn panels(opened: &UseStateHandle<bool>) -> Html {
    let (label, now) = (t(keys::PANELS), **opened);
    let opened = opened.setter();
    let onclick = Callback::from(move |_: MouseEvent| opened.set(!now));
    html! { <button type="button" class="btn icon phone" aria-label={label} aria-expanded={now.to_string()} {onclick}>{ ui::icon(if now { "x" } else { "more" }) }</button> }
}

/// Class, pictogram, name and key of a button.
type Face = (&'static str, &'static str, Key, &'static str);

fn button(shared: &Shared, (class, icon, label, key): Face, act: Option<Act>) -> Html {
    let label = t(label);
    let onclick = act.map(|act| shared.on::<MouseEvent>(Action::Player(act)));
    html! {
        <button type="button" {class} disabled={act.is_none()} aria-label={label.clone()}
            title={format!("{label} ({key})")} aria-keyshortcuts={key} {onclick}>{ ui::icon(icon) }</button>
    }
}

fn place(key: Key, at: usize, of: usize) -> Say {
    say(key).count("at", at as u64).count("of", of as u64)
}

fn pace(props: &Props) -> Html {
    let present = props.shared.state.player.pace;
    let onchange = props.shared.map(move |event: Event| {
        let select = event.target_dyn_into::<HtmlSelectElement>();
        let pace = select.and_then(|select| select.value().parse().ok());
        Action::Player(Act::Pace(pace.unwrap_or(present)))
    });
    html! {
        <label class="pace btn sm ends" title={t(keys::PACE_HINT)}>
            <select aria-label={t(keys::PACE)} {onchange}>
                { for PACES.iter().enumerate().map(|(at, percent)| html! {
                    <option key={at} value={at.to_string()} selected={at == present}>{ times(*percent) }</option>
                }) }
                <option key="idle" disabled=true>{ t(keys::IDLE_IS_SHORT) }</option>
            </select>
            { ui::icon("chev") }
        </label>
    }
}

/// Per cent as a factor: `0.25×`.
pub fn times(percent: u32) -> String {
    let rest = format!("{:02}", percent % 100);
    match rest.trim_end_matches('0') {
        "" => format!("{}×", percent / 100),
        rest => format!("{}.{rest}×", percent / 100),
    }
}

/// All steps, the versions among them, and what the lanes show of it.
fn timeline(props: &Props) -> Html {
    let (shared, timeline) = (&props.shared, &props.history.timeline);
    let (model, player) = (&shared.state.model, shared.state.player);
    let (at, of) = (model.cursor(), model.len());
    let percent = |share: f64| format!("{}%", ui::decimal(share * 100.0));
    let share = |step: usize| percent(share_of(step, of));
    let window = timeline.window(at, player.zoom);
    let [first, last] = [window.start, window.start.saturating_add(window.span)]
        .map(|x| share_of(timeline.nearest(x), of));
    let seek = shared.map(|event: InputEvent| {
        let input = event.target_dyn_into::<web_sys::HtmlInputElement>();
        Action::Seek(
            input
                .and_then(|input| input.value().parse().ok())
                .unwrap_or_default(),
        )
    });
    let command = match model.last_step() {
        Some(step) => model::sentence(&step.edit).text(),
        None => t(keys::START),
    };
    let text = place(keys::POSITION_TEXT, at, of)
        .name("time", &ui::clock(model.now()))
        .name("deed", &command);
    html! {
        <div class="scrub">
            <svg aria-hidden="true">
                <line class="ax" x1="0" x2="100%" y1="19" y2="19" />
                <line class="done" x1="0" x2={share(at)} y1="19" y2="19" />
                { for versions(&timeline.versions, of).into_iter().map(|(step, version, count)| {
                    let x = share(step);
                    let label = match count {
                        1 => format!("v{version}"),
                        _ => say(keys::VERSIONS_HERE).count("count", count).text(),
                    };
                    html! { <><line class="m" x1={x.clone()} x2={x.clone()} y1="12" y2="19" /><text {x} y="9">{ label }</text></> }
                }) }
                if first > 0.0 || last < 1.0 {
                    <rect class="w" x={percent(first)} width={percent(last - first)} y="12" height="14" rx="4" />
                }
            </svg>
            <input type="range" min="0" max={of.to_string()} step="1" value={at.to_string()} aria-label={t(keys::POSITION)} aria-valuetext={text.text()} oninput={seek} />
        </div>
    }
}

/// Steps with the version that came with them; those that would cover each other are one, with their number.
fn versions(all: &[(usize, i64)], of: usize) -> Vec<(usize, i64, u32)> {
    let mut marks: Vec<(usize, i64, u32)> = Vec::new();
    for (step, version) in all {
        match marks.last_mut() {
            Some((first, _, count)) if share_of(step - *first, of) < APART => *count += 1,
            _ => marks.push((*step, *version, 1)),
        }
    }
    marks
}

/// Marks nearer to each other than this share of the timeline cannot be read.
const APART: f64 = 0.08;
