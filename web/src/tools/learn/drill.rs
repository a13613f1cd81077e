//! A drill. Its seed and the learner's choices are options of the view, so Back and reload keep them.

use orrery_content::{Drill, Observation};
use orrery_diagnose::incident::FixTrial;
use orrery_model::base::messages::Message;
use yew::prelude::*;

use super::answers::{DrillId, use_progress};
use super::drill_chart::DrillChart;
use super::{result, set_option, solved};
use crate::app::Open;
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::route::{Navigation, Options, Route, View};
use crate::platform::dom;
use crate::tools::replay::ReplayButtons;
use crate::widgets::same::Same;
use crate::widgets::tabs::{Segmented, Tabs};
use crate::widgets::ui;

#[derive(PartialEq, Properties)]
pub struct DrillProps {
    pub options: Options,
    pub on_navigate: Callback<Navigation>,
    pub on_open: Callback<Open>,
}

/// Whether the options select the drills on kaas. A link to one of the others has its seed or a choice, and no flavor.
pub fn is_of_kaas(options: &Options) -> bool {
    options.has("flavor") || !["drill", "cause", "fix"].iter().any(|name| options.has(name))
}

/// Switches between the drills on kaas and the others.
pub fn kinds(is_of_kaas: bool, on_navigate: &Callback<Navigation>) -> Html {
    let on_select = on_navigate.reform(|index: usize| {
        let options = Options::default().with("tab", "drills");
        Navigation::Options(
            View::Learn,
            if index == 0 { options } else { options.with("drill", 1) },
        )
    });
    html! { <Segmented label={t(keys::LEARN_DRILL_KINDS)} options={vec![t(keys::LEARN_DRILL_KAAS), t(keys::LEARN_DRILL_ANY)]} selected={usize::from(!is_of_kaas)} {on_select} /> }
}

#[component]
pub fn DrillPanel(props: &DrillProps) -> Html {
    let seed: u32 = props.options.parse("drill").unwrap_or(1);
    let drill = use_memo(seed, |seed| Drill::new(*seed).map(Same::new));
    let cause = props.options.get("cause");
    let is_named = (*drill).as_ref().is_ok_and(|drill| cause == Some(drill.cause().id()));
    // The right answer replaces the buttons, one of which had the focus.
    use_effect_with(is_named, |_| || dom::focus(".drill-cause"));
    use_effect_with(props.options.get("fix").map(str::to_owned), |_| {
        dom::find(".drill-outcome .row").iter().for_each(dom::bring_into_view);
    });
    let chosen = props.options.get("fix").filter(|_| is_named).map(str::to_owned);
    let trial = use_memo((seed, chosen), |(_, chosen)| {
        let drill = (*drill).as_ref().ok()?;
        let (fix, _) =
            drill.fixes().into_iter().find(|(fix, _)| Some(fix.id()) == chosen.as_deref())?;
        Some(drill.trial(fix))
    });
    let is_solved = matches!(&*trial, Some(Ok(fixed)) if fixed.resolves());
    let progress = use_progress(DrillId::Any(seed), is_solved);
    let drill = match &*drill {
        Ok(drill) => drill,
        Err(reason) => return html! { <p class="callout err" role="alert">{ tell(reason) }</p> },
    };
    let go_to = |seed: u32| {
        let options = props.options.clone().without("cause").without("fix").with("drill", seed);
        props
            .on_navigate
            .reform(move |_: MouseEvent| Navigation::Options(View::Learn, options.clone()))
    };
    let chart = html! { <DrillChart key={seed} group={drill.group().to_owned()} scenario={drill.scenario().to_string()} {is_named} /> };
    html! {
        <>
            <div class="row drill-head">
                { kinds(false, &props.on_navigate) }
                <h2 class="grow">{ say(keys::LEARN_DRILL).arg("seed", seed).text() }if progress.is_solved(DrillId::Any(seed)) { { " " }{ solved() } }</h2>
                <button type="button" class="btn" disabled={seed <= 1} onclick={go_to(seed.wrapping_sub(1))}>{ t(keys::LEARN_DRILL_PREVIOUS) }</button>
                <button type="button" class="btn" onclick={go_to(seed.wrapping_add(1))}>{ t(keys::LEARN_DRILL_NEXT) }</button>
            </div>
            <p class="callout warn" aria-live="polite">{ ui::prose(&drill.briefing()) }</p>
            <div class="drill">
                <Evidence observations={drill.observations(locale())} {chart} />
                <div class="card stack">
                    <h3>{ t(keys::LEARN_DRILL_CAUSE) }</h3>
                    if is_named { { fixes(props, drill, (*trial).as_ref()) } } else { { causes(props, drill) } }
                </div>
            </div>
        </>
    }
}

