//! What is compared: the two sides, and what kind of thing they are.

use orrery::protocol::rules::{RULES, Rules};
use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::app::Shared;
use crate::app::messages::{Key, keys, t};
use crate::app::state::Action;
use crate::platform::browser;
use crate::views::plan::model::comparison::{self, Between, Choice, Kind, List, Moment};
use crate::widgets::ui;

/// Before, after, the swap between them, and the kind of comparison.
pub fn pickers(shared: &Shared, moments: &[Moment]) -> Html {
    let state = &shared.state;
    let between = &state.compare.between;
    let swap = change(shared, between.swapped(state));
    let (before, after) = match between.kind {
        Kind::Versions => versions(shared, moments),
        Kind::Rules => {
            let [before, after] = if between.rules_first {
                [keys::COMPARE_OTHER_RULES, keys::COMPARE_PRESENT_RULES]
            } else {
                [keys::COMPARE_PRESENT_RULES, keys::COMPARE_OTHER_RULES]
            };
            (
                still(keys::COMPARE_BEFORE, before),
                still(keys::COMPARE_AFTER, after),
            )
        }
        Kind::Snapshots => sources(shared),
    };
    let kind = |kind: Kind, label: Key| {
        let next = Between {
            kind,
            ..between.clone()
        };
        let on = between.kind == kind;
        html! { <button type="button" role="radio" aria-checked={on.to_string()} onclick={change(shared, next)}>{ t(label) }</button> }
    };
    html! {
        <div class="row">
            { before }
            <button type="button" class="btn icon ghost" aria-label={t(keys::COMPARE_SWAP)} title={t(keys::COMPARE_SWAP)} onclick={swap}>{ ui::icon("swap") }</button>
            { after }
            if between.kind == Kind::Snapshots && !state.volumes.is_empty() { { open_button() } }
            <span class="seg" role="radiogroup" aria-label={t(keys::COMPARE_WHAT)}>
                { kind(Kind::Versions, keys::COMPARE_VERSIONS) }
                { kind(Kind::Rules, keys::RULES) }
                { kind(Kind::Snapshots, keys::COMPARE_SNAPSHOTS) }
            </span>
        </div>
    }
}

/// Opens one more volume; the header holds the picker itself.
pub fn open_button() -> Html {
    let onclick = Callback::from(|_: MouseEvent| browser::click("#volume"));
    html! { <button type="button" class="btn" title={t(keys::OPEN_VOLUME_HINT)} {onclick}>{ ui::icon("open") }{ t(keys::OPEN_VOLUME) }</button> }
}

/// The rules that the present ones are compared with, each with its variants.
pub fn rules(shared: &Shared) -> Html {
    let state = &shared.state;
    let between = &state.compare.between;
    let [before, after] = between.rules_of(&state.model);
    let other = if between.rules_first { before } else { after };
    let present = state.model.rules();
    html! {
        <section class="panel crules" aria-label={t(keys::COMPARE_OTHER_RULES)}>
            <b>{ t(keys::COMPARE_OTHER_RULES) }</b>
            { for RULES.iter().map(|rule| {
                let variant = other.get(rule.id).unwrap_or_default();
                let differs = present.get(rule.id) != Some(variant);
                let chosen = choose(shared, move |between, value| {
                    let mut next: Rules = other;
                    let at = value.and_then(|at| rule.variants.get(at)).copied();
                    next.set(rule.id, at.unwrap_or_default());
                    between.rules = Some(next);
                });
                let options = rule.variants.iter().map(|word| ((*word).to_owned(), *word == variant));
                html! {
                    <Picker key={rule.id} label={rule.id} class={differs.then_some("ne")} options={options.collect::<Vec<_>>()} onchange={chosen}>
                        <span class="x">{ variant }</span>
                    </Picker>
                }
            }) }
        </section>
    }
}

