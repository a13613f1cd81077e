//! The choices of a design: the proposed rules, the timers, and the rules that are known to be bad.

use orrery::protocol::design::PROPOSALS;
use orrery::protocol::rules::{RULES, Rule};
use orrery::scenario::variant_name;
use orrery::session::{DesignChange, Edit, TIMERS, TimedDesign};
use yew::prelude::*;

use super::labels::{choice_label, reason_for, rule_title};
use super::review::Known;
use crate::app::Open;
use crate::app::document::{Document, DocumentAction};
use crate::app::messages::{keys, say, t, tell};
use crate::app::route::{Navigation, Route};
use crate::platform::dom;
use crate::views::cluster::ClusterViewProps;
use crate::views::cluster::state::{Comparison, Setting, group_route};
use crate::widgets::choice::Choice;
use crate::widgets::fold::Fold;
use crate::widgets::same::Same;

/// The walkthrough that compares the repairs of lost offsets.
const WORKED_EXAMPLE: &str = "design-repairs";
const INTERVALS_MS: [u64; 7] = [100, 250, 500, 1_000, 2_000, 5_000, 10_000];

#[derive(PartialEq, Properties)]
pub struct ChoicesProps {
    pub view: ClusterViewProps,
    pub review: Same<Known>,
    pub shows_faulty: bool,
    pub on_faulty: Callback<bool>,
}

#[component]
pub fn Choices(props: &ChoicesProps) -> Html {
    let (view, design) = (&props.view, props.view.document.timed_design());
    let has_timers = use_state(|| design.intervals != TimedDesign::default().intervals);
    let reset = view.on_action.reform(|_| {
        dom::focus(".design-choices");
        DocumentAction::Redesign(TimedDesign::default())
    });
    let example = (view.on_navigate).reform(|_| Navigation::Present(Some(WORKED_EXAMPLE)));
    html! {
        <>
            <p class="row">
                <button type="button" class="link" onclick={example}>{ t(keys::DESIGN_EXAMPLE) }</button>
                if !design.is_kaas() { <button type="button" class="link" onclick={reset}>{ t(keys::DESIGN_RESET) }</button> }
            </p>
            for rule in PROPOSALS { { rule_field(props, rule, false) } }
            <Fold title={t(keys::DESIGN_TIMERS)} open={*has_timers}>
                for (timer, ms) in TIMERS.into_iter().zip(design.intervals) { { timer_field(view, timer, ms) } }
            </Fold>
            <Fold title={t(keys::DESIGN_FAULTY)} open={props.shows_faulty} on_toggle={&props.on_faulty}>
                for rule in RULES { { rule_field(props, rule, true) } }
            </Fold>
        </>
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
fn setter(view: &ClusterViewProps, rule: &'static str) -> Callback<String> {
    let (on_action, on_navigate) = (view.on_action.clone(), view.on_navigate.clone());
    Callback::from(move |variant| {
        on_action.emit(
            Edit::SetRule {
                rule: rule.to_owned(),
                variant,
            }
            .into(),
        );
        on_navigate.emit(Setting::Comparison(Some(Comparison::Rules)).into());
    })
}

fn rule_field(props: &ChoicesProps, rule: &'static Rule, is_faulty: bool) -> Html {
    let view = &props.view;
    let selected = view.document.design().get(rule.id);
    let option = |(index, variant): (usize, &'static str)| {
        let (is_own, is_selected) = (index == 0, selected == Some(variant));
        let alone = TimedDesign::only(&DesignChange {
            rule: rule.id,
            value: variant.to_owned(),
        });
        let effect = props
            .review
            .effects
            .iter()
            .find(|(design, _)| *design == alone);
        let id = format!("design-{}-{variant}", rule.id);
        let onchange = setter(view, rule.id).reform(move |_| variant.to_owned());
        let name = format!(
            "{}: {}",
            t(keys::DESIGN_SHOW),
            tell(&variant_name(rule.id, variant))
        );
        let onclick = view
            .on_open
            .reform(move |_| demonstration(rule.id, variant));
        html! {
            <div class={classes!("design-choice", (is_selected && !is_own).then_some("changed"))}>
                <label title={format!("{}={variant}", rule.id)}>
                    <input type="radio" name={rule.id} checked={is_selected} aria-describedby={(!is_own).then(|| id.clone())} {onchange} />
                    <span class="grow">{ choice_label(rule.id, variant) }</span>
                    if is_own { <span class="hint">{ "kaas" }</span> } else if is_selected { <span class="pill accent">{ t(keys::DESIGN_CHANGED) }</span> }
                </label>
                if !is_own {
                    <p class="hint">
                        if !is_faulty { <code>{ variant }</code>{ " " } }
                        <span {id}>{ effect.filter(|_| !is_selected).map(|(_, effect)| tell(effect)) }</span>
                        if is_faulty { { " " }<button type="button" class="link" aria-label={name} {onclick}>{ t(keys::DESIGN_SHOW) }</button> }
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
            { for rule.variants.iter().copied().enumerate().map(option) }
        </fieldset>
    }
}

fn timer_field(view: &ClusterViewProps, timer: &'static str, ms: u64) -> Html {
    let own = TimedDesign::default().get(timer);
    let intervals = std::collections::BTreeSet::from_iter(INTERVALS_MS.into_iter().chain([ms]));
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
            <Choice {label} chosen={ms.to_string()} onchange={setter(view, timer)} options={vec![(String::new(), intervals.into_iter().map(option).collect())]} />
        </label>
    }
}