#[derive(PartialEq, Properties)]
pub struct EvidenceProps {
    pub observations: Vec<Observation>,
    /// It has the first tab.
    #[prop_or_default]
    pub chart: Option<Html>,
}

#[component]
pub fn Evidence(EvidenceProps { observations, chart }: &EvidenceProps) -> Html {
    let selected = use_state(|| 0_usize);
    let of_chart = chart.iter().map(|chart| (t(keys::LEARN_DRILL_CHART), chart.clone()));
    let tables = observations.iter().map(|each| (each.title.clone(), table(each)));
    let (tabs, panels): (Vec<_>, Vec<_>) = of_chart.chain(tables).unzip();
    let setter = selected.setter();
    html! {
        <div class="card">
            <h3>{ t(keys::LEARN_DRILL_INSPECT) }</h3>
            <Tabs label={t(keys::LEARN_DRILL_INSPECT)} {tabs} selected={*selected} on_select={Callback::from(move |index| setter.set(index))}>
                { panels.into_iter().nth(*selected) }
            </Tabs>
        </div>
    }
}

fn table(Observation { columns, rows, .. }: &Observation) -> Html {
    html! {
        if rows.is_empty() {
            <p class="dim">{ t(keys::LEARN_DRILL_EMPTY) }</p>
        } else {
            <table class="table">
                <thead><tr>for column in columns.iter() { <th scope="col">{ *column }</th> }</tr></thead>
                <tbody class="mono">for row in rows { <tr>for (cell, column) in row.iter().zip(*columns) { <td data-column={*column}>{ cell }</td> }</tr> }</tbody>
            </table>
        }
    }
}

fn causes(props: &DrillProps, drill: &Drill) -> Html {
    html! {
        <div class="lesson-answers" role="group" aria-label={t(keys::LEARN_DRILL_CAUSE)} aria-live="polite">
            for cause in drill.causes() {
                <button type="button" onclick={props.on_navigate.reform(move |_| set_option("cause", Some(cause.id())))}>
                    <span>{ tell(&cause.title()) }</span>
                    if props.options.get("cause") == Some(cause.id()) { { result(false) } }
                </button>
                if props.options.get("cause") == Some(cause.id()) { <p class="hint">{ t(keys::LEARN_DRILL_HINT) }{ " " }{ ui::prose(&cause.explanation()) }</p> }
            }
        </div>
    }
}

fn fixes(props: &DrillProps, drill: &Drill, trial: Option<&Result<FixTrial, Message>>) -> Html {
    let [fault, _] = drill.explanation();
    html! {
        <>
            <p class="drill-cause" tabindex="-1">{ result(true) }{ " " }<b>{ tell(&drill.cause().title()) }</b><br />{ ui::prose(&fault) }</p>
            <h3>{ t(keys::LEARN_DRILL_FIX) }</h3>
            <div class="lesson-answers" role="group" aria-label={t(keys::LEARN_DRILL_FIX)}>
                for (fix, text) in drill.fixes() {
                    <button type="button" aria-pressed={(props.options.get("fix") == Some(fix.id())).to_string()}
                        onclick={props.on_navigate.reform(move |_| set_option("fix", Some(fix.id())))}><span>{ ui::prose(&text) }</span></button>
                }
            </div>
            <div class="stack drill-outcome" aria-live="polite">{ trial.map(|trial| outcome(props, drill, trial)) }</div>
        </>
    }
}

fn outcome(props: &DrillProps, drill: &Drill, trial: &Result<FixTrial, Message>) -> Html {
    let fixed = match trial {
        Ok(fixed) => fixed,
        Err(reason) => return html! { <p class="callout err">{ tell(reason) }</p> },
    };
    let buttons = ReplayButtons {
        cause: drill.cause(),
        route: Route::of(View::Learn)
            .after(Navigation::Options(View::Learn, props.options.clone())),
        on_open: props.on_open.clone(),
    };
    let (class, verdict) = if fixed.resolves() {
        ("ok", keys::LEARN_DRILL_WORKED)
    } else {
        ("err", keys::LEARN_DRILL_FAILED)
    };
    html! {
        <>
            <p class={classes!("callout", class)}>{ t(verdict) }{ " " }{ fixed.resolves().then(|| drill.unrecovered()).flatten().as_ref().map(tell) }</p>
            { crate::widgets::answer::costs(&fixed.costs()) }
            { buttons.buttons(drill.scenario(), fixed) }
            <DrillChart group={drill.group().to_owned()} scenario={fixed.scenario.to_string()} is_named=true />
            if fixed.resolves() {
                <p>{ ui::prose(&drill.cause().explanation()) }</p>
                <ul class="bullets">for step in drill.advice() { <li>{ ui::prose(&step) }</li> }</ul>
            }
        </>
    }
}
