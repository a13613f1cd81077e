//! The choices of a design: the proposed rules, the timers, and the rules that are known to be bad.

use orrery_model::base::collect::Collect;
use orrery_model::protocol::design::Rule;
use orrery_session::{Edit, TIMERS, TimedDesign};
use yew::prelude::*;

use super::labels::{choice_label, reason_for, rule_title};
use super::section::Section;
use super::selection::{Selection, select_cell, show_all_repairs};
use crate::app::Open;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t, tell};
use crate::app::route::{Navigation, Route};
use crate::platform::dom;
use crate::views::cluster::ClusterViewProps;
use crate::views::cluster::state::{Comparison, Setting, group_route};
use crate::widgets::choice::Choice;
use crate::widgets::ui;

/// The walkthrough that compares the repairs of lost offsets.
const WORKED_EXAMPLE: &str = "design-repairs";
const INTERVALS_MS: [u64; 7] = [100, 250, 500, 1_000, 2_000, 5_000, 10_000];

#[derive(PartialEq, Properties)]
pub struct ChoicesProps {
    pub view: ClusterViewProps,
    pub section: Section,
}

#[component]
pub fn Choices(props: &ChoicesProps) -> Html {
    let (view, design) = (&props.view, props.view.document.timed_design());
    let reset = view.on_action.reform(move |_| {
        dom::focus(".design-choices");
        DocumentAction::Redesign(design.released())
    });
    let section = |section: Section| {
        let is_open = section == props.section;
        let changes = say(keys::DESIGN_CHANGES).count("count", section.changes(design));
        html! {
            <div class="design-section">
                <button type="button" class="fold-title" aria-expanded={is_open.to_string()} onclick={view.on_navigate.reform(move |_| section.opening())}>
                    { ui::icon("chevr") }<span class="grow">{ t(section.title()) }</span><span class="hint">{ changes.text() }</span>
                </button>
                if is_open {
                    for rule in section.rules() { { rule_field(props, rule) } }
                    if section == Section::Offsets { { repairs_link(view) } }
                    if section == Section::Timers {
                        for (timer, ms) in TIMERS.into_iter().zip(design.intervals) { { timer_field(props, timer, ms) } }
                    }
                }
            </div>
        }
    };
    html! {
        <>
            <div>{ for Section::ALL.map(section) }</div>
            if !design.is_kaas() { <button type="button" class="link" onclick={reset}>{ t(keys::DESIGN_RESET) }</button> }
        </>
    }
}

/// Leads from the chosen design to all repairs, and from those to their worked example.
fn repairs_link(view: &ClusterViewProps) -> Html {
    let has_all = Selection::of(&view.options, &view.document).has_all_repairs;
    let is_changed = !view.document.design().is_kaas();
    let on_navigate = view.on_navigate.clone();
    let toggle = move |_| {
        // The selected cell may have no place among two columns.
        if has_all {
            on_navigate.emit(select_cell(None));
        }
        on_navigate.emit(show_all_repairs(!has_all));
    };
    let example = view.on_navigate.reform(|_| Navigation::Present(Some(WORKED_EXAMPLE)));
    html! {
        <div class="row design-links">
            if is_changed { <button type="button" class="link" onclick={toggle}>{ t(if has_all { keys::DESIGN_OWN_REPAIR } else { keys::DESIGN_ALL_REPAIRS }) }</button> }
            if has_all || !is_changed { <button type="button" class="link" onclick={example}>{ t(keys::DESIGN_EXAMPLE) }</button> }
        </div>
    }
}

/// The example with the actions that show a faulty variant, beside kaas' rules.
pub fn demonstration(rule: &str, variant: &str) -> Open {
    let document = Document::demonstration(rule, variant);
    let mut route = Route::default().after(Setting::Comparison(Some(Comparison::Rules)).into());
    // Without an assignment the cards place no group, so only a group's chart shows who consumes.
    let scene = document.primary().scene();
    if let (None, Some(group)) = (scene.loaded_version, scene.groups.first()) {
        route = group_route(&route, &group.id);
    }
    Open { document, route }
}