fn versions(shared: &Shared, moments: &[Moment]) -> (Html, Html) {
    let state = &shared.state;
    let steps = state.compare.between.steps_of(&state.model);
    let same = steps.map(|step| moments.get(step).and_then(|moment| moment.version));
    let same = same[0] == same[1];
    let picker = |side: usize, label: Key| {
        let [before, after] = steps;
        let at = if side == 0 { before } else { after };
        let options = moments
            .iter()
            .enumerate()
            .map(|(step, moment)| (moment.line.clone(), step == at));
        let chosen = choose(shared, move |between, value| {
            let at = value.unwrap_or_default();
            between.steps = Some(if side == 0 { [at, after] } else { [before, at] });
        });
        // Two moments of one version are told apart by what was done.
        let shown = moments.get(at).map(|moment| {
            (
                moment.badge(),
                if same { &moment.command } else { &moment.facts },
            )
        });
        html! {
            <Picker label={t(label)} options={options.collect::<Vec<_>>()} onchange={chosen}>
                if let Some((version, text)) = shown {
                    <span class="ver">{ version }</span><span class="x">{ text }</span>
                }
            </Picker>
        }
    };
    (
        picker(0, keys::COMPARE_BEFORE),
        picker(1, keys::COMPARE_AFTER),
    )
}

fn sources(shared: &Shared) -> (Html, Html) {
    let state = &shared.state;
    let sources = state.compare.between.sources_of(state);
    let all: Vec<Option<usize>> = std::iter::once(None)
        .chain((0..state.volumes.len()).map(Some))
        .collect();
    let picker = |side: usize, label: Key| {
        let [before, after] = sources;
        let at = if side == 0 { before } else { after };
        let options = all
            .iter()
            .map(|source| (comparison::source_name(state, *source), *source == at));
        let chosen = choose(shared, move |between, value| {
            let source = value.and_then(|at| at.checked_sub(1));
            between.sources = Some(if side == 0 {
                [source, after]
            } else {
                [before, source]
            });
        });
        html! {
            <Picker label={t(label)} options={options.collect::<Vec<_>>()} onchange={chosen}>
                <span class="x">{ ui::name(&comparison::source_name(state, at)) }</span>
            </Picker>
        }
    };
    (
        picker(0, keys::COMPARE_BEFORE),
        picker(1, keys::COMPARE_AFTER),
    )
}

/// A side that has no choice of its own.
fn still(label: Key, text: Key) -> Html {
    html! { <span class="vs"><span class="k">{ t(label) }</span><span class="x">{ t(text) }</span></span> }
}

/// A list of the browser's own behind the face of a button: keys, screen readers and phones know it.
#[component]
fn Picker(props: &PickerProps) -> Html {
    let list = use_node_ref();
    // Once a person has chosen, the attribute `selected` does nothing any more.
    use_effect_with(props.options.clone(), {
        let list = list.clone();
        move |options| {
            let at = options.iter().position(|(_, on)| *on).unwrap_or_default();
            if let Some(list) = list.get() {
                let name = JsValue::from_str("selectedIndex");
                let _ = js_sys::Reflect::set(&list, &name, &JsValue::from_f64(at as f64));
            }
        }
    });
    html! {
        <label class={classes!("vs", props.class)}>
            <span class="k" aria-hidden="true">{ &props.label }</span>
            <span class="face" aria-hidden="true">{ props.children.clone() }</span>
            { ui::icon("chev") }
            <select ref={list} aria-label={props.label.clone()} onchange={props.onchange.clone()}>
                { for props.options.iter().enumerate().map(|(at, (text, on))| html! {
                    <option key={at} selected={*on}>{ text }</option>
                }) }
            </select>
        </label>
    }
}

#[derive(PartialEq, Properties)]
struct PickerProps {
    label: AttrValue,
    #[prop_or_default]
    class: Option<&'static str>,
    /// Texts, and whether each is the present one.
    options: Vec<(String, bool)>,
    onchange: Callback<Event>,
    children: Html,
}

/// Makes another choice out of the place of an option.
fn choose(shared: &Shared, set: impl Fn(&mut Between, Option<usize>) + 'static) -> Callback<Event> {
    let present = shared.state.compare.between.clone();
    shared.map(move |event: Event| {
        let target = event.target().map(JsValue::from).unwrap_or_default();
        let value = js_sys::Reflect::get(&target, &JsValue::from_str("selectedIndex")).ok();
        let mut next = present.clone();
        let at = value.and_then(|value| value.as_f64());
        set(&mut next, at.map(|at| at.max(0.0) as usize));
        Action::Compare(chosen(next))
    })
}

fn change(shared: &Shared, next: Between) -> Callback<MouseEvent> {
    shared.on(Action::Compare(chosen(next)))
}

/// Other sides have other groups, so the list begins anew.
fn chosen(between: Between) -> Choice {
    Choice {
        between,
        list: List::default(),
    }
}
