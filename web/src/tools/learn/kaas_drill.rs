//! A drill on an incident of kaas. Its number, the named cause and the actions that were run are options of the view.

use orrery_content::{DrillAction, DrillOutcome, KaasCause, KaasDrill};
use yew::prelude::*;

use super::answers::{Answers, DrillId, use_progress};
use super::drill::{DrillProps, Evidence, kinds};
use super::drill_chart::DrillChart;
use super::{result, solved};
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::route::{Navigation, Options, View};
use crate::platform::{browser, dom};
use crate::widgets::answer::{self, Additions};
use crate::widgets::fold::Fold;
use crate::widgets::same::Same;
use crate::widgets::ui;

#[component]
pub fn KaasDrillPanel(props: &DrillProps) -> Html {
    // Without a number it is the first drill that was open on arrival.
    let first_open = use_memo((), |()| Answers::load().open_drills().first().copied());
    let seed =
        props.options.parse("drill").or(*first_open).unwrap_or(1_u32).clamp(1, KaasDrill::COUNT);
    let drill = use_memo(seed, |seed| KaasDrill::new(*seed).map(Same::new));
    let named: Option<KaasCause> = props.options.parse("cause");
    let is_named = (*drill).as_ref().is_ok_and(|drill| named == Some(drill.cause()));
    // The right answer replaces the buttons, one of which had the focus.
    use_effect_with(is_named, |_| || dom::focus(".drill-cause"));
    // The button that leads to the next drill is far below its briefing.
    use_effect_with(seed, |_| {
        || browser::after_paint(|| dom::find(".drill-head").iter().for_each(dom::bring_into_view))
    });
    let run = props.options.get("fix").filter(|_| is_named).map(actions);
    let outcome = use_memo((seed, run.clone()), |(_, run)| {
        Some((*drill).as_ref().ok()?.attempt(run.as_ref()?).map(Same::new))
    });
    let is_solved = matches!(&*outcome, Some(Ok(outcome)) if outcome.is_solved);
    let open = use_progress(DrillId::Kaas(seed), is_solved).open_drills();
    let drill = match &*drill {
        Ok(drill) => drill,
        Err(reason) => return html! { <p class="callout err" role="alert">{ tell(reason) }</p> },
    };
    let go_to = |options: Options| {
        props
            .on_navigate
            .reform(move |_: MouseEvent| Navigation::Options(View::Learn, options.clone()))
    };
    let solving = of(seed).with("cause", drill.cause().id());
    let on_run = props.on_navigate.reform(move |actions: Option<Vec<DrillAction>>| {
        let ids = actions
            .map(|actions| Vec::from_iter(actions.into_iter().map(DrillAction::id)).join(","));
        Navigation::Options(
            View::Learn,
            ids.into_iter().fold(solving.clone(), |options, ids| options.with("fix", ids)),
        )
    });
    let next = match open.first() {
        Some(next) => {
            html! { <div><button type="button" class="btn primary" onclick={go_to(of(*next))}>{ say(keys::LEARN_CONTINUE_DRILL).arg("seed", *next).text() }</button></div> }
        }
        None => end_of_path(&props.on_navigate),
    };
    html! {
        <>
            <div class="row drill-head">
                { kinds(true, &props.on_navigate) }
                <h2 class="grow">{ say(keys::LEARN_DRILL_OF_KAAS).arg("seed", seed).arg("count", KaasDrill::COUNT).text() }if !open.contains(&seed) { { " " }{ solved() } }</h2>
                <button type="button" class="btn" disabled={seed == 1} onclick={go_to(of(seed - 1))}>{ t(keys::LEARN_DRILL_PREVIOUS) }</button>
                <button type="button" class="btn" disabled={seed == KaasDrill::COUNT} onclick={go_to(of(seed + 1))}>{ t(keys::LEARN_DRILL_NEXT) }</button>
            </div>
            <p class="callout warn" aria-live="polite">{ ui::prose(&drill.briefing()) }</p>
            <div class="drill">
                <Evidence observations={drill.observations(locale())} />
                <div class="card stack">
                    <h3>{ t(keys::LEARN_DRILL_CAUSE) }</h3>
                    if is_named {
                        <p class="drill-cause" tabindex="-1">{ result(true) }{ " " }<b>{ tell(&drill.cause().title()) }</b><br />{ tell(&drill.cause().sign()) }</p>
                        <Order key={seed} initial={run.clone().unwrap_or_default()} {on_run} />
                    } else {
                        <div class="lesson-answers" role="group" aria-label={t(keys::LEARN_DRILL_CAUSE)} aria-live="polite">
                            for cause in KaasCause::ALL {
                                <button type="button" onclick={go_to(of(seed).with("cause", cause.id()))}>
                                    <span>{ tell(&cause.title()) }</span>
                                    if named == Some(*cause) { { result(false) } }
                                </button>
                                if named == Some(*cause) { <p class="hint">{ t(keys::LEARN_DRILL_HINT) }{ " " }{ tell(&cause.sign()) }</p> }
                            }
                        </div>
                    }
                </div>
            </div>
            <div class="stack" aria-live="polite">
                if let Some(Ok(outcome)) = &*outcome { <Outcome drill={drill.clone()} outcome={outcome.clone()} {next} /> }
                if let Some(Err(reason)) = &*outcome { <p class="callout err">{ tell(reason) }</p> }
            </div>
        </>
    }
}