/// Sets a rule or a timer. Slides and the cluster then show the design beside kaas.
fn setter(ChoicesProps { view, section }: &ChoicesProps, rule: &'static str) -> Callback<String> {
    let section = *section;
    let (on_action, on_navigate) = (view.on_action.clone(), view.on_navigate.clone());
    Callback::from(move |variant| {
        on_navigate.emit(section.opening());
        on_navigate.emit(select_cell(None));
        on_action.emit(Edit::SetRule { rule: rule.to_owned(), variant }.into());
        on_navigate.emit(Setting::Comparison(Some(Comparison::Rules)).into());
    })
}

fn rule_field(props: &ChoicesProps, rule: &'static Rule) -> Html {
    let (view, is_faulty) = (&props.view, props.section == Section::Faulty);
    // The figure of a repair shows what it does.
    let is_described = props.section != Section::Offsets
        || Selection::of(&view.options, &view.document).has_all_repairs;
    let selected = view.document.design().get(rule.id);
    let released = view.document.design().released();
    let is_adopted = |variant| released.with(rule.id, variant).is_some_and(|own| own.is_adopted());
    let has_adopted = rule.variants.iter().copied().any(is_adopted);
    let is_offered =
        |(_, variant): &(usize, &'static str)| !is_adopted(variant) || selected == Some(variant);
    let option = |(index, variant): (usize, &'static str)| {
        let (is_own, is_selected) = (index == 0, selected == Some(variant));
        let (label, id) = (
            match is_own && has_adopted {
                true => t(keys::DESIGN_OWN_LOADS_ON_USE),
                false => choice_label(rule.id, variant),
            },
            format!("design-{}", rule.id),
        );
        let is_changed = is_selected && !is_own;
        let onchange = setter(props, rule.id).reform(move |_| variant.to_owned());
        let example = view.on_open.reform(move |_| demonstration(rule.id, variant));
        let description = rule.effect_of(variant).as_ref().map(tell);
        html! {
            <div class={classes!("design-choice", is_changed.then_some("changed"))}>
                <label>
                    <input type="radio" name={rule.id} checked={is_selected} aria-describedby={is_changed.then(|| id.clone())} {onchange} />
                    <span class="grow">{ label.clone() }</span>
                    if is_own { <span class="hint">{ "kaas" }</span> }
                </label>
                if is_faulty && !is_own {
                    <button type="button" class="link" aria-label={format!("{}: {label}", t(keys::DESIGN_SHOW))} onclick={example}>{ t(keys::DESIGN_SHOW) }</button>
                }
                if is_changed {
                    <p {id} class={classes!("hint", (!is_described).then_some("visually-hidden"))}>
                        if let Some(effect) = description.filter(|_| !is_faulty) { { effect }{ " " } }
                        <code>{ format!("{}={variant}", rule.id) }</code>
                    </p>
                }
            </div>
        }
    };
    let why = (view.on_navigate).reform(|_| Navigation::Present(Some(reason_for(rule.id))));
    html! {
        <fieldset class="design-rule">
            <legend title={format!("{}: {}", rule.id, rule.source)}>{ rule_title(rule.id) }</legend>
            if is_faulty { <button type="button" class="link" onclick={why}>{ t(keys::DESIGN_WHY) }</button> }
            { for rule.variants.iter().copied().enumerate().filter(is_offered).map(option) }
        </fieldset>
    }
}

fn timer_field(props: &ChoicesProps, timer: &'static str, ms: u64) -> Html {
    let own = TimedDesign::default().get(timer);
    let intervals = INTERVALS_MS.into_iter().chain([ms]).into_set();
    let option = |ms: u64| {
        let key = match own == Some(ms.to_string()) {
            true => keys::DESIGN_OWN_INTERVAL,
            false => keys::DESIGN_INTERVAL,
        };
        (ms.to_string(), say(key).arg("ms", ms.to_string()).text())
    };
    let label = say(keys::DESIGN_TIMER).arg("timer", timer).text();
    html! {
        <label class="design-timer" title={timer}>
            <span class="grow">{ label.clone() }</span>
            <Choice {label} chosen={ms.to_string()} onchange={setter(props, timer)} options={vec![(String::new(), intervals.into_iter().map(option).collect())]} />
        </label>
    }
}
