//! A drill on an incident of kaas. Its number, the named cause and the actions that were run are options of the view.

use orrery_content::{DrillAction, KaasCause, KaasDrill};
use yew::prelude::*;

use super::drill::{DrillProps, Evidence, kinds};
use super::drill_chart::DrillChart;
use super::result;
use crate::app::messages::{keys, locale, say, t, tell};
use crate::app::route::{Navigation, Options, View};
use crate::platform::dom;
use crate::widgets::answer::{self, Additions};
use crate::widgets::fold::Fold;
use crate::widgets::same::Same;
use crate::widgets::ui;

#[component]
pub fn KaasDrillPanel(props: &DrillProps) -> Html {
    let seed = props
        .options
        .parse("drill")
        .unwrap_or(1_u32)
        .clamp(1, KaasDrill::COUNT);
    let drill = use_memo(seed, |seed| KaasDrill::new(*seed).map(Same::new));
    let named: Option<KaasCause> = props.options.parse("cause");
    let is_named = (*drill)
        .as_ref()
        .is_ok_and(|drill| named == Some(drill.cause()));
    // The right answer replaces the buttons, one of which had the focus.
    use_effect_with(is_named, |_| || dom::focus(".drill-cause"));
    let drill = match &*drill {
        Ok(drill) => drill,
        Err(reason) => return html! { <p class="callout err" role="alert">{ tell(reason) }</p> },
    };
    let of = |seed: u32| {
        Options::default()
            .with("tab", "drills")
            .with("flavor", "kaas")
            .with("drill", seed)
    };
    let go_to = |options: Options| {
        props
            .on_navigate
            .reform(move |_: MouseEvent| Navigation::Options(View::Learn, options.clone()))
    };
    let solving = of(seed).with("cause", drill.cause().id());
    let on_run = props.on_navigate.reform(move |actions: Vec<DrillAction>| {
        let ids = Vec::from_iter(actions.into_iter().map(DrillAction::id));
        Navigation::Options(View::Learn, solving.clone().with("fix", ids.join(",")))
    });
    let run = props.options.get("fix").filter(|_| is_named).map(actions);
    html! {
        <>
            <div class="row">
                { kinds(true, &props.on_navigate) }
                <h2 class="grow">{ say(keys::LEARN_DRILL_OF_KAAS).arg("seed", seed).arg("count", KaasDrill::COUNT).text() }</h2>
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
            <div class="stack" aria-live="polite">if let Some(actions) = run { <Outcome drill={drill.clone()} {actions} /> }</div>
        </>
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
    on_run: Callback<Vec<DrillAction>>,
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
            <button type="button" aria-pressed={position.is_some().to_string()} onclick={move |_| setter.set(toggled.clone())}>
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
            <div><button type="button" class="btn primary" disabled={order.is_empty()} onclick={on_run.reform(move |_| chosen.clone())}>{ t(keys::LEARN_DRILL_RUN) }</button></div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct OutcomeProps {
    drill: Same<KaasDrill>,
    actions: Vec<DrillAction>,
}

#[component]
fn Outcome(OutcomeProps { drill, actions }: &OutcomeProps) -> Html {
    let outcome = use_memo((drill.clone(), actions.clone()), |(drill, actions)| {
        drill.attempt(actions)
    });
    let diagnosis = use_memo(drill.clone(), |drill| drill.diagnosis());
    use_effect_with(actions.clone(), |_| {
        dom::find(".drill-outcome")
            .iter()
            .for_each(dom::bring_into_view)
    });
    let outcome = match &*outcome {
        Ok(outcome) => outcome,
        Err(reason) => return html! { <p class="callout err">{ tell(reason) }</p> },
    };
    html! {
        <>
            <div class="stack drill-outcome">
                <p class={classes!("callout", if outcome.is_solved { "ok" } else { "err" })}>{ tell(&outcome.verdict) }</p>
                for remark in &outcome.remarks { <p>{ tell(remark) }</p> }
            </div>
            <DrillChart group={drill.group()} scenario={outcome.scenario.to_string()} is_named=true />
            if let Some(diagnosis) = &*diagnosis {
                <Fold title={t(keys::LEARN_DRILL_DIAGNOSIS)} open={outcome.is_solved}>{ answer::answer(diagnosis, "h3", Additions::default()) }</Fold>
            }
        </>
    }
}