/// The options that show a drill.
pub fn of(seed: u32) -> Options {
    Options::default().with("tab", "drills").with("flavor", "kaas").with("drill", seed)
}

/// Says that all drills are solved, and leads to what the reader needs on call.
pub fn end_of_path(on_navigate: &Callback<Navigation>) -> Html {
    let onclick = on_navigate
        .reform(|_| Navigation::Options(View::Learn, Options::default().with("tab", "runbook")));
    html! {
        <p class="row">
            <b>{ t(keys::LEARN_END) }</b>
            <button type="button" class="btn primary" {onclick}>{ t(keys::LEARN_TO_RUNBOOK) }</button>
        </p>
    }
}

/// The page offers each action once.
fn actions(ids: &str) -> Vec<DrillAction> {
    let known = ids.split(',').filter_map(|id| id.parse().ok());
    known.take(DrillAction::ALL.len()).collect()
}

#[derive(PartialEq, Properties)]
struct OrderProps {
    initial: Vec<DrillAction>,
    /// It gets `None` when the order changes, because the last outcome is then that of other actions.
    on_run: Callback<Option<Vec<DrillAction>>>,
}

/// A click adds an action at the end of the order, or takes it out.
#[component]
fn Order(OrderProps { initial, on_run }: &OrderProps) -> Html {
    let order = use_state(|| initial.clone());
    let choice = |action: DrillAction| {
        let position = order.iter().position(|chosen| *chosen == action);
        let mut toggled = Vec::from_iter(order.iter().copied().filter(|chosen| *chosen != action));
        toggled.extend(position.is_none().then_some(action));
        let setter = order.setter();
        html! {
            <button type="button" aria-pressed={position.is_some().to_string()} onclick={on_run.reform(move |_| { setter.set(toggled.clone()); None })}>
                <span>{ tell(&action.title()) }</span>
                if let Some(index) = position { <span class="pill">{ say(keys::LEARN_DRILL_POSITION).count("number", index + 1).text() }</span> }
            </button>
        }
    };
    let chosen = (*order).clone();
    html! {
        <>
            <h3>{ t(keys::LEARN_DRILL_ORDER) }</h3>
            <div class="lesson-answers" role="group" aria-label={t(keys::LEARN_DRILL_ORDER)}>{ for DrillAction::ALL.iter().copied().map(choice) }</div>
            <div><button type="button" class="btn primary" disabled={order.is_empty()} onclick={on_run.reform(move |_| Some(chosen.clone()))}>{ t(keys::LEARN_DRILL_RUN) }</button></div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct OutcomeProps {
    drill: Same<KaasDrill>,
    outcome: Same<DrillOutcome>,
    /// What follows a solved drill.
    next: Html,
}

#[component]
fn Outcome(OutcomeProps { drill, outcome, next }: &OutcomeProps) -> Html {
    let diagnosis = use_memo(drill.clone(), |drill| drill.diagnosis());
    use_effect_with(outcome.clone(), |_| {
        dom::find(".drill-outcome").iter().for_each(dom::bring_into_view)
    });
    html! {
        <>
            <div class="stack drill-outcome">
                <p class={classes!("callout", if outcome.is_solved { "ok" } else { "err" })}>{ tell(&outcome.verdict) }</p>
                for remark in &outcome.remarks { <p>{ tell(remark) }</p> }
                if outcome.is_solved { { next.clone() } }
            </div>
            <DrillChart group={drill.group()} scenario={outcome.scenario.to_string()} is_named=true />
            if let Some(diagnosis) = &*diagnosis {
                <Fold title={t(keys::LEARN_DRILL_DIAGNOSIS)} open={outcome.is_solved}>{ answer::answer(diagnosis, "h3", Additions::default()) }</Fold>
            }
        </>
    }
}
